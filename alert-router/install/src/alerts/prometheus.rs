//! Which rules Prometheus has loaded, and which hosts, pools and backups it knows.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::{Result, anyhow};
use gjallarhorn_daemon::api::prometheus::query;
use gjallarhorn_daemon::api::prometheus_pages::{Group, Rule, Rules};
use gjallarhorn_daemon::api::{Api, command_limits};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_engine::{Labels, is_our_alert};
use gjallarhorn_rules::catalogue::Alert;
use gjallarhorn_rules::custom::{SETTING, recorded_settings};
use gjallarhorn_rules::plain::GROUP_PREFIX;
use gjallarhorn_rules::settings::names_host;

use super::folder::{FOLDER, MARK, OWN_PREFIX};
use super::names::{listed, shown, suggestion};
use super::source::RuleFile;

/// The Prometheus at this URL, with the password that the configuration has for it.
///
/// # Errors
/// The URL is invalid, or a secret cannot be read.
pub(crate) fn api_at(url: &str, config: &Config) -> Result<Api> {
    Api::connect(url, &config.prometheus_access, command_limits())
}

/// A group that every set of default rules has.
const WATCHDOG_GROUP: &str = "gjallarhorn-watching";

/// The rules that Prometheus has.
pub(super) struct Loaded {
    groups: Vec<Group>,
}

/// Why Prometheus does not work by the settings.
pub(super) enum Difference {
    /// It has a group from both of these files.
    Twice(String, String),
    /// It has other settings in a group, from this file, or lacks the group.
    Other(Option<PathBuf>),
}

fn is(labels: &Labels, name: &str, value: &str) -> bool {
    labels.get(name).is_some_and(|found| found == value)
}

fn settings_of(group: &Group) -> impl Iterator<Item = &Labels> {
    group
        .rules
        .iter()
        .filter(|rule| rule.name == SETTING)
        .map(|rule| &rule.labels)
}

/// Whether our rules among these are from files that `alerts apply` wrote.
pub(crate) fn are_applied(groups: &[Group]) -> bool {
    let ours = groups.iter().filter(|group| {
        group.name.starts_with("gjallarhorn-") && !group.name.starts_with(GROUP_PREFIX)
    });
    let mut folders = ours.filter_map(|group| Path::new(&group.file).parent());
    folders.any(|folder| folder == Path::new(FOLDER) || folder.join(MARK).exists())
}

impl Loaded {
    pub(super) async fn ask(api: &Api) -> Result<Loaded> {
        let Rules { groups } = api.ask().await?;
        Ok(Loaded { groups })
    }

    /// The labels of the recorded settings.
    pub(super) fn settings(&self) -> impl Iterator<Item = &Labels> {
        self.groups.iter().flat_map(settings_of)
    }

    /// Whether it evaluates this alert.
    pub(super) fn has(&self, alert: &str) -> bool {
        self.groups.iter().any(|group| {
            let mut rules = group.rules.iter();
            if group.name.starts_with(GROUP_PREFIX) {
                return rules.any(|rule| rule.name == alert);
            }
            rules.any(|rule| rule.name != SETTING && is(&rule.labels, "alertname", alert))
        })
    }

    /// The names of this project's alerting rules.
    pub(super) fn our_alerts(&self) -> BTreeSet<String> {
        let rules = self.groups.iter().flat_map(|group| &group.rules);
        let ours = rules.filter(|rule| is_our_alert(&rule.name, &rule.annotations));
        ours.map(|rule| rule.name.clone()).collect()
    }

    /// Whether it has the plain rules in place of the default ones. They do not record their
    /// settings. A plain rule may also stand beside the default ones.
    pub(super) fn are_plain(&self) -> bool {
        let names = || self.groups.iter().map(|group| &group.name);
        let has_default = names().any(|name| name == WATCHDOG_GROUP);
        names().any(|name| name.starts_with(GROUP_PREFIX)) && !has_default
    }

    /// Whether a setting has switched an alert off for a host.
    pub(super) fn is_off(&self, alert: &str, host: &str) -> bool {
        let is_of_hosts =
            |case: &&Labels| is(case, "alertname", alert) && !case.contains_key("thing");
        let cases = || self.settings().filter(is_of_hosts);
        let own = cases().find(|case| case.get("host").is_some_and(|name| names_host(name, host)));
        let case = own.or_else(|| cases().find(|case| !case.contains_key("host")));
        case.is_some_and(|case| is(case, "setting", "off"))
    }

    /// Whether it loads a file of this folder.
    pub(super) fn uses(&self, folder: &Path) -> bool {
        self.groups
            .iter()
            .any(|group| Path::new(&group.file).starts_with(folder))
    }

    /// See [`are_applied`].
    pub(super) fn are_applied(&self) -> bool {
        are_applied(&self.groups)
    }

    /// The folder from which it loads our rules.
    pub(super) fn folder(&self) -> Option<&Path> {
        let mut groups = self.groups.iter();
        Path::new(&groups.find(|group| group.name == WATCHDOG_GROUP)?.file).parent()
    }

    /// The rules from the copies of a person's own files.
    pub(super) fn own_rules(&self) -> impl Iterator<Item = &Rule> {
        let is_own = |group: &&Group| {
            let name = Path::new(&group.file).file_name().unwrap_or_default();
            name.to_string_lossy().starts_with(OWN_PREFIX)
        };
        self.groups
            .iter()
            .filter(is_own)
            .flat_map(|group| &group.rules)
    }

    /// Whether it loads just these copies of a person's own files, beside our rules.
    pub(super) fn has_own(&self, files: &[RuleFile]) -> bool {
        let folder = self.folder();
        let paths = self.groups.iter().map(|group| Path::new(&group.file));
        let loaded = paths
            .filter(|path| path.parent() == folder)
            .filter_map(|path| path.file_name()?.to_str());
        let wanted = files.iter().map(|file| file.name.as_str());
        let is_own = |name: &&str| name.starts_with(OWN_PREFIX);
        BTreeSet::from_iter(loaded.filter(is_own)) == BTreeSet::from_iter(wanted.filter(is_own))
    }

    /// The first thing that tells its rules from these files.
    pub(super) fn difference(&self, files: &[RuleFile]) -> Result<Option<Difference>> {
        let mut wanted = BTreeMap::new();
        for file in files
            .iter()
            .filter(|file| !file.name.starts_with(OWN_PREFIX))
        {
            wanted.extend(recorded_settings(&file.text)?);
        }
        for (name, settings) in &wanted {
            match self
                .groups
                .iter()
                .filter(|group| group.name == *name)
                .collect::<Vec<_>>()[..]
            {
                [] => return Ok(Some(Difference::Other(None))),
                [one] if settings_of(one).eq(settings) => {}
                [one] => return Ok(Some(Difference::Other(Some(PathBuf::from(&one.file))))),
                [one, other, ..] => {
                    return Ok(Some(Difference::Twice(
                        shown(&one.file),
                        shown(&other.file),
                    )));
                }
            }
        }
        // A file of an earlier setting. The files of the package have no set in their names.
        let is_added = |group: &&Group| {
            let name = Path::new(&group.file)
                .file_name()
                .unwrap_or_default()
                .to_string_lossy();
            let is_ours = group.name.starts_with("gjallarhorn-")
                && ["house-", "optional-"]
                    .iter()
                    .any(|set| name.starts_with(set));
            is_ours && !wanted.contains_key(&group.name)
        };
        Ok(self
            .groups
            .iter()
            .find(is_added)
            .map(|group| Difference::Other(Some(PathBuf::from(&group.file)))))
    }
}

/// What a setting of an alert is for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Named<'a> {
    pub(super) alert: &'a str,
    pub(super) host: Option<&'a str>,
    pub(super) subject: Option<&'a str>,
}

/// The hosts with their pools or backups, by the query that found them.
#[derive(Default)]
pub(super) struct Known(BTreeMap<String, BTreeSet<(String, String)>>);

impl Known {
    /// A sentence if Prometheus has seen no such host, pool or backup in the last day.
    pub(super) async fn warning(
        &mut self,
        api: &Api,
        named: Named<'_>,
        alert: &Alert,
    ) -> Result<Option<String>> {
        let (metric, host_label, subject_label, having) = witness(named.alert, alert);
        let text =
            format!("group by ({host_label}, {subject_label}) (last_over_time({metric}[1d]))");
        if !self.0.contains_key(&text) {
            let series = query(api, &text)
                .await
                .map_err(|why| anyhow!("{}: {why}", api.url()))?;
            let pairs = series.iter().map(|one| {
                (
                    one.label(host_label).to_owned(),
                    one.label(subject_label).to_owned(),
                )
            });
            self.0.insert(text.clone(), pairs.collect());
        }
        let all = self.0.get(&text).into_iter().flatten();
        let of_host = all
            .clone()
            .filter(|(instance, _)| named.host.is_none_or(|host| names_host(host, instance)));
        let subjects: BTreeSet<&str> = of_host.map(|(_, subject)| subject.as_str()).collect();
        let (what, name, known): (String, &str, BTreeSet<&str>) =
            match (named.host, named.subject, &alert.subject) {
                (Some(host), ..) if subjects.is_empty() => (
                    format!("host `{}`{having}", shown(host)),
                    host,
                    all.map(|(host, _)| host.as_str()).collect(),
                ),
                (host, Some(name), Some(subject)) if !subjects.contains(name) => {
                    let on = host
                        .map(|host| format!(" on {}", shown(host)))
                        .unwrap_or_default();
                    (
                        format!("{} `{}`{on}", subject.kind, shown(name)),
                        name,
                        subjects,
                    )
                }
                _ => return Ok(None),
            };
        let hint = match suggestion(name, known.clone()) {
            hint if hint.is_empty() && !known.is_empty() => {
                format!(" It knows: {}.", listed(known))
            }
            hint => hint,
        };
        Ok(Some(format!(
            "Prometheus knows no {what}, so that setting of {} has no effect yet.{hint}",
            named.alert
        )))
    }
}

/// A metric that all things of an alert have, its labels for host and subject, and words for such a
/// host.
fn witness(name: &str, alert: &Alert) -> (&'static str, &'static str, &'static str, &'static str) {
    match (
        alert.subject.as_ref().map(|subject| subject.kind.as_str()),
        alert.host_label.as_deref(),
    ) {
        (Some("pool"), _) => ("zfs_pool_imported", "instance", "pool", " with a pool"),
        (Some(_), _) => (
            "backup_target_info",
            "instance",
            "target",
            " that watches backups",
        ),
        (None, Some("node")) => ("quorum_member_info", "node", "cluster", " in a cluster"),
        _ if name.starts_with("KubeNode") => (
            "kube_node_status_condition",
            "node",
            "job",
            " in Kubernetes",
        ),
        _ if name.starts_with("Host") => (
            "{__name__=~\"host_name_info|node_time_seconds\"}",
            "instance",
            "job",
            " with the host role or node_exporter",
        ),
        _ => ("up", "instance", "job", ""),
    }
}

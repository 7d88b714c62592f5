//! Whether the settings are in force, and do what they seem to say.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, Result};
use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::installation::CHART;
use gjallarhorn_rules::settings::{Case, Scope, Setting, Settings, names_host};

use super::folder::{FOLDER, MARK, OWN_PREFIX, differences};
use super::list::applies_to;
use super::own::Own;
use super::prometheus::{Difference, Known, Loaded, Named, api_at};
use super::remark::{Remark, Verdict};
use super::source::Source;
use super::{chart, own_metrics, things, unwatched};

const APPLY: &str = "Run `sudo gjallarhorn-router alerts apply`";

/// Compares the settings with the rules of the Prometheus at `url`, or else with the usual folder.
/// Also names the hosts for which an alert has no data.
///
/// # Errors
/// The program was built with damaged files.
pub(crate) async fn remarks(
    source: &Source,
    own: &Own,
    url: Option<&String>,
    config: &Config,
) -> Result<Vec<Remark>> {
    let (api, loaded) = match ask(url, config).await {
        Ok(both) => both,
        Err(error) if CHART.is_some() => {
            let what = format!("which rules Prometheus has: {error:#}");
            return Ok(vec![Verdict::NotChecked.because(what)]);
        }
        Err(error) => {
            let remarks = on_disk(source, &format!("{error:#}")).await?;
            return Ok([remarks, of_own(own, None)].concat());
        }
    };
    let mut remarks = in_prometheus(source, &api, &loaded).await?;
    remarks.extend(of_own(own, Some(&loaded)));
    remarks.extend(own_metrics::remarks(&api, &loaded).await);
    remarks.extend(unwatched::remarks(&api, &loaded).await);
    Ok(remarks)
}

/// Whether a person's own rules are in force.
fn of_own(own: &Own, loaded: Option<&Loaded>) -> Vec<Remark> {
    if !own.mistakes.is_empty() {
        return own.mistakes.clone();
    }
    let named = loaded.and_then(Loaded::folder);
    let named = named.filter(|folder| folder.join(MARK).exists());
    let (copies, folder) = (named.unwrap_or(Path::new(FOLDER)), own.folder.display());
    let (changed, unwanted) = differences(copies, &own.files);
    let is_copied = changed.is_empty() && !unwanted.iter().any(|name| name.starts_with(OWN_PREFIX));
    let is_loaded = loaded.map(|loaded| loaded.has_own(&own.files));

    let verdict = if (copies.exists() && !is_copied) || is_loaded == Some(false) {
        Some(Verdict::NotInForce.because(format!(
            "Prometheus does not have the rules that are in {folder} now. {APPLY}"
        )))
    } else if own.files.is_empty() {
        None
    } else if loaded.is_some_and(|loaded| loaded.uses(&own.folder)) {
        Some(Verdict::NotInForce.because(format!(
            "Prometheus loads your rules twice. Remove {folder} from its `rule_files`"
        )))
    } else if loaded.is_some() {
        Some(Verdict::InForce.because(format!("Prometheus has your rules of {folder}")))
    } else {
        Some(Verdict::NotChecked.because(format!("whether Prometheus has your rules of {folder}")))
    };
    Vec::from_iter(verdict)
}

async fn in_prometheus(source: &Source, api: &Api, loaded: &Loaded) -> Result<Vec<Remark>> {
    if CHART.is_some() {
        let verdict = chart::verdict(source, loaded)?.into_iter();
        return Ok(verdict.chain(doubts(source, Some(api)).await?).collect());
    }

    let records_settings = loaded.settings().next().is_some();
    let has_defaults_applied = loaded.are_applied() && !records_settings;
    if source.file.is_none() && !loaded.uses(Path::new(FOLDER)) && !has_defaults_applied {
        // Settings of the chart, or of a file on another machine.
        return unknown_names(api, recorded_names(loaded)).await;
    }
    let has_settings = source.settings != Settings::default();
    if loaded.are_plain() && !loaded.uses(Path::new(FOLDER)) {
        let mut remarks = doubts(source, Some(api)).await?;
        if has_settings {
            remarks.push(Verdict::NotChecked.because(
                "Prometheus has the plain rules. After a change of the settings, write them again with `gjallarhorn-router rules --plain`",
            ));
        }
        return Ok(remarks);
    }
    let verdict = match loaded.difference(&source.rule_files()?)? {
        None => has_settings.then(|| Verdict::InForce.because("Prometheus has the rules of these settings")),
        // The package's essential files alone lack rules too.
        Some(Difference::Other(None)) if !has_settings && !records_settings => has_defaults_applied
            .then(|| Verdict::NotInForce.because(format!("Prometheus lacks some of the rules. {APPLY}"))),
        Some(Difference::Other(_)) => {
            Some(Verdict::NotInForce.because(format!("Prometheus has other settings. {APPLY}")))
        }
        Some(Difference::Twice(one, other)) => Some(Verdict::NotInForce.because(format!(
            "Prometheus loads both {one} and {other}. Keep only the directory of `alerts apply` in its `rule_files`"
        ))),
    };
    Ok(verdict
        .into_iter()
        .chain(doubts(source, Some(api)).await?)
        .collect())
}

async fn ask(url: Option<&String>, config: &Config) -> Result<(Api, Loaded)> {
    let api = api_at(
        url.context("its URL is unknown. Set `prometheus`, or use --prometheus")?,
        config,
    )?;
    let loaded = Loaded::ask(&api).await?;
    Ok((api, loaded))
}

/// What can be said without Prometheus. `why` it was not asked.
async fn on_disk(source: &Source, why: &str) -> Result<Vec<Remark>> {
    let (folder, has_settings) = (Path::new(FOLDER), source.settings != Settings::default());
    let is_outdated = |files| {
        let (changed, unwanted) = differences(folder, files);
        !changed.is_empty() || unwanted.iter().any(|name| !name.starts_with(OWN_PREFIX))
    };
    let verdict = if folder.exists() && is_outdated(&source.rule_files()?) {
        Some(Verdict::NotInForce.because(format!(
            "{FOLDER} has other rules than the settings make. {APPLY}"
        )))
    } else if has_settings && !folder.exists() {
        Some(Verdict::NotChecked.because(format!(
            "there is no {FOLDER}, and Prometheus was not asked: {why}. {APPLY}"
        )))
    } else {
        has_settings.then(|| {
            Verdict::NotChecked.because(format!("whether Prometheus has loaded {FOLDER}: {why}"))
        })
    };
    Ok(verdict
        .into_iter()
        .chain(doubts(source, None).await?)
        .collect())
}

/// Settings that may not do what was meant. With Prometheus, also names that it does not know.
///
/// # Errors
/// The program was built with damaged files.
pub(crate) async fn doubts(source: &Source, api: Option<&Api>) -> Result<Vec<Remark>> {
    let mut remarks = overtaken(&source.settings)?;
    if let Some(api) = api {
        let names = source
            .settings
            .alerts
            .iter()
            .flat_map(|(alert, setting)| names(alert, setting));
        remarks.extend(unknown_names(api, names.collect()).await?);
        remarks.extend(things::unknown(api, &source.settings).await?);
    }
    Ok(remarks)
}

fn names<'a>(alert: &'a str, all: &'a Setting) -> Vec<Named<'a>> {
    let mut names: Vec<Named<'_>> = all
        .subjects
        .keys()
        .map(|name| Named {
            alert,
            host: None,
            subject: Some(name),
        })
        .collect();
    for (host, setting) in &all.hosts {
        let subjects = setting
            .subjects
            .keys()
            .map(|name| Some(name.as_str()))
            .chain(setting.subjects.is_empty().then_some(None));
        names.extend(subjects.map(|subject| Named {
            alert,
            host: Some(host),
            subject,
        }));
    }
    names
}

/// The rules have a case for each host with each pool, so only single names are what somebody
/// wrote.
fn recorded_names(loaded: &Loaded) -> BTreeSet<Named<'_>> {
    let mut names = BTreeSet::new();
    for labels in loaded.settings() {
        let label = |name: &str| labels.get(name).map(String::as_str);
        let nothing = Named {
            alert: label("alertname").unwrap_or_default(),
            host: None,
            subject: None,
        };
        names.extend(label("host").map(|host| Named {
            host: Some(host),
            ..nothing
        }));
        names.extend(label("pool").or(label("backup")).map(|subject| Named {
            subject: Some(subject),
            ..nothing
        }));
    }
    names
}

async fn unknown_names(api: &Api, names: BTreeSet<Named<'_>>) -> Result<Vec<Remark>> {
    let (mut known, mut remarks) = (Known::default(), Vec::new());
    for named in names {
        let Some(alert) = catalogue()?.alerts.get(named.alert) else {
            continue;
        };
        match known.warning(api, named, alert).await {
            Ok(warning) => remarks.extend(warning.map(|text| Verdict::Doubtful.because(text))),
            Err(error) => {
                return Ok(vec![
                    Verdict::NotChecked.because(format!("the names in the settings: {error:#}")),
                ]);
            }
        }
    }
    remarks.dedup();
    Ok(remarks)
}

/// Thresholds above that of the alert that should come later.
fn overtaken(settings: &Settings) -> Result<Vec<Remark>> {
    let (alerts, mut remarks) = (&catalogue()?.alerts, Vec::new());
    for (name, alert) in alerts {
        let Some((next_name, next)) = alert
            .followed_by
            .as_ref()
            .and_then(|next| alerts.get_key_value(next))
        else {
            continue;
        };
        let Some((key, number)) = next
            .threshold
            .as_ref()
            .and_then(|key| next.numbers.get_key_value(key))
        else {
            continue;
        };
        let (cases, next_cases) = (settings.cases(name, alert), settings.cases(next_name, next));
        for case in cases.iter().filter(|case| case.is_on) {
            let later = next_cases
                .iter()
                .find(|next| includes(next, case))
                .filter(|next| next.is_on);
            let later = later.map(|next| {
                next.values
                    .numbers
                    .get(key)
                    .copied()
                    .unwrap_or(number.default)
            });
            if let Some((own, later)) = case
                .values
                .numbers
                .get(key)
                .zip(later)
                .filter(|(own, later)| *own > later)
            {
                remarks.push(Verdict::Doubtful.because(format!(
                    "{name} is at {own} for {}, but {next_name} can still fire from {later} {}. It has a threshold of its own",
                    applies_to(alert, case, cases.len() > 1),
                    number.unit
                )));
            }
        }
    }
    Ok(remarks)
}

/// Whether a case of one alert has what a case of another one names.
fn includes(case: &Case, other: &Case) -> bool {
    let has = |scope: &Scope, other: &Scope, is_same: fn(&str, &str) -> bool| match (
        scope.name(),
        other.name(),
    ) {
        (Some(name), Some(other)) => is_same(name, other),
        (name, _) => name.is_none(),
    };
    has(&case.host, &other.host, names_host)
        && has(&case.subject, &other.subject, |one, other| one == other)
}

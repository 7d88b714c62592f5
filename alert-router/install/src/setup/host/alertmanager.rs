//! What is added to `alertmanager.yml`: a receiver, and a first route that takes only the alerts of
//! our rules.
//!
//! They are known by a label. Other people's rules have alerts of the same names, such as
//! `Watchdog`, which must go where they went.

use anyhow::{Context, Result};
use gjallarhorn_daemon::catalogue::LABEL;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_setup::yaml::{self, Action, Edit, items, quoted, texts};
use yaml_serde::Value;

use super::cluster::Other;
use super::daemon::Daemon;
use super::router_down::{self, Direct};
use super::{File, Reader, Record, first_files, network, pair_secrets, test_alert};

const RECEIVER: &str = "gjallarhorn";
/// As in `deploy/alertmanager/alertmanager.yml`.
const GROUPING: &str = "group_by: [alertname, instance, cluster]\ngroup_wait: 1s\ngroup_interval: 1m\nrepeat_interval: 4h";
/// The alerts that the router cannot be relied on to deliver.
const ABOUT_ROUTER: &str = "matchers: ['alertname=~\"RouterDown|AlertmanagerNotSending\"']";
/// The one that Alertmanager sends by itself.
const ROUTER_DOWN: &str = "matchers: ['alertname=\"RouterDown\"', 'severity=\"critical\"']";

/// The comment of the route that only Debian's unchanged example gets. Records have it.
pub(super) const REPLACES_EXAMPLE: &str = "all other alerts, instead of mails to example.org";

/// The configuration of Alertmanager while it is changed.
#[derive(Debug)]
pub(super) struct Configuration<'a> {
    daemon: &'a Daemon,
    pub(super) file: File,
    /// As it was.
    tree: Value,
}

impl<'a> Configuration<'a> {
    pub(super) fn read(daemon: &'a Daemon) -> Result<Self> {
        let (file, tree) =
            daemon.configuration(Reader::Alertmanager, "sends all alerts to the router")?;
        Ok(Configuration { daemon, file, tree })
    }

    fn receiver(&self, name: &str) -> Option<&Value> {
        items(&self.tree["receivers"])
            .iter()
            .find(|receiver| receiver["name"] == name)
    }

    pub(super) fn has_receiver(&self) -> bool {
        self.receiver(RECEIVER).is_some()
    }

    /// Adds the receiver for the router at `HOST:PORT`, unless there is one. Returns the file with
    /// the token, if it is ours.
    pub(super) fn send_to(&mut self, router: &str, token: &str) -> Result<Option<File>> {
        let path = self.daemon.beside(pair_secrets::TOKEN);
        let name = path.display().to_string();
        let file = File::secret(
            &path,
            Reader::Alertmanager,
            "Alertmanager's copy of the token",
            token,
            self.daemon.group,
        )?;
        if let Some(receiver) = self.receiver(RECEIVER) {
            let reads = |webhook: &Value| {
                webhook["http_config"]["authorization"]["credentials_file"] == name.as_str()
            };
            return Ok(items(&receiver["webhook_configs"])
                .iter()
                .any(reads)
                .then_some(file));
        }
        let receiver = format!(
            "name: {RECEIVER}\nwebhook_configs:\n  - {}",
            webhook(router, &name).replace('\n', "\n    ")
        );
        self.file.edit(
            Edit::new(Action::Append, "receivers", receiver, "the router").known_by("name"),
        )?;
        Ok(Some(file))
    }

    /// Adds the webhook for the other router. Both Alertmanagers must have the two in the same
    /// order, by which they tell each other what they have sent.
    pub(super) fn send_to_other(&mut self, other: &Other) -> Result<()> {
        let tree = yaml::tree(self.file.text())?;
        let mut receivers = items(&tree["receivers"]).iter().enumerate();
        let (number, receiver) = receivers
            .find(|(_, one)| one["name"] == RECEIVER)
            .context("there is no receiver for the router")?;
        let webhooks = items(&receiver["webhook_configs"]);
        let mut urls = webhooks
            .iter()
            .filter_map(|webhook| webhook["url"].as_str());
        if urls.any(|url| network::leads_to(url, &other.router)) {
            return Ok(());
        }
        let token = webhooks.iter().find_map(|webhook| {
            webhook["http_config"]["authorization"]["credentials_file"].as_str()
        });
        let token = token.with_context(|| {
            format!("the receiver `{RECEIVER}` has no `credentials_file`. Add the partner's webhook to it")
        })?;
        let (action, why) = if other.is_primary {
            (Action::Prepend, "the primary")
        } else {
            (Action::Append, "the standby")
        };
        let path = format!("receivers.{number}.webhook_configs");
        self.file
            .edit(Edit::new(action, &path, webhook(&other.router, token), why))
    }

    /// Whether it repeats the Watchdog alert every minute, or will once [`Configuration::route`]
    /// has added the routes.
    pub(super) fn will_repeat_watchdog(&self) -> bool {
        self.lacks_route() || repeats_watchdog(&self.tree["route"])
    }

    fn lacks_route(&self) -> bool {
        self.tree["route"]["receiver"] != RECEIVER && !has_own_route(&self.tree["route"])
    }

    /// Adds the routes, unless our alerts have one or all alerts go to the router.
    pub(super) fn route(&mut self) -> Result<()> {
        let root = self.tree["route"]["receiver"]
            .as_str()
            .unwrap_or_default()
            .to_owned();
        if !self.lacks_route() {
            return Ok(());
        }
        // Debian's example sends everything to example.org.
        let is_example = self.receiver(&root).is_none_or(|receiver| {
            let mails = items(&receiver["email_configs"]);
            root == "team-X-mails"
                && matches!(mails, [mail] if mail["to"] == "team-X+alerts@example.org")
        });
        let mut route = format!(
            "matchers: ['{}=\"{}\"']\nreceiver: {RECEIVER}\n{GROUPING}\nroutes:\n  \
             - {{matchers: ['alertname=\"Watchdog\"'], repeat_interval: 1m}}\n  \
             - {{matchers: ['alertname=\"{}\"'], group_wait: 1s, group_interval: 10s}}",
            LABEL.0,
            LABEL.1,
            test_alert::NAME
        );
        let is_new = first_files::is_one(self.file.text());
        if is_new || is_example {
            let why = if is_new {
                "all other alerts"
            } else {
                REPLACES_EXAMPLE
            };
            self.file.edit(Edit::new(
                Action::Append,
                "route.routes",
                format!("receiver: {RECEIVER}\n{GROUPING}"),
                why,
            ))?;
        } else if !self.receiver(&root).is_some_and(sends_nothing) {
            route.push_str(
                "\n  # The router cannot report its own failure, so these go to your receiver too.",
            );
            route.push_str(&format!(
                "\n  - {{{ABOUT_ROUTER}, receiver: {}, continue: true}}\n  - {{{ABOUT_ROUTER}}}",
                quoted(&root)
            ));
        }
        self.file.edit(
            Edit::new(
                Action::Prepend,
                "route.routes",
                route,
                "only the alerts of Gjallarhorn's rules",
            )
            .known_by("matchers"),
        )
    }

    /// Whether the receiver of RouterDown is as a run has written it, and out of date.
    pub(super) fn has_old_receiver(&self, direct: &Direct, record: &Record) -> Result<bool> {
        let new = direct.receiver().as_deref().map(yaml::tree).transpose()?;
        let old = self.receiver(router_down::RECEIVER);
        Ok(old.is_some_and(|old| record.has_added(old) && Some(old) != new.as_ref()))
    }

    /// Whether an alert about the router goes to a receiver that does not need the router.
    pub(super) fn reports_router(&self) -> bool {
        yaml::tree(self.file.text()).is_ok_and(|tree| reports_router(&tree["route"]))
    }

    /// Sends RouterDown straight to the targets, unless it goes to a receiver of the person.
    /// Returns the copies of their secrets.
    pub(super) fn report_router(&mut self, direct: &Direct, record: &Record) -> Result<Vec<File>> {
        let name = router_down::RECEIVER;
        let route = format!("{ROUTER_DOWN}\nreceiver: {name}\n{GROUPING}");
        let why = "the router cannot report that it is down";
        let change = |action, list: &str, item: &str| Edit::new(action, list, item, why);
        let add = |receiver: &str| change(Action::Append, "receivers", receiver).known_by("name");
        let add_route = || change(Action::Prepend, "route.routes", &route).known_by("matchers");
        match (self.receiver(name).cloned(), direct.receiver()) {
            (None, Some(new)) if !self.reports_router() => {
                self.file.edit(add(&new))?;
                self.file.edit(add_route())?;
            }
            // One that a person has edited stays.
            (Some(old), new) if self.has_old_receiver(direct, record)? => {
                let old = yaml_serde::to_string(&old)?;
                self.file
                    .edit(change(Action::Remove, "receivers", old.trim_end()))?;
                self.file.edit(match new {
                    Some(new) => add(&new),
                    None => change(Action::Remove, "route.routes", &route).known_by("matchers"),
                })?;
            }
            _ => {}
        }
        direct.files(self.file.text(), self.daemon)
    }

    /// Takes our alerts out of inhibitions by severity alone. By the one in Debian's example, a
    /// critical alert about one pool would hide the warning about another pool on another host. Nor
    /// should ours hide somebody's own.
    pub(super) fn exempt(&mut self) {
        let matcher = format!("'{}!=\"{}\"'", LABEL.0, LABEL.1);
        for (number, rule) in items(&self.tree["inhibit_rules"]).iter().enumerate() {
            for (side, why) in [
                ("source", "its alerts hide none of yours"),
                ("target", "the router knows which of its alerts to hide"),
            ] {
                let key = |ending: &str| &rule[format!("{side}_{ending}")];
                let pairs = [key("match"), key("match_re")]
                    .into_iter()
                    .filter_map(Value::as_mapping);
                let older = pairs.flat_map(|pairs| pairs.keys().filter_map(Value::as_str));
                let is_general = older
                    .chain(texts(key("matchers")).flat_map(labels))
                    .all(|label| label == "severity");
                let path = format!("inhibit_rules.{number}.{side}_matchers");
                if is_general
                    && self
                        .file
                        .edit(Edit::new(Action::Append, &path, &matcher, why))
                        .is_err()
                {
                    print(&format!(
                        "warning: inhibit rule {} of {} may hide alerts that it was not meant for, and shares its lines with another. \
                         Add {matcher} to its `{side}_matchers`.\n",
                        number + 1,
                        self.daemon.file.display()
                    ));
                }
            }
        }
    }
}

/// Whether a receiver is one like `null`.
fn sends_nothing(receiver: &Value) -> bool {
    receiver
        .as_mapping()
        .is_some_and(|keys| keys.values().all(|configs| items(configs).is_empty()))
}

fn webhook(router: &str, token_file: &str) -> String {
    format!(
        "url: http://{router}/v1/alertmanager\nhttp_config: {{authorization: {{credentials_file: {}}}}}",
        quoted(token_file)
    )
}

/// The labels that an item of `matchers` tests. It may contain several matchers.
fn labels(matchers: &str) -> impl Iterator<Item = &str> {
    let parts = matchers.trim_matches(['{', '}', ' ']).split(',');
    parts.filter_map(|part| Some(part.split_once(['=', '!'])?.0.trim_matches([' ', '"'])))
}

fn matches(route: &Value, name: &str, value: &str) -> bool {
    texts(&route["matchers"])
        .any(|matcher| matcher.replace([' ', '"'], "") == format!("{name}={value}"))
}

fn has_own_route(route: &Value) -> bool {
    matches(route, LABEL.0, LABEL.1) || items(&route["routes"]).iter().any(has_own_route)
}

/// Whether this route, or one below it, is about the router and has another receiver.
fn reports_router(route: &Value) -> bool {
    let is_other = |route: &Value| {
        route["receiver"]
            .as_str()
            .is_some_and(|name| name != RECEIVER)
    };
    let inner = items(&route["routes"]);
    let is_about_router = texts(&route["matchers"]).any(|matcher| matcher.contains("Router"));
    (is_about_router && (is_other(route) || inner.iter().any(is_other)))
        || inner.iter().any(reports_router)
}

fn repeats_watchdog(route: &Value) -> bool {
    let is_often = |inner: &Value| {
        let group_interval = inner
            .get("group_interval")
            .unwrap_or(&route["group_interval"]);
        matches(inner, "alertname", "Watchdog")
            && inner["repeat_interval"] == "1m"
            && group_interval == "1m"
    };
    items(&route["routes"])
        .iter()
        .any(|inner| is_often(inner) || repeats_watchdog(inner))
}

//! Why a Watchdog alert that Alertmanager should send does not arrive.

use std::collections::BTreeSet;
use std::path::Path;

use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::endpoint::arrivals::{Refused, Report};
use gjallarhorn_daemon::names::{is_this_machine, port_of, without_port};
use gjallarhorn_daemon::text::shown;
use gjallarhorn_text::duration::rounded;

use super::alertmanager::{Alertmanager, Webhook};
use super::finding::{Finding, names};
use super::routing::is_endpoint;
use super::server::address;
use crate::stack::receiver::route_and_receiver;

/// All that is known.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sight<'a> {
    pub(super) config: &'a Config,
    pub(super) alertmanager: &'a Alertmanager,
    /// `None` if the router does not answer.
    pub(super) report: Option<&'a Report>,
    /// The names of the labels of Prometheus' targets.
    pub(super) target_labels: &'a BTreeSet<String>,
}

/// The command that shows why Alertmanager's webhooks fail, on Debian.
pub(super) const LOG: &str = "journalctl -u prometheus-alertmanager -n 20";

const LOOPBACK: &str = "this router listens on the loopback address only";

/// The likeliest cause. The Watchdog goes to `receivers`, at least every `period` seconds.
pub(super) fn explain(
    sight: Sight<'_>,
    report: &Report,
    receivers: &BTreeSet<&str>,
    period: u64,
) -> Finding {
    if let Some(finding) = refusals(sight.config, report, period).into_iter().next() {
        return finding;
    }
    let (config, figures) = (sight.config, sight.alertmanager.figures.unwrap_or_default());
    let lead = format!(
        "its Watchdog does not arrive through the receiver `{}`",
        names(receivers)
    );
    let webhooks = sight.alertmanager.webhooks(receivers);
    let wrong: Option<Vec<String>> = webhooks
        .iter()
        .map(|(_, webhook)| wrong_url(config, webhook.url()?))
        .collect();
    if let Some(why) = wrong.as_ref().and_then(|all| all.first()) {
        return Finding::new(
            format!("{lead}: {why}. In alertmanager.yml:"),
            url_line(config),
        );
    }
    if figures.failed == 0 && figures.accepted > 0 {
        return no_receiver(
            config,
            &format!("{lead}, although no webhook fails. They go to another program"),
        );
    }
    let mut causes = vec![format!(
        "- Is its URL right? {}",
        url_line(config).trim_start_matches("- ")
    )];
    if is_loopback_only(config) {
        causes.push(format!("  No other host works, because {LOOPBACK}. If Alertmanager runs on another machine or in a container, set `listen`."));
    }
    causes.extend(
        webhooks
            .iter()
            .filter_map(|(_, webhook)| token_file(webhook)),
    );
    causes.push(format!("- Its log has the reason: {LOG}"));
    Finding::new(
        format!(
            "{lead}, so no alert does. {} of its webhooks have failed:",
            figures.failed
        ),
        causes.join("\n"),
    )
}

/// The senders whose last webhook, at most `within` seconds ago, was refused.
pub(super) fn refusals(config: &Config, report: &Report, within: u64) -> Vec<Finding> {
    let token = config.endpoint.bearer_token_files.first();
    let change = token.map_or_else(
        || "give it the user and the password of `endpoint.basic_auth`".to_owned(),
        |file| format!("copy {file} into the file that its `credentials_file` names"),
    );
    let finding = |(name, refused): (&str, Refused)| {
        let what = format!(
            "the router refuses the token of the sender `{}` at {}: {} webhooks, the last {} ago",
            shown(name),
            refused.peer,
            refused.count,
            rounded(refused.age_seconds)
        );
        Finding::of_setup(&what, "", &format!("If that is Alertmanager, {change}"), "").in_chart(
            &what,
            "If that is Alertmanager, give it the token of `router.tokenSecret`: docs/kubernetes.md#the-token",
            "",
        )
    };
    report
        .refusals()
        .filter(|(_, refused)| refused.age_seconds <= within)
        .map(finding)
        .collect()
}

/// Alertmanager lacks the receiver.
pub(super) fn no_receiver(config: &Config, what: &str) -> Finding {
    let advice =
        "Put this into alertmanager.yml, in place of its `route` and `receivers`, and reload it:";
    Finding::of_setup(what, "", advice, route_and_receiver(config)).in_chart(
        what,
        "Give kube-prometheus-stack the route: docs/kubernetes.md#kube-prometheus-stack",
        "",
    )
}

/// Whether `HOST:PORT` has a port on which the router listens.
pub(super) fn has_own_port(config: &Config, address: &str) -> bool {
    config
        .listen
        .iter()
        .any(|own| port_of(own) == port_of(address))
}

fn is_loopback_only(config: &Config) -> bool {
    config
        .listen
        .iter()
        .all(|address| is_this_machine(without_port(address)))
}

/// What is wrong with a URL. Its path is not repeated, because it may contain a secret.
fn wrong_url(config: &Config, url: &str) -> Option<String> {
    let address = &address(url);
    if !is_endpoint(url) {
        Some("its URL lacks the path /v1/alertmanager".to_owned())
    } else if !has_own_port(config, address) {
        Some(format!(
            "it sends to {}, and this router listens on {}",
            shown(address),
            names(&config.listen)
        ))
    } else if is_loopback_only(config) && !is_this_machine(without_port(address)) {
        Some(format!(
            "it sends to {}, but {LOOPBACK}. If it runs on another machine, set `listen`",
            shown(address)
        ))
    } else {
        None
    }
}

fn url_line(config: &Config) -> String {
    route_and_receiver(config)
        .lines()
        .map(str::trim)
        .find(|line| line.starts_with("- url:"))
        .unwrap_or_default()
        .to_owned()
}

fn token_file(webhook: &Webhook) -> Option<String> {
    let file = webhook.token_file()?;
    let here = if matches!(Path::new(file).try_exists(), Ok(false)) {
        " This machine has no such file."
    } else {
        ""
    };
    Some(format!("- Can it read its token in {}?{here}", shown(file)))
}

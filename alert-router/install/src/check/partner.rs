//! Whether the partner is seen, and could take over.

use gjallarhorn_daemon::config::{Config, Partner};
use gjallarhorn_daemon::endpoint::SENDERS_PATH;
use gjallarhorn_daemon::endpoint::arrivals::Report;
use gjallarhorn_daemon::partner::client::PartnerClient;
use gjallarhorn_daemon::partner::endpoint::Body;
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_daemon::text::shown;
use gjallarhorn_text::duration::rounded;

use super::finding::{Finding, names};

/// Within so many seconds a router gets the Watchdog alert.
const WATCHDOG: u64 = 5 * 60;

const BOTH_ROUTERS: &str = "\
Give the receiver in alertmanager.yml one entry of `webhook_configs` for each router, in the same order on both machines.";

/// Nothing without a partner.
pub(super) async fn look(config: &Config, credentials: &Credentials) -> Vec<Finding> {
    let Some(partner) = &config.partner else {
        return Vec::new();
    };
    let client = match PartnerClient::from_config(partner, config, credentials) {
        Ok(client) => client,
        Err(error) => return vec![error.into()],
    };
    let name = partner.policy().name;
    match client.ask("").await {
        Err(error) => vec![error.context(format!("{name} is not seen")).into()],
        Ok(None) => vec![Finding::good(format!(
            "{name} is seen; this router is its witness"
        ))],
        Ok(Some(body)) => {
            let mut findings = compare(config, partner, &body);
            findings.push(
                client
                    .get(SENDERS_PATH)
                    .await
                    .map_or_else(Finding::from, |report| webhooks(&name, &report)),
            );
            findings
        }
    }
}

fn compare(config: &Config, partner: &Partner, body: &Body) -> Vec<Finding> {
    let gjallarhorn_engine::Partner { name, role } = partner.policy();
    let mut findings = vec![Finding::good(format!(
        "{name} is seen; this router is the {}",
        role.as_str()
    ))];
    findings.extend(match body.sees_partner {
        Some(true) => None,
        Some(false) => Some(Finding::new(
            format!("{name} does not see this router, so messages may come twice"),
            format!(
                "Start this router. If it runs, see what `sudo gjallarhorn-router check` says on {name}."
            ),
        )),
        None => Some(Finding::not_checked(format!(
            "{name} has only just started"
        ))),
    });
    let own: Vec<&str> = config.remote_targets().map(|(target, _)| target).collect();
    let theirs: Vec<&str> = body
        .report
        .targets
        .keys()
        .map(|target| target.0.as_str())
        .collect();
    for (targets, others, place) in [
        (&own, &theirs, "this router"),
        (&theirs, &own, name.as_str()),
    ] {
        let alone: Vec<_> = targets
            .iter()
            .filter(|target| !others.contains(target))
            .collect();
        findings.extend((!alone.is_empty()).then(|| {
            let targets = names(alone);
            Finding::warning(format!(
                "only {place} has the target {targets}. Give a target the same name on both routers"
            ))
        }));
    }
    let failing = body
        .report
        .targets
        .iter()
        .filter(|(_, target)| target.failing);
    let failing = failing.map(|(target, _)| {
        format!(
            "the last message of {name} to {} has failed",
            shown(&target.0)
        )
    });
    findings
        .into_iter()
        .chain(failing.map(Finding::warning))
        .collect()
}

fn webhooks(name: &str, report: &Report) -> Finding {
    match report.watchdog_age_seconds(false) {
        Some(age) if age <= WATCHDOG => Finding::good(format!(
            "{name} got the Watchdog alert {} ago",
            rounded(age)
        )),
        None if report.running_seconds <= WATCHDOG => Finding::not_checked(format!(
            "{name} has run for {}, and got no Watchdog alert yet",
            rounded(report.running_seconds)
        )),
        age => {
            let silence = rounded(age.unwrap_or(report.running_seconds));
            Finding::new(
                format!(
                    "{name} has got no Watchdog alert for {silence}, so it could not take over"
                ),
                BOTH_ROUTERS,
            )
        }
    }
}

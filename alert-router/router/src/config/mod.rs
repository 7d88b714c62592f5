//! The configuration file.
//!
//! The structs in `sections.rs` have one field for each key, and those of the targets are in
//! [`crate::targets`]. [`policy`] converts them for the engine, [`check`] finds mistakes that their
//! types cannot exclude, such as a route to a target that does not exist.

mod access;
pub(crate) mod deprecated;
pub mod edit;
mod heartbeat;
mod hours;
mod inhibit_rules;
mod matchers;
mod partner;
mod routes;
mod sections;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_client::{Method, Request};
use gjallarhorn_engine::{
    Bounds, Matcher, MatcherError, Part, Policy, Reminders, Route, Target, TargetName, Zone,
};

use crate::names::PREVIEW;
pub use crate::names::is_name;
use crate::names::is_this_machine;

pub use access::{Access, BasicAuth};
pub use heartbeat::Heartbeat;
pub use hours::Hours;
pub use inhibit_rules::{Rule as InhibitRule, inhibit_rules};
pub use partner::{Partner, PartnerRole};
pub use routes::{Fallback, RouteNode};
pub use sections::{Config, Endpoint, Reminder, Retention, Sender, TargetFlags, Timing};
pub(crate) use sections::{File, NewerKeys};

/// One mistake, as a whole sentence that ends with the offending text.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct Complaint(pub String);

/// Everything wrong with `config`, in the order of the file; empty if it can be used.
#[must_use]
pub fn check(config: &Config, allow_unauthenticated: bool) -> Vec<Complaint> {
    let mut wrong = Vec::new();
    listen(config, allow_unauthenticated, &mut wrong);
    names(config, &mut wrong);
    servers(config, &mut wrong);
    wrong.extend(
        config
            .partner
            .iter()
            .flat_map(|partner| partner.errors(&config.listen))
            .map(Complaint),
    );
    wrong.extend(
        config
            .sections()
            .into_iter()
            .flat_map(|section| section.errors())
            .map(Complaint),
    );
    let known: BTreeSet<&str> = target_names(config).collect();
    wrong.extend(
        config
            .routes
            .errors("routes", &known)
            .into_iter()
            .map(Complaint),
    );
    if config.routes.drop && config.routes.routes.is_empty() {
        say(
            &mut wrong,
            "routes: this drops every alert; write `routes: {routes: [{match: [alertname=NAME], drop: true}]}`",
        );
    }
    if !config.routes.conditions.is_empty() {
        say(
            &mut wrong,
            "routes: the root must match everything, so it cannot have `match`",
        );
    }
    for (index, rule) in config.inhibit_rules.iter().flatten().enumerate() {
        for (key, text) in rule.matchers() {
            if let Err(error) = Matcher::parse(text) {
                say(&mut wrong, format!("inhibit_rules[{index}].{key}: {error}"));
            }
        }
    }
    wrong
}

/// Everything wrong with the newer keys.
pub(crate) fn check_newer(config: &Config, newer: &NewerKeys) -> Vec<Complaint> {
    let recipients = config.mail.iter().flat_map(|mail| mail.to.keys());
    let known: Vec<&str> = config
        .discord
        .keys()
        .chain(recipients)
        .map(String::as_str)
        .collect();
    let unknown = newer
        .weekly_report
        .iter()
        .filter(|name| !known.contains(&name.as_str()));
    let choice = if known.is_empty() {
        "there are none".to_owned()
    } else {
        known.join(", ")
    };
    unknown
        .map(|name| {
            Complaint(format!(
                "weekly_report: expected names of Discord or mail targets ({choice}): {name}"
            ))
        })
        .collect()
}

/// The URLs are not repeated, because they may contain a password.
fn servers(config: &Config, wrong: &mut Vec<Complaint>) {
    let is_bad = |url: &String| Request::new(Method::GET, url).is_err();
    if config.prometheus.iter().any(is_bad) {
        say(
            wrong,
            "prometheus: expected a URL such as http://127.0.0.1:9090; a password belongs in `prometheus_access`",
        );
    }
    if config.alertmanagers.iter().any(is_bad) {
        say(
            wrong,
            "alertmanagers: expected URLs such as http://127.0.0.1:9093; a password belongs in `alertmanager_access`",
        );
    }
    for (key, access) in [
        ("prometheus", &config.prometheus_access),
        ("alertmanager", &config.alertmanager_access),
    ] {
        if access.secret_files().count() > 1 {
            say(
                wrong,
                format!(
                    "{key}_access: a request has either basic_auth or bearer_token_file: both are set"
                ),
            );
        }
    }
}

/// The names a route may use.
fn target_names(config: &Config) -> impl Iterator<Item = &str> {
    config
        .sections()
        .into_iter()
        .flat_map(|section| section.targets())
        .map(|(name, _)| name)
}

fn listen(config: &Config, allow_unauthenticated: bool, wrong: &mut Vec<Complaint>) {
    if config.listen.is_empty() {
        say(wrong, "listen: at least one address is needed");
    }
    let open =
        config.endpoint.bearer_token_files.is_empty() && config.endpoint.basic_auth.is_none();
    for address in &config.listen {
        let Some((host, _)) = address.rsplit_once(':') else {
            say(
                wrong,
                format!("listen: expected HOST:PORT or :PORT, such as 127.0.0.1:19193: {address}"),
            );
            continue;
        };
        if open && !allow_unauthenticated && !is_this_machine(host) {
            say(
                wrong,
                format!(
                    "listen: anyone who reaches this address could ring your phone: set endpoint.bearer_token_files or \
                     endpoint.basic_auth, or start with --allow-unauthenticated: {address}"
                ),
            );
        }
    }
}

fn names(config: &Config, wrong: &mut Vec<Complaint>) {
    let mut seen = BTreeSet::new();
    for name in target_names(config) {
        if !is_name(name) {
            say(
                wrong,
                format!(
                    "a target's name may contain letters, digits, `-` and `_`, at most 64: {name}"
                ),
            );
        }
        if !seen.insert(name) {
            say(wrong, format!("two targets have the same name: {name}"));
        }
    }
    for name in config.senders.keys().filter(|name| !is_name(name)) {
        say(
            wrong,
            format!("a sender's name may contain letters, digits, `-` and `_`, at most 64: {name}"),
        );
    }
}

fn say(wrong: &mut Vec<Complaint>, words: impl Into<String>) {
    wrong.push(Complaint(words.into()));
}

/// The engine's policy; `zone` is the reader's, looked up by the caller.
///
/// # Errors
/// A condition that cannot be read.
pub fn policy(config: &Config, zone: Zone) -> Result<Policy, MatcherError> {
    let timing = &config.timing;
    let partner = config.partner.as_ref().map(Partner::policy);
    let mut inhibit_rules = inhibit_rules(config.inhibit_rules.as_deref())?;
    inhibit_rules.extend(partner.iter().map(|partner| partner.inhibit_rule()));
    inhibit_rules.extend(Part::inhibit_rules());
    Ok(Policy {
        targets: targets(config),
        routes: root(config)?,
        inhibit_rules,
        reminders: Reminders {
            critical: timing.reminder.critical.get(),
            warning: timing.reminder.warning.get(),
        },
        quiet_hours: timing.quiet_hours.0,
        late_after: timing.late_after.get(),
        settle: timing.settle.get(),
        info_every: timing.info_every.get(),
        storm: timing.storm,
        give_up_after: timing.give_up_after.get(),
        forget_after: timing.forget_after.get(),
        silent_after: senders(config),
        expect_rules: config
            .senders
            .iter()
            .filter(|(_, sender)| sender.expect_rules)
            .map(|(name, _)| name.clone())
            .collect(),
        watchdog_after: timing.watchdog_after.map(|span| span.get()),
        runbooks_url: config
            .external_url
            .as_ref()
            .map(|url| format!("{}/runbooks", url.trim_end_matches('/')))
            .or_else(|| gjallarhorn_release::published("rules/runbooks/{}.md")),
        action_links: None,
        zone,
        bounds: Bounds::default(),
        partner,
    })
}

/// Senders that must send now and then.
fn senders(config: &Config) -> BTreeMap<String, Duration> {
    let expected =
        |(name, sender): (&String, &Sender)| Some((name.clone(), sender.silent_after?.get()));
    config.senders.iter().filter_map(expected).collect()
}

fn targets(config: &Config) -> BTreeMap<TargetName, Target> {
    let targets = config
        .sections()
        .into_iter()
        .flat_map(|section| section.targets());
    targets
        .map(|(name, target)| (TargetName(name.to_owned()), target))
        .collect()
}

/// The user's tree below a root that sends everything to the preview first, whatever the tree says.
fn root(config: &Config) -> Result<Route, MatcherError> {
    let user = config.routes.compile()?;
    if !config.preview.0 {
        return Ok(user);
    }
    let mut user = user;
    if user.targets.is_empty() {
        user.targets = targets(config)
            .into_keys()
            .filter(|name| name.0 != PREVIEW)
            .collect();
    }
    let preview = Route {
        targets: vec![TargetName(PREVIEW.into())],
        continue_matching: true,
        ..Route::default()
    };
    Ok(Route {
        routes: vec![preview, user],
        ..Route::default()
    })
}

#[cfg(test)]
mod tests;
#[cfg(test)]
mod typed_tests;

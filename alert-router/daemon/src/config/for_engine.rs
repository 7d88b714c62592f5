//! Converts the configuration to the engine's policy.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_engine::{
    Bounds, MatcherError, Part, Policy, Reminders, Route, Target, TargetName, Zone,
};

use super::{Partner, Sender, inhibit_rules};
use crate::config::Config;
use crate::names::PREVIEW;

/// The engine's policy; `zone` is the reader's, looked up by the caller.
///
/// # Errors
/// A condition that cannot be read.
pub fn for_engine(config: &Config, zone: Zone) -> Result<Policy, MatcherError> {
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

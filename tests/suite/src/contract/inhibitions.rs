//! Which alerts explain which others, as `rules/tests/inhibitions.txt` says. A real Alertmanager is
//! asked the same (`deploy/alertmanager/test.sh`).

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, DecisionKind, DeliveryId, Engine, InhibitRule, Labels, Policy, Target, TargetName,
    Timestamp, Webhook,
};

/// The alerts of one host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// Those that are announced.
    pub announced: Vec<Labels>,
    /// Those that others explain.
    pub explained: Vec<Labels>,
}

/// Reads the file.
///
/// # Errors
/// When a line has not three parts.
pub fn cases(text: &str) -> Result<Vec<Case>> {
    text.lines()
        .filter(|line| !line.starts_with('#'))
        .map(case)
        .collect()
}

fn case(line: &str) -> Result<Case> {
    let mut parts = line.split('|').map(str::trim);
    let mut next = || {
        parts
            .next()
            .with_context(|| format!("a host, its alerts and those that they explain: {line}"))
    };
    let host = next()?;
    let alerts = |part: &str| {
        part.split_whitespace()
            .map(|alert| labels(host, alert))
            .collect()
    };
    Ok(Case {
        announced: alerts(next()?),
        explained: alerts(next()?),
    })
}

/// `ZfsPoolFull,pool=a` as labels.
fn labels(host: &str, alert: &str) -> Labels {
    let (name, further) = alert.split_once(',').unwrap_or((alert, ""));
    let further = further.split(',').filter_map(|label| label.split_once('='));
    let labels = [("alertname", name), ("instance", host)]
        .into_iter()
        .chain(further);
    labels
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect()
}

/// The alerts that the router's engine does not announce if these fire, one after another, each in
/// a group of its own.
#[must_use]
pub fn explained<'a>(
    alerts: impl IntoIterator<Item = &'a Labels>,
    rules: Vec<InhibitRule>,
) -> BTreeSet<Labels> {
    let targets = BTreeMap::from([(TargetName("phone".to_owned()), Target::default())]);
    let mut engine = Engine::new(Policy {
        targets,
        inhibit_rules: rules,
        ..Policy::default()
    });
    engine.apply_event(Timestamp::default(), &engine.event_for_policy());
    let (mut explained, mut by_fingerprint) = (BTreeSet::new(), BTreeMap::new());
    for labels in alerts {
        let fingerprint = format!("{labels:?}");
        by_fingerprint.insert(fingerprint.clone(), labels);
        let alert = Alert {
            labels: labels.clone(),
            fingerprint: fingerprint.clone(),
            ..Alert::default()
        };
        let webhook = Box::new(Webhook {
            group_key: fingerprint,
            alerts: vec![alert],
            ..Webhook::default()
        });
        let event = Event::Received {
            source: "am".to_owned(),
            delivery: DeliveryId::default(),
            webhook,
        };
        for decision in engine.apply_event(Timestamp::from_secs(60), &event) {
            let alerts = decision
                .alerts
                .iter()
                .filter_map(|key| by_fingerprint.get(&key.fingerprint));
            match decision.what {
                DecisionKind::Inhibited => explained.extend(alerts.map(|labels| (*labels).clone())),
                DecisionKind::NoLongerInhibited => {
                    let ended: BTreeSet<_> = alerts.collect();
                    explained.retain(|labels| !ended.contains(&labels));
                }
                _ => {}
            }
        }
    }
    explained
}

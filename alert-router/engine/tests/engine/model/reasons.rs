//! Each alert that a target has not been told has a reason, and that reason is true.

use gjallarhorn_engine::{FiringGroup, Held, Notification, Why};

use super::Model;

/// The words without the time or the cause, which a later day or webhook may put otherwise.
fn reason(text: &str) -> &str {
    let before_time = text.split(" until ").next().unwrap();
    before_time.split(": ").next().unwrap()
}

impl Model {
    /// The warnings and critical alerts that fire, each with its group, its name and its hold.
    fn holds(&self) -> Vec<(FiringGroup, String, Option<Held>)> {
        let engine = &self.journal.engine;
        let mut holds = Vec::new();
        for group in engine.firing_groups() {
            for alert in engine.details(&group.id).unwrap().alerts {
                let labels = &alert.subject.labels;
                if let Some(thing) = labels.get("pool")
                    && alert.is_firing
                    && labels["severity"] != "info"
                {
                    holds.push((group.clone(), thing.clone(), alert.hold));
                }
            }
        }
        holds
    }

    pub(super) fn check_reasons(&self) {
        let holds = self.holds();
        for (group, thing, hold) in &holds {
            let is_told = self.targets().into_iter().all(|target| {
                self.named.contains(&(target.clone(), thing.clone()))
                    || self.dead.contains(&(target, group.id.clone()))
            });
            let Some(hold) = hold else {
                assert!(is_told, "{thing} has not rung, and nothing holds it");
                continue;
            };

            // The ledger has the same reason. No event marks the beginning of the quiet hours.
            if ![Why::Delivery, Why::QuietHours].contains(&hold.why) {
                let recorded = self.reasons.get(thing).map(|text| reason(text));
                assert_eq!(recorded, Some(reason(&hold.text)), "{thing}");
            }

            // The list of all groups has the reason of one of its alerts.
            let is_listed = hold.why == Why::Explained && hold.until.is_none();
            if !is_told && !is_listed {
                let mut same_group = holds.iter().filter(|other| other.0.id == group.id);
                assert!(group.hold.is_some(), "{thing}: {hold:?}");
                assert!(same_group.any(|other| other.2 == group.hold), "{group:?}");
            }
        }
    }

    /// No alert rings before the end of its hold. Of several targets, one may be told earlier.
    pub(super) fn check_not_held(&self, notification: &Notification) {
        let [about] = notification.groups.as_slice() else {
            return;
        };
        if !notification.announces() || self.journal.engine.policy().targets.len() > 1 {
            return;
        }
        for (group, thing, hold) in self.holds() {
            let is_named = about
                .alerts
                .iter()
                .any(|key| key.fingerprint.ends_with(&thing));
            if let Some(hold) = hold.filter(|_| group.id == about.group && is_named)
                && ![Why::Muted, Why::Delivery].contains(&hold.why)
                && let Some(until) = hold.until
            {
                assert!(until <= self.now, "{thing} rings during {hold:?}");
            }
        }
    }
}

//! Records in the ledger each change of what holds an alert.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use super::Context;
use crate::decision::DecisionKind;
use crate::hold::{Hold, Reason, Why};
use crate::names::AlertKey;
use crate::plan;
use crate::state::State;

impl State {
    pub(super) fn record_holds(&mut self, context: &mut Context<'_>) {
        for id in std::mem::take(&mut self.recorded.changed) {
            let before = self.recorded.holds.remove(&id).unwrap_or_default();
            let Some(group) = self.groups.get(&id) else {
                continue;
            };

            let mut now = Vec::new();
            let mut new: BTreeMap<Hold, Vec<AlertKey>> = BTreeMap::new();
            for held in plan::held::of_alerts(self, context.policy, group, context.at) {
                // Attempts and inhibitions have decisions of their own.
                let is_inhibited = matches!(held.hold.reason, Reason::ExplainedBy(_));
                if is_inhibited || held.hold.why() == Why::Delivery {
                    continue;
                }
                let hasher = BuildHasherDefault::<DefaultHasher>::default();
                let hash = hasher.hash_one((&held.alert.key, &held.hold));
                now.push(hash);
                if before.binary_search(&hash).is_err() {
                    new.entry(held.hold)
                        .or_default()
                        .push(held.alert.key.clone());
                }
            }

            for (hold, alerts) in new {
                let text = hold.in_words(self, context.policy, context.at).text;
                let decision = context.log.record(DecisionKind::Held, text);
                decision.group(&id).alerts(alerts);
            }
            if !now.is_empty() {
                now.sort_unstable();
                self.recorded.holds.insert(id, now);
            } else if !before.is_empty() && group.episode.open && !group.is_inhibited() {
                let reason = "nothing holds it any more";
                context
                    .log
                    .record(DecisionKind::Released, reason)
                    .group(&id);
            }
        }
    }
}

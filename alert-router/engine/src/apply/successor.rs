//! A warning that only takes the place of another alert about the same thing is no news: a pod has
//! a new name, or a critical alert has become a warning.

use std::collections::BTreeMap;
use std::num::NonZeroU64;
use std::time::Duration;

use crate::labels::identity::thing_id;
use crate::policy::Severity;
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;

/// The alert about a new pod begins when its `for` has passed, which is 15 minutes in most rules.
const RENAMED_WITHIN: Duration = Duration::from_secs(30 * 60);
/// A warning that begins later than this after the end of a critical alert is a new fault.
const EASED_WITHIN: Duration = Duration::from_secs(5 * 60);
/// The most earlier alerts about one thing that a new one is compared with. The newest are taken.
const MAX_COMPARED: usize = 16;

impl Group {
    /// Lets each warning that begins at the next revision continue the alert whose place it takes.
    pub(super) fn link_successors(&mut self, at: Timestamp) {
        let revision = self.revisions.latest;
        let is_new = |alert: &TrackedAlert| {
            alert.firing && alert.severity == Severity::Warning && alert.fired_revision > revision
        };
        if !self.alerts.iter().any(is_new) {
            return;
        }
        // A message names only alerts that fire. One that ended before the last message may never
        // have been named.
        let last_message_at = self
            .delivery_states
            .values()
            .filter_map(|delivery| delivery.last_message_at())
            .max();
        let is_earlier = |alert: &&TrackedAlert| {
            let may_be_unnamed =
                alert.is_inhibited() || (!alert.firing && last_message_at > Some(alert.changed_at));
            alert.fired_revision <= revision && !may_be_unnamed
        };
        let mut earlier: BTreeMap<u64, Vec<&TrackedAlert>> = BTreeMap::new();
        for alert in self.alerts.iter().filter(is_earlier) {
            earlier
                .entry(thing_id(&alert.labels))
                .or_default()
                .push(alert);
        }
        let continued = |(index, new): (usize, &TrackedAlert)| {
            let same_thing = earlier.get(&thing_id(&new.labels))?;
            let old = same_thing
                .iter()
                .rev()
                .take(MAX_COMPARED)
                .find(|old| takes_place(new, old, at))?;
            Some((index, old.news_revision()))
        };
        let new = self
            .alerts
            .iter()
            .enumerate()
            .filter(|(_, alert)| is_new(alert));
        let links: Vec<(usize, u64)> = new.filter_map(continued).collect();
        for (index, revision) in links {
            self.alerts[index].continues = NonZeroU64::new(revision);
        }
    }
}

/// Whether a new warning takes the place of an older alert about the same thing.
fn takes_place(new: &TrackedAlert, old: &TrackedAlert, at: Timestamp) -> bool {
    let ended_within = |time: Duration| !old.firing && at.since(old.changed_at) <= time;
    match old.severity {
        Severity::Critical => old.firing || ended_within(EASED_WITHIN),
        Severity::Warning => {
            new.labels != old.labels && (old.is_lost() || ended_within(RENAMED_WITHIN))
        }
        Severity::Info => false,
    }
}

impl State {
    /// An earlier release sent no message about a warning that joined. Those that fire count as
    /// named, so an upgrade sends nothing.
    pub(super) fn take_warnings_as_named(&mut self) {
        for alert in self.groups.values_mut().flat_map(|group| &mut group.alerts) {
            if alert.firing && alert.severity == Severity::Warning && !alert.is_inhibited() {
                alert.continues = Some(NonZeroU64::MIN);
            }
        }
    }
}

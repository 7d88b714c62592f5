//! The one budget of all open alerts, in bytes.
//!
//! Any alert may fill four sixths of it. The fifth is for *important* alerts: critical ones, and
//! those of this project's rules. A runaway rule may be important too, so the last sixth is a
//! reserve. It holds only the first few important alerts of each group, and one name gets half of
//! it. That is counted apart from the rest, so it is also there if a journal is above the budget.

use std::collections::BTreeMap;

use super::{Candidate, Rank};
use crate::policy::{Policy, Severity};
use crate::state::group::GROUP_BYTES;
use crate::state::{Group, State, TrackedAlert};
use crate::webhook::Webhook;

/// So many important alerts of a group can be in the reserve.
const FEW: usize = 4;

/// The room for the alerts of one webhook.
pub(super) struct Budget<'a> {
    sixth: usize,
    used: usize,
    /// Whether the table has a place for the group.
    has_place: bool,
    /// What the group itself takes, until an alert has paid for it.
    group_bytes: usize,
    /// The important alerts of the group.
    important: usize,
    /// The bytes in the reserve, by the name of the alert.
    reserve: BTreeMap<&'a str, usize>,
    /// What this webhook has added to them.
    added_to_reserve: usize,
}

impl<'a> Budget<'a> {
    pub(super) fn new(state: &'a State, policy: &Policy, sender: &str, head: &Webhook) -> Self {
        let group = state
            .group_by_key(sender, head)
            .filter(|group| group.episode.open);

        let mut reserve = BTreeMap::new();
        for group in state.groups.values() {
            for (place, alert) in important(group).take(FEW).enumerate() {
                let name = alert.labels.get("alertname").unwrap_or_default();
                let of_group = if place == 0 { GROUP_BYTES } else { 0 };
                *reserve.entry(name).or_default() += of_group + alert.bytes();
            }
        }

        Self {
            sixth: policy.bounds.bytes / 6,
            used: state.used_bytes(),
            has_place: state.has_place(sender, head, policy),
            group_bytes: group.map_or_else(|| Group::bytes_of_new(head), |_| 0),
            important: group.map_or(0, |group| important(group).count()),
            reserve,
            added_to_reserve: 0,
        }
    }

    /// Takes room for an alert, if there is any.
    pub(super) fn take(&mut self, candidate: &Candidate<'_>, rank: Rank) -> bool {
        if candidate.bytes == 0 {
            return true;
        }

        let bytes = self.group_bytes + candidate.bytes;
        let is_among_few = rank.is_important && (self.important < FEW || rank.is_known);
        let fits = if rank.is_important {
            self.used + bytes <= 5 * self.sixth
                || (is_among_few && self.fits_reserve(&candidate.name, bytes))
        } else {
            self.used + bytes <= 4 * self.sixth && (self.has_place || rank.is_known)
        };
        if !fits {
            return false;
        }

        self.used += bytes;
        self.group_bytes = 0;
        self.important += usize::from(rank.is_important && !rank.is_known);
        if is_among_few {
            self.added_to_reserve += bytes;
        }
        true
    }

    fn fits_reserve(&self, name: &str, bytes: usize) -> bool {
        let half = self.sixth / 2;
        let of_name = self.reserve.get(name).copied().unwrap_or(0);
        let of_all: usize = self.reserve.values().map(|used| half.min(*used)).sum();

        let added = self.added_to_reserve + bytes;
        of_name + added <= half && of_all + added <= self.sixth
    }
}

fn important(group: &Group) -> impl Iterator<Item = &TrackedAlert> {
    group
        .firing()
        .filter(|alert| alert.severity == Severity::Critical || alert.evidence_id().is_some())
}

impl State {
    /// What inhibitions take is known only once an alert is taken, so the next webhook pays for it.
    fn used_bytes(&self) -> usize {
        self.groups.open_bytes() + self.inhibitions.bytes()
    }

    /// Whether so many more bytes of any alerts fit.
    pub(super) fn fits(&self, bytes: usize, policy: &Policy) -> bool {
        self.used_bytes() + bytes <= policy.bounds.bytes / 6 * 4
    }

    /// Whether so much is free that the next webhook is not refused at once.
    pub(crate) fn has_room_again(&self, policy: &Policy) -> bool {
        self.fits(policy.bounds.bytes / 6, policy) && self.has_room_for_group(policy)
    }
}

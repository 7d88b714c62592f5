//! Decides which alerts of a webhook the router takes, before the webhook becomes an event.
//!
//! [`Engine::shorten`] limits one webhook, and [`Engine::admit`] all open alerts together, with the
//! `budget`. Both always keep the Watchdog alert and the ends of known alerts. Applying an event
//! refuses nothing, so a journal is replayed whole however much is in it.

mod budget;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde_json::value::RawValue;

use crate::apply::WATCHDOG;
use crate::engine::Engine;
use crate::policy::Severity;
use crate::state::tracked_alert::most_bytes;
use crate::state::{Group, OWN_SENDER, TrackedAlert};
use crate::time::Timestamp;
use crate::traits::AlertKind;
use crate::webhook::body::Body;
use crate::webhook::evidence::Evidence;
use crate::webhook::{Alert, Limits, Status, Webhook};
use budget::Budget;

/// The most bytes of alerts that are taken of one body. Parsed, they take three times as much.
pub const WEBHOOK_BYTES: usize = 2 << 20;

/// What is taken of a webhook.
#[derive(Debug, PartialEq, Eq)]
pub enum Admission {
    /// All of it.
    Whole,
    /// This body. It lacks only the ends of alerts that were never taken.
    WithoutUnknownEnds(Vec<u8>),
    /// This body. Other alerts fire and have no room, so the sender must try again.
    Part(Vec<u8>),
    /// Nothing: the sender must try again.
    Nothing,
}

/// An alert that asks for room.
struct Candidate<'a> {
    text: &'a RawValue,
    name: String,
    /// What it adds to the open alerts.
    bytes: usize,
}

/// The order of candidates; the lowest is left out first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_never_refused: bool,
    fires: bool,
    severity: Severity,
    is_important: bool,
    is_known: bool,
    place: Reverse<usize>,
}

/// The alerts of a body that are kept so far.
#[derive(Default)]
struct Selection<'a> {
    kept: BTreeMap<Rank, Candidate<'a>>,
    read: usize,
    firing_left_out: u64,
}

impl Selection<'_> {
    fn is_whole(&self) -> bool {
        self.kept.len() == self.read
    }

    fn write(&self, body: &Body<'_>) -> Option<Vec<u8>> {
        let mut kept = Vec::from_iter(&self.kept);
        kept.sort_by_key(|(rank, _)| rank.place.0);
        let texts = Vec::from_iter(kept.into_iter().map(|(_, candidate)| candidate.text));
        body.with(&texts, self.firing_left_out)
    }
}

impl Engine {
    /// The body with only as many alerts as a group may have, the most severe ones, and with at
    /// most [`WEBHOOK_BYTES`] of them. The others that fire are counted as truncated. `None` if
    /// nothing is left out, or the body is no webhook.
    pub fn shorten(&self, sender: &str, body: &[u8], limits: &Limits) -> Option<Vec<u8>> {
        let body = Body::read(body, limits)?;
        let selection = self.select(sender, &body, limits)?;
        if selection.is_whole() {
            return None;
        }
        selection.write(&body)
    }

    /// The most bytes that a webhook adds, if they surely fit beside the `promised` ones of
    /// webhooks that are not applied yet. Otherwise apply those, and ask [`Engine::admit`].
    pub fn room_for(&self, sender: &str, webhook: &Webhook, promised: usize) -> Option<usize> {
        let alerts: usize = webhook.alerts.iter().map(most_bytes).sum();
        let bytes = Group::bytes_of_new(webhook) + alerts;
        let fits = self.state.fits(promised + bytes, &self.policy)
            && self.state.has_place(sender, webhook, &self.policy);
        (fits || sender == OWN_SENDER).then_some(bytes)
    }

    /// What fits of a webhook. If its sender must try again, apply
    /// [`crate::event::Event::TableFull`] unless [`Engine::is_full`].
    pub fn admit(&self, sender: &str, body: &[u8], limits: &Limits) -> Admission {
        // Without a list of alerts it takes no room.
        self.admit_alerts(sender, body, limits)
            .unwrap_or(Admission::Whole)
    }

    fn admit_alerts(&self, sender: &str, body: &[u8], limits: &Limits) -> Option<Admission> {
        let body = Body::read(body, limits)?;
        let mut selection = self.select(sender, &body, limits)?;

        let mut budget = Budget::new(&self.state, &self.policy, sender, &body.head);
        let mut refused = 0;
        for (rank, candidate) in std::mem::take(&mut selection.kept).into_iter().rev() {
            if rank.is_never_refused || budget.take(&candidate, rank) {
                selection.kept.insert(rank, candidate);
            } else if rank.fires {
                refused += 1;
            }
        }
        selection.firing_left_out += refused;

        Some(if selection.is_whole() {
            Admission::Whole
        } else if refused == 0 {
            Admission::WithoutUnknownEnds(selection.write(&body)?)
        } else if selection.kept.is_empty() {
            Admission::Nothing
        } else {
            Admission::Part(selection.write(&body)?)
        })
    }

    /// The alerts within the limits of one webhook. The others take no memory.
    fn select<'a>(&self, sender: &str, body: &Body<'a>, limits: &Limits) -> Option<Selection<'a>> {
        let mut known = Known::new(self, sender, &body.head);
        let mut selection = Selection::default();
        let (mut count, mut bytes) = (0, 0);

        body.for_each_alert(limits, |alert, text| {
            let (rank, candidate) = known.judge(alert, text, selection.read);
            selection.read += 1;
            selection.kept.insert(rank, candidate);
            if rank.is_never_refused {
                return;
            }

            count += 1;
            bytes += text.get().len();
            while (count > self.policy.bounds.alerts || bytes > WEBHOOK_BYTES)
                && let Some(least) = selection.kept.first_entry()
            {
                selection.firing_left_out += u64::from(least.key().fires);
                count -= 1;
                bytes -= least.remove().text.get().len();
            }
        })?;
        Some(selection)
    }
}

/// What the engine has of the group of a webhook.
struct Known<'a> {
    engine: &'a Engine,
    /// By fingerprint; of several firings the newest.
    alerts: BTreeMap<&'a str, &'a TrackedAlert>,
    /// An alert has moved to another pod, so its end has another fingerprint.
    has_moved: bool,
    /// A group that has left alerts out is closed only by a webhook with an end.
    awaits_an_end: bool,
}

impl<'a> Known<'a> {
    fn new(engine: &'a Engine, sender: &str, head: &Webhook) -> Self {
        let groups = engine.state.groups_like(sender, head);
        let alerts = groups.iter().flat_map(|group| &group.alerts);
        Self {
            engine,
            has_moved: alerts.clone().any(|alert| alert.copies().is_some()),
            alerts: alerts
                .map(|alert| (alert.key.fingerprint.as_str(), alert))
                .collect(),
            awaits_an_end: groups.iter().any(|group| group.missing.truncated > 0),
        }
    }

    fn judge<'b>(
        &mut self,
        alert: &Alert,
        text: &'b RawValue,
        place: usize,
    ) -> (Rank, Candidate<'b>) {
        let name = alert.labels.get("alertname").cloned().unwrap_or_default();
        let fires = alert.status == Status::Firing;
        let severity = Severity::of(&alert.labels);
        let known = self.alerts.get(alert.fingerprint.as_str());

        let is_needed_end = !fires
            && (known.is_some() || self.has_moved || std::mem::take(&mut self.awaits_an_end));
        let rank = Rank {
            is_never_refused: name == WATCHDOG || is_needed_end,
            fires,
            severity,
            is_important: fires
                && (severity == Severity::Critical || Evidence::of(alert).is_some()),
            is_known: known.is_some(),
            place: Reverse(place),
        };

        let whole = TrackedAlert::new(alert, Timestamp::default(), 0).bytes();
        let bytes = match known {
            Some(known) if known.senders_start() == alert.starts_at => {
                whole.saturating_sub(known.bytes())
            }
            None if AlertKind::ForNobody.includes(&name) => 0,
            None if self.engine.policy.drops(&alert.labels) => 0,
            _ => whole,
        };
        (rank, Candidate { text, name, bytes })
    }
}

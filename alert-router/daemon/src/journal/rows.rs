//! Converts events to journal rows and back.
//!
//! The event of a webhook is the stored body, which is parsed again at the replay. Every other
//! event is JSON. The rows of the ledger are derived from the events, so they can be written later,
//! and again after a crash.

use bytes::Bytes;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, AttemptId, Decision, DeliveryId, Engine, Kind, Notification, Outcome, Status, Timestamp,
    parse,
};

use crate::journal::Entry;
use crate::journal::entry::{
    AlertRow, AttemptRow, DecisionRow, InboxRow, OutcomeRow, limits_of_accepted,
};
use crate::journal::load::{StoredEvent, unpacked};
use crate::names::PREVIEW;

const RECEIVED: &str = "received";
const REPORTED: &str = "reported";
const LEARNED: &str = "learned";
/// The kind of the event that a router writes when it starts.
pub(crate) const CONFIGURED: &str = "configured-4";
/// The same of a router that sent a message about each return of an alert.
pub(crate) const REPEATING_CONFIGURED: &str = "configured-3";
/// The same of a router that sent no message about a warning that joined a group.
pub(crate) const EDITING_CONFIGURED: &str = "configured-2";
/// The same of a router that believed every end of an alert.
pub(crate) const OLD_CONFIGURED: &str = "configured";

/// Stands for the group in the decisions about the router itself, so that an index finds them.
pub(crate) const ROUTER: &str = "router";
/// The kind of the decision about a start.
pub(crate) const STARTED: &str = "RouterStarted";
/// The same about a configuration. It names the page of previews if that is the only target.
pub(crate) const TARGETS: &str = "Configured";

/// The rows that must be on the disk before the event is applied.
pub(crate) fn event_rows(
    seq: u64,
    at: Timestamp,
    event: &Event,
    raw: Option<&Bytes>,
) -> Vec<Entry> {
    let at_ms = at.0;
    let row = Entry::Event {
        seq,
        at_ms,
        kind: kind(event),
        body: body(event),
    };
    let (
        Event::Received {
            source, delivery, ..
        }
        | Event::Unreadable {
            source, delivery, ..
        },
        Some(raw),
    ) = (event, raw)
    else {
        return vec![row];
    };
    let (delivery, source, body) = (delivery.0.clone(), source.clone(), raw.to_vec());
    vec![
        row,
        Entry::Webhook {
            seq,
            at_ms,
            delivery,
            source,
            body,
        },
    ]
}

/// Applies event number `seq` to the engine and returns the ledger's rows about it. The same events
/// give the same rows, so a replay after a crash overwrites them with themselves.
pub(crate) fn apply_event(
    engine: &mut Engine,
    seq: u64,
    at: Timestamp,
    event: &Event,
) -> Vec<Entry> {
    ledger_rows(seq, at, event, &engine.apply_event(at, event))
}

/// The ledger's rows about an event and the decisions that followed from it.
pub(crate) fn ledger_rows(
    seq: u64,
    at: Timestamp,
    event: &Event,
    decisions: &[Decision],
) -> Vec<Entry> {
    let mut rows: Vec<_> = event_row(seq, at, event).into_iter().collect();
    rows.extend(alert_rows(seq, at, event, decisions));
    rows.extend(
        (0..)
            .zip(decisions)
            .map(|(n, decision)| Entry::Decision(decision_row(seq, n, at, decision))),
    );
    for news in decisions.iter().flat_map(|decision| &decision.episodes) {
        rows.push(Entry::Episode {
            seq,
            at_ms: at.0,
            news: news.clone(),
        });
    }
    rows
}

/// The ledger's row about a start after event `seq`. No event tells a start from a reload.
pub(crate) fn start_row(seq: u64, at: Timestamp) -> Entry {
    Entry::Decision(DecisionRow {
        seq,
        n: u32::MAX,
        at_ms: at.0,
        what: STARTED.to_owned(),
        group: ROUTER.to_owned(),
        target: String::new(),
        reason: "the router has started".to_owned(),
    })
}

/// The ledger's row about the event itself.
fn event_row(seq: u64, at: Timestamp, event: &Event) -> Option<Entry> {
    let at_ms = at.0;
    let ended = |attempt: &AttemptId, (outcome, detail, remote)| {
        let (target, number) = (attempt.target.0.clone(), attempt.number);
        Entry::Ended(OutcomeRow {
            target,
            number,
            at_ms,
            outcome,
            detail,
            remote,
        })
    };
    match event {
        Event::Received {
            source, delivery, ..
        } => Some(inbox(seq, at_ms, source, delivery, true)),
        Event::Unreadable {
            source, delivery, ..
        } => Some(inbox(seq, at_ms, source, delivery, false)),
        Event::Configured { targets, .. } | Event::Reloaded { targets, .. } => {
            let is_only_shown = targets.iter().all(|target| target.0 == PREVIEW);
            Some(Entry::Decision(DecisionRow {
                seq,
                n: u32::MAX - 1,
                at_ms,
                what: TARGETS.to_owned(),
                group: ROUTER.to_owned(),
                target: if is_only_shown { PREVIEW } else { "" }.to_owned(),
                reason: "the configuration was read".to_owned(),
            }))
        }
        Event::Started { notification } => Some(Entry::Started(attempt(seq, at_ms, notification))),
        Event::Answered { attempt, outcome } => Some(ended(attempt, outcome_words(outcome))),
        Event::Interrupted { attempt } => Some(ended(
            attempt,
            (
                "interrupted",
                "the router ended before the answer came".to_owned(),
                None,
            ),
        )),
        _ => None,
    }
}

/// One row for each alert of a webhook, under the group the engine put it in.
fn alert_rows(seq: u64, at: Timestamp, event: &Event, decisions: &[Decision]) -> Vec<Entry> {
    let Event::Received { webhook, .. } = event else {
        return Vec::new();
    };
    let group = decisions
        .iter()
        .find_map(|decision| decision.group.as_ref())
        .map_or("", |group| &group.0);
    let row = |(n, alert): (u32, &Alert)| {
        Entry::Alert(AlertRow {
            seq,
            n,
            at_ms: at.0,
            fingerprint: alert.fingerprint.clone(),
            name: alert.labels.get("alertname").cloned().unwrap_or_default(),
            group: group.to_owned(),
            firing: alert.status == Status::Firing,
            starts_ms: alert.starts_at.0,
        })
    };
    (0..).zip(&webhook.alerts).map(row).collect()
}

fn decision_row(seq: u64, n: u32, at: Timestamp, decision: &Decision) -> DecisionRow {
    DecisionRow {
        seq,
        n,
        at_ms: at.0,
        what: format!("{:?}", decision.what),
        group: decision
            .group
            .as_ref()
            .map(|group| group.0.clone())
            .unwrap_or_default(),
        target: decision
            .target
            .as_ref()
            .map(|target| target.0.clone())
            .unwrap_or_default(),
        reason: decision.reason.clone(),
    }
}

/// Reads an event back. `None` if the row cannot be understood any more.
pub(crate) fn read_event(stored: &StoredEvent) -> Option<Event> {
    // Earlier releases have stored several kinds of events under these names.
    if [LEARNED, REPORTED].contains(&stored.kind.as_str()) {
        return gjallarhorn_engine::read_old_event(&stored.body);
    }
    if stored.kind != RECEIVED {
        return serde_json::from_slice(&stored.body).ok();
    }
    let kept = stored.webhook.as_ref()?;
    let webhook = Box::new(parse(&unpacked(kept.body.clone()), &limits_of_accepted()).ok()?);
    Some(Event::Received {
        source: kept.source.clone(),
        delivery: DeliveryId(kept.delivery.clone()),
        webhook,
    })
}

fn kind(event: &Event) -> &'static str {
    match event {
        Event::Configured { .. } => CONFIGURED,
        other => other.name(),
    }
}

/// Serialising an event cannot fail: it holds no map with keys that are no strings, and no writer
/// that could.
fn body(event: &Event) -> Vec<u8> {
    match event {
        Event::Received { .. } => Vec::new(),
        other => serde_json::to_vec(other).unwrap_or_default(),
    }
}

fn inbox(seq: u64, at_ms: i64, source: &str, delivery: &DeliveryId, readable: bool) -> Entry {
    Entry::Inbox(InboxRow {
        seq,
        delivery: delivery.0.clone(),
        at_ms,
        source: source.to_owned(),
        readable,
    })
}

fn attempt(seq: u64, at_ms: i64, notification: &Notification) -> AttemptRow {
    AttemptRow {
        seq,
        target: notification.attempt.target.0.clone(),
        number: notification.attempt.number,
        what: kind_words(notification).to_owned(),
        at_ms,
    }
}

/// The kind of a notification, in words for the ledger.
#[must_use]
pub(crate) fn kind_words(notification: &Notification) -> &'static str {
    words_for(notification.kind)
}

/// The same of a kind. Every release has stored these words, so they must stay.
pub(crate) fn words_for(kind: Kind) -> &'static str {
    match kind {
        Kind::Firing => "new message",
        Kind::Escalated => "new message: it became worse",
        Kind::Joined => "new message: an alert joined",
        Kind::Reminder => "reminder",
        Kind::Edit | Kind::EndEdit => "edit",
        Kind::Repost => "the card again",
        Kind::Resolved => "new message: it is over",
        Kind::ResolvedLate => "new message: told late",
        Kind::Data => "new message: data is missing or back",
        Kind::Digest(_) => "digest",
    }
}

/// The name of an outcome, its details, and the message's id at the target.
#[must_use]
pub fn outcome_words(outcome: &Outcome) -> (&'static str, String, Option<String>) {
    match outcome {
        Outcome::Delivered { remote_id, .. } => ("delivered", String::new(), remote_id.clone()),
        Outcome::Refused { reason } => ("refused", reason.clone(), None),
        Outcome::Retry {
            after: Some(after),
            reason,
        } => (
            "retry",
            format!("{reason}, again in {} s", after.as_secs()),
            None,
        ),
        Outcome::Retry {
            after: None,
            reason,
        } => ("retry", reason.clone(), None),
        Outcome::Gone { reason } => ("gone", reason.clone(), None),
        Outcome::MessageGone => ("message-gone", "the message to edit is gone".into(), None),
        Outcome::Ambiguous { reason } => ("ambiguous", reason.clone(), None),
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::TargetName;

    use super::*;
    use crate::journal::load::StoredWebhook;

    fn stored(rows: &[Entry], webhook: Option<StoredWebhook>) -> StoredEvent {
        let Some(Entry::Event {
            seq,
            at_ms,
            kind,
            body,
        }) = rows.first()
        else {
            panic!("an event comes first")
        };
        StoredEvent {
            seq: *seq,
            at_ms: *at_ms,
            kind: (*kind).into(),
            body: body.clone(),
            webhook,
        }
    }

    #[test]
    fn events_come_back_as_they_were() {
        let attempt = AttemptId {
            target: TargetName("phone".into()),
            number: 3,
        };
        let delivered = Outcome::Delivered {
            remote_id: Some("1".into()),
            link: None,
        };
        let events = [
            Event::Answered {
                attempt: attempt.clone(),
                outcome: delivered,
            },
            Event::Interrupted { attempt },
            Event::Configured {
                targets: vec![TargetName("phone".into())],
                senders: vec!["am".into()],
            },
            Event::ClockSet { by_ms: -5 },
            Event::Clock,
        ];
        for event in events {
            let rows = event_rows(1, Timestamp(9), &event, None);
            assert_eq!(read_event(&stored(&rows, None)), Some(event));
        }
    }

    #[test]
    fn a_webhook_comes_back_from_its_bytes() {
        let raw = Bytes::from_static(br#"{"version":"4","groupKey":"k","alerts":[]}"#);
        let webhook = Box::new(parse(&raw, &limits_of_accepted()).expect("parses"));
        let event = Event::Received {
            source: "am".into(),
            delivery: DeliveryId("d".into()),
            webhook,
        };
        let rows = event_rows(1, Timestamp(9), &event, Some(&raw));
        assert_eq!(rows.len(), 2);
        let kept = StoredWebhook {
            delivery: "d".into(),
            source: "am".into(),
            body: raw.to_vec(),
        };
        assert_eq!(read_event(&stored(&rows, Some(kept))), Some(event));
        assert_eq!(read_event(&stored(&rows, None)), None, "its bytes are gone");
    }
}

//! Reads the checkpoints and notifications of format 1. Most of its fields have other names, and
//! some are missing.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Error, Value, from_value, json};

use crate::names::{GroupId, TargetName, hash};
use crate::notification::Notification;
use crate::policy::Capabilities;
use crate::state::{Behaviour, Group, OWN_SENDER, SenderState, State, TargetState};
use crate::subject::Subject;
use crate::time::Timestamp;

/// The sender of the router's own alerts in this format.
const OLD_OWN_SENDER: &str = "gjallarhorn";

/// Names of format 1, each with the current one.
type Names = &'static [(&'static str, &'static str)];

const GROUP: Names = &[
    ("opened", "opened_at"),
    ("closed", "closed_at"),
    ("peak", "peak_severity"),
    ("dropped", "dropped_alerts"),
    ("truncated", "truncated_alerts"),
    ("real", "state_revision"),
    ("reopened", "reopened_revision"),
    ("reminded", "reminder_revision"),
    ("changed", "changed_at"),
    ("heard", "last_webhook_at"),
    ("forgotten_moments", "dropped_timeline_entries"),
    ("tellings", "delivery_states"),
];
const ALERT: Names = &[
    ("accepted", "received_at"),
    ("changed", "changed_at"),
    ("ended", "ended_at"),
    ("fired", "fired_revision"),
];
const DELIVERY: Names = &[
    ("told", "sent_revision"),
    ("rang", "announced_revision"),
    ("severity", "sent_severity"),
    ("told_at", "sent_at"),
    ("over", "end_sent"),
    ("card", "main_message"),
    ("root", "thread_root"),
    ("trouble", "failures"),
];
const MESSAGE: Names = &[("posted", "posted_at"), ("touched", "updated_at")];
const FAILURES: Names = &[
    ("tries", "count"),
    ("alone", "while_target_up"),
    ("last_failed", "last_failed_at"),
    ("single", "send_separately"),
];
const TARGET: Names = &[
    ("born", "added_at"),
    ("attempts", "last_attempt"),
    ("backlog_had_its_turn", "last_was_retry"),
    ("failures", "consecutive_failures"),
    ("reason", "failure_reason"),
    ("recovered", "recovered_at"),
    ("stopped", "stop_reason"),
];
const NOTIFICATION: Names = &[("about", "groups"), ("card", "main_message")];
const KINDS: Names = &[
    ("Fire", "Firing"),
    ("Rise", "Escalated"),
    ("Join", "Joined"),
    ("Card", "Repost"),
    ("Over", "Resolved"),
    ("ToldLate", "ResolvedLate"),
    ("FirstStart", "AlreadyFiring"),
    ("Overs", "Resolved"),
];

/// The first of the two lines of a checkpoint.
#[derive(Deserialize)]
struct Head {
    /// When each target last accepted a message.
    told: BTreeMap<TargetName, Timestamp>,
    senders: BTreeMap<String, Expected>,
}

/// When a sender last sent a webhook, or since when its first one is expected.
#[derive(Deserialize)]
struct Expected {
    at: Timestamp,
}

#[derive(Deserialize)]
struct Checkpoint {
    state: OldState,
}

#[derive(Deserialize)]
struct OldState {
    born: Option<Timestamp>,
    groups: BTreeMap<GroupId, OldGroup>,
    aliases: BTreeMap<GroupId, GroupId>,
    lanes: BTreeMap<TargetName, Value>,
    sources: BTreeMap<String, OldSender>,
    turned_away: u64,
}

#[derive(Deserialize)]
struct OldSender {
    heard: Timestamp,
    watchdog: Option<Timestamp>,
    silent: bool,
}

/// Converted as soon as it is read: a [`Value`] of all groups would take many times the memory of
/// the state.
#[derive(Deserialize)]
#[serde(try_from = "Value")]
struct OldGroup(Group);

/// Whether these bytes are a checkpoint of format 1. Later ones begin with their version.
pub(crate) fn is_checkpoint(bytes: &[u8]) -> bool {
    bytes.starts_with(br#"{"open":"#)
}

/// Reads a checkpoint.
pub(crate) fn state(bytes: &[u8]) -> Result<State, Error> {
    let mut lines = serde_json::Deserializer::from_slice(bytes);
    let head = Head::deserialize(&mut lines)?;
    let old = Checkpoint::deserialize(&mut lines)?.state;
    lines.end()?;
    let mut state = State {
        first_event_at: old.born,
        aliases: old.aliases,
        table_full: old.turned_away > 0,
        behaviour: Behaviour::BelievesEveryEnd,
        ..State::default()
    };
    for (id, OldGroup(mut group)) in old.groups {
        // The group keeps its id, by which the ledger knows it.
        if let Some((_, current)) = own_ids(&group).filter(|(old, _)| *old == id) {
            OWN_SENDER.clone_into(&mut group.origin.sender);
            state.aliases.insert(current, id.clone());
        }
        state.groups.insert(id, group);
    }
    for (name, lane) in old.lanes {
        let last_delivery_at = head.told.get(&name).copied();
        state.target_states.insert(
            name,
            TargetState {
                last_delivery_at,
                ..target(lane)?
            },
        );
    }
    for (
        name,
        OldSender {
            heard,
            watchdog,
            silent,
        },
    ) in old.sources
    {
        let watchdog_arrivals = Vec::from_iter(watchdog);
        state.senders.insert(
            name,
            SenderState {
                last_webhook_at: heard,
                watchdog_arrivals,
                silent,
                ..SenderState::default()
            },
        );
    }
    for (name, Expected { at }) in head.senders {
        state.senders.entry(name).or_default().last_webhook_at = at;
    }
    Ok(state)
}

/// The ids that a group has if it is one of the router's own alerts: that of format 1, and the
/// current one.
pub(crate) fn own_ids(group: &Group) -> Option<(GroupId, GroupId)> {
    let about = group.alerts.first()?.labels.get("about")?;
    Some(
        [OLD_OWN_SENDER, OWN_SENDER]
            .map(|sender| GroupId(hash([sender, "", about])))
            .into(),
    )
}

impl TryFrom<Value> for OldGroup {
    type Error = Error;

    fn try_from(mut group: Value) -> Result<Self, Error> {
        rename(&mut group, GROUP);
        add(
            &mut group,
            [
                ("stale", json!(false)),
                ("flapping", json!(false)),
                ("history", json!([])),
            ],
        );
        for alert in items(&mut group, "alerts") {
            rename(alert, ALERT);
            add(alert, [("announced_before", json!(false))]);
        }
        items(&mut group, "timeline")
            .into_iter()
            .for_each(|entry| rename(entry, &[("words", "text")]));
        for delivery in items(&mut group, "delivery_states") {
            rename(delivery, DELIVERY);
            for (field, names) in [("main_message", MESSAGE), ("failures", FAILURES)] {
                delivery
                    .get_mut(field)
                    .into_iter()
                    .for_each(|part| rename(part, names));
            }
        }
        let mut group: Group = from_value(group)?;
        // A group that no webhook mentioned for days was closed, and its alerts got no end. It has
        // not recovered.
        for alert in group
            .alerts
            .iter_mut()
            .filter(|alert| !group.episode.open && alert.ended_at.is_none())
        {
            alert.firing = true;
            group.episode.stale = true;
        }
        let keys: Vec<_> = group.alerts.iter().map(|alert| alert.key.clone()).collect();
        let firings = Vec::from_iter(keys.into_iter().map(|key| (key, Subject::default())));
        group.record_firings(&firings, group.episode.opened_at, firings.len());
        group.episode.flapping = false;
        Ok(OldGroup(group))
    }
}

fn target(mut lane: Value) -> Result<TargetState, Error> {
    rename(&mut lane, TARGET);
    let in_flight = lane
        .get_mut("in_flight")
        .map(Value::take)
        .filter(|send| !send.is_null());
    Ok(TargetState {
        in_flight: in_flight.map(notification).transpose()?,
        ..from_value(lane)?
    })
}

/// Reads a notification.
pub(crate) fn notification(mut send: Value) -> Result<Box<Notification>, Error> {
    rename(&mut send, NOTIFICATION);
    let is_mail = send["medium"] == "Mail";
    add(
        &mut send,
        [(
            "can",
            json!(Capabilities {
                edit: !is_mail,
                attach: true,
                thread: is_mail,
                greylisting: is_mail
            }),
        )],
    );
    for path in ["/kind", "/kind/Digest"] {
        if let Some(kind) = send.pointer_mut(path)
            && let Some((_, current)) = KINDS.iter().find(|(old, _)| kind == old)
        {
            *kind = json!(current);
        }
    }
    from_value(send)
}

// The three functions below pass over a value of another type. Deserializing it fails afterwards.

fn rename(object: &mut Value, names: Names) {
    let Some(fields) = object.as_object_mut() else {
        return;
    };
    for (old, current) in names {
        if let Some(value) = fields.remove(*old) {
            fields.insert((*current).to_owned(), value);
        }
    }
}

fn add<const N: usize>(object: &mut Value, new: [(&str, Value); N]) {
    if let Some(fields) = object.as_object_mut() {
        fields.extend(new.map(|(name, value)| (name.to_owned(), value)));
    }
}

/// The values of the list or map in a field.
fn items<'a>(object: &'a mut Value, field: &str) -> Vec<&'a mut Value> {
    match object.get_mut(field) {
        Some(Value::Array(list)) => list.iter_mut().collect(),
        Some(Value::Object(map)) => map.values_mut().collect(),
        _ => Vec::new(),
    }
}

//! What a target must still be sent about a group: the difference between the group and the
//! target's delivery state.

use std::collections::BTreeSet;
use std::sync::LazyLock;
use std::time::Duration;

use super::announcement::{self, SHORT_WAIT};
use crate::hold::{self, Hold, Holds, Occasion, Recipient, Why, rules};
use crate::names::{AlertKey, TargetName};
use crate::notification::{Digest, Kind};
use crate::policy::{Capabilities, Policy, Severity};
use crate::state::target::DeliveryState;
use crate::state::{Group, State, TargetState, TrackedAlert};
use crate::time::Timestamp;

/// The shortest time between two edits of a message.
const EDIT_INTERVAL: Duration = Duration::from_secs(5);
/// A message of this age is edited only if an alert began to fire or ended, because Discord limits
/// such edits (error 30046).
const OLD_MESSAGE: Duration = Duration::from_secs(3600);

/// The shortest time between two messages that only say whether there is data.
const DATA_INTERVAL: Duration = Duration::from_secs(15 * 60);

/// A notification that must still be sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Pending {
    pub(crate) kind: Kind,
    pub(crate) severity: Severity,
    /// Whether it is the main message of its group, or an edit of it.
    pub(crate) main_message: bool,
    /// Since when it is due. An intended delay does not count.
    pub(crate) since: Timestamp,
    /// It is not sent before this time.
    pub(crate) ready_at: Timestamp,
    /// The revision up to which a person has heard of the alerts; 0 if of none. The message names
    /// the later ones.
    pub(crate) announced: u64,
    /// Failed attempts.
    pub(crate) failures: u32,
    /// It must not be part of a digest.
    pub(crate) send_separately: bool,
    /// What holds its alerts longest. That may be over.
    pub(crate) hold: Option<Hold>,
    /// The alerts that are held longer, and that the message leaves out.
    pub(crate) left_out: Vec<AlertKey>,
    /// Why a fallback is sent it.
    pub(crate) unaccepted: Option<Unaccepted>,
    /// The new message that is sent only after this edit: when it is due, and its priority.
    pub(crate) followed_by: Option<(Timestamp, Priority)>,
}

/// An alert that the other targets have not accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Unaccepted {
    /// Since when it waits.
    pub(crate) since: Timestamp,
    /// The target and its last failure: `phone: Discord 503`.
    pub(crate) reason: String,
}

/// The order in which notifications are sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Priority {
    Critical,
    Warning,
    Resolved,
    Low,
}

impl Pending {
    fn new(kind: Kind, severity: Severity, since: Timestamp) -> Self {
        Self {
            kind,
            severity,
            main_message: false,
            since,
            ready_at: Timestamp::default(),
            announced: 0,
            failures: 0,
            send_separately: false,
            hold: None,
            left_out: Vec::new(),
            unaccepted: None,
            followed_by: None,
        }
    }

    /// The same, not before a hold is over.
    fn held_by(self, hold: Option<Hold>) -> Self {
        let hold = self.hold.max(hold);
        Self {
            ready_at: self.ready_at.max(hold::end(hold.as_ref())),
            hold,
            ..self
        }
    }

    /// Whether it waits for the end of the quiet hours, a maintenance, a silence or a mute.
    pub(super) fn is_put_off(&self) -> bool {
        let why = self.hold.as_ref().map(Hold::why);
        matches!(why, Some(Why::Maintenance | Why::QuietHours | Why::Muted))
    }

    /// The priority. `open` says whether the group still fires.
    pub(crate) fn priority(&self, open: bool) -> Priority {
        match (self.kind, self.severity) {
            (Kind::Firing | Kind::Joined, Severity::Info) => Priority::Low,
            (Kind::Firing | Kind::Escalated | Kind::Joined, Severity::Critical) => {
                Priority::Critical
            }
            (Kind::Firing | Kind::Escalated | Kind::Joined, _) => Priority::Warning,
            (Kind::Resolved | Kind::ResolvedLate | Kind::Reminder, _) => Priority::Resolved,
            (Kind::Edit, _) if !open => Priority::Resolved,
            _ => Priority::Low,
        }
    }
}

/// The delivery state of a target that was sent nothing about an episode.
static NOTHING_SENT: LazyLock<DeliveryState> = LazyLock::new(DeliveryState::default);

/// A group with one of its targets; `None` if no route has led there, or the target is unknown.
pub(super) fn recipient<'a>(
    state: &'a State,
    policy: &'a Policy,
    group: &'a Group,
    target: &'a TargetName,
    now: Timestamp,
) -> Option<Recipient<'a>> {
    if !policy.targets.contains_key(target) || !group.delivery_states.contains_key(target) {
        return None;
    }
    Some(Recipient {
        group,
        target,
        target_state: state.target_states.get(target)?,
        delivery: group.delivery_state(target).unwrap_or(&NOTHING_SENT),
        policy,
        now,
    })
}

/// The notification that a target must still be sent about a group; `None` if there is none.
pub(super) fn pending(to: Recipient<'_>) -> Option<Pending> {
    find(to, true)
}

/// The message with a sound that a target must still be sent, also if an edit comes before it.
pub(super) fn next_sound(to: Recipient<'_>) -> Option<Pending> {
    find(to, false).filter(|pending| pending.kind.is_new_alert())
}

/// The message that will name the new alerts of a group: one with a sound, or a digest of infos.
pub(super) fn next_news(to: Recipient<'_>) -> Option<Pending> {
    let with_sound = next_sound(to);
    if with_sound.is_some() || to.group.severity() > Severity::Info {
        return with_sound;
    }
    pending(to).filter(|pending| pending.kind == Kind::Digest(Digest::Infos))
}

fn find(to: Recipient<'_>, with_edits: bool) -> Option<Pending> {
    let Recipient {
        group,
        target,
        delivery,
        ..
    } = to;
    let can = to.policy.targets.get(target)?.can;

    let mut pending = match (delivery.sent_revision > 0, group.episode.open) {
        // The message about the alert that explains it is enough, unless an earlier one may have
        // arrived and needs an end.
        (false, open) if group.is_inhibited() && (open || !group.may_have_reached(target)) => None,
        (false, true) => first_message(to),
        (false, false) => resolved_before_sent(to),
        (true, true) if !with_edits => new_message(to, false),
        (true, true) => update(to, can),
        (true, false) => end(to, can),
    }?;

    if !group.episode.open {
        let for_hosts = group.episode.end_waits_until.unwrap_or_default();
        pending.ready_at = pending.ready_at.max(for_hosts);
    }
    pending.main_message &= can.edit;
    pending.since = pending.since.max(pending.ready_at);
    pending.ready_at = pending.ready_at.max(retry_at(delivery, to.target_state));
    pending.announced = delivery.announced_revision;
    pending.failures = delivery.failures.count;
    pending.send_separately = delivery.failures.send_separately;
    Some(pending)
}

/// When a failed notification may be retried: at once if the target has recovered since.
fn retry_at(delivery: &DeliveryState, target_state: &TargetState) -> Timestamp {
    let failures = &delivery.failures;
    let outage_over = failures
        .last_failed_at
        .zip(target_state.recovered_at)
        .is_some_and(|(failed, recovered)| failed < recovered);
    let message_is_suspect = failures.while_target_up >= super::retry::SUSPECT;
    if outage_over && !message_is_suspect {
        Timestamp::default()
    } else {
        failures.not_before
    }
}

/// The group fires, and nothing was sent about it yet.
fn first_message(to: Recipient<'_>) -> Option<Pending> {
    let group = to.group;
    if group.severity() > Severity::Info || group.is_notice() {
        return new_message(to, true);
    }
    if is_unrouted(to) {
        return None;
    }
    Some(info_digest(group.episode.opened_at, to.policy))
}

/// Whether no route sends any alert of the group to the target now.
fn is_unrouted(to: Recipient<'_>) -> bool {
    let Recipient { group, target, .. } = to;
    let mut alerts = group.alerts.iter();
    group.routing.unrouted.contains_key(target)
        && !alerts.any(|alert| group.routing.leads_to(target, alert))
}

/// The group was resolved before anything was sent about it. What ends during a maintenance is part
/// of the work, and so is the info about a reboot that only outlasts it. What ends behind a silence
/// needs no message either.
fn resolved_before_sent(to: Recipient<'_>) -> Option<Pending> {
    let Recipient {
        group,
        target,
        policy,
        ..
    } = to;
    let ends = group.alerts.iter().map(TrackedAlert::end_reported_at);
    let ended_at = ends.max().flatten().or(group.episode.closed_at);
    let has_outlasted = group.episode.peak_severity == Severity::Info
        && group.muting.maintenance_until > Some(group.episode.opened_at)
        && group
            .alerts
            .iter()
            .all(|alert| group.outlasted_maintenance(alert));
    // A silence of the group may have begun after some of its alerts had ended.
    let was_silenced =
        |alert: &TrackedAlert| Some(alert.silenced_until) > alert.end_reported_at().or(ended_at);
    let needs_no_message = group.muting.maintenance_until > ended_at
        || has_outlasted
        || is_unrouted(to)
        || (!group.alerts.is_empty() && group.alerts.iter().all(was_silenced));
    if needs_no_message && !group.may_have_reached(target) {
        return None;
    }
    if group.episode.peak_severity == Severity::Info && !group.is_notice() {
        return Some(info_digest(group.episode.opened_at, policy));
    }

    let severity = group.episode.peak_severity;
    let due = Holds::new(to, Occasion::First).of_group(severity, group.episode.opened_at);
    let message = Pending {
        main_message: true,
        ..Pending::new(Kind::ResolvedLate, severity, due.since)
    };
    Some(message.held_by(due.hold))
}

fn info_digest(since: Timestamp, policy: &Policy) -> Pending {
    let digest = Pending::new(Kind::Digest(Digest::Infos), Severity::Info, since);
    digest.held_by(Some(rules::of_infos(since, policy)))
}

/// Info alerts that the target was not sent yet. They are collected from the first of them on,
/// however old their group is.
fn new_infos(to: Recipient<'_>) -> Option<Pending> {
    let group = to.group;
    // The message of the alert that explains them lists them.
    if group.is_inhibited() {
        return None;
    }
    let unsent: BTreeSet<_> = group
        .unsent_alerts(to.delivery.sent_revision)
        .into_iter()
        .collect();
    let first = group
        .alerts
        .iter()
        .filter(|alert| unsent.contains(&alert.key) && group.routing.leads_to(to.target, alert))
        .map(|alert| alert.changed_at)
        .min();
    first.map(|since| info_digest(since, to.policy))
}

/// Whether the group has no message of its own. It gets a silent one if a more severe alert joins
/// that is inhibited or held back.
fn was_only_in_digests(group: &Group, delivery: &DeliveryState) -> bool {
    delivery.sent_severity <= Some(Severity::Info)
        && delivery.main_message.is_none()
        && !group.is_notice()
}

/// The group still fires, and the target was sent a message about it.
fn update(to: Recipient<'_>, can: Capabilities) -> Option<Pending> {
    let Recipient {
        group, delivery, ..
    } = to;
    if group.severity() == Severity::Info && was_only_in_digests(group, delivery) {
        return new_infos(to);
    }
    let edit = if can.edit {
        edit_or_repost(group, delivery)
    } else {
        data_message(group, delivery)
    };
    let is_main = can.edit && delivery.main_message.is_none();
    match new_message(to, is_main) {
        // While the new message is held back, the main message is edited.
        Some(message) if message.ready_at.since(message.since) > SHORT_WAIT => {
            let followed_by = Some((message.ready_at, message.priority(group.episode.open)));
            let earlier = edit.filter(|edit| edit.ready_at < message.ready_at);
            Some(earlier.map_or(message, |edit| Pending {
                followed_by,
                ..edit
            }))
        }
        Some(message) => Some(message),
        None => edit,
    }
}

/// A new message with a sound: the first one, or the severity rose, an alert joined, or a reminder
/// is due.
fn new_message(to: Recipient<'_>, main_message: bool) -> Option<Pending> {
    if to.group.is_inhibited() {
        return None;
    }
    let next = announcement::next(to)?;

    let kind = match next.kind {
        Kind::Escalated if main_message => Kind::Firing,
        kind => kind,
    };
    let message = Pending {
        main_message,
        left_out: next.left_out,
        ..Pending::new(kind, next.severity, next.due.since)
    };
    Some(message.held_by(next.due.hold))
}

/// A silent message in place of an edit, if the group became unknown or data is back.
fn data_message(group: &Group, delivery: &DeliveryState) -> Option<Pending> {
    let has_changed = group.unknown_since().is_some() != delivery.shows_unknown;
    let ready_at = delivery
        .data_sent_at
        .map(|at| at.after(DATA_INTERVAL))
        .unwrap_or_default();
    let is_muted =
        group.is_inhibited() || group.muting.suppression.is_some() || group.muted_until().is_some();
    // A fault that causes no message causes none about its data either.
    if !has_changed || is_muted {
        return None;
    }
    Some(Pending {
        ready_at,
        ..Pending::new(Kind::Data, group.severity(), group.revisions.changed_at)
    })
}

/// An edit of the main message, or a new one if it was deleted.
fn edit_or_repost(group: &Group, delivery: &DeliveryState) -> Option<Pending> {
    let sent = delivery.sent_revision;
    let (kind, changed, last_update) = match &delivery.main_message {
        None => (
            Kind::Repost,
            group.revisions.state > sent,
            delivery.sent_at.unwrap_or_default(),
        ),
        Some(message) => {
            let old = group.revisions.changed_at.since(message.posted_at) >= OLD_MESSAGE;
            let revision = if old {
                group.revisions.state
            } else {
                group.revisions.latest
            };
            (Kind::Edit, revision > sent, message.updated_at)
        }
    };
    if !changed {
        return None;
    }
    Some(Pending {
        main_message: true,
        ready_at: last_update.after(EDIT_INTERVAL),
        ..Pending::new(kind, group.severity(), group.revisions.changed_at)
    })
}

/// The group is resolved, and the target was sent a message about it.
fn end(to: Recipient<'_>, can: Capabilities) -> Option<Pending> {
    let Recipient {
        group, delivery, ..
    } = to;
    if was_only_in_digests(group, delivery) {
        return new_infos(to);
    }
    if can.edit && delivery.main_message.is_some() {
        if group.revisions.state > delivery.sent_revision
            && let Some(edit) = edit_or_repost(group, delivery)
        {
            let since = group
                .episode
                .closed_at
                .unwrap_or(group.revisions.changed_at);
            return Some(Pending {
                since,
                severity: group.episode.peak_severity,
                ..edit
            });
        }
        // A critical alert gets a message about its end, besides the edit.
        if delivery.end_sent || group.episode.peak_severity < Severity::Critical {
            return None;
        }
        return Some(resolved_message(group));
    }
    // An alert may have fired and ended since the last message about the end.
    if delivery.end_sent && group.unsent_alerts(delivery.sent_revision).is_empty() {
        return None;
    }
    Some(resolved_message(group))
}

/// A message about the end. If an alert was flapping, it is held back until the group has stayed
/// resolved for a while.
fn resolved_message(group: &Group) -> Pending {
    let since = group
        .episode
        .closed_at
        .unwrap_or(group.revisions.changed_at);
    Pending {
        ready_at: group.end_held_until(),
        ..Pending::new(Kind::Resolved, group.episode.peak_severity, since)
    }
}

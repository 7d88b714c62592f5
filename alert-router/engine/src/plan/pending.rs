//! What a target must still be sent about a group: the difference between the group and the
//! target's delivery state.

use std::collections::BTreeSet;
use std::time::Duration;

use super::news::news;
use crate::hold::{self, Hold, Why, rules};
use crate::names::TargetName;
use crate::notification::{Digest, Kind};
use crate::policy::{Capabilities, Policy, Severity, Target};
use crate::state::target::DeliveryState;
use crate::state::{Group, TargetState, TrackedAlert};
use crate::time::Timestamp;

/// The shortest time between two edits of a message.
const EDIT_INTERVAL: Duration = Duration::from_secs(5);
/// If a new message waits no longer than this, the main message is not edited before it.
const SHORT_WAIT: Duration = Duration::from_secs(10);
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
    /// Until when a person works on all that it is about, while other alerts of its group fire.
    pub(super) maintenance_until: Option<Timestamp>,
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
            maintenance_until: None,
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

    /// Whether it waits for the end of the quiet hours or of a maintenance.
    pub(super) fn is_put_off(&self) -> bool {
        let why = self.hold.as_ref().map(Hold::why);
        matches!(why, Some(Why::Maintenance | Why::QuietHours))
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

/// The notification about `group` that `target` must still be sent; `None` if there is none.
pub(crate) fn pending(
    group: &Group,
    target: &TargetName,
    policy: &Policy,
    target_state: &TargetState,
) -> Option<Pending> {
    find(group, target, policy, target_state, true)
}

/// The message with a sound that `target` must still be sent, also if an edit comes before it.
pub(super) fn announcement(
    group: &Group,
    target: &TargetName,
    policy: &Policy,
    target_state: &TargetState,
) -> Option<Pending> {
    find(group, target, policy, target_state, false).filter(|pending| pending.kind.is_new_alert())
}

/// The message that will name the new alerts of a group: one with a sound, or a digest of infos.
pub(crate) fn next_news(
    group: &Group,
    target: &TargetName,
    policy: &Policy,
    target_state: &TargetState,
) -> Option<Pending> {
    let with_sound = announcement(group, target, policy, target_state);
    if with_sound.is_some() || group.severity() > Severity::Info {
        return with_sound;
    }
    pending(group, target, policy, target_state)
        .filter(|pending| pending.kind == Kind::Digest(Digest::Infos))
}

fn find(
    group: &Group,
    target: &TargetName,
    policy: &Policy,
    target_state: &TargetState,
    with_edits: bool,
) -> Option<Pending> {
    let &Target { can, silent, .. } = policy.targets.get(target)?;
    // No route leads from this group to the target.
    if !group.delivery_states.contains_key(target) {
        return None;
    }
    let nothing_sent = DeliveryState::default();
    let delivery = group.delivery_state(target).unwrap_or(&nothing_sent);
    let hold = |pending| {
        if silent || group.is_notice() {
            pending
        } else {
            hold(pending, group, policy)
        }
    };
    let mut pending = match (delivery.sent_revision > 0, group.episode.open) {
        // The message about the alert that explains it is enough, unless an earlier one may have
        // arrived and needs an end.
        (false, open) if group.is_inhibited() && (open || !group.may_have_reached(target)) => None,
        (false, true) => first_message(group, policy, target_state).map(hold),
        (false, false) => resolved_before_sent(group, target, policy).map(hold),
        (true, true) if !with_edits => new_message(group, delivery, policy, false).map(hold),
        (true, true) => update(group, delivery, can, policy, hold),
        (true, false) => end(group, delivery, can, policy),
    }?;
    if !group.episode.open {
        let for_hosts = group.episode.end_waits_until.unwrap_or_default();
        pending.ready_at = pending.ready_at.max(for_hosts);
    }
    pending.main_message &= can.edit;
    pending.since = pending.since.max(pending.ready_at);
    pending.ready_at = pending.ready_at.max(retry_at(delivery, target_state));
    pending.announced = delivery.announced_revision;
    pending.failures = delivery.failures.count;
    pending.send_separately = delivery.failures.send_separately;
    Some(pending)
}

/// Lets a new message wait until the maintenance of its host has ended, and a message that is not
/// critical until the quiet hours have.
fn hold(pending: Pending, group: &Group, policy: &Policy) -> Pending {
    let is_new = pending.kind.is_new_alert() || pending.kind == Kind::ResolvedLate;
    // What makes no sound, such as a digest of info alerts, need not wait.
    if !is_new {
        return pending;
    }
    let due_at = pending.since.max(pending.ready_at);
    let hold = rules::of_sound(
        group,
        pending.severity,
        pending.maintenance_until,
        due_at,
        policy,
    );
    pending.held_by(hold)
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
fn first_message(group: &Group, policy: &Policy, target_state: &TargetState) -> Option<Pending> {
    let severity = group.severity();
    if severity == Severity::Info && !group.is_notice() {
        return Some(info_digest(group.episode.opened_at, policy));
    }
    let message = Pending {
        main_message: true,
        ..Pending::new(Kind::Firing, severity, group.episode.opened_at)
    };
    Some(message.held_by(rules::of_first_message(group, target_state, policy)))
}

/// The group was resolved before anything was sent about it. What ends during a maintenance is part
/// of the work, and so is the info about a reboot that only outlasts it.
fn resolved_before_sent(group: &Group, target: &TargetName, policy: &Policy) -> Option<Pending> {
    let ends = group.alerts.iter().map(TrackedAlert::end_reported_at);
    let ended_at = ends.max().flatten().or(group.episode.closed_at);
    let has_outlasted = group.episode.peak_severity == Severity::Info
        && group.muting.maintenance_until > Some(group.episode.opened_at)
        && group
            .alerts
            .iter()
            .all(|alert| group.outlasted_maintenance(alert));
    if (group.muting.maintenance_until > ended_at || has_outlasted)
        && !group.may_have_reached(target)
    {
        return None;
    }
    if group.episode.peak_severity == Severity::Info && !group.is_notice() {
        return Some(info_digest(group.episode.opened_at, policy));
    }
    let pending = Pending::new(
        Kind::ResolvedLate,
        group.episode.peak_severity,
        group.episode.opened_at,
    );
    Some(Pending {
        main_message: true,
        ..pending
    })
}

fn info_digest(since: Timestamp, policy: &Policy) -> Pending {
    let digest = Pending::new(Kind::Digest(Digest::Infos), Severity::Info, since);
    digest.held_by(Some(rules::of_infos(since, policy)))
}

/// Info alerts that the target was not sent yet. They are collected from the first of them on,
/// however old their group is.
fn new_infos(group: &Group, delivery: &DeliveryState, policy: &Policy) -> Option<Pending> {
    // The message of the alert that explains them lists them.
    if group.is_inhibited() {
        return None;
    }
    let unsent: BTreeSet<_> = group
        .unsent_alerts(delivery.sent_revision)
        .into_iter()
        .collect();
    let first = group
        .alerts
        .iter()
        .filter(|alert| unsent.contains(&alert.key))
        .map(|alert| alert.changed_at)
        .min();
    first.map(|since| info_digest(since, policy))
}

/// Whether the group has no message of its own. It gets a silent one if a more severe alert joins
/// that is inhibited or held back.
fn was_only_in_digests(group: &Group, delivery: &DeliveryState) -> bool {
    delivery.sent_severity <= Some(Severity::Info)
        && delivery.main_message.is_none()
        && !group.is_notice()
}

/// The group still fires, and the target was sent a message about it.
fn update(
    group: &Group,
    delivery: &DeliveryState,
    can: Capabilities,
    policy: &Policy,
    hold: impl Fn(Pending) -> Pending,
) -> Option<Pending> {
    if group.severity() == Severity::Info && was_only_in_digests(group, delivery) {
        return new_infos(group, delivery, policy);
    }
    let edit = if can.edit {
        edit_or_repost(group, delivery)
    } else {
        data_message(group, delivery)
    };
    let is_main = can.edit && delivery.main_message.is_none();
    match new_message(group, delivery, policy, is_main).map(hold) {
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

/// A new message with a sound: the severity rose, an alert joined, or a reminder is due.
fn new_message(
    group: &Group,
    delivery: &DeliveryState,
    policy: &Policy,
    main_message: bool,
) -> Option<Pending> {
    if group.is_inhibited() {
        return None;
    }
    let severity = group.severity();
    let announced = delivery.announced_revision;
    let news = news(group, announced);
    // It stands in for a reminder that is due, and that must not wait for the work on another
    // alert.
    let is_reminder_due = group.reminder.revision > announced;
    let mut maintenance_until = None;
    if !is_reminder_due {
        let maintenances = news.iter().map(|alert| alert.maintenance_until);
        maintenance_until = maintenances.min().flatten();
    }

    if Some(severity) > delivery.sent_severity {
        let kind = if main_message {
            Kind::Firing
        } else {
            Kind::Escalated
        };
        return Some(Pending {
            main_message,
            maintenance_until,
            ..about(kind, severity, group, &news, policy)
        });
    }
    // A reminder stays due until a message with a sound has followed it.
    let reminder = if is_reminder_due {
        let since = group
            .reminder
            .due_since
            .unwrap_or(group.revisions.changed_at);
        Some(Pending::new(Kind::Reminder, severity, since))
    } else {
        None
    };
    let message = match news.iter().map(|alert| alert.severity).max() {
        worst if group.revisions.reopened > announced => Some(about(
            Kind::Joined,
            worst.unwrap_or(severity),
            group,
            &news,
            policy,
        )),
        Some(Severity::Critical) => Some(about(
            Kind::Joined,
            Severity::Critical,
            group,
            &news,
            policy,
        )),
        Some(worst) => {
            let joined = about(Kind::Joined, worst, group, &news, policy)
                .held_by(rules::of_joining(delivery));
            // A reminder names the warnings too. It does not wait for them, and does not lose its
            // severity to them.
            let reminder =
                reminder.filter(|reminder| worst < severity || reminder.since < joined.ready_at);
            reminder.or(Some(joined))
        }
        None => reminder,
    };
    message.map(|message| Pending {
        main_message,
        maintenance_until,
        ..message
    })
}

/// A message about new alerts. Those of its severity decide since when it is due, and until when it
/// is held back.
fn about(
    kind: Kind,
    severity: Severity,
    group: &Group,
    news: &[&TrackedAlert],
    policy: &Policy,
) -> Pending {
    let alerts = || {
        news.iter()
            .copied()
            .filter(|alert| alert.severity >= severity)
    };
    let since = alerts()
        .map(|alert| alert.changed_at)
        .min()
        .unwrap_or(group.revisions.changed_at);
    Pending::new(kind, severity, since).held_by(rules::of_news(alerts(), group, policy))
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
fn end(
    group: &Group,
    delivery: &DeliveryState,
    can: Capabilities,
    policy: &Policy,
) -> Option<Pending> {
    if was_only_in_digests(group, delivery) {
        return new_infos(group, delivery, policy);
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

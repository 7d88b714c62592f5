//! Decides what a target is sent next: selects the most important notification, and makes it.
//!
//! `pending` finds what a target must still be sent about one group, `news` which of its alerts are
//! new, and `announcement` when they make a sound. `fallback` lets some targets wait for others,
//! and `retry` says when a failed notification is sent again.
//! `held` says from the same plan what holds each alert. `end_edit` comes after all of these.

mod announcement;
mod end_edit;
mod fallback;
pub(crate) mod held;
mod news;
pub(crate) mod old_news;
mod pending;
pub(crate) mod retry;

use std::collections::BTreeSet;

use crate::names::{AttemptId, GroupId, TargetName, hash};
use crate::notification::{Digest, Kind, Notification, NotifiedGroup};
use crate::policy::{Policy, Severity};
use crate::state::target::{DeliveryState, Failures};
use crate::state::{Group, State, TargetState};
use crate::time::Timestamp;
use pending::{Pending, Priority};

pub(crate) use end_edit::or_end_edit;
pub(crate) use fallback::pending_or_fallback;
pub(crate) use news::news;

/// What the worker of a target should do.
#[derive(Clone, Debug, PartialEq)]
pub enum Next {
    /// Send this: write and apply [`crate::event::Event::Started`], send, then write and apply the
    /// outcome.
    Notification(Box<Notification>),
    /// Nothing before this time. Ask again then, or after any event.
    WaitUntil(Timestamp),
    /// Nothing until the next event. This is also the answer while a notification is in flight, and
    /// for an unknown target.
    Idle,
}

/// For each notification that is due at `now`: since when.
pub(crate) fn due_since(
    state: &State,
    policy: &Policy,
    target: &TargetName,
    now: Timestamp,
) -> Vec<Timestamp> {
    let all = candidates(state, policy, target, now, Timestamp(i64::MAX));
    all.into_iter()
        .map(|candidate| candidate.pending.since)
        .filter(|since| *since <= now)
        .collect()
}

/// The notification for `target` at `now`: critical alerts first, then warnings, resolved alerts,
/// infos and edits. More than `max_single` of a kind are combined into one message.
pub(crate) fn next(
    state: &State,
    policy: &Policy,
    target: &TargetName,
    now: Timestamp,
    max_single: usize,
) -> Next {
    next_of(state, policy, (target, now, max_single), &|_| Some(now))
}

/// The same, if `turn` says for each notification from when on it may be sent, or that it may not.
pub(crate) fn next_of(
    state: &State,
    policy: &Policy,
    (target, now, max_single): (&TargetName, Timestamp, usize),
    turn: &dyn Fn(&Candidate<'_>) -> Option<Timestamp>,
) -> Next {
    let Some(target_state) = state
        .target_states
        .get(target)
        .filter(|target_state| target_state.in_flight.is_none())
    else {
        return Next::Idle;
    };
    let Some((first_ready_at, ..)) = state.unsent(target).next() else {
        return Next::Idle;
    };
    let wait_until = target_state.not_before.max(first_ready_at);
    if wait_until > now {
        return Next::WaitUntil(wait_until);
    }
    let mut pending = candidates(state, policy, target, now, now);
    if pending.iter().any(Candidate::is_info) {
        // A digest of infos also contains those that could still wait.
        pending = candidates(state, policy, target, now, Timestamp(i64::MAX));
    }
    // What is left out may be followed by something that is not ready yet.
    let mut later = state
        .unsent(target)
        .map(|(ready_at, ..)| ready_at)
        .find(|ready_at| *ready_at > now);
    // The index does not know that a notification which was due has met the quiet hours since.
    let ready_times = pending.iter().map(|candidate| candidate.pending.ready_at);
    later = ready_times.filter(|at| *at > now).chain(later).min();
    pending.retain(|candidate| {
        let from = turn(candidate);
        later = later
            .into_iter()
            .chain(from.filter(|from| *from > now))
            .min();
        from.is_some_and(|from| from <= now)
    });
    let otherwise = later.map_or(Next::Idle, Next::WaitUntil);
    select(pending, target_state, now, max_single)
        .and_then(|(kind, selected)| compose(kind, selected, policy, target, target_state, now))
        .map_or(otherwise, |notification| {
            Next::Notification(Box::new(notification))
        })
}

/// The notifications for a target as they are at `now`. All that may be sent by `until` are among
/// them.
pub(crate) fn candidates<'a>(
    state: &'a State,
    policy: &Policy,
    target: &TargetName,
    now: Timestamp,
    until: Timestamp,
) -> Vec<Candidate<'a>> {
    let ready = state
        .unsent(target)
        .take_while(|(ready_at, ..)| *ready_at <= until);
    ready
        .filter_map(|(_, id, group)| {
            let pending = pending_or_fallback(state, policy, group, target, now)?;
            Some(Candidate { id, group, pending })
        })
        .collect()
}

/// Selects one notification, or several of a kind for a digest if there are too many. `None` if
/// none is ready.
fn select<'a>(
    candidates: Vec<Candidate<'a>>,
    target_state: &TargetState,
    now: Timestamp,
    max_single: usize,
) -> Option<(Kind, Vec<Candidate<'a>>)> {
    let is_ready = |candidate: &Candidate<'_>| candidate.pending.ready_at <= now;
    let ready = candidates.iter().filter(|candidate| is_ready(candidate));
    let priority = ready.map(|candidate| candidate.priority(now)).min()?;
    let (mut infos, others): (Vec<_>, Vec<_>) =
        candidates.into_iter().partition(Candidate::is_info);
    if priority == Priority::Low
        && let Some(first) = infos.iter().position(is_ready)
    {
        // A refused digest is tried again at once, so it must not be put together again.
        if infos[first].pending.send_separately {
            infos = vec![infos.swap_remove(first)];
        } else {
            infos.retain(|info| !info.pending.send_separately);
        }
        return Some((Kind::Digest(Digest::Infos), infos));
    }
    let mut ready: Vec<_> = others.into_iter().filter(is_ready).collect();
    ready.sort_by_key(|candidate| (candidate.pending.since, candidate.id));
    if let Some(digest) = digest_for(&ready, priority, target_state, now, max_single) {
        ready.retain(|candidate| fits(candidate, digest));
        return Some((Kind::Digest(digest), ready));
    }
    ready.retain(|candidate| candidate.priority(now) == priority);
    // New notifications and retries alternate, so that neither has to wait for all of the other.
    let is_next = |candidate: &Candidate<'_>| candidate.is_retry() != target_state.last_was_retry;
    let index = ready.iter().position(is_next).unwrap_or(0);
    let next = ready.into_iter().nth(index)?;
    Some((next.pending.kind, vec![next]))
}

/// The digest into which the notifications of this priority should be combined, if they are too
/// many.
fn digest_for(
    ready: &[Candidate<'_>],
    priority: Priority,
    target_state: &TargetState,
    now: Timestamp,
    max_single: usize,
) -> Option<Digest> {
    let digest = match priority {
        Priority::Critical | Priority::Warning => Digest::Storm,
        Priority::Resolved => Digest::Resolved,
        Priority::Low => Digest::Changes,
    };
    let has_priority = |candidate: &&Candidate<'_>| candidate.priority(now) == priority;
    let count = |digest| {
        ready
            .iter()
            .filter(has_priority)
            .filter(|candidate| fits(candidate, digest))
            .count()
    };
    // Silent messages about changes are combined at every priority, because each takes that of the
    // message that waits behind it.
    if let Some(digest) = [digest, Digest::Changes]
        .into_iter()
        .find(|digest| count(*digest) > max_single)
    {
        return Some(digest);
    }
    let held = || {
        ready
            .iter()
            .filter(|candidate| fits(candidate, Digest::Held))
    };
    if held().count() > 1 && held().any(|candidate| has_priority(&candidate)) {
        return Some(Digest::Held);
    }
    let fired_before_target = |candidate: &&Candidate<'_>| {
        fits(candidate, Digest::AlreadyFiring)
            && candidate.group.started_at() < target_state.added_at
    };
    let several = ready.iter().filter(fired_before_target).count() > 1;
    // A new target gets the old warnings in one message. A critical alert keeps its own.
    if priority == Priority::Warning && several {
        return Some(Digest::AlreadyFiring);
    }
    None
}

/// Whether a notification may be part of a digest of this kind.
fn fits(candidate: &Candidate<'_>, digest: Digest) -> bool {
    let kind = candidate.pending.kind;
    let is_news = matches!(kind, Kind::Firing | Kind::Escalated | Kind::Joined);
    let same_kind = match digest {
        Digest::Storm => is_news,
        Digest::AlreadyFiring => {
            kind == Kind::Firing && candidate.pending.severity < Severity::Critical
        }
        Digest::Resolved => matches!(kind, Kind::Resolved | Kind::ResolvedLate),
        Digest::Changes => matches!(kind, Kind::Repost | Kind::Data),
        Digest::Infos => candidate.is_info(),
        Digest::Held => candidate.pending.is_put_off() && (is_news || kind == Kind::ResolvedLate),
    };
    same_kind && !candidate.pending.send_separately && !candidate.group.is_notice()
}

/// Limits of one digest, because its attachment must contain all alerts.
const MAX_GROUPS: usize = 500;
const MAX_ALERTS: usize = 5000;

/// A pending notification with its group.
#[derive(Clone)]
pub(crate) struct Candidate<'a> {
    pub(crate) id: &'a GroupId,
    pub(crate) group: &'a Group,
    pub(crate) pending: Pending,
}

impl Candidate<'_> {
    /// An edit is as urgent as the new message that waits behind it, once that is due.
    fn priority(&self, now: Timestamp) -> Priority {
        match self.pending.followed_by {
            Some((due_at, priority)) if due_at <= now => priority,
            _ => self.pending.priority(self.group.episode.open),
        }
    }

    /// Since when a person waits for it.
    fn since(&self) -> Timestamp {
        self.pending
            .unaccepted
            .as_ref()
            .map_or(self.pending.since, |unaccepted| unaccepted.since)
    }

    fn is_retry(&self) -> bool {
        self.pending.failures > 0
    }

    fn is_info(&self) -> bool {
        self.pending.kind == Kind::Digest(Digest::Infos)
    }
}

/// Makes one notification of the candidates. Only a digest has several.
fn compose(
    kind: Kind,
    mut candidates: Vec<Candidate<'_>>,
    policy: &Policy,
    target: &TargetName,
    target_state: &TargetState,
    now: Timestamp,
) -> Option<Notification> {
    let can = policy.targets.get(target)?.can;
    limit(&mut candidates);
    let nothing_sent = DeliveryState::default();
    let first = candidates.first()?;
    let first_delivery = first.group.delivery_state(target).unwrap_or(&nothing_sent);
    let seed = seed(kind, first, first_delivery, target);
    // Two routers count episodes and revisions by themselves, so the same numbers may mean another
    // notification.
    let seed = if policy.is_standby() {
        hash(["standby", &seed])
    } else {
        seed
    };
    let may_have_arrived = first_delivery.unknown_seed.as_ref() == Some(&seed);
    let edits = match &first_delivery.main_message {
        Some(message) if kind == Kind::Edit => Some(message.id.clone()),
        _ => None,
    };
    let was_announced = candidates.iter().all(|candidate| {
        fallback::has_announced(candidate.group, target, &candidate.pending.left_out)
    });
    let mut notification = Notification {
        attempt: AttemptId {
            target: target.clone(),
            number: target_state.last_attempt + 1,
        },
        can,
        kind,
        groups: Vec::with_capacity(candidates.len()),
        edits,
        main_message: !matches!(kind, Kind::Digest(_)) && first.pending.main_message,
        plain: false,
        retried: false,
        severity: first.pending.severity,
        at: now,
        since: first.since(),
        held_up: first
            .pending
            .unaccepted
            .as_ref()
            .map(|unaccepted| unaccepted.reason.clone()),
        quiet: first.group.is_notice() || was_announced,
        possibly_repeated: may_have_arrived,
        seed,
    };
    for candidate in &candidates {
        add_group(
            &mut notification,
            candidate,
            candidate
                .group
                .delivery_state(target)
                .unwrap_or(&nothing_sent),
        );
    }
    // Without a failure of its own, it may have waited behind another notification.
    if notification.held_up.is_none() {
        notification
            .held_up
            .clone_from(&target_state.failure_reason);
    }
    Some(notification)
}

/// A notification is as severe as its worst group and as old as its oldest. It inherits the failed
/// attempts of each.
fn add_group(notification: &mut Notification, candidate: &Candidate<'_>, delivery: &DeliveryState) {
    notification
        .groups
        .push(notified_group(candidate, notification.kind, delivery));
    notification.severity = notification.severity.max(candidate.pending.severity);
    notification.since = notification.since.min(candidate.since());
    let Failures {
        plain,
        count,
        possibly_repeated,
        reason,
        ..
    } = &delivery.failures;
    notification.plain |= plain;
    notification.retried |= *count > 0;
    notification.possibly_repeated |= possibly_repeated;
    if notification.held_up.is_none() {
        notification.held_up.clone_from(reason);
    }
}

/// Removes what does not fit into one digest. It is sent with the next one.
fn limit(candidates: &mut Vec<Candidate<'_>>) {
    candidates.truncate(MAX_GROUPS);
    let mut alerts = 0;
    let fits = candidates.iter().take_while(|candidate| {
        alerts += candidate.group.alerts.len();
        alerts <= MAX_ALERTS
    });
    let fits = fits.count().max(1);
    candidates.truncate(fits);
}

fn notified_group(
    candidate: &Candidate<'_>,
    kind: Kind,
    delivery: &DeliveryState,
) -> NotifiedGroup {
    let group = candidate.group;
    // Besides the main message a chat gets short messages, which name only new alerts. Mails are
    // always complete.
    let is_short = matches!(kind, Kind::Escalated | Kind::Joined | Kind::Reminder)
        && !candidate.pending.main_message;
    let has_main_message = candidate.pending.main_message || delivery.main_message.is_some();
    let Pending {
        kind: own_kind,
        announced,
        ..
    } = candidate.pending;
    let left_out = BTreeSet::from_iter(&candidate.pending.left_out);

    let mut named = Vec::new();
    if own_kind.is_new_alert() && announced > 0 {
        let news = news(group, announced, &delivery.withheld);
        named.extend(news.into_iter().map(|alert| alert.key.clone()));
        named.retain(|key| !left_out.contains(key));
    }
    let mut alerts = match (is_short && has_main_message, named.as_slice()) {
        (true, [one]) => vec![one.clone()],
        (true, _) => Vec::new(),
        (false, _) => {
            // An earlier message has the revision of these, but has left them out.
            let withheld = group.alerts.iter().filter(|alert| {
                delivery.withheld.contains(&alert.key) && !alert.is_unsent(delivery.sent_revision)
            });
            let mut unsent = group.unsent_alerts(delivery.sent_revision);
            unsent.extend(withheld.map(|alert| alert.key.clone()));
            unsent
        }
    };
    alerts.retain(|key| !left_out.contains(key));

    // The alerts that are left out must still raise the severity when their turn comes.
    let mut severity = group.severity();
    if !left_out.is_empty() {
        let shown = group
            .uninhibited()
            .filter(|one| !left_out.contains(&one.key));
        severity = shown.map(|alert| alert.severity).max().unwrap_or(severity);
    }
    NotifiedGroup {
        group: candidate.id.clone(),
        episode: group.episode.number,
        revision: group.revisions.latest,
        severity,
        alerts,
        news: named,
        left_out: candidate.pending.left_out.clone(),
        unknown: group.unknown_since().is_some(),
    }
}

/// An id that all retries of a notification share and no other notification has. Mail readers show
/// two mails with the same Message-ID only once.
fn seed(
    kind: Kind,
    first: &Candidate<'_>,
    delivery: &DeliveryState,
    target: &TargetName,
) -> String {
    let group = first.group;
    let announced = delivery.announced_revision;
    let revision = match kind {
        Kind::Escalated | Kind::Joined => {
            let new = group
                .uninhibited()
                .map(|alert| alert.fired_revision)
                .filter(|fired| *fired > announced);
            new.max().unwrap_or(group.revisions.state)
        }
        Kind::Reminder => group.reminder.revision,
        Kind::Resolved | Kind::Digest(Digest::Resolved) => group.revisions.state,
        Kind::Repost | Kind::Data | Kind::Digest(Digest::Changes) => delivery
            .data_sent_at
            .map_or(delivery.sent_revision, |at| at.0.unsigned_abs()),
        _ => announced,
    };
    let [episode, revision] = [group.episode.number, revision].map(|number| number.to_string());
    // A group that was forgotten counts its episodes and revisions from the start again.
    let opened_at = group.episode.opened_at.0.to_string();
    let is_about_news = matches!(kind, Kind::Escalated | Kind::Joined);
    let kind = format!("{kind:?}");
    let parts = [
        &target.0,
        &first.id.0,
        &episode,
        &opened_at,
        &kind,
        &revision,
    ];
    // Alerts that were withheld may follow one by one, without another revision.
    let mut parts = Vec::from_iter(parts.map(String::as_str));
    parts.extend(delivery.withheld.iter().map(|key| &*key.fingerprint));
    // A message that leaves an alert out must differ from the later one that names it.
    if is_about_news {
        for key in &first.pending.left_out {
            parts.extend(["without", &key.fingerprint]);
        }
    }
    hash(parts)
}

//! Compares the partner's answer with the own state.

use std::collections::BTreeMap;

use super::report::KnownGroup;
use super::told::{has_ended, told};
use super::view::PartnerView;
use crate::ending::Ending;
use crate::names::GroupId;
use crate::partner_news::{Acknowledgement, End, GroupAt, PartnerNews};
use crate::plan;
use crate::policy::Policy;
use crate::reaction::{FiringId, WatchedMessage};
use crate::state::{Group, State, TrackedAlert, watched};
use crate::time::Timestamp;

/// What has to change here; `None` if nothing does.
pub(crate) fn learn(state: &State, policy: &Policy, view: &PartnerView) -> Option<PartnerNews> {
    let at = |id: &GroupId, group: &Group| GroupAt {
        id: id.clone(),
        episode: group.episode.number,
        revision: group.revisions.latest,
    };
    let orders = view
        .knowledge
        .maintenance
        .iter()
        .filter(|(host, order)| state.partner.is_news(host, **order));
    let maintenance = orders.map(|(host, order)| (host.clone(), *order)).collect();
    let mut news = PartnerNews {
        maintenance,
        ..PartnerNews::default()
    };
    news.maintenance.sort_by_key(|(_, order)| order.version);
    let may_learn = |group: &Group| group.episode.open || !group.watched.is_empty();
    for (id, group) in state.groups.iter().filter(|(_, group)| may_learn(group)) {
        for known in view.groups(id, group) {
            news.watched.extend(
                messages(group, known)
                    .into_iter()
                    .map(|found| (id.clone(), found)),
            );
            // Only a 🔕 outlasts an episode.
            if !group.episode.open {
                continue;
            }
            news.acknowledged
                .extend(acknowledgement(group, known).map(|found| (at(id, group), found)));
            news.ended
                .extend(end(state, group, known).map(|found| (at(id, group), found)));
        }
    }
    for target in policy
        .targets
        .keys()
        .filter(|target| policy.is_audible(target))
    {
        for candidate in plan::candidates(
            state,
            policy,
            target,
            state.last_event_at,
            Timestamp(i64::MAX),
        ) {
            let found = told(view, policy, target, &candidate);
            news.told
                .extend(found.map(|found| (at(candidate.id, candidate.group), found)));
        }
    }
    if news == PartnerNews::default() {
        return None;
    }
    Some(news)
}

/// It counts only for alerts that the person has seen.
fn acknowledgement(group: &Group, known: &KnownGroup) -> Option<Acknowledgement> {
    let theirs = known
        .acknowledgement
        .filter(|theirs| theirs.version > group.muting.acknowledgement.version)?;
    let was_seen = group.firing().all(|alert| {
        let began_before = theirs.since.is_none_or(|since| alert.started_at() <= since);
        // A disk that the partner has found first would end it here, so it waits for that disk.
        let subject = known.new_subjects.get(&alert.firing_id().0);
        if theirs.since.is_some() && subject.is_some_and(|subject| *subject != alert.subject()) {
            return false;
        }
        known.firing_of(alert).is_some_and(|(starts_at, lasts)| {
            lasts && (began_before || starts_at == alert.senders_start())
        })
    });
    if known.closed_at.is_some() || !was_seen {
        return None;
    }
    Some(theirs)
}

/// The partner's messages about the alerts that fire here, as far as they are new or have other
/// reactions.
fn messages(group: &Group, known: &KnownGroup) -> Vec<WatchedMessage> {
    let mut all = group.watched.clone();
    for theirs in &with_own_starts(group, known) {
        let is_relevant = match group.watched.iter().find(|own| own.id == theirs.id) {
            Some(own) => !own.is_over,
            None => {
                let is_shown = |alert: &TrackedAlert| theirs.shown.contains(&alert.firing_id());
                !theirs.is_over && (theirs.mute.is_some() || group.firing().any(is_shown))
            }
        };
        if is_relevant {
            watched::insert(&mut all, theirs);
        }
    }
    all.retain(|message| !group.watched.contains(message));
    all
}

/// The partner's messages. Two Prometheus give one firing different starts, so these are replaced
/// if both routers edit the same message.
fn with_own_starts(group: &Group, known: &KnownGroup) -> Vec<WatchedMessage> {
    let mut messages = known.watched.clone();
    if messages
        .iter()
        .any(|message| group.revision_of(message).is_some())
    {
        let starts: BTreeMap<u64, Timestamp> =
            group.firing().map(TrackedAlert::firing_id).collect();
        let own = |theirs @ (alert, _): &FiringId| match starts.get(alert) {
            Some(start) if known.watched_firings.contains(theirs) => (*alert, *start),
            _ => *theirs,
        };
        for message in &mut messages {
            message.shown = message.shown.iter().map(own).collect();
            message.acknowledged = message.acknowledged.iter().map(own).collect();
            message
                .silences
                .iter_mut()
                .for_each(|silence| silence.firing = own(&silence.firing));
        }
    }
    messages
}

/// The end that this router has missed. Alertmanager sends it again, unless it was restarted
/// meanwhile. The router's own alerts end when each router sees that.
fn end(state: &State, group: &Group, known: &KnownGroup) -> Option<End> {
    let is_complete = group.firing().next().is_some() && group.missing.count() == 0;
    // The end closes the whole group, so every alert of it must be known here.
    if !is_complete || group.is_own() {
        return None;
    }
    let end = known.end?;
    let was_away = known
        .closed_at
        .is_some_and(|closed_at| closed_at < state.started_at);
    // Without evidence, a partner that was cut off from an exporter takes that for an end.
    let is_believed = |alert: &TrackedAlert| {
        let is_proven = alert.evidence_id().is_some() && end.ending != Ending::NoLongerReported;
        is_proven || was_away || alert.doubt().is_some()
    };
    if group
        .firing()
        .all(|alert| has_ended(known, group, alert) && is_believed(alert))
    {
        return Some(end);
    }
    None
}

//! Decides which alerts are inhibited: not announced by themselves, because another alert fires
//! whose message lists them.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::Context;
use super::waits::Waits;
use crate::decision::DecisionKind;
use crate::describe;
use crate::hold;
use crate::names::{AlertKey, AlertRef, GroupId};
use crate::policy::{Policy, Severity};
use crate::state::wait_lengths::CAUSE_ARRIVES;
use crate::state::waiting::{Cause, Wait};
use crate::state::{Group, Inhibitions, MAX_TRIED, State, TrackedAlert};
use crate::time::Timestamp;

/// An alert that no webhook has mentioned for this long may have ended while it was silenced, which
/// Alertmanager does not report. It repeats a firing alert every four hours.
const MAX_WITHOUT_WEBHOOK: Duration = Duration::from_secs(5 * 3600);

/// By which alert others of one group are inhibited.
type Sources = BTreeMap<AlertKey, Verdict>;

/// By which alert one is inhibited, or else what decides how long it waits.
struct Verdict {
    source: Option<AlertRef>,
    /// The fault of a node or a cluster can explain it.
    may_follow_cluster: bool,
    /// One did so until now.
    followed_cluster: bool,
}

impl State {
    /// Finds the alerts that the rules concern, after a restart or a change of the policy.
    pub(crate) fn rebuild_inhibitions(&mut self, policy: &Policy) {
        // After a storm there is no memory for the old ones beside the new.
        self.inhibitions = Inhibitions::default();
        self.inhibitions = Inhibitions::new(&self.groups, &policy.inhibit_rules);
    }

    /// Decides anew about every alert, because the rules may have changed.
    pub(super) fn review_inhibitions(&mut self, context: &mut Context<'_>) {
        self.rebuild_inhibitions(context.policy);
        let mut alerts = BTreeSet::new();
        let mut changed_lists = BTreeSet::new();
        for (id, group) in self.groups.iter().filter(|(_, group)| group.episode.open) {
            for firing in group.firing() {
                let alert = firing.reference(id);
                match &firing.cause {
                    Cause::Fires { source, .. } if self.inhibitions.listed_in(&alert).is_none() => {
                        changed_lists.insert(
                            self.inhibitions
                                .listed_in(source)
                                .unwrap_or(&source.group)
                                .clone(),
                        );
                    }
                    Cause::Fires { .. } => {}
                    _ if self.inhibitions.is_target(&alert) => {}
                    _ => continue,
                }
                alerts.insert(alert);
            }
        }
        self.inhibit(context, alerts, changed_lists);
    }

    /// Decides anew about the alerts that those of a group inhibit, because its own message is held
    /// back.
    pub(super) fn review_inhibited_by(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let affected = self
            .inhibitions
            .inhibited_by(id)
            .chain(self.inhibitions.inhibited(id))
            .cloned()
            .collect();
        self.inhibit(context, affected, BTreeSet::new());
    }

    /// Decides about the alerts that are affected by a change of some groups. Those that fired
    /// before it have at most this revision, which is `u64::MAX` if no alert began to fire.
    pub(super) fn update_inhibitions<'a>(
        &mut self,
        context: &mut Context<'_>,
        ids: impl IntoIterator<Item = &'a GroupId>,
        revision: u64,
    ) {
        let mut affected = BTreeSet::new();
        let mut changed_lists = BTreeSet::new();
        let mut is_about_hosts = false;
        for id in ids {
            is_about_hosts |= self.inhibitions.has_host_down(id);
            self.find_affected(
                context.policy,
                id,
                revision,
                &mut affected,
                &mut changed_lists,
            );
        }
        if !affected.is_empty() || !changed_lists.is_empty() {
            self.inhibit(context, affected, changed_lists);
        }
        if is_about_hosts {
            self.hold_ends_about_hosts(context);
        }
    }

    fn find_affected(
        &mut self,
        policy: &Policy,
        id: &GroupId,
        revision: u64,
        affected: &mut BTreeSet<AlertRef>,
        changed_lists: &mut BTreeSet<GroupId>,
    ) {
        let Some(group) = self.groups.get(id) else {
            return;
        };
        let mut removed = BTreeSet::new();
        let mut links = Vec::new();
        for ended in self.inhibitions.ended(id, group) {
            links.extend(self.inhibitions.links(&ended));
            changed_lists.extend(
                self.inhibitions
                    .listed_in(&ended)
                    .filter(|list| *list != id)
                    .cloned(),
            );
            affected.extend(self.inhibitions.remove(&ended));
            removed.insert(ended.key);
        }
        affected.extend(self.inhibitions.update_absent(id, group));
        affected.extend(self.inhibitions.update_doubts(id, group));
        affected.extend(self.inhibitions.inhibited(id).cloned());
        // Some new alerts wait, also if no rule concerns them.
        let waits = self.waits(policy, group);
        for alert in group.firing() {
            let still_waits = |(wait, since): (Wait, Timestamp)| {
                since.after(wait.length(alert)) > alert.changed_at
            };
            if alert.fired_revision > revision && waits.of(alert).is_some_and(still_waits) {
                affected.insert(alert.reference(id));
            }
        }
        for began in self
            .inhibitions
            .add(id, group, &policy.inhibit_rules, revision, &removed)
        {
            affected.extend(self.inhibitions.free_targets(&began).cloned());
            // An alert that fires already may explain the new one.
            if self.inhibitions.is_target(&began) {
                affected.insert(began);
            }
        }
        // What was listed stays listed if only the nodes of an alert have changed.
        for (target, source) in &links {
            self.inhibitions.link_again(target, source);
        }
    }

    /// Decides about some alerts. The messages of the groups in `changed_lists` list other alerts
    /// than before.
    fn inhibit(
        &mut self,
        context: &mut Context<'_>,
        alerts: BTreeSet<AlertRef>,
        mut changed_lists: BTreeSet<GroupId>,
    ) {
        let mut sources: BTreeMap<GroupId, Sources> = BTreeMap::new();
        for alert in alerts {
            let source = self.find_source(context, &alert);
            let lists_before = self.inhibitions.listed_in(&alert).cloned();
            if self.inhibitions.link(&alert, source.as_ref()) {
                // What it explains is listed in another message now, so its own changes too.
                if self.inhibitions.is_source(&alert) {
                    changed_lists.insert(alert.group.clone());
                }
                let lists = [lists_before, self.inhibitions.listed_in(&alert).cloned()];
                let others = lists
                    .into_iter()
                    .flatten()
                    .filter(|list| *list != alert.group);
                changed_lists.extend(others);
            } else if source.is_none() && self.takes_over_list(&alert) {
                changed_lists.insert(alert.group.clone());
            }
            let followed_cluster =
                source.is_none() && self.inhibitions.take_followed_cluster(&alert);
            let verdict = Verdict {
                source,
                may_follow_cluster: self.inhibitions.may_follow_cluster(&alert),
                followed_cluster,
            };
            sources
                .entry(alert.group)
                .or_default()
                .insert(alert.key, verdict);
        }
        let policy = context.policy;
        let texts = self.texts(
            sources
                .values()
                .flat_map(BTreeMap::values)
                .filter_map(|verdict| verdict.source.as_ref()),
        );
        for (id, sources) in sources {
            let Some(waits) = self.groups.get(&id).map(|group| self.waits(policy, group)) else {
                continue;
            };
            self.update_group(policy, &id, |group| {
                group.set_inhibited(context, &id, &sources, &texts, waits)
            });
        }
        for id in changed_lists {
            self.update_group(context.policy, &id, |group| {
                if group.episode.open {
                    group.revisions.record_state_change(context.at);
                }
            });
        }
    }

    /// Whether an alert that has just lost its source explains others, and has a message that must
    /// list them from now on. If it was not announced, its first message lists them.
    fn takes_over_list(&self, alert: &AlertRef) -> bool {
        let was_announced = |firing: &TrackedAlert| {
            matches!(
                firing.cause,
                Cause::Fires {
                    announced: true,
                    ..
                }
            )
        };
        self.inhibitions.is_source(alert) && self.firing(alert).is_some_and(was_announced)
    }

    /// The alert that inhibits another one. Every target that would get the one must get the other.
    fn find_source(&self, context: &Context<'_>, alert: &AlertRef) -> Option<AlertRef> {
        let at = context.at;
        let targets = |alert: &AlertRef| {
            self.groups
                .get(&alert.group)
                .map(|group| &group.delivery_states)
        };
        let group = self.groups.get(&alert.group)?;
        // Nothing explains the silence of the sender that watches the hosts.
        if group.is_own() {
            self.last_watchdog_of_silent_cluster(context.policy, group)?;
        }
        let wanted = &group.delivery_states;
        let is_sent_to_all = |source: &&AlertRef| {
            source.group == alert.group
                || targets(source)
                    .is_some_and(|targets| wanted.keys().all(|target| targets.contains_key(target)))
        };
        let held_until = |alert: &AlertRef| {
            let mut until = self.groups.get(&alert.group)?.muting.maintenance_until;
            if !self.maintenance.is_empty() {
                until = until.max(self.firing(alert)?.maintenance_until);
            }
            until.filter(|until| *until > at)
        };
        let would_delay = |source: &AlertRef| {
            self.inhibitions.is_critical(alert) && held_until(source) > held_until(alert)
        };
        let would_hide = |source: &AlertRef| {
            let is_muted = || {
                // If the cause is inhibited too, the message of its own cause lists both.
                let ids = self.inhibitions.listed_in(source).into_iter();
                ids.chain([&source.group])
                    .filter_map(|id| self.groups.get(id))
                    .any(|group| {
                        group.is_quiet(at, context.policy) || group.muting.suppression.is_some()
                    })
            };
            self.inhibitions.is_news_beside(alert, source, is_muted)
        };
        self.inhibitions
            .sources(alert)
            .take(MAX_TRIED)
            .filter(|source| {
                self.still_explains(context, source, alert)
                    && !self.inhibitions.comes_before(alert, source)
            })
            .filter(|source| !would_hide(source) && !would_delay(source))
            .find(is_sent_to_all)
            .cloned()
    }

    /// Whether `source` is known to fire still. Webhooks say nothing about one that is silenced.
    fn still_explains(&self, context: &Context<'_>, source: &AlertRef, alert: &AlertRef) -> bool {
        let Some(group) = self.groups.get(&source.group) else {
            return false;
        };
        let is_recent = context.at.since(group.origin.last_webhook_at) < MAX_WITHOUT_WEBHOOK
            || group.is_about_partner();
        if !self.inhibitions.is_absent(source)
            && (is_recent || self.inhibitions.is_in_doubt_under(alert, source))
        {
            return true;
        }
        if self.inhibitions.is_critical_and_new_to(alert, source) {
            return false;
        }
        // Alertmanager's API or the Watchdog alert would tell of its end.
        let is_watched = |source: &TrackedAlert| {
            source.was_listed
                || (source.evidence_id().is_some()
                    && self.watchdogs(context, &group.origin.sender).show_rules())
        };
        group.muting.is_suppressed(context.at) || self.firing(source).is_some_and(is_watched)
    }

    /// The text of each of these alerts, for the ledger.
    fn texts<'a>(&self, alerts: impl Iterator<Item = &'a AlertRef>) -> BTreeMap<AlertRef, String> {
        let alerts: BTreeSet<&AlertRef> = alerts.collect();
        let text =
            |alert: &AlertRef| Some((alert.clone(), describe::full_text(self.firing(alert)?)));
        alerts.into_iter().filter_map(text).collect()
    }
}

impl Group {
    /// Records by which alerts those of this group are inhibited.
    fn set_inhibited(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        sources: &Sources,
        texts: &BTreeMap<AlertRef, String>,
        waits: Waits,
    ) {
        let at = context.at;
        let sent_to_all = self.revision_sent_to_all();
        let next_revision = self.revisions.latest + 1;
        let mut decisions: BTreeMap<Option<&AlertRef>, Vec<AlertKey>> = BTreeMap::new();
        for alert in self.alerts.iter_mut().filter(|alert| alert.firing) {
            let Some(verdict) = sources.get(&alert.key) else {
                continue;
            };
            if alert.set_inhibited(verdict, waits, at, sent_to_all, next_revision) {
                decisions
                    .entry(verdict.source.as_ref())
                    .or_default()
                    .push(alert.key.clone());
            }
        }
        if self
            .firing()
            .any(|alert| alert.fired_revision == next_revision)
        {
            self.revisions.record_state_change(at);
        }
        for (source, keys) in decisions {
            let decision = match source.and_then(|source| texts.get(source)) {
                Some(text) => context
                    .log
                    .record(DecisionKind::Inhibited, hold::explained_by(text)),
                None => context.log.record(
                    DecisionKind::NoLongerInhibited,
                    "the alert that explained it has ended",
                ),
            };
            decision.group(id).alerts(keys);
        }
    }
}

impl TrackedAlert {
    /// Records by which alert this one is inhibited. Returns whether that is a decision for the
    /// ledger. One that is no longer inhibited, and was not sent to every target before, counts as
    /// firing from `next_revision` on.
    fn set_inhibited(
        &mut self,
        verdict: &Verdict,
        waits: Waits,
        at: Timestamp,
        sent_to_all: u64,
        next_revision: u64,
    ) -> bool {
        let before = match &self.cause {
            Cause::Fires { source, announced } => Some((&**source, *announced)),
            Cause::None | Cause::Wait(..) => None,
        };
        let has_changed = before.map(|(source, _)| source) != verdict.source.as_ref();

        self.cause = match (&verdict.source, before) {
            (Some(source), _) => Cause::Fires {
                source: Box::new(source.clone()),
                announced: before.map_or(self.fired_revision <= sent_to_all, |before| before.1),
            },
            (None, Some((_, announced))) => {
                if !announced {
                    self.fired_revision = next_revision;
                }
                let ended = match verdict.followed_cluster {
                    true => Wait::ClusterRecovered,
                    false => Wait::CauseEnded,
                };
                self.longest_wait((ended, at), waits.of(self), at)
            }
            (None, None) if self.changed_at == at => {
                let may_precede_node =
                    verdict.may_follow_cluster && self.severity < Severity::Critical;
                let before_node =
                    may_precede_node.then_some((Wait::BeforeNode, self.fired_at().min(at)));
                // Its cause may have ended at this very time, and that wait goes on.
                let begun = match self.cause {
                    Cause::Wait(wait, since) if since == at => Some((wait, since)),
                    _ => None,
                };
                let others = before_node.into_iter().chain(begun).chain(waits.of(self));
                self.longest_wait((Wait::Arrived, at), others, at)
            }
            (None, None) => return false,
        };
        has_changed
    }

    /// The wait that ends last. Of the others, one that is all but over does not count.
    fn longest_wait(
        &self,
        least: (Wait, Timestamp),
        others: impl IntoIterator<Item = (Wait, Timestamp)>,
        at: Timestamp,
    ) -> Cause {
        let end = |(wait, since): &(Wait, Timestamp)| since.after(wait.length(self));
        let soon = at.after(CAUSE_ARRIVES);
        let all = others.into_iter().filter(|other| end(other) > soon);
        let (wait, since) = all.chain([least]).max_by_key(end).unwrap_or(least);
        Cause::Wait(wait, since)
    }
}

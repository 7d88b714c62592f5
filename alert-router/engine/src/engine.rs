//! The engine: one value that changes only through [`Engine::apply_event`].

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::apply;
use crate::chain::ChainBreak;
use crate::commands::Commands;
use crate::decision::Decision;
use crate::event::{Event, Suppression};
use crate::fault::{Fault, Part};
use crate::names::{AlertKey, AttemptId, GroupId, TargetName};
use crate::notification::{Notification, NotifiedGroup};
use crate::partner::{self, PartnerReport, PartnerView};
use crate::plan::{self, Next};
use crate::policy::{Policy, Severity};
use crate::reaction::OpenMessage;
use crate::render::muted::Muted;
use crate::render::{self, Draft, FiringGroup, GraphSubject, GroupDetails};
use crate::scrape::{Scrape, ScrapeAnswers, ScrapeQuestion};
use crate::state::group_parts::Refused;
use crate::state::{Group, State, TrackedAlert};
use crate::time::Timestamp;
use crate::webhook::{Alert, Labels};

/// Decides which notifications the targets are sent.
#[derive(Clone, Debug)]
pub struct Engine {
    pub(crate) policy: Policy,
    commands: Commands,
    pub(crate) state: State,
}

/// The state of a target, for metrics and pages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TargetStatus {
    /// The number of notifications that are due.
    pub waiting: usize,
    /// Since when the oldest of them is due.
    pub oldest: Option<Timestamp>,
    /// When it last accepted a message.
    pub last_delivery_at: Option<Timestamp>,
    /// Failed attempts since the last successful one.
    pub consecutive_failures: u32,
    /// Why the target was stopped, or why the last attempt failed.
    pub reason: Option<String>,
    /// Whether it is gone, refuses the credential, or has only refused messages for five minutes.
    /// Its messages are still tried.
    pub stopped: bool,
    /// Whether a notification is in flight.
    pub in_flight: bool,
}

impl TargetStatus {
    /// Whether a notification has been due for more than five minutes.
    pub fn is_late(&self, now: Timestamp) -> bool {
        self.oldest
            .is_some_and(|oldest| now.since(oldest) > plan::retry::PATIENCE)
    }

    /// Whether it is stopped, or late because its attempts fail.
    pub fn takes_nothing(&self, now: Timestamp) -> bool {
        self.stopped || (self.is_late(now) && self.consecutive_failures > 0)
    }
}

/// When a sender last sent a webhook.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SenderStatus {
    /// When its last webhook arrived, or since when one is expected.
    pub last_webhook_at: Timestamp,
    /// Whether it has sent no webhook, or no Watchdog alert, for too long.
    pub silent: bool,
}

/// A group that fires, to compare it with what its sender has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportedGroup {
    /// Its id.
    pub id: GroupId,
    /// Its firing alerts.
    pub alerts: Vec<AlertKey>,
    /// Why Alertmanager sends none of them, as far as is known.
    pub suppression: Option<Suppression>,
    /// The alerts that are known to be silenced one by one, with the end of each silence.
    pub silenced: BTreeMap<AlertKey, Timestamp>,
}

impl ReportedGroup {
    /// The event that brings the silences of its alerts up to date; `None` if they are. `listed`
    /// gives the end of an alert's silence or `Some(None)`, and `None` if that is not known.
    pub fn event_for_silences(
        &self,
        listed: impl Fn(&AlertKey) -> Option<Option<Timestamp>>,
    ) -> Option<Event> {
        let mut alerts = Vec::new();
        for key in &self.alerts {
            if let Some(until) = listed(key)
                && until != self.silenced.get(key).copied()
            {
                alerts.push((key.clone(), until));
            }
        }
        if alerts.is_empty() {
            return None;
        }
        Some(Event::Silenced {
            group: self.id.clone(),
            alerts,
        })
    }
}

/// An alert that fires, to compare it with what its sender has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportedAlert {
    /// Its key.
    pub key: AlertKey,
    /// The start that the sender last gave it. After a restart of Prometheus that is later than the
    /// one in the key.
    pub starts_at: Timestamp,
    /// When its last firing arrived, by the router's clock.
    pub fired_at: Timestamp,
    /// The `externalURL` of its webhook.
    pub origin: String,
    /// It was in an [`Event::Listed`].
    pub was_listed: bool,
    /// It has the annotation `evidence`.
    pub has_evidence: bool,
    /// The sender has dropped it, and it is not known yet whether it has ended.
    pub is_lost: bool,
    /// Its annotation `nodes`, which decides whether a maintenance holds it back.
    pub nodes: Option<String>,
    /// Its annotation `summary`.
    pub summary: Option<String>,
    /// It has not rung, and a message may still name it.
    pub is_held: bool,
}

impl Engine {
    /// A new engine. Apply [`Engine::event_for_policy`] at once, so that alerts that fired before
    /// are combined into one message.
    pub fn new(policy: Policy) -> Self {
        Self {
            policy,
            commands: Commands::default(),
            state: State::default(),
        }
    }

    /// Changes the policy. The state is kept. Apply [`Engine::event_for_reload`] next.
    pub fn set_policy(&mut self, policy: Policy) {
        self.policy = policy;
        self.state.rebuild_index(&self.policy);
        self.state.rebuild_inhibitions(&self.policy);
    }

    /// Sets the commands that the router's own alerts name from now on. They are not part of a
    /// checkpoint.
    #[must_use]
    pub fn with_commands(self, commands: Commands) -> Self {
        Self { commands, ..self }
    }

    /// The event of a start, which announces the targets and senders of the policy.
    pub fn event_for_policy(&self) -> Event {
        let targets = self.policy.targets.keys().cloned().collect();
        Event::Configured {
            targets,
            senders: self.policy.expected_senders().cloned().collect(),
        }
    }

    /// The event that announces the policy to an engine that has kept running.
    pub fn event_for_reload(&self) -> Event {
        Event::Reloaded {
            targets: self.policy.targets.keys().cloned().collect(),
            senders: self.policy.expected_senders().cloned().collect(),
        }
    }

    /// The current policy.
    pub fn policy(&self) -> &Policy {
        &self.policy
    }

    /// Applies an event. The same events in the same order always give the same state.
    pub fn apply_event(&mut self, at: Timestamp, event: &Event) -> Vec<Decision> {
        apply::apply(&mut self.state, &self.policy, &self.commands, at, event)
    }

    /// Whether [`Event::TableFull`] was applied and there has been no room since.
    pub fn is_full(&self) -> bool {
        self.state.table_full
    }

    /// The most important notification for `target` at `now`.
    pub fn next(&self, target: &TargetName, now: Timestamp) -> Next {
        let next = plan::next(&self.state, &self.policy, target, now, self.policy.storm);
        plan::or_end_edit(next, &self.state, &self.policy, target, now)
    }

    /// The same as [`Engine::next`], for a router that may have a partner. `combine` joins all
    /// notifications of a kind. `view` is `None` unless the partner was asked within the last
    /// seconds; nothing is sent then.
    pub fn next_beside(
        &self,
        target: &TargetName,
        now: Timestamp,
        combine: bool,
        view: Option<&PartnerView>,
    ) -> Next {
        let next = partner::next(
            &self.state,
            &self.policy,
            (target, now, if combine { 1 } else { self.policy.storm }),
            view,
        );
        plan::or_end_edit(next, &self.state, &self.policy, target, now)
    }

    /// The answer to a partner. Leave out the groups if it has got them, and no event was applied
    /// since.
    pub fn report(&self, now: Timestamp, with_groups: bool) -> PartnerReport {
        partner::report(&self.state, &self.policy, now, with_groups)
    }

    /// The event that follows from the partner's last answer, if any.
    pub fn event_for_partner(&self, view: &PartnerView) -> Option<Event> {
        let news = Box::new(partner::learn(&self.state, &self.policy, view)?);
        Some(Event::PartnerKnows { news })
    }

    /// The event that follows from asking Alertmanager for this project's Watchdog alert, if any.
    /// Ask about twice a minute.
    ///
    /// `found` is `None` if it has the alert, and `has_other_watchdog` says whether it has that of
    /// another project. The finding is about the only sender with a Watchdog alert, or else about
    /// `usual_sender`.
    pub fn event_for_probe(
        &self,
        usual_sender: &str,
        found: Option<ChainBreak>,
        has_other_watchdog: bool,
    ) -> Option<Event> {
        self.state
            .probed(&self.policy, usual_sender, found, has_other_watchdog)
    }

    /// Whether this project's Watchdog alert is expected of a sender, and only others arrive.
    pub fn lacks_rules(&self, sender: &str) -> bool {
        self.state
            .senders
            .get(sender)
            .is_some_and(|sender| sender.without_rules_since.is_some())
    }

    /// Whether the partner of the policy has ever answered.
    pub fn has_seen_partner(&self) -> bool {
        self.policy
            .partner
            .as_ref()
            .is_some_and(|partner| self.state.partner.seen.as_ref() == Some(&partner.name))
    }

    /// Whether the alert about the partner fires.
    pub fn is_partner_down(&self) -> bool {
        self.state.is_partner_down()
    }

    /// The event that says whether [`Engine::scrape_questions`] are answered from now on; `None` if
    /// that is known. Apply it at each start.
    pub fn event_for_prometheus(&self, is_asked: bool) -> Option<Event> {
        if self.state.asks_prometheus == is_asked {
            return None;
        }
        Some(Event::AsksPrometheus { is_asked })
    }

    /// The alerts whose end waits for an answer of Prometheus. Ask at once about a new one, and
    /// then about twice a minute.
    pub fn scrape_questions(&self) -> Vec<ScrapeQuestion> {
        self.state.scrape_questions()
    }

    /// The event for the answers; `None` if they are the same as the last ones.
    pub fn event_for_scrapes(answers: &[(ScrapeQuestion, Scrape)]) -> Option<Event> {
        let scrapes: Vec<_> = answers
            .iter()
            .filter_map(|(question, answer)| question.change(*answer))
            .collect();
        if scrapes.is_empty() {
            return None;
        }
        Some(Event::Scraped {
            answers: ScrapeAnswers(scrapes),
        })
    }

    /// The event that says of which targets the reactions are read from now on; `None` if that is
    /// known. Apply it at each start.
    pub fn event_for_reaction_targets(&self, targets: Vec<TargetName>) -> Option<Event> {
        if self.state.reaction_targets == targets {
            return None;
        }
        Some(Event::ReadsReactions { targets })
    }

    /// Up to `most` messages whose reactions should be read, the most important first.
    pub fn open_messages(&self, target: &TargetName, most: usize) -> Vec<OpenMessage> {
        self.state.open_messages(target, most)
    }

    /// The warnings and critical alerts that do not ring, the most severe first. `listed` are the
    /// alerts that Alertmanager has for this router, each with why it does not send them.
    pub fn muted(&self, now: Timestamp, listed: &[(Alert, Option<Suppression>)]) -> Vec<Muted> {
        render::muted::muted(&self.state, &self.policy, now, listed)
    }

    /// For how long a Watchdog alert was missing since `from`. Of several senders the worst counts.
    pub fn unwatched(&self, from: Timestamp, now: Timestamp) -> Duration {
        let senders = self.state.senders.values();
        let times = senders.map(|sender| sender.unwatched(from, now, &self.policy));
        times.max().unwrap_or_default()
    }

    /// The event that says which fault a part of the router has; `None` if that is known.
    pub fn event_for_fault(&self, part: Part, fault: Option<Fault>) -> Option<Event> {
        let open = self.state.faults_of(part);
        let is_known = match &fault {
            Some(fault) => open
                .iter()
                .any(|(_, alert)| alert.annotations.get("summary") == Some(&fault.summary)),
            None => open.is_empty(),
        };
        if is_known {
            return None;
        }
        Some(Event::FaultSeen { part, fault })
    }

    /// The event that ends the fault of a part that is not configured; `None` if it has none.
    pub fn event_for_absent_part(&self, part: Part) -> Option<Event> {
        let has_fault = !self.state.faults_of(part).is_empty();
        has_fault.then_some(Event::PartRemoved { part })
    }

    /// The group of the notice of a maintenance that stands.
    pub fn maintenance_notice(&self, host: &str) -> Option<GroupId> {
        self.state.maintenance_notice(host).cloned()
    }

    /// The day for which a target last got the weekly report.
    pub fn last_weekly_report(&self, target: &TargetName) -> Option<&str> {
        self.state.weekly_reports.get(target).map(String::as_str)
    }

    /// When an [`Event::Clock`] will change something; `None` if there is no timer.
    pub fn wake_at(&self) -> Option<Timestamp> {
        self.state.wake_at(&self.policy)
    }

    /// Collects the content of a notification, by the current state of its groups. Rendering the
    /// draft takes longer and does not need the engine.
    pub fn draft(&self, notification: &Notification) -> Draft {
        Draft::new(&self.state, &self.policy, notification)
    }

    /// The groups that fire, the most severe first, then the oldest.
    pub fn firing_groups(&self) -> Vec<FiringGroup> {
        render::firing_groups(&self.state, &self.policy)
    }

    /// The latest episode of a group, as long as the engine knows it.
    pub fn details(&self, group: &GroupId) -> Option<GroupDetails> {
        Some(render::details::details(
            &self.state,
            self.state.groups.get(group)?,
            &self.policy,
        ))
    }

    /// If a notification tells old news, the time since which Alertmanager must have been asked.
    /// The alert may be silenced or over by now, or fire again.
    pub fn needs_comparison_since(&self, notification: &Notification) -> Option<Timestamp> {
        plan::old_news::compare_since(&self.state, &self.policy, notification)
    }

    /// Whether a notification for a silent target is a warning that others get only after the
    /// quiet hours.
    pub fn is_in_quiet_hours(&self, notification: &Notification) -> bool {
        let is_held = |notified: &NotifiedGroup| {
            let group = self.state.groups.get(&notified.group);
            let hours = group.map(|group| group.routing.quiet_hours(&self.policy));
            hours.is_some_and(|hours| hours.end(notification.at, &self.policy.zone).is_some())
        };
        notification.announces()
            && notification.severity == Severity::Warning
            && notification.groups.iter().all(is_held)
    }

    /// The alert whose graph belongs to a notification, if any.
    pub fn graph_subject(&self, notification: &Notification) -> Option<GraphSubject> {
        render::details::graph_subject(&self.state, notification)
    }

    /// The labels of each firing alert of a group.
    pub fn firing_labels(&self, group: &GroupId) -> Vec<Labels> {
        self.state
            .groups
            .get(group)
            .into_iter()
            .flat_map(Group::firing)
            .map(|alert| alert.labels.to_labels())
            .collect()
    }

    /// The groups of a sender that fire.
    pub fn reported_groups(&self, sender: &str) -> Vec<ReportedGroup> {
        let groups = self
            .state
            .groups
            .iter()
            .filter(|(_, group)| group.episode.open && group.origin.sender == sender);
        let reported = |(id, group): (&GroupId, &Group)| ReportedGroup {
            id: id.clone(),
            alerts: group.firing().map(|alert| alert.key.clone()).collect(),
            suppression: group.muting.suppression,
            silenced: group
                .firing()
                .filter(|alert| alert.silenced_until > self.state.last_event_at)
                .map(|alert| (alert.key.clone(), alert.silenced_until))
                .collect(),
        };
        groups.map(reported).collect()
    }

    /// The firing alerts of a sender, with what [`Engine::reported_groups`] does not say.
    pub fn reported_alerts(&self, sender: &str) -> Vec<ReportedAlert> {
        let groups = self
            .state
            .groups
            .values()
            .filter(|group| group.episode.open && group.origin.sender == sender);

        let mut reported = Vec::new();
        for group in groups {
            let held =
                plan::held::of_alerts(&self.state, &self.policy, group, self.state.last_event_at);
            let untold = held.iter().filter(|held| held.is_untold);
            let untold: BTreeSet<&AlertKey> = untold.map(|held| &held.alert.key).collect();
            reported.extend(group.firing().map(|alert| ReportedAlert {
                key: alert.key.clone(),
                starts_at: alert.senders_start(),
                fired_at: alert.changed_at,
                origin: group.origin.external_url.clone(),
                was_listed: alert.was_listed,
                is_lost: alert.is_lost(),
                has_evidence: alert.evidence_id().is_some(),
                nodes: alert.annotations.get("nodes").map(str::to_owned),
                summary: alert.annotations.get("summary").map(str::to_owned),
                is_held: untold.contains(&alert.key),
            }));
        }
        reported
    }

    /// The fingerprints of the `listed` alerts that fire here, and list other disks or nodes than
    /// are known here. Alertmanager sends no webhook about that.
    pub fn with_new_subjects(&self, sender: &str, listed: &[Alert]) -> Vec<String> {
        let listed: BTreeMap<&str, &Alert> = listed
            .iter()
            .map(|alert| (alert.fingerprint.as_str(), alert))
            .collect();
        let has_grown = |known: &&TrackedAlert| {
            let now = listed.get(known.key.fingerprint.as_str());
            now.is_some_and(|now| known.lacks_subject_of(now))
        };
        let groups = self.state.groups.values();
        groups
            .filter(|group| group.episode.open && group.origin.sender == sender)
            .flat_map(Group::firing)
            .filter(has_grown)
            .map(|known| known.key.fingerprint.clone())
            .collect()
    }

    /// The fingerprints under which alerts of Alertmanager's API are known here, by those that they
    /// have there. The two differ once the pod of the exporter has moved. Each alert comes with
    /// whether it is muted, so that no webhook tells of its move.
    pub fn first_fingerprints(&self, listed: &[(Alert, bool)]) -> BTreeMap<String, String> {
        self.state.first_fingerprints(listed)
    }

    /// Whether a webhook of a sender about this alert would be ignored, because the alert has ended
    /// here.
    pub fn has_ended(&self, sender: &str, alert: &Alert) -> bool {
        self.state
            .senders
            .get(sender)
            .is_some_and(|sender| sender.ended.is_over(alert))
    }

    /// Whether an alert of a sender ended without a webhook, as behind a silence, or with one that
    /// came late. Alertmanager then sends none about its return, because it believes that the
    /// router still has it.
    pub fn ended_unsent(&self, sender: &str, alert: &Alert) -> bool {
        self.state
            .senders
            .get(sender)
            .is_some_and(|sender| sender.ended.is_unsent(&alert.fingerprint))
    }

    /// When the Watchdog alert of a sender last arrived.
    pub fn last_watchdog_at(&self, sender: &str) -> Option<Timestamp> {
        self.state
            .senders
            .get(sender)?
            .watchdog_arrivals
            .last()
            .copied()
    }

    /// Whether this project's Watchdog alert has ever arrived from a sender.
    pub fn knows_our_watchdog(&self, sender: &str) -> bool {
        let sender = self.state.senders.get(sender);
        sender.is_some_and(|sender| sender.our_watchdog_at().is_some())
    }

    /// Whether this project's alerts have to be fetched from a sender, because its Watchdog alert
    /// does not come by webhook every few minutes.
    pub fn needs_fetching(&self, sender: &str, now: Timestamp) -> bool {
        let sender = self.state.senders.get(sender);
        sender.is_none_or(|sender| sender.needs_fetching(self.state.started_at, now))
    }

    /// Whether [`Event::FirstMessage`] has last said that the message is still to be sent.
    pub fn owes_first_message(&self) -> bool {
        self.state.owes_first_message
    }

    /// Whether a critical alert fires that was given up, and that no target has accepted.
    pub fn has_refused_alert(&self) -> bool {
        let mut groups = self.state.groups.values();
        groups.any(|group| {
            let is_unheard = |refused: Refused| group.revisions.heard < refused.revision;
            group.episode.open && group.reminder.refused.is_some_and(is_unheard)
        })
    }

    /// How many alerts are unknown.
    pub fn unknown_alerts(&self) -> usize {
        self.state
            .groups
            .values()
            .filter(|group| group.episode.open)
            .flat_map(Group::unknown)
            .count()
    }

    /// The hosts that a person works on at `now`, and until when.
    pub fn maintenance(&self, now: Timestamp) -> impl Iterator<Item = (&str, Timestamp)> {
        let hosts = self
            .state
            .maintenance
            .iter()
            .map(|(host, until)| (host.as_str(), *until));
        hosts.filter(move |(_, until)| *until > now)
    }

    /// The receivers of a sender that send to this router, as its webhooks call them.
    pub fn receivers(&self, sender: &str) -> Vec<String> {
        self.state
            .senders
            .get(sender)
            .map(|sender| sender.receivers.clone())
            .unwrap_or_default()
    }

    /// The state of each sender, by name.
    pub fn senders(&self) -> impl Iterator<Item = (&str, SenderStatus)> {
        self.state.senders.iter().map(|(name, sender)| {
            let status = SenderStatus {
                last_webhook_at: sender.last_webhook_at,
                silent: sender.silent,
            };
            (name.as_str(), status)
        })
    }

    /// The state of a target at `now`; `None` if it is not in the policy.
    pub fn status(&self, target: &TargetName, now: Timestamp) -> Option<TargetStatus> {
        // The state of a target outlasts its removal from the configuration.
        if !self.policy.targets.contains_key(target) {
            return None;
        }
        let target_state = self.state.target_states.get(target)?;
        let due_since = plan::due_since(&self.state, &self.policy, target, now);
        Some(TargetStatus {
            waiting: due_since.len(),
            oldest: due_since.into_iter().min(),
            last_delivery_at: target_state.last_delivery_at,
            consecutive_failures: target_state.consecutive_failures,
            reason: target_state
                .stop_reason
                .clone()
                .or_else(|| target_state.failure_reason.clone()),
            stopped: target_state.stop_reason.is_some(),
            in_flight: target_state.in_flight.is_some(),
        })
    }

    /// The same for a router that may have a partner. While the pair holds a notification back, it
    /// counts for `waiting`, but not for `oldest`: the target is not late.
    pub fn status_beside(
        &self,
        target: &TargetName,
        now: Timestamp,
        view: &PartnerView,
    ) -> Option<TargetStatus> {
        let mut status = self.status(target, now)?;
        if self.policy.is_pair() {
            status.oldest = partner::oldest_due(&self.state, &self.policy, (target, now), view);
        }
        Some(status)
    }

    /// The attempts that were started and have no outcome. After a restart apply
    /// [`Event::Interrupted`] for each of them.
    pub fn in_flight(&self) -> Vec<AttemptId> {
        self.state.in_flight()
    }
}

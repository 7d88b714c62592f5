//! The alerts that say that no other alert can arrive: a sender is silent, or this project's rules
//! do not fire.
//!
//! Two things show that: webhooks that stay away, and what the router finds when it asks
//! Alertmanager and Prometheus. Both lead to the same alert, so that one cause rings once. A
//! finding gives it its words.

use std::time::Duration;

use crate::apply::Context;
use crate::apply::own_alerts::OwnAlert;
use crate::chain::{self, ChainBreak};
use crate::decision::DecisionKind;
use crate::describe::causes::SILENT;
use crate::ending::Ending;
use crate::event::Event;
use crate::names::GroupId;
use crate::policy::{Policy, Severity};
use crate::state::outage::Outage;
use crate::state::watchdog::LONG_ENOUGH;
use crate::state::{Group, SenderState, State};
use crate::text::duration;
use crate::time::Timestamp;
use crate::webhook::{Alert, Status};

/// How long only the Watchdog alerts of other projects may arrive. Ours has been missing for up to
/// five minutes before.
const WITHOUT_RULES: Duration = Duration::from_secs(3 * 60);
/// The same if ours has never arrived. The rules may be installed a little later than the router.
const BEFORE_RULES: Duration = Duration::from_secs(7 * 60);

/// What to do if the Watchdog alert does not fire.
const LOAD_RULES: &str = "Run `sudo gjallarhorn-router check`. vmalert needs the plain rules. With the operator, the \
                          rules need the label of its `ruleSelector`: `monitoring.labels` in the chart";

/// `silent_for` is `None` if the expected Watchdog alert has never arrived.
fn sender_silent(
    sender: &str,
    cause: Option<ChainBreak>,
    silent_for: Option<Duration>,
) -> OwnAlert<'static> {
    const CHECK_BOTH: &str =
        "Check that Prometheus and Alertmanager run, and that they reach the router";
    let known = |text: &str| format!("monitoring: {text}");
    let (summary, action) = match (cause, silent_for) {
        (Some(ChainBreak::AlertmanagerDown), _) => (
            known("Alertmanager does not answer, no alert can reach you. Check that it runs"),
            "On its host: `systemctl status prometheus-alertmanager`. Start it if it has stopped. If it runs, correct `alertmanagers` in the router's configuration",
        ),
        (Some(ChainBreak::PrometheusDown), _) => (
            known("Prometheus does not answer, nothing is watched. Check that it runs"),
            "On its host: `systemctl status prometheus`. Start it if it has stopped. A full disk is the usual cause: `df -h`",
        ),
        (Some(ChainBreak::NotForwarded), _) => (
            known(
                "alerts of Prometheus do not get to Alertmanager. Check alerting in prometheus.yml",
            ),
            "Run `sudo gjallarhorn-router check`, which prints the lines for prometheus.yml",
        ),
        (Some(ChainBreak::NoRules), _) => (
            known(
                "the alert rules are not loaded or cannot fire, nothing is watched. Check Prometheus",
            ),
            LOAD_RULES,
        ),
        (Some(ChainBreak::NoWatchdog), _) => (
            known(
                "Alertmanager gets no Watchdog alert, nothing is watched. Check Prometheus and its rules",
            ),
            "Check that Prometheus runs. Then run `sudo gjallarhorn-router check` with its URL",
        ),
        (None, Some(time)) => (
            format!(
                "{sender}: silent for {}, alerts may be missing. Check that Prometheus and Alertmanager run",
                duration(time)
            ),
            CHECK_BOTH,
        ),
        (None, None) => (
            format!(
                "{sender}: no Watchdog alert has arrived, alerts may be missing. Check Prometheus and Alertmanager"
            ),
            "Run `sudo gjallarhorn-router check`, which finds where the alerts stop",
        ),
    };
    let resolved = match cause {
        Some(ChainBreak::AlertmanagerDown) => known("Alertmanager answers again"),
        Some(ChainBreak::PrometheusDown) => known("Prometheus answers again"),
        Some(ChainBreak::NotForwarded) => known("alerts of Prometheus get to Alertmanager again"),
        Some(ChainBreak::NoRules) => known("the alert rules can fire again"),
        Some(ChainBreak::NoWatchdog) => known("Alertmanager gets the Watchdog alert again"),
        None => format!("alerts from {sender} arrive again"),
    };
    OwnAlert {
        name: "SenderSilent",
        severity: Severity::Critical,
        about: format!("{SILENT}{sender}"),
        summary,
        action: action.to_owned(),
        resolved,
        description: None,
        host: None,
    }
}

fn rules_missing(sender: &str) -> OwnAlert<'static> {
    OwnAlert {
        name: "RulesMissing",
        severity: Severity::Critical,
        about: format!("rules/{sender}"),
        summary: format!(
            "{sender}: Gjallarhorn's alert rules are not loaded or cannot fire, nothing is watched"
        ),
        action: LOAD_RULES.to_owned(),
        resolved: format!("{sender}: Gjallarhorn's alert rules are loaded"),
        description: Some("Prometheus sends only the Watchdog alert of another project."),
        host: None,
    }
}

impl Group {
    /// The silent sender that it reports.
    pub(crate) fn silent_sender(&self) -> Option<&str> {
        // Any rule can set the label `about`.
        if !self.is_own() {
            return None;
        }
        self.firing()
            .find_map(|alert| alert.labels.get("about")?.strip_prefix(SILENT))
    }
}

impl State {
    /// Reports the senders that have been silent for too long.
    pub(crate) fn report_silent_senders(&mut self, context: &mut Context<'_>) {
        let mut silent = Vec::new();
        for (name, sender) in self.senders.iter().filter(|(_, sender)| !sender.silent) {
            let watched_since = sender.watched_since(self.started_at);
            if let Some(since) =
                sender.silent_since(name, context.at, context.policy, watched_since)
            {
                silent.push((name.clone(), since));
            }
        }
        for (name, since) in silent {
            self.report_silent_sender(context, &name, since);
        }
    }

    /// Reports a sender whose last webhook arrived at `since`.
    pub(crate) fn report_silent_sender(
        &mut self,
        context: &mut Context<'_>,
        name: &str,
        since: Timestamp,
    ) {
        let new = || SenderState {
            last_webhook_at: since,
            ..SenderState::default()
        };
        let sender = self.senders.entry(name.to_owned()).or_insert_with(new);
        sender.silent = true;
        let reason = format!(
            "the last webhook of {name} arrived {} ago",
            duration(context.at.since(sender.last_webhook_at))
        );
        context.log.record(DecisionKind::SenderSilent, reason);
        self.describe_sender_down(context, name);
        self.doubt_silent_sender(context, name, since);
    }

    /// Raises the alert about a silent sender, or gives it the words for what is known now.
    pub(crate) fn describe_sender_down(&mut self, context: &mut Context<'_>, name: &str) {
        let Some(sender) = self.senders.get(name).filter(|sender| sender.silent) else {
            return;
        };
        let since = sender.silent_since(name, context.at, context.policy, Timestamp::default());
        let has_never_arrived = since == Some(Timestamp::default());
        let silent_for = if has_never_arrived {
            None
        } else {
            Some(context.at.since(since.unwrap_or(sender.last_webhook_at)))
        };
        let cause = self.outage_of(name).map(|outage| outage.cause);
        let mut alert = sender_silent(name, cause, silent_for);
        // The end names the last cause that was found, although that is repaired a little earlier.
        if cause.is_none()
            && let Some(known) = self.text_about_sender(name, "over")
        {
            alert.resolved = known;
        }
        let began_at = self.outage_began_at(name, since, context.at);
        self.receive_own_alert_since(context, &alert, Status::Firing, began_at);
    }

    /// An annotation of the alert that reports a sender as silent.
    fn text_about_sender(&self, name: &str, annotation: &str) -> Option<String> {
        let (_, group) = self.own_group(&format!("{SILENT}{name}"))?;
        let text = group.firing().next()?.annotations.get(annotation)?;
        Some(text.to_owned())
    }

    /// When the alerts of a sender stopped, as far as this run of the router knows. Its alert comes
    /// minutes later, and its end must say how long nothing was watched.
    fn outage_began_at(
        &self,
        name: &str,
        silent_since: Option<Timestamp>,
        at: Timestamp,
    ) -> Timestamp {
        let outage = self.outage_of(name);
        let mut since = outage.map(|outage| outage.since).or(silent_since);

        // Alertmanager keeps the Watchdog alert for minutes after its last evaluation.
        if outage.is_some_and(|outage| outage.cause != ChainBreak::AlertmanagerDown) {
            let watchdogs = self
                .senders
                .get(name)
                .into_iter()
                .flat_map(|one| &one.watchdog_alerts);
            let evaluated = watchdogs.filter_map(|watchdog| watchdog.evaluated).max();
            since = since.into_iter().chain(evaluated).min();
        }

        let earlier = self.own_group(&format!("{SILENT}{name}"));
        let earlier_end = earlier.and_then(|(_, group)| group.episode.closed_at);
        let earliest = self.started_at.max(earlier_end.unwrap_or_default());
        since
            .filter(|since| *since > Timestamp::default())
            .map_or(at, |since| since.max(earliest).min(at))
    }

    /// Ends the alert about a silent sender if its webhooks, and its Watchdog alert if one is
    /// expected, arrive again. A restart of the router does not show that.
    pub(crate) fn end_sender_down(&mut self, context: &mut Context<'_>, name: &str) {
        let is_broken = self.outage_of(name).is_some_and(|outage| outage.is_certain);
        let Some(sender) = self
            .senders
            .get_mut(name)
            .filter(|sender| sender.silent && !is_broken)
        else {
            return;
        };
        if sender
            .silent_since(name, context.at, context.policy, Timestamp::default())
            .is_none()
        {
            sender.silent = false;
            context.log.record(
                DecisionKind::SenderBack,
                format!("webhooks of {name} arrive again"),
            );
            let mut alert = sender_silent(name, None, None);
            alert.summary = self
                .text_about_sender(name, "summary")
                .unwrap_or(alert.summary);
            alert.resolved = self
                .text_about_sender(name, "over")
                .unwrap_or(alert.resolved);
            self.receive_own_alert(context, &alert, Status::Resolved);
            self.trust_sender(context, name);
        }
    }

    /// Whether a group reports a silent sender that a person may call removed. Only its earlier
    /// webhooks make the router expect it.
    pub(crate) fn can_forget_sender(&self, group: &Group, policy: &Policy) -> bool {
        group.silent_sender().is_some_and(|name| {
            let is_asked = self
                .outage_of(name)
                .is_some_and(|outage| outage.cause == ChainBreak::AlertmanagerDown);
            !is_asked && !policy.expected_senders().any(|expected| expected == name)
        })
    }

    /// The group that reports a sender as silent, if there is one.
    pub(crate) fn sender_alert(&self, name: &str) -> Option<GroupId> {
        let mut groups = self.groups.iter();
        let (id, _) = groups.find(|(_, group)| group.silent_sender() == Some(name))?;
        Some(id.clone())
    }

    /// Ends a group that reports a sender that was removed or renamed, and forgets that sender.
    pub(crate) fn forget_sender(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        why: &'static str,
    ) {
        let group = self
            .groups
            .get(id)
            .filter(|group| self.can_forget_sender(group, context.policy));
        let Some(name) = group.and_then(Group::silent_sender).map(str::to_owned) else {
            return;
        };
        self.senders.remove(&name);
        self.outage.take_if(|outage| outage.sender == name);
        self.end_all(context, std::slice::from_ref(id), Ending::Removed, why);
    }

    fn outage_of(&self, name: &str) -> Option<&Outage> {
        self.outage.as_ref().filter(|outage| outage.sender == name)
    }

    /// The event for what the router has found, unless it changes nothing. See
    /// [`crate::Engine::event_for_probe`].
    pub(crate) fn probed(
        &self,
        policy: &Policy,
        usual_sender: &str,
        found: Option<ChainBreak>,
        has_other_watchdog: bool,
    ) -> Option<Event> {
        let mut with_watchdog = self
            .senders
            .iter()
            .filter(|(_, sender)| !sender.watchdog_arrivals.is_empty());
        let name = match (with_watchdog.next(), with_watchdog.next()) {
            // A sender that must have our rules is that of the servers. Another may be a cluster.
            (Some((only, _)), None) if !policy.expects_rules(usual_sender) => only,
            _ => usual_sender,
        };
        let sender = self.senders.get(name);
        let is_missed = match (policy.expects_rules(name), has_other_watchdog) {
            (true, true) => self
                .own_group(&rules_missing(name).about)
                .is_none_or(|(_, group)| !group.episode.open),
            (true, false) => true,
            (false, true) => sender.is_some_and(SenderState::has_only_our_watchdog),
            (false, false) => sender.is_some_and(|sender| !sender.watchdog_arrivals.is_empty()),
        };
        let found = found.filter(|cause| is_missed || *cause == ChainBreak::AlertmanagerDown);
        let is_known = match &self.outage {
            Some(outage) => {
                outage.is_certain && outage.sender == name && Some(outage.cause) == found
            }
            None => found.is_none(),
        };
        // A break that is not certain yet needs each finding, because they add up its duration.
        if is_known {
            return None;
        }
        Some(Event::Probed {
            source: name.to_owned(),
            found,
        })
    }

    /// Applies the event of [`State::probed`].
    pub(crate) fn record_finding(
        &mut self,
        context: &mut Context<'_>,
        name: &str,
        found: Option<ChainBreak>,
    ) {
        if let Some(ended) = self
            .outage
            .take_if(|outage| found.is_none() || outage.sender != name)
        {
            self.end_sender_down(context, &ended.sender);
            self.describe_sender_down(context, &ended.sender);
        }
        let Some(cause) = found else { return };
        let has_changed = self
            .outage
            .as_ref()
            .is_none_or(|outage| outage.cause != cause);
        let outage = self
            .outage
            .get_or_insert_with(|| Outage::new(name, cause, context.at));
        outage.record(cause, context.policy, context.at);
        let since = outage.since;
        if outage.is_certain && self.senders.get(name).is_none_or(|sender| !sender.silent) {
            self.report_silent_sender(context, name, since);
        } else if has_changed {
            self.describe_sender_down(context, name);
        }
    }

    /// After Watchdog alerts that fire: ends the outage that they disprove, and reports that only
    /// those of other projects have arrived for a while, or that this is over.
    pub(crate) fn check_rules(&mut self, context: &mut Context<'_>, name: &str, firing: &[&Alert]) {
        let has_ours = firing.iter().any(|alert| chain::is_our_watchdog(alert));
        let is_expected = context.policy.expects_rules(name);
        let is_disproved =
            |cause| has_ours || !is_expected || cause == ChainBreak::AlertmanagerDown;
        self.outage
            .take_if(|outage| outage.sender == name && is_disproved(outage.cause));

        let are_loaded = has_ours || self.watchdogs(context, name).show_rules();
        let Some(sender) = self.senders.get_mut(name) else {
            return;
        };
        let mut alert = rules_missing(name);
        if !are_loaded && is_expected {
            let were_loaded = sender
                .watchdog_alerts
                .iter()
                .any(|watchdog| watchdog.evaluated.is_some());
            let missing_for = context
                .at
                .since(*sender.without_rules_since.get_or_insert(context.at));
            let wait = match were_loaded {
                // The events of an earlier release are replayed, which waited so long.
                _ if !self.behaviour.names_warnings() => LONG_ENOUGH,
                true => WITHOUT_RULES,
                false => BEFORE_RULES,
            };
            if !sender.silent && missing_for >= wait {
                self.outage.take_if(|outage| outage.sender == name);
                self.receive_own_alert(context, &alert, Status::Firing);
            }
        } else if sender.without_rules_since.take().is_some() {
            if !are_loaded {
                alert.resolved =
                    format!("{name}: Gjallarhorn's alert rules are no longer expected");
            }
            self.receive_own_alert(context, &alert, Status::Resolved);
        }
    }
}

//! Alerts about the router's own state: silent senders, missing rules, unreadable webhooks, stopped targets, a full table of
//! groups. They are processed like the alerts of a webhook.

use super::{Context, ReceivedWebhook};
use crate::decision::DecisionKind;
use crate::describe::causes::SILENT;
use crate::names::{DeliveryId, GroupId, TargetName, hash};
use crate::policy::{Policy, RouteMatch, Severity};
use crate::state::heartbeat::LONG_ENOUGH;
use crate::state::{OWN_SOURCE, SenderState, State};
use crate::text::{day_and_time, duration};
use crate::time::Timestamp;
use crate::webhook::{Alert, Labels, Status, Webhook};

/// The beginning of the label `about` of an alert about a target.
const TARGET: &str = "target/";

/// An own alert is sent to every target but the one that it is about.
pub(super) fn route(labels: &Labels, policy: &Policy) -> RouteMatch {
    let about = labels.get("about").and_then(|about| about.strip_prefix(TARGET));
    let targets = policy.targets.keys().filter(|target| Some(target.0.as_str()) != about);
    RouteMatch { targets: targets.cloned().collect(), fallback: None, reminder: None, quiet_hours: None }
}

/// One alert about the router's own state.
pub(super) struct OwnAlert<'a> {
    pub(super) name: &'a str,
    pub(super) severity: Severity,
    /// What it is about. Alerts with the same value belong to one group.
    pub(super) about: String,
    pub(super) summary: String,
    pub(super) action: String,
    /// The text for its end.
    pub(super) resolved: String,
    /// The reason in full, because the summary is cut to fit on a lock screen.
    pub(super) description: Option<&'a str>,
    /// The host whose maintenance holds it back.
    pub(super) host: Option<&'a str>,
}

impl OwnAlert<'_> {
    fn alert(&self, status: Status, at: Timestamp) -> Alert {
        let texts = [("summary", &*self.summary), ("action", &self.action), ("over", &self.resolved)];
        let texts = texts.into_iter().chain(self.description.map(|text| ("description", text)));
        let texts = texts.chain(self.host.map(|host| ("nodes", host)));
        let labels = [("alertname", self.name), ("severity", self.severity.as_str()), ("about", &self.about)];
        Alert {
            status,
            fingerprint: hash([self.name, &self.about]),
            labels: to_labels(labels),
            annotations: to_labels(texts),
            starts_at: at,
            ends_at: (status == Status::Resolved).then_some(at),
            ..Alert::default()
        }
    }
}

fn to_labels<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Labels {
    pairs.into_iter().map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
}

fn sender_silent(sender: &str, since: Timestamp, at: Timestamp) -> OwnAlert<'static> {
    OwnAlert {
        name: "SenderSilent",
        severity: Severity::Critical,
        about: format!("{SILENT}{sender}"),
        summary: format!(
            "{sender}: silent for {}, alerts may be missing. Check that Prometheus and Alertmanager run",
            duration(at.since(since))
        ),
        action: "Check that Prometheus and Alertmanager run, and that they reach the router".to_owned(),
        resolved: format!("alerts from {sender} arrive again"),
        description: None,
        host: None,
    }
}

fn rules_missing(sender: &str) -> OwnAlert<'static> {
    OwnAlert {
        name: "RulesMissing",
        severity: Severity::Warning,
        about: format!("rules/{sender}"),
        summary: format!("{sender}: Gjallarhorn's alert rules are not loaded, nothing is watched. Check their labels"),
        action: "Give the rules and monitors the label that `kubectl get prometheus -A -o yaml` shows below `ruleSelector`. In the \
                 chart that is `monitoring.labels`"
            .to_owned(),
        resolved: format!("{sender}: Gjallarhorn's alert rules are loaded"),
        description: Some(
            "Prometheus sends only the Watchdog alert of another project. Without the operator, check `rule_files` in prometheus.yml.",
        ),
        host: None,
    }
}

fn webhooks_unreadable<'a>(sender: &str, reason: &'a str) -> OwnAlert<'a> {
    OwnAlert {
        name: "AlertsUnreadable",
        severity: Severity::Warning,
        about: format!("unreadable/{sender}"),
        summary: format!("{sender} sends alerts that cannot be read. Look at the sender: {reason}"),
        action: "Compare the sender's webhook settings with docs; the bytes are kept in quarantine".to_owned(),
        resolved: format!("alerts from {sender} can be read again"),
        description: Some(reason),
        host: None,
    }
}

fn table_full(groups: usize) -> OwnAlert<'static> {
    OwnAlert {
        name: "RouterFull",
        severity: Severity::Critical,
        about: "full".to_owned(),
        summary: format!("alert router is full: {groups} groups of alerts fire, new ones wait in Alertmanager"),
        action: "In Alertmanager, silence what repeats, or group by fewer labels (`group_by`)".to_owned(),
        resolved: "alert router has room for new alerts again".to_owned(),
        description: None,
        host: None,
    }
}

fn target_stopped<'a>(target: &TargetName, reason: &'a str) -> OwnAlert<'a> {
    OwnAlert {
        name: "TargetStopped",
        severity: Severity::Critical,
        about: format!("{TARGET}{target}"),
        summary: format!("{target} takes no more messages: {reason}. Its alerts wait"),
        action: format!("Give {target} a working address or credential, then reload the router"),
        resolved: format!("{target} takes messages again"),
        description: Some(reason),
        host: None,
    }
}

fn maintenance(host: &str, until: &str) -> OwnAlert<'static> {
    OwnAlert {
        name: "Maintenance",
        severity: Severity::Info,
        about: format!("maintenance/{host}"),
        summary: format!("{host}: maintenance until {until}, its alerts are held back"),
        action: format!("If nobody works on it, end this with `gjallarhorn-router maintenance {host} 0s`"),
        resolved: format!("{host}: maintenance ended"),
        description: None,
        host: None,
    }
}

impl State {
    /// Processes an own alert as if it had arrived in a webhook. The end of one that does not fire is ignored.
    pub(super) fn receive_own_alert(&mut self, context: &mut Context<'_>, own_alert: &OwnAlert<'_>, status: Status) {
        let mut alert = own_alert.alert(status, context.at);
        let id = GroupId(hash([OWN_SOURCE, "", &own_alert.about]));
        let group = self.groups.get(&id).or_else(|| self.groups.get(self.aliases.get(&id)?));
        match group.and_then(|group| group.firing().next()) {
            Some(firing) => alert.starts_at = firing.key.starts_at,
            None if status == Status::Resolved => return,
            None => {}
        }
        let group_key = own_alert.about.clone();
        let webhook = Webhook { group_key, status, alerts: vec![alert], ..Webhook::default() };
        let received = ReceivedWebhook {
            source: OWN_SOURCE,
            delivery: &DeliveryId::default(),
            webhook: &webhook,
            is_inferred: false,
        };
        self.receive_alerts(context, &received, &webhook.alerts.iter().collect::<Vec<_>>());
    }

    /// Says until when a host is under maintenance, or with `None` that it no longer is.
    pub(super) fn announce_maintenance(&mut self, context: &mut Context<'_>, host: &str, until: Option<Timestamp>) {
        if self.knows_unknown {
            let time = day_and_time(until.unwrap_or(context.at), context.at, &context.policy.zone);
            let status = if until.is_some() { Status::Firing } else { Status::Resolved };
            self.receive_own_alert(context, &maintenance(host, &time), status);
        }
    }

    /// Reports the senders that have been silent for too long.
    pub(super) fn report_silent_senders(&mut self, context: &mut Context<'_>) {
        let (mut silent, started_at) = (Vec::new(), self.started_at);
        for (name, sender) in self.senders.iter().filter(|(_, sender)| !sender.silent) {
            if let Some(since) = sender.silent_since(name, context.at, context.policy, started_at) {
                silent.push((name.clone(), since));
            }
        }
        for (name, since) in silent {
            self.report_silent_sender(context, &name, since);
        }
    }

    /// Reports a sender whose last webhook arrived at `since`.
    pub(super) fn report_silent_sender(&mut self, context: &mut Context<'_>, name: &str, since: Timestamp) {
        let new = || SenderState { last_webhook_at: since, ..SenderState::default() };
        self.senders.entry(name.to_owned()).or_insert_with(new).silent = true;
        let reason = format!("the last webhook of {name} arrived {} ago", duration(context.at.since(since)));
        context.log.record(DecisionKind::SenderSilent, reason);
        self.receive_own_alert(context, &sender_silent(name, since, context.at), Status::Firing);
        self.doubt_silent_sender(context, name, since);
    }

    /// Ends the alert about a silent sender if its webhooks, and its Watchdog alert if one is expected, arrive again.
    pub(super) fn end_silence(&mut self, context: &mut Context<'_>, name: &str) {
        let started_at = self.started_at;
        let Some(sender) = self.senders.get_mut(name) else { return };
        if sender.silent && sender.silent_since(name, context.at, context.policy, started_at).is_none() {
            sender.silent = false;
            context.log.record(DecisionKind::SenderBack, format!("webhooks of {name} arrive again"));
            self.receive_own_alert(context, &sender_silent(name, context.at, context.at), Status::Resolved);
            self.trust_sender(context, name);
        }
    }

    /// After a Watchdog alert: reports that only those of other projects have arrived for a while, or that this is over.
    pub(super) fn check_rules(&mut self, context: &mut Context<'_>, name: &str, watchdogs: &[&Alert]) {
        // That of earlier releases has no evidence.
        let is_ours =
            |alert: &&Alert| alert.annotations.get("runbook_url").is_some_and(|url| url.contains("/runbooks/Watchdog"));
        let are_loaded = watchdogs.iter().any(is_ours) || self.heartbeats(context, name).show_rules();
        let Some(sender) = self.senders.get_mut(name) else { return };
        let mut alert = rules_missing(name);
        if !are_loaded && context.policy.expect_rules.iter().any(|expected| expected == name) {
            if context.at.since(*sender.without_rules_since.get_or_insert(context.at)) >= LONG_ENOUGH {
                self.receive_own_alert(context, &alert, Status::Firing);
            }
        } else if sender.without_rules_since.take().is_some() {
            if !are_loaded {
                alert.resolved = format!("{name}: Gjallarhorn's alert rules are no longer expected");
            }
            self.receive_own_alert(context, &alert, Status::Resolved);
        }
    }

    /// A webhook about a new group was refused, because the table of groups is full.
    pub(crate) fn report_full_table(&mut self, context: &mut Context<'_>) {
        self.table_full = true;
        let reason = format!("a new group was refused, because {} are open; the sender tries again", self.groups.len());
        context.log.record(DecisionKind::Dropped, reason);
        self.receive_own_alert(context, &table_full(context.policy.bounds.groups), Status::Firing);
    }

    /// Ends the alert about the full table if there is room again.
    pub(super) fn end_full_table(&mut self, context: &mut Context<'_>) {
        if self.table_full && self.has_room_for_group(context.policy) {
            self.table_full = false;
            context.log.record(DecisionKind::Closed, "there is room for new groups again");
            self.receive_own_alert(context, &table_full(context.policy.bounds.groups), Status::Resolved);
        }
    }

    /// A body was received that is not a webhook.
    pub(crate) fn unreadable(&mut self, context: &mut Context<'_>, source: &str, id: &DeliveryId, reason: &str) {
        context.log.record(DecisionKind::Unreadable, format!("delivery {id} from {source}: {reason}"));
        self.receive_own_alert(context, &webhooks_unreadable(source, reason), Status::Firing);
    }

    /// Ends the alert about unreadable webhooks of a sender.
    pub(super) fn end_unreadable(&mut self, context: &mut Context<'_>, source: &str) {
        self.receive_own_alert(context, &webhooks_unreadable(source, ""), Status::Resolved);
    }

    /// Reports that a target was stopped.
    pub(super) fn report_stopped_target(&mut self, context: &mut Context<'_>, target: &TargetName, reason: &str) {
        context.log.record(DecisionKind::TargetStopped, reason).target(target).alerts([]);
        self.receive_own_alert(context, &target_stopped(target, reason), Status::Firing);
    }

    /// A stopped target was given a new configuration, or a person wants it to be tried again.
    pub(crate) fn resume(&mut self, context: &mut Context<'_>, target: &TargetName) {
        if let Some(target_state) = self.target_states.get_mut(target) {
            target_state.not_before = context.at;
        }
        self.end_stopped_target(context, target, "it is tried again on request");
    }

    /// Ends the alert about a stopped target. Does nothing if the target was not stopped.
    pub(super) fn end_stopped_target(&mut self, context: &mut Context<'_>, target: &TargetName, reason: &str) {
        let stop_reason = self.target_states.get_mut(target).and_then(|target_state| target_state.stop_reason.take());
        if stop_reason.is_some() {
            context.log.record(DecisionKind::TargetResumed, reason).target(target).alerts([]);
            self.receive_own_alert(context, &target_stopped(target, ""), Status::Resolved);
        }
    }
}

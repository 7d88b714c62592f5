//! Alerts about the router's own state: unreadable webhooks, stopped targets, a full table of
//! groups, its configuration and its disk, and those of `sender_down` and `partner`. They are
//! processed like the alerts of a webhook. No sender repeats them, so a timer repeats the critical
//! ones.

use std::time::Duration;

use gjallarhorn_text::shell;

use super::{Context, ReceivedWebhook};
use crate::decision::DecisionKind;
use crate::ending::Ending;
use crate::fault::{Fault, Part};
use crate::labels::packed::to_labels;
use crate::names::WHOLE_HOUSE;
use crate::names::{DeliveryId, GroupId, TargetName, hash};
use crate::plan::due_since;
use crate::policy::{Policy, RouteMatch, Severity};
use crate::state::{Group, OWN_SENDER, State, TrackedAlert};
use crate::text::day_and_time;
use crate::time::Timestamp;
use crate::webhook::{Alert, Labels, Status, Webhook};

/// The beginning of the label `about` of an alert about a target.
const TARGET: &str = "target/";
/// The longest time until a critical own alert is repeated, and its texts with it.
const REPEAT: Duration = Duration::from_secs(3600);
/// How long a target may take nothing. Greylisting and a short loss of the internet end sooner.
const FAILING: Duration = Duration::from_secs(1800);
/// How many attempts must have failed. A message may also be old because the router was off.
pub(super) const ATTEMPTS: u32 = 3;

/// An own alert is sent to every target but the one that it is about.
pub(super) fn route(labels: &Labels, policy: &Policy) -> RouteMatch {
    let about = labels
        .get("about")
        .and_then(|about| about.strip_prefix(TARGET));
    let targets = policy
        .targets
        .keys()
        .filter(|target| Some(target.0.as_str()) != about);
    RouteMatch {
        targets: targets.cloned().collect(),
        fallback: None,
        reminder: None,
        quiet_hours: None,
    }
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
    fn alert(&self, status: Status, context: &Context<'_>) -> Alert {
        let at = context.at;
        let action = context.commands.replace(&self.action);
        let texts = [
            ("summary", &*self.summary),
            ("action", &action),
            ("over", &self.resolved),
        ];
        let texts = texts
            .into_iter()
            .chain(self.description.map(|text| ("description", text)));
        let texts = texts.chain(self.host.map(|host| ("nodes", host)));
        let labels = [
            ("alertname", self.name),
            ("severity", self.severity.as_str()),
            ("about", &self.about),
        ];
        Alert {
            status,
            fingerprint: hash([self.name, &self.about]),
            labels: to_labels(labels),
            annotations: to_labels(texts),
            starts_at: at,
            ends_at: match status {
                Status::Firing => None,
                Status::Resolved => Some(at),
            },
            ..Alert::default()
        }
    }
}

fn webhooks_unreadable<'a>(sender: &str, reason: &'a str) -> OwnAlert<'a> {
    OwnAlert {
        name: "AlertsUnreadable",
        severity: Severity::Warning,
        about: format!("unreadable/{sender}"),
        summary: format!("{sender} sends alerts that cannot be read. Look at the sender: {reason}"),
        action: "Compare the sender's webhook settings with docs; the bytes are kept in quarantine"
            .to_owned(),
        resolved: format!("alerts from {sender} can be read again"),
        description: Some(reason),
        host: None,
    }
}

fn table_full() -> OwnAlert<'static> {
    OwnAlert {
        name: "RouterFull",
        severity: Severity::Critical,
        about: "full".to_owned(),
        summary: "alert router is full: too many alerts fire, new ones wait in Alertmanager"
            .to_owned(),
        action: "In Alertmanager, silence what repeats, or group by fewer labels (`group_by`)"
            .to_owned(),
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
        summary: format!("target {target} takes no messages: {reason}. Its alerts wait"),
        action: "`sudo gjallarhorn-router send-test` shows the cause, such as a password or a full mailbox. \
                 Correct it and run the test again. The router then sends the alerts that wait"
            .to_owned(),
        resolved: format!("target {target} takes messages again"),
        description: Some(reason),
        host: None,
    }
}

fn maintenance(host: &str, until: &str) -> OwnAlert<'static> {
    OwnAlert {
        name: "Maintenance",
        severity: Severity::Info,
        about: format!("maintenance/{host}"),
        summary: match host {
            WHOLE_HOUSE => format!(
                "{host}: maintenance until {until}, the alerts of the whole house are held back"
            ),
            _ => format!("{host}: maintenance until {until}, its alerts are held back"),
        },
        action: format!(
            "If nobody works on it, end this with `sudo gjallarhorn-router maintenance {} 0s`",
            shell::argument(host)
        ),
        resolved: format!("{host}: maintenance ended"),
        description: None,
        host: None,
    }
}

impl State {
    /// Processes an own alert as if it had arrived in a webhook. The end of one that does not fire
    /// is ignored.
    pub(super) fn receive_own_alert(
        &mut self,
        context: &mut Context<'_>,
        own_alert: &OwnAlert<'_>,
        status: Status,
    ) {
        self.receive_own_alert_since(context, own_alert, status, context.at);
    }

    /// The same for a fault that began at `began_at`, unless its alert fires already.
    pub(super) fn receive_own_alert_since(
        &mut self,
        context: &mut Context<'_>,
        own_alert: &OwnAlert<'_>,
        status: Status,
        began_at: Timestamp,
    ) {
        let mut alert = own_alert.alert(status, context);
        alert.starts_at = began_at;
        match self
            .own_group(&own_alert.about)
            .and_then(|(_, group)| group.firing().next())
        {
            Some(firing) => {
                alert.starts_at = firing.key.starts_at;
                // An end does not know the reason any more, and may be the only message.
                if status == Status::Resolved && own_alert.description.is_some() {
                    let summary = firing.annotations.get("summary").unwrap_or_default();
                    let texts = &mut alert.annotations;
                    texts.insert("summary".to_owned(), summary.to_owned());
                }
            }
            None if status == Status::Resolved => return,
            None => {}
        }
        let group_key = own_alert.about.clone();
        let webhook = Webhook {
            group_key,
            status,
            alerts: vec![alert],
            ..Webhook::default()
        };
        let received = ReceivedWebhook {
            sender: OWN_SENDER,
            delivery: &DeliveryId::default(),
            webhook: &webhook,
            is_part: false,
        };
        let alerts = Vec::from_iter(&webhook.alerts);
        let id = self.find_group(context, &received, &alerts);
        self.merge_unless_outdated(context, &received, &alerts, &id);
    }

    /// The group of the own alerts with this label `about`.
    pub(super) fn own_group(&self, about: &str) -> Option<(&GroupId, &Group)> {
        self.group_or_alias(&GroupId(hash([OWN_SENDER, "", about])))
    }

    /// The groups of critical own alerts, each with the time at which it is repeated.
    pub(super) fn own_repeats<'a>(
        &'a self,
        policy: &'a Policy,
    ) -> impl Iterator<Item = (&'a GroupId, Timestamp)> {
        self.own_groups()
            .filter(|(_, group)| group.episode.open && group.severity() == Severity::Critical)
            .map(|(id, group)| {
                let reminder = group
                    .next_reminder_at(policy)
                    .filter(|due| *due > group.origin.last_webhook_at);
                let latest = group.origin.last_webhook_at.after(REPEAT);
                (id, reminder.map_or(latest, |due| due.min(latest)))
            })
    }

    /// Repeats the own alerts for which it is time, as Alertmanager repeats others.
    pub(super) fn repeat_own_alerts(&mut self, context: &mut Context<'_>) {
        let due = self
            .own_repeats(context.policy)
            .filter(|(_, due)| *due <= context.at);
        for id in due.map(|(id, _)| id.clone()).collect::<Vec<GroupId>>() {
            self.update_group(context.policy, &id, |group| {
                group.origin.last_webhook_at = context.at;
                group.remind_if_due(context, &id, "it still fires");
            });
            if let Some(sender) = self
                .groups
                .get(&id)
                .and_then(Group::silent_sender)
                .map(str::to_owned)
            {
                self.describe_sender_down(context, &sender);
            }
        }
    }

    /// The alerts that fire about a part of the router, with their groups. The name of the machine
    /// may have changed since they began.
    pub(crate) fn faults_of(&self, part: Part) -> Vec<(&GroupId, &TrackedAlert)> {
        let mut found = Vec::new();
        for (id, group) in self.own_groups() {
            let named = group
                .firing()
                .filter(|alert| alert.labels.get("alertname") == Some(part.alertname()));
            found.extend(named.map(|alert| (id, alert)));
        }
        found
    }

    /// Raises the alert about a part of the router, or with `None` ends it.
    pub(super) fn report_fault(
        &mut self,
        context: &mut Context<'_>,
        part: Part,
        fault: Option<&Fault>,
    ) {
        let Some(fault) = fault else {
            let why = "the router sees that it works";
            return self.end_fault(context, part, Ending::Recovered, why);
        };
        let about = match part {
            // Two routers share one application in Discord.
            Part::Commands => part.alertname().to_owned(),
            // The partner may have the same fault, which is another one.
            Part::Configuration | Part::Disk => format!("{}/{}", part.alertname(), fault.host),
        };
        let alert = OwnAlert {
            name: part.alertname(),
            severity: part.severity(),
            about,
            summary: fault.summary.clone(),
            action: fault.action.clone(),
            resolved: fault.over.clone(),
            description: Some(&fault.description),
            host: Some(&fault.host),
        };
        self.receive_own_alert(context, &alert, Status::Firing);
    }

    /// Ends the alert about a part of the router. `why` is for the ledger.
    pub(super) fn end_fault(
        &mut self,
        context: &mut Context<'_>,
        part: Part,
        ending: Ending,
        why: &'static str,
    ) {
        let open = self.faults_of(part).into_iter();
        let ids: Vec<GroupId> = open.map(|(id, _)| id.clone()).collect();
        self.end_all(context, &ids, ending, why);
    }

    /// Says until when a host is under maintenance, or with `None` that it no longer is.
    pub(super) fn announce_maintenance(
        &mut self,
        context: &mut Context<'_>,
        host: &str,
        until: Option<Timestamp>,
    ) {
        if self.behaviour.knows_unknown() {
            let time = day_and_time(
                until.unwrap_or(context.at),
                context.at,
                &context.policy.zone,
            );
            let status = if until.is_some() {
                Status::Firing
            } else {
                Status::Resolved
            };
            self.receive_own_alert(context, &maintenance(host, &time), status);
        }
    }

    /// The group of the notice of a maintenance that stands.
    pub(crate) fn maintenance_notice(&self, host: &str) -> Option<&GroupId> {
        let (id, group) = self.own_group(&maintenance(host, "").about)?;
        group.firing().next().map(|_| id)
    }

    /// New alerts were refused, because there is no room for them.
    pub(crate) fn report_full_table(&mut self, context: &mut Context<'_>) {
        self.table_full = true;
        let reason = format!(
            "new alerts were refused, because {} groups fill the router; the sender tries again",
            self.groups.len()
        );
        context.log.record(DecisionKind::Dropped, reason);
        self.receive_own_alert(context, &table_full(), Status::Firing);
    }

    /// Ends the alert about the full table if there is room again.
    pub(super) fn end_full_table(&mut self, context: &mut Context<'_>) {
        if self.table_full && self.has_room_again(context.policy) {
            self.table_full = false;
            context
                .log
                .record(DecisionKind::Closed, "there is room for new groups again");
            self.receive_own_alert(context, &table_full(), Status::Resolved);
        }
    }

    /// A body was received that is not a webhook.
    pub(crate) fn unreadable(
        &mut self,
        context: &mut Context<'_>,
        sender: &str,
        id: &DeliveryId,
        reason: &str,
    ) {
        context.log.record(
            DecisionKind::Unreadable,
            format!("delivery {id} from {sender}: {reason}"),
        );
        self.receive_own_alert(
            context,
            &webhooks_unreadable(sender, reason),
            Status::Firing,
        );
    }

    /// Ends the alert about unreadable webhooks of a sender.
    pub(super) fn end_unreadable(&mut self, context: &mut Context<'_>, sender: &str) {
        self.receive_own_alert(context, &webhooks_unreadable(sender, ""), Status::Resolved);
    }

    /// Reports that a target was stopped.
    pub(super) fn report_stopped_target(
        &mut self,
        context: &mut Context<'_>,
        target: &TargetName,
        reason: &str,
    ) {
        context
            .log
            .record(DecisionKind::TargetStopped, reason)
            .target(target);
        self.receive_own_alert(context, &target_stopped(target, reason), Status::Firing);
    }

    /// After a failed attempt, reports a target that has taken nothing for too long.
    pub(super) fn report_failing_target(
        &mut self,
        context: &mut Context<'_>,
        target: &TargetName,
        reason: &str,
    ) {
        let policy = context.policy;
        // A partner may deliver first, and the alert would never end. A rule tells in its place.
        if policy.partner.is_some()
            || !self.behaviour.knows_unknown()
            || self.target_alert(target).is_some()
        {
            return;
        }
        let waiting = |name| due_since(self, policy, name, context.at);
        let is_old = |at: Timestamp| context.at.since(at) >= FAILING;
        let takes_nothing = self.target_states.get(target).is_some_and(|state| {
            state.consecutive_failures >= ATTEMPTS
                && state.last_delivery_at.is_none_or(is_old)
                && waiting(target).into_iter().any(is_old)
        });
        // While all targets fail, the internet is away. The late messages will say so.
        let mut all = self.target_states.iter();
        if takes_nothing
            && all.any(|(name, state)| {
                policy.is_audible(name)
                    && (state.consecutive_failures == 0 || waiting(name).is_empty())
            })
        {
            self.report_stopped_target(context, target, reason);
        }
    }

    /// The open group that reports this target.
    fn target_alert(&self, target: &TargetName) -> Option<GroupId> {
        let (id, group) = self.own_group(&format!("{TARGET}{target}"))?;
        group.episode.open.then(|| id.clone())
    }

    /// After a start or a reload, ends the alerts about targets that no attempt could end. That is
    /// no recovery.
    pub(super) fn forget_stopped_targets(
        &mut self,
        context: &mut Context<'_>,
        configured: &[TargetName],
    ) {
        for name in Vec::from_iter(self.target_states.keys().cloned()) {
            let is_idle = due_since(self, context.policy, &name, context.at).is_empty();
            let Some(state) = self.target_states.get_mut(&name) else {
                continue;
            };
            let (ending, why) = if !configured.contains(&name) {
                let why = "the target is no longer in the configuration";
                (Ending::Removed, why)
            } else if is_idle && state.stop_reason.is_none() {
                (Ending::NoLongerReported, "no message waits for the target")
            } else {
                continue;
            };
            state.stop_reason = None;
            state.failure_reason = None;
            state.consecutive_failures = 0;
            let ids = Vec::from_iter(self.target_alert(&name));
            self.end_all(context, &ids, ending, why);
        }
    }

    /// A stopped target has answered a request that is no notification.
    pub(crate) fn resume(&mut self, context: &mut Context<'_>, target: &TargetName) {
        if let Some(target_state) = self.target_states.get_mut(target) {
            target_state.not_before = context.at;
            target_state.recovered_at = Some(context.at);
            target_state.consecutive_failures = 0;
            self.rebuild_index(context.policy);
        }
        self.end_stopped_target(context, target, "it answers again");
    }

    /// Ends the alert about a target that was stopped or has taken nothing, if there is one.
    pub(super) fn end_stopped_target(
        &mut self,
        context: &mut Context<'_>,
        target: &TargetName,
        reason: &str,
    ) {
        let stop_reason = self
            .target_states
            .get_mut(target)
            .and_then(|target_state| target_state.stop_reason.take());
        if stop_reason.is_some() || self.target_alert(target).is_some() {
            context
                .log
                .record(DecisionKind::TargetResumed, reason)
                .target(target);
            self.receive_own_alert(context, &target_stopped(target, ""), Status::Resolved);
        }
    }
}

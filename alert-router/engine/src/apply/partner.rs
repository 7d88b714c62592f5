//! Applies what is seen of the partner, and what was learned from it.

use super::Context;
use super::own_alerts::OwnAlert;
use crate::decision::DecisionKind;
use crate::ending::Ending;
use crate::names::GroupId;
use crate::partner_news::{
    Acknowledgement, End, GroupAt, MaintenanceOrder, PartnerNews, Told, What, next_version,
};
use crate::policy::{PARTNER_DOWN, PartnerRole, Policy, Severity};
use crate::state::target::Failures;
use crate::state::{Group, State, watched};
use crate::time::Timestamp;
use crate::webhook::Status;

fn about(partner: &str) -> String {
    format!("partner/{partner}")
}

fn partner_down<'a>(name: &'a str, reason: &'a str, policy: &Policy) -> OwnAlert<'a> {
    let consequence = match policy.partner.as_ref().map(|partner| partner.role) {
        Some(PartnerRole::Standby) => "the standby has taken over",
        Some(PartnerRole::Primary) => "there is no standby now",
        Some(PartnerRole::Witness) | None => "no alert can reach you",
    };
    OwnAlert {
        name: PARTNER_DOWN,
        severity: Severity::Critical,
        about: about(name),
        summary: format!("{name}: alert router does not answer, {consequence}. Check the machine"),
        action: format!(
            "Check the power and the network of {name}. If it runs: `systemctl status gjallarhorn-router`"
        ),
        resolved: format!("{name}: alert router answers again, alert cleared"),
        description: Some(reason),
        host: Some(name),
    }
}

impl State {
    /// When the alert about the partner has last ended.
    pub(super) fn partner_back_at(&self, policy: &Policy) -> Option<Timestamp> {
        let (_, group) = self.own_group(&about(&policy.partner.as_ref()?.name))?;
        group.episode.closed_at
    }

    /// The partner answers.
    pub(super) fn partner_seen(&mut self, context: &mut Context<'_>, name: &str) {
        self.partner.seen = Some(name.to_owned());
        context.log.record(
            DecisionKind::SenderBack,
            format!("the partner {name} answers"),
        );
        self.receive_own_alert(
            context,
            &partner_down(name, "", context.policy),
            Status::Resolved,
        );
    }

    /// The partner has not answered for too long.
    pub(super) fn partner_down(&mut self, context: &mut Context<'_>, name: &str, reason: &str) {
        context.log.record(
            DecisionKind::SenderSilent,
            format!("the partner {name} does not answer: {reason}"),
        );
        self.receive_own_alert(
            context,
            &partner_down(name, reason, context.policy),
            Status::Firing,
        );
    }

    /// Ends the alert about a partner that is no longer in the configuration. That is no recovery.
    pub(super) fn forget_other_partners(&mut self, context: &mut Context<'_>) {
        let name = context
            .policy
            .partner
            .as_ref()
            .map(|partner| partner.name.as_str());
        let is_other = |group: &Group| {
            group
                .firing()
                .any(|alert| alert.annotations.get("nodes") != name)
        };
        let others: Vec<GroupId> = self
            .alerts_about_partner()
            .filter(|(_, group)| is_other(group))
            .map(|(id, _)| id.clone())
            .collect();
        self.end_all(
            context,
            &others,
            Ending::Removed,
            "it is no longer the partner",
        );
    }

    /// Keeps what a person has said about a host, for the partner.
    pub(super) fn order_maintenance(
        &mut self,
        context: &mut Context<'_>,
        host: &str,
        until: Timestamp,
        is_unknown: bool,
    ) {
        let versions = self.partner.orders.values().map(|order| order.version);
        let order = MaintenanceOrder {
            version: next_version(versions.max().unwrap_or(0), context.at),
            until,
            is_unknown,
        };
        if context.policy.is_pair() {
            self.partner.record(host, order);
        }
        self.maintain(context, host, order);
    }

    /// Applies what was learned. A group that has changed since it was compared is compared again.
    pub(super) fn learn(&mut self, context: &mut Context<'_>, news: &PartnerNews) {
        let told = self.unchanged(&news.told);
        let ended = self.unchanged(&news.ended);
        let acknowledged = self.unchanged(&news.acknowledged);
        for (at, told) in told {
            self.update_group(context.policy, &at.id, |group| {
                group.record_told(context, at, told)
            });
        }
        for (at, acknowledgement) in acknowledged {
            self.learn_acknowledgement(context, &at.id, *acknowledgement);
        }
        for (at, end) in ended {
            self.learn_end(context, &at.id, *end);
        }
        for (host, order) in &news.maintenance {
            if self.partner.is_news(host, *order) {
                self.partner.record(host, *order);
                self.maintain(context, host, *order);
            }
        }
        for (id, message) in &news.watched {
            self.update_group(context.policy, id, |group| {
                watched::insert(&mut group.watched, message)
            });
        }
    }

    /// The news about groups that are still as they were when they were compared.
    fn unchanged<'a, T>(&self, news: &'a [(GroupAt, T)]) -> Vec<&'a (GroupAt, T)> {
        let is_same = |at: &GroupAt| {
            self.groups.get(&at.id).is_some_and(|group| {
                (group.episode.number, group.revisions.latest) == (at.episode, at.revision)
            })
        };
        news.iter().filter(|(at, _)| is_same(at)).collect()
    }

    fn learn_acknowledgement(
        &mut self,
        context: &mut Context<'_>,
        id: &GroupId,
        theirs: Acknowledgement,
    ) {
        let mut has_changed = false;
        self.update_group(context.policy, id, |group| {
            has_changed = group.acknowledged_at().is_some() != theirs.since.is_some();
            let newest = group.firing().map(|alert| alert.changed_at).max();
            let since = theirs.since.map(|since| since.max(newest.unwrap_or(since)));
            group.muting.acknowledgement = Acknowledgement { since, ..theirs };
        });
        if has_changed {
            self.record_acknowledgement(context, id, theirs.since);
        }
    }

    fn learn_end(&mut self, context: &mut Context<'_>, id: &GroupId, end: End) {
        let at = context.at;
        self.judge(context, std::slice::from_ref(id), |alert, transitions| {
            // Without data, only a person can have closed it.
            alert.certainty_mut().by_person = end.ending == Ending::Removed && alert.is_unknown();
            transitions.end(
                alert,
                (end.ending, end.at),
                "the partner has seen its end",
                at,
            );
        });
    }
}

impl Group {
    /// Records the partner's notification as if this router had sent it.
    fn record_told(&mut self, context: &mut Context<'_>, at: &GroupAt, told: &Told) {
        let Told {
            target,
            what,
            sent_at,
            message,
            thread_root,
            left_out,
        } = told;
        let sent_revision = self
            .delivery_state(target)
            .map_or(0, |delivery| delivery.sent_revision);
        let alerts = self.unsent_alerts(sent_revision);
        let has_rung = matches!(what, What::Announcement { .. });
        let reason = format!("the partner has sent it: {}", what.description());
        context
            .log
            .record(DecisionKind::Delivered, reason)
            .group(&at.id)
            .target(target)
            .episode_news(has_rung.then(|| self.ring(&at.id, self.episode.number, left_out)))
            .alerts(alerts);
        let can_edit = context
            .policy
            .targets
            .get(target)
            .is_some_and(|target| target.can.edit);
        let open = self.episode.open;
        let peak_severity = self.episode.peak_severity;
        let unknown = self.unknown_since().is_some();
        let withheld = self.new_among(left_out, target);
        let delivery = self.delivery_state_mut(target);
        delivery.failures = Failures::default();
        delivery.given_up = false;
        delivery.thread_root = delivery.thread_root.take().or_else(|| thread_root.clone());
        delivery.main_message = delivery.main_message.take().or_else(|| message.clone());
        match *what {
            What::Announcement {
                severity,
                is_outdated,
            } => {
                if sent_revision == 0 || !can_edit || severity == Severity::Info {
                    delivery.sent_revision = at.revision;
                }
                delivery.announce(at.revision, withheld);
                delivery.end_sent = false;
                delivery.sent_severity = delivery.sent_severity.max(Some(severity));
                delivery.sent_at = delivery.sent_at.max(*sent_at);
                self.revisions.heard = self.revisions.heard.max(at.revision);
                if is_outdated && can_edit && sent_revision == 0 {
                    self.revisions.record_state_change(context.at);
                }
            }
            What::Message => {}
            What::Content => {
                delivery.sent_revision = at.revision;
                delivery.shows_unknown = unknown;
            }
            What::Data { unknown } => {
                delivery.shows_unknown = unknown;
                delivery.data_sent_at = Some(context.at);
            }
            What::End => {
                delivery.sent_revision = at.revision;
                delivery.announce(at.revision, withheld);
                delivery.sent_severity = delivery.sent_severity.max(Some(peak_severity));
                delivery.sent_at = delivery.sent_at.max(*sent_at);
                delivery.end_sent = !open;
            }
        }
    }
}

impl What {
    const fn description(self) -> &'static str {
        match self {
            Self::Announcement { .. } => "a new message",
            Self::Message => "the main message",
            Self::Content => "the edit",
            Self::Data { .. } => "that data is missing or back",
            Self::End => "the end",
        }
    }
}

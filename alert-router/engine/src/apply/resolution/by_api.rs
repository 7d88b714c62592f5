//! Alerts that the API of their sender no longer lists, or lists again.

use std::collections::BTreeSet;

use crate::apply::{Context, ReceivedWebhook};
use crate::names::AlertKey;
use crate::state::watchdog::Watchdog;
use crate::state::{Group, State, TrackedAlert};
use crate::webhook::evidence::Report;
use crate::webhook::{Alert, Status, Webhook};

impl State {
    /// These alerts are lost. If no evidence, Watchdog alert or scrape target can say more, they
    /// have ended, and the webhooks are processed that the sender should have sent.
    pub(crate) fn end_gone(&mut self, context: &mut Context<'_>, sender: &str, gone: &[AlertKey]) {
        let gone: BTreeSet<&AlertKey> = gone.iter().collect();
        let at = context.at;
        let watchdogs = self.watchdogs(context, sender);
        let knows_unknown = self.knows_unknown;
        let asks_prometheus = self.asks_prometheus;
        let can_be_checked = |alert: &TrackedAlert| {
            alert.evidence_id().is_some()
                || watchdogs.watch(alert)
                || (asks_prometheus && alert.depends_on_scrape())
        };
        let is_lost = |alert: &TrackedAlert| {
            knows_unknown && gone.contains(&alert.key) && can_be_checked(alert)
        };
        let ids = self.groups_with(sender, is_lost);
        self.judge(context, &ids, |alert, transitions| {
            if is_lost(alert) {
                transitions.lose(alert, at, watchdogs.watch(alert), at);
            }
        });
        let is_gone = |alert: &TrackedAlert| gone.contains(&alert.key) && !is_lost(alert);
        let is_affected =
            |group: &Group| group.open && group.sender == sender && group.firing().any(is_gone);
        let affected = self.groups.iter().filter(|(_, group)| is_affected(group));
        let affected: Vec<_> = affected
            .map(|(id, group)| {
                (
                    id.clone(),
                    group.delivery.clone(),
                    group.webhook_with_end(is_gone),
                )
            })
            .collect();
        for (id, delivery, webhook) in affected {
            let received = ReceivedWebhook {
                sender,
                delivery: &delivery,
                webhook: &webhook,
                is_inferred: true,
            };
            self.update_alerts(
                context,
                &received,
                &webhook.alerts.iter().collect::<Vec<_>>(),
                &[],
                &id,
            );
        }
    }

    /// These alerts are not lost.
    pub(crate) fn record_listed(
        &mut self,
        context: &mut Context<'_>,
        sender: &str,
        listed: &[AlertKey],
    ) {
        let listed: BTreeSet<&AlertKey> = listed.iter().collect();
        let is_found = |alert: &TrackedAlert| listed.contains(&alert.key);
        let ids = self.groups_with(sender, is_found);
        self.judge(context, &ids, |alert, transitions| {
            alert.was_listed |= is_found(alert);
            if is_found(alert) && alert.is_lost() {
                transitions.clear(alert);
            }
        });
    }

    /// Applies the evidence of a Watchdog alert that no webhook has brought.
    pub(crate) fn read_listed_watchdog(
        &mut self,
        context: &mut Context<'_>,
        sender: &str,
        watchdog: &Alert,
    ) {
        if let Some(report) = Report::of(watchdog) {
            self.apply_report(
                context,
                sender,
                &Watchdog::new(watchdog, Some(&report), context.at),
                Some(&report),
            );
        }
    }
}

impl Group {
    /// The webhook that reports the group as it is, but with the end of some alerts.
    fn webhook_with_end(&self, has_ended: impl Fn(&TrackedAlert) -> bool) -> Webhook {
        let alert = |alert: &TrackedAlert| Alert {
            status: if has_ended(alert) {
                Status::Resolved
            } else {
                Status::Firing
            },
            labels: alert.labels.to_labels(),
            annotations: alert.annotations.to_labels(),
            starts_at: alert.key.starts_at,
            fingerprint: alert.key.fingerprint.clone(),
            ..Alert::default()
        };
        Webhook {
            receiver: self.receiver.clone(),
            truncated_alerts: self.truncated_alerts,
            group_labels: self.labels.clone(),
            external_url: self.external_url.clone(),
            alerts: self.firing().map(alert).collect(),
            ..Webhook::default()
        }
    }
}

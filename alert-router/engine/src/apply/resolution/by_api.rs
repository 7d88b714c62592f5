//! Alerts that the API of their sender no longer lists, or lists again.

use std::collections::BTreeSet;

use crate::apply::Context;
use crate::names::AlertKey;
use crate::state::watchdog::Watchdog;
use crate::state::{State, TrackedAlert};
use crate::webhook::Alert;
use crate::webhook::evidence::Report;

impl State {
    /// These alerts are lost.
    pub(crate) fn end_gone(&mut self, context: &mut Context<'_>, sender: &str, gone: &[AlertKey]) {
        let gone: BTreeSet<&AlertKey> = gone.iter().collect();
        let at = context.at;
        let watchdogs = self.watchdogs(context, sender);
        let is_lost = |alert: &TrackedAlert| gone.contains(&alert.key);
        let ids = self.groups_with(sender, is_lost);
        self.judge(context, &ids, |alert, transitions| {
            if is_lost(alert) {
                transitions.lose(alert, at, watchdogs.watch(alert), at);
            }
        });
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

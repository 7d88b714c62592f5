//! Changes the state: applies a webhook, the outcome of an attempt, the passing of time, or a new
//! configuration.
//!
//! [`apply`] hands each kind of event to its file. The other files help them: `group_update`
//! applies a webhook to its group, `merge` merges one of its alerts, `successor` finds the alert
//! that a new one replaces, `changes` collects what a webhook changed, `inhibit` decides which
//! alerts another one explains, `own_alerts` makes the router's own alerts, `reminder` decides
//! about reminders, `returns` about alerts that are back without a message, and `table` keeps the
//! index of the groups. `moved` follows an alert whose exporter has a new pod. `waits` delays the
//! alerts about the router's own absence, and `hosts_away` the end of a message about several
//! hosts. `resolution` decides whether an alert has ended, and how that is known. `routes` finds
//! the targets, and `held` records what holds an alert afterwards. `configuration` follows a start
//! or a reload. `short_messages` gives each ring beside a main message its end.
//!
//! What a person does is in `acknowledge`, `reaction` and `maintenance`.

mod acknowledge;
mod both_ways;
mod changes;
mod clock;
mod configuration;
mod episode;
mod group_update;
mod held;
mod hosts_away;
mod inhibit;
mod maintenance;
mod merge;
mod moved;
mod outcome;
mod own_alerts;
mod partner;
mod reaction;
mod reminder;
mod resolution;
mod returns;
mod routes;
mod short_messages;
mod successor;
mod table;
mod waits;
mod webhook;

pub(crate) use webhook::WATCHDOG;

use crate::commands::Commands;
use crate::decision::{Decision, DecisionKind, DecisionLog};
use crate::ending::Ending;
use crate::event::Event;
use crate::names::DeliveryId;
use crate::policy::Policy;
use crate::state::State;
use crate::time::Timestamp;
use crate::webhook::Webhook;

/// What every function here needs besides the event itself.
pub(crate) struct Context<'a> {
    /// The time of the event.
    pub(crate) at: Timestamp,
    pub(crate) policy: &'a Policy,
    pub(crate) commands: &'a Commands,
    /// The decisions so far.
    pub(crate) log: &'a mut DecisionLog,
}

/// A received webhook.
pub(crate) struct ReceivedWebhook<'a> {
    /// The name of the sender.
    pub(crate) sender: &'a str,
    pub(crate) delivery: &'a DeliveryId,
    pub(crate) webhook: &'a Webhook,
    /// It was not sent about this group, so it says nothing about the group's other alerts.
    pub(crate) is_part: bool,
}

/// Applies an event; returns the decisions in the order in which they were made.
pub(crate) fn apply(
    state: &mut State,
    policy: &Policy,
    commands: &Commands,
    at: Timestamp,
    event: &Event,
) -> Vec<Decision> {
    let mut log = DecisionLog::default();
    let context = &mut Context {
        at,
        policy,
        commands,
        log: &mut log,
    };
    state.first_event_at.get_or_insert(at);
    state.last_event_at = at;
    match event {
        Event::Received {
            source,
            delivery,
            webhook,
        } => {
            state.apply_webhook(
                context,
                &ReceivedWebhook {
                    sender: source,
                    delivery,
                    webhook,
                    is_part: false,
                },
            );
        }
        Event::Unreadable {
            source,
            delivery,
            reason,
        } => state.unreadable(context, source, delivery, reason),
        Event::Started { notification } => state.started(context, notification),
        Event::Answered { attempt, outcome } => state.answered(context, attempt, outcome),
        Event::Interrupted { attempt } => state.interrupted(context, attempt),
        Event::Configured { targets, senders } => {
            state.started_at = at;
            state.configure(context, targets, senders);
        }
        Event::Reloaded { targets, senders } => state.configure(context, targets, senders),
        Event::TableFull => state.report_full_table(context),
        Event::ClockSet { by_ms } => state.clock_set(context, *by_ms),
        Event::Resumed { target } => state.resume(context, target),
        Event::Maintenance { host, until } => state.order_maintenance(context, host, *until, false),
        Event::UnknownMaintenance { host, until } => {
            state.order_maintenance(context, host, *until, true)
        }
        Event::Gone { source, alerts } => state.end_gone(context, source, alerts),
        Event::Listed { source, alerts } => state.record_listed(context, source, alerts),
        Event::Probed { source, found } => state.record_finding(context, source, *found),
        Event::Reported { source, watchdog } => {
            state.read_listed_watchdog(context, source, watchdog)
        }
        Event::Removed { group } => {
            state.remove_unknown(context, group);
            state.forget_sender(context, group, "a person has closed it");
        }
        Event::Acknowledged { group } => state.acknowledge(context, group, Some(at)),
        Event::Unacknowledged { group } => state.acknowledge(context, group, None),
        Event::Suppressed { group, suppression } => state.suppress(context, group, *suppression),
        Event::Silenced { group, alerts } => state.record_silences(context, group, alerts),
        Event::PartnerSeen { name } => state.partner_seen(context, name),
        Event::PartnerDown { name, reason } => state.partner_down(context, name, reason),
        Event::PartnerKnows { news } => state.learn(context, news),
        Event::AsksPrometheus { is_asked } => state.set_asks_prometheus(context, *is_asked),
        Event::Scraped { answers } => state.record_scrapes(context, answers),
        Event::ReadsReactions { targets } => state.set_reaction_targets(context, targets),
        Event::Reacted { change } => state.react(context, change),
        Event::WeeklyReportSent { target, day } => {
            state.weekly_reports.insert(target.clone(), day.clone());
        }
        Event::FirstMessage { is_owed } => state.owes_first_message = *is_owed,
        Event::TargetGone { target, reason } => state.stop_target(context, target, reason),
        Event::FaultSeen { part, fault } => state.report_fault(context, *part, fault.as_ref()),
        Event::PartRemoved { part } => {
            let why = "it is no longer in the configuration";
            state.end_fault(context, *part, Ending::Removed, why);
        }
        Event::Ordered { group, text } => {
            context.log.record(DecisionKind::Ordered, text).group(group);
        }
        Event::WasAway { absence } => episode::record_absence(context, absence),
        Event::Clock => state.tick(context),
    }
    state.record_holds(context);
    log.into_decisions()
}

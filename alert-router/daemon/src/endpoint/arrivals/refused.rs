//! Which refusals of webhooks are worth telling, and when they are over.

use super::{Refused, Report};
use crate::names::DEFAULT_SENDER;

/// Seconds for which refusals must last. A sender that works repeats its Watchdog sooner, and a new
/// token is read sooner.
const LASTING: u64 = 3 * 60;
/// Seconds without a refusal, after which a sender has gone away.
pub(crate) const CEASED: u64 = 3600;

/// Whether these are more than a stray request. While nothing has arrived at all, the second one is
/// enough.
#[must_use]
pub(crate) fn is_lasting(report: &Report, refused: &Refused) -> bool {
    let lasted = refused
        .first_age_seconds
        .saturating_sub(refused.age_seconds);
    lasted >= LASTING || (refused.count > 1 && report.webhook_age_seconds().is_none())
}

/// Why the alert about a sender is over. That nothing arrives at all is no reason.
#[must_use]
pub fn end(report: &Report, name: &str) -> Option<String> {
    let sender = report.sender(name).cloned().unwrap_or_default();
    if sender.webhook_age_seconds.is_some() && sender.refused.is_none() {
        return Some(format!("{name}: its token is accepted, alerts arrive"));
    }
    let quiet = sender
        .refused
        .map_or(report.running_seconds, |refused| refused.age_seconds);
    let is_replaced =
        quiet >= CEASED && report.webhook_age_seconds().is_some_and(|age| age < quiet);
    is_replaced.then(|| format!("{name}: no longer sends a wrong token, and other webhooks arrive"))
}

/// The senders that the pages name as refused, the usual one first.
#[must_use]
pub fn shown(report: &Report) -> Vec<(&str, Refused)> {
    let is_shown = |(name, refused): &(&str, Refused)| {
        report.webhook_age_seconds().is_none()
            || (is_lasting(report, refused) && end(report, name).is_none())
    };
    let mut shown: Vec<_> = report.refusals().filter(is_shown).collect();
    shown.sort_by_key(|(name, _)| *name != DEFAULT_SENDER);
    shown.truncate(3);
    shown
}

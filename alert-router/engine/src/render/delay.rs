//! Says in a first line that a notification is late, and why.

use gjallarhorn_text::is_digits;

use crate::notification::Notification;
use crate::policy::Policy;
use crate::text::{clean, cut, duration};
use crate::time::Timestamp;

/// The longest reason of a delay in the line.
const MAX_REASON: usize = 32;
/// A clock before 2020 was never set (a Raspberry Pi has no battery for it), so delays cannot be
/// computed from it.
pub(super) const CLOCK_SET: Timestamp = Timestamp::from_secs(1_577_836_800);

/// `14 min late (Discord 503): `, or nothing if the notification is in time.
pub(super) fn delay(policy: &Policy, notification: &Notification) -> String {
    let delay = notification.at.since(notification.since);
    if delay < policy.late_after || notification.since < CLOCK_SET {
        return String::new();
    }
    format!("{} late{}: ", duration(delay), delay_reason(notification))
}

/// ` (Discord 503)`, or nothing if no attempt failed.
pub(super) fn delay_reason(notification: &Notification) -> String {
    let reason = notification
        .held_up
        .as_ref()
        .map(|reason| cut(&without_status_codes(&clean(reason)), MAX_REASON));
    reason.map_or_else(String::new, |reason| format!(" ({reason})"))
}

/// A mail server's `5.2.2` would take the room of its words.
fn without_status_codes(reason: &str) -> String {
    let is_code = |word: &str| word.split('.').count() == 3 && word.split('.').all(is_digits);
    Vec::from_iter(reason.split(' ').filter(|word| !is_code(word))).join(" ")
}

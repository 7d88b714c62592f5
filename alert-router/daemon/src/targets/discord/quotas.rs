//! Two limits that Discord does not announce before they are exceeded.
//!
//! A channel takes 30 new messages a minute from webhooks and refuses the others for the rest of
//! the minute. Twenty of them are for everything, ten are kept for critical alerts and spaced so
//! that they last ([`MessageQuota`]). And an IP address with 10,000 answers of 401, 403 or 429
//! within 10 minutes is banned ([`CircuitBreaker`]).

use std::collections::VecDeque;
use std::time::Duration;

/// Added to every wait, because Discord rounds the times that it announces.
pub(crate) const MARGIN: Duration = Duration::from_millis(25);
const MINUTE: Duration = Duration::from_secs(60);
/// New messages that a channel accepts from webhooks per minute.
const MOST_MESSAGES: usize = 30;
/// How many of them may be about anything; the others are reserved for critical alerts.
const SHARED: usize = 20;
/// The time between two of the reserved ones, so that ten of them last for a minute.
const SPACING: Duration = Duration::from_secs(6);
/// From this many messages in a minute on, waiting notifications are combined into one message.
const MANY: usize = 10;

/// The new messages of the last minute.
#[derive(Debug, Default)]
pub(crate) struct MessageQuota {
    sent: VecDeque<Duration>,
}

impl MessageQuota {
    /// A new message is sent now.
    pub(super) fn sent(&mut self, now: Duration) {
        remember(&mut self.sent, now, MOST_MESSAGES);
    }

    /// The last message never reached Discord.
    pub(crate) fn take_back(&mut self) {
        self.sent.pop_back();
    }

    /// When the next new message may be sent.
    #[must_use]
    pub(crate) fn ready_at(&self, critical: bool) -> Duration {
        let full = self.room_after(MOST_MESSAGES);
        let shared = self.room_after(SHARED);
        let spaced = self
            .sent
            .back()
            .map_or(Duration::ZERO, |last| *last + SPACING);
        if critical {
            full.max(shared.min(spaced))
        } else {
            shared
        }
    }

    /// Whether few messages are left.
    #[must_use]
    pub(crate) fn is_low(&self, now: Duration) -> bool {
        self.sent
            .iter()
            .filter(|sent| now.saturating_sub(**sent) < MINUTE)
            .count()
            >= MANY
    }

    /// When fewer than `count` messages will have left within a minute.
    fn room_after(&self, count: usize) -> Duration {
        let oldest = self
            .sent
            .len()
            .checked_sub(count)
            .and_then(|place| self.sent.get(place));
        oldest.map_or(Duration::ZERO, |oldest| *oldest + MINUTE + MARGIN)
    }
}

/// The window in which Discord counts invalid requests.
const BAN_WINDOW: Duration = Duration::from_secs(600);
/// The most invalid requests of this process in one [`BAN_WINDOW`]: a twentieth of what leads to a
/// ban, because other programs may share the IP address.
const MOST_INVALID: usize = 500;

/// Stops all requests before Discord bans this IP address.
#[derive(Debug, Default)]
pub(crate) struct CircuitBreaker {
    times: VecDeque<Duration>,
}

impl CircuitBreaker {
    /// A response counted as an invalid request.
    pub(super) fn invalid(&mut self, now: Duration) {
        remember(&mut self.times, now, MOST_INVALID);
    }

    /// No request may be sent before this time; zero while the circuit is closed.
    #[must_use]
    pub(crate) fn closes_at(&self) -> Duration {
        match self.times.front() {
            Some(first) if self.times.len() >= MOST_INVALID => *first + BAN_WINDOW,
            _ => Duration::ZERO,
        }
    }
}

/// Adds a time, and keeps only the last `most`.
pub(super) fn remember(times: &mut VecDeque<Duration>, now: Duration, most: usize) {
    times.push_back(now);
    while times.len() > most {
        times.pop_front();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Warnings as fast as they may, for ten minutes, and a critical alert every seven seconds.
    #[test]
    fn a_critical_alert_waits_a_few_seconds_whatever_else_is_sent() {
        let (mut quota, mut sent) = (MessageQuota::default(), Vec::new());
        let (mut longest, mut waiting) = (Duration::ZERO, None);
        for second in 1..600 {
            let now = Duration::from_secs(second);
            waiting = waiting.or((second % 7 == 0).then_some(now));
            if let Some(since) = waiting.filter(|_| quota.ready_at(true) <= now) {
                quota.sent(now);
                sent.push(now);
                longest = longest.max(now - since);
                waiting = None;
            }
            while quota.ready_at(false) <= now {
                quota.sent(now);
                sent.push(now);
            }
        }
        let within = |from: &Duration| {
            sent.iter()
                .filter(|at| (*from..*from + MINUTE).contains(*at))
                .count()
        };
        assert!(
            sent.iter().map(within).max() <= Some(MOST_MESSAGES),
            "Discord would refuse one"
        );
        assert!(longest <= SPACING, "{longest:?}");
        assert!(
            sent.len() > 200,
            "and the others get through: {}",
            sent.len()
        );
    }

    #[test]
    fn what_never_arrived_uses_up_nothing() {
        let mut quota = MessageQuota::default();
        for second in 0..100 {
            quota.sent(Duration::from_secs(second));
            quota.take_back();
        }
        assert_eq!(
            (
                quota.ready_at(false),
                quota.is_low(Duration::from_secs(100))
            ),
            (Duration::ZERO, false)
        );
    }

    #[test]
    fn never_more_than_the_most_in_any_window() {
        let mut breaker = CircuitBreaker::default();
        let mut now = Duration::from_secs(1);
        let mut times = Vec::new();
        for _ in 0..3 * MOST_INVALID {
            now = now.max(breaker.closes_at()) + Duration::from_millis(1);
            breaker.invalid(now);
            times.push(now);
        }
        let worst = times
            .iter()
            .map(|start| {
                times
                    .iter()
                    .filter(|t| **t >= *start && **t < *start + BAN_WINDOW)
                    .count()
            })
            .max();
        assert_eq!(worst, Some(MOST_INVALID));
    }

    #[test]
    fn closed_until_the_threshold() {
        let mut breaker = CircuitBreaker::default();
        (1..MOST_INVALID).for_each(|n| breaker.invalid(Duration::from_secs(n as u64)));
        assert_eq!(breaker.closes_at(), Duration::ZERO);
        breaker.invalid(Duration::from_secs(500));
        assert_eq!(breaker.closes_at(), Duration::from_secs(1) + BAN_WINDOW);
    }
}

//! Spaces the requests to a service that states its rate limit only in its documentation.

use std::collections::VecDeque;
use std::time::Duration;

use tokio::time::Instant;

/// With so many requests in a minute, notifications are combined.
const MANY: usize = 12;
const MINUTE: Duration = Duration::from_secs(60);
/// The longest wait that is accepted from a service, as in the engine.
const MAX_HOLD: Duration = Duration::from_secs(900);

/// A limit: one request per `interval`, and `burst` at once after a pause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rate {
    pub(crate) interval: Duration,
    /// At least 2.
    pub(crate) burst: u32,
}

/// A token bucket, kept as the time at which it is full again.
#[derive(Debug)]
pub(super) struct Pace {
    rate: Rate,
    full_at: Instant,
    /// Until when the service has asked for no request.
    held_until: Instant,
    /// The last [`MANY`] requests.
    recent: VecDeque<Instant>,
}

impl Pace {
    /// A bucket that is full after `used`. If an earlier process has left it nearly empty, that one
    /// was busy, and so is this one.
    pub(super) fn new(rate: Rate, now: Instant, used: Duration) -> Pace {
        let full_at = now + used.min(rate.interval * (rate.burst + 1));
        let was_busy = used > rate.interval * (rate.burst / 2);
        Pace {
            rate,
            full_at,
            held_until: now,
            recent: std::iter::repeat_n(now, if was_busy { MANY } else { 0 }).collect(),
        }
    }

    /// How long it takes until the bucket is full.
    pub(super) fn used(&self, now: Instant) -> Duration {
        self.full_at
            .max(self.held_until)
            .saturating_duration_since(now)
    }

    /// How long a message must wait. The last token is kept for a critical alert.
    pub(super) fn delay(&self, now: Instant, is_critical: bool) -> Duration {
        let may_be_used = self.rate.interval * (self.rate.burst - if is_critical { 1 } else { 2 });
        let delay = self
            .full_at
            .saturating_duration_since(now)
            .saturating_sub(may_be_used);
        delay.max(self.held_until.saturating_duration_since(now))
    }

    /// Whether there were many requests lately.
    pub(super) fn is_busy(&self, now: Instant) -> bool {
        self.recent
            .iter()
            .filter(|sent| now.saturating_duration_since(**sent) < MINUTE)
            .count()
            >= MANY
    }

    /// A request is sent now.
    pub(super) fn sent(&mut self, now: Instant) {
        self.full_at = self.full_at.max(now) + self.rate.interval;
        self.recent.push_back(now);
        if self.recent.len() > MANY {
            self.recent.pop_front();
        }
    }

    /// The service has asked to wait.
    pub(super) fn hold(&mut self, now: Instant, wait: Duration) {
        self.held_until = now + wait.min(MAX_HOLD);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);
    const RATE: Rate = Rate {
        interval: Duration::from_secs(4),
        burst: 4,
    };

    #[test]
    fn messages_with_a_file_each_stay_within_twenty_requests_a_minute() {
        let start = Instant::now();
        let (mut pace, mut now, mut sent) =
            (Pace::new(RATE, start, Duration::ZERO), start, Vec::new());
        for with_file in (0..100).map(|number| number % 3 > 0) {
            now += pace.delay(now, true);
            for _ in 0..=usize::from(with_file) {
                pace.sent(now);
                sent.push(now);
            }
        }
        assert!(
            sent.windows(21)
                .all(|requests| requests[20] - requests[0] >= MINUTE)
                && pace.is_busy(now)
        );
    }

    #[test]
    fn a_restart_in_a_storm_goes_on_combining() {
        let now = Instant::now();
        assert_eq!(
            [4, 12].map(|used| Pace::new(RATE, now, used * SECOND).is_busy(now)),
            [false, true]
        );
    }

    #[test]
    fn the_last_token_is_for_a_critical_alert_but_nothing_passes_a_hold() {
        let now = Instant::now();
        let mut pace = Pace::new(RATE, now, Duration::ZERO);
        (0..3).for_each(|_| pace.sent(now));
        assert_eq!(
            (pace.delay(now, true), pace.delay(now, false)),
            (Duration::ZERO, 4 * SECOND)
        );
        pace.hold(now, Duration::MAX);
        assert_eq!(pace.delay(now, true), MAX_HOLD);
    }
}

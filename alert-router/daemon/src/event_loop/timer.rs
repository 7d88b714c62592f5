//! When the event loop must act because time has passed: the engine's timers, checkpoints,
//! retention.

use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Engine, Timestamp};
use tokio::sync::watch;
use tokio::time::Instant;

use crate::journal::retention::Keep;

/// After this many events a checkpoint replaces the log, but not more often than
/// [`CHECKPOINT_PAUSE`].
const LONG_LOG: usize = 2_000;
const CHECKPOINT_PAUSE: Duration = Duration::from_secs(30);
/// After this many bytes of webhooks it does so at once, because a start reads them all.
const LARGE_LOG: usize = 8 << 20;
/// After this time a checkpoint replaces any log.
const OLD_LOG: Duration = Duration::from_secs(600);
const TIDY: Duration = Duration::from_secs(60);

/// When what is due.
#[derive(Debug)]
pub(super) struct Timer {
    /// A reload can change the retention.
    keep: watch::Receiver<Keep>,
    events: usize,
    bytes: usize,
    touched: bool,
    /// The next tick. Events do not postpone it, or the timers would stand still while many arrive.
    promised: Option<Instant>,
    checkpoint: Instant,
    prune: Instant,
}

impl Timer {
    /// All timers start now.
    #[must_use]
    pub(super) fn new(keep: watch::Receiver<Keep>) -> Self {
        let now = Instant::now();
        Timer {
            keep,
            events: 0,
            bytes: 0,
            touched: true,
            promised: None,
            checkpoint: now,
            prune: now,
        }
    }

    /// Events were added to the log, with so many bytes of webhooks.
    pub(super) fn events(&mut self, count: usize, bytes: usize) {
        self.bytes += bytes;
        self.events += count;
        self.touched = true;
    }

    /// A checkpoint replaced the log.
    pub(super) fn checkpointed(&mut self) {
        self.events = 0;
        self.bytes = 0;
        self.checkpoint = Instant::now();
    }

    /// Whether a checkpoint should replace the log.
    #[must_use]
    pub(super) fn checkpoint_due(&self) -> bool {
        let age = self.checkpoint.elapsed();
        (self.events >= LONG_LOG && age >= CHECKPOINT_PAUSE) || (self.events > 0 && age >= OLD_LOG)
    }

    /// Whether the log must not grow before a checkpoint has replaced it.
    #[must_use]
    pub(super) fn is_log_large(&self) -> bool {
        self.bytes >= LARGE_LOG
    }

    /// The retention, if it is time to apply it and anything was written since.
    pub(super) fn prune_due(&mut self) -> Option<Keep> {
        if self.prune.elapsed() < TIDY || !std::mem::take(&mut self.touched) {
            return None;
        }
        self.prune = Instant::now();
        Some(*self.keep.borrow())
    }

    /// When to ask [`Timer::fall_due`] again: when the engine wants it, but after `longest` at the
    /// latest.
    #[must_use]
    pub(super) fn due(&mut self, engine: &Engine, now: Timestamp, longest: Duration) -> Instant {
        let wake = engine.wake_at().map(|at| at.since(now));
        // At least 100 ms, so that a time in the past cannot cause a busy loop.
        let wait = wake.map_or(longest, |wait| {
            wait.max(Duration::from_millis(100)).min(longest)
        });
        let due = Instant::now() + wait;
        *self
            .promised
            .insert(self.promised.map_or(due, |promised| promised.min(due)))
    }

    /// The event for the engine, if one of its timers has expired.
    #[must_use]
    pub(super) fn fall_due(&mut self, engine: &Engine, now: Timestamp) -> Option<Event> {
        self.promised = None;
        engine
            .wake_at()
            .filter(|at| *at <= now)
            .map(|_| Event::Clock)
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::Policy;

    use super::*;

    fn timer() -> Timer {
        let (_, keep) = watch::channel(Keep {
            raw_ms: 1,
            ledger_ms: 1,
            bytes: 1,
        });
        Timer::new(keep)
    }

    #[tokio::test]
    async fn events_do_not_postpone_the_next_tick() {
        let (mut timer, mut engine) = (timer(), Engine::new(Policy::default()));
        engine.apply_event(Timestamp::from_secs(1), &Event::Clock);
        let (now, hour) = (Timestamp::from_secs(2), Duration::from_secs(3600));
        let promised = timer.due(&engine, now, hour);
        assert_eq!(timer.due(&engine, now, hour), promised);
        assert!(
            timer.due(&engine, now, Duration::from_secs(1)) < promised,
            "but it may come sooner"
        );
        assert_eq!(timer.fall_due(&engine, now), None);
        assert!(
            timer.due(&engine, now, hour) >= promised,
            "once it was looked at, the next time counts"
        );
    }
}

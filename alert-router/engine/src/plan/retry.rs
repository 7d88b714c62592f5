//! When a failed notification is retried. The jitter is derived from the attempt's id, so that a
//! replay gives the same times.

use std::time::Duration;

use crate::names::{AttemptId, hash};
use crate::policy::Capabilities;
use crate::state::target::Failures;

/// After this many failures while the target accepts other messages, the message itself is the
/// likely cause. It is then retried less often.
pub(crate) const SUSPECT: u32 = 3;

/// For how long a message that fails is tried once a minute. After that, another path must tell.
pub(crate) const PATIENCE: Duration = Duration::from_secs(300);

/// Seconds between retries of a mail. A server with greylisting accepts the same mail after some
/// minutes. One retry is after half an hour, when a target that still fails is reported.
const GREYLISTING: [u64; 13] = [30, 40, 40, 40, 50, 50, 50, 50, 100, 600, 750, 2400, 3600];
/// Seconds between retries while a target is unreachable; short, so that critical alerts follow
/// soon after an outage.
const UNREACHABLE: [u64; 6] = [1, 2, 4, 8, 16, 30];
/// Seconds between retries of a message that fails while others are accepted.
const SUSPECT_MESSAGE: [u64; 9] = [50, 50, 50, 50, 50, 50, 120, 300, 600];
/// The longest wait that is accepted from a target.
const MAX_HINT: Duration = Duration::from_secs(900);
/// The first and the longest wait of a refused message. The jitter keeps the first below a minute.
const REFUSED: [Duration; 2] = [Duration::from_secs(50), Duration::from_secs(3600)];
/// The pause after a refusal, so that a storm does not become a storm of invalid requests. Also the
/// lead of other messages over one that keeps failing.
pub(crate) const PAUSE: Duration = Duration::from_secs(1);
/// After how long a critical alert is sent again that was given up, if no other target has
/// accepted it.
pub(crate) const REFUSED_CRITICAL: Duration = Duration::from_secs(1800);

/// The wait before a notification is retried.
pub(crate) fn message_wait(
    can: Capabilities,
    failures: &Failures,
    attempt: &AttemptId,
) -> Duration {
    let seconds = if can.greylisting {
        step(&GREYLISTING, failures.count)
    } else if failures.while_target_up >= SUSPECT {
        step(&SUSPECT_MESSAGE, failures.while_target_up - SUSPECT + 1)
    } else {
        step(&UNREACHABLE, failures.count)
    };
    jittered(Duration::from_secs(seconds), attempt)
}

/// The wait of a message that has been refused for this long. After [`PATIENCE`] the waits double.
pub(crate) fn refusal_wait(refused_for: Duration, attempt: &AttemptId) -> Duration {
    let [first, longest] = REFUSED;
    let wait = if refused_for < PATIENCE {
        first
    } else {
        refused_for.min(longest)
    };
    jittered(wait, attempt)
}

/// The wait before a target is tried again after `failures` consecutive failures, or what it asked
/// for, up to [`MAX_HINT`].
pub(crate) fn target_wait(failures: u32, hint: Option<Duration>, attempt: &AttemptId) -> Duration {
    let own = Duration::from_secs(step(&UNREACHABLE, failures));
    jittered(hint.map_or(own, |hint| hint.min(MAX_HINT)), attempt)
}

/// The wait after the `nth` failure, counted from 1. The last step is repeated.
fn step(schedule: &[u64], nth: u32) -> u64 {
    let index = usize::try_from(nth.saturating_sub(1))
        .unwrap_or(usize::MAX)
        .min(schedule.len() - 1);
    schedule[index]
}

/// The wait, longer by up to a tenth.
fn jittered(wait: Duration, attempt: &AttemptId) -> Duration {
    let hash = hash([attempt.target.0.as_str(), &attempt.number.to_string()]);
    let part = u32::from_str_radix(&hash[12..], 16).unwrap_or(0) % 101;
    wait + wait * part / 1000
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::names::TargetName;

    fn nth(number: u64) -> AttemptId {
        AttemptId {
            target: TargetName("t".to_owned()),
            number,
        }
    }

    #[test]
    fn mails_are_retried_as_greylisting_needs() {
        let can = Capabilities {
            greylisting: true,
            ..Capabilities::default()
        };
        for (tries, seconds) in [(1, 30), (7, 50), (9, 100), (13, 3600), (40, 3600)] {
            let waited = message_wait(
                can,
                &Failures {
                    count: tries,
                    ..Failures::default()
                },
                &nth(1),
            )
            .as_secs_f64();
            assert!(
                (1.0..=1.1).contains(&(waited / f64::from(seconds))),
                "{tries}: {waited}"
            );
        }
    }

    #[test]
    fn a_target_is_tried_twice_a_minute_or_when_it_asked_for() {
        assert!(target_wait(99, None, &nth(1)) <= Duration::from_secs(33));
        let hint = Duration::from_secs(42);
        assert!(target_wait(1, Some(hint), &nth(1)) >= hint);
        assert!(
            target_wait(1, Some(Duration::from_secs(1 << 40)), &nth(1)) <= MAX_HINT + MAX_HINT / 10
        );
    }

    #[test]
    fn jitter_is_bounded_and_the_same_for_the_same_attempt() {
        let second = Duration::from_secs(1);
        let waits: Vec<_> = (0..200)
            .map(|number| jittered(second, &nth(number)))
            .collect();
        assert!(
            waits
                .iter()
                .all(|wait| (second..=second + second / 10).contains(wait))
        );
        assert!(waits.iter().any(|wait| *wait != waits[0]));
        assert_eq!(jittered(second, &nth(7)), waits[7]);
    }

    #[test]
    fn a_message_that_fails_while_others_are_accepted_is_retried_less_and_less_often() {
        let wait = |while_target_up| {
            let failures = Failures {
                count: 9,
                while_target_up,
                ..Failures::default()
            };
            message_wait(Capabilities::default(), &failures, &nth(1))
        };
        assert!(wait(2) < wait(3) && wait(3) < wait(9) && wait(9) < wait(11));
    }
}

//! When the router tries to connect again, and when a trouble has lasted long enough for a warning.

use std::time::Duration;

use super::trouble::Trouble;

/// Discord allows one login in this time.
const FIRST_PAUSE: Duration = Duration::from_secs(5);
/// The longest pause after a failure that has used no login.
const CHEAP_PAUSE: Duration = Duration::from_secs(60);
/// The longest pause after one that has. A session that lasts this long ends the series, so the
/// router logs in at most 144 times a day, apart from the first steps of a series.
pub(super) const STEADY: Duration = Duration::from_secs(600);
/// For how long Discord may be unreachable without a warning. A target has the same time.
const PATIENCE: Duration = Duration::from_secs(1800);
/// The same for the file of the token. It is read every half minute, and may be half written.
const FILE_PATIENCE: Duration = Duration::from_secs(45);

/// The failures in a row.
#[derive(Debug, Default)]
pub(super) struct Retries {
    /// The last pause after a failure that has used no login.
    cheap: Duration,
    /// The last pause after a session that was not steady.
    costly: Duration,
}

/// What follows a trouble.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Next {
    /// `None`: only another token, or a reload, is tried.
    pub(super) pause: Option<Duration>,
    pub(super) warns: bool,
}

impl Retries {
    /// `down_for` is the time since the last session, or since the start.
    pub(super) fn after(&mut self, trouble: &Trouble, down_for: Duration) -> Next {
        let (pause, warns) = match trouble {
            Trouble::Refused | Trouble::Forbidden(_) => (None, true),
            Trouble::HasEndpoint | Trouble::HasOthers(_) | Trouble::FewLogins => {
                (Some(STEADY), true)
            }
            Trouble::NoToken => (Some(FILE_PATIENCE), down_for >= FILE_PATIENCE),
            Trouble::Unreachable(_, wanted) => {
                self.cheap = (self.cheap * 2).clamp(FIRST_PAUSE, CHEAP_PAUSE);
                let pause = self.cheap.max(wanted.unwrap_or_default().min(PATIENCE));
                (Some(pause), down_for >= PATIENCE)
            }
            Trouble::Dropped(_) => {
                self.cheap = Duration::ZERO;
                self.costly = (self.costly * 2).clamp(FIRST_PAUSE, STEADY);
                (Some(self.costly), self.is_unsteady())
            }
        };
        Next { pause, warns }
    }

    /// Whether so many sessions have ended early that a new one proves nothing at first.
    pub(super) fn is_unsteady(&self) -> bool {
        self.costly == STEADY
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: Duration = Duration::from_secs(24 * 3600);

    /// The number of attempts in a day that all fail so, and when the warning begins.
    fn day_of(trouble: &Trouble) -> (u32, Option<u64>) {
        let mut retries = Retries::default();
        let (mut now, mut attempts, mut warned_at) = (Duration::ZERO, 0, None);
        while now < DAY {
            attempts += 1;
            let next = retries.after(trouble, now);
            if next.warns {
                warned_at.get_or_insert(now.as_secs());
            }
            now += next.pause.unwrap_or(DAY);
        }
        (attempts, warned_at)
    }

    #[test]
    fn sessions_that_end_at_once_use_few_logins_and_get_a_warning() {
        assert_eq!(day_of(&Trouble::Dropped(String::new())), (150, Some(635)));
    }

    #[test]
    fn a_refusal_is_not_tried_again() {
        for trouble in [Trouble::Refused, Trouble::Forbidden(4012)] {
            assert_eq!(day_of(&trouble), (1, Some(0)));
        }
    }

    #[test]
    fn a_short_outage_gets_no_warning_and_discords_own_pause_counts() {
        let unreachable = |wanted| Trouble::Unreachable(String::new(), wanted);
        assert_eq!(day_of(&unreachable(None)).1, Some(1815));
        assert_eq!(day_of(&unreachable(Some(STEADY))).0, 144);
        assert_eq!(day_of(&Trouble::NoToken).1, Some(45));
    }
}

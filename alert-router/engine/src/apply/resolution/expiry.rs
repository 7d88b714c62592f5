//! Decides whether, and how, an alert has ended that Alertmanager no longer has.

use std::time::Duration;

use crate::scrape::Scrape;
use crate::state::TrackedAlert;
use crate::state::certainty::{Doubt, Ending};
use crate::state::watchdog::{LONG_ENOUGH, SHARED_END_WAIT, Watchdog, Watchdogs};
use crate::time::Timestamp;

/// How long the end of an alert without evidence waits for the end of the Watchdog alert.
pub(super) const END_WAIT: Duration = Duration::from_secs(115);
/// An alert expires at least so long after its Prometheus has stopped, which sends it about every
/// 75 seconds.
const STOPPED_BEFORE: Duration = Duration::from_secs(150);
/// After a longer outage Prometheus restores no alert, so one with a long `for` may still be
/// pending.
const RESTORED_WITHIN: Duration = Duration::from_secs(3600);
/// A scrape target that is gone for this long does not come back, and a Prometheus that does not
/// answer is not waited for any more.
pub(super) const GONE_FOR_GOOD: Duration = Duration::from_secs(3600);

const NOT_SENT_AGAIN: &str = "Prometheus has run for minutes, and has not sent it again";

/// How and when an alert ended, and why that is known.
pub(super) type End = ((Ending, Timestamp), &'static str);

/// A lost alert at one time.
pub(super) struct Lost<'a> {
    pub(super) alert: &'a TrackedAlert,
    pub(super) doubt: Doubt,
    pub(super) watchdogs: &'a Watchdogs,
    /// Whether the router asks Prometheus about scrape targets.
    pub(super) asks_prometheus: bool,
    pub(super) at: Timestamp,
}

impl Lost<'_> {
    /// Its end; `None` while that is not known.
    pub(super) fn end(&self) -> Option<End> {
        if self.alert.evidence_id().is_some() {
            // Its rule would have reported a recovery, so it has expired and may come again.
            if !self.was_not_sent_again() {
                return None;
            }
            return Some(self.not_reported(NOT_SENT_AGAIN));
        }
        if self.alert.is_grafanas_test() {
            return (self.waited() >= END_WAIT).then(|| self.not_reported("it was a test"));
        }
        let by_watchdog = self.end_by_watchdog()?;
        if self.asks_prometheus && self.alert.depends_on_scrape() {
            return self.end_by_scrape(by_watchdog);
        }
        Some(self.unproven("the sender no longer has it, and no Prometheus can be asked why"))
    }

    /// Whether Prometheus has run for long enough to send an alert again that it has forgotten.
    fn was_not_sent_again(&self) -> bool {
        self.watchdogs.running(self.alert).any(|watchdog| {
            let since = watchdog
                .back_at
                .unwrap_or_default()
                .max(self.doubt.noticed_at);
            watchdog.arrived_at.since(since) >= LONG_ENOUGH
        })
    }

    /// The end of an alert without evidence, once it is known that its rule has ended it, and not a
    /// stop of Prometheus.
    fn end_by_watchdog(&self) -> Option<End> {
        let recovered = |why| Some(((Ending::Recovered, self.dropped_at()), why));
        if self.alert.certainty().is_unwatched {
            return recovered("the sender no longer has it");
        }
        let other_may_send_it = self.watchdogs.are_shared && self.waited() < SHARED_END_WAIT;
        if other_may_send_it {
            return None;
        }
        let watchdog = self
            .watchdogs
            .steady(self.alert, self.at)
            .find(|watchdog| self.ran_at_end(watchdog))?;
        let was_away_long = watchdog
            .back_at
            .is_some_and(|at| at.since(self.doubt.noticed_at) >= RESTORED_WITHIN);
        if was_away_long {
            return Some(self.not_reported(NOT_SENT_AGAIN));
        }
        recovered("the sender no longer has it, and its Prometheus runs")
    }

    /// Whether the Prometheus of a Watchdog alert ran when Alertmanager dropped the alert.
    fn ran_at_end(&self, watchdog: &Watchdog) -> bool {
        let dropped_at = self.dropped_at();
        match watchdog.evaluated {
            // Prometheus has evaluated its rules since then.
            Some(evaluated) if evaluated > dropped_at => true,
            Some(evaluated)
                if self.watchdogs.are_frequent && evaluated.after(STOPPED_BEFORE) < dropped_at =>
            {
                false
            }
            // If Prometheus had stopped, its Watchdog alert would have expired by now too.
            _ => self.waited() >= END_WAIT,
        }
    }

    /// The end that the Watchdog alert shows counts only if the rule had data.
    fn end_by_scrape(&self, by_watchdog: End) -> Option<End> {
        let scraped = self.alert.scraped()?;
        let is_for_good = self.at.since(scraped.since) >= GONE_FOR_GOOD;
        match scraped.answer {
            // Alertmanager dropped it for lack of data, so health is only known from now on.
            Scrape::Healthy if scraped.was_away => Some((
                (Ending::Recovered, self.at),
                "its scrape target is back, and its rule does not find the fault",
            )),
            Scrape::Healthy => Some(by_watchdog),
            Scrape::NoTarget => Some(self.unproven(scraped.answer.description())),
            Scrape::Gone | Scrape::NoAnswer if is_for_good => {
                Some(self.not_reported(scraped.answer.description()))
            }
            Scrape::Gone
            | Scrape::NoAnswer
            | Scrape::Down
            | Scrape::Unsettled
            | Scrape::Pending => None,
        }
    }

    fn not_reported(&self, why: &'static str) -> End {
        ((Ending::NoLongerReported, self.at), why)
    }

    /// Its rule has ended it, perhaps only for lack of data.
    fn unproven(&self, why: &'static str) -> End {
        ((Ending::NoLongerReported, self.dropped_at()), why)
    }

    fn dropped_at(&self) -> Timestamp {
        self.alert.certainty().dropped_at.unwrap_or(self.at)
    }

    fn waited(&self) -> Duration {
        self.at.since(self.doubt.noticed_at)
    }
}

//! When a pool will be full, for `explain zfs`. The alert ZfsPoolFillingUp calculates the same from
//! the data of Prometheus.

use std::collections::BTreeMap;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::text::bytes;

/// Five days give four steps from one day to the next.
const DAYS: u64 = 5;

/// The least available bytes of a pool in each of the last hours, by the hours since 1970. It is
/// not kept over a restart.
#[derive(Clone, Debug, Default)]
pub(crate) struct Forecast(BTreeMap<u64, u64>);

impl Forecast {
    /// Adds a reading.
    pub(crate) fn next(mut self, available: Option<u64>, now: Timestamp) -> Self {
        let hour = hour(now);
        self.0
            .retain(|at, _| hour.checked_sub(*at).is_some_and(|age| age < DAYS * 24));
        if let Some(available) = available {
            self.0
                .entry(hour)
                .and_modify(|least| *least = available.min(*least))
                .or_insert(available);
        }
        self
    }

    /// The forecast in words. The second smallest growth of four days counts, so that one large
    /// copy is no trend.
    pub(crate) fn words(&self, now: Timestamp) -> String {
        let least = |day: u64| {
            let is_on_day = |at: u64| hour(now).checked_sub(at).is_some_and(|age| age / 24 == day);
            self.0
                .iter()
                .filter(|(at, _)| is_on_day(**at))
                .map(|(_, least)| *least)
                .min()
        };
        let Some(days) = (0..DAYS).map(least).collect::<Option<Vec<_>>>() else {
            return "none until the exporter has run for four days; the dashboard has one"
                .to_owned();
        };
        let mut growth: Vec<_> = days
            .iter()
            .zip(days.iter().skip(1))
            .map(|(new, old)| old.saturating_sub(*new))
            .collect();
        growth.sort_unstable();
        match (growth.as_slice(), days.first()) {
            ([(1..), usual, ..], Some(left)) => {
                format!(
                    "full in {} days, at {} a day",
                    left.div_ceil(*usual),
                    bytes(*usual)
                )
            }
            _ => "no steady growth in the last four days".to_owned(),
        }
    }
}

fn hour(time: Timestamp) -> u64 {
    time.unix.as_secs() / 3600
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    /// After days with so many GiB available.
    fn words(days: &[u64]) -> String {
        let at = |day: usize| Timestamp::at(Duration::from_hours(24 * day as u64), Duration::ZERO);
        let add = |forecast: Forecast, (day, left): (usize, &u64)| {
            forecast.next(Some(left << 30), at(day))
        };
        days.iter()
            .enumerate()
            .fold(Forecast::default(), add)
            .words(at(days.len() - 1))
    }

    #[test]
    fn only_growth_on_each_of_four_days_is_continued() {
        assert_eq!(
            words(&[1, 900, 895, 885, 320, 300]),
            "full in 30 days, at 10.0 GiB a day"
        );
        assert!(words(&[900, 900, 600, 400, 300]).starts_with("no steady growth"));
        assert!(words(&[900, 800, 700, 600]).starts_with("none until"));
    }
}

//! A bar of 30 days for each host. A day has the colour of its worst alert. It is green only if
//! Prometheus saw the host's exporter and ran our rules for all of it.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::{Range, range};
use gjallarhorn_daemon::ledger::episodes::Trouble;
use gjallarhorn_daemon::names::{bare, is_host, short, without_port};
use gjallarhorn_daemon::time::formatted;
use gjallarhorn_engine::{Severity, Timestamp};
use jiff::ToSpan as _;
use jiff::tz::TimeZone;

const DAYS: i32 = 30;
const HOUR: i64 = 3600;
/// The most bars of hosts that only the ledger names.
const MAX_HOSTS: usize = 50;
/// The seconds between two looks at a host.
const LOOK: i64 = 300;
/// How many looks a green day may lack: a reboot.
const MAY_LACK: i64 = 3;
/// For each hour, at how many looks an exporter answered while our rules ran. It is evaluated at
/// the hour's last second, so the range begins a second before the first look: Prometheus 3 leaves
/// out the first instant of a range, and Prometheus 2 does not.
const SEEN: &str = "sum_over_time((max by (instance) (up{job=~\".*gjallarhorn-exporter.*\"}) \
                    and on () ALERTS{alertname=\"Watchdog\",severity=\"info\"})[1h:5m])";
/// The alerts of each hour, also those that were silenced and never came here.
const FIRED: &str = "max by (instance, node, severity) (max_over_time(ALERTS{alertstate=\"firing\",severity!~\"info|none\"}[3599s]))";

/// What is known of a host on one day, the worst last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Day {
    NoData,
    Partly,
    Healthy,
    Warning,
    Critical,
}

impl Day {
    /// In the order of the legend.
    pub(super) const ALL: [Day; 5] = [
        Day::Healthy,
        Day::Warning,
        Day::Critical,
        Day::Partly,
        Day::NoData,
    ];

    /// Its class, and its meaning.
    pub(super) const fn words(self) -> (&'static str, &'static str) {
        match self {
            Day::NoData => ("none", "no data"),
            Day::Partly => ("partly", "gaps in the data"),
            Day::Healthy => ("over", "healthy"),
            Day::Warning => ("warning", "warning"),
            Day::Critical => ("critical", "critical"),
        }
    }
}

/// The answers of Prometheus.
#[derive(Clone, Debug, Default)]
pub(super) struct Hours {
    seen: Vec<Range>,
    fired: Vec<Range>,
}

/// The last 30 local days.
#[derive(Clone, Debug)]
pub(super) struct Month {
    /// The first second of each day.
    starts: Vec<i64>,
    now: i64,
}

impl Month {
    pub(super) fn until(now: Timestamp, zone: &TimeZone) -> Month {
        let start = |back: i32| {
            let today = jiff::Timestamp::from_second(now.secs())
                .ok()?
                .to_zoned_datetime(zone.clone());
            Some(
                today
                    .checked_sub(back.days())
                    .ok()?
                    .start_of_day()
                    .ok()?
                    .timestamp()
                    .as_second(),
            )
        };
        Month {
            starts: (0..DAYS).rev().filter_map(start).collect(),
            now: now.secs(),
        }
    }

    /// When its first day begins.
    pub(super) fn start_ms(&self) -> i64 {
        self.starts.first().unwrap_or(&self.now) * 1000
    }

    /// The date of a day: `3 Dec`.
    pub(super) fn date(&self, day: usize) -> String {
        self.starts
            .get(day)
            .map(|start| formatted(start * 1000, "%-d %b"))
            .unwrap_or_default()
    }

    /// Asks for each hour of it.
    pub(super) async fn ask(&self, prometheus: &Api) -> Result<Hours, String> {
        // Each step looks back over its hour.
        let first = self
            .starts
            .first()
            .map_or(self.now, |start| start + HOUR - 1);
        let steps = (self.now - first + HOUR - 1) / HOUR;
        let (seen, fired) = tokio::try_join!(
            range(prometheus, SEEN, first, HOUR, steps),
            range(prometheus, FIRED, first, HOUR, steps)
        )?;
        Ok(Hours { seen, fired })
    }

    /// The days of each host. If Prometheus names no host, those of the ledger's episodes are
    /// shown.
    pub(super) fn bars(&self, hours: &Hours, troubles: &[Trouble]) -> BTreeMap<String, Vec<Day>> {
        let mut bars: BTreeMap<String, Vec<Day>> = BTreeMap::new();
        for series in &hours.seen {
            let Some(host) = series.metric.get("instance") else {
                continue;
            };
            let seen = self.seen(series);
            // Of two exporters on a host, one may have been replaced by the other.
            let days = bars
                .entry(without_port(host).to_owned())
                .or_insert_with(|| seen.clone());
            for (day, seen) in days.iter_mut().zip(seen) {
                *day = seen.max(*day);
            }
        }

        // An info gives no day a colour, so it needs no bar.
        if bars.is_empty() {
            for Trouble { host, severity, .. } in troubles {
                if *severity > Severity::Info && is_host(host) && bars.len() < MAX_HOSTS {
                    bars.insert(host.clone(), vec![Day::NoData; self.starts.len()]);
                }
            }
        }

        for Range { metric, values } in &hours.fired {
            for host in ["instance", "node"]
                .iter()
                .filter_map(|label| metric.get(*label))
            {
                let Some(days) = bars.get_mut(without_port(host)) else {
                    continue;
                };
                for (time, _) in values {
                    self.paint(days, Severity::of(metric), *time as i64, *time as i64);
                }
            }
        }

        // The ledger also has the alerts that Prometheus never had, or has forgotten, and it knows
        // which nodes an alert about a cluster names.
        for (host, days) in &mut bars {
            let host = name_in_ledger(host);
            for trouble in troubles.iter().filter(|trouble| trouble.host == host) {
                let (from, until) = (trouble.from_ms / 1000, trouble.until_ms / 1000);
                self.paint(days, trouble.severity, from, until);
            }
        }
        bars
    }

    /// Gives the days between two seconds the colour of an alert, unless they have a worse one.
    fn paint(&self, days: &mut [Day], severity: Severity, from: i64, until: i64) {
        let colour = match severity {
            Severity::Critical => Day::Critical,
            Severity::Warning => Day::Warning,
            Severity::Info => return,
        };
        let touched = self.day(from)..=self.day(until);
        for (at, day) in days.iter_mut().enumerate() {
            if touched.contains(&Some(at)) {
                *day = colour.max(*day);
            }
        }
    }

    /// The days of one exporter, without its alerts.
    fn seen(&self, series: &Range) -> Vec<Day> {
        let mut looks = vec![0; self.starts.len()];
        for (time, value) in &series.values {
            if let Some(looks) = self.day(*time as i64).and_then(|day| looks.get_mut(day)) {
                *looks += value.parse::<i64>().unwrap_or(0).clamp(0, HOUR / LOOK);
            }
        }
        let ends = self.starts.iter().skip(1).chain([&self.now]);
        let day = |(looks, (start, end)): (i64, (&i64, &i64))| match looks {
            0 => Day::NoData,
            _ if looks + MAY_LACK < (end - start) / LOOK => Day::Partly,
            _ => Day::Healthy,
        };
        looks
            .into_iter()
            .zip(self.starts.iter().zip(ends))
            .map(day)
            .collect()
    }

    /// The day of a second; `None` before the first.
    fn day(&self, second: i64) -> Option<usize> {
        self.starts
            .partition_point(|start| *start <= second)
            .checked_sub(1)
    }
}

/// `odin` for `Odin.home.arpa`.
pub(super) fn name_in_ledger(host: &str) -> String {
    short(bare(host)).to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn series(
        labels: &[(&str, &str)],
        hours: impl Iterator<Item = i64>,
        start: i64,
        value: &str,
    ) -> Range {
        let metric = labels
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect();
        Range {
            metric,
            values: hours
                .map(|hour| ((start + (hour + 1) * HOUR - 1) as f64, value.to_owned()))
                .collect(),
        }
    }

    #[test]
    fn each_host_that_prometheus_names_has_a_bar() {
        let month = Month::until(Timestamp(1_800_000_000_000), &TimeZone::UTC);
        let seen = (0..60).map(|number| {
            let host = format!("pi-{number}");
            series(&[("instance", &host)], 0..1, month.starts[0], "12")
        });
        let hours = Hours {
            seen: seen.collect(),
            fired: Vec::new(),
        };
        assert_eq!(month.bars(&hours, &[]).len(), 60);
    }

    #[test]
    fn only_a_day_that_was_seen_whole_is_green() {
        // The clocks go back on the last day but one, which has 25 hours.
        let berlin = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap();
        let now = "2026-10-26T11:00:00Z".parse::<jiff::Timestamp>().unwrap();
        let month = Month::until(Timestamp(now.as_millisecond()), &berlin);
        let start = month.starts[24];
        let odin = [("instance", "odin:19134"), ("severity", "warning")];
        let seen = vec![
            series(
                &odin,
                (0..4 * 24 + 25 + 12).filter(|hour| *hour != 30),
                start,
                "12",
            ),
            series(&[("instance", "dead")], 0..100, start, "0"),
        ];
        let hours = Hours {
            seen,
            fired: vec![series(&odin, 71..72, start, "1")],
        };
        let at_ms = month.starts[27] * 1000;
        let trouble = Trouble {
            host: "odin".into(),
            severity: Severity::Critical,
            from_ms: at_ms,
            until_ms: at_ms + 1,
        };
        let bars = month.bars(&hours, std::slice::from_ref(&trouble));
        let last = [
            Day::NoData,
            Day::Healthy,
            Day::Partly,
            Day::Warning,
            Day::Critical,
            Day::Healthy,
            Day::Healthy,
        ];
        assert_eq!(
            (&bars["odin"][23..], &bars["dead"]),
            (&last[..], &vec![Day::NoData; 30])
        );
        let without_prometheus = month.bars(
            &Hours::default(),
            &[Trouble {
                until_ms: i64::MAX,
                ..trouble
            }],
        );
        assert_eq!(
            without_prometheus["odin"],
            [vec![Day::NoData; 27], vec![Day::Critical; 3]].concat()
        );
    }
}

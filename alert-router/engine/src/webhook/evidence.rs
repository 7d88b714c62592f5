//! The annotation `evidence`, in which this project's rules say what Prometheus saw last
//! (rules/source/README.md).
//!
//! An alert has the line `STATE EVALUATED LAST_SEEN ID`, and from its second evaluation on
//! `interval SECONDS`. Other lines are ignored. The Watchdog alert begins with
//! `running EVALUATED STARTED Watchdog`, and then has such a line for each alert that has no data
//! or ended lately. Times are whole seconds by the clock of Prometheus.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Alert;
use crate::time::Timestamp;

/// The name of the annotation.
pub(crate) const ANNOTATION: &str = "evidence";
/// The most bytes of it that are read. The Watchdog alert has up to 201 lines.
pub(super) const MAX_BYTES: usize = 128 << 10;
/// The rule of the Watchdog alert lists no more alerts without data than this.
const MAX_WITHOUT_DATA: usize = 100;
/// The longest id, in bytes.
const MAX_ID: usize = 1024;
/// The latest time of the next evaluation. By default an alert expires after four minutes.
const NEXT_EVALUATION: Duration = Duration::from_secs(210);
/// The seconds between two evaluations of a rule that is not urgent.
const USUAL_INTERVAL: u16 = 60;
/// The first second of the year 3000.
const MAX_SECONDS: i64 = 32_503_680_000;

/// What an evaluation of a rule found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Finding {
    Fault,
    /// Neither the fault nor health.
    NoData,
    Healthy,
    /// The thing is gone, and its exporter works.
    Removed,
    /// The owner's settings have ended it.
    SwitchedOff,
    /// What showed the fault was wiped, and the fault may remain.
    Unproven,
    /// There was no data for days.
    Expired,
}

/// One line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Evidence<'a> {
    pub(crate) finding: Finding,
    pub(crate) evaluated: Timestamp,
    /// When the fault was last seen.
    pub(crate) last_seen: Timestamp,
    pub(crate) id: &'a str,
    /// The seconds between the last two evaluations.
    interval: Option<u16>,
}

impl<'a> Evidence<'a> {
    /// The evidence of an alert; `None` if it has none that can be read.
    pub(crate) fn of(alert: &'a Alert) -> Option<Self> {
        let mut lines = alert.annotations.get(ANNOTATION)?.trim_start().lines();
        let first = Self::read(lines.next()?)?;
        let seconds =
            lines.find_map(|line| line.trim().strip_prefix("interval ")?.parse::<u16>().ok());
        Some(Self {
            interval: seconds.filter(|seconds| *seconds > 0),
            ..first
        })
    }

    /// The shorter of its interval and a known one, in seconds. A busy Prometheus skips
    /// evaluations, so only the shortest interval is the configured one. But an upgrade may have
    /// given the rule of an open alert the usual interval.
    pub(crate) fn shortest_interval(&self, known: Option<u16>) -> Option<u16> {
        if self.interval == Some(USUAL_INTERVAL) {
            return self.interval;
        }
        self.interval.into_iter().chain(known).min()
    }

    /// Whether an end at this time is that of the next evaluation. Alertmanager lets an alert
    /// expire after four or more configured intervals.
    pub(crate) fn is_ended_by_rule(&self, ends_at: Timestamp, known_interval: Option<u16>) -> bool {
        let longest = self
            .shortest_interval(known_interval)
            .map(|seconds| Duration::from_millis(3000 * u64::from(seconds) + 500));
        ends_at.since(self.evaluated)
            <= longest.map_or(NEXT_EVALUATION, |longest| longest.min(NEXT_EVALUATION))
    }

    fn read(line: &'a str) -> Option<Self> {
        let (word, evaluated, last_seen, id) = fields(line)?;
        let finding = match word {
            "fault" => Finding::Fault,
            "no_data" => Finding::NoData,
            "healthy" => Finding::Healthy,
            "removed" => Finding::Removed,
            "off" => Finding::SwitchedOff,
            "unproven" => Finding::Unproven,
            "expired" => Finding::Expired,
            _ => return None,
        };
        Some(Self {
            finding,
            evaluated,
            last_seen: last_seen.min(evaluated),
            id,
            interval: None,
        })
    }
}

/// The evidence of the Watchdog alert.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Report<'a> {
    pub(crate) evaluated: Timestamp,
    /// When this process of Prometheus began to evaluate the rule.
    pub(crate) started: Timestamp,
    /// The lines by id.
    pub(crate) lines: BTreeMap<&'a str, Evidence<'a>>,
    /// An alert that is not among the lines has data.
    pub(crate) is_complete: bool,
}

impl<'a> Report<'a> {
    /// The report of a Watchdog alert; `None` if it has none that can be read.
    pub(crate) fn of(watchdog: &'a Alert) -> Option<Self> {
        let text = watchdog.annotations.get(ANNOTATION)?;
        // What is left of the last line of a cut text may be the id of another alert.
        let whole = if text.ends_with('…') {
            text.rsplit_once('\n')?.0
        } else {
            text
        };
        let mut lines = whole.lines().filter(|line| !line.trim().is_empty());
        let ("running", evaluated, started, _) = fields(lines.next()?)? else {
            return None;
        };
        let is_complete = whole.len() == text.len();
        let mut report = Self {
            evaluated,
            started: started.min(evaluated),
            lines: BTreeMap::new(),
            is_complete,
        };
        lines.for_each(|line| report.add(line));
        let without_data = report
            .lines
            .values()
            .filter(|line| line.finding == Finding::NoData)
            .count();
        report.is_complete &= without_data < MAX_WITHOUT_DATA;
        Some(report)
    }

    /// Of two lines about one alert, the one by which it is still open counts.
    fn add(&mut self, line: &'a str) {
        let Some(evidence) = Evidence::read(line) else {
            self.is_complete &= !line.trim_start().starts_with("no_data");
            return;
        };
        let known = self.lines.entry(evidence.id).or_insert(evidence);
        if matches!(evidence.finding, Finding::Fault | Finding::NoData) {
            *known = evidence;
        }
    }
}

/// A word, two times, and the rest of the line.
fn fields(line: &str) -> Option<(&str, Timestamp, Timestamp, &str)> {
    let time = |text: &str| {
        text.parse()
            .ok()
            .filter(|secs| (0..MAX_SECONDS).contains(secs))
            .map(Timestamp::from_secs)
    };
    let mut fields = line.trim().splitn(4, ' ');
    let word = fields.next()?;
    let first = time(fields.next()?)?;
    let second = time(fields.next()?)?;
    Some((
        word,
        first,
        second,
        fields.next().filter(|id| id.len() <= MAX_ID)?,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with(text: &str) -> Alert {
        Alert {
            annotations: [(ANNOTATION.to_owned(), text.to_owned())].into(),
            ..Alert::default()
        }
    }

    #[test]
    fn an_id_is_the_rest_of_the_line() {
        let [evaluated, last_seen] = [500, 200].map(Timestamp::from_secs);
        let wanted = Evidence {
            finding: Finding::NoData,
            evaluated,
            last_seen,
            id: "BackupLost/critical/my photos",
            interval: None,
        };
        assert_eq!(
            Evidence::of(&with("no_data 500 200 BackupLost/critical/my photos\n")),
            Some(wanted)
        );
    }

    #[test]
    fn an_end_after_more_than_three_evaluations_is_an_expiry() {
        for (lines, latest) in [
            ("", 210),
            ("\nnew 1\n interval 5\n", 15),
            ("\ninterval 120", 210),
            ("\ninterval 0", 210),
        ] {
            let alert = with(&format!("fault 1000 1000 a{lines}"));
            let by_rule = |seconds: i64| {
                Evidence::of(&alert)
                    .unwrap()
                    .is_ended_by_rule(Timestamp::from_secs(1000 + seconds), None)
            };
            assert_eq!(
                [by_rule(latest), by_rule(latest + 1)],
                [true, false],
                "{lines}"
            );
        }
    }

    #[test]
    fn a_broken_line_is_no_evidence() {
        let long = format!("fault 1 1 {}", "x".repeat(MAX_ID + 1));
        let broken = [
            "",
            "fault 1 1",
            "fault 1 1 ",
            "Fault 1 1 a",
            "fault -1 1 a",
            "fault 1.7e+09 1 a",
            &long,
        ];
        for text in broken
            .into_iter()
            .chain(["fault 99999999999999 1 a", "<no value>"])
        {
            assert_eq!(Evidence::of(&with(text)), None, "{text}");
        }
    }

    #[test]
    fn a_report_is_complete_only_if_nothing_can_be_missing() {
        let read = |lines: &str| {
            let watchdog = with(&format!("running 900 100 Watchdog\n{lines}"));
            Report::of(&watchdog).map(|report| (report.lines.len(), report.is_complete))
        };
        let many = |count| {
            (0..count)
                .map(|number| format!("no_data 900 800 {number}\n"))
                .collect::<String>()
        };
        assert_eq!(
            read("\n  no_data 900 800 a\nhealthy 850 850 b\n"),
            Some((2, true))
        );
        assert_eq!(
            read("no_data 900 800 a\nno_data 900 NaN b"),
            Some((1, false))
        );
        assert_eq!(read("no_data 900 800 a\ninterval 15"), Some((1, true)));
        assert_eq!(
            read("no_data 900 800 a\nhealthy 850 850 b…"),
            Some((1, false))
        );
        assert_eq!(
            [read(&many(99)), read(&many(100))],
            [Some((99, true)), Some((100, false))]
        );
        assert_eq!(Report::of(&with("healthy 850 850 b")), None);
    }

    #[test]
    fn of_two_lines_about_an_alert_the_open_one_counts() {
        for lines in [
            "no_data 9 8 a\nhealthy 9 9 a",
            "healthy 9 9 a\nno_data 9 8 a",
        ] {
            let watchdog = with(&format!("running 9 1 Watchdog\n{lines}"));
            assert_eq!(
                Report::of(&watchdog).unwrap().lines["a"].finding,
                Finding::NoData
            );
        }
    }
}

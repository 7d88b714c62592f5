//! What Prometheus scrapes in a household: recorded pages of the exporters, one after another.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;

use anyhow::{Context, Result};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::tree;

/// The time at which the pages were recorded.
const RECORDED_AT: f64 = 1_800_000_000.0;
/// In minutes.
pub(super) const HOUR: u64 = 60;
pub(super) const DAY: u64 = 24 * HOUR;

/// The samples of all hosts. Times are minutes since midnight of the first day.
pub(crate) struct Household {
    /// The minutes between two scrapes.
    pub(super) interval: u64,
    /// How long it is observed.
    pub(super) minutes: u64,
    series: BTreeMap<String, Vec<Option<f64>>>,
    /// Only metrics that the rules mention are kept.
    rules: String,
}

/// The rule files that every installation has.
pub(super) fn default_rule_files() -> Result<Vec<PathBuf>> {
    let folder = checkout().join("rules/essential");
    let names = tree::files(&folder, ".yaml")?;
    Ok(names.iter().map(|name| folder.join(name)).collect())
}

/// Their text.
pub(crate) fn default_rules() -> Result<String> {
    let files = default_rule_files()?;
    files.iter().map(|file| tree::read(file)).collect()
}

impl Household {
    pub(crate) fn new(minutes: u64, interval: u64) -> Result<Self> {
        Ok(Self {
            interval,
            minutes,
            series: BTreeMap::new(),
            rules: default_rules()?,
        })
    }

    /// Whether the rules mention a metric.
    pub(crate) fn uses(&self, name: &str) -> bool {
        name.contains('_') && self.rules.contains(name)
    }

    /// The scrapes in a part of the time.
    fn scrapes(&self, time: Range<u64>) -> Range<usize> {
        let number = |minute: u64| minute.min(self.minutes).div_ceil(self.interval) as usize;
        number(time.start)..number(time.end)
    }

    /// A series of a host gets a value, which may depend on the time in seconds.
    pub(crate) fn set(
        &mut self,
        host: &str,
        series: &str,
        time: Range<u64>,
        value: impl Fn(f64) -> f64,
    ) {
        let (name, labels) = series.split_once('{').unwrap_or((series, "}"));
        let comma = if labels == "}" { "" } else { "," };
        let job = if name == "up" && host == "router" {
            "gjallarhorn-router"
        } else {
            "gjallarhorn-exporter"
        };
        let (scrapes, length) = (self.scrapes(time), self.scrapes(0..self.minutes).end);
        let key = format!("{name}{{job=\"{job}\",instance=\"{host}\"{comma}{labels}");
        let samples = self.series.entry(key).or_insert_with(|| vec![None; length]);
        for number in scrapes {
            samples[number] = Some(value((number as u64 * self.interval * 60) as f64));
        }
    }

    /// A host serves a recorded page (a file in `exporters`), and nothing of the page before.
    pub(super) fn serve(&mut self, host: &str, page: &str, time: Range<u64>) -> Result<()> {
        let text = tree::read(&checkout().join("exporters").join(page))?;
        let prefix = text
            .lines()
            .find_map(|line| line.split_once('_'))
            .context("a page with metrics")?
            .0
            .to_owned();
        self.forget(host, &format!("{prefix}_"), time.clone());
        for line in text.lines() {
            let Some((series, Ok(value))) = line
                .rsplit_once(' ')
                .map(|(series, value)| (series, value.parse::<f64>()))
            else {
                continue;
            };
            let name = series.split('{').next().unwrap_or_default();
            if self.uses(name) {
                let is_time = name.ends_with("_timestamp_seconds") && value > 0.0;
                let start = (time.start * 60) as f64;
                // Some pages are made of files that were recorded weeks before.
                let value = if is_time {
                    start + (value - RECORDED_AT).max(-86_400.0)
                } else {
                    value
                };
                // Several hosts serve the same recording, and are no clones.
                let id = format!("machine_id_hash=\"{host}");
                let series = series.replace("machine_id_hash=\"", &id);
                self.set(host, &series, time.clone(), |_| value);
            }
        }
        self.set(host, "up", time, |_| 1.0);
        Ok(())
    }

    /// A host is off: it has no metrics, and Prometheus notes that.
    pub(super) fn stop(&mut self, host: &str, time: Range<u64>) {
        self.forget(host, "", time.clone());
        self.set(host, "up", time, |_| 0.0);
    }

    fn forget(&mut self, host: &str, prefix: &str, time: Range<u64>) {
        let (scrapes, host) = (self.scrapes(time), format!("instance=\"{host}\""));
        let own = self
            .series
            .iter_mut()
            .filter(|(series, _)| series.starts_with(prefix) && series.contains(&host));
        own.for_each(|(_, samples)| samples[scrapes.clone()].fill(None));
    }

    /// Each series with its samples, in the notation of promtool.
    pub(super) fn series(&self) -> impl Iterator<Item = (&str, String)> {
        self.series
            .iter()
            .map(|(series, samples)| (series.as_str(), notation(samples)))
    }
}

/// `1x2 stale _x1 3x0`: three times 1, two missing samples, once 3.
fn notation(samples: &[Option<f64>]) -> String {
    let runs = samples
        .chunk_by(|one, next| one == next)
        .map(|run| match run {
            [Some(value), rest @ ..] => format!("{value}x{}", rest.len()),
            [None] => "stale".to_owned(),
            [None, rest @ ..] => format!("stale _x{}", rest.len()),
            [] => String::new(),
        });
    runs.collect::<Vec<_>>().join(" ")
}

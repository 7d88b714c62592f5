//! The router's counters and histograms. The `prometheus` crate keeps the values, the family table
//! has the names.
//!
//! A counter is made from the row of the table it belongs to, so its name and help cannot differ;
//! [`Metrics::show`] hands what was gathered to the common encoder.
//!
//! A new metric is a row in `families`. A counter is filled here, and a gauge in `page`.

pub mod families;
pub(crate) mod page;

use std::collections::BTreeSet;
use std::sync::Mutex;
use std::time::Duration;

use gjallarhorn_engine::Outcome;
use gjallarhorn_engine::event::Event;
use gjallarhorn_metrics::{Cumulative, Definition, Family, HistogramFamily, SnapshotBuilder};
use gjallarhorn_service::lock;
use prometheus::core::Collector;
use prometheus::proto::MetricFamily;
use prometheus::{Histogram, HistogramOpts, HistogramVec, IntCounter, IntCounterVec, Opts};

use crate::journal::JournalError;

/// Buckets for commits and responses, from a fast disk to a failing one.
const QUICK: &[f64] = &[0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1.0, 5.0];
/// Buckets for notifications, from no delay to a day of outage.
const SLOW: &[f64] = &[0.5, 1.0, 2.0, 5.0, 15.0, 60.0, 300.0, 3600.0, 86400.0];

/// All of them.
#[derive(Debug)]
pub struct Metrics {
    webhooks: IntCounterVec,
    webhook_duration: Histogram,
    deliveries: IntCounterVec,
    notification_latency: HistogramVec,
    rate_limited: IntCounterVec,
    dead_letters: IntCounter,
    commit: Histogram,
    journal_errors: IntCounterVec,
    heartbeats: IntCounterVec,
    /// The names of the configured targets, and of the configured senders.
    configured: Mutex<[Vec<String>; 2]>,
}

impl Metrics {
    /// Fresh ones, all at zero.
    ///
    /// # Errors
    /// A name in the table that Prometheus does not allow; the table's own test finds it first.
    pub fn new() -> Result<Self, prometheus::Error> {
        let made = Metrics {
            webhooks: counters(&families::WEBHOOKS)?,
            webhook_duration: Histogram::with_opts(buckets(
                &families::WEBHOOK_DURATION.definition,
                QUICK,
            ))?,
            deliveries: counters(&families::DELIVERIES)?,
            notification_latency: HistogramVec::new(
                buckets(&families::NOTIFICATION_LATENCY.definition, SLOW),
                &["target"],
            )?,
            rate_limited: counters(&families::RATE_LIMITED)?,
            dead_letters: IntCounter::with_opts(opts(&families::DEAD_LETTERS.definition))?,
            commit: Histogram::with_opts(buckets(&families::JOURNAL_COMMIT.definition, QUICK))?,
            journal_errors: counters(&families::JOURNAL_ERRORS)?,
            heartbeats: counters(&families::HEARTBEATS)?,
            configured: Mutex::default(),
        };
        JournalError::WORDS
            .iter()
            .for_each(|word| drop(made.journal_errors.with_label_values(&[word])));
        ["ok", "failed", "withheld"]
            .iter()
            .for_each(|word| drop(made.heartbeats.with_label_values(&[word])));
        Ok(made)
    }

    /// Creates all series of the configured targets and senders with the value 0, so that `rate()`
    /// sees the first failure. Removes the series of those that are no longer configured.
    pub(crate) fn expect(&self, targets: BTreeSet<&str>, senders: BTreeSet<&str>) {
        let [old_targets, old_senders] = &mut *lock(&self.configured);
        for (family, words) in [
            (&self.deliveries, families::OUTCOMES),
            (&self.rate_limited, families::SCOPES),
        ] {
            renew_series(family, words, old_targets, &targets);
        }
        renew_series(&self.webhooks, families::RESULTS, old_senders, &senders);

        for target in old_targets
            .iter()
            .filter(|old| !targets.contains(old.as_str()))
        {
            let _ = self.notification_latency.remove_label_values(&[target]);
        }
        for target in &targets {
            drop(self.notification_latency.with_label_values(&[target]));
        }

        *old_targets = targets.into_iter().map(str::to_owned).collect();
        *old_senders = senders.into_iter().map(str::to_owned).collect();
    }

    /// A webhook was answered.
    pub fn answered(&self, source: &str, result: &'static str, took: Duration) {
        self.webhooks.with_label_values(&[source, result]).inc();
        self.webhook_duration.observe(took.as_secs_f64());
    }

    /// A commit ended.
    pub(crate) fn committed(&self, took: Duration, failure: Option<&JournalError>) {
        self.commit.observe(took.as_secs_f64());
        if let Some(failure) = failure {
            self.journal_errors
                .with_label_values(&[failure.word()])
                .inc();
        }
    }

    /// An event was applied.
    pub(crate) fn count_event(&self, event: &Event) {
        let (attempt, outcome) = match event {
            Event::Answered { attempt, outcome } => (attempt, outcome_word(outcome)),
            Event::Interrupted { attempt } => (attempt, "interrupted"),
            _ => return,
        };
        self.deliveries
            .with_label_values(&[attempt.target.0.as_str(), outcome])
            .inc();
    }

    /// Notifications were given up.
    pub(crate) fn dead_letters(&self, count: usize) {
        self.dead_letters.inc_by(count as u64);
    }

    /// A notification was delivered, this long after its webhook was accepted.
    pub fn told(&self, target: &str, after: Duration) {
        self.notification_latency
            .with_label_values(&[target])
            .observe(after.as_secs_f64());
    }

    /// A response with status 429.
    pub(crate) fn rate_limited(&self, target: &str, scope: Option<&str>) {
        let scope = families::SCOPES
            .iter()
            .find(|word| Some(**word) == scope)
            .unwrap_or(&"none");
        self.rate_limited.with_label_values(&[target, scope]).inc();
    }

    /// A heartbeat was due.
    pub fn heartbeat(&self, result: &'static str) {
        self.heartbeats.with_label_values(&[result]).inc();
    }

    /// Adds all series to a page.
    pub fn show(&self, page: &mut SnapshotBuilder) {
        counts(page, &families::WEBHOOKS, &self.webhooks);
        histograms(page, &families::WEBHOOK_DURATION, &self.webhook_duration);
        counts(page, &families::DELIVERIES, &self.deliveries);
        histograms(
            page,
            &families::NOTIFICATION_LATENCY,
            &self.notification_latency,
        );
        counts(page, &families::RATE_LIMITED, &self.rate_limited);
        page.push(&families::DEAD_LETTERS, [], self.dead_letters.get());
        histograms(page, &families::JOURNAL_COMMIT, &self.commit);
        counts(page, &families::JOURNAL_ERRORS, &self.journal_errors);
        counts(page, &families::HEARTBEATS, &self.heartbeats);
    }
}

/// The value of the label `outcome`, one of [`families::OUTCOMES`].
#[must_use]
pub(crate) fn outcome_word(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Delivered { .. } => "delivered",
        Outcome::Refused { .. } => "refused",
        Outcome::Retry { .. } => "retry",
        Outcome::Gone { .. } => "gone",
        Outcome::MessageGone => "message_gone",
        Outcome::Ambiguous { .. } => "ambiguous",
    }
}

/// Gives each of the `new` names a series for each word, and removes those of the other `old` ones.
fn renew_series(family: &IntCounterVec, words: &[&str], old: &[String], new: &BTreeSet<&str>) {
    for word in words {
        for name in old.iter().filter(|name| !new.contains(name.as_str())) {
            let _ = family.remove_label_values(&[name.as_str(), word]);
        }
        for name in new {
            drop(family.with_label_values(&[name, word]));
        }
    }
}

fn opts(definition: &Definition) -> Opts {
    Opts::new(definition.name, definition.help)
}

fn buckets(definition: &Definition, bounds: &[f64]) -> HistogramOpts {
    HistogramOpts::new(definition.name, definition.help).buckets(bounds.to_vec())
}

fn counters<const N: usize>(family: &Family<N>) -> Result<IntCounterVec, prometheus::Error> {
    let labels: Vec<_> = family
        .definition
        .labels
        .iter()
        .map(|label| label.name)
        .collect();
    IntCounterVec::new(opts(&family.definition), &labels)
}

/// The gathered labels of a metric, in the table's order.
fn labels<'a, const N: usize>(
    definition: &Definition,
    metric: &'a prometheus::proto::Metric,
) -> [&'a str; N] {
    let value = |name: &str| {
        metric
            .get_label()
            .iter()
            .find(|pair| pair.name() == name)
            .map_or("", |pair| pair.value())
    };
    std::array::from_fn(|index| {
        definition
            .labels
            .get(index)
            .map_or("", |label| value(label.name))
    })
}

fn gathered(collector: &impl Collector) -> impl Iterator<Item = prometheus::proto::Metric> {
    collector
        .collect()
        .into_iter()
        .flat_map(|mut family: MetricFamily| family.take_metric())
}

fn counts<const N: usize>(
    page: &mut SnapshotBuilder,
    family: &Family<N>,
    collector: &impl Collector,
) {
    for metric in gathered(collector) {
        page.push(
            family,
            labels(&family.definition, &metric),
            metric.get_counter().get_value(),
        );
    }
}

fn histograms<const N: usize>(
    page: &mut SnapshotBuilder,
    family: &HistogramFamily<N>,
    collector: &impl Collector,
) {
    for metric in gathered(collector) {
        let histogram = metric.get_histogram();
        let bounds = histogram
            .get_bucket()
            .iter()
            .map(|bucket| (bucket.upper_bound(), bucket.cumulative_count()));
        let buckets: Vec<_> = bounds.collect();
        let (sum, count) = (histogram.get_sample_sum(), histogram.get_sample_count());
        page.push_histogram(
            family,
            labels(&family.definition, &metric),
            &Cumulative {
                buckets: &buckets,
                sum,
                count,
            },
        );
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_metrics::{Snapshot, encode};

    use super::*;

    #[test]
    fn what_was_counted_is_on_the_page() {
        let metrics = Metrics::new().expect("the table is sound");
        metrics.expect(["phone"].into(), [].into());
        metrics.answered("am", "accepted", Duration::from_millis(3));
        metrics.told("phone", Duration::from_secs(4));
        metrics.committed(Duration::from_millis(3), Some(&JournalError::Full));
        metrics.rate_limited("phone", Some("something new"));
        let mut page = Snapshot::builder(1000);
        metrics.show(&mut page);
        let page = page.finish();
        assert_eq!(page.dropped(), 0);
        let mut text = String::new();
        encode(families::TABLE, &[&page], &mut text);
        for line in [
            "gjallarhorn_router_webhooks_total{sender=\"am\",result=\"accepted\"} 1",
            "gjallarhorn_router_deliveries_total{target=\"phone\",outcome=\"delivered\"} 0",
            "gjallarhorn_router_notification_latency_seconds_bucket{target=\"phone\",le=\"5\"} 1",
            "gjallarhorn_router_journal_errors_total{reason=\"full\"} 1",
            "gjallarhorn_router_rate_limited_total{target=\"phone\",scope=\"none\"} 1",
            "gjallarhorn_router_journal_commit_duration_seconds_count 1",
        ] {
            assert!(text.contains(line), "{line} in\n{text}");
        }
    }

    #[test]
    fn the_table_passes_the_house_lint() {
        assert_eq!(gjallarhorn_metrics::lint::table(families::TABLE), []);
    }
}

//! A set of samples. They are formatted once, when the snapshot is made, and copied at every
//! scrape.

use std::collections::BTreeMap;
use std::hash::{BuildHasher as _, Hasher as _};

use foldhash::HashSet;
use foldhash::quality::RandomState;

use crate::family::{Allowed, Definition, Family, HistogramFamily};
use crate::histogram::Cumulative;
use crate::value::Value;

/// The capacity of the lines of a new family. Growing them copies them, which is expensive with
/// musl.
const FAMILY_BYTES: usize = 1024;

/// Formatted samples that were read together. Immutable; newer samples are a new snapshot.
#[derive(Clone, Debug, Default)]
pub struct Snapshot {
    /// The name and the formatted lines of each family, in the order of the first sample.
    families: Vec<(&'static str, String)>,
    series: usize,
    drops: Drops,
    over_limit: BTreeMap<&'static str, usize>,
}

/// Number of dropped samples by reason. Either there is a bug, or the machine has more than the
/// limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Drops {
    /// Over the limit of series.
    pub over_limit: usize,
    /// A label value or state that is not in the family table, or an invalid histogram.
    pub outside_table: usize,
    /// A duplicate series. Prometheus refuses a page with two samples of one series.
    pub twice: usize,
}

impl Snapshot {
    /// An empty builder for at most `limit` series. Further samples are dropped and counted.
    #[must_use]
    pub fn builder(limit: usize) -> SnapshotBuilder {
        SnapshotBuilder {
            limit,
            ..SnapshotBuilder::default()
        }
    }

    /// Number of series.
    #[must_use]
    pub fn series(&self) -> usize {
        self.series
    }

    /// Number of dropped samples.
    #[must_use]
    pub fn dropped(&self) -> usize {
        self.drops.over_limit + self.drops.outside_table + self.drops.twice
    }

    /// Number of dropped samples by reason.
    #[must_use]
    pub fn drops(&self) -> Drops {
        self.drops
    }

    /// The families with samples over the limit of series, and their number.
    pub fn over_limit(&self) -> impl Iterator<Item = (&'static str, usize)> {
        self.over_limit
            .iter()
            .map(|(family, count)| (*family, *count))
    }

    /// The formatted lines of a family; empty if it has no samples.
    #[must_use]
    pub(crate) fn lines(&self, definition: &Definition) -> &str {
        let found = self
            .families
            .iter()
            .find(|(name, _)| *name == definition.name);
        found.map(|(_, lines)| lines.as_str()).unwrap_or_default()
    }
}

/// Collects samples for a [`Snapshot`].
#[derive(Debug, Default)]
pub struct SnapshotBuilder {
    families: Vec<(&'static str, String)>,
    /// A hash of the name and labels of every series so far. Two series with the same 64 bits are
    /// less likely than a bad memory.
    seen: HashSet<u64>,
    hasher: RandomState,
    series: usize,
    limit: usize,
    drops: Drops,
    over_limit: BTreeMap<&'static str, usize>,
}

impl SnapshotBuilder {
    /// Adds one sample.
    ///
    /// A label too few or too many does not compile:
    /// ```compile_fail,E0308
    /// gjallarhorn_metrics::families! {
    ///     /// Size of the pool.
    ///     pub POOL_SIZE = gauge "zfs_pool_size_bytes" Bytes [pool];
    /// }
    /// let mut samples = gjallarhorn_metrics::Snapshot::builder(10);
    /// samples.push(&POOL_SIZE, ["tank", "online"], 1_u64);
    /// ```
    /// Neither does a plain value for a histogram:
    /// ```compile_fail,E0308
    /// gjallarhorn_metrics::families! {
    ///     /// Time that an answer took.
    ///     pub ANSWER = histogram "answer_duration_seconds" Seconds [];
    /// }
    /// let mut samples = gjallarhorn_metrics::Snapshot::builder(10);
    /// samples.push(&ANSWER, [], 1.5);
    /// ```
    pub fn push<const N: usize>(
        &mut self,
        family: &Family<N>,
        labels: [&str; N],
        value: impl Into<Value>,
    ) {
        let definition = &family.definition;
        if self.admits(definition, &labels, 1) {
            write_line(
                self.family(definition),
                definition,
                "",
                pairs(definition, &labels),
                value.into(),
            );
        }
    }

    /// Adds one sample if there is a value. Without one, the metric is absent.
    pub fn push_some<const N: usize>(
        &mut self,
        family: &Family<N>,
        labels: [&str; N],
        value: Option<impl Into<Value>>,
    ) {
        if let Some(value) = value {
            self.push(family, labels, value);
        }
    }

    /// Adds a state: one sample for every value that the **last** label allows, 1 for `current` and
    /// 0 for the others. `labels` has the values of the other labels; its last element is
    /// overwritten.
    ///
    /// If `current` is not in the table, all samples are dropped. With only zeros, an alert on
    /// `state!="online"` would never fire.
    pub fn push_states<const N: usize>(
        &mut self,
        family: &Family<N>,
        mut labels: [&str; N],
        current: &str,
    ) {
        let words = match family.definition.labels.last().map(|label| label.allowed) {
            Some(Allowed::OneOf(words)) if words.contains(&current) => words,
            _ => {
                self.drops.outside_table += 1;
                return;
            }
        };
        for word in words {
            labels[N - 1] = word;
            self.push(family, labels, *word == current);
        }
    }

    /// Adds a histogram: its buckets, the bucket `+Inf`, sum and count. If one of these is invalid,
    /// the whole histogram is dropped.
    pub fn push_histogram<const N: usize>(
        &mut self,
        family: &HistogramFamily<N>,
        labels: [&str; N],
        histogram: &Cumulative<'_>,
    ) {
        let definition = &family.definition;
        let Some(buckets) = histogram.finite() else {
            self.drops.outside_table += 1;
            return;
        };
        if !self.admits(definition, &labels, buckets.len() + 3) {
            return;
        }
        let lines = self.family(definition);
        for (bound, count) in buckets
            .iter()
            .copied()
            .chain([(f64::INFINITY, histogram.count)])
        {
            let bound = Value::from(bound).to_string();
            let labels = pairs(definition, &labels).chain([("le", bound.as_str())]);
            write_line(lines, definition, "_bucket", labels, count.into());
        }
        write_line(
            lines,
            definition,
            "_sum",
            pairs(definition, &labels),
            histogram.sum.into(),
        );
        write_line(
            lines,
            definition,
            "_count",
            pairs(definition, &labels),
            histogram.count.into(),
        );
    }

    /// Adds the samples of `push` together or not at all: they count as over the limit unless there
    /// is room for `most` series, and so do all later ones. Returns whether none of them was over
    /// the limit.
    pub fn together(&mut self, most: usize, push: impl FnOnce(&mut SnapshotBuilder)) -> bool {
        if self.series + most > self.limit {
            self.limit = self.series;
        }
        let before = self.drops.over_limit;
        push(self);
        self.drops.over_limit == before
    }

    /// Makes the snapshot.
    #[must_use]
    pub fn finish(self) -> Snapshot {
        let mut families = self.families;
        let oversized = families
            .iter_mut()
            .filter(|(_, lines)| lines.capacity() > 2 * lines.len());
        oversized.for_each(|(_, lines)| lines.shrink_to_fit());
        Snapshot {
            families,
            series: self.series,
            drops: self.drops,
            over_limit: self.over_limit,
        }
    }

    /// Whether a sample with these labels and `more` series can be added. Counts the series, or the
    /// dropped sample.
    fn admits(&mut self, definition: &Definition, labels: &[&str], more: usize) -> bool {
        if !definition
            .labels
            .iter()
            .zip(labels)
            .all(|(label, value)| label.allowed.allows(value))
        {
            self.drops.outside_table += 1;
        } else if self.series + more > self.limit {
            self.drops.over_limit += 1;
            *self.over_limit.entry(definition.name).or_default() += 1;
        } else if !self.seen.insert(self.series_hash(definition, labels)) {
            self.drops.twice += 1;
        } else {
            self.series += more;
            return true;
        }
        false
    }

    /// Includes the length of each label. Without it, foldhash often gives `["\0", ""]` and
    /// `["", "\0"]` the same hash.
    fn series_hash(&self, definition: &Definition, labels: &[&str]) -> u64 {
        let mut hasher = self.hasher.build_hasher();
        hasher.write(definition.name.as_bytes());
        for label in labels {
            hasher.write_usize(label.len());
            hasher.write(label.as_bytes());
        }
        hasher.finish()
    }

    /// The formatted lines of a family.
    fn family(&mut self, definition: &Definition) -> &mut String {
        let known = self
            .families
            .iter()
            .position(|(name, _)| *name == definition.name);
        let at = known.unwrap_or_else(|| {
            self.families
                .push((definition.name, String::with_capacity(FAMILY_BYTES)));
            self.families.len() - 1
        });
        &mut self.families[at].1
    }
}

/// Label names with their values.
fn pairs<'a>(
    definition: &'a Definition,
    values: &'a [&'a str],
) -> impl Iterator<Item = (&'a str, &'a str)> {
    definition
        .labels
        .iter()
        .map(|label| label.name)
        .zip(values.iter().copied())
}

/// Writes the line of one sample. `suffix` is appended to the name of a histogram.
fn write_line<'a>(
    out: &mut String,
    definition: &Definition,
    suffix: &str,
    labels: impl Iterator<Item = (&'a str, &'a str)>,
    value: Value,
) {
    out.push_str(definition.name);
    out.push_str(suffix);
    write_labels(out, labels);
    out.push(' ');
    value.write(out);
    out.push('\n');
}

/// Writes `{name="value",…}`, or nothing without labels.
fn write_labels<'a>(out: &mut String, labels: impl Iterator<Item = (&'a str, &'a str)>) {
    let mut open = "{";
    for (name, value) in labels {
        out.push_str(open);
        open = "\",";
        out.push_str(name);
        out.push_str("=\"");
        escape(out, value, *b"\\\"\n");
    }
    if open != "{" {
        out.push_str("\"}");
    }
}

/// Copies `text` with a backslash before each of `special`, which are ASCII; a line feed becomes
/// `\n`.
fn escape<const N: usize>(out: &mut String, mut text: &str, special: [u8; N]) {
    while let Some(at) = text.bytes().position(|byte| special.contains(&byte)) {
        let (before, rest) = text.split_at(at);
        out.push_str(before);
        out.push('\\');
        out.push_str(if rest.starts_with('\n') {
            "n"
        } else {
            &rest[..1]
        });
        text = &rest[1..];
    }
    out.push_str(text);
}

//! Laws that hold for whatever a machine may call its things and count in them.

use std::collections::BTreeMap;

use gjallarhorn_metrics::{Cumulative, Family, Snapshot, Value, encode, families};
use proptest::prelude::*;

families! {
    /// Anything at all.
    pub FIRST = gauge "anything_first" None [one, other];
    /// Anything at all, with "quotes".
    pub SECOND = counter "anything_second_total" None [one, other];
    /// Anything at all in buckets.
    pub THIRD = histogram "anything_third_seconds" Seconds [one];
}

/// Any text: short ones that meet often, and whatever Unicode has.
fn label() -> impl Strategy<Value = String> {
    prop_oneof![
        r#"[ab\\"\n\r\t\u{0} {},=]{0,3}"#,
        any::<String>(),
        Just(String::from("\u{202e}\u{feff}"))
    ]
}

fn value() -> impl Strategy<Value = Value> {
    let special = [
        f64::NAN,
        f64::INFINITY,
        f64::NEG_INFINITY,
        -0.0,
        f64::MIN_POSITIVE,
        5e-324,
        f64::MAX,
        1e16,
        1e-5,
    ];
    prop_oneof![
        any::<u64>().prop_map(Value::Integer),
        (1_u64 << 53..).prop_map(Value::Integer),
        any::<i64>().prop_map(Value::Signed),
        any::<u64>().prop_map(|bits| Value::Float(f64::from_bits(bits))),
        any::<f64>().prop_map(Value::Float),
        proptest::sample::select(special.to_vec()).prop_map(Value::Float),
    ]
}

/// (family, labels, value) and in which of three snapshots.
fn samples() -> impl Strategy<Value = Vec<(bool, String, String, Value, usize)>> {
    proptest::collection::vec(
        (any::<bool>(), label(), label(), value(), 0..3_usize),
        0..40,
    )
}

/// The lines of a page that are no comments. Only a line feed ends one.
fn sample_lines(page: &str) -> Vec<&str> {
    let lines = page.split_terminator('\n');
    lines.filter(|line| !line.starts_with('#')).collect()
}

/// A label's value with the three escapes of the text format.
fn escaped(label: &str) -> String {
    label
        .replace('\\', r"\\")
        .replace('"', "\\\"")
        .replace('\n', r"\n")
}

fn rising() -> impl Strategy<Value = Vec<(f64, u64)>> {
    proptest::collection::vec((any::<u32>(), 0..1000_u64), 0..12).prop_map(|steps| {
        let mut total = 0;
        let mut buckets: Vec<(f64, u64)> = steps
            .into_iter()
            .map(|(bound, _)| (f64::from(bound) / 7.0, 0))
            .collect();
        buckets.sort_by(|a, b| a.0.total_cmp(&b.0));
        buckets.dedup_by(|a, b| a.0.to_bits() == b.0.to_bits());
        for (number, bucket) in buckets.iter_mut().enumerate() {
            total += number as u64;
            bucket.1 = total;
        }
        buckets
    })
}

/// Each builder has another seed for its hash, and a weak hash loses a series only with some seeds.
#[test]
fn labels_that_differ_only_in_length_are_different_series() {
    let labels: Vec<String> = (0..18)
        .flat_map(|length| ["\0".repeat(length), "1".repeat(length + 1)])
        .collect();
    for _ in 0..20 {
        let mut samples = Snapshot::builder(labels.len().pow(2));
        for one in &labels {
            for other in &labels {
                samples.push(&FIRST, [one, other], 1_u64);
            }
        }
        assert_eq!(samples.finish().dropped(), 0);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    /// What is pushed is on the page: nothing lost, nothing twice, nothing changed.
    #[test]
    fn a_page_has_what_was_pushed(samples in samples()) {
        let mut builders = [Snapshot::builder(1000), Snapshot::builder(1000), Snapshot::builder(1000)];
        for (first, one, other, value, snapshot) in &samples {
            let family: &Family<2> = if *first { &FIRST } else { &SECOND };
            builders[*snapshot].push(family, [one, other], *value);
        }
        let snapshots = builders.map(gjallarhorn_metrics::SnapshotBuilder::finish);
        let within: usize = snapshots.iter().map(Snapshot::dropped).sum();
        let mut page = String::new();
        let across = encode(TABLE, &snapshots.each_ref(), &mut page);

        let mut expected = BTreeMap::new();
        for wanted in 0..3 {
            for (first, one, other, value, _) in samples.iter().filter(|sample| sample.4 == wanted) {
                expected.entry((!first, one.clone(), other.clone())).or_insert(*value);
            }
        }
        let line = |((is_second, one, other), value): ((bool, String, String), Value)| {
            let name = if is_second { SECOND.definition.name } else { FIRST.definition.name };
            format!("{name}{{one=\"{}\",other=\"{}\"}} {value}", escaped(&one), escaped(&other))
        };
        let (mut expected, mut lines) = (Vec::from_iter(expected.into_iter().map(line)), sample_lines(&page));
        expected.sort_unstable();
        lines.sort_unstable();
        prop_assert_eq!(within + across + lines.len(), samples.len());
        prop_assert_eq!(lines, expected);
    }

    /// Any good histogram has its buckets, the one for infinity, a sum and a count.
    #[test]
    fn a_good_histogram_is_whole(buckets in rising(), more in 0..9_u64, sum in any::<f64>(), one in label()) {
        let count = buckets.last().map_or(0, |last| last.1) + more;
        let mut samples = Snapshot::builder(100);
        samples.push_histogram(&THIRD, [&one], &Cumulative { buckets: &buckets, sum, count });
        let mut page = String::new();
        encode(TABLE, &[&samples.finish()], &mut page);
        let (lines, last) = (sample_lines(&page), format!("anything_third_seconds_count{{one=\"{}\"}} {count}", escaped(&one)));
        prop_assert_eq!(lines.len(), buckets.len() + 3);
        prop_assert_eq!(lines.last(), Some(&last.as_str()));
    }

    /// Any buckets at all: the counts on the page never fall.
    #[test]
    fn no_histogram_breaks_a_page(buckets in proptest::collection::vec((any::<f64>(), any::<u64>()), 0..4), count: u64) {
        let mut samples = Snapshot::builder(100);
        samples.push_histogram(&THIRD, ["x"], &Cumulative { buckets: &buckets, sum: 0.0, count });
        let mut page = String::new();
        encode(TABLE, &[&samples.finish()], &mut page);
        let counted = sample_lines(&page).into_iter().filter(|line| !line.contains("_sum"));
        prop_assert!(counted.map(|line| line.rsplit_once(' ').unwrap().1.parse::<u64>().unwrap()).is_sorted(), "{}", page);
    }

    /// A value reads back bit for bit.
    #[test]
    fn values_round_trip(value in value()) {
        let text = value.to_string();
        let is_same = match value {
            Value::Integer(value) => text.parse() == Ok(value),
            Value::Signed(value) => text.parse() == Ok(value),
            Value::Float(value) if value.is_nan() => text == "NaN",
            Value::Float(value) => text.parse().map(f64::to_bits) == Ok(value.to_bits()),
        };
        prop_assert!(is_same, "{:?} -> {}", value, text);
    }
}

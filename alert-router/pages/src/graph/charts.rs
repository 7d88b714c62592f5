//! The queries for the `graph` of an alert. Nothing of a webhook gets into a query but the values
//! of the named labels, quoted, and numbers.

use gjallarhorn_daemon::catalogue;
use gjallarhorn_engine::GraphSubject;
pub(super) use gjallarhorn_rules::shown::Graph as Chart;

/// The longest value of a label in a query.
const MAX_LABEL: usize = 512;

/// The queries of one graph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Queries {
    /// The line.
    pub value: String,
    /// The threshold; `None` if there is none, or a number of it is not known.
    pub threshold: Option<String>,
}

/// The graph of an alert, if it has one.
#[must_use]
pub fn find(subject: &GraphSubject) -> Option<(&'static Chart, Queries)> {
    let name = subject.labels.get("alertname")?;
    let chart = catalogue::entry(name)?.graph.as_ref()?;
    subject.labels.get(chart.labels.first()?)?;
    let matcher = |label: &String| {
        let value = subject.labels.get(label).map_or("", String::as_str);
        // A string of JSON is one of PromQL too.
        (value.len() <= MAX_LABEL).then(|| format!("{label}={}", serde_json::Value::from(value)))
    };
    let matchers = chart
        .labels
        .iter()
        .map(matcher)
        .collect::<Option<Vec<_>>>()?
        .join(",");
    // The numbers come first, so that nothing in a label is taken for one.
    let threshold = chart.threshold.as_ref();
    let threshold = threshold.and_then(|query| with_numbers(query, name, &subject.numbers));
    let select = |query: &str| query.replace('@', &matchers);
    Some((
        chart,
        Queries {
            value: select(&chart.value),
            threshold: threshold.as_deref().map(select),
        },
    ))
}

/// Fills in the numbers that the alert names. Only a rule with the user's settings does, so the
/// others are those of the shipped rule.
fn with_numbers(query: &str, alert: &str, numbers: &str) -> Option<String> {
    let number = |name: &str| match numbers
        .split_whitespace()
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
    {
        Some(own) => own.parse::<f64>().ok().filter(|number| number.is_finite()),
        None => catalogue::default_number(alert, name),
    };
    let mut parts = query.split("${");
    let first = parts.next()?.to_owned();
    parts.try_fold(first, |query, part| {
        let (name, rest) = part.split_once('}')?;
        Some(format!("{query}({}){rest}", number(name)?))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn queries(name: &str, instance: &str, numbers: &str) -> Option<Queries> {
        let labels = [
            ("alertname", name),
            ("instance", instance),
            ("ups", "a"),
            ("job", "a"),
            ("persistentvolumeclaim", "a"),
        ];
        let labels = labels
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .into();
        find(&GraphSubject {
            labels,
            numbers: numbers.into(),
        })
        .map(|(_, queries)| queries)
    }

    #[test]
    fn the_threshold_is_the_users_or_the_shipped_one_and_never_a_query() {
        let threshold = |numbers| {
            queries("ZfsPoolCapacity", "odin", numbers)
                .unwrap()
                .threshold
        };
        assert_eq!(threshold("").as_deref(), Some("(90)"));
        assert_eq!(
            threshold("percent_free=1 percent=93.5").as_deref(),
            Some("(93.5)")
        );
        assert_eq!(
            (threshold("percent=sum(up)"), threshold("percent=NaN")),
            (None, None)
        );
        assert_eq!(queries("NodeSwapOn", "odin", ""), None);
    }

    #[test]
    fn every_threshold_has_its_numbers_in_the_shipped_rules() {
        let mut count = 0;
        for (name, entry) in &catalogue::catalogue().unwrap().alerts {
            if entry.graph.iter().any(|chart| chart.threshold.is_some()) {
                let threshold = queries(name, "a", "").unwrap().threshold;
                assert!(threshold.is_some(), "{name}");
                count += 1;
            }
        }
        assert!(count > 10, "{count}");
    }

    #[test]
    fn a_label_stays_one_string() {
        let value = queries("PiHot", "a\"} or up{b=\"\\@${celsius}\n", "")
            .unwrap()
            .value;
        assert_eq!(
            value,
            r#"max(rpi_temperature_celsius{instance="a\"} or up{b=\"\\@${celsius}\n",sensor=~"soc|soc_kernel"})"#
        );
    }
}

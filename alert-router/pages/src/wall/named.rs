//! One query for many numbers. Each series has the name of its number in the label `number`.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::prometheus::Series;

/// The characters up to which queries are joined. A proxy may refuse a URL of more than 8 KiB.
const LONGEST: usize = 4500;

/// As few queries as possible, from the names and their queries.
pub(super) fn queries(parts: impl IntoIterator<Item = (String, String)>) -> Vec<String> {
    let mut queries: Vec<String> = Vec::new();
    for (name, query) in parts {
        let part = format!("label_replace({query}, \"number\", \"{name}\", \"\", \"\")");
        let has_room = |one: &&mut String| one.len() + part.len() < LONGEST;
        match queries.iter_mut().find(has_room) {
            Some(query) => query.extend([" or ", &part]),
            None => queries.push(part),
        }
    }
    queries
}

/// Only the series of targets that are up. After a restart of Prometheus, the last samples of the
/// others count as current for five minutes.
pub(super) fn fresh(query: &str) -> String {
    format!("({query}) and on (job, instance) up == 1")
}

/// The same for the series of `query` that have the labels of `metric`, and only if the latest
/// scrape had that. Those that it lacks would stay for as long.
pub(super) fn latest(query: &str, metric: &str) -> String {
    // A kubelet is several targets with one job and one instance.
    let scraped = "max by (job, instance) (timestamp(up))";
    fresh(&format!(
        "({query}) and timestamp({metric}) >= on (job, instance) group_left () {scraped}"
    ))
}

/// The responses to [`queries`].
#[derive(Clone, Debug, Default)]
pub(crate) struct Named(BTreeMap<String, Vec<Series>>);

impl Named {
    pub(super) fn of(series: impl IntoIterator<Item = Series>) -> Named {
        let mut named = Named::default();
        for one in series {
            let name = one.label("number").to_owned();
            named.0.entry(name).or_default().push(one);
        }
        named
    }

    /// The series of one number.
    pub(crate) fn all(&self, name: &str) -> &[Series] {
        self.0.get(name).map_or(&[], Vec::as_slice)
    }
}

/// The value of a series, unless it is `NaN`.
pub(crate) fn value(series: &Series) -> Option<f64> {
    let value = series.value.1.parse::<f64>().ok();
    value.filter(|value| !value.is_nan())
}

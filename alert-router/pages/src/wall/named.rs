//! One query for many numbers. Each series has the name of its number in the label `number`.

use gjallarhorn_daemon::api::prometheus::Series;

/// From the names and their queries.
pub(super) fn query(parts: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>) -> String {
    let mut named = Vec::new();
    for (name, query) in parts {
        let (name, query) = (name.as_ref(), query.as_ref());
        named.push(format!(
            "label_replace({query}, \"number\", \"{name}\", \"\", \"\")"
        ));
    }
    named.join(" or ")
}

/// The series of one number.
pub(super) fn all<'a>(response: &'a [Series], name: &'a str) -> impl Iterator<Item = &'a Series> {
    response
        .iter()
        .filter(move |one| one.label("number") == name)
}

/// The value of a series, unless it is `NaN`.
pub(super) fn value(series: &Series) -> Option<f64> {
    let value = series.value.1.parse::<f64>().ok();
    value.filter(|value| !value.is_nan())
}

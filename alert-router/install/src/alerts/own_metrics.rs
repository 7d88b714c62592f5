//! A person's own rules that Prometheus has loaded, and that read a metric without series.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::query;

use super::names::{listed, shown};
use super::prometheus::Loaded;
use super::remark::{Remark, Verdict};

/// The words of PromQL that stand alone, and the series that an idle Prometheus lacks.
const NO_METRICS: &str =
    "ALERTS ALERTS_FOR_STATE Inf NaN and atan2 bool group_left group_right offset or unless";
/// The words that a list of labels follows.
const LISTS: [&str; 6] = [
    "by",
    "without",
    "on",
    "ignoring",
    "group_left",
    "group_right",
];

/// One remark for each such rule.
pub(super) async fn remarks(api: &Api, loaded: &Loaded) -> Vec<Remark> {
    let (mut has_series, mut remarks) = (BTreeMap::new(), Vec::new());
    // A rule with `absent` is meant for that case.
    for rule in loaded
        .own_rules()
        .filter(|rule| !rule.query.contains("absent"))
    {
        let mut lacking = Vec::new();
        for selector in selectors(&rule.query) {
            if !has_series.contains_key(&selector) {
                let Ok(series) = query(api, &format!("group({selector})")).await else {
                    return vec![
                        Verdict::NotChecked.because("whether your rules have their metrics"),
                    ];
                };
                has_series.insert(selector.clone(), !series.is_empty());
            }
            if !has_series[&selector] && !lacking.contains(&selector) {
                lacking.push(selector);
            }
        }

        if !lacking.is_empty() {
            remarks.push(Verdict::Doubtful.because(format!(
                "your rule {} reads {}, of which Prometheus has no series. If its program is not scraped, run \
                 `sudo gjallarhorn-router setup --scrape NAME=HOST:PORT`",
                shown(&rule.name),
                listed(lacking.iter().map(String::as_str))
            )));
        }
    }
    remarks
}

/// The metrics of a query as Prometheus prints it, each with its `job` if the query names that.
/// Other matchers may select a fault, which has no series as a rule.
fn selectors(query: &str) -> Vec<String> {
    let is_letter = |letter: char| letter.is_ascii_alphanumeric() || "_:.".contains(letter);
    let (mut found, mut rest) = (Vec::new(), query);
    while let Some(first) = rest.chars().next() {
        let (word, after) = rest.split_at(rest.find(|one| !is_letter(one)).unwrap_or(rest.len()));
        rest = match first {
            '"' => after_text(rest),
            '{' => after_bracket(rest, '}'),
            '[' => after_bracket(rest, ']'),
            _ if word.is_empty() => &rest[first.len_utf8()..],
            _ if LISTS.contains(&word) && after.starts_with(" (") => after_bracket(after, ')'),
            _ => after,
        };

        let is_call = ["(", " (", " by (", " without ("]
            .iter()
            .any(|start| after.starts_with(start));
        let is_name = !word.is_empty() && !first.is_ascii_digit() && first != '.';
        if is_name && !is_call && !NO_METRICS.split(' ').any(|known| known == word) {
            found.push(format!("{word}{}", job(after).unwrap_or_default()));
        }
    }
    found
}

/// `{job="loki"}`, if a text begins with matchers that have this one.
fn job(text: &str) -> Option<String> {
    let matchers = &text[..text.len() - after_bracket(text, '}').len()];
    let mut matchers = matchers.strip_prefix('{')?.split([',', '}']);
    let job = matchers.find(|one| one.starts_with("job=\"") && one.ends_with('"'))?;
    Some(format!("{{{job}}}"))
}

/// What follows the string with which a text begins.
fn after_text(text: &str) -> &str {
    let mut letters = text.chars();
    letters.next();
    while let Some(letter) = letters.next().filter(|letter| *letter != '"') {
        if letter == '\\' {
            letters.next();
        }
    }
    letters.as_str()
}

/// What follows the first `closing` that is in no string.
fn after_bracket(mut text: &str, closing: char) -> &str {
    while let Some(at) = text.find(['"', closing]) {
        if let Some(rest) = text[at..].strip_prefix(closing) {
            return rest;
        }
        text = after_text(&text[at..]);
    }
    ""
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn only_metrics_are_taken_from_a_query() {
        let query = r#"sum by (a, b) (rate(x_total{job="loki",y=~"}\"z"}[5m:1m] offset 1h)) > bool 1e+06 \
            * on (c) group_left (d) label_replace(a:b, "e", "f", "", "") or up{job!="g"} unless ALERTS"#;
        assert_eq!(selectors(query), [r#"x_total{job="loki"}"#, "a:b", "up"]);
    }

    proptest! {
        #[test]
        fn any_text_gives_only_its_own_words(query in r#"[a-c{}\[\]()"\\ ,=é1.]{0,40}"#) {
            for selector in selectors(&query) {
                prop_assert!(query.contains(&selector));
            }
        }
    }
}

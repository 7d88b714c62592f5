//! The queries whose values are the verdicts, and what each value means. `cargo xtask generate`
//! makes them from `dashboards/source/verdicts.yml`, as it does those of Grafana.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use gjallarhorn_daemon::api::prometheus::Series;
use serde::Deserialize;

use super::{Kind, Verdict};
use crate::wall::named::Named;

/// The name of the query that has a series if alerts can fire.
const PROVEN: &str = "proven";

/// A damaged file has no queries, so nothing is healthy. A test reads it.
static FILE: LazyLock<File> =
    LazyLock::new(|| yaml_serde::from_str(include_str!("queries.yaml")).unwrap_or_default());

#[derive(Debug, Default, Deserialize)]
struct File {
    proven: String,
    full_in: String,
    kinds: BTreeMap<Kind, Judge>,
}

#[derive(Debug, Deserialize)]
struct Judge {
    query: String,
    named: Vec<String>,
    codes: BTreeMap<String, Code>,
}

#[derive(Debug, Deserialize)]
struct Code {
    verdict: Verdict,
    word: String,
    mark: String,
    #[serde(default)]
    of_alert: bool,
}

/// What is said about a thing. Of two, the greater is the worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Judged {
    pub verdict: Verdict,
    /// Higher for the graver of two findings.
    rank: u16,
    /// The reason: `DEGRADED`, `has an alert`.
    pub word: &'static str,
    /// The class of its mark on the wall.
    pub class: &'static str,
    /// It has no fault of its own, so the word only says that there is an alert.
    pub of_alert: bool,
}

impl Judged {
    pub(crate) const NO_DATA: Judged = Judged {
        verdict: Verdict::Unknown,
        rank: 0,
        word: "no data",
        class: "unsure",
        of_alert: false,
    };
}

/// The query of a kind of thing, and what its values mean.
pub(crate) trait Queried: Sized {
    /// The name of its query.
    fn query_name(self) -> String;

    /// Each thing of this kind, as a series with its labels.
    fn all(self, answer: &Named) -> impl Iterator<Item = (&Series, Judged)>;

    /// Whether an alert is about this kind, although its labels do not show that.
    fn has_alert(self, name: &str) -> bool;
}

impl Queried for Kind {
    fn query_name(self) -> String {
        format!("{self:?} verdict")
    }

    fn all(self, answer: &Named) -> impl Iterator<Item = (&Series, Judged)> {
        let all = answer.all(&self.query_name()).iter();
        all.map(move |series| (series, judged(self, &series.value.1)))
    }

    fn has_alert(self, name: &str) -> bool {
        let judge = FILE.kinds.get(&self);
        judge.is_some_and(|judge| judge.named.iter().any(|one| one == name))
    }
}

fn judged(kind: Kind, code: &str) -> Judged {
    let Some(meaning) = FILE.kinds.get(&kind).and_then(|one| one.codes.get(code)) else {
        return Judged::NO_DATA;
    };
    Judged {
        verdict: meaning.verdict,
        // The hundreds are those of its alerts.
        rank: code.parse::<f64>().map_or(0, |code| code as u16 % 100),
        word: &meaning.word,
        class: &meaning.mark,
        of_alert: meaning.of_alert,
    }
}

/// The lowest value of its query that means this, for the answers of a fake Prometheus.
#[cfg(test)]
pub(crate) fn code(kind: Kind, verdict: Verdict, word: Option<&str>) -> &'static str {
    let is_it =
        |code: &Code| code.verdict == verdict && word.map_or(!code.of_alert, |it| code.word == it);
    let codes = FILE.kinds[&kind].codes.iter().filter(|one| is_it(one.1));
    let lowest = codes.min_by_key(|(code, _)| code.parse::<f64>().unwrap() as u16);
    lowest.unwrap().0
}

/// The queries with their names.
pub(crate) fn queries() -> impl Iterator<Item = (String, String)> {
    let kinds = FILE.kinds.iter();
    let verdicts = kinds.map(|(kind, judge)| (kind.query_name(), judge.query.clone()));
    verdicts.chain([(PROVEN.to_owned(), FILE.proven.clone())])
}

/// Whether alerts can fire. Without that nothing is healthy.
pub(crate) fn is_proven(answer: &Named) -> bool {
    !answer.all(PROVEN).is_empty()
}

/// The query for the days until each growing pool is full, and -1 for one that is known not to
/// grow steadily. It reads five days of samples.
pub(crate) fn full_in() -> &'static str {
    &FILE.full_in
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_has_its_query_and_an_unknown_code_is_not_healthy() {
        assert_eq!(FILE.kinds.len(), 9);
        assert_eq!(judged(Kind::Pool, "0").verdict, Verdict::Healthy);
        for code in ["NaN", "99", ""] {
            assert_eq!(judged(Kind::Pool, code), Judged::NO_DATA);
        }
    }
}

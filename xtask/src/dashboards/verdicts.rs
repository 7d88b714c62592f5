//! Makes one query for each kind of thing in `dashboards/source/verdicts.yml`.
//!
//! Its value is a code: the rank of the worst finding, plus what the term `alarms` adds for the
//! worst alert. The dashboards and the router get the same queries, and the same meaning of each
//! code.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::colours::NO_DATA;
use super::promql::operand;
use super::source::Dashboard;
use super::terms::Common;

/// The values of the term `alarms`, and what they say about a thing without a fault of its own.
const ALARMS: [(f64, Verdict, &str); 4] = [
    (0.5, Verdict::Unknown, "awaits proof"),
    (100.0, Verdict::Warning, "no alert yet"),
    (200.0, Verdict::Warning, "has an alert"),
    (300.0, Verdict::Critical, "has an alert"),
];

/// The kinds of things, by their names.
#[derive(Debug, Deserialize)]
pub(super) struct Verdicts(BTreeMap<String, Kind>);

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Kind {
    /// The labels of a verdict.
    by: String,
    /// Those of the thing, if each of its parts has a verdict.
    whole: Option<String>,
    /// The things that should have a finding.
    known: Option<String>,
    /// The term `alarms` with the labels `by`. `%1` is the pattern of `named`.
    alerts: Option<String>,
    /// The alerts about this kind whose labels do not show that.
    #[serde(default)]
    named: Vec<String>,
    /// Gives the labels `by` to `%1`, the findings with a `place`.
    places: Option<String>,
    /// Its findings are about several targets, and leave out those that are down themselves.
    #[serde(default)]
    checks_up: bool,
    /// The end of the router's query, which leaves out things that only the dashboards list.
    #[serde(default)]
    in_router: String,
    /// The worst first.
    findings: Vec<Finding>,
}

/// It has its word in the key of its verdict.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Finding {
    healthy: Option<String>,
    unknown: Option<String>,
    warning: Option<String>,
    /// Has a series, of any value, for each thing of which it is true.
    when: Option<String>,
    /// The same for a place in a pool.
    place: Option<String>,
    /// For what is healthy, but should not be green.
    colour: Option<String>,
    /// The class of its mark on the wall, if not that of its verdict.
    mark: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
enum Verdict {
    Healthy,
    Unknown,
    Warning,
    Critical,
}

/// What a code means.
#[derive(Clone, Copy, Debug, Serialize)]
struct Meaning<'a> {
    verdict: Verdict,
    word: &'a str,
    mark: &'a str,
    /// The word only says that there is an alert.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    of_alert: bool,
    #[serde(skip)]
    colour: &'a str,
}

impl Verdicts {
    /// Fills in the words of each query with a verdict.
    pub(super) fn fill_in(&self, dashboard: &mut Dashboard) -> Result<()> {
        for panel in dashboard.rows.iter_mut().flat_map(|row| &mut row.panels) {
            for ask in &mut panel.ask {
                let Some(kind) = &ask.verdict else {
                    continue;
                };
                let words = match panel.columns.first_mut() {
                    Some(column) => &mut column.words,
                    None => &mut ask.words,
                };
                *words = self.words(kind)?;
            }
        }
        Ok(())
    }

    pub(super) fn parse(text: &str) -> Result<Self> {
        yaml_serde::from_str(text).context("read dashboards/source/verdicts.yml")
    }

    /// `verdict(KIND)`, its code `no_data(KIND)`, and `at_least_warning(KIND)` for the things that
    /// have a fault.
    pub(super) fn terms(&self) -> Result<Vec<(String, String)>> {
        let mut terms = Vec::new();
        for (name, kind) in &self.0 {
            let ranked = kind.ranked().with_context(|| name.clone())?;
            let is_mild = |(_, _, one): &&(_, _, Meaning)| one.verdict < Verdict::Warning;
            let first_fault = ranked.iter().filter(is_mild).count();
            terms.push((format!("no_data({name})"), kind.no_data()?.to_string()));
            terms.push((format!("verdict({name})"), kind.query()?));
            terms.push((
                format!("at_least_warning({name})"),
                format!("@verdict({name}) >= {first_fault}"),
            ));
        }
        Ok(terms)
    }

    /// `TEXT COLOUR` for each code of a kind.
    pub(super) fn words(&self, name: &str) -> Result<BTreeMap<String, String>> {
        let kind = self.0.get(name);
        let codes = kind.with_context(|| format!("no verdict on {name}"))?;
        let word = |(code, one): (String, Meaning)| (code, format!("{} {}", one.word, one.colour));
        Ok(codes.codes()?.into_iter().map(word).collect())
    }

    /// The text of the router's file.
    pub(super) fn for_router(&self, common: &Common) -> Result<String> {
        let query = |text: &str| common.expand(text, &[]).map(|query| json!(query));

        let mut text = "# Generated by `cargo xtask generate` from dashboards/source.\n".to_owned();
        writeln!(text, "proven: {}", query("group(@proven)")?)?;
        let full_in = query("@full_in or 0 * (count by (instance, pool) (@growth) == 4) - 1")?;
        writeln!(text, "full_in: {full_in}\nkinds:")?;
        for (name, kind) in &self.0 {
            let query = query(&format!("@verdict({name}) {}", kind.in_router))?;
            writeln!(text, "  {name}:\n    query: {query}")?;
            writeln!(text, "    named: {}\n    codes:", json!(kind.named))?;
            for (code, meaning) in kind.codes()? {
                writeln!(text, "      \"{code}\": {}", json!(meaning))?;
            }
        }
        Ok(text)
    }
}

impl Kind {
    /// The findings with their ranks, the worst and highest first.
    fn ranked(&self) -> Result<Vec<(usize, &Finding, Meaning<'_>)>> {
        let ranks = (0..self.findings.len()).rev();
        let findings = ranks.zip(&self.findings);
        findings
            .map(|(rank, finding)| Ok((rank, finding, finding.meaning()?)))
            .collect()
    }

    fn no_data(&self) -> Result<usize> {
        let mut ranked = self.ranked()?.into_iter();
        let found = ranked.find(|(_, _, one)| one.word == NO_DATA);
        Ok(found.context("each kind needs the finding \"no data\"")?.0)
    }

    fn codes(&self) -> Result<Vec<(String, Meaning<'_>)>> {
        let mut codes = Vec::new();
        for (rank, _, found) in self.ranked()? {
            codes.push((rank.to_string(), found));
            for (added, verdict, word) in ALARMS.iter().filter(|_| self.alerts.is_some()) {
                let meaning = match found.verdict {
                    own if own >= *verdict => found,
                    Verdict::Warning => Meaning::new(*verdict, found.word),
                    _ => Meaning {
                        of_alert: true,
                        ..Meaning::new(*verdict, word)
                    },
                };
                codes.push(((rank as f64 + added).to_string(), meaning));
            }
        }
        Ok(codes)
    }

    fn query(&self) -> Result<String> {
        let (by, ranked) = (&self.by, self.ranked()?);

        let (mut healthy, mut others, mut places) = (Vec::new(), Vec::new(), Vec::new());
        for (rank, finding, meaning) in &ranked {
            // Any value to the power of 0 is 1, also NaN.
            let with_rank = |when: &String| format!("{rank} * {} ^ 0", operand(when));
            places.extend(finding.place.iter().map(with_rank));
            match meaning.verdict {
                Verdict::Healthy => healthy.extend(finding.when.iter().map(with_rank)),
                _ => others.extend(finding.when.iter().map(with_rank)),
            }
        }
        others.push(format!("({}) and on () @proven", healthy.join(" or ")));
        let mut found = others.join(" or ");
        if !self.checks_up {
            found = format!("({found}) and on (job, instance) up == 1");
        }
        if let Some(template) = &self.places {
            let places = template.replace("%1", &format!("({})", places.join(" or ")));
            found = format!("{places} or {found}");
        }

        if let Some(known) = &self.known {
            let rank = self.no_data()?;
            let whole = self.whole.as_ref().unwrap_or(by);
            found = format!("{found} or on ({whole}) {rank} * group by ({by}) ({known})");
        }
        let found = format!("max by ({by}) ({found})");

        // The 1000 tells a thing from an alert about none, without looking for the things twice.
        let Some(alerts) = &self.alerts else {
            return Ok(found);
        };
        let alerts = alerts.replace("%1", &self.named.join("|"));
        let alerts = format!(r#"label_replace(max by ({by}) ({alerts}), "of", "alerts", "", "")"#);
        Ok(format!(
            "sum by ({by}) (1000 + {found} or {alerts}) - 1000 >= 0"
        ))
    }
}

impl Finding {
    fn meaning(&self) -> Result<Meaning<'_>> {
        let keys = [
            (Verdict::Healthy, &self.healthy),
            (Verdict::Unknown, &self.unknown),
            (Verdict::Warning, &self.warning),
        ];
        let mut meaning = keys
            .into_iter()
            .find_map(|(verdict, word)| Some(Meaning::new(verdict, word.as_ref()?)))
            .context("a finding has no verdict")?;

        if let Some(colour) = &self.colour {
            (meaning.colour, meaning.mark) = (colour, "unsure");
        }
        meaning.mark = self.mark.as_deref().unwrap_or(meaning.mark);
        Ok(meaning)
    }
}

impl Meaning<'_> {
    fn new(verdict: Verdict, word: &str) -> Meaning<'_> {
        let (colour, mark) = match verdict {
            Verdict::Healthy => ("green", "works"),
            Verdict::Unknown => ("grey", "unsure"),
            Verdict::Warning => ("orange", "warns"),
            Verdict::Critical => ("red", "lost"),
        };
        Meaning {
            verdict,
            word,
            mark,
            of_alert: false,
            colour,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_alert_makes_a_verdict_only_worse_and_keeps_the_word_of_a_fault() -> Result<()> {
        let findings = "[{warning: DEGRADED}, {unknown: no data}, {healthy: ONLINE}]";
        let source = format!("pool: {{by: pool, alerts: a, findings: {findings}}}");
        let words = Verdicts::parse(&source)?.words("pool")?;
        for (code, word) in [
            ("0", "ONLINE green"),
            ("0.5", "awaits proof grey"),
            ("100", "no alert yet orange"),
            ("301", "has an alert red"),
            ("2.5", "DEGRADED orange"),
            ("302", "DEGRADED red"),
        ] {
            assert_eq!(words[code], word, "{code}");
        }
        Ok(())
    }
}

//! The page `/history`: the last 30 days of each host, the episodes that pass a filter, and which
//! alerts fire most often.
//!
//! `days` says when a day is green.

mod days;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use askama::Template;
use gjallarhorn_daemon::ledger::LedgerError;
use gjallarhorn_daemon::ledger::episodes::{Episode, Episodes, Filter, frequent};
use gjallarhorn_daemon::ledger::reader::LedgerReader;
use gjallarhorn_daemon::ledger::timeline::{Step, later_time};
use gjallarhorn_daemon::names::is_host;
use gjallarhorn_daemon::time::formatted;
use gjallarhorn_engine::{Severity, Standing, Timestamp};
use gjallarhorn_service::http::{Head, Route};
use jiff::tz::TimeZone;
use tokio::sync::Mutex;
use tokio::time::{Duration, Instant};
use url::form_urlencoded::Serializer;

use crate::facts::problems::ALERT_PATH;
use crate::{Controls, answer_with_form, runbooks};
use days::{Day, Hours, Month, name_in_ledger};

const PATH: &str = "/history";
/// Episodes on one page.
const SHOWN: usize = 30;
/// The most lines about what has joined one of them.
const MAX_ADDITIONS: usize = 4;
/// The most episodes in which the frequent alerts are counted.
const COUNTED: usize = 500;
const WEEK_MS: i64 = 7 * 24 * 3_600_000;
/// How long the answer of Prometheus is shown before it is asked again.
const FRESH: Duration = Duration::from_secs(60);
const SEVERITIES: [Severity; 3] = [Severity::Critical, Severity::Warning, Severity::Info];
/// The values of the filter `state`.
const STATES: [(&str, bool); 2] = [("open", true), ("ended", false)];
/// The longest text to search for.
const MAX_WORDS: usize = 200;

/// The last answer of Prometheus, which all viewers share.
type Kept = Mutex<Option<(Instant, Result<Hours, String>)>>;

/// The route of the page.
#[must_use]
pub(crate) fn route(controls: &Arc<Controls>, ledger: &Arc<LedgerReader>) -> Route {
    let (controls, ledger, kept) = (controls.clone(), ledger.clone(), Arc::new(Kept::default()));
    Route::get(PATH, move |request| {
        let (controls, ledger, kept) = (controls.clone(), ledger.clone(), kept.clone());
        async move {
            let now = controls.shared.clock.now();
            let hours = hours(&controls, &kept, now).await;
            match ledger
                .text(move |directory| body(directory, &request.head, now, hours))
                .await
            {
                Ok(body) => answer_with_form(200, "What happened", PATH, &body),
                Err(answer) => answer,
            }
        }
    })
}

/// The path of the episodes with this text.
pub(super) fn path_of(words: &str) -> String {
    let query = Serializer::new(String::new())
        .append_pair("q", words)
        .finish();
    format!("{PATH}?{query}")
}

async fn hours(controls: &Controls, kept: &Kept, now: Timestamp) -> Result<Hours, String> {
    let prometheus = controls.prometheus.as_ref().as_ref().ok_or(NO_PROMETHEUS)?;
    let mut kept = kept.lock().await;
    if let Some((_, hours)) = kept.as_ref().filter(|(at, _)| at.elapsed() < FRESH) {
        return hours.clone();
    }
    let hours = Month::until(now, &TimeZone::system())
        .ask(prometheus.api())
        .await;
    let hours = hours.map_err(|reason| format!("Prometheus cannot be reached ({reason})"));
    kept.insert((Instant::now(), hours)).1.clone()
}

const NO_PROMETHEUS: &str = "The router's configuration names no `prometheus`";

fn body(
    directory: &Path,
    head: &Head,
    now: Timestamp,
    hours: Result<Hours, String>,
) -> Result<String, LedgerError> {
    let before = head.query("before").and_then(|text| text.parse().ok());
    let filter = Filter {
        words: head
            .query_decoded("q")
            .unwrap_or_default()
            .trim()
            .chars()
            .take(MAX_WORDS)
            .collect(),
        host: head
            .query_decoded("host")
            .filter(|host| is_host(host))
            .map(|host| name_in_ledger(&host)),
        severity: SEVERITIES
            .into_iter()
            .find(|severity| head.query("severity") == Some(severity.as_str())),
        is_open: STATES
            .into_iter()
            .find(|(word, _)| head.query("state") == Some(word))
            .map(|(_, is_open)| is_open),
    };

    let ledger = Episodes::open(directory)?;
    let (episodes, older) = ledger.search(before, SHOWN, &filter)?;
    let (mut silences, mut additions) = (BTreeMap::new(), BTreeMap::new());
    for episode in &episodes {
        additions.insert(episode.id, ledger.additions(episode)?);
        silences.extend(ledger.silence(episode)?.map(|why| (episode.id, why)));
    }

    let month = Month::until(now, &TimeZone::system());
    let mut page = Page {
        filter,
        episodes,
        silences,
        additions,
        older,
        month,
        bars: BTreeMap::new(),
        no_hours: None,
        frequent: Vec::new(),
        is_whole_week: true,
    };

    if before.is_none() && page.filter == Filter::default() {
        page.no_hours = hours.as_ref().err().cloned();
        let troubles = ledger.troubles(page.month.start_ms())?;
        page.bars = page.month.bars(&hours.unwrap_or_default(), &troubles);

        let week = ledger.since(now.0.saturating_sub(WEEK_MS), COUNTED)?;
        page.is_whole_week = week.len() < COUNTED;
        page.frequent = frequent(&week);
        page.frequent.retain(|(_, count)| *count > 1);
    }
    Ok(page.to_string())
}

#[derive(Template)]
#[template(path = "history/page.html")]
struct Page {
    filter: Filter,
    episodes: Vec<Episode>,
    /// Why episodes rang late or never, by their ids.
    silences: BTreeMap<i64, String>,
    /// What has joined each episode, by its id.
    additions: BTreeMap<i64, Vec<Step>>,
    /// Where the next page begins.
    older: Option<i64>,
    month: Month,
    bars: BTreeMap<String, Vec<Day>>,
    /// Why no day can be green.
    no_hours: Option<String>,
    /// The alerts that fired more than once.
    frequent: Vec<(String, usize)>,
    /// Whether all episodes of the week were counted.
    is_whole_week: bool,
}

impl Page {
    fn days(&self) -> impl Iterator<Item = &[Episode]> {
        self.episodes.chunk_by(|one, other| day(one) == day(other))
    }

    fn silence(&self, episode: &Episode) -> Option<&String> {
        self.silences.get(&episode.id)
    }

    /// The first subjects that have joined an episode, each with its time. Its page has all.
    fn additions(&self, episode: &Episode) -> Vec<String> {
        let all = self
            .additions
            .get(&episode.id)
            .map_or(&[][..], Vec::as_slice);
        let line = |step: &Step| match episode.is_absence() {
            true => step.text.clone(),
            false => format!(
                "{} {}",
                later_time(episode.started_ms, step.at_ms),
                step.text
            ),
        };
        let mut lines = Vec::from_iter(all.iter().take(MAX_ADDITIONS).map(line));
        if all.len() > MAX_ADDITIONS {
            lines.push(format!("and {} more", all.len() - MAX_ADDITIONS));
        }
        lines
    }

    /// The query of the next page, with the same filter.
    fn older_query(&self) -> Option<String> {
        let Filter {
            words,
            host,
            severity,
            is_open,
        } = &self.filter;
        let state = STATES
            .into_iter()
            .find(|(_, state)| Some(*state) == *is_open)
            .map(|(word, _)| word);
        let keys = [
            ("q", Some(words.as_str()).filter(|words| !words.is_empty())),
            ("host", host.as_deref()),
            ("severity", severity.map(Severity::as_str)),
            ("state", state),
        ];
        let keys = keys
            .into_iter()
            .filter_map(|(key, value)| Some((key, value?)));
        Some(
            Serializer::new(String::new())
                .append_pair("before", &self.older?.to_string())
                .extend_pairs(keys)
                .finish(),
        )
    }

    fn is_filtered(&self) -> bool {
        self.filter != Filter::default()
    }

    fn has_severity(&self, severity: &Severity) -> bool {
        self.filter.severity == Some(*severity)
    }

    fn has_state(&self, word: &str) -> bool {
        STATES
            .iter()
            .any(|(known, is_open)| *known == word && self.filter.is_open == Some(*is_open))
    }
}

fn day(episode: &Episode) -> String {
    formatted(episode.started_ms, "%A, %-d %B")
}

fn time(episode: &Episode) -> String {
    formatted(episode.started_ms, "%H:%M")
}

/// The word for the severity of an episode, which is also the class of its colour.
fn severity(episode: &Episode) -> &'static str {
    if episode.is_maintenance {
        ""
    } else {
        episode.severity.map_or("", Severity::as_str)
    }
}

/// The symbol of an episode, and the class of its duration.
pub(crate) fn mark(episode: &Episode) -> (&'static str, &'static str) {
    match episode.standing {
        _ if episode.is_maintenance => ("🔧", "soft"),
        _ if episode.is_absence() => ("⚪", "soft"),
        Standing::Firing => ("🔔", "bad"),
        Standing::Unknown => ("❔", "unknown"),
        Standing::Over => ("✅", "good"),
        Standing::Removed
        | Standing::SwitchedOff
        | Standing::Unproven
        | Standing::NoLongerReported => ("⚪", "soft"),
    }
}

/// How many days of a bar there are of each kind, for a reader who does not see it.
fn summary(days: &[Day]) -> String {
    let counted = Day::ALL.map(|kind| {
        (
            kind.words().1,
            days.iter().filter(|day| **day == kind).count(),
        )
    });
    let counted = counted
        .iter()
        .filter(|(_, count)| *count > 0)
        .map(|(words, count)| format!("{words}: {count}"));
    counted.collect::<Vec<_>>().join(", ")
}

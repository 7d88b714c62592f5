//! The answer to "why did it not ring?", for a person who asks in the words of a message.
//!
//! `words` says which alerts are meant, and `story` tells what happened to one episode. For a fault
//! that has not reached the router, `pending` asks Prometheus and `unsent` Alertmanager. `missed`
//! finds those that have ended since.

pub(crate) mod missed;
mod pending;
mod story;
mod unsent;
mod words;

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use anyhow::Result;
use gjallarhorn_engine::{Labels, Timestamp};

use crate::accept;
use crate::api::alertmanager::Alertmanagers;
use crate::api::{Api, within};
use crate::config::Config;
use crate::control::present::{Live, MAX_TOLD, Present};
use crate::ledger::episodes::{Episode, Episodes, time};
use crate::ledger::{self, LedgerError};
use crate::secrets::Credentials;
use crate::text::harmless;
pub(crate) use pending::is_for_a_person;
pub use pending::pending_ms;
pub use story::{Record, Story};
pub use words::Words;
pub(crate) use words::short_id;

/// The most lines of a list.
const MAX_LISTED: usize = 10;
/// The same for the alerts that nobody has asked about.
const MAX_OTHERS: usize = 5;
/// How long a person waits for an answer of Prometheus.
const DEADLINE_SECONDS: u64 = 4;

const MISSED: &str = "Fired in Prometheus within the last day, and never reached the router \
                      (a silence or a route of Alertmanager, or the router was away):";
const OTHERS: &str = "One of these other alerts may be the reason:";

/// What `explain` says without words: which alerts have not rung, and what went wrong lately.
///
/// # Errors
/// [`LedgerError`].
pub fn lately(directory: &Path) -> Result<String, LedgerError> {
    let ledger = Episodes::open(directory)?;
    let open = ledger.open_alerts()?;
    let mut held = Vec::new();
    for episode in open.iter().filter(|one| one.first_rang_ms.is_none()) {
        let why = ledger.wait(episode)?;
        held.extend(why.map(|why| format!("{} ({why})", episode.text)));
    }

    let mut parts = Vec::from_iter(list("Alerts that are held:", &held, MAX_LISTED));
    parts.push(ledger::troubles(directory)?);
    if !open.is_empty() {
        parts.push(format!(
            "Open alerts: {}. `explain` with a host, a pool or other words says what holds one.\n",
            open.len()
        ));
    }
    Ok(parts.join("\n"))
}

/// What `explain` says about words, or about the id of a delivery. `present` asks the running
/// router, with the ids of further groups. Reads the journal on the calling thread.
///
/// # Errors
/// [`LedgerError`].
pub async fn about_words(
    config: &Config,
    what: &str,
    present: impl AsyncFnOnce(&[&str]) -> Result<Present, String>,
    now: Timestamp,
) -> Result<Explanation, LedgerError> {
    if let Some(text) = ledger::delivery(&config.state_dir, what)? {
        return Ok(Explanation {
            text,
            is_found: true,
        });
    }

    let question = Question::read(&config.state_dir, what)?;
    let present = present(&question.ids()).await;
    question.answer(config, present, now).await
}

/// Words, an alertname, a fingerprint or the id of a group, with the episodes that it names.
#[derive(Debug)]
pub struct Question {
    what: String,
    words: Words,
    ledger: Episodes,
    /// Those that go on, the newest first.
    open: Vec<Episode>,
    /// The others, the last first.
    ended: Vec<Episode>,
    /// The webhooks with such an alert, if it has no episode. A route may have dropped it.
    receipts: Option<String>,
}

/// What `explain` prints.
#[derive(Debug)]
pub struct Explanation {
    /// Lines, which have no other control characters.
    pub text: String,
    /// Whether the words name an alert, here or in Prometheus or Alertmanager.
    pub is_found: bool,
}

impl Question {
    /// Looks `what` up in the journal in `directory`.
    ///
    /// # Errors
    /// [`LedgerError`].
    pub fn read(directory: &Path, what: &str) -> Result<Question, LedgerError> {
        let (ledger, words) = (Episodes::open(directory)?, Words::new(what));
        let named = ledger.named(what, &words)?.into_iter();
        let (open, ended): (Vec<_>, Vec<_>) = named.partition(|one| one.ended_ms.is_none());

        let receipts = match open.is_empty() && ended.is_empty() {
            true => ledger::received(directory, what)?,
            false => None,
        };
        Ok(Question {
            what: what.to_owned(),
            words,
            ledger,
            open,
            ended,
            receipts,
        })
    }

    /// The ids of its first open groups. The running router does not find one by a fingerprint.
    pub fn ids(&self) -> Vec<&str> {
        let first = self.open.iter().take(MAX_TOLD);
        first.map(|episode| episode.group.as_str()).collect()
    }

    /// Tells the stories, and asks the Prometheus and the Alertmanagers of the configuration what
    /// has not arrived. `present` is the answer of the running router, or why there is none.
    ///
    /// # Errors
    /// [`LedgerError`].
    pub async fn answer(
        &self,
        config: &Config,
        present: Result<Present, String>,
        now: Timestamp,
    ) -> Result<Explanation, LedgerError> {
        let prometheus = prometheus(config);
        let named = match &prometheus {
            Ok(server) => pending::named(server, &self.words).await,
            Err(why) => Err(why.clone()),
        };

        // A server that has not answered once is not waited for again.
        let prometheus = prometheus.as_ref().ok().filter(|_| named.is_ok());
        let (mut parts, open) = self.stories(&present, prometheus).await?;
        parts.extend(self.receipts.as_deref().map(harmless_lines));

        let unsent = self.unsent(config, open > 0, now).await;
        let unsent_lines = unsent.as_deref().unwrap_or_default();
        parts.extend(list("Firing in Alertmanager:", unsent_lines, MAX_LISTED));
        if let Ok(named) = &named {
            if open == 0 && unsent_lines.is_empty() {
                parts.extend(list("Firing in Prometheus:", &named.firing, MAX_LISTED));
            }
            parts.extend(list("Pending in Prometheus:", &named.pending, MAX_LISTED));
        }

        let mut firings = Ok(Vec::new());
        if let Some(prometheus) = prometheus {
            firings = missed::firings(prometheus, &self.words, now).await;
        }
        if let (Ok(firings), Ok(named)) = (&firings, &named) {
            let lines = missed::lines(firings, &named.firing, &self.ledger, now)?;
            parts.extend(list(MISSED, &lines, MAX_LISTED));
        }
        let is_found = !parts.is_empty();

        let mut last = String::new();
        if !is_found {
            let what = harmless(&self.what);
            let _ = writeln!(last, "The router knows no alert with these words: {what}");
            last += "Name a host, a pool, a backup or a website as messages do, or an alertname.\n";
        } else if open == 0 && present.is_ok() {
            last += "The router has no such alert open.\n";
        }
        if open == 0 {
            last += &gaps(&named, &unsent);
        }
        if let Err(why) = &firings {
            let _ = writeln!(last, "What has fired in Prometheus is not known: {why}.");
        }
        if let Err(why) = &present {
            let why = harmless(why);
            let _ = writeln!(last, "What holds an alert now is not known: {why}");
        }
        parts.extend(Some(last).filter(|last| !last.is_empty()));

        if !is_found {
            let open = self.ledger.open_alerts()?.into_iter();
            let mut others = Vec::from_iter(open.map(|episode| episode.text));
            others.extend(named.into_iter().flat_map(|named| named.others));
            parts.extend(list(OTHERS, &others, MAX_OTHERS));
        }
        Ok(Explanation {
            text: parts.join("\n"),
            is_found,
        })
    }

    /// The stories of the open episodes, or else of the last alert; and how many are open.
    async fn stories(
        &self,
        present: &Result<Present, String>,
        prometheus: Option<&Api>,
    ) -> Result<(Vec<String>, usize), LedgerError> {
        let mut chosen: Vec<(Option<Episode>, Option<&Live>)> = Vec::new();
        let mut open: BTreeSet<&String> = BTreeSet::new();
        if let Ok(present) = present {
            for live in &present.first {
                let episode = self.ledger.latest(&live.group)?;
                chosen.push((episode.filter(|one| one.ended_ms.is_none()), Some(live)));
                open.insert(&live.group);
            }
            open.extend(&present.others);
        }
        for episode in &self.open {
            if open.insert(&episode.group) && chosen.len() < MAX_TOLD {
                chosen.push((Some(episode.clone()), None));
            }
        }

        let untold = open.len() - chosen.len();
        let alerts = || self.ended.iter().filter(|one| !one.is_maintenance);
        let mut earlier = alerts().count();

        // A maintenance does not hide the alert that it has held.
        let is_maintenance = |one: &Option<Episode>| one.as_ref().is_some_and(|e| e.is_maintenance);
        if let Some(last) = alerts().next()
            && untold == 0
            && chosen.iter().all(|(episode, _)| is_maintenance(episode))
        {
            chosen.push((Some(last.clone()), None));
            earlier -= 1;
        } else if let Some(last) = self.ended.first().filter(|_| chosen.is_empty()) {
            chosen.push((Some(last.clone()), None));
        }

        let mut parts = Vec::new();
        for (episode, live) in chosen {
            let record = episode.map(|episode| Record::read(&self.ledger, episode));
            let record = record.transpose()?;
            let pending_ms = match prometheus.zip(record.as_ref()) {
                Some((prometheus, record)) => pending_ms(prometheus, record).await,
                None => None,
            };
            parts.push(told(Story {
                record: record.as_ref(),
                live,
                pending_ms,
            }));
        }
        parts.extend(others(untold, earlier));
        Ok((parts, open.len()))
    }

    /// Without Alertmanagers in the configuration there are no lines.
    async fn unsent(
        &self,
        config: &Config,
        is_any_open: bool,
        now: Timestamp,
    ) -> Result<Vec<String>> {
        let access = &config.alertmanager_access;
        let secrets: Vec<_> = access.secret_files().collect();
        let roots = access.extra_root_file.as_deref();
        let credentials = Credentials::read(&secrets, roots.as_slice())?;

        let Some(alertmanagers) = Alertmanagers::from_config(config, &credentials)? else {
            return Ok(Vec::new());
        };
        unsent::named(&alertmanagers, &self.ledger, &self.words, is_any_open, now).await
    }
}

fn prometheus(config: &Config) -> Result<Api, String> {
    let url = config.prometheus.as_ref();
    let url = url.ok_or("the configuration has no `prometheus`")?;
    Api::connect(url, &config.prometheus_access, within(DEADLINE_SECONDS))
        .map_err(|error| format!("{error:#}"))
}

/// A story for a terminal.
fn told(story: Story<'_>) -> String {
    let title = match (story.live, story.record) {
        (Some(live), _) => live.text.clone(),
        (None, Some(Record { episode, .. })) => format!("{}, {}", episode.text, episode.duration()),
        (None, None) => String::new(),
    };

    let mut text = harmless(&title) + "\n";
    for step in story.steps() {
        let _ = writeln!(text, "  {}  {}", time(step.at_ms), harmless(&step.text));
    }
    if let Some(conclusion) = story.conclusion() {
        let _ = writeln!(text, "  {}", harmless(&conclusion));
    }

    if let Some(lines) = story.live.and_then(|live| live.accept.as_ref()) {
        let _ = write!(text, "\n{}\n\n{}", accept::HOW, harmless_lines(lines));
    }
    text
}

/// How many episodes are not told.
fn others(open: usize, earlier: usize) -> Option<String> {
    let mut text = String::new();
    if open > 0 {
        let _ = writeln!(text, "Further open alerts: {open}. Add a word to choose.");
    }
    if earlier > 0 {
        let _ = writeln!(text, "Earlier alerts: {earlier}. `history` lists them.");
    }
    Some(text).filter(|text| !text.is_empty())
}

/// That nothing is on its way, or why that is not known.
fn gaps(named: &Result<pending::Named, String>, unsent: &Result<Vec<String>>) -> String {
    let mut text = match named {
        Ok(named) if !named.pending.is_empty() => String::new(),
        Ok(named) if named.others.is_empty() => "Nothing is pending in Prometheus.\n".to_owned(),
        Ok(_) => "No such alert is pending in Prometheus.\n".to_owned(),
        Err(why) => format!("What is pending is not known: {}.\n", harmless(why)),
    };
    if let Err(error) = unsent {
        let why = harmless(&format!("{error:#}"));
        let _ = writeln!(text, "What Alertmanager has is not known: {why}.");
    }
    text
}

fn list(title: &str, lines: &[String], most: usize) -> Option<String> {
    let mut text = format!("{title}\n");
    for line in lines.iter().take(most) {
        let _ = writeln!(text, "  {}", harmless(line));
    }
    if lines.len() > most {
        let _ = writeln!(text, "  and {} more", lines.len() - most);
    }
    (!lines.is_empty()).then_some(text)
}

/// `ZfsPoolCapacity, instance odin, pool tank, severity warning`, for an alert without a text.
fn about(labels: &Labels) -> String {
    let mut text = labels.get("alertname").cloned().unwrap_or_default();
    for (name, value) in labels {
        if !["alertname", "job", "rules"].contains(&name.as_str()) {
            let _ = write!(text, ", {name} {value}");
        }
    }
    text
}

fn harmless_lines(text: &str) -> String {
    text.lines().map(|line| harmless(line) + "\n").collect()
}

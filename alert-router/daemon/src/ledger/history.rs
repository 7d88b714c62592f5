//! What happened lately: every episode with what was sent about it, and the alerts that fired most
//! often.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use gjallarhorn_engine::Decision;
use rusqlite::{Connection, Row};

use super::{LedgerError, open};
use crate::names::PREVIEW;
use crate::time::{formatted, span};

/// The newest rows that are looked through for one answer: months of a home, or a storm.
pub(super) const LOOKED_THROUGH: i64 = 100_000;
/// The most messages that are listed for one episode.
const MESSAGES: i64 = 10;
/// How many of the most frequent alerts are listed.
const FREQUENT: i64 = 10;
/// The decisions that say whether an episode goes on.
const TURNS: &str = "('Fired', 'Refired', 'Unknown', 'KnownAgain', 'Removed', 'NoLongerReported', 'Closed', 'Forgotten')";

/// The time from the first firing alert of a group until none fires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Episode {
    /// The number of the event that began it.
    pub seq: i64,
    /// When it began.
    pub at_ms: i64,
    /// When it ended; `None` if it goes on.
    pub ended_ms: Option<i64>,
    /// What was wrong.
    pub text: String,
    /// The names of its first alerts.
    pub alerts: BTreeSet<String>,
    /// What was sent about it, without edits, which make no sound.
    pub messages: Vec<Message>,
    /// Whether it goes on, or how it ended.
    pub standing: Standing,
    /// When it became unknown and known again, the newest first.
    pub gaps: Vec<Message>,
}

/// Whether an episode goes on, or how it ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// Its fault is seen.
    Firing,
    /// It goes on without data.
    Unknown,
    /// Its sender has reported the end of the fault.
    Over,
    /// The thing is gone, or a person has said so.
    Removed,
    /// It ended without any news of the fault.
    NoLongerReported,
}

/// A message that was sent, or an attempt to send one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// When.
    pub at_ms: i64,
    /// The target, the kind of the message, and the error if it failed.
    pub text: String,
}

/// An alert that fired often.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frequent {
    /// Its name, which is that of its rule.
    pub name: String,
    /// How often it began to fire.
    pub count: i64,
}

/// The newest episodes before event `before`, at most `most`, the newest first.
///
/// # Errors
/// [`LedgerError`].
pub fn episodes(directory: &Path, before: i64, most: usize) -> Result<Vec<Episode>, LedgerError> {
    let connection = open(directory)?;
    let found = Opened::newest(&connection, before, most)?;
    Ok(found
        .iter()
        .map(|opened| opened.episode(&connection))
        .collect::<Result<_, _>>()?)
}

/// The decision that began an episode.
pub(super) struct Opened {
    pub(super) seq: i64,
    pub(super) at_ms: i64,
    pub(super) group: String,
    /// `episode 3 begins: odin: pool tank DEGRADED`.
    pub(super) reason: String,
}

impl Opened {
    /// Reads the columns `seq, at_ms, grp, reason`.
    pub(super) fn read(row: &Row<'_>) -> rusqlite::Result<Opened> {
        Ok(Opened {
            seq: row.get(0)?,
            at_ms: row.get(1)?,
            group: row.get(2)?,
            reason: row.get(3)?,
        })
    }

    /// The newest before event `before`.
    pub(super) fn newest(
        connection: &Connection,
        before: i64,
        most: usize,
    ) -> rusqlite::Result<Vec<Opened>> {
        let sql = format!(
            "SELECT seq, at_ms, grp, reason FROM
             (SELECT * FROM decision WHERE seq < ?1 ORDER BY seq DESC LIMIT {LOOKED_THROUGH}) WHERE what = 'Opened' LIMIT ?2"
        );
        connection
            .prepare(&sql)?
            .query_map(
                [before, i64::try_from(most).unwrap_or(i64::MAX)],
                Opened::read,
            )?
            .collect()
    }

    /// What began. Older versions did not write it.
    pub(super) fn text(&self) -> Option<&str> {
        self.reason
            .split_once(Decision::BEGINS)
            .map(|(_, text)| text)
    }

    pub(super) fn episode(&self, connection: &Connection) -> rusqlite::Result<Episode> {
        let (seq, group) = (self.seq, &self.group);
        let next = next(connection, group, seq)?;
        let alerts = alerts(connection, seq)?;
        let attempts = attempts(connection, group, seq, next)?;
        let (standing, since_ms) = standing(connection, group, seq, next)?;
        Ok(Episode {
            seq,
            at_ms: self.at_ms,
            ended_ms: (!matches!(standing, Standing::Firing | Standing::Unknown))
                .then_some(since_ms),
            standing,
            gaps: gaps(connection, group, seq, next)?,
            text: self.text().map_or_else(
                || alerts.iter().cloned().collect::<Vec<_>>().join(", "),
                str::to_owned,
            ),
            alerts,
            messages: attempts.iter().map(Attempt::message).collect(),
        })
    }
}

/// The event that begins the next episode of a group.
pub(super) fn next(connection: &Connection, group: &str, seq: i64) -> rusqlite::Result<i64> {
    let sql = "SELECT COALESCE(MIN(seq), ?3) FROM decision WHERE grp = ?1 AND seq > ?2 AND what = 'Opened'";
    connection
        .prepare_cached(sql)?
        .query_row((group, seq, i64::MAX), |row| row.get(0))
}

/// How the episode stands, and since when.
pub(super) fn standing(
    connection: &Connection,
    group: &str,
    seq: i64,
    next: i64,
) -> rusqlite::Result<(Standing, i64)> {
    let sql = format!(
        "SELECT what, at_ms FROM decision
         WHERE grp = ?1 AND seq >= ?2 AND seq < ?3 AND what IN {TURNS} ORDER BY seq DESC, n DESC LIMIT 2"
    );
    let row = |row: &Row<'_>| Ok((row.get(0)?, row.get(1)?));
    let last: Vec<(String, i64)> = connection
        .prepare_cached(&sql)?
        .query_map((group, seq, next), row)?
        .collect::<Result<_, _>>()?;
    let standing = match last
        .iter()
        .map(|(what, _)| what.as_str())
        .collect::<Vec<_>>()[..]
    {
        ["Closed", "Removed"] => Standing::Removed,
        ["Closed", "NoLongerReported"] | ["Forgotten", ..] => Standing::NoLongerReported,
        ["Closed", ..] => Standing::Over,
        ["Unknown", ..] => Standing::Unknown,
        _ => Standing::Firing,
    };
    Ok((standing, last.first().map_or(0, |(_, at_ms)| *at_ms)))
}

/// When its data stayed away, and when it came back.
fn gaps(
    connection: &Connection,
    group: &str,
    seq: i64,
    next: i64,
) -> rusqlite::Result<Vec<Message>> {
    let sql = format!(
        "SELECT at_ms, what = 'Unknown' FROM decision
         WHERE grp = ?1 AND seq >= ?2 AND seq < ?3 AND what IN ('Unknown', 'KnownAgain') ORDER BY seq DESC, n DESC LIMIT {MESSAGES}"
    );
    let row = |row: &Row<'_>| {
        let text = if row.get(1)? {
            "no data, so it is unknown"
        } else {
            "data is back"
        };
        Ok(Message {
            at_ms: row.get(0)?,
            text: text.into(),
        })
    };
    connection
        .prepare_cached(&sql)?
        .query_map((group, seq, next), row)?
        .collect()
}

fn alerts(connection: &Connection, seq: i64) -> rusqlite::Result<BTreeSet<String>> {
    let sql = "SELECT DISTINCT name FROM alert WHERE seq = ?1 AND firing LIMIT 5";
    connection
        .prepare_cached(sql)?
        .query_map([seq], |row| row.get(0))?
        .collect()
}

/// The attempts behind the messages of an episode.
pub fn attempts_of(directory: &Path, episode: &Episode) -> Result<Vec<Attempt>, LedgerError> {
    let connection = open(directory)?;
    let Some(opened) = Opened::newest(&connection, episode.seq + 1, 1)?.pop() else {
        return Ok(Vec::new());
    };
    let next = next(&connection, &opened.group, opened.seq)?;
    Ok(attempts(&connection, &opened.group, opened.seq, next)?)
}

fn attempts(
    connection: &Connection,
    group: &str,
    seq: i64,
    next: i64,
) -> rusqlite::Result<Vec<Attempt>> {
    let sql = format!(
        "SELECT a.at_ms, a.target, a.what, a.outcome, a.detail FROM decision d JOIN attempt a ON a.seq = d.seq
         WHERE d.grp = ?1 AND d.seq >= ?2 AND d.seq < ?3 AND d.what = 'Started'
         AND a.target != ?4 AND a.what NOT IN ('edit', 'the card again') ORDER BY d.seq LIMIT {MESSAGES}"
    );
    connection
        .prepare_cached(&sql)?
        .query_map((group, seq, next, PREVIEW), Attempt::read)?
        .collect()
}

/// An attempt to send a message.
pub struct Attempt {
    at_ms: i64,
    /// The name of the target.
    pub target: String,
    what: String,
    /// `None` until the target has answered.
    pub outcome: Option<Result<(), String>>,
}

impl Attempt {
    fn read(row: &Row<'_>) -> rusqlite::Result<Attempt> {
        let outcome: Option<String> = row.get(3)?;
        let detail: Option<String> = row.get(4)?;
        let outcome = outcome.map(|outcome| match detail {
            _ if outcome == "delivered" => Ok(()),
            Some(detail) if !detail.is_empty() => Err(detail),
            _ => Err(outcome),
        });
        Ok(Attempt {
            at_ms: row.get(0)?,
            target: row.get(1)?,
            what: row.get(2)?,
            outcome,
        })
    }

    /// The attempt as a line of the history.
    pub fn message(&self) -> Message {
        let failure = match &self.outcome {
            Some(Ok(())) => String::new(),
            Some(Err(why)) => format!(", failed ({why})"),
            None => ", no answer yet".into(),
        };
        Message {
            at_ms: self.at_ms,
            text: format!("{}: {}{failure}", self.target, self.what),
        }
    }
}

/// The alerts that began to fire most often after `since_ms`.
///
/// # Errors
/// [`LedgerError`].
pub fn frequent(directory: &Path, since_ms: i64) -> Result<Vec<Frequent>, LedgerError> {
    let sql = format!(
        "SELECT name, COUNT(DISTINCT fingerprint || ' ' || starts_ms) AS count FROM
         (SELECT * FROM alert ORDER BY seq DESC LIMIT {LOOKED_THROUGH})
         WHERE firing AND at_ms >= ?1 AND name NOT IN ('Watchdog', 'InfoInhibitor')
         GROUP BY name ORDER BY count DESC, name LIMIT {FREQUENT}"
    );
    let row = |row: &Row<'_>| {
        Ok(Frequent {
            name: row.get(0)?,
            count: row.get(1)?,
        })
    };
    Ok(open(directory)?
        .prepare(&sql)?
        .query_map([since_ms], row)?
        .collect::<Result<_, _>>()?)
}

impl Episode {
    /// `15 min`, or that it goes on. An end that is no recovery is named.
    #[must_use]
    pub fn duration(&self) -> String {
        let lasted = self
            .ended_ms
            .map(|ended| span(ended.saturating_sub(self.at_ms)))
            .unwrap_or_default();
        match self.standing {
            Standing::Firing if self.is_maintenance() => "goes on".into(),
            Standing::Firing => "still firing".into(),
            Standing::Unknown => {
                format!(
                    "no data, unknown since {}",
                    time(self.gaps.first().map_or(self.at_ms, |gap| gap.at_ms))
                )
            }
            Standing::Over => lasted,
            Standing::Removed => format!("removed after {lasted}"),
            Standing::NoLongerReported => format!("no longer reported after {lasted}"),
        }
    }

    /// Whether it is the announcement of a maintenance.
    #[must_use]
    pub fn is_maintenance(&self) -> bool {
        // The router's own alerts come with no webhook, so the ledger has no name of them.
        self.alerts.is_empty() && self.text.contains(Decision::MAINTENANCE)
    }

    /// Its messages and gaps, the oldest first.
    #[must_use]
    pub fn timeline(&self) -> Vec<&Message> {
        let mut all: Vec<&Message> = self.gaps.iter().rev().chain(&self.messages).collect();
        all.sort_by_key(|message| message.at_ms);
        all
    }
}

/// Episodes and frequent alerts for a terminal, the newest episode last.
#[must_use]
pub fn text(episodes: &[Episode], frequent: &[Frequent]) -> String {
    let mut text = String::new();
    for episode in episodes.iter().rev() {
        let _ = writeln!(
            text,
            "{}  {}, {}",
            time(episode.at_ms),
            episode.text,
            episode.duration()
        );
        for message in episode.timeline() {
            let _ = writeln!(text, "{}    {}", time(message.at_ms), message.text);
        }
    }
    if !frequent.is_empty() {
        text.push_str("\nmost frequent alerts:\n");
    }
    for Frequent { name, count } in frequent {
        let _ = writeln!(text, "{count:5} × {name}");
    }
    text
}

fn time(at_ms: i64) -> String {
    formatted(at_ms, "%a %d %b %H:%M")
}

//! What happened during an episode, and what was sent about it.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use gjallarhorn_engine::{Kind, Standing};
use rusqlite::{Connection, Row};

use super::LedgerError;
use super::episodes::{Episode, Episodes, time};
use crate::journal::rows::words_for;
use crate::names::PREVIEW;
use crate::time::formatted;

/// The newest attempts that are read for one episode: weeks of retries.
const MAX_ATTEMPTS: usize = 5000;
/// The most lines of each kind in a timeline. The newest stay.
const MAX_LINES: usize = 30;

/// A line of a timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// When.
    pub at_ms: i64,
    /// What happened, for people.
    pub text: String,
}

/// An attempt to send a message, or several in a row that failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The number of the event that began the first.
    pub(super) seq: i64,
    /// When the first began.
    pub at_ms: i64,
    /// The name of the target.
    pub target: String,
    /// The kind of the last message, in words.
    what: String,
    /// `None` until the target has answered. A failure has the last reason.
    pub outcome: Option<Result<(), String>>,
    /// How many attempts these are.
    pub(super) count: usize,
    /// When the last began.
    last_ms: i64,
    /// The number of the event that began the last.
    pub(super) last_seq: i64,
}

impl Attempt {
    fn read(row: &Row<'_>) -> rusqlite::Result<Attempt> {
        let outcome: Option<String> = row.get(4)?;
        let detail: Option<String> = row.get(5)?;
        let outcome = outcome.map(|outcome| match detail {
            _ if outcome == "delivered" => Ok(()),
            Some(detail) if !detail.is_empty() => Err(detail),
            _ => Err(outcome),
        });
        Ok(Attempt {
            seq: row.get(0)?,
            last_seq: row.get(0)?,
            at_ms: row.get(1)?,
            last_ms: row.get(1)?,
            target: row.get(2)?,
            what: row.get(3)?,
            outcome,
            count: 1,
        })
    }

    fn has_failed(&self) -> bool {
        matches!(self.outcome, Some(Err(_)))
    }

    /// The target, the kind of the message, and the error if it failed.
    #[must_use]
    pub fn text(&self) -> String {
        let failure = match &self.outcome {
            Some(Ok(())) => String::new(),
            Some(Err(why)) if self.count == 1 => format!(", failed ({why})"),
            Some(Err(why)) => {
                let is_same_day = formatted(self.at_ms, "%F") == formatted(self.last_ms, "%F");
                let format = if is_same_day { "%H:%M" } else { "%-d %b %H:%M" };
                let last = formatted(self.last_ms, format);
                format!(", failed {} times until {last} ({why})", self.count)
            }
            None => ", no answer yet".into(),
        };
        format!("{}: {}{failure}", self.target, self.what)
    }
}

/// The attempts about a group from event `from` until before `until`, the oldest first. Failures
/// of a target in a row are one.
pub(super) fn attempts(
    connection: &Connection,
    group: &str,
    from: i64,
    until: i64,
) -> rusqlite::Result<Vec<Attempt>> {
    let sql = format!(
        "SELECT a.seq, a.at_ms, a.target, a.what, a.outcome, a.detail
         FROM decision d JOIN attempt a ON a.seq = d.seq
         WHERE d.grp = ?1 AND d.seq >= ?2 AND d.seq < ?3 AND d.what = 'Started'
         ORDER BY d.seq DESC LIMIT {MAX_ATTEMPTS}"
    );
    let mut statement = connection.prepare_cached(&sql)?;
    let newest_first = statement.query_map((group, from, until), Attempt::read)?;

    let mut attempts: Vec<Attempt> = Vec::new();
    let mut next_of_target: BTreeMap<String, usize> = BTreeMap::new();
    for attempt in newest_first {
        let attempt = attempt?;
        let next = next_of_target.get(&attempt.target);
        if let Some(next) = next.and_then(|index| attempts.get_mut(*index))
            && attempt.has_failed()
            && next.has_failed()
            && attempt.what == next.what
        {
            (next.seq, next.at_ms) = (attempt.seq, attempt.at_ms);
            next.count += 1;
            continue;
        }
        next_of_target.insert(attempt.target.clone(), attempts.len());
        attempts.push(attempt);
    }

    attempts.sort_by_key(|attempt| attempt.seq);
    Ok(attempts)
}

/// The ledger has the same words for the message about every kind of end.
pub(super) fn without_claim_of_health(what: &mut String) {
    if what == words_for(Kind::Resolved) {
        "new message: it has ended".clone_into(what);
    }
}

impl Episodes {
    /// The attempts to send the messages of an episode, the oldest first. Edits make no sound, and
    /// are left out.
    pub fn attempts(&self, episode: &Episode) -> Result<Vec<Attempt>, LedgerError> {
        let until = self.next_seq(episode)?.unwrap_or(i64::MAX);
        let mut attempts = attempts(&self.connection, &episode.group, episode.seq, until)?;

        let silent = [Kind::Edit, Kind::Repost].map(words_for);
        attempts.retain(|one| one.target != PREVIEW && !silent.contains(&one.what.as_str()));
        if episode.standing != Standing::Over {
            for attempt in &mut attempts {
                without_claim_of_health(&mut attempt.what);
            }
        }
        Ok(attempts)
    }

    /// The same as lines. Of many, the oldest are only counted.
    pub fn messages(&self, episode: &Episode) -> Result<Vec<Step>, LedgerError> {
        let attempts = self.attempts(episode)?;
        let (earlier, newest) = attempts.split_at(attempts.len().saturating_sub(MAX_LINES));

        let counted = earlier.first().map(|first| Step {
            at_ms: first.at_ms,
            text: format!("{} earlier messages", earlier.len()),
        });
        let listed = newest.iter().map(|attempt| Step {
            at_ms: attempt.at_ms,
            text: attempt.text(),
        });
        Ok(counted.into_iter().chain(listed).collect())
    }

    /// What people did about an episode, and when its data stayed away, the oldest first.
    pub fn steps(&self, episode: &Episode) -> Result<Vec<Step>, LedgerError> {
        let sql = format!(
            "SELECT at_ms, CASE what WHEN 'Unknown' THEN 'no data, so it is unknown'
                                     WHEN 'KnownAgain' THEN 'data is back' ELSE reason END
             FROM decision WHERE grp = ?1 AND seq >= ?2 AND seq < ?3
             AND what IN ('Acknowledged', 'Suppressed', 'Unknown', 'KnownAgain')
             ORDER BY seq DESC, n DESC LIMIT {MAX_LINES}"
        );
        let until = self.next_seq(episode)?.unwrap_or(i64::MAX);
        let mut statement = self.connection.prepare_cached(&sql)?;
        let steps = statement.query_map((&episode.group, episode.seq, until), |row| {
            Ok(Step {
                at_ms: row.get(0)?,
                text: row.get(1)?,
            })
        })?;

        let mut steps: Vec<Step> = steps.collect::<Result<_, _>>()?;
        steps.reverse();
        Ok(steps)
    }

    /// An episode with its timeline, for a terminal.
    pub fn text(&self, episode: &Episode) -> Result<String, LedgerError> {
        let mut timeline = self.steps(episode)?;
        timeline.extend(self.messages(episode)?);
        timeline.sort_by_key(|step| step.at_ms);

        let start = time(episode.started_ms);
        let mut text = format!("{start}  {}, {}\n", episode.text, episode.duration());
        for step in timeline {
            let _ = writeln!(text, "{}    {}", time(step.at_ms), step.text);
        }
        Ok(text)
    }
}

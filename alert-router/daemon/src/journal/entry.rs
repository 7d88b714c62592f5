//! The rows of the journal, one variant for each kind.

use std::io::{self, BufWriter, Write};

use flate2::Compression;
use flate2::write::ZlibEncoder;
use gjallarhorn_engine::{CHECKPOINT_VERSION, EpisodeNews, Limits};
use rusqlite::{Connection, ToSql, Transaction, params};

use super::episode;
use super::error::JournalError;

/// Bytes of one part of a checkpoint.
const PART: usize = 256 << 10;

/// The size of a webhook was checked when it was accepted, against a limit that may be above the
/// default.
pub(crate) fn limits_of_accepted() -> Limits {
    Limits {
        bytes: usize::MAX,
        ..Limits::default()
    }
}
/// Each target has one attempt out at a time, so the one that ended is among the newest; an index
/// for it would be written twice for each message.
const END_ATTEMPT: &str =
    "UPDATE attempt SET ended_ms = ?1, outcome = ?2, detail = ?3, remote = ?4 WHERE seq = (
    SELECT seq FROM (SELECT seq, target, number FROM attempt ORDER BY seq DESC LIMIT 1000)
    WHERE target = ?5 AND number = ?6 LIMIT 1)";

/// The two statements of [`put`] for a table.
macro_rules! into {
    ($rest:literal) => {
        [
            concat!("INSERT OR IGNORE INTO ", $rest),
            concat!("INSERT OR REPLACE INTO ", $rest),
        ]
    };
}

/// One row, or a small set of rows, of a commit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    /// A webhook as it was received. `seq` is that of the event it caused.
    Webhook {
        /// Number of the event.
        seq: u64,
        /// When it was received.
        at_ms: i64,
        /// The id the sender was given.
        delivery: String,
        /// The sender, from the path.
        source: String,
        /// The body.
        body: Vec<u8>,
    },
    /// That a webhook came, for the ledger.
    Inbox(InboxRow),
    /// One event of the engine.
    Event {
        /// Its number: grows by one with each event.
        seq: u64,
        /// When it happened.
        at_ms: i64,
        /// One word.
        kind: &'static str,
        /// How the engine's shell wrote it; empty if the webhook of the same number says it all.
        body: Vec<u8>,
    },
    /// The engine's whole state after event `seq`. Replaces the log up to there.
    Checkpoint {
        /// The last event it contains.
        seq: u64,
        /// When it was taken.
        at_ms: i64,
        /// The engine's bytes, compressed: see [`Entry::packed_checkpoint`].
        body: Vec<u8>,
    },
    /// One alert of a webhook.
    Alert(AlertRow),
    /// An attempt that is about to begin.
    Started(AttemptRow),
    /// Its outcome.
    Ended(OutcomeRow),
    /// Why the engine did what it did.
    Decision(DecisionRow),
    /// What is new about an episode.
    Episode {
        /// The event that caused it.
        seq: u64,
        /// When.
        at_ms: i64,
        /// What the engine says.
        news: EpisodeNews,
    },
    /// A rate limit that a restart must not forget.
    Bucket {
        /// The webhook's id (not its token).
        webhook: String,
        /// The name of the route's bucket.
        route: &'static str,
        /// Requests left.
        remaining: u32,
        /// How long the limit lasts from when it was announced.
        wait_ms: i64,
        /// When it ends, by the clock of that time.
        until_ms: i64,
    },
}

/// A webhook, as the ledger keeps it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxRow {
    /// Number of its event.
    pub seq: u64,
    /// The id the sender was given.
    pub delivery: String,
    /// When it was received.
    pub at_ms: i64,
    /// The sender, from the path.
    pub source: String,
    /// Whether it could be parsed.
    pub readable: bool,
}

/// One alert of a webhook, as the ledger keeps it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlertRow {
    /// Number of the webhook's event.
    pub seq: u64,
    /// Its place in the webhook.
    pub n: u32,
    /// When it was received.
    pub at_ms: i64,
    /// Alertmanager's fingerprint.
    pub fingerprint: String,
    /// Its `alertname`.
    pub name: String,
    /// The group it belongs to.
    pub group: String,
    /// Firing or resolved.
    pub firing: bool,
    /// `startsAt`.
    pub starts_ms: i64,
}

/// One decision, as the ledger keeps it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecisionRow {
    /// The event that caused it.
    pub seq: u64,
    /// Its place among the decisions of that event.
    pub n: u32,
    /// When.
    pub at_ms: i64,
    /// What was decided, in one word.
    pub what: String,
    /// The group it is about, or empty.
    pub group: String,
    /// The target it is about, or empty.
    pub target: String,
    /// Why, in words.
    pub reason: String,
}

/// The beginning of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AttemptRow {
    /// Number of the event that began it.
    pub seq: u64,
    /// The target.
    pub target: String,
    /// The number of the attempt for this target.
    pub number: u64,
    /// New message, edit, mail …, in words.
    pub what: String,
    /// When it began.
    pub at_ms: i64,
}

/// The end of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutcomeRow {
    /// The target.
    pub target: String,
    /// The number of the attempt for this target.
    pub number: u64,
    /// When it ended.
    pub at_ms: i64,
    /// One word of the outcome.
    pub outcome: &'static str,
    /// Code and words of the other side.
    pub detail: String,
    /// What the other side calls the message.
    pub remote: Option<String>,
}

impl Entry {
    /// A checkpoint of the bytes that `write` writes. They are compressed as they come, and never
    /// in memory as a whole.
    ///
    /// # Errors
    /// That of `write`.
    pub(crate) fn packed_checkpoint(
        seq: u64,
        at_ms: i64,
        write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> io::Result<Entry> {
        let mut to = BufWriter::new(ZlibEncoder::new(Vec::new(), Compression::fast()));
        write(&mut to)?;
        Ok(Entry::Checkpoint {
            seq,
            at_ms,
            body: to.into_inner()?.finish()?,
        })
    }

    /// Whether the row belongs to the ledger. Such rows are derived from the events, and a replay
    /// writes them again.
    #[must_use]
    pub(crate) fn follows_from_the_log(&self) -> bool {
        matches!(
            self,
            Entry::Inbox(_)
                | Entry::Alert(_)
                | Entry::Started(_)
                | Entry::Ended(_)
                | Entry::Decision(_)
                | Entry::Episode { .. }
        )
    }

    /// Whether the row is about a notification that was given up.
    #[must_use]
    pub(crate) fn is_dead_letter(&self) -> bool {
        matches!(self, Entry::Decision(row) if row.what == "DeadLetter")
    }

    /// The approximate size in bytes, to bound the write backlog.
    #[must_use]
    pub(crate) fn weight(&self) -> usize {
        64 + match self {
            Entry::Webhook { body, .. }
            | Entry::Event { body, .. }
            | Entry::Checkpoint { body, .. } => body.len(),
            Entry::Decision(row) => row.reason.len(),
            Entry::Episode {
                news: EpisodeNews::Facts(facts),
                ..
            } => {
                let names = facts.alerts.iter().chain(&facts.subjects);
                let names = names.chain(facts.hosts.keys());
                1024 + names.map(|name| 32 + name.len()).sum::<usize>()
            }
            _ => 192,
        }
    }

    /// Writes the row. Writing the same numbered row twice replaces it, so a commit whose answer
    /// was lost may be repeated.
    ///
    /// # Errors
    /// An error of SQLite; the transaction must then be dropped.
    pub fn write(&self, to: &Transaction<'_>) -> Result<(), JournalError> {
        match self {
            Entry::Webhook { seq, at_ms, delivery, source, body } => to
                .prepare_cached("INSERT OR REPLACE INTO webhook VALUES(?,?,?,?,?)")?
                .execute(params![sql(*seq), at_ms, delivery, source, body])?,
            Entry::Inbox(row) => put(
                to,
                into!("inbox VALUES(?,?,?,?,?)"),
                params![sql(row.seq), row.delivery, row.at_ms, row.source, row.readable],
            )?,
            Entry::Event { seq, at_ms, kind, body } => to
                .prepare_cached("INSERT OR REPLACE INTO event VALUES(?,?,?,?)")?
                .execute(params![sql(*seq), at_ms, kind, body])?,
            Entry::Checkpoint { seq, at_ms, body } => write_checkpoint(to, *seq, *at_ms, body)?,
            Entry::Alert(row) => write_alert(to, row)?,
            Entry::Started(row) => to
                .prepare_cached("INSERT OR REPLACE INTO attempt(seq, target, number, what, at_ms) VALUES(?,?,?,?,?)")?
                .execute(params![sql(row.seq), row.target, sql(row.number), row.what, row.at_ms])?,
            Entry::Ended(row) => to.prepare_cached(END_ATTEMPT)?.execute(params![
                row.at_ms,
                row.outcome,
                row.detail,
                row.remote,
                row.target,
                sql(row.number)
            ])?,
            Entry::Decision(row) => put(
                to,
                into!("decision VALUES(?,?,?,?,?,?,?)"),
                params![sql(row.seq), row.n, row.at_ms, row.what, row.group, row.target, row.reason],
            )?,
            Entry::Episode { seq, at_ms, news } => return Ok(episode::write(to, sql(*seq), *at_ms, news)?),
            Entry::Bucket { webhook, route, remaining, wait_ms, until_ms } => to
                .prepare_cached(
                    "INSERT OR REPLACE INTO bucket(webhook, route, remaining, until_ms, wait_ms) VALUES(?,?,?,?,?)",
                )?
                .execute(params![webhook, route, remaining, until_ms, wait_ms])?,
        };
        Ok(())
    }
}

/// Writes a compressed checkpoint in parts, because SQLite copies each value twice and the state
/// may be megabytes.
fn write_checkpoint(
    to: &Transaction<'_>,
    seq: u64,
    at_ms: i64,
    body: &[u8],
) -> Result<usize, JournalError> {
    to.prepare_cached("DELETE FROM checkpoint")?.execute([])?;
    sign(to)?;
    let mut insert = to.prepare_cached("INSERT INTO checkpoint VALUES(?,?,?,?)")?;
    for (part, bytes) in (1_i64..).zip(body.chunks(PART)) {
        insert.execute(params![part, sql(seq), at_ms, bytes])?;
    }
    Ok(to
        .prepare_cached("DELETE FROM event WHERE seq <= ?")?
        .execute([sql(seq)])?)
}

fn write_alert(to: &Transaction<'_>, row: &AlertRow) -> Result<usize, JournalError> {
    let AlertRow {
        seq,
        n,
        at_ms,
        fingerprint,
        name,
        group,
        firing,
        starts_ms,
    } = row;
    put(
        to,
        into!("alert VALUES(?,?,?,?,?,?,?,?)"),
        params![
            sql(*seq),
            n,
            at_ms,
            fingerprint,
            name,
            group,
            firing,
            starts_ms
        ],
    )
}

/// Writes a row into a table with an index. It is replaced only if it is there: for each statement
/// that may replace, SQLite keeps a copy of the pages that it changes, and that takes a quarter of
/// the time of the journal's thread.
fn put(
    to: &Transaction<'_>,
    [insert, replace]: [&str; 2],
    row: &[&dyn ToSql],
) -> Result<usize, JournalError> {
    match to.prepare_cached(insert)?.execute(row)? {
        0 => Ok(to.prepare_cached(replace)?.execute(row)?),
        written => Ok(written),
    }
}

/// Records this program as the writer of the journal.
///
/// # Errors
/// An error of SQLite.
pub(super) fn sign(connection: &Connection) -> Result<(), JournalError> {
    connection.execute("DELETE FROM writer", [])?;
    let row = params![env!("CARGO_PKG_VERSION"), CHECKPOINT_VERSION];
    connection.execute("INSERT INTO writer VALUES(?, ?)", row)?;
    Ok(())
}

/// SQLite's integers are signed; our numbers never reach the sign.
fn sql(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

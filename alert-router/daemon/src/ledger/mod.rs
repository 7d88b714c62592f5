//! The ledger: the history of alerts, read from the journal, as text or JSON.
//!
//! It has a read-only connection of its own, so it works with and without a running router. Every
//! query uses an index and has a limit, so it is fast with a million alerts.

pub mod episodes;
pub mod reader;
mod silence;
pub mod timeline;

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use rusqlite::types::ValueRef;
use rusqlite::{Connection, ErrorCode, OpenFlags, OptionalExtension, Row};
use serde_json::{Value, json};

use crate::endpoint::refusals;
use crate::journal::{FILE, store};
use crate::text::spaced;
use crate::time::{local, span};

/// The ledger cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum LedgerError {
    /// There is no journal.
    #[error("there is no journal at {}: the first start creates it; --state-dir names another directory", .0.display())]
    Absent(PathBuf),
    /// SQLite's words.
    #[error("the journal cannot be read")]
    Unreadable(#[from] rusqlite::Error),
}

fn open(directory: &Path) -> Result<Connection, LedgerError> {
    let path = directory.join(FILE);
    if !path.exists() {
        return Err(LedgerError::Absent(path));
    }
    let connection = Connection::open_with_flags(&path, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
    connection.busy_timeout(std::time::Duration::from_secs(2))?;

    // This is the first read. It needs the log and its index, which a full disk or a user who
    // cannot write does not get.
    match connection.pragma_update(None, "cache_size", -512) {
        Ok(()) => Ok(connection),
        Err(busy) if busy.sqlite_error_code() == Some(ErrorCode::DatabaseBusy) => Err(busy.into()),
        Err(_) => Ok(store::open_without_writing(&path)?),
    }
}

fn open_with_episodes(directory: &Path) -> Result<Connection, LedgerError> {
    let mut connection = open(directory)?;
    store::add_missing_episodes(&mut connection)?;
    Ok(connection)
}

/// Receipts shown; older ones are counted.
const RECEIPTS: i64 = 12;
/// Decisions and attempts in the story of one group. The newest stay.
const LINES: usize = 60;

/// One line of a story.
struct Line {
    seq: i64,
    at_ms: i64,
    words: String,
}

/// The alerts that a delivery has brought, and each decision and attempt that followed; `None` if
/// no delivery has this id.
///
/// # Errors
/// [`LedgerError`].
pub fn delivery(directory: &Path, id: &str) -> Result<Option<String>, LedgerError> {
    let connection = open(directory)?;
    let condition = "a.seq IN (SELECT seq FROM inbox WHERE delivery = ?1)";
    let receipts = receipts(&connection, condition, id)?;
    if receipts.is_empty() {
        return delivery_without_alerts(&connection, id);
    }
    Ok(Some(story(
        &connection,
        &format!("delivery {id}"),
        receipts,
    )?))
}

/// The same for the alerts with this fingerprint or name.
///
/// # Errors
/// [`LedgerError`].
pub fn received(directory: &Path, what: &str) -> Result<Option<String>, LedgerError> {
    let connection = open(directory)?;
    for condition in ["a.fingerprint = ?1", "a.name = ?1"] {
        let receipts = receipts(&connection, condition, what)?;
        if !receipts.is_empty() {
            return Ok(Some(story(
                &connection,
                &format!("alert {what}"),
                receipts,
            )?));
        }
    }
    Ok(None)
}

struct Receipt {
    group: String,
    line: Line,
}

fn receipts(
    connection: &Connection,
    condition: &str,
    query: &str,
) -> rusqlite::Result<Vec<Receipt>> {
    let sql = format!(
        "SELECT a.seq, a.at_ms, a.grp, a.name, a.fingerprint, a.firing, a.starts_ms, i.source, i.delivery
         FROM alert a LEFT JOIN inbox i ON i.seq = a.seq WHERE {condition} ORDER BY a.seq DESC LIMIT {RECEIPTS}"
    );
    connection
        .prepare(&sql)?
        .query_map([query], receipt)?
        .collect()
}

fn receipt(row: &Row<'_>) -> rusqlite::Result<Receipt> {
    let (name, fingerprint): (String, String) = (row.get(3)?, row.get(4)?);
    let state = if row.get(5)? { "firing" } else { "over" };
    let source = row
        .get::<_, Option<String>>(7)?
        .unwrap_or_else(|| "a sender".into());
    let delivery = row
        .get::<_, Option<String>>(8)?
        .unwrap_or_else(|| "forgotten".into());
    let since = local(row.get(6)?);
    let words = format!(
        "received {name} ({fingerprint}) from {source}, {state}, fired {since}, delivery {delivery}"
    );
    Ok(Receipt {
        group: row.get(2)?,
        line: Line {
            seq: row.get(0)?,
            at_ms: row.get(1)?,
            words,
        },
    })
}

fn story(connection: &Connection, title: &str, receipts: Vec<Receipt>) -> rusqlite::Result<String> {
    let mut text = format!("{title}\n");
    if receipts.len() as i64 == RECEIPTS {
        let _ = writeln!(text, "the last {RECEIPTS} receipts, and what followed:");
    }

    let oldest = receipts.last().map_or(0, |receipt| receipt.line.seq);
    let (mut lines, mut groups, mut without_group) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    for Receipt { group, line } in receipts {
        if group.is_empty() {
            without_group.insert(line.seq);
        } else {
            groups.insert(group);
        }
        lines.push(line);
    }
    for seq in without_group {
        lines.extend(decisions(connection, "", seq, seq)?.into_iter().rev());
    }
    for group in &groups {
        lines.extend(
            decisions(connection, group, oldest, i64::MAX)?
                .into_iter()
                .rev(),
        );
        lines.extend(attempts(connection, group, oldest)?);
    }

    lines.sort_by_key(|line| line.seq);
    for line in &lines {
        let _ = writeln!(text, "{}  {}", local(line.at_ms), line.words);
    }
    if !groups.is_empty() {
        let _ = writeln!(
            text,
            "group {}",
            groups.into_iter().collect::<Vec<_>>().join(", ")
        );
    }
    Ok(text)
}

/// The attempts tell what is left out here. A journal of format 1 has `Told` for `Delivered`, and
/// `CardLost` for `MessageDeleted`.
fn decisions(
    connection: &Connection,
    group: &str,
    from: i64,
    last: i64,
) -> rusqlite::Result<Vec<Line>> {
    let sql = format!(
        "SELECT seq, at_ms, what, target, reason FROM decision
         WHERE grp = ?1 AND seq BETWEEN ?2 AND ?3
         AND what NOT IN ('Started', 'Delivered', 'Told', 'Postponed', 'Repeats')
         ORDER BY seq DESC, n DESC LIMIT {LINES}"
    );
    let line = |row: &Row<'_>| {
        let (what, target, reason): (String, String, String) =
            (row.get(2)?, row.get(3)?, row.get(4)?);
        let target = if target.is_empty() {
            target
        } else {
            format!("{target}: ")
        };
        Ok(Line {
            seq: row.get(0)?,
            at_ms: row.get(1)?,
            words: format!("  {target}{}, because {reason}", spaced(&what)),
        })
    };
    connection
        .prepare(&sql)?
        .query_map((group, from, last), line)?
        .collect()
}

fn attempts(connection: &Connection, group: &str, from: i64) -> rusqlite::Result<Vec<Line>> {
    let sql = "SELECT seq, at_ms, target, number, what, ended_ms, outcome, detail, remote
               FROM attempt WHERE seq = ?";
    let mut statement = connection.prepare(sql)?;

    let mut lines = Vec::new();
    let all = timeline::attempts(connection, group, from, i64::MAX)?;
    for attempts in all.iter().rev().take(LINES) {
        let mut line = statement.query_row([attempts.last_seq], attempt)?;
        if attempts.count > 1 {
            let (count, first) = (attempts.count, local(attempts.at_ms));
            let _ = write!(line.words, ", {count} failures since {first}");
        }
        lines.push(line);
    }
    Ok(lines)
}

fn attempt(row: &Row<'_>) -> rusqlite::Result<Line> {
    let at_ms: i64 = row.get(1)?;
    let (target, mut what): (String, String) = (row.get(2)?, row.get(4)?);
    timeline::without_claim_of_health(&mut what);
    let end = match (
        row.get::<_, Option<i64>>(5)?,
        row.get::<_, Option<String>>(6)?,
    ) {
        (Some(ended), Some(outcome)) => {
            let detail = row
                .get::<_, Option<String>>(7)?
                .filter(|detail| !detail.is_empty());
            let message = row
                .get::<_, Option<String>>(8)?
                .map(|id| format!(", message {id}"));
            let detail = detail.map(|detail| format!(" ({detail})"));
            let took = span(ended.saturating_sub(at_ms));
            // The time is that of the attempt, and not the wait for the next one.
            let outcome = if outcome == "retry" {
                "failed"
            } else {
                &outcome
            };
            format!(
                "{outcome} after {took}{}{}",
                detail.unwrap_or_default(),
                message.unwrap_or_default()
            )
        }
        _ => "not confirmed yet".into(),
    };
    Ok(Line {
        seq: row.get(0)?,
        at_ms,
        words: format!("  {target}: {what}: {end}"),
    })
}

fn delivery_without_alerts(
    connection: &Connection,
    query: &str,
) -> Result<Option<String>, LedgerError> {
    let sql = "SELECT at_ms, source, readable FROM inbox WHERE delivery = ? LIMIT 1";
    let found = connection.query_row(sql, [query], |row| {
        let state = if row.get(2)? {
            "without a new alert"
        } else {
            "that could not be read; its bytes are kept"
        };
        Ok(format!(
            "delivery {query}\n{}  received a webhook from {} {state}\n",
            local(row.get(0)?),
            row.get::<_, String>(1)?
        ))
    });
    Ok(found.optional()?)
}

/// The latest things that went wrong: attempts that did not deliver, and what was stopped, dropped
/// or given up.
///
/// # Errors
/// [`LedgerError`].
pub(crate) fn troubles(directory: &Path) -> Result<String, LedgerError> {
    let connection = open(directory)?;
    // The newest ten thousand are looked through: trouble older than that is for the ledger's JSON.
    let attempts = "SELECT seq, at_ms, target, number, what, ended_ms, outcome, detail, remote FROM
        (SELECT * FROM attempt ORDER BY seq DESC LIMIT 10000) WHERE outcome IS NOT 'delivered' LIMIT 20";
    let decisions =
        "SELECT seq, at_ms, what, target, reason FROM (SELECT * FROM decision ORDER BY seq DESC LIMIT 10000)
        WHERE what IN ('DeadLetter', 'TargetStopped', 'Dropped', 'Unrouted', 'Unreadable', 'SenderSilent', 'MessageDeleted',
        'CardLost') OR (what = 'Opened' AND seq IN (SELECT seq FROM alert WHERE name = ?)) LIMIT 20";
    let mut lines: Vec<Line> = connection
        .prepare(attempts)?
        .query_map([], attempt)?
        .collect::<Result<_, _>>()?;
    let decision = |row: &Row<'_>| {
        let (what, target, reason): (String, String, String) =
            (row.get(2)?, row.get(3)?, row.get(4)?);
        Ok(Line {
            seq: row.get(0)?,
            at_ms: row.get(1)?,
            words: format!("  {target} {}: {reason}", spaced(&what)),
        })
    };
    lines.extend(
        connection
            .prepare(decisions)?
            .query_map([refusals::ALERT], decision)?
            .collect::<Result<Vec<_>, _>>()?,
    );
    lines.sort_by_key(|line| line.seq);
    if lines.is_empty() {
        return Ok("nothing went wrong with messages lately: every attempt was delivered\n".into());
    }
    Ok(lines
        .iter()
        .fold(String::from("what went wrong lately:\n"), |text, line| {
            text + &format!("{}  {}\n", local(line.at_ms), line.words.trim_start())
        }))
}

/// Rows of one answer; ask again with `next`.
const MOST: i64 = 500;

/// The kinds of rows. The names of the columns are the keys in the JSON, and must not change.
const KINDS: [&str; 3] = [
    "SELECT 'webhook' AS kind, seq, at_ms, delivery, source, readable FROM inbox",
    "SELECT 'decision' AS kind, seq, at_ms, what, grp AS `group`, target, reason FROM decision",
    "SELECT 'attempt' AS kind, seq, at_ms, target, number, what, ended_ms, outcome, detail,
     remote AS message FROM attempt",
];

/// Webhooks, decisions and attempts after event `since`, oldest first, and where to go on.
///
/// # Errors
/// [`LedgerError`].
pub fn since(directory: &Path, since: i64) -> Result<String, LedgerError> {
    let connection = open(directory)?;
    let mut rows: Vec<(i64, Value)> = Vec::new();
    for select in KINDS {
        let mut statement =
            connection.prepare(&format!("{select} WHERE seq > ? ORDER BY seq LIMIT ?"))?;
        let mut found = statement.query([since, MOST + 1])?;
        while let Some(row) = found.next()? {
            rows.push((row.get("seq")?, object(row)?));
        }
    }
    rows.sort_by_key(|(seq, _)| *seq);
    // Each kind stops at its limit; beyond the lowest of those the picture is not whole.
    let whole = rows
        .get(usize::try_from(MOST).unwrap_or(0))
        .map(|(seq, _)| *seq);
    rows.retain(|(seq, _)| whole.is_none_or(|end| *seq < end));
    let next = rows.last().map_or(since, |(seq, _)| *seq);
    let rows: Vec<Value> = rows.into_iter().map(|(_, row)| row).collect();
    Ok(json!({ "next": next, "rows": rows }).to_string())
}

/// A row as an object, whose keys are the names of its columns.
fn object(row: &Row<'_>) -> rusqlite::Result<Value> {
    let mut object = json!({});
    for name in row.as_ref().column_names() {
        object[name] = match row.get_ref(name)? {
            // SQLite has no type for true and false.
            ValueRef::Integer(number) if name == "readable" => json!(number != 0),
            ValueRef::Integer(number) => json!(number),
            _ => json!(row.get::<_, Option<String>>(name)?),
        };
    }
    Ok(object)
}

#[cfg(test)]
mod tests;

//! Episodes for the pages: those that pass a filter, one with its steps and its webhook, and the
//! times at which each place had one.

use std::path::Path;

use gjallarhorn_engine::{Digest, Kind, Severity};
use rusqlite::{Connection, OptionalExtension as _};

use super::history::{Episode, LOOKED_THROUGH, Message, Opened, Standing, next, standing};
use super::{LedgerError, open};
use crate::names::PREVIEW;

/// The most episodes that are looked at for one answer.
const MAX_TRIED: usize = 2000;
/// The most steps of one episode.
const MAX_STEPS: i64 = 30;
/// The largest webhook that is read again.
const MAX_WEBHOOK: i64 = 1 << 20;

/// An episode, and what leads to its page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    /// The episode.
    pub episode: Episode,
    /// The id of its group.
    pub group: String,
    /// Its number in the group. A group that was forgotten begins with 1 again.
    pub number: u64,
    /// Its highest severity. Earlier releases did not write it.
    pub severity: Option<Severity>,
}

/// Which episodes are wanted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// Words that must all be in the text or in the name of an alert, in any case.
    pub words: String,
    /// Only those with this severity.
    pub severity: Option<Severity>,
    /// Only those that go on, or only those that have ended.
    pub is_open: Option<bool>,
}

impl Filter {
    fn passes(
        &self,
        Listed {
            episode, severity, ..
        }: &Listed,
    ) -> bool {
        let text = episode
            .alerts
            .iter()
            .fold(episode.text.clone(), |text, name| text + " " + name)
            .to_lowercase();
        self.words
            .to_lowercase()
            .split_whitespace()
            .all(|word| text.contains(word))
            && (self.severity.is_none() || self.severity == *severity)
            && self
                .is_open
                .is_none_or(|is_open| is_open == episode.ended_ms.is_none())
    }
}

/// The newest episodes before event `before` that pass, at most `most`; and the event before which
/// there may be more.
///
/// # Errors
/// [`LedgerError`].
pub fn search(
    directory: &Path,
    before: i64,
    most: usize,
    filter: &Filter,
) -> Result<(Vec<Listed>, Option<i64>), LedgerError> {
    let connection = open(directory)?;
    let (mut found, mut last) = (Vec::new(), before);
    let tried = if *filter == Filter::default() {
        most
    } else {
        MAX_TRIED
    };
    for (at, opened) in Opened::newest(&connection, before, tried + 1)?
        .into_iter()
        .enumerate()
    {
        if found.len() == most || at == tried {
            return Ok((found, Some(last)));
        }
        last = opened.seq;
        found.extend(Some(listed(&connection, opened)?).filter(|listed| filter.passes(listed)));
    }
    // Only so many decisions were looked through.
    let sql = format!(
        "SELECT seq + 1 FROM decision WHERE seq < ?1 ORDER BY seq DESC LIMIT 1 OFFSET {LOOKED_THROUGH}"
    );
    Ok((
        found,
        connection
            .query_row(&sql, [before], |row| row.get(0))
            .optional()?,
    ))
}

fn listed(connection: &Connection, opened: Opened) -> rusqlite::Result<Listed> {
    let severity = severity(
        connection,
        &opened,
        next(connection, &opened.group, opened.seq)?,
    )?;
    let number = opened
        .reason
        .split(' ')
        .nth(1)
        .and_then(|number| number.parse().ok())
        .unwrap_or(0);
    Ok(Listed {
        episode: opened.episode(connection)?,
        group: opened.group,
        number,
        severity,
    })
}

/// The highest severity in the reasons of an episode's alerts: `the alert fires (critical)`.
fn severity(
    connection: &Connection,
    opened: &Opened,
    next: i64,
) -> rusqlite::Result<Option<Severity>> {
    let sql = "SELECT DISTINCT reason FROM decision WHERE grp = ?1 AND seq >= ?2 AND seq < ?3 AND what IN ('Fired', 'Refired') LIMIT 10";
    let mut statement = connection.prepare_cached(sql)?;
    let reasons: Vec<String> = statement
        .query_map((&opened.group, opened.seq, next), |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    let is_named = |severity: &Severity| {
        reasons
            .iter()
            .any(|reason| reason.ends_with(&gjallarhorn_engine::Decision::end_for(*severity)))
    };
    Ok([Severity::Critical, Severity::Warning, Severity::Info]
        .into_iter()
        .find(is_named))
}

/// What the ledger has about one episode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recorded {
    /// The episode.
    pub listed: Listed,
    /// Whether its group has had no other since.
    pub is_latest: bool,
    /// What people did about it.
    pub steps: Vec<Message>,
    /// The webhook that began it, as long as it is kept.
    pub webhook: Option<Vec<u8>>,
}

/// The episode of a group that event `seq` began; without `seq`, the latest one with this number.
///
/// # Errors
/// [`LedgerError`].
pub fn one(
    directory: &Path,
    group: &str,
    number: u64,
    seq: Option<i64>,
) -> Result<Option<Recorded>, LedgerError> {
    let connection = open(directory)?;
    let sql = "SELECT seq, at_ms, grp, reason FROM decision WHERE grp = ?1 AND what = 'Opened'
               AND (seq = ?2 OR ?2 IS NULL AND reason LIKE ?3) ORDER BY seq DESC LIMIT 1";
    let found = connection
        .query_row(
            sql,
            (group, seq, format!("episode {number} %")),
            Opened::read,
        )
        .optional()?;
    let Some(opened) = found else { return Ok(None) };
    let (seq, next) = (opened.seq, next(&connection, group, opened.seq)?);
    let sql = format!(
        "SELECT at_ms, reason FROM decision WHERE grp = ?1 AND seq >= ?2 AND seq < ?3 AND what IN ('Acknowledged', 'Suppressed')
         ORDER BY seq LIMIT {MAX_STEPS}"
    );
    let step = |row: &rusqlite::Row<'_>| {
        Ok(Message {
            at_ms: row.get(0)?,
            text: row.get(1)?,
        })
    };
    let steps = connection
        .prepare(&sql)?
        .query_map((group, seq, next), step)?
        .collect::<Result<_, _>>()?;
    let sql = "SELECT body FROM webhook WHERE seq = ?1 AND length(body) <= ?2";
    let webhook = connection
        .query_row(sql, [seq, MAX_WEBHOOK], |row| row.get(0))
        .optional()?;
    Ok(Some(Recorded {
        listed: listed(&connection, opened)?,
        is_latest: next == i64::MAX,
        steps,
        webhook,
    }))
}

/// The webhooks with which further alerts joined an episode, as long as they are kept.
pub fn later_webhooks(directory: &Path, recorded: &Recorded) -> Result<Vec<Vec<u8>>, LedgerError> {
    let connection = open(directory)?;
    let group = &recorded.listed.group;
    let seq = recorded.listed.episode.seq;
    let sql = "SELECT body FROM webhook WHERE length(body) <= ?4 AND seq IN
               (SELECT seq FROM decision WHERE grp = ?1 AND seq > ?2 AND seq < ?3 AND what = 'Fired') ORDER BY seq LIMIT 8";
    let keys = (group, seq, next(&connection, group, seq)?, MAX_WEBHOOK);
    let mut statement = connection.prepare(sql)?;
    let bodies = statement.query_map(keys, |row| row.get(0))?;
    Ok(bodies.collect::<Result<_, _>>()?)
}

/// The time in which a place had an episode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// What stands before the colon in its text, usually a host.
    pub place: String,
    /// Its highest severity, if the ledger has it.
    pub severity: Option<Severity>,
    /// When it began.
    pub from_ms: i64,
    /// When it ended; `i64::MAX` if it goes on.
    pub until_ms: i64,
}

/// The newest episodes that name a place and are no infos.
///
/// # Errors
/// [`LedgerError`].
pub fn troubles(directory: &Path) -> Result<Vec<Trouble>, LedgerError> {
    let connection = open(directory)?;
    let mut troubles = Vec::new();
    for opened in Opened::newest(&connection, i64::MAX, MAX_TRIED)? {
        let next = next(&connection, &opened.group, opened.seq)?;
        let severity = severity(&connection, &opened, next)?;
        let is_info = severity == Some(Severity::Info)
            || opened
                .reason
                .contains(gjallarhorn_engine::Decision::MAINTENANCE);
        let Some((place, _)) = opened
            .text()
            .and_then(|text| text.split_once(": "))
            .filter(|_| !is_info)
        else {
            continue;
        };
        let until_ms = match standing(&connection, &opened.group, opened.seq, next)? {
            (Standing::Firing | Standing::Unknown, _) => i64::MAX,
            (_, ended_ms) => ended_ms,
        };
        troubles.push(Trouble {
            place: place.to_owned(),
            severity,
            from_ms: opened.at_ms,
            until_ms,
        });
    }
    Ok(troubles)
}

/// The severity and the text of each episode about which a message has rung since then, here or at
/// the partner.
pub fn rang(directory: &Path, since_ms: i64) -> Result<Vec<(Severity, String)>, LedgerError> {
    let digests = [Digest::Storm, Digest::AlreadyFiring, Digest::Held].map(Kind::Digest);
    let kinds = [Kind::Firing, Kind::Escalated, Kind::Joined, Kind::Reminder]
        .into_iter()
        .chain(digests);
    let endings: Vec<&str> = kinds
        .map(Kind::description)
        .chain(["the partner has sent it: a new message"])
        .collect();
    let sql = "SELECT reason FROM decision
               WHERE grp = ?1 AND seq >= ?2 AND seq < ?3 AND what = 'Delivered' AND at_ms >= ?4 AND target != ?5 LIMIT 1000";
    let connection = open(directory)?;
    let (mut statement, mut found) = (connection.prepare(sql)?, Vec::new());
    for opened in Opened::newest(&connection, i64::MAX, MAX_TRIED)? {
        let next = next(&connection, &opened.group, opened.seq)?;
        let keys = (&opened.group, opened.seq, next, since_ms, PREVIEW);
        let reasons: Vec<String> = statement
            .query_map(keys, |row| row.get(0))?
            .collect::<Result<_, _>>()?;
        let severity = severity(&connection, &opened, next)?.unwrap_or_default();
        if severity > Severity::Info
            && reasons
                .iter()
                .any(|reason| endings.iter().any(|end| reason.ends_with(end)))
        {
            found.push((severity, opened.text().unwrap_or("an alert").to_owned()));
        }
    }
    Ok(found)
}

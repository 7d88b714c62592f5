//! The tables `episode` and `trouble`, and how the engine's news changes them.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_engine::{Absence, EpisodeFacts, EpisodeNews, GroupId, Severity, Standing};
use rusqlite::types::Type;
use rusqlite::{Connection, OptionalExtension as _, Row, named_params, params};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

/// `seq` and `heard_ms` are those of the event that began an episode, and `last_seq` is the last
/// one that changed it. Lists are JSON. `hosts` has every host that had the fault; `ailing` has
/// those that have had it since `ailing_ms`, and are not in `trouble` yet.
///
/// `trouble` has the past times in which a host had a fault. Times with less than a day between
/// them are one row, so a month has few rows however many episodes it has.
pub(crate) const TABLES: &str = "
CREATE TABLE episode(
    id INTEGER PRIMARY KEY, grp TEXT NOT NULL, number INTEGER NOT NULL, key INTEGER NOT NULL,
    seq INTEGER NOT NULL, last_seq INTEGER NOT NULL, heard_ms INTEGER NOT NULL,
    started_ms INTEGER NOT NULL, ended_ms INTEGER, standing TEXT NOT NULL, unknown_ms INTEGER,
    severity TEXT, maintenance INTEGER NOT NULL, text TEXT NOT NULL, alerts TEXT NOT NULL,
    subjects TEXT NOT NULL, hosts TEXT NOT NULL, ailing TEXT NOT NULL, ailing_ms INTEGER NOT NULL,
    first_rang_ms INTEGER, last_rang_ms INTEGER);
CREATE INDEX episode_grp ON episode(grp, seq);
CREATE INDEX episode_started ON episode(started_ms);
CREATE INDEX episode_ended ON episode(ended_ms);
CREATE TABLE trouble(
    host TEXT NOT NULL, severity TEXT NOT NULL, until_ms INTEGER NOT NULL, from_ms INTEGER NOT NULL,
    seq INTEGER NOT NULL, PRIMARY KEY(host, severity, until_ms)) WITHOUT ROWID;
";

/// No day is shorter, so no healthy day lies in such a gap.
const SHORTEST_DAY_MS: i64 = 23 * 3_600_000;

/// The time from the first firing alert of a group until none fires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Episode {
    /// Its number in the journal.
    pub id: i64,
    /// The id of its group.
    pub group: String,
    /// Its number in the group. A group that was forgotten begins with 1 again, and episodes that
    /// share a message have the same.
    pub number: u64,
    /// The number of the event that began it.
    pub seq: i64,
    /// What was wrong when it first rang, or else when it began.
    pub text: String,
    /// The names of its alerts.
    pub alerts: BTreeSet<String>,
    /// The places of their texts, and the disks, datasets or nodes that their rules have listed.
    pub subjects: BTreeSet<String>,
    /// The hosts that had the fault, in lower case and without a domain.
    pub hosts: BTreeSet<String>,
    /// Its highest severity. Some releases did not store it.
    pub severity: Option<Severity>,
    /// Whether it is no fault, but the notice of a maintenance.
    pub is_maintenance: bool,
    /// When its first alert fired.
    pub started_ms: i64,
    /// When the router heard of it.
    pub heard_ms: i64,
    /// When it ended; `None` if it goes on.
    pub ended_ms: Option<i64>,
    /// Whether it goes on, or how it ended.
    pub standing: Standing,
    /// Since when there is no data, while it is [`Standing::Unknown`].
    pub unknown_ms: Option<i64>,
    /// When a message about it first made a sound, here or at the partner.
    pub first_rang_ms: Option<i64>,
    /// When the last one did.
    pub last_rang_ms: Option<i64>,
    key: u32,
    last_seq: i64,
    pub(crate) ailing: BTreeMap<String, Severity>,
    pub(crate) ailing_ms: i64,
}

impl Episode {
    /// Reads a row of `SELECT * FROM episode`.
    pub(crate) fn read(row: &Row<'_>) -> rusqlite::Result<Episode> {
        Ok(Episode {
            id: row.get(0)?,
            group: row.get(1)?,
            number: row.get::<_, i64>(2)?.unsigned_abs(),
            key: row.get(3)?,
            seq: row.get(4)?,
            last_seq: row.get(5)?,
            heard_ms: row.get(6)?,
            started_ms: row.get(7)?,
            ended_ms: row.get(8)?,
            standing: from_word(row, 9)?,
            unknown_ms: row.get(10)?,
            severity: from_word(row, 11)?,
            is_maintenance: row.get(12)?,
            text: row.get(13)?,
            alerts: from_json(row, 14)?,
            subjects: from_json(row, 15)?,
            hosts: from_json(row, 16)?,
            ailing: from_json(row, 17)?,
            ailing_ms: row.get(18)?,
            first_rang_ms: row.get(19)?,
            last_rang_ms: row.get(20)?,
        })
    }

    /// Whether it is no alert, but a time in which the router did not run.
    #[must_use]
    pub fn is_absence(&self) -> bool {
        self.group == Absence::GROUP
    }

    /// Whether these facts are about it. A migrated row has no key until the engine names one.
    fn is_meant_by(&self, facts: &EpisodeFacts) -> bool {
        let is_open_without_key = self.key == 0 && self.ended_ms.is_none();
        is_open_without_key || (self.number, self.key) == (facts.number, facts.key)
    }
}

/// Writes what event `seq` has changed. Writing the same events again changes nothing.
pub(crate) fn write(
    to: &Connection,
    seq: i64,
    at_ms: i64,
    news: &EpisodeNews,
) -> rusqlite::Result<()> {
    match news {
        EpisodeNews::Facts(facts) => write_facts(to, seq, at_ms, facts),
        EpisodeNews::Rang {
            group,
            number,
            text,
        } => {
            let sql =
                "UPDATE episode SET first_rang_ms = COALESCE(first_rang_ms, ?1), last_rang_ms = ?1,
                    text = CASE WHEN first_rang_ms IS NULL THEN COALESCE(?5, text) ELSE text END
                WHERE id = (SELECT id FROM episode WHERE grp = ?2 AND seq <= ?3 AND number = ?4
                            ORDER BY seq DESC, id DESC LIMIT 1)";
            let values = params![at_ms, group.0, seq, number.cast_signed(), text];
            to.prepare_cached(sql)?.execute(values).map(drop)
        }
        EpisodeNews::LateCopy { group, key } => {
            let sql = "DELETE FROM episode WHERE id = ?1";
            let copy = latest(to, group, seq)?.filter(|episode| episode.key == *key);
            let id = copy.map(|episode| episode.id);
            to.prepare_cached(sql)?.execute([id]).map(drop)
        }
    }
}

/// The latest episode of a group at event `seq`.
pub(crate) fn latest(
    from: &Connection,
    group: &GroupId,
    seq: i64,
) -> rusqlite::Result<Option<Episode>> {
    let sql = "SELECT * FROM episode WHERE grp = ? AND seq <= ? ORDER BY seq DESC, id DESC LIMIT 1";
    from.prepare_cached(sql)?
        .query_row((&group.0, seq), Episode::read)
        .optional()
}

fn write_facts(
    to: &Connection,
    seq: i64,
    at_ms: i64,
    facts: &EpisodeFacts,
) -> rusqlite::Result<()> {
    let mut episode = match latest(to, &facts.group, seq)? {
        Some(known) if known.last_seq > seq => return Ok(()),
        Some(known) if known.is_meant_by(facts) => known,
        Some(mut earlier) if earlier.ended_ms.is_none() => {
            // Its end was lost, with a checkpoint or while the disk was full.
            let until_ms = facts.started_at.0.min(at_ms).max(earlier.started_ms);
            earlier.standing = Standing::NoLongerReported;
            earlier.ended_ms = Some(until_ms);
            earlier.last_seq = seq;
            end_trouble(to, &mut earlier, until_ms)?;
            save(to, &earlier)?;
            begin(seq, at_ms, facts)
        }
        _ => begin(seq, at_ms, facts),
    };

    // A later text may have the value of the recovery, or lack the first subject. A row that a
    // migration has made has no key, and only a guess of its text.
    if episode.id == 0 || episode.key == 0 || episode.is_maintenance {
        episode.text.clone_from(&facts.text);
    }
    episode.key = facts.key;
    episode.number = facts.number;
    episode.last_seq = seq;
    episode.severity = episode.severity.max(facts.severity);
    episode.started_ms = facts.started_at.0;
    episode.ended_ms = facts.ended_at.map(|at| at.0);
    episode.standing = facts.standing;
    episode.unknown_ms = facts.unknown_since.map(|at| at.0);
    add(&mut episode.alerts, &facts.alerts);
    add(&mut episode.subjects, &facts.subjects);
    add(&mut episode.hosts, facts.hosts.keys());

    if let Some(ended_ms) = episode.ended_ms {
        end_trouble(to, &mut episode, ended_ms)?;
    } else if episode.ailing != facts.hosts {
        end_trouble(to, &mut episode, at_ms)?;
        episode.ailing.clone_from(&facts.hosts);
    }
    save(to, &episode)
}

/// An episode that is not stored yet.
fn begin(seq: i64, at_ms: i64, facts: &EpisodeFacts) -> Episode {
    Episode {
        id: 0,
        group: facts.group.0.clone(),
        number: facts.number,
        key: facts.key,
        seq,
        last_seq: seq,
        text: String::new(),
        alerts: BTreeSet::new(),
        subjects: BTreeSet::new(),
        hosts: BTreeSet::new(),
        severity: None,
        is_maintenance: facts.is_maintenance,
        started_ms: facts.started_at.0,
        heard_ms: at_ms,
        ended_ms: None,
        standing: facts.standing,
        unknown_ms: None,
        first_rang_ms: None,
        last_rang_ms: None,
        ailing: facts.hosts.clone(),
        ailing_ms: facts.started_at.0,
    }
}

fn add<'a>(known: &mut BTreeSet<String>, new: impl IntoIterator<Item = &'a String>) {
    for word in new {
        if known.len() < EpisodeFacts::MAX_LISTED {
            known.insert(word.clone());
        }
    }
}

/// Moves the ailing hosts of an episode to the table `trouble`.
fn end_trouble(to: &Connection, episode: &mut Episode, until_ms: i64) -> rusqlite::Result<()> {
    let until_ms = until_ms.max(episode.ailing_ms);
    let take_near = "DELETE FROM trouble WHERE host = ?1 AND severity = ?2
        AND until_ms > ?3 - ?5 AND from_ms < ?4 + ?5 RETURNING from_ms, until_ms";

    for (host, severity) in std::mem::take(&mut episode.ailing) {
        let severity = word(severity);
        let (mut from_ms, mut until_ms) = (episode.ailing_ms, until_ms);
        let mut statement = to.prepare_cached(take_near)?;
        let mut near = statement.query((&host, &severity, from_ms, until_ms, SHORTEST_DAY_MS))?;
        while let Some(row) = near.next()? {
            from_ms = from_ms.min(row.get(0)?);
            until_ms = until_ms.max(row.get(1)?);
        }

        to.prepare_cached("INSERT INTO trouble VALUES(?,?,?,?,?)")?
            .execute((&host, &severity, until_ms, from_ms, episode.last_seq))?;
    }
    episode.ailing_ms = until_ms;
    Ok(())
}

fn save(to: &Connection, episode: &Episode) -> rusqlite::Result<()> {
    let sql = "INSERT INTO episode VALUES(NULLIF(:id, 0), :group, :number, :key, :seq, :last_seq, :heard,
            :started, :ended, :standing, :unknown, :severity, :maintenance, :text, :alerts, :subjects,
            :hosts, :ailing, :ailing_ms, NULL, NULL)
        ON CONFLICT(id) DO UPDATE SET number = :number, key = :key, last_seq = :last_seq, started_ms = :started,
            ended_ms = :ended, standing = :standing, unknown_ms = :unknown, severity = :severity,
            text = :text, alerts = :alerts, subjects = :subjects, hosts = :hosts, ailing = :ailing,
            ailing_ms = :ailing_ms";
    let values = named_params! {
        ":id": episode.id,
        ":group": episode.group,
        ":number": episode.number.cast_signed(),
        ":key": episode.key,
        ":seq": episode.seq,
        ":last_seq": episode.last_seq,
        ":heard": episode.heard_ms,
        ":started": episode.started_ms,
        ":ended": episode.ended_ms,
        ":standing": word(episode.standing),
        ":unknown": episode.unknown_ms,
        ":severity": word(episode.severity),
        ":maintenance": episode.is_maintenance,
        ":text": episode.text,
        ":alerts": json!(episode.alerts).to_string(),
        ":subjects": json!(episode.subjects).to_string(),
        ":hosts": json!(episode.hosts).to_string(),
        ":ailing": json!(episode.ailing).to_string(),
        ":ailing_ms": episode.ailing_ms,
    };
    to.prepare_cached(sql)?.execute(values).map(drop)
}

/// The name of a variant.
fn word(value: impl Serialize) -> Option<String> {
    json!(value).as_str().map(str::to_owned)
}

/// The variant that a column names.
pub(crate) fn from_word<T: DeserializeOwned>(row: &Row<'_>, column: usize) -> rusqlite::Result<T> {
    let word = json!(row.get::<_, Option<String>>(column)?);
    serde_json::from_value(word).map_err(|error| unreadable(column, error))
}

fn from_json<T: DeserializeOwned>(row: &Row<'_>, column: usize) -> rusqlite::Result<T> {
    serde_json::from_str(&row.get::<_, String>(column)?).map_err(|error| unreadable(column, error))
}

fn unreadable(column: usize, error: serde_json::Error) -> rusqlite::Error {
    rusqlite::Error::FromSqlConversionFailure(column, Type::Text, error.into())
}

//! Reads the table of episodes. No answer reads more rows in a larger journal.

use std::collections::BTreeMap;
use std::path::Path;

use gjallarhorn_engine::{Alert, Labels, Limits, Severity, Standing, parse};
use rusqlite::{Connection, OptionalExtension as _, Params};

use super::{LedgerError, open_with_episodes};
use crate::explain::{Words, short_id};
pub use crate::journal::episode::Episode;
use crate::journal::episode::from_word;
use crate::time::{formatted, span};

/// The most episodes that are looked at for one page of a search.
const MAX_TRIED: usize = 1000;
/// Of the episodes that have ended, how many are searched for words.
const MAX_SEARCHED: i64 = 5000;
/// The largest webhook that is read again.
const MAX_WEBHOOK: i64 = 1 << 20;
/// How many of the most frequent alerts are listed.
const FREQUENT: usize = 10;

/// The episodes that go on, or have ended at `since_ms` or later, by their start, the newest first.
/// Of more than `most`, the open ones and those that ended last.
///
/// # Errors
/// [`LedgerError`].
pub fn since(directory: &Path, since_ms: i64, most: usize) -> Result<Vec<Episode>, LedgerError> {
    Episodes::open(directory)?.since(since_ms, most)
}

/// Which episodes are wanted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// Words that must all be in the text, a host, a subject or the name of an alert, in any case.
    pub words: String,
    /// Only those of this host: in lower case, without a domain.
    pub host: Option<String>,
    /// Only those with this severity.
    pub severity: Option<Severity>,
    /// Only those that go on, or only those that have ended.
    pub is_open: Option<bool>,
}

impl Filter {
    fn passes(&self, episode: &Episode) -> bool {
        if let Some(host) = &self.host
            && !episode.hosts.contains(host)
        {
            return false;
        }
        if self.severity.is_some() && self.severity != episode.severity {
            return false;
        }
        if self.is_open == Some(episode.ended_ms.is_some()) {
            return false;
        }

        let names = [&episode.alerts, &episode.hosts, &episode.subjects];
        let mut text = episode.text.clone();
        for name in names.into_iter().flatten() {
            text.extend([" ", name]);
        }
        let (text, words) = (text.to_lowercase(), self.words.to_lowercase());
        words.split_whitespace().all(|word| text.contains(word))
    }
}

/// A time in which a host had a fault. It may have gaps of less than a day.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// In lower case, without a domain.
    pub host: String,
    /// That of its alerts.
    pub severity: Severity,
    /// When it began.
    pub from_ms: i64,
    /// When it ended; `i64::MAX` if it goes on.
    pub until_ms: i64,
}

/// The episodes of a journal.
#[derive(Debug)]
pub struct Episodes {
    pub(super) connection: Connection,
}

impl Episodes {
    /// Opens the journal in `directory` for reading.
    ///
    /// # Errors
    /// [`LedgerError`], as for every method.
    pub fn open(directory: &Path) -> Result<Episodes, LedgerError> {
        Ok(Episodes {
            connection: open_with_episodes(directory)?,
        })
    }

    /// See [`since`].
    pub fn since(&self, since_ms: i64, most: usize) -> Result<Vec<Episode>, LedgerError> {
        let mut found = self.going_on(most)?;

        let sql = "SELECT * FROM episode WHERE ended_ms >= ? ORDER BY ended_ms DESC LIMIT ?";
        found.extend(self.select(sql, [since_ms, limit(most - found.len())])?);

        found.sort_by_key(|episode| (episode.started_ms, episode.id));
        found.reverse();
        Ok(found)
    }

    /// At most `most` episodes that pass, by their start, the newest first. They follow the one
    /// with the id `after`. The second value is the id after which there may be more.
    pub fn search(
        &self,
        after: Option<i64>,
        most: usize,
        filter: &Filter,
    ) -> Result<(Vec<Episode>, Option<i64>), LedgerError> {
        // An open episode may be older than many that have ended.
        let rows = match filter.is_open {
            Some(true) => "episode INDEXED BY episode_ended WHERE ended_ms IS NULL AND",
            _ => "episode WHERE",
        };
        let sql = format!(
            "SELECT * FROM {rows} (started_ms, id) <
             (CASE WHEN ?1 IS NULL THEN ?2 ELSE (SELECT started_ms FROM episode WHERE id = ?1) END, ?1)
             ORDER BY started_ms DESC, id DESC"
        );
        let mut statement = self.connection.prepare(&sql)?;
        let episodes = statement.query_map((after, i64::MAX), Episode::read)?;

        let (mut found, mut last) = (Vec::new(), None);
        for (tried, episode) in episodes.enumerate() {
            if found.len() == most || tried == MAX_TRIED {
                return Ok((found, last));
            }
            let episode = episode?;
            last = Some(episode.id);
            if filter.passes(&episode) {
                found.push(episode);
            }
        }
        Ok((found, None))
    }

    /// The episodes that have all words: the open ones, then those that ended last. Without any,
    /// the latest of the group that has `what` as its id, or as an alert's fingerprint or name.
    pub(crate) fn named(&self, what: &str, words: &Words) -> Result<Vec<Episode>, LedgerError> {
        let sql = "SELECT * FROM episode WHERE ended_ms IS NOT NULL ORDER BY ended_ms DESC LIMIT ?";
        let mut found = self.going_on(usize::MAX)?;
        found.extend(self.select(sql, [MAX_SEARCHED])?);
        found.retain(|one| {
            let names = [&one.alerts, &one.hosts, &one.subjects];
            let others = [&one.text, &one.group, &short_id(&one.group)];
            words.are_in(names.into_iter().flatten().chain(others))
        });
        if !found.is_empty() {
            return Ok(found);
        }

        let sql = "SELECT * FROM episode WHERE grp = COALESCE(
                       (SELECT grp FROM alert WHERE fingerprint = ?1 ORDER BY seq DESC LIMIT 1),
                       (SELECT grp FROM alert WHERE name = ?1 ORDER BY seq DESC LIMIT 1), ?1)
                   ORDER BY seq DESC, id DESC LIMIT 1";
        Ok(self.select(sql, [what])?)
    }

    /// Whether the last webhook with this alert said that it fires.
    pub(crate) fn is_received(&self, fingerprint: &str) -> Result<bool, LedgerError> {
        let sql = "SELECT firing FROM alert WHERE fingerprint = ? ORDER BY seq DESC LIMIT 1";
        let mut statement = self.connection.prepare_cached(sql)?;
        let firing = statement.query_row([fingerprint], |row| row.get(0));
        Ok(firing.optional()?.unwrap_or(false))
    }

    /// Whether a webhook may have brought the alert that fired in Prometheus with these labels,
    /// between these times. Labels may have been added or dropped on its way.
    pub(crate) fn may_have_received(
        &self,
        labels: &Labels,
        from_ms: i64,
        until_ms: i64,
    ) -> Result<bool, LedgerError> {
        let sql = format!(
            "SELECT fingerprint, MAX(seq)
             FROM (SELECT * FROM alert WHERE name = ?1 ORDER BY seq DESC LIMIT {MAX_TRIED}) AS one
             WHERE starts_ms <= ?3 AND (at_ms >= ?2 OR EXISTS (
                 SELECT 1 FROM episode WHERE grp = one.grp AND seq <= one.seq
                 AND COALESCE(ended_ms, ?2) >= ?2))
             GROUP BY fingerprint"
        );
        let mut statement = self.connection.prepare_cached(&sql)?;
        let mut rows = statement.query((labels.get("alertname"), from_ms, until_ms))?;

        let agrees =
            |(name, value): (&String, &String)| labels.get(name).is_none_or(|own| own == value);
        while let Some(row) = rows.next()? {
            let alert = self.alert_in(row.get(1)?, &row.get::<_, String>(0)?)?;
            if alert.is_none_or(|alert| alert.labels.iter().all(agrees)) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// An alert of the webhook of event `seq`, as long as that is kept.
    pub(super) fn alert_in(&self, seq: i64, fingerprint: &str) -> rusqlite::Result<Option<Alert>> {
        let sql = "SELECT body FROM webhook WHERE seq = ? AND length(body) <= ?";
        let mut statement = self.connection.prepare_cached(sql)?;
        let body = statement.query_row([seq, MAX_WEBHOOK], |row| row.get::<_, Vec<u8>>(0));

        let body = body.optional()?;
        let webhook = body.and_then(|body| parse(&body, &Limits::default()).ok());
        let mut alerts = webhook.into_iter().flat_map(|webhook| webhook.alerts);
        Ok(alerts.find(|alert| alert.fingerprint == fingerprint))
    }

    /// The episodes of alerts that go on, the most severe first.
    pub(crate) fn open_alerts(&self) -> Result<Vec<Episode>, LedgerError> {
        let mut open = self.going_on(usize::MAX)?;
        open.retain(|episode| !episode.is_maintenance);
        open.sort_by_key(|episode| std::cmp::Reverse(episode.severity));
        Ok(open)
    }

    /// The episode of a group that event `seq` began; without `seq`, the latest with this number.
    pub fn one(
        &self,
        group: &str,
        number: u64,
        seq: Option<i64>,
    ) -> Result<Option<Episode>, LedgerError> {
        let sql =
            "SELECT * FROM episode WHERE grp = ?1 AND (seq = ?2 OR ?2 IS NULL AND number = ?3)
                   ORDER BY seq DESC, id DESC LIMIT 1";
        Ok(self.select(sql, (group, seq, number.cast_signed()))?.pop())
    }

    /// The latest episode of a group.
    pub fn latest(&self, group: &str) -> Result<Option<Episode>, LedgerError> {
        let sql = "SELECT * FROM episode WHERE grp = ? ORDER BY seq DESC, id DESC LIMIT 1";
        Ok(self.select(sql, [group])?.pop())
    }

    /// The event that begins the next episode of its group.
    pub fn next_seq(&self, episode: &Episode) -> Result<Option<i64>, LedgerError> {
        let sql = "SELECT seq FROM episode WHERE grp = ? AND seq > ? ORDER BY seq LIMIT 1";
        let mut statement = self.connection.prepare_cached(sql)?;
        let next = statement.query_row((&episode.group, episode.seq), |row| row.get(0));
        Ok(next.optional()?)
    }

    /// The webhooks that brought the alerts of an episode, as long as they are kept.
    pub fn webhooks(&self, episode: &Episode) -> Result<Vec<Vec<u8>>, LedgerError> {
        let sql = "SELECT body FROM webhook WHERE length(body) <= ?4 AND seq IN (
                       SELECT seq FROM decision WHERE grp = ?1 AND seq >= ?2 AND seq < ?3
                       AND (seq = ?2 OR what = 'Fired'))
                   ORDER BY seq LIMIT 9";
        let next = self.next_seq(episode)?.unwrap_or(i64::MAX);
        let mut statement = self.connection.prepare(sql)?;
        let keys = (&episode.group, episode.seq, next, MAX_WEBHOOK);
        let bodies = statement.query_map(keys, |row| row.get(0))?;
        Ok(bodies.collect::<Result<_, _>>()?)
    }

    /// The times in which hosts had a fault, from `since_ms` on.
    pub fn troubles(&self, since_ms: i64) -> Result<Vec<Trouble>, LedgerError> {
        let sql = "SELECT host, severity, from_ms, until_ms FROM trouble WHERE until_ms >= ?";
        let mut statement = self.connection.prepare(sql)?;
        let past = statement.query_map([since_ms], |row| {
            Ok(Trouble {
                host: row.get(0)?,
                severity: from_word(row, 1)?,
                from_ms: row.get(2)?,
                until_ms: row.get(3)?,
            })
        })?;
        let mut troubles: Vec<Trouble> = past.collect::<Result<_, _>>()?;

        // The engine limits the number of these.
        for episode in self.going_on(usize::MAX)? {
            troubles.extend(episode.ailing.into_iter().map(|(host, severity)| Trouble {
                host,
                severity,
                from_ms: episode.ailing_ms,
                until_ms: i64::MAX,
            }));
        }
        Ok(troubles)
    }

    fn going_on(&self, most: usize) -> rusqlite::Result<Vec<Episode>> {
        let sql = "SELECT * FROM episode WHERE ended_ms IS NULL ORDER BY id DESC LIMIT ?";
        self.select(sql, [limit(most)])
    }

    fn select(&self, sql: &str, keys: impl Params) -> rusqlite::Result<Vec<Episode>> {
        let mut statement = self.connection.prepare(sql)?;
        statement.query_map(keys, Episode::read)?.collect()
    }
}

fn limit(most: usize) -> i64 {
    i64::try_from(most).unwrap_or(i64::MAX)
}

/// The alerts that have the most of these episodes, each with their number.
#[must_use]
pub fn frequent(episodes: &[Episode]) -> Vec<(String, usize)> {
    let mut counts: BTreeMap<&String, usize> = BTreeMap::new();
    for episode in episodes.iter().filter(|episode| !episode.is_maintenance) {
        for name in &episode.alerts {
            *counts.entry(name).or_default() += 1;
        }
    }

    let mut counts = Vec::from_iter(counts);
    counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    let first = counts.into_iter().take(FREQUENT);
    first.map(|(name, count)| (name.clone(), count)).collect()
}

impl Episode {
    /// `15 min`, or that it goes on. An end that is no recovery is named.
    #[must_use]
    pub fn duration(&self) -> String {
        let lasted = self.ended_ms.unwrap_or(self.started_ms);
        let lasted = span(lasted.saturating_sub(self.started_ms));
        match self.standing {
            Standing::Firing if self.is_maintenance => "goes on".into(),
            Standing::Firing => "still firing".into(),
            Standing::Unknown => {
                let since = time(self.unknown_ms.unwrap_or(self.started_ms));
                format!("no data, unknown since {since}")
            }
            Standing::Over => lasted,
            Standing::Removed => format!("removed after {lasted}"),
            Standing::SwitchedOff => format!("switched off after {lasted}"),
            Standing::Unproven => format!("not seen repaired after {lasted}"),
            Standing::NoLongerReported => format!("no longer reported after {lasted}"),
        }
    }

    /// Whether a warning or a critical alert of it has made a sound at `since_ms` or later.
    #[must_use]
    pub fn has_rung_since(&self, since_ms: i64) -> bool {
        self.severity != Some(Severity::Info) && self.last_rang_ms >= Some(since_ms)
    }
}

pub(crate) fn time(at_ms: i64) -> String {
    formatted(at_ms, "%a %d %b %H:%M")
}

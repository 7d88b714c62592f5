//! Why a person heard of an episode late, or not at all.

use gjallarhorn_engine::{Digest, Kind, Severity, in_past_tense};
use rusqlite::OptionalExtension as _;

use super::LedgerError;
use super::episodes::{Episode, Episodes};
use super::timeline::{MAX_FIRST, ONLY_SHOWN, Step, later_time};
use crate::journal::rows::{ROUTER, STARTED, words_for};
use crate::time::span;

/// A shorter delay is not worth a word.
const WAIT_MS: i64 = 60_000;
/// Within this time after a start of the router, Alertmanager has sent what it could not before.
const RESENT_MS: i64 = 5 * 60_000;
/// How many attempts before a ring are searched for an outage of its target.
const MAX_BEFORE: usize = 50;

/// What has kept the message about an episode back, from `at_ms` until the next one.
struct Obstacle {
    at_ms: i64,
    kind: String,
    text: String,
}

impl Episodes {
    /// Why a person heard of an episode late or not at all, such as `never rang: quiet hours until
    /// 07:00`. `None` if nothing is known to have delayed it for long.
    pub fn silence(&self, episode: &Episode) -> Result<Option<String>, LedgerError> {
        let arrival = self.late_arrival(episode)?.filter(|_| may_ring(episode));
        let parts = self.wait(episode)?.into_iter();
        let parts = Vec::from_iter(parts.chain(arrival.map(|step| step.text)));
        Ok((!parts.is_empty()).then(|| parts.join("; ")))
    }

    /// That its first webhook came long after it fired, with what is known of the reason.
    pub(crate) fn late_arrival(&self, episode: &Episode) -> Result<Option<Step>, LedgerError> {
        let late_ms = episode.heard_ms.saturating_sub(episode.started_ms);
        let sql = "SELECT 1 FROM alert WHERE seq = ?";
        if late_ms < WAIT_MS || !self.connection.prepare_cached(sql)?.exists([episode.seq])? {
            return Ok(None);
        }

        let since_ms = episode.started_ms.max(episode.heard_ms - RESENT_MS);
        let why = self.downtime(episode.seq, since_ms, episode.heard_ms)?;
        let why = why.as_deref();
        let why = why.unwrap_or("Alertmanager had silenced it, or could not reach the router");
        let text = format!("reached the router {} after it fired: {why}", span(late_ms));
        Ok(Some(Step::new(episode.heard_ms, text)))
    }

    /// The part of [`Episodes::silence`] about the time after its arrival.
    pub(crate) fn wait(&self, episode: &Episode) -> Result<Option<String>, LedgerError> {
        let rang_ms = episode.first_rang_ms;
        let waited_ms = rang_ms.map(|at_ms| at_ms.saturating_sub(episode.heard_ms));
        if !may_ring(episode) || waited_ms.is_some_and(|waited_ms| waited_ms < WAIT_MS) {
            return Ok(None);
        }

        let mut attempts = self.attempts(episode)?;
        attempts.retain(|attempt| attempt.outcome == Some(Ok(())));
        let late = [Kind::ResolvedLate, Kind::Digest(Digest::Held)].map(words_for);
        let told = attempts.first().filter(|first| {
            let is_after_end = episode.ended_ms.is_some_and(|end| end <= first.at_ms);
            rang_ms.is_some() || (is_after_end && late.contains(&first.what.as_str()))
        });
        let told_ms = rang_ms.or(told.map(|attempt| attempt.at_ms));

        // The page has taken the message, so no hold has kept it back.
        let is_only_shown = told_ms.is_none() && self.only_shown(episode)?.is_some();
        let mut longest = None;
        if !is_only_shown {
            longest = self.longest_obstacle(episode, told_ms)?;
        }
        let has_failed = longest.as_ref().is_some_and(Obstacle::is_failure);
        let mut reasons = Vec::from_iter(longest.map(|obstacle| obstacle.text));

        // The ledger does not know when a hold has run out, but what has ended just before a ring.
        if let Some(told) = told {
            let since_ms = episode.heard_ms.max(told.at_ms - WAIT_MS);
            reasons.extend(self.downtime(told.seq, since_ms, told.at_ms)?);
            if !has_failed {
                reasons.extend(self.outage(&told.target, told.seq, since_ms)?);
            }
        }
        if is_only_shown {
            reasons.push(ONLY_SHOWN.to_owned());
        }

        let what = match (waited_ms, told_ms, episode.ended_ms) {
            (Some(waited_ms), ..) => format!("rang {} late", span(waited_ms)),
            (None, Some(told_ms), _) => {
                let time = later_time(episode.started_ms, told_ms);
                format!("was told only after its end, at {time}")
            }
            (None, None, Some(_)) => "never rang".to_owned(),
            (None, None, None) => "has not rung".to_owned(),
        };
        if reasons.is_empty() {
            return Ok((rang_ms.is_none() && told.is_some()).then_some(what));
        }
        Ok(Some(format!("{what}: {}", reasons.join(", and "))))
    }

    fn longest_obstacle(
        &self,
        episode: &Episode,
        told_ms: Option<i64>,
    ) -> Result<Option<Obstacle>, LedgerError> {
        let mut all = self.obstacles(episode, told_ms.unwrap_or(i64::MAX))?;
        // A hold that is over does not explain why there has been no message since.
        let released = all.iter().rposition(|one| one.kind == "Released");
        if let Some(released) = released.filter(|_| told_ms.is_none()) {
            let later = all.split_off(released);
            all.retain(Obstacle::is_failure);
            all.extend(later);
        }
        all.retain(|one| one.kind != "Released");
        all.dedup_by(|next, one| next.text == one.text);

        let end_ms = told_ms.or(episode.ended_ms).unwrap_or(i64::MAX);
        let ends = all.iter().skip(1).map(|next| next.at_ms).chain([end_ms]);
        let lasted = all.iter().zip(ends).enumerate();
        let longest = lasted
            .filter(|(_, (one, _))| one.kind != "MaintenanceShortened")
            .max_by_key(|(_, (one, end_ms))| end_ms.saturating_sub(one.at_ms));
        let Some((index, (_, until_ms))) = longest else {
            return Ok(None);
        };

        let mut rest = all.into_iter().skip(index);
        let (mut longest, next) = (rest.next(), rest.next());
        if let Some(longest) = &mut longest {
            if let Some(next) = next.filter(|next| next.kind == "MaintenanceShortened") {
                let time = later_time(episode.started_ms, next.at_ms);
                longest.text = format!("a maintenance, which was cut short at {time}");
            } else if longest.kind == "Inhibited" && until_ms != i64::MAX {
                "another alert explained it".clone_into(&mut longest.text);
            } else if longest.kind == "Held" && until_ms != i64::MAX {
                longest.text = in_past_tense(&longest.text);
            }
        }
        Ok(longest)
    }

    /// Those that began until `until_ms`, the oldest first.
    fn obstacles(&self, episode: &Episode, until_ms: i64) -> Result<Vec<Obstacle>, LedgerError> {
        let sql = format!(
            "SELECT at_ms, what, CASE WHEN what IN ('Postponed', 'Repeats', 'DeadLetter')
                                 THEN target || ' did not take the message' ELSE reason END
             FROM (SELECT * FROM decision WHERE grp = ?1 AND seq >= ?2 AND seq < ?3
                   ORDER BY seq, n LIMIT {MAX_FIRST})
             WHERE at_ms <= ?4 AND what = 'MaintenanceShortened' OR at_ms < ?4 AND what IN
                   ('Held', 'Released', 'Inhibited', 'Unrouted', 'Postponed', 'Repeats', 'DeadLetter')"
        );
        let next = self.next_seq(episode)?.unwrap_or(i64::MAX);
        let mut statement = self.connection.prepare_cached(&sql)?;
        let all = statement.query_map((&episode.group, episode.seq, next, until_ms), |row| {
            Ok(Obstacle {
                at_ms: row.get(0)?,
                kind: row.get(1)?,
                text: row.get(2)?,
            })
        })?;
        Ok(all.collect::<Result<_, _>>()?)
    }

    /// Words about the last start of the router before event `seq`, if that was after `since_ms`.
    fn downtime(&self, seq: i64, since_ms: i64, now_ms: i64) -> rusqlite::Result<Option<String>> {
        let sql = "SELECT at_ms FROM decision WHERE grp = ? AND what = ? AND seq < ?
                   ORDER BY seq DESC LIMIT 1";
        let mut statement = self.connection.prepare_cached(sql)?;
        let start = statement.query_row((ROUTER, STARTED, seq), |row| row.get(0));

        let start = start.optional()?.filter(|at_ms| *at_ms > since_ms);
        let time = start.map(|at_ms| later_time(now_ms, at_ms));
        Ok(time.map(|time| format!("the router did not run until {time}")))
    }

    /// Words about an outage of a target that has ended after `since_ms`, and by attempt `seq`. A
    /// target that fails is not tried with every message that waits.
    fn outage(&self, target: &str, seq: i64, since_ms: i64) -> rusqlite::Result<Option<String>> {
        let sql = format!(
            "SELECT at_ms FROM (
                 SELECT seq, at_ms, LAG(outcome) OVER (ORDER BY seq) AS earlier
                 FROM (SELECT * FROM attempt WHERE seq <= ?2 ORDER BY seq DESC LIMIT {MAX_BEFORE})
                 WHERE target = ?1)
             WHERE earlier IN ('retry', 'gone') AND at_ms > ?3 ORDER BY seq DESC LIMIT 1"
        );
        let mut statement = self.connection.prepare_cached(&sql)?;
        let back = statement.query_row((target, seq, since_ms), |row| row.get(0));

        let time = back.optional()?.map(|at_ms| later_time(since_ms, at_ms));
        Ok(time.map(|time| format!("{target} took no messages until {time}")))
    }
}

impl Obstacle {
    fn is_failure(&self) -> bool {
        ["Postponed", "Repeats", "DeadLetter"].contains(&self.kind.as_str())
    }
}

fn may_ring(episode: &Episode) -> bool {
    !episode.is_maintenance && !episode.is_absence() && episode.severity != Some(Severity::Info)
}

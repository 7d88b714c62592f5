//! What happened during an episode, and what was sent about it.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use gjallarhorn_engine::{Kind, Standing};
use rusqlite::{Connection, OptionalExtension as _, Row};

use super::LedgerError;
use super::episodes::{Episode, Episodes, time};
use crate::journal::rows::{ROUTER, TARGETS, words_for};
use crate::names::PREVIEW;
use crate::time::formatted;

/// The newest attempts that are read for one episode: weeks of retries.
const MAX_ATTEMPTS: usize = 5000;
/// The most lines of each kind in a timeline. The newest stay.
const MAX_LINES: usize = 30;
/// The first decisions of an episode, which are searched for its alerts and for why it waited.
pub(super) const MAX_FIRST: usize = 1000;
/// A hold that is over so soon gets no line.
const BRIEF_MS: i64 = 15_000;

/// Stands before the reason for which a message waits.
const HELD: &str = "held: ";

/// What becomes of a message without another target.
pub(super) const ONLY_SHOWN: &str = "shown only on the page /preview";

/// A line of a timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// When.
    pub at_ms: i64,
    /// What happened, for people.
    pub text: String,
}

impl Step {
    pub(crate) fn new(at_ms: i64, text: impl Into<String>) -> Step {
        Step {
            at_ms,
            text: text.into(),
        }
    }

    /// The oldest first. What another step of the same moment says as well is left out.
    pub(crate) fn in_order(mut steps: Vec<Step>) -> Vec<Step> {
        steps.sort_by_key(|step| step.at_ms);

        let mut kept: Vec<Step> = Vec::new();
        for step in steps {
            let same_moment = kept.iter_mut().rev();
            let mut same_moment = same_moment.take_while(|known| known.at_ms == step.at_ms);
            match same_moment.find(|known| known.is_part_of(&step) || step.is_part_of(known)) {
                Some(known) if known.is_part_of(&step) => *known = step,
                Some(_) => {}
                None => kept.push(step),
            }
        }
        kept
    }

    fn is_part_of(&self, other: &Step) -> bool {
        let text = other.text.strip_prefix(HELD).unwrap_or(&other.text);
        self.text == other.text || (text != other.text && text.starts_with(&self.text))
    }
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
    pub(super) what: String,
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

    /// Whether it has made a sound. The ledger knows when the last message of the episode did.
    fn has_rung(&self, episode: &Episode) -> bool {
        let ends = [Kind::Resolved, Kind::ResolvedLate, Kind::Data].map(words_for);
        self.outcome == Some(Ok(()))
            && episode.has_rung_since(self.at_ms)
            && !ends.contains(&self.what.as_str())
    }

    /// The target, the kind of the message, and the error if it failed.
    #[must_use]
    pub fn text(&self) -> String {
        let failure = match &self.outcome {
            Some(Ok(())) => String::new(),
            Some(Err(why)) if self.count == 1 => format!(", failed ({why})"),
            Some(Err(why)) => {
                let (count, last) = (self.count, later_time(self.at_ms, self.last_ms));
                format!(", failed {count} times, the last at {last} ({why})")
            }
            None => ", not confirmed yet".into(),
        };
        format!("{}: {}{failure}", self.target, self.what)
    }
}

/// The time of `at_ms`, with its day if that is not the day of `known_ms`.
pub fn later_time(known_ms: i64, at_ms: i64) -> String {
    let is_same_day = formatted(known_ms, "%F") == formatted(at_ms, "%F");
    formatted(at_ms, if is_same_day { "%H:%M" } else { "%-d %b %H:%M" })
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
        let mut steps = Vec::from_iter(counted);
        for attempt in newest {
            let verb = match attempt.outcome {
                _ if attempt.has_rung(episode) => "rang on ",
                Some(Ok(())) => "sent to ",
                _ => "",
            };
            steps.push(Step::new(attempt.at_ms, verb.to_owned() + &attempt.text()));
        }

        if attempts.is_empty() && episode.first_rang_ms.is_none() {
            let shown_ms = self.only_shown(episode)?;
            steps.extend(shown_ms.map(|at_ms| Step::new(at_ms, ONLY_SHOWN)));
        }

        // The partner has sent it, or the attempt is older than the ledger.
        if let Some(at_ms) = episode.first_rang_ms
            && episode.has_rung_since(at_ms)
            && !attempts
                .iter()
                .any(|one| one.at_ms <= at_ms && one.outcome == Some(Ok(())))
        {
            steps.insert(0, Step::new(at_ms, "rang"));
        }
        Ok(steps)
    }

    /// When the page of previews showed an episode, if the router had no other target.
    pub(crate) fn only_shown(&self, episode: &Episode) -> Result<Option<i64>, LedgerError> {
        let sql = format!(
            "SELECT at_ms FROM (SELECT * FROM decision WHERE grp = ?1 AND seq >= ?2 AND seq < ?3
                                ORDER BY seq, n LIMIT {MAX_FIRST}) AS shown
             WHERE what = 'Delivered' AND target = '{PREVIEW}' AND target = (
                 SELECT target FROM decision WHERE grp = '{ROUTER}' AND what = '{TARGETS}'
                 AND seq < shown.seq ORDER BY seq DESC LIMIT 1)"
        );
        let until = self.next_seq(episode)?.unwrap_or(i64::MAX);
        let mut statement = self.connection.prepare_cached(&sql)?;
        let shown = statement.query_row((&episode.group, episode.seq, until), |row| row.get(0));
        Ok(shown.optional()?)
    }

    /// What held an episode, what people did about it, and when its data stayed away, the oldest
    /// first.
    pub fn steps(&self, episode: &Episode) -> Result<Vec<Step>, LedgerError> {
        let sql = format!(
            "SELECT at_ms, CASE what WHEN 'Unknown' THEN 'no data, so it is unknown'
                                     WHEN 'KnownAgain' THEN 'data is back'
                                     WHEN 'DeadLetter' THEN target || ': given up, ' || reason
                                     WHEN 'Unrouted' THEN 'not sent: ' || reason
                                     WHEN 'Held' THEN ?4 || reason
                                     WHEN 'Inhibited' THEN ?4 || reason ELSE reason END,
                    what = 'Held'
             FROM decision WHERE grp = ?1 AND seq >= ?2 AND seq < ?3
             AND what IN ('Acknowledged', 'Suppressed', 'Unknown', 'KnownAgain', 'DeadLetter',
                          'Unrouted', 'Held', 'Inhibited', 'NoLongerInhibited',
                          'MaintenanceShortened', 'Ordered')
             ORDER BY seq DESC, n DESC LIMIT {MAX_LINES}"
        );
        let until = self.next_seq(episode)?.unwrap_or(i64::MAX);
        let mut statement = self.connection.prepare_cached(&sql)?;
        let rows = statement.query_map((&episode.group, episode.seq, until, HELD), |row| {
            Ok((
                Step::new(row.get(0)?, row.get::<_, String>(1)?),
                row.get(2)?,
            ))
        })?;
        let mut steps: Vec<(Step, bool)> = rows.collect::<Result<_, _>>()?;
        steps.reverse();
        steps.dedup_by(|(next, _), (step, _)| next.text == step.text);

        // A hold lasts until the next one, a message about it, or the end.
        let holds = steps.iter().filter(|(_, is_hold)| *is_hold);
        let mut ends = Vec::from_iter(holds.map(|(step, _)| step.at_ms));
        ends.extend(self.attempts(episode)?.iter().map(|one| one.at_ms));
        ends.extend(episode.first_rang_ms.into_iter().chain(episode.ended_ms));
        ends.extend(self.only_shown(episode)?);

        let is_brief = |at_ms: i64| {
            ends.iter()
                .any(|end| (1..=BRIEF_MS).contains(&(end - at_ms)))
        };
        steps.retain(|(step, is_hold)| !(*is_hold && is_brief(step.at_ms)));
        Ok(steps.into_iter().map(|(step, _)| step).collect())
    }

    /// The subjects that have joined an episode, the oldest first. Of a time in which the router
    /// did not run: what Prometheus saw meanwhile, with the time at which the router started.
    pub fn additions(&self, episode: &Episode) -> Result<Vec<Step>, LedgerError> {
        let sql = format!(
            "SELECT at_ms, reason FROM (SELECT * FROM decision WHERE grp = ?1 AND seq >= ?2
                                        AND seq < ?3 ORDER BY seq, n LIMIT {MAX_FIRST})
             WHERE what IN ('Joined', 'Meanwhile')"
        );
        let until = self.next_seq(episode)?.unwrap_or(i64::MAX);
        let mut statement = self.connection.prepare_cached(&sql)?;
        let mut rows = statement.query((&episode.group, episode.seq, until))?;

        let mut steps = Vec::new();
        while let Some(row) = rows.next()? {
            let (at_ms, text): (i64, String) = (row.get(0)?, row.get(1)?);
            steps.push(match episode.ended_ms.filter(|_| episode.is_absence()) {
                Some(start_ms) => Step::new(start_ms, text),
                None => Step::new(at_ms, format!("also {text}")),
            });
        }
        Ok(steps)
    }

    /// The alerts that have joined an episode, and those that ended before it. The Watchdog alert
    /// may report an end, but is none of them.
    pub(crate) fn changes(&self, episode: &Episode) -> Result<Vec<Step>, LedgerError> {
        let sql = format!(
            "SELECT seq, at_ms, fingerprint, name, firing FROM alert
             WHERE name != 'Watchdog' AND seq IN (
                 SELECT seq FROM (SELECT seq, what FROM decision WHERE grp = ?1 AND seq >= ?2
                                  AND seq < ?3 ORDER BY seq LIMIT {MAX_FIRST})
                 WHERE seq = ?2 OR what IN ('Fired', 'Refired', 'Resolved'))
             ORDER BY seq, n LIMIT {MAX_FIRST}"
        );
        let until = self.next_seq(episode)?.unwrap_or(i64::MAX);
        let mut statement = self.connection.prepare(&sql)?;
        let mut rows = statement.query((&episode.group, episode.seq, until))?;

        // Earlier releases have stored no text of an alert that joined.
        let additions = self.additions(episode)?;
        let has_text = |at_ms| additions.iter().any(|step| step.at_ms == at_ms);

        let (mut steps, mut firing) = (Vec::new(), BTreeSet::<String>::new());
        while steps.len() < MAX_LINES
            && let Some(row) = rows.next()?
        {
            let (seq, at_ms, name): (i64, i64, String) = (row.get(0)?, row.get(1)?, row.get(3)?);
            let (fingerprint, is_firing): (String, bool) = (row.get(2)?, row.get(4)?);
            let what = match is_firing {
                true if firing.insert(fingerprint.clone())
                    && seq != episode.seq
                    && !has_text(at_ms) =>
                {
                    "fired too"
                }
                false if firing.remove(&fingerprint) && !firing.is_empty() => "ended",
                _ => continue,
            };

            // Several alerts of a group have the same name.
            let alert = self.alert_in(seq, &fingerprint)?;
            let summary = alert.and_then(|mut alert| alert.annotations.remove("summary"));
            let parts = summary.as_deref().and_then(|text| text.split_once(": "));
            let is_known = |name| episode.subjects.contains(name) || episode.hosts.contains(name);
            let text = match parts.filter(|(place, _)| is_known(*place)) {
                Some((place, _)) => format!("{place}: {name} {what}"),
                None => format!("{name} {what}"),
            };
            steps.push(Step::new(at_ms, text));
        }
        steps.dedup();
        steps.extend(additions);
        Ok(steps)
    }

    /// An episode with its timeline, for a terminal.
    pub fn text(&self, episode: &Episode) -> Result<String, LedgerError> {
        let mut timeline = self.additions(episode)?;
        timeline.extend(self.steps(episode)?);
        timeline.extend(self.messages(episode)?);

        let start = time(episode.started_ms);
        let mut text = format!("{start}  {}, {}", episode.text, episode.duration());
        if let Some(silence) = self.silence(episode)? {
            let _ = write!(text, " ({silence})");
        }
        text.push('\n');
        for step in Step::in_order(timeline) {
            let _ = writeln!(text, "{}    {}", time(step.at_ms), step.text);
        }
        Ok(text)
    }
}

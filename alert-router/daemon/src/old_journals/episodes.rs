//! Fills the table `episode` from the ledger of a release up to 0.6.0, which had none.
//!
//! Only this module reads the sentences of decisions. It takes fields where there are any: the
//! ledger's alerts, and the webhooks that are still kept.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    DeliveryId, Engine, EpisodeFacts, EpisodeNews, GroupId, Policy, Severity, Standing, Status,
    Timestamp, Webhook, parse,
};
use rusqlite::{Connection, OptionalExtension as _};

use crate::journal::entry::limits_of_accepted;
use crate::journal::episode::{self, Episode};
use crate::names::{PREVIEW, is_host, short};

/// The decisions that change an episode. Within an event they were not written in the order in
/// which they happened. The first release has `Told` for `Delivered`.
const DECISIONS: &str = "SELECT seq, at_ms, what, grp, reason FROM decision
    WHERE grp != '' AND target != ?1 AND what IN ('Opened', 'Fired', 'Refired', 'Resolved', 'Unknown',
        'KnownAgain', 'Removed', 'NoLongerReported', 'Closed', 'Forgotten', 'Delivered', 'Told')
    ORDER BY seq, what != 'Opened', what NOT IN ('Fired', 'Refired'), what = 'Closed', n";

/// How the reasons end for the delivery of a message with a sound.
const RINGING: [&str; 13] = [
    "new message, it became worse",
    "new message, more joined",
    "one message for many that began",
    "one message for what was already wrong",
    "new message, it fires",
    "new message, alerts fire",
    "new message, the severity rose",
    "new message, an alert joined",
    "new message, a reminder",
    "one message for many new groups",
    "one message for alerts that already fired",
    "one message for alerts that were held back",
    "the partner has sent it: a new message",
];

/// What follows the name of a voter in a summary about its cluster.
const OF_A_VOTER: [&str; 10] = [
    " is down",
    " has been down",
    " was stopped",
    " cannot write",
    " has a new IP address",
    " has a gap in its log",
    " has damaged files",
    " has a full disk",
    " has an expired cluster.crt",
    " has too little memory",
];

/// Writes the episodes of the whole ledger. The tables must be there, and empty.
pub(crate) fn fill(journal: &Connection) -> rusqlite::Result<()> {
    let mut migration = Migration {
        journal,
        open: BTreeMap::new(),
    };

    let mut statement = journal.prepare(DECISIONS)?;
    let mut rows = statement.query([PREVIEW])?;
    while let Some(row) = rows.next()? {
        migration.follow(&OldDecision {
            seq: row.get(0)?,
            at_ms: row.get(1)?,
            what: row.get(2)?,
            group: GroupId(row.get(3)?),
            reason: row.get(4)?,
        })?;
    }
    Ok(())
}

struct OldDecision {
    seq: i64,
    at_ms: i64,
    what: String,
    group: GroupId,
    reason: String,
}

struct Migration<'a> {
    journal: &'a Connection,
    open: BTreeMap<GroupId, Open>,
}

/// An episode that has not ended yet.
struct Open {
    facts: EpisodeFacts,
    /// When the one before it ended.
    earlier_end: Option<Timestamp>,
    /// How it is about to end.
    ending: Standing,
    /// The last event in which its alerts began to fire.
    fired_seq: i64,
}

impl Migration<'_> {
    fn follow(&mut self, decision: &OldDecision) -> rusqlite::Result<()> {
        if ["Delivered", "Told"].contains(&decision.what.as_str()) {
            return self.delivered(decision);
        }
        let Some(mut open) = self.episode_of(decision)? else {
            return Ok(());
        };

        let at = Timestamp(decision.at_ms);
        match decision.what.as_str() {
            "Opened" | "Fired" | "Refired" if open.fired_seq != decision.seq => {
                self.fired(decision, &mut open)?;
            }
            "Resolved" => self.read_webhook(decision, &mut open.facts)?,
            "Unknown" => open.facts.unknown_since = Some(at),
            "KnownAgain" => open.facts.unknown_since = None,
            "Removed" => open.ending = Standing::Removed,
            "NoLongerReported" | "Forgotten" => open.ending = Standing::NoLongerReported,
            _ => {}
        }

        let facts = &mut open.facts;
        facts.standing = match facts.unknown_since {
            Some(_) => Standing::Unknown,
            None => Standing::Firing,
        };
        if ["Closed", "Forgotten"].contains(&decision.what.as_str()) {
            facts.standing = open.ending;
            facts.unknown_since = None;
            facts.ended_at = Some(self.end(decision)?.max(facts.started_at));
        }
        self.write(decision, &EpisodeNews::Facts(Box::new(facts.clone())))?;

        if facts.ended_at.is_none() {
            self.open.insert(decision.group.clone(), open);
        }
        Ok(())
    }

    /// Takes the open episode of the decision's group, or begins one.
    fn episode_of(&mut self, decision: &OldDecision) -> rusqlite::Result<Option<Open>> {
        let open = self.open.remove(&decision.group);
        let is_start = ["Fired", "Refired"].contains(&decision.what.as_str());
        if decision.what != "Opened" && (open.is_some() || !is_start) {
            return Ok(open);
        }

        // `episode 3 begins: odin: pool tank DEGRADED`. A return soon after an end has no such
        // line, and neither has an episode whose start was pruned.
        let earlier = episode::latest(self.journal, &decision.group, decision.seq)?;
        let (number, text) = if decision.what == "Opened" {
            let number = decision.reason.split(' ').nth(1);
            let text = decision.reason.split_once(" begins: ").unzip().1;
            (number.and_then(|number| number.parse().ok()), text)
        } else {
            let earlier = earlier.as_ref();
            earlier.map(|one| (one.number, one.text.as_str())).unzip()
        };

        let text = text.unwrap_or_default().to_owned();
        let facts = EpisodeFacts {
            group: decision.group.clone(),
            number: number.unwrap_or(1),
            key: 0,
            alerts: BTreeSet::new(),
            subjects: BTreeSet::new(),
            hosts: BTreeMap::new(),
            severity: None,
            is_maintenance: false,
            started_at: Timestamp(decision.at_ms),
            standing: Standing::Firing,
            ended_at: None,
            unknown_since: None,
            text,
        };
        if let Some(earlier) = &earlier {
            self.set_apart(earlier)?;
        }
        Ok(Some(Open {
            facts,
            earlier_end: earlier.and_then(|earlier| earlier.ended_ms.map(Timestamp)),
            ending: Standing::Over,
            fired_seq: 0,
        }))
    }

    /// Gives an episode a key, so that the facts of the next one are not taken for its own. The
    /// engine's keys are odd.
    fn set_apart(&self, earlier: &Episode) -> rusqlite::Result<()> {
        let sql = "UPDATE episode SET key = 2 WHERE id = ?";
        let mut statement = self.journal.prepare_cached(sql)?;
        statement.execute([earlier.id]).map(drop)
    }

    fn fired(&self, decision: &OldDecision, open: &mut Open) -> rusqlite::Result<()> {
        open.fired_seq = decision.seq;
        let facts = &mut open.facts;
        let sql = "SELECT what, reason FROM decision
            WHERE seq = ? AND grp = ? AND what IN ('Fired', 'Refired') ORDER BY what LIMIT 1";
        let keys = (decision.seq, &decision.group.0);
        let mut statement = self.journal.prepare_cached(sql)?;
        let fired = statement.query_row(keys, |row| Ok((row.get(0)?, row.get(1)?)));
        let (what, reason): (String, String) = fired.optional()?.unwrap_or_default();

        let sql = "SELECT name, MIN(starts_ms) FROM alert
            WHERE seq = ?1 AND grp = ?2 AND name != 'Watchdog'
            AND (firing OR NOT EXISTS (SELECT 1 FROM alert WHERE seq = ?1 AND firing)) GROUP BY name";
        let mut statement = self.journal.prepare_cached(sql)?;
        let mut alerts = statement.query(keys)?;
        let mut has_webhook = false;
        while let Some(alert) = alerts.next()? {
            has_webhook = true;
            facts.alerts.insert(alert.get(0)?);
            // An alert that returns may have the start of its first time.
            let start = Timestamp(alert.get(1)?);
            let is_return = what == "Refired" && Some(start) < open.earlier_end;
            if start.0 > 0 && !is_return {
                facts.started_at = facts.started_at.min(start);
            }
        }

        // `the alert fires (critical)`
        for severity in [Severity::Info, Severity::Warning, Severity::Critical] {
            if reason.ends_with(&format!(" ({})", severity.as_str())) {
                facts.severity = Some(severity);
            }
        }
        if !has_webhook && facts.text.contains(": maintenance until ") {
            facts.is_maintenance = true;
            facts.severity = Some(Severity::Info);
        }

        let severity = facts.severity.unwrap_or_default();
        let hosts = hosts_in(&facts.text).into_iter().filter(|_| has_webhook);
        facts.hosts = hosts.map(|host| (host, severity)).collect();
        self.read_webhook(decision, facts)?;

        if facts.text.is_empty() {
            facts.text = match facts.alerts.first() {
                Some(name) => name.clone(),
                None => "an alert of the router itself".to_owned(),
            };
        }
        Ok(())
    }

    /// Takes the facts that a new engine finds in the decision's webhook, if that is kept.
    fn read_webhook(&self, old: &OldDecision, facts: &mut EpisodeFacts) -> rusqlite::Result<()> {
        let Some(webhook) = self.webhook(old.seq)? else {
            return Ok(());
        };
        if old.what == "Resolved" && webhook.status == Status::Resolved {
            return Ok(());
        }

        let event = Event::Received {
            source: "ledger".into(),
            delivery: DeliveryId::default(),
            webhook: Box::new(webhook),
        };
        let mut engine = Engine::new(Policy::default());
        // It would ignore an alert that has ended and is older than its own first event.
        engine.apply_event(Timestamp::default(), &Event::Clock);
        let decisions = engine.apply_event(Timestamp(old.at_ms), &event);

        for news in decisions.into_iter().flat_map(|new| new.episodes) {
            // A webhook may also end an alert of the router, which is another group.
            if let EpisodeNews::Facts(found) = news
                && !found.alerts.is_disjoint(&facts.alerts)
            {
                facts.text = found.text;
                facts.subjects = found.subjects;
                facts.hosts = found.hosts;
                facts.severity = found.severity;
            }
        }
        Ok(())
    }

    /// The end that the sender has named, or else when the router has decided it.
    fn end(&self, decision: &OldDecision) -> rusqlite::Result<Timestamp> {
        let sql = "SELECT EXISTS (SELECT 1 FROM alert WHERE seq = ? AND grp = ?)";
        let mut statement = self.journal.prepare_cached(sql)?;
        let is_its_own =
            statement.query_row((decision.seq, &decision.group.0), |row| row.get(0))?;

        let webhook = self.webhook(decision.seq)?.filter(|_| is_its_own);
        let alerts = webhook.into_iter().flat_map(|webhook| webhook.alerts);
        let ended = alerts.filter(|alert| alert.status == Status::Resolved);
        let end = ended.filter_map(|alert| alert.ends_at).max();
        Ok(end.unwrap_or(Timestamp(decision.at_ms)))
    }

    fn webhook(&self, seq: i64) -> rusqlite::Result<Option<Webhook>> {
        let sql = "SELECT body FROM webhook WHERE seq = ? AND body IS NOT NULL";
        let mut statement = self.journal.prepare_cached(sql)?;
        let body: Option<Vec<u8>> = statement.query_row([seq], |row| row.get(0)).optional()?;
        Ok(body.and_then(|body| parse(&body, &limits_of_accepted()).ok()))
    }

    fn delivered(&self, decision: &OldDecision) -> rusqlite::Result<()> {
        if !RINGING.iter().any(|end| decision.reason.ends_with(end)) {
            return Ok(());
        }
        let Some(episode) = episode::latest(self.journal, &decision.group, decision.seq)? else {
            return Ok(());
        };
        let rang = EpisodeNews::Rang {
            text: None,
            group: decision.group.clone(),
            number: episode.number,
        };
        self.write(decision, &rang)
    }

    fn write(&self, decision: &OldDecision, news: &EpisodeNews) -> rusqlite::Result<()> {
        episode::write(self.journal, decision.seq, decision.at_ms, news)
    }
}

/// The voters that a text names, or else the place that it begins with.
fn hosts_in(text: &str) -> BTreeSet<String> {
    let Some((place, rest)) = text.split_once(": ") else {
        return BTreeSet::new();
    };
    let about_cluster = ["one more failure", "voter ", "status says HA"];

    let mut hosts = Vec::new();
    if about_cluster.iter().any(|start| rest.starts_with(start)) {
        let before = OF_A_VOTER.iter().filter_map(|end| rest.split_once(end));
        hosts.extend(before.filter_map(|(before, _)| before.rsplit([' ', '(']).next()));
        hosts.retain(|host| *host != "voter");
    } else {
        hosts.push(place);
    }

    let hosts = hosts.into_iter().filter(|host| is_host(host));
    hosts.map(|host| short(host).to_ascii_lowercase()).collect()
}

//! Gives the ledger the facts of an episode whenever they change.

use std::collections::{BTreeMap, BTreeSet};

use super::Context;
use crate::decision::DecisionKind;
use crate::describe;
use crate::ending::Ending;
use crate::episode::{Absence, EpisodeFacts, EpisodeNews, Standing};
use crate::labels::affected_object::node;
use crate::labels::identity::thing_id;
use crate::names::{AlertKey, GroupId, hash_number};
use crate::policy::Severity;
use crate::state::{Group, TrackedAlert, nodes};
use crate::time::Timestamp;

/// The most alerts of one webhook that each get a line in the history.
const MAX_JOINED: usize = 5;
/// The labels with the name of the unit, pool or disk that an alert is about.
const NAMING_LABELS: [&str; 5] = ["name", "pool", "serial", "dataset", "mountpoint"];

impl Group {
    /// Adds the facts of its episode to the last decision, if they may have changed.
    pub(crate) fn record_episode(&mut self, context: &mut Context<'_>, id: &GroupId) {
        let has_just_ended =
            self.episode.closed_at == Some(context.at) && self.episode.last_end.is_none();
        if self.revisions.latest == self.episode.period.recorded_revision
            || !(self.episode.open || has_just_ended)
        {
            return;
        }
        let joined = self.record_joined(context, id);
        let Some(news) = context.log.episode_news() else {
            return;
        };
        self.episode.period.recorded_revision = self.revisions.latest;

        let end = self.end_of_alerts().filter(|_| !self.episode.open);
        // A second Alertmanager has repeated the firing, and now repeats its end.
        if let Some(earlier) = self.episode.period.earlier
            && end.is_some()
            && end <= earlier.ended_at
            && end < self.episode.period.latest.started_at
        {
            news.push(EpisodeNews::LateCopy {
                group: id.clone(),
                key: self.episode.period.latest.key,
            });
            self.episode.period.latest = earlier;
            self.episode.period.earlier = None;
            return;
        }

        let start = self.start_of_alerts(context.at);
        self.episode.period.latest.started_at = Some(start);
        self.episode.period.latest.ended_at = end.map(|end| end.max(start));
        let mut facts = self.facts(id);
        // A search for their words must find the episode, whose text stays that of its ring.
        facts.subjects.extend(joined);
        news.push(EpisodeNews::Facts(Box::new(facts)));
    }

    /// Adds a decision for each alert that has brought another subject or a higher severity since
    /// the last facts, and returns their texts.
    fn record_joined(&self, context: &mut Context<'_>, id: &GroupId) -> Vec<String> {
        let recorded = self.episode.period.recorded_revision;
        let is_new = |alert: &&TrackedAlert| alert.firing && alert.fired_revision > recorded;
        if recorded == 0 || !self.alerts.iter().any(|alert| is_new(&alert)) {
            return Vec::new();
        }

        let thing = |alert: &TrackedAlert| (thing_id(&alert.labels), alert.severity);
        let (mut new, known): (Vec<_>, Vec<_>) = self.alerts_of_episode().partition(is_new);
        let known_severity = known.iter().map(|alert| alert.severity).max();
        let replicas = BTreeSet::from_iter(known.iter().copied().filter_map(describe::replica_id));
        let known = BTreeSet::from_iter(known.into_iter().map(thing));
        new.retain(|alert| {
            let (id, severity) = thing(alert);
            let mut as_severe = known.range((id, severity)..=(id, Severity::Critical));
            let is_replica = describe::replica_id(alert).is_some_and(|id| replicas.contains(&id));
            let is_known = as_severe.next().is_some() || is_replica || alert.announced_before;
            alert.has_new_subject || !is_known
        });

        // Many at once share one line.
        let size = if new.len() > MAX_JOINED { new.len() } else { 1 };
        let mut texts = Vec::new();
        for alerts in new.chunks(size) {
            let mut text = describe::subject_of(alerts.to_vec());
            let severity = alerts.iter().map(|alert| alert.severity).max();
            if let Some(severity) =
                severity.filter(|_| known_severity.is_some_and(|known| severity > Some(known)))
            {
                text = format!("{text} ({})", severity.as_str());
            }
            context.log.record(DecisionKind::Joined, &text).group(id);
            texts.push(text);
        }
        texts
    }

    /// The news that a message about episode `number` has rung, without the alerts it `left_out`.
    pub(super) fn ring(&self, id: &GroupId, number: u64, left_out: &[AlertKey]) -> EpisodeNews {
        let left_out = BTreeSet::from_iter(left_out);
        let mut alerts = describe::relevant_alerts(self);
        // The text of an alert that has ended meanwhile has the value of its end.
        alerts.retain(|alert| alert.firing && !left_out.contains(&alert.key));
        let is_known = number == self.episode.number && !alerts.is_empty();
        EpisodeNews::Rang {
            group: id.clone(),
            number,
            text: is_known.then(|| describe::fault_of(alerts)),
        }
    }

    fn alerts_of_episode(&self) -> impl Iterator<Item = &TrackedAlert> {
        let alerts = self.alerts.iter();
        alerts.filter(|alert| {
            alert.firing || alert.fired_revision >= self.episode.period.first_revision
        })
    }

    /// Whether an alert is back with the start that it had in the episode before.
    fn is_return(&self, alert: &TrackedAlert) -> bool {
        let earlier_end = self
            .episode
            .period
            .earlier
            .and_then(|earlier| earlier.ended_at);
        let is_known = alert.announced_before || alert.received_at < alert.changed_at;
        is_known && Some(alert.started_at()) < earlier_end
    }

    fn start_of_alerts(&self, at: Timestamp) -> Timestamp {
        if self.episode.period.latest.key == 0 {
            return self.episode_start();
        }

        let starts = self.alerts_of_episode().map(|alert| {
            if self.is_return(alert) {
                alert.changed_at
            } else {
                alert.started_at()
            }
        });
        let start = starts.chain(self.episode.period.latest.started_at).min();
        start.unwrap_or(at)
    }

    fn end_of_alerts(&self) -> Option<Timestamp> {
        if self.episode.stale {
            return self.episode.closed_at;
        }
        let ends = self.alerts_of_episode().filter_map(|alert| alert.ended_at);
        ends.max().or(self.episode.closed_at)
    }

    fn facts(&self, id: &GroupId) -> EpisodeFacts {
        let alerts: Vec<&TrackedAlert> = self.alerts_of_episode().collect();
        let mut hosts = BTreeMap::new();
        for alert in alerts
            .iter()
            .filter(|alert| alert.firing || !self.episode.open)
        {
            for host in hosts_of(alert) {
                let severity = hosts.entry(host).or_insert(alert.severity);
                *severity = alert.severity.max(*severity);
            }
        }

        // The end of an alert of the router has lost the details of its start.
        let text = if self.episode.open {
            describe::subject(self)
        } else if let Some(host) = alerts.iter().find_map(|one| self.maintained_host(one)) {
            // It may have ended before the time that its notice names.
            format!("{host}: maintenance")
        } else if self.is_own() {
            self.episode.subject.clone()
        } else {
            describe::subject_of(alerts.clone())
        };
        let names = alerts.iter().filter_map(|one| one.labels.get("alertname"));
        let severity = alerts.iter().map(|alert| alert.severity).max();
        let things = alerts.iter().map(|alert| nodes::other_names(&alert.labels));
        let things = Vec::from_iter(things.flatten());
        let listed = alerts.iter().flat_map(|alert| alert.subjects());
        // The text of several alerts may end with "and 2 more", which a search must find too.
        let several = alerts.iter().filter(|_| alerts.len() > 1);
        let labelled = several.flat_map(|alert| NAMING_LABELS.map(|name| alert.labels.get(name)));
        let listed = listed.chain(labelled.flatten());

        EpisodeFacts {
            group: id.clone(),
            number: self.episode.number,
            key: self.episode.period.latest.key,
            text,
            alerts: first(names),
            subjects: first(listed.chain(things.iter().map(String::as_str))),
            hosts: hosts.into_iter().take(EpisodeFacts::MAX_LISTED).collect(),
            severity: severity.or(Some(self.episode.peak_severity)),
            is_maintenance: self.is_notice(),
            started_at: self.episode_start(),
            standing: self.standing(),
            ended_at: self.episode_end(),
            unknown_since: self.unknown_since(),
        }
    }

    /// The host, if this is the notice of a maintenance.
    pub(crate) fn maintained_host<'a>(&self, alert: &'a TrackedAlert) -> Option<&'a str> {
        let about = alert.labels.get("about").filter(|_| self.is_notice())?;
        about.strip_prefix("maintenance/")
    }

    fn standing(&self) -> Standing {
        if self.unknown_since().is_some() {
            return Standing::Unknown;
        }
        if self.episode.open {
            return Standing::Firing;
        }
        match self.ending() {
            _ if self.episode.stale => Standing::NoLongerReported,
            Ending::Recovered => Standing::Over,
            Ending::Removed => Standing::Removed,
            Ending::SwitchedOff => Standing::SwitchedOff,
            Ending::Unproven => Standing::Unproven,
            Ending::NoLongerReported => Standing::NoLongerReported,
        }
    }
}

/// Gives the ledger an episode for a time in which the router did not run.
pub(super) fn record_absence(context: &mut Context<'_>, absence: &Absence) {
    let group = GroupId(Absence::GROUP.to_owned());
    let text = if absence.was_stopped {
        "alert router: did not run"
    } else {
        "alert router: did not run after a crash or a power cut, counted from its last record"
    };
    let text = match absence.severity {
        Some(Severity::Critical) => format!("{text}, and a critical alert fired meanwhile"),
        Some(_) => format!("{text}, and a warning fired meanwhile"),
        None => text.to_owned(),
    };
    let facts = EpisodeFacts {
        group: group.clone(),
        number: absence.from.secs().unsigned_abs(),
        key: hash_number([absence.from.0.to_string().as_str()]) as u32 | 1,
        text: text.clone(),
        alerts: BTreeSet::new(),
        subjects: first(absence.meanwhile.iter().map(String::as_str)),
        hosts: BTreeMap::new(),
        severity: absence.severity,
        is_maintenance: false,
        started_at: absence.from,
        standing: Standing::Over,
        ended_at: Some(absence.until),
        unknown_since: None,
    };

    let decision = context.log.record(DecisionKind::Closed, text).group(&group);
    decision.episode_news(Some(EpisodeNews::Facts(Box::new(facts))));
    for line in &absence.meanwhile {
        context
            .log
            .record(DecisionKind::Meanwhile, line)
            .group(&group);
    }
}

/// The nodes that an alert lists, or else its own host. A pod is none.
fn hosts_of(alert: &TrackedAlert) -> Vec<String> {
    let lists_nodes = !alert.annotations.get("nodes").unwrap_or("").is_empty();
    if lists_nodes || node(&alert.labels).is_some() {
        return nodes::short_names(alert);
    }
    Vec::new()
}

fn first<'a>(words: impl Iterator<Item = &'a str>) -> BTreeSet<String> {
    let words = BTreeSet::from_iter(words).into_iter();
    words
        .take(EpisodeFacts::MAX_LISTED)
        .map(str::to_owned)
        .collect()
}

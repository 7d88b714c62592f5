//! Collects the verdicts and the changes of the last week. It judges nothing.

use std::time::Duration;

use gjallarhorn_daemon::control::house::{Change, House, Kind, Subject, Thing, Uncopied, Verdict};
use gjallarhorn_daemon::ledger::episodes::{self, Episode};
use gjallarhorn_engine::{Standing, Timestamp};
use tokio::sync::Mutex;
use tokio::time::Instant;

use super::Status;
use crate::facts::changes;
use crate::verdicts;
use crate::wall::prometheus::Prometheus;

const WEEK_MS: i64 = 7 * 24 * 3_600_000;
/// The most episodes that are read.
const MAX_CHANGES: usize = 100;
/// How long a list of added and removed things is shown. Its query reads a week of data.
const FRESH: Duration = Duration::from_secs(10 * 60);
/// How long after a failure of that query it is asked again.
const RETRY: Duration = Duration::from_secs(60);

/// What was added or removed, and until when that is shown.
#[derive(Default)]
pub(crate) struct Things(Mutex<Option<(Instant, Option<Vec<Thing>>)>>);

impl Things {
    async fn of_week(&self, prometheus: Option<&Prometheus>) -> Option<Vec<Thing>> {
        let mut last = self.0.lock().await;
        if let Some((until, things)) = &*last
            && Instant::now() < *until
        {
            return things.clone();
        }

        let thing = |change: changes::Change| Thing {
            added: change.is_added,
            kind: change.kind.to_owned(),
            name: change.name,
            host: change.host,
        };
        let found = changes::of_week(prometheus?.api()).await.ok();
        let things: Option<Vec<Thing>> = found.map(|all| all.into_iter().map(thing).collect());
        let time = if things.is_some() { FRESH } else { RETRY };
        *last = Some((Instant::now() + time, things.clone()));
        things
    }
}

pub(super) async fn house(status: &Status) -> House {
    let prometheus = status.controls.prometheus.as_ref().as_ref();
    let now = status.controls.shared.clock.now();
    let since_ms = now.0 - WEEK_MS;
    let (judged, added_or_removed, episodes) = tokio::join!(
        verdicts::house::house(prometheus),
        status.things.of_week(prometheus),
        status
            .ledger
            .if_quick(move |directory| episodes::since(directory, since_ms, MAX_CHANGES)),
    );

    let has_changed = |one: &Episode| one.started_ms >= since_ms || one.ended_ms.is_some();
    let changes = |episodes: Vec<Episode>| {
        let changed = episodes.into_iter().filter(has_changed);
        changed.map(|episode| change(episode, now)).collect()
    };
    House {
        subjects: judged.subjects.into_iter().map(subject).collect(),
        subjects_problem: judged.problem,
        uncopied: judged
            .uncopied
            .map(|all| all.into_iter().map(uncopied).collect()),
        week: episodes.map(changes),
        added_or_removed,
    }
}

fn change(episode: Episode, now: Timestamp) -> Change {
    let started = Timestamp(episode.started_ms);
    let severity = match episode.is_maintenance {
        true => Some("maintenance"),
        false => episode.severity.map(|severity| severity.as_str()),
    };
    let standing = match episode.standing {
        Standing::Firing => "firing",
        Standing::Unknown => "unknown",
        Standing::Over => "over",
        Standing::Removed => "removed",
        Standing::Unproven => "not_seen_repaired",
        Standing::NoLongerReported => "no_longer_reported",
    };
    let lasted = episode.ended_ms.map(|end| Timestamp(end).since(started));
    Change {
        text: episode.text,
        hosts: episode.hosts.into_iter().collect(),
        severity: severity.map(str::to_owned),
        standing: standing.to_owned(),
        age_seconds: now.since(started).as_secs(),
        lasted_seconds: lasted.map(|time| time.as_secs()),
    }
}

fn subject(subject: verdicts::house::Subject) -> Subject {
    Subject {
        kind: match subject.kind {
            verdicts::Kind::Pool => Kind::Pool,
            verdicts::Kind::Disk => Kind::Disk,
            verdicts::Kind::Backup => Kind::Backup,
            verdicts::Kind::Coverage => Kind::Coverage,
            verdicts::Kind::Host => Kind::Host,
            verdicts::Kind::Cluster => Kind::Cluster,
            verdicts::Kind::Ups => Kind::Ups,
            verdicts::Kind::Website => Kind::Website,
            verdicts::Kind::Network => Kind::Network,
        },
        name: subject.name,
        host: subject.host,
        verdict: match subject.verdict {
            verdicts::Verdict::Healthy => Verdict::Healthy,
            verdicts::Verdict::Unknown => Verdict::Unknown,
            verdicts::Verdict::Warning => Verdict::Warning,
            verdicts::Verdict::Critical => Verdict::Critical,
        },
        reason: subject.reason,
        alerts: subject.alerts,
        used: subject.used,
        full_in_days: subject.full_in_days,
    }
}

fn uncopied(data: verdicts::house::Uncopied) -> Uncopied {
    Uncopied {
        name: data.name,
        host: data.host,
        state: data.state,
        bytes: data.bytes,
    }
}

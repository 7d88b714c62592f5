//! Collects the changes of the last week.

use std::time::Duration;

use gjallarhorn_daemon::control::house::{Change, Thing};
use gjallarhorn_daemon::ledger::episodes::{self, Episode};
use gjallarhorn_engine::{Standing, Timestamp};
use tokio::sync::Mutex;
use tokio::time::Instant;

use super::Status;
use crate::facts::changes;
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

/// What was added or removed, and what fired. `None` for what is not known.
pub(super) async fn week(status: &Status) -> (Option<Vec<Thing>>, Option<Vec<Change>>) {
    let (prometheus, shared) = (status.controls.prometheus.as_ref(), &status.controls.shared);
    let now = shared.clock.now();
    let since_ms = now.0 - WEEK_MS;
    let (things, episodes) = tokio::join!(
        status.things.of_week(prometheus.as_ref()),
        status
            .ledger
            .if_quick(move |directory| episodes::since(directory, since_ms, MAX_CHANGES)),
    );

    let has_changed = |one: &Episode| one.started_ms >= since_ms || one.ended_ms.is_some();
    let changes = |episodes: Vec<Episode>| {
        let changed = episodes.into_iter().filter(has_changed);
        changed.map(|episode| change(episode, now)).collect()
    };
    // A journal that cannot be written lacks the newest episodes.
    let episodes = episodes.filter(|_| shared.journal().failing.is_none());
    (things, episodes.map(changes))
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
        Standing::SwitchedOff => "switched_off",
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

//! The snapshot sources of a kopia server (`GET /api/v1/control/sources`; kopia's
//! `internal/serverapi` and `internal/server/source_manager.go`, checked with 0.23).

use gjallarhorn_service::FailureKind;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;

use crate::model::schedule::ScheduleError;
use crate::model::{Content, Held, Item, Reading, Schedule, Storage};

mod snapshot;
mod status;
#[cfg(test)]
mod tests;

use snapshot::Snapshot;
pub(crate) use status::Repository;
pub use status::Status;

/// A running snapshot writes a checkpoint every 45 minutes, and a server looks for those of other
/// processes every four hours.
const RUNNING: SignedDuration = SignedDuration::from_hours(5);

/// What the server answers.
#[derive(Debug, Deserialize)]
pub struct Sources {
    #[serde(default)]
    sources: Vec<Source>,
}

/// A folder of a user on a host, with its newest snapshot.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Source {
    source: Name,
    #[serde(default)]
    status: String,
    #[serde(default)]
    schedule: Scheduling,
    last_snapshot: Option<Snapshot>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Name {
    host: String,
    user_name: String,
    path: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Scheduling {
    interval_seconds: u64,
    time_of_day: Vec<TimeOfDay>,
    cron: Vec<String>,
    manual: bool,
}

#[derive(Debug, Deserialize)]
struct TimeOfDay {
    hour: u8,
    min: u8,
}

impl Sources {
    /// One item for each source, `user@host:path`, of a repository in `storage`. `zone` is that of
    /// the server's clock.
    #[must_use]
    pub fn reading(&self, zone: &TimeZone, now: Timestamp, storage: &Storage) -> Reading {
        let mut reading = Reading::default();
        for source in &self.sources {
            let Name {
                host,
                user_name,
                path,
            } = &source.source;
            let name = format!("{user_name}@{host}:{path}");
            let schedule = source.schedule.schedule(zone).unwrap_or_else(|error| {
                reading.leave_out(
                    FailureKind::Malformed,
                    format!("the schedule of {name}: {error}"),
                );
                None
            });
            if source.status == "FAILED" {
                let why = format!(
                    "the server cannot read the policy or the snapshots of {name}; see its log"
                );
                reading.leave_out(FailureKind::Refused, why);
            }
            reading.items.insert(
                name,
                Item {
                    schedule,
                    ..source.item(now, storage)
                },
            );
        }
        if self.sources.iter().any(|source| source.schedule.manual) {
            reading.notes.push(
                "kopia calls a source manual after a snapshot with `--stdin-file` or `--override-source`. \
                 Its next snapshot is expected only if the target has `every` or `cron`"
                    .to_owned(),
            );
        }
        reading
    }
}

impl Source {
    /// The server names only the newest snapshot, also if that is the checkpoint of one that is
    /// still running.
    fn item(&self, now: Timestamp, storage: &Storage) -> Item {
        let item = Item {
            paused: self.status == "PAUSED",
            is_excerpt: true,
            ..Item::default()
        };
        let Some(last) = &self.last_snapshot else {
            // The server has not looked yet.
            return Item {
                is_runs: ["FAILED", "UNKNOWN"].contains(&self.status.as_str()),
                ..item
            };
        };
        if last.is_checkpoint()
            && (self.status == "UPLOADING" || now.duration_since(last.end_time) < RUNNING)
        {
            // The last complete one is hidden behind it, and still counts.
            let running_since =
                (now.duration_since(last.end_time) < RUNNING).then_some(last.start_time);
            return Item {
                running_since,
                is_runs: true,
                ..item
            };
        }
        let backup = last.backup();
        // `--stdin-file` makes a folder with one file, under any path.
        let is_stream = self.schedule.manual && backup.files == Some(1);
        let is_folder = backup.is_good() && !is_stream && self.source.path.starts_with('/');
        let content = is_folder.then(|| Content {
            held: Held::Folders(last.folders(&self.source.host, &self.source.path)),
            time: last.start_time,
            is_current: true,
            storage: storage.clone(),
        });
        Item {
            backups: vec![backup],
            problem: last.problem(),
            contents: content.into_iter().collect(),
            ..item
        }
    }
}

impl Scheduling {
    /// Kopia takes whichever of its times comes first. `None` if it has none.
    fn schedule(&self, zone: &TimeZone) -> Result<Option<Schedule>, ScheduleError> {
        if self.manual {
            return Ok(Some(Schedule::Unscheduled));
        }
        let interval = std::time::Duration::from_secs(self.interval_seconds);
        let mut all = Vec::from_iter((!interval.is_zero()).then_some(Schedule::Every(interval)));
        for TimeOfDay { hour, min } in &self.time_of_day {
            all.push(Schedule::parse(&format!("{min} {hour} * * *"), zone)?);
        }
        for line in &self.cron {
            all.extend(Schedule::of_kopia(line, zone)?);
        }
        Ok((!all.is_empty()).then(|| Schedule::earliest(all)))
    }
}

//! What CronJobs and their Jobs say of the backups that they make (batch/v1, checked with
//! Kubernetes 1.32 and 1.33).
//!
//! A CronJob names its last success and not its last failure, so the Jobs that it left behind are
//! read too: by default the last three that succeeded and the last one that failed.

use std::collections::{BTreeSet, HashMap};

use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::Deserialize;
use serde_json::Value;

use crate::discover::parse::backup_program;
use crate::kubernetes::parse::{Metadata, checked_schedule, short};
use crate::model::schedule::{ScheduleError, time_zone};
use crate::model::{Backup, Gone, Item, Outcome, Reading, Schedule};

mod clock;

/// A CronJob.
#[derive(Debug, Deserialize)]
pub struct CronJob {
    metadata: Metadata,
    spec: CronJobSpec,
    #[serde(default)]
    status: CronJobStatus,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct CronJobSpec {
    schedule: String,
    time_zone: Option<String>,
    #[serde(default)]
    suspend: bool,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
struct CronJobStatus {
    last_schedule_time: Option<Timestamp>,
    last_successful_time: Option<Timestamp>,
}

/// A CronJob, to find out whether it makes backups.
#[derive(Debug, Deserialize)]
pub(crate) struct Work {
    /// Its name.
    pub(crate) metadata: Name,
    spec: Value,
}

/// The name of an object, with all its labels.
#[derive(Debug, Deserialize)]
pub(crate) struct Name {
    /// Its name.
    pub(crate) name: String,
    /// Its namespace.
    pub(crate) namespace: String,
    #[serde(rename = "creationTimestamp")]
    pub(crate) created: Option<Timestamp>,
    #[serde(default)]
    labels: HashMap<String, String>,
}

impl Work {
    /// Whether its name says so, or one of its containers runs a program that makes backups. One
    /// that only verifies them makes none.
    #[must_use]
    pub(crate) fn is_backup(&self) -> bool {
        let mut labels = self.metadata.labels.keys();
        if labels.any(|label| label.starts_with("gjallarhorn/verifies")) {
            return false;
        }
        self.metadata.name.contains("backup") || backup_program::is_named_in(&self.spec.to_string())
    }

    /// Whether it has this label.
    #[must_use]
    pub(crate) fn has_label(&self, label: &str, value: &str) -> bool {
        self.label(label) == Some(value)
    }

    pub(crate) fn full_name(&self) -> String {
        format!("{}/{}", self.metadata.namespace, self.metadata.name)
    }

    pub(crate) fn label(&self, label: &str) -> Option<&str> {
        self.metadata.labels.get(label).map(String::as_str)
    }
}

/// A Job.
#[derive(Debug, Deserialize)]
pub struct Job {
    metadata: Metadata,
    #[serde(default)]
    status: JobStatus,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct JobStatus {
    start_time: Option<Timestamp>,
    /// Only of one that succeeded.
    completion_time: Option<Timestamp>,
    conditions: Vec<Condition>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Condition {
    r#type: String,
    status: String,
    last_transition_time: Option<Timestamp>,
    message: Option<String>,
}

/// One item for each CronJob, `namespace/name`. `zone` is assumed for a CronJob that names none,
/// unless its last start shows another.
#[must_use]
pub fn reading(cronjobs: &[CronJob], jobs: &[Job], zone: &TimeZone) -> Reading {
    let mut owned: HashMap<&str, Vec<&Job>> = HashMap::new();
    for job in jobs {
        for owner in &job.metadata.owner_references {
            owned.entry(&owner.uid).or_default().push(job);
        }
    }
    let mut reading = Reading {
        gone: Gone::Removed {
            except: BTreeSet::new(),
        },
        ..Reading::default()
    };
    for cronjob in cronjobs {
        let name = cronjob.metadata.full_name();
        let jobs = owned
            .get(cronjob.metadata.uid.as_str())
            .map_or(&[][..], Vec::as_slice);
        let item = cronjob.item(jobs);
        let schedule = checked_schedule(
            cronjob.schedule(zone, &item.backups),
            &format!("CronJob {name}"),
            &cronjob.spec.schedule,
            &mut reading,
        );
        let item = Item {
            schedule,
            paused: cronjob.spec.suspend,
            ..item
        };
        reading.items.insert(name, item);
    }
    reading
}

impl CronJob {
    fn schedule(&self, zone: &TimeZone, runs: &[Backup]) -> Result<Schedule, ScheduleError> {
        let times = &self.spec.schedule;
        if let Some(name) = &self.spec.time_zone {
            return Schedule::of_kubernetes(times, &time_zone(name)?);
        }
        let assumed = Schedule::of_kubernetes(times, zone)?;
        Ok(match self.status.last_schedule_time {
            Some(last_start) if !times.contains("TZ=") => clock::learn(assumed, last_start, runs),
            _ => assumed,
        })
    }

    fn item(&self, jobs: &[&Job]) -> Item {
        let mut backups: Vec<Backup> = jobs.iter().filter_map(|job| job.ended()).collect();
        // Its Job may be deleted already.
        if let Some(last) = self.status.last_successful_time
            && !backups.iter().any(|backup| backup.finished == last)
        {
            backups.push(Backup::new(last, Outcome::Ok));
        }
        let running_since = jobs
            .iter()
            .filter(|job| job.ended().is_none())
            .filter_map(|job| job.status.start_time)
            .min();
        let problem = jobs
            .iter()
            .max_by_key(|job| job.ended().map(|run| run.finished))
            .and_then(|job| job.problem());
        Item {
            backups,
            running_since,
            problem,
            is_runs: true,
            ..Item::default()
        }
    }
}

impl Job {
    /// Why it failed.
    fn problem(&self) -> Option<String> {
        let failed = self
            .status
            .conditions
            .iter()
            .find(|one| one.r#type == "Failed" && one.status == "True")?;
        Some(format!(
            "Job {}: {}",
            self.metadata.name,
            short(failed.message.as_ref()?)
        ))
    }

    /// `None` while it is waiting, running, or trying again.
    fn ended(&self) -> Option<Backup> {
        let JobStatus {
            start_time,
            completion_time,
            conditions,
        } = &self.status;
        let ended = conditions
            .iter()
            .filter(|condition| condition.status == "True")
            .find_map(|condition| {
                let finished = completion_time.or(condition.last_transition_time)?;
                match condition.r#type.as_str() {
                    "Complete" => Some(Backup::new(finished, Outcome::Ok)),
                    "Failed" => Some(Backup::new(finished, Outcome::Failed)),
                    _ => None,
                }
            });
        ended.map(|backup| Backup {
            started: *start_time,
            ..backup
        })
    }
}

#[cfg(test)]
mod tests;

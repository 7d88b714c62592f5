//! CronJobs that test backups. Their Jobs are the verifications of a Schedule of Velero, or of
//! another CronJob.

use gjallarhorn_service::{Failure, FailureKind};
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::parse::{self, Work};
use crate::kubernetes::{Api, CRONJOBS, JOBS, Selection};
use crate::model::{Item, Reading};

/// The label of such a CronJob that names a Schedule.
pub(crate) const OF_VELERO: &str = "gjallarhorn/verifies";
/// The label of one that names another CronJob of its namespace.
pub(crate) const OF_CRONJOB: &str = "gjallarhorn/verifies-cronjob";
/// The value for the CronJob that reports to each repository of Velero. No object has this name.
const REPOSITORIES: &str = "Repositories";

/// Those in a namespace, or in all.
#[derive(Default)]
pub(crate) struct Verifications {
    labelled: Vec<Work>,
    runs: Reading,
}

impl Verifications {
    /// There are none for an exporter that may not list CronJobs.
    pub(crate) async fn list(
        api: &Api,
        namespace: Selection<'_>,
        label: &str,
    ) -> Result<Self, Failure> {
        let with_label = Selection {
            selector: label,
            ..namespace
        };
        let labelled: Vec<Work> = match api.list(&CRONJOBS, with_label).await {
            Err(failure) if matches!(failure.kind, FailureKind::Denied | FailureKind::Absent) => {
                Vec::new()
            }
            listed => listed?,
        };
        if labelled.is_empty() {
            return Ok(Verifications::default());
        }
        let all = api.list(&CRONJOBS, with_label).await?;
        let jobs = api.list(&JOBS, namespace).await?;
        Ok(Verifications {
            labelled,
            runs: parse::reading(&all, &jobs, &TimeZone::UTC),
        })
    }

    /// Each CronJob with this label, the label's value, and its Jobs.
    fn with_label(&self, label: &'static str) -> impl Iterator<Item = (&Work, &str, &Item)> {
        self.labelled.iter().filter_map(move |job| {
            let runs = self.runs.items.get(&job.full_name())?;
            Some((job, job.label(label)?, runs))
        })
    }

    /// The value of a label, and when a CronJob with it has last succeeded.
    pub(crate) fn last_good_by(
        &self,
        label: &'static str,
    ) -> impl Iterator<Item = (&str, Timestamp)> {
        self.with_label(label)
            .filter_map(|(_, value, runs)| Some((value, results(runs).0?)))
    }

    /// The CronJob for Velero's repositories, and when the Job after its last good one is due.
    pub(crate) fn of_repositories(&self) -> Option<(String, Option<Timestamp>)> {
        let (job, _, runs) = self
            .with_label(OF_VELERO)
            .find(|(_, value, _)| *value == REPOSITORIES)?;
        let since = results(runs).0.or(job.metadata.created);
        let due = runs.schedule.as_ref().zip(since);
        let due = due.and_then(|(schedule, since)| schedule.next_after(since));
        Some((job.full_name(), due))
    }

    /// For a reading of Velero.
    pub(crate) fn add_to_schedules(&self, reading: &mut Reading) {
        for (job, schedule, runs) in self.with_label(OF_VELERO) {
            if schedule == REPOSITORIES {
                continue;
            }
            if reading.items.contains_key(schedule) {
                add(job, runs, schedule, reading);
                continue;
            }
            // A drill of a Schedule that was renamed fails, and somebody must hear of it.
            for item in reading.items.values_mut().filter(|item| !item.is_extra) {
                item.verify_failed = item.verify_failed.max(results(runs).1);
            }
            note(job, runs, reading);
        }
    }

    /// For a reading of CronJobs.
    pub(crate) fn add_to_cronjobs(&self, reading: &mut Reading) {
        for (job, name, runs) in self.with_label(OF_CRONJOB) {
            let item = format!("{}/{name}", job.metadata.namespace);
            add(job, runs, &item, reading);
        }
    }
}

/// When the last good Job has ended, and a failed one after it.
fn results(runs: &Item) -> (Option<Timestamp>, Option<Timestamp>) {
    let newest = |is_good| {
        let runs = runs.backups.iter().filter(|run| run.is_good() == is_good);
        runs.map(|run| run.finished).max()
    };
    let good = newest(true);
    (good, newest(false).filter(|failed| Some(*failed) > good))
}

fn add(job: &Work, runs: &Item, item: &str, reading: &mut Reading) {
    let Some(item) = reading.items.get_mut(item) else {
        return;
    };
    let (good, failed) = results(runs);
    item.verified = item.verified.max(good);
    item.verify_failed = item.verify_failed.max(failed);
    note(job, runs, reading);
}

fn note(job: &Work, runs: &Item, reading: &mut Reading) {
    if let Some((problem, _)) = runs.problem.as_ref().zip(results(runs).1) {
        let namespace = &job.metadata.namespace;
        reading.notes.push(format!(
            "A verification has failed. `kubectl -n {namespace} logs job/NAME` says why. {problem}"
        ));
    }
}

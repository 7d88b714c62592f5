//! CronJobs that restore a Backup as a test. Their Jobs are the verifications of a Schedule.

use gjallarhorn_service::{Failure, FailureKind};
use jiff::tz::TimeZone;

use crate::model::{Backup, Reading};
use crate::parse::kubernetes::cronjobs::{self, Work};
use crate::source::cronjobs::{CRONJOBS, JOBS};
use crate::source::kubernetes::{Api, Selection};

/// The label of such a CronJob. Its value is the name of the Schedule.
const LABEL: &str = "gjallarhorn/verifies";

/// The drills in a namespace.
#[derive(Default)]
pub(super) struct Drills {
    labelled: Vec<Work>,
    runs: Reading,
}

impl Drills {
    /// There are none for an exporter that may not list CronJobs.
    pub(super) async fn list(api: &Api, namespace: Selection<'_>) -> Result<Drills, Failure> {
        let drills = Selection {
            selector: LABEL,
            ..namespace
        };
        let labelled: Vec<Work> = match api.list(&CRONJOBS, drills).await {
            Err(failure) if matches!(failure.kind, FailureKind::Denied | FailureKind::Absent) => {
                Vec::new()
            }
            listed => listed?,
        };
        if labelled.is_empty() {
            return Ok(Drills::default());
        }
        let (all, jobs) = (
            api.list(&CRONJOBS, drills).await?,
            api.list(&JOBS, namespace).await?,
        );
        Ok(Drills {
            labelled,
            runs: cronjobs::reading(&all, &jobs, &TimeZone::UTC),
        })
    }

    pub(super) fn add_to(&self, reading: &mut Reading) {
        for drill in &self.labelled {
            let (namespace, name) = (&drill.metadata.namespace, &drill.metadata.name);
            let Some((schedule, runs)) = drill
                .label(LABEL)
                .zip(self.runs.items.get(&format!("{namespace}/{name}")))
            else {
                continue;
            };
            let newest = |counts: fn(&&Backup) -> bool| {
                runs.backups
                    .iter()
                    .filter(counts)
                    .map(|run| run.finished)
                    .max()
            };
            let good = newest(|run| run.is_good());
            let failed = newest(|run| !run.is_good()).filter(|failed| Some(*failed) > good);
            // A drill of a Schedule that was renamed fails, and somebody must hear of it.
            let is_known = reading.items.contains_key(schedule);
            for (_, item) in reading
                .items
                .iter_mut()
                .filter(|(item, of)| *item == schedule || !(is_known || of.is_extra))
            {
                item.verified = item.verified.max(good.filter(|_| is_known));
                item.verify_failed = item.verify_failed.max(failed);
            }
            if let Some(problem) = runs.problem.as_ref().filter(|_| failed.is_some()) {
                reading.notes.push(format!(
                    "A restore drill has failed. `kubectl -n {namespace} logs job/NAME` says why. {problem}"
                ));
            }
        }
    }
}

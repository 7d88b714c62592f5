//! What a job reports of itself: through `gjallarhorn-exporter run`, or by pings. For tools that
//! leave no trace of their own.
//!
//! The verb and the [`pings`] write a record of each run into the [`history`]. This file makes a
//! reading of the records.

use std::time::Duration;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::{Failure, FailureKind};
use gjallarhorn_text::shell::argument;
use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Deserialize;

use self::history::{Entry, History};
use self::parse::run::{Event, Reporter};
use super::{Open, Paths, Source};
use crate::model::read_back::Wanted;
use crate::model::{Backup, Item, Outcome, Reading};

pub(crate) mod history;
pub(crate) mod last_lines;
pub(crate) mod output;
pub(crate) mod parse;
pub(crate) mod pings;

/// The records are a few small files of this machine.
const INTERVAL: Duration = Duration::from_secs(60);

/// The key `runs` of a target. There is nothing to set: the job says the rest.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Config {}

impl Open for Config {
    fn open(&self, paths: &Paths) -> Box<dyn Source> {
        Box::new(History::new(&paths.state, &paths.target))
    }

    fn location(&self) -> String {
        "this host".to_owned()
    }

    fn interval(&self, configured: Duration) -> Duration {
        configured.min(INTERVAL)
    }
}

impl Source for History {
    fn read(&mut self, _now: Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        let entries = History::read(self).map_err(|failure| match failure.kind {
            FailureKind::Denied => {
                let folder = argument(self.folder().display());
                // The last lines of jobs stay private.
                failure.again().because(format!(
                    "run `sudo find {folder} ! -name '*{}' ! -type l -exec chmod a+rX {{}} +`",
                    output::ENDING
                ))
            }
            _ => failure,
        })?;
        Ok(Reading::of_one(item(&entries)))
    }
}

/// Adds to all items of a reading when the target was verified. That is recorded in the same way
/// for every kind of source.
pub(crate) fn add_verification(reading: &mut Reading, history: &History) {
    match history.read() {
        Ok(entries) => {
            let recorded = item(&entries);
            for item in reading.items.values_mut() {
                item.verified = item.verified.max(recorded.verified);
                if recorded.verify_failed > item.verify_failed {
                    item.verify_failed = recorded.verify_failed;
                    item.exit_codes.verify = recorded.exit_codes.verify;
                }
            }
        }
        Err(failure) => reading.leave_out(
            failure.kind,
            format!("its verifications: {}", chain(&failure)),
        ),
    }
}

/// What the runs of a job mean, oldest first.
fn item(entries: &[Entry]) -> Item {
    let mut item = Item {
        is_excerpt: true,
        ..Item::default()
    };
    let mut newest_end = None;
    for (index, entry) in entries.iter().enumerate() {
        let backup = match (&entry.run.end, entry.run.started) {
            (Some(end), _) => {
                let started = end.took.and_then(|took| end.at.checked_sub(took).ok());
                Backup {
                    started,
                    ..Backup::new(end.at, end.outcome)
                }
            }
            (None, Some(started)) if is_running(entry, &entries[index + 1..]) => {
                let since = item.running_since.unwrap_or(started);
                item.running_since = Some(since.min(started));
                continue;
            }
            // Nobody knows when it was killed. A ping that never came says less: perhaps the job
            // has no ping for its end.
            (None, Some(started)) if entry.run.reporter == Reporter::Wrapper => {
                Backup::new(started, Outcome::Failed)
            }
            (None, _) => continue,
        };
        let exit_code = entry.run.end.and_then(|end| end.exit_code);
        match entry.run.event {
            Event::Backup => {
                if newest_end <= Some(backup.finished) {
                    (newest_end, item.problem) = (Some(backup.finished), entry.run.problem());
                    item.exit_codes.backup = exit_code;
                }
                item.backups.push(backup);
            }
            Event::Verify if backup.is_good() => {
                (item.verified, item.verify_failed) = (Some(backup.finished), None);
                item.exit_codes.verify = None;
            }
            Event::Verify => {
                item.verify_failed = Some(backup.finished);
                item.exit_codes.verify = exit_code;
            }
        }
    }
    item
}

/// Whether a run without an end goes on. With pings nobody knows; the newest run is taken to go on
/// until the next one starts.
fn is_running(entry: &Entry, later: &[Entry]) -> bool {
    match entry.run.reporter {
        Reporter::Wrapper => entry.is_alive,
        Reporter::Pings(_) => later.iter().all(|later| later.run.event != entry.run.event),
    }
}

#[cfg(test)]
mod tests {
    use super::parse::run::{End, Run};
    use super::*;

    fn at(seconds: i64) -> Timestamp {
        Timestamp::from_second(seconds).unwrap()
    }

    fn begun(started: i64) -> Entry {
        let run = Run {
            event: Event::Backup,
            started: Some(at(started)),
            program: "rsync".to_owned(),
            reporter: Reporter::Wrapper,
            end: None,
        };
        Entry {
            name: String::new(),
            run,
            is_alive: false,
        }
    }

    fn ended(started: i64, outcome: Outcome) -> Entry {
        let end = End {
            at: at(started + 60),
            took: Some(Duration::from_secs(60)),
            exit_code: Some(1),
            outcome,
        };
        let begun = begun(started);
        Entry {
            run: Run {
                end: Some(end),
                ..begun.run
            },
            ..begun
        }
    }

    fn by_pings(entry: Entry) -> Entry {
        Entry {
            run: Run {
                reporter: Reporter::Pings(String::new()),
                ..entry.run
            },
            ..entry
        }
    }

    fn verify(entry: Entry) -> Entry {
        Entry {
            run: Run {
                event: Event::Verify,
                ..entry.run
            },
            ..entry
        }
    }

    #[test]
    fn a_run_that_was_killed_has_failed_and_one_that_lives_is_running() {
        let killed = item(&[ended(1000, Outcome::Ok), begun(2000)]);
        assert_eq!(killed.backups[1], Backup::new(at(2000), Outcome::Failed));
        assert!(killed.problem.unwrap().contains("killed"));
        assert_eq!(killed.running_since, None);
        let alive = |started| Entry {
            is_alive: true,
            ..begun(started)
        };
        let running = item(&[alive(1500), alive(2000), ended(1800, Outcome::Ok)]);
        assert_eq!(
            (
                running.running_since,
                running.backups.len(),
                running.problem
            ),
            (Some(at(1500)), 1, None)
        );
    }

    #[test]
    fn a_run_that_pings_goes_on_until_the_next_one() {
        assert_eq!(item(&[by_pings(begun(1000))]).running_since, Some(at(1000)));
        // A verification in between says nothing of the backup.
        assert_eq!(
            item(&[by_pings(begun(1000)), verify(ended(1100, Outcome::Ok))]).running_since,
            Some(at(1000))
        );
        let replaced = item(&[by_pings(begun(1000)), by_pings(ended(2000, Outcome::Ok))]);
        assert_eq!((replaced.running_since, replaced.backups.len()), (None, 1));
    }

    #[test]
    fn a_verification_is_no_backup() {
        let good = item(&[verify(ended(1000, Outcome::Ok))]);
        assert_eq!(
            (good.backups.len(), good.verified, good.verify_failed),
            (0, Some(at(1060)), None)
        );
        let bad = item(&[
            verify(ended(1000, Outcome::Ok)),
            verify(ended(2000, Outcome::Failed)),
        ]);
        assert_eq!(
            (bad.verified, bad.verify_failed),
            (Some(at(1060)), Some(at(2060)))
        );
        let again = item(&[
            verify(ended(1000, Outcome::Failed)),
            verify(ended(2000, Outcome::Warning)),
        ]);
        assert_eq!(
            (again.verified, again.verify_failed),
            (Some(at(2060)), None)
        );
    }
}

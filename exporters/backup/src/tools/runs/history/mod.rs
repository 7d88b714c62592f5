//! The history of a job: a folder with one small file for each of its last runs.
//!
//! The verb `run` and the pings write it, the source `runs` reads it. A file is only ever written
//! by the one who reports that run, so runs at the same time need no lock between them. The end of
//! a run is appended to its file, which works on a full disk too: the file has its block already.

use std::fs::{self, File, OpenOptions, Permissions, TryLockError};
use std::io::{self, Read as _, Write as _};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _, PermissionsExt as _, chown};
use std::path::{Path, PathBuf};
use std::time::Duration;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::whole_file::{Access, DRAFT_ENDING, Draft};
use gjallarhorn_service::{Failure, Timestamp, bounded};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::output;
use super::parse::exit_code::{self, Origin};
use super::parse::ping::Signal;
use super::parse::run::{End, Event, Reporter, Run};
use crate::model::Outcome;
use crate::model::utc;

/// So many runs are kept, and beyond them the last good one of each event.
const KEPT: usize = 30;
/// More files are not ours.
const MOST_FILES: usize = 10_000;
/// Larger files are not ours either: a record has some 200 bytes.
const MOST_BYTES: u64 = 4096;
/// See [`age`].
const LONGEST_PINGED: Duration = Duration::from_secs(72 * 3600);
/// How versions up to 0.2 ended the name of a file that is not whole yet.
const UNFINISHED: &str = ".new";

/// The history of one target.
#[derive(Clone, Debug)]
pub struct History {
    folder: PathBuf,
}

/// A run of a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The name of its file; a later run has a greater one.
    pub name: String,
    /// What was reported.
    pub run: Run,
    /// Whether the process that will report its end is alive.
    pub(crate) is_alive: bool,
}

/// A run that has not ended. Its record is locked until this is dropped, or the process is gone.
#[derive(Debug)]
pub struct OpenRun {
    history: History,
    /// The name of its record.
    name: String,
    file: File,
    origin: Origin,
    began: Timestamp,
}

impl History {
    /// The history of a target in the exporter's state folder.
    #[must_use]
    pub fn new(state: &Path, target: &str) -> History {
        History {
            folder: state.join("runs").join(file_name(target)),
        }
    }

    /// Where the records are.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// The runs, oldest first. A job that never ran has none.
    ///
    /// # Errors
    /// `denied` and others: as the system says.
    pub fn read(&self) -> Result<Vec<Entry>, Failure> {
        let names = match bounded::list(&self.folder, MOST_FILES) {
            Err(failure) if failure.is_absent() => return Ok(Vec::new()),
            names => names?,
        };
        let records = names.into_iter().filter(|name| {
            ![DRAFT_ENDING, UNFINISHED, output::ENDING]
                .iter()
                .any(|ending| name.ends_with(ending))
        });
        records
            .filter_map(|name| self.entry(name).transpose())
            .collect()
    }

    /// `None` for a file that is no record, or was removed since the folder was listed.
    fn entry(&self, name: String) -> Result<Option<Entry>, Failure> {
        let path = self.folder.join(&name);
        let failed = |error| Failure::io("read", &path, error);
        let file = match OpenOptions::new().read(true).open(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            file => file.map_err(failed)?,
        };
        // Before the file is read: the lock is freed after the end was written.
        let is_alive = matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock));
        let mut text = String::new();
        match file.take(MOST_BYTES).read_to_string(&mut text) {
            Err(error) if error.kind() == io::ErrorKind::InvalidData => return Ok(None),
            read => read.map_err(failed)?,
        };
        Ok(Run::parse(&text).map(|run| Entry {
            name,
            run,
            is_alive,
        }))
    }

    /// Records that a job has started, whose end this process will see. `origin` says whose exit
    /// code it ends with.
    ///
    /// # Errors
    /// As the system says.
    pub fn start(&self, event: Event, origin: Origin, now: Timestamp) -> io::Result<OpenRun> {
        let (started, program) = (Some(utc(now)), origin.program.clone());
        let run = Run {
            event,
            started,
            program,
            reporter: Reporter::Wrapper,
            end: None,
        };
        Ok(OpenRun {
            file: self.create(&run, now)?,
            name: record_name(now),
            history: self.clone(),
            origin,
            began: now,
        })
    }

    /// Records what a job has reported by a ping. `run_id` is the id that it chose for this run, or
    /// empty. `output` is kept if the run did not end well.
    ///
    /// # Errors
    /// As the system says; `other` if the history cannot be read.
    pub fn ping(
        &self,
        signal: Signal,
        run_id: String,
        output: &[u8],
        now: Timestamp,
    ) -> io::Result<()> {
        let (outcome, exit_code) = match signal {
            Signal::Log => return Ok(()),
            Signal::Start => {
                let run = Run {
                    started: Some(utc(now)),
                    ..pinged(run_id)
                };
                return self.create(&run, now).map(drop);
            }
            Signal::Success => (Outcome::Ok, None),
            Signal::Fail => (Outcome::Failed, None),
            Signal::ExitCode(code) => (exit_code::outcome("", code.into()), Some(code.into())),
        };
        let reporter = Reporter::Pings(run_id.clone());
        let entries = self.read().map_err(io::Error::other)?;
        let is_open = |entry: &&Entry| entry.run.reporter == reporter && entry.run.end.is_none();
        let open = entries
            .iter()
            .rfind(is_open)
            .and_then(|entry| Some((entry, age(entry.run.started?, now)?)));
        let (mut file, name, took) = match open {
            Some((entry, took)) => (self.reopen(&entry.name)?, entry.name.clone(), Some(took)),
            None => (self.create(&pinged(run_id), now)?, record_name(now), None),
        };
        file.write_all(
            End {
                at: utc(now),
                took,
                exit_code,
                outcome,
            }
            .last_lines()
            .as_bytes(),
        )?;
        self.tidy_up(&name, outcome, output);
        Ok(())
    }

    /// The record of a run, to append its end.
    fn reopen(&self, name: &str) -> io::Result<File> {
        // A link could lead to any file of ours, if another user may write into the folder.
        OpenOptions::new()
            .append(true)
            .custom_flags(nix::libc::O_NOFOLLOW)
            .open(self.folder.join(name))
    }

    /// A new record, locked.
    fn create(&self, run: &Run, now: Timestamp) -> io::Result<File> {
        create_folder(&self.folder)?;
        let path = self.folder.join(record_name(now));
        Draft::new(&path, run.first_lines(), Access::Public)?.commit()
    }

    /// What follows the end of a run. If it fails, the run is recorded all the same.
    fn tidy_up(&self, name: &str, outcome: Outcome, output: &[u8]) {
        if outcome != Outcome::Ok
            && let Err(error) = output::keep(&self.folder.join(name), output)
        {
            tracing::warn!(%error, "cannot keep the last lines of a run");
        }
        if let Err(failure) = self.prune() {
            tracing::warn!(error = chain(&failure), "cannot remove old records of runs");
        }
    }

    /// Removes the oldest records.
    fn prune(&self) -> Result<(), Failure> {
        let entries = self.read()?;
        let is_good = |entry: &&Entry| entry.run.end.is_some_and(|end| end.is_good());
        let last_good = |event: Event| {
            entries
                .iter()
                .filter(is_good)
                .rfind(|entry| entry.run.event == event)
        };
        let last_good = [last_good(Event::Backup), last_good(Event::Verify)];
        let old = entries.iter().take(entries.len().saturating_sub(KEPT));
        for entry in old.filter(|entry| !entry.is_alive && !last_good.contains(&Some(entry))) {
            let path = self.folder.join(&entry.name);
            // Most runs have none.
            let _ = fs::remove_file(output::beside(&path));
            fs::remove_file(&path).map_err(|error| Failure::io("remove", &path, error))?;
        }
        Ok(())
    }
}

impl OpenRun {
    /// Records that the job has ended with an exit code, and removes the oldest records of its
    /// history. `output` is kept if the run did not end well.
    ///
    /// # Errors
    /// As the system says. Then nobody knows how the job ended, and it counts as failed.
    pub fn end(self, exit_code: i32, output: &[u8], now: Timestamp) -> io::Result<()> {
        let took = now.since(self.began);
        let outcome = self.origin.outcome(exit_code, took);
        let end = End {
            at: utc(now),
            took: Some(took),
            exit_code: Some(exit_code),
            outcome,
        };
        // Not synced: a backup that ended a moment before a power cut may not be whole either.
        (&self.file).write_all(end.last_lines().as_bytes())?;
        self.history.tidy_up(&self.name, outcome, output);
        Ok(())
    }
}

/// The name of the record that is created at this time.
fn record_name(now: Timestamp) -> String {
    format!("{:010}.{:09}", now.unix.as_secs(), now.unix.subsec_nanos())
}

/// A run that is reported by pings.
fn pinged(run_id: String) -> Run {
    let (event, reporter) = (Event::Backup, Reporter::Pings(run_id));
    Run {
        event,
        started: None,
        program: String::new(),
        reporter,
        end: None,
    }
}

/// How long ago a run started whose end has just been reported. `None` after three days: then it
/// was another run that started, and its end was never reported. Healthchecks has the same limit.
fn age(started: jiff::Timestamp, now: Timestamp) -> Option<Duration> {
    let age = Duration::try_from(utc(now).duration_since(started)).ok()?;
    (age < LONGEST_PINGED).then_some(age)
}

/// Creates a folder, and those above it. When root is the first to need them, they get the owner of
/// the state folder: the exporter has a user of its own and writes there too.
fn create_folder(folder: &Path) -> io::Result<()> {
    if folder.is_dir() {
        return Ok(());
    }
    let above = folder.parent().unwrap_or(Path::new("/"));
    create_folder(above)?;
    match fs::create_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => return Ok(()),
        created => created?,
    }
    let owner = fs::metadata(above)?;
    // Only root may do this, and only then is it needed.
    let _ = chown(folder, Some(owner.uid()), Some(owner.gid()));
    fs::set_permissions(folder, Permissions::from_mode(0o755))
}

/// The name of a target as part of a path or an address: letters, digits, `-` and `_` stay, every
/// other byte becomes `%` and two digits.
#[must_use]
pub(crate) fn file_name(target: &str) -> String {
    const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_');
    // No target may have the folder of all.
    if target.is_empty() {
        "%".to_owned()
    } else {
        utf8_percent_encode(target, ENCODED).to_string()
    }
}

#[cfg(test)]
mod tests;

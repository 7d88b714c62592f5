//! `discover backup`: looks for backups on this machine, and prints the section of the
//! configuration that watches them.
//!
//! - [`jobs`]: timers of systemd and lines of cron that make backups. [`script`]: what their
//!   commands do. [`copies`]: where their backups go. [`parse`]: the syntax of all three.
//! - [`folders`]: restic repositories. [`zfs`]: datasets of ZFS with snapshots. [`cluster`]:
//!   backups of Kubernetes.
//! - [`watched`]: the jobs that have a target. [`guard`]: what keeps a job from emptying its copy.
//! - [`proposals`]: the targets for jobs and repositories. [`section`]: the text.
//!
//! Of a command only the name of its program is printed, the address of its repository without the
//! user, and the names of files: the rest may contain passwords. [`cron_line`] shows a line of cron
//! as far as it cannot.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use gjallarhorn_host::mounts::Mount;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};

use crate::config::Config;
use crate::tools::runs::history::History;
use crate::tools::runs::parse::run::Event;
use crate::tools::{Paths, SourceConfig};

mod cluster;
mod copies;
mod covers;
mod cron_line;
mod folders;
mod guard;
mod jobs;
pub(crate) mod parse;
mod place;
mod proposal;
mod proposals;
mod script;
mod section;
#[cfg(test)]
mod tests;
mod watched;
mod zfs;

use jobs::Job;
use proposal::Proposal;

pub(crate) use section::{Comparison, NewTarget};
pub use watched::Unreported;

/// How long all searches together may take.
const DEADLINE: Duration = Duration::from_secs(30);

/// What was found so far. The searches add to it while they run: one that hangs loses only what it
/// has not found yet.
#[derive(Default)]
pub(crate) struct Findings {
    pub(crate) jobs: Vec<Job>,
    /// The folders of restic repositories.
    pub(crate) repositories: Vec<String>,
    /// The names of all ZFS datasets.
    pub(crate) datasets: Vec<String>,
    /// The file systems of this machine.
    pub(crate) mounts: Vec<Mount>,
    pub(crate) others: Vec<Proposal>,
    /// The targets with `runs` that have no record of a backup.
    pub(crate) never_reported: BTreeSet<String>,
    /// What could not be read, and why.
    pub(crate) unread: Vec<String>,
    /// Whether a permission was missing for some of that.
    pub(crate) is_denied: bool,
}

/// The findings, shared by the searches.
type Shared = Mutex<Findings>;

/// Notes what could not be read. What does not exist holds no backups.
fn unread(findings: &Shared, failure: &Failure) {
    let mut findings = lock(findings);
    findings.unread.push(chain(failure));
    findings.is_denied |= failure.kind == FailureKind::Denied;
}

/// One search, and what it looks through.
type Search = (&'static str, fn(&Paths, &Shared));

const JOBS: Search = ("the timers of systemd and the files of cron", jobs::search);
const SEARCHES: [Search; 4] = [
    JOBS,
    ("the directories of this machine", folders::search),
    ("the snapshots of ZFS", zfs::search),
    ("the cluster", cluster::search),
];

/// Looks for backups on the machine below `root`, and returns the section of the configuration that
/// watches those which `config` does not have yet. Blocks for at most half a minute.
#[must_use]
pub(crate) fn text(config: &Config, root: &Path, state: &Path) -> String {
    section::text(search(&SEARCHES, config, root, state), config)
}

/// The same, as single targets.
#[must_use]
pub(crate) fn targets(config: &Config, root: &Path, state: &Path) -> Comparison {
    section::compare(search(&SEARCHES, config, root, state), config)
}

/// For the verbs `setup` and `check`: the jobs that still have to be changed. Blocks for at most
/// half a minute.
#[must_use]
pub fn unreported(config: &Config, root: &Path, state: &Path) -> Unreported {
    if never_reported(config, state).is_empty() {
        return Unreported::default();
    }
    watched::settle(&mut search(&[JOBS], config, root, state), config).1
}

/// A target whose records this user may not read is not among them.
fn never_reported(config: &Config, state: &Path) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for (name, target) in &config.targets {
        if matches!(target.source, SourceConfig::Runs(_))
            && let Ok(entries) = History::new(state, name).read()
            && entries.iter().all(|entry| entry.run.event != Event::Backup)
        {
            names.insert(name.clone());
        }
    }
    names
}

fn search(searches: &[Search], config: &Config, root: &Path, state: &Path) -> Findings {
    let paths = Paths {
        root: root.to_owned(),
        state: state.to_owned(),
        target: String::new(),
    };
    let findings = Arc::new(Shared::default());
    let (sender, ended) = channel();
    for &(about, search) in searches {
        let (paths, findings, sender) = (paths.clone(), Arc::clone(&findings), sender.clone());
        thread::spawn(move || {
            search(&paths, &findings);
            let _ = sender.send(about);
        });
    }
    drop(sender);
    let began = Timestamp::now();
    let mut running: Vec<&str> = searches.iter().map(|(about, _)| *about).collect();
    while !running.is_empty() {
        match ended.recv_timeout(DEADLINE.saturating_sub(began.elapsed())) {
            Ok(about) => running.retain(|one| *one != about),
            Err(RecvTimeoutError::Timeout | RecvTimeoutError::Disconnected) => break,
        }
    }
    let mut findings = std::mem::take(&mut *lock(&findings));
    findings.never_reported = never_reported(config, state);
    findings.unread.extend(
        running
            .iter()
            .map(|about| format!("{about}: stopped after {} s", DEADLINE.as_secs())),
    );
    findings
}

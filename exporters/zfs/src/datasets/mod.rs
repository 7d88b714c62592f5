//! The datasets of each pool: their space and quotas, and whether those that could be used before
//! the boot still can.
//!
//! They have a poll and a child process of their own, so that a listing that is slow or hangs does
//! not delay the status of a pool.
//!
//! - `poll`: asks the kernel, a few seconds at a time.
//! - `model`: a dataset, and which datasets get series.
//! - `memory`: which datasets could be used, kept over a reboot.
//! - `observe` makes the samples, `explain` the text.

mod explain;
mod memory;
mod model;
mod observe;
mod poll;
mod pool;
#[cfg(test)]
pub(crate) mod tests;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::Poll;
use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, bounded, child, lock};
use gjallarhorn_zfs::source::datasets::Ask;
use gjallarhorn_zfs::source::kernel::Kernel;
use gjallarhorn_zfs::source::machine::Machine;

use crate::config::Config;

pub(crate) use explain::explain;

/// The source of the datasets. Its items are pools.
pub(crate) const SOURCE: &str = "datasets";

/// What the role keeps for its datasets.
#[derive(Default)]
pub(crate) struct Datasets {
    /// Moved to the poll when it starts.
    reader: Mutex<Option<poll::Reader>>,
    /// What `explain` says of each pool.
    summaries: Mutex<BTreeMap<String, explain::Summary>>,
}

/// What the datasets need of the role.
pub(crate) struct Context<'a> {
    pub(crate) config: &'a Config,
    pub(crate) machine: &'a Machine,
    pub(crate) results: &'a Results,
    /// The boot id, if it can be read.
    pub(crate) boot: Option<&'a str>,
    pub(crate) datasets: &'a Datasets,
}

impl Datasets {
    /// Starts the child process with `verb`, unless `root` is a recording without datasets.
    ///
    /// # Errors
    /// The child process cannot be started, or a newer version of the exporter wrote the state
    /// file.
    pub(crate) fn start(&self, verb: &str, root: &Path, state: &Path) -> Result<(), Failure> {
        if is_recording_without_datasets(root) {
            return Ok(());
        }
        let kernel = Kernel::start(&child::arguments_of(
            "zfs-datasets-child",
            verb,
            root,
            state,
        )?)?;
        self.read_with(Box::new(Arc::new(Mutex::new(kernel))), state)
    }

    fn read_with(&self, kernel: Box<dyn Ask>, state: &Path) -> Result<(), Failure> {
        let file = StateFile::new(state, "zfs-datasets.yaml", memory::VERSION);
        *lock(&self.reader) = Some(poll::Reader::new(
            kernel,
            file.load_or_default("datasets")?,
            file,
        ));
        Ok(())
    }
}

/// The poll that lists the datasets, if they are read.
pub(crate) fn poll<R: Send + Sync + 'static>(
    role: &Arc<R>,
    context: fn(&R) -> Context<'_>,
) -> Option<Poll> {
    let (zfs, role) = (context(role), Arc::clone(role));
    let mut reader = lock(&zfs.datasets.reader).take()?;
    let (nudge, pace) = (reader.nudge.clone(), reader.pace.clone());
    let poll = Poll::every(interval(zfs.config), SOURCE, move |now| {
        reader.round(&context(&role), now)
    });
    Some(
        poll.deadline(poll::DEADLINE)
            .stale_after(zfs.config.stale_after.get())
            .nudged_by(&nudge)
            .paced_by(&pace),
    )
}

fn interval(config: &Config) -> Duration {
    config.datasets.interval.unwrap_or(config.interval).get()
}

/// `record` names no dataset, so most recordings have no list of them.
fn is_recording_without_datasets(root: &Path) -> bool {
    match bounded::list(&root.join("dev/zfs"), 10_000) {
        Ok(files) => !files.iter().any(|file| file.ends_with(".datasets")),
        Err(_) => root.join("SOURCE").is_file(),
    }
}

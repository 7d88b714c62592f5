//! Tests of the role with recorded machines and a fake kernel that can fail.

mod disks;
mod failures;
mod history;
mod interval;
mod io;
mod pages;
mod records;
mod returning_disk;
mod space;

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use gjallarhorn_service::config::parse;
use gjallarhorn_service::role::Role;
use gjallarhorn_service::testing;
use gjallarhorn_service::{FailureKind, bounded};
use gjallarhorn_zfs::parse::reply::Reply;

use super::*;

/// How the fake kernel behaves.
#[derive(Clone, Debug)]
enum Behaviour {
    /// Returns the recorded reply.
    Answers,
    /// Returns only this many bytes of it.
    Truncates(usize),
    /// Does not answer.
    Hangs,
    /// The child process cannot ask the kernel.
    Fails(FailureKind),
    /// The kernel answers with an error number.
    Errno(i32),
}

/// Answers from a recording, or fails.
struct FakeKernel {
    root: PathBuf,
    behaviour: Arc<Mutex<Behaviour>>,
    busy: Option<Timestamp>,
    /// The pools that were asked for their root dataset.
    datasets: Arc<Mutex<Vec<String>>>,
}

impl AskKernel for FakeKernel {
    fn pool_stats(&mut self, pool: &str, _deadline: Duration) -> Result<Reply, Failure> {
        let mut reply = recorded(&self.root, pool, "pool_stats")?;
        match &*lock(&self.behaviour) {
            Behaviour::Answers => Ok(reply),
            Behaviour::Truncates(bytes) => {
                reply.packed.truncate(*bytes);
                Ok(reply)
            }
            Behaviour::Hangs => {
                self.busy = Some(Timestamp::now());
                Err(Failure::new(FailureKind::Timeout, "ask", "the child"))
            }
            Behaviour::Fails(kind) => {
                Err(Failure::new(*kind, "ask", "the child").because("on purpose"))
            }
            Behaviour::Errno(errno) => Ok(Reply {
                errno: *errno,
                ..Reply::default()
            }),
        }
    }

    fn root_dataset(&mut self, pool: &str, _deadline: Duration) -> Result<Reply, Failure> {
        lock(&self.datasets).push(pool.to_owned());
        recorded(&self.root, pool, "objset_stats")
    }

    fn busy_since(&mut self) -> Option<Timestamp> {
        if !matches!(*lock(&self.behaviour), Behaviour::Hangs) {
            self.busy = None;
        }
        self.busy
    }
}

fn recorded(root: &Path, pool: &str, call: &str) -> Result<Reply, Failure> {
    let bytes = bounded::read(
        &root.join("dev/zfs").join(format!("{pool}.{call}")),
        1 << 24,
    )?;
    Ok(Reply::from_recording(&bytes).unwrap())
}

fn fixture(state: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../common/zfs/fixtures")
        .join(state)
}

/// The role for a recorded machine.
struct Stage {
    stage: testing::Stage<Zfs>,
    behaviour: Arc<Mutex<Behaviour>>,
    datasets: Arc<Mutex<Vec<String>>>,
    health: Health,
    state: tempfile::TempDir,
}

impl std::ops::Deref for Stage {
    type Target = testing::Stage<Zfs>;

    fn deref(&self) -> &testing::Stage<Zfs> {
        &self.stage
    }
}

impl Stage {
    fn new(root: &Path, config: &Config) -> Stage {
        Stage::restarted(root, config, tempfile::tempdir().unwrap())
    }

    /// The role after a restart, with the state folder of the one before.
    fn restarted(root: &Path, config: &Config, state: tempfile::TempDir) -> Stage {
        let behaviour = Arc::new(Mutex::new(Behaviour::Answers));
        let datasets = Arc::default();
        let fake = FakeKernel {
            root: root.to_owned(),
            behaviour: Arc::clone(&behaviour),
            busy: None,
            datasets: Arc::clone(&datasets),
        };
        let health = Health::new("test");
        let role = Zfs::new(config, root, state.path(), &health, Box::new(fake)).unwrap();
        Stage {
            stage: testing::Stage::new(role),
            behaviour,
            datasets,
            health,
            state,
        }
    }

    fn recorded(state: &str) -> Stage {
        Stage::new(&fixture(state), &Config::default())
    }

    fn set_behaviour(&self, behaviour: Behaviour) {
        *lock(&self.behaviour) = behaviour;
    }

    /// Runs one round of the poll of the pool status.
    fn round(&self, now: Timestamp) -> Result<(), Failure> {
        self.stage.round(POOL_STATS, now)
    }

    /// The current interval of the poll of the pool status.
    fn poll_interval(&self) -> Duration {
        self.interval(POOL_STATS).unwrap()
    }

    /// Whether a new round was requested since the last call.
    fn nudged(&self) -> bool {
        self.is_nudged(POOL_STATS)
    }
}

/// Shortly after the recordings were made.
fn at(seconds: u64) -> Timestamp {
    Timestamp::at(
        Duration::from_secs(1_800_000_000 + seconds),
        Duration::from_secs(10_000 + seconds),
    )
}

/// The value of one series on a page.
fn value<'p>(page: &'p str, series: &str) -> Option<&'p str> {
    page.lines()
        .find_map(|line| line.strip_prefix(series)?.strip_prefix(' '))
}

/// The root folder of a machine with these files.
fn machine(files: &[(&str, &str)]) -> tempfile::TempDir {
    let root = tempfile::tempdir().unwrap();
    for (path, content) in files {
        let path = root.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    root
}

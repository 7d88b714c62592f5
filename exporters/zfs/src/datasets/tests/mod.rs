//! Tests of the datasets with a fake kernel, whose lists have pages of two names.

mod boots;
mod failures;
mod filters;
mod space;

use std::fs;
use std::path::PathBuf;

use gjallarhorn_service::config::parse;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::{FailureKind, Timestamp, testing};
use gjallarhorn_zfs::parse::dataset::{Key, Space};
use gjallarhorn_zfs::parse::listing;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::parse::reply::Reply;
use gjallarhorn_zfs::source::datasets::List;

use super::*;
use crate::role::Zfs;
use crate::role::{AskKernel, POOL_STATS};

/// The families that this poll fills.
pub(crate) const FAMILIES: &[&str] = &[
    "zfs_pool_readonly",
    "zfs_pool_datasets",
    "zfs_pool_unusable_datasets",
    "zfs_dataset_unusable",
    "zfs_dataset_used_bytes",
    "zfs_dataset_own_bytes",
    "zfs_dataset_available_bytes",
    "zfs_dataset_referenced_bytes",
    "zfs_dataset_logical_used_bytes",
    "zfs_dataset_used_by_dataset_bytes",
    "zfs_dataset_used_by_snapshots_bytes",
    "zfs_dataset_used_by_children_bytes",
    "zfs_dataset_used_by_refreservation_bytes",
    "zfs_dataset_quota_bytes",
    "zfs_dataset_refquota_bytes",
    "zfs_dataset_quota_used_ratio",
    "zfs_dataset_reservation_bytes",
    "zfs_dataset_refreservation_bytes",
    "zfs_dataset_volume_size_bytes",
    "zfs_dataset_mounted",
    "zfs_dataset_key_loaded",
    "zfs_dataset_claim_info",
];
const ESRCH: i32 = 3;
const IMPORTS: &str = "proc/spl/kstat/zfs/import_progress";
const HEADER: &str = "txg birth state ndirty nread nwritten reads writes otime qtime wtime stime\n";

/// The datasets of the fake kernel.
#[derive(Default)]
struct Pools {
    datasets: BTreeMap<String, Properties>,
    asked: Vec<String>,
    /// Questions about this dataset get no answer.
    hangs_at: Option<&'static str>,
    /// Another child holds the lock.
    is_blocked: bool,
    /// The error number with which lists end, if not the usual one.
    list_error: Option<i32>,
    /// A file that is removed with the next question about a list.
    removes: Option<PathBuf>,
}

#[derive(Clone, Default)]
struct Fake(Arc<Mutex<Pools>>);

impl Ask for Fake {
    fn properties(&mut self, name: &str) -> Result<Option<Properties>, Failure> {
        let mut pools = lock(&self.0);
        pools.asked.push(name.to_owned());
        if pools.is_blocked {
            return Err(Failure::new(FailureKind::Blocked, "ask", "the child"));
        }
        if pools.hangs_at == Some(name) {
            return Err(Failure::new(FailureKind::Timeout, "ask", "the child"));
        }
        Ok(pools.datasets.get(name).cloned())
    }

    fn page(&mut self, _list: List, name: &str, cookie: u64) -> Result<Reply, Failure> {
        let mut pools = lock(&self.0);
        pools
            .removes
            .take()
            .into_iter()
            .for_each(|file| fs::remove_file(file).unwrap());
        let children = pools
            .datasets
            .keys()
            .filter_map(|one| one.rsplit_once('/'))
            .filter(|(above, _)| *above == name);
        let left: Vec<_> = children
            .skip(usize::try_from(cookie).unwrap())
            .take(3)
            .collect();
        let mut packed = Vec::new();
        left.iter()
            .take(2)
            .for_each(|(_, last)| listing::push(&mut packed, 1, 1, last.as_bytes()));
        let errno = if left.len() > 2 {
            0
        } else {
            pools.list_error.unwrap_or(ESRCH)
        };
        Ok(Reply {
            errno,
            cookie: cookie + 2,
            packed,
        })
    }
}

/// Answers for the status of every pool with a recording.
struct Status;

impl AskKernel for Status {
    fn pool_stats(&mut self, _pool: &str, _deadline: Duration) -> Result<Reply, Failure> {
        let file = "../../common/zfs/fixtures/2.3.9/healthy/dev/zfs/tank.pool_stats";
        let bytes = bounded::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join(file), 1 << 24)?;
        Ok(Reply::from_recording(&bytes).unwrap())
    }

    fn root_dataset(&mut self, _pool: &str, _deadline: Duration) -> Result<Reply, Failure> {
        Ok(Reply::default())
    }

    fn busy_since(&mut self) -> Option<Timestamp> {
        None
    }
}

/// A machine with the pool `tank`.
struct Host {
    root: tempfile::TempDir,
    kernel: Fake,
}

impl Host {
    fn new() -> Host {
        let host = Host {
            root: tempfile::tempdir().unwrap(),
            kernel: Fake::default(),
        };
        host.write("sys/module/zfs/version", "2.3.9-1\n");
        host.write("sys/module/zfs/parameters/zfs_txg_history", "100\n");
        host.write(
            IMPORTS,
            "pool_guid load_state multihost_secs max_txg pool_name\n",
        );
        host.boot("first");
        host.import("tank");
        host.create("tank", |_| ());
        host
    }

    fn write(&self, path: &str, text: &str) {
        let path = self.root.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn kstat(&self, path: &str) -> PathBuf {
        self.root.path().join("proc/spl/kstat/zfs").join(path)
    }

    fn boot(&self, id: &str) {
        self.write("proc/sys/kernel/random/boot_id", id);
    }

    fn import(&self, pool: &str) {
        self.write(&format!("proc/spl/kstat/zfs/{pool}/state"), "ONLINE\n");
        self.write(
            &format!("proc/spl/kstat/zfs/{pool}/txgs"),
            &format!("{HEADER}5 100 O 0 0 0 0 0 0 0 0 0\n"),
        );
    }

    /// Creates a file system of 100 bytes, and mounts it.
    fn create(&self, name: &str, change: impl FnOnce(&mut Properties)) {
        let number = Some(
            lock(&self.kernel.0)
                .datasets
                .values()
                .filter_map(|one| one.guid)
                .max()
                .unwrap_or(0)
                + 1,
        );
        let space = Space {
            used: Some(101),
            ..Space::default()
        };
        let mut properties = Properties {
            guid: number,
            objset: number,
            used_by_children: Some(1),
            space,
            ..Properties::default()
        };
        change(&mut properties);
        lock(&self.kernel.0)
            .datasets
            .insert(name.to_owned(), properties);
        self.mount(name, true);
    }

    fn change(&self, name: &str, change: impl FnOnce(&mut Properties)) {
        change(lock(&self.kernel.0).datasets.get_mut(name).unwrap());
    }

    fn mount(&self, name: &str, is_mounted: bool) {
        let (pool, objset) = (
            name.split('/').next().unwrap(),
            lock(&self.kernel.0).datasets[name].objset.unwrap(),
        );
        let file = self.kstat(&format!("{pool}/objset-{objset:#x}"));
        if is_mounted {
            fs::write(file, "")
        } else {
            fs::remove_file(file)
        }
        .unwrap();
    }

    /// Starts the exporter with this section `datasets:`.
    fn start(&self, config: &str) -> Stage {
        self.start_with_rounds(config, Duration::MAX)
    }

    fn start_with_rounds(&self, config: &str, round: Duration) -> Stage {
        let config = parse("zfs", &format!("datasets: {config}")).unwrap();
        let (root, state) = (self.root.path(), self.root.path().join("state"));
        let zfs = Zfs::new(
            &config,
            root,
            &state,
            &Health::new("test"),
            Box::new(Status),
        )
        .unwrap();
        zfs.datasets
            .read_with(Box::new(self.kernel.clone()), &state)
            .unwrap();
        lock(&zfs.datasets.reader).as_mut().unwrap().round = round;
        Stage::new(zfs)
    }
}

type Stage = testing::Stage<Zfs>;

fn at(seconds: u64) -> Timestamp {
    Timestamp::at(
        Duration::from_secs(1_800_000_000 + seconds),
        Duration::from_secs(10_000 + seconds),
    )
}

/// The page after a round.
fn listed(stage: &Stage, seconds: u64) -> String {
    stage.round(SOURCE, at(seconds)).unwrap();
    stage.page(at(seconds))
}

/// The lines of a family, without its name and the pool `tank`.
fn samples<'p>(page: &'p str, family: &str) -> Vec<&'p str> {
    let lines = page
        .lines()
        .filter_map(|line| line.strip_prefix(family)?.strip_prefix('{'));
    lines
        .map(|line| line.trim_start_matches("pool=\"tank\","))
        .collect()
}

/// The datasets that have a sample of a family.
fn named<'p>(page: &'p str, family: &str) -> Vec<&'p str> {
    samples(page, family)
        .iter()
        .filter_map(|line| line.split_once("dataset=\"")?.1.split('"').next())
        .collect()
}

fn explained(stage: &Stage, seconds: u64) -> String {
    let mut text = String::new();
    explain(&stage.role.for_datasets(), "tank", at(seconds), &mut text);
    text
}

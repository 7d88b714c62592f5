//! A kernel with pools `tank` and `usb`, as far as lists of datasets and snapshots go.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex};

use gjallarhorn_service::{Failure, lock};
use gjallarhorn_zfs::parse::listing;
use gjallarhorn_zfs::parse::model::Pool;
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::parse::reply::Reply;
use gjallarhorn_zfs::source::datasets::{Ask, Datasets, List};
use gjallarhorn_zfs::source::machine::Machine;
use tempfile::TempDir;

use crate::tools::zfs::tree::path_below;

/// 2026-12-18 12:00 UTC.
pub(crate) const NOON: i64 = 1_797_595_200;
pub(crate) const HOUR: i64 = 3600;

/// The error number at the end of a list.
const ESRCH: i32 = 3;
/// Names in a page.
const PAGE: usize = 1000;

#[derive(Clone)]
pub(crate) struct Fake {
    /// The kernel files of the pools.
    root: Arc<TempDir>,
    pools: Arc<Mutex<Pools>>,
}

#[derive(Default)]
struct Pools {
    datasets: BTreeMap<String, Dataset>,
    /// Transaction groups and guids so far.
    last: u64,
    questions: Vec<String>,
    leaving: Option<&'static str>,
    /// That of each pool; `None` stands for a kernel that does not tell their state.
    guid: Option<u64>,
}

#[derive(Clone, Default)]
struct Dataset {
    snapshots: Vec<Snapshot>,
    /// 0 stands for a kernel that does not say it.
    changed: i64,
    resume_token: Option<String>,
    /// Files and folders in it.
    files: u64,
    /// When the snapshot of its newest bookmark was created.
    bookmark: Option<i64>,
    /// Those that do not follow from the rest.
    properties: Properties,
}

#[derive(Clone)]
struct Snapshot {
    name: String,
    createtxg: u64,
    guid: u64,
    created: i64,
}

impl Fake {
    /// A kernel with these datasets.
    pub(crate) fn new(datasets: &[&str]) -> Fake {
        let root = tempfile::tempdir().unwrap();
        let recorded = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../../common/zfs/fixtures/2.3.9/healthy/proc/spl/kstat/zfs/tank/txgs");
        for pool in ["tank", "usb"] {
            let folder = root.path().join("proc/spl/kstat/zfs").join(pool);
            fs::create_dir_all(&folder).unwrap();
            fs::write(folder.join("state"), "ONLINE\n").unwrap();
            fs::copy(&recorded, folder.join("txgs")).unwrap();
        }
        fs::write(root.path().join("proc/uptime"), "1 1\n").unwrap();
        fs::write(root.path().join("SOURCE"), "").unwrap();
        let datasets = datasets
            .iter()
            .map(|name| ((*name).to_owned(), Dataset::default()));
        let pools = Pools {
            datasets: datasets.collect(),
            ..Pools::default()
        };
        Fake {
            root: Arc::new(root),
            pools: Arc::new(Mutex::new(pools)),
        }
    }

    pub(crate) fn datasets(&self) -> Datasets {
        Datasets::new(Machine::new(self.root.path()), Box::new(self.clone()))
    }

    /// The folder with the files of the machine.
    pub(crate) fn root(&self) -> &Path {
        self.root.path()
    }

    /// Sets the number of files and folders in a dataset, which is created if it does not exist.
    pub(crate) fn fill(&self, dataset: &str, files: u64) {
        lock(&self.pools)
            .datasets
            .entry(dataset.to_owned())
            .or_default()
            .files = files;
    }

    pub(super) fn set_guid(&self, guid: u64) {
        lock(&self.pools).guid = Some(guid);
    }

    /// `zfs set`.
    pub(crate) fn set(&self, dataset: &str, change: impl FnOnce(&mut Properties)) {
        change(
            &mut lock(&self.pools)
                .datasets
                .get_mut(dataset)
                .unwrap()
                .properties,
        );
    }

    /// `zfs bookmark` of a snapshot that was made so many hours before noon.
    pub(crate) fn bookmark(&self, dataset: &str, hours_ago: i64) {
        lock(&self.pools)
            .datasets
            .get_mut(dataset)
            .unwrap()
            .bookmark = Some(NOON - hours_ago * HOUR);
    }

    /// `zfs rename`; `zfs destroy -r` without a new name.
    pub(crate) fn rename(&self, old: &str, new: Option<&str>) {
        let datasets = &mut lock(&self.pools).datasets;
        let moved: Vec<_> = datasets
            .extract_if(.., |name, _| path_below(name, old).is_some())
            .collect();
        datasets.extend(
            moved
                .into_iter()
                .filter_map(|(name, dataset)| Some((name.replacen(old, new?, 1), dataset))),
        );
    }

    /// `zfs snapshot` of a dataset with data, so many hours before noon.
    pub(crate) fn snapshot(&self, dataset: &str, name: &str, hours_ago: i64) {
        let mut pools = lock(&self.pools);
        // A transaction group every five seconds.
        let before = pools.datasets[dataset]
            .snapshots
            .last()
            .map_or(0, |last| NOON - hours_ago * HOUR - last.created);
        pools.last += u64::try_from(before / 5).unwrap_or(0).max(1);
        let (createtxg, guid, created) = (pools.last, pools.last, NOON - hours_ago * HOUR);
        let dataset = pools.datasets.get_mut(dataset).unwrap();
        dataset.snapshots.push(Snapshot {
            name: name.to_owned(),
            createtxg,
            guid,
            created,
        });
        (dataset.changed, dataset.files) = (created, dataset.files.max(1));
    }

    /// `zfs send | zfs receive` of everything that the copy does not have.
    pub(crate) fn replicate(&self, original: &str, copy: &str) {
        let mut pools = lock(&self.pools);
        let sent = pools.datasets[original].snapshots.clone();
        let mut received = pools.datasets.remove(copy).unwrap_or_default();
        received.files = pools.datasets[original].files;
        received
            .properties
            .creation
            .get_or_insert(NOON.unsigned_abs());
        for snapshot in sent {
            if received
                .snapshots
                .iter()
                .all(|known| known.guid != snapshot.guid)
            {
                pools.last += 2;
                received.changed = snapshot.created;
                received.snapshots.push(Snapshot {
                    createtxg: pools.last,
                    ..snapshot
                });
            }
        }
        pools.datasets.insert(copy.to_owned(), received);
    }

    /// `zfs destroy` of the snapshots with such names, an hour before noon.
    pub(crate) fn destroy(&self, dataset: &str, names: &str) {
        let mut pools = lock(&self.pools);
        let dataset = pools.datasets.get_mut(dataset).unwrap();
        dataset
            .snapshots
            .retain(|snapshot| !snapshot.name.contains(names));
        dataset.changed = NOON - HOUR;
    }

    /// The state of an unfinished `zfs receive`.
    pub(super) fn set_resume_token(&self, dataset: &str, token: Option<&str>) {
        lock(&self.pools)
            .datasets
            .get_mut(dataset)
            .unwrap()
            .resume_token = token.map(str::to_owned);
    }

    /// From now on the kernel does not say when snapshots were changed.
    pub(super) fn hide_changes(&self, dataset: &str) {
        lock(&self.pools).datasets.get_mut(dataset).unwrap().changed = 0;
    }

    /// `zpool export` and `zpool import`.
    pub(crate) fn set_imported(&self, pool: &str, is_imported: bool) {
        let (there, away) = (
            self.root().join("proc/spl/kstat/zfs").join(pool),
            self.root().join(pool),
        );
        if is_imported {
            fs::rename(away, there)
        } else {
            fs::rename(there, away)
        }
        .unwrap();
    }

    /// The pool is exported when the kernel is next asked for a list.
    pub(super) fn export_meanwhile(&self, pool: &'static str) {
        lock(&self.pools).leaving = Some(pool);
    }

    pub(crate) fn set_state(&self, pool: &str, state: &str) {
        fs::write(
            self.root
                .path()
                .join("proc/spl/kstat/zfs")
                .join(pool)
                .join("state"),
            state,
        )
        .unwrap();
    }

    pub(crate) fn questions(&self) -> Vec<String> {
        lock(&self.pools).questions.clone()
    }

    pub(crate) fn forget_questions(&self) {
        lock(&self.pools).questions.clear();
    }
}

impl Ask for Fake {
    fn pool(&mut self, _: &str) -> Result<Option<Pool>, Failure> {
        let pool = |guid| Pool {
            guid: Some(guid),
            ..Pool::default()
        };
        Ok(lock(&self.pools).guid.map(pool))
    }

    fn properties(&mut self, name: &str) -> Result<Option<Properties>, Failure> {
        let mut pools = lock(&self.pools);
        pools.questions.push(name.to_owned());
        let (dataset, snapshot) = name.split_once('@').unwrap_or((name, ""));
        let below = format!("{dataset}/");
        let has_children = pools
            .datasets
            .range(below.clone()..)
            .next()
            .is_some_and(|(next, _)| next.starts_with(&below));
        let Some(dataset) = pools.datasets.get(dataset) else {
            return Ok(None);
        };
        let seconds = |time: i64| u64::try_from(time).ok();
        if snapshot.is_empty() {
            let snapshots_changed = seconds(dataset.changed).filter(|time| *time > 0);
            let resume_token = dataset.resume_token.clone();
            return Ok(Some(Properties {
                snapshots_changed,
                resume_token,
                available: Some(5000),
                used_by_children: Some(u64::from(has_children)),
                // As on raidz with sectors of 4 KiB.
                logical_referenced: Some(43_008 + dataset.files * 512),
                creation: dataset.properties.creation.or(Some(1)),
                written: dataset.properties.written.or(Some(0)),
                ..dataset.properties.clone()
            }));
        }
        let found = dataset.snapshots.iter().find(|one| one.name == snapshot);
        let properties = |one: &Snapshot| Properties {
            creation: seconds(one.created),
            referenced: Some(1000),
            ..Properties::default()
        };
        Ok(found.map(properties))
    }

    fn objects(&mut self, name: &str, most: u64) -> Result<Option<u64>, Failure> {
        let mut pools = lock(&self.pools);
        pools.questions.push(format!("Objects of {name}"));
        Ok(pools
            .datasets
            .get(name)
            .map(|dataset| most.min(6 + dataset.files)))
    }

    fn newest_bookmark(&mut self, name: &str) -> Result<Option<u64>, Failure> {
        let mut pools = lock(&self.pools);
        pools.questions.push(format!("Bookmarks of {name}"));
        Ok(pools
            .datasets
            .get(name)
            .and_then(|dataset| dataset.bookmark)
            .map(i64::unsigned_abs))
    }

    fn page(&mut self, list: List, name: &str, cookie: u64) -> Result<Reply, Failure> {
        let mut pools = lock(&self.pools);
        pools.questions.push(format!("{list:?} of {name}"));
        if let Some(pool) = pools.leaving.take_if(|pool| name.starts_with(*pool)) {
            self.set_imported(pool, false);
            return Ok(Reply {
                errno: ESRCH,
                ..Reply::default()
            });
        }
        let below = format!("{name}/");
        let entries: Vec<(u64, u64, &str)> = match list {
            List::Snapshots => {
                let snapshots = pools
                    .datasets
                    .get(name)
                    .map_or(&[][..], |dataset| &dataset.snapshots);
                snapshots
                    .iter()
                    .map(|one| (one.createtxg, one.guid, one.name.as_str()))
                    .collect()
            }
            List::Datasets => {
                let children = pools
                    .datasets
                    .keys()
                    .filter_map(|name| name.strip_prefix(&below));
                children
                    .filter(|name| !name.contains('/'))
                    .map(|name| (1, 1, name))
                    .collect()
            }
        };
        let start = usize::try_from(cookie).unwrap();
        let mut packed = Vec::new();
        for (createtxg, guid, name) in entries.iter().skip(start).take(PAGE) {
            listing::push(&mut packed, *createtxg, *guid, name.as_bytes());
        }
        let end = start + PAGE;
        Ok(Reply {
            errno: if end < entries.len() { 0 } else { ESRCH },
            cookie: end as u64,
            packed,
        })
    }
}

//! When a repository is read back, what that costs, and what damage does. The suite compares it
//! with a real `restic restore`.

use super::packs::pack_of;
use super::*;
use crate::model::read_back::Presence::{self, Damaged, Missing, Part, Stored, Unread, Whole};
use crate::model::read_back::{Progress, ReadBack, WantedFolder};

pub(super) const BOTH: [&str; 2] = ["srv/a/cat", "srv/b/dog"];

/// The claims `/srv/a` and `/srv/b`, and a repository.
pub(super) struct House {
    pub(super) memory: Memory,
    pub(super) folder: TempDir,
    pub(super) source: Restic,
    /// That of each, as a dataset.
    size: Option<u64>,
    /// Whether `covers` names them.
    pub(super) is_declared: bool,
    /// The paths of further claims.
    pub(super) others: Vec<String>,
}

pub(super) fn hour(hour: i64) -> Timestamp {
    // Later than the times of the files that a test writes.
    at("2200-01-01T00:00:00Z") + SignedDuration::from_hours(hour)
}

impl House {
    pub(super) fn new(files: &[&str]) -> House {
        let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
        let house = House {
            source: source(&memory, &folder, ""),
            memory,
            folder,
            size: None,
            is_declared: false,
            others: Vec::new(),
        };
        house.backup(hour(0), house.memory.tree(files));
        house
    }

    pub(super) fn backup(&self, time: Timestamp, tree: Id) {
        self.memory.store(
            &KEY,
            "snapshots",
            &json!({"time": time.to_string(), "hostname": "odin", "paths": ["/srv"], "tree": tree}),
        );
    }

    pub(super) fn restart(&mut self, keys: &str) {
        self.source = source(&self.memory, &self.folder, keys);
    }

    pub(super) fn write(&self, file: &str, bytes: usize) -> Timestamp {
        let path = self.folder.path().join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(&path, vec![1; bytes]).unwrap();
        path.metadata()
            .unwrap()
            .modified()
            .unwrap()
            .try_into()
            .unwrap()
    }

    pub(super) fn read(&mut self, hours: i64) -> ReadBack {
        let folder = |path: &str| WantedFolder {
            path: path.to_owned(),
            key: path.to_owned(),
            is_declared: self.is_declared,
            size: self.size,
            ..WantedFolder::default()
        };
        let others = self.others.iter().map(String::as_str);
        let paths = ["/srv/a", "/srv/b"].into_iter().chain(others);
        let wanted = Wanted {
            host: "odin".to_owned(),
            folders: paths.map(folder).collect(),
            boundaries: ["/srv/a/child".to_owned()].into(),
        };
        self.memory.requests();
        let reading = self.source.read(hour(hours), &|| wanted.clone());
        reading.unwrap().read_back.unwrap()
    }

    /// The packs that the last reading asked for.
    pub(super) fn packs(&self) -> BTreeSet<String> {
        self.memory
            .requests()
            .into_iter()
            .filter(|request| request.starts_with("GET data/"))
            .collect()
    }

    pub(super) fn change(&self, prefix: &str, change: fn(&mut Vec<u8>)) {
        let files = &mut lock(&self.memory.0).files;
        files
            .iter_mut()
            .filter(|(name, _)| name.starts_with(prefix))
            .for_each(|(_, file)| change(&mut file.0));
        files.retain(|_, file| !file.0.is_empty());
    }
}

pub(super) fn found(read: &ReadBack) -> [Presence; 2] {
    ["/srv/a", "/srv/b"].map(|path| read.contents[0].1[path].presence)
}

#[test]
fn no_pack_is_read_until_a_snapshot_is_new_or_a_sample_is_due() {
    let mut house = House::new(&BOTH);
    assert_eq!(
        (found(&house.read(0)), house.packs().len()),
        ([Stored; 2], 6)
    );
    house.read(1);
    assert_eq!(house.memory.requests(), [LIST]);
    house.restart("");
    let read = house.read(25);
    assert_eq!(
        (found(&read), read.sampled["odin:/srv"], house.packs().len()),
        ([Stored; 2], hour(0).as_second(), 0)
    );
    assert_eq!(
        (house.read(26).sampled["odin:/srv"], house.packs().len()),
        (hour(26).as_second(), 6)
    );
    house.backup(hour(27), house.memory.tree(&BOTH[..1]));
    assert_eq!(found(&house.read(27)), [Stored, Missing]);
}

#[test]
fn damage_takes_what_needs_it_until_it_is_repaired() {
    let changes: [fn(&mut Vec<u8>); 3] = [
        Vec::clear,
        |bytes| bytes.truncate(20),
        |bytes| bytes[17] ^= 1,
    ];
    let (dog, unused) = (pack_of("dog"), pack_of("old"));
    let cases = [
        (&*dog, [Stored, Damaged]),
        ("data/", [Damaged; 2]),
        ("index/", [Damaged; 2]),
    ];
    let cases = cases
        .into_iter()
        .flat_map(|case| changes.map(|change| (case, change)));
    for ((files, expected), change) in cases.chain([((&*unused, [Stored; 2]), changes[0])]) {
        let mut house = House::new(&BOTH);
        house.memory.blob("data", "old");
        let intact = lock(&house.memory.0).files.clone();
        house.change(files, change);
        let read = house.read(0);
        assert_eq!(
            (found(&read), read.is_damaged()),
            (expected, Some(true)),
            "{files}"
        );
        assert_eq!(read.sampled.is_empty(), expected.contains(&Damaged));
        assert_eq!(
            (house.read(0).is_damaged(), house.packs().len()),
            (Some(true), 0)
        );
        lock(&house.memory.0).files = intact;
        let read = house.read(1);
        assert_eq!(
            (found(&read), read.is_damaged()),
            ([Stored; 2], Some(false)),
            "{files}"
        );
    }
}

#[test]
fn the_sample_rotates_and_a_chunk_with_a_wrong_hash_is_not_forgotten() {
    let files: Vec<String> = (100..700).map(|number| format!("srv/a/{number}")).collect();
    let mut house = House::new(&Vec::from_iter(files.iter().map(String::as_str)));
    house.read(0);
    let first = house.packs();
    let mut packs = (100..700).map(|number| pack_of(&number.to_string()));
    let unread = packs
        .find(|pack| !first.contains(&format!("GET {pack}")))
        .unwrap();
    // Its authentication code is right.
    house.memory.put(&unread, encrypt(&KEY, b"000"));
    let day = (1..20)
        .find(|day| house.read(day * 26).is_damaged() == Some(true))
        .unwrap();
    for day in day + 1..day + 5 {
        house.restart("");
        assert_eq!(found(&house.read(day * 26))[0], Damaged);
    }
}

#[test]
fn the_limit_of_a_day_outlasts_a_restart_and_the_last_proof_stands_in() {
    let mut house = House::new(&BOTH);
    let mut progress = Vec::new();
    for hours in 0..25 {
        house.backup(hour(hours), house.memory.tree(&BOTH));
        house.restart("read-back-per-day: 20000");
        let read = house.read(hours);
        assert!(
            read.bytes_today <= Some(20_000) && found(&read) == [Stored; 2],
            "{read:?}"
        );
        assert_eq!(house.packs().is_empty(), read.progress == Progress::Limit);
        progress.push(read.progress);
    }
    progress.dedup();
    assert_eq!(progress, [Progress::Done, Progress::Limit, Progress::Done]);
    house.restart("read-back-per-day: 100");
    let read = house.read(4 * 24);
    assert!(
        found(&read) == [Unread; 2] && read.obstacle.unwrap().contains("raise `read-back-per-day`")
    );
}

#[test]
fn a_store_that_refuses_is_not_damaged() {
    for (kind, progress) in [
        (FailureKind::Denied, Progress::Denied),
        (FailureKind::Timeout, Progress::Failed),
    ] {
        let mut house = House::new(&BOTH);
        lock(&house.memory.0).failing.insert(pack_of("dog"), kind);
        let read = house.read(0);
        assert_eq!(
            (found(&read), read.progress, read.is_damaged()),
            ([Unread; 2], progress, None)
        );
        lock(&house.memory.0).failing.clear();
        assert_eq!(found(&house.read(1)), [Stored; 2]);
    }
}

#[test]
fn a_prune_that_runs_meanwhile_is_no_damage() {
    let mut house = House::new(&BOTH);
    lock(&house.memory.0).pruned = Some(house.memory.store(&KEY, "index", &json!({"packs": []})));
    let read = house.read(0);
    assert_eq!(
        (read.progress, read.is_damaged()),
        (Progress::Waiting, None)
    );
    assert_eq!(house.read(0).is_damaged(), Some(false));
}

#[test]
fn the_original_shows_what_was_left_out() {
    for (file, bytes, expected) in [
        ("srv/a/empty", 0, Whole),
        ("srv/a/child/other-dataset", 99, Whole),
        ("srv/a/small", 1, Part),
        ("srv/a/deep/below/large", 99, Missing),
    ] {
        let mut house = House::new(&BOTH);
        house.write("srv/a/cat", 3);
        house.write(file, bytes);
        assert_eq!(found(&house.read(0)), [expected, Stored], "{file}");
    }
}

#[test]
fn a_file_that_is_newer_than_the_snapshot_was_not_left_out() {
    let mut house = House::new(&BOTH);
    house.change("snapshots/", Vec::clear);
    house.backup(
        house.write("srv/a/new", 2) - SignedDuration::from_mins(1),
        house.memory.tree(&BOTH),
    );
    assert_eq!(found(&house.read(0))[0], Whole);
}

#[test]
fn without_the_original_a_marker_or_a_small_share_of_a_dataset_is_no_copy() {
    for (size, expected) in [(None, [Stored, Part]), (Some(20 << 20), [Part, Missing])] {
        let mut house = House {
            size,
            ..House::new(&["srv/a/cat", "srv/b/CACHEDIR.TAG"])
        };
        assert_eq!(found(&house.read(0)), expected);
    }
}

#[test]
fn an_empty_folder_in_place_of_a_dataset_proves_nothing() {
    let mut house = House {
        size: Some(20 << 20),
        ..House::new(&["srv/a/cat", "srv/b/.keep"])
    };
    for folder in ["srv/a", "srv/b"] {
        std::fs::create_dir_all(house.folder.path().join(folder)).unwrap();
    }
    assert_eq!(found(&house.read(0)), [Part, Missing]);
}

#[test]
fn a_tree_that_is_endless_or_malformed_gives_a_state() {
    let mut house = House::new(&BOTH);
    let folder = |nodes: &[(&str, Id)]| {
        let nodes = Vec::from_iter(
            nodes
                .iter()
                .map(|(name, tree)| json!({"name": name, "type": "dir", "subtree": tree})),
        );
        house
            .memory
            .blob("tree", &json!({"nodes": nodes}).to_string())
    };
    let name = "n".repeat(40);
    let endless = (0..100).fold(folder(&[]), |below, _| {
        folder(&[("x", below), (&name, below)])
    });
    house.backup(
        hour(1),
        folder(&[(
            "srv",
            folder(&[("a", endless), ("b", house.memory.blob("tree", "[1"))]),
        )]),
    );
    house.restart("read-back-per-day: 300kB");
    assert_eq!(found(&house.read(1)), [Unread; 2]);
}

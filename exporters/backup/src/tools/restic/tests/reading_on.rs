//! What a limit keeps from being read is not proven, and is read later.

use super::packs::pack_of;
use super::reading_back::{BOTH, House, found, hour};
use super::*;
use crate::model::read_back::Presence::{Damaged, Missing, Stored, Unread};
use crate::model::read_back::Progress;
use crate::model::read_back::ReadBack;

/// Enough for the index and some twenty trees at a time.
const LOW: &str = "read-back-per-day: 100kB";

/// `/srv/a` has 100 folders with a file in each.
fn large() -> House {
    let mut files = Vec::from_iter((100..200).map(|one| format!("srv/a/{}/{one}/f{one}", one % 7)));
    files.push("srv/b/dog".to_owned());
    let mut house = House::new(&Vec::from_iter(files.iter().map(String::as_str)));
    house.restart(LOW);
    house
}

/// The read-backs until one is done, with a restart before each.
fn until_done(house: &mut House, hours: &mut i64) -> Vec<ReadBack> {
    let mut all: Vec<ReadBack> = Vec::new();
    while all
        .last()
        .is_none_or(|last| last.progress != Progress::Done)
    {
        assert!(all.len() < 30, "{:?}", all.last());
        house.restart(LOW);
        all.push(house.read(*hours));
        *hours += 24;
    }
    all
}

#[test]
fn an_unfinished_walk_proves_nothing_and_the_next_one_goes_on() {
    let mut house = large();
    let first = house.read(0);
    assert_eq!(
        (found(&first), first.progress),
        ([Unread, Stored], Progress::Limit)
    );
    assert_eq!(first.contents[0].1["/srv/a"].sampled, None);
    let all = until_done(&mut house, &mut 24);
    let (last, before) = all.split_last().unwrap();
    assert!(!before.is_empty() && before.iter().all(|one| found(one)[0] == Unread));
    // Each file was counted once.
    let checked = last.contents[0].1["/srv/a"];
    assert_eq!((checked.presence, checked.bytes), (Stored, Some(400)));
    assert!(checked.sampled.is_some());
}

#[test]
fn a_walk_goes_on_in_a_newer_snapshot_and_has_the_time_of_the_older() {
    let mut house = large();
    let mut files = Vec::from_iter((100..200).map(|one| format!("srv/a/{}/{one}/f{one}", one % 7)));
    files.push("srv/b/dog".to_owned());
    let tree = house
        .memory
        .tree(&Vec::from_iter(files.iter().map(String::as_str)));
    house.read(0);
    let checked = (1..30).find_map(|day| {
        house.backup(hour(24 * day), tree);
        let checked = house.read(24 * day).contents[0].1["/srv/a"];
        checked.bytes.map(|bytes| (bytes, checked.copy))
    });
    assert_eq!(checked, Some((400, Some(hour(0).as_second()))));
}

/// The tree of a folder whose subfolders all have the same content.
fn folder(house: &House, names: impl IntoIterator<Item = String>, content: Id) -> Id {
    let node = |name| json!({"name": name, "type": "dir", "subtree": content});
    let nodes = Vec::from_iter(names.into_iter().map(node));
    let tree = json!({"nodes": nodes}).to_string();
    house.memory.blob("tree", &tree)
}

#[test]
fn folders_that_have_no_room_in_memory_are_found_again() {
    let mut house = House::new(&BOTH);
    // The walks of all claims share the room. With a hundred, each has room for 160 folders.
    let others = Vec::from_iter((1..100).map(|one| format!("claim-{one:02}")));
    house.others = Vec::from_iter(others.iter().map(|name| format!("/srv/{name}")));
    let leaf = house.memory.tree(&["cat"]);
    let wide = folder(&house, (0..400).map(|one| format!("{one:03}")), leaf);
    let node = |name: &str, tree| json!({"name": name, "type": "dir", "subtree": tree});
    let mut nodes = vec![node("a", wide)];
    nodes.extend(others.iter().map(|name| node(name, leaf)));
    let srv = house
        .memory
        .blob("tree", &json!({"nodes": nodes}).to_string());
    house.backup(hour(1), folder(&house, ["srv".to_owned()], srv));
    let checked = house.read(1).contents[0].1["/srv/a"];
    assert_eq!((checked.presence, checked.bytes), (Stored, Some(1200)));
}

#[test]
fn a_tree_that_is_longer_than_one_request_is_read_to_its_end() {
    let mut house = House::new(&BOTH);
    let leaf = house.memory.tree(&["cat"]);
    let node = |name| json!({"name": name, "type": "dir", "subtree": leaf});
    let gap = " ".repeat((2 << 20) + 100);
    let long = format!(r#"{{"nodes":[{},{gap}{}]}}"#, node("first"), node("last"));
    let srv = folder(&house, ["a".to_owned()], house.memory.blob("tree", &long));
    house.backup(hour(1), folder(&house, ["srv".to_owned()], srv));
    let checked = house.read(1).contents[0].1["/srv/a"];
    assert_eq!((checked.presence, checked.bytes), (Stored, Some(6)));
}

/// `restic repair index` takes the entries of a lost pack out of the index.
fn repair_index(house: &House, content: &str) {
    let pack = pack_of(content);
    let is_of_pack = |bytes: &[u8]| {
        let index = String::from_utf8(KEY.decrypt(bytes).unwrap()).unwrap();
        index.contains(&pack[8..])
    };
    let files = &mut lock(&house.memory.0).files;
    files.retain(|name, (bytes, _)| !name.starts_with("index/") || !is_of_pack(bytes));
}

#[test]
fn a_repaired_index_does_not_end_the_damage_of_a_lost_pack() {
    for lost in ["f100", "f133", "f166", "f199"] {
        let mut house = large();
        let mut hours = 0;
        until_done(&mut house, &mut hours);
        house.change(&pack_of(lost), Vec::clear);
        assert_eq!(house.read(hours + 24).is_damaged(), Some(true));
        repair_index(&house, lost);
        let mut seen = BTreeSet::new();
        for day in 2..20 {
            let read = house.read(hours + 24 * day);
            assert_eq!(read.is_damaged(), Some(true), "{lost} on day {day}");
            seen.insert(found(&read)[0]);
        }
        assert!(seen.contains(&Damaged) && seen.is_subset(&[Unread, Damaged].into()));
        // The next backup stores it again.
        house.memory.blob("data", lost);
        let mut later = (20..50).map(|day| house.read(hours + 24 * day));
        assert!(later.any(|read| read.is_damaged() == Some(false) && found(&read) == [Stored; 2]));
    }
}

#[test]
fn a_repository_that_restic_cannot_open_is_damaged() {
    let changes: [fn(&mut Vec<u8>); 2] = [Vec::clear, |bytes| {
        let middle = bytes.len() - 20;
        bytes[middle] ^= 1;
    }];
    for file in ["config", "keys/"] {
        for change in changes {
            let mut house = House::new(&BOTH);
            house.read(0);
            let intact = lock(&house.memory.0).files.clone();
            house.change(file, change);
            let read = house.read(26);
            assert_eq!(found(&read), [Damaged; 2], "{file}");
            assert_eq!(read.contents[0].1["/srv/a"].sampled, None);
            assert!(read.damage.unwrap().iter().any(|one| one.starts_with(file)));
            lock(&house.memory.0).files = intact;
            assert_eq!(house.read(27).is_damaged(), Some(false));
        }
    }
}

#[test]
fn a_new_key_is_no_damage_if_it_has_the_password() {
    let mut house = House::new(&BOTH);
    house.read(0);
    house.memory.remove("keys/1");
    house.memory.put("keys/2", key_file(&KEY, "right"));
    let read = house.read(26);
    assert_eq!(
        (read.progress, read.is_damaged()),
        (Progress::Done, Some(false))
    );
}

#[test]
fn a_new_password_is_denied_until_the_exporter_has_it() {
    for restarts in [false, true] {
        let mut house = House::new(&BOTH);
        house.read(0);
        // `restic key passwd`
        house.memory.put("keys/2", key_file(&KEY, "new"));
        house.memory.remove("keys/1");
        let read = house.read(26);
        assert_eq!(
            (read.progress, read.is_damaged()),
            (Progress::Denied, Some(false))
        );
        if restarts {
            house.restart("");
        }
        let denied = text(house.source.reading(hour(27), None));
        assert!(
            denied.contains("denied: no key") && denied.contains("gjallarhorn-exporter setup"),
            "{denied}"
        );
        std::fs::write(house.folder.path().join("password"), "new").unwrap();
        let read = house.read(28);
        assert_eq!(
            (found(&read), read.is_damaged()),
            ([Stored; 2], Some(false))
        );
    }
}

#[test]
fn a_key_that_is_lost_or_damaged_beside_others_is_damage() {
    let changes: [fn(&Memory); 3] = [
        |memory| memory.remove("keys/1"),
        |memory| {
            memory.put("keys/1", Vec::new());
            memory.put("keys/3", key_file(&KEY, "new"));
        },
        |memory| {
            memory.remove("keys/1");
            let name = format!("keys/{}", Id::of(b"other bytes"));
            memory.put(&name, key_file(&KEY, "new"));
        },
    ];
    for (number, change) in changes.into_iter().enumerate() {
        let mut house = House::new(&BOTH);
        house.memory.put("keys/2", key_file(&KEY, "of a laptop"));
        house.read(0);
        change(&house.memory);
        for hours in [26, 52] {
            assert_eq!(house.read(hours).is_damaged(), Some(true), "{number}");
        }
    }
}

/// A house whose only snapshot is of these paths.
fn with_paths(host: &str, paths: &[&str], files: &[&str]) -> House {
    let house = House::new(&BOTH);
    house.change("snapshots/", Vec::clear);
    let (time, tree) = (hour(0).to_string(), house.memory.tree(files));
    let snapshot = json!({"time": time, "hostname": host, "paths": paths, "tree": tree});
    house.memory.store(&KEY, "snapshots", &snapshot);
    house
}

#[test]
fn a_path_below_a_snapshot_of_zfs_is_that_of_its_dataset() {
    for path in ["/srv/a/.zfs/snapshot/x", "/srv/.zfs/snapshot/x/a"] {
        let mut house = with_paths("odin", &[path], &[&format!("{}/cat", &path[1..])]);
        // It was written between the two snapshots.
        house.write("srv/a/later", 99);
        let checked = house.read(0).contents[0].1["/srv/a"];
        assert_eq!(checked.presence, Stored, "{path}");
    }
}

#[test]
fn data_that_covers_names_is_looked_for_under_its_name() {
    let mut house = with_paths("home", &["/data"], &["data/a/.keep", "data/b/dog"]);
    assert!(house.read(0).contents.is_empty());
    house.is_declared = true;
    let read = house.read(0);
    let presence = |path| read.contents[0].1.get(path).map(|one| one.presence);
    assert_eq!(["/srv/a", "/srv/b"].map(presence), [Some(Missing), None]);
}

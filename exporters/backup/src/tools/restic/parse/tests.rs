//! On what restic itself wrote (`fixtures/restic`, made by `tests/rig/restic/record.sh`), and on
//! what it would never write.

use std::path::{Path, PathBuf};

use gjallarhorn_service::bounded;
use jiff::Timestamp;
use ruzstd::encoding::{CompressionLevel, compress_to_vec};
use serde_json::Value;

use super::key::KeyError;
use super::testing::{KEY, encrypt, key_file};
use super::*;
use crate::model::Backup;

const REPOSITORIES: [&str; 4] = ["0.14-v1", "0.14-v2", "0.18-v1", "0.18-v2"];
const LIMIT: usize = 100_000;

fn repository(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("fixtures/restic")
        .join(name)
}

/// The files of a folder, by name.
fn files(folder: &Path) -> Vec<(String, Vec<u8>)> {
    let names = bounded::list(folder, 10).unwrap();
    names
        .into_iter()
        .map(|name| {
            (
                name.clone(),
                bounded::read(&folder.join(name), LIMIT).unwrap(),
            )
        })
        .collect()
}

fn master(repository: &Path) -> Key {
    let keys = files(&repository.join("keys"));
    let mut opened = keys
        .iter()
        .filter_map(|(_, file)| KeyFile::parse(file).unwrap().open("fixture"));
    let master = opened.next().unwrap();
    assert_eq!(opened.next(), None, "a password belongs to one key file");
    master
}

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

#[test]
fn snapshots_are_read_as_restic_lists_them() {
    for name in REPOSITORIES {
        let folder = repository(name);
        let (key, listed) = (
            master(&folder),
            bounded::read(&folder.join("snapshots.json"), LIMIT).unwrap(),
        );
        let listed: Vec<Value> = serde_json::from_slice(&listed).unwrap();
        let snapshots = files(&folder.join("snapshots"));
        assert_eq!(snapshots.len(), listed.len(), "{name}");
        for (id, stored) in snapshots {
            let json = file::json(Id::parse(&id).unwrap(), &stored, &key, LIMIT).unwrap();
            let mut snapshot = Snapshot::parse(&json).unwrap();
            snapshot.paths.sort_unstable();
            let expected = listed.iter().find(|snapshot| snapshot["id"] == id).unwrap();
            assert_eq!(
                snapshot,
                Snapshot::parse(expected.to_string().as_bytes()).unwrap(),
                "{id}"
            );
        }
    }
}

#[test]
fn a_lock_names_its_process() {
    for name in REPOSITORIES {
        let folder = repository(name);
        let (id, stored) = files(&folder.join("locks")).remove(0);
        let lock = Lock::parse(
            &file::json(Id::parse(&id).unwrap(), &stored, &master(&folder), LIMIT).unwrap(),
        )
        .unwrap();
        assert!(
            !lock.exclusive && lock.pid > 1 && !lock.hostname.is_empty(),
            "{lock:?}"
        );
        let after = |minutes: i64| {
            lock.time
                .checked_add(jiff::SignedDuration::from_mins(minutes))
                .unwrap()
        };
        assert_eq!(
            [29, 31].map(|minutes| lock::is_stale(lock.time, after(minutes))),
            [false, true]
        );
    }
}

#[test]
fn a_key_file_opens_with_its_password_only() {
    let file = KeyFile::parse(&key_file(&KEY, "right")).unwrap();
    assert_eq!(
        (file.open("right"), file.open("wrong"), file.open("")),
        (Some(KEY), None, None)
    );
}

#[test]
fn a_key_file_cannot_ask_for_any_amount_of_memory() {
    let file = |costs: &str| {
        KeyFile::parse(format!(r#"{{"kdf":"scrypt",{costs},"salt":"","data":""}}"#).as_bytes())
    };
    for costs in [
        r#""N":32768,"r":8,"p":8"#,
        r#""N":65536,"r":8,"p":1"#,
        r#""N":131072,"r":8,"p":1"#,
    ] {
        assert!(file(costs).is_ok(), "{costs}");
    }
    for costs in [
        r#""N":262144,"r":8,"p":1"#,
        r#""N":131072,"r":8,"p":17"#,
        r#""N":2,"r":131072,"p":64"#,
        r#""N":9223372036854775808,"r":8,"p":1"#,
        r#""N":2,"r":8,"p":4294967295"#,
    ] {
        assert_eq!(file(costs), Err(KeyError::Expensive), "{costs}");
    }
    for costs in [
        r#""N":1000,"r":8,"p":1"#,
        r#""N":1,"r":8,"p":1"#,
        r#""N":2,"r":0,"p":1"#,
        r#""N":2,"r":1,"p":0"#,
    ] {
        assert!(
            matches!(file(costs), Err(KeyError::Malformed(_))),
            "{costs}"
        );
    }
}

#[test]
fn a_file_that_changed_or_belongs_elsewhere_is_not_read() {
    let stored = encrypt(&KEY, b"{}");
    let id = Id::of(&stored);
    assert_eq!(file::json(id, &stored, &KEY, LIMIT), Ok(b"{}".to_vec()));
    let other = Key {
        mac_r: [4; 16],
        ..KEY
    };
    assert_eq!(
        file::json(id, &stored, &other, LIMIT),
        Err(Unreadable::OtherKey)
    );
    for position in 0..stored.len() {
        let mut changed = stored.clone();
        changed[position] ^= 1;
        assert_eq!(
            file::json(id, &changed, &KEY, LIMIT),
            Err(Unreadable::Damaged)
        );
        assert_eq!(
            file::json(Id::of(&changed), &changed, &KEY, LIMIT),
            Err(Unreadable::OtherKey)
        );
    }
    assert_eq!(
        file::json(id, &stored[..20], &KEY, LIMIT),
        Err(Unreadable::Damaged)
    );
}

#[test]
fn compressed_content_ends_at_its_limit() {
    let compressed =
        |bytes: &[u8]| [vec![2], compress_to_vec(bytes, CompressionLevel::Fastest)].concat();
    let bomb = compressed(&vec![b' '; 4_000_000]);
    assert!(bomb.len() < 1000, "{}", bomb.len());
    assert_eq!(
        file::decompress(bomb, 1000),
        Err(Unreadable::Oversized(1000))
    );
    assert_eq!(file::decompress(compressed(b"[1]"), 3), Ok(b"[1]".to_vec()));
    assert_eq!(
        file::decompress(b"[10]".to_vec(), 3),
        Err(Unreadable::Oversized(3))
    );
    assert!(matches!(
        file::decompress(vec![2, 1], 3),
        Err(Unreadable::Malformed(_))
    ));
}

fn backup(json: &str, written: Option<&str>) -> Backup {
    Snapshot::parse(json.as_bytes())
        .unwrap()
        .backup(written.map(at))
}

#[test]
fn the_end_of_a_backup_comes_from_its_summary_or_its_file() {
    let start = r#""time":"2026-12-18T09:00:00.5+07:00","paths":null"#;
    let summary = |start: &str| {
        format!(
            r#""summary":{{"backup_start":"{start}","backup_end":"2026-12-18T02:10:00.5Z","total_files_processed":3}}"#
        )
    };
    let (normal, faked) = (
        summary("2026-12-18T02:00:00.5Z"),
        summary("2026-12-18T02:09:00.5Z"),
    );
    for (json, written, minutes) in [
        (format!("{{{start},{normal}}}"), None, 10),
        (
            format!("{{{start},{normal}}}"),
            Some("2026-12-18T04:00:00Z"),
            10,
        ),
        // With `--time` the data is that old, whenever it was written.
        (format!("{{{start},{faked}}}"), None, 1),
        // Before 0.17 there is no summary.
        (format!("{{{start}}}"), Some("2026-12-18T02:20:00.5Z"), 20),
        (format!("{{{start}}}"), None, 0),
        // A file that was copied or written anew does not show when the backup ended.
        (format!("{{{start}}}"), Some("2026-12-20T02:20:00Z"), 0),
        (format!("{{{start}}}"), Some("2026-12-17T02:20:00Z"), 0),
        (
            format!(r#"{{{start},"original":"12"}}"#),
            Some("2026-12-18T02:20:00Z"),
            0,
        ),
    ] {
        let backup = backup(&json, written);
        assert_eq!(backup.started, Some(at("2026-12-18T02:00:00.5Z")));
        assert_eq!(
            backup.finished.duration_since(backup.data_time()).as_mins(),
            minutes,
            "{json} {written:?}"
        );
    }
}

fn group(host: &str, paths: &[&str]) -> Group {
    let mut paths: Vec<String> = paths.iter().map(|path| (*path).to_owned()).collect();
    paths.sort_unstable();
    paths.dedup();
    GroupBy::USUAL.group(host, &paths, &[])
}

#[test]
fn a_group_has_a_name_of_its_own() {
    assert_eq!(
        group("odin", &["/srv", "/home", "/srv"]).to_string(),
        "odin:/home,/srv"
    );
    assert_eq!(group("odin", &[]).to_string(), "odin");
    let long = "/srv/a-folder-with-a-long-name/ünd-another-one/below-it";
    assert_eq!(
        group("odin", &[long, "/x"]).to_string(),
        "odin:/srv/a-folder-with-a-long-name/ünd-another-one/below-i… 08882f4a"
    );
    let pairs = [
        (group("odin", &["/a,/b"]), group("odin", &["/a", "/b"])),
        (group("odin", &["/b:/c"]), group("odin:/b", &["/c"])),
        (group("odin", &[long, "/x"]), group("odin", &[long, "/y"])),
    ];
    for (one, other) in pairs {
        assert_ne!(one.to_string(), other.to_string());
    }
}

#[test]
fn a_group_covers_what_stands_below_its_paths() {
    let home = group("odin", &["/home", "/srv/photos"]);
    for (paths, covers) in [
        (&["/home", "/srv"][..], true),
        (&["/"], true),
        (&["/home", "/srv/photos", "/etc"], true),
        (&["/home"], false),
        (&["/hom", "/srv"], false),
        (&["/home", "/srv/photos/2026"], false),
    ] {
        assert_eq!(group("odin", paths).covers(&home), covers, "{paths:?}");
        assert!(!group("pi", paths).covers(&home));
    }
    assert!(group("pc", &["C:\\"]).covers(&group("pc", &["C:\\Users"])));
    assert!(!home.covers(&group("odin", &[])));
}

#[test]
fn every_value_of_restic_for_group_by_is_read() {
    for (text, shown) in [
        ("", ""),
        ("paths,host", "host,paths"),
        ("tag,hosts", "host,tags"),
        ("path, tags,", "paths,tags"),
    ] {
        assert_eq!(text.parse::<GroupBy>().unwrap().to_string(), shown);
    }
    assert!("user".parse::<GroupBy>().unwrap_err().contains("`user`"));
}

#[test]
fn each_way_to_group_gives_other_names() {
    let names = |tags: &[String]| {
        GroupBy::all()
            .map(|by| by.group("odin", &["/srv".to_owned()], tags).to_string())
            .collect::<Vec<_>>()
    };
    let tagged = [
        "",
        "odin",
        "/srv",
        "odin:/srv",
        "(db)",
        "odin (db)",
        "/srv (db)",
        "odin:/srv (db)",
    ];
    assert_eq!(names(&["db".to_owned()]), tagged);
    assert_eq!(
        names(&[])[4..],
        [
            "(no tags)",
            "odin (no tags)",
            "/srv (no tags)",
            "odin:/srv (no tags)"
        ]
    );
}

//! The source on repositories that the test writes, with every request counted.

use std::collections::BTreeMap;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::sync::{Arc, Mutex};

use gjallarhorn_service::config::parse;
use gjallarhorn_service::lock;
use jiff::SignedDuration;
use ruzstd::encoding::{CompressionLevel, compress_to_vec};
use serde_json::{Value, json};
use tempfile::TempDir;

use super::parse::testing::{KEY, OTHER_KEY, encrypt, key_file};
use super::*;
use crate::tools::Method;

mod jobs;
mod packs;
mod reading_back;
mod reading_on;
mod replacing;

/// A repository in memory, with the requests that S3 needs. Clones share it.
#[derive(Clone, Default)]
struct Memory(Arc<Mutex<Content>>);

#[derive(Default)]
struct Content {
    files: BTreeMap<String, (Vec<u8>, Option<Timestamp>)>,
    /// What is answered instead of a file.
    failing: BTreeMap<String, FailureKind>,
    requests: Vec<String>,
    /// A file that is deleted right after the index is listed.
    pruned: Option<String>,
}

/// The only request of a reading that finds nothing new.
const LIST: &str = "LIST snapshots and locks";

impl Content {
    fn folder(&self, folder: &str) -> Vec<Entry> {
        let files = self.files.iter().filter_map(|(name, (bytes, modified))| {
            let name = name.strip_prefix(folder)?.strip_prefix('/')?.to_owned();
            Some(Entry {
                name,
                size: bytes.len().try_into().unwrap(),
                modified: *modified,
            })
        });
        files.collect()
    }
}

impl Store for Memory {
    fn list(&mut self, folder: &str, limit: usize) -> Result<Vec<Entry>, Failure> {
        let mut content = lock(&self.0);
        content.requests.push(format!("LIST {folder}"));
        let files = content.folder(folder);
        if let Some(name) = content.pruned.take_if(|_| folder == "index") {
            content.files.remove(&name);
        }
        assert!(files.len() <= limit);
        Ok(files)
    }

    fn snapshots_and_locks(
        &mut self,
        _: usize,
    ) -> Result<(Vec<Entry>, Option<Vec<Entry>>), Failure> {
        let mut content = lock(&self.0);
        content.requests.push(LIST.to_owned());
        Ok((content.folder("snapshots"), Some(content.folder("locks"))))
    }

    fn get(&mut self, name: &str, limit: usize) -> Result<Vec<u8>, Failure> {
        let mut content = lock(&self.0);
        content.requests.push(format!("GET {name}"));
        if let Some(kind) = content.failing.get(name) {
            return Err(Failure::new(*kind, "read", name));
        }
        let file = content
            .files
            .get(name)
            .ok_or_else(|| Failure::new(FailureKind::Absent, "read", name))?;
        assert!(file.0.len() <= limit);
        Ok(file.0.clone())
    }

    fn get_range(&mut self, name: &str, offset: u64, length: usize) -> Result<Vec<u8>, Failure> {
        Ok(self
            .get(name, usize::MAX)?
            .into_iter()
            .skip(offset.try_into().unwrap())
            .take(length)
            .collect())
    }

    fn each_pack(&mut self, each: &mut dyn FnMut(Entry)) -> Result<(), Failure> {
        for mut pack in self.list("data", usize::MAX)? {
            pack.name.drain(..3);
            each(pack);
        }
        Ok(())
    }
}

impl Memory {
    /// An empty repository with one key file.
    fn new(key: &Key, password: &str) -> Memory {
        let memory = Memory::default();
        memory.put("config", encrypt(key, b"{}"));
        memory.put("keys/1", key_file(key, password));
        memory
    }

    fn put(&self, name: &str, bytes: Vec<u8>) {
        lock(&self.0)
            .files
            .insert(name.to_owned(), (bytes, Some(at("2026-12-18T03:00:00Z"))));
    }

    fn remove(&self, name: &str) {
        lock(&self.0).files.remove(name).unwrap();
    }

    /// Stores an encrypted file as restic does, and returns its path.
    fn store(&self, key: &Key, folder: &str, json: &Value) -> String {
        let compressed = compress_to_vec(json.to_string().as_bytes(), CompressionLevel::Fastest);
        let bytes = encrypt(key, &[vec![2], compressed].concat());
        let name = format!("{folder}/{}", Id::of(&bytes));
        self.put(&name, bytes);
        name
    }

    fn snapshot(&self, time: &str, host: &str, paths: &[&str]) -> String {
        self.store(
            &KEY,
            "snapshots",
            &json!({"time": time, "hostname": host, "paths": paths, "tags": ["nightly"]}),
        )
    }

    /// The requests since the last call.
    fn requests(&self) -> Vec<String> {
        std::mem::take(&mut lock(&self.0).requests)
    }
}

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

const NOW: &str = "2026-12-18T12:00:00Z";

/// A source with its password in a file, and further keys of the configuration.
fn source(memory: &Memory, folder: &TempDir, keys: &str) -> Restic {
    let password = folder.path().join("password");
    std::fs::write(&password, "right\n").unwrap();
    std::fs::set_permissions(&password, std::fs::Permissions::from_mode(0o600)).unwrap();
    let config = format!(
        "repository: /srv/restic\npassword-file: {}\n{keys}",
        password.display()
    );
    Restic::new(
        parse("restic", &config).unwrap(),
        Box::new(memory.clone()),
        &paths(folder.path()),
    )
}

fn paths(folder: &Path) -> Paths {
    Paths {
        root: folder.to_owned(),
        state: folder.join("state"),
        target: "r".to_owned(),
    }
}

fn names(reading: &Reading) -> Vec<&str> {
    reading.items.keys().map(String::as_str).collect()
}

fn text(result: Result<Reading, Failure>) -> String {
    chain(&result.unwrap_err())
}

#[test]
fn three_thousand_snapshots_are_read_once() {
    let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
    for number in 0..3000 {
        let time = at("2026-12-18T03:00:00Z")
            .checked_sub(SignedDuration::from_hours(number))
            .unwrap();
        memory.snapshot(
            &time.to_string(),
            ["odin", "pi"][usize::try_from(number % 2).unwrap()],
            &["/home"],
        );
    }
    let mut source = source(&memory, &folder, "");
    let reading = source.reading(at(NOW), None).unwrap();
    assert_eq!(
        ["odin:/home", "pi:/home"]
            .map(|item| (reading.items[item].count, reading.items[item].backups.len())),
        [(Some(1500), 13); 2]
    );
    let requests = memory.requests();
    let count = |prefix: &str| {
        requests
            .iter()
            .filter(|request| request.starts_with(prefix))
            .count()
    };
    assert_eq!(
        (
            count("LIST"),
            count("GET keys/"),
            count("GET snapshots/"),
            requests.len()
        ),
        (2, 1, 3000, 3003)
    );

    assert_eq!(source.reading(at(NOW), None).unwrap(), reading);
    assert_eq!(memory.requests(), [LIST]);

    let new = memory.snapshot("2026-12-18T04:00:00Z", "odin", &["/home"]);
    source.reading(at(NOW), None).unwrap();
    assert_eq!(memory.requests(), [LIST.to_owned(), format!("GET {new}")]);
}

#[test]
fn a_damaged_snapshot_is_counted_and_hides_no_other() {
    let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
    let mut source = source(&memory, &folder, "");
    memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
    let damaged = memory.snapshot("2026-12-16T02:00:00Z", "odin", &["/home"]);
    let good = lock(&memory.0).files[&damaged].0.clone();
    memory.put(&damaged, good[..good.len() - 1].to_vec());
    let unreachable = memory.snapshot("2026-12-17T02:00:00Z", "odin", &["/home"]);
    lock(&memory.0)
        .failing
        .insert(unreachable.clone(), FailureKind::Refused);
    memory.put("snapshots/0123-tmp-4567", Vec::new());
    let reading = source.reading(at(NOW), None).unwrap();
    assert_eq!(
        (
            reading.unreadable,
            reading.items["odin:/home"].backups.len()
        ),
        (Some(2), 1)
    );
    // Restored from another copy of the repository.
    memory.put(&damaged, good);
    lock(&memory.0).failing.clear();
    let reading = source.reading(at(NOW), None).unwrap();
    assert_eq!(
        (
            reading.unreadable,
            reading.items["odin:/home"].backups.len()
        ),
        (Some(0), 3)
    );
}

#[test]
fn a_store_that_fails_is_no_empty_repository() {
    let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
    let mut source = source(&memory, &folder, "");
    let first = memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
    for kind in [
        FailureKind::Refused,
        FailureKind::Timeout,
        FailureKind::Denied,
    ] {
        lock(&memory.0).failing.insert(first.clone(), kind);
        assert_eq!(source.reading(at(NOW), None).unwrap_err().kind, kind);
    }
    lock(&memory.0).failing.clear();
    assert_eq!(source.reading(at(NOW), None).unwrap().unreadable, Some(0));
    let more: Vec<String> = (1..=11)
        .map(|day| memory.snapshot(&format!("2026-12-{day:02}T02:00:00Z"), "odin", &["/home"]))
        .collect();
    lock(&memory.0)
        .failing
        .extend(more.into_iter().map(|name| (name, FailureKind::Refused)));
    assert_eq!(
        source.reading(at(NOW), None).unwrap_err().kind,
        FailureKind::Refused
    );
    // The bucket was emptied.
    lock(&memory.0).files.clear();
    let absent = text(source.reading(at(NOW), None));
    assert!(
        absent.contains("refused: the server has no restic repository"),
        "{absent}"
    );
}

#[test]
fn a_password_file_that_is_gone_is_no_disk_that_is_away() {
    let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
    let mut source = source(&memory, &folder, "");
    memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
    std::fs::remove_file(folder.path().join("password")).unwrap();
    assert_eq!(
        source.reading(at(NOW), None).unwrap_err().kind,
        FailureKind::Denied
    );
}

#[test]
fn quotes_in_the_password_file_may_or_may_not_belong_to_the_password() {
    for password in ["right", "'right'"] {
        let (memory, folder) = (Memory::new(&KEY, password), tempfile::tempdir().unwrap());
        let mut source = source(&memory, &folder, "");
        std::fs::write(folder.path().join("password"), "'right'\n").unwrap();
        memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
        assert_eq!(
            names(&source.reading(at(NOW), None).unwrap()),
            ["odin:/home"],
            "{password}"
        );
    }
}

#[test]
fn the_password_is_not_blamed_if_no_key_could_be_tried() {
    let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
    let mut source = source(&memory, &folder, "");
    memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
    let large = r#"{"kdf": "scrypt", "N": 262144, "r": 8, "p": 1, "salt": "", "data": ""}"#;
    memory.put("keys/1", large.as_bytes().to_vec());
    let denied = text(source.reading(at(NOW), None));
    assert!(
        denied.starts_with("open /srv/restic: denied: the key 1 was not tried: it asks for more")
            && !denied.contains("new password"),
        "{denied}"
    );
}

#[test]
fn a_wrong_password_is_tried_once() {
    let (memory, folder) = (Memory::new(&KEY, "another"), tempfile::tempdir().unwrap());
    let mut source = source(&memory, &folder, "");
    memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
    let denied = text(source.reading(at(NOW), None));
    assert!(
        denied.starts_with(
            "open /srv/restic: denied: no key of the repository has the password that was read from /"
        ),
        "{denied}"
    );
    memory.requests();
    assert_eq!(text(source.reading(at(NOW), None)), denied);
    assert_eq!(memory.requests(), [LIST, "LIST keys", "GET keys/1"]);
    // `restic key add`
    memory.put("keys/2", key_file(&KEY, "right"));
    assert_eq!(
        names(&source.reading(at(NOW), None).unwrap()),
        ["odin:/home"]
    );
}

#[test]
fn a_new_repository_in_the_same_place_is_opened_anew() {
    let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
    let mut source = source(&memory, &folder, "");
    let old = memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
    source.reading(at(NOW), None).unwrap();
    memory.remove(&old);
    memory.put("keys/1", key_file(&OTHER_KEY, "right"));
    memory.store(
        &OTHER_KEY,
        "snapshots",
        &json!({"time": "2026-12-16T02:00:00Z", "hostname": "pi", "paths": ["/home"]}),
    );
    let reading = source.reading(at(NOW), None).unwrap();
    assert_eq!(
        (names(&reading), reading.unreadable),
        (vec!["pi:/home"], Some(0))
    );
}

#[test]
fn locks_show_what_runs_and_what_was_killed() {
    let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
    let mut source = source(&memory, &folder, "");
    let lock = |time: &str, host: &str, exclusive: bool| {
        memory.store(
            &KEY,
            "locks",
            &json!({"time": time, "exclusive": exclusive, "hostname": host, "pid": 12}),
        )
    };
    // The first backup of all.
    let first = lock("2026-12-18T11:55:00Z", "odin", false);
    assert_eq!(
        source.reading(at(NOW), None).unwrap().items[""].running_since,
        Some(at("2026-12-18T11:55:00Z"))
    );
    memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
    memory.snapshot("2026-12-15T02:00:00Z", "pi", &["/home"]);
    // Restic wrote its lock anew.
    memory.remove(&first);
    lock("2026-12-18T12:05:00Z", "odin", false);
    lock("2026-12-18T12:05:00Z", "pi", true);
    lock("2026-12-18T11:00:00Z", "pi", false);
    memory.put(&format!("locks/{}", Id::of(b"")), Vec::new());
    let reading = source.reading(at("2026-12-18T12:06:00Z"), None).unwrap();
    let running = ["odin:/home", "pi:/home"].map(|item| reading.items[item].running_since);
    assert_eq!(
        (running, reading.stale_locks),
        ([Some(at("2026-12-18T11:55:00Z")), None], Some(1))
    );
    memory.requests();
    let reading = source.reading(at("2026-12-18T12:40:00Z"), None).unwrap();
    assert_eq!(
        (
            reading.items["odin:/home"].running_since,
            reading.stale_locks
        ),
        (None, Some(3))
    );
    assert_eq!(memory.requests(), [LIST]);
}

#[test]
fn the_configuration_chooses_snapshots() {
    let (memory, folder) = (Memory::new(&KEY, "right"), tempfile::tempdir().unwrap());
    memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/mnt/2026-12-15", "/etc"]);
    memory.snapshot("2026-12-16T02:00:00Z", "odin", &["/mnt/2026-12-16", "/etc"]);
    memory.snapshot("2026-12-16T02:00:00Z", "pi", &["/home"]);
    for (keys, items) in [
        ("group-by: host", &["odin", "pi"][..]),
        ("host: odin\ngroup-by: host", &["odin"]),
        ("host: pi", &["pi:/home"]),
        ("paths: [/etc]\ntags: [nightly]\ngroup-by: host", &["odin"]),
        ("tags: [nightly, weekly]", &[""]),
    ] {
        let mut source = source(&memory, &folder, keys);
        assert_eq!(
            names(&source.reading(at(NOW), None).unwrap()),
            items,
            "{keys}"
        );
        memory.requests();
        source.reading(at(NOW), None).unwrap();
        assert_eq!(
            memory.requests(),
            [LIST],
            "what is left out is not read again either"
        );
    }
}

#[test]
fn without_a_password_there_are_the_times_of_files() {
    let memory = Memory::new(&KEY, "right");
    memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
    memory.snapshot("2026-12-15T02:00:00Z", "pi", &["/home"]);
    let config: Config = parse("restic", "repository: /srv/restic").unwrap();
    assert_eq!(config.method(), Method::FileTime);
    let mut source = Restic::new(
        config,
        Box::new(memory.clone()),
        &paths("/nowhere".as_ref()),
    );
    let reading = source.reading(at(NOW), None).unwrap();
    let closed = Backup {
        is_closed: true,
        ..Backup::new(at("2026-12-18T03:00:00Z"), Outcome::Ok)
    };
    assert_eq!(reading.items[""].backups, vec![closed; 2]);
    assert_eq!((reading.unreadable, reading.stale_locks), (None, Some(0)));
    assert_eq!(memory.requests(), [LIST]);
    lock(&memory.0)
        .files
        .values_mut()
        .for_each(|file| file.1 = None);
    let unknown = text(source.reading(at(NOW), None));
    assert!(unknown.contains("add `password-file`"), "{unknown}");
}

#[test]
fn a_mistake_in_the_configuration_is_explained() {
    let error = |keys: &str| parse::<Config>("restic", keys).unwrap_err().to_string();
    let alone = error("repository: /srv/restic\nhost: odin");
    assert!(alone.contains("need `password-file`"), "{alone}");
    let group = error("repository: /srv/restic\npassword-file: /p\ngroup-by: user");
    assert!(group.contains("host,paths"), "{group}");
}

#[test]
fn an_empty_password_file_opens_a_repository_without_a_password() {
    for (password, opens) in [("", true), ("right", false)] {
        let memory = Memory::new(&KEY, password);
        memory.snapshot("2026-12-15T02:00:00Z", "odin", &["/home"]);
        let config = parse(
            "restic",
            "repository: /srv/restic\npassword-file: /dev/null",
        )
        .unwrap();
        let read = Restic::new(config, Box::new(memory), &paths("/nowhere".as_ref()))
            .reading(at(NOW), None);
        assert_eq!(read.is_ok(), opens);
        assert!(opens || text(read).contains("read from /dev/null, which is empty"));
    }
}

//! Repositories that the real restic of Debian 12 and 13 writes while the test runs: what the role
//! takes from them is what `restic snapshots --json` says.

#![expect(
    clippy::unwrap_used,
    reason = "a test; its helpers stand outside of test functions"
)]

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::SystemTime;

use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_role_backup::Config;
use gjallarhorn_role_backup::for_tests::{Backup, Outcome, Paths, Reading, Wanted};
use gjallarhorn_service::config::parse;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::{Failure, bounded};
use jiff::{SignedDuration, Timestamp};
use serde_json::Value;
use tempfile::TempDir;

mod excludes;
mod jobs;
mod restore;

const PASSWORD: &str = "first";
const SECOND_PASSWORD: &str = "second";
/// Debian 12 has restic 0.14, Debian 13 has 0.18.
const OLD: &str = "bookworm";
const NEW: &str = "trixie";

/// A repository in the folder `r`, beside what is backed up.
struct Repository(TempDir);

impl Repository {
    fn new(version: &str) -> Repository {
        let repository = Repository(tempfile::tempdir().unwrap());
        for folder in ["a", "b", "empty"] {
            fs::create_dir(repository.path(folder)).unwrap();
        }
        fs::write(repository.path("a/one"), "12345").unwrap();
        fs::write(repository.path("b/two"), "123").unwrap();
        fs::write(repository.path("second"), SECOND_PASSWORD).unwrap();
        repository.restic(NEW, &["init", "--repository-version", version]);
        repository.restic(NEW, &["key", "add", "--new-password-file", "second"]);
        repository
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn command(&self, suite: &str, arguments: &[&str]) -> Command {
        let mut command = Command::new(checkout().join("tests/rig/restic/restic.sh"));
        command
            .args([suite, "--quiet", "--no-cache", "--repo", "r"])
            .args(arguments)
            .current_dir(self.0.path());
        command
            .env("RESTIC_PASSWORD", PASSWORD)
            .stdin(Stdio::null());
        command
    }

    fn restic(&self, suite: &str, arguments: &[&str]) -> String {
        let output = self.command(suite, arguments).output().unwrap();
        let (status, errors) = (output.status, String::from_utf8_lossy(&output.stderr));
        // 3: something could not be read, and a snapshot was stored all the same.
        assert!(
            matches!(status.code(), Some(0 | 3)),
            "restic {arguments:?} ended with {status}: {errors}"
        );
        String::from_utf8(output.stdout).unwrap()
    }

    /// Snapshots of every kind, each kind with a host of its own.
    fn fill(&self) {
        self.restic(OLD, &["backup", "--host", "old", "b", "a"]);
        self.restic(OLD, &["backup", "--host", "old-tagged", "a"]);
        self.restic(OLD, &["tag", "--host", "old-tagged", "--add", "kept"]);
        self.restic(NEW, &["backup", "--host", "new", "a", "b"]);
        self.restic(NEW, &["backup", "--host", "new", "a", "b"]);
        self.restic(NEW, &["backup", "--host", "tagged", "a"]);
        self.restic(NEW, &["tag", "--host", "tagged", "--add", "kept"]);
        self.restic(NEW, &["backup", "--host", "rewritten", "a", "b"]);
        self.restic(NEW, &["rewrite", "--host", "rewritten", "--exclude", "one"]);
        self.restic(
            NEW,
            &[
                "backup",
                "--host",
                "imported",
                "--time",
                "2020-02-29 12:00:00",
                "a",
            ],
        );
        self.restic(
            NEW,
            &[
                "backup",
                "--host",
                "future",
                "--time",
                "2099-01-01 00:00:00",
                "a",
            ],
        );
        self.restic(NEW, &["backup", "--host", "empty", "empty"]);
        self.restic(NEW, &["backup", "--host", "stdin", "--stdin"]);
        let mut bangkok = self.command(NEW, &["backup", "--host", "bangkok", "a"]);
        assert!(
            bangkok
                .env("TZ", "Asia/Bangkok")
                .status()
                .unwrap()
                .success()
        );
    }

    /// Kills a backup while it runs.
    fn leave_lock(&self) {
        let mut backup = self
            .command(NEW, &["backup", "--stdin"])
            .stdin(Stdio::piped())
            .spawn()
            .unwrap();
        // While it is written it has a longer name.
        let lock = || {
            bounded::list(&self.path("r/locks"), 10)
                .unwrap()
                .into_iter()
                .find(|name| name.len() == 64)
        };
        until("a lock", DEFAULT_TIMEOUT, lock).unwrap();
        backup.kill().unwrap();
        backup.wait().unwrap();
    }

    /// The snapshots as restic lists them.
    fn listed(&self) -> Vec<Value> {
        serde_json::from_str(&self.restic(NEW, &["snapshots", "--json"])).unwrap()
    }

    /// The backups by item, made of what restic lists.
    fn expected(&self) -> BTreeMap<String, Vec<Backup>> {
        let mut items: BTreeMap<String, Vec<Backup>> = BTreeMap::new();
        for snapshot in self.listed() {
            let paths: Vec<&str> = snapshot["paths"]
                .as_array()
                .unwrap()
                .iter()
                .map(text)
                .collect();
            let item = format!("{}:{}", text(&snapshot["hostname"]), paths.join(","));
            items.entry(item).or_default().push(self.backup(&snapshot));
        }
        sorted(items)
    }

    fn backup(&self, snapshot: &Value) -> Backup {
        let (started, summary) = (time(&snapshot["time"]), &snapshot["summary"]);
        let finished = match (summary, &snapshot["original"]) {
            (Value::Null, Value::Null) => {
                modified(&self.path("r/snapshots").join(text(&snapshot["id"])))
            }
            (Value::Null, _) => started,
            _ => {
                started
                    + time(&summary["backup_end"]).duration_since(time(&summary["backup_start"]))
            }
        };
        Backup {
            started: Some(started),
            size: summary["total_bytes_processed"].as_u64(),
            files: summary["total_files_processed"].as_u64(),
            added: summary["data_added"].as_u64(),
            ..Backup::new(finished, Outcome::Ok)
        }
    }

    /// What the role reads.
    fn read(&self, password: &str, now: Timestamp) -> Result<Reading, Failure> {
        let file = self.path("password");
        fs::write(&file, password).unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).unwrap();
        read(self.0.path(), now)
    }

    /// Every file of the repository with its content and time.
    fn content(&self) -> BTreeMap<PathBuf, (Vec<u8>, SystemTime)> {
        let mut folders = vec![self.path("r")];
        let mut content = BTreeMap::new();
        while let Some(folder) = folders.pop() {
            for path in fs::read_dir(folder)
                .unwrap()
                .map(|entry| entry.unwrap().path())
            {
                let metadata = fs::metadata(&path).unwrap();
                let bytes = if metadata.is_dir() {
                    Vec::new()
                } else {
                    bounded::read(&path, 1 << 20).unwrap()
                };
                folders.extend(metadata.is_dir().then(|| path.clone()));
                content.insert(path, (bytes, metadata.modified().unwrap()));
            }
        }
        content
    }
}

/// Reads the repository `r` in a folder with the password in the file `password`.
fn read(folder: &Path, now: Timestamp) -> Result<Reading, Failure> {
    let folder = folder.display();
    let target =
        format!("{{restic: {{repository: {folder}/r, password-file: {folder}/password}}}}");
    let config: Config = parse("backup", &format!("targets: {{photos: {target}}}")).unwrap();
    let state = tempfile::tempdir().unwrap();
    let paths = Paths {
        root: "/".into(),
        state: state.path().into(),
        target: "photos".into(),
    };
    let mut source = config.targets["photos"].source.open(&paths, true);
    source.read(now, &Wanted::default)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

fn time(value: &Value) -> Timestamp {
    text(value).parse().unwrap()
}

fn modified(path: &Path) -> Timestamp {
    fs::metadata(path)
        .unwrap()
        .modified()
        .unwrap()
        .try_into()
        .unwrap()
}

fn sorted(mut items: BTreeMap<String, Vec<Backup>>) -> BTreeMap<String, Vec<Backup>> {
    // Restic does not list which paths have data.
    items
        .values_mut()
        .flatten()
        .for_each(|backup| backup.parts = None);
    items
        .values_mut()
        .for_each(|backups| backups.sort_by_key(|backup| (backup.started, backup.files)));
    items
}

#[test]
#[ignore = "needs restic"]
fn everything_is_as_restic_lists_it() {
    for version in ["1", "2"] {
        let repository = Repository::new(version);
        repository.fill();
        let expected = repository.expected();
        let has_summary = |host: &str| {
            let (_, backups) = expected
                .iter()
                .find(|(name, _)| name.starts_with(host))
                .unwrap();
            backups.iter().all(|backup| backup.files.is_some())
        };
        assert_eq!(
            (expected.len(), has_summary("old:"), has_summary("new:")),
            (10, false, true)
        );
        assert!(expected["stdin:/stdin"][0].is_empty());

        let (before, now) = (repository.content(), modified(&repository.path("r/locks")));
        for password in [PASSWORD, SECOND_PASSWORD] {
            let reading = repository.read(password, now).unwrap();
            assert_eq!(
                (reading.unreadable, reading.stale_locks),
                (Some(0), Some(0))
            );
            let items = reading
                .items
                .into_iter()
                .map(|(name, item)| (name, item.backups))
                .collect();
            assert_eq!(sorted(items), expected, "version {version}");
        }
        let denied = chain(&repository.read("third", now).unwrap_err());
        assert!(
            denied.contains("denied: no key of the repository has the password"),
            "{denied}"
        );
        assert!(
            repository.content() == before,
            "reading changed the repository"
        );
    }
}

/// `GJALLARHORN_DOUBLINGS=8` makes 3,072 snapshots, as `make prove` does.
#[test]
#[ignore = "needs restic"]
#[expect(
    clippy::disallowed_methods,
    reason = "the long proof asks for more snapshots"
)]
fn many_snapshots_are_as_restic_lists_them() {
    let doublings = std::env::var("GJALLARHORN_DOUBLINGS").map_or(2, |text| text.parse().unwrap());
    let repository = Repository::new("2");
    repository.fill();
    for number in 0..doublings {
        // A copy of every snapshot for another host.
        repository.restic(NEW, &["rewrite", "--new-host", &format!("copy-{number}")]);
    }
    let (expected, now) = (repository.expected(), modified(&repository.path("r/locks")));
    assert_eq!(
        expected.values().map(Vec::len).sum::<usize>(),
        12 << doublings
    );
    let reading = repository.read(PASSWORD, now).unwrap();
    assert!(
        reading.items.keys().eq(expected.keys()),
        "{:?}",
        reading.items.keys()
    );
    // Of many backups the model gets the first, the last and their number.
    let past = |backups: &[Backup]| -> Vec<Timestamp> {
        backups
            .iter()
            .map(Backup::data_time)
            .filter(|time| *time <= now)
            .collect()
    };
    for (name, item) in &reading.items {
        let (read, listed) = (past(&item.backups), past(&expected[name]));
        let count = item.count.unwrap_or(read.len());
        assert_eq!(
            (read.first(), read.last(), count),
            (listed.first(), listed.last(), listed.len()),
            "{name}"
        );
        assert!(
            item.backups
                .last()
                .is_some_and(|last| expected[name].contains(&Backup {
                    parts: None,
                    ..last.clone()
                })),
            "{name}"
        );
    }
}

#[test]
#[ignore = "needs restic"]
fn a_killed_backup_and_a_damaged_snapshot_are_seen() {
    let repository = Repository::new("2");
    repository.restic(NEW, &["backup", "--host", "odin", "a"]);
    repository.restic(NEW, &["backup", "--host", "odin", "a"]);
    let damaged = repository
        .path("r/snapshots")
        .join(text(&repository.listed()[0]["id"]));
    let bytes = bounded::read(&damaged, 1 << 20).unwrap();
    fs::remove_file(&damaged).unwrap();
    fs::write(&damaged, &bytes[1..]).unwrap();
    repository.leave_lock();

    let killed = modified(&repository.path("r/locks"));
    for (minutes, is_stale) in [(1, false), (31, true)] {
        let reading = repository
            .read(PASSWORD, killed + SignedDuration::from_mins(minutes))
            .unwrap();
        assert_eq!(
            (reading.unreadable, reading.stale_locks),
            (Some(1), Some(u64::from(is_stale)))
        );
        let item = reading.items.values().next().unwrap();
        assert_eq!(
            (item.backups.len(), item.running_since.is_none()),
            (1, is_stale)
        );
    }
}

/// The test runs itself again, where the folder is mounted read-only.
#[test]
#[ignore = "needs restic"]
fn a_repository_is_read_on_a_read_only_mount() {
    const FOLDER: &str = "GJALLARHORN_TEST_FOLDER";
    const MOUNT: &str =
        r#"mount --bind "$1" "$1" && mount -o remount,bind,ro "$1" && shift && exec "$@""#;
    if let Some(folder) = std::env::var_os(FOLDER).map(PathBuf::from) {
        let refused = fs::write(folder.join("r/new"), "").unwrap_err();
        assert_eq!(refused.kind(), std::io::ErrorKind::ReadOnlyFilesystem);
        assert_eq!(read(&folder, Timestamp::MAX).unwrap().items.len(), 1);
        return;
    }
    let repository = Repository::new("2");
    repository.restic(NEW, &["backup", "a"]);
    repository.read(PASSWORD, Timestamp::MAX).unwrap();
    let mut again = Command::new("unshare");
    again
        .args(["--map-root-user", "--mount", "sh", "-c", MOUNT, "sh"])
        .arg(repository.0.path());
    again.arg(std::env::current_exe().unwrap()).args([
        "--ignored",
        "--exact",
        "a_repository_is_read_on_a_read_only_mount",
    ]);
    let output = again.env(FOLDER, repository.0.path()).output().unwrap();
    let log = String::from_utf8_lossy(&output.stdout);
    assert!(
        output.status.success() && log.contains("1 passed"),
        "{log}{}",
        String::from_utf8_lossy(&output.stderr)
    );
}

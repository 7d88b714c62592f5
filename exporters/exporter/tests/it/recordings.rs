//! The program with recorded machines: a golden file of a complete page, and changes while it is running.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use gjallarhorn_metrics::parse::Page;

use crate::program::{Service, run};

/// Metrics whose value depends on the time or speed of the test.
const TIME_DEPENDENT: &[&str] = &[
    "gjallarhorn_source_last_success_timestamp_seconds",
    "gjallarhorn_source_duration_seconds",
    "zfs_pool_first_seen_timestamp_seconds",
    "zfs_scan_remaining_seconds",
];

/// The page of a recording without the values that depend on the time. Also checks its format.
fn golden(root: &Path) -> String {
    let state = tempfile::tempdir().expect("a folder");
    let (root_word, state) = (root.display().to_string(), state.path().display().to_string());
    let ran = run(&["once", "--role", "zfs", "--root", &root_word, "--state-dir", &state]);
    assert_eq!(ran.code, 0, "{}: {}", root.display(), ran.err);
    Page::read(&ran.out).expect("a page that Prometheus takes");
    ran.out.lines().map(|line| without_time(line) + "\n").collect()
}

fn without_time(line: &str) -> String {
    let moment = TIME_DEPENDENT.iter().any(|name| line.strip_prefix(name).is_some_and(|rest| rest.starts_with('{')));
    match line.rsplit_once(' ') {
        Some((series, _)) if moment => format!("{series} <now>"),
        _ => line.to_owned(),
    }
}

/// The only golden file with the metrics about sources; the zfs role has golden files of the metrics of pools. To update it,
/// run `INSTA_UPDATE=always cargo test -p gjallarhorn-exporter` and check the diff.
#[test]
fn a_complete_page_matches_its_golden_file() {
    insta::assert_snapshot!("whole-page", golden(&any_recording()));
}

#[test]
#[ignore = "needs promtool"]
fn promtool_accepts_the_page() {
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("page");
    fs::write(&file, golden(&any_recording()).replace("<now>", "1")).expect("written");
    let promtool = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/rig/peers/peer.sh");
    let page = fs::File::open(&file).expect("the page");
    let output = Command::new(promtool).args(["promtool", "check", "metrics"]).stdin(page).output().expect("the rig");
    let words = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && words.is_empty(), "{words}\n(no promtool? run `scripts/setup.sh peers`)");
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for entry in fs::read_dir(from).expect("a folder") {
        let (path, target) = entry.map(|entry| (entry.path(), to.join(entry.file_name()))).expect("an entry");
        if path.is_dir() {
            copy(&path, &target);
        } else {
            fs::copy(&path, &target).expect("copied");
        }
    }
}

fn any_recording() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../common/zfs/fixtures/2.1.11/healthy")
}

/// A role that was seen once is still expected when everything is gone.
#[test]
fn a_role_that_was_seen_is_expected_after_its_pools_are_gone() {
    let folder = tempfile::tempdir().expect("a folder");
    let (root, state) = (folder.path().join("root"), folder.path().join("state").display().to_string());
    copy(&any_recording(), &root);
    let arguments = ["once", "--root", &root.display().to_string(), "--state-dir", &state];
    assert_eq!(run(&arguments).code, 0);

    fs::remove_dir_all(&root).expect("gone");
    fs::create_dir(&root).expect("an empty machine");
    let page = Page::read(&run(&arguments).out).expect("a page");
    let value = |family, labels: &[(&str, &str)]| page.value(family, labels).map(|value| value.to_string());
    assert_eq!(value("gjallarhorn_role_expected", &[("role", "zfs")]).as_deref(), Some("1"));
    assert_eq!(value("gjallarhorn_role_active", &[("role", "zfs")]).as_deref(), Some("0"));
    assert_eq!(
        value("zfs_pool_imported", &[("pool", "tank")]).as_deref(),
        Some("0"),
        "the pool is reported as missing"
    );
}

/// A machine whose module was loaded after the exporter had started.
#[test]
fn a_role_that_finds_something_later_is_started_at_a_reload() {
    let folder = tempfile::tempdir().expect("a folder");
    let (root, state) = (folder.path().join("root"), folder.path().join("state"));
    fs::create_dir(&root).expect("an empty machine");
    let service = Service::start(&["--root", &root.display().to_string(), "--state-dir", &state.display().to_string()]);
    assert!(!service.page().contains("zfs_up"));
    assert_eq!(service.ask("GET", "/explain/zfs").0, "HTTP/1.1 404 Not Found");

    copy(&any_recording(), &root);
    assert_eq!(service.ask("POST", "/-/reload").1.trim(), "started: zfs");
    assert!(service.page().contains("zfs_up 1\n"));
    let (status, words) = service.ask("GET", "/explain/zfs");
    assert_eq!(status, "HTTP/1.1 200 OK");
    assert!(words.contains("Pool tank") && words.contains("ZfsPoolSuspended"), "{words}");
}

#[test]
fn a_changed_configuration_is_applied_at_a_reload() {
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("config.yaml");
    fs::write(&file, "zfs: {}\n").expect("written");
    let (root, file, state) =
        (any_recording().display().to_string(), file.display().to_string(), folder.path().join("state"));
    let service = Service::start(&["--root", &root, "--state-dir", &state.display().to_string(), "--config", &file]);
    service.ready();
    assert!(!service.page().contains("pool=\"archive\""));

    fs::write(&file, "zfs: {expected: [archive]}\n").expect("written");
    assert_eq!(service.ask("POST", "/-/reload").1.trim(), "restarted: zfs");
    assert!(service.page().contains("zfs_pool_imported{pool=\"archive\"} 0\n"));
    assert!(service.page().contains("zfs_pool_imported{pool=\"tank\"} 1\n"));
}

/// The whole way of a question: from the target through the child process to the recorded answers of a real kernel.
#[test]
fn snapshots_and_their_copy_are_read_through_the_child_process() {
    let folder = tempfile::tempdir().expect("a folder");
    let config = folder.path().join("config.yml");
    let targets =
        "{tank: {zfs: {dataset: tank/data, recursive: true}}, usb: {zfs: {dataset: usb/data, replica-of: tank/data}}}";
    fs::write(&config, format!("backup: {{targets: {targets}}}")).expect("written");
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../common/zfs/fixtures/2.3.9/snapshots");
    let arguments =
        ["once", "--role", "backup", "--root", &root.display().to_string(), "--config", &config.display().to_string()];
    let page = Page::read(&run(&arguments).out).expect("a page");
    let value =
        |family, target, item| page.value(family, &[("target", target), ("item", item)]).map(|value| value.to_string());
    assert_eq!(value("backup_snapshots", "tank", "hourly").as_deref(), Some("3"));
    assert_eq!(value("backup_snapshots", "tank", "photos daily").as_deref(), Some("3"));
    assert_eq!(value("backup_deadline_timestamp_seconds", "tank", "other"), None, "made by hand");
    // The snapshot that was made on the copy does not count.
    assert_eq!(value("backup_snapshots", "usb", "").as_deref(), Some("6"));
    assert_eq!(value("backup_behind_snapshots", "usb", "").as_deref(), Some("2"));
    let newest = value("backup_last_success_timestamp_seconds", "tank", "hourly");
    assert!(newest.is_some() && newest == value("backup_last_success_timestamp_seconds", "usb", ""), "{newest:?}");
}

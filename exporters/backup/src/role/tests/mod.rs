//! The role on real files, at the times that a test names.

use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

use gjallarhorn_service::config::parse;
use gjallarhorn_service::role::Role as _;
use gjallarhorn_service::testing::Stage;

use super::*;
use crate::kubernetes::testing::ApiServer;
use crate::tools::runs::parse::exit_code::Origin;
use crate::tools::runs::parse::run::Event;

mod history;
mod nights;
mod reading;
mod size;
mod states;
mod velero;

const DAY: u64 = 86_400;
/// 2026-12-18 12:00 UTC.
const NOON: u64 = 1_797_595_200;

fn at(seconds: u64) -> Timestamp {
    Timestamp::at(Duration::from_secs(seconds), Duration::from_secs(seconds))
}

fn stage(folder: &Path, config: &str) -> Stage<Backup> {
    let config: Config = parse("backup", config).unwrap();
    Stage::new(Backup::new(&config, folder, &folder.join("state"), &Health::new("test")).unwrap())
}

fn write(path: &Path, text: &str, seconds: u64) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
    let time = UNIX_EPOCH + Duration::from_secs(seconds);
    OpenOptions::new()
        .write(true)
        .open(path)
        .unwrap()
        .set_modified(time)
        .unwrap();
}

#[test]
fn without_a_target_the_role_runs_where_datasets_can_be_listed() {
    use gjallarhorn_service::exporter::Exporter as _;

    let folder = tempfile::tempdir().unwrap();
    let runs = |config| {
        let config = parse("backup", config).unwrap();
        crate::BackupExporter::look(&config, folder.path()).is_ok()
    };
    assert!(!runs("{}"), "without ZFS");
    write(&folder.path().join("proc/spl/kstat/zfs/tank/state"), "", 0);
    assert!(!runs("{}"), "without the device");
    write(&folder.path().join("dev/zfs"), "", 0);
    assert!(runs("{}") && runs("coverage: {}"));
    assert!(!runs("coverage: {datasets: false}"));
    assert!(runs("coverage: {datasets: false, claims: true}"));
    fs::remove_dir_all(folder.path().join("proc/spl/kstat/zfs/tank")).unwrap();
    assert!(!runs("{}"), "without a pool");
}

const DUMPS: &str = "targets: {dumps: {files: {newest-in: /srv/dumps}, every: 24h, grace: 2h}}";

#[test]
fn a_backup_is_shown_with_its_deadline() {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("srv/dumps/one"), "12345", NOON - DAY);
    write(&folder.path().join("srv/dumps/two"), "123456", NOON);
    let stage = stage(folder.path(), DUMPS);
    stage.rounds(at(NOON + 60));
    let page = stage.page(at(NOON + 120));
    for line in [
        "backup_target_info{target=\"dumps\",kind=\"files\",method=\"file-time\",location=\"/srv/dumps\"} 1".to_owned(),
        format!("backup_last_success_timestamp_seconds{{target=\"dumps\",item=\"\"}} {NOON}"),
        format!("backup_deadline_timestamp_seconds{{target=\"dumps\",item=\"\"}} {}", NOON + DAY + 7200),
        "backup_expected_interval_seconds{target=\"dumps\",item=\"\"} 86400".to_owned(),
        "backup_last_size_bytes{target=\"dumps\",item=\"\"} 6".to_owned(),
        "backup_usual_size_bytes{target=\"dumps\",item=\"\"} 5".to_owned(),
        "backup_snapshots{target=\"dumps\",item=\"\"} 2".to_owned(),
    ] {
        assert!(page.lines().any(|found| found == line), "{line}\n{page}");
    }
    let text = stage.role.explain(at(NOON + 3600));
    assert!(
        text.contains("last good   60 min ago, 6.0 B (usually 5.0 B)")
            && text.contains("overdue in 25 h"),
        "{text}"
    );
}

#[test]
fn a_source_that_cannot_be_read_keeps_its_deadline_and_nothing_else_looks_new() {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("srv/dumps/one"), "12345", NOON);
    let config = DUMPS.replace("targets:", "interval: 10m\ntargets:");
    let first = stage(folder.path(), &config);
    first.rounds(at(NOON));
    assert!(first.page(at(NOON + 60)).contains("backup_paused"));
    fs::rename(
        folder.path().join("srv/dumps"),
        folder.path().join("unmounted"),
    )
    .unwrap();
    first.rounds(at(NOON + 600));
    assert_eq!(first.state_of("files", "dumps"), Some("absent"));
    let deadline = format!(
        "backup_deadline_timestamp_seconds{{target=\"dumps\",item=\"\"}} {}\n",
        NOON + DAY + 7200
    );
    let page = first.page(at(NOON + 3 * DAY));
    assert!(
        page.contains(&deadline) && !page.contains("backup_paused"),
        "{page}"
    );

    assert!(
        first
            .role
            .explain(at(NOON + 600))
            .starts_with("not there now   dumps\n")
    );

    // The same after a restart.
    let second = stage(folder.path(), &config);
    second.rounds(at(NOON + 3 * DAY));
    assert!(second.page(at(NOON + 3 * DAY)).contains(&deadline));
    assert!(
        second
            .role
            .explain(at(NOON + 3 * DAY))
            .contains("OVERDUE for 46 h"),
        "{}",
        second.role.explain(at(NOON + 3 * DAY))
    );
}

#[test]
fn a_clock_that_was_set_back_or_forward_changes_neither_deadlines_nor_what_was_lost() {
    let folder = tempfile::tempdir().unwrap();
    // Its time says nothing of its day, so it was complete at the latest when it was seen.
    write(
        &folder.path().join("srv/dumps/pg-2026-12-18"),
        "12345",
        NOON - 400 * DAY,
    );
    write(&folder.path().join("srv/copy/one"), "12345", NOON);
    let config = "targets: {dumps: {files: {newest-in: /srv/dumps, name: pg-%F}}, copy: {files: {newest-in: /srv/copy}}}";
    stage(folder.path(), config).rounds(at(NOON));
    // After a restart without a battery the clock is behind until the network is there.
    let second = stage(folder.path(), config);
    for now in [NOON - 3600, NOON - 30 * DAY, NOON + 40 * DAY, NOON + 600] {
        second.rounds(at(now));
        let page = second.page(at(now));
        let deadline = NOON + DAY + DAY / 3;
        for line in [
            format!("backup_last_success_timestamp_seconds{{target=\"copy\",item=\"\"}} {NOON}\n"),
            format!("backup_deadline_timestamp_seconds{{target=\"copy\",item=\"\"}} {deadline}\n"),
            "backup_lost_total{target=\"copy\",item=\"\"} 0\n".to_owned(),
            "backup_lost_total{target=\"dumps\",item=\"\"} 0\n".to_owned(),
        ] {
            assert!(page.contains(&line), "{line} at {now}\n{page}");
        }
    }
}

#[test]
fn one_target_that_fails_does_not_hide_another() {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("srv/dumps/one"), "12345", NOON);
    let config = "targets: {a: {files: {newest-in: /gone}}, b: {files: {newest-in: /srv/dumps}}}";
    let stage = stage(folder.path(), config);
    stage.rounds(at(NOON));
    let states = ["a", "b"].map(|target| stage.state_of("files", target));
    assert_eq!(states, [Some("absent"), Some("ok")]);
    assert!(stage.page(at(NOON)).contains(&format!(
        "backup_last_success_timestamp_seconds{{target=\"b\",item=\"\"}} {NOON}"
    )));
}

#[test]
fn a_store_that_cannot_be_used_and_a_phase_that_is_not_known_are_shown_beside_the_rest() {
    let object = |name: &str, schedule: &str, rest: &str| {
        let labels = format!(r#"{{"velero.io/schedule-name": "{schedule}"}}"#);
        let metadata = format!(
            r#"{{"name": "{name}", "labels": {labels}, "creationTimestamp": "2026-12-18T02:00:00Z"}}"#
        );
        format!(r#"{{"items": [{{"metadata": {metadata}, {rest}}}]}}"#)
    };
    let server = ApiServer::with(&[
        (
            "/schedules",
            &object("nightly", "", r#""spec": {"schedule": "0 2 * * *"}"#),
        ),
        (
            "/backups",
            &object("nightly-1", "nightly", r#""status": {"phase": "Archived"}"#),
        ),
        (
            "/backupstoragelocations",
            &object(
                "nas",
                "",
                r#""status": {"phase": "Unavailable", "message": "no such host"}"#,
            ),
        ),
        ("/podvolumebackups", r#"{"items": []}"#),
        ("/datauploads", r#"{"items": []}"#),
    ]);
    let folder = tempfile::tempdir().unwrap();
    let kubeconfig = server.kubeconfig(folder.path());
    let stage = stage(
        folder.path(),
        &format!("targets: {{cluster: {{velero: {{kubeconfig: {kubeconfig}}}}}}}"),
    );
    stage.rounds(at(NOON));
    assert_eq!(stage.state_of("velero", "cluster"), Some("unsupported"));
    let (page, text) = (stage.page(at(NOON)), stage.role.explain(at(NOON)));
    assert!(
        page.contains("backup_store_available{target=\"cluster\",store=\"nas\"} 0\n"),
        "{page}"
    );
    assert!(
        page.contains(
            "backup_last_success_timestamp_seconds{target=\"cluster\",item=\"nightly\"} 0\n"
        ),
        "{page}"
    );
    for line in [
        "the phase `Archived`",
        "  store       nas CANNOT BE USED: no such host\n",
        "  last good   none found",
    ] {
        assert!(text.contains(line), "{line}\n{text}");
    }
}

#[test]
fn the_claims_are_on_every_page_until_their_list_is_too_old() {
    let claim = r#"{"items": [{"metadata": {"name": "db", "namespace": "home", "uid": "1", "creationTimestamp": "2026-01-01T00:00:00Z"},
        "spec": {"volumeName": "one"}, "status": {"phase": "Bound"}}]}"#;
    let server = ApiServer::with(&[
        ("/persistentvolumeclaims", claim),
        ("/persistentvolumes", r#"{"items": []}"#),
    ]);
    let folder = tempfile::tempdir().unwrap();
    let stage = stage(
        folder.path(),
        &format!(
            "coverage: {{kubeconfig: {}}}",
            server.kubeconfig(folder.path())
        ),
    );
    stage.rounds(at(NOON));
    let line = "backup_data_state{type=\"claim\",data=\"home/db\",state=\"none\",reason=\"not-included\",target=\"\"} 1\n";
    assert_eq!(
        [0, 15, 30, 600, 3600].map(|later| stage.page(at(NOON + later)).contains(line)),
        [true, true, true, true, false]
    );
    assert!(
        stage
            .role
            .explain(at(NOON))
            .contains("\nNO COPY         home/db\n")
    );
}

#[test]
fn a_key_of_pings_that_is_no_secret_is_refused_with_the_way_out() {
    let folder = tempfile::tempdir().unwrap();
    let key = folder.path().join("key");
    fs::write(&key, "photos\n").unwrap();
    let stage = stage(
        folder.path(),
        &format!("pings: {{key-file: {}}}", key.display()),
    );
    stage.rounds(at(NOON));
    let text = stage.role.explain(at(NOON));
    assert!(
        text.contains("Pings are refused") && text.contains("openssl rand -hex 16"),
        "{text}"
    );
    assert!(!text.contains("photos"), "{text}");
    fs::write(&key, "0123456789abcdef\n").unwrap();
    stage.rounds(at(NOON + 60));
    assert_eq!(stage.state_of("pings", ""), Some("ok"));
    assert!(!stage.role.explain(at(NOON + 60)).contains("Pings"));
}

#[test]
fn the_board_begins_with_what_needs_somebody() {
    let folder = tempfile::tempdir().unwrap();
    for (file, age) in [
        ("nas/a", 0),
        ("nas/b", DAY),
        ("b2/a", 9 * DAY),
        ("fine/a", 0),
    ] {
        write(&folder.path().join("srv").join(file), "12345", NOON - age);
    }
    let config = "targets:\n  fine: {files: {newest-in: /srv/fine}}\n  gone: {files: {newest-in: /srv/gone}}\n  \
                  nas: {files: {newest-in: /srv/nas}, asset: photos}\n  \
                  b2: {files: {newest-in: /srv/b2}, asset: photos, offsite: true}\n";
    let stage = stage(folder.path(), config);
    stage.rounds(at(NOON));
    let text = stage.role.explain(at(NOON));
    let board = "OVERDUE         b2\nnot known       gone\nmade            fine, nas\n\
                 copies          photos: NOT ENOUGH (1 of 2 fresh, 0 of 1 in another house): b2 offsite NOT FRESH, nas\n\n\
                 b2: OVERDUE\n";
    assert!(text.starts_with(board), "{text}");
    let page = stage.page(at(NOON));
    let copies = |page: &str| {
        let copies = page.lines().filter_map(|line| {
            line.strip_prefix("backup_asset_fresh_copies{asset=\"photos\",place=")
        });
        copies.map(str::to_owned).collect::<Vec<_>>()
    };
    assert_eq!(copies(&page), ["\"home\"} 1", "\"offsite\"} 0"]);
    assert!(
        page.contains("backup_asset_needed_copies{asset=\"photos\"} 2\n"),
        "{page}"
    );
    // A copy that is not read any more becomes too old all the same.
    assert_eq!(
        copies(&stage.page(at(NOON + 3 * DAY))),
        ["\"home\"} 0", "\"offsite\"} 0"]
    );
}

#[test]
fn a_verification_is_recorded_for_a_target_of_any_kind() {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("srv/dumps/one"), "12345", NOON);
    let verify = |exit_code, time| {
        let run = History::new(&folder.path().join("state"), "dumps").start(
            Event::Verify,
            Origin::of(&["pg_restore".to_owned()]),
            at(time),
        );
        run.unwrap().end(exit_code, b"", at(time + 60)).unwrap();
    };
    let stage = stage(folder.path(), DUMPS);
    let verified = || {
        stage.rounds(at(NOON + 600));
        stage
            .page(at(NOON + 600))
            .lines()
            .filter(|line| line.starts_with("backup_verif"))
            .count()
    };
    assert_eq!(verified(), 0);
    verify(0, NOON);
    assert_eq!(verified(), 1);
    assert!(
        stage
            .role
            .explain(at(NOON + 3660))
            .contains("  verified    60 min ago\n")
    );
    verify(1, NOON + 60);
    assert_eq!(verified(), 3, "two times, and the exit code");
    let text = stage.role.explain(at(NOON + 3720));
    assert!(
        text.contains("  verified    FAILED, 60 min ago\n"),
        "{text}"
    );
}

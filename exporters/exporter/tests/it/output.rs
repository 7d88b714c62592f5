//! The texts that the verbs print.

use crate::program::{run, run_in};

#[test]
fn an_unknown_verb_or_role_has_exit_code_2() {
    for arguments in [
        &["dance"][..],
        &["--role", "dance"],
        &["explain", "dance"],
        &["--log.level", "loud"],
    ] {
        let ran = run(arguments);
        assert_eq!(ran.code, 2, "{arguments:?}: {}", ran.err);
    }
}

#[test]
fn the_help_has_ports_files_and_exit_codes() {
    let help = run(&["--help"]).out;
    for word in [
        "19134",
        "9134",
        "/etc/gjallarhorn/exporter.yaml",
        "--state-dir",
        "roles.yaml",
        "Exit codes",
        "Examples",
        "zfs-exporter",
    ] {
        assert!(help.contains(word), "{word} is not in the help:\n{help}");
    }
    assert!(!help.contains("zfs-child"), "the child's verb is hidden");
}

#[test]
fn completions_and_the_manual_page_are_printed() {
    assert!(
        run(&["completions", "bash"])
            .out
            .contains("gjallarhorn-exporter")
    );
    assert!(run(&["man"]).out.starts_with(".ie"));
}

#[test]
fn families_are_listed_as_text_and_as_json() {
    let text = run(&["families"]).out;
    assert!(
        text.contains("zfs_pool_state{pool,state} gauge: "),
        "{text}"
    );
    let json = run(&["families", "--format", "json"]).out;
    let json: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    let families = json.as_array().expect("an array");
    assert_eq!(families.len(), text.lines().count());
    assert!(
        families
            .iter()
            .all(|family| family["help"].is_string() && family["type"].is_string())
    );
}

#[test]
fn check_succeeds_if_no_role_is_expected() {
    let folder = tempfile::tempdir().expect("a folder");
    let ran = run_in(
        folder.path(),
        &[
            "check",
            "--root",
            ".",
            "--state-dir",
            "state",
            "--config",
            "/dev/null",
        ],
    );
    let discovered = run_in(
        folder.path(),
        &["discover", "--root", ".", "--state-dir", "state"],
    )
    .out;
    for role in gjallarhorn_exporter::ROLES {
        let nothing = format!("{}: nothing on this machine\n", role.name);
        assert!(
            ran.out.contains(&nothing) && discovered.contains(&nothing),
            "{}{discovered}",
            ran.out
        );
    }
    assert!(
        ran.out.starts_with("configuration: /dev/null is good\n"),
        "{}",
        ran.out
    );
    assert!(
        ran.out
            .ends_with("state: state will be created at the first start\n"),
        "{}",
        ran.out
    );
    assert_eq!(ran.code, 0);
}

#[test]
fn what_discover_prints_about_backups_is_a_valid_configuration() {
    let folder = tempfile::tempdir().expect("a folder");
    let cron = folder.path().join("etc/cron.d");
    std::fs::create_dir_all(&cron).expect("a folder");
    std::fs::write(
        cron.join("photos"),
        "30 2 * * * root rsync -a /srv/photos/ nas:photos/\n",
    )
    .expect("written");
    let ran = run_in(
        folder.path(),
        &["discover", "backup", "--root", ".", "--state-dir", "state"],
    );
    assert_eq!((ran.code, ran.err.as_str()), (0, ""));
    std::fs::write(folder.path().join("exporter.yaml"), ran.out).expect("written");
    let check = [
        "check",
        "--root",
        ".",
        "--state-dir",
        "state",
        "--config",
        "exporter.yaml",
    ];
    let checked = run_in(folder.path(), &check).out;
    assert!(
        checked.contains("exporter.yaml is good") && checked.contains("backup: 1 target: photos"),
        "{checked}"
    );
}

#[test]
fn check_fails_if_an_expected_role_finds_nothing() {
    let folder = tempfile::tempdir().expect("a folder");
    let ran = run_in(
        folder.path(),
        &[
            "check",
            "--root",
            ".",
            "--state-dir",
            "state",
            "--role",
            "zfs",
        ],
    );
    assert_eq!(ran.code, 1);
    assert!(
        ran.out
            .contains("zfs: expected on this machine but not found"),
        "{}",
        ran.out
    );
}

#[test]
fn explain_prints_no_log_lines() {
    let folder = tempfile::tempdir().expect("a folder");
    for (role, answer) in [
        ("pi", "not a Raspberry Pi"),
        ("zfs", "No ZFS module is loaded"),
        ("node", "Swap ("),
    ] {
        let ran = run_in(
            folder.path(),
            &["explain", role, "--root", ".", "--state-dir", "state"],
        );
        assert_eq!((ran.code, ran.err.as_str()), (0, ""), "{role}");
        assert!(
            ran.out
                .lines()
                .next()
                .is_some_and(|line| line.contains(answer)),
            "{}",
            ran.out
        );
    }
}

#[test]
fn safe_to_stop_without_microk8s_says_where_to_run_it() {
    let folder = tempfile::tempdir().expect("a folder");
    let ran = run_in(
        folder.path(),
        &[
            "safe-to-stop",
            "pi-2",
            "--root",
            ".",
            "--state-dir",
            "state",
        ],
    );
    let expected = "Cannot tell: this machine has no MicroK8s and no etcd that this user may read, run this on a node of the cluster.\n";
    assert_eq!(
        (ran.code, ran.out.as_str(), ran.err.as_str()),
        (3, expected, "")
    );
}

/// The state folder belongs to the service: a role that `explain` has seen would be expected from
/// then on.
#[test]
fn explain_changes_nothing_in_the_state_folder() {
    let folder = tempfile::tempdir().expect("a folder");
    let root = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../common/zfs/fixtures/2.3.9/healthy"
    );
    let ran = run_in(
        folder.path(),
        &["explain", "--root", root, "--state-dir", "state"],
    );
    assert!(
        ran.code == 0 && ran.out.contains("Pool tank"),
        "{}{}",
        ran.out,
        ran.err
    );
    assert!(
        !folder.path().join("state").exists(),
        "the folder was created"
    );

    let state = folder.path().join("state");
    std::fs::create_dir(&state).expect("a folder");
    std::fs::write(state.join("roles.yaml"), "broken").expect("written");
    run_in(
        folder.path(),
        &["explain", "--root", root, "--state-dir", "state"],
    );
    let names: Vec<_> = std::fs::read_dir(&state)
        .expect("a folder")
        .map(|entry| entry.expect("an entry").file_name())
        .collect();
    assert_eq!(names, ["roles.yaml"]);
}

#[test]
fn setup_prints_what_a_host_needs_and_changes_nothing_in_a_dry_run() {
    let host = tempfile::tempdir().expect("a folder");
    let files = [
        ("etc/group", "root:x:0:\nmicrok8s:x:998:\n"),
        (
            "etc/cron.d/photos",
            "30 2 * * * root rsync -a /srv/photos/ nas:photos/\n",
        ),
        ("var/snap/microk8s/common/x", ""),
        ("proc/sys/kernel/hostname", "odin.lan\n"),
    ];
    for (file, text) in files {
        let path = host.path().join(file);
        std::fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        std::fs::write(path, text).expect("written");
    }
    let ran = run_in(
        host.path(),
        &["setup", "--dry-run", "--root", ".", "--state-dir", "state"],
    );
    assert_eq!((ran.code, ran.err.as_str()), (0, ""));
    for expected in [
        "photos:\n",
        "SupplementaryGroups=microk8s\n",
        "systemctl restart gjallarhorn-exporter.service\n",
    ] {
        assert!(
            ran.out.contains(expected),
            "{expected} is not in\n{}",
            ran.out
        );
    }
    assert!(!host.path().join("etc/systemd").exists());
    let refused = run_in(host.path(), &["setup", "--yes", "--root", "."]);
    assert!(
        refused.code == 1 && refused.err.contains("add --dry-run"),
        "{}",
        refused.err
    );
}

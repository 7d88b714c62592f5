//! Sources that are absent, denied, malformed, too large or too old: there is no sample, and the
//! state of the source says why.

use std::fs::{Permissions, set_permissions};
use std::os::unix::fs::PermissionsExt as _;

use gjallarhorn_service::FailureKind;
use nix::unistd::{Uid, setfsuid};

use super::*;

/// Copies a recorded machine, and replaces or removes one of its files.
fn broken(machine: &str, path: &str, content: Option<&str>) -> (Machine, Stage<Node>) {
    let copy = Machine::with(&[]);
    copy_tree(&recorded(machine), copy.path());
    match content {
        Some(content) => copy.put(path, content),
        None => copy.drop(path),
    }
    let stage = on(copy.path(), &Config::default());
    stage.rounds(at(0));
    (copy, stage)
}

fn copy_tree(from: &Path, to: &Path) {
    for entry in std::fs::read_dir(from).unwrap().map(Result::unwrap) {
        let (kind, place) = (entry.file_type().unwrap(), to.join(entry.file_name()));
        if kind.is_symlink() {
            std::os::unix::fs::symlink(std::fs::read_link(entry.path()).unwrap(), place).unwrap();
        } else if kind.is_dir() {
            std::fs::create_dir_all(&place).unwrap();
            copy_tree(&entry.path(), &place);
        } else {
            std::fs::copy(entry.path(), place).unwrap();
        }
    }
}

/// Files with their source and item, and the checks that have no sample without them.
const FILES: &[(&str, &str, &str, &[&str])] = &[
    (
        "proc/sys/kernel/hostname",
        KERNEL,
        "hostname",
        &["hostname_file"],
    ),
    ("proc/self/auxv", KERNEL, "auxv", &["page_size_expected"]),
    ("etc/hostname", NAMES, "etc_hostname", &["hostname_file"]),
    ("etc/machine-id", NAMES, "machine_id", &[]),
    ("etc/fstab", RESTORERS, "fstab", &["swap_stays_off"]),
    ("proc/stat", KERNEL, "boot_time", &[]),
];

#[test]
fn a_file_that_is_too_large_has_no_sample() {
    let long = "x".repeat(5 * 1024 * 1024);
    for (path, source, item, checks) in FILES {
        let (_copy, stage) = broken("microk8s-clean", path, Some(&long));
        assert_eq!(stage.state_of(source, item), Some("oversized"), "{path}");
        let page = stage.page(at(1));
        assert!(
            checks.iter().all(|one| check(&page, one).is_none()),
            "{path}: {page}"
        );
        assert_eq!(
            check(&page, "swap_off"),
            Some("1"),
            "{path} does not affect others"
        );
    }
}

#[test]
fn a_missing_file_has_no_sample() {
    for (path, source, item, checks) in FILES.iter().filter(|(path, ..)| *path != "etc/fstab") {
        let (_copy, stage) = broken("microk8s-clean", path, None);
        assert_eq!(stage.state_of(source, item), Some("absent"), "{path}");
        let page = stage.page(at(1));
        assert!(
            checks.iter().all(|one| check(&page, one).is_none()),
            "{path}: {page}"
        );
    }
    let (_copy, stage) = broken("microk8s-clean", "etc/fstab", None);
    assert_eq!(
        check(&stage.page(at(1)), "swap_stays_off"),
        Some("1"),
        "without fstab there is no swap in it"
    );
}

/// Runs `work` in this thread without the permissions of root.
pub(super) fn as_nobody<T>(work: impl FnOnce() -> T) -> T {
    let before = setfsuid(Uid::from_raw(65534));
    let outcome = work();
    setfsuid(before);
    outcome
}

/// Changes the permissions of a file of a machine.
pub(super) fn chmod(root: &Path, path: &str, mode: u32) {
    set_permissions(root.join(path), Permissions::from_mode(mode)).unwrap();
}

#[test]
fn a_file_without_read_permission_has_no_sample() {
    let kubelet = "var/snap/microk8s/7589/args";
    let more = [
        (kubelet, NAMES, "node", &["hostname_node"][..]),
        ("proc/swaps", SWAPS, "", &["swap_off"]),
    ];
    for (path, source, item, checks) in FILES.iter().copied().chain(more) {
        let (copy, stage) = broken("microk8s-clean", "proc/cmdline", Some("quiet\n"));
        chmod(copy.path(), "", 0o755);
        chmod(copy.path(), path, 0o000);
        let page = as_nobody(|| {
            stage.rounds(at(1));
            stage.page(at(1))
        });
        chmod(copy.path(), path, 0o755);
        if !item.is_empty() {
            assert_eq!(stage.state_of(source, item), Some("denied"), "{path}");
        }
        assert!(
            checks.iter().all(|one| check(&page, one).is_none()),
            "{path}: {page}"
        );
    }
}

#[test]
fn a_malformed_file_has_no_sample() {
    for (path, source, item) in [
        ("proc/self/auxv", KERNEL, "auxv"),
        ("proc/stat", KERNEL, "boot_time"),
        ("etc/hostname", NAMES, "etc_hostname"),
        ("etc/machine-id", NAMES, "machine_id"),
    ] {
        let (_copy, stage) = broken("microk8s-clean", path, Some("#\u{1F984}\n"));
        assert_eq!(stage.state_of(source, item), Some("malformed"), "{path}");
    }
    let (_copy, stage) = broken(
        "microk8s-clean",
        "var/snap/microk8s/7589/args/kubelet",
        Some("--hostname-override=$X\n"),
    );
    assert_eq!(stage.state_of(NAMES, "node"), Some("malformed"));
    assert_eq!(check(&stage.page(at(1)), "hostname_node"), None);
}

#[test]
fn an_unreadable_list_of_swap_devices_gives_no_samples_about_swap() {
    let page = |content| {
        let (_copy, stage) = broken("pios-trixie", "proc/swaps", content);
        stage.page(at(1))
    };
    for page in [
        page(None),
        page(Some("")),
        page(Some("garbage")),
        page(Some(&"x".repeat(300_000))),
    ] {
        assert_eq!(check(&page, "swap_off"), None, "{page}");
        assert!(!page.contains("node_conformity_swap_size_bytes{"), "{page}");
        assert_eq!(check(&page, "swap_stays_off"), Some("0"), "{page}");
    }
}

#[test]
fn old_samples_are_dropped() {
    let stage = on(&recorded("pios-trixie"), &Config::default());
    stage.rounds(at(0));
    assert!(stage.page(at(299)).contains("node_conformity_info{"));
    let page = stage.page(at(300));
    assert_eq!(
        check(&page, "swap_off"),
        Some("0"),
        "the list of swap was read just now"
    );
    assert_eq!(
        (check(&page, "swap_stays_off"), check(&page, "kernel_64bit")),
        (None, None)
    );
    assert!(!page.contains("node_conformity_info{"), "{page}");
}

#[test]
fn samples_are_kept_for_three_intervals() {
    let seldom =
        gjallarhorn_service::config::parse::<Config>("node", "interval: 10m\nstale-after: 5m")
            .unwrap();
    let stage = on(&recorded("pios-trixie"), &seldom);
    stage.rounds(at(0));
    assert!(stage.page(at(1799)).contains("node_conformity_info{"));
    assert!(!stage.page(at(1800)).contains("node_conformity_info{"));
}

#[test]
fn values_of_the_host_are_unknown_in_a_container() {
    let machine = Machine::with(&[
        ("proc/swaps", "Filename\n"),
        ("proc/sys/kernel/hostname", "pod-x\n"),
    ]);
    machine.put("proc/self/ns/uts", "-> uts:[4026532999]");
    machine.put("sys/fs/cgroup/cgroup.controllers", "cpu memory\n");
    std::fs::remove_dir_all(machine.path().join("etc")).unwrap();
    let stage = on(
        machine.path(),
        &Config {
            node_name: Some("pi-3".into()),
            ..Config::default()
        },
    );
    stage.rounds(at(0));
    let page = stage.page(at(1));
    assert_eq!(check(&page, "swap_off"), Some("1"), "swap has no namespace");
    for absent in [
        "swap_stays_off",
        "hostname_file",
        "hostname_node",
        "hostname_valid",
    ] {
        assert_eq!(check(&page, absent), None, "{page}");
    }
    assert_eq!(stage.state_of(KERNEL, "hostname"), Some("unsupported"));
    assert_eq!(stage.state_of(NAMES, "etc_hostname"), Some("absent"));
    assert_eq!(
        stage.round(RESTORERS, at(1)).unwrap_err().kind,
        FailureKind::Absent
    );
    assert_eq!(
        stage.state_of(RESTORERS, "fstab"),
        None,
        "the source as a whole has failed"
    );
    assert!(
        stage.role.explain(at(1)).contains("mount the host's"),
        "{}",
        stage.role.explain(at(1))
    );
}

#[test]
fn the_hostname_of_the_first_namespace_is_that_of_the_host() {
    let machine = Machine::with(&[
        ("proc/swaps", "Filename\n"),
        ("proc/sys/kernel/hostname", "pi-3\n"),
    ]);
    machine.put("proc/self/ns/uts", "-> uts:[4026531838]");
    let stage = on(
        machine.path(),
        &Config {
            node_name: Some("pi-3".into()),
            ..Config::default()
        },
    );
    stage.rounds(at(0));
    assert_eq!(check(&stage.page(at(1)), "hostname_node"), Some("1"));
}

#[test]
fn the_memory_controller_is_found_in_both_cgroup_versions() {
    let table = |enabled| {
        format!("#subsys_name\thierarchy\tnum_cgroups\tenabled\nmemory\t0\t1\t{enabled}\n")
    };
    for (path, content, outcome) in [
        (
            "sys/fs/cgroup/cgroup.controllers",
            "cpu io pids\n".to_owned(),
            Some("0"),
        ),
        (
            "sys/fs/cgroup/cgroup.controllers",
            "cpu memory\n".to_owned(),
            Some("1"),
        ),
        ("proc/cgroups", table(0), Some("0")),
        ("proc/cgroups", table(1), Some("1")),
        ("proc/else", String::new(), None),
    ] {
        let machine = Machine::with(&[(path, &content)]);
        let stage = on(machine.path(), &Config::default());
        stage.rounds(at(0));
        assert_eq!(
            check(&stage.page(at(1)), "cgroup_memory"),
            outcome,
            "{path} {content}"
        );
    }
}

#[test]
fn an_item_is_only_reported_while_it_fails() {
    let (copy, stage) = broken("microk8s-clean", "etc/machine-id", Some("uninitialized\n"));
    assert_eq!(stage.state_of(NAMES, "machine_id"), Some("malformed"));
    assert_eq!(
        stage.round(NAMES, at(1)).unwrap_err().kind,
        FailureKind::Malformed,
        "one part has failed"
    );
    copy.put("etc/machine-id", "0123456789abcdef0123456789abcdef\n");
    stage.round(NAMES, at(2)).unwrap();
    assert_eq!(stage.state_of(NAMES, "machine_id"), None);
}

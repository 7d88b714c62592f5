//! Golden files of the metrics of recorded machines. Check a change, and then accept it with `INSTA_UPDATE=always`.

use std::collections::BTreeSet;

use super::*;
use crate::families::TABLE;

fn page_of(state: &str) -> String {
    let stage = Stage::recorded(state);
    // There are no replies in the recording of a machine whose device hung.
    let answered = stage.round(at(0)).is_ok();
    assert_eq!(answered, fixture(state).join("dev/zfs").is_dir(), "{state}");
    stage.page(at(5))
}

/// Every recorded machine, as `version/state`.
fn recordings() -> Vec<String> {
    let states = |version: String| {
        let states = bounded::list(&fixture(&version), 100).unwrap();
        states.into_iter().map(move |state| format!("{version}/{state}"))
    };
    let versions = bounded::list(&fixture(""), 10).unwrap().into_iter().filter(|name| name != "README.md");
    versions.flat_map(states).collect()
}

/// The page without HELP and TYPE lines, and without the zeros of metrics that have one series for each state. The tests of the
/// exporter have a golden file of a complete page. The I/O of disks is only kept `with_io`.
fn shortened(page: &str, with_io: bool) -> String {
    let of_a_set = |line: &str| {
        ["state", "condition", "reason", "type", "function"].iter().any(|label| line.contains(&format!("{label}=\"")))
    };
    let is_kept = |line: &&str| !(line.starts_with('#') || line.ends_with(" 0") && of_a_set(line));
    let lines = page.lines().filter(|line| with_io || !line.starts_with("zfs_vdev_io_"));
    lines.filter(is_kept).map(|line| format!("{line}\n")).collect()
}

#[test]
fn pages_of_recorded_machines_are_golden() {
    let mut settings = insta::Settings::new();
    settings.set_snapshot_path(Path::new(env!("CARGO_MANIFEST_DIR")).join("golden"));
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(|| {
        for name in recordings() {
            insta::assert_snapshot!(name.replace('/', "_"), shortened(&page_of(&name), name.ends_with("/io")));
        }
    });
}

/// Metrics that no recording has, each with the reason.
const NOT_RECORDED: &[&str] = &[
    // A sequential rebuild and a removal are over in a moment on small disks.
    "zfs_rebuild_progress_ratio",
    "zfs_removal_progress_ratio",
    // These recordings have no block devices.
    "zfs_disk_size_bytes",
    // A recording is a single moment, and these need two.
    "zfs_pool_removed_timestamp_seconds",
    "zfs_vdev_slowdown_ratio",
    // They are off by default.
    "zfs_dataset_io_bytes_total",
    "zfs_dataset_io_operations_total",
];

#[test]
fn every_family_is_on_the_page_of_some_recorded_machine() {
    let pages: String = recordings().iter().map(|name| page_of(name)).collect();
    let shown: BTreeSet<&str> =
        pages.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').next()).collect();
    // Recordings have no datasets; the tests of `datasets` cover their families.
    let is_of_datasets = |name: &str| crate::datasets::tests::FAMILIES.contains(&name);
    let names = TABLE.iter().map(|family| family.name);
    let missing: BTreeSet<_> = names.filter(|name| !shown.contains(name) && !is_of_datasets(name)).collect();
    assert_eq!(missing, NOT_RECORDED.iter().copied().collect::<BTreeSet<_>>());
}

#[test]
fn unusual_pool_names_are_escaped() {
    let page = page_of("2.3.9/names");
    for pool in ["pool with space", "backup-usb.1:x", "single", "three"] {
        assert_eq!(value(&page, &format!("zfs_pool_state{{pool=\"{pool}\",state=\"online\"}}")), Some("1"), "{pool}");
        assert_eq!(value(&page, &format!("zfs_pool_healthy{{pool=\"{pool}\"}}")), Some("1"), "{pool}");
    }
}

/// The text of `explain`.
fn explained(state: &str) -> String {
    let stage = Stage::recorded(state);
    let _ = stage.round(at(0));
    stage.role.explain(at(5))
}

#[test]
fn explain_names_disks_with_errors_and_running_operations() {
    for (state, line) in [
        ("2.3.9/suspended", "  errors      "),
        ("2.3.9/expansion", "  expansion   raidz"),
        ("2.3.9/hung", "  writes      STUCK for "),
        ("2.3.9/spare-resilvering", "  incomplete  "),
    ] {
        let words = explained(state);
        assert!(words.contains(line), "{line:?} of {state}:\n{words}");
    }
    assert!(!explained("2.3.9/healthy").contains("errors  "), "{}", explained("2.3.9/healthy"));
}

#[test]
fn a_hung_pool_is_shown_without_a_report() {
    let page = page_of("2.3.9/hung");
    assert_eq!(value(&page, "zfs_pool_state{pool=\"slow\",state=\"online\"}"), Some("1"));
    let stuck: f64 = value(&page, "zfs_pool_txg_syncing_seconds{pool=\"slow\"}").unwrap().parse().unwrap();
    assert!(stuck > 60.0, "{stuck}");
}

#[test]
fn the_table_is_good() {
    let findings = gjallarhorn_metrics::lint::tables(&[TABLE]);
    assert!(findings.is_empty(), "{}", findings.iter().map(|finding| format!("{finding}\n")).collect::<String>());
}

//! Which physical disk a device is, while disks come and go.

use gjallarhorn_host::testing::put;
use gjallarhorn_service::recording::{Entry, Recording};
use gjallarhorn_zfs::parse::config;

use super::*;
use crate::disks::{self, Disk};

/// The disk that the recording `disk-gone` lacks.
const LINK: &str = "dev/disk/by-id/wwn-0x5000c500a0000003";

fn reply(state: &str) -> PathBuf {
    fixture(state).join("dev/zfs/tank.pool_stats")
}

/// Makes the pool of the machine that of a recording.
fn show(root: &Path, state: &str) {
    put(root, "proc/spl/kstat/zfs/tank/state", "ONLINE\n").unwrap();
    fs::create_dir_all(root.join("dev/zfs")).unwrap();
    fs::copy(reply(state), root.join("dev/zfs/tank.pool_stats")).unwrap();
}

/// Connects a disk as `sde`, behind the path of the device. `label` is the guid on it.
fn connect(root: &Path, serial: &str, label: u64) {
    let udev = format!(
        "E:ID_SCSI_SERIAL={serial}\nE:ID_PATH=slot\nE:ID_FS_TYPE=zfs_member\nE:ID_FS_UUID_SUB={label}\nE:OTHER=SECRET\n"
    );
    for (path, content) in [
        (LINK, "-> ../../sde"),
        ("sys/class/block/sde/dev", "8:64\n"),
        ("sys/class/block/sde/size", "2\n"),
        ("sys/class/block/sde/device/model", "Model   \n"),
        ("run/udev/data/b8:64", &udev),
    ] {
        put(root, path, content).unwrap();
    }
}

fn disk(stage: &Stage, seconds: u64) -> Disk {
    stage.round(at(seconds)).unwrap();
    stage
        .role
        .last_report("tank")
        .unwrap()
        .disks
        .iter()
        .find(|disk| disk.vdev.ends_with("03"))
        .unwrap()
        .clone()
}

fn known(disk: &Disk) -> (&str, Option<&str>) {
    (&disk.name, disk.device.as_deref())
}

fn started(state: &str) -> (tempfile::TempDir, Stage) {
    let root = machine(&[]);
    show(root.path(), state);
    let stage = Stage::new(root.path(), &parse("zfs", "bays: {slot: 3}").unwrap());
    (root, stage)
}

#[test]
fn a_dead_disk_keeps_its_identity_when_another_has_its_path() {
    let (root, stage) = started("2.3.9/healthy");
    connect(root.path(), "WD-WCC7K7PZ", 0);
    assert_eq!(
        known(&disk(&stage, 0)),
        ("bay 3, serial …K7PZ", Some("sde"))
    );
    assert!(stage.page(at(0)).contains("a0000003\"} 1024\n"));

    show(root.path(), "2.3.9/disk-gone");
    fs::remove_dir_all(root.path().join("sys")).unwrap();
    let stage = Stage::restarted(root.path(), &stage.role.config.clone(), stage.state);
    let dead = disk(&stage, 10);
    assert_eq!(
        (known(&dead), dead.identity.model.as_deref()),
        (("bay 3, serial …K7PZ", None), Some("Model"))
    );
    connect(root.path(), "OTHER111", 1);
    assert_eq!(known(&disk(&stage, 20)), ("serial …K7PZ", None));
}

#[test]
fn another_disk_behind_a_working_device_counts_only_with_its_label() {
    let (root, stage) = started("2.3.9/healthy");
    connect(root.path(), "WD-WCC7K7PZ", 0);
    let guid = disk(&stage, 0).guid;
    connect(root.path(), "OTHER111", 1);
    assert_eq!(known(&disk(&stage, 10)), ("serial …K7PZ", None));
    connect(root.path(), "COPY2222", guid);
    assert_eq!(
        known(&disk(&stage, 20)),
        ("bay 3, serial …2222", Some("sde"))
    );
}

#[test]
fn a_disk_that_failed_before_the_first_start_is_found_by_its_label_and_not_by_its_path() {
    let (root, stage) = started("2.3.9/disk-gone");
    connect(root.path(), "OTHER111", 1);
    let unknown = disk(&stage, 0);
    assert_eq!(known(&unknown), ("WWN …0003", None));
    connect(root.path(), "WD-WCC7K7PZ", unknown.guid);
    assert_eq!(
        known(&disk(&stage, 10)),
        ("bay 3, serial …K7PZ", Some("sde"))
    );
}

#[test]
fn the_disks_are_read_again_after_an_event_of_the_kernel_and_every_hour() {
    let (root, stage) = started("2.3.9/healthy");
    connect(root.path(), "WD-WCC7K7PZ", 0);
    let size = |seconds, event, units: u64| {
        put(root.path(), "sys/kernel/uevent_seqnum", event).unwrap();
        put(root.path(), "sys/class/block/sde/size", &units.to_string()).unwrap();
        disk(&stage, seconds).identity.size.unwrap() / 512
    };
    let rounds = [
        (0, "1", 1),
        (120, "1", 2),
        (240, "1", 3),
        (4000, "1", 4),
        (4120, "2", 5),
    ];
    assert_eq!(
        rounds.map(|(seconds, event, units)| size(seconds, event, units)),
        [1, 2, 2, 4, 5]
    );
}

#[test]
fn a_recording_has_the_identity_and_nothing_else_of_udev() {
    let (root, _stage) = started("2.3.9/healthy");
    connect(root.path(), "WD-WCC7K7PZ", 0);
    let pool = config::reply(&recorded(root.path(), "tank", "pool_stats").unwrap().packed).unwrap();
    let recording = Recording::default();
    disks::record(root.path(), &[pool], &recording);
    let (copy, stage) = started("2.3.9/healthy");
    for (path, entry) in recording.entries() {
        let content = match entry {
            Entry::Folder => continue,
            Entry::Link(target) => format!("-> {}", target.display()),
            Entry::File(bytes) => String::from_utf8(bytes).unwrap(),
        };
        assert!(!content.contains("SECRET"));
        put(copy.path(), path.to_str().unwrap(), &content).unwrap();
    }
    fs::create_dir_all(copy.path().join("sys/class/block/sde/device")).unwrap();
    assert_eq!(
        known(&disk(&stage, 0)),
        ("bay 3, serial …K7PZ", Some("sde"))
    );
}

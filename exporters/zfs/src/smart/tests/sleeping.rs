//! No disk is woken or kept awake.

use super::*;

const NO_MODE: &str = "CHECK POWER MODE not implemented, exit(5)";

fn with_one_disk() -> Machine {
    let machine = Machine::new();
    machine.plug("sda", &hard_disk("WD-K7PZ", 0));
    machine
}

#[test]
fn a_sleeping_disk_keeps_its_last_reading_but_not_its_temperature() {
    let mut machine = with_one_disk();
    assert_eq!(machine.run(0), "Disks: 1 read");
    assert_eq!(
        crate::smart::temperatures(machine.root.path(), machine.time()),
        [("WD-K7PZ".to_owned(), 31)].into()
    );
    machine.with("sda", |disk| disk.is_asleep = true);
    assert_eq!(machine.run(DAY), "Disks: 1 asleep");
    assert_eq!(machine.with("sda", |disk| disk.woken), 0);
    assert_eq!(
        machine.samples("smart_disk_failing"),
        [r#"{serial="WD-K7PZ"} 0"#]
    );
    assert_eq!(
        machine.samples("smart_disk_read_timestamp_seconds"),
        [r#"{serial="WD-K7PZ"} 1800000000"#]
    );
    assert_eq!(machine.samples("smart_disk_temperature"), [""; 0]);
}

#[test]
fn a_disk_that_does_not_tell_its_mode_is_read_only_while_it_is_in_use() {
    for (version, message) in [
        ([7, 4], Some(NO_MODE)),
        ([7, 3], Some("Device is in SLEEP mode, exit(3)")),
        ([7, 2], None),
    ] {
        let mut machine = Machine {
            version: Some(version),
            ..with_one_disk()
        };
        machine.with("sda", |disk| {
            (disk.hides_mode, disk.is_asleep) = (message, true)
        });
        assert_eq!(machine.run(0), "Disks: 1 idle");
        assert_eq!(
            (
                machine.with("sda", |disk| disk.woken),
                machine.samples("smart_disk_failing").len()
            ),
            (0, 0)
        );
        machine.busy = Some("sda");
        assert_eq!(machine.run(600), "Disks: 1 read");
    }
}

#[test]
fn an_unused_disk_is_left_alone_for_six_hours_unless_it_is_warm() {
    let mut machine = with_one_disk();
    let runs = [0, 600, 5 * HOUR, HOUR].map(|later| machine.run(later));
    assert_eq!(
        runs,
        [
            "Disks: 1 read",
            "Disks: 1 idle",
            "Disks: 1 idle",
            "Disks: 1 read"
        ]
    );
    assert_eq!(machine.with("sda", |disk| disk.asked), 2);
    let mut warm = hard_disk("WD-K7PZ", 0);
    warm["temperature"] = json!({"current": 57});
    machine.answers("sda", &warm);
    machine.use_disk("sda");
    assert_eq!([machine.run(600), machine.run(600)], ["Disks: 1 read"; 2]);
}

#[test]
fn a_suspended_or_ignored_disk_is_not_opened() {
    let mut machine = with_one_disk();
    machine.write(
        "sys/class/block/sda/device/power/runtime_status",
        "suspended\n",
    );
    machine.plug("sdb", &hard_disk("OTHER", 0));
    machine.config = "ignore: [OTHER, TYPO]";
    assert_eq!(machine.run(0), "Disks: 1 asleep");
    assert_eq!(
        ["sda", "sdb"].map(|name| machine.with(name, |disk| disk.asked)),
        [0, 0]
    );
    assert!(
        machine.explain().ends_with("no disk of this host: TYPO\n"),
        "{}",
        machine.explain()
    );
}

#[test]
fn a_disk_in_wake_is_woken_once_a_day() {
    let mut machine = Machine {
        config: "wake: [WD-K7PZ]",
        ..with_one_disk()
    };
    for _ in 0..6 {
        machine.with("sda", |disk| disk.is_asleep = true);
        machine.run(8 * HOUR);
    }
    assert_eq!(machine.with("sda", |disk| disk.woken), 2);
}

//! What the exporter makes of the file. Each page is that of a new exporter, so what it knows has
//! survived a restart.

use super::*;
use crate::smart::readings::FILE;

/// The new pending sectors of the first disk, after a run in which it has `count`.
fn new_pending(machine: &mut Machine, name: &str, later: u64, count: u64) -> String {
    machine.answers(name, &hard_disk("WD-K7PZ", count));
    machine.use_disk(name);
    machine.run(later);
    machine
        .samples(r#"smart_disk_errors_new{serial="WD-K7PZ",kind="pending"} "#)
        .concat()
}

#[test]
fn errors_are_new_for_three_days_after_the_reading_that_shows_them() {
    let mut machine = Machine::new();
    machine.plug("sda", &hard_disk("WD-K7PZ", 0));
    let steps = [
        (0, 8),
        (DAY, 8),
        (20 * DAY, 10),
        (2 * DAY, 16),
        (DAY, 16),
        (2 * DAY, 16),
        (600, 0),
        (600, 1),
    ];
    let new = steps.map(|(later, count)| new_pending(&mut machine, "sda", later, count));
    assert_eq!(new, ["0", "0", "2", "8", "6", "0", "0", "1"]);
}

#[test]
fn the_counts_follow_a_disk_to_another_letter_and_not_to_the_next_disk() {
    let mut machine = Machine::new();
    machine.plug("sda", &hard_disk("WD-K7PZ", 8));
    machine.run(0);
    machine.unplug("sda");
    assert_eq!(
        (machine.run(600), machine.samples("smart_disk_errors")),
        ("Disks: none".to_owned(), vec![])
    );
    machine.plug("sda", &hard_disk("SECOND-HAND", 500));
    machine.block("sdb", "7:0:0:0", "A BRIDGE");
    assert_eq!(new_pending(&mut machine, "sdb", DAY, 9), "1");
    assert_eq!(
        machine.samples(r#"smart_disk_errors_new{serial="SECOND-HAND",kind="pending"} "#),
        ["0"]
    );
}

#[test]
fn a_log_that_cannot_be_read_once_ends_no_problem() {
    let mut machine = Machine::new();
    machine.plug("sda", &sas(&json!({})));
    machine.run(0);
    let test = json!({"code": {"value": 2}, "result": {"value": 7}});
    for changes in [
        json!({"scsi_grown_defect_list": 9, "scsi_self_test_0": test}),
        json!({"scsi_grown_defect_list": null}),
    ] {
        machine.answers("sda", &sas(&changes));
        machine.run(DAY);
        assert_eq!(
            machine.samples("smart_disk_failing"),
            [r#"{serial="RIGPERC0002"} 1"#]
        );
        assert_eq!(
            machine.samples(r#"smart_disk_errors_new{serial="RIGPERC0002",kind="reallocated"} "#),
            ["5"]
        );
    }
}

#[test]
fn pending_sectors_show_at_the_first_reading_and_outlast_a_boot_that_does_not_read_them() {
    let with_wrong = |table: &str| {
        let mut output = hard_disk("RIGPERC0002", 57);
        output["smartctl_0019_u"] = json!(format!(
            "Warning! SMART Attribute {table} Structure error: invalid SMART checksum."
        ));
        output
    };
    let defects = sas(&json!({"scsi_pending_defects": {"count": 57}}));
    for (first, second) in [
        (with_wrong("Thresholds"), with_wrong("Data")),
        (defects, sas(&json!({}))),
    ] {
        let mut machine = Machine::new();
        for (name, output) in [("sda", first), ("sdb", second)] {
            machine.write("proc/sys/kernel/random/boot_id", name);
            machine.plug(name, &output);
            machine.run(4 * DAY);
            assert_eq!(
                machine.samples(r#"smart_disk_errors{serial="RIGPERC0002",kind="pending"} "#),
                ["57"]
            );
            machine.unplug(name);
        }
    }
}

#[test]
fn a_disk_that_cannot_be_read_has_a_state_and_no_numbers() {
    let cut = hard_disk("WD-K7PZ", 0).to_string()[..900].to_owned();
    let denied = refusal(
        2,
        "Smartctl open device: /dev/sda failed: Permission denied",
    );
    for (output, state) in [
        (cut, "malformed"),
        (denied, "refused"),
        (recorded("7.3-megaraid-no-smart"), "refused"),
    ] {
        let mut machine = Machine::new();
        machine.plug("sda", &hard_disk("WD-K7PZ", 0));
        machine.plug("sdb", &hard_disk("OTHER", 0));
        machine.run(0);
        machine.answers("sda", &output.replace("RIGPERC0002", "WD-K7PZ"));
        assert_eq!(machine.run(DAY), "Disks: 1 read, 1 failed");
        assert_eq!(machine.stage().state_of("disks", "WD-K7PZ"), Some(state));
        let left = machine
            .samples("smart_disk_")
            .into_iter()
            .filter(|sample| sample.contains("WD-K7PZ"));
        let left: Vec<String> = left
            .map(|sample| sample.split('{').next().unwrap().to_owned())
            .collect();
        assert_eq!(
            left,
            [
                "info",
                "state",
                "read_timestamp_seconds",
                "first_seen_timestamp_seconds"
            ]
        );
        assert_eq!(
            machine.samples("smart_disk_failing"),
            [r#"{serial="OTHER"} 0"#]
        );
    }
}

#[test]
fn a_failing_attribute_outlasts_a_reading_without_its_table() {
    let (mut machine, mut failing) = (Machine::new(), hard_disk("A", 0));
    failing["ata_smart_attributes"]["table"][0]["when_failed"] = json!("now");
    machine.plug("sda", &failing);
    machine.run(0);
    for (damaged_table, is_failing) in [
        ("Attribute Data", 1),
        ("Attribute Thresholds", 1),
        ("Self-Test Log", 0),
    ] {
        let mut output = hard_disk("A", 0);
        output["smartctl_0019_u"] = json!(format!(
            "Warning! SMART {damaged_table} Structure error: invalid SMART checksum."
        ));
        machine.answers("sda", &output);
        machine.run(DAY);
        assert_eq!(
            machine.samples("smart_disk_failing"),
            [format!("{{serial=\"A\"}} {is_failing}")],
            "{damaged_table}"
        );
    }
}

#[test]
fn a_file_that_is_old_or_damaged_gives_no_numbers() {
    type Harm = fn(&mut Machine);
    let cases: [(Harm, &str); 6] = [
        (|machine| machine.now += HOUR, "timeout"),
        (|machine| machine.now -= HOUR, "timeout"),
        (
            |machine| machine.write("proc/sys/kernel/random/boot_id", "second"),
            "timeout",
        ),
        (
            |machine| machine.write(FILE, r#"{"version": 1, "writ"#),
            "malformed",
        ),
        (
            |machine| machine.write(FILE, r#"{"version": 2}"#),
            "unsupported",
        ),
        (
            |machine| drop((machine.version.take(), machine.run(600))),
            "refused",
        ),
    ];
    for (harm, state) in cases {
        let mut machine = Machine::new();
        machine.plug("sda", &hard_disk("WD-K7PZ", 0));
        machine.run(0);
        let stage = machine.stage();
        harm(&mut machine);
        stage.rounds(machine.time());
        assert_eq!(stage.state_of("timer", ""), Some(state));
        assert!(
            !stage.page(machine.time()).contains("smart_disk"),
            "{state}"
        );
        machine.version = Some([7, 4]);
        assert_eq!(
            machine.try_run(DAY).is_ok(),
            state != "unsupported",
            "the file of a newer version is kept"
        );
    }
}

#[test]
fn the_explanation_has_every_disk() {
    let mut machine = Machine::new();
    machine.plug("sda", &hard_disk("WD-K7PZ", 0));
    machine.plug("sdb", &changed("7.3-megaraid-no-smart", &json!({})));
    new_pending(&mut machine, "sda", 0, 2);
    new_pending(&mut machine, "sda", 600, 10);
    machine.run(600);
    let expected = "The timer ran 0 s ago (/var/lib/gjallarhorn-smart/disks.json).

Disk serial …K7PZ
  is          QEMU HARDDISK, WD-K7PZ (sudo smartctl -iHA /dev/sda)
  read        10 min ago; it was not used since then, and is left alone so that it can sleep
  health      UNREADABLE SECTORS
  errors      3 reallocated, 10 pending (8 NEW)
  condition   31 °C, 1 hours of power

Disk serial …0002
  is          QEMU QEMU HARDDISK, RIGPERC0002 (sudo smartctl -iHA /dev/sdb)
  read        never; it has no SMART
";
    assert_eq!(machine.explain(), expected);
}

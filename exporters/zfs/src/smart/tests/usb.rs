//! Disks on USB: no request disturbs a bridge, and an answer without data is no reading.

use super::*;
use crate::smart::parse::answer;
use crate::smart::readings::FILE;

const PLAIN: &str = "--json=cu -i -H -A -l ssd";
const LOGS: &str = "--json=cu -i -H -A -l ssd -l error -l selftest";
const UNLESS_ASLEEP: &str = "-n standby,3,5";
/// What a bridge for both kinds says to NVMe while it has a SATA disk.
const NO_NVME: [&str; 2] = ["7.4-usb-empty", "7.4-usb-refused"];
const NONE: [&str; 0] = [];

impl Machine {
    /// With the enclosure `sda`, which calls each disk a hard disk.
    fn with_enclosure() -> Machine {
        let machine = Machine::new();
        machine.block("sda", "usb2/2-1/0:0:0:0", "BRIDGE01");
        machine
    }

    /// Puts a disk into it that gives this answer to NVMe, and none to ATA.
    fn insert(&self, as_nvme: &str) {
        let no_ata = refusal(2, "Read Device Identity failed: unsupported scsi opcode");
        self.with("sda", |disk| {
            disk.as_nvme = Some(recorded(as_nvme));
            disk.output = no_ata;
            disk.hides_mode = Some("Device is in SLEEP mode, exit(3)");
        });
    }

    /// Puts a SATA disk into it.
    fn insert_sata(&self, as_nvme: &str) {
        self.with("sda", |disk| {
            disk.as_nvme = Some(recorded(as_nvme));
            disk.output = hard_disk("WD-K7PZ", 8).to_string();
            disk.hides_mode = None;
        });
    }

    /// The command lines since the last look, without the device.
    fn lines(&self, name: &str) -> Vec<String> {
        let lines = self.with(name, |disk| std::mem::take(&mut disk.lines));
        let device = format!(" /dev/{name}");
        lines.iter().map(|line| line.replace(&device, "")).collect()
    }

    /// Has the file that 0.6.0 wrote, with other values for some keys of its disk.
    fn upgrade(&mut self, stored: &str, changes: &Value) {
        let mut file = changed(stored, &json!({"boot": "first"}));
        for (key, value) in changes.as_object().unwrap() {
            file["disks"][0][key] = value.clone();
        }
        self.now = file["written"].as_u64().unwrap();
        self.write(FILE, &file.to_string());
    }
}

#[test]
fn an_nvme_disk_on_usb_is_never_asked_for_a_log() {
    for (config, kind) in [
        ("{}", ""),
        ("types: {BRIDGE01: sntjmicron}", " -d sntjmicron"),
    ] {
        let mut machine = Machine {
            config,
            ..Machine::with_enclosure()
        };
        machine.insert("7.4-usb-nvme");
        assert_eq!([machine.run(0), machine.run(600)], ["Disks: 1 read"; 2]);
        assert_eq!(
            machine.lines("sda"),
            [
                format!("{PLAIN} {UNLESS_ASLEEP}{kind}"),
                format!("{PLAIN}{kind}")
            ]
        );
        assert_eq!(
            machine.samples("smart_disk_wear_ratio"),
            [r#"{serial="USBNVME0001"} 0.03"#]
        );
    }
}

#[test]
fn the_type_of_an_nvme_bridge_counts_where_sysfs_shows_no_usb() {
    let mut machine = Machine {
        config: "types: {BRIDGE01: sntrealtek}",
        ..Machine::new()
    };
    machine.block("sda", "0:0:0:0", "BRIDGE01");
    machine.insert("7.4-usb-nvme");
    assert_eq!(machine.run(0), "Disks: 1 read");
}

#[test]
fn an_enclosure_may_get_another_kind_of_disk_between_two_runs() {
    let mut machine = Machine::with_enclosure();
    for _ in 0..2 {
        machine.insert_sata("7.4-usb-empty");
        machine.run(DAY);
        assert_eq!(
            machine.samples("smart_disk_failing"),
            [r#"{serial="WD-K7PZ"} 0"#]
        );

        machine.lines("sda");
        machine.insert("7.4-usb-nvme");
        machine.run(DAY);
        assert_eq!(
            machine.samples("smart_disk_failing"),
            [r#"{serial="USBNVME0001"} 0"#]
        );
        assert_eq!(
            machine.lines("sda"),
            [
                format!("{PLAIN} {UNLESS_ASLEEP} -d sat"),
                format!("{PLAIN} {UNLESS_ASLEEP}")
            ]
        );
    }
}

#[test]
fn other_disks_on_usb_are_asked_for_their_logs_once_they_have_answered() {
    let mut ata = hard_disk("RIGPERC0002", 0);
    let test = json!({"type": {"value": 2}, "status": {"value": 0x70}});
    ata["ata_smart_self_test_log"] = json!({"standard": {"table": [test]}});
    let scsi = sas(&json!({"scsi_self_test_0": {"code": {"value": 2}, "result": {"value": 7}}}));
    for output in [ata, scsi] {
        let mut machine = Machine::with_enclosure();
        machine.answers("sda", &output);
        machine.run(0);
        assert_eq!(
            machine.lines("sda"),
            [PLAIN, LOGS].map(|line| format!("{line} {UNLESS_ASLEEP}"))
        );
        assert_eq!(
            machine.samples("smart_disk_problem"),
            [r#"{serial="RIGPERC0002",problem="self_test"} 1"#]
        );
    }
}

#[test]
fn a_disk_without_a_bridge_is_asked_once() {
    let mut machine = Machine::new();
    machine.plug("sda", &hard_disk("WD-K7PZ", 0));
    machine.write("sys/class/nvme/nvme0/transport", "pcie\n");
    machine.answers("nvme0", &recorded("7.4-nvme"));
    machine.run(0);
    assert_eq!(machine.lines("sda"), [format!("{LOGS} {UNLESS_ASLEEP}")]);
    assert_eq!(machine.lines("nvme0"), [LOGS]);
}

#[test]
fn a_bridge_that_has_no_nvme_disk_is_tried_as_sat_and_then_stays_so() {
    for as_nvme in NO_NVME {
        let mut machine = Machine::with_enclosure();
        machine.insert_sata(as_nvme);
        assert_eq!([machine.run(0), machine.run(DAY)], ["Disks: 1 read"; 2]);
        let [plain, logs] = [PLAIN, LOGS].map(|line| format!("{line} {UNLESS_ASLEEP} -d sat"));
        let first = format!("{PLAIN} {UNLESS_ASLEEP}");
        assert_eq!(
            machine.lines("sda"),
            [&first, &plain, &logs, &plain, &logs].map(String::as_str)
        );
        assert_eq!(
            machine.samples(r#"smart_disk_errors{serial="WD-K7PZ",kind="pending"} "#),
            ["8"]
        );
    }
}

#[test]
fn the_second_try_wakes_no_disk_and_keeps_none_awake() {
    for config in ["{}", "types: {BRIDGE01: sntrealtek}"] {
        let mut machine = Machine {
            config,
            ..Machine::with_enclosure()
        };
        machine.insert("7.4-usb-nvme");
        machine.run(0);

        machine.insert_sata("7.4-usb-empty");
        machine.with("sda", |disk| disk.is_asleep = true);
        machine.run(600);
        assert_eq!(machine.with("sda", |disk| disk.woken), 0);
        assert_eq!(machine.samples("smart_disk_failing"), NONE);

        machine.with("sda", |disk| disk.is_asleep = false);
        assert_eq!(
            [machine.run(600), machine.run(600)],
            ["Disks: 1 read", "Disks: 1 idle"]
        );
    }
}

#[test]
fn a_disk_that_answers_neither_try_has_no_numbers() {
    for (as_nvme, at_first) in NO_NVME.into_iter().zip(["unsupported", "failed"]) {
        let mut machine = Machine {
            busy: Some("sda"),
            ..Machine::with_enclosure()
        };
        machine.insert(as_nvme);
        assert_eq!(machine.run(0), format!("Disks: 1 {at_first}"));
        assert_eq!(machine.samples("smart_disk_failing"), NONE);

        // One that has answered before may have died, even if nothing uses it.
        machine.busy = None;
        machine.insert("7.4-usb-nvme");
        assert_eq!(machine.run(DAY), "Disks: 1 read");
        machine.insert(as_nvme);
        assert_eq!(machine.run(600), "Disks: 1 failed");
        assert_eq!(machine.samples("smart_disk_failing"), NONE);
    }
}

#[test]
fn a_pass_without_any_data_is_no_reading() {
    let no_model = changed("7.4-usb-nvme", &json!({"model_name": ""}));
    let switched_off = json!({"smart_support": {"available": true, "enabled": false}});
    let mut silent_scsi = changed("7.3-megaraid-no-smart", &switched_off);
    silent_scsi["smart_status"] = json!({"passed": true});
    for output in [
        recorded("7.4-usb-empty"),
        recorded("7.4-usb-nvme-empty-log"),
        recorded("7.4-usb-sata-empty-table"),
        no_model.to_string(),
        silent_scsi.to_string(),
    ] {
        let why = answer(&output).reading.map_err(|why| why.to_string());
        assert_eq!(why, Err("it answers without data".to_owned()), "{output}");
    }

    let mut by_attributes = hard_disk("WD-K7PZ", 0);
    by_attributes["smartctl_0019_u"] = json!("This result is based on an Attribute check.");
    for output in [
        changed("7.4-usb-nvme", &json!({"nvme_number_of_namespaces": 0})),
        changed("7.4-nvme", &json!({"model_name": ""})),
        by_attributes,
        sas(&switched_off),
    ] {
        assert!(answer(&output.to_string()).reading.is_ok(), "{output}");
    }
}

#[test]
fn an_empty_answer_that_a_release_stored_is_neither_healthy_nor_failed_nor_gone() {
    type Change = fn(&mut Machine);
    let cases: [(Change, &str); 4] = [
        (|machine| machine.insert_sata("7.4-usb-empty"), "1 read"),
        (|machine| machine.insert("7.4-usb-empty"), "1 unsupported"),
        (|machine| machine.unplug("sda"), "none"),
        (
            |machine| {
                machine.insert_sata("7.4-usb-empty");
                machine.with("sda", |disk| disk.is_asleep = true);
            },
            "1 asleep",
        ),
    ];
    for (change, expected) in cases {
        let mut machine = Machine {
            busy: Some("sda"),
            ..Machine::with_enclosure()
        };
        // It is a member of an array that has lost another disk.
        machine.write("sys/class/block/sda/holders/md0", "");
        machine.write("sys/class/block/md0/md/degraded", "1");
        machine.upgrade("stored-0.6.0-usb-empty", &json!({"stay": "fixed"}));
        assert_eq!(machine.samples("smart_disk_failing"), NONE);
        assert_eq!(
            machine.samples("smart_disk_state"),
            [r#"{serial="BRIDGE01",state="idle"} 1"#]
        );

        change(&mut machine);
        assert_eq!(machine.run(600), format!("Disks: {expected}"));
        assert_eq!(machine.samples("smart_disks_gone "), ["0"], "{expected}");
        assert_eq!(machine.with("sda", |disk| disk.woken), 0);
    }
}

#[test]
fn a_failed_self_test_that_a_release_stored_of_nvme_on_usb_ends() {
    let mut machine = Machine::with_enclosure();
    machine.insert("7.4-usb-nvme");
    machine.upgrade("stored-0.6.0-usb-self-test", &json!({}));
    let healthy = [r#"{serial="USBNVME0001"} 0"#];
    assert_eq!(machine.samples("smart_disk_failing"), healthy);
    assert_eq!(machine.run(600), "Disks: 1 read");
    assert_eq!(machine.samples("smart_disk_failing"), healthy);
}

#[test]
fn no_runbook_or_message_tells_a_person_to_read_all_logs() {
    let rules = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../rules");
    let mut commands = Vec::new();
    for folder in ["runbooks", "essential", "house", "optional"] {
        for name in bounded::list(&rules.join(folder), 1000).unwrap() {
            let text = bounded::read_text(&rules.join(folder).join(&name), 1 << 20).unwrap();
            for rest in text.split("sudo smartctl ").skip(1) {
                let command = rest.split(['`', '\n']).next().unwrap();
                commands.push(format!("{name}: {command}"));
            }
        }
    }
    assert!(!commands.is_empty());

    let options = ["-a", "-x", "--all", "--xall", "selftest", "error"];
    commands.retain(|command| command.split(' ').any(|word| options.contains(&word)));
    assert_eq!(commands, NONE);
}

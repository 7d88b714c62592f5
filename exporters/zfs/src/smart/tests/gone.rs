//! Disks that disappear, and failed reads that only the log of errors has.

use super::*;
use crate::smart::readings::FILE;

/// A volume of four disks behind a PERC, after one run.
fn perc() -> Machine {
    let mut machine = Machine::new();
    machine.write("sys/class/scsi_host/host0/proc_name", "megaraid_sas\n");
    machine.block("sda", "0:2:0:0", "volume");
    (0..4).for_each(|number| machine.member(number, &format!("SAS0000{number}")));
    machine.run(0);
    machine
}

impl Machine {
    fn member(&self, number: u32, serial: &str) {
        let output = sas(&json!({ "serial_number": serial }));
        self.answers(&format!("megaraid,{number}"), &output);
    }

    /// Makes the first partition of a disk a member of `volume`, which is `md0` or `dm-0`.
    fn join(&self, name: &str, volume: &str) {
        self.write("sys/class/block/dm-0/dm/uuid", "LVM-n1Yc7V\n");
        self.write(&format!("sys/class/block/{name}/{name}1/partition"), "1");
        self.write(&format!("sys/class/block/{name}1/holders/{volume}"), "");
    }

    fn lose(&self, name: &str) {
        lock(&self.disks).remove(name).unwrap();
    }

    /// The serial numbers of the missed disks after the next run.
    fn missed(&mut self) -> Vec<String> {
        self.use_disk("sda");
        self.run(600);
        let samples = self.samples("smart_disk_gone_timestamp_seconds{serial=\"");
        assert_eq!(
            self.samples("smart_disks_gone "),
            [samples.len().to_string()]
        );
        let serials = samples.iter().filter_map(|line| line.split('"').next());
        serials.map(str::to_owned).collect()
    }
}

#[test]
fn a_member_of_a_volume_is_missed_until_it_is_back_replaced_or_ignored() {
    let ends: [fn(&mut Machine); 4] = [
        |machine| machine.member(2, "SAS00002"),
        |machine| machine.member(2, "SAS00009"),
        |machine| machine.member(7, "SAS00009"),
        |machine| machine.config = "ignore: [SAS00002]",
    ];
    for end in ends {
        let mut machine = perc();
        machine.lose("megaraid,2");
        assert_eq!(machine.missed(), ["SAS00002"]);
        assert!(machine.explain().contains("GONE        last seen"));
        // Neither a reboot nor a run that fails ends it.
        machine.write("proc/sys/kernel/random/boot_id", "second");
        let version = machine.version.take();
        machine.run(600);
        machine.version = version;
        assert_eq!(machine.missed(), ["SAS00002"]);
        end(&mut machine);
        assert_eq!(machine.missed(), [""; 0]);
        assert!(!machine.explain().contains("no disk of this host"));
    }
}

#[test]
fn one_new_disk_replaces_one() {
    let mut machine = perc();
    machine.lose("megaraid,1");
    machine.lose("megaraid,2");
    machine.member(2, "SAS00009");
    assert_eq!(machine.missed(), ["SAS00001"]);
}

#[test]
fn a_disk_in_no_volume_and_an_ignored_one_are_not_missed_and_replace_none() {
    let mut machine = perc();
    machine.plug("sdb", &hard_disk("SATA0001", 0));
    machine.block("sdc", "usb2/9:0:0:0", "USB00001");
    machine.answers("sdc", &hard_disk("USB00001", 0));
    machine.join("sdc", "dm-0");
    machine.lose("megaraid,2");
    assert_eq!(machine.missed(), ["SAS00002"]);
    machine.unplug("sdb");
    machine.unplug("sdc");
    machine.config = "ignore: ['megaraid,3']";
    assert_eq!(machine.missed(), ["SAS00002"]);
}

#[test]
fn a_member_of_lvm_is_missed_also_below_luks_and_one_of_md_is_left_to_the_host_role() {
    for (volume, missed) in [("dm-0", 1), ("dm-1", 1), ("md0", 0)] {
        let mut machine = perc();
        machine.write("sys/class/block/dm-1/dm/uuid", "CRYPT-LUKS2-4f1c\n");
        machine.write("sys/class/block/dm-1/holders/dm-0", "");
        machine.write("sys/class/block/md0/holders/dm-0", "");
        machine.plug("sdb", &hard_disk("SATA0001", 0));
        machine.join("sdb", volume);
        machine.missed();
        machine.unplug("sdb");
        assert_eq!(machine.missed().len(), missed, "{volume}");
    }
}

#[test]
fn without_smartctl_a_disk_says_so_and_a_stick_does_not() {
    let mut machine = Machine::new();
    machine.version = None;
    machine.plug("sda", &hard_disk("SATA0001", 0));
    machine.block("sdb", "usb2/9:0:0:0", "STICK001");
    machine.write("sys/class/block/sdb/removable", "1\n");
    machine.run(0);
    let lacking = machine.samples("smart_disk_lacks_smartctl");
    assert_eq!(lacking, [r#"{serial="SATA0001"} 1"#]);
}

#[test]
fn a_new_member_may_come_some_days_before_the_old_one_goes() {
    for (days, wanted) in [(0, vec![]), (2, vec![]), (4, vec!["SAS00002"])] {
        let mut machine = perc();
        machine.member(7, "SAS00009");
        machine.missed();
        machine.run(days * 86_400);
        machine.lose("megaraid,2");
        assert_eq!(machine.missed(), wanted, "{days}");
        machine.lose("megaraid,1");
        assert_eq!(machine.missed().len(), wanted.len() + 1, "{days}");
    }
}

#[test]
fn a_member_of_a_new_volume_is_missed() {
    let mut machine = perc();
    machine.member(6, "SAS00008");
    machine.missed();
    machine.member(7, "SAS00009");
    machine.missed();
    machine.lose("megaraid,6");
    assert_eq!(machine.missed(), ["SAS00008"]);
}

#[test]
fn a_system_disk_may_be_cloned() {
    let mut machine = Machine::new();
    machine.plug("sda", &hard_disk("SATA0001", 0));
    machine.join("sda", "dm-0");
    machine.run(0);
    machine.plug("sdb", &hard_disk("SATA0002", 0));
    machine.run(600);
    machine.unplug("sda");
    machine.join("sdb", "dm-0");
    machine.run(10 * 86_400);
    assert_eq!(machine.samples("smart_disks_gone "), ["0"]);
}

#[test]
fn an_idle_volume_is_not_missed_when_its_controller_gets_another_number() {
    let mut machine = perc();
    (0..4).for_each(|number| {
        let output = hard_disk(&format!("SATA000{number}"), 0);
        machine.answers(&format!("megaraid,{number}"), &output);
    });
    machine.missed();
    let file = machine.root.path().join(FILE);
    let stored = bounded::read_text(&file, 1 << 20).unwrap();
    let other = |text: String, number| {
        text.replace(
            &format!("megaraid,{number} 0\""),
            &format!("megaraid,{number} 5\""),
        )
    };
    let renumbered = (0..4).fold(stored.clone(), other);
    assert_ne!(renumbered, stored);
    fs::write(file, renumbered).unwrap();
    machine.run(600);
    assert_eq!(machine.samples("smart_disks_gone "), ["0"]);
    assert_eq!(machine.samples("smart_disk_info{serial=\"SATA").len(), 4);
}

#[test]
fn a_member_that_is_not_ready_is_not_asleep() {
    let mut machine = perc();
    let answer = refusal(2, "device is NOT READY (e.g. spun down, busy)");
    machine.answers("megaraid,2", &answer);
    machine.missed();
    assert_eq!(
        machine.samples("smart_disk_state{serial=\"SAS00002\","),
        ["state=\"failed\"} 1"]
    );
}

#[test]
fn new_unc_entries_are_read_errors_and_those_of_a_cable_are_not() {
    let mut machine = Machine::new();
    machine.plug("sda", &hard_disk("SATA0001", 0));
    let [unc, cable] = ["UNC", "ICRC, ABRT"];
    for (count, newest, wanted) in [
        (170, vec![unc; 5], ["170", "0"]),
        (170, vec![unc; 5], ["170", "0"]),
        (200, vec![cable; 5], ["170", "0"]),
        (202, vec![unc, cable, cable, cable, cable], ["171", "1"]),
        (432, vec![unc; 5], ["401", "231"]),
    ] {
        let entry = |(age, kind): (u64, &str)| json!({"error_number": count - age, "error_description": format!("Error: {kind} at LBA = 0x00000000 = 0")});
        let table: Vec<Value> = (0..).zip(newest).map(entry).collect();
        let mut output = hard_disk("SATA0001", 0);
        output["ata_smart_error_log"] = json!({"summary": {"count": count, "table": table}});
        machine.answers("sda", &output);
        machine.missed();
        let read = |name| machine.samples(&format!("{name}{{serial=\"SATA0001\",kind=\"read\"}} "));
        assert_eq!(
            [read("smart_disk_errors"), read("smart_disk_errors_new")].concat(),
            wanted
        );
    }
}

//! Which disks are found, and how they are asked.

use super::*;

#[test]
fn disks_behind_a_perc_are_read_once_and_its_virtual_disks_are_not() {
    let mut machine = Machine {
        busy: Some("sda"),
        ..Machine::new()
    };
    machine.write("sys/class/scsi_host/host0/proc_name", "megaraid_sas\n");
    machine.block("sda", "0:2:0:0", "VIRTUAL");
    machine.answers("megaraid,0", &sas(&json!({"serial_number": "SAS00000"})));
    machine.answers("megaraid,1", &hard_disk("SATA0001", 0));
    machine.with("megaraid,1", |disk| {
        disk.hides_mode = Some("CHECK POWER MODE not implemented, exit(5)")
    });
    // It is passed through, and asleep.
    machine.block("sdb", "0:0:2:0", "PASSED02");
    for name in ["sdb", "megaraid,2"] {
        machine.with(name, |disk| disk.is_asleep = true);
    }
    assert_eq!(machine.run(0), "Disks: 2 read, 1 asleep");
    assert_eq!(machine.with("megaraid,2", |disk| disk.asked), 0);
    let info = machine.samples("smart_disk_info").join("\n");
    let expected = r#"{serial="SATA0001",name="serial …0001",device="megaraid,1",model="QEMU HARDDISK",medium="hdd",smartctl="-d megaraid,1 /dev/bus/0"}"#;
    assert!(info.contains(expected), "{info}");
}

#[test]
fn an_unknown_usb_bridge_is_tried_as_sat_unless_it_is_a_stick() {
    let mut machine = Machine::new();
    for (number, (name, kind)) in [("sda", "sat"), ("sdb", "sntrealtek"), ("sdc", "sat")]
        .into_iter()
        .enumerate()
    {
        machine.block(name, &format!("{number}:0:0:0"), &format!("BRIDGE{number}"));
        machine.answers(name, &hard_disk(&format!("DISK{number}"), 0));
        machine.with(name, |disk| disk.needs_type = Some(kind));
    }
    machine.write("sys/class/block/sdc/removable", "1\n");
    assert_eq!(
        [machine.run(0), machine.run(600)],
        [
            "Disks: 1 read, 2 unsupported",
            "Disks: 1 idle, 2 unsupported"
        ]
    );
    assert_eq!(
        ["sdb", "sdc"].map(|name| machine.with(name, |disk| disk.asked)),
        [2, 1]
    );
    assert!(
        machine
            .explain()
            .contains("name its bridge under `smart: types:`"),
        "{}",
        machine.explain()
    );
    machine.config = "types: {BRIDGE1: sntrealtek}";
    machine.run(600);
    assert_eq!(
        machine.samples("smart_disk_failing"),
        [r#"{serial="DISK0"} 0"#, r#"{serial="DISK1"} 0"#]
    );
}

#[test]
fn two_paths_are_one_disk_and_copies_with_one_serial_number_are_two() {
    let mut machine = Machine::new();
    for name in ["sda", "sdb"] {
        machine.plug(name, &sas(&json!({"serial_number": "SAS1"})));
    }
    for (name, pending) in [("sdc", 0), ("sdd", 9)] {
        machine.block(name, &format!("{pending}:0:0:0"), "");
        machine.answers(name, &hard_disk("SAME", pending));
    }
    assert_eq!([machine.run(0), machine.run(DAY)], ["Disks: 3 read"; 2]);
    assert!(
        machine
            .samples("smart_disk_errors_new")
            .iter()
            .all(|sample| sample.ends_with(" 0"))
    );
}

#[test]
fn an_nvme_controller_is_read_without_a_block_device_but_not_over_the_network() {
    let mut machine = Machine::new();
    machine.write("sys/class/nvme/nvme0/transport", "pcie\n");
    machine.write("sys/class/nvme/nvme1/transport", "tcp\n");
    machine.answers("nvme0", &recorded("7.3-nvme-failing"));
    assert_eq!(machine.run(0), "Disks: 1 read");
    assert_eq!(
        machine.samples("smart_disk_problem"),
        [r#"{serial="RIGNVMEK7PZ",problem="health"} 1"#]
    );
}

#[test]
fn a_kernel_name_or_an_option_in_the_configuration_is_refused() {
    let error = |text| {
        config::parse::<crate::smart::config::Config>("smart", text)
            .unwrap_err()
            .to_string()
    };
    assert!(error("ignore: [/dev/sda]").contains("`/dev/sda` is not a serial number"));
    assert!(error("types: {A: -d sat}").contains("`-d sat` is not a type"));
}

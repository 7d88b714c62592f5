//! The role `smart`, with a script in place of smartctl that answers with its recorded output.

use serde_json::{Value, json};

use super::*;

/// Each file `disks/megaraid,N` is the output for one member of a volume.
const SMARTCTL: &str = r#"#!/bin/sh
cd "${0%/*}/../disks"
case "$*" in
*--scan*)
  devices=$(for disk in *; do printf '{"name":"/dev/bus/0","type":"%s","protocol":"SCSI"},' "$disk"; done)
  echo '{"json_format_version":[1,0],"smartctl":{"version":[7,4],"exit_status":0},"devices":['"${devices%,}"']}' ;;
*) for word; do case $word in megaraid,*) cat "$word" ;; esac; done ;;
esac
"#;

impl Host {
    fn member(&self, number: u32, serial: &str, has_passed: bool) -> Result<()> {
        let file = checkout().join("exporters/zfs/fixtures/smart/7.3-megaraid-no-smart.json");
        let mut output: Value = serde_json::from_str(&tree::read(&file)?)?;
        output["serial_number"] = json!(serial);
        output["smart_support"] = json!({"available": true, "enabled": true});
        output["smart_status"] = json!({"passed": has_passed});
        output["scsi_grown_defect_list"] = json!(0);
        self.write(&format!("disks/megaraid,{number}"), &output.to_string())
    }

    fn run_timer(&self) -> Result<()> {
        let path = format!("{}:/usr/bin:/bin", self.path("root/bin").display());
        let timer = self.exporter("read-smart")?.env("PATH", path);
        timer.run(DEFAULT_TIMEOUT).map(drop)
    }
}

/// A volume of four disks behind a PERC. Another disk has left it long ago.
fn perc() -> Result<Host> {
    let mut host = Host::new(&["smart"], &[])?;
    host.write("bin/smartctl", SMARTCTL)?;
    host.shell("chmod +x bin/smartctl; mkdir -p var/lib/gjallarhorn-smart sys/class/block")?;
    for number in 0..4 {
        host.member(number, &format!("K7PZ000{number}"), true)?;
    }
    host.member(0, "K7PZ0100", true)?;
    host.run_timer()?;
    host.member(0, "K7PZ0000", true)?;
    host.run_timer()?;
    host.stays(4)?;
    Ok(host)
}

#[test]
#[ignore = "needs promtool"]
fn a_dead_member_is_replaced_or_ignored() -> Result<()> {
    let cures: [fn(&Host) -> Result<()>; 2] = [
        |host| host.member(2, "K7PZ0009", true),
        |host| host.configure("smart: {ignore: [K7PZ0002]}"),
    ];
    for cure in cures {
        let mut host = perc()?;
        host.shell("rm disks/megaraid,2")?;
        host.run_timer()?;
        host.stays(22)?;
        cure(&host)?;
        host.run_timer()?;
        host.ends_with(&["0002) is gone"], REMOVED)?;
    }
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn a_failing_member_is_changed_in_either_order() -> Result<()> {
    let steps: [fn(&Host) -> Result<()>; 2] = [
        |host| host.member(7, "K7PZ0009", true),
        |host| host.shell("rm disks/megaraid,2"),
    ];
    for [first, second] in [steps, [steps[1], steps[0]]] {
        let mut host = perc()?;
        host.member(2, "K7PZ0002", false)?;
        host.run_timer()?;
        host.stays(8)?;
        // The times of the readings are whole seconds.
        host.shell("sleep 1")?;
        first(&host)?;
        host.run_timer()?;
        host.stays(10)?;
        second(&host)?;
        host.run_timer()?;
        host.ends_with(&["0002)"], REMOVED)?;
    }
    Ok(())
}

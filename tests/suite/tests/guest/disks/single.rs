//! Disks without redundancy: a USB pool whose cable was loose, and a disk that was added to a raidz
//! by mistake.

use super::procedures::Owner;
use super::*;

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_cured_usb_pool_is_asked_for_a_scrub_and_an_added_disk_for_a_mirror() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let (guest, port) = guest_with_unit()?;
    let owner = Owner::of(guest)?;
    owner.scene(
        "create usb 9; fill usb 8; create tank raidz1 0 1 2; create stripe 5 6 log mirror 7 8
         zpool add -f tank $(device 3); service_with_bays",
    )?;
    let watch = Watch::start(port)?;
    let is_seen = |alert: &str| format!("gjallarhorn:alert:lasted{{alertname='{alert}'}}");
    let has_ended = |alert: &str| {
        let state = format!("gjallarhorn:alert:state{{alertname='{alert}',alert_state='healthy'}}");
        watch.wait(&format!("last_over_time({state}[1h])"))
    };

    // The pool is idle. ZFS lists the metadata that it cannot read as damaged.
    owner.scene(
        "zpool export usb; zpool import usb; pull 9; (cat /usb/*; sync) >/dev/null 2>&1 &
         until_true suspended is_state usb SUSPENDED",
    )?;
    watch.wait(&is_seen("ZfsPoolSuspended"))?;
    owner.scene("push 9")?;
    owner.types("sudo zpool clear usb")?;

    // Its alert waits a quarter of an hour, so only its fault is looked at.
    watch.wait(&is_seen("ZfsSingleDiskVdev"))?;
    let pools = format!("count({})", is_seen("ZfsSingleDiskVdev"));
    assert_eq!(watch.wait(&pools)?, 1.0);
    let values = [("POOL", "tank"), ("OLD", &wwn(3)), ("NEW", &wwn(4))];
    owner.pastes(
        "rules/runbooks/ZfsSingleDiskVdev.md",
        "zpool attach",
        &values,
    )?;
    has_ended("ZfsSingleDiskVdev")?;

    let told = watch.told(&owner.guest, "usb", "ZfsScrubNeeded")?;
    owner.scene(&told.commands(0))?;
    has_ended("ZfsScrubNeeded")?;
    let damaged = format!("count_over_time({}[1h])", is_seen("ZfsDataErrors"));
    assert_eq!(watch.prometheus.value(&damaged)?, None);
    owner.guest.no_kernel_fault()
}

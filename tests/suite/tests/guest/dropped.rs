//! What `zpool status` does not show: a disk that left for five seconds, and what fills a pool.

use super::*;

const DISK: &str = "/dev/disk/by-id/wwn-0x5000c500a0000009";
const ERRORS: &str = "zpool status -p usb | awk '/a0000009/ { print $5 }'";

fn drop_for_five_seconds(guest: &Guest) -> Result<()> {
    guest.scenario(&["pull", "9"])?;
    guest.shell("dd if=/dev/urandom of=/usb/more bs=1M count=1 conv=fsync status=none; sleep 5")?;
    guest.scenario(&["push", "9"])?;
    guest.shell(
        "until zpool list -H -o health usb | grep -q ONLINE && zpool status usb | grep -q 'scan: resilvered'; do sleep 1; done",
    )?;
    Ok(())
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_disk_that_leaves_for_five_seconds_keeps_its_record_and_is_told() -> Result<()> {
    let odin = ExporterGuest::start(|guest| guest.scenario(&["usb"]))?;
    let (guest, world) = (&odin.guest, World::start(odin.port, "odin")?);
    // Too few for zed to take the disk out.
    guest.shell(&format!(
        "zinject -d {DISK} -e corrupt -T read -f 5 usb; until [ $({ERRORS}) -gt 0 ]; do zpool scrub -w usb; done; zinject -c all"
    ))?;
    let errors: f64 = guest.shell(ERRORS)?.trim().parse()?;
    odin.wait_for_sample("zfs_vdev_errors_total", &["a0000009", "checksum"], |now| {
        now >= errors
    })?;

    // No report sees this drop.
    guest.shell("kill -STOP $(pgrep -o -x gjallarhorn-exp)")?;
    drop_for_five_seconds(guest)?;
    ensure!(
        guest.shell(ERRORS)?.trim() == "0",
        "ZFS has kept the errors"
    );
    guest.shell("kill -CONT $(pgrep -o -x gjallarhorn-exp)")?;
    odin.wait_for_sample("zfs_disk_drops", &["a0000009"], |drops| drops > 0.0)?;
    let kept = odin
        .page()?
        .need("zfs_disk_earlier_errors", &["a0000009"])?;
    ensure!(kept >= errors, "{kept} of {errors} errors are left");
    let is_told = |message: &Message| {
        message.rang() && message.everything().contains("was gone for a moment")
    };
    let message = world
        .discord
        .wait_for_message("the drop", RULE_TIMEOUT, is_told)?;
    ensure!(
        message.everything().contains("zpool scrub usb"),
        "{}",
        message.everything()
    );

    drop_for_five_seconds(guest)?;
    odin.wait_for_sample("zfs_disk_drops", &["a0000009"], |drops| drops > 1.0)?;
    guest.scenario(&["scrub", "usb"])?;
    let is_over = |now: &Message| now.id == message.id && now.content().starts_with('✅');
    world
        .discord
        .wait_for_message("the end", RULE_TIMEOUT, is_over)?;
    no_forbidden_calls(&odin)
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_pool_that_is_full_of_reservations_is_not_told_to_delete() -> Result<()> {
    let odin = ExporterGuest::start(|guest| guest.scenario(&["full"]))?;
    let world = World::start(odin.port, "odin")?;
    let is_full = |message: &Message| message.content().contains("% full");
    let message = world
        .discord
        .wait_for_message("the full pool", 2 * RULE_TIMEOUT, is_full)?;
    let text = message.everything();
    ensure!(
        text.contains("Most is in reservations of small/reserved") && !text.contains("destroy"),
        "{text}"
    );
    Ok(())
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_full_pool_with_snapshots_has_space_after_the_commands_of_its_message() -> Result<()> {
    let odin = ExporterGuest::start(|guest| {
        guest.shell(
            "truncate -s 256M /var/tmp/small; zpool create -f -O compression=off small /var/tmp/small; zfs create small/data
             dd if=/dev/urandom of=/small/data/old bs=1M count=70 status=none; zfs snapshot small/data@monday
             dd if=/dev/urandom of=/small/data/new bs=1M count=16 status=none; zfs snapshot small/data@tuesday
             zfs create -o canmount=off small/reserved; zpool sync small
             zfs set reservation=$(($(zfs get -Hpo value available small) - 50000)) small/reserved",
        )?;
        Ok(())
    })?;
    let (guest, world) = (&odin.guest, World::start(odin.port, "odin")?);
    let is_full = |message: &Message| message.content().contains("% full");
    let message = world
        .discord
        .wait_for_message("the full pool", 2 * RULE_TIMEOUT, is_full)?;
    let text = message.everything();
    ensure!(text.contains("Most is in small/data"), "{text}");
    let available = || -> Result<u64> {
        let bytes = guest.shell(
            "zpool wait -t free small; zpool sync small; zfs get -Hpo value available small",
        )?;
        Ok(bytes.trim().parse()?)
    };
    guest.shell("rm /small/data/old")?;
    ensure!(available()? < 4_000_000, "no snapshot has the file");
    let commands: Vec<&str> = text
        .split('`')
        .filter(|part| part.starts_with("zfs "))
        .collect();
    let [list, destroy] = commands[..] else {
        anyhow::bail!("{text}");
    };
    ensure!(guest.shell(list)?.contains("small/data@tuesday"));
    let destroy = destroy.replace("NAME", "tuesday");
    ensure!(guest.shell(&destroy)?.contains("would reclaim"));
    guest.shell(&destroy.replace("-nv", "-v"))?;
    ensure!(available()? > 60_000_000);
    let is_over = |now: &Message| now.id == message.id && now.content().starts_with('✅');
    world
        .discord
        .wait_for_message("the end", 2 * RULE_TIMEOUT, is_over)?;
    Ok(())
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_drop_is_told_although_a_spare_has_come() -> Result<()> {
    let odin = ExporterGuest::start(|guest| guest.scenario(&["tank"]))?;
    let (guest, world) = (&odin.guest, World::start(odin.port, "odin")?);
    odin.wait_for_sample("zfs_disk_drops", &["a0000003"], |drops| drops == 0.0)?;
    // No report sees the disk while it is away, and the resilver lasts as on a large pool.
    guest.shell("kill -STOP $(pgrep -o -x gjallarhorn-exp)")?;
    guest.scenario(&["hold"])?;
    guest.scenario(&["pull", "3"])?;
    guest.scenario(&["fill", "tank", "1"])?;
    guest.shell("until zpool status tank | grep -q INUSE; do sleep 1; done")?;
    guest.scenario(&["push", "3"])?;
    guest.shell("until zpool status tank | grep a0000003 | grep -q ONLINE; do sleep 1; done")?;
    guest.shell("kill -CONT $(pgrep -o -x gjallarhorn-exp)")?;
    odin.wait_for_sample("zfs_pool_spares", &["inuse"], |spares| spares > 0.0)?;
    // OpenZFS 2.3 has begun the resilver again, so only its writes show that the disk was away.
    guest.scenario(&["settled", "tank"])?;
    let is_told = |message: &Message| message.everything().contains("was gone for a moment");
    world
        .discord
        .wait_for_message("the drop", 2 * RULE_TIMEOUT, is_told)?;
    ensure!(odin.page()?.need("zfs_disk_drops", &["a0000003"])? == 1.0);
    Ok(())
}

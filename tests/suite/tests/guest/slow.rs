//! A long copy to a slow disk, at 1/64 of the size that a server with 64 GB buffers.

use super::*;

/// One write of 128 KiB finishes each second.
const SLOW_COPY: &str = "cd /sys/module/zfs/parameters
    echo $((64 << 20)) >zfs_dirty_data_max; echo $((128 << 10)) >zfs_vdev_aggregation_limit
    zinject -d $(zpool list -vHP usb | awk 'NR == 2 { print $1 }') -D 1000:1 usb
    (dd if=/dev/urandom of=/usb/copy bs=1M count=160 status=none &) >/dev/null 2>&1";

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_long_copy_to_a_slow_pool_does_not_ring() -> Result<()> {
    let odin = ExporterGuest::start(|guest| guest.scenario(&["create", "usb", "9"]))?;
    let world = World::start(odin.port, "odin")?;
    odin.wait_for_sample("zfs_pool_size_bytes", &["usb"], |_| true)?;
    odin.guest.shell(SLOW_COPY)?;
    let mut longest = 0.0_f64;
    never("a ring", Duration::from_secs(420), || {
        let page = odin.page().ok();
        let syncing = page.and_then(|page| page.value("zfs_pool_txg_syncing_seconds", &["usb"]));
        longest = longest.max(syncing.unwrap_or_default());
        let rang = world.discord.messages().into_iter().find(Message::rang);
        rang.map(|message| message.everything())
    })?;
    // The threshold of ZfsPoolStalled, and its waiting time.
    ensure!(longest > 125.0, "the longest write took only {longest} s");
    Ok(())
}

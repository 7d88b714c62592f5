//! The role `zfs`, on recordings of OpenZFS.

use super::*;

/// The exporter finds its roles itself, as the service does.
fn healthy() -> Result<Host> {
    let mut host = Host::new(&[], &["common/zfs/fixtures/2.3.9/healthy"])?;
    host.stays(4)?;
    Ok(host)
}

fn after_a_boot_without(files: &str) -> Result<Host> {
    let mut host = healthy()?;
    host.shell(&format!("rm -r {files}"))?;
    host.boot("second")?;
    host.stays(24)?;
    Ok(host)
}

#[test]
#[ignore = "needs promtool"]
fn a_missing_pool_is_forgotten() -> Result<()> {
    let host = after_a_boot_without("proc/spl/kstat/zfs/tank dev/zfs/tank.pool_stats")?;
    host.configure("zfs: {forget: [tank]}")?;
    host.ends_with(&["pool tank"], REMOVED)
}

#[test]
#[ignore = "needs promtool"]
fn zfs_is_removed_from_the_host() -> Result<()> {
    let host = after_a_boot_without("proc/spl dev/zfs sys/module/zfs")?;
    host.shell("sed -i /zfs/d ../state/roles.yaml")?;
    host.ends_with(&["ZFS"], REMOVED)
}

#[test]
#[ignore = "needs promtool"]
fn a_degraded_pool_is_exported() -> Result<()> {
    let mut host = healthy()?;
    host.copy("common/zfs/fixtures/2.3.9/disk-gone")?;
    host.stays(10)?;
    host.shell("rm -r proc/spl/kstat/zfs/tank dev/zfs/tank.pool_stats")?;
    // The exporter waits a minute, in case the pool is imported again.
    host.stays(1)?;
    (0..2).try_for_each(|_| host.shell("sleep 31"))?;
    host.ends_with(&["pool tank"], REMOVED)
}

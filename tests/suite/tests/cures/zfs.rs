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

const FULL: &str = "common/zfs/fixtures/2.3.9/full";
const FULL_POOL: &str = "proc/spl/kstat/zfs/small dev/zfs/small.*";

impl Host {
    /// Exports the full pool, and lets the minute pass in which the exporter waits for its return.
    fn export(&self) -> Result<()> {
        self.shell(&format!("rm -r {FULL_POOL}"))?;
        self.page()?;
        self.shell(
            "sed -i \"s/absent_since: .*/absent_since: $(($(date +%s) - 61))/\" ../state/zfs.yaml",
        )
    }

    /// The messages of each step.
    fn steps(&self) -> Result<(Vec<Vec<Message>>, String)> {
        let steps = self.recording.messages()?;
        let shown = Vec::from_iter(steps.iter().map(|step| show(step))).join("--\n");
        Ok((steps, shown))
    }
}

fn rings(messages: &[Message], words: &str) -> usize {
    let ringing = messages.iter().filter(|one| one.rings);
    ringing.filter(|one| one.line.contains(words)).count()
}

#[test]
#[ignore = "needs promtool"]
fn a_full_pool_ends_in_the_drawer_and_rings_when_it_is_back() -> Result<()> {
    let mut host = Host::new(&[], &[FULL])?;
    // From its second export on, a pool comes and goes.
    host.page()?;
    host.export()?;
    host.page()?;
    host.copy(FULL)?;
    host.stays(18)?;
    host.recording.begin_step();
    host.export()?;
    host.stays(14)?;
    host.recording.begin_step();
    host.copy(FULL)?;
    host.stays(10)?;
    let (steps, shown) = host.steps()?;
    let rang = Vec::from_iter(steps.iter().map(|step| rings(step, "100 % full")));
    ensure!(rang == [1, 0, 1], "{shown}");
    let end = steps[1].last().context("no message in the drawer")?;
    ensure!(end.line.starts_with(REMOVED), "{shown}");
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn a_full_pool_that_is_missing_after_a_boot_keeps_its_alert() -> Result<()> {
    let mut host = Host::new(&[], &[FULL])?;
    host.stays(8)?;
    host.shell(&format!("rm -r {FULL_POOL}"))?;
    host.boot("second")?;
    host.stays(14)?;
    let (steps, shown) = host.steps()?;
    ensure!(rings(&steps[0], "100 % full") == 1, "{shown}");
    ensure!(rings(&steps[0], "Import it") == 1, "{shown}");
    ensure!(!shown.contains([HEALTHY, REMOVED]), "{shown}");
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn short_visits_of_a_full_pool_add_up_to_a_ring() -> Result<()> {
    let mut host = Host::new(&[], &[])?;
    host.configure("zfs: {removable: [small]}")?;
    // Each is shorter than the five minutes that the alert waits.
    for _ in 0..2 {
        host.copy(FULL)?;
        host.stays(4)?;
        host.export()?;
        host.stays(9)?;
    }
    let (steps, shown) = host.steps()?;
    ensure!(rings(&steps[0], "100 % full") == 1, "{shown}");
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn a_removable_pool_that_was_suspended_is_gone_after_the_reboot() -> Result<()> {
    let mut host = Host::new(&[], &["common/zfs/fixtures/2.3.9/suspended"])?;
    host.configure("zfs: {removable: [usb]}")?;
    host.shell("rm dev/zfs/usb.*")?;
    host.stays(3)?;
    host.shell("rm -r proc/spl/kstat/zfs/usb")?;
    host.boot("second")?;
    host.ends_with(&["pool usb SUSPENDED"], REMOVED)
}

#[test]
#[ignore = "needs promtool"]
fn the_data_errors_of_a_suspended_pool_ring_only_if_they_stay() -> Result<()> {
    let mut host = Host::new(&[], &["common/zfs/fixtures/2.3.9/suspended"])?;
    host.stays(3)?;
    host.shell("echo ONLINE >proc/spl/kstat/zfs/usb/state")?;
    host.shell("sed -i s/suspended/_________/g dev/zfs/usb.pool_stats")?;
    // ZFS forgets those of writes that it has repeated, at the end of its resilver.
    host.stays(4)?;
    host.recording.begin_step();
    host.stays(6)?;
    let (steps, shown) = host.steps()?;
    let rang = Vec::from_iter(steps.iter().map(|step| rings(step, "lists errors")));
    ensure!(rang == [0, 1], "{shown}");
    // Only a scrub can show that files are damaged.
    ensure!(!shown.contains("damaged files"), "{shown}");
    Ok(())
}

//! States that a pool has only while ZFS waits for its disks.

use super::*;

const SCRUBS: usize = 20;
/// With the scrub, a command for each caller of `vdev_reopen` in OpenZFS that needs no fault, and
/// those that load or unload a pool.
const OTHERS: [&str; 9] = [
    "slowly zpool reopen slow",
    "slowly zpool resilver slow",
    "slowly zpool clear slow",
    "slowly zpool online -e slow slow9",
    "zpool add slow log $(partition 0); slowly zpool remove slow $(member 0)",
    "truncate -s 1G /tmp/third; zpool attach -w slow slow9 /tmp/third; slowly zpool detach slow /tmp/third",
    "zpool attach -wf slow slow9 /tmp/third; slowly zpool split slow half",
    "cp /etc/zfs/zpool.cache /tmp/cache; slowly zpool export slow",
    "slowly zpool import -c /tmp/cache slow",
];

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn slow_disks_fire_nothing_and_a_pool_that_stays_unopened_does() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let port = free_port()?;
    let guest = Guest::start(&[(port, GUEST_PORT)])?;
    guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
    steps(&guest, "zed_stop; slow")?;
    let address = format!("0.0.0.0:{GUEST_PORT}");
    guest.spawn(&[
        EXPORTER,
        "serve",
        "--role",
        "zfs",
        "--state-dir",
        "/var/lib/exporter",
        "--web.listen-address",
        &address,
    ])?;
    let watch = Watch::start(port)?;
    watch.wait("zfs_pool_healthy")?;
    for line in std::iter::repeat_n("slowly zpool scrub -w slow", SCRUBS).chain(OTHERS) {
        steps(&guest, line)?;
        ensure!(
            watch
                .prometheus
                .value("count(count_over_time(ALERTS{severity!='info'}[1h]))")?
                .is_none(),
            "an alert after {line}"
        );
    }
    let offline = watch.wait("sum_over_time(zfs_pool_state{pool='slow',state='offline'}[1h])")?;
    println!("{offline} scrapes saw the pool OFFLINE.");
    ensure!(offline >= 20.0, "the test proves nothing");
    let mixed = "count_over_time((zfs_pool_state{state='offline'} == 1 and on (pool) zfs_pool_healthy)[1h:1s])";
    ensure!(
        watch.prometheus.value(mixed)?.is_none(),
        "a page had the report of another state"
    );

    steps(&guest, "stay_unopened")?;
    watch.wait("ALERTS{alertname='ZfsPoolUnavailable',alertstate='firing'}")?;
    guest.scenario(&["unhang"])?;
    watch.wait("absent(ALERTS{alertname='ZfsPoolUnavailable'})")?;
    guest.no_kernel_fault()
}

//! `record` with a real OpenZFS, beside the running service.

use super::*;

/// Prints the lines that the page of the machine or that of its recording has alone, and then the
/// recording's page. The service holds the lock of its state folder, and a degraded pool has the
/// most to say. A recording has nothing of what is read with the datasets. Reading them counts as
/// hits of the ARC.
const COMPARE: &str = "
set -e; cd /tmp
gjallarhorn-exporter record report.tar.gz >/dev/null
page() { gjallarhorn-exporter once --role zfs --state-dir $(mktemp -d) \"$@\" | grep '^zfs_' | grep -v -e _arc_ -e first_seen -e txg_syncing -e dataset -e readonly; }
page >live; page --root report.tar.gz >replayed
diff live replayed
! gzip -dc report.tar.gz | grep -a -o SECRET || exit 1
cat replayed";

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_recording_of_a_degraded_pool_gives_its_metrics() -> Result<()> {
    let odin = ExporterGuest::start(|guest| {
        guest.scenario(&["tank"])?;
        guest.shell("zfs set com.example:token=SECRET tank")?;
        guest.scenario(&["offline", "tank", "0"])?;
        guest.shell("zpool sync; zpool sync; zpool sync").map(drop)
    })?;
    // The pool may still be writing.
    let compare = || {
        odin.guest.shell(&format!(
            "rm -f /tmp/report.tar.gz; export PATH=/usr/local/bin:$PATH{COMPARE}"
        ))
    };
    let page = compare().or_else(|_| compare()).or_else(|_| compare())?;
    for line in [
        "zfs_pool_state{pool=\"tank\",state=\"degraded\"} 1",
        "zfs_pool_available_bytes{",
        "zfs_vdev_",
    ] {
        ensure!(page.contains(line), "no {line} in:\n{page}");
    }
    odin.guest.no_kernel_fault()
}

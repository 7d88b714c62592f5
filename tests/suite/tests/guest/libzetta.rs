//! libzetta makes datasets and snapshots and compares its view with ours. Also what COMPARE.md says
//! about its own limits.

use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;

use super::*;

const CHECK: &str = "/usr/local/bin/libzetta-check";

#[test]
#[ignore = "needs root, a virtual machine with OpenZFS, and libzetta"]
fn libzetta_reads_the_same_datasets_and_snapshots_but_loses_pools() -> Result<()> {
    let built = Program::new("libzetta", checkout().join("tests/rig/libzetta/build.sh"))
        .run(10 * TIMEOUT)?;
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let guest = Guest::start(&[])?;
    guest.put(
        built
            .lines()
            .last()
            .context("the path of the program")?
            .as_ref(),
        CHECK,
    )?;
    guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
    guest.scenario(&["create", "zetta", "0"])?;
    let slowly = |line: &str| guest.wait(&guest.spawn(&["sh", "-c", line])?, 5 * TIMEOUT);
    slowly(&format!("{CHECK} make zetta"))?;
    let compared = slowly(&format!("{CHECK} compare zetta {EXPORTER}"))?;
    println!("{compared}");
    // Eight datasets, of which four have snapshots.
    assert_eq!(
        compared,
        "datasets: 70 values are equal\nsnapshots: 8 values are equal\n"
    );

    // Its list ends in the first name with a space, without an error.
    guest.shell("zfs create -u 'zetta/old mail'")?;
    assert_eq!(guest.run(&[CHECK, "list", "zetta"])?, "zetta\nzetta/old\n");

    // A suspended pool is lost, and so is every pool after it.
    guest.scenario(&["usb"])?;
    assert_eq!(guest.run(&[CHECK, "pools"])?, "usb\nzetta\n");
    guest.scenario(&["suspend"])?;
    assert_eq!(guest.run(&[CHECK, "pools"])?, "");
    let page = Page {
        text: slowly(&format!(
            "{EXPORTER} once --role zfs --state-dir /run/exporter"
        ))?,
    };
    assert_eq!(
        page.need("zfs_pool_state", &["\"usb\"", "\"suspended\""])?,
        1.0
    );
    assert_eq!(
        page.need("zfs_pool_datasets", &["\"zetta\"", "\"shown\""])?,
        9.0
    );
    guest.no_kernel_fault()
}

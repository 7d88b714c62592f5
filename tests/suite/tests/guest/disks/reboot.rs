//! What ZFS forgets or gets wrong at a reboot: faults, errors, letters and spares.

use super::*;

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_reboot_heals_no_disk_and_a_new_letter_breaks_none() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let (guest, port) = guest_with_unit()?;
    put_sgdisk(&guest)?;
    steps(&guest, "sick_pool; service_with_bays; pools_by_letter")?;
    let watch = Watch::start(port)?;
    watch.told(&guest, "sick", "ZfsPoolDegraded")?;
    watch.told(&guest, "sick", "ZfsDeviceErrors")?;
    guest.reboot()?;
    let status = steps(
        &guest,
        "import_with_new_letters; pull 3; zpool wait -t resilver sick; zpool status -x sick",
    )?;
    ensure!(
        status.contains("is healthy"),
        "ZFS has forgotten nothing: {status}"
    );
    all_of([
        (
            "serial",
            has(
                &watch.page(&guest, "sick")?,
                "zfs_disk_info",
                &["ZA101K1Q0000C832WB6A", "serial …1K1Q"],
            ),
        ),
        (
            "spare",
            has(
                &watch.page(&guest, "sick")?,
                "zfs_pool_spares",
                &["sick", "\"unavail\""],
            ),
        ),
        ("new letter", is_found_again(&guest, &watch, "moved")),
        (
            "new letter of a boot disk",
            is_found_again(&guest, &watch, "rpool"),
        ),
        ("record", alerts_stay_until_a_scrub(&guest, &watch)),
    ])?;
    guest.no_kernel_fault()
}

fn has(page: &Page, family: &str, labels: &[&str]) -> Result<()> {
    ensure!(
        page.value(family, labels) == Some(1.0),
        "{family} {labels:?} is not 1"
    );
    Ok(())
}

fn is_found_again(guest: &Guest, watch: &Watch, pool: &str) -> Result<()> {
    let told = watch.told(guest, pool, EXHAUSTED)?;
    ensure!(told.summary.ends_with("has a new name"), "{told:?}");
    // OpenZFS 2.1 has no properties of vdevs, and the runbook has another way for it.
    let is_old = steps(guest, "zfs version")?.starts_with("zfs-2.1.");
    let line = if is_old {
        format!("zpool export {pool}; zpool import -d /dev/disk/by-id {pool}")
    } else {
        told.commands(0)
    };
    let status = steps(guest, &format!("{line}; replaced {pool}"))?;
    ensure!(status.contains("state: ONLINE"), "{status}");
    Ok(())
}

fn alerts_stay_until_a_scrub(guest: &Guest, watch: &Watch) -> Result<()> {
    let ended = "count(count_over_time(gjallarhorn:alert:state{pool='sick',alert_state='healthy',\
                 alertname=~'ZfsPoolDegraded|ZfsDeviceErrors'}[1h]))";
    ensure!(
        watch.prometheus.value(ended)?.is_none(),
        "the reboot ended an alert"
    );
    let told = watch.told(guest, "sick", "ZfsPoolDegraded")?;
    ensure!(
        told.summary
            .contains("uses a failed disk (bay 1, serial …1K1Q)"),
        "{told:?}"
    );
    let told = watch.told(guest, "sick", "ZfsDeviceErrors")?;
    ensure!(
        told.summary.contains("…SK01") && told.action.contains("zpool scrub sick"),
        "{told:?}"
    );
    steps(guest, "zpool scrub -w sick")?;
    watch.wait(&format!("{ended} == 2")).map(drop)
}

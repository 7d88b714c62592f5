//! Mirrors with the partitions of Ubuntu and Proxmox lose a disk, and somebody runs the commands of
//! the alert as they are written.

use super::*;

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn the_advice_for_a_boot_disk_restores_every_pool() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let (guest, port) = guest_with_unit()?;
    put_sgdisk(&guest)?;
    // The exporter never sees the disks 1 and 4 in a pool.
    steps(
        &guest,
        "systemctl mask --now zfs-zed; ubuntu 0 1; proxmox 3 4; zpool export -a",
    )?;
    steps(&guest, "ubuntu 6 7; proxmox 9 10; service_with_bays")?;
    let watch = Watch::start(port)?;
    watch.sample("zfs_disk_info", &["rpool9", "RIGDISK10"])?;
    guest.reboot()?;
    steps(&guest, "quick; pull 1; pull 4; pull 10; import_root_pools")?;
    all_of([
        (
            "Ubuntu, lost before",
            follow(&guest, &watch, &["bpool0", "rpool0"], 2),
        ),
        (
            "Proxmox, lost before",
            follow(&guest, &watch, &["rpool3"], 5),
        ),
        (
            "Proxmox, lost after",
            follow(&guest, &watch, &["rpool9"], 11),
        ),
        ("one message", rings_once(&guest, &watch)),
        (
            "Ubuntu, lost after",
            follow(&guest, &watch, &["bpool6", "rpool6"], 8),
        ),
    ])?;
    guest.no_kernel_fault()
}

/// Follows the alert of the first pool with the empty disk `new`.
fn follow(guest: &Guest, watch: &Watch, pools: &[&str], new: usize) -> Result<()> {
    let told = watch.told(guest, pools[0], EXHAUSTED)?;
    steps(guest, &told.commands(new))?;
    for pool in pools {
        let status = steps(guest, &format!("replaced {pool}"))?;
        ensure!(
            status.contains("state: ONLINE") && status.contains(&format!("{}-part", wwn(new))),
            "{status}"
        );
        watch.wait(&format!(
            "zfs_pool_redundancy_remaining{{pool='{pool}'}} == 1"
        ))?;
    }
    let table = steps(guest, &format!("sgdisk -p $(device {new})"))?;
    ensure!(
        table.contains("EF00") && told.action.contains("restore the boot loader"),
        "{told:?}\n{table}"
    );
    Ok(())
}

/// The idle boot pool notices the failure only after the message about the other one.
fn rings_once(guest: &Guest, watch: &Watch) -> Result<()> {
    let world = World::start(watch.port, "odin")?;
    let is_about_it =
        |message: &Message| message.rang() && message.first_content().contains("pool6");
    steps(guest, "zinject -d $(by_partuuid 7 3) -A fault rpool6")?;
    let message = world.phone("the lost disk", is_about_it)?;
    println!("{}", message.everything());
    steps(guest, "lose bpool6 7")?;
    watch.told(guest, "bpool6", "ZfsPoolDegraded")?;
    never("a second ring", FLAPPING, || {
        world
            .discord
            .messages()
            .into_iter()
            .filter(is_about_it)
            .nth(1)
    })
}

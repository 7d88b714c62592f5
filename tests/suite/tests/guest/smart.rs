//! A real smartctl, started by the shipped units, reads an NVMe disk of QEMU that is failing. The
//! phone says so, once.

use gjallarhorn_rig::peer::Package;
use gjallarhorn_rig::place::checkout;

use super::*;

const UNITS: [&str; 3] = [
    "gjallarhorn-exporter.service",
    "gjallarhorn-smart.service",
    "gjallarhorn-smart.timer",
];
pub(super) const ROLES: &str = "--role zfs --role smart";
const FAILING: &str = "/dev/disk/by-id/nvme-QEMU_NVMe_Ctrl_RIGNVMEK7PZ";
const GOOD: &str = "/dev/disk/by-id/nvme-QEMU_NVMe_Ctrl_RIGNVMEGOOD";
/// ZfsDeviceErrors waits two minutes.
const ERRORS_TIMEOUT: Duration = Duration::from_secs(900);

/// Installs the exporter, its units and Debian's smartctl.
pub(super) fn install(guest: &Guest) -> Result<()> {
    guest.put(
        &Package::unpack("smartmontools")?.file("sbin/smartctl"),
        "/usr/sbin/smartctl",
    )?;
    guest.put(
        &program("gjallarhorn-exporter")?,
        "/usr/bin/gjallarhorn-exporter",
    )?;
    for unit in UNITS {
        guest.put(
            &checkout().join("deploy/systemd").join(unit),
            &format!("/etc/systemd/system/{unit}"),
        )?;
    }
    let script = format!(
        "sed -i '/^ExecStart=/s/$/ {ROLES}/' /etc/systemd/system/gjallarhorn-exporter.service
         mkdir /etc/gjallarhorn && echo 'zfs: {{interval: 10s, bays: {{RIGNVMEK7PZ: \"3\"}}}}' >/etc/gjallarhorn/exporter.yaml"
    );
    guest.shell(&script).map(drop)
}

/// Checks what the timer has made of each disk of the guest.
fn every_disk_is_found(port: u16) -> Result<()> {
    let page = until("the exporter", TIMEOUT, || Page::scrape(port).ok())?;
    let states = [
        ("RIGNVMEK7PZ", "\"read\""),
        ("RIGNVMEGOOD", "\"read\""),
        ("RIGPERC0002", "unsupported"),
        ("RIGDISK00", "unsupported"),
    ];
    for (serial, state) in states {
        page.need("smart_disk_state", &[serial, state])
            .with_context(|| page.text.clone())?;
    }
    page.need(
        "smart_disk_info",
        &["RIGPERC0002", "-d megaraid,0 /dev/bus/"],
    )?;
    assert_eq!(
        page.need("smart_disk_errors", &["RIGSATA0001", "reallocated"])?,
        0.0,
        "a disk in no pool"
    );
    assert_eq!(page.need("smart_disk_failing", &["RIGNVMEGOOD"])?, 0.0);
    assert_eq!(
        page.text.matches("\nsmart_disk_info{").count(),
        5,
        "{}",
        page.text
    );
    Ok(())
}

#[test]
#[ignore = "needs root, a virtual machine with OpenZFS, and Debian's smartmontools"]
fn a_failing_nvme_disk_is_one_message_with_what_smart_and_zfs_say() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let port = free_port()?;
    let guest = Guest::start_with_smart_disks(&[(port, 19134)])?;
    install(&guest)?;
    // zed would take the disk out after its errors.
    guest.shell(&format!(
        "udevadm settle; systemctl stop zfs-zed; zpool create fast mirror {GOOD} {FAILING} && head -c 300k /dev/urandom >/fast/file"
    ))?;
    let said = guest.shell(&format!(
        "gjallarhorn-exporter setup --yes --smart {ROLES} 2>&1"
    ))?;
    ensure!(said.contains("smart: may read everything"), "{said}");
    every_disk_is_found(port)?;
    println!(
        "{said}\n{}",
        guest.shell("gjallarhorn-exporter explain smart")?
    );

    let world = World::start(port, "odin")?;
    let message = world.phone("the failing disk", |message| {
        message.content().contains("failing")
    })?;
    assert_eq!(
        message.content(),
        "🟠 odin: disk (bay 3, serial …K7PZ) in pool fast reports that it is failing. Replace it"
    );
    assert!(
        message.rang() && message.everything().contains("zpool replace fast "),
        "{}",
        message.everything()
    );

    guest.shell(&format!(
        "zpool sync fast && zinject -d {FAILING} -e corrupt -T read -f 100 fast && zpool scrub -w fast && zinject -c all"
    ))?;
    let has_both = |now: &Message| now.id == message.id && now.everything().contains("Also: ");
    let both = world.discord.wait_for_message(
        "the errors of ZFS in the same message",
        ERRORS_TIMEOUT,
        has_both,
    )?;
    println!("{}", both.everything());
    let messages = world.discord.messages();
    let about_pool = messages
        .iter()
        .filter(|message| message.rang() && message.everything().contains("pool fast"));
    assert_eq!(about_pool.count(), 1, "{messages:#?}");

    let timer = guest.shell(
        "systemctl show -P LastTriggerUSec gjallarhorn-smart.timer; systemctl show -P Result gjallarhorn-smart",
    )?;
    ensure!(
        timer.ends_with("UTC\nsuccess\n"),
        "the timer has not started the service: {timer}"
    );
    guest.shell(&format!("gjallarhorn-exporter setup --yes --undo {ROLES}"))?;
    guest.shell("systemctl is-active gjallarhorn-smart.timer")?;
    guest.no_kernel_fault()
}

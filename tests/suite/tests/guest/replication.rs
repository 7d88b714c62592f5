//! sanoid and syncoid: a nightly copy of hourly snapshots on a USB disk, a new child, and an
//! original that is renamed.

use super::usb_disk::syncoid;
use super::*;

/// `received` is the copy as a machine sees it that does not have the original.
const TARGETS: &str = "backup:
  targets:
    tank: {zfs: {dataset: tank/data, recursive: true}}
    received: {zfs: {dataset: usb/data, recursive: true}}
    usb: {zfs: {dataset: usb/data, replica-of: tank/data, recursive: true}, every: 24h}
";
const HOUR: f64 = 3600.0;
const PHOTOS: [&str; 2] = ["target=\"usb\"", "item=\"photos\""];
const LAST_SUCCESS: &str = "backup_last_success_timestamp_seconds";
const DEADLINE: &str = "backup_deadline_timestamp_seconds";

/// Runs a verb of the exporter that ends by itself, beside the one that serves.
fn verb(guest: &Guest, verb: &str) -> Result<String> {
    guest.shell(&format!(
        "{EXPORTER} {verb} --config {CONFIG} --state-dir /var/lib/other"
    ))
}

fn once(guest: &Guest) -> Result<Page> {
    Ok(Page {
        text: verb(guest, "once --role backup")?,
    })
}

fn wait_for_state(odin: &ExporterGuest, state: &str) -> Result<()> {
    let labels = [
        "source=\"zfs\"",
        "item=\"usb\"",
        &format!("state=\"{state}\""),
    ];
    odin.wait_for_sample("gjallarhorn_source_state", &labels, |value| value == 1.0)
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_nightly_copy_on_a_usb_disk_is_in_time_until_its_original_is_renamed() -> Result<()> {
    let odin = ExporterGuest::start_role("backup", |guest| {
        guest.shell(&format!(
            "/rig/backups pools && /rig/backups at 0 1 2 && {} && /rig/backups at 7",
            syncoid()?
        ))?;
        let found = guest.shell(&format!("{EXPORTER} discover backup --config {CONFIG}"))?;
        ensure!(
            found.contains("replica-of: tank/data\n      every: 24h"),
            "{found}"
        );
        guest
            .shell(&format!("cat >{CONFIG} <<'END'\n{TARGETS}END"))
            .map(drop)
    })?;
    let midnight: f64 = odin.guest.shell("cat /run/midnight")?.trim().parse()?;
    let page = once(&odin.guest)?;
    let due = |target: &str| {
        let deadline = page.need(
            DEADLINE,
            &[&format!("target=\"{target}\""), "item=\"photos hourly\""],
        );
        deadline.map(|time| ((time - midnight) / HOUR).floor())
    };
    assert_eq!(
        [due("tank")?, due("received")?],
        [8.0, 35.0],
        "{}",
        page.text
    );

    the_disk_comes_and_goes(&odin, midnight)?;
    children_come_and_go(&odin.guest)?;
    the_original_is_renamed(&odin.guest)?;
    odin.guest.no_kernel_fault()
}

/// The exporter reads every ten minutes unless it hurries, and no wait here is that long.
fn the_disk_comes_and_goes(odin: &ExporterGuest, midnight: f64) -> Result<()> {
    const EXPORT: &str = "zpool export usb || zpool export usb";
    const IMPORT: &str = "zpool import -d /dev/disk/by-id -N usb";
    wait_for_state(odin, "ok")?;
    odin.guest.shell(EXPORT)?;
    wait_for_state(odin, "absent")?;
    odin.guest
        .shell(&format!("/rig/backups at 26 && {IMPORT} && {}", syncoid()?))?;
    odin.wait_for_sample(LAST_SUCCESS, &PHOTOS, |time| {
        time > midnight + 26.0 * HOUR + 60.0
    })?;
    odin.guest.shell(EXPORT)?;
    wait_for_state(odin, "absent")?;
    let deadline = odin.page()?.need(DEADLINE, &PHOTOS)?;
    assert_eq!(((deadline - midnight) / HOUR).floor(), 26.0 + 32.0);

    odin.guest.shell(TERMINATE)?;
    serve(&odin.guest, "backup")?;
    odin.wait_until_ready()?;
    wait_for_state(odin, "absent")?;
    assert_eq!(
        odin.page()?.need(DEADLINE, &PHOTOS)?,
        deadline,
        "after a restart"
    );
    odin.guest.shell(IMPORT)?;
    wait_for_state(odin, "ok")?;
    assert_eq!(lost(&odin.page()?), [""; 0]);
    odin.guest.shell(TERMINATE).map(drop)
}

/// The labels of the items that have lost backups, sorted.
fn lost(page: &Page) -> Vec<&str> {
    let counts = page
        .text
        .lines()
        .filter_map(|line| line.strip_prefix("backup_lost_total")?.rsplit_once(' '));
    let mut lost = Vec::from_iter(
        counts
            .filter(|(_, count)| *count != "0")
            .map(|(labels, _)| labels),
    );
    lost.sort_unstable();
    lost
}

fn children_come_and_go(guest: &Guest) -> Result<()> {
    guest.shell(
        "zfs create tank/data/new && echo new >/tank/data/new/file && zfs create -p tank/data/empty/too && \
         zfs rename tank/data/photos tank/data/pictures && zpool sync",
    )?;
    let page = once(guest)?;
    for target in ["target=\"tank\"", "target=\"usb\""] {
        assert_eq!(page.need(LAST_SUCCESS, &[target, "item=\"new\""])?, 0.0);
        assert_eq!(
            page.value(LAST_SUCCESS, &[target, "item=\"empty"]),
            None,
            "{}",
            page.text
        );
    }
    page.need(
        "backup_removed_timestamp_seconds",
        &["target=\"tank\"", "item=\"photos hourly\""],
    )?;
    assert_eq!(
        page.need(LAST_SUCCESS, &["target=\"usb\"", "item=\"pictures\""])?,
        0.0
    );
    assert_eq!(lost(&page), [""; 0]);

    guest.shell("zfs destroy tank/data/pictures@%")?;
    let expected =
        ["daily", "hourly"].map(|series| format!("{{target=\"tank\",item=\"pictures {series}\"}}"));
    assert_eq!(lost(&once(guest)?), expected);
    Ok(())
}

fn the_original_is_renamed(guest: &Guest) -> Result<()> {
    let root = ["target=\"usb\"", "item=\"\""];
    let deadline = once(guest)?.need(DEADLINE, &root)?;
    guest.shell("zfs rename tank/data tank/files")?;
    let page = once(guest)?;
    assert_eq!(page.need(DEADLINE, &root)?, deadline);
    assert_eq!(
        page.need(
            "gjallarhorn_source_state",
            &["item=\"usb\"", "state=\"malformed\""]
        )?,
        1.0
    );
    let refused = verb(guest, "check --role backup")
        .err()
        .context("`check` passes")?;
    ensure!(
        format!("{refused:#}").contains("the original tank/data does not exist"),
        "{refused:#}"
    );
    Ok(())
}

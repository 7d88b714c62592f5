//! Twenty datasets, of which syncoid and restic leave out three, as the exporter sees them from
//! inside its unit.

use std::collections::BTreeMap;

use gjallarhorn_rig::place::{cache, checkout};
use gjallarhorn_rig::process::Program;

use super::*;

const TARGETS: &str = "backup:
  targets:
    snapshots: {zfs: {dataset: tank/only-snapshots}}
    usb: {zfs: {dataset: usb/data, replica-of: tank/data, recursive: true}, every: 24h}
    restic: {restic: {repository: /usb/restic, password-file: '${CREDENTIALS_DIRECTORY}/restic'}}
";
const UNIT: &str = "gjallarhorn-exporter.service";

/// The value of a label in a line of the page.
fn label<'a>(line: &'a str, name: &str) -> &'a str {
    let value = line
        .split([',', '{'])
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix("=\""));
    value
        .and_then(|value| value.split('"').next())
        .unwrap_or_default()
}

/// The datasets by their state, each with its reason.
fn states(page: &Page) -> BTreeMap<&str, Vec<(&str, &str)>> {
    let mut states = BTreeMap::<_, Vec<_>>::new();
    for line in page
        .text
        .lines()
        .filter(|line| line.starts_with("backup_data_state{"))
    {
        states
            .entry(label(line, "state"))
            .or_default()
            .push((label(line, "data"), label(line, "reason")));
    }
    states
}

/// The page of the server's exporter, after a check of what it says about each dataset.
pub(crate) fn twenty_datasets() -> Result<String> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    Program::new("restic", checkout().join("tests/rig/restic/restic.sh"))
        .args(["trixie", "version"])
        .run(TIMEOUT)?;
    let port = free_port()?;
    let guest = Guest::start_with_systemd(&[(port, GUEST_PORT)])?;
    guest.put(
        &cache().join("restic-trixie/restic"),
        "/usr/local/bin/restic",
    )?;
    guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
    guest.put(
        &checkout().join("deploy/systemd").join(UNIT),
        &format!("/etc/systemd/system/{UNIT}"),
    )?;
    guest.wait(&guest.spawn(&["/rig/backups", "house"])?, 10 * TIMEOUT)?;
    guest.shell(&format!(
        "cat >{CONFIG} <<'END'\n{TARGETS}END
         sed -i 's|^ExecStart=.*|LoadCredential=restic:/etc/restic-password\\nExecStart={EXPORTER} serve --role backup --config {CONFIG} \
         --web.listen-address 0.0.0.0:{GUEST_PORT}|' /etc/systemd/system/{UNIT}
         systemctl daemon-reload && systemctl start {UNIT}"
    ))?;
    let is_read = |page: &Page| {
        let has = |target: &str| {
            page.value("backup_data_copy_timestamp_seconds", &[target])
                .is_some()
        };
        [
            "target=\"snapshots\"",
            "target=\"usb\"",
            "target=\"restic\"",
        ]
        .into_iter()
        .all(has)
    };
    // A busy guest can list its datasets too late for the first reading of restic. The next reading
    // is ten minutes later.
    let page = until("all targets to be read", 5 * TIMEOUT, || {
        Page::scrape(port).ok().filter(is_read)
    });
    let page =
        page.with_context(|| Page::scrape(port).map(|page| page.text).unwrap_or_default())?;

    let states = states(&page);
    let none = [
        ("tank/data/new", "not-replicated"),
        ("tank/only-snapshots", "same-pool"),
        ("tank/srv/downloads", "excluded"),
    ];
    assert_eq!(
        states.get("none").map(Vec::as_slice),
        Some(&none[..]),
        "{states:#?}"
    );
    let counts = Vec::from_iter(
        states
            .iter()
            .map(|(state, datasets)| (*state, datasets.len())),
    );
    // The copies are six datasets and the repository.
    assert_eq!(
        counts,
        [("copy", 7), ("covered", 17), ("none", 3), ("scratch", 1)],
        "{states:#?}"
    );
    let mounts = guest.shell(&format!(
        "cat /proc/$(systemctl show -P MainPID {UNIT})/mountinfo"
    ))?;
    ensure!(
        mounts.contains("/tank/srv") && !mounts.contains("/eva"),
        "the unit sees the mounts below /home"
    );
    guest.no_kernel_fault()?;
    Ok(page.text.clone())
}

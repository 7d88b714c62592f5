//! Snapshots that are made no more, and a copy that falls behind.

use gjallarhorn_rig::chain::Pace;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::wait::unix_now;
use gjallarhorn_suite::contract::line;
use gjallarhorn_suite::{runbook, tree};

use super::*;

/// The copy is expected every two hours.
const TARGETS: &str = "backup:
  targets:
    tank: {zfs: {dataset: tank/data, recursive: true}}
    usb: {zfs: {dataset: usb/data, replica-of: tank/data, recursive: true}, every: 2h, grace: 1h}
";
/// One series, expected every minute.
const EVERY_MINUTE: &str = "backup:
  interval: 10s
  targets:
    photos: {zfs: {dataset: tank/data, series: '*_hourly'}, every: 60s, grace: 0s}
";
const CREATE_POOL: &str = "/rig/scenario create tank 0 && zfs create tank/data && head -c 1000000 /dev/urandom >/tank/data/photo";
const TAKE_SNAPSHOT: &str = "zfs snapshot tank/data@autosnap_$(date +%Y-%m-%d_%H:%M:%S)_hourly";
/// All that may be asked of ZFS for the backup role.
const ALLOWED: [u32; 5] = [
    trace::OBJSET_STATS,
    trace::DATASET_LIST_NEXT,
    trace::SNAPSHOT_LIST_NEXT,
    trace::NEXT_OBJ,
    trace::GET_BOOKMARKS,
];

/// One page of the backup role, and the items that are overdue by the clock of the guest.
fn overdue(guest: &Guest) -> Result<(Page, Vec<String>)> {
    let text = guest.shell(&format!(
        "strace -f -tt -e trace=ioctl -e raw=ioctl -o {TRACE}.$$ {EXPORTER} once --role backup --config {CONFIG} \
         --state-dir /var/lib/exporter"
    ))?;
    let now: f64 = guest.shell("date +%s")?.trim().parse()?;
    let deadlines = text.lines().filter_map(|line| {
        line.strip_prefix("backup_deadline_timestamp_seconds")?
            .rsplit_once(' ')
    });
    let late = deadlines.filter(|(_, time)| time.parse::<f64>().is_ok_and(|time| time < now));
    let mut late: Vec<String> = late.map(|(labels, _)| labels.to_owned()).collect();
    late.sort();
    Ok((Page { text }, late))
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_series_that_stops_and_a_copy_that_falls_behind_are_overdue() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let guest = Guest::start(&[])?;
    guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
    guest.shell(&format!("cat >{CONFIG} <<'END'\n{TARGETS}END"))?;
    guest.scenario(&["snapshots"])?;
    let (page, late) = overdue(&guest)?;
    assert_eq!(late, [""; 0], "{}", page.text);
    assert_eq!(
        page.need("backup_snapshots", &["\"tank\"", "\"photos hourly\""])?,
        3.0
    );
    assert_eq!(
        page.need("backup_behind_snapshots", &["\"usb\"", "item=\"\""])?,
        1.0,
        "that before the upgrade"
    );

    guest.scenario(&["later", "4"])?;
    let (page, late) = overdue(&guest)?;
    let expected = [
        ("tank", "hourly"),
        ("tank", "photos hourly"),
        ("usb", ""),
        ("usb", "photos"),
    ];
    assert_eq!(
        late,
        expected.map(|(target, item)| format!("{{target=\"{target}\",item=\"{item}\"}}")),
        "{}",
        page.text
    );
    assert_eq!(
        page.need("backup_behind_snapshots", &["\"usb\"", "item=\"\""])?,
        2.0
    );

    let calls = trace::parse(&guest.shell(&format!("cat {TRACE}.*"))?);
    let of_zfs: Vec<&Call> = calls
        .iter()
        .filter(|call| call.text.contains(", 0x5a"))
        .collect();
    ensure!(
        ALLOWED[..3]
            .iter()
            .all(|call| of_zfs.iter().any(|one| one.is_ioctl(*call))),
        "the trace is blind: {of_zfs:?}"
    );
    let others: Vec<_> = of_zfs
        .iter()
        .filter(|call| !ALLOWED.iter().any(|allowed| call.is_ioctl(*allowed)))
        .collect();
    ensure!(others.is_empty(), "ZFS was asked for more: {others:?}");
    guest.no_kernel_fault()
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_series_that_stops_is_reported_and_a_file_is_restored_from_a_snapshot() -> Result<()> {
    let odin = ExporterGuest::start_role("backup", |guest| {
        guest.shell(&format!(
            "date -s @{}; {CREATE_POOL} && {TAKE_SNAPSHOT}",
            unix_now()
        ))?;
        what_discover_prints_is_a_configuration(guest)?;
        guest
            .shell(&format!(
                "cat >{CONFIG} <<'END'\n{EVERY_MINUTE}END\n{TAKE_SNAPSHOT}"
            ))
            .map(drop)
    })?;
    let world = World::behind(
        &[(odin.port, "odin".to_owned())],
        Pace::Hasty("backup.yaml"),
    )?;
    let overdue = world.phone("the missing snapshot", |message| {
        message.content().contains("no good backup")
    })?;
    let deadline = odin
        .page()?
        .need("backup_deadline_timestamp_seconds", &["photos"])?;
    ensure!(
        deadline < unix_now() as f64,
        "reported before its deadline, {deadline}"
    );
    assert!(
        overdue.rang()
            && overdue
                .content()
                .starts_with("🔴 photos: no good backup for "),
        "{}",
        overdue.content()
    );
    assert_eq!(
        line::check_line(
            "backup",
            overdue.first_content().lines().next().unwrap_or_default()
        ),
        [""; 0]
    );

    odin.guest.shell(TAKE_SNAPSHOT)?;
    world.phone("the good end", |message| {
        message.id == overdue.id && message.content().starts_with('✅')
    })?;
    restore_as_documented(&odin.guest)?;
    odin.guest.no_kernel_fault()
}

/// What `discover backup` prints is a configuration that watches the snapshots.
fn what_discover_prints_is_a_configuration(guest: &Guest) -> Result<()> {
    let discover = format!("{EXPORTER} discover backup --config {CONFIG}");
    guest.shell(&format!(
        "echo '{{}}' >{CONFIG}; {discover} >/tmp/found && mv /tmp/found {CONFIG}"
    ))?;
    guest.shell(&format!("{EXPORTER} check --role backup --config {CONFIG}"))?;
    let (page, late) = overdue(guest)?;
    assert_eq!(late, [""; 0], "{}", page.text);
    assert_eq!(
        page.need("backup_snapshots", &["\"data\"", "\"hourly\""])?,
        1.0
    );
    let again = guest.shell(&discover)?;
    ensure!(
        again.starts_with("# No backups") && again.contains("Watched already: data."),
        "{again}"
    );
    Ok(())
}

/// Deletes a file and gets it back with the commands of `docs/restore.md`.
fn restore_as_documented(guest: &Guest) -> Result<()> {
    let page = tree::read(&checkout().join("docs/restore.md"))?;
    let commands =
        runbook::section(&page, "## ZFS snapshots").context("the section has commands")?;
    let [list, copy] = commands[..] else {
        anyhow::bail!("expected two commands: {commands:?}")
    };
    guest.shell("cp /tank/data/photo /tmp/original && rm /tank/data/photo")?;
    let snapshots = guest.shell(list)?;
    let newest = snapshots
        .lines()
        .rfind(|name| name.ends_with("_hourly"))
        .context("no snapshot is listed")?;
    guest.shell(&copy.replace("NAME", newest).replace("FILE", "photo"))?;
    guest
        .shell("cmp /tmp/original /tmp/restored-photo")
        .map(drop)
}

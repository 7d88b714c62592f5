//! A second opinion on datasets and snapshots, from libzetta. It runs as root in the virtual
//! machine of `tests/rig/zfs`.
//!
//!     libzetta-check make POOL                  creates file systems, zvols and snapshots
//!     libzetta-check compare POOL EXPORTER      fails unless the exporter shows the same lists and properties as libzetta reads
//!     libzetta-check list POOL                  prints the datasets and snapshots that libzetta finds
//!     libzetta-check pools                      prints the pools that libzetta finds

use std::collections::BTreeSet;
use std::error::Error;
use std::path::PathBuf;
use std::process::Command;

use libzetta::zfs::{
    CreateDatasetRequest, DatasetKind, DelegatingZfsEngine, Properties, ZfsEngine,
};
use libzetta::zpool::open3::StatusOptions;
use libzetta::zpool::{ZpoolEngine, ZpoolOpen3};

type Result<T> = std::result::Result<T, Box<dyn Error>>;
/// Lines of a page.
type Lines = BTreeSet<String>;

const MIB: u64 = 1 << 20;
/// Families that the exporter calculates, so that libzetta has nothing to compare.
const CALCULATED: [&str; 2] = ["zfs_dataset_own_bytes", "zfs_dataset_quota_used_ratio"];

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let zfs = DelegatingZfsEngine::new()?;
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["make", pool] => make(&zfs, pool)?,
        ["compare", pool, exporter] => {
            compare(
                "datasets",
                &datasets(&zfs, pool)?,
                &our_datasets(exporter, pool)?,
            )?;
            let (config, lines) = snapshots(&zfs, pool)?;
            compare("snapshots", &lines, &our_snapshots(exporter, &config)?)?;
        }
        ["list", pool] => zfs
            .list(pool)?
            .iter()
            .for_each(|(_, name)| println!("{}", name.display())),
        ["pools"] => {
            let pools = ZpoolOpen3::default().status_all(StatusOptions::default())?;
            pools.iter().for_each(|pool| println!("{}", pool.name()));
        }
        _ => {
            return Err(
                "usage: libzetta-check make POOL | compare POOL EXPORTER | list POOL | pools"
                    .into(),
            );
        }
    }
    Ok(())
}

fn make(zfs: &DelegatingZfsEngine, pool: &str) -> Result<()> {
    let request = |path: &str, kind| {
        CreateDatasetRequest::builder()
            .name(format!("{pool}/{path}"))
            .kind(kind)
            .clone()
    };
    let file_system = |path| request(path, DatasetKind::Filesystem);
    for request in [
        file_system("plain"),
        file_system("plain/below"),
        file_system("plain/below/unmounted"),
        file_system("quota").quota(64 * MIB).clone(),
        file_system("refquota")
            .ref_quota(32 * MIB)
            .ref_reservation(8 * MIB)
            .clone(),
        request("thin", DatasetKind::Volume)
            .volume_size(16 * MIB)
            .clone(),
        request("thick", DatasetKind::Volume)
            .volume_size(8 * MIB)
            .ref_reservation(12 * MIB)
            .clone(),
    ] {
        zfs.create(request.build()?)?;
    }
    for (count, path) in (1..).zip(["plain", "plain/below", "quota", "refquota"]) {
        // libzetta cannot mount.
        run("zfs", &["mount", &format!("{pool}/{path}")])?;
        for number in 0..count {
            // Each snapshot keeps the file that the next one replaces.
            std::fs::write(
                format!("/{pool}/{path}/file"),
                Vec::from_iter((0..50_000_u32).flat_map(u32::to_le_bytes)),
            )?;
            zfs.snapshot(
                &[PathBuf::from(format!("{pool}/{path}@made-{number}"))],
                None,
            )?;
        }
    }
    run("zpool", &["sync", pool]).map(drop)
}

/// The samples of the zfs role, as libzetta reads their values.
fn datasets(zfs: &DelegatingZfsEngine, pool: &str) -> Result<Lines> {
    let set = |bytes: &u64| Some(*bytes).filter(|bytes| *bytes > 0);
    // Both kinds have these getters, but no trait for them.
    macro_rules! common {
        ($of:expr) => {
            vec![
                ("used_bytes", Some(*$of.used())),
                ("available_bytes", Some(u64::try_from(*$of.available())?)),
                ("referenced_bytes", Some(*$of.referenced())),
                ("logical_used_bytes", Some(*$of.logical_used())),
                ("used_by_dataset_bytes", Some(*$of.used_by_dataset())),
                ("used_by_snapshots_bytes", Some(*$of.used_by_snapshots())),
                ("used_by_children_bytes", Some(*$of.used_by_children())),
                (
                    "used_by_refreservation_bytes",
                    set($of.ref_reservation()).and(Some(*$of.used_by_ref_reservation())),
                ),
                ("reservation_bytes", set($of.reservation())),
                ("refreservation_bytes", set($of.ref_reservation())),
            ]
        };
    }
    let mut lines = Lines::new();
    for name in [zfs.list_filesystems(pool)?, zfs.list_volumes(pool)?].concat() {
        let values = match zfs.read_properties(&name)? {
            Properties::Filesystem(of) => {
                let limits = [
                    ("quota_bytes", set(of.quota())),
                    ("refquota_bytes", set(of.ref_quota())),
                ];
                [
                    common!(of),
                    limits.to_vec(),
                    vec![("mounted", Some(u64::from(*of.mounted())))],
                ]
                .concat()
            }
            Properties::Volume(of) => [
                common!(of),
                vec![("volume_size_bytes", Some(*of.volume_size()))],
            ]
            .concat(),
            other => return Err(format!("not a dataset: {other:?}").into()),
        };
        let labels = format!("pool=\"{pool}\",dataset=\"{}\"", name.display());
        lines.extend(values.iter().filter_map(|(key, value)| {
            Some(format!("zfs_dataset_{key}{{{labels}}} {}", (*value)?))
        }));
    }
    Ok(lines)
}

fn our_datasets(exporter: &str, pool: &str) -> Result<Lines> {
    let page = run(
        exporter,
        &[
            "once",
            "--role",
            "zfs",
            "--state-dir",
            "/run/libzetta-check",
        ],
    )?;
    let is_compared = |line: &&str| {
        line.starts_with("zfs_dataset_")
            && line.contains(&format!("{{pool=\"{pool}\","))
            && !CALCULATED.iter().any(|family| line.starts_with(family))
    };
    Ok(page
        .lines()
        .filter(is_compared)
        .map(str::to_owned)
        .collect())
}

/// A configuration with a backup target for each dataset that has snapshots, and the samples of
/// their number and the newest.
fn snapshots(zfs: &DelegatingZfsEngine, pool: &str) -> Result<(String, Lines)> {
    let mut created = std::collections::BTreeMap::<String, Vec<i64>>::new();
    for name in zfs.list_snapshots(pool)? {
        let Properties::Snapshot(of) = zfs.read_properties(&name)? else {
            return Err("not a snapshot".into());
        };
        let name = name.display().to_string();
        created
            .entry(name.split('@').next().unwrap_or_default().to_owned())
            .or_default()
            .push(*of.creation());
    }
    let (mut config, mut lines) = ("backup:\n  targets:\n".to_owned(), Lines::new());
    for (dataset, times) in created {
        let target = dataset.replace('/', "-");
        config += &format!(
            "    {target}: {{zfs: {{dataset: {dataset}, series: 'made-*'}}, every: 24h}}\n"
        );
        let labels = format!("{{target=\"{target}\",item=\"\"}}");
        lines.insert(format!("backup_snapshots{labels} {}", times.len()));
        lines.insert(format!(
            "backup_last_success_timestamp_seconds{labels} {}",
            times.iter().max().unwrap_or(&0)
        ));
    }
    Ok((config, lines))
}

fn our_snapshots(exporter: &str, config: &str) -> Result<Lines> {
    let file = "/run/libzetta-check.yaml";
    std::fs::write(file, config)?;
    let page = run(
        exporter,
        &[
            "once",
            "--role",
            "backup",
            "--config",
            file,
            "--state-dir",
            "/run/libzetta-check",
        ],
    )?;
    let families = [
        "backup_snapshots{",
        "backup_last_success_timestamp_seconds{",
    ];
    Ok(page
        .lines()
        .filter(|line| families.iter().any(|name| line.starts_with(name)))
        .map(str::to_owned)
        .collect())
}

fn compare(what: &str, theirs: &Lines, ours: &Lines) -> Result<()> {
    theirs
        .difference(ours)
        .for_each(|line| eprintln!("only libzetta:     {line}"));
    ours.difference(theirs)
        .for_each(|line| eprintln!("only the exporter: {line}"));
    if theirs != ours {
        return Err(format!("the {what} differ").into());
    }
    println!("{what}: {} values are equal", ours.len());
    Ok(())
}

fn run(program: &str, arguments: &[&str]) -> Result<String> {
    let output = Command::new(program).args(arguments).output()?;
    if !output.status.success() {
        return Err(format!(
            "{program} {arguments:?}: {}",
            String::from_utf8_lossy(&output.stderr)
        )
        .into());
    }
    Ok(String::from_utf8(output.stdout)?)
}

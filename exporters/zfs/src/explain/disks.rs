//! The disks of a pool in `explain zfs`: one table of all of them, and what to do about those that
//! need attention.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use gjallarhorn_service::text::columns;
use gjallarhorn_zfs::parse::activity::Latencies;
use gjallarhorn_zfs::parse::model::{Class, SpareState, Vdev};

use crate::disks::{Disk, for_user};
use crate::families::Next;
use crate::identity::printed;
use crate::io::does_io;
use crate::numbers::float;
use crate::role::Report;
use crate::spares::spare_state;

const HEADINGS: [&str; 8] = [
    "STATE", "BAY", "SERIAL", "ERRORS", "TEMP", "READ", "WRITE", "VDEV",
];

/// From this ratio on, the alert ZfsDiskLagging counts the time.
const SLOW: f64 = 3.0;

/// Writes the table and the advice. `temperatures` has °C by serial number.
pub(super) fn write(report: &Report, temperatures: &BTreeMap<String, i16>, out: &mut String) {
    // A spare in use has one guid and two places.
    let vdev = |disk: &Disk| report.pool.vdevs().find(|vdev| vdev.name == disk.vdev);
    let disks: Vec<_> = report
        .disks
        .iter()
        .filter_map(|disk| Some((disk, vdev(disk)?)))
        .collect();
    if disks.is_empty() {
        return;
    }
    let _ = writeln!(
        out,
        "  disks       errors are read/write/checksum, times the mean latency, both since the import"
    );
    let mut rows = vec![HEADINGS.map(str::to_owned)];
    rows.extend(
        disks
            .iter()
            .map(|(disk, vdev)| row(disk, vdev, temperatures)),
    );
    out.push_str(&columns(&rows, "    ", usize::MAX));
    advice(report, out);
    for (disk, vdev) in &disks {
        if matches!(vdev.class, Class::Spare | Class::Cache)
            && has_failed(vdev)
            && disk.repair.is_none()
        {
            let _ = writeln!(
                out,
                "  failed      {} ({}): `{}`",
                vdev.class.word(),
                disk.name,
                for_user(&disk.replace)
            );
        }
        if let Some(ratio) = report
            .slowdown
            .ratios
            .get(&disk.vdev)
            .filter(|ratio| **ratio > SLOW)
        {
            let _ = writeln!(
                out,
                "  slow        {}: {ratio:.0} times slower than its neighbours just now",
                disk.name
            );
        }
    }
}

fn advice(report: &Report, out: &mut String) {
    let all = || report.disks.iter().zip(&report.advice);
    for (disk, advice) in
        all().filter(|(_, advice)| advice.earlier.errors > 0 || advice.earlier.fault)
    {
        let fault = if advice.earlier.fault {
            "a fault and "
        } else {
            ""
        };
        let errors = format!(
            "{} error{}",
            advice.earlier.errors,
            if advice.earlier.errors == 1 { "" } else { "s" }
        );
        let _ = writeln!(
            out,
            "  earlier     {} (guid {}): {fault}{errors} that ZFS has forgotten",
            disk.name, disk.guid
        );
    }
    for (disk, advice) in all().filter(|(_, advice)| advice.earlier.drops > 0) {
        let _ = writeln!(
            out,
            "  dropped     {} (guid {}): was away for a moment ({}×)",
            disk.name, disk.guid, advice.earlier.drops
        );
    }
    if let Some(action) = all().find_map(|(_, advice)| advice.for_pool.as_ref()) {
        let _ = writeln!(out, "  first       {action}");
    }
    let steps = all().filter_map(|(disk, advice)| Some((disk.repair?.0, advice.next.as_ref()?)));
    for (order, (step, action)) in steps.collect::<BTreeMap<_, _>>() {
        // That step is the same for all disks, and was written above.
        if *step != Next::Check {
            let _ = writeln!(out, "  {:<11} {action}", format!("step {order}"));
        }
    }
}

fn has_failed(vdev: &Vdev) -> bool {
    vdev.serves() == Some(false) && spare_state(vdev) != Some(SpareState::InUse)
}

fn row(disk: &Disk, vdev: &Vdev, temperatures: &BTreeMap<String, i16>) -> [String; 8] {
    let serial = disk.identity.serial.as_ref();
    let spare = spare_state(vdev).filter(|_| vdev.class == Class::Spare && !has_failed(vdev));
    let errors = vdev.stats.as_ref().and_then(|stats| {
        Some(format!(
            "{}/{}/{}",
            stats.read_errors?, stats.write_errors?, stats.checksum_errors?
        ))
    });
    let latency = |all: &Option<Latencies>| all.as_ref().filter(|_| does_io(vdev)).and_then(mean);
    let class = if vdev.class == Class::Normal {
        String::new()
    } else {
        format!("{} ", vdev.class.word())
    };
    let cells = [
        spare
            .map(SpareState::word)
            .or(vdev.state().map(|state| state.word()))
            .map(str::to_owned),
        disk.bay.clone(),
        Some(
            serial
                .map_or(disk.name.as_str(), |serial| printed(serial))
                .to_owned(),
        ),
        errors,
        serial
            .and_then(|serial| temperatures.get(serial))
            .map(|celsius| format!("{celsius} °C")),
        latency(&vdev.activity.reads),
        latency(&vdev.activity.writes),
        Some(class + &vdev.name),
    ];
    cells.map(|cell| cell.unwrap_or_else(|| "-".to_owned()))
}

fn mean(all: &Latencies) -> Option<String> {
    (all.count() > 0).then(|| {
        format!(
            "{:.1} ms",
            all.sum().as_secs_f64() * 1000.0 / float(all.count())
        )
    })
}

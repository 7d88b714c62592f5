//! The text of `explain host`.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use gjallarhorn_service::health::{SourceReport, problems};
use gjallarhorn_service::text::{ago, bytes};
use gjallarhorn_service::{FailureKind, Timestamp};

use super::arrays::Array;
use super::disks::Disk;
use super::filesystems::{Filesystem, Filesystems, Found, Part};
use super::kernel::Kernel;
use super::memory_errors::MemoryErrors;
use super::network::Card;
use super::temperature::Chip;
use super::units::Unit;

/// The sources that a host may lack.
pub(super) const CLOCK: &str = "clock";
pub(super) const UNITS: &str = "units";

/// The last reading of each source that succeeded.
#[derive(Default)]
pub(super) struct Readings {
    pub(super) kernel: Option<(Timestamp, Kernel)>,
    pub(super) cards: Option<(Timestamp, Vec<Card>)>,
    pub(super) disks: Option<(Timestamp, Vec<Disk>)>,
    pub(super) arrays: Option<(Timestamp, Vec<Array>)>,
    pub(super) chips: Option<(Timestamp, BTreeMap<String, Chip>)>,
    pub(super) memory_errors: Option<(Timestamp, MemoryErrors)>,
    pub(super) is_synchronised: Option<(Timestamp, bool)>,
    pub(super) units: Option<(Timestamp, Vec<Unit>)>,
    pub(super) filesystems: BTreeMap<Part, (Timestamp, Filesystems)>,
}

pub(super) fn text(readings: &Readings, health: &[SourceReport], now: Timestamp) -> String {
    let mut out = String::new();
    let mut section = |title: &str, taken: Timestamp, rows: Vec<(&str, String)>| {
        if !rows.is_empty() {
            let _ = writeln!(out, "\n{title} (read {})", ago(now.since(taken)));
        }
        for (name, text) in rows {
            let _ = writeln!(out, "  {:<20} {text}", name.escape_debug().to_string());
        }
    };
    for (part, (taken, filesystems)) in &readings.filesystems {
        let title = if *part == Part::System {
            "System disk"
        } else {
            "Other disks"
        };
        let mut rows: Vec<_> = filesystems.all.iter().map(filesystem).collect();
        for (point, is_mounted) in &filesystems.asked_for {
            if !is_mounted {
                rows.push((
                    point,
                    "NOT MOUNTED, although /etc/fstab lists it".to_owned(),
                ));
            }
        }
        section(title, *taken, rows);
    }
    if let Some((taken, kernel)) = &readings.kernel {
        let memory = format!("{} of {} free", bytes(kernel.usable), bytes(kernel.memory));
        let cpus = kernel
            .cpus
            .map(|cpus| format!(" (CPUs: {cpus})"))
            .unwrap_or_default();
        section(
            "Memory and load",
            *taken,
            vec![
                ("memory", memory),
                ("load", format!("{:.2}{cpus}", kernel.load)),
            ],
        );
    }
    if let Some((taken, errors)) = readings.memory_errors {
        let rows = vec![
            ("corrected", errors.corrected.to_string()),
            ("not corrected", errors.uncorrected.to_string()),
        ];
        section("Memory errors since the boot", taken, rows);
    }
    if let Some((taken, chips)) = &readings.chips {
        section("Temperature", *taken, chips.iter().map(chip).collect());
    }
    if let Some((taken, is_synchronised)) = readings.is_synchronised {
        let answer = if is_synchronised { "yes" } else { "NO" };
        section("Clock", taken, vec![("synchronised", answer.to_owned())]);
    }
    if let Some((taken, units)) = &readings.units {
        let mut rows: Vec<_> = units.iter().map(unit).collect();
        if units.iter().all(|unit| unit.state != "failed") {
            rows.insert(0, ("failed", "none".to_owned()));
        }
        section("Units of systemd", *taken, rows);
    }
    if let Some((taken, arrays)) = &readings.arrays {
        section("Software RAID", *taken, arrays.iter().map(array).collect());
    }
    if let Some((taken, disks)) = &readings.disks {
        section("Disk I/O", *taken, disks.iter().map(disk).collect());
    }
    if let Some((taken, cards)) = &readings.cards {
        section("Network", *taken, cards.iter().map(card).collect());
    }
    out.push_str(&not_read(health, now));
    out.trim_start().to_owned()
}

/// What this exporter has no way to see, and then what has failed.
fn not_read(health: &[SourceReport], now: Timestamp) -> String {
    let (mut out, mut others) = (String::new(), Vec::new());
    for row in health {
        let subject = match (row.source, row.failure()) {
            (CLOCK, Some(FailureKind::Absent)) => "The clock is",
            (UNITS, Some(FailureKind::Absent)) => "The units are",
            _ => {
                others.push(row.clone());
                continue;
            }
        };
        let _ = write!(out, "\n{subject} not watched:\n  {}\n", row.error);
    }
    out + &problems(&others, now)
}

fn chip<'a>((name, chip): (&'a String, &Chip)) -> (&'a str, String) {
    let text = match (chip.celsius(), chip.limit()) {
        (Some(celsius), Some(limit)) => format!("{celsius:.0} °C, limit {limit:.0} °C"),
        (Some(celsius), None) => format!("{celsius:.0} °C, and it names no limit"),
        (None, _) => "NOT WATCHED: a sensor does not answer".to_owned(),
    };
    (name, text)
}

fn unit(unit: &Unit) -> (&str, String) {
    let text = match (unit.state.as_str(), unit.restarts) {
        ("failed", _) => "FAILED".to_owned(),
        (_, 0) if unit.has_recovered => "has recovered".to_owned(),
        (state, 0) => state.to_owned(),
        (state, restarts) => format!("{state}, restarts: {restarts}"),
    };
    (&unit.name, text)
}

fn array(array: &Array) -> (&str, String) {
    let text = match array.missing {
        0 => "whole".to_owned(),
        missing => format!("DEGRADED, missing members: {missing}"),
    };
    (&array.name, text)
}

fn filesystem(filesystem: &Filesystem) -> (&str, String) {
    let space = match filesystem.found {
        Found::Space(space) => format!("{} of {} free", bytes(space.available), bytes(space.size)),
        Found::MeantReadOnly => "read-only, so its space is not watched".to_owned(),
        Found::Broken => "GIVES I/O ERRORS, or its disk is gone".to_owned(),
        Found::Unknown => {
            "space NOT WATCHED: the exporter cannot measure this directory".to_owned()
        }
    };
    let state = if filesystem.became_read_only == Some(true) {
        ", HAS BECOME READ-ONLY"
    } else {
        ""
    };
    (&filesystem.entry.mount.point, space + state)
}

fn disk(disk: &Disk) -> (&str, String) {
    let counts = format!("{} read, {} written", bytes(disk.read), bytes(disk.written));
    (&disk.name, counts)
}

fn card(card: &Card) -> (&str, String) {
    let speed = card
        .megabits
        .map(|megabits| format!(", {megabits} Mbit/s"))
        .unwrap_or_default();
    (
        &card.name,
        format!(
            "{} received, {} sent{speed}",
            bytes(card.received),
            bytes(card.sent)
        ),
    )
}

//! The text of `explain host`.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::health::{SourceReport, problems};
use gjallarhorn_service::text::{ago, bytes};

use super::disks::Disk;
use super::filesystems::{Filesystem, Filesystems, Found, Part};
use super::kernel::Kernel;
use super::network::Card;

/// The last reading of each source that succeeded.
#[derive(Default)]
pub(super) struct Readings {
    pub(super) kernel: Option<(Timestamp, Kernel)>,
    pub(super) cards: Option<(Timestamp, Vec<Card>)>,
    pub(super) disks: Option<(Timestamp, Vec<Disk>)>,
    pub(super) celsius: Option<(Timestamp, f64)>,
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
    if let Some((taken, celsius)) = readings.celsius {
        section(
            "Temperature",
            taken,
            vec![("CPU", format!("{celsius:.0} °C"))],
        );
    }
    if let Some((taken, disks)) = &readings.disks {
        section("Disk I/O", *taken, disks.iter().map(disk).collect());
    }
    if let Some((taken, cards)) = &readings.cards {
        section("Network", *taken, cards.iter().map(card).collect());
    }
    out.push_str(&problems(health, now));
    out.trim_start().to_owned()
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

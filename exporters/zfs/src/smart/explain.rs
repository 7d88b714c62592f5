//! The text of `explain smart`: what each disk has said, and when.

use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_service::Failure;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::text::{ago, listed};

use super::parse::{Errors, Problem, Reading};
use super::readings::{Disk, FILE, Readings, State};

const NOT_RUN: &str = "The health of the disks is unknown: the timer has not run yet.\n  \
                       If it is off, run: sudo systemctl enable --now gjallarhorn-smart.timer\n";

/// The whole text at `now`, in seconds since 1970.
pub(super) fn text(readings: Result<&Readings, &Failure>, now: u64) -> String {
    let readings = match readings {
        Ok(readings) => readings,
        Err(failure) if failure.is_absent() => return NOT_RUN.to_owned(),
        Err(failure) => {
            return format!(
                "The health of the disks is unknown.\n  {}\n",
                chain(failure)
            );
        }
    };
    let mut out = format!(
        "The timer ran {} (/{FILE}).\n",
        since(readings.written, now)
    );
    if readings.disks.is_empty() {
        out.push_str(
            "It has found no SATA, SAS, USB or NVMe disk. Those behind a RAID controller are found only if smartctl is installed.\n",
        );
    }
    for one in &readings.disks {
        disk(one, now, &mut out);
    }
    for gone in readings
        .gone
        .iter()
        .filter(|one| one.missed_since().is_some())
    {
        let _ = writeln!(out, "\nDisk {}", gone.name);
        line("is", &format!("{}, {}", gone.model, gone.serial), &mut out);
        let seen = format!(
            "last seen {} as {}",
            since(gone.last_seen, now),
            gone.device
        );
        line("GONE", &seen, &mut out);
    }
    if !readings.unused_keys.is_empty() {
        let keys = listed(readings.unused_keys.iter().map(String::as_str));
        let _ = writeln!(
            out,
            "\nIn `smart:` of the configuration, but no disk of this host: {keys}"
        );
    }
    out
}

fn since(time: u64, now: u64) -> String {
    ago(Duration::from_secs(now.saturating_sub(time)))
}

fn line(name: &str, text: &str, out: &mut String) {
    let _ = writeln!(out, "  {name:<12}{text}");
}

fn disk(disk: &Disk, now: u64, out: &mut String) {
    let _ = writeln!(out, "\nDisk {}", disk.name);
    let about = [&disk.model, &disk.serial]
        .into_iter()
        .filter(|text| !text.is_empty())
        .map(String::as_str);
    line(
        "is",
        &format!("{} (sudo smartctl -iHA {})", listed(about), disk.arguments),
        out,
    );
    let read = disk
        .read
        .map_or("never".to_owned(), |read| since(read, now));
    match (disk.reading(), disk.state) {
        (Err(failure), _) => line(
            "read",
            &format!("{read}; now it FAILS: {}", chain(&failure)),
            out,
        ),
        (Ok(reading), state) => {
            line(
                "read",
                &if state == State::Read {
                    read
                } else {
                    format!("{read}; {}", disk.why)
                },
                out,
            );
            reading
                .iter()
                .for_each(|reading| health(disk, reading, out));
        }
    }
}

fn health(disk: &Disk, reading: &Reading, out: &mut String) {
    let problems = reading.problems.iter().map(|problem| match problem {
        Problem::Health => "FAILING",
        Problem::ReadOnly => "READ-ONLY",
        Problem::SelfTest => "SELF-TEST FAILED",
        Problem::Spare => "FEW SPARE BLOCKS",
        Problem::Temperature => "TOO HOT OR TOO COLD",
    });
    let mut problems: Vec<&str> = problems.collect();
    // The disk itself passes its health check with such sectors.
    if reading.errors.get(&Errors::Pending) > Some(&0) {
        problems.push("UNREADABLE SECTORS");
    }
    line(
        "health",
        &if problems.is_empty() {
            "passed".to_owned()
        } else {
            problems.join(", ")
        },
        out,
    );
    let errors = reading
        .errors
        .iter()
        .map(|(kind, count)| match disk.new_errors(*kind) {
            Some(new @ 1..) => format!("{count} {} ({new} NEW)", kind.word()),
            _ => format!("{count} {}", kind.word()),
        });
    let facts = [
        reading.temperature.map(|celsius| format!("{celsius} °C")),
        reading.wear.map(|percent| format!("{percent} % worn")),
        reading.hours.map(|hours| format!("{hours} hours of power")),
    ];
    for (name, parts) in [
        ("errors", errors.collect::<Vec<_>>()),
        ("condition", facts.into_iter().flatten().collect()),
    ] {
        line(
            name,
            &if parts.is_empty() {
                "not reported".to_owned()
            } else {
                parts.join(", ")
            },
            out,
        );
    }
}

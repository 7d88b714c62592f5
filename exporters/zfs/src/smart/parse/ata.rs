//! SATA disks. What an attribute means is up to the maker, so it counts only under a name that
//! smartctl's `drivedb.h` has for it.

use super::wire::{Attribute, Output, Status};
use super::{Errors, Problem, Reading, Test, has_failed, wear};

/// The attributes that count errors. Under other names the same numbers are amounts of data, or
/// errors that were corrected.
const COUNTS: [(Errors, u8, &[&str]); 6] = [
    (
        Errors::Reallocated,
        5,
        &[
            "Reallocate",
            "Retired_Block_Count",
            "Runtime_Bad_Block",
            "New_Bad_Bl",
            "Later_Bad_Bl",
        ],
    ),
    // This one never goes down, so it does not show what cannot be read now. The next row has
    // priority.
    (Errors::Read, 197, &["Total_Pending_Sectors"]),
    (
        Errors::Read,
        187,
        &["Reported_Uncorrect", "Reported_UE", "Uncorrectable_E"],
    ),
    (
        Errors::Pending,
        197,
        &["Current_Pending_Sector", "Pending_Sector_Count"],
    ),
    (
        Errors::Uncorrectable,
        198,
        &[
            "Offline_Uncorrectable",
            "Uncorrectable_Sector",
            "Offline_Scan_UNC",
            "Total_Offl_Unc",
        ],
    ),
    (
        Errors::Cable,
        199,
        &["UDMA_CRC_Error", "CRC_Error", "SATA_CRC_Error"],
    ),
];
/// Words in the names of attributes that count defects. Others reach their threshold by age, such
/// as the count of load cycles.
const DEFECTS: [&str; 10] = [
    "Error", "Fail", "Bad_Bl", "Realloc", "Retired", "Uncorr", "Pending", "Retry", "Reserv", "Rsvd",
];
/// Errors whose cause is outside the disk.
const NO_DEFECTS: [&str; 4] = ["CRC", "SATA", "G-Sense", "Power_Fail"];
const TEMPERATURES: [u8; 2] = [190, 194];

pub(super) fn reading(output: &Output, status: &Status) -> Reading {
    let attributes = output
        .ata_smart_attributes
        .as_ref()
        .map_or(&[][..], |all| &all.table);
    let problems = attributes.iter().filter_map(problem);
    // For an SSD that it does not know, smartctl prints the names that these two have on hard
    // disks.
    let is_unknown_ssd =
        output.rotation_rate == Some(0) && output.in_smartctl_database == Some(false);
    let counts = COUNTS
        .iter()
        .filter(|(_, id, _)| !(is_unknown_ssd && [197, 198].contains(id)));
    let errors = counts.filter_map(|(kind, id, names)| {
        let is_it =
            |one: &&Attribute| one.id == *id && names.iter().any(|name| one.name.starts_with(name));
        Some((*kind, count(attributes.iter().find(is_it)?)?))
    });
    let mut reading = Reading {
        problems: problems.collect(),
        has_failed_test: self_tests(output),
        errors: errors.collect(),
        wear: wear::percent(output, attributes),
        ..Reading::default()
    };
    // A disk can fail its own check without a failed attribute.
    if !status.passed {
        reading.problems.insert(Problem::Health);
    }
    reading
}

fn problem(attribute: &Attribute) -> Option<Problem> {
    if attribute.when_failed.as_deref() != Some("now") {
        None
    } else if TEMPERATURES.contains(&attribute.id) {
        Some(Problem::Temperature)
    } else if attribute.flags.prefailure || counts_defects(attribute) {
        Some(Problem::Health)
    } else {
        // The other attributes only show age.
        None
    }
}

/// Whether an attribute shows that the disk is failing; `None` if the attributes or their
/// thresholds are missing.
pub(super) fn has_failed_attribute(output: Output) -> Option<bool> {
    let attributes = without_damaged_tables(output).ata_smart_attributes?.table;
    let has_thresholds = attributes.iter().any(|one| one.when_failed.is_some());
    if !has_thresholds {
        return None;
    }
    let mut problems = attributes.iter().filter_map(problem);
    Some(problems.any(|one| one == Problem::Health))
}

/// How many errors the log has counted, and how many of those after the first `seen` were failed
/// reads (UNC). `None` without a log.
pub(super) fn failed_reads(output: Output, seen: u64) -> Option<(u64, u64)> {
    if output.says("Error Log Structure error: invalid SMART checksum") {
        return None;
    }
    let log = output.ata_smart_error_log?.summary?;
    let count = log.count?;
    let mut new = log.table;
    new.retain(|error| error.error_number > Some(seen));
    let listed = new.len();
    // After a bad cable (ICRC), the other bits of the register mean nothing.
    new.retain(|error| {
        error.error_description.contains("UNC") && !error.error_description.contains("ICRC")
    });
    // The errors that are no longer listed count only if all listed ones are of this kind.
    if listed > 0 && new.len() == listed {
        Some((count, count.saturating_sub(seen)))
    } else {
        Some((count, new.len() as u64))
    }
}

/// The count in an attribute. Its raw value can hold several numbers; smartctl prints the count
/// first, as in `8 (0 2)`.
fn count(attribute: &Attribute) -> Option<u64> {
    let text = attribute.raw.string.as_str();
    let first = text
        .split_once(" (")
        .or(text.split_once('/'))
        .map_or(text, |(first, _)| first);
    first.parse::<u32>().ok().map(u64::from)
}

fn counts_defects(attribute: &Attribute) -> bool {
    let has_one_of = |words: &[&str]| words.iter().any(|word| attribute.name.contains(word));
    has_one_of(&DEFECTS) && !has_one_of(&NO_DEFECTS)
}

/// Leaves out what smartctl has taken from a table with a wrong checksum. The names of the tables
/// are those of `atacmds.cpp`.
pub(super) fn without_damaged_tables(mut output: Output) -> Output {
    let [values, thresholds, tests] = ["Attribute Data", "Attribute Thresholds", "Self-Test Log"]
        .map(|table| {
            output.says(&format!(
                "SMART {table} Structure error: invalid SMART checksum"
            ))
        });
    if values {
        output = Output {
            ata_smart_attributes: None,
            temperature: None,
            power_on_time: None,
            endurance_used: None,
            ..output
        };
        // Some bridges do not pass on the disk's own assessment.
        if output.says("based on an Attribute check") {
            output.smart_status = None;
        }
    }
    if thresholds {
        output
            .ata_smart_attributes
            .iter_mut()
            .flat_map(|all| &mut all.table)
            .for_each(|one| one.when_failed = None);
    }
    if tests {
        output.ata_smart_self_test_log = None;
    }
    output
}

fn self_tests(output: &Output) -> Option<bool> {
    let log = output.ata_smart_self_test_log.as_ref()?.values().next()?;
    Some(has_failed(log.table.iter().map(|test| {
        match (test.kind.value & 0x7f, test.status.value >> 4) {
            (_, 3..=8) => Test::Failed,
            (2, 0) => Test::AllPassed,
            _ => Test::Other,
        }
    })))
}

//! SATA disks. What an attribute means is up to the maker, so it counts only under a name that smartctl's `drivedb.h` has for it.

use super::wire::{Attribute, Output, Status};
use super::{Errors, Problem, Reading, Test, has_failed};

/// The attributes that count errors. Under other names the same numbers are amounts of data, or errors that were corrected.
const COUNTS: [(Errors, u8, &[&str]); 5] = [
    (Errors::Reallocated, 5, &["Reallocate", "Retired_Block_Count", "Runtime_Bad_Block", "New_Bad_Bl", "Later_Bad_Bl"]),
    (Errors::Read, 187, &["Reported_Uncorrect", "Reported_UE", "Uncorrectable_E"]),
    (Errors::Pending, 197, &["Current_Pending_Sector", "Pending_Sector_Count", "Total_Pending_Sectors"]),
    (
        Errors::Uncorrectable,
        198,
        &["Offline_Uncorrectable", "Uncorrectable_Sector", "Offline_Scan_UNC", "Total_Offl_Unc"],
    ),
    (Errors::Cable, 199, &["UDMA_CRC_Error", "CRC_Error", "SATA_CRC_Error"]),
];
/// The attributes whose value falls from 100 as an SSD wears, and a word in the model. Other makers count upwards.
const LIFE_LEFT: [(u8, &str, &str); 3] = [
    (177, "Wear_Leveling_Count", "SAMSUNG"),
    (202, "Percent_Lifetime_Remain", ""),
    (233, "Media_Wearout_Indicator", "INTEL"),
];
const TEMPERATURES: [u8; 2] = [190, 194];

pub(super) fn reading(output: &Output, status: &Status) -> Reading {
    let attributes = output.ata_smart_attributes.as_ref().map_or(&[][..], |all| &all.table);
    let failed = attributes.iter().filter(|one| one.when_failed.as_deref() == Some("now"));
    let problems = failed.filter_map(|one| match one.id {
        id if TEMPERATURES.contains(&id) => Some(Problem::Temperature),
        _ => one.flags.prefailure.then_some(Problem::Health),
    });
    // For an SSD that it does not know, smartctl prints the names that these two have on hard disks.
    let is_unknown_ssd = output.rotation_rate == Some(0) && output.in_smartctl_database == Some(false);
    let counts = COUNTS.iter().filter(|(_, id, _)| !(is_unknown_ssd && [197, 198].contains(id)));
    let errors = counts.filter_map(|(kind, id, names)| {
        let is_it = |one: &&Attribute| one.id == *id && names.iter().any(|name| one.name.starts_with(name));
        Some((*kind, count(attributes.iter().find(is_it)?)?))
    });
    Reading {
        problems: problems.chain((!status.passed).then_some(Problem::Health)).collect(),
        has_failed_test: self_tests(output),
        errors: errors.collect(),
        wear: wear(output, attributes),
        ..Reading::default()
    }
}

/// The count in an attribute. Its raw value can hold several numbers; smartctl prints the count first, as in `8 (0 2)`.
fn count(attribute: &Attribute) -> Option<u64> {
    let text = attribute.raw.string.as_str();
    let first = text.split_once(" (").or(text.split_once('/')).map_or(text, |(first, _)| first);
    first.parse::<u32>().ok().map(u64::from)
}

fn wear(output: &Output, attributes: &[Attribute]) -> Option<u8> {
    let model = output.model_name.as_deref()?.to_uppercase();
    let is_it = |one: &&Attribute| {
        LIFE_LEFT.iter().any(|(id, name, maker)| one.id == *id && one.name == *name && model.contains(maker))
    };
    100_u8.checked_sub(attributes.iter().find(is_it)?.value?)
}

fn self_tests(output: &Output) -> Option<bool> {
    let log = output.ata_smart_self_test_log.as_ref()?.values().next()?;
    Some(has_failed(log.table.iter().map(|test| match (test.kind.value & 0x7f, test.status.value >> 4) {
        (_, 3..=8) => Test::Failed,
        (2, 0) => Test::AllPassed,
        _ => Test::Other,
    })))
}

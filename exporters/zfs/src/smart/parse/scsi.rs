//! SAS disks: informational exceptions, the list of grown defects, and the logs of errors and
//! self-tests (SPC-4).

use serde::Deserialize as _;

use super::wire::{Output, ScsiTest, Status};
use super::{Errors, Problem, Reading, Test, Unread, has_failed, malformed};

/// The log has room for so many self-tests.
const TESTS: usize = 20;
/// The additional sense code of warnings, and its qualifiers that are about the temperature.
const WARNING: u8 = 0x0b;
const TEMPERATURE: [u8; 5] = [0x01, 0x0a, 0x0b, 0x0c, 0x0d];

pub(super) fn reading(output: &Output, status: &Status) -> Result<Reading, Unread> {
    let is_heat = status
        .scsi
        .as_ref()
        .is_some_and(|sense| sense.asc == WARNING && TEMPERATURE.contains(&sense.ascq));
    let problem = if is_heat {
        Problem::Temperature
    } else {
        Problem::Health
    };
    let uncorrected = output.scsi_error_counter_log.as_ref().and_then(|logs| {
        logs.values()
            .map(|log| log.total_uncorrected_errors)
            .reduce(u64::saturating_add)
    });
    let pending = output
        .scsi_pending_defects
        .as_ref()
        .and_then(|defects| defects.count);
    let errors = [
        (Errors::Pending, pending),
        (Errors::Reallocated, output.scsi_grown_defect_list),
        (Errors::Media, uncorrected),
    ];
    Ok(Reading {
        problems: if status.passed {
            [].into()
        } else {
            [problem].into()
        },
        has_failed_test: self_tests(output)?,
        errors: errors
            .into_iter()
            .filter_map(|(kind, count)| Some((kind, count?)))
            .collect(),
        wear: output.scsi_percentage_used_endurance_indicator,
        ..Reading::default()
    })
}

fn self_tests(output: &Output) -> Result<Option<bool>, Unread> {
    let entries =
        (0..TESTS).filter_map(|number| output.rest.get(&format!("scsi_self_test_{number}")));
    let tests: Result<Vec<ScsiTest>, _> = entries.map(ScsiTest::deserialize).collect();
    let tests = tests.map_err(|error| malformed(&error.to_string()))?;
    let outcomes = tests
        .iter()
        .map(|test| match (test.code.value, test.result.value) {
            (_, 4..=7) => Test::Failed,
            (2 | 6, 0) => Test::AllPassed,
            _ => Test::Other,
        });
    // Without a log, it is not known whether a test has failed.
    if tests.is_empty() {
        return Ok(None);
    }
    Ok(Some(has_failed(outcomes)))
}

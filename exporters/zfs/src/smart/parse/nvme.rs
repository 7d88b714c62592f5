//! NVMe disks: the logs "SMART / Health Information" and "Device Self-test" of the NVM Express Base
//! Specification.

use super::wire::{Output, Status};
use super::{Errors, Problem, Reading, Test, Unread, has_failed, malformed};

/// The bits of the critical warning. Health is "reliability degraded", the loss of the backup
/// power, and those that are defined later.
const WARNINGS: [(u8, Problem); 4] = [
    (0x01, Problem::Spare),
    (0x02, Problem::Temperature),
    (0x08, Problem::ReadOnly),
    (0xf4, Problem::Health),
];

pub(super) fn reading(output: &Output, status: &Status) -> Result<Reading, Unread> {
    let log = output
        .nvme_smart_health_information_log
        .as_ref()
        .ok_or_else(|| malformed("it has no health log"))?;
    if status.passed != (log.critical_warning == 0) {
        return Err(malformed("the assessment and the critical warning differ"));
    }
    let tests = output.nvme_self_test_log.as_ref().map(|tests| {
        tests.table.iter().flatten().map(|test| {
            match (test.self_test_code.value, test.self_test_result.value) {
                (_, 5..=7) => Test::Failed,
                (2, 0) => Test::AllPassed,
                _ => Test::Other,
            }
        })
    });
    let warnings = WARNINGS
        .iter()
        .filter(|(bits, _)| log.critical_warning & bits != 0);
    Ok(Reading {
        problems: warnings.map(|(_, problem)| *problem).collect(),
        has_failed_test: tests.map(has_failed),
        errors: log
            .media_errors
            .as_u64()
            .map(|count| (Errors::Media, count))
            .into_iter()
            .collect(),
        wear: Some(log.percentage_used),
        ..Reading::default()
    })
}

//! NVMe disks: the logs "SMART / Health Information" and "Device Self-test" of the NVM Express Base
//! Specification.

use super::wire::{NvmeHealth, Output, Status};
use super::{Errors, Problem, Reading, Test, Unread, has_failed, malformed, printable};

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

    // A bridge may report success without data. smartctl then prints its own buffer of zeros.
    let has_model = output.model_name.as_deref().and_then(printable).is_some();
    if is_blank(log) || output.is_usb_nvme() && !has_model {
        return Err(Unread::Empty);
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
    // On USB the log is not read, so nothing would end a failure. One that an earlier release has
    // stored may be of a random entry.
    let has_failed_test = if output.is_usb_nvme() {
        Some(false)
    } else {
        tests.map(has_failed)
    };

    let warnings = WARNINGS
        .iter()
        .filter(|(bits, _)| log.critical_warning & bits != 0);
    Ok(Reading {
        problems: warnings.map(|(_, problem)| *problem).collect(),
        has_failed_test,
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

/// A disk in a host has been read from. smartctl leaves out a temperature of 0 K.
fn is_blank(log: &NvmeHealth) -> bool {
    log.critical_warning == 0
        && log.percentage_used == 0
        && log.media_errors.as_u64() == Some(0)
        && log.host_reads == Some(0.into())
        && log.temperature.is_none()
}

//! Parses the output of `smartctl --json`. Pure functions.

mod ata;
mod nvme;
mod scsi;
mod wear;
mod wire;

use std::collections::{BTreeMap, BTreeSet};

use crate::disks::Medium;
use wire::Output;

/// The bits of the exit status for a wrong command line and for a device that cannot be opened or
/// identified.
const NOT_ASKED: u8 = 0b11;
/// The bit of the exit status for a disk that reports a failure.
const DISK_FAILING: u8 = 0b1000;
/// The longest text that is taken from the output, in letters.
const TEXT_LIMIT: usize = 200;

gjallarhorn_metrics::label_values! {
    /// What a disk reports about itself.
    pub enum Problem {
        /// Its overall assessment is "failed", or an attribute that predicts a failure is at its
        /// threshold.
        Health = "health",
        /// It accepts no more writes.
        ReadOnly = "read_only",
        /// A self-test has failed, and no extended one has passed since.
        SelfTest = "self_test",
        /// It has too few spare blocks.
        Spare = "spare",
        /// It is outside its range of temperatures.
        Temperature = "temperature",
    }
}

gjallarhorn_metrics::label_values! {
    /// What a disk counts.
    pub enum Errors {
        /// Sectors that it has replaced; for SAS, its grown defects.
        Reallocated = "reallocated",
        /// Sectors that it cannot read now.
        Pending = "pending",
        /// Sectors that it could not read in its own scan.
        Uncorrectable = "uncorrectable",
        /// Requests to a SATA disk that have failed because the data could not be read.
        Read = "read",
        /// Requests to an NVMe or SAS disk that have failed because of its medium.
        Media = "media",
        /// Transfers that were damaged between the disk and its controller (CRC errors).
        Cable = "cable",
    }
}

/// What smartctl says about one device.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// The serial number of the disk.
    pub serial: Option<String>,
    /// Its model.
    pub model: Option<String>,
    /// What kind of disk it is.
    pub medium: Option<Medium>,
    /// Whether it speaks SCSI, so that it can have two paths.
    pub is_scsi: bool,
    /// Whether smartctl has spoken NVMe to a USB bridge, whatever is behind that.
    pub(super) is_usb_nvme: bool,
    /// Its health, or why there is none.
    pub reading: Result<Reading, Unread>,
}

/// The health of a disk. What it does not tell is missing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reading {
    /// What it reports, apart from self-tests.
    pub problems: BTreeSet<Problem>,
    /// Whether a self-test has failed, and no extended one has passed since.
    pub has_failed_test: Option<bool>,
    /// What it has counted.
    pub errors: BTreeMap<Errors, u64>,
    /// Its temperature in °C.
    pub temperature: Option<i16>,
    /// How many percent of its rated writes are used.
    pub wear: Option<u8>,
    /// For how many hours it has had power.
    pub hours: Option<u64>,
}

/// Why there is no reading.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unread {
    /// The disk is in standby.
    #[error("it is asleep")]
    Asleep,
    /// The disk or its bridge does not tell whether it is in standby.
    #[error("it does not report whether it is asleep")]
    ModeUnknown,
    /// smartctl does not know the USB bridge.
    #[error("smartctl does not know its USB bridge")]
    UnknownBridge,
    /// The device has no SMART.
    #[error("it has no SMART")]
    Unsupported,
    /// smartctl says "passed", but the disk or its bridge has sent nothing that shows it.
    #[error("it answers without data")]
    Empty,
    /// smartctl has failed, with this message.
    #[error("{0}")]
    Failed(String),
    /// The output is not what smartctl writes.
    #[error("the output of smartctl is not valid: {0}")]
    Malformed(String),
}

/// What `smartctl --scan` says.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scan {
    /// The version of smartctl, such as 7, 4.
    pub version: Vec<u32>,
    /// The disks behind MegaRAID controllers: the number of the SCSI host, and that of the disk.
    pub megaraid: Vec<(u32, u32)>,
}

/// Parses the output of `smartctl --scan --json`.
///
/// # Errors
/// It is not valid, or smartctl has failed.
pub fn scan(text: &str) -> Result<Scan, Unread> {
    let output = output(text)?;
    if output.smartctl.exit_status != 0 {
        return Err(why_not(&output));
    }
    let numbers = |device: &wire::Device| {
        let host = device.name.strip_prefix("/dev/bus/")?;
        let disk = device.kind.strip_prefix("megaraid,")?;
        host.parse().ok().zip(disk.parse().ok())
    };
    Ok(Scan {
        megaraid: output.devices.iter().filter_map(numbers).collect(),
        version: output.smartctl.version,
    })
}

/// Parses the output of smartctl about one device.
#[must_use]
pub fn answer(text: &str) -> Answer {
    let output = match output(text) {
        Ok(output) => ata::without_damaged_tables(output),
        Err(unread) => return Answer::from(unread),
    };
    let protocol = output
        .device
        .as_ref()
        .map(|device| device.protocol.as_str());
    let medium = output
        .rotation_rate
        .map(|rate| if rate == 0 { Medium::Ssd } else { Medium::Hdd });
    let model = output
        .model_name
        .as_deref()
        .or(output.scsi_model_name.as_deref())
        .and_then(printable);
    // Without a model, the protocol is only what smartctl has tried.
    let is_nvme = protocol == Some("NVMe") && (model.is_some() || !output.is_usb_nvme());
    Answer {
        serial: output.serial_number.as_deref().and_then(printable),
        model,
        medium: if is_nvme { Some(Medium::Nvme) } else { medium },
        is_scsi: protocol == Some("SCSI"),
        is_usb_nvme: output.is_usb_nvme(),
        reading: reading(&output, protocol),
    }
}

/// Whether this value of the option `-d` is for NVMe behind a USB bridge, such as `sntjmicron`.
pub(super) fn is_nvme_bridge(kind: &str) -> bool {
    kind.starts_with("snt")
}

/// Whether the same output has a failing attribute; `None` if it cannot show that.
pub(super) fn has_failed_attribute(text: &str) -> Option<bool> {
    ata::has_failed_attribute(output(text).ok()?)
}

/// How many errors the ATA log in the same output has counted, and how many failed reads are among
/// those after the first `seen`.
pub(super) fn failed_reads(text: &str, seen: u64) -> Option<(u64, u64)> {
    ata::failed_reads(output(text).ok()?, seen)
}

/// Whether the output says that the disk does not accept commands. It is stopped, or dead.
pub(super) fn is_not_ready(text: &str) -> bool {
    output(text).is_ok_and(|output| output.says("device is NOT READY"))
}

impl From<Unread> for Answer {
    fn from(unread: Unread) -> Answer {
        Answer {
            serial: None,
            model: None,
            medium: None,
            is_scsi: false,
            is_usb_nvme: false,
            reading: Err(unread),
        }
    }
}

fn output(text: &str) -> Result<Output, Unread> {
    let output: Output =
        serde_json::from_str(text).map_err(|error| malformed(&error.to_string()))?;
    match output.json_format_version.first() {
        Some(1) => Ok(output),
        _ => Err(malformed("it has another format than version 1")),
    }
}

fn reading(output: &Output, protocol: Option<&str>) -> Result<Reading, Unread> {
    let exit = output.smartctl.exit_status;
    // A status is worth nothing if smartctl could not ask the disk.
    if exit & NOT_ASKED != 0 {
        return Err(why_not(output));
    }
    let Some(status) = &output.smart_status else {
        return Err(why_not(output));
    };
    if status.passed && exit & DISK_FAILING != 0 {
        return Err(malformed(
            "the disk has passed, but the exit status says that it is failing",
        ));
    }
    let own = match protocol {
        Some("ATA") => ata::reading(output, status),
        Some("NVMe") => nvme::reading(output, status)?,
        Some("SCSI") => scsi::reading(output, status)?,
        _ => return Err(malformed("it names no known protocol")),
    };
    // A SCSI disk without a sensor has 0.
    let celsius = output
        .temperature
        .as_ref()
        .and_then(|temperature| temperature.current);
    let temperature = celsius.filter(|celsius| (-40..=150).contains(celsius) && *celsius != 0);
    let hours = output
        .power_on_time
        .as_ref()
        .and_then(|time| time.hours)
        .filter(|hours| *hours < 1_000_000);
    let reading = Reading {
        temperature: temperature.and_then(|celsius| celsius.try_into().ok()),
        hours,
        ..own
    };

    let nothing = Reading {
        has_failed_test: reading.has_failed_test.filter(|has_failed| !has_failed),
        ..Reading::default()
    };
    if reading == nothing && cannot_fail(output) {
        return Err(Unread::Empty);
    }
    Ok(reading)
}

/// Whether smartctl would say "passed" of any disk: it judges by attributes and has none, or a SCSI
/// disk has its warnings switched off.
fn cannot_fail(output: &Output) -> bool {
    let attributes = output.ata_smart_attributes.as_ref();
    let support = output.smart_support.as_ref();
    output.says("based on an Attribute check") && attributes.is_none_or(|all| all.table.is_empty())
        || support.is_some_and(|support| support.enabled == Some(false))
}

/// Why the output has no assessment of the disk.
fn why_not(output: &Output) -> Unread {
    let says = |words: &str| output.says(words);
    match &output.smart_support {
        // smartctl takes every error of its question for the mode SLEEP, also a missing right.
        _ if says("Device is in SLEEP mode")
            || says("CHECK POWER MODE") && output.serial_number.is_none() =>
        {
            Unread::ModeUnknown
        }
        _ if says("Device is in ")
            || says("device is NOT READY")
            || says("device becoming ready") =>
        {
            Unread::Asleep
        }
        _ if says("Unknown USB bridge") => Unread::UnknownBridge,
        _ if says("Unsupported USB bridge") || says("NO MEDIUM present") => Unread::Unsupported,
        // Before 7.3 there is no field for it.
        _ if says("lacks SMART capability") => Unread::Unsupported,
        // Disks that are made by a RAID controller.
        _ if says("please try adding '-d") || says("requires option '-d") => Unread::Unsupported,
        Some(support) if !support.available => Unread::Unsupported,
        Some(support) if support.enabled == Some(false) => Unread::Failed(
            "SMART is switched off in the disk; `sudo smartctl -s on DISK` switches it on"
                .to_owned(),
        ),
        _ => {
            let is_error = |line: &&str| {
                ["failed", "Failed", "error"]
                    .iter()
                    .any(|word| line.contains(word))
            };
            let error = output.lines().find(is_error).or(output.messages().next());
            let status = || {
                format!(
                    "smartctl has no assessment (exit status {})",
                    output.smartctl.exit_status
                )
            };
            Unread::Failed(error.and_then(printable).unwrap_or_else(status))
        }
    }
}

/// The outcome of one self-test.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Test {
    Failed,
    /// An extended one has passed.
    AllPassed,
    /// It was short, or aborted, or is still running.
    Other,
}

/// Whether a test has failed since the last one that read the whole disk. The newest comes first.
fn has_failed(mut tests: impl Iterator<Item = Test>) -> bool {
    tests.find(|test| *test != Test::Other) == Some(Test::Failed)
}

fn malformed(why: &str) -> Unread {
    Unread::Malformed(printable(why).unwrap_or_default())
}

/// A short text on one line; `None` if it is empty.
fn printable(text: &str) -> Option<String> {
    let letters = text.trim().chars().take(TEXT_LIMIT);
    let text: String = letters
        .map(|letter| {
            if letter.is_ascii_graphic() {
                letter
            } else {
                ' '
            }
        })
        .collect();
    Some(text.trim().to_owned()).filter(|text| !text.is_empty())
}

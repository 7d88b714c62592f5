//! The fields of `smartctl --json` that are used. Source: `ataprint.cpp`, `scsiprint.cpp` and
//! `nvmeprint.cpp` of smartmontools 7.3 to 7.5.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Number, Value};

#[derive(Deserialize)]
pub(super) struct Output {
    pub(super) json_format_version: Vec<u32>,
    pub(super) smartctl: Program,
    pub(super) device: Option<Device>,
    /// Of `--scan`.
    #[serde(default)]
    pub(super) devices: Vec<Device>,
    pub(super) serial_number: Option<String>,
    pub(super) model_name: Option<String>,
    pub(super) scsi_model_name: Option<String>,
    pub(super) rotation_rate: Option<u32>,
    pub(super) in_smartctl_database: Option<bool>,
    pub(super) smart_support: Option<Support>,
    pub(super) smart_status: Option<Status>,
    pub(super) temperature: Option<Temperature>,
    pub(super) power_on_time: Option<PowerOn>,
    pub(super) ata_smart_attributes: Option<Table<Attribute>>,
    pub(super) ata_smart_self_test_log: Option<BTreeMap<String, Table<AtaTest>>>,
    pub(super) ata_smart_error_log: Option<ErrorLogs>,
    pub(super) ata_device_statistics: Option<Statistics>,
    pub(super) endurance_used: Option<Endurance>,
    pub(super) nvme_smart_health_information_log: Option<NvmeHealth>,
    pub(super) nvme_self_test_log: Option<Table<Option<NvmeTest>>>,
    pub(super) scsi_grown_defect_list: Option<u64>,
    pub(super) scsi_pending_defects: Option<Defects>,
    pub(super) scsi_error_counter_log: Option<BTreeMap<String, ScsiErrors>>,
    pub(super) scsi_percentage_used_endurance_indicator: Option<u8>,
    /// With the keys that have a number in their name: `scsi_self_test_0`, and `smartctl_0012_u`
    /// for a line that has no field.
    #[serde(flatten)]
    pub(super) rest: BTreeMap<String, Value>,
}

impl Output {
    pub(super) fn messages(&self) -> impl Iterator<Item = &str> {
        self.smartctl
            .messages
            .iter()
            .map(|message| message.string.as_str())
    }

    /// The messages, and then the lines that have no field.
    pub(super) fn lines(&self) -> impl Iterator<Item = &str> {
        let unparsed = self
            .rest
            .iter()
            .filter(|(key, _)| key.starts_with("smartctl_"));
        self.messages()
            .chain(unparsed.filter_map(|(_, line)| line.as_str()))
    }

    /// Whether smartctl has spoken NVMe to a USB bridge.
    pub(super) fn is_usb_nvme(&self) -> bool {
        let device = self.device.as_ref();
        device
            .is_some_and(|device| device.protocol == "NVMe" && super::is_nvme_bridge(&device.kind))
    }

    pub(super) fn says(&self, words: &str) -> bool {
        self.lines().any(|line| line.contains(words))
    }
}

#[derive(Deserialize)]
pub(super) struct Program {
    pub(super) version: Vec<u32>,
    pub(super) exit_status: u8,
    #[serde(default)]
    pub(super) messages: Vec<Message>,
}

#[derive(Deserialize)]
pub(super) struct Message {
    pub(super) string: String,
}

#[derive(Deserialize)]
pub(super) struct Device {
    pub(super) name: String,
    #[serde(rename = "type")]
    pub(super) kind: String,
    pub(super) protocol: String,
}

#[derive(Deserialize)]
pub(super) struct Support {
    pub(super) available: bool,
    pub(super) enabled: Option<bool>,
}

#[derive(Deserialize)]
pub(super) struct Status {
    pub(super) passed: bool,
    pub(super) scsi: Option<Sense>,
}

#[derive(Deserialize)]
pub(super) struct Sense {
    pub(super) asc: u8,
    pub(super) ascq: u8,
}

#[derive(Deserialize)]
pub(super) struct Temperature {
    pub(super) current: Option<i32>,
}

#[derive(Deserialize)]
pub(super) struct PowerOn {
    pub(super) hours: Option<u64>,
}

#[derive(Deserialize)]
pub(super) struct Table<T> {
    #[serde(default = "Vec::new")]
    pub(super) table: Vec<T>,
}

#[derive(Deserialize)]
pub(super) struct ErrorLogs {
    pub(super) summary: Option<ErrorLog>,
}

/// The table has the last five errors.
#[derive(Deserialize)]
pub(super) struct ErrorLog {
    pub(super) count: Option<u64>,
    #[serde(default)]
    pub(super) table: Vec<LoggedError>,
}

#[derive(Deserialize)]
pub(super) struct LoggedError {
    pub(super) error_number: Option<u64>,
    /// Such as `Error: UNC at LBA = …`.
    #[serde(default)]
    pub(super) error_description: String,
}

#[derive(Deserialize)]
pub(super) struct Attribute {
    pub(super) id: u8,
    pub(super) name: String,
    pub(super) value: Option<u8>,
    pub(super) when_failed: Option<String>,
    pub(super) flags: Flags,
    pub(super) raw: Message,
}

#[derive(Deserialize)]
pub(super) struct Flags {
    pub(super) prefailure: bool,
}

#[derive(Deserialize)]
pub(super) struct Statistics {
    #[serde(default)]
    pub(super) pages: Vec<Page>,
}

#[derive(Deserialize)]
pub(super) struct Page {
    pub(super) number: u8,
    #[serde(default)]
    pub(super) table: Vec<Statistic>,
}

#[derive(Deserialize)]
pub(super) struct Statistic {
    pub(super) offset: u16,
    pub(super) value: Option<i64>,
    pub(super) flags: Validity,
}

#[derive(Deserialize)]
pub(super) struct Validity {
    pub(super) valid: bool,
}

#[derive(Deserialize)]
pub(super) struct Endurance {
    pub(super) current_percent: Option<u8>,
}

#[derive(Deserialize)]
pub(super) struct Defects {
    pub(super) count: Option<u64>,
}

#[derive(Deserialize)]
pub(super) struct Code {
    pub(super) value: u8,
}

#[derive(Deserialize)]
pub(super) struct AtaTest {
    #[serde(rename = "type")]
    pub(super) kind: Code,
    pub(super) status: Code,
}

#[derive(Deserialize)]
pub(super) struct NvmeHealth {
    pub(super) critical_warning: u8,
    pub(super) percentage_used: u8,
    /// 128 bits.
    pub(super) media_errors: Number,
    pub(super) host_reads: Option<Number>,
    pub(super) temperature: Option<i32>,
}

#[derive(Deserialize)]
pub(super) struct NvmeTest {
    pub(super) self_test_code: Code,
    pub(super) self_test_result: Code,
}

#[derive(Deserialize)]
pub(super) struct ScsiTest {
    pub(super) code: Code,
    pub(super) result: Code,
}

#[derive(Deserialize)]
pub(super) struct ScsiErrors {
    pub(super) total_uncorrected_errors: u64,
}

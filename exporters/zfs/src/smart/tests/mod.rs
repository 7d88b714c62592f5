//! Tests of the role with a made-up sysfs and a fake smartctl. Its answers are those in
//! `fixtures/smart`, which smartctl wrote for disks of QEMU and for a stand-in for USB bridges,
//! changed as the source of smartmontools says.

mod finding;
mod gone;
mod pages;
mod parsing;
mod resting;
mod sleeping;
mod usb;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::Mutex;
use std::time::Duration;

use gjallarhorn_service::health::Health;
use gjallarhorn_service::role::Role as _;
use gjallarhorn_service::testing::Stage;
use gjallarhorn_service::{Failure, Timestamp, bounded, config, lock};
use serde_json::{Value, json};

use super::exporter::Smart;
use super::timer::{self, Tools};
use crate::disks::Bays;

const HOUR: u64 = 3600;
const DAY: u64 = 24 * HOUR;

fn recorded(name: &str) -> String {
    bounded::read_text(
        &Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("fixtures/smart/{name}.json")),
        1 << 20,
    )
    .unwrap()
}

/// A recording with other values for some keys.
fn changed(name: &str, changes: &Value) -> Value {
    let mut output: Value = serde_json::from_str(&recorded(name)).unwrap();
    changes
        .as_object()
        .unwrap()
        .iter()
        .for_each(|(key, value)| output[key] = value.clone());
    output
}

fn attribute(id: u8, name: &str, raw: &str) -> Value {
    json!({"id": id, "name": name, "value": 100, "when_failed": "", "flags": {"prefailure": id == 5}, "raw": {"string": raw}})
}

/// A SATA hard disk with so many pending sectors.
fn hard_disk(serial: &str, pending: u64) -> Value {
    let table = [
        attribute(5, "Reallocated_Sector_Ct", "3"),
        attribute(197, "Current_Pending_Sector", &pending.to_string()),
    ];
    changed(
        "7.4-sata",
        &json!({"serial_number": serial, "rotation_rate": 5400, "ata_smart_attributes": {"table": table}}),
    )
}

/// A SAS hard disk.
fn sas(changes: &Value) -> Value {
    let healthy = json!({
        "smart_support": {"available": true, "enabled": true}, "smart_status": {"passed": true}, "rotation_rate": 7200,
        "scsi_grown_defect_list": 4, "temperature": {"current": 38},
        "scsi_error_counter_log": {"read": {"total_uncorrected_errors": 2}, "write": {"total_uncorrected_errors": 1}},
    });
    let mut output = changed("7.3-megaraid-no-smart", &healthy);
    changes
        .as_object()
        .unwrap()
        .iter()
        .for_each(|(key, value)| output[key] = value.clone());
    output
}

/// The output when smartctl ends early.
fn refusal(exit: u8, message: &str) -> String {
    let smartctl =
        json!({"version": [7, 4], "exit_status": exit, "messages": [{"string": message}]});
    json!({"json_format_version": [1, 0], "smartctl": smartctl}).to_string()
}

/// A disk of the fake smartctl.
#[derive(Clone, Default)]
struct Fake {
    output: String,
    is_asleep: bool,
    /// What smartctl says instead of the power mode.
    hides_mode: Option<&'static str>,
    /// The type without which smartctl does not know its bridge.
    needs_type: Option<&'static str>,
    /// The output if smartctl speaks NVMe to its USB bridge, which it does without `-d sat`.
    as_nvme: Option<String>,
    /// How often it was woken, and how often smartctl was run for it.
    woken: usize,
    asked: usize,
    /// The arguments of each of these runs.
    lines: Vec<String>,
}

/// The output for an ATA or SCSI disk, without the logs that `line` does not ask for.
fn with_logs_of(line: &str, output: &str) -> String {
    let Ok(Value::Object(mut keys)) = serde_json::from_str(output) else {
        return output.to_owned();
    };
    for (option, log) in [
        ("-l selftest", "_self_test_"),
        ("-l error", "ata_smart_error_log"),
        ("-l error", "scsi_error_counter_log"),
    ] {
        keys.retain(|key, _| line.contains(option) || !key.contains(log));
    }
    Value::Object(keys).to_string()
}

/// A host.
struct Machine {
    root: tempfile::TempDir,
    config: &'static str,
    /// By device, or by `megaraid,N`.
    disks: Mutex<BTreeMap<String, Fake>>,
    /// `None` if smartctl is not installed.
    version: Option<[u32; 2]>,
    /// The block device that is written to while the timer waits.
    busy: Option<&'static str>,
    now: u64,
}

impl Machine {
    fn new() -> Machine {
        let (root, now) = (tempfile::tempdir().unwrap(), 1_800_000_000);
        let machine = Machine {
            root,
            config: "{}",
            disks: Mutex::default(),
            version: Some([7, 4]),
            busy: None,
            now,
        };
        machine.write("proc/sys/kernel/random/boot_id", "first");
        machine
    }

    fn write(&self, path: &str, text: &str) {
        let path = self.root.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    /// Adds a block device at a SCSI address. `serial` is what the kernel knows.
    fn block(&self, name: &str, address: &str, serial: &str) {
        self.write(&format!("sys/devices/{address}/serial"), serial);
        self.write(&format!("sys/class/block/{name}/queue/rotational"), "1");
        let link = self
            .root
            .path()
            .join(format!("sys/class/block/{name}/device"));
        std::os::unix::fs::symlink(format!("../../../devices/{address}"), link).unwrap();
        self.use_disk(name);
    }

    /// Adds a disk on a SATA port.
    fn plug(&self, name: &str, output: &Value) {
        self.block(
            name,
            &format!("{}:0:0:0", name.as_bytes()[2]),
            output["serial_number"].as_str().unwrap(),
        );
        self.answers(name, output);
    }

    fn unplug(&self, name: &str) {
        fs::remove_dir_all(self.root.path().join("sys/class/block").join(name)).unwrap();
    }

    fn answers(&self, name: &str, output: &impl ToString) {
        self.with(name, |disk| disk.output = output.to_string());
    }

    fn with<T>(&self, name: &str, action: impl FnOnce(&mut Fake) -> T) -> T {
        action(lock(&self.disks).entry(name.to_owned()).or_default())
    }

    /// Writes to a block device.
    fn use_disk(&self, name: &str) {
        let path = format!("sys/class/block/{name}/stat");
        let before = bounded::read_text(&self.root.path().join(&path), 1 << 20)
            .unwrap_or("1 0 8 0 1 0 ".to_owned());
        self.write(&path, &(before + "8"));
    }

    /// Runs the timer so many seconds later.
    fn try_run(&mut self, later: u64) -> Result<String, Failure> {
        self.now += later;
        let config = config::parse("smart", self.config).unwrap();
        timer::run_with(&config, &Bays::default(), self.root.path(), self, self.now)
    }

    fn run(&mut self, later: u64) -> String {
        self.try_run(later).unwrap()
    }

    fn time(&self) -> Timestamp {
        Timestamp {
            unix: Duration::from_secs(self.now),
            ..Timestamp::now()
        }
    }

    /// A new exporter after its first round.
    fn stage(&self) -> Stage<Smart> {
        let stage = Stage::new(Smart::new(self.root.path(), &Health::new("test")));
        stage.rounds(self.time());
        stage
    }

    /// The samples whose name begins like this, without it.
    fn samples(&self, start: &str) -> Vec<String> {
        let page = self.stage().page(self.time());
        page.lines()
            .filter_map(|line| line.strip_prefix(start))
            .map(str::to_owned)
            .collect()
    }

    fn explain(&self) -> String {
        Smart::new(self.root.path(), &Health::new("test")).explain(self.time())
    }
}

impl Tools for Machine {
    fn smartctl(&self, arguments: &[&str]) -> Result<String, String> {
        let version = self.version.ok_or(timer::NO_SMARTCTL)?;
        let option = |name| {
            arguments
                .iter()
                .position(|word| *word == name)
                .map(|place| arguments[place + 1])
        };
        let mut disks = lock(&self.disks);
        if arguments.contains(&"--scan") {
            let raid = disks.keys().filter(|name| name.starts_with("megaraid"));
            let devices: Vec<_> = raid
                .map(|kind| json!({"name": "/dev/bus/0", "type": kind, "protocol": "SCSI"}))
                .collect();
            let smartctl = json!({"version": version, "exit_status": 0});
            return Ok(
                json!({"json_format_version": [1, 0], "smartctl": smartctl, "devices": devices})
                    .to_string(),
            );
        }
        let name = arguments.last().unwrap().strip_prefix("/dev/").unwrap();
        let disk = disks
            .get_mut(if name == "bus/0" {
                option("-d").unwrap()
            } else {
                name
            })
            .unwrap();
        let line = arguments.join(" ");
        disk.asked += 1;
        disk.lines.push(line.clone());

        // smartctl ignores `-n` for NVMe. A JMS583 hangs on the request for the log of self-tests,
        // until the kernel resets it (issue 256 of smartmontools).
        if let Some(output) = &disk.as_nvme
            && option("-d") != Some("sat")
        {
            let options = ["selftest", "error", "-a", "-x", "-t"];
            if arguments.iter().any(|word| options.contains(word)) {
                return Err("smartctl gave no answer within 60 s".to_owned());
            }
            return Ok(output.clone());
        }

        Ok(match (option("-n"), disk.hides_mode) {
            (Some("standby,3,5"), _) if version < [7, 3] => {
                refusal(1, "=======> INVALID ARGUMENT TO -n: standby,3,5")
            }
            _ if disk.needs_type.is_some() && option("-d").is_none() => {
                refusal(1, "Unknown USB bridge [0x1:0x2 (0x3)]")
            }
            _ if disk
                .needs_type
                .is_some_and(|kind| option("-d") != Some(kind)) =>
            {
                refusal(
                    2,
                    "Read Device Identity failed: scsi error unsupported field in scsi command",
                )
            }
            (Some("standby,3,5"), Some(message)) => refusal(5, message),
            (Some("standby,3,5"), None) if disk.is_asleep => {
                refusal(3, "Device is in STANDBY mode, exit(3)")
            }
            _ if option("-b") == Some("exit") && disk.output.contains("invalid SMART checksum") => {
                refusal(4, "invalid SMART checksum")
            }
            _ => {
                disk.woken += usize::from(std::mem::take(&mut disk.is_asleep));
                with_logs_of(&line, &disk.output)
            }
        })
    }

    fn pause(&self) {
        self.busy.iter().for_each(|name| self.use_disk(name));
    }
}

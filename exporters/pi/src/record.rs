//! Records what the role reads: sensors, some properties of the device tree, and the answers of the
//! firmware. The board's serial number and its MAC address are not among them.

use std::fs;
use std::path::Path;

use gjallarhorn_service::recording::{Entry, Recording};
use gjallarhorn_service::{Failure, bounded};
use nix::errno::Errno;

use crate::config::Config;
use crate::exporter::start_child;
use crate::parse::answer::{Answer, Device, Outcome};
use crate::parse::question::{self, Question};
use crate::parse::{ParseError, message};
use crate::source::firmware::AskFirmware;
use crate::source::machine::{CPU_CLOCK, Machine};

/// The largest file, and the most entries of a folder.
const LIMIT: usize = 4096;
const FILES: [&str; 3] = [
    "proc/sys/kernel/osrelease",
    "sys/devices/system/cpu/cpufreq/policy0/scaling_cur_freq",
    "sys/devices/system/cpu/cpufreq/policy0/cpuinfo_max_freq",
];
const PROPERTIES: [&str; 10] = [
    "model",
    "compatible",
    "system/linux,revision",
    "chosen/bootloader/build_timestamp",
    "chosen/power/max_current",
    "chosen/power/usb_max_current_enable",
    "chosen/power/usb_over_current_detected",
    "chosen/power/power_reset",
    "cooling_fan/compatible",
    "cooling_fan/status",
];
/// Folders of devices, and the files of each device without the digits in their names.
const CLASSES: [(&str, &[&str]); 3] = [
    (
        "sys/class/thermal",
        &[
            "type",
            "temp",
            "cur_state",
            "max_state",
            "trip_point__type",
            "trip_point__temp",
            "trip_point__hyst",
        ],
    ),
    ("sys/class/rtc", &["battery_voltage", "charging_voltage"]),
    (
        "sys/class/hwmon",
        &[
            "name",
            "in_lcrit_alarm",
            "fan_input",
            "pwm",
            "temp_input",
            "temp_label",
            "temp_crit",
        ],
    ),
];

/// Records the machine below `root`, if it is a Raspberry Pi. `state` is the folder for the lock of
/// the child process. Blocks.
///
/// # Errors
/// `absent` if it is not a Raspberry Pi; the child process cannot be started.
pub fn record(
    config: &Config,
    root: &Path,
    state: &Path,
    recording: &Recording,
) -> Result<(), Failure> {
    let machine = Machine::new(root);
    machine.identify()?;
    for name in PROPERTIES {
        if let Some(value) = recording.value(machine.property(name)) {
            recording.file(format!("proc/device-tree/{name}"), value);
        }
    }
    FILES
        .iter()
        .for_each(|path| recording.copy(root, path, LIMIT));
    if fs::symlink_metadata(machine.at(CPU_CLOCK)).is_ok() {
        recording.add(CPU_CLOCK, Entry::Folder);
    }
    firmware(
        &mut start_child(config, root, state)?,
        config,
        &config.devices(root),
        recording,
    );
    // Last, because the sensor of a disk may hang.
    CLASSES
        .iter()
        .for_each(|(class, files)| devices(root, class, files, recording));
    Ok(())
}

fn devices(root: &Path, class: &str, files: &[&str], recording: &Recording) {
    let list = |folder: &str| {
        let names = recording.value(bounded::list(&root.join(folder), LIMIT));
        names
            .inspect(|_| recording.add(folder, Entry::Folder))
            .unwrap_or_default()
    };
    for folder in list(class).iter().map(|device| format!("{class}/{device}")) {
        let is_wanted = |name: &&String| {
            files.contains(&name.replace(|one: char| one.is_ascii_digit(), "").as_str())
        };
        list(&folder)
            .iter()
            .filter(is_wanted)
            .for_each(|name| recording.copy(root, &format!("{folder}/{name}"), LIMIT));
        // The temperature of a disk is named after the end of this link.
        let link = format!("{folder}/device");
        let target = fs::read_link(root.join(&link)).unwrap_or_default();
        if let Some(name) = target
            .file_name()
            .filter(|name| name.as_encoded_bytes().starts_with(b"nvme"))
        {
            recording.add(link, Entry::Link(name.into()));
        }
    }
}

/// Asks every question once.
fn firmware(
    mailbox: &mut impl AskFirmware,
    config: &Config,
    devices: &Path,
    recording: &Recording,
) {
    let present = [Device::Gencmd, Device::Vcio]
        .into_iter()
        .filter(|device| devices.join(device.name()).exists());
    let present: Vec<Device> = present.collect();
    let file = |device: Device, name: &str, content: Vec<u8>| {
        if present.contains(&device) {
            recording.file(format!("dev/{}/{name}", device.name()), content);
        }
    };
    for question in question::ALL {
        let answer = recording
            .value(mailbox.exchange(&[question], config.deadline.get()))
            .into_iter()
            .flatten()
            .next();
        let Some(Answer { device, outcome }) = answer else {
            present
                .iter()
                .for_each(|device| file(*device, &question.name(), errno(Errno::ETIMEDOUT as i32)));
            continue;
        };
        if matches!(question, Question::Text(_)) && device == Device::Vcio {
            // The first choice could not be opened.
            file(Device::Gencmd, "open", errno(Errno::EACCES as i32));
        }
        match outcome {
            Outcome::OpenFailed(number) => file(device, "open", errno(number)),
            Outcome::CallFailed(number) => file(device, &question.name(), errno(number)),
            Outcome::Message(bytes) => file(device, &question.name(), content(question, &bytes)),
            Outcome::NotAsked(_) => file(device, &question.name(), MALFORMED.into()),
        }
    }
}

/// Neither a text nor a number that the firmware would answer.
const MALFORMED: &str = "malformed\n";

fn errno(number: i32) -> Vec<u8> {
    format!("errno {number}\n").into_bytes()
}

/// The file for an answer, in the format of `source/recorded.rs`.
fn content(question: Question, bytes: &[u8]) -> Vec<u8> {
    let parsed = match question {
        Question::Text(_) => message::text(bytes).map(|text| [text, b"\n"].concat()),
        Question::Tag(tag) => message::number(bytes, tag).map(|number| match tag.request().1[..] {
            [about, _] => format!("{about} {number}\n").into_bytes(),
            _ => format!("{number}\n").into_bytes(),
        }),
    };
    parsed.unwrap_or_else(|error| match error {
        ParseError::Unknown => b"unanswered\n".to_vec(),
        ParseError::Refused(_) => errno(Errno::EINVAL as i32),
        ParseError::Malformed(_) => MALFORMED.into(),
    })
}

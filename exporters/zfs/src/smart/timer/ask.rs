//! Decides whether a disk can be asked without waking it or keeping it awake, and asks it.

use gjallarhorn_host::root::Root;

use super::Tools;
use super::devices::Device;
use crate::disks::Medium;
use crate::smart::config::{Config, DiskKey};
use crate::smart::parse::{self, Answer, Scan, Unread};
use crate::smart::readings::{Disk, State};

/// Identity, assessment, attributes and logs. With `u`, the JSON has the lines that have no field,
/// such as most errors and the warning of a wrong checksum.
const READ: [&str; 10] = [
    "--json=cu",
    "-i",
    "-H",
    "-A",
    "-l",
    "error",
    "-l",
    "selftest",
    "-l",
    "ssd",
];
/// Ends before any command that would wake the disk: if it is in standby, and also if it does not
/// tell.
const UNLESS_ASLEEP: [&str; 2] = ["-n", "standby,3,5"];
/// The first version that knows the second number, and the standby of SAS disks.
const KNOWS_STANDBY: [u32; 2] = [7, 3];
/// A question can restart the time after which a disk goes to sleep. So a hard disk that is not
/// used is left alone for longer than the longest such time that ATA can set, 5.5 hours.
const REST: u64 = 6 * 3600;
/// From this temperature on it is asked all the same, so that the end of the heat is seen.
const WARM: i16 = 50;
/// How often a device without SMART is tried again, and a disk in `wake` is woken.
const DAY: u64 = 86_400;
/// For so many seconds a disk that does not report whether it is asleep is watched for a read or a
/// write.
const WATCH: u32 = 12;

/// What all disks of a run share.
pub(super) struct Run<'a> {
    pub(super) config: &'a Config,
    pub(super) root: &'a Root,
    pub(super) tools: &'a dyn Tools,
    pub(super) scan: Scan,
    /// Seconds since 1970.
    pub(super) now: u64,
}

/// What came of a disk.
pub(super) enum Outcome {
    /// It was not asked, for this reason.
    Left(State, String),
    /// The answer, the output that it was parsed from, and the option `-d`.
    Asked(Box<Answer>, String, Option<String>),
}

/// Whether the configuration means this disk by `key`. `known` is what an earlier run has stored
/// about it.
pub(super) fn is_named(key: &DiskKey, device: &Device, known: Option<&Disk>) -> bool {
    let names = [
        device.identity.serial.as_ref(),
        device.identity.slot.as_ref(),
        device.kind.as_ref(),
    ];
    names.into_iter().flatten().any(|name| is_name(key, name))
        || known.is_some_and(|disk| is_serial(key, disk))
}

/// Whether `key` is the serial number of this disk.
pub(super) fn is_serial(key: &DiskKey, disk: &Disk) -> bool {
    is_name(key, &disk.serial)
}

fn is_name(key: &DiskKey, name: &str) -> bool {
    name == key.0 || crate::identity::printed(name) == key.0
}

impl Run<'_> {
    /// Reads a disk if that is possible now.
    pub(super) fn ask(&self, device: &Device, known: Option<&Disk>) -> Outcome {
        let named = self
            .config
            .types
            .iter()
            .find(|(key, _)| is_named(key, device, known));
        let kind = named
            .map(|(_, kind)| kind.0.as_str())
            .or(device.kind.as_deref());
        let is_due = known
            .and_then(|disk| disk.read)
            .is_none_or(|read| self.now.abs_diff(read) >= DAY);
        let may_wake = is_due
            && self
                .config
                .wake
                .iter()
                .any(|key| is_named(key, device, known));
        let medium = known
            .and_then(|disk| disk.medium)
            .or(device.identity.medium);
        let may_sleep = !may_wake && medium.is_none_or(|medium| medium == Medium::Hdd);
        if device.is_suspended && !may_wake {
            return Outcome::Left(State::Asleep, "the kernel has suspended it".to_owned());
        }
        // The type in the configuration may be new.
        let known = known.filter(|disk| named.is_none() || disk.kind.as_deref() == kind);
        if let Some(left) = known.and_then(|disk| self.reason_to_leave(device, disk, may_sleep)) {
            return left;
        }
        match self.read(device, kind, may_sleep) {
            // Nearly all bridges speak SAT, and udev has sent the same kind of command to this one
            // when it was connected.
            Outcome::Asked(answer, ..)
                if answer.reading == Err(Unread::UnknownBridge) && !device.is_removable =>
            {
                self.read(device, Some("sat"), may_sleep)
            }
            outcome => outcome,
        }
    }

    fn reason_to_leave(&self, device: &Device, known: &Disk, may_sleep: bool) -> Option<Outcome> {
        let (answered, traffic) = known.answered.as_ref()?;
        let age = self.now.abs_diff(*answered);
        if known.state == State::Unsupported {
            // Another disk may have taken its place, so it is tried once a day.
            if age >= DAY {
                return None;
            }
            return Some(Outcome::Left(State::Unsupported, known.why.clone()));
        }
        let is_unused = traffic.is_some() && *traffic == device.traffic(self.root);
        let is_cool = known
            .reading()
            .ok()??
            .temperature
            .is_none_or(|celsius| celsius < WARM);
        let why = "it was not used since then, and is left alone so that it can sleep";
        // A question would restart the timer after which the disk goes to sleep.
        if may_sleep && is_unused && is_cool && age < REST {
            return Some(Outcome::Left(State::Idle, why.to_owned()));
        }
        None
    }

    fn read(&self, device: &Device, kind: Option<&str>, may_sleep: bool) -> Outcome {
        if may_sleep {
            let knows_standby = self.scan.version.as_slice() >= KNOWS_STANDBY.as_slice();
            if knows_standby {
                match self.smartctl(device, kind, &UNLESS_ASLEEP) {
                    Outcome::Asked(answer, ..) if answer.reading == Err(Unread::ModeUnknown) => {}
                    outcome => return outcome,
                }
            }
            if !self.is_in_use(device) {
                let why = "it does not report whether it is asleep, so it is read only while it is in use";
                return Outcome::Left(State::Idle, why.to_owned());
            }
        }
        self.smartctl(device, kind, &[])
    }

    /// Whether the disk reads or writes within the next seconds.
    fn is_in_use(&self, device: &Device) -> bool {
        let Some(before) = device.traffic(self.root) else {
            return false;
        };
        (0..WATCH).any(|_| {
            self.tools.pause();
            device.traffic(self.root).is_some_and(|now| now != before)
        })
    }

    fn smartctl(&self, device: &Device, kind: Option<&str>, options: &[&str]) -> Outcome {
        let typed = kind.into_iter().flat_map(|kind| ["-d", kind]);
        let arguments: Vec<&str> = READ
            .iter()
            .chain(options)
            .copied()
            .chain(typed)
            .chain([&*device.path])
            .collect();
        let (answer, output) = match self.tools.smartctl(&arguments) {
            Ok(output) => (parse::answer(&output), output),
            Err(why) => (Unread::Failed(why).into(), String::new()),
        };
        Outcome::Asked(Box::new(answer), output, kind.map(str::to_owned))
    }
}

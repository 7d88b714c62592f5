//! Decides whether a disk can be asked without waking it or keeping it awake, and asks it.

use gjallarhorn_host::root::{Entry, Root};

use super::Tools;
use super::devices::Device;
use crate::disks::Medium;
use crate::smart::config::{Config, DiskKey};
use crate::smart::parse::{self, Answer, Scan, Unread};
use crate::smart::readings::{Disk, State};

/// Identity, assessment, attributes and wear. With `u`, the JSON has the lines that have no field,
/// such as most errors and the warning of a wrong checksum.
const READ: [&str; 6] = ["--json=cu", "-i", "-H", "-A", "-l", "ssd"];
/// Not for an NVMe disk on USB. The request for its self-tests resets some bridges, and others
/// answer with random entries (issues 256 and 648 of smartmontools).
const LOGS: [&str; 4] = ["-l", "error", "-l", "selftest"];
/// The type of nearly all bridges to SATA.
const SAT: &str = "sat";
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
    /// Without it, the disks are only listed.
    pub(super) has_smartctl: bool,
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

impl Outcome {
    /// Whether an ATA or SCSI disk has answered.
    fn may_give_logs(&self) -> bool {
        let Outcome::Asked(answer, ..) = self else {
            return false;
        };
        !answer.is_usb_nvme && matches!(answer.reading, Ok(_) | Err(Unread::Empty))
    }

    /// Whether `disk` has answered, or is asleep.
    fn is_still(&self, disk: &Disk) -> bool {
        let Outcome::Asked(answer, ..) = self else {
            return false;
        };
        answer.reading == Err(Unread::Asleep) || answer.serial.as_ref() == Some(&disk.serial)
    }

    /// Whether this second try tells more than a first one that has found no NVMe disk.
    fn shows_sata(&self, read_before: Option<&Disk>) -> bool {
        // An NVMe disk that has died must not pass for one that is idle or asleep.
        if read_before.is_some_and(|disk| disk.medium == Some(Medium::Nvme)) {
            return matches!(self, Outcome::Asked(answer, ..) if answer.reading.is_ok());
        }
        match self {
            Outcome::Asked(answer, ..) if read_before.is_none() => {
                answer.serial.is_some() || answer.reading == Err(Unread::Asleep)
            }
            _ => true,
        }
    }
}

/// Whether it may be a hard disk. `told` is what it has said of itself.
fn can_sleep(told: Option<Medium>, device: &Device) -> bool {
    told.or(device.identity.medium)
        .is_none_or(|medium| medium == Medium::Hdd)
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
    /// An LXC container sees the disks of its host in sysfs.
    fn is_of_other_host(&self, device: &Device) -> bool {
        let has = |path| !matches!(self.root.entry(path), Ok(Entry::Absent));
        has("run/systemd/container") && !has(device.path.trim_start_matches('/'))
    }

    /// Reads a disk if that is possible now.
    pub(super) fn ask(&self, device: &Device, known: Option<&Disk>) -> Outcome {
        if !self.has_smartctl && device.lacks_smart() {
            return Outcome::Left(State::Unsupported, Unread::Unsupported.to_string());
        }
        if !self.has_smartctl {
            return Outcome::Left(State::Unsupported, super::NO_SMARTCTL.to_owned());
        }
        if self.is_of_other_host(device) && !known.is_some_and(Disk::is_watched) {
            let why = "this container does not have its device";
            return Outcome::Left(State::Unsupported, why.to_owned());
        }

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
        if device.is_suspended && !may_wake {
            return Outcome::Left(State::Asleep, "the kernel has suspended it".to_owned());
        }

        let medium = known.and_then(|disk| disk.medium);
        let may_sleep = !may_wake && can_sleep(medium, device);
        // A new type in the configuration may help with a disk that was never read.
        let known = known
            .filter(|disk| named.is_none() || disk.read.is_some() || disk.kind.as_deref() == kind);
        if let Some(left) = known.and_then(|disk| self.reason_to_leave(device, disk, may_sleep)) {
            return left;
        }

        // An enclosure that had an NVMe disk may have a hard disk now.
        let sata_may_sleep =
            !may_wake && can_sleep(medium.filter(|medium| *medium != Medium::Nvme), device);
        let read_before = known.filter(|disk| disk.read.is_some());

        // A disk that has needed the second try gets it first: some bridges to SATA take a command
        // for NVMe as one to reset the disk.
        let mut as_sata = None;
        if let Some(disk) = read_before
            && kind.is_none()
            && disk.kind.as_deref() == Some(SAT)
        {
            let outcome = self.read(device, Some(SAT), sata_may_sleep);
            if outcome.is_still(disk) {
                return outcome;
            }
            as_sata = Some(outcome);
        }

        let first = self.read(device, kind, may_sleep);
        let Outcome::Asked(answer, ..) = &first else {
            return first;
        };
        let is_unknown = answer.reading == Err(Unread::UnknownBridge);
        // smartctl always speaks NVMe to an enclosure that takes both kinds of disk.
        let lacks_nvme = answer.is_usb_nvme && answer.model.is_none();
        // udev has sent a command of SAT to each bridge when it was connected, but not to a stick.
        if !(is_unknown || lacks_nvme) || device.is_removable {
            return first;
        }

        let second = as_sata.unwrap_or_else(|| self.read(device, Some(SAT), sata_may_sleep));
        if lacks_nvme && !second.shows_sata(read_before) {
            return first;
        }
        second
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

    /// Asks for all that the disk can tell without harm.
    fn smartctl(&self, device: &Device, kind: Option<&str>, options: &[&str]) -> Outcome {
        // Only an answer of this run shows what is in an enclosure.
        if device.is_usb || kind.is_some_and(parse::is_nvme_bridge) {
            let outcome = self.once(device, kind, options);
            if !outcome.may_give_logs() {
                return outcome;
            }
        }
        self.once(device, kind, &[&LOGS, options].concat())
    }

    fn once(&self, device: &Device, kind: Option<&str>, options: &[&str]) -> Outcome {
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

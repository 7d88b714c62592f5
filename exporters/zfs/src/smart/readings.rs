//! The file that the timer writes and the exporter reads. It is on the host, so that a new pod
//! knows what the old one knew.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_host::root::Root;
use gjallarhorn_service::text::span;
use gjallarhorn_service::{Failure, FailureKind};
use serde::{Deserialize, Serialize};

use super::growth::Growth;
use super::parse::{self, Errors, Problem, Reading, Unread};
use crate::disks::Medium;

/// Why no disk is read on a host without smartmontools.
pub(super) const NO_SMARTCTL: &str =
    "smartctl is not installed on the host. Run: sudo apt install smartmontools";
/// The file, below the root of the host.
pub(crate) const FILE: &str = "var/lib/gjallarhorn-smart/disks.json";
/// The layout of the file.
pub(super) const VERSION: u32 = 1;
/// After so many seconds the timer has missed three runs.
const MAX_AGE: u64 = 35 * 60;
/// The largest file.
const LIMIT: usize = 16 * 1024 * 1024;

gjallarhorn_metrics::label_values! {
    /// What happened to a disk in the last run.
    #[derive(Default, Serialize, Deserialize)]
    #[serde(rename_all = "lowercase")]
    pub(crate) enum State {
        /// It was read.
        Read = "read",
        /// It is in standby.
        Asleep = "asleep",
        /// It was not asked, because that could wake it or keep it awake.
        #[default]
        Idle = "idle",
        /// It has no SMART, or the host has no smartctl.
        Unsupported = "unsupported",
        /// smartctl has failed, or its output is not valid.
        Failed = "failed",
    }
}

/// The last run of the timer. Times are seconds since 1970.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Readings {
    pub(super) version: u32,
    pub(super) written: u64,
    /// The id of the boot in which the disks had these device names.
    pub(super) boot: Option<String>,
    /// Why no disk could be read.
    pub(super) error: Option<String>,
    /// What the configuration names, and is no disk of this host.
    pub(super) unused_keys: Vec<String>,
    pub(super) disks: Vec<Disk>,
    /// Disks that may come back.
    pub(super) gone: Vec<Disk>,
}

/// What is known of a disk.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Disk {
    /// What the timer knows it by without asking it.
    pub(super) key: String,
    pub(super) serial: String,
    pub(super) name: String,
    pub(super) model: String,
    pub(super) medium: Option<Medium>,
    pub(super) is_scsi: bool,
    pub(super) device: String,
    /// The option `-d` with which smartctl can read it.
    pub(super) kind: Option<String>,
    /// The arguments by which smartctl finds it.
    pub(super) arguments: String,
    pub(super) state: State,
    /// Why it was not read.
    pub(super) why: String,
    /// Whether that is because of output that is not valid.
    pub(super) is_malformed: bool,
    pub(super) first_seen: u64,
    pub(super) last_seen: u64,
    /// When smartctl last gave a reading or said that it has no SMART, and the kernel's counts of
    /// its reads and writes then.
    pub(super) answered: Option<(u64, Option<String>)>,
    /// The time of the last reading.
    pub(super) read: Option<u64>,
    /// The JSON of smartctl for that reading.
    pub(super) output: String,
    /// From the last reading that had the log of self-tests.
    pub(super) has_failed_test: bool,
    /// From the last reading that had the attributes and their thresholds.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) has_failed_attribute: bool,
    pub(super) errors: BTreeMap<String, Growth>,
    /// How many errors its ATA log has counted, and how many of them were failed reads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) logged: Option<(u64, u64)>,
    /// Whether it is expected to stay.
    #[serde(default, skip_serializing_if = "Stay::is_free")]
    pub(super) stay: Stay,
    /// When it became a member of a volume, until it has taken the place of another disk.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) joined: Option<u64>,
}

/// Whether a disk may go.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Stay {
    /// It is in no volume, was never read, or was replaced or excused.
    #[default]
    Free,
    /// It is a member of a volume: of a RAID controller or of LVM.
    Fixed,
    /// It was a member, and the run at this time has not found it.
    Missed(u64),
}

impl Stay {
    fn is_free(&self) -> bool {
        *self == Stay::Free
    }
}

#[derive(Deserialize)]
struct Version {
    version: u32,
}

impl Readings {
    /// Parses the file.
    ///
    /// # Errors
    /// `unsupported` if a newer program wrote it, otherwise `malformed`.
    pub fn parse(bytes: &[u8]) -> Result<Readings, Failure> {
        let failure = |kind| Failure::new(kind, "read", format!("/{FILE}"));
        let malformed = |error| failure(FailureKind::Malformed).because(error);
        let Version { version } = serde_json::from_slice(bytes).map_err(malformed)?;
        if version != VERSION {
            return Err(failure(FailureKind::Unsupported)
                .because("a newer version wrote it. Install that version again, or delete it"));
        }

        let mut readings: Readings = serde_json::from_slice(bytes).map_err(malformed)?;
        for disk in readings.disks.iter_mut().chain(&mut readings.gone) {
            disk.forget_empty_answer();
        }
        Ok(readings)
    }

    /// Reads the file of the host below `root`, however old it is. Blocks.
    pub(super) fn load(root: &Root) -> Result<Readings, Failure> {
        Readings::parse(&root.read(FILE, LIMIT)?)
    }

    /// The same, if it is from a run that worked and that still says something about the host at
    /// `now`.
    pub(super) fn current(root: &Root, now: u64) -> Result<Readings, Failure> {
        let readings = Readings::load(root)?;
        // On such a host nobody misses the timer.
        if !readings.watches_any() {
            return Ok(readings);
        }

        let failure =
            |kind, why: String| Err(Failure::new(kind, "use", format!("/{FILE}")).because(why));
        let age = now.abs_diff(readings.written);
        let advice = "See `systemctl status gjallarhorn-smart.timer gjallarhorn-smart`";
        if age > MAX_AGE {
            let age = span(Duration::from_secs(age));
            return failure(
                FailureKind::Timeout,
                format!("the timer has not written it for {age}. {advice}"),
            );
        }
        if boot(root)
            .zip(readings.boot.as_ref())
            .is_some_and(|(now, then)| now != *then)
        {
            return failure(
                FailureKind::Timeout,
                format!("the timer has not written it since the boot. {advice}"),
            );
        }
        match readings.error {
            Some(error) => failure(FailureKind::Refused, error),
            None => Ok(readings),
        }
    }

    /// Whether the host has or had a disk with SMART, or may have one that was not found.
    pub(super) fn watches_any(&self) -> bool {
        self.error.is_some() || self.disks.iter().chain(&self.gone).any(Disk::is_watched)
    }
}

/// The id of this boot.
pub(super) fn boot(root: &Root) -> Option<String> {
    root.text("proc/sys/kernel/random/boot_id", 64)
        .ok()
        .map(|id| id.trim().to_owned())
}

impl Disk {
    /// Releases up to 0.6.0 stored an answer without data as a reading. Such a disk was never read.
    fn forget_empty_answer(&mut self) {
        if parse::answer(&self.output).reading != Err(Unread::Empty) {
            return;
        }
        (self.read, self.answered, self.medium) = (None, None, None);
        self.output.clear();
        self.errors.remove(Errors::Media.word());
        if self.state == State::Read {
            (self.state, self.why) = (State::Idle, Unread::Empty.to_string());
        }
    }

    /// The last reading; `None` if it has none, and nothing is wrong with that.
    ///
    /// # Errors
    /// The last attempt has failed, or the stored output is not valid.
    pub(super) fn reading(&self) -> Result<Option<Reading>, Failure> {
        let failure = |kind| Failure::new(kind, "read the SMART data of", &self.device);
        match self.state {
            State::Failed if self.is_malformed => {
                Err(failure(FailureKind::Malformed).because(self.why.clone()))
            }
            State::Failed => Err(failure(FailureKind::Refused).because(self.why.clone())),
            State::Unsupported => Ok(None),
            State::Asleep | State::Idle if self.read.is_none() => Ok(None),
            State::Read | State::Asleep | State::Idle => {
                let malformed = |unread: Unread| failure(FailureKind::Malformed).because(unread);
                let mut reading = parse::answer(&self.output).reading.map_err(malformed)?;
                // A failure stays when a later answer lacks its log or table.
                if reading.has_failed_test.unwrap_or(self.has_failed_test) {
                    reading.problems.insert(Problem::SelfTest);
                }
                if self.has_failed_attribute {
                    reading.problems.insert(Problem::Health);
                }
                // Sectors have not become readable because their log or table is missing.
                let pending = self
                    .errors
                    .get(Errors::Pending.word())
                    .map_or(0, Growth::count);
                if pending > 0 && (self.is_scsi || reading.errors.is_empty()) {
                    reading.errors.entry(Errors::Pending).or_insert(pending);
                }
                if let Some((_, failed @ 1..)) = self.logged {
                    reading.errors.entry(Errors::Read).or_insert(failed);
                }
                Ok(Some(reading))
            }
        }
    }

    /// Whether it has SMART, or may have.
    pub(super) fn is_watched(&self) -> bool {
        self.state != State::Unsupported || self.read.is_some()
    }

    /// Whether it was not read because the host has no smartctl.
    pub(super) fn lacks_smartctl(&self) -> bool {
        self.why == NO_SMARTCTL
    }

    /// Whether it is in a volume of a RAID controller.
    pub(super) fn is_behind_controller(&self) -> bool {
        self.device.starts_with("megaraid,")
    }

    /// Since when it is missed.
    pub(super) fn missed_since(&self) -> Option<u64> {
        match self.stay {
            Stay::Missed(since) => Some(since),
            Stay::Free | Stay::Fixed => None,
        }
    }

    /// Whether the last reading is so new at `now` that its temperature still holds.
    pub(super) fn is_fresh(&self, now: u64) -> bool {
        self.read.is_some_and(|read| now.abs_diff(read) <= MAX_AGE)
    }

    /// By how much a count has grown lately.
    pub(super) fn new_errors(&self, kind: Errors) -> Option<u64> {
        self.errors.get(kind.word()).map(Growth::new_errors)
    }

    /// Takes a reading, which was parsed from `output`.
    pub(super) fn take(&mut self, reading: &Reading, output: String, now: u64) {
        let mut counts = reading.errors.clone();
        // Many SATA disks have no attribute for failed reads. One that is only missing in this
        // reading must not be replaced by another count.
        let has_attribute = counts.contains_key(&Errors::Read)
            || self.logged.is_none() && self.errors.contains_key(Errors::Read.word());
        let (seen, failed) = self.logged.unwrap_or_default();
        if !has_attribute && let Some((count, new)) = parse::failed_reads(&output, seen) {
            let failed = failed.saturating_add(new);
            self.logged = Some((count, failed));
            counts.insert(Errors::Read, failed);
        }
        for (kind, count) in &counts {
            self.errors
                .entry(kind.word().to_owned())
                .or_insert_with(|| Growth::new(*count))
                .update(*count, now);
        }
        // A count that is missing in one reading has not gone down.
        let missing = self
            .errors
            .iter_mut()
            .filter(|(kind, _)| counts.keys().all(|read| read.word() != *kind));
        missing.for_each(|(_, growth)| growth.keep(now));
        self.has_failed_test = reading.has_failed_test.unwrap_or(self.has_failed_test);
        self.has_failed_attribute =
            parse::has_failed_attribute(&output).unwrap_or(self.has_failed_attribute);
        (self.state, self.read, self.output) = (State::Read, Some(now), output);
    }
}

//! The background polls: the sampler every second, everything else more slowly. Each poll has its
//! own thread, so that a file that hangs, such as the sensor of a dying disk, delays no other poll.

use std::fs;
use std::path::Path;
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind, Timestamp, bounded, lock};

use crate::observe::{self, Sensor, Tree};
use crate::parse::question::{Clock, Command, Tag};
use crate::parse::{pmic as readings, sysfs};
use crate::role::{BOOTLOADER, CPUFREQ, DEVICETREE, PMIC, PSU, Pi, RTC, SENSORS};
use crate::source::machine::{ClassDevice, optional, value};

pub(crate) use cooling::Cooling;
pub(crate) use firmware::FirmwarePoll;
pub(crate) use sampler::Sampler;

mod cooling;
mod firmware;
mod sampler;

/// The interval for the battery of the clock, whose voltage changes over months.
pub(crate) const MINUTELY: Duration = Duration::from_secs(60);
/// The interval for values that do not change until a restart.
pub(crate) const HOURLY: Duration = Duration::from_secs(3600);

/// Combines the results of several readings to the result of a round.
#[derive(Debug, Default)]
struct ReadSummary {
    any_value: bool,
    /// The first value that does not exist on this machine. It fails the round only if there is no
    /// other value.
    missing: Option<Failure>,
    /// The first error.
    failed: Option<Failure>,
}

impl ReadSummary {
    /// Adds a reading and returns its value.
    fn add<T>(&mut self, reading: Result<T, Failure>) -> Option<T> {
        match reading {
            Ok(value) => {
                self.any_value = true;
                Some(value)
            }
            Err(failure) => {
                let slot = if is_missing(failure.kind) {
                    &mut self.missing
                } else {
                    &mut self.failed
                };
                slot.get_or_insert(failure);
                None
            }
        }
    }

    /// The same for a value that is optional.
    fn add_optional<T>(&mut self, reading: Result<Option<T>, Failure>) -> Option<T> {
        self.add(reading.transpose()?)
    }

    /// The result of the round: the first error, or the first missing value if there is no other
    /// value.
    fn result(self) -> Result<(), Failure> {
        match (self.failed, self.missing) {
            (Some(failure), _) => Err(failure),
            (None, Some(failure)) if !self.any_value => Err(failure),
            _ => Ok(()),
        }
    }
}

/// Whether the value does not exist on this machine, which is no error.
fn is_missing(kind: FailureKind) -> bool {
    matches!(
        kind,
        FailureKind::Absent | FailureKind::Unsupported | FailureKind::Refused
    )
}

/// The first result, or the alternative if the first failed in a way that allows one.
pub(crate) fn or_else<T>(
    first: Result<T, Failure>,
    second: impl FnOnce() -> Result<T, Failure>,
) -> Result<T, Failure> {
    match first {
        Err(failure) if allows_alternative(failure.kind) => second().map_err(|other| {
            // "Absent" is the less useful of two errors.
            if failure.is_absent() { other } else { failure }
        }),
        first => first,
    }
}

/// Whether to try the alternative after this failure. Not while the firmware hangs.
fn allows_alternative(kind: FailureKind) -> bool {
    is_missing(kind) || matches!(kind, FailureKind::Denied | FailureKind::Malformed)
}

/// Reads the device tree: the board, its bootloader and its power supply. Nothing of it changes
/// until a restart.
pub(crate) fn devicetree(pi: &Pi, now: Timestamp) -> Result<(), Failure> {
    pi.check_board()?;
    let machine = &pi.machine;
    let mut summary = ReadSummary::default();
    summary.add(machine.property("model"));
    let board = machine.board();
    pi.set_board(board.clone());
    let kernel = summary.add(machine.kernel()).unwrap_or_default();
    // Publish after each step, so that a read that hangs does not hold back the values before it.
    let publish = |tree: &Tree| {
        pi.results.put(DEVICETREE, "", now, observe::tree(tree));
        lock(&pi.readings).tree = Some((now, tree.clone()));
    };
    publish(&Tree {
        board: board.clone(),
        kernel: kernel.clone(),
        ..Tree::default()
    });
    let supply = pi.read(PSU, || supply(pi)).unwrap_or_default();
    let mut tree = Tree {
        board,
        kernel,
        ..supply
    };
    publish(&tree);
    tree.bootloader = pi
        .read(BOOTLOADER, || {
            machine.cell("chosen/bootloader/build_timestamp")
        })
        .ok();
    publish(&tree);
    summary
        .result()
        .and_then(|()| machine.property("model").map(drop))
}

/// The values of the power supply and the power chip, on a Raspberry Pi 5.
fn supply(pi: &Pi) -> Result<Tree, Failure> {
    let cell = |name: &str| pi.machine.cell(&format!("chosen/power/{name}"));
    let psu = cell("max_current")?;
    // By the documentation, these flags are set if they exist and are not 0.
    let flag = |name: &str| cell(name).ok().map(|value| value != 0);
    let (usb_full, usb_over) = (
        flag("usb_max_current_enable"),
        flag("usb_over_current_detected"),
    );
    Ok(Tree {
        psu: Some(psu),
        usb_full,
        usb_over,
        reset: cell("power_reset").ok(),
        ..Tree::default()
    })
}

/// The kernel's driver has one temperature for the whole disk and up to eight for its sensors.
const TEMPERATURES: std::ops::RangeInclusive<u8> = 1..=9;

/// Reads other temperatures: the I/O chip of a Raspberry Pi 5, and NVMe disks. Reading the file of
/// a disk sends a command to the disk, and a dying disk may not answer.
pub(crate) fn sensors(pi: &Pi, now: Timestamp) -> Result<(), Failure> {
    pi.check_board()?;
    let (mut sensors, mut summary) = (Vec::new(), ReadSummary::default());
    for chip in summary.add(pi.machine.chips()).unwrap_or_default() {
        match &chip.name[..] {
            "rp1_adc" => {
                let celsius = summary.add(value(&chip.folder.join("temp1_input"), sysfs::celsius));
                sensors.extend(celsius.map(|celsius| Sensor {
                    name: "rp1".into(),
                    celsius,
                    critical: None,
                }));
            }
            "nvme" => disk(&chip, &mut sensors, &mut summary),
            _ => {}
        }
    }
    pi.results.put(SENSORS, "", now, observe::sensors(&sensors));
    summary.result()?;
    if sensors.is_empty() {
        Err(Failure::new(
            FailureKind::Absent,
            "find",
            "any other sensor",
        ))
    } else {
        Ok(())
    }
}

/// Adds the temperatures of a disk, named after the disk and the sensor: `nvme0_composite`.
fn disk(chip: &ClassDevice, sensors: &mut Vec<Sensor>, summary: &mut ReadSummary) {
    let disk = device(&chip.folder);
    for number in TEMPERATURES {
        let file = |what: &str| chip.folder.join(format!("temp{number}_{what}"));
        let Some(celsius) = summary.add_optional(optional(&file("input"), sysfs::celsius)) else {
            continue;
        };
        let label = bounded::read_text(&file("label"), 256).unwrap_or_else(|_| number.to_string());
        let critical = summary
            .add_optional(optional(&file("crit"), sysfs::celsius))
            .flatten();
        sensors.push(Sensor {
            name: format!("{}_{}", disk, sysfs::label(&label)),
            celsius,
            critical,
        });
    }
}

/// The name of the sensor's disk (`nvme0`), or the name of the sensor if the disk is unknown.
fn device(folder: &Path) -> String {
    let disk = fs::read_link(folder.join("device")).ok();
    let name = disk
        .as_deref()
        .and_then(Path::file_name)
        .or(folder.file_name())
        .unwrap_or_default();
    sysfs::label(&name.to_string_lossy())
}

/// Reads the power chip. Fails if a line cannot be parsed, but keeps the values of the other lines.
pub(crate) fn pmic(pi: &Pi, now: Timestamp) -> Result<(), Failure> {
    pi.check_board()?;
    let read = pi.firmware.text(Command::PmicReadAdc).and_then(|answer| {
        readings::readings(&answer).map_err(|error| {
            Failure::new(error.kind(), "read the answer to", "pmic_read_adc").because(error)
        })
    });
    let input = read.iter().find_map(|adc| adc.volts.get(readings::INPUT));
    lock(&pi.readings).input_volts = input.map(|volts| (now, *volts));
    let adc = read.inspect_err(|_| pi.results.clear(PMIC, ""))?;
    pi.results.put(PMIC, "", now, observe::pmic(&adc));
    match adc.problems.first() {
        None => Ok(()),
        Some(line) => {
            let reason = format!(
                "cannot parse {} lines, the first is {line:?}",
                adc.problems.len()
            );
            Err(Failure::new(
                FailureKind::Malformed,
                "read the answer to",
                "pmic_read_adc",
            )
            .because(reason))
        }
    }
}

/// Reads the CPU frequency that the kernel requested. All cores of a board share one clock.
pub(crate) fn cpufreq(pi: &Pi, now: Timestamp) -> Result<(), Failure> {
    pi.check_board()?;
    let path = pi
        .machine
        .at("sys/devices/system/cpu/cpufreq/policy0/scaling_cur_freq");
    let read = value(&path, sysfs::kilohertz);
    // Without the kernel's driver, the firmware knows the requested frequency.
    let firmware = || {
        pi.firmware
            .number(Tag::ClockRequested(Clock::Arm))
            .ok()
            .map(u64::from)
    };
    let requested = read.as_ref().ok().copied().or_else(firmware);
    pi.results
        .put(CPUFREQ, "", now, observe::cpufreq(requested));
    lock(&pi.readings).requested_hertz = requested.map(|hertz| (now, hertz));
    read.map(drop)
}

/// Reads the battery of the first clock that has one. The kernel asks the firmware for it, so this
/// can hang.
pub(crate) fn rtc(pi: &Pi, now: Timestamp) -> Result<(), Failure> {
    pi.check_board()?;
    let mut summary = ReadSummary::default();
    let clocks = pi.machine.clocks()?;
    let mut batteries = clocks.iter().filter_map(|clock| {
        let battery =
            summary.add_optional(optional(&clock.join("battery_voltage"), sysfs::microvolts))?;
        let charge =
            summary.add_optional(optional(&clock.join("charging_voltage"), sysfs::microvolts));
        Some((battery, charge))
    });
    let first = batteries.next();
    let (battery, charge) = first.map_or((None, None), |(battery, charge)| (Some(battery), charge));
    pi.results.put(RTC, "", now, observe::rtc(battery, charge));
    summary.result()?;
    battery
        .map(drop)
        .ok_or_else(|| Failure::new(FailureKind::Absent, "find", "a clock with a battery"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failure(kind: FailureKind) -> Result<(), Failure> {
        Err(Failure::new(kind, "read", "it"))
    }

    fn result_of(
        readings: impl IntoIterator<Item = Result<(), Failure>>,
    ) -> Result<(), FailureKind> {
        let mut summary = ReadSummary::default();
        readings
            .into_iter()
            .for_each(|reading| assert_eq!(summary.add(reading).is_some(), summary.any_value));
        summary.result().map_err(|failure| failure.kind)
    }

    #[test]
    fn a_missing_value_is_an_error_only_if_there_is_no_other_value() {
        use FailureKind::{Absent, Malformed, Unsupported};
        assert_eq!(
            result_of([failure(Absent), failure(Unsupported), Ok(())]),
            Ok(())
        );
        assert_eq!(
            result_of([failure(Unsupported), failure(Absent)]),
            Err(Unsupported)
        );
        assert_eq!(
            result_of([failure(Absent), failure(Malformed), Ok(())]),
            Err(Malformed)
        );
        assert_eq!(result_of([]), Ok(()));
    }

    #[test]
    fn there_is_no_alternative_while_the_firmware_hangs() {
        use FailureKind::{Absent, Blocked, Denied, Timeout};
        for kind in [Timeout, Blocked, FailureKind::Lost] {
            assert_eq!(
                or_else(failure(kind), || panic!("asked")).unwrap_err().kind,
                kind
            );
        }
        assert_eq!(
            or_else(failure(Denied), || failure(Absent))
                .unwrap_err()
                .kind,
            Denied
        );
        assert_eq!(
            or_else(failure(Absent), || failure(Denied))
                .unwrap_err()
                .kind,
            Denied
        );
        assert!(or_else(failure(Denied), || Ok(())).is_ok());
    }
}

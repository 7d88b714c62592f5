//! Files of the kernel below a root: sensors by their **name**, thermal zones by their **type**,
//! and the device tree.
//!
//! The numbers in `hwmon3`, `thermal_zone0` and `trip_point_1` can change with every boot and
//! kernel, so they identify nothing.

use std::fs;
use std::path::{Path, PathBuf};

use gjallarhorn_service::{Failure, FailureKind, bounded};

use crate::parse::ParseError;
use crate::parse::board::{self, Board};

/// The maximum size of a file. Files of the kernel are much smaller.
const LIMIT: usize = 4096;
/// The longest attribute of a device: a name or a number.
const ATTRIBUTE_BYTES: usize = 255;
/// The maximum number of entries in a folder. No board has so many.
const ENTRIES: usize = 256;

/// The machine below a root.
#[derive(Clone, Debug)]
pub(crate) struct Machine {
    root: PathBuf,
}

/// A numbered device in `/sys/class`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClassDevice {
    /// Its name or type (`rpi_volt`, `cpu-thermal`).
    pub name: String,
    /// Its folder.
    pub folder: PathBuf,
}

impl Machine {
    /// The machine below `root`.
    #[must_use]
    pub(crate) fn new(root: &Path) -> Machine {
        Machine {
            root: root.to_owned(),
        }
    }

    /// A path below the root.
    #[must_use]
    pub(crate) fn at(&self, path: &str) -> PathBuf {
        self.root.join(path)
    }

    /// Sensors, by the name of their driver.
    ///
    /// # Errors
    /// As [`bounded::list`].
    pub(crate) fn chips(&self) -> Result<Vec<ClassDevice>, Failure> {
        self.class_devices("sys/class/hwmon", "hwmon", "name")
    }

    /// Thermal zones, by their type.
    ///
    /// # Errors
    /// As [`bounded::list`].
    pub(crate) fn zones(&self) -> Result<Vec<ClassDevice>, Failure> {
        self.class_devices("sys/class/thermal", "thermal_zone", "type")
    }

    /// Cooling devices, by their type.
    ///
    /// # Errors
    /// As [`bounded::list`].
    pub(crate) fn coolers(&self) -> Result<Vec<ClassDevice>, Failure> {
        self.class_devices("sys/class/thermal", "cooling_device", "type")
    }

    /// Real-time clocks.
    ///
    /// # Errors
    /// As [`bounded::list`].
    pub(crate) fn clocks(&self) -> Result<Vec<PathBuf>, Failure> {
        let folder = self.at("sys/class/rtc");
        let names = bounded::list(&folder, ENTRIES)?;
        Ok(names.iter().map(|name| folder.join(name)).collect())
    }

    /// All numbered devices in a class folder, except those whose name cannot be read.
    fn class_devices(
        &self,
        class: &str,
        prefix: &str,
        name: &str,
    ) -> Result<Vec<ClassDevice>, Failure> {
        let folder = self.at(class);
        let entries = bounded::list(&folder, ENTRIES)?;
        let numbered = entries.iter().filter(|entry| {
            entry
                .strip_prefix(prefix)
                .is_some_and(|number| number.bytes().all(|byte| byte.is_ascii_digit()))
        });
        let named = numbered.filter_map(|entry| {
            let folder = folder.join(entry);
            let name = bounded::read_attribute(&folder.join(name), ATTRIBUTE_BYTES).ok()?;
            Some(ClassDevice {
                name: str::from_utf8(&name).ok()?.trim().to_owned(),
                folder,
            })
        });
        Ok(named.collect())
    }

    /// The first sensor with this name.
    ///
    /// # Errors
    /// `absent` if there is none; as [`Machine::chips`].
    pub(crate) fn chip(&self, name: &str) -> Result<PathBuf, Failure> {
        find_by_name(self.chips()?, name)
            .ok_or_else(|| Failure::new(FailureKind::Absent, "find", format!("the sensor {name}")))
    }

    /// The thermal zone of the chip.
    ///
    /// # Errors
    /// `absent` if there is none; as [`Machine::zones`].
    pub(crate) fn cpu_zone(&self) -> Result<PathBuf, Failure> {
        let zones = self.zones()?;
        let found = CPU_ZONES
            .iter()
            .find_map(|name| find_by_name(zones.clone(), name));
        found.ok_or_else(|| {
            Failure::new(FailureKind::Absent, "find", "the thermal zone cpu-thermal")
        })
    }

    /// A property of the device tree, from `/proc/device-tree`, or from `/sys` if only that is
    /// mounted.
    ///
    /// # Errors
    /// As [`bounded::read`].
    pub(crate) fn property(&self, path: &str) -> Result<Vec<u8>, Failure> {
        let property = |root: &str| bounded::read(&self.at(root).join(path), LIMIT);
        property("proc/device-tree")
            .or_else(|first| property("sys/firmware/devicetree/base").map_err(|_| first))
    }

    /// A number in the device tree.
    ///
    /// # Errors
    /// As [`Machine::property`]; `malformed` if it is not one cell.
    pub(crate) fn cell(&self, path: &str) -> Result<u32, Failure> {
        let property = self.property(path)?;
        board::cell(&property)
            .ok_or_else(|| parse_failure(Path::new(path), ParseError::malformed(&property)))
    }

    /// The board, by the device tree.
    #[must_use]
    pub(crate) fn board(&self) -> Board {
        let property = |path| self.property(path).ok();
        let (model, compatible) = (property("model"), property("compatible"));
        let revision = property("system/linux,revision");
        Board::from_device_tree(model.as_deref(), compatible.as_deref(), revision.as_deref())
    }

    /// The running kernel's release.
    ///
    /// # Errors
    /// As [`bounded::read_text`].
    pub(crate) fn kernel(&self) -> Result<String, Failure> {
        Ok(
            bounded::read_text(&self.at("proc/sys/kernel/osrelease"), LIMIT)?
                .trim()
                .to_owned(),
        )
    }

    /// The model of the Raspberry Pi. Without a device tree, the device or driver that shows that
    /// it is one.
    ///
    /// # Errors
    /// `absent` if this is not a Raspberry Pi.
    pub(crate) fn identify(&self) -> Result<String, Failure> {
        let board = self.board();
        if board.is_pi() {
            return Ok(if board.model.is_empty() {
                board.board
            } else {
                board.model
            });
        }
        let device = ["dev/vcio_gencmd", "dev/vcio"]
            .into_iter()
            .find(|path| self.is_there(path));
        let volt = || {
            self.chip("rpi_volt")
                .is_ok()
                .then_some("the sensor rpi_volt")
        };
        let clock = || {
            self.is_there(CPU_CLOCK)
                .then_some("the driver of its CPU clock")
        };
        match device.or_else(volt).or_else(clock) {
            Some(device) => Ok(format!(
                "a Raspberry Pi, recognized by {device} (its device tree cannot be read)"
            )),
            None => Err(Failure::new(FailureKind::Absent, "find", "a Raspberry Pi")),
        }
    }

    fn is_there(&self, path: &str) -> bool {
        fs::symlink_metadata(self.at(path)).is_ok()
    }
}

/// The type of the chip's thermal zone, in current kernels and in those before 4.19.
const CPU_ZONES: [&str; 2] = ["cpu-thermal", "bcm2835_thermal"];

/// A device that exists only on a Raspberry Pi.
pub(crate) const CPU_CLOCK: &str = "sys/bus/platform/devices/raspberrypi-cpufreq";

/// Reads and parses a file.
///
/// # Errors
/// As [`bounded::read`]; `malformed` if it cannot be parsed.
pub(crate) fn value<T>(
    path: &Path,
    parse: impl FnOnce(&[u8]) -> Result<T, ParseError>,
) -> Result<T, Failure> {
    parse(&bounded::read_attribute(path, ATTRIBUTE_BYTES)?)
        .map_err(|error| parse_failure(path, error))
}

/// The same for a file that is optional.
///
/// # Errors
/// As [`value`], except `absent`.
pub(crate) fn optional<T>(
    path: &Path,
    parse: impl FnOnce(&[u8]) -> Result<T, ParseError>,
) -> Result<Option<T>, Failure> {
    match value(path, parse) {
        Ok(value) => Ok(Some(value)),
        Err(failure) if failure.is_absent() => Ok(None),
        Err(failure) => Err(failure),
    }
}

/// The failure for a file that cannot be parsed.
fn parse_failure(path: &Path, error: ParseError) -> Failure {
    Failure::at(error.kind(), "read", path).because(error)
}

fn find_by_name(all: Vec<ClassDevice>, name: &str) -> Option<PathBuf> {
    all.into_iter()
        .find(|one| one.name == name)
        .map(|one| one.folder)
}

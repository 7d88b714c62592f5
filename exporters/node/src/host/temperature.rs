//! The temperature of the CPU, from `/sys/class/hwmon` (Documentation/hwmon/sysfs-interface.rst of
//! the kernel).

use std::collections::BTreeMap;
use std::path::Path;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::Failure;

use super::families::{CHIP_LIMIT, CHIP_TEMPERATURE, TEMPERATURE};
use super::{SERIES_LIMIT, attribute};

const DIRECTORY: &str = "sys/class/hwmon";
/// The drivers of Intel, of AMD, and of boards such as the Raspberry Pi. No other sensor is asked,
/// because that of a disk can keep it from sleeping.
const OF_CPUS: [&str; 5] = [
    "coretemp",
    "k10temp",
    "zenpower",
    "cpu_thermal",
    "soc_thermal",
];

/// The sensors of a chip, in thousandths of °C.
#[derive(Default)]
pub(super) struct Chip {
    /// `None` for a sensor that does not answer.
    readings: Vec<Option<i32>>,
    limits: Vec<i32>,
}

impl Chip {
    /// The hottest sensor. `None` if one does not answer: it may be the hottest.
    pub(super) fn celsius(&self) -> Option<f64> {
        let all: Vec<i32> = self.readings.iter().copied().collect::<Option<_>>()?;
        all.into_iter().max().map(degrees)
    }

    /// The lowest critical temperature of its sensors.
    pub(super) fn limit(&self) -> Option<f64> {
        self.limits.iter().copied().min().map(degrees)
    }
}

fn degrees(thousandths: i32) -> f64 {
    f64::from(thousandths) / 1000.0
}

/// The chips that have a sensor, by name.
pub(super) fn read(root: &Root) -> Result<BTreeMap<String, Chip>, Failure> {
    let mut chips = BTreeMap::<String, Chip>::new();
    for entry in root.list(DIRECTORY)? {
        let path = format!("{DIRECTORY}/{entry}");
        let directory = root.place(Path::new(&path));
        let driver = attribute(&directory, "name").unwrap_or_default();
        if !OF_CPUS.contains(&driver.as_str()) {
            continue;
        }

        let chip = chips
            .entry(device_name(&directory).unwrap_or(driver))
            .or_default();
        for file in root.list(&path)? {
            if file.starts_with("temp") && file.ends_with("_input") {
                chip.readings.push(number(&directory, &file));
            } else if file.starts_with("temp") && file.ends_with("_crit") {
                chip.limits.extend(number(&directory, &file));
            }
        }
    }
    chips.retain(|_, chip| !chip.readings.is_empty());
    Ok(chips)
}

fn number(directory: &Path, file: &str) -> Option<i32> {
    attribute(directory, file)?.parse().ok()
}

/// The last two parts of the path of the chip's device. It is spelt as by node_exporter's collector
/// `hwmon`, so that both exporters give one alert.
fn device_name(directory: &Path) -> Option<String> {
    let device = directory.join("device").canonicalize().ok()?;
    let parts = [device.parent()?.file_name()?, device.file_name()?].map(|part| {
        let part = part.to_string_lossy().to_lowercase();
        let part = part.replace(|c: char| !c.is_ascii_alphanumeric() && c != ':', "_");
        part.trim_matches('_').to_owned()
    });
    Some(parts.join("_"))
}

pub(super) fn samples(chips: &BTreeMap<String, Chip>) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    let all: Option<Vec<f64>> = chips.values().map(Chip::celsius).collect();
    let hottest = all.into_iter().flatten().reduce(f64::max);
    samples.push_some(&TEMPERATURE, [], hottest);
    for (name, chip) in chips {
        samples.push_some(&CHIP_TEMPERATURE, [name], chip.celsius());
        samples.push_some(&CHIP_LIMIT, [name], chip.limit());
    }
    samples.finish()
}

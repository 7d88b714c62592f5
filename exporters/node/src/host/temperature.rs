//! The temperature of the CPU, from `/sys/class/hwmon` (Documentation/hwmon/sysfs-interface.rst of
//! the kernel).

use std::path::Path;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::Failure;

use super::families::TEMPERATURE;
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

/// The hottest sensor in °C. `None` without one, and if one does not answer: it may be the hottest.
pub(super) fn read(root: &Root) -> Result<Option<f64>, Failure> {
    let mut readings = Vec::new();
    for chip in root.list(DIRECTORY)? {
        let chip = format!("{DIRECTORY}/{chip}");
        let directory = root.place(Path::new(&chip));
        if !attribute(&directory, "name").is_some_and(|name| OF_CPUS.contains(&name.as_str())) {
            continue;
        }
        for file in root.list(&chip)? {
            if file.starts_with("temp") && file.ends_with("_input") {
                readings.push(attribute(&directory, &file).and_then(|text| text.parse().ok()));
            }
        }
    }
    let thousandths: Option<Vec<i32>> = readings.into_iter().collect();
    let hottest = thousandths.into_iter().flatten().max();
    Ok(hottest.map(|thousandths| f64::from(thousandths) / 1000.0))
}

pub(super) fn samples(celsius: Option<f64>) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    samples.push_some(&TEMPERATURE, [], celsius);
    samples.finish()
}

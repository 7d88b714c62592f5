//! The text of `explain pi`: the values, the state of every source, and commands that give access
//! to a device.

mod values;

use std::fmt::Write as _;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::health::SourceReport;

use crate::access;
use crate::parse::answer::Device;
use crate::role::{
    BOOTLOADER, CPUFREQ, DEVICETREE, FAN, FIRMWARE, GENCMD, HWMON_VOLT, PMIC, PSU, Pi, RTC,
    SAMPLER, SENSORS, TAG, THERMAL,
};

/// Every source, by the name that the alerts have for it, and what it reads.
const SOURCES: &[(&str, &str)] = &[
    (SAMPLER, "reads throttling and temperature between scrapes"),
    (GENCMD, "throttling, /dev/vcio_gencmd or /dev/vcio"),
    (TAG, "throttling, /dev/vcio; only for root on newer systems"),
    (HWMON_VOLT, "the kernel's under-voltage alarm, rpi_volt"),
    (THERMAL, "the thermal zone cpu-thermal"),
    (FIRMWARE, "clock speeds, voltages and limits"),
    (CPUFREQ, "CPU clock speed that Linux requests"),
    (PMIC, "the power chip of a Raspberry Pi 5"),
    (FAN, "fans and the temperatures at which they start"),
    (SENSORS, "temperatures of the I/O chip and NVMe disks"),
    (RTC, "the battery of the real-time clock"),
    (DEVICETREE, "the model of the board"),
    (PSU, "the power supply and the last reset, device tree"),
    (BOOTLOADER, "build date of the bootloader, device tree"),
];

/// The consequences of a missing device.
const NO_DEVICE: &str = "Throttling and the real clock speed are unknown. Only the kernels of Raspberry Pi OS and Ubuntu for\n    \
                       Raspberry Pi have the device, and a pod needs a device plugin to see it.";

/// The whole text.
pub(crate) fn text(pi: &Pi, now: Timestamp) -> String {
    let Ok(model) = pi.machine.identify() else {
        return "This is not a Raspberry Pi.\n".into();
    };
    let mut out = format!("{model}\n");
    values::write(pi, now, &mut out);
    let mut rows = pi.results.health(now);
    // Then the tags are not needed, and their error would mislead.
    if rows
        .iter()
        .any(|row| row.source == GENCMD && row.state == "ok")
    {
        rows.retain(|row| row.source != TAG);
    }
    sources(&rows, now, &mut out);
    let refusals = pi.firmware.refusals();
    let refused = Vec::from_iter(refusals.into_iter().map(|(name, _)| name));
    line("not offered", &refused, &mut out);
    hints(pi, &rows, &mut out);
    out
}

/// Writes a line, unless there is nothing to say.
fn line(name: &str, parts: &[String], out: &mut String) {
    if !parts.is_empty() {
        let _ = writeln!(out, "  {name:<11} {}", parts.join(", "));
    }
}

/// Writes one line for the sources that work, one for those that the board never had, and the error
/// of each other one.
fn sources(rows: &[SourceReport], now: Timestamp, out: &mut String) {
    let (mut working, mut absent, mut others) = (Vec::new(), Vec::new(), String::new());
    for (source, about) in SOURCES {
        let Some(row) = rows.iter().find(|row| row.source == *source) else {
            continue;
        };
        match row.state {
            "ok" => working.push(row.source.to_owned()),
            "absent" | "unsupported" if row.last_success.is_none() => {
                absent.push(row.source.to_owned());
            }
            _ => _ = write!(others, "  {source:<11} {}", row.describe(about, now)),
        }
    }
    out.push_str("\nSources\n");
    out.push_str(&others);
    line("ok", &working, out);
    line("absent", &absent, out);
}

/// Writes how to give access to devices that cannot be opened.
fn hints(pi: &Pi, rows: &[SourceReport], out: &mut String) {
    let state = |source: &str| {
        rows.iter()
            .find(|row| row.source == source)
            .map_or("", |row| row.state)
    };
    match state(GENCMD) {
        "denied" => {
            let device =
                access::device(&pi.config.devices(&pi.machine.at(""))).unwrap_or(Device::Gencmd);
            let _ = writeln!(
                out,
                "\nThe exporter may not read the firmware.\n    {}",
                access::advice(device)
            );
        }
        "absent" if state(TAG) != "ok" => drop(writeln!(
            out,
            "\nThe firmware cannot be read.\n    {NO_DEVICE}"
        )),
        _ => {}
    }
    if state(DEVICETREE) == "absent" {
        let _ = writeln!(
            out,
            "\nThe device tree cannot be read. In a pod /sys/firmware is masked: mount the host's /sys read-only at\n    \
             /host/sys and start with --root /host."
        );
    }
}

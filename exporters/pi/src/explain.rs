//! The text of `explain pi`: the values, the state and age of every source, and commands that give
//! access to a device.

use std::fmt::Write as _;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::health::SourceReport;
use gjallarhorn_service::text::ago;

use crate::access;
use crate::observe::counters::Sample;
use crate::parse::answer::Device;
use crate::parse::throttle::Condition;
use crate::role::{
    BOOTLOADER, CPUFREQ, DEVICETREE, FAN, FIRMWARE, GENCMD, HWMON_VOLT, PMIC, PSU, Pi, RTC,
    SENSORS, TAG, THERMAL,
};

/// Every source, its name in the text, and what it reads.
const SOURCES: &[(&str, &str, &str)] = &[
    (
        GENCMD,
        "firmware",
        "text commands, /dev/vcio_gencmd or /dev/vcio: throttling now and since boot",
    ),
    (
        TAG,
        "tags",
        "property tags, /dev/vcio: throttling now; only for root on newer systems",
    ),
    (
        HWMON_VOLT,
        "alarm",
        "the sensor rpi_volt: under-voltage within the last two seconds",
    ),
    (THERMAL, "temperature", "the thermal zone cpu-thermal"),
    (
        FIRMWARE,
        "clocks",
        "clock speeds, voltages and limits from the firmware",
    ),
    (CPUFREQ, "cpufreq", "CPU clock speed that Linux requests"),
    (
        PMIC,
        "power",
        "the power chip of a Raspberry Pi 5, pmic_read_adc",
    ),
    (FAN, "fan", "fans and the temperatures at which they start"),
    (
        SENSORS,
        "sensors",
        "temperatures of the I/O chip and NVMe disks",
    ),
    (RTC, "battery", "the battery of the real-time clock"),
    (DEVICETREE, "board", "the device tree"),
    (
        PSU,
        "supply",
        "the current that the power supply offered at boot, device tree",
    ),
    (
        BOOTLOADER,
        "bootloader",
        "build date of the bootloader, device tree",
    ),
];

/// The consequences of a missing device.
const NO_DEVICE: &str = "Throttling and the real clock speed are unknown. Only the kernels of Raspberry Pi OS and Ubuntu for\n    \
                       Raspberry Pi have the device, and a pod needs a device plugin to see it.";

/// The whole text.
pub(crate) fn text(pi: &Pi, now: Timestamp) -> String {
    let mut out = String::new();
    let Ok(model) = pi.machine.identify() else {
        return "This is not a Raspberry Pi.\n".into();
    };
    let _ = writeln!(out, "{model}");
    condition(pi, now, &mut out);
    let mut rows = pi.results.health(now);
    if rows
        .iter()
        .any(|row| row.source == GENCMD && row.state == "ok")
    {
        // Then the tags are not needed, and their error would mislead.
        rows.iter_mut()
            .filter(|row| row.source == TAG)
            .for_each(|row| row.error.clear());
    }
    let rows: Vec<&SourceReport> = rows.iter().collect();
    let _ = writeln!(out, "\nSources");
    for (source, name, about) in SOURCES {
        row(
            rows.iter().find(|row| row.source == *source).copied(),
            name,
            about,
            now,
            &mut out,
        );
    }
    hints(pi, &rows, &mut out);
    refusals(pi, &mut out);
    out
}

/// Writes the sampler's last values and counters.
fn condition(pi: &Pi, now: Timestamp, out: &mut String) {
    let Some(sample) = pi.last_sample(now) else {
        let _ = writeln!(out, "  now         no reading in the last seconds");
        return;
    };
    let _ = writeln!(out, "  now         {}", active(&sample));
    if let Some(bits) = sample.bits {
        let since = if sample.is_text {
            ""
        } else {
            " (read as a tag: a driver clears bits 16 to 19)"
        };
        let _ = writeln!(out, "  bits        {:#x}{since}", bits.0);
    }
    if let Some(celsius) = sample.celsius {
        let _ = writeln!(out, "  temperature {celsius:.1} °C, measured by the kernel");
    }
    if sample.is_active(Condition::SoftTemperatureLimit) == Some(true) {
        let _ = writeln!(
            out,
            "  soft limit  the firmware slows the CPU down because of its temperature"
        );
    }
    if pi.board().and_then(|board| board.detects_undervoltage()) == Some(false) {
        let _ = writeln!(
            out,
            "  supply      this model cannot detect a weak power supply"
        );
    }
    let counters = pi.counters();
    for condition in Condition::ALL {
        let counters = counters.of(condition);
        if let Some(last) = counters.last_event {
            let ago = ago(now.unix.saturating_sub(last));
            let name = condition.word();
            let _ = writeln!(
                out,
                "  {name}: {} times since the exporter started, last {ago}",
                counters.events
            );
        }
    }
}

/// The active conditions as text.
fn active(sample: &Sample) -> String {
    if sample.bits.is_none() && sample.alarm.is_none() {
        return "neither throttling nor the under-voltage alarm can be read".into();
    }
    let active = Condition::ALL
        .into_iter()
        .filter(|one| sample.is_active(*one) == Some(true))
        .map(Condition::word);
    let mut names: Vec<&str> = active.collect();
    if sample.alarm == Some(true) && !names.contains(&"under_voltage") {
        names.push("under-voltage within the last two seconds");
    }
    match (names.is_empty(), sample.bits) {
        (true, None) => "no under-voltage alarm; throttling cannot be read".into(),
        (true, Some(_)) => "not throttled".into(),
        (false, _) => names.join(", "),
    }
}

/// Writes the state and age of one source.
fn row(row: Option<&SourceReport>, name: &str, about: &str, now: Timestamp, out: &mut String) {
    let Some(row) = row else {
        let _ = writeln!(out, "  {name:<11} not read yet ({about})");
        return;
    };
    let _ = write!(out, "  {name:<11} {}", row.describe(about, now));
}

/// Writes how to give access to devices that cannot be opened.
fn hints(pi: &Pi, rows: &[&SourceReport], out: &mut String) {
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

/// Writes the requests that the firmware refused.
fn refusals(pi: &Pi, out: &mut String) {
    let refusals = pi.firmware.refusals();
    if !refusals.is_empty() {
        let _ = writeln!(
            out,
            "\nRefused by the firmware, not requested again until a restart"
        );
    }
    for (name, why) in refusals {
        let _ = writeln!(out, "  {name}: {why}");
    }
}

//! Makes samples from the values that were read; pure. An unknown value has no sample. Each source
//! has its own snapshot, so that a failed source affects no other.
//!
//! - [`counters`]: events and times that the sampler counts between two scrapes.
//! - [`stall`]: detects a fan that stands still.

pub(crate) mod counters;
pub(crate) mod stall;

use gjallarhorn_metrics::{Cumulative, Snapshot, SnapshotBuilder};

use crate::families as f;
use crate::parse::answer::Device;
use crate::parse::board::Board;
use crate::parse::pmic::{Adc, INPUT};
use crate::parse::throttle::Condition;
use counters::{BOUNDS, Counters, Sample};

/// At most this many series in one snapshot; a board has far fewer.
pub(crate) const SERIES_LIMIT: usize = 500;

/// The values for the samples.
#[derive(Debug)]
pub(crate) struct Live<'a> {
    /// The counters since the start of the exporter.
    pub counters: &'a Counters,
    /// The last values of the sampler, if they are recent.
    pub sample: Option<&'a Sample>,
    /// The device that answers text commands.
    pub device: Option<Device>,
    /// Whether the board can detect under-voltage, if that is known.
    pub detector: Option<bool>,
}

/// The samples of the sampler: its last values and its counters.
#[must_use]
pub(crate) fn live(live: &Live<'_>) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    if live.counters.samples > 0 {
        let device = live.device.map_or("none", Device::name);
        out.push_states(&f::FIRMWARE_DEVICE, [""], device);
        push_counters(live.counters, &mut out);
    }
    if let Some(sample) = live.sample {
        push_sample(live, sample, &mut out);
    }
    out.finish()
}

fn push_counters(counters: &Counters, out: &mut SnapshotBuilder) {
    for condition in Condition::ALL {
        let counted = counters.of(condition);
        out.push(&f::THROTTLE_EVENTS, [condition.word()], counted.events);
        out.push(
            &f::THROTTLE_ACTIVE_SECONDS,
            [condition.word()],
            counted.active,
        );
        out.push_some(
            &f::THROTTLE_LAST_EVENT,
            [condition.word()],
            counted.last_event,
        );
    }
    out.push(&f::SAMPLES, [], counters.samples);
    out.push(&f::LATE, [], counters.late);
    let temperatures = &counters.temperatures;
    let buckets: Vec<(f64, u64)> = BOUNDS.into_iter().zip(temperatures.at_most).collect();
    if temperatures.count > 0 {
        out.push_histogram(
            &f::TEMPERATURE_SAMPLED,
            [],
            &Cumulative {
                buckets: &buckets,
                sum: temperatures.sum,
                count: temperatures.count,
            },
        );
    }
}

fn push_sample(live: &Live<'_>, sample: &Sample, out: &mut SnapshotBuilder) {
    // Without a detector the values are always 0, which would look like a good supply.
    let no_detector = live.detector == Some(false);
    let detected = Condition::ALL
        .into_iter()
        .filter(|one| !(no_detector && *one == Condition::UnderVoltage));
    for condition in detected {
        out.push_some(
            &f::THROTTLE_ACTIVE,
            [condition.word()],
            sample.is_active(condition),
        );
        let since = sample.since_boot().map(|bits| bits.since(condition));
        out.push_some(&f::THROTTLE_OCCURRED, [condition.word()], since);
    }
    out.push_some(&f::THROTTLE_FLAGS, [], sample.bits.map(|bits| bits.0));
    out.push_some(&f::ALARM, [], sample.alarm.filter(|_| !no_detector));
    out.push_some(&f::TEMPERATURE, ["soc_kernel"], sample.celsius);
}

/// The firmware starts to reduce the CPU's clock this far below the hard limit, °C (documentation,
/// frequency-management).
pub(crate) const THROTTLE_RANGE: f64 = 5.0;

/// Clocks, voltages and limits from the firmware. Unknown values are left out.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FirmwareValues {
    /// Frequency of each clock, Hz; 0 if it is off.
    pub clocks: Vec<(&'static str, f64)>,
    /// Voltage of each rail, V.
    pub volts: Vec<(&'static str, f64)>,
    /// Temperature of the chip, °C.
    pub celsius: Option<f64>,
    /// Settings, which do not change until a restart.
    pub settings: FirmwareSettings,
}

/// Settings of the firmware.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FirmwareSettings {
    /// The highest frequency of the CPU, Hz.
    pub arm_max: Option<f64>,
    /// The hard temperature limit, °C.
    pub hard: Option<f64>,
    /// The soft temperature limit, °C; 0 if there is none.
    pub soft: Option<f64>,
    /// When the firmware was built, seconds since 1970.
    pub built: Option<u32>,
}

/// The samples of the firmware's values.
#[must_use]
pub(crate) fn firmware(values: &FirmwareValues) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    let settings = &values.settings;
    for (clock, hertz) in values.clocks.iter().filter(|(_, hertz)| *hertz > 0.0) {
        out.push(&f::CLOCK_MEASURED, [clock], *hertz);
    }
    for (rail, volts) in &values.volts {
        out.push(&f::RAIL_VOLTS, [rail], *volts);
    }
    out.push_some(&f::TEMPERATURE, ["soc"], values.celsius);
    out.push_some(&f::CLOCK_MAX, ["arm"], settings.arm_max);
    out.push_some(&f::FIRMWARE_BUILD, [], settings.built);
    out.push_some(
        &f::TEMPERATURE_LIMIT,
        ["soc", "throttle_hard"],
        settings.hard,
    );
    out.push_some(
        &f::TEMPERATURE_LIMIT,
        ["soc", "throttle_start"],
        settings.hard.map(|hard| hard - THROTTLE_RANGE),
    );
    out.push_some(
        &f::TEMPERATURE_LIMIT,
        ["soc", "soft"],
        settings.soft.filter(|soft| *soft > 0.0),
    );
    out.finish()
}

/// The samples of the power chip's readings.
#[must_use]
pub(crate) fn pmic(adc: &Adc) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    out.push_some(&f::SUPPLY_VOLTS, [], adc.volts.get(INPUT).copied());
    for (rail, volts) in adc.volts.iter().filter(|(rail, _)| *rail != INPUT) {
        out.push(&f::PMIC_VOLTS, [rail], *volts);
    }
    for (rail, amperes) in &adc.amperes {
        out.push(&f::PMIC_AMPERES, [rail], *amperes);
    }
    out.push_some(&f::PMIC_WATTS, [], adc.watts());
    out.finish()
}

/// The sample of the requested CPU frequency, Hz.
#[must_use]
pub(crate) fn cpufreq(requested: Option<u64>) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    out.push_some(&f::CLOCK_REQUESTED, ["arm"], requested);
    out.finish()
}

/// A fan.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Fan {
    /// The name of its driver, with a number from the second fan of the same name on.
    pub name: String,
    /// Revolutions per minute, if it has a tachometer.
    pub rpm: Option<u64>,
    /// PWM duty cycle, 0 to 1.
    pub duty: Option<f64>,
    /// Whether it is stalled, if that can be detected.
    pub stalled: Option<bool>,
}

/// A cooling device.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cooler {
    /// Its type, with a number from the second device of the same type on.
    pub name: String,
    /// Its current state.
    pub now: Option<u64>,
    /// Its highest state.
    pub highest: Option<u64>,
}

/// The cooling of the board.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Cooling {
    /// Its fans.
    pub fans: Vec<Fan>,
    /// Its cooling devices.
    pub coolers: Vec<Cooler>,
    /// Whether a fan is set up.
    pub expected: Option<bool>,
    /// The temperature at which the chip switches itself off, °C.
    pub critical: Option<f64>,
}

/// The samples of the cooling.
#[must_use]
pub(crate) fn cooling(cooling: &Cooling) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    for fan in &cooling.fans {
        out.push_some(&f::FAN_RPM, [&fan.name], fan.rpm);
        out.push_some(&f::FAN_DUTY, [&fan.name], fan.duty);
        out.push_some(&f::FAN_STALLED, [&fan.name], fan.stalled);
    }
    for Cooler { name, now, highest } in &cooling.coolers {
        out.push_some(&f::COOLING_STATE, [name], *now);
        out.push_some(&f::COOLING_STATE_MAX, [name], *highest);
    }
    out.push_some(&f::FAN_EXPECTED, [], cooling.expected);
    out.push_some(
        &f::TEMPERATURE_LIMIT,
        ["soc_kernel", "critical"],
        cooling.critical,
    );
    out.finish()
}

/// A temperature sensor outside the chip.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Sensor {
    /// Its name, for the label.
    pub name: String,
    /// Its temperature, °C.
    pub celsius: Option<f64>,
    /// Its critical limit, °C.
    pub critical: Option<f64>,
}

/// The samples of the other sensors.
#[must_use]
pub(crate) fn sensors(sensors: &[Sensor]) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    for sensor in sensors {
        out.push_some(&f::TEMPERATURE, [&sensor.name], sensor.celsius);
        out.push_some(
            &f::TEMPERATURE_LIMIT,
            [&sensor.name, "critical"],
            sensor.critical,
        );
    }
    out.finish()
}

/// The samples of the clock's battery: its voltage and its charging voltage, V.
#[must_use]
pub(crate) fn rtc(battery: Option<f64>, charge: Option<f64>) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    out.push_some(&f::RTC_BATTERY, [], battery);
    out.push_some(&f::RTC_CHARGE, [], charge);
    out.finish()
}

/// Values of the device tree. Missing properties are `None`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Tree {
    /// The board.
    pub board: Board,
    /// The running kernel's release; empty if it is unknown.
    pub kernel: String,
    /// When the bootloader was built, seconds since 1970.
    pub bootloader: Option<u32>,
    /// The highest current of the power supply, mA.
    pub psu: Option<u32>,
    /// Whether USB devices may draw the full current.
    pub usb_full: Option<bool>,
    /// Whether USB devices drew too much current before the system started.
    pub usb_over: Option<bool>,
    /// Why the power chip reset the board: one bit for each cause.
    pub reset: Option<u32>,
}

/// The samples of the device tree.
#[must_use]
pub(crate) fn tree(tree: &Tree) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    board(&tree.board, &tree.kernel, &mut out);
    out.push_some(&f::BOOTLOADER_BUILD, [], tree.bootloader);
    out.push_some(
        &f::PSU_AMPERES,
        [],
        tree.psu
            .map(|milliamperes| f64::from(milliamperes) / 1000.0),
    );
    out.push_some(&f::USB_FULL, [], tree.usb_full);
    out.push_some(&f::USB_OVER, [], tree.usb_over);
    for (bit, cause) in f::RESETS.iter().enumerate() {
        out.push_some(
            &f::RESET_CAUSE,
            [cause],
            tree.reset.map(|causes| causes >> bit & 1 == 1),
        );
    }
    out.finish()
}

fn board(board: &Board, kernel: &str, out: &mut SnapshotBuilder) {
    if board.is_pi() {
        let revision = board
            .revision
            .map(|code| format!("{code:x}"))
            .unwrap_or_default();
        let memory = board.memory();
        out.push(
            &f::BOARD_INFO,
            [
                &board.model,
                &board.board,
                &revision,
                &board.soc,
                &memory,
                kernel,
            ],
            1_u64,
        );
    }
    out.push_some(&f::DETECTOR, [], board.detects_undervoltage());
}

//! The table of the pi role's metrics: name, help text, type, unit and labels.
//!
//! A value that does not apply or is unknown has no sample; it is never 0.
//! `gjallarhorn_source_state{role="pi"}` says why it is missing. Counters and the histogram marked
//! *(sampled)* come from a sampler that runs once a second; they start at 0 with the exporter. The
//! sampler misses no under-voltage alarm of the kernel, because the kernel keeps it set for two
//! seconds. It sees a throttle bit that was set for less than a second only if the since-boot bit
//! changes too.

use gjallarhorn_metrics::families;

use crate::parse::throttle::Condition;

/// The devices that can answer text commands.
pub(crate) const DEVICES: &[&str] = &["vcio_gencmd", "vcio", "none"];
/// The limits of a temperature.
pub(crate) const LIMITS: &[&str] = &["throttle_start", "throttle_hard", "soft", "critical"];
/// The reasons for a reset of a Raspberry Pi 5, in the order of the bits of `power_reset`.
pub(crate) const RESETS: &[&str] = &[
    "over_voltage",
    "under_voltage",
    "over_temperature",
    "enable",
    "watchdog",
];

families! {
    /// The board's model, revision, chip, memory and kernel, value 1. An unknown label is empty.
    pub BOARD_INFO = gauge "rpi_board_info" None [model, board, revision, soc, memory, kernel];
    /// When the running firmware was built.
    pub FIRMWARE_BUILD = gauge "rpi_firmware_build_timestamp_seconds" Seconds [];
    /// When the bootloader was built (Raspberry Pi 4 and later).
    pub BOOTLOADER_BUILD = gauge "rpi_bootloader_build_timestamp_seconds" Seconds [];
    /// The device that answers text commands to the firmware: 1 for the one in use, `none` if there
    /// is no device or it cannot be opened.
    pub FIRMWARE_DEVICE = gauge "rpi_firmware_device" None [device: DEVICES];

    /// Whether the board can detect under-voltage (1) or not (0). On a board that cannot, missing
    /// alarms mean nothing. No sample if the model is unknown.
    pub DETECTOR = gauge "rpi_undervoltage_detector_present" None [];
    /// Whether the condition is active, read once a second. No sample for under-voltage on a board
    /// without a detector.
    pub THROTTLE_ACTIVE = gauge "rpi_throttle_active" None [condition: Condition::WORDS];
    /// Whether the condition has occurred since boot. Only from the text command of the firmware,
    /// because a driver of the kernel clears these bits of the property tag every two seconds.
    pub THROTTLE_OCCURRED = gauge "rpi_throttle_occurred_since_boot" None [condition: Condition::WORDS];
    /// The answer of `get_throttled` as a number: bits 0 to 3 are active now, bits 16 to 19 have
    /// been active since boot.
    pub THROTTLE_FLAGS = gauge "rpi_throttle_flags" None [];
    /// How often the condition began since the start of the exporter (sampled). Every under-voltage
    /// alarm of the kernel is counted once. A bit set for less than a second is counted only if its
    /// since-boot bit changes too.
    pub THROTTLE_EVENTS = counter "rpi_throttle_events_total" None [condition: Condition::WORDS];
    /// How long the condition was active since the start of the exporter, to the second (sampled).
    /// Time in which the sources could not be read is not counted.
    pub THROTTLE_ACTIVE_SECONDS = counter "rpi_throttle_active_seconds_total" Seconds [condition: Condition::WORDS];
    /// When the condition last began (sampled). No sample if it has not begun since the start of
    /// the exporter.
    pub THROTTLE_LAST_EVENT = gauge "rpi_throttle_last_event_timestamp_seconds" Seconds [condition: Condition::WORDS];
    /// Whether the supply voltage was too low within the last two seconds (1) or not (0), by the
    /// kernel's driver rpi_volt.
    pub ALARM = gauge "rpi_undervoltage_alarm" None [];

    /// The real frequency of a clock, measured by the firmware. Clocks that are off have no sample.
    pub CLOCK_MEASURED = gauge "rpi_clock_measured_hertz" Hertz [clock];
    /// The frequency that Linux requested. The clock can run slower.
    pub CLOCK_REQUESTED = gauge "rpi_clock_requested_hertz" Hertz [clock];
    /// The highest frequency of the clock in the board's configuration.
    pub CLOCK_MAX = gauge "rpi_clock_max_hertz" Hertz [clock];

    /// Temperatures: soc is the chip measured by the firmware, soc_kernel the chip measured by the
    /// kernel, rp1 the I/O chip of a Raspberry Pi 5, nvme0_composite an NVMe disk. The placeholder
    /// of a sensor without a value is dropped.
    pub TEMPERATURE = gauge "rpi_temperature_celsius" Celsius [sensor];
    /// Temperature limits: throttle_hard is set in the firmware (85 by default), throttle_start is
    /// 5 below it as documented, soft exists on the 3B+ and 3A+, critical switches the board or
    /// disk off.
    pub TEMPERATURE_LIMIT = gauge "rpi_temperature_limit_celsius" Celsius [sensor, limit: LIMITS];
    /// Temperature of the chip, read once a second: shows how long it was above a limit between two
    /// scrapes (sampled).
    pub TEMPERATURE_SAMPLED = histogram "rpi_soc_temperature_sampled_celsius" Celsius [];

    /// Revolutions per minute of a fan with a tachometer. The tachometer of a Raspberry Pi 5 can
    /// read 0 while the fan turns.
    pub FAN_RPM = gauge "rpi_fan_rpm" None [fan];
    /// PWM duty cycle of the fan. It is 0 or 1 for a fan that can only be switched on and off.
    pub FAN_DUTY = gauge "rpi_fan_duty_ratio" Ratio [fan];
    /// The current state of a cooling device, 0 is off.
    pub COOLING_STATE = gauge "rpi_cooling_state" None [device];
    /// The highest state of a cooling device.
    pub COOLING_STATE_MAX = gauge "rpi_cooling_state_max" None [device];
    /// Whether a fan is set up (1) or not (0). The bootloader of a Raspberry Pi 5 sets up no fan if
    /// it did not turn at boot.
    pub FAN_EXPECTED = gauge "rpi_fan_expected" None [];
    /// 1 if a driven fan has read 0 rpm for a minute; 0 if the fan turns or is not driven. No
    /// sample without a tachometer.
    pub FAN_STALLED = gauge "rpi_fan_stalled" None [fan];

    /// The 5 V input voltage of the board, measured by its power chip (Raspberry Pi 5).
    pub SUPPLY_VOLTS = gauge "rpi_supply_volts" Volts [];
    /// Voltage of a rail, measured by the power chip.
    pub PMIC_VOLTS = gauge "rpi_pmic_rail_volts" Volts [rail];
    /// Current of a rail, measured by the power chip.
    pub PMIC_AMPERES = gauge "rpi_pmic_rail_amperes" Amperes [rail];
    /// Power of all rails of the power chip. Peripherals on 5 V are not included, because the input
    /// current is not measured.
    pub PMIC_WATTS = gauge "rpi_pmic_power_watts" Watts [];
    /// Voltage of a rail as set by the firmware.
    pub RAIL_VOLTS = gauge "rpi_rail_volts" Volts [rail];
    /// The highest current that the power supply offered at boot. It is 3 if the board is powered
    /// through its pins.
    pub PSU_AMPERES = gauge "rpi_psu_max_current_amperes" Amperes [];
    /// Whether USB devices may draw the full current (1) or not (0).
    pub USB_FULL = gauge "rpi_usb_max_current_enabled" None [];
    /// Whether USB devices drew too much current before the system started (1) or not (0).
    pub USB_OVER = gauge "rpi_usb_over_current_at_boot" None [];
    /// Why the power chip last reset the board: 1 for each cause that applies.
    pub RESET_CAUSE = gauge "rpi_reset_cause" None [cause: RESETS];
    /// Voltage of the battery of the real-time clock; 0 without a battery.
    pub RTC_BATTERY = gauge "rpi_rtc_battery_volts" Volts [];
    /// Charging voltage of the battery of the real-time clock; 0 if it is not charged.
    pub RTC_CHARGE = gauge "rpi_rtc_charge_volts" Volts [];

    /// How often the sampler has run since the start of the exporter.
    pub SAMPLES = counter "rpi_sampler_samples_total" None [];
    /// How often the sampler ran at least half an interval late. Events in between may have been
    /// missed.
    pub LATE = counter "rpi_sampler_late_total" None [];
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_is_good() {
        let findings = gjallarhorn_metrics::lint::tables(&[TABLE]);
        assert!(
            findings.is_empty(),
            "{}",
            findings
                .iter()
                .map(|finding| format!("{finding}\n"))
                .collect::<String>()
        );
    }
}

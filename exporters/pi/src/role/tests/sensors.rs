//! Sensors and fans that disappear, return or get another number.

use std::fs;

use super::*;

const FAN_CHIP: &str = "sys/class/hwmon/hwmon2";
const ADC: &str = "sys/class/hwmon/hwmon1";
const RPM: &str = "rpi_fan_rpm{fan=\"pwmfan\"}";
const RP1: &str = "rpi_temperature_celsius{sensor=\"rp1\"}";
const NVME: &str = "rpi_temperature_celsius{sensor=\"nvme0_composite\"}";

/// A machine whose sensors were read once.
fn polled_once() -> Stage {
    let stage = Stage::fixture("pi5");
    for source in [FAN, SENSORS] {
        stage.round(source, at(0)).unwrap();
    }
    stage
}

#[test]
fn a_reused_sensor_number_is_another_sensor() {
    let stage = polled_once();
    let chip = fs::canonicalize(stage.machine.at(ADC)).unwrap();
    fs::remove_dir_all(&chip).unwrap();
    fs::create_dir(&chip).unwrap();
    fs::write(chip.join("name"), "nvme\n").unwrap();
    fs::write(chip.join("temp1_input"), "70850\n").unwrap();
    stage.round(SENSORS, at(15)).unwrap();
    assert_eq!(stage.value(RP1, at(15)), None);
    let heat = stage.value("rpi_temperature_celsius{sensor=\"hwmon1_1\"}", at(15));
    assert_eq!(heat.as_deref(), Some("70.85"));
    assert_eq!(
        stage.value(NVME, at(15)).as_deref(),
        Some("17.85"),
        "the other sensor is not affected"
    );
}

#[test]
fn a_removed_sensor_has_no_sample_until_it_returns() {
    let stage = polled_once();
    stage.machine.remove(&format!("{FAN_CHIP}/fan1_input"));
    stage.round(FAN, at(15)).unwrap();
    assert_eq!(stage.value(RPM, at(15)), None);
    stage
        .machine
        .write(&format!("{FAN_CHIP}/fan1_input"), "900");
    stage.round(FAN, at(30)).unwrap();
    assert_eq!(stage.value(RPM, at(30)).as_deref(), Some("900"));
}

#[test]
fn an_invalid_value_is_an_error_in_every_round() {
    let stage = polled_once();
    for second in [15, 30] {
        stage
            .machine
            .write(&format!("{FAN_CHIP}/fan1_input"), "fast");
        assert_eq!(
            stage.round(FAN, at(second)).unwrap_err().kind,
            FailureKind::Malformed
        );
        assert_eq!(stage.value(RPM, at(second)), None);
    }
    stage
        .machine
        .write(&format!("{FAN_CHIP}/fan1_input"), "900");
    stage.round(FAN, at(45)).unwrap();
    assert_eq!(stage.value(RPM, at(45)).as_deref(), Some("900"));
}

#[test]
fn missing_folders_are_an_error_in_every_round() {
    let stage = Stage::fixture("pi5");
    stage.machine.remove("sys/class/thermal/thermal_zone0");
    stage.machine.remove("sys/class/hwmon");
    for second in [0, 15, 30] {
        let of = |outcome: Result<(), Failure>| {
            outcome
                .map_err(|failure| format!("{failure:?}"))
                .unwrap_err()
        };
        let whys = [FAN, SENSORS].map(|source| of(stage.round(source, at(second))));
        let [fan, sensors] = whys;
        assert!(
            fan.contains("Absent") && sensors.contains("Absent") && sensors.contains("list"),
            "{fan} {sensors}"
        );
    }
}

/// The names are those of `drivers/hwmon/emc2305.c`.
#[test]
fn the_fan_on_the_io_board_of_a_compute_module_is_seen_to_stall() {
    let stage = Stage::fixture("pi5");
    for (file, content) in [("name", "emc2305"), ("fan1_input", "0"), ("pwm1", "255")] {
        stage.machine.write(&format!("{FAN_CHIP}/{file}"), content);
    }
    for step in 0..8 {
        stage.round(FAN, at(step * 15)).unwrap();
    }
    let page = stage.page(at(106));
    assert!(
        page.contains("rpi_fan_stalled{fan=\"emc2305\"} 1"),
        "{page}"
    );
}

//! Golden pages of the machines. Check a changed page, then accept it with `INSTA_UPDATE=always`.

use std::collections::BTreeSet;
use std::path::Path;

use super::*;
use crate::families::TABLE;

/// All machines that are a Raspberry Pi.
const MACHINES: [&str; 8] = ["pi3-mainline", "pi4", "pi4-hot", "pi4-pod", "pi4-tags", "pi5", "pi5-undervolt", "zero2w"];

/// The page after the sampler ran twice and every poll once, followed by the state of every source.
fn page_of(machine: &str) -> String {
    let stage = Stage::fixture(machine);
    stage.sample(at(0));
    stage.sample(at(1));
    stage.rounds(at(2));
    let mut page = stage.page(at(2));
    for row in stage.role.results().health(at(2)) {
        page += &format!("# {}: {}\n", row.source, row.state);
    }
    page
}

fn golden(name: &str, page: &str) {
    let mut settings = insta::Settings::new();
    settings.set_snapshot_path(Path::new(env!("CARGO_MANIFEST_DIR")).join("golden"));
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(|| insta::assert_snapshot!(name, page));
}

#[test]
fn pages_of_machines_are_golden() {
    for machine in MACHINES.iter().chain(&["broken"]) {
        golden(machine, &page_of(machine));
    }
}

/// The page after one voltage drop, and with a fan that has been stalled for more than a minute.
fn eventful() -> String {
    let stage = Stage::fixture("pi5");
    let alarm = "sys/class/hwmon/hwmon3/in0_lcrit_alarm";
    stage.sample(at(0));
    stage.machine.write("dev/vcio/get_throttled", "throttled=0x50005");
    stage.sample(at(1));
    stage.machine.write(alarm, "1");
    stage.sample(at(2));
    stage.machine.write(alarm, "0");
    stage.machine.write("dev/vcio/get_throttled", "throttled=0x50000");
    stage.machine.write("sys/class/hwmon/hwmon2/fan1_input", "0");
    for step in 0..8 {
        stage.machine.write("sys/class/thermal/thermal_zone0/temp", &format!("{}", 60_000 + 1000 * step));
        stage.rounds(at(3 + step * 10));
    }
    stage.page(at(74))
}

#[test]
fn an_eventful_page_is_golden() {
    golden("pi5-eventful", &eventful());
}

#[test]
fn every_family_is_on_the_page_of_some_machine() {
    let pages: String = MACHINES.iter().map(|machine| page_of(machine)).chain([eventful()]).collect();
    let shown: BTreeSet<&str> =
        pages.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').next()).collect();
    let missing: Vec<_> = TABLE.iter().map(|family| family.name).filter(|name| !shown.contains(name)).collect();
    assert_eq!(missing, [""; 0]);
}

#[test]
fn a_machine_that_is_not_a_raspberry_pi_has_no_samples() {
    let stage = Stage::fixture("x86");
    stage.rounds(at(0));
    assert_eq!(samples(&stage.page(at(0))), [""; 0]);
    assert_eq!(stage.round(BOARD, at(0)).unwrap_err().kind, FailureKind::Absent);
    assert_eq!(stage.role.explain(at(0)), "This is not a Raspberry Pi.\n");
    assert_eq!(crate::exporter::look(&Config::default(), stage.machine.root()).unwrap_err().kind, FailureKind::Absent);
}

/// A pod in which only the host's `/sys` is mounted.
#[test]
fn the_device_tree_is_read_from_sys() {
    let machine = TestMachine::fixture("pi4-pod");
    let tree = machine.at("sys/firmware/devicetree");
    std::fs::create_dir_all(&tree).unwrap();
    let whole = TestMachine::fixture("pi4");
    std::fs::rename(whole.at("proc/device-tree"), tree.join("base")).unwrap();
    machine.remove("proc");
    let stage = Stage::on(machine);
    stage.rounds(at(0));
    let page = stage.page(at(0));
    assert!(page.contains("rpi_board_info{model=\"Raspberry Pi 4 Model B Rev 1.4\",board=\"4-model-b\""), "{page}");
    assert!(page.contains("rpi_bootloader_build_timestamp_seconds "), "{page}");
    assert_eq!((stage.state_of(DEVICETREE), stage.state_of(GENCMD)), ("ok", "absent"));
}

#[test]
fn an_active_alarm_is_1() {
    let stage = Stage::fixture("pi5-undervolt");
    stage.sample(at(0));
    assert_eq!(stage.value("rpi_undervoltage_alarm", at(0)).as_deref(), Some("1"));
}

#[test]
fn a_board_without_a_detector_has_no_undervoltage_samples() {
    let page = page_of("zero2w");
    assert_eq!(value(&page, "rpi_undervoltage_detector_present"), Some("0"));
    assert!(!page.contains("rpi_undervoltage_alarm"));
    assert_eq!(value(&page, "rpi_throttle_active{condition=\"under_voltage\"}"), None);
    assert_eq!(value(&page, "rpi_throttle_active{condition=\"soft_temperature_limit\"}"), Some("1"));
}

#[test]
fn placeholders_of_sensors_without_a_value_are_dropped() {
    let page = page_of("pi5");
    for placeholder in ["65261", "-273", "0.868"] {
        assert!(!page.contains(placeholder), "{placeholder}");
    }
}

#[test]
fn since_boot_bits_come_only_from_the_text_command() {
    assert!(page_of("pi5-undervolt").contains("rpi_throttle_occurred_since_boot{condition=\"throttled\"} 1\n"));
    let tags = page_of("pi4-tags");
    assert!(tags.contains("rpi_throttle_active{condition=\"throttled\"} 1\n"));
    assert!(!tags.contains("rpi_throttle_occurred_since_boot"));
}

#[test]
fn a_machine_with_invalid_values_has_no_samples_and_every_source_is_malformed() {
    let page = page_of("broken");
    for family in [
        "rpi_temperature",
        "rpi_clock",
        "rpi_supply",
        "rpi_throttle_active{",
        "rpi_undervoltage_alarm",
        "rpi_fan_r",
        "rpi_rtc",
    ] {
        assert!(!page.lines().any(|line| line.starts_with(family)), "{family}");
    }
    for source in [GENCMD, HWMON_VOLT, THERMAL, FIRMWARE, PMIC, CPUFREQ, FAN, SENSORS, RTC, PSU, BOOTLOADER] {
        assert!(page.contains(&format!("# {source}: malformed\n")), "{source}");
    }
}

#[test]
fn the_explanation_names_the_device_and_the_command_that_gives_access() {
    let stage = Stage::fixture("pi5-undervolt");
    stage.rounds(at(0));
    let text = stage.role.explain(at(0));
    for part in ["Raspberry Pi 5 Model B Rev 1.0", "under_voltage, throttled", "0x50005", "tags        denied"] {
        assert!(text.contains(part), "{part}:\n{text}");
    }
    assert!(!text.contains("open /dev/vcio"), "only root may open it, and the role does not need it:\n{text}");
    let closed = Stage::fixture("pi4-pod");
    closed.machine.write("dev/vcio_gencmd/open", "errno 13");
    closed.rounds(at(0));
    let text = closed.role.explain(at(0));
    assert!(text.contains("sudo gjallarhorn-exporter setup") && text.contains("--root /host"), "{text}");
    assert!(text.contains(r#"KERNEL=="vcio_gencmd", GROUP="video""#) && text.contains("cannot be read"), "{text}");
    assert!(!text.contains("not throttled"), "{text}");
}

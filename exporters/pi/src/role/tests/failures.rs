//! Every source with every kind of failure.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;

use nix::errno::Errno;
use nix::unistd::{Uid, setfsuid};

use super::*;

const ZONE: &str = "sys/class/thermal/thermal_zone0";

/// A source of the kernel, its poll, its most important file, and an invalid value.
const FILES: &[(&str, &str, &str, &str)] = &[
    (
        HWMON_VOLT,
        SAMPLER,
        "sys/class/hwmon/hwmon3/in0_lcrit_alarm",
        "maybe",
    ),
    (
        THERMAL,
        SAMPLER,
        "sys/class/thermal/thermal_zone0/temp",
        "warm",
    ),
    (
        CPUFREQ,
        CPUFREQ,
        "sys/devices/system/cpu/cpufreq/policy0/scaling_cur_freq",
        "<unsupported>",
    ),
    (FAN, FAN, "sys/class/hwmon/hwmon2/fan1_input", "fast"),
    (
        SENSORS,
        SENSORS,
        "sys/class/hwmon/hwmon1/temp1_input",
        "hot",
    ),
    (RTC, RTC, "sys/class/rtc/rtc0/battery_voltage", "full"),
    (
        PSU,
        DEVICETREE,
        "proc/device-tree/chosen/power/max_current",
        "five amperes",
    ),
    (
        BOOTLOADER,
        DEVICETREE,
        "proc/device-tree/chosen/bootloader/build_timestamp",
        "long ago",
    ),
];

/// The state of a source after a change of the machine and one round.
fn state_after(source: &str, poll: &str, change: impl FnOnce(&TestMachine)) -> &'static str {
    let machine = TestMachine::fixture("pi5");
    change(&machine);
    let stage = Stage::on(machine);
    let _ = stage.round(poll, at(0));
    stage.page(at(0));
    stage.state_of(source)
}

#[test]
fn every_invalid_file_is_malformed() {
    for (source, poll, file, invalid) in FILES {
        assert_eq!(
            state_after(source, poll, |machine| machine.write(file, invalid)),
            "malformed",
            "{source}"
        );
        assert_eq!(
            state_after(source, poll, |machine| machine.write(file, "")),
            "malformed",
            "{source}"
        );
        assert_eq!(
            state_after(source, poll, |machine| fs::write(
                machine.at(file),
                [0xff; 9]
            )
            .unwrap()),
            "malformed",
            "{source}"
        );
    }
}

#[test]
fn every_missing_file_is_absent() {
    for (source, poll, file, _) in FILES {
        // A fan or a disk has other files, which are valid.
        let expected = if matches!(*source, FAN | SENSORS) {
            "ok"
        } else {
            "absent"
        };
        assert_eq!(
            state_after(source, poll, |machine| machine.remove(file)),
            expected,
            "{source}"
        );
    }
    let no_sensors = |machine: &TestMachine| machine.remove("sys/class/hwmon");
    assert_eq!(state_after(FAN, FAN, no_sensors), "absent");
    assert_eq!(state_after(SENSORS, SENSORS, no_sensors), "absent");
    let no_tree = |machine: &TestMachine| machine.remove("proc/device-tree");
    assert_eq!(state_after(DEVICETREE, DEVICETREE, no_tree), "absent");
}

/// The system refuses to read a folder in place of a file.
#[test]
fn every_file_that_is_a_folder_is_refused() {
    for (source, poll, file, _) in FILES {
        let refuses = |machine: &TestMachine| {
            machine.remove(file);
            fs::create_dir(machine.at(file)).unwrap();
        };
        // A refused value fails the round only if there is no other value.
        let expected = if matches!(*source, FAN | SENSORS) {
            "ok"
        } else {
            "refused"
        };
        assert_eq!(state_after(source, poll, refuses), expected, "{source}");
    }
}

/// The test may run as root, so this thread reads as another user.
#[test]
fn every_file_without_permission_is_denied() {
    for (source, poll, file, _) in FILES {
        let machine = TestMachine::fixture("pi5");
        fs::set_permissions(machine.root(), Permissions::from_mode(0o755)).unwrap();
        fs::set_permissions(machine.at(file), Permissions::from_mode(0o000)).unwrap();
        let stage = Stage::on(machine);
        setfsuid(Uid::from_raw(65_534));
        let _ = stage.round(poll, at(0));
        setfsuid(Uid::current());
        assert_eq!(stage.state_of(source), "denied", "{source}");
    }
}

/// The states of the firmware's sources for a behaviour of the firmware.
fn states(behaviour: Behaviour) -> [&'static str; 4] {
    let stage = Stage::fixture("pi5");
    stage.set_behaviour(behaviour);
    for source in [SAMPLER, FIRMWARE, PMIC] {
        let _ = stage.round(source, at(0));
    }
    let page = stage.page(at(0));
    assert!(
        !page.contains("rpi_throttle_flags") && !page.contains("rpi_supply_volts"),
        "{page}"
    );
    assert!(!page.contains("rpi_clock_measured"), "{page}");
    assert_eq!(
        value(&page, "rpi_temperature_celsius{sensor=\"soc_kernel\"}"),
        Some("51.85"),
        "other sources are not affected"
    );
    [GENCMD, TAG, FIRMWARE, PMIC].map(|source| stage.state_of(source))
}

#[test]
fn every_failure_of_the_firmware_has_its_state() {
    let closed = |errno: Errno| Behaviour::AnswersWith(Outcome::OpenFailed(errno as i32));
    let errno = |errno: Errno| Behaviour::AnswersWith(Outcome::CallFailed(errno as i32));
    for (behaviour, state) in [
        (closed(Errno::ENOENT), "absent"),
        (closed(Errno::EACCES), "denied"),
        (closed(Errno::EPERM), "denied"),
        (errno(Errno::EPERM), "denied"),
        (errno(Errno::EACCES), "denied"),
        (errno(Errno::ENOENT), "absent"),
        (errno(Errno::EINVAL), "refused"),
        (errno(Errno::ENOSYS), "unsupported"),
        (errno(Errno::ENOTTY), "unsupported"),
        (errno(Errno::ETIMEDOUT), "timeout"),
        (
            Behaviour::AnswersWith(Outcome::Message(b"nonsense".to_vec())),
            "malformed",
        ),
        (
            Behaviour::AnswersWith(Outcome::Message(vec![0xff; 9000])),
            "malformed",
        ),
        (Behaviour::Fails(FailureKind::Lost), "lost"),
        (Behaviour::Fails(FailureKind::Timeout), "timeout"),
    ] {
        assert_eq!(states(behaviour.clone()), [state; 4], "{behaviour:?}");
    }
}

#[test]
fn a_hanging_firmware_is_reported_and_affects_no_other_source() {
    assert_eq!(states(Behaviour::Hangs), ["blocked"; 4]);
    let stage = Stage::fixture("pi5");
    stage.sample(at(0));
    stage.set_behaviour(Behaviour::Hangs);
    for second in 1..4 {
        stage.sample(at(second));
    }
    stage
        .machine
        .write("sys/class/hwmon/hwmon3/in0_lcrit_alarm", "1");
    stage.sample(at(4));
    assert_eq!(stage.state_of(GENCMD), "blocked");
    assert!(stage.role.explain(at(4)).contains("has no answer yet"));
    let page = stage.page(at(4));
    let events = value(
        &page,
        "rpi_throttle_events_total{condition=\"under_voltage\"}",
    );
    assert_eq!(
        (value(&page, "rpi_undervoltage_alarm"), events),
        (Some("1"), Some("1")),
        "the kernel's alarm is seen"
    );
    stage.set_behaviour(Behaviour::Answers);
    stage.sample(at(5));
    assert_eq!(
        (
            stage.state_of(GENCMD),
            stage.value("rpi_throttle_flags", at(5)).as_deref()
        ),
        ("ok", Some("0"))
    );
}

#[test]
fn one_invalid_trip_point_or_line_affects_no_other_value() {
    let stage = Stage::fixture("pi5");
    stage
        .machine
        .write(&format!("{ZONE}/trip_point_4_temp"), "low");
    let readings = "EXT5V_V volt(24)=5.0V\nHDMI_V volt(23)=nanV\n";
    stage.machine.write("dev/vcio/pmic_read_adc", readings);
    stage.rounds(at(0));
    assert_eq!(
        (stage.state_of(FAN), stage.state_of(PMIC)),
        ("malformed", "malformed")
    );
    let page = stage.page(at(0));
    assert_eq!(value(&page, "rpi_fan_rpm{fan=\"pwmfan\"}"), Some("1468"));
    assert_eq!(
        value(
            &page,
            "rpi_temperature_limit_celsius{sensor=\"soc_kernel\",limit=\"critical\"}"
        ),
        None
    );
    assert!(value(&page, "rpi_temperature_celsius{sensor=\"soc_kernel\"}").is_some());
    assert_eq!(
        (
            value(&page, "rpi_supply_volts"),
            value(&page, "rpi_pmic_power_watts")
        ),
        (Some("5"), None)
    );
}

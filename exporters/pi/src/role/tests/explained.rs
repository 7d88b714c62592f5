//! `explain pi` has what the runbooks promise.

use super::*;

fn explained(stage: &Stage, seconds: u64) -> String {
    stage.rounds(at(seconds));
    stage.role.explain(at(seconds))
}

#[test]
fn a_board_that_a_voltage_drop_has_reset_begins_with_that() {
    let stage = Stage::fixture("pi5-undervolt");
    let bits = "dev/vcio_gencmd/get_throttled";
    stage.machine.write(bits, "throttled=0x50000");
    insta::assert_snapshot!(explained(&stage, 0), @r"
    Raspberry Pi 5 Model B Rev 1.0
      last reset  under-voltage or a pulled plug
      now         under-voltage within the last two seconds
      since boot  under-voltage, throttled (bits 0x50000)
      voltage     4.72 V at the input, too low below 4.63 V
      supply      offered 3 A at boot, USB is limited to 600 mA
      temperature 61.4 °C
      limits      throttles from 80 °C, fully at 85 °C, switches off at 110 °C
      fan         pwmfan, 0 rpm, driven at 69 %
      clock       1.0 GHz measured, 2.4 GHz requested by Linux, 2.4 GHz at most

    Sources
      ok          sampler, gencmd, hwmon_volt, thermal, firmware, cpufreq, pmic, fan, sensors, rtc, devicetree, psu, bootloader
      not offered measure_clock_core, measure_clock_v3d, measure_clock_h264, measure_clock_isp, measure_volts_sdram_c, measure_volts_sdram_i, measure_volts_sdram_p
    ");
}

#[test]
fn what_a_model_never_has_takes_one_line() {
    insta::assert_snapshot!(explained(&Stage::fixture("pi4-hot"), 0), @r"
    Raspberry Pi 4 Model B Rev 1.4
      now         clock capped
      since boot  clock capped (bits 0x20002)
      temperature 80.8 °C
      limits      throttles from 80 °C, fully at 85 °C, switches off at 110 °C
      fan         gpio_fan, driven at 100 %
      clock       1.2 GHz measured, 1.8 GHz requested by Linux, 1.8 GHz at most

    Sources
      ok          sampler, gencmd, hwmon_volt, thermal, firmware, cpufreq, fan, devicetree, bootloader
      absent      pmic, sensors, rtc, psu
      not offered pmic_read_adc
    ");
}

#[test]
fn a_source_that_was_lost_keeps_its_error_and_has_no_value() {
    let stage = Stage::fixture("pi5");
    let before = explained(&stage, 0);
    assert!(before.contains("V at the input"), "{before}");
    assert!(before.contains("has recorded no fault"), "{before}");
    stage.machine.write("dev/vcio/pmic_read_adc", "errno 22");
    let after = explained(&stage, 15);
    assert!(!after.contains("V at the input"), "{after}");
    assert!(after.contains("\n  pmic        refused, "), "{after}");
}

/// Whoever may open `vcio` can change the firmware's settings, so it is only the last resort.
#[test]
fn the_udev_rule_opens_vcio_only_if_the_kernel_has_no_other_device() {
    for (fixture, closed) in [
        ("pi5", &["vcio_gencmd", "vcio"][..]),
        ("pi4-tags", &["vcio"]),
    ] {
        let stage = Stage::fixture(fixture);
        for device in closed {
            stage
                .machine
                .write(&format!("dev/{device}/open"), "errno 13");
        }
        let (text, device) = (explained(&stage, 0), closed[0]);
        let commands = format!(
            "echo 'KERNEL==\"{device}\", GROUP=\"video\", MODE=\"0660\"' | sudo tee /etc/udev/rules.d/99-vcio.rules\n    \
             sudo udevadm control --reload && sudo udevadm trigger --name-match={device}\n"
        );
        assert!(text.contains(&commands), "{text}");
    }
}

#[test]
fn old_values_are_not_shown() {
    let stage = Stage::fixture("pi5");
    let (fresh, old) = (explained(&stage, 0), stage.role.explain(at(600)));
    for value in ["V at the input", "°C", " rpm", "GHz", "bits"] {
        assert!(fresh.contains(value), "{value}: {fresh}");
        assert!(!old.contains(value), "{value}: {old}");
    }
}

//! The poll for the cooling: fans, cooling devices, and the critical trip point.
//!
//! `gpio_fan` has no tachometer. It reports its highest speed or 0, so its rpm is left out.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use gjallarhorn_service::{Failure, FailureKind, Timestamp, bounded, lock};

use super::ReadSummary;
use crate::observe::stall::{FanReading, StallDetector};
use crate::observe::{self, Cooler, Fan};
use crate::parse::{ParseError, board, sysfs};
use crate::role::{FAN, Pi};
use crate::source::machine::{Machine, optional, value};

/// The drivers of fans: of the Raspberry Pi 5 and of PoE HATs, of a fan on a GPIO pin, of older PoE
/// HATs, and of the IO board of the Compute Module 4.
const FANS: [&str; 4] = ["pwmfan", "gpio_fan", "rpipoefan", "emc2305"];
/// The types of cooling devices that are fans.
const COOLERS: [&str; 5] = [
    "pwm-fan",
    "gpio-fan",
    "pwm-gpio-fan",
    "rpi-poe-fan",
    "emc2305_fan",
];
/// The maximum number of trip points, more than any zone has.
const MAX_TRIPS: u8 = 16;
/// The PWM value of a fan at full speed.
const FULL: f64 = 255.0;

/// Reads the fans and detects whether they are stalled.
pub(crate) struct Cooling {
    pi: Arc<Pi>,
    detectors: BTreeMap<String, StallDetector>,
}

impl Cooling {
    pub(crate) fn new(pi: Arc<Pi>) -> Cooling {
        Cooling {
            pi,
            detectors: BTreeMap::new(),
        }
    }

    pub(crate) fn round(&mut self, now: Timestamp) -> Result<(), Failure> {
        self.pi.check_board()?;
        let (machine, mut summary) = (&self.pi.machine, ReadSummary::default());
        let zone = summary.add(machine.cpu_zone());
        let critical = zone.and_then(|zone| critical_trip(&zone, &mut summary));
        let mut fans = fans(machine, &mut summary);
        let coolers = coolers(machine, &mut summary);
        let expected = coolers.as_ref().map(|coolers| expected(machine, coolers));
        self.detectors
            .retain(|name, _| fans.iter().any(|fan| fan.name == *name));
        for fan in &mut fans {
            let reading = FanReading {
                rpm: fan.rpm,
                duty: fan.duty,
            };
            fan.stalled = self
                .detectors
                .entry(fan.name.clone())
                .or_default()
                .add(reading, now);
        }
        let has_fan = !fans.is_empty();
        let coolers = coolers.unwrap_or_default();
        let cooling = observe::Cooling {
            fans,
            coolers,
            expected,
            critical,
        };
        let samples = observe::cooling(&cooling);
        self.pi.results.put(FAN, "", now, samples);
        lock(&self.pi.readings).cooling = Some((now, cooling));
        summary.result()?;
        if has_fan {
            Ok(())
        } else {
            Err(Failure::new(FailureKind::Absent, "find", "a fan"))
        }
    }
}

fn fans(machine: &Machine, summary: &mut ReadSummary) -> Vec<Fan> {
    let mut fans: Vec<Fan> = Vec::new();
    let chips = summary.add(machine.chips()).unwrap_or_default();
    for chip in chips.iter().filter(|chip| FANS.contains(&&chip.name[..])) {
        let name = numbered(&chip.name, fans.iter().map(|fan| &fan.name[..]));
        let rpm = summary.add_optional(optional(&chip.folder.join("fan1_input"), sysfs::natural));
        let duty = summary.add_optional(optional(&chip.folder.join("pwm1"), duty));
        fans.push(Fan {
            name,
            rpm: rpm.filter(|_| chip.name != "gpio_fan"),
            duty,
            stalled: None,
        });
    }
    fans
}

fn duty(content: &[u8]) -> Result<f64, ParseError> {
    let level = sysfs::natural(content)?;
    match u8::try_from(level) {
        Ok(level) => Ok(f64::from(level) / FULL),
        Err(_) => Err(ParseError::malformed(content)),
    }
}

fn coolers(machine: &Machine, summary: &mut ReadSummary) -> Option<Vec<Cooler>> {
    let mut coolers: Vec<Cooler> = Vec::new();
    for cooler in summary.add(machine.coolers())? {
        let name = numbered(&cooler.name, coolers.iter().map(|cooler| &cooler.name[..]));
        let now = summary.add(value(&cooler.folder.join("cur_state"), sysfs::natural));
        let highest = summary.add(value(&cooler.folder.join("max_state"), sysfs::natural));
        coolers.push(Cooler { name, now, highest });
    }
    Some(coolers)
}

/// A unique name: the second device of the same name is `name_2`.
fn numbered<'a>(name: &str, others: impl Iterator<Item = &'a str>) -> String {
    let is_number = |rest: &str| {
        rest.strip_prefix('_')
            .is_some_and(|number| number.parse::<usize>().is_ok())
    };
    let same = others
        .filter_map(|other| other.strip_prefix(name))
        .filter(|rest| rest.is_empty() || is_number(rest))
        .count();
    if same == 0 {
        name.to_owned()
    } else {
        format!("{name}_{}", same + 1)
    }
}

/// Whether a fan is set up: there is a cooling device for it, or the bootloader enabled its node in
/// the device tree.
fn expected(machine: &Machine, coolers: &[Cooler]) -> bool {
    let is_driven = coolers
        .iter()
        .any(|cooler| COOLERS.iter().any(|fan| cooler.name.starts_with(fan)));
    // On a Raspberry Pi 5 the node always exists. The bootloader enables it if the fan turned.
    let has_node = machine.property("cooling_fan/compatible").is_ok();
    let status = machine.property("cooling_fan/status").ok();
    let is_off = status
        .as_deref()
        .and_then(board::text)
        .is_some_and(|status| status != "okay");
    is_driven || (has_node && !is_off)
}

/// The temperature at which the board switches itself off, °C. Its trip point is found by its type,
/// because the numbers differ between kernels.
fn critical_trip(zone: &Path, summary: &mut ReadSummary) -> Option<f64> {
    for number in 0..MAX_TRIPS {
        let file = |what: &str| zone.join(format!("trip_point_{number}_{what}"));
        if bounded::read_text(&file("type"), 64).ok()?.trim() == "critical" {
            return summary.add(value(&file("temp"), sysfs::celsius)).flatten();
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duty_cycle_is_a_byte() {
        assert_eq!(duty(b"255"), Ok(1.0));
        assert!(duty(b"256").is_err() && duty(b"-1").is_err());
    }

    #[test]
    fn a_second_fan_of_the_same_name_is_numbered() {
        assert_eq!(numbered("pwmfan", [].into_iter()), "pwmfan");
        assert_eq!(
            numbered("pwmfan", ["pwmfan", "gpio_fan"].into_iter()),
            "pwmfan_2"
        );
        assert_eq!(
            numbered("pwmfan", ["pwmfan", "pwmfan_2"].into_iter()),
            "pwmfan_3"
        );
        assert_eq!(numbered("emc2305", ["emc2305"].into_iter()), "emc2305_2");
    }
}

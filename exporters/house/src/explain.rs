//! The text of `explain house`: what was read and probed, when, and what is wrong.

use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_service::health::problems;
use gjallarhorn_service::text::{ago, span};
use gjallarhorn_service::{Timestamp, lock};

use crate::labels::Flag;
use crate::parse::nut::Ups;
use crate::role::{House, Readings};
use crate::source::filesystems::Filesystem;
use crate::source::network::Probe;

/// Below this charge, a UPS that discharges is on battery, whatever else it says. The rule
/// MainsLost has the same limit.
const DRAINING_BELOW: f64 = 0.8;
/// The same for a UPS that also says that its battery is low.
const LOW_BELOW: f64 = 0.9;

/// What to do about a website that is "login only".
const LOGIN_ADVICE: &str = "  Behind a login, an app that is down is not noticed. Under `websites`, list instead a path\n  \
                            that needs no login, or the app's own address or tcp://HOST:PORT. If the website has\n  \
                            only moved, list the address at which a browser ends.\n";

/// The whole text.
pub(crate) fn text(house: &House, now: Timestamp) -> String {
    let mut out = String::new();
    let readings = lock(&house.readings);
    kernel(&readings, now, &mut out);
    upses(house, &readings, now, &mut out);
    for (title, probes) in [
        ("Network", &readings.network),
        ("Websites", &readings.websites),
    ] {
        if let Some((taken, probes)) = probes {
            let _ = writeln!(out, "\n{title} (probed {})", ago(now.since(*taken)));
            for found in probes {
                probe(found, now, &mut out);
            }
            if probes.iter().any(|probe| probe.is_login) {
                out.push_str(LOGIN_ADVICE);
            }
        }
    }
    out.push_str(&problems(&house.results.health(now), now));
    let config = &house.config;
    let missing = [
        ("a UPS", config.ups.is_empty()),
        ("the internet connection", config.network.is_none()),
    ];
    let missing: Vec<&str> = missing
        .into_iter()
        .filter(|(_, missing)| *missing)
        .map(|(name, _)| name)
        .collect();
    if !missing.is_empty() {
        let _ = writeln!(
            out,
            "\nNot configured: {}. See gjallarhorn-exporter discover house",
            missing.join(", ")
        );
    }
    out
}

fn line(name: &str, text: &str, out: &mut String) {
    let _ = writeln!(out, "  {name:<30} {text}");
}

/// Writes the errors of file systems, and whether those of the memory are reported.
fn kernel(readings: &Readings, now: Timestamp, out: &mut String) {
    let Some((taken, filesystems)) = &readings.filesystems else {
        out.push_str("Disks: the errors of ext4 cannot be read\n");
        return;
    };
    let _ = writeln!(out, "Disks with ext4 (read {})", ago(now.since(*taken)));
    for Filesystem {
        device,
        errors,
        last_error,
    } in filesystems
    {
        let age = last_error.map(|time| ago(now.unix.saturating_sub(Duration::from_secs(time))));
        match age {
            None if *errors == 0 => line(device, "no errors", out),
            None => line(device, &format!("{errors} errors"), out),
            Some(age) => line(device, &format!("{errors} errors, the last one {age}"), out),
        }
    }
    let ecc = match readings.ecc {
        Some((_, Some(true))) => "the kernel reports its errors",
        Some((_, Some(false))) => {
            "its errors are NOT reported: the kernel has no driver for the memory controller"
        }
        Some((_, None)) => "none, or unknown",
        None => "cannot be read",
    };
    line("ECC memory", ecc, out);
}

/// Writes the state of each UPS.
fn upses(house: &House, readings: &Readings, now: Timestamp, out: &mut String) {
    if house.config.ups.is_empty() {
        return;
    }
    out.push_str("\nUPS\n");
    for name in house.config.ups.iter().map(|ups| &ups.written) {
        match readings.upses.get(name) {
            Some((taken, ups)) => line(
                name,
                &format!("{}, read {}", ups_text(ups), ago(now.since(*taken))),
                out,
            ),
            None => line(
                name,
                "cannot be read: a power cut would not be noticed",
                out,
            ),
        }
    }
}

fn ups_text(ups: &Ups) -> String {
    let has = |flag| ups.status.contains(&flag);
    let words: Vec<&str> = ups.status.iter().map(|flag| flag.word()).collect();
    let is_low = ups.charge.is_some_and(|charge| charge < DRAINING_BELOW);
    let says_low = has(Flag::LowBattery) && ups.charge.is_none_or(|charge| charge < LOW_BELOW);
    let is_draining = has(Flag::Discharging) && (is_low || says_low) && !has(Flag::Calibrating);
    let state = if has(Flag::OnBattery) || is_draining {
        "ON BATTERY"
    } else if has(Flag::Bypass) || has(Flag::Overloaded) || has(Flag::Off) {
        "PROTECTS NOTHING"
    } else if has(Flag::Online) {
        "on mains"
    } else {
        "status"
    };
    let mut text = format!("{state} ({})", words.join(" "));
    let percent = |ratio: f64| format!("{:.0} %", ratio * 100.0);
    let runtime = ups
        .runtime
        .map(|seconds| span(Duration::from_secs_f64(seconds)));
    let parts = [
        ("battery", ups.charge.map(percent)),
        ("lasts", runtime),
        ("load", ups.load.map(percent)),
    ];
    parts.into_iter().for_each(|(name, value)| {
        value
            .iter()
            .for_each(|value| _ = write!(text, ", {name} {value}"))
    });
    text
}

fn probe(probe: &Probe, now: Timestamp, out: &mut String) {
    let outcome = match (&probe.outcome, probe.status) {
        (Err(error), _) => format!("FAILS: {error}"),
        (Ok(_), Some(status @ 400..)) if probe.is_login => {
            format!("login only: it answers with the status {status}")
        }
        (Ok(_), _) if probe.is_login => "login only: it redirects to another host".to_owned(),
        (Ok(took), _) => format!("answers within {} ms", took.as_millis() + 1),
    };
    let expiry = probe
        .expiry
        .map(|end| match Duration::from_secs(end).checked_sub(now.unix) {
            Some(left) => format!(", certificate ends in {}", span(left)),
            None => ", certificate HAS EXPIRED".to_owned(),
        });
    let name = format!("{:<9}{}", probe.layer.word(), probe.target);
    let expiry = expiry.unwrap_or_default();
    line(&name, &format!("{outcome} ({}){expiry}", probe.how), out);
}

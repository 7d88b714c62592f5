//! Twelve hosts and three faults in Chromium, on a phone and on both displays of a Raspberry Pi.
//! The screenshots stay in `target/tmp/bad-day`.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;

use super::house::House;
use super::{LONG, announce, router};

/// Runs a part of `bad_day.py` on the large house.
fn browse(part: &str, prefix: &'static str) -> Result<String> {
    let house = House {
        hosts: 12,
        alerts: 3,
        prefix,
        is_large: true,
    };
    let prometheus = house.prometheus()?;
    let phone = Peer::start(Limits::documented())?;
    let mut router = router(&prometheus, &phone)?;
    router.start()?;
    announce(&house, &router)?;

    let printed = router.program("login")?.run(Duration::from_secs(30))?;
    let code = printed.lines().next().context("a code")?.replace(' ', "");
    let pictures = Path::new(env!("CARGO_TARGET_TMPDIR")).join("bad-day");
    Program::new("browser", "python3")
        .args(["-B", "tests/suite/tests/wall/bad_day.py", part])
        .args([&router.url(""), &code])
        .arg(pictures.join(format!("{prefix}{part}")))
        .env("PYTHONPATH", "scripts/pictures")
        .within(&checkout())
        .run(Duration::from_secs(300))
}

#[test]
#[ignore = "needs Chromium and Prometheus"]
fn the_lost_disk_has_the_band_and_each_fault_and_subject_can_be_seen() -> Result<()> {
    for prefix in ["", LONG] {
        let said = browse("wall", prefix)?;
        assert_eq!(said.matches("SEEN").count(), 3, "{said}");
    }
    Ok(())
}

#[test]
#[ignore = "needs Chromium and Prometheus"]
fn a_kiosk_logs_in_stays_with_the_router_and_returns_from_each_page() -> Result<()> {
    let said = browse("kiosk", "")?;
    assert_eq!(said.matches("RETURNED").count(), 6, "{said}");
    Ok(())
}

#[test]
#[ignore = "needs Chromium and Prometheus"]
fn a_phone_follows_a_runbook_into_the_manual() -> Result<()> {
    let said = browse("phone", "")?;
    assert_eq!(said.matches("READ").count(), 4, "{said}");
    Ok(())
}

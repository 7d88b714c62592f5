//! The firmware's answers, the permissions of its devices, and a firmware that hangs.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::Page;
use gjallarhorn_rig::wait::until;

use super::{ExporterBoard, OTHER_USER, TIMEOUT, VIDEO_USER};

const UNDER_VOLTAGE: &str = "condition=\"under_voltage\"";

/// Runs `begin`, waits for two seconds of the board's clock and `more` questions of the sampler,
/// then runs `end`. On a busy machine the sampler may not run within two seconds.
fn hold(board: &ExporterBoard, begin: &str, end: &str, more: usize) -> Result<()> {
    board.pi.shell(&format!("{begin}; sleep 2"))?;
    board.wait_for_questions(more)?;
    board.pi.shell(end)?;
    board.wait_for_questions(more)
}

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn a_drop_between_two_scrapes_is_counted_once() -> Result<()> {
    let board = ExporterBoard::boot()?;
    board.serve(VIDEO_USER)?;
    let before = board.wait_for_sample("rpi_throttle_active", &[UNDER_VOLTAGE], |active| {
        active == 0.0
    })?;
    assert_eq!(
        before.need("rpi_throttle_events_total", &[UNDER_VOLTAGE])?,
        0.0
    );
    assert_eq!(
        before.value(
            "rpi_throttle_last_event_timestamp_seconds",
            &[UNDER_VOLTAGE]
        ),
        None
    );

    hold(
        &board,
        "echo 0x5 >/run/firmware/throttled",
        "echo 0x0 >/run/firmware/throttled",
        2,
    )?;
    let after = board.page()?;
    assert_eq!(
        after.need("rpi_throttle_events_total", &[UNDER_VOLTAGE])?,
        1.0
    );
    assert_eq!(after.need("rpi_throttle_active", &[UNDER_VOLTAGE])?, 0.0);
    assert_eq!(
        after.need("rpi_throttle_occurred_since_boot", &[UNDER_VOLTAGE])?,
        1.0
    );
    assert!(after.need("rpi_throttle_active_seconds_total", &[UNDER_VOLTAGE])? > 0.0);
    assert!(
        after.need(
            "rpi_throttle_last_event_timestamp_seconds",
            &[UNDER_VOLTAGE]
        )? > 1e9
    );
    assert_eq!(
        after.need("rpi_throttle_events_total", &["condition=\"throttled\""])?,
        1.0
    );
    assert_eq!(
        after.need(
            "rpi_throttle_events_total",
            &["condition=\"frequency_capped\""]
        )?,
        0.0
    );

    board.wait_for_questions(2)?;
    assert_eq!(
        board
            .page()?
            .need("rpi_throttle_events_total", &[UNDER_VOLTAGE])?,
        1.0,
        "the same drop is not counted again"
    );
    board.nothing_written()
}

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn the_kernels_alarm_is_counted_without_access_to_the_firmware() -> Result<()> {
    let board = ExporterBoard::boot()?;
    board.serve(OTHER_USER)?;
    let before = board.wait_for_sample("rpi_undervoltage_alarm", &[], |alarm| alarm == 0.0)?;
    assert_eq!(
        before.need("rpi_throttle_events_total", &[UNDER_VOLTAGE])?,
        0.0
    );
    let samples = |page: &Page| page.need("rpi_sampler_samples_total", &[]);
    let (alarm, quiet) = (
        "echo 1 >/run/hwmon/rpi_volt/in0_lcrit_alarm",
        "echo 0 >/run/hwmon/rpi_volt/in0_lcrit_alarm",
    );
    board
        .pi
        .shell(&format!("{alarm}; sleep 4; {quiet}; sleep 4"))?;
    let after = board.page()?;
    assert!(
        samples(&after)? >= samples(&before)? + 2.0,
        "the sampler did not run"
    );
    assert_eq!(after.need("rpi_undervoltage_alarm", &[])?, 0.0);
    assert_eq!(
        after.need("rpi_throttle_events_total", &[UNDER_VOLTAGE])?,
        1.0
    );
    assert_eq!(
        after.value("rpi_throttle_flags", &[]),
        None,
        "there is no access to the throttle bits"
    );
    board.pi.shell(alarm)?;
    board.wait_for_sample("rpi_undervoltage_alarm", &[], |alarm| alarm == 1.0)?;
    Ok(())
}

/// Owners of the devices, the user, the device that the exporter uses, and the states of text
/// commands and property tags.
const PERMISSIONS: &[(&str, &str, &str, &str, &str)] = &[
    ("old", VIDEO_USER, "vcio", "ok", "ok"),
    ("old", OTHER_USER, "none", "denied", "denied"),
    ("new", VIDEO_USER, "vcio_gencmd", "ok", "denied"),
    ("new", OTHER_USER, "none", "denied", "denied"),
    ("mismatched", VIDEO_USER, "none", "denied", "denied"),
    ("mismatched", OTHER_USER, "none", "denied", "denied"),
];

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn the_exporter_uses_the_device_that_it_may_open() -> Result<()> {
    let board = ExporterBoard::boot()?;
    for (owners, user, device, commands, tags) in PERMISSIONS {
        board.pi.shell(&format!(
            "device-owners {owners}; rm -f /run/firmware/asked"
        ))?;
        board.serve(user)?;
        board
            .wait_for_state("gencmd", commands)
            .with_context(|| format!("{owners}, {user}"))?;
        let page = board
            .wait_for_state("tag", tags)
            .with_context(|| format!("{owners}, {user}"))?;
        assert_eq!(
            page.need("rpi_firmware_device", &[&format!("device=\"{device}\"")])?,
            1.0,
            "{owners}, {user}"
        );
        let has_bits = page
            .value("rpi_throttle_active", &["condition=\"throttled\""])
            .is_some();
        assert_eq!(
            has_bits,
            *device != "none",
            "{owners}, {user}: throttle bits"
        );
        assert!(
            page.need("rpi_temperature_celsius", &["soc_kernel"])? > 20.0,
            "{owners}, {user}: temperature of the kernel"
        );
        let asked = board.pi.asked()?;
        assert!(
            asked.iter().all(|one| one.node == *device),
            "{owners}, {user}: {asked:?}"
        );
        board.stop()?;
    }
    Ok(())
}

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn an_invalid_answer_has_no_sample_and_a_refused_question_is_asked_once() -> Result<()> {
    let board = ExporterBoard::boot()?;
    board.pi.set_firmware("text/measure_temp", "temp=nan'C")?;
    board
        .pi
        .set_firmware("text/measure_volts_core", "volt=nanV")?;
    board
        .pi
        .set_firmware("text/measure_clock_core", "\u{1b}[31mfrequency(1)=many")?;
    board.serve(VIDEO_USER)?;
    let page = board.wait_for_state("firmware", "malformed")?;
    assert_eq!(page.value("rpi_rail_volts", &["rail=\"core\""]), None);
    assert_eq!(
        page.value("rpi_temperature_celsius", &["sensor=\"soc\""]),
        None
    );
    assert_eq!(
        page.value("rpi_clock_measured_hertz", &["clock=\"core\""]),
        None
    );
    assert_eq!(
        page.need("rpi_clock_measured_hertz", &["clock=\"arm\""])?,
        1.2e9,
        "other values are not affected"
    );
    assert!(!board.log().contains('\u{1b}'), "{}", board.log());

    board.stop()?;
    board.pi.shell("device-owners old")?;
    board.serve(VIDEO_USER)?;
    board
        .wait_for_sample("rpi_temperature_celsius", &["sensor=\"soc\""], |celsius| {
            celsius == 48.312
        })
        .context("read the temperature by a tag")?;
    board.wait_for_questions(30)?;
    let asked = board.pi.asked()?;
    let refused = asked.iter().filter(|one| one.outcome == "refused");
    let mut times: BTreeMap<(u32, &str), usize> = BTreeMap::new();
    refused.for_each(|one| *times.entry((one.tag, &one.question)).or_default() += 1);
    assert!(
        !times.is_empty() && times.values().all(|times| *times == 1),
        "{times:?}"
    );

    board.pi.set_firmware("fault", "timeout")?;
    board.wait_for_state("gencmd", "timeout")?;
    board.pi.set_firmware("fault", "none")?;
    board.wait_for_state("gencmd", "ok")?;
    board.nothing_written()
}

/// Prints the process that hangs in a call to the firmware.
const STUCK: &str = "grep -l request_wait_answer /proc/[0-9]*/wchan | head -n 1 | cut -d / -f 3";

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn a_hanging_firmware_delays_neither_a_scrape_nor_the_shutdown() -> Result<()> {
    let board = ExporterBoard::boot()?;
    board.serve(VIDEO_USER)?;
    board.wait_for_sample(
        "rpi_throttle_active",
        &["condition=\"throttled\""],
        |active| active == 0.0,
    )?;
    board.pi.set_firmware("fault", "hang")?;
    let page = board.wait_for_state("gencmd", "blocked")?;
    let alarm_read = page.need(
        "gjallarhorn_source_last_success_timestamp_seconds",
        &["source=\"hwmon_volt\""],
    )?;
    let family = "gjallarhorn_source_last_success_timestamp_seconds";
    let page = board.wait_for_sample(family, &["source=\"hwmon_volt\""], |read| {
        read > alarm_read + 2.0
    })?;
    page.need("rpi_temperature_celsius", &["soc_kernel"])?;
    page.need("node_conformity_ok", &["check=\"swap_off\""])?;
    board.wait_for_page("old bits to be dropped", |page| {
        page.value("rpi_throttle_flags", &[]).is_none()
    })?;

    let child = board.pi.shell(STUCK)?.trim().to_owned();
    ensure!(!child.is_empty(), "no process waits for the firmware");
    board.stop().context("SIGTERM while the child hangs")?;
    let stuck = format!("kill -9 {child} && grep -q 'State:.D' /proc/{child}/status");
    until("a child that cannot be killed", TIMEOUT, || {
        board.pi.shell(&stuck).ok()
    })?;
    board.serve(VIDEO_USER)?;
    board.wait_for_state("gencmd", "blocked")?;

    board.pi.set_firmware("fault", "none")?;
    board.wait_for_sample(
        "rpi_throttle_active",
        &["condition=\"throttled\""],
        |active| active == 0.0,
    )?;
    until("the end of the old child", TIMEOUT, || {
        board.pi.shell(&format!("[ ! -d /proc/{child} ]")).ok()
    })?;
    board.nothing_written()
}

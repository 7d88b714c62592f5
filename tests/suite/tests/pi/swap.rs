//! Swap that is turned on and off, what turns it on at boot, and the runbook that disables it.

#![expect(
    clippy::disallowed_methods,
    reason = "the runbook is a file of this checkout"
)]

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Page, World};
use gjallarhorn_rig::pi::Pi;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::wait::until;
use gjallarhorn_suite::runbook;

use super::{EXPORTER, ExporterBoard, TIMEOUT, VIDEO_USER};

const SWAP_OFF: &[&str] = &["check=\"swap_off\""];
const STAYS_OFF: &[&str] = &["check=\"swap_stays_off\""];

fn page_of_the_runbook() -> Result<String> {
    std::fs::read_to_string(checkout().join("docs/procedures/hosts.md")).context("read the runbook")
}

/// Runs the commands of the runbook for a cause of swap. The board has only root, and no `sudo`.
fn follow(pi: &Pi, page: &str, cause: &str) -> Result<()> {
    let commands = runbook::commands(page, cause)
        .with_context(|| format!("the runbook has no commands for {cause}"))?;
    pi.shell(&format!("set -e\nsudo() {{ \"$@\"; }}\n{commands}"))
        .map(drop)
}

/// Waits for a page on which swap was read after `time` of the board's clock.
fn page_after(board: &ExporterBoard, time: f64) -> Result<Page> {
    let read_at = |page: &Page| {
        page.value(
            "gjallarhorn_source_last_success_timestamp_seconds",
            &["source=\"swaps\""],
        )
    };
    until("a later reading of swap", TIMEOUT, || {
        board
            .page()
            .ok()
            .filter(|page| read_at(page).is_some_and(|read| read > time))
    })
}

/// Runs a command on the board and returns the time of its end there.
fn run_at(board: &ExporterBoard, line: &str) -> Result<f64> {
    let printed = board.pi.shell(&format!("set -e; {line} >&2; now"))?;
    printed
        .lines()
        .last()
        .and_then(|time| time.parse().ok())
        .with_context(|| format!("no time in {printed}"))
}

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn swap_and_its_cause_are_reported_by_the_next_poll() -> Result<()> {
    let board = ExporterBoard::boot()?;
    board.pi.shell("installed rpi_swap")?;
    board.serve(VIDEO_USER)?;
    let before = board.wait_for_sample("node_conformity_ok", SWAP_OFF, |ok| ok == 1.0)?;
    assert_eq!(
        before.need("node_conformity_ok", STAYS_OFF)?,
        0.0,
        "rpi-swap is installed and turns swap on at boot"
    );
    let on = page_after(&board, run_at(&board, "rpi-swap")?)?;
    assert_eq!(on.need("node_conformity_ok", SWAP_OFF)?, 0.0);
    let zram = ["device=\"/dev/zram0\"", "kind=\"zram\"", "by=\"rpi_swap\""];
    assert_eq!(on.need("node_conformity_swap_device_info", &zram)?, 1.0);
    assert!(on.need("node_conformity_swap_size_bytes", &zram[..2])? > 6e7);
    assert_eq!(on.need("node_conformity_swap_activations_total", &[])?, 1.0);

    let off = page_after(&board, run_at(&board, "swapoff /dev/zram0")?)?;
    assert_eq!(off.need("node_conformity_ok", SWAP_OFF)?, 1.0);
    assert_eq!(off.value("node_conformity_swap_size_bytes", &[]), None);

    board.pi.shell("rpi-swap; sleep 2; swapoff /dev/zram0")?;
    let between = board.page()?;
    assert_eq!(
        between.need("node_conformity_swap_activations_total", &[])?,
        2.0,
        "swap was on for two seconds between two scrapes"
    );
    assert_eq!(between.need("node_conformity_ok", SWAP_OFF)?, 1.0);
    Ok(())
}

/// Runs the commands of the runbook for each cause of swap, on a machine where that is installed.
#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn the_runbook_disables_every_cause_of_swap() -> Result<()> {
    let board = ExporterBoard::boot()?;
    let page = page_of_the_runbook()?;
    let once = format!("su {VIDEO_USER} -c '{EXPORTER} once --role node --state-dir /tmp/once'");
    let restorers = runbook::words(&page);
    ensure!(restorers.len() >= 9, "the runbook has only {restorers:?}");
    for restorer in restorers {
        board.pi.shell(&format!("installed {restorer}"))?;
        let installed = Page {
            text: board.pi.shell(&once)?,
        };
        let by = format!("by=\"{restorer}\"");
        assert_eq!(installed.need("node_conformity_swap_at_boot", &[&by])?, 1.0);
        assert_eq!(
            installed.need("node_conformity_ok", STAYS_OFF)?,
            0.0,
            "{restorer}"
        );
        follow(&board.pi, &page, restorer)?;
        let disabled = Page {
            text: board.pi.shell(&once)?,
        };
        assert_eq!(
            disabled.value("node_conformity_swap_at_boot", &[]),
            None,
            "after {restorer}: {}",
            disabled.text
        );
        assert_eq!(
            disabled.need("node_conformity_ok", STAYS_OFF)?,
            1.0,
            "{restorer}"
        );
    }
    Ok(())
}

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn the_notification_for_swap_names_its_cause_and_is_edited_at_the_end() -> Result<()> {
    let board = ExporterBoard::boot()?;
    board.pi.shell("installed rpi_swap")?;
    board.serve(VIDEO_USER)?;
    let world = World::start(board.port, "odrerir")?;
    until("Prometheus to see the board without swap", TIMEOUT, || {
        world
            .prometheus
            .value("node_conformity_ok{check=\"swap_off\"}")
            .ok()
            .flatten()
            .filter(|ok| *ok == 1.0)
    })?;

    board.pi.shell("rpi-swap")?;
    let line = "🟠 odrerir: swap is on again (zram0, brought back by rpi-swap)";
    let message = world.phone("the message about swap", |message| {
        message.content().lines().next() == Some(line)
    })?;
    assert!(message.rang());

    follow(&board.pi, &page_of_the_runbook()?, "rpi_swap")?;
    let over = world.phone("its end", |edited| {
        edited.id == message.id && edited.content().starts_with("✅ odrerir: swap")
    })?;
    assert!(over.edits() > 0, "the same message is edited");
    board.pi.shell("rpi-swap")?;
    assert_eq!(
        board.pi.shell("tail -n +2 /proc/swaps")?,
        "",
        "swap is off after the next boot"
    );
    board.wait_for_sample("node_conformity_ok", STAYS_OFF, |ok| ok == 1.0)?;
    assert_eq!(world.discord.tally().refused, 0);
    Ok(())
}

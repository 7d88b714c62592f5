//! The router itself has a fault, and a disk is lost during it or after it.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::debian::NETWORK;

use super::Life;
use super::events::{Event, Fault, Host, Kind, Start};
use super::house::{House, NEW_ADDRESS};
use crate::installed::packages;

const REBOOT: Event = Event::Reboot(Start {
    host: Host::Monitor,
    address_after: 6,
});

fn own(kind: Kind) -> Fault {
    let host = Host::Monitor;
    Fault { host, kind }
}

fn lost_disk(host: Host) -> Fault {
    let kind = Kind::NoRedundancy;
    Fault { host, kind }
}

/// A fault of the router begins, something else happens, and a disk is lost. Then both are
/// repaired.
fn with_lost_disk(kind: Kind, between: &[Event], host: Host) -> Vec<Event> {
    let mut events = vec![Event::AllTold, Event::Fail(own(kind.clone()))];
    events.extend_from_slice(between);
    events.push(Event::Fail(lost_disk(host)));
    if !kind.stops_alerts() {
        events.push(Event::AllTold);
    }
    events.push(Event::Repair(own(kind.clone())));
    if kind == Kind::CardReadOnly {
        events.push(REBOOT);
    }
    events.extend([Event::Repair(lost_disk(host)), Event::Pause(60)]);
    events
}

#[test]
#[ignore = "needs root and the packages, and takes 20 minutes"]
fn a_bad_file_and_a_reboot_an_unreadable_secret_and_a_deleted_webhook() -> Result<()> {
    let events = [
        with_lost_disk(Kind::BadFile, &[Event::AllTold, REBOOT], Host::Odin),
        with_lost_disk(Kind::UnreadableSecret, &[], Host::Pi),
        with_lost_disk(Kind::WebhookDeleted, &[Event::AllTold], Host::Odin),
    ];
    let mut life = Life::begin("trixie", packages("amd64")?)?;
    life.live(&events.concat())?;
    let said = life.house.check()?;
    ensure!(!said.contains("old webhook"), "{said}");
    Ok(())
}

#[test]
#[ignore = "needs root and the packages, and takes 10 minutes"]
fn an_empty_file_and_a_reboot_ring_once() -> Result<()> {
    let mut life = Life::begin("trixie", packages("amd64")?)?;
    life.live(&with_lost_disk(Kind::EmptyFile, &[REBOOT], Host::Odin))?;
    ensure!(
        rings(&life, "configuration") == 2,
        "not one message and one mail"
    );
    Ok(())
}

/// How many messages with these words have rung, on Discord and by mail.
fn rings(life: &Life, words: &str) -> usize {
    let lines = life.house.phone.lines().into_iter();
    lines
        .filter(|line| line.rang && line.text.contains(words))
        .count()
}

#[test]
#[ignore = "needs root and the packages, and takes 30 minutes"]
fn a_full_card_and_a_read_only_one() -> Result<()> {
    // After ten minutes the router also sees that Prometheus stores nothing.
    let events = [
        with_lost_disk(Kind::CardFull, &[Event::Pause(12 * 60)], Host::Odin),
        with_lost_disk(Kind::CardReadOnly, &[], Host::Pi),
    ];
    let house = House::boot("trixie", &packages("amd64")?)?;
    house.add_card()?;
    Life::move_into(house)?.live(&events.concat())
}

#[test]
#[ignore = "needs root and the packages, and takes 20 minutes"]
fn a_stopped_router_and_a_rebuilt_monitoring_host() -> Result<()> {
    let mut events = with_lost_disk(Kind::RouterStopped, &[], Host::Odin);
    events.extend([
        Event::Pause(120),
        Event::Rebuild,
        Event::Fail(lost_disk(Host::Pi)),
    ]);
    // Its Alertmanager is the oldest one.
    let mut life = Life::begin("bookworm", packages("amd64")?)?;
    life.live(&events)?;
    ensure!(
        rings(&life, "alert router") == 2,
        "not one message and one mail"
    );
    let said = life.house.check()?;
    ensure!(!said.contains("gjallarhorn-router setup"), "{said}");
    let messages = life.house.phone.discord.messages();
    let lost = messages
        .iter()
        .rfind(|one| one.rang() && one.content().contains("pi-2: pool tank"));
    let body = lost.context("no message")?.versions[0].body.to_string();
    let button = format!("http://{NETWORK}.{NEW_ADDRESS}:19193/act/");
    let link = body
        .split(['"', '(', ')'])
        .find(|part| part.starts_with(&button));
    let link = link.with_context(|| format!("no button leads to the new address: {body}"))?;
    let page = life
        .house
        .host(Host::Odin)
        .shell(&format!("curl --fail --silent '{link}'"))?;
    ensure!(page.contains("pool tank"), "{page}");
    Ok(())
}

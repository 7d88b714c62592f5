//! The wall in Chromium: nothing overlaps or is cut off, the house is in sight, and a tap opens a
//! tile.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Prometheus, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};
use serde_json::json;

mod bad_day;
mod house;

use house::House;

const LONG: &str = "basement-rack-homelab-";
/// The hosts, the alerts, the beginning of the names, and what must be in sight at 800×480.
const HOUSES: [(usize, usize, &str, &str); 8] = [
    (6, 0, "", ".tile, progress, i, .tile > .details, .value"),
    (6, 1, "", ".tile, progress, i"),
    (6, 5, "", ".tile, .why, .pools i"),
    (6, 0, LONG, ".tile"),
    (6, 1, LONG, ".tile"),
    (6, 5, LONG, ".tile"),
    (20, 5, "", ".tile, .why"),
    (20, 12, "", ".tile:not(.ok)"),
];
const FLAGS: &str = "--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking \
                     --disable-component-update --disable-sync --no-proxy-server --dump-dom";

/// A tile of each kind, and what its sheet says in the house with five alerts.
const SHEETS: [(&str, &str); 7] = [
    ("tank", "bay 5, serial …0005</span></th><td>bad sectors<"),
    ("home", "voter and leader"),
    ("photos", "the last good one is 20 h old"),
    ("coverage", "tank/velero"),
    ("odin", "disk /srv"),
    ("power", "mains"),
    ("internet", "certificate ends in"),
];
/// The hash of `word`.
const HASH: &str = "$2y$10$abcdefghijklmnopqrstuuuxvkI.bv8zQF4L5hMGC3sj1GrLs.XsC";

fn router(prometheus: &Prometheus, phone: &Peer) -> Result<Router> {
    let wiring = Wiring {
        further: format!("prometheus: http://127.0.0.1:{}\n", prometheus.port),
        ..Wiring::default()
    };
    Router::prepare(&wiring.to_discord(phone))
}

/// Sends the alerts of the house, and returns the wall once it has its tiles.
fn announce(house: &House, router: &Router) -> Result<String> {
    let watchdog =
        json!({"status": "firing", "labels": {"alertname": "Watchdog", "severity": "info"}});
    for (number, alert) in house.alerts().iter().chain([&watchdog]).enumerate() {
        let webhook = json!({"version": "4", "groupKey": number.to_string(), "alerts": [alert]});
        router.post(webhook.to_string().as_bytes())?;
    }
    let mut page = String::new();
    let seen = until("all tiles", DEFAULT_TIMEOUT, || {
        page = http::get(&router.url("/wall")).ok()?.text();
        page.contains("<b>power</b>").then_some(())
    });
    seen.with_context(|| page.clone())?;
    Ok(page)
}

/// The page of a router that has got the alerts of the house and asks its Prometheus, and that page
/// with each of [`SHEETS`] opened.
fn pages(house: &House) -> Result<(String, Vec<String>)> {
    let prometheus = house.prometheus()?;
    let phone = Peer::start(Limits::documented())?;
    let mut router = router(&prometheus, &phone)?;
    router.start()?;
    let page = announce(house, &router)?;
    // Two pools, a cluster, four backups and their coverage, power and internet. No pod is a host.
    let tiles: Vec<&str> = page.split("<div class=\"tile ").skip(1).collect();
    ensure!(tiles.len() == house.hosts + 10, "{page}");
    ensure!(page.matches("class=\"alert ").count() == house.alerts);
    ensure!(
        page.contains("All is well") == (house.alerts == 0),
        "{page}"
    );
    let mut opened = Vec::new();
    for (name, _) in SHEETS {
        let is_it = |tile: &&&str| tile.contains(&format!("{name}</b>"));
        let link = tiles
            .iter()
            .find(is_it)
            .and_then(|tile| tile.split('"').nth(4));
        opened.push(http::get(&router.url(&format!("/wall{}", link.context(name)?)))?.text());
    }
    ensure!(opened.iter().all(|page| page.len() < 100_000));
    Ok((page, opened))
}

/// The frames that show a house on each screen.
fn frames(house: &House, on_small_screen: &str) -> Result<Vec<String>> {
    let (page, opened) = pages(house)?;
    let House {
        hosts,
        alerts,
        prefix,
        ..
    } = *house;
    let mut pages = vec![("", &page)];
    if (hosts, alerts) == (6, 5) {
        for ((name, words), page) in SHEETS.iter().zip(&opened) {
            let sheet = page.split("<aside").nth(1).context(*name)?;
            ensure!(sheet.contains(words), "{words}: {sheet}");
            pages.push((name, page));
        }
    }
    let on_large_screen = match (hosts, prefix) {
        (6, "") => ".tile, progress, i, .why, .tile > .details, .extras",
        _ => ".tile, .why",
    };
    // Healthy tiles make room for the reasons of faults.
    let on_narrow_screen = match (hosts, alerts, prefix) {
        (6, 0, _) | (6, _, "") => ".tile",
        (_, ..=5, _) => ".tile:not(.ok), .why",
        _ => ".tile:not(.ok)",
    };
    let mut frames = Vec::new();
    for (tile, page) in pages {
        let page = page.replace('&', "&amp;").replace('"', "&quot;");
        for (width, height, sight) in [
            (800, 480, on_small_screen),
            (1280, 720, on_small_screen),
            (720, 1280, on_small_screen),
            (480, 800, on_narrow_screen),
            (1920, 1080, on_large_screen),
            (390, 844, ""),
        ] {
            let name = format!("{hosts} hosts, {alerts} alerts, {prefix}odin, {width} px {tile}");
            frames.push(format!(
                r#"<iframe name="{name}" width="{width}" height="{height}" data-sight="{sight}" srcdoc="{page}"></iframe>"#
            ));
        }
    }
    Ok(frames)
}

#[test]
#[ignore = "needs Chromium and Prometheus"]
fn the_house_is_in_sight_and_nothing_overlaps() -> Result<()> {
    let mut all = Vec::new();
    for (hosts, alerts, prefix, on_small_screen) in HOUSES {
        let house = House {
            hosts,
            alerts,
            prefix,
            is_large: false,
        };
        all.extend(frames(&house, on_small_screen)?);
    }
    let frames = format!(
        "<script>{}</script>{}",
        include_str!("measure.js"),
        all.concat()
    );
    let folder = temporary()?;
    let file = folder.path().join("walls.html");
    std::fs::write(
        &file,
        format!("<!doctype html><meta charset=utf-8>{frames}"),
    )?;
    // Chromium does not start as root with its sandbox.
    let command = format!(
        r#"exec chromium {FLAGS} $([ "$(id -u)" != 0 ] || echo --no-sandbox) --user-data-dir=profile "$0""#
    );
    let chromium = Program::new("chromium", "sh").args(["-c", &command]);
    let chromium = chromium.arg(&file).within(folder.path());
    let said = chromium.run(Duration::from_secs(240))?;
    let lines = |word| Vec::from_iter(said.lines().filter(|line| line.starts_with(word)));
    assert_eq!(lines("MEASURED ").len(), all.len(), "{said}");
    assert!(lines("FAULT ").is_empty(), "{}", lines("FAULT ").join("\n"));
    Ok(())
}

#[test]
#[ignore = "needs Chromium and Prometheus"]
fn behind_a_password_a_tap_opens_each_tile_and_it_closes_by_itself() -> Result<()> {
    let house = House {
        hosts: 6,
        alerts: 0,
        prefix: "",
        is_large: false,
    };
    let prometheus = house.prometheus()?;
    let phone = Peer::start(Limits::documented())?;
    let router = router(&prometheus, &phone)?;
    let folder = temporary()?;
    let web = folder.path().join("web.yaml");
    std::fs::write(&web, format!("basic_auth_users: {{me: '{HASH}'}}\n"))?;
    let serve = router.program("serve")?.arg("--web.config.file").arg(&web);
    let mut running = serve.start()?;
    // The line in the manual waits for this path.
    running.wait_for_http(&router.url("/-/ready"), 200, DEFAULT_TIMEOUT)?;
    running.wait_for_http(&router.url("/wall"), 401, DEFAULT_TIMEOUT)?;

    let said = Program::new("taps", "python3")
        .args(["-B", "tests/suite/tests/wall/tap_test.py"])
        .arg(router.url("/wall").replace("//", "//me:word@"))
        .env("PYTHONPATH", "scripts/pictures")
        .within(&checkout())
        .run(Duration::from_secs(150))?;
    let lines = |word| Vec::from_iter(said.lines().filter_map(|line| line.strip_prefix(word)));
    let tiles = "tank odin, usb odin, home, offsite odin, photos odin, replica odin, velero odin, coverage odin, \
                 odin, pi-1, pi-2, pi-3, pi-4, pi-5, power rack, internet";
    assert_eq!(lines("OPENED ").join(", "), tiles);
    assert_eq!(lines("LATER "), ["tank odin fresh", "None fresh"]);
    Ok(())
}

#[test]
#[ignore = "needs Chromium"]
fn no_form_and_no_link_strands_the_display_while_the_router_is_stopped() -> Result<()> {
    let said = Program::new("kiosk", "python3")
        .args(["-B", "tests/suite/tests/wall/kiosk_test.py"])
        .arg(program("gjallarhorn-router")?)
        .arg(free_port()?.to_string())
        .env("PYTHONPATH", "scripts/pictures")
        .within(&checkout())
        .run(Duration::from_secs(180))?;
    assert_eq!(said.matches("DONE ").count(), 8, "{said}");
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_backup_that_has_never_run_is_not_green() -> Result<()> {
    let now = unix_now();
    let mut text = String::new();
    for (target, metric, value) in [
        ("new", "last_success_timestamp_seconds", 0),
        ("new", "deadline_timestamp_seconds", now + 9000),
        ("deleted", "last_success_timestamp_seconds", 0),
        ("deleted", "lost_total", 1),
        ("manual", "last_success_timestamp_seconds", now - 9000),
        ("resting", "last_success_timestamp_seconds", now - 9000),
        ("resting", "paused", 1),
        ("unread", "target_info", 1),
    ] {
        let labels = format!("instance=\"odin\",target=\"{target}\"");
        writeln!(text, "backup_{metric}{{{labels}}} {value} {now}")?;
    }
    writeln!(text, "up{{instance=\"odin\"}} 1 {now}")?;
    for line in house::WATCHDOG {
        writeln!(text, "{line} {now}")?;
    }
    let prometheus = Prometheus::with_history(&text)?;
    let phone = Peer::start(Limits::documented())?;
    let mut router = router(&prometheus, &phone)?;
    router.start()?;
    let page = until("the tiles", DEFAULT_TIMEOUT, || {
        let page = http::get(&router.url("/wall")).ok()?.text();
        page.contains("<b>new</b>").then_some(page)
    })?;
    let tiles: Vec<&str> = page.split("<div class=\"tile ").skip(1).collect();
    let expected = [
        ("warning", ">LOST<"),
        ("ok", ">by hand<"),
        ("warning", ">none yet<"),
        ("unknown", ">paused<"),
        ("unknown", ">no data<"),
    ];
    assert_eq!(tiles.len(), expected.len(), "{page}");
    for (tile, (state, words)) in tiles.iter().zip(expected) {
        assert!(tile.starts_with(state) && tile.contains(words), "{tile}");
    }
    Ok(())
}

//! The wall in Chromium: nothing overlaps or is cut off, and the house is in sight.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use serde_json::json;

mod house;

use house::House;

const LONG: &str = "basement-rack-homelab-";
/// The hosts, the alerts, the beginning of the names, and what must be in sight at 800×480.
const HOUSES: [(usize, usize, &str, &str); 8] = [
    (6, 0, "", ".tile, progress, i, .tile > .details"),
    (6, 1, "", ".tile, progress, i"),
    (6, 5, "", ".tile, .why, .pools i"),
    (6, 0, LONG, ".tile"),
    (6, 1, LONG, ".tile"),
    (6, 5, LONG, ".tile"),
    (20, 5, "", ".tile, .why"),
    (20, 12, "", ".tile:not(.ok)"),
];
const FLAGS: &str = "--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking \
                     --disable-component-update --disable-sync --no-proxy-server --hide-scrollbars --dump-dom";

/// The page of a router that has got the alerts of the house, and asks its Prometheus.
fn page(house: &House) -> Result<String> {
    let prometheus = house.prometheus()?;
    let phone = Peer::start(Limits::documented())?;
    let wiring = Wiring {
        further: format!("prometheus: http://127.0.0.1:{}\n", prometheus.port),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    router.start()?;
    for (number, alert) in house.alerts().iter().enumerate() {
        let webhook = json!({"version": "4", "groupKey": number.to_string(), "alerts": [alert]});
        router.post(webhook.to_string().as_bytes())?;
    }
    let mut page = String::new();
    let seen = until("all tiles", DEFAULT_TIMEOUT, || {
        page = http::get(&router.url("/wall")).ok()?.text();
        // Two pools, a cluster, four backups and their coverage.
        page.split("<div class=\"tile ").nth(house.hosts + 8)?;
        Some(())
    });
    seen.with_context(|| page.clone())?;
    ensure!(page.matches("class=\"alert ").count() == house.alerts);
    ensure!(page.len() < 100_000, "{} bytes", page.len());
    Ok(page)
}

#[test]
#[ignore = "needs Chromium and Prometheus"]
fn the_house_is_in_sight_and_nothing_overlaps() -> Result<()> {
    let mut frames = format!("<script>{}</script>", include_str!("wall/measure.js"));
    for (hosts, alerts, prefix, on_small_screen) in HOUSES {
        let page = page(&House {
            hosts,
            alerts,
            prefix,
        })?;
        let page = page.replace('&', "&amp;").replace('"', "&quot;");
        let on_large_screen = match (hosts, prefix) {
            (6, "") => ".tile, progress, i, .why, .tile > .details, .extras",
            _ => ".tile, .why",
        };
        for (width, height, sight) in [
            (800, 480, on_small_screen),
            (1920, 1080, on_large_screen),
            (390, 844, ""),
        ] {
            let name = format!("{hosts} hosts, {alerts} alerts, {prefix}odin, {width} px");
            write!(
                frames,
                r#"<iframe name="{name}" width="{width}" height="{height}" data-sight="{sight}" srcdoc="{page}"></iframe>"#
            )?;
        }
    }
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
    assert_eq!(lines("MEASURED ").len(), 3 * HOUSES.len(), "{said}");
    assert!(lines("FAULT ").is_empty(), "{}", lines("FAULT ").join("\n"));
    Ok(())
}

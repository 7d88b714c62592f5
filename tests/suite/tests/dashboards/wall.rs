//! The router's wall page shows every kind of number from a real Prometheus, and none when that is
//! gone.

use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Prometheus, Router, Wiring};
use gjallarhorn_rig::http;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};

use crate::actions::webhook;

/// What the page says about a pool, a cluster, a backup and a host.
const NUMBERS: [&str; 9] = [
    "can lose",
    "% of ",
    "DEGRADED,",
    "<i class=\"lost\">",
    "<i class=\"works\">",
    "3 of 3 voters up",
    "deadline in",
    "scrubbed ",
    "load 1.5",
];

/// A router that asks a Prometheus.
pub(super) struct Wall(Router);

impl Wall {
    pub(super) fn start(prometheus: &Prometheus) -> Result<Self> {
        let further = format!("prometheus: http://127.0.0.1:{}\n", prometheus.port);
        let mut router = Router::prepare(&Wiring {
            further,
            ..Wiring::default()
        })?;
        router.start()?;
        Ok(Self(router))
    }

    /// Waits until the page has all or none of the numbers.
    pub(super) fn wait_for_numbers(&self, wanted: bool) -> Result<()> {
        let mut last = String::new();
        let seen = until("the numbers on the wall page", DEFAULT_TIMEOUT, || {
            last = http::get(&self.0.url("/wall?part=1")).ok()?.text();
            NUMBERS
                .iter()
                .all(|number| last.contains(number) == wanted)
                .then_some(())
        });
        seen.with_context(|| last)
    }
}

/// Otherwise an answer is kept for 35 seconds, and a tile would be older than the band above it.
#[test]
#[ignore = "needs Prometheus"]
fn a_new_alert_makes_the_wall_ask_again() -> Result<()> {
    let prometheus = Prometheus::with_history(&format!("up 1 {}\n", unix_now()))?;
    let wall = Wall::start(&prometheus)?;
    let queries_after_a_look = || {
        http::get(&wall.0.url("/wall?part=1")).ok()?;
        let page = http::get(&format!("http://127.0.0.1:{}/metrics", prometheus.port));
        let counter = r#"prometheus_http_requests_total{code="200",handler="/api/v1/query"} "#;
        let page = page.ok()?.text();
        let count = page.lines().find_map(|line| line.strip_prefix(counter));
        count?.parse::<usize>().ok()
    };

    let all = gjallarhorn_pages::wall::tiles::queries().len();
    let first = queries_after_a_look().context("count the queries")?;
    wall.0.post(webhook().to_string().as_bytes())?;
    until("further queries", Duration::from_secs(25), || {
        queries_after_a_look().filter(|count| *count >= first + all)
    })?;
    Ok(())
}

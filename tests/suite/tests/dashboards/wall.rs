//! The router's wall page shows every kind of number from a real Prometheus, and none when that is
//! gone.

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Prometheus, Router, Wiring};
use gjallarhorn_rig::http;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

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

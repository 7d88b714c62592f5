//! A part of the monitoring stops: Alertmanager, or an exporter of another project.

use gjallarhorn_rig::chain::{
    Alertmanager, Exporter, Machine, Pace, Prometheus, Router, Wiring, World, peer,
};
use gjallarhorn_rig::discord::Limits;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::wait::until;

use super::*;

const ALERTMANAGER: Case = Case {
    trouble: "monitoring down",
    cause: "stops Alertmanager",
    line: "🔴 alertmanager: silent for",
};
const NODE_EXPORTER: Case = Case {
    trouble: "monitoring down",
    cause: "stops node_exporter",
    line: "🟠 odin: node-exporter does not respond to Prometheus, its alerts cannot fire. Is it running?",
};

#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn a_stopped_exporter_rings_once() -> Result<()> {
    let machine = Machine::new("2.3.9/healthy")?;
    let (exporter, port) = (Exporter::start(&machine.root())?, free_port()?);
    let address = format!("--web.listen-address=127.0.0.1:{port}");
    let start = || {
        peer("node_exporter")
            .args(["--collector.disable-defaults", &address])
            .start()
    };
    let node_exporter = start()?;
    let world = World::behind(&[(exporter.port, "odin".to_owned())], Pace::InOrder)?;
    world.prometheus.add_jobs(&node_job(port))?;
    until("a scrape", TIMEOUT, || {
        world
            .prometheus
            .value("up{job='node-exporter'} == 1")
            .ok()?
    })?;

    drop(node_exporter);
    wait_until_firing(&world.discord, &[NODE_EXPORTER])?;
    let _restarted = start()?;
    check_rings(&world.discord, &[NODE_EXPORTER])
}

#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn a_stopped_alertmanager_is_told_once_and_its_return_too() -> Result<()> {
    let peer = Peer::start(Limits::documented())?;
    let further = "  watchdog_after: 2m\n".to_owned();
    let mut router = Router::prepare(
        &Wiring {
            settle: "0s",
            further,
            ..Wiring::default()
        }
        .to_discord(&peer),
    )?;
    router.start()?;
    let port = free_port()?;
    let alertmanager = Alertmanager::start_at(port, &router)?;
    let _prometheus = Prometheus::start(&[], Pace::Shipped, Some((&router, &alertmanager)))?;
    let webhooks = || {
        router.page().ok()?.value(
            "gjallarhorn_router_webhooks_total",
            &["result=\"accepted\""],
        )
    };
    until("the first Watchdog alert", TIMEOUT, || {
        webhooks().filter(|count| *count > 0.0)
    })?;

    drop(alertmanager);
    wait_until_firing(&peer, &[ALERTMANAGER])?;
    let _restarted = Alertmanager::start_at(port, &router)?;
    check_rings(&peer, &[ALERTMANAGER])
}

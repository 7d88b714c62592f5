//! `gjallarhorn-router check` finds the usual mistakes in a real Prometheus and a real
//! Alertmanager.

/// Makes two tests of each function that takes a [`stack::Version`].
macro_rules! with_both_versions {
    ($($name:ident),+) => {$(
        mod $name {
            #[test]
            #[ignore = "needs Prometheus and Alertmanager"]
            fn debian() -> anyhow::Result<()> {
                super::$name(super::Version::Debian)
            }

            #[test]
            #[ignore = "needs Prometheus and Alertmanager of Debian unstable"]
            fn newest() -> anyhow::Result<()> {
                super::$name(super::Version::Newest)
            }
        }
    )+};
}

mod alertmanager;
mod files;
mod prometheus;
mod stack;

use anyhow::Result;
use gjallarhorn_rig::chain::{Alertmanager, Exporter, Machine, Pace, Prometheus, Router, Wiring};
use gjallarhorn_rig::place::{program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

/// With the shipped intervals of the Watchdog, and the URLs as flags.
#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn what_ships_is_proven_to_work() -> Result<()> {
    let machine = Machine::new("2.3.9/healthy")?;
    let exporter = Exporter::start(&machine.root())?;
    let mut router = Router::prepare(&Wiring::default())?;
    router.start()?;
    let output = router.program("check")?.run(DEFAULT_TIMEOUT)?;
    assert_eq!(
        output.matches("not checked: its URL is unknown").count(),
        2,
        "{output}"
    );
    assert!(
        output.contains("no Watchdog has arrived") && output.contains("it is not proven"),
        "{output}"
    );

    let alertmanager = Alertmanager::start(&router)?;
    let prometheus = Prometheus::start(
        &[(exporter.port, "odin".to_owned())],
        Pace::Shipped,
        Some((&router, &alertmanager)),
    )?;
    let flags = [
        ("prometheus", prometheus.port),
        ("alertmanager", alertmanager.port),
    ];
    let flags = flags.map(|(flag, port)| format!("--{flag}=http://127.0.0.1:{port}/"));
    let check = || {
        router
            .program("check")?
            .args(&flags)
            .run(3 * DEFAULT_TIMEOUT)
    };
    let _ = until("a check without a mistake", 3 * DEFAULT_TIMEOUT, || {
        check().ok()
    });
    let output = check()?;
    assert!(
        output.contains(stack::PROVEN) && !output.contains("not checked: its"),
        "{output}"
    );
    Ok(())
}

/// The network of its own is for the exporter's usual port.
#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn a_router_beside_a_pool_is_told_to_move() -> Result<()> {
    const LINE: &str =
        "ip link set lo up; \"$1\" serve --config /dev/null --root \"$3\" --state-dir \"$4\" 2>/dev/null &
        until \"$2\" check --config /dev/null | grep 'this machine has ZFS pools'; do sleep 0.1; done; kill $!";
    let (machine, state) = (Machine::new("2.3.9/healthy")?, temporary()?);
    let shell =
        Program::new("exporter and router", "unshare").args(["--net", "sh", "-c", LINE, "sh"]);
    let shell = shell
        .arg(program("gjallarhorn-exporter")?)
        .arg(program("gjallarhorn-router")?);
    shell
        .arg(machine.root())
        .arg(state.path())
        .run(DEFAULT_TIMEOUT)?;
    Ok(())
}

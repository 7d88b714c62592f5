//! `gjallarhorn-router check` finds the usual mistakes in a real Prometheus and a real Alertmanager.

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Alertmanager, Exporter, Machine, Pace, Prometheus, Router, Wiring};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

/// The exit code and the output of `check`.
fn check(router: &Router, prometheus: Option<u16>, alertmanager: Option<u16>) -> Result<(Option<i32>, String)> {
    let mut program = router.program("check")?;
    for (flag, port) in [("--prometheus", prometheus), ("--alertmanager", alertmanager)] {
        if let Some(port) = port {
            program = program.arg(flag).arg(format!("http://127.0.0.1:{port}/"));
        }
    }
    let mut running = program.start()?;
    Ok((running.ended(DEFAULT_TIMEOUT)?.code(), running.log()))
}

/// Waits until Prometheus has scraped and evaluated, and `check` prints all of `parts`. Returns the last output.
fn until_told(router: &Router, prometheus: &Prometheus, alertmanager: Option<u16>, parts: &[&str]) -> Result<String> {
    let mut last = String::new();
    let told = until("the findings", DEFAULT_TIMEOUT, || {
        last = check(router, Some(prometheus.port), alertmanager).ok()?.1;
        parts.iter().all(|part| last.contains(part)).then_some(())
    });
    told.with_context(|| format!("{parts:?} in\n{last}"))?;
    Ok(last)
}

#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn what_ships_has_no_mistake() -> Result<()> {
    let machine = Machine::new("2.3.9/healthy")?;
    let exporter = Exporter::start(&machine.root())?;
    let mut router = Router::prepare(&Wiring::default())?;
    router.start()?;
    let alertmanager = Alertmanager::start(&router)?;
    let exporters = [(exporter.port, "odin".to_owned())];
    let prometheus = Prometheus::start(&exporters, Pace::Shipped, Some((&router, &alertmanager)))?;
    let good = ["prometheus: scrapes the exporters, has the rules", "alertmanager: sends every alert to this router"];
    until_told(&router, &prometheus, Some(alertmanager.port), &good)?;
    // Now that it has scraped, this is not only the first impression.
    until("the first page", DEFAULT_TIMEOUT, || prometheus.value("gjallarhorn_role_active").ok()?)?;
    let (code, output) = check(&router, Some(prometheus.port), Some(alertmanager.port))?;
    assert_eq!(code, Some(0), "{output}");
    Ok(())
}

#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn each_mistake_in_prometheus_is_found() -> Result<()> {
    let machine = Machine::new("2.3.9/healthy")?;
    let exporter = Exporter::start(&machine.root())?;
    let router = Router::prepare(&Wiring::default())?;
    let alertmanager = Alertmanager::start(&router)?;
    let empty = Prometheus::configured("global: {}\n")?;
    until_told(&router, &empty, None, &["no gjallarhorn-exporter is scraped", "it knows no Alertmanager"])?;

    let (port, closed) = (exporter.port, free_port()?);
    let rules = checkout().join("rules/essential/zfs.yaml");
    let text = format!(
        "global: {{scrape_interval: 1s, scrape_timeout: 1s}}
rule_files: ['{}']
alerting: {{alertmanagers: [{{static_configs: [{{targets: ['127.0.0.1:{closed}']}}]}}]}}
scrape_configs:
  - {{job_name: zfs, static_configs: [{{targets: ['127.0.0.1:{port}'], labels: {{instance: odin}}}}]}}
  - {{job_name: gjallarhorn-exporter, static_configs: [{{targets: ['127.0.0.1:{port}', '127.0.0.1:{closed}']}}]}}
",
        rules.display()
    );
    let wrong = Prometheus::configured(&text)?;
    let output = until_told(
        &router,
        &wrong,
        Some(alertmanager.port),
        &[
            "- job_name: gjallarhorn-exporter-zfs",
            &format!("the exporter of 127.0.0.1:{closed} does not answer"),
            "is scraped twice",
            &format!("`instance` is `127.0.0.1:{port}`"),
            "their rules are not loaded: ",
            &format!("alerts are sent to http://127.0.0.1:{closed}/api/v2/alerts only"),
        ],
    )?;
    assert!(output.contains("watching.yaml") && !output.contains("zfs.yaml"), "{output}");
    Ok(())
}

#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn each_mistake_in_alertmanager_is_found() -> Result<()> {
    const NOBODY: &str = "route: {receiver: x}\nreceivers: [{name: x}]\n";
    const SETTINGS: &str = "route: {receiver: r}
receivers: [{name: r, webhook_configs: [{url: 'http://pi:19193/v1/alertmanager', send_resolved: false, max_alerts: 5}]}]\n";
    const SWALLOWED: &str = "route: {receiver: r, routes: [{matchers: [alertname=\"Watchdog\"], receiver: 'null'}]}
receivers: [{name: 'null'}, {name: r, webhook_configs: [{url: 'http://pi:19193/v1/alertmanager'}]}]\n";
    const TWICE: &str = "route: {receiver: r, routes: [{receiver: d, continue: true}, {receiver: r}]}
receivers:
  - {name: d, discord_configs: [{webhook_url: 'https://discord.com/api/webhooks/1/planted-token'}]}
  - {name: r, webhook_configs: [{url: 'http://pi:19193/v1/alertmanager'}]}\n";
    let router = Router::prepare(&Wiring::default())?;
    let watchdog = br#"[{"labels": {"alertname": "Watchdog", "severity": "none"}}]"#;
    for (config, count, parts) in [
        (NOBODY, 1, &["no alert is sent to this router", "/v1/alertmanager\n"][..]),
        (SETTINGS, 2, &["no message ever turns green", "send_resolved: true", "max_alerts: 0"]),
        (SWALLOWED, 1, &["`Watchdog` goes to `null`", "receiver: r\n"]),
        (TWICE, 1, &["writes alerts to Discord itself", "- name: d\n"]),
    ] {
        let alertmanager = Alertmanager::configured(config)?;
        let alerts = format!("http://127.0.0.1:{}/api/v2/alerts", alertmanager.port);
        assert_eq!(http::post(&alerts, &[], watchdog)?.status, 200);
        let (code, output) = check(&router, None, Some(alertmanager.port))?;
        assert_eq!((code, output.matches("alertmanager: ").count()), (Some(1), count), "{output}");
        assert!(
            parts.iter().all(|part| output.contains(part)) && !output.contains("planted"),
            "{parts:?} in\n{output}"
        );
    }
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
    let shell = Program::new("exporter and router", "unshare").args(["--net", "sh", "-c", LINE, "sh"]);
    let shell = shell.arg(program("gjallarhorn-exporter")?).arg(program("gjallarhorn-router")?);
    shell.arg(machine.root()).arg(state.path()).run(DEFAULT_TIMEOUT)?;
    Ok(())
}

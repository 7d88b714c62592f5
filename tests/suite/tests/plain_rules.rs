//! The plain rules under Prometheus and under vmalert: from a recorded pool to the fake Discord.

#![expect(clippy::print_stdout, reason = "a person reads what the phone showed")]

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Exporter, Machine, Router, Wiring, peer};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{free_port, temporary};
use gjallarhorn_rig::process::Running;
use serde_json::{Value, json};

/// The router says that an alert has no data only after some minutes.
const TIMEOUT: Duration = Duration::from_secs(900);

/// What a ruler is given: a folder with `rules`, the scrape jobs, and two ports.
struct Place<'a> {
    folder: &'a Path,
    jobs: Value,
    queries: u16,
    alertmanager: u16,
}

fn prometheus(place: &Place<'_>) -> Result<Vec<Running>> {
    let alertmanager = format!("127.0.0.1:{}", place.alertmanager);
    let config = json!({
        "global": {"scrape_interval": "15s", "evaluation_interval": "15s"},
        "rule_files": ["rules/*.yaml"],
        "scrape_configs": place.jobs,
        "alerting": {"alertmanagers": [{"static_configs": [{"targets": [alertmanager]}]}]},
    });
    std::fs::write(place.folder.join("prometheus.yml"), config.to_string())?;
    let folder = place.folder.display();
    let program = peer("prometheus").args([
        format!("--config.file={folder}/prometheus.yml"),
        format!("--storage.tsdb.path={folder}/data"),
        format!("--web.listen-address=127.0.0.1:{}", place.queries),
    ]);
    Ok(vec![program.start()?])
}

fn vmalert(place: &Place<'_>) -> Result<Vec<Running>> {
    let config = json!({"global": {"scrape_interval": "15s"}, "scrape_configs": place.jobs});
    std::fs::write(place.folder.join("scrape.yml"), config.to_string())?;
    let folder = place.folder.display();
    let url = format!("http://127.0.0.1:{}", place.queries);
    let ruler = free_port()?;
    let store = peer("victoria-metrics").args([
        format!("-promscrape.config={folder}/scrape.yml"),
        format!("-storageDataPath={folder}/data"),
        format!("-httpListenAddr=127.0.0.1:{}", place.queries),
        format!("-vmalert.proxyURL=http://127.0.0.1:{ruler}"),
    ]);
    let mut store = store.start()?;
    store.wait_for_http(&format!("{url}/health"), 200, TIMEOUT)?;
    let ruler = peer("vmalert").args([
        format!("-rule={folder}/rules/*.yaml"),
        format!("-datasource.url={url}"),
        format!("-remoteWrite.url={url}"),
        format!("-notifier.url=http://127.0.0.1:{}", place.alertmanager),
        format!("-httpListenAddr=127.0.0.1:{ruler}"),
        "-evaluationInterval=15s".to_owned(),
    ]);
    Ok(vec![store, ruler.start()?])
}

fn job(name: &str, port: u16, host: &str) -> Value {
    let targets = json!({"targets": [format!("127.0.0.1:{port}")], "labels": {"instance": host}});
    json!({"job_name": name, "static_configs": [targets]})
}

/// Returns the page of the wall from the time of the lost disk.
fn a_lost_disk_stays_open(ruler: fn(&Place<'_>) -> Result<Vec<Running>>) -> Result<String> {
    let machine = Machine::new("2.3.9/healthy")?;
    let mut exporter = Exporter::start(&machine.root())?;
    let phone = Peer::start(Limits::documented())?;
    let queries = free_port()?;
    let port = free_port()?;
    let wiring = Wiring {
        settle: "0s",
        further: format!(
            "prometheus: http://127.0.0.1:{queries}\nalertmanagers: ['http://127.0.0.1:{port}']\n\
             senders: {{alertmanager: {{expect_rules: true}}}}\n"
        ),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    router.start()?;
    let _alertmanager = Alertmanager::start_at(port, &router)?;
    let folder = temporary()?;
    let write = router.program("rules")?.arg("--plain");
    write.arg(folder.path().join("rules")).run(TIMEOUT)?;
    let jobs = json!([
        job("gjallarhorn-exporter", exporter.port, "odin"),
        job("gjallarhorn-router", router.port, "pi-2"),
        job("prometheus", queries, "pi-2"),
    ]);
    let running = ruler(&Place {
        folder: folder.path(),
        jobs,
        queries,
        alertmanager: port,
    })?;
    let logs = || running.iter().map(Running::log).collect::<String>() + &router.log();

    machine.swap("2.3.9/disk-gone")?;
    let is_lost = |message: &Message| {
        message
            .content()
            .starts_with("🟠 odin: pool tank lost a disk")
    };
    let lost = phone.wait_for_message("the lost disk", TIMEOUT, is_lost);
    let lost = lost.with_context(logs)?;
    ensure!(
        lost.rang() && lost.content().contains("can lose 1 more"),
        "{}",
        lost.content()
    );

    let mut check = router.program("check")?.start()?;
    let status = check.ended(TIMEOUT)?;
    println!("{}", check.log());
    ensure!(status.success(), "`check` complains");

    // The recording has no host, and `check` must know that these alerts are loaded.
    ensure!(check.log().contains("no data from odin for HostDiskFull"));
    let wall = http::get(&router.url("/wall"))?.text();

    exporter.terminate(TIMEOUT)?;
    let has_changed =
        |message: &Message| message.id == lost.id && !message.content().starts_with('🟠');
    let later = phone.wait_for_message("the missing data", TIMEOUT, has_changed);
    ensure!(
        later.with_context(logs)?.content().starts_with('❔'),
        "it has ended"
    );
    // By now the router would have missed the Watchdog.
    let is_down = |message: &Message| message.content().contains("exporter is not responding");
    let down = phone.wait_for_message("the stopped exporter", TIMEOUT, is_down);
    down.with_context(logs)?;
    for message in phone.messages() {
        println!("{}", message.content());
        ensure!(message.content().contains("odin") && !message.everything().contains('✅'));
    }
    Ok(wall)
}

#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn a_lost_disk_is_told_and_stays_open_under_prometheus() -> Result<()> {
    let wall = a_lost_disk_stays_open(prometheus)?;
    ensure!(
        wall.contains("tank") && !wall.contains("cannot fire"),
        "{wall}"
    );
    Ok(())
}

#[test]
#[ignore = "needs VictoriaMetrics and Alertmanager"]
fn a_lost_disk_is_told_and_stays_open_under_vmalert() -> Result<()> {
    a_lost_disk_stays_open(vmalert).map(drop)
}

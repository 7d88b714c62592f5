//! The message with which a new installation by the chart says that it works: what it watches, and
//! what it does not. It is silent, and has the layout of the weekly report.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_daemon::blind_spots::{blind_spots, hosts_with};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::control::house::House;
use gjallarhorn_daemon::installation::{CHART, COMMANDS, Chart};
use gjallarhorn_daemon::names::DEFAULT_SENDER;
use gjallarhorn_daemon::serve::Daemon;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Report, TargetName};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tracing::{info, warn};

use crate::status::judged::Judged;
use crate::verdicts::{Kind, Verdict};
use crate::weekly::Reporter;

/// How often to look whether the Watchdog alert has arrived.
const LOOK: Duration = Duration::from_secs(3);
/// Prometheus gets its targets together with the rules, and has scraped each within this time.
const FIRST_SCRAPES: Duration = Duration::from_secs(45);
/// The verdicts need some evaluations of the rules. After this time the message says what is
/// missing.
const FIRST_VERDICTS: Duration = Duration::from_secs(5 * 60);
/// The pause after no target has taken the message.
const RETRY: Duration = Duration::from_secs(5 * 60);

/// The series of hosts with a gap that `check` finds by itself, and the sentence about them.
const GAPS_OF_HOSTS: [(&str, &str); 2] = [
    (
        "smart_disk_lacks_smartctl",
        "SMART is not read on HOSTS: install smartmontools there",
    ),
    (
        r#"up{job="gjallarhorn-exporter"} unless on (instance) host_name_info"#,
        "Our exporter does not read the free space, memory and services of HOSTS",
    ),
];

/// What the message is made of.
struct FirstMessage {
    chart: &'static Chart,
    config: Config,
    prometheus: Option<Api>,
    alertmanagers: Option<Alertmanagers>,
    reporter: Reporter,
}

/// Starts to wait for the first Watchdog alert, unless an earlier run has had it and owes nothing.
pub(crate) fn start(daemon: &Daemon<'_>, reporter: Reporter, tasks: &mut JoinSet<()>) {
    let engine = daemon.shared.engine();
    let is_new = !engine.knows_our_watchdog(DEFAULT_SENDER) || engine.owes_first_message();
    let Some(chart) = CHART.as_ref().filter(|chart| chart.fetches) else {
        return;
    };
    if !is_new || engine.policy().is_standby() {
        return;
    }

    let message = FirstMessage {
        chart,
        config: daemon.config.clone(),
        prometheus: daemon.prometheus.clone(),
        alertmanagers: daemon.alertmanagers.clone(),
        reporter,
    };
    tasks.spawn(message.run());
}

impl FirstMessage {
    async fn run(self) {
        let controls = &self.reporter.controls;
        let record = |is_owed| controls.events.apply(Event::FirstMessage { is_owed });
        let _ = record(true).await;

        while !controls.shared.engine().knows_our_watchdog(DEFAULT_SENDER) {
            sleep(LOOK).await;
        }
        sleep(FIRST_SCRAPES).await;
        if self.prometheus.is_some() {
            let _ = timeout(FIRST_VERDICTS, self.wait_for_verdicts()).await;
        }

        // Without Discord or mail, it stays owed until the configuration has one of them.
        let mails = self.config.mail.iter().flat_map(|mail| mail.to.keys());
        let targets = self.config.discord.keys().chain(mails);
        let targets = Vec::from_iter(targets.cloned().map(TargetName));
        if targets.is_empty() {
            return;
        }
        while !self.send_to_one(&targets).await {
            sleep(RETRY).await;
        }
        let _ = record(false).await;
    }

    async fn wait_for_verdicts(&self) {
        loop {
            let judged = Judged::now(&self.reporter.controls, &self.reporter.mutes).await;
            if judged.house.subjects_problem.is_none() {
                return;
            }
            sleep(LOOK).await;
        }
    }

    /// Whether one of the targets has taken the message.
    async fn send_to_one(&self, targets: &[TargetName]) -> bool {
        let report = self.report().await;
        for target in targets {
            match self.reporter.send(target, "first", &report).await {
                Ok(()) => {
                    info!(target_name = %target, "first message sent");
                    return true;
                }
                Err(error) => {
                    warn!(target_name = %target, reason = format!("{error:#}"), "first message not sent");
                }
            }
        }
        false
    }

    async fn report(&self) -> Report {
        let judged = Judged::now(&self.reporter.controls, &self.reporter.mutes).await;
        let receivers = match &self.alertmanagers {
            Some(alertmanagers) => alertmanagers.receivers().await,
            None => None,
        };

        let prometheus = self.prometheus.as_ref();
        let mut unwatched = Vec::from_iter(judged.house.subjects_problem.clone());
        for (series, sentence) in GAPS_OF_HOSTS {
            if let Some(prometheus) = prometheus
                && let Ok(Some(hosts)) = hosts_with(prometheus, series).await
            {
                unwatched.push(sentence.replace("HOSTS", &hosts));
            }
        }
        if judged.house.subjects_problem.is_none()
            && !counts(&judged.house).contains_key(&Kind::Backup)
        {
            unwatched.push("No backup is watched: name yours in the chart's backup.config".into());
        }
        unwatched
            .extend(blind_spots(self.chart, &self.config, prometheus, receivers.as_ref()).await);

        let overall = judged.overall;
        let sees_all = unwatched.is_empty() && overall.verdict == Verdict::Healthy;
        let check = COMMANDS.replace("sudo gjallarhorn-router check");
        let footer = format!("This is sent once. For what is not watched now, run: {check}");
        let mut report = Report::new(
            &line(&judged.house),
            &overall.sentence(),
            overall.worst(),
            sees_all,
            &footer,
        );
        report.add("Not watched, or at risk", &unwatched);
        if receivers.is_some_and(|all| !all.own.is_empty()) {
            let lines = [
                "Your own receivers in Alertmanager may get these alerts too".to_owned(),
                "The command below prints the route that stops it".to_owned(),
            ];
            report.add("Sent twice", &lines);
        }
        report
    }
}

fn counts(house: &House) -> BTreeMap<Kind, usize> {
    let mut counts = BTreeMap::new();
    for subject in &house.subjects {
        *counts.entry(subject.kind).or_default() += 1;
    }
    counts
}

/// `Gjallarhorn works, and watches 6 hosts, 1 pool, 4 disks`.
fn line(house: &House) -> String {
    let counts = counts(house);
    let mut things = Vec::new();
    for (kind, one, several) in [
        (Kind::Host, "host", "hosts"),
        (Kind::Pool, "pool", "pools"),
        (Kind::Disk, "disk", "disks"),
        (Kind::Cluster, "cluster", "clusters"),
        (Kind::Backup, "backup", "backups"),
        (Kind::Ups, "UPS", "UPSes"),
        (Kind::Website, "website", "websites"),
    ] {
        match counts.get(&kind) {
            Some(1) => things.push(format!("1 {one}")),
            Some(count) => things.push(format!("{count} {several}")),
            None => {}
        }
    }

    if things.is_empty() {
        return "Gjallarhorn gets its alerts, but sees no host yet".to_owned();
    }
    format!("Gjallarhorn works, and watches {}", things.join(", "))
}

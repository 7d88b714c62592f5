//! Three critical alerts stand while the exporters, Prometheus, Alertmanager and the router are
//! stopped, killed and started again.
//!
//! Rules, routes and intervals are those that ship. Prometheus lets an alert expire after four
//! minutes, so this takes half an hour.

mod upgrade;

use std::fs;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use gjallarhorn_rig::chain::{Machine, Router, Wiring, peer};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::{never, until};
use gjallarhorn_suite::tree;
use tempfile::TempDir;

const MINUTE: Duration = Duration::from_secs(60);

/// Without a `for`, with one that Prometheus would not restore, and on another host.
const CRITICALS: [&str; 3] = [
    "pool usb SUSPENDED",
    "pool media is not imported",
    "can lose 0 more disks",
];
/// The hosts, their recorded pools and their configurations.
const HOSTS: [(&str, &str, &str); 2] = [
    ("odin", "2.3.9/suspended", "zfs: {expected: [media]}"),
    ("loki", "2.3.9/exhausted", "{}"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Exporters,
    Prometheus,
    Alertmanager,
    Router,
}

const ALL: [Part; 4] = [
    Part::Router,
    Part::Alertmanager,
    Part::Prometheus,
    Part::Exporters,
];

struct Home {
    phone: Peer,
    router: Router,
    running: Vec<(Part, Running)>,
    machines: Vec<(Machine, u16)>,
    prometheus: u16,
    alertmanager: u16,
    folder: TempDir,
    exporter: PathBuf,
}

impl Home {
    /// With `compares` the router asks Alertmanager for its alerts. Without, it has only the
    /// webhooks.
    fn new(compares: bool) -> Result<Self> {
        let (phone, folder) = (Peer::start(Limits::documented())?, temporary()?);
        let (prometheus, alertmanager) = (free_port()?, free_port()?);
        let further = if compares {
            format!("alertmanagers: [http://127.0.0.1:{alertmanager}]\n")
        } else {
            String::new()
        };
        let router = Router::prepare(
            &Wiring {
                further,
                ..Wiring::default()
            }
            .to_discord(&phone),
        )?;
        let (mut machines, mut targets) = (Vec::new(), Vec::new());
        for (host, state, config) in HOSTS {
            let port = free_port()?;
            fs::write(folder.path().join(format!("{host}.yml")), config)?;
            machines.push((Machine::new(state)?, port));
            targets.push(format!(
                "{{targets: ['127.0.0.1:{port}'], labels: {{instance: {host}}}}}"
            ));
        }
        let config = format!(
            "global: {{scrape_interval: 15s, evaluation_interval: 15s}}
rule_files: ['{}/rules/essential/*.yaml']
alerting: {{alertmanagers: [{{static_configs: [{{targets: ['127.0.0.1:{alertmanager}']}}]}}]}}
scrape_configs:
  - {{job_name: gjallarhorn-exporter, static_configs: [{}]}}
  - {{job_name: gjallarhorn-router, static_configs: [{{targets: ['127.0.0.1:{}'], labels: {{instance: pi-2}}}}]}}",
            checkout().display(),
            targets.join(", "),
            router.port
        );
        fs::write(folder.path().join("prometheus.yml"), config)?;
        let config = tree::read(&checkout().join("deploy/alertmanager/alertmanager.yml"))?
            .replace("127.0.0.1:19193", &format!("127.0.0.1:{}", router.port))
            .replace("localhost:25", &format!("127.0.0.1:{}", free_port()?))
            .replace(
                "/etc/alertmanager/gjallarhorn-token",
                &router.token_file().display().to_string(),
            );
        fs::write(folder.path().join("alertmanager.yml"), config)?;
        let exporter = program("gjallarhorn-exporter")?;
        Ok(Self {
            phone,
            router,
            running: Vec::new(),
            machines,
            prometheus,
            alertmanager,
            folder,
            exporter,
        })
    }

    /// The programs of a part, with their ports.
    fn programs(&self, part: Part) -> Result<Vec<(Program, u16)>> {
        let flag = |flag: &str, file: &str| {
            format!("--{flag}={}", self.folder.path().join(file).display())
        };
        Ok(match part {
            Part::Router => Vec::new(),
            Part::Prometheus => {
                let flags = [
                    flag("config.file", "prometheus.yml"),
                    flag("storage.tsdb.path", "prometheus"),
                ];
                vec![(
                    peer("prometheus").args(flags).arg("--web.enable-lifecycle"),
                    self.prometheus,
                )]
            }
            Part::Alertmanager => {
                let flags = [
                    flag("config.file", "alertmanager.yml"),
                    flag("storage.path", "alertmanager"),
                ];
                vec![(
                    peer("alertmanager")
                        .args(flags)
                        .arg("--cluster.listen-address="),
                    self.alertmanager,
                )]
            }
            Part::Exporters => {
                let exporter =
                    |((host, ..), (machine, port)): (&(&str, &str, &str), &(Machine, u16))| {
                        let program = Program::new("exporter", &self.exporter)
                            .args(["serve", "--role", "zfs", "--root"])
                            .arg(machine.root());
                        (
                            program.args([
                                flag("config", &format!("{host}.yml")),
                                flag("state-dir", host),
                            ]),
                            *port,
                        )
                    };
                HOSTS.iter().zip(&self.machines).map(exporter).collect()
            }
        })
    }

    fn start(&mut self, parts: &[Part]) -> Result<()> {
        for part in parts {
            if *part == Part::Router {
                self.phone.client_restarted();
                self.router.start()?;
            }
            for (program, port) in self.programs(*part)? {
                let mut running = program
                    .arg(format!("--web.listen-address=127.0.0.1:{port}"))
                    .start()?;
                running.wait_for_http(
                    &format!("http://127.0.0.1:{port}/-/ready"),
                    200,
                    5 * MINUTE,
                )?;
                self.running.push((*part, running));
            }
        }
        Ok(())
    }

    fn stop(&mut self, parts: &[Part], is_killed: bool) -> Result<()> {
        if parts.contains(&Part::Router) {
            if is_killed {
                self.router.kill()?
            } else {
                self.router.terminate(MINUTE)?
            }
        }
        for (_, mut running) in self
            .running
            .extract_if(.., |(part, _)| parts.contains(part))
        {
            if is_killed {
                running.kill()?
            } else {
                running.terminate(MINUTE).map(drop)?
            }
        }
        Ok(())
    }

    /// The messages that have rung for a critical alert.
    fn rings(&self, critical: &str) -> Vec<Message> {
        let is_about =
            |message: &Message| message.rang() && message.first_content().contains(critical);
        self.phone.messages().into_iter().filter(is_about).collect()
    }

    fn lines(&self) -> Vec<String> {
        let messages = self.phone.messages();
        let mut all: Vec<_> = messages
            .iter()
            .flat_map(|one| {
                one.versions
                    .iter()
                    .enumerate()
                    .map(move |version| (one, version))
            })
            .collect();
        all.sort_by_key(|(_, (_, version))| version.at);
        let line = |(message, (number, version)): (
            &Message,
            (usize, &gjallarhorn_rig::discord::Version),
        )| {
            let kind = if number > 0 {
                "edit "
            } else if message.rang() {
                "rings"
            } else {
                "quiet"
            };
            format!(
                "{:>5} s {kind} {}",
                version.at.as_secs(),
                version.body["content"].as_str().unwrap_or_default()
            )
        };
        all.into_iter().map(line).collect()
    }

    /// For this long, no pool is called well and no alert about one rings again.
    fn watch(&self, what: &str, span: Duration) -> Result<()> {
        never(what, span, || {
            let green = self
                .lines()
                .into_iter()
                .find(|line| line.contains('✅') && line.contains("pool"));
            green.or(CRITICALS
                .into_iter()
                .find(|one| self.rings(one).len() > 1)
                .map(|one| format!("a second ring for {one}")))
        })
    }

    fn says(&self, critical: &str, mark: char) -> bool {
        self.rings(critical)
            .iter()
            .all(|message| message.content().starts_with(mark))
    }

    fn go_through_restarts(&mut self, parts: &[Part]) -> Result<()> {
        self.start(&ALL)?;
        until("three alerts", 10 * MINUTE, || {
            CRITICALS
                .iter()
                .all(|one| !self.rings(one).is_empty())
                .then_some(())
        })?;
        self.stop(parts, false)?;
        self.start(parts)?;
        self.watch("after a restart", 5 * MINUTE)?;
        self.stop(parts, true)?;
        self.start(parts)?;
        self.watch("after a kill", MINUTE)?;
        self.stop(parts, true)?;
        self.watch("while it is away", 9 * MINUTE)?;
        // loki's pool is repaired while nobody sees it.
        let (loki, odin) = (CRITICALS[2], &CRITICALS[..2]);
        self.machines[1].0.swap("2.3.9/healed")?;
        self.start(parts)?;
        until("the end of loki's alert", 6 * MINUTE, || {
            self.says(loki, '✅').then_some(())
        })?;
        let is_wrong = |one: &&&str| {
            self.rings(one).len() > 1 || self.rings(one)[0].versions.iter().any(is_green)
        };
        never("an end or a ring for odin", 6 * MINUTE, || {
            odin.iter().find(is_wrong)
        })?;
        ensure!(
            odin.iter().all(|one| self.says(one, '🔴')),
            "odin's alerts are not red again"
        );
        self.machines[0].0.swap("2.3.9/snapshots")?;
        until("the end of the suspension", 4 * MINUTE, || {
            self.says(odin[0], '✅').then_some(())
        })?;
        ensure!(
            CRITICALS.iter().all(|one| self.rings(one).len() == 1),
            "an alert rang again"
        );
        Ok(())
    }
}

fn is_green(version: &gjallarhorn_rig::discord::Version) -> bool {
    version.body["content"]
        .as_str()
        .is_some_and(|content| content.starts_with('✅'))
}

#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn no_restart_clears_an_alert_or_lets_it_ring_again() -> Result<()> {
    let alone = ALL
        .iter()
        .map(std::slice::from_ref)
        .map(|parts| (parts, false));
    let courses: Vec<(&[Part], bool)> = alone
        .chain([(&ALL[..], false), (&ALL[..], true), (&ALL[2..3], true)])
        .collect();
    let run = |(parts, compares): (&[Part], bool)| {
        let mut home = Home::new(compares)?;
        let result = home.go_through_restarts(parts);
        println!(
            "\n{parts:?}, with `alertmanagers`: {compares}\n{}",
            home.lines().join("\n")
        );
        result.with_context(|| format!("{parts:?}, {compares}"))
    };
    let results: Vec<Result<()>> = std::thread::scope(|scope| {
        let threads: Vec<_> = courses
            .iter()
            .map(|course| scope.spawn(move || run(*course)))
            .collect();
        threads
            .into_iter()
            .map(|thread| thread.join().unwrap_or_else(|_| Err(anyhow!("a panic"))))
            .collect()
    });
    let errors: Vec<String> = results
        .into_iter()
        .filter_map(Result::err)
        .map(|error| format!("{error:#}"))
        .collect();
    ensure!(errors.is_empty(), "{}", errors.join("\n"));
    Ok(())
}

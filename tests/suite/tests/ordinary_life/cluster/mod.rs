//! Ordinary life on a cluster of five nodes, in real time. Pods, scrape targets, rules and routes
//! are those that Helm renders, or that `setup` writes. Each fault must ring once with one whole
//! line, and nothing may ring in its maintenance.
//!
//! To add something that happens, give it a [`What`] and a place in [`scenes`].

mod monitoring_host;
mod nodes;
mod pod;
mod scenes;
mod stack;

use std::net::Ipv4Addr;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::wait::unix_now;
use serde_json::{Value, json};

use super::events::{Fault, Host, Kind};
use super::judge::{History, Outage, Period};
use super::pause;
use super::phone::Phone;
use crate::home_cluster::course::{Course, Health, MINUTE, Scene, What};
use crate::home_cluster::installation::{Installation, Layout};
use crate::home_cluster::{labels, name};
use monitoring_host::MonitoringHost;
use nodes::Nodes;
use pod::Container;
use stack::Stack;

/// No package has the chart of kube-prometheus-stack, so this runs without the stack's rules.
#[test]
#[ignore = "needs root, dqlite, kube-apiserver and Helm"]
fn a_short_seed() -> Result<()> {
    Life::begin(Layout::Guide, None, scenes::short())?.live(0)
}

mod long {
    use super::*;

    fn live(layout: Layout, stack: &str, seed: u64) -> Result<()> {
        // An alert that outlasts its cause is held back for ten minutes.
        Life::begin(layout, Some(stack), scenes::seeded(seed))?.live(12 * MINUTE)
    }

    #[test]
    #[ignore = "needs root, dqlite, kube-apiserver and Helm, and takes 16 minutes"]
    fn a_short_seed_with_webhooks() -> Result<()> {
        Life::begin(Layout::HouseRules, None, scenes::short())?.live(0)
    }

    #[test]
    #[ignore = "needs root, dqlite, kube-apiserver and Helm, and takes 80 minutes"]
    fn with_fetching_alone() -> Result<()> {
        Life::begin(Layout::Guide, None, scenes::seeded(2))?.live(12 * MINUTE)
    }

    #[test]
    #[ignore = "needs root, dqlite, the packages and GJALLARHORN_STACK, and takes 30 minutes"]
    fn all_nodes_without_power_ring_once() -> Result<()> {
        let course = scenes::off(1..=5);
        Life::begin(Layout::MonitoringHost, Some("45.5.0"), course)?.live(12 * MINUTE)
    }

    /// Only Alertmanager can tell of it, and it sends no mail.
    #[test]
    #[ignore = "needs root, dqlite and GJALLARHORN_STACK, and takes 40 minutes"]
    fn the_node_of_the_router_rings_once_while_it_is_off() -> Result<()> {
        let mut life = Life::begin(Layout::Addon, Some("45.5.0"), scenes::off(1..=1))?;
        let back_at = life.began + life.course.end();
        life.play(life.course.end() + 22 * MINUTE)?;
        println!("{}", life.router("history")?);
        let lines = life.phone.lines();
        let rings: Vec<_> = lines.iter().filter(|line| line.rang).collect();
        let [down] = rings[..] else {
            anyhow::bail!("not one ring: {lines:#?}");
        };
        ensure!(down.at < back_at && down.text.contains("The alert router is down"));
        let mut later = lines.iter().filter(|line| line.at > back_at);
        ensure!(later.any(|line| line.text.contains("has ended")));
        Ok(())
    }

    #[test]
    #[ignore = "needs root, dqlite and GJALLARHORN_STACK, and takes 80 minutes"]
    fn beside_the_addon() -> Result<()> {
        live(Layout::Addon, "45.5.0", 1)
    }

    #[test]
    #[ignore = "needs root, dqlite and GJALLARHORN_STACK, and takes 80 minutes"]
    fn with_house_rules() -> Result<()> {
        live(Layout::HouseRules, "77.6.2", 2)
    }

    #[test]
    #[ignore = "needs root, dqlite and GJALLARHORN_STACK, and takes 80 minutes"]
    fn from_the_repository() -> Result<()> {
        live(Layout::Repository, "88.5.3", 3)
    }

    #[test]
    #[ignore = "needs root, dqlite, the packages and GJALLARHORN_STACK, and takes 80 minutes"]
    fn a_monitoring_host_and_the_addon() -> Result<()> {
        live(Layout::MonitoringHost, "45.5.0", 4)
    }

    #[test]
    #[ignore = "needs root, dqlite, the packages and GJALLARHORN_STACK, and takes 80 minutes"]
    fn a_monitoring_host_and_stack_77() -> Result<()> {
        live(Layout::MonitoringHost, "77.6.2", 5)
    }

    #[test]
    #[ignore = "needs root, dqlite, the packages and GJALLARHORN_STACK, and takes 80 minutes"]
    fn a_monitoring_host_and_stack_88() -> Result<()> {
        live(Layout::MonitoringHost, "88.5.3", 6)
    }
}

struct Life {
    stack: Stack,
    outside: Option<MonitoringHost>,
    nodes: Nodes,
    phone: Phone,
    course: Course,
    began: u64,
    history: History,
}

impl Life {
    fn begin(layout: Layout, stack: Option<&str>, course: Course) -> Result<Life> {
        let mut nodes = Nodes::start(&course)?;
        Stack::add_names(&nodes)?;
        let outside = match layout {
            Layout::MonitoringHost => Some(MonitoringHost::boot(&nodes.cluster)?),
            _ => None,
        };
        let start_phone = || Phone::start(Ipv4Addr::LOCALHOST);
        let phone = match &outside {
            Some(host) => host.0.beside(start_phone)?,
            None => nodes.cluster.switch().beside(start_phone)?,
        };
        let installation = Installation::render(layout, stack, &own_values(&phone))?;
        let mut token = "0123456789abcdef0123456789abcdef".to_owned();
        let secrets = labels(&format!("token={token} url={}", phone.discord.url()));
        for pod in installation.pods(course.nodes, course.members)? {
            let container = Container::new(pod, &installation, &nodes.cluster, &secrets)?;
            nodes.containers.push(container);
        }
        nodes.follow(&course, 0)?;
        for container in &mut nodes.containers {
            container.wait_until_it_listens()?;
        }
        let mut alertmanager = installation.alertmanager()?;
        if let Some(host) = &outside {
            token = host.install(&phone)?;
            alertmanager = MonitoringHost::with_address(&alertmanager);
        }
        let began = unix_now();
        let stack = Stack::start(
            &installation,
            &nodes,
            (&alertmanager, &token, &phone.discord.url()),
            (&course, began),
        )?;
        stack.discover(&course, 0)?;
        Ok(Life {
            history: history(&course, &installation, began),
            stack,
            outside,
            nodes,
            phone,
            course,
            began,
        })
    }

    /// Plays the course, waits so many seconds for what may still ring, and judges.
    fn live(&mut self, tail: u64) -> Result<()> {
        let played = self.play(self.course.end() + tail);
        let mut verdict = self.history.judge_strictly(&self.phone.lines());
        verdict.mistakes.extend(self.stack.failed_rule());
        // The mistakes come last, since a long log is read from its end.
        if played.is_err() || !verdict.mistakes.is_empty() {
            let history = self.router("history");
            println!("{}", history.unwrap_or_else(|error| format!("{error:#}")));
        }
        println!("{}", verdict.transcript);
        played?;
        ensure!(
            verdict.mistakes.is_empty(),
            "{}",
            verdict.mistakes.join("\n")
        );
        Ok(())
    }

    fn play(&mut self, until: u64) -> Result<()> {
        let mut done = 0;
        let mut shown = 0;
        while done < until {
            pause(2)?;
            let now = unix_now() - self.began;
            for scene in self.course.scenes.clone() {
                self.act(&scene, &|second| (done..now).contains(&second))?;
            }
            self.nodes.follow(&self.course, now)?;
            // Prometheus and Alertmanager run on any node that has power.
            let mut nodes = 1..=self.course.nodes;
            let has_power = nodes.any(|node| self.course.health(node, now) != Health::Off);
            self.stack.set_running(&self.nodes, has_power)?;
            // The page asks for two minutes before the check.
            if let Some(host) = &self.outside
                && (done..now).contains(&(2 * MINUTE))
            {
                host.check()?;
            }
            let lines = self.phone.lines();
            for line in &lines[shown..] {
                println!("{}", self.history.describe(line));
            }
            shown = lines.len();
            done = now;
        }
        Ok(())
    }

    /// Does what a person or Kubernetes does in a scene, if that is due.
    fn act(&mut self, scene: &Scene, is_due: &dyn Fn(u64) -> bool) -> Result<()> {
        if let Some(time) = scene.maintenance()
            && is_due(time.start)
        {
            let seconds = time.end - time.start;
            self.router(&format!("maintenance {} {seconds}s", name(scene.node)))?;
        }
        if !is_due(scene.time.start) {
            return Ok(());
        }
        match (scene.what, &self.outside) {
            (What::NewStateMetrics, _) => self.stack.discover(&self.course, scene.time.start),
            (What::NewRouter, Some(host)) => {
                let restart = "systemctl restart gjallarhorn-router";
                host.0.shell(restart).map(drop)
            }
            (What::NewRouter, None) => self.end_pods(|component| component == "router"),
            (What::NewExporters, _) => self.end_pods(|component| component != "router"),
            _ => Ok(()),
        }
    }

    fn end_pods(&mut self, is_meant: impl Fn(&str) -> bool) -> Result<()> {
        let containers = self.nodes.containers.iter_mut();
        containers
            .filter(|container| is_meant(&container.pod.component))
            .try_for_each(Container::terminate)
    }

    /// Runs a command of the router where it is installed.
    fn router(&self, arguments: &str) -> Result<String> {
        if let Some(host) = &self.outside {
            return host.router(arguments);
        }
        let mut containers = self.nodes.containers.iter();
        let router = containers.find(|container| container.pod.component == "router");
        router.context("no router")?.exec(arguments)
    }
}

/// The values that only the user knows: the mail server and the backups.
fn own_values(phone: &Phone) -> Value {
    let server = json!({"host": "127.0.0.1", "port": phone.mail.port(), "tls": "none"});
    let mail =
        json!({"from": "alerts@example.org", "to": {"me": "me@example.org"}, "server": server});
    // Velero does not run, so a marker takes the place of the example.
    let nightly = json!({"velero": null, "files": {"marker": "/backups/marker"}});
    let discord = json!({"phone": {"allow_http_loopback": true}});
    json!({"router": {"config": {"mail": mail, "discord": discord}}, "backup": {"config": {"targets": {"nightly": nightly}}}})
}

/// What the judge must know about a course.
fn history(course: &Course, installation: &Installation, began: u64) -> History {
    let mut history = History::new(began);
    for scene in &course.scenes {
        let host = Host::of_node(scene.node);
        let (from, until) = (began + scene.time.start, began + scene.time.end);
        let event = format!("{:?} on {}", scene.what, host.name());
        println!("{}", history.note(from, &event));
        if let Some(time) = scene.maintenance() {
            let period = Period::closed(began + time.start, began + time.end);
            history.maintenances.push(Outage { host, period });
        }
        let kind = match scene.what {
            What::Is(Health::Off) => Kind::Off,
            What::Is(Health::Drained) => Kind::Drained,
            What::Is(Health::Full) => Kind::DiskFull,
            What::Crashing => Kind::Crashing,
            What::LostDisk => Kind::Degraded,
            // Without this rule, nothing may ring about a container that was started again.
            What::AtLimit if installation.alerts().any(|name| name == "AppOutOfMemory") => {
                Kind::AtLimit
            }
            _ => continue,
        };
        if kind != Kind::AtLimit {
            history.note(until, &format!("the end of {event}"));
        }
        history.begin(
            Fault {
                host,
                kind: kind.clone(),
            },
            from,
        );
        history.end(&Fault { host, kind }, until);
    }
    history
}

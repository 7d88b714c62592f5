//! A real Prometheus and a real Alertmanager in front of a router, whose files a test changes.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Exporter, Machine, Router, Wiring, peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, free_port, temporary};
use gjallarhorn_rig::process::Running;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::tree::read;
use tempfile::TempDir;

/// What `check` says only with proof.
pub(super) const PROVEN: &str = "sends every alert to this router";
/// Unpacking a package for the first time may need the network.
const START: Duration = Duration::from_secs(300);

/// Debian's programs, or those of Debian unstable, whose Alertmanager hides URLs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Version {
    Debian,
    Newest,
}

/// One of the two servers.
pub(super) struct Server {
    pub(super) port: u16,
    /// The configuration without a mistake.
    pub(super) good: String,
    file: PathBuf,
    running: Running,
}

impl Server {
    fn start(
        name: &str,
        version: Version,
        folder: &TempDir,
        port: u16,
        good: String,
        flags: &[String],
    ) -> Result<Server> {
        let file = folder.path().join(format!("{name}.yml"));
        std::fs::write(&file, &good)?;
        let program = peer(name).env(
            "GJALLARHORN_PEERS",
            if version == Version::Newest {
                "newest"
            } else {
                "debian"
            },
        );
        let program = program
            .arg(format!("--config.file={}", file.display()))
            .args(flags);
        let mut running = program
            .arg(format!("--web.listen-address=127.0.0.1:{port}"))
            .start()?;
        running.wait_for_line("Listening on", START)?;
        Ok(Server {
            port,
            good,
            file,
            running,
        })
    }

    /// Loads the good configuration with these replacements.
    pub(super) fn load(&self, changes: &[(&str, &str)]) -> Result<()> {
        self.reload(&changed(&self.good, changes)?, 200)
    }

    /// Appends to the good configuration what makes the reload fail.
    pub(super) fn spoil(&self, lines: &str) -> Result<()> {
        self.reload(&format!("{}{lines}", self.good), 500)
    }

    fn reload(&self, text: &str, status: u16) -> Result<()> {
        std::fs::write(&self.file, text)?;
        let reply = http::post(
            &format!("http://127.0.0.1:{}/-/reload", self.port),
            &[],
            b"",
        )?;
        ensure!(
            reply.status == status,
            "{}\n{}",
            reply.text(),
            self.running.log()
        );
        Ok(())
    }
}

fn changed(text: &str, changes: &[(&str, &str)]) -> Result<String> {
    changes
        .iter()
        .try_fold(text.to_owned(), |text, (from, to)| {
            ensure!(text.contains(from), "no `{from}` in\n{text}");
            Ok(text.replace(from, to))
        })
}

/// How the two servers are protected.
#[derive(Default)]
pub(super) struct Guard {
    /// Their flags.
    pub(super) flags: Vec<String>,
    /// The keys of `prometheus_access`, which also means TLS and a path.
    pub(super) access: Option<String>,
    /// What Prometheus needs for Alertmanager, each key with a comma.
    pub(super) sending: String,
}

/// The whole chain with the shipped rules and routes. The Watchdog is repeated every second.
pub(super) struct Stack {
    pub(super) router: Router,
    pub(super) alertmanager: Server,
    pub(super) prometheus: Server,
    pub(super) folder: TempDir,
    pub(super) exporter: Exporter,
    _machine: Machine,
}

impl Stack {
    pub(super) fn start(version: Version) -> Result<Stack> {
        Stack::guarded(version, &Guard::default())
    }

    /// Starts it, and waits until `check` has its proof.
    pub(super) fn guarded(version: Version, guard: &Guard) -> Result<Stack> {
        let (machine, folder) = (Machine::new("2.3.9/healthy")?, temporary()?);
        let exporter = Exporter::start(&machine.root())?;
        let (first, second, at) = (free_port()?, free_port()?, folder.path().display());
        let url = |port, path| match guard.access {
            Some(_) => format!("https://127.0.0.1:{port}/{path}/"),
            None => format!("http://127.0.0.1:{port}"),
        };
        let access = guard.access.as_deref().unwrap_or("{}");
        let (prometheus, alertmanager) = (url(first, "prometheus"), url(second, "alertmanager"));
        let further = format!(
            "prometheus: {prometheus}\nalertmanagers: ['{alertmanager}']\nprometheus_access: {access}\nalertmanager_access: {access}\n"
        );
        let mut router = Router::prepare(&Wiring {
            further,
            settle: "0s",
            ..Wiring::default()
        })?;
        router.start()?;
        let flags = |url: &str, own: &[String]| {
            [
                &guard.flags[..],
                own,
                &[format!("--web.external-url={url}")],
            ]
            .concat()
        };

        std::fs::write(folder.path().join("token"), router.token())?;
        let changes = [
            ("127.0.0.1:19193", &*format!("127.0.0.1:{}", router.port)),
            (
                "/etc/alertmanager/gjallarhorn-token",
                &format!("{at}/token"),
            ),
            ("group_wait: 1s", "group_wait: 0s"),
            ("group_interval: 1m", "group_interval: 1s"),
            ("repeat_interval: 1m", "repeat_interval: 1s"),
            ("localhost:25", &format!("127.0.0.1:{}", free_port()?)),
        ];
        let text = changed(
            &read(&checkout().join("deploy/alertmanager/alertmanager.yml"))?,
            &changes,
        )?;
        let own = [
            format!("--storage.path={at}/alertmanager"),
            "--cluster.listen-address=".into(),
        ];
        let alertmanager = Server::start(
            "alertmanager",
            version,
            &folder,
            second,
            text,
            &flags(&alertmanager, &own),
        )?;

        let text = format!(
            "global: {{scrape_interval: 5s, evaluation_interval: 5s, external_labels: {{site: home}}}}
rule_files: ['{}/rules/essential/*.yaml']
alerting: {{alertmanagers: [{{{}static_configs: [{{targets: ['127.0.0.1:{second}']}}]}}]}}
scrape_configs:
  - {{job_name: gjallarhorn-exporter, static_configs: [{{targets: ['127.0.0.1:{}'], labels: {{instance: odin}}}}]}}
  - {{job_name: gjallarhorn-router, static_configs: [{{targets: ['127.0.0.1:{}'], labels: {{instance: pi}}}}]}}
",
            checkout().display(),
            guard.sending,
            exporter.port,
            router.port
        );
        let own = [
            format!("--storage.tsdb.path={at}/prometheus"),
            "--rules.alert.resend-delay=1s".into(),
            "--web.enable-lifecycle".into(),
        ];
        let prometheus = Server::start(
            "prometheus",
            version,
            &folder,
            first,
            text,
            &flags(&prometheus, &own),
        )?;
        let stack = Stack {
            router,
            alertmanager,
            prometheus,
            folder,
            exporter,
            _machine: machine,
        };
        stack.until_told(0, &[PROVEN, "prometheus: scrapes the exporters"])?;
        Ok(stack)
    }

    /// The exit code and the output of `check`.
    pub(super) fn check(&self) -> Result<(Option<i32>, String)> {
        let mut running = self.router.program("check")?.start()?;
        let (code, output) = (running.ended(DEFAULT_TIMEOUT)?.code(), running.log());
        ensure!(!output.contains("planted"), "a secret in\n{output}");
        Ok((code, output))
    }

    /// Waits until `check` ends with `code` and prints all of `parts`. Returns its output.
    pub(super) fn until_told(&self, code: i32, parts: &[&str]) -> Result<String> {
        let mut last = String::new();
        let told = until("the findings", 2 * DEFAULT_TIMEOUT, || {
            let (found, output) = self
                .check()
                .unwrap_or_else(|error| (None, format!("{error:#}")));
            last = output;
            (found == Some(code) && parts.iter().all(|part| last.contains(part))).then_some(())
        });
        told.with_context(|| format!("{code} and {parts:?} in\n{last}"))?;
        Ok(last)
    }

    /// The very next `check` must end with `code`, print all of `parts`, and claim no proof.
    /// Returns its output.
    pub(super) fn tells(&self, code: i32, parts: &[&str]) -> Result<String> {
        let (found, output) = self.check()?;
        let is_told = found == Some(code) && parts.iter().all(|part| output.contains(part));
        ensure!(
            is_told && !output.contains(PROVEN),
            "{code} and {parts:?}, but {found:?} and\n{output}"
        );
        Ok(output)
    }
}

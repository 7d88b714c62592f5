//! Prometheus and Alertmanager as the distribution built them, with our rules, routes and
//! inhibitions.

#![expect(
    clippy::disallowed_methods,
    reason = "the configuration that ships is read and its timings cut short"
)]

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use nix::sys::signal::Signal;
use tempfile::TempDir;

use super::router::Router;
use crate::http;
use crate::place::{checkout, free_port, program, temporary};
use crate::process::{Program, Running};
use crate::wait::DEFAULT_TIMEOUT;

/// Unpacking a package for the first time may need the network.
const UNPACK: Duration = Duration::from_secs(300);

/// A running Alertmanager with the configuration that ships.
#[derive(Debug)]
pub struct Alertmanager {
    /// Its port on loopback.
    pub port: u16,
    running: Running,
    folder: TempDir,
}

impl Alertmanager {
    /// Starts it with `router` as its receiver.
    ///
    /// # Errors
    /// When the shipped configuration cannot be adapted, or the program does not get ready.
    pub fn start(router: &Router) -> Result<Self> {
        Self::start_at(free_port()?, router)
    }

    /// The same on a port that is known before the router is started.
    ///
    /// # Errors
    /// As [`Alertmanager::start`].
    pub fn start_at(port: u16, router: &Router) -> Result<Self> {
        let shipped =
            std::fs::read_to_string(checkout().join("deploy/alertmanager/alertmanager.yml"))?;
        Self::run(port, &adapted(&shipped, router)?)
    }

    /// Starts it with another configuration.
    ///
    /// # Errors
    /// When it refuses the configuration or does not get ready; its log is in the error.
    pub fn configured(text: &str) -> Result<Self> {
        Self::run(free_port()?, text)
    }

    fn run(port: u16, text: &str) -> Result<Self> {
        let folder = temporary()?;
        let config = folder.path().join("alertmanager.yml");
        std::fs::write(&config, text)?;
        let program = peer("alertmanager").arg(format!("--config.file={}", config.display()));
        let program = program.arg(format!(
            "--storage.path={}",
            folder.path().join("data").display()
        ));
        let program = program
            .arg(format!("--web.listen-address=127.0.0.1:{port}"))
            .arg("--cluster.listen-address=");
        let mut running = program.start()?;
        running.wait_for_http(&format!("http://127.0.0.1:{port}/-/ready"), 200, UNPACK)?;
        Ok(Self {
            port,
            running,
            folder,
        })
    }

    /// Gives it another configuration. It keeps its alerts.
    ///
    /// # Errors
    /// When it refuses the configuration.
    pub fn reload(&self, text: &str) -> Result<()> {
        std::fs::write(self.folder.path().join("alertmanager.yml"), text)?;
        let url = format!("http://127.0.0.1:{}/-/reload", self.port);
        let reply = http::post(&url, &[], b"")?;
        ensure!(reply.status == 200, "{}", reply.text());
        Ok(())
    }

    /// The id of its process.
    #[must_use]
    pub fn pid(&self) -> u32 {
        self.running.pid()
    }

    /// Its log so far.
    #[must_use]
    pub fn log(&self) -> String {
        self.running.log()
    }
}

/// The shipped file with the router's address and token, and everything told at once.
fn adapted(shipped: &str, router: &Router) -> Result<String> {
    let token = router.token_file().display().to_string();
    let port = format!("127.0.0.1:{}", router.port);
    let changes = [
        ("127.0.0.1:19193", port.as_str()),
        ("/etc/alertmanager/gjallarhorn-token", &token),
        ("\n  group_interval: 1m", "\n  group_interval: 2s"),
    ];
    let mut text = shipped.to_owned();
    for (from, to) in changes {
        ensure!(
            text.contains(from),
            "the shipped alertmanager.yml has no `{}` any more",
            from.trim()
        );
        text = text.replace(from, to);
    }
    Ok(text)
}

/// How long the rules wait before they fire, and before they let go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// As long as they say.
    Shipped,
    /// Five seconds for the rules in files of this name, as long as they say for all others.
    Hasty(&'static str),
    /// A twentieth for all rules, at most half a minute: what waits longer still fires later.
    InOrder,
}

impl Pace {
    /// The seconds to wait instead of `shipped`.
    fn seconds(self, shipped: u64) -> u64 {
        match self {
            _ if shipped == 0 => 0,
            Pace::InOrder => (shipped / 20).clamp(1, 30),
            _ => 5,
        }
    }

    /// The seconds between two scrapes, and between two evaluations of the rules. A scrape fails if
    /// it takes longer than its interval, and an emulated machine needs seconds for a page. So the
    /// intervals are short only if the rules need that.
    fn intervals(self) -> (u64, u64) {
        match self {
            Pace::Shipped => (6, 3),
            Pace::Hasty(_) | Pace::InOrder => (2, 1),
        }
    }
}

/// A running Prometheus with the rules that ship.
#[derive(Debug)]
pub struct Prometheus {
    /// Its port on loopback.
    pub port: u16,
    running: Running,
    folder: TempDir,
}

impl Prometheus {
    /// Starts it; each of `exporters` is a port on loopback and the host it is shown as. Alerts go
    /// to `chain`, if there is one.
    ///
    /// # Errors
    /// When the program does not get ready.
    pub fn start(
        exporters: &[(u16, String)],
        pace: Pace,
        chain: Option<(&Router, &Alertmanager)>,
    ) -> Result<Self> {
        let folder = temporary()?;
        let text = configuration(exporters, pace, &rules(pace, folder.path())?, chain);
        Self::run(folder, &text)
    }

    /// Starts it with another configuration.
    ///
    /// # Errors
    /// When it refuses the configuration or does not get ready; its log is in the error.
    pub fn configured(text: &str) -> Result<Self> {
        Self::run(temporary()?, text)
    }

    /// Starts it with nothing to scrape, and with these samples: lines of OpenMetrics with their
    /// times in seconds.
    ///
    /// # Errors
    /// When promtool refuses the samples, or the program does not get ready.
    pub fn with_history(samples: &str) -> Result<Self> {
        let folder = temporary()?;
        let file = folder.path().join("samples");
        std::fs::write(&file, format!("{samples}# EOF\n"))?;
        let program = peer("promtool").args([
            "tsdb",
            "create-blocks-from",
            "openmetrics",
            "--max-block-duration=500h",
        ]);
        program
            .arg(file)
            .arg(folder.path().join("data"))
            .run(UNPACK)?;
        Self::run(folder, "{}")
    }

    fn run(folder: TempDir, text: &str) -> Result<Self> {
        let config = folder.path().join("prometheus.yml");
        std::fs::write(&config, text)?;
        let port = free_port()?;
        let program = peer("prometheus").arg(format!("--config.file={}", config.display()));
        let program = program.arg(format!(
            "--storage.tsdb.path={}",
            folder.path().join("data").display()
        ));
        let mut running = program
            .arg(format!("--web.listen-address=127.0.0.1:{port}"))
            .start()?;
        running.wait_for_http(&format!("http://127.0.0.1:{port}/-/ready"), 200, UNPACK)?;
        Ok(Self {
            port,
            running,
            folder,
        })
    }

    /// Adds entries of `scrape_configs`, indented by two spaces, and reloads the configuration.
    ///
    /// # Errors
    /// When the program has ended.
    pub fn add_jobs(&self, jobs: &str) -> Result<()> {
        let (config, key) = (
            self.folder.path().join("prometheus.yml"),
            "scrape_configs:\n",
        );
        std::fs::write(
            &config,
            std::fs::read_to_string(&config)?.replace(key, &format!("{key}{jobs}")),
        )?;
        self.running.signal(Signal::SIGHUP)
    }

    /// The names of the alerts whose fault it sees, whether they fire already or not, without the
    /// Watchdog.
    ///
    /// # Errors
    /// When it does not answer.
    pub fn faults(&self) -> Result<Vec<String>> {
        let series =
            self.query("gjallarhorn:alert:state{alert_state=\"fault\",alertname!=\"Watchdog\"}")?;
        let series = series.as_array().into_iter().flatten();
        Ok(series
            .filter_map(|one| one["metric"]["alertname"].as_str())
            .map(str::to_owned)
            .collect())
    }

    /// The value of the first series that a query finds now.
    ///
    /// # Errors
    /// When it does not answer or the answer is none.
    pub fn value(&self, query: &str) -> Result<Option<f64>> {
        Ok(self.query(query)?[0]["value"][1]
            .as_str()
            .and_then(|value| value.parse().ok()))
    }

    /// How the scrapes went. An alert whose scrapes fail has no numbers in its text.
    pub(super) fn scrapes(&self) -> String {
        let [succeeded, longest] = [
            "min(avg_over_time(up[1h]))",
            "max(max_over_time(scrape_duration_seconds[1h]))",
        ]
        .map(|query| self.value(query).ok().flatten().unwrap_or(f64::NAN));
        format!(
            "{:.0} % of the scrapes of the worst target succeeded, and the longest took {longest:.1} s",
            100.0 * succeeded
        )
    }

    fn query(&self, query: &str) -> Result<serde_json::Value> {
        let reply = http::get(&format!(
            "http://127.0.0.1:{}/api/v1/query?query={}",
            self.port,
            escaped(query)
        ))?;
        let answer: serde_json::Value =
            serde_json::from_slice(&reply.body).context("read the answer of Prometheus")?;
        ensure!(
            answer["status"] == "success",
            "Prometheus did not like {query}: {answer}"
        );
        Ok(answer["data"]["result"].clone())
    }

    /// Its log so far.
    #[must_use]
    pub fn log(&self) -> String {
        self.running.log()
    }
}

/// A query as part of an address.
fn escaped(query: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
    query
        .bytes()
        .map(|byte| {
            if plain(byte) {
                char::from(byte).to_string()
            } else {
                format!("%{byte:02X}")
            }
        })
        .collect()
}

/// Has the exporter write its rules into `folder`. Returns the patterns of the essential ones and
/// of those for other exporters.
fn rules(pace: Pace, folder: &Path) -> Result<Vec<PathBuf>> {
    let sets = ["rules", "rules/house"].map(|set| folder.join(set));
    Program::new("exporter", program("gjallarhorn-exporter")?)
        .arg("rules")
        .arg(&sets[0])
        .run(DEFAULT_TIMEOUT)?;
    for set in &sets {
        for entry in std::fs::read_dir(set)? {
            let path = entry?.path();
            if !path.is_file() {
                continue;
            }

            let mut text = without_intervals(&std::fs::read_to_string(&path)?);
            let is_meant = match pace {
                Pace::Shipped => false,
                Pace::Hasty(file) => path.ends_with(file),
                Pace::InOrder => true,
            };
            if is_meant {
                let rules = text.split_inclusive("\n\n");
                text = rules.map(|rule| hastened(rule, pace)).collect();
            }
            std::fs::write(path, text)?;
        }
    }
    Ok(sets.map(|set| set.join("*.yaml")).into())
}

/// A rule file whose groups all have the interval of Prometheus, for a test that sets a short one.
#[must_use]
pub fn without_intervals(rules: &str) -> String {
    rules.replace("\n  interval: 1m\n", "\n")
}

/// What counts events, so that an alert about them is over when its window is.
const COUNTS: [&str; 3] = ["increase(", "rate(", "resets("];
/// The windows of these functions, and their short form.
const WINDOWS: [(&str, &str); 6] = [
    ("[3m:15s]", "[10s:1s]"),
    ("[5m]", "[1m]"),
    ("[15m]", "[1m]"),
    ("[1h]", "[1m]"),
    ("[1d]", "[1m]"),
    ("[1h:1m]", "[1m:1s]"),
];

/// The limit of ZfsScrubOverdue, and one that no test reaches. The recorded pools get older every
/// day, and only the alert's hour of waiting keeps it out of a test.
const SCRUB_AGE: (&str, &str) = (")) / 86400) >= 35\n", ")) / 86400) >= 35000\n");
/// The wait before an alert ends without proof of a repair, and its short form.
const UNPROVEN: (&str, &str) = ("\"unproven\"} offset 5m", "\"unproven\"} offset 10s");
/// What a generated check has between its two parts.
const HEALTH: &str = "# The data that shows health.";

/// The text of a rule whose waiting is cut short.
fn hastened(rule: &str, pace: Pace) -> String {
    let mut text = String::new();
    let mut is_health = false;
    for line in rule.lines() {
        is_health |= line.contains(HEALTH);
        let mut words: Vec<String> = line.split(' ').map(str::to_owned).collect();
        for at in 2..words.len() {
            let series = &words[at - 2];
            let operator = words[at - 1].as_str();
            let rest = words[at].trim_start_matches(char::is_alphanumeric);
            let is_recorded = series.contains("gjallarhorn:");
            let is_of_alert =
                is_recorded && (series.contains("{alertname") || series.ends_with(":lasted"));
            words[at] = match words[at][..words[at].len() - rest.len()].parse() {
                // The seconds of an alert's `for` and `clears_after`.
                Ok(seconds) if is_of_alert && [">=", "<"].contains(&operator) => {
                    format!("{}{rest}", pace.seconds(seconds))
                }
                // A count shows health if there is data from the beginning of its window.
                _ if is_health && operator == "offset" && !series.ends_with(']') => {
                    format!("10s{rest}")
                }
                _ => continue,
            };
        }
        text += &(words.join(" ") + "\n");
    }
    if !rule.contains("- alert: ") && COUNTS.iter().any(|function| rule.contains(function)) {
        for (window, short) in WINDOWS {
            text = text.replace(window, short);
        }
    }
    text.replace(SCRUB_AGE.0, SCRUB_AGE.1)
        .replace(UNPROVEN.0, UNPROVEN.1)
}

fn configuration(
    exporters: &[(u16, String)],
    pace: Pace,
    rules: &[PathBuf],
    chain: Option<(&Router, &Alertmanager)>,
) -> String {
    let (scrape, evaluation) = pace.intervals();
    let mut text = format!(
        "global: {{scrape_interval: {scrape}s, scrape_timeout: {scrape}s, evaluation_interval: {evaluation}s}}
rule_files: {rules:?}
scrape_configs:
  - job_name: gjallarhorn-exporter
    static_configs:
"
    );
    for (port, host) in exporters {
        text.push_str(&format!(
            "      - {{targets: [\"127.0.0.1:{port}\"], labels: {{instance: {host}}}}}\n"
        ));
    }
    if let Some((router, alertmanager)) = chain {
        text.push_str(&format!(
            "  - job_name: gjallarhorn-router
    static_configs: [{{targets: [\"127.0.0.1:{}\"], labels: {{instance: pi-2}}}}]
alerting:
  alertmanagers: [{{static_configs: [{{targets: [\"127.0.0.1:{}\"]}}]}}]
",
            router.port, alertmanager.port
        ));
    }
    text
}

/// A program of Prometheus, as Debian built it: `prometheus`, `alertmanager`, `node_exporter`,
/// `promtool` or `amtool`.
#[must_use]
pub fn peer(name: &str) -> Program {
    let script: &Path = &checkout().join("tests/rig/peers/peer.sh");
    Program::new(name, script).arg(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_waiting_is_cut_short_and_its_order_stays() {
        let wait = |seconds: u64| {
            format!("  and gjallarhorn:alert:lasted{{alertname=\"A\"}} >= {seconds}\n")
        };
        let short = |pace| [0, 180, 21_600].map(|seconds| hastened(wait(seconds).trim_end(), pace));
        assert_eq!(short(Pace::InOrder), [0, 9, 30].map(wait));
        assert_eq!(short(Pace::Hasty("")), [0, 5, 5].map(wait));
        let others = [
            "increase(b[1d]) > 10",
            "a offset 2m\n# The data that shows health.\nb offset 15m",
            "max_over_time(b[1d]) >= 3",
        ];
        let expected = [
            "increase(b[1m]) > 10\n",
            "a offset 2m\n# The data that shows health.\nb offset 10s\n",
            "max_over_time(b[1d]) >= 3\n",
        ];
        assert_eq!(others.map(|line| hastened(line, Pace::InOrder)), expected);
    }

    #[test]
    fn the_shipped_rules_have_the_limit_that_is_raised() -> Result<()> {
        let rules = std::fs::read_to_string(checkout().join("rules/essential/zfs.yaml"))?;
        assert_eq!(rules.matches(SCRUB_AGE.0).count(), 1);
        assert!(rules.contains(HEALTH));
        Ok(())
    }
}

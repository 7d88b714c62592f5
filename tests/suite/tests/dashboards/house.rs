//! A small house in several situations, as the stored samples of a real Prometheus. The pages are
//! the golden files of the exporters.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::peer;
use gjallarhorn_rig::place::{checkout, free_port, temporary};
use gjallarhorn_rig::process::Running;
use gjallarhorn_suite::dashboards::reading::Moment;
use gjallarhorn_suite::tree;
use tempfile::TempDir;

use super::installed::Rules;

/// Unpacking a package for the first time may need the network.
const START: Duration = Duration::from_secs(300);
/// The seconds of a situation. It is healthy at first.
pub(super) const LENGTH: u64 = 1800;
/// The start of the first situation. The next one is eight days later, which is more than any query
/// looks back.
const FIRST: u64 = 1_700_006_400;
const APART: u64 = 8 * 86400;

const EXPORTER: &str = "gjallarhorn-exporter";
const ZFS: &str = "exporters/exporter/tests/it/snapshots/it__recordings__whole-page.snap";
const NODE: &str = "exporters/node/golden/microk8s-clean.snap";
const QUORUM: &str = "exporters/quorum/golden/healthy.page.snap";
const HOST: &str = "tests/suite/fixtures/node_exporter.prom";

/// The job and `instance` of a target, a role of it, and the file with its samples, if there is
/// one.
const PAGES: &[(&str, &str, &str, &str)] = &[
    (EXPORTER, "odin", "zfs", ZFS),
    (EXPORTER, "odin", "house", "tests/suite/pages/house.prom"),
    (EXPORTER, "odin", "backup", ""),
    (EXPORTER, "odin", "host", ""),
    (EXPORTER, "nas", "host", ""),
    (EXPORTER, "nas", "zfs", ZFS),
    (EXPORTER, "nas", "backup", ""),
    (EXPORTER, "pi-1", "pi", "exporters/pi/golden/pi5.snap"),
    (EXPORTER, "pi-1", "node", NODE),
    (EXPORTER, "pi-1", "quorum", QUORUM),
    (EXPORTER, "pi-2", "pi", "exporters/pi/golden/pi4.snap"),
    (EXPORTER, "pi-2", "node", NODE),
    (EXPORTER, "pi-2", "quorum", QUORUM),
    (
        "gjallarhorn-router",
        "pi-1",
        "",
        "tests/suite/fixtures/router.prom",
    ),
    ("node", "odin", "", HOST),
    ("node", "pi-1", "", HOST),
    ("node", "pi-2", "", HOST),
    (
        "smartctl",
        "odin",
        "",
        "tests/suite/pages/smartctl_exporter.prom",
    ),
    (
        "kube-state-metrics",
        "10.1.65.7:8080",
        "",
        "tests/suite/pages/kube-state-metrics.prom",
    ),
    (
        "cert-manager",
        "10.1.65.4:9402",
        "",
        "tests/suite/pages/cert-manager.prom",
    ),
    (
        "flux-operator",
        "10.1.65.5:8080",
        "",
        "tests/suite/pages/flux-operator.prom",
    ),
];

/// The samples about a role whose golden file has none.
const ROLE: &str = r#"
gjallarhorn_build_info{version="0.2.0"} 1
gjallarhorn_role_expected{role="ROLE"} 1
gjallarhorn_role_active{role="ROLE"} 1
gjallarhorn_source_up{role="ROLE",source="files"} 1
gjallarhorn_source_duration_seconds{role="ROLE",source="files"} 0.001
gjallarhorn_source_state{role="ROLE",source="files",state="ok"} 1
gjallarhorn_source_last_success_timestamp_seconds{role="ROLE",source="files"} <now>
"#;

/// What differs from the golden files in a healthy house. [`House::change`] explains the lines.
const HEALTHY: &str = include_str!("situations/healthy.txt");

/// The values of the series of each target, by job and `instance`. The rules are the target without
/// either.
#[derive(Clone, Default)]
struct House(BTreeMap<(String, String), BTreeMap<String, String>>);

impl House {
    fn healthy(rules: &Rules) -> Result<Self> {
        let mut house = Self::default();
        for (job, instance, role, file) in PAGES {
            let own = if ["", "zfs"].contains(role) {
                String::new()
            } else {
                ROLE.replace("ROLE", role)
            };
            let page = if file.is_empty() {
                String::new()
            } else {
                format!("page {file}")
            };
            house.change(&format!("[{job} {instance}]\nup 1\n{own}{page}"), rules)?;
        }
        house.change(HEALTHY, rules)?;
        Ok(house)
    }

    /// `[JOB INSTANCE]` selects a target. Then `SERIES VALUE` sets a sample, `page FILE` all those
    /// of a file, and `drop START` removes the series that start so. `down` leaves only `up 0`,
    /// `absent` nothing, and `---` is the end. `alert …` sets the series of [`Rules::series`].
    fn change(&mut self, lines: &str, rules: &Rules) -> Result<()> {
        let mut target = (String::new(), String::new());
        for line in lines
            .lines()
            .take_while(|line| *line != "---")
            .filter(|line| !line.is_empty() && !line.starts_with('#'))
        {
            if let Some((job, instance)) = line
                .strip_prefix('[')
                .and_then(|rest| rest.strip_suffix(']')?.split_once(' '))
            {
                target = (job.to_owned(), instance.to_owned());
                continue;
            }
            let samples = self.0.entry(target.clone()).or_default();
            match line.split_once(' ') {
                None if line == "down" => *samples = [("up".to_owned(), "0".to_owned())].into(),
                None if line == "absent" => samples.clear(),
                Some(("drop", start)) => samples.retain(|series, _| !series.starts_with(start)),
                Some(("alert", alert)) => {
                    for series in rules.series(alert)? {
                        samples.insert(series, "1".to_owned());
                    }
                }
                Some(("page", file)) => samples.extend(
                    tree::read(&checkout().join(file))?
                        .lines()
                        .filter_map(sample),
                ),
                _ => {
                    samples.extend([sample(line).with_context(|| format!("not a sample: {line}"))?])
                }
            }
        }
        Ok(())
    }

    /// One scrape of every target, in the format OpenMetrics.
    fn write(&self, start: u64, time: u64, text: &mut String) -> Result<()> {
        for ((job, instance), samples) in &self.0 {
            let target = if job.is_empty() {
                String::new()
            } else {
                format!("job=\"{job}\",instance=\"{instance}\",")
            };
            for (series, written) in samples {
                let (name, own) = series.split_once('{').unwrap_or((series, "}"));
                let labels = format!("{target}{}", own.trim_end_matches('}'));
                let value = value(written, start, time).context("a value")?;
                writeln!(
                    text,
                    "{name}{{{}}} {value} {time}",
                    labels.trim_end_matches(',')
                )?;
            }
        }
        Ok(())
    }
}

/// `None` for comments, and for values that a golden file leaves out.
fn sample(line: &str) -> Option<(String, String)> {
    let (series, written) = line.rsplit_once(' ').filter(|_| !line.starts_with('#'))?;
    value(written, 0, 0).map(|_| (series.replace(",item=\"\"", ""), written.to_owned()))
}

/// A number, the time of the scrape (`<now>`), or so many seconds after the end of the situation
/// (`<end>-60`).
fn value(written: &str, start: u64, time: u64) -> Option<f64> {
    match written.strip_prefix("<end>") {
        Some(seconds) => Some((start + LENGTH) as f64 + seconds.parse::<f64>().ok()?),
        None if written == "<now>" => Some(time as f64),
        None => written.parse().ok(),
    }
}

/// How the healthy house changes.
pub(super) struct Situation<'a> {
    /// The lines for [`House::change`].
    pub(super) changes: &'a str,
    /// For how many seconds before the end they hold.
    pub(super) since: u64,
    /// The seconds between two scrapes.
    pub(super) interval: u64,
    /// The rules that its Prometheus has.
    pub(super) rules: &'a Rules,
}

/// A Prometheus that has stored some situations.
pub(super) struct Stored {
    /// The end of each situation.
    pub(super) ends: Vec<Moment>,
    _running: Running,
    _folder: TempDir,
}

impl Stored {
    pub(super) fn start(situations: &[Situation<'_>]) -> Result<Self> {
        let folder = temporary()?;
        let port = free_port()?;
        let [samples, data, config] =
            ["samples", "data", "prometheus.yml"].map(|name| folder.path().join(name));
        let mut ends = Vec::new();
        for (
            start,
            Situation {
                changes,
                since,
                interval,
                rules,
            },
        ) in (0..).map(|index| FIRST + index * APART).zip(situations)
        {
            let healthy = House::healthy(rules)?;
            let mut changed = healthy.clone();
            changed.change(changes, rules)?;
            let mut text = String::new();
            for second in (0..LENGTH).step_by(usize::try_from(*interval)?) {
                (if second < LENGTH - since {
                    &healthy
                } else {
                    &changed
                })
                .write(start, start + second, &mut text)?;
            }
            std::fs::write(&samples, text + "# EOF\n")?;
            peer("promtool")
                .args(["tsdb", "create-blocks-from", "openmetrics"])
                .args([&samples, &data])
                .run(START)?;
            ends.push(Moment {
                port,
                time: start + LENGTH - 1,
            });
        }
        std::fs::write(&config, "")?;
        let program = peer("prometheus").arg(format!("--config.file={}", config.display()));
        let program = program
            .arg(format!("--storage.tsdb.path={}", data.display()))
            .arg("--storage.tsdb.retention.time=99y");
        let mut running = program
            .arg(format!("--web.listen-address=127.0.0.1:{port}"))
            .start()?;
        running.wait_for_http(&format!("http://127.0.0.1:{port}/-/ready"), 200, START)?;
        Ok(Self {
            ends,
            _running: running,
            _folder: folder,
        })
    }
}

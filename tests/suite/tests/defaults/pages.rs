//! The pages of the exporter on the machines of `serve_pages.py`, and those of the other programs.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_engine::Labels;
use gjallarhorn_rig::peer::Package;
use gjallarhorn_rig::place::{checkout, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_suite::promtool::label_sets;
use gjallarhorn_suite::tree;

const TIMEOUT: Duration = Duration::from_secs(300);

/// No recording can answer the probes of the role quorum. Its own tests keep these pages true.
const STORED: [(&str, &str); 5] = [
    ("voters", "exporters/quorum/golden/healthy.page.snap"),
    ("voter-down", "exporters/quorum/golden/voter-down.page.snap"),
    ("two-voters", "exporters/quorum/golden/two.page.snap"),
    ("quorum-lost", "exporters/quorum/golden/lost.page.snap"),
    ("router", "tests/suite/fixtures/router.prom"),
];

/// A line of a page.
pub(super) struct Sample {
    pub(super) name: String,
    pub(super) labels: Labels,
    pub(super) value: String,
}

impl Sample {
    /// Takes a series as Prometheus writes it.
    pub(super) fn new(series: &str, value: &str) -> Result<Self> {
        Ok(Self {
            name: series.split('{').next().unwrap_or_default().to_owned(),
            labels: label_sets(series)?.pop().unwrap_or_default(),
            value: value.to_owned(),
        })
    }
}

/// By the name of the machine.
pub(super) type Pages = BTreeMap<String, Vec<Sample>>;

/// The exporter has this configuration. It sees only these folders of a machine, or all of it if
/// there are none.
pub(super) fn print(configuration: &str, mounts: &[&str]) -> Result<Pages> {
    let folder = temporary()?;
    Program::new("machines", "unshare")
        .args(["--map-root-user", "--net"])
        .arg(checkout().join("tests/suite/tests/defaults/serve_pages.py"))
        .arg(folder.path())
        .arg(program("gjallarhorn-exporter")?)
        .arg(Package::unpack("restic")?.file("bin/restic"))
        .arg(configuration)
        .args(mounts)
        .run(TIMEOUT)?;

    let mut pages = Pages::new();
    for file in std::fs::read_dir(folder.path().join("pages"))? {
        let file = file?;
        let name = file.file_name().to_string_lossy().into_owned();
        pages.insert(name, parse(&tree::read(&file.path())?)?);
    }
    for (name, file) in STORED {
        let text = tree::read(&checkout().join(file))?;
        let page = text.rsplit("---\n").next().unwrap_or_default();
        pages.insert(name.to_owned(), parse(page)?);
    }
    Ok(pages)
}

fn parse(page: &str) -> Result<Vec<Sample>> {
    let lines = page.lines().filter(|line| !line.starts_with('#'));
    lines
        .filter_map(|line| line.rsplit_once(' '))
        // A stored page has no number where that varies.
        .filter(|(_, value)| value.parse::<f64>().is_ok())
        .map(|(series, value)| Sample::new(series, value).with_context(|| series.to_owned()))
        .collect()
}

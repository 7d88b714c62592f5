//! The house of `make run HOUSE=1` gets one fault after another. Each screen must give the verdicts
//! that are named here, for every subject.
//!
//! `house.sh` runs the house and makes the faults, and `screens` reads what is shown.

mod screens;

use std::fs;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use gjallarhorn_rig::http;
use gjallarhorn_rig::peer::Package;
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use tempfile::TempDir;

use screens::Verdict::{Critical, Healthy, Unknown, Warning};
use screens::{Verdict, Verdicts};

/// The exporter reads a backup every minute, and the router keeps an answer for 20 seconds.
const STEP: Duration = Duration::from_secs(240);

const HOUSE: [(&str, &str); 8] = [
    ("pool", "tank usb"),
    (
        "disk",
        "A4TC B9XD K7PZ C2MH F6RW H3NE J5QA M8VB D8GS E5YL W2UD",
    ),
    ("backup", "databases documents photos usb-disk"),
    ("coverage", "coverage"),
    ("host", "odin pi-1 pi-2 pi-3 pi-4 pi-5"),
    ("cluster", "home"),
    ("ups", "rack"),
    ("website", "cloud photos wiki"),
];

/// The disk of the recorded pool that is back, and waits for its resilver.
const RESILVERED: &str = "C2MH";

/// The kind and the name of a subject, and its new verdict.
type Change = (&'static str, &'static str, Verdict);

/// No fault is repaired. A backup that is no longer watched is shown without data for some hours.
const FAULTS: [(&str, &[Change]); 8] = [
    (
        "no copy",
        &[
            ("coverage", "coverage", Warning),
            ("backup", "usb-disk", Unknown),
        ],
    ),
    (
        "bad sectors",
        &[("disk", "F6RW", Warning), ("pool", "tank", Warning)],
    ),
    ("lost disk", &[("disk", "C2MH", Warning)]),
    ("failed backup", &[("backup", "photos", Warning)]),
    ("full host", &[("host", "pi-4", Critical)]),
    (
        "lost voter",
        &[("cluster", "home", Critical), ("host", "pi-3", Warning)],
    ),
    ("power cut", &[("ups", "rack", Critical)]),
    ("broken website", &[("website", "wiki", Warning)]),
];

struct House {
    script: Running,
    address: String,
    folder: TempDir,
    wanted: Verdicts,
}

impl House {
    fn start() -> Result<House> {
        for package in [
            "prometheus",
            "prometheus-alertmanager",
            "etcd-server",
            "restic",
        ] {
            Package::unpack(package)?;
        }
        let folder = temporary()?;
        let steps = folder.path().join("steps");
        Program::new("mkfifo", "mkfifo")
            .arg(&steps)
            .run(DEFAULT_TIMEOUT)?;

        // No other test gets this port, so none gets this network.
        let [high, low] = free_port()?.to_be_bytes();
        let network = format!("127.{high}.{low}");
        let router = program("gjallarhorn-router")?;
        let mut script = Program::new(
            "house",
            checkout().join("tests/suite/tests/verdicts/house.sh"),
        )
        .arg(&steps)
        .env("RUN_NETWORK", &network)
        .env("RUN_FOLDER", folder.path())
        .env("GJALLARHORN_PROGRAMS", router.parent().context("a folder")?)
        .start()?;
        script.wait_for_line("done: start", STEP)?;

        let mut wanted = Verdicts::new();
        for (kind, names) in HOUSE {
            let subject = |name: &str| ((kind.to_owned(), name.to_owned()), Healthy);
            wanted.extend(names.split(' ').map(subject));
        }
        Ok(House {
            script,
            address: format!("http://{network}.1"),
            folder,
            wanted,
        })
    }

    fn take(&mut self, step: &str) -> Result<()> {
        fs::write(self.folder.path().join("steps"), format!("{step}\n"))?;
        self.script.wait_for_line(&format!("done: {step}"), STEP)?;
        Ok(())
    }

    fn expect(&mut self, (kind, name, verdict): Change) {
        self.wanted
            .insert((kind.to_owned(), name.to_owned()), verdict);
    }

    fn page(&self, path: &str) -> Result<String> {
        Ok(http::get(&format!("{}:19193{path}", self.address))?.text())
    }

    fn status(&self, flags: &[&str]) -> Result<String> {
        Program::new("status", program("gjallarhorn-router")?)
            .args(["status", "--config"])
            .arg(self.folder.path().join("run/router.yml"))
            .args(flags)
            .run(DEFAULT_TIMEOUT)
    }

    fn check_router(&self) -> Result<()> {
        // It comes first, because it costs least while the test waits.
        let wall = self.page("/wall")?;
        screens::wall(&wall, &self.wanted)?;
        let (json, text, page) = (
            self.status(&["--json"])?,
            self.status(&[])?,
            self.page("/")?,
        );
        screens::json(&json, &self.wanted)?;
        screens::command(&text, &self.wanted)?;
        screens::first_page(&page, &self.wanted)?;
        screens::headlines(&json, &wall, &page, &text)
    }

    /// Both `status` and the page `/` have these words.
    fn says(&self, all: &[&str]) -> Result<()> {
        for text in [self.status(&[])?, self.page("/")?] {
            ensure!(
                all.iter().all(|words| text.contains(words)),
                "{all:?}: {text}"
            );
        }
        Ok(())
    }

    fn check_all(&self) -> Result<()> {
        self.check_router()?;
        screens::grafana(&format!("{}:19090", self.address), &self.wanted)
    }

    fn wait(&self, step: &str, check: fn(&House) -> Result<()>) -> Result<()> {
        let mut last = Ok(());
        let agreed = until(step, STEP, || {
            last = check(self);
            last.as_ref().ok().copied()
        });
        last.with_context(|| format!("after the step {step}"))
            .and(agreed)
    }
}

#[test]
#[ignore = "needs Prometheus, Alertmanager, etcd and restic"]
fn every_screen_gives_the_same_verdicts_through_each_kind_of_fault() -> Result<()> {
    let mut house = House::start()?;
    house.wait("start", House::check_all)?;

    let healthy = house.wanted.clone();
    house.take("resilver")?;
    house.expect(("pool", "tank", Unknown));
    house.expect(("disk", RESILVERED, Unknown));
    house.wait("resilver", House::check_all)?;
    house.says(&["Not everything is known", "pool tank on odin: resilvering"])?;
    house.wanted = healthy;

    for (step, changes) in FAULTS {
        house.take(step)?;
        changes.iter().for_each(|change| house.expect(*change));
        house.wait(step, House::check_all)?;
        house.says(&["tank/data on odin, 10.1 TiB: its backup no longer has it"])?;
    }

    house.take("stopped Alertmanager")?;
    house.wait("stopped Alertmanager", |house| {
        house.check_router()?;
        house.says(&["critical", "Alertmanager does not answer"])
    })?;
    house.take("restarted Alertmanager")?;

    // odin also asks the UPS and the websites.
    house.take("stopped exporter")?;
    for ((kind, _), verdict) in &mut house.wanted {
        if kind != "host" && kind != "cluster" {
            *verdict = Unknown;
        }
    }
    house.expect(("host", "odin", Critical));
    house.wait("stopped exporter", House::check_all)?;
    house.says(&["Not known of odin: there is no current list"])?;

    let before = house.wanted.clone();
    house.take("stopped Prometheus")?;
    house
        .wanted
        .values_mut()
        .for_each(|verdict| *verdict = Unknown);
    house.wait("stopped Prometheus", House::check_router)?;

    house.take("restarted Prometheus")?;
    house.wanted = before;
    house.wait("restarted Prometheus", House::check_all)
}

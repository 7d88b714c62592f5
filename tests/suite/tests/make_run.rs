//! The README and `make run` with the recorded house: the first things that a newcomer sees.

use std::collections::{BTreeMap, BTreeSet};
use std::env::consts::ARCH;
use std::fs;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::http;
use gjallarhorn_rig::peer::Package;
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};
use gjallarhorn_suite::tree;
use serde_json::Value;
use tempfile::TempDir;

/// The script itself waits for two minutes for a green wall.
const STEP: Duration = Duration::from_secs(240);
const DAY: i64 = 86400;
const HOSTS: [&str; 6] = ["odin", "pi-1", "pi-2", "pi-3", "pi-4", "pi-5"];
const TILES: [&str; 16] = [
    "coverage",
    "databases",
    "documents",
    "home",
    "odin",
    "photos",
    "pi-1",
    "pi-2",
    "pi-3",
    "pi-4",
    "pi-5",
    "power",
    "tank",
    "usb",
    "usb-disk",
    "websites",
];

/// A copy of `make run`, on loopback addresses of its own.
struct Run {
    script: Running,
    network: String,
    _folder: TempDir,
}

impl Run {
    /// `variable` is `HOUSE` or `INCIDENT`.
    fn start(variable: &str) -> Result<Run> {
        for package in [
            "prometheus",
            "prometheus-alertmanager",
            "etcd-server",
            "restic",
        ] {
            Package::unpack(package)?;
        }
        let folder = temporary()?;
        // No other test gets this port, so none gets this network.
        let [high, low] = free_port()?.to_be_bytes();
        let network = format!("127.{high}.{low}");
        let router = program("gjallarhorn-router")?;
        // The script must need no privileges, also if the tests run as root.
        let mut script = Program::new("make run", "unshare")
            .args(["--map-user=65534", "--map-group=65534"])
            .arg(checkout().join("scripts/run.sh"))
            .env(variable, "1")
            .env("RUN_NETWORK", &network)
            .env("RUN_FOLDER", folder.path())
            .env("GJALLARHORN_PROGRAMS", router.parent().context("a folder")?)
            // The targets of the person who runs the tests must get nothing.
            .env("DISCORD_WEBHOOK_URL_FILE", "")
            .env("MAIL_TO", "")
            .start()?;
        script.wait_for_line("Ctrl-C stops everything", STEP)?;
        Ok(Run {
            script,
            network,
            _folder: folder,
        })
    }

    fn page(&self, port: u16, path: &str) -> Result<String> {
        Ok(http::get(&format!("http://{}.1:{port}{path}", self.network))?.text())
    }

    /// The sorted values of a label in the result of a query.
    fn labels(&self, query: &str, label: &str) -> Result<Vec<String>> {
        let reply = self.page(19090, &format!("/api/v1/query?query={query}"))?;
        let reply: Value = serde_json::from_str(&reply)?;
        let result = reply["data"]["result"].as_array().context("a result")?;
        let mut values: Vec<String> = result
            .iter()
            .filter_map(|series| Some(series["metric"][label].as_str()?.to_owned()))
            .collect();
        values.sort();
        Ok(values)
    }

    /// Waits until the wall has this state, and returns the sorted names of its green tiles.
    fn green_tiles_at(&self, state: &str) -> Result<Vec<String>> {
        let title = format!("<h1 class=\"{state}\">");
        let wall = until(&title, STEP, || {
            let wall = self.page(19193, "/wall").ok()?;
            wall.contains(&title).then_some(wall)
        })
        .with_context(|| self.page(19193, "/wall").unwrap_or_default())?;
        let mut names: Vec<String> = wall
            .split("<div class=\"tile ok\">")
            .skip(1)
            .filter_map(|tile| Some(tile.split_once("<b>")?.1.split_once("</b>")?.0.to_owned()))
            .collect();
        names.sort();
        Ok(names)
    }

    fn assert_all_is_green(&self) -> Result<()> {
        assert_eq!(self.green_tiles_at("ok")?, TILES);
        assert_eq!(self.labels("ALERTS", "alertname")?, ["Watchdog"]);
        assert!(self.page(19193, "/")?.contains("All is well"));
        Ok(())
    }
}

#[test]
#[ignore = "needs Prometheus, Alertmanager, etcd and restic"]
fn the_whole_house_is_green_and_ends_with_the_script() -> Result<()> {
    let mut run = Run::start("HOUSE")?;
    run.assert_all_is_green()?;
    assert_eq!(
        run.labels("quorum_voters_online==3", "instance")?,
        HOSTS[1..4]
    );
    assert_eq!(run.labels("node_conformity_info", "hostname")?, HOSTS[1..]);
    assert_eq!(run.labels("host_load", "instance")?, HOSTS);
    // Each host has a disk of its own, and not that of the machine that runs the test.
    let used = "round(100-100*host_filesystem_avail_bytes/host_filesystem_size_bytes)";
    let used = run.labels(&format!("count_values(%22used%22,{used})"), "used")?;
    assert_eq!(used, ["19", "27", "32", "38", "41", "52"]);
    let read_back = run.labels(
        "max(backup_read_back_timestamp_seconds%3E0)by(target)",
        "target",
    )?;
    assert_eq!(read_back, ["databases", "documents", "photos", "usb-disk"]);
    // Only the system disk is in no pool.
    assert_eq!(
        run.labels("smart_disk_info{medium!=%22nvme%22}", "name")?,
        run.labels("zfs_disk_info", "name")?
    );
    assert_eq!(run.labels("house_ups_up==1", "instance")?, ["odin"]);
    assert_eq!(run.labels("house_probe_success==1", "layer")?, ["web"; 3]);
    // `setup` switches on the rules about hosts, which are not among the essential ones.
    assert!(run.page(19090, "/api/v1/rules")?.contains("HostMemoryLow"));

    assert!(run.script.terminate(DEFAULT_TIMEOUT)?.success());
    for end in [
        "1:19090", "1:19193", "1:19134", "1:19493", "13:19134", "13:19379",
    ] {
        let address = format!("{}.{end}", run.network);
        assert!(http::connect(&address).is_err(), "{address} is still open");
    }
    Ok(())
}

#[test]
#[ignore = "needs Prometheus, Alertmanager, etcd and restic"]
fn the_incident_is_one_warning_between_two_green_walls_and_then_bad_sectors() -> Result<()> {
    let mut run = Run::start("INCIDENT")?;
    run.assert_all_is_green()?;
    run.script.wait_for_line("the spare is resilvering", STEP)?;
    assert!(run.page(19193, "/preview")?.contains("bay 4, serial …C2MH"));
    let others: Vec<_> = TILES.into_iter().filter(|tile| *tile != "tank").collect();
    assert_eq!(run.green_tiles_at("warning")?, others);
    run.script.wait_for_line("all is green again", STEP)?;
    run.assert_all_is_green()?;
    // The resilver does not keep the datasets from being read.
    let unread = "min_over_time(gjallarhorn_source_up{source=%22datasets%22}[1h])==0";
    assert_eq!(run.labels(unread, "role")?, [""; 0]);
    // PrometheusNotStoring is pending until the first scrape.
    let fired = "count_over_time(ALERTS{alertstate=%22firing%22}[1h])";
    let seen = run.labels(fired, "alertname")?;
    assert_eq!(seen, ["Watchdog", "ZfsPoolDegraded"]);
    until("the end in the message", STEP, || {
        let preview = run.page(19193, "/preview").ok()?;
        preview.contains("✅ odin: pool tank").then_some(())
    })?;
    run.script.wait_for_line("its bad sectors grow", STEP)?;
    assert_eq!(run.green_tiles_at("warning")?, others);
    until("the bay in the message", STEP, || {
        let preview = run.page(19193, "/preview").ok()?;
        let line = "disk (bay 5, serial …F6RW) in pool tank has 24 new bad sectors";
        preview.contains(line).then_some(())
    })
}

/// The times on the page of odin, in whole days from a clock that is `days` ahead.
fn dates_of_odin(days: i64, state: &str) -> Result<BTreeMap<String, i64>> {
    let now = i64::try_from(unix_now())? + days * DAY;
    let library = Package::unpack("libfaketime")?
        .file(&format!("lib/{ARCH}-linux-gnu/faketime/libfaketime.so.1"));
    let run = |program: Program| {
        program
            .env("LD_PRELOAD", &library)
            .env("FAKETIME", format!("{days:+}d"))
            .env("FAKETIME_DONT_FAKE_MONOTONIC", "1")
            .run(DEFAULT_TIMEOUT)
    };
    let folder = temporary()?;
    let house = checkout().join("scripts/run/house");
    let machines = |verb| {
        Program::new("machines.py", house.join("machines.py"))
            .arg(verb)
            .arg(folder.path())
    };
    run(machines("create"))?;
    run(machines("pool").arg(state))?;
    let config = gjallarhorn_suite::tree::read(&house.join("odin.yml"))?
        .replace("@ADDRESS@", "127.0.0.1")
        .replace("@STATE@", &folder.path().to_string_lossy());
    fs::write(folder.path().join("odin.yml"), config)?;
    let page = run(Program::new("exporter", program("gjallarhorn-exporter")?)
        .args(["once", "--role=zfs", "--role=backup", "--config=odin.yml"])
        .args(["--root=odin", "--state-dir=state"])
        .within(folder.path()))?;
    let date = |line: &str| {
        let (series, value) = line.rsplit_once(' ')?;
        // 0 means never.
        let time = value.parse::<i64>().ok().filter(|time| *time != 0)?;
        Some((series.to_owned(), (time - now) / DAY))
    };
    Ok(page
        .lines()
        .filter(|line| line.contains("_timestamp_seconds"))
        .filter_map(date)
        .collect())
}

/// libfaketime cannot set the clock of Prometheus. The rules see only how old each time is.
#[test]
#[ignore = "needs libfaketime and Python"]
fn the_recordings_are_as_old_on_any_date() -> Result<()> {
    for (state, scan, day) in [("healthy", "scrub", -9), ("healed", "resilver", 0)] {
        let today = dates_of_odin(0, state)?;
        let scan = format!("zfs_pool_last_{scan}_completed_timestamp_seconds{{pool=\"tank\"}}");
        let replica = "backup_last_success_timestamp_seconds{target=\"usb-disk\",item=\"\"}";
        assert_eq!(today.get(&scan), Some(&day), "{today:#?}");
        assert_eq!(today.get(replica), Some(&0), "{today:#?}");
        for days in [-400, 2000] {
            assert_eq!(dates_of_odin(days, state)?, today, "in {days} days");
        }
    }
    Ok(())
}

/// The marks of the severities with which a test of the rules expects this summary.
fn marks_of(summary: &str) -> Result<BTreeSet<&'static str>> {
    let folder = checkout().join("rules/tests");
    let mut marks = BTreeSet::new();
    for file in tree::files(&folder, ".yaml")? {
        let text = tree::read(&folder.join(file))?;
        if !text.contains(summary) {
            continue;
        }
        let file: Value = yaml_serde::from_str(&text)?;
        let list = |value: &Value, key: &str| value[key].as_array().cloned().unwrap_or_default();
        let alerts = list(&file, "tests")
            .into_iter()
            .flat_map(|test| list(&test, "alert_rule_test"))
            .flat_map(|moment| list(&moment, "exp_alerts"));
        // The summary may be below a merge key.
        let pair = format!("\"summary\":{}", Value::from(summary));
        for alert in alerts.filter(|alert| alert.to_string().contains(&pair)) {
            marks.insert(match alert["exp_labels"]["severity"].as_str() {
                Some("critical") => "🔴",
                Some("warning") => "🟠",
                _ => "🔵",
            });
        }
    }
    Ok(marks)
}

#[test]
fn each_line_of_a_lock_screen_in_the_readme_is_one_that_the_rules_write() -> Result<()> {
    let readme = tree::read(&checkout().join("README.md"))?;
    let (_, table) = readme
        .split_once("lock screen says |\n|---|---|\n")
        .context("no table")?;
    let rows: Vec<_> = table.lines().take_while(|row| !row.is_empty()).collect();
    assert!(!rows.is_empty());
    for row in rows {
        let (_, line) = row
            .trim_end_matches(" |")
            .split_once(" | ")
            .context("two cells")?;
        let (mark, summary) = line.split_once(' ').context("a mark")?;
        assert!(
            marks_of(summary)?.contains(mark),
            "rules/tests does not expect: {line}"
        );
    }
    Ok(())
}

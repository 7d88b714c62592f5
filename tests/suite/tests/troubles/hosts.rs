//! What goes wrong with a host: from a real node_exporter to the phone, and a real Prometheus that
//! cannot store. Needs root.

#![expect(
    clippy::disallowed_methods,
    reason = "the files that node_exporter reads are changed"
)]

use std::fs;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Result, ensure};
use gjallarhorn_rig::chain::{Pace, World};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, free_port, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};
use tempfile::TempDir;

use super::{Case, check_rings, wait_until_firing, wait_until_resolved};

/// Unpacking a package for the first time may need the network.
const START: Duration = Duration::from_secs(300);

/// Mounts a small disk as the root of the host, where only this process sees it, and starts
/// node_exporter there. It also serves the pages of other exporters.
const NODE_EXPORTER: &str = r#"
cd "$1" && truncate --size 64M disk && mkfs.ext4 -q disk && mkdir root && mount -o loop disk root && mkdir -p host/proc/1 &&
cp -r "${2%/rig/peers/peer.sh}/suite/pages" pages &&
grep -E '^node_(systemd|timex)' "${2%/rig/peers/peer.sh}/suite/fixtures/node_exporter.prom" >pages/services.prom &&
echo "/dev/mmcblk0p2 $1/root ext4 rw 0 0" >host/proc/1/mounts &&
echo "24 1 $(mountpoint -d root) / $1/root rw,relatime - ext4 /dev/mmcblk0p2 rw" >host/proc/1/mountinfo &&
exec "$2" node_exporter --path.procfs="$1/host/proc" --path.sysfs="$1/host/sys" --path.rootfs="$1/root" \
  --collector.textfile.directory="$1/pages" --no-collector.timex --web.listen-address=127.0.0.1:"$3"
"#;

/// Starts Prometheus with a small disk. It scrapes itself: a few samples would fit into the last
/// page of its log for minutes.
const PROMETHEUS: &str = r#"
sed -i "s/PORT/$3/" "$1/prometheus.yml" && mount -t tmpfs -o size=24m tmpfs "$1/data" && exec "$2" prometheus --config.file="$1/prometheus.yml" --storage.tsdb.path="$1/data/tsdb" \
  --query.lookback-delta=10s --web.listen-address=127.0.0.1:"$3"
"#;

/// Starts Prometheus with the data in the file `samples`.
const PROMETHEUS_WITH_DATA: &str = r#"
sed -i "s/PORT/$3/" "$1/prometheus.yml" && "$2" promtool tsdb create-blocks-from openmetrics "$1/samples" "$1/data" &&
exec "$2" prometheus --config.file="$1/prometheus.yml" --storage.tsdb.path="$1/data" --web.listen-address=127.0.0.1:"$3"
"#;

/// Starts a line of shell with the folder, the script for peers and a free port as its arguments.
/// Its mounts end with it.
fn start(script: &str, folder: &TempDir, ready: &str) -> Result<(Running, u16)> {
    let port = free_port()?;
    let shell = Program::new("a peer with a disk of its own", "unshare").args([
        "--mount",
        "--propagation",
        "private",
    ]);
    let shell = shell.args(["sh", "-c", script, "sh"]).arg(folder.path());
    let mut running = shell
        .arg(checkout().join("tests/rig/peers/peer.sh"))
        .arg(port.to_string())
        .start()?;
    running.wait_for_http(&format!("http://127.0.0.1:{port}{ready}"), 200, START)?;
    Ok((running, port))
}

/// Runs a line of shell that sees the disk of `peer`, with the folder as `$1`.
fn on_disk(peer: &Running, folder: &TempDir, line: &str) -> Result<()> {
    let shell = Program::new("shell", "nsenter").args([
        "--target",
        &peer.pid().to_string(),
        "--mount",
        "--",
        "sh",
        "-c",
    ]);
    shell
        .args([line, "sh"])
        .arg(folder.path())
        .run(DEFAULT_TIMEOUT)
        .map(drop)
}

/// A server, as far as node_exporter reads it.
pub(crate) struct Server {
    folder: TempDir,
    exporter: Running,
    pub(crate) port: u16,
}

impl Server {
    pub(crate) fn start() -> Result<Self> {
        let folder = temporary()?;
        let tree = Program::new("tree.py", "python3").arg(checkout().join("benches/lib/tree.py"));
        let tree = tree.arg(checkout().join("tests/suite/fixtures/server.tree"));
        tree.arg(folder.path().join("host")).run(DEFAULT_TIMEOUT)?;
        let (exporter, port) = start(NODE_EXPORTER, &folder, "/metrics")?;
        Ok(Self {
            folder,
            exporter,
            port,
        })
    }

    /// Changes what follows `series` on the page of another exporter.
    pub(crate) fn report(&self, page: &str, series: &str, from: &str, to: &str) -> Result<()> {
        let path = self.folder.path().join("pages").join(page);
        let (text, old) = (fs::read_to_string(&path)?, format!("{series}{from}\n"));
        ensure!(text.contains(&old), "{page} has no {old}");
        // node_exporter must not read half of a page.
        let new = path.with_extension("new");
        fs::write(&new, text.replace(&old, &format!("{series}{to}\n")))?;
        Ok(fs::rename(new, path)?)
    }

    /// Changes a file of the host.
    pub(crate) fn set(&self, file: &str, content: &str) -> Result<()> {
        Ok(fs::write(
            self.folder.path().join("host").join(file),
            content,
        )?)
    }
}

/// A file of the host, its content when all is well, and with a trouble.
type File = (&'static str, &'static str, &'static str);

const FILES: [File; 4] = [
    ("sys/class/hwmon/hwmon0/temp1_input", "46850\n", "82850\n"),
    ("sys/class/net/eno1/speed", "1000\n", "100\n"),
    (
        "proc/meminfo",
        "MemTotal: 65792432 kB\nMemFree: 1532412 kB\nMemAvailable: 24117248 kB\n",
        "MemTotal: 65792432 kB\nMemFree: 1532412 kB\nMemAvailable: 1315840 kB\n",
    ),
    // A counter does not go back. The alert is over when nothing is added.
    ("sys/devices/system/edac/mc/mc0/ce_count", "40\n", "40\n"),
];

/// What the phone says about them, about a full disk, and about one that fails.
const STATES: [Case; 6] = [
    Case {
        trouble: "too hot",
        cause: "*file*: an SSD has 83 °C",
        line: "🟠 odin: nvme0 at 83 °C, close to its limit. Check fans and dust",
    },
    Case {
        trouble: "bad memory or cable",
        cause: "*file*: a network link gets slower",
        line: "🟠 odin: eno1 runs at 100 instead of 1000 Mbit/s. Replace the cable",
    },
    Case {
        trouble: "memory low",
        cause: "*file*: little memory is available",
        line: "🟠 odin: only 2% of memory left, the kernel kills programs next. Run top -o %MEM",
    },
    Case {
        trouble: "bad memory or cable",
        cause: "*file*: ECC corrects errors",
        line: "memory errors corrected within a day, a module starts to fail. Reseat it",
    },
    Case {
        trouble: "system disk full",
        cause: "fills an ext4 file system",
        line: "🔴 odin: the system disk is 96 % full, only 0.0 GiB left. Delete files before programs fail",
    },
    Case {
        trouble: "disk failing",
        cause: "*page* of smartctl_exporter: the self-assessment fails",
        line: "🟠 odin: disk sda reports that it is failing. Check its backup, then replace it",
    },
];

/// Only a shutdown ends this one, and that proves no repair.
const WRONG_DATA: Case = Case {
    trouble: "bad memory or cable",
    cause: "*file*: ECC cannot correct an error",
    line: "🔴 odin: memory returned wrong data, files may get damaged. Shut down and replace the module",
};

/// What happens all at once.
const EVENTS: [Case; 2] = [
    Case {
        trouble: "out of memory",
        cause: "*file*: the kernel kills programs",
        line: "🟠 odin: out of memory, the kernel killed 2 programs. Run journalctl -k -g 'killed process'",
    },
    Case {
        trouble: "reboot loop",
        cause: "*file*: the boot time changes three times",
        line: "🟠 odin: rebooted 3 times within an hour. Check its power supply and its disk",
    },
];

#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn each_trouble_of_a_host_is_one_line_on_the_phone() -> Result<()> {
    let server = Server::start()?;
    let world = World::behind(&[(server.port, "odin".to_owned())], Pace::InOrder)?;
    // The rules know the former speed of a link only after one evaluation.
    let speed = "last_over_time(gjallarhorn:term:link_speeds[1h])";
    until("a healthy host", DEFAULT_TIMEOUT, || {
        world.prometheus.value(speed).ok()?
    })?;

    FILES
        .iter()
        .try_for_each(|(file, _, trouble)| server.set(file, trouble))?;
    let disk = (
        "smartctl_exporter.prom",
        r#"smartctl_device_smart_status{device="sda"}"#,
    );
    server.report(disk.0, disk.1, " 1", " 0")?;
    on_disk(
        &server.exporter,
        &server.folder,
        "fallocate --length 48M \"$1/root/log\"",
    )?;
    wait_until_firing(&world.discord, &STATES)?;
    FILES
        .iter()
        .try_for_each(|(file, well, _)| server.set(file, well))?;
    server.report(disk.0, disk.1, " 0", " 1")?;
    on_disk(&server.exporter, &server.folder, "rm \"$1/root/log\"")?;
    wait_until_resolved(&world.discord, &STATES)?;

    server.set("proc/vmstat", "oom_kill 2\n")?;
    for uptime in [300, 200, 100] {
        let booted = unix_now() - uptime;
        server.set("proc/stat", &format!("btime {booted}\n"))?;
        let query = format!("node_boot_time_seconds == {booted}");
        until("a scrape after the reboot", DEFAULT_TIMEOUT, || {
            world.prometheus.value(&query).ok()?
        })?;
    }
    check_rings(&world.discord, &[STATES.as_slice(), &EVENTS].concat())?;

    server.set("sys/devices/system/edac/mc/mc0/ue_count", "1\n")?;
    wait_until_firing(&world.discord, &[WRONG_DATA])
}

/// Starts a Prometheus in `folder` that has the rules about itself, with a short wait.
fn start_prometheus(script: &str, folder: &TempDir) -> Result<(Running, u16)> {
    let path = |name: &str| -> PathBuf { folder.path().join(name) };
    fs::create_dir(path("data"))?;
    let rules = fs::read_to_string(checkout().join("rules/essential/prometheus.yaml"))?;
    let rules = gjallarhorn_rig::chain::without_intervals(&rules);
    fs::write(path("rules.yaml"), rules.replace("for: 300s", "for: 5s"))?;
    let config = "global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [rules.yaml]
scrape_configs: [{job_name: itself, static_configs: [{targets: ['127.0.0.1:PORT']}]}]";
    fs::write(path("prometheus.yml"), config)?;
    start(script, folder, "/-/ready")
}

fn fires(alerts: &str) -> bool {
    alerts.contains("PrometheusNotStoring") && alerts.contains("firing")
}

/// It drops what it scrapes, so its own metrics cannot tell that its disk is full.
#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn a_prometheus_without_disk_space_says_that_no_alert_can_fire() -> Result<()> {
    let folder = temporary()?;
    let (prometheus, port) = start_prometheus(PROMETHEUS, &folder)?;
    let alerts = || {
        Some(
            http::get(&format!("http://127.0.0.1:{port}/api/v1/alerts"))
                .ok()?
                .text(),
        )
    };
    let up = format!("http://127.0.0.1:{port}/api/v1/query?query=up");
    let is_stored = || http::get(&up).is_ok_and(|reply| reply.text().contains("itself"));
    until("samples and no alert", DEFAULT_TIMEOUT, || {
        alerts().filter(|text| is_stored() && !fires(text))
    })?;

    on_disk(
        &prometheus,
        &folder,
        "cat /dev/zero >\"$1/data/full\" || true",
    )?;
    let alert = until("the alert", DEFAULT_TIMEOUT, || {
        alerts().filter(|text| fires(text))
    })?;
    ensure!(
        alert.contains("its disk is full") && !alert.contains("clock"),
        "{alert}"
    );
    on_disk(&prometheus, &folder, "rm \"$1/data/full\"")?;
    until("its end", DEFAULT_TIMEOUT, || {
        alerts().filter(|text| !fires(text))
    })?;
    Ok(())
}

/// Prometheus drops samples that are older than its data. The label gives this fault a wait of its
/// own, which ends when the clock is set.
#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn a_prometheus_whose_clock_is_behind_its_data_names_the_clock() -> Result<()> {
    const YEAR: u64 = 365 * 86_400;
    // The clock of a host without a battery is minutes behind, or in 1970.
    for behind in [1200, 57 * YEAR] {
        let folder = temporary()?;
        fs::write(
            folder.path().join("samples"),
            format!("up{{job=\"node\"}} 1 {}\n# EOF\n", unix_now() + behind),
        )?;
        let (_prometheus, port) = start_prometheus(PROMETHEUS_WITH_DATA, &folder)?;
        let alerts = || {
            Some(
                http::get(&format!("http://127.0.0.1:{port}/api/v1/alerts"))
                    .ok()?
                    .text(),
            )
        };
        let alert = until("the alert", DEFAULT_TIMEOUT, || {
            alerts().filter(|text| fires(text))
        })?;
        ensure!(
            alert.contains(r#""cause":"clock""#) && alert.contains("Its clock is behind"),
            "{alert}"
        );
        ensure!(!alert.contains("disk"), "{alert}");
    }
    Ok(())
}

//! Sends every query of every dashboard to a real Prometheus. It scrapes the real exporter on
//! recorded machines and on a real cluster, the real router, and a real node_exporter with the
//! pages of exporters that do not run here.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Exporter, Machine, Pace, World};
use gjallarhorn_rig::dqlite::{Cluster, HostExporter};
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};
use gjallarhorn_suite::dashboards::queries;
use gjallarhorn_suite::dashboards::reading::Moment;
use tempfile::TempDir;

use super::wall::Wall;
use crate::backup::Photos;
use crate::troubles::hosts::Server;

/// A rate needs two scrapes, an alert the time of its `for`, and the machine may be busy.
const TIMEOUT: Duration = Duration::from_secs(240);

/// Pools: resilvering to a spare, without a disk, with a running scrub, with a finished scrub,
/// full, and with counters of the ARC.
const POOLS: &[&str] = &[
    "spare-resilvering",
    "disk-gone",
    "scrub-running",
    "scrub-finished",
    "full",
    "io",
];
/// The index of the pool without a disk.
const DEGRADED: usize = 1;
/// Boards: a Raspberry Pi 5 with under-voltage, a hot one, and one without a detector.
const BOARDS: &[&str] = &["pi5-undervolt", "pi4-hot", "zero2w"];
/// The index of the hot board.
const HOT: usize = 1;
/// Hosts: one with swap that returns at boot, and one with different names.
const HOSTS: &[&str] = &["pios-trixie", "names-disagree"];

/// Queries that have no result here: the dashboard, a part of the query, and the reason.
const EXCUSED: &[(&str, &str, &str)] = &[
    (
        "gjallarhorn-backup",
        "by (instance, target, item, part, state)",
        "no part is missing; in `shown` one is",
    ),
    (
        "gjallarhorn-backup",
        "count(backup_data_state",
        "its host has no claims or datasets; in `shown` it has",
    ),
    ("gjallarhorn-backup", "backup_data_read_back", "the same"),
    (
        "gjallarhorn-backup",
        "by (instance, type, data, reason)",
        "the same",
    ),
    (
        "gjallarhorn-backup",
        "backup_data_copy_timestamp_seconds",
        "the same",
    ),
    (
        "gjallarhorn-house",
        "group by (target) (house_website_login_only)",
        "no website of this house has a login",
    ),
    (
        "gjallarhorn-hosts",
        " offset ",
        "the growth needs a day of data; `trend` has eight",
    ),
    (
        "gjallarhorn-quorum",
        "quorum_raft_snapshot_timestamp_seconds",
        "dqlite writes its first snapshot after 512 entries, about three minutes after the test",
    ),
    (
        "gjallarhorn-quorum",
        "quorum_store_db_bytes",
        "it is read from that snapshot",
    ),
    (
        "gjallarhorn-quorum",
        "quorum_ha_reason",
        "the cluster is healthy; `shown` has one that is not",
    ),
    (
        "gjallarhorn-quorum",
        "quorum_kubernetes_info",
        "this cluster has no API server; `shown` has one that is down",
    ),
    (
        "gjallarhorn-watching",
        "min_over_time(gjallarhorn_source_up",
        "no source fails; `shown` has some that do",
    ),
    (
        "gjallarhorn-zfs",
        "zfs_dataset_own_bytes",
        "these recordings have no datasets; `shown` has some",
    ),
    (
        "gjallarhorn-zfs",
        "zfs_dataset_used_by_snapshots_bytes",
        "the same",
    ),
    (
        "gjallarhorn-zfs",
        "zfs_dataset_quota_used_ratio",
        "the same",
    ),
    (
        "gjallarhorn-zfs",
        "smart_disk_temperature_celsius",
        "no recording has SMART; in `named` disks have",
    ),
    ("gjallarhorn-zfs", "|uncorrectable|media", "the same"),
    ("gjallarhorn-zfs", "smart_disk_wear_ratio", "the same"),
    ("gjallarhorn-zfs", "smart_disk_power_on_seconds", "the same"),
    (
        "gjallarhorn-zfs",
        "offset 4d",
        "the forecast needs four days of data",
    ),
];

/// The control group of the service that runs dqlite, and the content of its files.
const GROUP: &str = "sys/fs/cgroup/system.slice/snap.microk8s.daemon-k8s-dqlite.service";
const COUNTS: &[(&str, &str)] = &[
    (
        "cpu.stat",
        "usage_usec 917000000\nuser_usec 700000000\nsystem_usec 217000000\n",
    ),
    ("memory.current", "151719936\n"),
    ("cpu.pressure", WAITED),
    ("memory.pressure", WAITED),
    ("io.pressure", WAITED),
];
const WAITED: &str = "some avg10=0.00 avg60=0.00 avg300=0.00 total=48213\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=48213\n";

/// What the role host reads, apart from its mounts.
const PLAIN_HOST: &[(&str, &str)] = &[
    ("proc/loadavg", "0.10 1.50 0.30 1/200 4000\n"),
    ("proc/uptime", "350.25 1200.00\n"),
    ("proc/sys/kernel/hostname", "plain\n"),
    ("proc/meminfo", "MemTotal: 64 kB\nMemAvailable: 32 kB\n"),
    ("proc/stat", "cpu  100 0 100 800 0 0 0 0 0 0\n"),
    ("sys/devices/system/cpu/online", "0-3\n"),
    ("sys/block/sda/device", ""),
    ("sys/block/sda/stat", "9 1 4 7 9 1 6 7 0 2500 14\n"),
    ("sys/class/hwmon/hwmon0/name", "k10temp\n"),
    ("sys/class/hwmon/hwmon0/temp1_input", "41000\n"),
    ("sys/class/net/eth0/statistics/rx_bytes", "7\n"),
    ("sys/class/net/eth0/statistics/tx_bytes", "9\n"),
];

/// A Prometheus with everything that it scrapes. Everything ends when this is dropped.
struct Scraped {
    machines: Vec<(Machine, Exporter)>,
    _trees: Vec<(TempDir, Exporter)>,
    _plain: (TempDir, Exporter),
    _members: Vec<HostExporter>,
    _backups: (Photos, Exporter),
    _server: Server,
    _cluster: Cluster,
    world: World,
}

impl Scraped {
    fn start() -> Result<Self> {
        let machines = POOLS
            .iter()
            .map(|pool| recorded_pool(pool))
            .collect::<Result<Vec<_>>>()?;
        let boards = BOARDS.iter().map(|board| recorded_board(board));
        let hosts = HOSTS.iter().map(|host| recorded_host(host));
        let trees = boards.chain(hosts).collect::<Result<Vec<_>>>()?;
        let cluster = Cluster::start(3)?;
        cluster
            .nodes()
            .iter()
            .try_for_each(|node| write_control_group(node.root()))?;
        let members = HostExporter::all(&cluster)?;
        let names = POOLS
            .iter()
            .chain(BOARDS)
            .chain(HOSTS)
            .map(|name| (*name).to_owned());
        let ports = machines
            .iter()
            .map(|one| one.1.port)
            .chain(trees.iter().map(|one| one.1.port));
        let cluster_targets = members
            .iter()
            .map(|member| (member.port(), member.host().to_owned()));
        let photos = Photos::new()?;
        // The second backup is compared with the first.
        (0..2).try_for_each(|_| photos.backup())?;
        let backups = photos.exporter()?;
        let server = Server::start()?;
        let plain = plain_host()?;
        let others = [
            (plain.1.port, "plain".to_owned()),
            (backups.port, "nas".to_owned()),
            (server.port, "server".to_owned()),
        ];
        let targets = ports.zip(names).chain(cluster_targets).chain(others);
        let world = World::behind(&targets.collect::<Vec<_>>(), Pace::Shipped)?;
        restart_throttling(&trees[HOT])?;
        use_cpu(&world, &plain.0)?;
        Ok(Self {
            machines,
            _trees: trees,
            _plain: plain,
            _members: members,
            _backups: (photos, backups),
            _server: server,
            _cluster: cluster,
            world,
        })
    }

    fn now(&self) -> Moment {
        Moment {
            port: self.world.prometheus.port,
            time: unix_now(),
        }
    }

    /// Waits until a dashboard has a line that starts with each of `wanted`.
    fn wait_until_shown(&self, uid: &str, wanted: &[&str]) -> Result<()> {
        let dashboard = super::generated()?
            .into_iter()
            .find(|one| one["uid"] == uid)
            .context("find the dashboard")?;
        let mut shown = Vec::new();
        let seen = until(&format!("{wanted:?} on {uid}"), DEFAULT_TIMEOUT, || {
            shown = self.now().read(&dashboard).ok()?;
            wanted
                .iter()
                .all(|start| shown.iter().any(|line| line.starts_with(start)))
                .then_some(())
        });
        seen.with_context(|| shown.join("\n"))
    }

    /// The real exporters have sources that their machines lack, and those are no gaps. One
    /// exporter that stops is, and the rules remember its alert.
    fn check_gaps(&mut self) -> Result<()> {
        for name in ["zfs", "pi", "node", "quorum", "backup", "hosts"] {
            self.wait_until_shown(
                &format!("gjallarhorn-{name}"),
                &["Exporters: fresh data <green> | all hosts"],
            )?;
        }
        self.wait_until_shown("gjallarhorn-zfs", &["Problems: Damaged files 0 <green>"])?;
        self.wait_until_shown(
            "gjallarhorn-house",
            &["Alerts: warning <orange> | ZfsPoolDegraded | disk-gone tank"],
        )?;
        self.machines[DEGRADED].1.terminate(DEFAULT_TIMEOUT)?;
        let alert = "Alerts: no data <grey> | ZfsPoolDegraded | disk-gone tank";
        self.wait_until_shown("gjallarhorn-house", &[alert])?;
        let grey = [
            "Exporters: exporter down <red> | disk-gone",
            "Problems: Damaged files no data <grey>",
            "Pools: no data <grey> | disk-gone | tank",
        ];
        self.wait_until_shown("gjallarhorn-zfs", &grey)
    }

    /// The questions that have no answer after the timeout, or when only expected ones are left.
    fn unanswered(&self, questions: &[Question]) -> Vec<Question> {
        let mut open: Vec<Question> = questions.to_vec();
        let _ = until("answers to all questions", TIMEOUT, || {
            open.retain(|question| !matches!(self.now().has_number(&question.expr), Ok(true)));
            open.iter().all(excused).then_some(())
        });
        open
    }
}

#[derive(Clone)]
struct Question {
    uid: String,
    place: String,
    expr: String,
}

fn excused(question: &Question) -> bool {
    EXCUSED
        .iter()
        .any(|(uid, part, _)| question.uid == *uid && question.expr.contains(part))
}

/// An exporter on a machine with a recorded pool.
fn recorded_pool(pool: &str) -> Result<(Machine, Exporter)> {
    let machine = Machine::new(&format!("2.3.9/{pool}"))?;
    let exporter = Exporter::start(&machine.root())?;
    Ok((machine, exporter))
}

/// An exporter on a recorded board.
fn recorded_board(board: &str) -> Result<(TempDir, Exporter)> {
    let folder = temporary()?;
    let text = checkout()
        .join("exporters/pi/fixtures")
        .join(format!("{board}.tree"));
    let script = checkout().join("benches/lib/tree.py");
    let root = folder.path().join("machine");
    Program::new("tree.py", "python3")
        .arg(script)
        .arg(text)
        .arg(&root)
        .run(TIMEOUT)?;
    let exporter = Exporter::start(&root)?;
    Ok((folder, exporter))
}

/// Ends and restarts throttling, because a condition that is active from the start is no event.
fn restart_throttling((folder, exporter): &(TempDir, Exporter)) -> Result<()> {
    let answer = folder.path().join("machine/dev/vcio/get_throttled");
    for (bits, seen) in [("0x0", 0.0), ("0x20002", 1.0)] {
        std::fs::write(&answer, format!("throttled={bits}\n"))?;
        let capped = ["condition=\"frequency_capped\""];
        let page = || exporter.page().ok()?.value("rpi_throttle_active", &capped);
        until("the firmware's new answer", TIMEOUT, || {
            page().filter(|value| *value == seen)
        })?;
    }
    Ok(())
}

/// An exporter on a recorded host.
fn recorded_host(host: &str) -> Result<(TempDir, Exporter)> {
    let folder = temporary()?;
    let exporter = Exporter::start(&checkout().join("exporters/node/fixtures").join(host))?;
    Ok((folder, exporter))
}

/// An exporter on a host whose root is the file system of the temporary folder.
fn plain_host() -> Result<(TempDir, Exporter)> {
    let folder = temporary()?;
    let device = Program::new("stat", "stat").args(["--printf=%Hd:%Ld"]);
    let device = device.arg(folder.path()).run(TIMEOUT)?;
    let mounts = format!("1 0 {device} / / rw - ext4 /dev/sda1 rw\n");
    for (file, content) in [PLAIN_HOST, &[("proc/1/mountinfo", &mounts)]].concat() {
        let path = folder.path().join(file);
        std::fs::create_dir_all(path.parent().context("a file has a folder")?)?;
        std::fs::write(path, content)?;
    }
    let exporter = Exporter::start(folder.path())?;
    Ok((folder, exporter))
}

/// Lets time pass on the CPUs of that host, after Prometheus has their first counts.
fn use_cpu(world: &World, folder: &TempDir) -> Result<()> {
    until("the first counts of the CPUs", TIMEOUT, || {
        world.prometheus.value("sum(host_cpu_seconds_total)").ok()?
    })?;
    let later = "cpu  200 0 200 1600 0 0 0 0 0 0\n";
    Ok(std::fs::write(folder.path().join("proc/stat"), later)?)
}

fn questions() -> Result<Vec<Question>> {
    let mut questions = Vec::new();
    for dashboard in super::generated()? {
        let uid = dashboard["uid"]
            .as_str()
            .context("a dashboard has a uid")?
            .to_owned();
        let asked = queries::panels(&dashboard)
            .into_iter()
            .chain(queries::variables(&dashboard));
        questions.extend(asked.map(|asked| Question {
            uid: uid.clone(),
            place: asked.place,
            expr: asked.expr,
        }));
    }
    Ok(questions)
}

#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn every_query_has_a_result() -> Result<()> {
    let questions = questions()?;
    assert!(
        questions.len() > 120,
        "only {} questions were found",
        questions.len()
    );
    let mut scraped = Scraped::start()?;
    let unanswered = scraped.unanswered(&questions);
    let faults = unanswered.iter().filter(|question| !excused(question));
    let faults: Vec<String> = faults
        .map(|one| format!("{}: {}: {}", one.uid, one.place, one.expr))
        .collect();
    assert_eq!(faults, [""; 0]);
    for (uid, part, _) in EXCUSED {
        assert!(
            questions
                .iter()
                .any(|one| one.uid == *uid && one.expr.contains(part)),
            "no query has {part}"
        );
    }
    assert_eq!(
        scraped
            .world
            .prometheus
            .value("zfs_pool_state{state=\"onlin\"}")?,
        None,
        "an unknown value has a result"
    );
    scraped.check_gaps()?;
    let wall = Wall::start(&scraped.world.prometheus)?;
    wall.wait_for_numbers(true)?;
    drop(scraped);
    wall.wait_for_numbers(false)?;
    println!(
        "{} of {} questions answered, {} excused",
        questions.len() - unanswered.len(),
        questions.len(),
        questions
            .iter()
            .filter(|question| excused(question))
            .count()
    );
    Ok(())
}

/// Writes the files of the control group, which a host of the test cluster does not have.
fn write_control_group(root: &Path) -> Result<()> {
    let group = root.join(GROUP);
    std::fs::create_dir_all(&group)?;
    std::fs::write(
        group.with_file_name("cgroup.controllers"),
        "cpu io memory pids\n",
    )?;
    COUNTS
        .iter()
        .try_for_each(|(file, content)| std::fs::write(group.join(file), content))?;
    Ok(())
}

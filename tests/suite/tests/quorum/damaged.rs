//! The files of a stopped voter are damaged in several ways. Its exporter says so only where the
//! real dqlite does not start.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::dqlite::{Cluster, HostExporter, Installation};
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{never, until};

const TIMEOUT: Duration = Duration::from_secs(400);
/// Several rounds of the exporter, in which it has read all files.
const SEARCH: Duration = Duration::from_secs(25);
/// The files of the data folder, and `spoil FILE OFFSET`.
const PRELUDE: &str = r"
snapshot=$(ls -t snapshot-*[0-9] | head -1) open=$(ls -v open-* | head -1) closed=$(ls 0*-0* | tail -2 | head -1)
spoil() { printf 'not the right bytes' | dd of=$1 bs=1 seek=$2 conv=notrunc status=none; }
half() { echo $(($(stat -c %s $1) / 2)); }
";
/// Each damage, and whether it keeps dqlite from starting.
const DAMAGES: [(&str, bool); 10] = [
    ("true", false),
    ("spoil $open 100", false),
    ("spoil $snapshot $(half $snapshot)", true),
    ("truncate -s $(half $snapshot) $snapshot", true),
    ("spoil $snapshot 0", true),
    ("spoil $snapshot.meta 40", true),
    ("spoil metadata1 0", true),
    ("spoil $closed $(half $closed)", true),
    ("truncate -s -8 $closed", true),
    // What a full disk leaves.
    ("truncate -s 100 $open", true),
];

#[test]
#[ignore = "needs root and dqlite"]
fn files_are_called_damaged_if_dqlite_refuses_them() -> Result<()> {
    let (mut cluster, copy) = (Cluster::start(3)?, temporary()?);
    let (folder, address) = (cluster.node(3)?.data_folder(), cluster.node(3)?.address());
    let shell = |commands: &str| {
        Program::new("sh", "sh")
            .args(["-ec", commands])
            .arg(copy.path())
            .within(&folder)
            .run(TIMEOUT)
    };
    let mut exporter = HostExporter::start(cluster.node(3)?, Installation::PackageWithNodeRole)?;
    let index =
        |exporter: &HostExporter| exporter.page().ok()?.value("quorum_raft_last_index", &[]);
    // A restart closes a segment. dqlite does without the last closed one, so there must be two.
    until("some entries", TIMEOUT, || {
        index(&exporter).filter(|index| *index > 100.0)
    })?;
    cluster.node(3)?.kill()?;
    cluster.node(3)?.start()?;
    // dqlite takes a snapshot after 1024 entries.
    until("a snapshot", TIMEOUT, || {
        index(&exporter).filter(|index| *index > 1050.0)
    })?;
    cluster.node(3)?.kill()?;
    // The others must not repair it, nor go on without it.
    cluster.stop_writes();
    cluster.isolate(1)?;
    cluster.isolate(2)?;
    shell("cp -a . $0")?;
    let is_up = |exporter: &HostExporter| {
        exporter
            .page()
            .ok()?
            .value("quorum_peer_up", &[&address])
            .filter(|up| *up > 0.0)
    };
    let is_damaged = |exporter: &HostExporter| {
        exporter
            .page()
            .ok()?
            .value("quorum_member_down_cause", &["files_damaged"])
    };
    for (damage, is_fatal) in DAMAGES {
        shell(&format!("rm -f ./*; cp -a $0/. .{PRELUDE}{damage}"))?;
        if is_fatal {
            // As after a boot, the exporter does not see it before it has ended or hangs.
            cluster.node(3)?.start()?;
        }
        exporter.restart(&cluster)?;
        let node = cluster.node(3)?;
        if is_fatal {
            until(damage, 4 * SEARCH, || is_damaged(&exporter))?;
            let (_, text) = exporter.command_to_service(&["explain", "quorum"])?;
            let line = text
                .lines()
                .find(|line| line.contains("the files of pi-3 are damaged ("))
                .context(text.clone())?;
            println!("{damage}\n  {line}\n  {}", node.log().trim());
            if !node.has_died() {
                never("an answer of dqlite", SEARCH, || is_up(&exporter)).context(damage)?;
            }
            if !node.has_died() {
                println!("  dqlite hangs");
                node.kill()?;
            }
        } else {
            never(damage, SEARCH, || is_damaged(&exporter))?;
            node.start()?;
            until("dqlite to answer", 4 * SEARCH, || is_up(&exporter))
                .with_context(|| node.log())?;
            ensure!(!node.has_died(), "{}", node.log());
            node.kill()?;
        }
    }
    Ok(())
}

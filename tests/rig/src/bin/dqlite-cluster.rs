//! Starts a real dqlite cluster for scripts and experiments. It prints one line of JSON (process
//! ids, roots, and the command that asks every node for its status). Then it reads commands from
//! standard input, one per line, and ends with it.
//!
//! `dqlite-cluster SIZE`
//!
//! Commands: `start N`, `stop N`, `kill N`, `freeze N`, `thaw N`, `isolate N`, `heal N`, `fill N`,
//! `empty N`, `rest` (stop the constant writes), `burst` (write 24 MiB), `commits` (whether a row
//! is committed within 15 s), `answers`. The response to each is a line: `done` and the result, or
//! `failed` and the reason.

use std::io::{BufRead, Write};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use gjallarhorn_rig::dqlite::{Cluster, Node};
use serde_json::json;

const COMMIT_TIMEOUT: Duration = Duration::from_secs(15);

fn main() -> Result<()> {
    let size = std::env::args()
        .nth(1)
        .map_or(Ok(3), |size| size.parse())
        .context("read the size")?;
    let mut cluster = Cluster::start(size)?;
    let mut out = std::io::stdout();
    let hosts: Vec<_> = cluster.nodes().iter().map(host).collect();
    writeln!(
        out,
        "{}",
        json!({ "hosts": hosts, "hub": cluster.network_pid(), "question": cluster.status_command() })
    )?;
    for line in std::io::stdin().lock().lines() {
        match run(&mut cluster, &line?) {
            Ok(result) => writeln!(out, "done {result}")?,
            Err(error) => writeln!(out, "failed {error:#}")?,
        }
    }
    Ok(())
}

fn host(node: &Node) -> serde_json::Value {
    json!({
        "name": node.name(), "address": node.address(), "root": node.root(), "namespaces": node.host_pid(),
        "node": node.pid(),
    })
}

fn run(cluster: &mut Cluster, line: &str) -> Result<String> {
    let (command, number) = line.trim().split_once(' ').unwrap_or((line.trim(), "0"));
    let number = number
        .parse()
        .with_context(|| format!("not a number: {number}"))?;
    match command {
        "start" => cluster.node(number)?.start()?,
        "stop" => cluster.node(number)?.stop()?,
        "kill" => cluster.node(number)?.kill()?,
        "freeze" => cluster.node(number)?.freeze()?,
        "thaw" => cluster.node(number)?.thaw()?,
        "isolate" => cluster.isolate(number)?,
        "heal" => cluster.reconnect(number)?,
        "fill" => cluster.node(number)?.fill_disk()?,
        "empty" => cluster.node(number)?.empty_disk()?,
        "burst" => cluster.write_burst()?,
        "rest" => cluster.stop_writes(),
        "commits" => return Ok(cluster.commits(COMMIT_TIMEOUT)?.to_string()),
        "answers" => return Ok(format!("{:?}", cluster.answers()?)),
        _ => bail!("unknown command: {command}"),
    }
    Ok(String::new())
}

//! Memory, load and uptime, from `/proc`.

use gjallarhorn_host::root::{Root, absent_is};
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::{Failure, FailureKind};

use super::families::{CPUS, LOAD, MEMORY_SIZE, MEMORY_USABLE, NAME, OOM_KILLS, UPTIME};
use super::{SERIES_LIMIT, parse};

const LIMIT_BYTES: usize = 64 << 10;

/// Sizes are in bytes, and the uptime is in seconds.
pub(super) struct Kernel {
    name: String,
    uptime: f64,
    pub(super) load: f64,
    pub(super) cpus: Option<u64>,
    pub(super) memory: u64,
    pub(super) usable: u64,
    oom_kills: Option<u64>,
}

pub(super) fn load(root: &Root) -> Result<f64, Failure> {
    parsed(root, "proc/loadavg", |text| parse::decimal(text, 1))
}

pub(super) fn read(root: &Root) -> Result<Kernel, Failure> {
    let load = load(root)?;
    let (memory, available) = parsed(root, "proc/meminfo", parse::memory)?;
    let cache = absent_is(
        0,
        parsed(root, "proc/spl/kstat/zfs/arcstats", parse::spare_arc),
    )?;
    Ok(Kernel {
        name: root
            .text("proc/sys/kernel/hostname", LIMIT_BYTES)?
            .trim()
            .to_owned(),
        uptime: parsed(root, "proc/uptime", |text| parse::decimal(text, 0))?,
        load,
        cpus: parsed(root, "sys/devices/system/cpu/online", parse::cpus).ok(),
        memory,
        // A container of Proxmox sees its own memory and the ARC of its host.
        usable: available.saturating_add(cache).min(memory),
        oom_kills: parsed(root, "proc/vmstat", |text| {
            parse::field(text, "oom_kill", 1)
        })
        .ok(),
    })
}

fn parsed<T>(root: &Root, path: &str, parse: fn(&str) -> Option<T>) -> Result<T, Failure> {
    parse(&root.text(path, LIMIT_BYTES)?)
        .ok_or_else(|| Failure::new(FailureKind::Malformed, "read", format!("/{path}")))
}

impl Kernel {
    pub(super) fn samples(&self) -> Snapshot {
        let mut samples = Snapshot::builder(SERIES_LIMIT);
        samples.push(&NAME, [&self.name], true);
        samples.push(&UPTIME, [], self.uptime);
        samples.push(&MEMORY_SIZE, [], self.memory);
        samples.push(&MEMORY_USABLE, [], self.usable);
        samples.push_some(&OOM_KILLS, [], self.oom_kills);
        samples.push(&LOAD, [], self.load);
        samples.push_some(&CPUS, [], self.cpus);
        samples.finish()
    }
}

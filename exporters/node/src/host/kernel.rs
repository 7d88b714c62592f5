//! Memory, load, the time of the CPUs and uptime, from `/proc`.

use std::time::Duration;

use gjallarhorn_host::root::{Root, absent_is};
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::Failure;

use super::families::{
    CPU_TIME, CPUS, LOAD, MEMORY_SIZE, MEMORY_USABLE, MODES, NAME, OOM_KILLS, UPTIME,
};
use super::{LIMIT_BYTES, SERIES_LIMIT, parse, parsed};

/// Sizes are in bytes, and the uptime is in seconds.
pub(super) struct Kernel {
    name: String,
    uptime: f64,
    pub(super) load: f64,
    pub(super) cpus: Option<u64>,
    pub(super) memory: u64,
    pub(super) usable: u64,
    oom_kills: Option<u64>,
    pub(super) cpu_ticks: Option<[u64; 5]>,
}

pub(super) fn load(root: &Root) -> Result<f64, Failure> {
    parsed(root, "proc/loadavg", |text| parse::decimal(text, 1))
}

/// `earlier` has the ticks of the last reading.
pub(super) fn read(root: &Root, earlier: Option<[u64; 5]>) -> Result<Kernel, Failure> {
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
        cpu_ticks: parsed(root, "proc/stat", parse::cpu_ticks)
            .ok()
            .map(|ticks| never_less(ticks, earlier.unwrap_or_default())),
    })
}

/// The kernel may lower `idle` and `iowait` a little, which Prometheus would take for a restart.
fn never_less(ticks: [u64; 5], earlier: [u64; 5]) -> [u64; 5] {
    std::array::from_fn(|mode| ticks[mode].max(earlier[mode]))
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
        for (mode, ticks) in MODES.into_iter().zip(self.cpu_ticks.into_iter().flatten()) {
            let time = Duration::from_millis(ticks.saturating_mul(10));
            samples.push(&CPU_TIME, [mode], time.as_secs_f64());
        }
        samples.finish()
    }
}

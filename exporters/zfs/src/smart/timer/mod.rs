//! One run of the timer: finds the disks, runs smartctl for those that are awake, and writes the
//! file. Needs the rights of root.

mod ask;
mod devices;
mod merge;
mod missed;
mod smartctl;
mod volumes;

use std::fs::{self, File, TryLockError};
use std::io;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;
use std::thread;

use gjallarhorn_host::root::Root;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::whole_file::{self, Access};
use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use super::config::Config;
use super::parse::{self, Scan};
pub(super) use super::readings::NO_SMARTCTL;
use super::readings::{self, Disk, FILE, Readings, State, VERSION};
use crate::disks::Bays;
use ask::{Outcome, Run, is_named, is_serial};
use devices::Device;
pub(super) use smartctl::Tools;

/// So many disks are asked at the same time, so that some that hang do not use up the time of the
/// run.
const AT_ONCE: usize = 16;
/// The most disks.
const DISKS_LIMIT: usize = 128;
/// A disk that is gone is remembered for so many seconds, unless so many others went after it.
const MEMORY: u64 = 90 * 86_400;
const GONE_LIMIT: usize = 32;

/// Whether the host below `root` has a disk that smartctl could read. Blocks.
#[must_use]
pub(crate) fn has_disks(root: &Path) -> bool {
    let root = Root::new(root);
    let blocks = root.list("sys/class/block").unwrap_or_default();
    blocks
        .iter()
        .any(|name| name.starts_with("sd") || name.starts_with("nvme"))
}

/// Whether the host below `root` has the timer's unit, and it is enabled. Blocks.
#[must_use]
pub fn is_enabled(root: &Path) -> bool {
    // The link stays after `apt remove`, and leads nowhere then.
    root.join("etc/systemd/system/timers.target.wants/gjallarhorn-smart.timer")
        .exists()
}

/// Reads the disks of the host below `root` and writes the file. Returns a line about it. Blocks.
///
/// # Errors
/// The file cannot be read or written. What is wrong with smartctl or a disk is no error here: the
/// exporter reports it, and a failed unit would be a second alert.
pub fn run(config: &Config, bays: &Bays, root: &Path) -> Result<String, Failure> {
    run_with(
        config,
        bays,
        root,
        &smartctl::Installed,
        Timestamp::now().unix.as_secs(),
    )
}

pub(super) fn run_with(
    config: &Config,
    bays: &Bays,
    root: &Path,
    tools: &dyn Tools,
    now: u64,
) -> Result<String, Failure> {
    let path = root.join(FILE);
    let Some(_turn) = take_turn(&path).map_err(|error| Failure::io("lock", &path, error))? else {
        return Ok("Another run is reading the disks".to_owned());
    };

    let root = Root::new(root);
    let mut earlier = earlier(&root, &path)?;
    let mut readings = Readings {
        version: VERSION,
        written: now,
        boot: readings::boot(&root),
        ..Readings::default()
    };
    let scan = scan(tools);
    // A host without smartctl has no fault, unless it had disks that were watched.
    let has_smartctl = !scan.as_ref().is_err_and(|error| error == NO_SMARTCTL);
    let scan = if has_smartctl || earlier.iter().any(Disk::is_watched) {
        scan
    } else {
        Ok(Scan::default())
    };
    let read = scan.and_then(|scan| {
        read_all(
            &Run {
                config,
                root: &root,
                tools,
                scan,
                has_smartctl,
                now,
            },
            bays,
            &mut earlier,
            &mut readings,
        )
    });
    readings.error = read.err();

    // A run that has failed does not know which disks are gone.
    if readings.error.is_none() {
        earlier.retain(|disk| now.abs_diff(disk.last_seen) < MEMORY);
        earlier.truncate(GONE_LIMIT);
    }
    readings.gone = earlier;
    store(&path, &readings).map_err(|error| Failure::io("write", &path, error))?;
    Ok(match readings.error {
        Some(error) => format!("No disk was read: {error}"),
        None if !has_smartctl => format!("No disk was read: {NO_SMARTCTL}"),
        None => summary(&readings.disks),
    })
}

/// Keeps other runs from the file until the result is dropped. `None` if one is at work.
fn take_turn(path: &Path) -> io::Result<Option<Turn>> {
    fs::create_dir_all(path.parent().unwrap_or(path))?;
    // Whoever may open it could stop all readings.
    let file = File::options()
        .append(true)
        .create(true)
        .mode(0o600)
        .open(path.with_extension("lock"))?;
    match file.try_lock() {
        Ok(()) => Ok(Some(Turn(file))),
        Err(TryLockError::WouldBlock) => Ok(None),
        Err(TryLockError::Error(error)) => Err(error),
    }
}

/// Holds the lock of a run.
struct Turn(File);

impl Drop for Turn {
    fn drop(&mut self) {
        // Closing is not enough while another thread's child has a copy of the file.
        let _ = self.0.unlock();
    }
}

/// The disks of the earlier runs, the newest first. A file that is not valid is kept under another
/// name.
fn earlier(root: &Root, path: &Path) -> Result<Vec<Disk>, Failure> {
    match Readings::load(root) {
        Ok(readings) => Ok([readings.disks, readings.gone].concat()),
        Err(failure) if failure.is_absent() => Ok(Vec::new()),
        Err(failure)
            if [FailureKind::Malformed, FailureKind::Oversized].contains(&failure.kind) =>
        {
            tracing::error!(
                error = chain(&failure),
                "starting without the earlier readings"
            );
            let renamed = fs::rename(path, path.with_extension("json.unreadable"));
            renamed
                .map(|()| Vec::new())
                .map_err(|error| Failure::io("set aside", path, error))
        }
        Err(failure) => Err(failure),
    }
}

fn scan(tools: &dyn Tools) -> Result<Scan, String> {
    let output = tools.smartctl(&["--json=c", "--scan"])?;
    parse::scan(&output)
        .map_err(|unread| format!("the scan for disks needs smartmontools 7.0 or newer: {unread}"))
}

/// Leaves in `earlier` the disks that are gone.
fn read_all(
    run: &Run<'_>,
    bays: &Bays,
    earlier: &mut Vec<Disk>,
    readings: &mut Readings,
) -> Result<(), String> {
    let devices = devices::all(
        run.root,
        &run.scan,
        readings.boot.as_deref().unwrap_or_default(),
    );
    devices::renumber(earlier, &devices);
    let known = |device: &Device| earlier.iter().find(|disk| disk.key == device.key);
    let is_ignored = |device: &Device, disk| {
        run.config
            .ignore
            .iter()
            .any(|key| is_named(key, device, disk))
    };
    let watched: Vec<&Device> = devices
        .iter()
        .filter(|device| !is_ignored(device, known(device)))
        .collect();
    if watched.len() > DISKS_LIMIT {
        return Err(format!(
            "there are {} disks, and the limit is {DISKS_LIMIT}; list some under `ignore`",
            watched.len()
        ));
    }
    let mut disks = Vec::new();
    for some in watched.chunks(AT_ONCE) {
        let outcomes: Vec<Outcome> = thread::scope(|scope| {
            let threads: Vec<_> = some
                .iter()
                .map(|device| scope.spawn(|| run.ask(device, known(device))))
                .collect();
            let lost = |_| Outcome::Left(State::Failed, "its thread has ended".to_owned());
            threads
                .into_iter()
                .map(|thread| thread.join().unwrap_or_else(lost))
                .collect()
        });
        disks.extend(
            some.iter()
                .zip(outcomes)
                .map(|(device, outcome)| (*device, merge::disk(run, device, outcome, earlier))),
        );
    }
    let is_used = |key: &&_| {
        devices
            .iter()
            .any(|device| is_named(key, device, known(device)))
            || disks
                .iter()
                .any(|(device, disk)| is_named(key, device, Some(disk)))
            || earlier.iter().any(|disk| is_serial(key, disk))
    };
    readings.unused_keys = run
        .config
        .keys()
        .filter(|key| !is_used(key))
        .map(|key| key.0.clone())
        .collect();
    readings.disks = merge::named(disks, &devices, bays);
    earlier.retain(|old| readings.disks.iter().all(|new| new.serial != old.serial));
    missed::update(run, earlier, &mut readings.disks, &devices);
    Ok(())
}

/// Replaces the file in one step. Everybody may read it, as they may read the serial numbers in
/// sysfs.
fn store(path: &Path, readings: &Readings) -> io::Result<()> {
    whole_file::replace(path, serde_json::to_vec(readings)?, Access::Public)
}

/// Such as `Disks: 3 read, 1 asleep`.
fn summary(disks: &[Disk]) -> String {
    let counts = State::ALL.iter().map(|state| {
        (
            disks.iter().filter(|disk| disk.state == *state).count(),
            state.word(),
        )
    });
    let counts: Vec<String> = counts
        .filter(|(count, _)| *count > 0)
        .map(|(count, word)| format!("{count} {word}"))
        .collect();
    format!(
        "Disks: {}",
        gjallarhorn_service::text::listed(counts.iter().map(String::as_str))
    )
}

//! Reads the kernel files about ZFS below a root folder. None of them takes a lock, so they can be
//! read at any time.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use gjallarhorn_service::bounded;
use gjallarhorn_service::clock::Timestamp;
use gjallarhorn_service::failure::{Failure, FailureKind};

use crate::parse::kstat::{self, Malformed, StateWord};
use crate::parse::model::PoolState;

#[cfg(test)]
mod tests;

/// The largest file with one word or number.
const WORD_LIMIT: usize = 4096;
/// The largest `txgs` file: 120 bytes for each transaction group. The history has 100 groups by
/// default and can be configured.
const TXGS_LIMIT: usize = 4 * 1024 * 1024;
/// If a transaction group takes longer to write, the disks may hang.
const MAX_SYNC_TIME: Duration = Duration::from_secs(10);
/// The user namespace of the host: `PROC_USER_INIT_INO` of Linux.
const HOST_USERS: &str = "user:[4026531837]";
/// The largest number of pools.
const POOLS_LIMIT: usize = 1000;

/// A machine or a recording of one.
#[derive(Clone, Debug)]
pub struct Machine {
    root: PathBuf,
    recording: bool,
}

/// The content of the kernel files of one pool.
#[derive(Debug)]
pub struct PoolFiles {
    /// The pool's name.
    pub name: String,
    /// Its state.
    pub state: Result<StateWord, Failure>,
    /// Its guid; `None` for a pool that is not open, and before OpenZFS 2.2.
    pub guid: Option<u64>,
    /// How long the oldest transaction group that is being written has been in its current step;
    /// `None` if that is not recorded.
    pub syncing: Result<Option<Duration>, Failure>,
}

impl Machine {
    /// The machine whose files are below `root`.
    #[must_use]
    pub fn new(root: &Path) -> Machine {
        Machine {
            root: root.to_owned(),
            recording: is_recording(root),
        }
    }

    /// The version of the loaded module, such as `2.3.9-1`.
    ///
    /// # Errors
    /// `absent` if no module is loaded.
    pub fn version(&self) -> Result<String, Failure> {
        read_word(&self.root.join("sys/module/zfs/version"))
    }

    /// The boot id, which changes with every boot; `None` if it cannot be read.
    #[must_use]
    pub fn boot(&self) -> Option<String> {
        let id = read_word(&self.root.join("proc/sys/kernel/random/boot_id"));
        id.ok().filter(|id| !id.is_empty())
    }

    /// The features that the module supports, in their short form.
    ///
    /// # Errors
    /// `absent` if no module is loaded.
    pub fn features(&self) -> Result<Vec<String>, Failure> {
        bounded::list(&self.root.join("sys/module/zfs/features.pool"), POOLS_LIMIT)
    }

    /// The host id that the module uses: its parameter `spl_hostid`, or `/etc/hostid` if that is
    /// not set.
    #[must_use]
    pub fn hostid(&self) -> Option<u64> {
        let set = read_word(&self.root.join("sys/module/spl/parameters/spl_hostid")).ok();
        match set.and_then(|text| text.parse().ok()) {
            Some(0) | None => {
                let bytes = bounded::read(&self.root.join("etc/hostid"), WORD_LIMIT).ok()?;
                bytes
                    .first_chunk()
                    .map(|bytes| u32::from_ne_bytes(*bytes).into())
            }
            set => set,
        }
    }

    /// The names of the pools that the kernel knows. Some may not be completely imported.
    ///
    /// # Errors
    /// `absent` if no module is loaded.
    pub fn pools(&self) -> Result<Vec<String>, Failure> {
        let folder = self.kstats();
        let names = folders(&folder).map_err(|error| Failure::io("list", &folder, error))?;
        if names.len() > POOLS_LIMIT {
            return Err(Failure::at(FailureKind::Oversized, "list", &folder));
        }
        // Only the folders of pools have a file `state`. While the kernel tries an import, it gives
        // the pool a name with `$`.
        Ok(names
            .into_iter()
            .filter(|name| !name.starts_with('$') && folder.join(name).join("state").exists())
            .collect())
    }

    /// The names of the pools; none without the kernel module.
    ///
    /// # Errors
    /// The module is there, and its pools cannot be listed.
    pub fn pools_or_none(&self) -> Result<Vec<String>, Failure> {
        match self.pools() {
            Err(failure) if failure.is_absent() => Ok(Vec::new()),
            listed => listed,
        }
    }

    /// Whether the file system with this `objsetid` is mounted, in any mount namespace. `None` in a
    /// recording, which does not say it.
    #[must_use]
    pub fn is_mounted(&self, pool: &str, objset: u64) -> Option<bool> {
        let exists = self
            .kstats()
            .join(pool)
            .join(format!("objset-{objset:#x}"))
            .exists();
        (exists || !self.recording).then_some(exists)
    }

    /// The folder that the files of the machine are below.
    #[must_use]
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// The current state of one pool.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn state(&self, name: &str) -> Result<StateWord, Failure> {
        read(
            &self.kstats().join(name).join("state"),
            WORD_LIMIT,
            kstat::state,
        )
    }

    /// Reads the files of one pool at `now`.
    #[must_use]
    pub fn pool(&self, name: &str, now: Timestamp) -> PoolFiles {
        let folder = self.kstats().join(name);
        PoolFiles {
            name: name.to_owned(),
            state: self.state(name),
            guid: read_guid(&folder.join("guid")),
            syncing: self.moment(now).and_then(|now| {
                read(&folder.join("txgs"), TXGS_LIMIT, |bytes| {
                    kstat::syncing(bytes, now.monotonic)
                })
            }),
        }
    }

    /// Checks that a call which reads from the disks of a pool would return: the pool is open, and
    /// its disks answer. Otherwise the call could hang, and everybody else who asks the kernel
    /// would wait for it.
    ///
    /// # Errors
    /// `absent`: the pool is not imported. `refused`: it is suspended or not open. `blocked`: its
    /// disks do not answer.
    pub fn check_answers(&self, name: &str, now: Timestamp) -> Result<(), Failure> {
        let failed =
            |kind, why: String| Err(Failure::new(kind, "ask", format!("pool {name}")).because(why));
        let files = self.pool(name, now);
        match files.state {
            Err(failure) if failure.is_absent() => {
                failed(failure.kind, "it is not imported".to_owned())
            }
            Err(failure) => Err(failure),
            Ok(word) if !matches!(word.state, PoolState::Online | PoolState::Degraded) => failed(
                FailureKind::Refused,
                format!("its state is {}", word.state.word()),
            ),
            Ok(_) => match files.syncing? {
                Some(time) if time > MAX_SYNC_TIME => failed(
                    FailureKind::Blocked,
                    format!(
                        "its disks have not finished a write for {} s",
                        time.as_secs()
                    ),
                ),
                _ => Ok(()),
            },
        }
    }

    /// Adds the reason to a `failure` that calls a pool absent, if this process runs in a user
    /// namespace. Since 2.2 OpenZFS hides all pools there (`zfs_secpolicy_read`), although their
    /// kernel files can be read.
    #[must_use]
    pub fn explain_absence(&self, pool: &str, failure: Failure) -> Failure {
        let namespace = fs::read_link(self.root.join("proc/self/ns/user"));
        if !failure.is_absent() || !namespace.is_ok_and(|name| name != Path::new(HOST_USERS)) {
            return failure;
        }
        Failure::new(failure.kind, "ask for", pool).because(
            "ZFS hides pools in a user namespace, such as an unprivileged LXC or a rootless container. Run the exporter on the host",
        )
    }

    /// The time to which the files belong: `now`, or for a recording the time at which it was made.
    ///
    /// # Errors
    /// A recording without `proc/uptime`.
    pub fn moment(&self, now: Timestamp) -> Result<Timestamp, Failure> {
        if !self.recording {
            return Ok(now);
        }
        let uptime = self.seconds("proc/uptime", |text| text.split_whitespace().next())?;
        // If a recording has no time of boot, the current time is used for it.
        let booted = self.seconds("proc/stat", |text| {
            text.lines().find_map(|line| line.strip_prefix("btime "))
        });
        // The timestamps of the kernel use another clock than `proc/uptime`. Shortly after boot
        // they are nearly equal.
        Ok(Timestamp::at(
            booted.map_or(now.unix, |booted| booted + uptime),
            uptime,
        ))
    }

    fn seconds(
        &self,
        file: &str,
        find: impl FnOnce(&str) -> Option<&str>,
    ) -> Result<Duration, Failure> {
        let path = self.root.join(file);
        let text = bounded::read_text(&path, WORD_LIMIT)?;
        let seconds = find(&text).and_then(|word| word.trim().parse::<f64>().ok());
        seconds
            .and_then(|seconds| Duration::try_from_secs_f64(seconds).ok())
            .ok_or_else(|| Failure::malformed(&path))
    }

    fn kstats(&self) -> PathBuf {
        self.root.join("proc/spl/kstat/zfs")
    }
}

/// Reads a guid. The kernel gives 0 for a pool that is not open.
fn read_guid(path: &Path) -> Option<u64> {
    let text = read_word(path).ok()?;
    text.parse().ok().filter(|guid| *guid != 0)
}

/// Reads a file with a single value, without the white space around it.
fn read_word(path: &Path) -> Result<String, Failure> {
    Ok(bounded::read_text(path, WORD_LIMIT)?.trim().to_owned())
}

fn read<T>(
    path: &Path,
    limit: usize,
    parse: impl FnOnce(&[u8]) -> Result<T, Malformed>,
) -> Result<T, Failure> {
    let bytes = bounded::read(path, limit)?;
    parse(&bytes).map_err(|error| Failure::malformed(path).because(error))
}

/// Whether `root` is a recording: `dev/zfs` is a folder, or, if the device did not answer, it is
/// missing and there is a file `SOURCE`.
fn is_recording(root: &Path) -> bool {
    match fs::metadata(root.join("dev/zfs")) {
        Ok(device) => device.is_dir(),
        Err(_) => root.join("SOURCE").is_file(),
    }
}

/// The names of the folders in a folder, sorted. `bounded::list` would also return the files. Names
/// that are not UTF-8 are skipped, because a pool cannot have them.
fn folders(path: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(path)?.take(POOLS_LIMIT * 2) {
        let entry = entry?;
        if entry.file_type()?.is_dir()
            && let Ok(name) = entry.file_name().into_string()
        {
            names.push(name);
        }
    }
    names.sort_unstable();
    Ok(names)
}

//! Whether the datasets of a pool can be listed, and written to.

use std::time::Duration;

use gjallarhorn_service::bounded;
use gjallarhorn_zfs::parse::model::PoolState;
use gjallarhorn_zfs::source::machine::{Machine, PoolFiles};

/// A pool that has been writing one transaction group for so long is not asked: its disks hang, as
/// ZfsPoolStalled says.
const STALLED: Duration = Duration::from_secs(60);

/// Whether a pool is open and its disks answer. A pool that is only busy is asked too: the wait
/// delays nothing but datasets.
pub(super) fn is_open(files: &PoolFiles) -> bool {
    let is_open = matches!(&files.state, Ok(word) if matches!(word.state, PoolState::Online | PoolState::Degraded));
    is_open && !matches!(files.syncing, Ok(Some(time)) if time > STALLED)
}

/// Whether an open pool was imported read-only; `None` if that is not known.
///
/// The property `readonly` of a pool needs POOL_GET_PROPS, which is never used. But a read-only
/// pool has no thread that writes (`spa_load_impl` in OpenZFS `module/zfs/spa.c`), so its history
/// of transaction groups stays empty, and every other pool has a group from its import on. That
/// tells nothing during the import, or if the history is switched off.
pub(super) fn is_read_only(machine: &Machine, files: &PoolFiles) -> Option<bool> {
    if files.syncing.as_ref().ok()?.is_some() {
        return Some(false);
    }
    let read = |file: &str| bounded::read_text(&machine.root().join(file), 64 * 1024).ok();
    let is_importing = read("proc/spl/kstat/zfs/import_progress")?
        .lines()
        .skip(1)
        .any(|row| row.contains(&files.name));
    let history: u64 = read("sys/module/zfs/parameters/zfs_txg_history")?
        .trim()
        .parse()
        .ok()?;
    (history > 0 && !is_importing).then_some(true)
}

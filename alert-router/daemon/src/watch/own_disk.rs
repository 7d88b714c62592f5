//! Raises the alert about the disk of the journal. Prometheus is often on the same disk, and then
//! no rule can fire.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{Fault, Part};
use gjallarhorn_text::shell::argument;
use nix::sys::statvfs::{FsFlags, statvfs};
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use crate::config::last_good;
use crate::event_loop::EventSender;
use crate::installation::machine;
use crate::journal::JournalError;
use crate::shared::Shared;

/// Between two looks.
const INTERVAL: Duration = Duration::from_secs(10);
/// A journal that fails for another reason must do so at so many looks in a row.
const FAILING_LOOKS: u32 = 4;
/// A disk with less room is full. The journal may still reuse the space that it has.
const LEAST_FREE_BYTES: u128 = 64 * 1024;

/// What the file system says about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// It has no room, or nearly none.
    Full,
    /// It refuses to be written.
    ReadOnly,
}

/// `None` if the file system of a directory can be written, or does not say. Blocks.
pub fn condition(folder: &Path) -> Option<Condition> {
    let system = statvfs(folder).ok()?;
    // After an error, newer versions of ext4 refuse to write without setting the flag.
    if system.flags().contains(FsFlags::ST_RDONLY) || last_good::is_read_only(folder) {
        return Some(Condition::ReadOnly);
    }
    let free = u128::from(system.blocks_available()) * u128::from(system.fragment_size());
    // Some file systems count no blocks, or no inodes.
    let lacks_blocks = system.blocks() > 0 && free < LEAST_FREE_BYTES;
    let lacks_inodes = system.files() > 0 && system.files_available() == 0;
    if lacks_blocks || lacks_inodes {
        return Some(Condition::Full);
    }
    None
}

/// Runs until it is aborted.
pub(crate) async fn watch(folder: PathBuf, shared: Arc<Shared>, events: EventSender) {
    let look = || {
        let folder = folder.clone();
        spawn_blocking(move || condition(&folder))
    };
    let mut looking = look();
    let mut failing_looks = 0;
    let mut was_opened = false;
    loop {
        // A disk that hangs keeps its one thread.
        let answer = timeout(INTERVAL, &mut looking).await.ok();
        let has_answered = answer.is_some();
        let journal = shared.journal();
        was_opened |= journal.failing.is_none() || journal.bytes.is_some();
        failing_looks = match journal.failing {
            Some(_) => failing_looks + 1,
            None => 0,
        };
        let fault = match (answer.and_then(Result::ok).flatten(), &journal.failing) {
            (Some(Condition::ReadOnly), _) => Some(read_only(&folder)),
            (Some(Condition::Full), _) => Some(full(&folder)),
            (None, Some(why)) if *why == JournalError::Full.to_string() => Some(full(&folder)),
            // A journal that was never opened has an alert of its own.
            (None, Some(why)) if failing_looks >= FAILING_LOOKS && was_opened => {
                Some(unwritable(why))
            }
            (None, _) => None,
        };
        let is_healthy = has_answered && journal.failing.is_none();
        if fault.is_some() || is_healthy {
            let event = shared.engine().event_for_fault(Part::Disk, fault);
            if let Some(event) = event {
                let _ = events.apply(event).await;
            }
        }
        if has_answered {
            sleep(INTERVAL).await;
            looking = look();
        }
    }
}

fn full(folder: &Path) -> Fault {
    fault(
        "disk is full, alerts may be missing. Free some space",
        &format!(
            "See which disk it is: `df -h {}`. Then find what has grown: `sudo du -xh -d 2 /var | sort -h | tail`",
            argument(folder.display())
        ),
    )
}

fn read_only(folder: &Path) -> Fault {
    fault(
        "disk is read-only, alerts may be missing. Read dmesg",
        &format!(
            "Linux stops writing to a disk after an error: `sudo dmesg -T | tail -50`. Copy what you need, then check or replace \
             the disk of {}",
            folder.display()
        ),
    )
}

fn unwritable(why: &str) -> Fault {
    fault(
        &format!("alert router cannot store alerts ({why}). Read dmesg"),
        "Look for errors of the disk: `sudo dmesg -T | tail -50`, then `sudo journalctl -u gjallarhorn-router -n 50`",
    )
}

fn fault(summary: &str, action: &str) -> Fault {
    Fault::new(
        &machine(),
        summary,
        action,
        "This is the disk of the router's journal. The router delivers from memory, so a restart would lose what waits. A \
         Prometheus on the same disk stores nothing, and its rules cannot fire.",
        "disk of the alert router can be written again",
    )
}

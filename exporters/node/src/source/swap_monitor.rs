//! Waits for changes of `/proc/swaps`, so that it does not have to be read every second.
//!
//! `poll` with POLLPRI returns each time swap is turned on or off (`swaps_poll` in mm/swapfile.c,
//! since 2.6.39). This does not work with a recording.

#![expect(
    clippy::disallowed_methods,
    reason = "the file is waited for and never read here"
)]

use std::fs::File;
use std::os::fd::{AsFd as _, OwnedFd};
use std::thread;

use gjallarhorn_host::root::Root;
use gjallarhorn_service::role::Nudge;
use gjallarhorn_service::{Failure, FailureKind};
use nix::errno::Errno;
use nix::fcntl::OFlag;
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
use nix::sys::statfs::{PROC_SUPER_MAGIC, fstatfs};
use nix::unistd::pipe2;

/// The thread that waits. It ends when this is dropped.
#[derive(Debug)]
pub(crate) struct SwapMonitor {
    /// The thread also waits for the other end of this pipe, which closes when this is dropped.
    _open: OwnedFd,
}

impl SwapMonitor {
    /// Starts the thread, which gives a nudge at each change. `None` if the kernel does not report
    /// changes.
    ///
    /// # Errors
    /// The file cannot be opened, or the thread cannot be started.
    pub(crate) fn start(root: &Root, nudge: &Nudge) -> Result<Option<SwapMonitor>, Failure> {
        let place = root.place("proc/swaps".as_ref());
        let file = File::open(&place).map_err(|error| Failure::io("wait for", &place, error))?;
        if fstatfs(&file).is_ok_and(|kind| kind.filesystem_type() != PROC_SUPER_MAGIC) {
            return Ok(None);
        }
        let system = |error: std::io::Error| {
            Failure::new(FailureKind::Refused, "wait for", "swap").because(error)
        };
        let (ended, open) = pipe2(OFlag::O_CLOEXEC).map_err(|errno| system(errno.into()))?;
        let nudge = nudge.clone();
        let thread = thread::Builder::new().name("swap_notice".into());
        thread
            .spawn(move || wait(&file, &ended, &nudge))
            .map_err(system)?;
        Ok(Some(SwapMonitor { _open: open }))
    }
}

fn wait(file: &File, ended: &OwnedFd, nudge: &Nudge) {
    loop {
        let mut files = [
            PollFd::new(file.as_fd(), PollFlags::POLLPRI),
            PollFd::new(ended.as_fd(), PollFlags::empty()),
        ];
        let woken = poll(&mut files, PollTimeout::NONE);
        let [swaps, end] = files.map(|one| one.revents().unwrap_or(PollFlags::empty()));
        match woken {
            Err(Errno::EINTR) => {}
            Ok(_) if end.is_empty() && swaps.contains(PollFlags::POLLPRI) => nudge.give(),
            // The role has ended, or there was an unexpected result, which would be returned again
            // at once.
            _ => return,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::tests::recorded;

    #[test]
    fn changes_of_a_recording_are_not_reported() {
        let swap_monitor = SwapMonitor::start(&Root::new(&recorded("ubuntu")), &Nudge::default());
        assert!(swap_monitor.unwrap().is_none());
        let nothing =
            SwapMonitor::start(&Root::new(Path::new("/proc/self/task")), &Nudge::default());
        assert_eq!(nothing.unwrap_err().kind, FailureKind::Absent);
    }

    #[test]
    fn the_thread_ends_when_the_monitor_is_dropped() {
        let (ended, open) = pipe2(OFlag::O_CLOEXEC).unwrap();
        let file = File::open("/proc/swaps").unwrap();
        let thread = thread::spawn(move || wait(&file, &ended, &Nudge::default()));
        drop(open);
        thread.join().unwrap();
    }
}

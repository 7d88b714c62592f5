//! Whether a time server keeps the clock right, from adjtimex(2).

use std::path::Path;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::{Failure, FailureKind};
use nix::errno::Errno;
use nix::libc::{self, c_int, c_long};
use nix::sys::statfs::{PROC_SUPER_MAGIC, statfs};

use super::families::SYNCHRONISED;
use super::{SERIES_LIMIT, is_contained};

/// The kernel lets its estimate of the error grow to this, about nine hours after the last update.
const LARGEST_ERROR_MICROSECONDS: c_long = 16_000_000;

pub(super) fn read(root: &Root) -> Result<bool, Failure> {
    let failure = |kind| Failure::new(kind, "ask for", "the state of the clock");

    // A container shares the clock with its host. A recording does not.
    let proc = statfs(&root.place(Path::new("proc")));
    if !root.is_own() && !proc.is_ok_and(|proc| proc.filesystem_type() == PROC_SUPER_MAGIC) {
        return Err(failure(FailureKind::Absent).because("the root is not of a running host"));
    }

    match state_and_error() {
        Ok((state, error)) => Ok(is_synchronised(state, error)),
        Err(errno) if is_contained(root) => Err(failure(FailureKind::Absent)
            .because(format!("this container may not call adjtimex: {errno}"))),
        Err(Errno::EPERM) => Err(failure(FailureKind::Denied).because(
            "the service needs `SystemCallFilter=adjtimex clock_adjtime`, and no `ProtectClock`",
        )),
        Err(errno) => Err(failure(FailureKind::of_io(&errno.into())).because(errno)),
    }
}

/// Some time services never tell the kernel that it is synchronised, but keep the error low.
fn is_synchronised(state: c_int, error_microseconds: c_long) -> bool {
    state != libc::TIME_ERROR || error_microseconds < LARGEST_ERROR_MICROSECONDS
}

#[expect(unsafe_code, reason = "neither nix nor rustix has this system call")]
fn state_and_error() -> Result<(c_int, c_long), Errno> {
    // SAFETY: `timex` has only integers, for which zero is valid.
    let mut clock: libc::timex = unsafe { std::mem::zeroed() };
    // SAFETY: the kernel writes only into `clock`. With `modes` at zero, it sets nothing.
    let state = Errno::result(unsafe { libc::adjtimex(&raw mut clock) })?;
    Ok((state, clock.maxerror))
}

pub(super) fn samples(is_synchronised: bool) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    samples.push(&SYNCHRONISED, [], is_synchronised);
    samples.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_flag_and_the_largest_error_together_are_a_fault() {
        assert!(!is_synchronised(libc::TIME_ERROR, 16_000_000));
        assert!(is_synchronised(libc::TIME_ERROR, 15_999_999));
        assert!(is_synchronised(libc::TIME_OK, 16_000_000));
        assert!(is_synchronised(libc::TIME_INS, 16_000_000));
    }
}

//! Reads properties of the kernel: hostname, control groups, page size, boot time. None of these
//! files can block.

use std::fs;
use std::path::Path;

use gjallarhorn_host::root::{Root, absent_is};
use gjallarhorn_service::{Failure, FailureKind};

use crate::parse::auxv::{self, Auxv};
use crate::parse::swaps::{self, Swaps};
use crate::parse::{Malformed, arch, cgroups, stat};

#[cfg(test)]
mod tests;

/// The largest file with one word or a short list.
const WORD_LIMIT: usize = 4096;
/// The largest list of swap devices: the kernel allows 32, each with a long path.
const SWAPS_LIMIT: usize = 256 * 1024;
/// The largest `/proc/stat`, which has a line for each interrupt and processor.
const STAT_LIMIT: usize = 4 * 1024 * 1024;
/// The first hostname namespace, which is that of the host (`PROC_UTS_INIT_INO` of the kernel).
const FIRST_UTS: &str = "uts:[4026531838]";

/// The properties, each of which may have failed.
#[derive(Debug)]
pub(crate) struct Kernel {
    /// The hostname.
    pub hostname: Result<String, Failure>,
    /// Whether the memory of control groups can be limited.
    pub memory_cgroup: Result<bool, Failure>,
    /// The page size, and whether this process is a 64-bit one.
    pub auxv: Result<Auxv, Failure>,
    /// Whether the kernel is a 64-bit one; `None` if that is unknown.
    pub is_64bit: Option<bool>,
    /// Seconds since 1970 at which it started.
    pub boot_time: Result<u64, Failure>,
}

impl Kernel {
    /// Reads all properties.
    #[must_use]
    pub(crate) fn read(root: &Root) -> Kernel {
        let auxv = auxv(root);
        let arch = root.text("proc/sys/kernel/arch", WORD_LIMIT).ok();
        // A 64-bit process needs a 64-bit kernel. A 32-bit one runs on both.
        let wide = auxv
            .as_ref()
            .ok()
            .filter(|auxv| auxv.is_64bit)
            .map(|_| true);
        Kernel {
            hostname: hostname(root),
            memory_cgroup: memory_cgroup(root),
            is_64bit: arch.map(|arch| arch::is_64bit(&arch)).or(wide),
            auxv,
            boot_time: boot_time(root),
        }
    }
}

/// Reads the swap devices that are on.
///
/// # Errors
/// `absent` if the kernel does not support swap; `malformed` if the format of the file is unknown.
pub(crate) fn swaps(root: &Root) -> Result<Swaps, Failure> {
    let path = "proc/swaps";
    swaps::swaps(&root.read(path, SWAPS_LIMIT)?).map_err(|error| malformed(path, error))
}

fn hostname(root: &Root) -> Result<String, Failure> {
    let path = "proc/sys/kernel/hostname";
    // The file always has the name in the namespace of this process, even if it is mounted
    // elsewhere. A recording has no such link.
    let namespace = text_of_link(root, "proc/self/ns/uts");
    let is_another = namespace.is_some_and(|namespace| namespace != FIRST_UTS);
    // A machine that is an LXC container also has its own namespace, but no hostname is mounted
    // into it.
    if is_another && (!root.is_own() || root.is_of_container()) {
        let why =
            "this container has a hostname of its own; with the host's network it has the host's";
        return Err(Failure::new(FailureKind::Unsupported, "read", path).because(why));
    }
    Ok(root.text(path, WORD_LIMIT)?.trim_end().to_owned())
}

fn memory_cgroup(root: &Root) -> Result<bool, Failure> {
    let unified = root.text("sys/fs/cgroup/cgroup.controllers", WORD_LIMIT);
    match absent_is(None, unified.map(Some))? {
        Some(text) => Ok(cgroups::memory_of_controllers(&text)),
        None => Ok(cgroups::memory_of_table(
            &root.text("proc/cgroups", WORD_LIMIT)?,
        )),
    }
}

fn auxv(root: &Root) -> Result<Auxv, Failure> {
    let path = "proc/self/auxv";
    auxv::auxv(&root.read(path, WORD_LIMIT)?).map_err(|error| malformed(path, error))
}

fn boot_time(root: &Root) -> Result<u64, Failure> {
    let path = "proc/stat";
    stat::boot_time(&root.text(path, STAT_LIMIT)?).map_err(|error| malformed(path, error))
}

/// The failure for a file that could not be parsed.
pub(crate) fn malformed(path: &str, error: Malformed) -> Failure {
    Failure::new(FailureKind::Malformed, "read", format!("/{path}")).because(error)
}

/// The target of a symbolic link in `/proc`, which is not a path.
fn text_of_link(root: &Root, path: &str) -> Option<String> {
    let target = fs::read_link(root.place(Path::new(path))).ok()?;
    target.into_os_string().into_string().ok()
}

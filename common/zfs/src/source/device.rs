//! The ioctl calls of `/dev/zfs` that are used: POOL_STATS, OBJSET_STATS, and four that list
//! datasets, snapshots, bookmarks and the numbers of objects.
//!
//! They need no privileges: the module allows them to everyone who can open the device, and udev
//! allows that to all users. The layout of `zfs_cmd_t` is that of OpenZFS
//! `include/sys/zfs_ioctl.h`. The offsets below were checked by compiling the structs of 0.8.6,
//! 2.0.7, 2.1.11, 2.2.9, 2.3.8 and 2.4.4, on x86_64 and aarch64.
//!
//! The calls that list return one name each. The child collects many of them into one page, so that
//! the exporter does not have to ask for each. `crate::parse::listing` reads a page.

#![expect(
    unsafe_code,
    reason = "a system call whose argument is a buffer has no safe form"
)]

use std::fs::File;
use std::os::fd::AsRawFd;
use std::time::Duration;

use gjallarhorn_service::clock::Timestamp;
use nix::errno::Errno;

use crate::parse::listing;
use crate::parse::reply::Reply;

/// A call that takes a name and returns a packed list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Call {
    /// `ZFS_IOC_POOL_STATS` of a pool.
    PoolStats,
    /// `ZFS_IOC_OBJSET_STATS` of a dataset.
    ObjsetStats,
    /// `ZFS_IOC_DATASET_LIST_NEXT`: a page of the datasets directly below a dataset, from a
    /// position on.
    Datasets(u64),
    /// `ZFS_IOC_SNAPSHOT_LIST_NEXT`: a page of the snapshots of a dataset, from a position on.
    Snapshots(u64),
    /// `ZFS_IOC_GET_BOOKMARKS` of a dataset.
    Bookmarks,
    /// `ZFS_IOC_NEXT_OBJ`: counts the objects of a dataset, up to this number.
    Objects(u64),
}

impl Call {
    /// The request number. Those of ZFS start at `0x5a00` and do not encode a size or direction.
    fn request(self) -> nix::libc::c_ulong {
        match self {
            Call::PoolStats => 0x5a05,
            Call::ObjsetStats => 0x5a12,
            Call::Datasets(_) => 0x5a14,
            Call::Snapshots(_) => 0x5a15,
            Call::Objects(_) => 0x5a35,
            Call::Bookmarks => 0x5a44,
        }
    }
}

/// Larger than any version's `zfs_cmd_t` (13,736 bytes in 0.8.6, 13,744 since 2.1). The kernel
/// copies its own size.
const COMMAND_BYTES: usize = 16 * 1024;
/// The first buffer, as large as that of libzfs: enough for a pool of about thirty devices.
const FIRST_BUFFER: usize = 256 * 1024;
/// The largest buffer. A reply that needs more is refused.
const LAST_BUFFER: u64 = 16 * 1024 * 1024;
/// Bytes of a name, including its terminating zero.
const NAME_BYTES: usize = 256;

/// Offsets in `zfs_cmd_t`.
mod at {
    pub(super) const NAME: usize = 0;
    pub(super) const DESTINATION: usize = 4112;
    pub(super) const DESTINATION_SIZE: usize = 4120;
    pub(super) const DESTINATION_FILLED: usize = 4128;
    pub(super) const COOKIE: usize = 12616;
    pub(super) const OBJECT: usize = 12656;
}

/// A buffer larger than `zfs_cmd_t`, aligned for its 64-bit fields.
#[repr(C, align(8))]
struct Command([u8; COMMAND_BYTES]);

impl Command {
    /// A command that has only the name of its pool or dataset.
    fn about(name: &str) -> Command {
        let mut command = Command([0; COMMAND_BYTES]);
        put(&mut command, at::NAME, name.as_bytes());
        command
    }
}

/// Makes the call, and repeats it with a larger buffer if the first was too small. The list is
/// written to `buffer`, which is reused for every call: allocating new memory would take as long as
/// the call itself.
pub(super) fn reply(device: &File, call: Call, name: &str, mut buffer: Vec<u8>) -> Reply {
    buffer.clear();
    // The name must fit into its field, and a zero byte would cut it short.
    if name.len() >= NAME_BYTES || name.contains('\0') {
        return Reply {
            errno: Errno::ENAMETOOLONG as i32,
            cookie: 0,
            packed: buffer,
        };
    }
    if let Call::Datasets(cookie) | Call::Snapshots(cookie) = call {
        return page(device, call, cookie, name, buffer);
    }
    if let Call::Objects(most) = call {
        return objects(device, most, name, buffer);
    }
    buffer.reserve_exact(FIRST_BUFFER);
    match ask(device, call, name, buffer) {
        (
            Reply {
                errno, mut packed, ..
            },
            needed,
        ) if errno == Errno::ENOMEM as i32 && needed <= LAST_BUFFER => {
            // A disk may be added between the two calls.
            packed.reserve_exact(usize::try_from(needed).unwrap_or_default() + FIRST_BUFFER);
            ask(device, call, name, packed).0
        }
        (reply, _) => reply,
    }
}

/// Makes one call. Returns the reply and the size of the list, which the kernel gives even if the
/// buffer was too small. `buffer` must be empty.
fn ask(device: &File, call: Call, name: &str, mut buffer: Vec<u8>) -> (Reply, u64) {
    let mut command = Command::about(name);
    put(
        &mut command,
        at::DESTINATION,
        &(buffer.as_mut_ptr() as u64).to_ne_bytes(),
    );
    put(
        &mut command,
        at::DESTINATION_SIZE,
        &(buffer.capacity() as u64).to_ne_bytes(),
    );
    // SAFETY: the kernel reads and writes `zfs_cmd_t`, which is smaller than `command`, and writes
    // at most DESTINATION_SIZE bytes to DESTINATION, which is `buffer` with exactly that capacity;
    // both outlive the call.
    let result =
        unsafe { nix::libc::ioctl(device.as_raw_fd(), call.request() as _, &raw mut command.0) };
    let errno = if result == -1 { Errno::last_raw() } else { 0 };
    let size = number(&command, at::DESTINATION_SIZE);
    // The flag alone is not enough: it is also set if the list did not fit.
    let filled = errno == 0
        && command
            .0
            .get(at::DESTINATION_FILLED)
            .is_some_and(|flag| *flag != 0);
    if let Some(written) = usize::try_from(size)
        .ok()
        .filter(|size| filled && *size <= buffer.capacity())
    {
        // SAFETY: a successful call that has filled DESTINATION has written `size` bytes.
        unsafe { buffer.set_len(written) };
    }
    (
        Reply {
            errno,
            cookie: number(&command, at::COOKIE),
            packed: buffer,
        },
        size,
    )
}

fn put(command: &mut Command, at: usize, bytes: &[u8]) {
    if let Some(place) = command.0.get_mut(at..at + bytes.len()) {
        place.copy_from_slice(bytes);
    }
}

fn number(command: &Command, at: usize) -> u64 {
    command.0[at..]
        .first_chunk()
        .map_or(0, |bytes| u64::from_ne_bytes(*bytes))
}

/// Names in a page.
const PAGE: usize = 1000;
/// A page ends early after this time: a disk may have to be read for each name.
const PAGE_TIME: Duration = Duration::from_secs(1);

/// Offsets of fields of `zc_objset_stats` in `zfs_cmd_t`, the same from 0.8.6 to 2.4.4.
const CREATETXG: usize = 12712;
const GUID: usize = 12720;
/// The offset of `zc_simple`, and the same in 2.3.1, whose `zinject_record_t` is 16 bytes longer.
/// Both are set in every version: the other one is in `zc_flags` or `zc_fromobj`, which the calls
/// that list do not read.
const SIMPLE: [usize; 2] = [13668, 13684];

/// One page of the list of `name`, from the position `cookie` on. In the reply, `cookie` is the
/// position of the next page and `errno` is 0 if there may be one, or `ESRCH` at the end of the
/// list.
fn page(device: &File, call: Call, cookie: u64, name: &str, packed: Vec<u8>) -> Reply {
    let begun = Timestamp::now();
    let mut reply = Reply {
        errno: 0,
        cookie,
        packed,
    };

    let mut simple = true;
    for _ in 0..PAGE {
        let mut command = next(device, call, reply.cookie, name, simple);
        // Before 2.2 the kernel fills in the guid of a snapshot only if all its data is asked for.
        if matches!(command, Ok(ref command) if simple && number(command, GUID) == 0) {
            simple = false;
            command = next(device, call, reply.cookie, name, simple);
        }
        match command {
            Ok(command) => {
                // The name that was asked for, a `/` or `@`, and the name that was found.
                let found = command.0[..NAME_BYTES]
                    .split(|byte| *byte == 0)
                    .next()
                    .unwrap_or_default();
                let found = found.get(name.len() + 1..).unwrap_or_default();
                listing::push(
                    &mut reply.packed,
                    number(&command, CREATETXG),
                    number(&command, GUID),
                    found,
                );
                reply.cookie = number(&command, at::COOKIE);
            }
            Err(errno) => return Reply { errno, ..reply },
        }
        if begun.elapsed() > PAGE_TIME {
            break;
        }
    }
    reply
}

/// Makes one call, which returns the name after the position `cookie`.
fn next(device: &File, call: Call, cookie: u64, name: &str, simple: bool) -> Result<Command, i32> {
    without_list(device, call, next_command(cookie, name, simple))
}

fn next_command(cookie: u64, name: &str, simple: bool) -> Command {
    let mut command = Command::about(name);
    put(&mut command, at::COOKIE, &cookie.to_ne_bytes());
    for at in SIMPLE {
        put(&mut command, at, &[u8::from(simple)]);
    }
    command
}

/// Counts the objects of a dataset, up to `most`. The number is the `cookie` of the reply.
fn objects(device: &File, most: u64, name: &str, packed: Vec<u8>) -> Reply {
    let mut reply = Reply {
        errno: 0,
        cookie: 0,
        packed,
    };

    let mut object = 0_u64;
    while reply.cookie < most {
        let mut command = Command::about(name);
        put(&mut command, at::OBJECT, &object.to_ne_bytes());
        match without_list(device, Call::Objects(most), command) {
            Ok(command) => object = number(&command, at::OBJECT),
            Err(errno) if errno == Errno::ESRCH as i32 => break,
            Err(errno) => return Reply { errno, ..reply },
        }
        reply.cookie += 1;
    }
    reply
}

/// Makes a call whose whole answer is in `command`, which must name no buffer.
fn without_list(device: &File, call: Call, mut command: Command) -> Result<Command, i32> {
    // SAFETY: the kernel reads and writes `zfs_cmd_t`, which is smaller than `command`. It writes
    // nothing else, because no buffer for properties is given.
    let result =
        unsafe { nix::libc::ioctl(device.as_raw_fd(), call.request() as _, &raw mut command.0) };
    if result == -1 {
        Err(Errno::last_raw())
    } else {
        Ok(command)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_is_asked_for_the_fast_way_in_both_layouts() {
        // `zc_inject_record` ends at 13648. Then come two numbers of 4 bytes, one of 8, one of 4,
        // and `zc_simple`.
        for longer in [0, 16] {
            let at = 13648 + longer + 4 + 4 + 8 + 4;
            assert_eq!(
                [true, false].map(|simple| next_command(0, "tank", simple).0[at]),
                [1, 0],
                "{longer}"
            );
        }
    }
}

//! Asks the kernel for the status of a pool and the properties of its root dataset, through a child
//! process.
//!
//! [`Kernel`] is the side of the exporter, [`serve`] the main loop of the child. A question is a
//! call and the name of a pool, the answer is an [`Answer`]. The child does not parse the reply of
//! the kernel.
//!
//! In a recording, `dev/zfs` is a folder with a file for each pool and call.

use std::fs::{File, OpenOptions};
use std::io;
use std::path::Path;
use std::time::Duration;

use gjallarhorn_service::bounded;
use gjallarhorn_service::child::{self, Bounds, Child, ChildState};
use gjallarhorn_service::failure::{Failure, FailureKind, chain};
use nix::errno::Errno;

use super::device::{self, Call};
use crate::parse::reply::{Answer, Reply};

#[cfg(test)]
mod tests;

/// A question is one byte for the call, a position in a list, and a name of at most 255 bytes. An
/// answer is the largest list and a few bytes.
const BOUNDS: Bounds = Bounds {
    question: 264,
    answer: 16 * 1024 * 1024 + 64,
};

const POOL_STATS: u8 = b'p';
const OBJSET_STATS: u8 = b'o';
const DATASETS: u8 = b'd';
const SNAPSHOTS: u8 = b's';
const BOOKMARKS: u8 = b'b';
const OBJECTS: u8 = b'n';

/// What belongs to a dataset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    /// The datasets directly below it.
    Datasets,
    /// Its snapshots.
    Snapshots,
}

/// Asks the kernel through a child process.
#[derive(Debug)]
pub struct Kernel {
    child: Child,
}

impl Kernel {
    /// Starts the child: this program with `arguments`, with which it must call [`serve`].
    ///
    /// # Errors
    /// As [`Child::start`].
    pub fn start(arguments: &[String]) -> Result<Kernel, Failure> {
        Ok(Kernel {
            child: Child::start(arguments, BOUNDS)?,
        })
    }

    /// Asks for the status of a pool (POOL_STATS). Blocks for at most `deadline`.
    ///
    /// # Errors
    /// As [`Child::ask`]; `absent` or `denied` if the device cannot be opened. An error number of
    /// the kernel is not an error here but part of the reply.
    pub fn pool_stats(&mut self, pool: &str, deadline: Duration) -> Result<Reply, Failure> {
        self.ask(POOL_STATS, pool, deadline)
    }

    /// Asks for the properties of a pool's root dataset (OBJSET_STATS). Blocks for at most
    /// `deadline`. Only call it for a pool that is open and can write: the kernel may have to read
    /// from its disks, and until they answer nothing else can be asked.
    ///
    /// # Errors
    /// As [`Kernel::pool_stats`].
    pub fn root_dataset(&mut self, pool: &str, deadline: Duration) -> Result<Reply, Failure> {
        self.ask(OBJSET_STATS, pool, deadline)
    }

    /// Asks for the properties of any dataset or snapshot. Otherwise as [`Kernel::root_dataset`].
    ///
    /// # Errors
    /// As [`Kernel::pool_stats`].
    pub fn properties(&mut self, name: &str, deadline: Duration) -> Result<Reply, Failure> {
        self.ask(OBJSET_STATS, name, deadline)
    }

    /// Asks for a page of the list of a dataset, as [`super::datasets::Ask::page`] describes it.
    /// Otherwise as [`Kernel::root_dataset`].
    ///
    /// # Errors
    /// As [`Kernel::pool_stats`].
    pub fn page(
        &mut self,
        list: List,
        name: &str,
        cookie: u64,
        deadline: Duration,
    ) -> Result<Reply, Failure> {
        let call = match list {
            List::Datasets => DATASETS,
            List::Snapshots => SNAPSHOTS,
        };
        self.exchange(
            &[&[call], &cookie.to_le_bytes()[..], name.as_bytes()].concat(),
            name,
            deadline,
        )
    }

    /// Asks for the bookmarks of a dataset. Otherwise as [`Kernel::root_dataset`].
    ///
    /// # Errors
    /// As [`Kernel::pool_stats`].
    pub(crate) fn bookmarks(&mut self, name: &str, deadline: Duration) -> Result<Reply, Failure> {
        self.ask(BOOKMARKS, name, deadline)
    }

    /// Counts the objects of a dataset, up to `most`. The number is the `cookie` of the reply.
    /// Otherwise as [`Kernel::root_dataset`].
    ///
    /// # Errors
    /// As [`Kernel::pool_stats`].
    pub fn objects(&mut self, name: &str, most: u64, deadline: Duration) -> Result<Reply, Failure> {
        self.exchange(
            &[&[OBJECTS], &most.to_le_bytes()[..], name.as_bytes()].concat(),
            name,
            deadline,
        )
    }

    fn ask(&mut self, call: u8, pool: &str, deadline: Duration) -> Result<Reply, Failure> {
        self.exchange(&[&[call], pool.as_bytes()].concat(), pool, deadline)
    }

    fn exchange(
        &mut self,
        question: &[u8],
        pool: &str,
        deadline: Duration,
    ) -> Result<Reply, Failure> {
        let bytes = self.child.ask(question, deadline)?;
        let answer = Answer::unpacked(bytes).map_err(|error| {
            Failure::new(FailureKind::Malformed, "ask for", pool).because(error)
        })?;
        match answer {
            Answer::Kernel(reply) => Ok(reply),
            Answer::Unasked { kind, why } => {
                let kind = FailureKind::ALL
                    .get(usize::from(kind))
                    .copied()
                    .unwrap_or(FailureKind::Lost);
                Err(Failure::new(kind, "ask for", pool).because(why))
            }
        }
    }

    /// What the child is doing.
    pub fn state(&mut self) -> ChildState {
        self.child.state()
    }
}

/// The failure for an error number of the kernel.
#[must_use]
pub fn refusal(pool: &str, errno: i32) -> Failure {
    let error = Errno::from_raw(errno);
    let kind = match error {
        Errno::ENOENT | Errno::ENXIO => FailureKind::Absent,
        Errno::EACCES | Errno::EPERM => FailureKind::Denied,
        Errno::ENOMEM => FailureKind::Oversized,
        Errno::ENOTTY | Errno::EINVAL => FailureKind::Unsupported,
        _ => FailureKind::Refused,
    };
    Failure::new(kind, "ask for", pool).because(error)
}

/// The main loop of the child process: answers questions until the exporter has ended. The lock
/// file `lock` keeps another child from asking while this one hangs in the kernel.
///
/// # Errors
/// As [`child::serve`].
pub(crate) fn serve(root: &Path, lock: Option<&Path>) -> Result<(), Failure> {
    child::serve(lock, |question, buffer| {
        answer(root, question, buffer).packed()
    })
}

/// Answers a question from the device `dev/zfs` below `root`. It is opened for each question,
/// because the kernel module cannot be unloaded while a process has it open. The memory of `buffer`
/// is reused for the reply.
fn answer(root: &Path, question: &[u8], buffer: Vec<u8>) -> Answer {
    let path = root.join("dev/zfs");
    let reply = parse(question).and_then(|(call, pool)| {
        if path.is_dir() {
            return reply(&path, call, pool);
        }
        let device = open(&path).map_err(|error| Failure::device(&path, error))?;
        Ok(device::reply(&device, call, pool, buffer))
    });
    reply.map_or_else(unasked, Answer::Kernel)
}

/// Parses a question: the call, and the name of the pool.
fn parse(question: &[u8]) -> Result<(Call, &str), Failure> {
    let (call, pool) = match question {
        [POOL_STATS, pool @ ..] => (Call::PoolStats, pool),
        [OBJSET_STATS, pool @ ..] => (Call::ObjsetStats, pool),
        [BOOKMARKS, name @ ..] => (Call::Bookmarks, name),
        [OBJECTS, rest @ ..] if let Some((most, name)) = rest.split_first_chunk() => {
            (Call::Objects(u64::from_le_bytes(*most)), name)
        }
        [list @ (DATASETS | SNAPSHOTS), rest @ ..]
            if let Some((cookie, name)) = rest.split_first_chunk() =>
        {
            let cookie = u64::from_le_bytes(*cookie);
            (
                if *list == DATASETS {
                    Call::Datasets(cookie)
                } else {
                    Call::Snapshots(cookie)
                },
                name,
            )
        }
        _ => return Err(Failure::new(FailureKind::Malformed, "read", "the question")),
    };
    let pool = std::str::from_utf8(pool).map_err(|error| {
        Failure::new(FailureKind::Malformed, "read", "the name of a pool").because(error)
    })?;
    Ok((call, pool))
}

/// The main function of a child process that [`Kernel`] asks. It gets the arguments that
/// [`child::arguments`] made.
///
/// # Errors
/// As [`serve`].
pub fn run_child(arguments: &[String]) -> Result<(), Failure> {
    let (root, lock) = child::parse_arguments(arguments)?;
    serve(root, lock)
}

/// Opens the device for reading only. The calls need no more, so a container can have it read-only.
fn open(path: &Path) -> io::Result<File> {
    OpenOptions::new().read(true).open(path)
}

#[expect(
    clippy::needless_pass_by_value,
    reason = "the error side of `map_or_else`"
)]
fn unasked(failure: Failure) -> Answer {
    let kind = u8::try_from(failure.kind as usize).unwrap_or(u8::MAX);
    Answer::Unasked {
        kind,
        why: chain(&failure),
    }
}

/// The largest buffer of the real call, and one line.
const LIMIT: usize = 16 * 1024 * 1024 + 64;

/// The recorded reply for a pool, a dataset or a snapshot. A name that leads out of the folder is
/// refused. A list has one page.
pub(super) fn reply(folder: &Path, call: Call, pool: &str) -> Result<Reply, Failure> {
    let ending = match call {
        Call::PoolStats => "pool_stats",
        Call::ObjsetStats => "objset_stats",
        Call::Datasets(_) => "datasets",
        Call::Snapshots(_) => "snapshots",
        Call::Bookmarks => "bookmarks",
        Call::Objects(_) => "objects",
    };
    let path = folder.join(format!("{pool}.{ending}"));
    if pool.split('/').any(|part| matches!(part, "" | "." | "..")) {
        return Err(Failure::at(FailureKind::Refused, "read", &path));
    }
    let bytes = bounded::read(&path, LIMIT)?;
    Reply::from_recording(&bytes).map_err(|error| Failure::malformed(&path).because(error))
}

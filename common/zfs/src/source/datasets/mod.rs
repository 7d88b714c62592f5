//! Reads datasets and their snapshots, of pools whose disks answer.

pub use super::kernel::List;

use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_service::clock::Timestamp;
use gjallarhorn_service::failure::{Failure, FailureKind};
use gjallarhorn_service::lock;
use nix::errno::Errno;

use super::kernel::{Kernel, refusal};
use super::machine::Machine;
use crate::parse::config;
use crate::parse::listing::{self, Entry};
use crate::parse::model::Pool;
use crate::parse::properties::{Properties, newest_bookmark, properties};
use crate::parse::reply::Reply;

#[cfg(test)]
mod tests;

/// How long one question may take. A page of a list takes about a second at most, unless a disk
/// hangs.
const DEADLINE: Duration = Duration::from_secs(10);
/// Pages of one list: a million names.
const PAGES: usize = 1000;

/// Something that can be asked for datasets: the kernel, or a fake in a test.
pub trait Ask: Send {
    /// The properties of a dataset or a snapshot; `None` if it does not exist.
    ///
    /// # Errors
    /// It cannot be asked, or did not answer in time.
    fn properties(&mut self, name: &str) -> Result<Option<Properties>, Failure>;

    /// One page of a list, from the position `cookie` on. The reply has the position of the next
    /// page, and the error number `ESRCH` at the end of the list.
    ///
    /// # Errors
    /// It cannot be asked, or did not answer in time.
    fn page(&mut self, list: List, name: &str, cookie: u64) -> Result<Reply, Failure>;

    /// The number of objects in a dataset, counted up to `most`; `None` if it is not told.
    ///
    /// # Errors
    /// It cannot be asked, or did not answer in time.
    fn objects(&mut self, _name: &str, _most: u64) -> Result<Option<u64>, Failure> {
        Ok(None)
    }

    /// When the snapshot of the newest bookmark of a dataset was created, in seconds since 1970;
    /// `None` if none is told.
    ///
    /// # Errors
    /// It cannot be asked, or did not answer in time.
    fn newest_bookmark(&mut self, _name: &str) -> Result<Option<u64>, Failure> {
        Ok(None)
    }

    /// The status of a pool; `None` if it is not told.
    ///
    /// # Errors
    /// It cannot be asked, or did not answer in time.
    fn pool(&mut self, _name: &str) -> Result<Option<Pool>, Failure> {
        Ok(None)
    }
}

/// One child process for several threads, which ask in turn.
impl Ask for Arc<Mutex<Kernel>> {
    fn properties(&mut self, name: &str) -> Result<Option<Properties>, Failure> {
        let reply = lock(self).properties(name, DEADLINE)?;
        read(name, &reply)
    }

    fn page(&mut self, list: List, name: &str, cookie: u64) -> Result<Reply, Failure> {
        lock(self).page(list, name, cookie, DEADLINE)
    }

    fn objects(&mut self, name: &str, most: u64) -> Result<Option<u64>, Failure> {
        Ok(if_told(lock(self).objects(name, most, DEADLINE))?.map(|reply| reply.cookie))
    }

    fn newest_bookmark(&mut self, name: &str) -> Result<Option<u64>, Failure> {
        Ok(if_told(lock(self).bookmarks(name, DEADLINE))?
            .and_then(|reply| newest_bookmark(&reply.packed)))
    }

    fn pool(&mut self, name: &str) -> Result<Option<Pool>, Failure> {
        let reply = if_told(lock(self).pool_stats(name, DEADLINE))?;
        Ok(reply.and_then(|reply| config::reply(&reply.packed).ok()))
    }
}

/// A reply that one can do without: `None` if the kernel refuses the call, or a recording does not
/// have it.
fn if_told(reply: Result<Reply, Failure>) -> Result<Option<Reply>, Failure> {
    match reply {
        Ok(reply) => Ok((reply.errno == 0).then_some(reply)),
        Err(failure) if failure.is_absent() => Ok(None),
        Err(failure) => Err(failure),
    }
}

/// The properties in a reply to OBJSET_STATS; `None` if there is no dataset or snapshot of this
/// name.
fn read(name: &str, reply: &Reply) -> Result<Option<Properties>, Failure> {
    match Errno::from_raw(reply.errno) {
        Errno::ENOENT => return Ok(None),
        _ if reply.packed.is_empty() => return Err(refusal(name, reply.errno)),
        _ => {}
    }
    let malformed =
        |error| Failure::new(FailureKind::Malformed, "read the properties of", name).because(error);
    properties(&reply.packed).map(Some).map_err(malformed)
}

/// The datasets of a machine. Everything here blocks.
pub struct Datasets {
    machine: Machine,
    kernel: Box<dyn Ask>,
}

impl Datasets {
    /// The datasets of a machine, read through `kernel`.
    #[must_use]
    pub fn new(machine: Machine, kernel: Box<dyn Ask>) -> Datasets {
        Datasets { machine, kernel }
    }

    /// The properties of a dataset or a snapshot; `None` if it does not exist.
    ///
    /// # Errors
    /// As [`Machine::check_answers`] and [`Ask::properties`].
    pub fn properties(&mut self, name: &str) -> Result<Option<Properties>, Failure> {
        self.check(name)?;
        self.kernel.properties(name)
    }

    /// Hands every entry of a list to `each`, in no order. A dataset that does not exist has none.
    ///
    /// # Errors
    /// As [`Datasets::properties`], and `oversized` for more than a million entries.
    pub fn list(
        &mut self,
        list: List,
        name: &str,
        mut each: impl FnMut(Entry<'_>),
    ) -> Result<(), Failure> {
        let mut cookie = 0;
        for _ in 0..PAGES {
            self.check(name)?;
            let reply = self.kernel.page(list, name, cookie)?;
            let entries = listing::entries(&reply.packed);
            let malformed =
                |error| Failure::new(FailureKind::Malformed, "list", name).because(error);
            entries.map_err(malformed)?.into_iter().for_each(&mut each);
            match Errno::from_raw(reply.errno) {
                Errno::ESRCH => return Ok(()),
                _ if reply.errno == 0 => cookie = reply.cookie,
                _ => return Err(refusal(name, reply.errno)),
            }
        }
        Err(Failure::new(FailureKind::Oversized, "list", name))
    }

    /// As [`Ask::objects`]. Each file and folder is an object.
    ///
    /// # Errors
    /// As [`Datasets::properties`].
    pub fn objects(&mut self, name: &str, most: u64) -> Result<Option<u64>, Failure> {
        self.check(name)?;
        self.kernel.objects(name, most)
    }

    /// As [`Ask::newest_bookmark`].
    ///
    /// # Errors
    /// As [`Datasets::properties`].
    pub fn newest_bookmark(&mut self, name: &str) -> Result<Option<u64>, Failure> {
        self.check(name)?;
        self.kernel.newest_bookmark(name)
    }

    /// As [`Ask::pool`].
    ///
    /// # Errors
    /// As [`Datasets::properties`].
    pub fn pool(&mut self, name: &str) -> Result<Option<Pool>, Failure> {
        self.check(name)?;
        self.kernel.pool(name)
    }

    /// The machine that has the datasets.
    #[must_use]
    pub fn machine(&self) -> &Machine {
        &self.machine
    }

    fn check(&self, name: &str) -> Result<(), Failure> {
        let pool = name.split(['/', '@']).next().unwrap_or_default();
        self.machine.check_answers(pool, Timestamp::now())
    }
}

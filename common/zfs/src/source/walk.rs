//! Reads all datasets of a pool, one question at a time, so that the reader can pause between any
//! two.

use gjallarhorn_service::failure::{Failure, FailureKind};
use nix::errno::Errno;

use super::datasets::{Ask, List};
use super::kernel::refusal;
use crate::parse::listing;
use crate::parse::properties::Properties;

/// The largest number of datasets of one pool that are read.
pub(crate) const MOST_DATASETS: usize = 20_000;

/// A question that is still to be asked.
#[derive(Debug)]
enum Question {
    Properties(String),
    /// The datasets directly below one, from a position on.
    Page(String, u64),
}

/// A reading of the datasets of a pool that has begun.
#[derive(Debug)]
pub struct Walk {
    pool: String,
    open: Vec<Question>,
    /// Datasets that were named, and pages that were empty.
    count: usize,
}

impl Walk {
    /// Begins at the root dataset of `pool`.
    #[must_use]
    pub fn new(pool: &str) -> Walk {
        Walk {
            pool: pool.to_owned(),
            open: vec![Question::Properties(pool.to_owned())],
            count: 1,
        }
    }

    /// Whether every dataset was read.
    #[must_use]
    pub fn is_done(&self) -> bool {
        self.open.is_empty()
    }

    /// Asks one question, and returns a dataset if that was the answer. A dataset comes after its
    /// parent. One that `is_wanted` refuses is not read, and nothing below it. One that was
    /// destroyed meanwhile is left out.
    ///
    /// # Errors
    /// Those of `kernel`; `absent` if the pool has no root dataset; `oversized` for more than
    /// [`MOST_DATASETS`]. The walk is incomplete then, and must not be continued.
    pub fn step(
        &mut self,
        kernel: &mut dyn Ask,
        is_wanted: impl Fn(&str) -> bool,
    ) -> Result<Option<(String, Properties)>, Failure> {
        match self.open.pop() {
            Some(Question::Properties(name)) if is_wanted(&name) => self.properties(kernel, name),
            Some(Question::Page(name, cookie)) => {
                self.page(kernel, name, cookie, is_wanted).map(|()| None)
            }
            _ => Ok(None),
        }
    }

    fn properties(
        &mut self,
        kernel: &mut dyn Ask,
        name: String,
    ) -> Result<Option<(String, Properties)>, Failure> {
        match kernel.properties(&name)? {
            Some(properties) => {
                if properties.used_by_children != Some(0) {
                    self.open.push(Question::Page(name.clone(), 0));
                }
                Ok(Some((name, properties)))
            }
            None if name == self.pool => Err(refusal(&name, Errno::ENOENT as i32)),
            None => Ok(None),
        }
    }

    fn page(
        &mut self,
        kernel: &mut dyn Ask,
        parent: String,
        cookie: u64,
        is_wanted: impl Fn(&str) -> bool,
    ) -> Result<(), Failure> {
        let reply = kernel.page(List::Datasets, &parent, cookie)?;
        let entries = listing::entries(&reply.packed).map_err(|error| {
            Failure::new(FailureKind::Malformed, "list", &parent).because(error)
        })?;
        let names = entries
            .iter()
            .map(|entry| format!("{parent}/{}", entry.name));
        let before = self.open.len();
        self.open.extend(
            names
                .filter(|name| is_wanted(name))
                .map(Question::Properties),
        );
        self.count += self.open.len() - before;
        match reply.errno {
            0 => {
                self.count += usize::from(self.open.len() == before);
                self.open.push(Question::Page(parent, reply.cookie));
            }
            end if end == Errno::ESRCH as i32 => {}
            errno => return Err(refusal(&parent, errno)),
        }
        if self.count > MOST_DATASETS {
            let why =
                format!("it has more than {MOST_DATASETS} datasets; leave some out with `exclude`");
            return Err(Failure::new(FailureKind::Oversized, "list", &self.pool).because(why));
        }
        Ok(())
    }
}

//! All ZFS datasets of this machine, with what is in them.

use gjallarhorn_service::{Failure, FailureKind};

use super::Paths;
use crate::model::original::Dataset;

/// The datasets of this machine.
#[derive(Debug, Default)]
pub struct Listed {
    /// Those of the pools that can be read.
    pub datasets: Vec<Dataset>,
    /// The imported pools that cannot be read, each with the reason.
    pub unreadable: Vec<(String, Failure)>,
}

/// Lists the datasets.
#[derive(Debug)]
pub struct Lister {}

impl Lister {
    /// Reads nothing yet. `None` on a machine without ZFS.
    #[must_use]
    pub fn open(_paths: &Paths) -> Option<Lister> {
        None
    }

    /// Blocks.
    ///
    /// # Errors
    /// The kernel cannot be asked.
    pub fn read(&mut self) -> Result<Listed, Failure> {
        Err(Failure::new(FailureKind::Unsupported, "list", "datasets"))
    }
}

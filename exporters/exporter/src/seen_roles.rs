//! The roles that were seen on this machine and are therefore expected, stored in `roles.yaml`.
//!
//! When a disk controller fails, its pools, their device and the kernel module can be gone after a
//! reboot. Without this file, the machine would look as if it never had any pools. To make the
//! exporter forget a role, the user removes the file.

use std::collections::BTreeSet;
use std::path::Path;

use gjallarhorn_service::Failure;
use gjallarhorn_service::state::{Loaded, StateFile};
use serde::{Deserialize, Serialize};

/// Version of the file.
const VERSION: u32 = 1;

/// The content of `roles.yaml`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct Seen {
    roles: BTreeSet<String>,
}

/// The roles that were seen on a machine, and their file.
#[derive(Debug)]
pub(crate) struct SeenRoles {
    file: StateFile,
    seen: Seen,
}

impl SeenRoles {
    /// Loads the file in the state folder `folder`. If it cannot be parsed, it is renamed, which is
    /// logged.
    ///
    /// # Errors
    /// The file exists and cannot be read.
    pub(crate) fn load(folder: &Path) -> Result<SeenRoles, Failure> {
        let file = StateFile::new(folder, "roles.yaml", VERSION);
        let seen = match file.load()? {
            Loaded::Found(seen) => seen,
            Loaded::Fresh => Seen::default(),
            Loaded::SetAside { kept_as, why } => {
                tracing::warn!(file = %kept_as.display(), error = why, "cannot parse the file of roles, starting without it");
                Seen::default()
            }
        };
        Ok(SeenRoles { file, seen })
    }

    /// No roles, if the file cannot be read.
    pub(crate) fn none(folder: &Path) -> SeenRoles {
        SeenRoles {
            file: StateFile::new(folder, "roles.yaml", VERSION),
            seen: Seen::default(),
        }
    }

    /// Whether the role was seen on this machine.
    pub(crate) fn contains(&self, role: &str) -> bool {
        self.seen.roles.contains(role)
    }

    /// Adds a role, and stores the file if the role is new.
    ///
    /// # Errors
    /// The file cannot be written. The role is still expected until the program ends.
    pub(crate) fn add(&mut self, role: &str) -> Result<(), Failure> {
        if self.seen.roles.insert(role.to_owned()) {
            self.file.store(&self.seen)
        } else {
            Ok(())
        }
    }
}

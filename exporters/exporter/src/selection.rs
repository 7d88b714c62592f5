//! Selects the roles to run: those on the command line, otherwise all that find something or were
//! seen on this machine before.

use gjallarhorn_service::{Failure, FailureKind};

use crate::cli::Options;
use crate::paths::Paths;
use crate::registry::{Kind, ROLES, Settings};
use crate::seen_roles::SeenRoles;

/// A role, and whether this machine needs it.
pub(crate) struct Candidate {
    pub(crate) kind: &'static Kind,
    /// What the role finds on this machine.
    pub(crate) found: Result<String, Failure>,
    /// Named on the command line, or seen on this machine before.
    pub(crate) expected: bool,
}

impl Candidate {
    /// Whether to run the role: it finds something, or is expected to.
    pub(crate) fn runs(&self) -> bool {
        self.expected || !self.finds_nothing()
    }

    /// Whether there is more than the role can watch. It runs, and leaves the rest out.
    pub(crate) fn is_over_limit(&self) -> bool {
        self.kind.is_configured
            && matches!(&self.found, Err(failure) if failure.kind == FailureKind::Oversized)
    }

    /// Whether there is nothing for the role on this machine. If it may not read its sources, this
    /// is false.
    pub(crate) fn finds_nothing(&self) -> bool {
        matches!(&self.found, Err(failure) if failure.is_absent())
    }
}

/// Checks for every role what it finds on this machine. Blocks.
pub(crate) fn candidates(
    options: &Options,
    settings: &Settings,
    paths: &Paths,
    seen: &SeenRoles,
) -> Vec<Candidate> {
    let kinds = ROLES.iter().filter(|kind| options.selects(kind.name));
    // Other roles would connect to the addresses that they find in a stranger's archive.
    let kinds =
        kinds.filter(|kind| !options.is_replay || crate::archive::ROLES.contains(&kind.name));
    let candidate = |kind: &'static Kind| Candidate {
        kind,
        found: (kind.look)(settings, &paths.root),
        expected: !options.roles.is_empty() || seen.contains(kind.name),
    };
    kinds.map(candidate).collect()
}

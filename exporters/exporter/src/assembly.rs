//! Finds out which roles this machine needs and creates them, for `serve`, `once` and `explain`.
//!
//! All functions block, so they are called before the event loop starts.

use std::path::Path;
use std::sync::Arc;

use gjallarhorn_service::config::{self, ConfigError};
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::role::Role;
use gjallarhorn_service::{Failure, FailureKind};

use crate::cli::Options;
use crate::paths::Paths;
use crate::registry::Settings;
use crate::seen_roles::SeenRoles;
use crate::selection::{self, Candidate};

/// The roles, before they are started.
pub(crate) struct Assembly {
    pub(crate) seen: SeenRoles,
    pub(crate) health: Health,
    /// The roles to run. Their child processes have been started.
    pub(crate) roles: Vec<Arc<dyn Role>>,
}

/// Reads the configuration file; without one, returns the defaults.
///
/// # Errors
/// [`ConfigError`]: the file cannot be read or is invalid.
pub(crate) fn settings(options: &Options) -> Result<Settings, ConfigError> {
    options
        .config_file()
        .map_or_else(|| Ok(Settings::default()), |file| config::load(&file))
}

/// Reads the configuration, checks which roles this machine needs, and creates them.
///
/// # Errors
/// An invalid configuration file, a state file of a newer version, or a role that cannot be
/// created.
pub(crate) fn assemble(options: &Options, paths: &Paths) -> anyhow::Result<Assembly> {
    assemble_with(&settings(options)?, options, paths)
}

/// The same with a configuration that was read before.
pub(crate) fn assemble_with(
    settings: &Settings,
    options: &Options,
    paths: &Paths,
) -> anyhow::Result<Assembly> {
    let mut seen = load_seen(&paths.state)?;
    if !paths.root.join("proc/stat").exists() {
        // Without this file most roles find nothing, as on a machine that has nothing for them.
        tracing::warn!(root = %paths.root.display(), "the kernel's files are missing below the root: mount the host's /proc there");
    }
    let health = Health::new(env!("CARGO_PKG_VERSION"));
    let mut roles = Vec::new();
    for candidate in selection::candidates(options, settings, paths, &seen) {
        roles.extend(build(&candidate, settings, paths, &mut seen, &health)?);
    }
    Ok(Assembly {
        seen,
        health,
        roles,
    })
}

/// Creates a role if this machine needs it: at a start, at a reload, and when it is found later.
///
/// # Errors
/// The role cannot be created.
pub(crate) fn build(
    candidate: &Candidate,
    settings: &Settings,
    paths: &Paths,
    seen: &mut SeenRoles,
    health: &Health,
) -> Result<Option<Arc<dyn Role>>, Failure> {
    log_candidate(candidate);
    register(candidate, seen, health);
    if !candidate.runs() {
        return Ok(None);
    }
    (candidate.kind.build)(settings, paths, health).map(Some)
}

/// Stores that a role was seen on this machine, and reports whether it is expected and active.
fn register(candidate: &Candidate, seen: &mut SeenRoles, health: &Health) {
    let (name, found) = (
        candidate.kind.name,
        candidate.found.is_ok() || candidate.is_over_limit(),
    );
    if found
        && !candidate.kind.is_configured
        && let Err(failure) = seen.add(name)
    {
        tracing::warn!(
            role = name,
            error = chain(&failure),
            "cannot store that the role was found here"
        );
    }
    let row = health.role(name);
    row.expected(candidate.expected || found);
    row.active(found);
}

/// Loads the roles that were seen before. If that fails, the exporter starts without them, except
/// if a newer version wrote them.
fn load_seen(folder: &Path) -> Result<SeenRoles, Failure> {
    SeenRoles::load(folder).or_else(|failure| {
        if failure.kind == FailureKind::Unsupported {
            return Err(failure);
        }
        tracing::warn!(
            error = chain(&failure),
            "cannot read which roles were found here before"
        );
        Ok(SeenRoles::none(folder))
    })
}

/// Logs what a role finds on this machine.
fn log_candidate(candidate: &Candidate) {
    let role = candidate.kind.name;
    match &candidate.found {
        Ok(found) => tracing::info!(role, found, "role found"),
        Err(_) if !candidate.runs() => {
            tracing::info!(role, "nothing found for the role, not starting it")
        }
        Err(failure) if candidate.is_over_limit() => {
            tracing::error!(
                role,
                error = chain(failure),
                "the role is over a limit, starting it with what fits"
            );
        }
        Err(failure) if candidate.finds_nothing() => {
            tracing::warn!(
                role,
                error = chain(failure),
                "nothing found for a role that is expected here, waiting for it"
            );
        }
        Err(failure) => {
            tracing::warn!(
                role,
                error = chain(failure),
                "cannot check what the role finds here, starting it"
            )
        }
    }
}

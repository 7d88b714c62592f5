//! The roles of a running service. They change with a new configuration, and when a role finds
//! something later.
//!
//! In both cases the new roles are created first, so that a failure changes nothing.

use std::error::Error;
use std::sync::Arc;

use gjallarhorn_service::Failure;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::role::Role;
use gjallarhorn_service::roles::Roles;

use crate::assembly::{self, Assembly};
use crate::cli::Options;
use crate::explanations::Explanations;
use crate::paths::Paths;
use crate::registry::{ROLES, Settings};
use crate::seen_roles::SeenRoles;
use crate::selection::{self, Candidate};

/// The running roles, and what is needed to create others.
pub(crate) struct RoleManager {
    options: Options,
    paths: Paths,
    settings: Settings,
    seen: SeenRoles,
    health: Health,
    roles: Roles,
    explanations: Arc<Explanations>,
    /// Names of the running roles.
    running: Vec<&'static str>,
}

impl RoleManager {
    /// Starts the roles. Must be called inside the runtime.
    ///
    /// # Errors
    /// `refused`: a thread cannot be started.
    pub(crate) fn start(
        options: &Options,
        paths: &Paths,
        assembly: Assembly,
        explanations: Arc<Explanations>,
    ) -> Result<RoleManager, Failure> {
        let Assembly {
            settings,
            seen,
            health,
            roles,
        } = assembly;
        let running = roles.iter().map(|role| role.name()).collect();
        let roles = Roles::start(roles, &health)?;
        let (options, paths) = (options.clone(), paths.clone());
        Ok(RoleManager {
            options,
            paths,
            settings,
            seen,
            health,
            roles,
            explanations,
            running,
        })
    }

    /// The configuration that is in force.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The running roles.
    pub(crate) fn roles(&self) -> &Roles {
        &self.roles
    }

    /// Reads the configuration file again, restarts the roles whose section has changed, and starts
    /// roles that find something now. Returns one line about it.
    ///
    /// # Errors
    /// The file is invalid, or a role cannot be created. Nothing changes then.
    pub(crate) fn reload(&mut self) -> Result<String, Box<dyn Error + Send + Sync>> {
        let settings = assembly::settings(&self.options)?;
        let changed = ROLES
            .iter()
            .filter(|kind| !(kind.same)(&self.settings, &settings));
        let affected = changed.filter(|kind| self.running.contains(&kind.name));
        let built: Result<Vec<_>, Failure> = affected
            .map(|kind| (kind.build)(&settings, &self.paths, &self.health))
            .collect();
        let built = built?;
        let mut restarted: Vec<&str> = built.iter().map(|role| role.name()).collect();
        built.into_iter().try_for_each(|role| self.put(role))?;
        if settings.old_metric_labels != self.settings.old_metric_labels {
            self.health.set_old_labels(settings.old_metric_labels);
            restarted.push("metrics about sources");
        }
        if settings.allow_from != self.settings.allow_from {
            restarted.push("the check of `allow-from`");
        }
        self.settings = settings;
        Ok(outcome(&restarted, &self.discover()))
    }

    /// Starts roles that did not run because they had found nothing, and do so now. Returns their
    /// names.
    pub(crate) fn discover(&mut self) -> Vec<&'static str> {
        let candidates =
            selection::candidates(&self.options, &self.settings, &self.paths, &self.seen);
        let missing = candidates
            .into_iter()
            .filter(|candidate| !self.running.contains(&candidate.kind.name));
        let found: Vec<Candidate> = missing.filter(Candidate::runs).collect();
        found
            .iter()
            .filter(|candidate| self.start_candidate(candidate))
            .map(|candidate| candidate.kind.name)
            .collect()
    }

    /// Starts a role; false if that fails.
    fn start_candidate(&mut self, candidate: &Candidate) -> bool {
        assembly::log_candidate(candidate);
        assembly::register(candidate, &mut self.seen, &self.health);
        let built = (candidate.kind.build)(&self.settings, &self.paths, &self.health);
        let started = built.and_then(|role| self.put(role));
        if let Err(failure) = &started {
            tracing::error!(
                role = candidate.kind.name,
                error = chain(failure),
                "cannot start the role"
            );
        }
        started.is_ok()
    }

    fn put(&mut self, role: Arc<dyn Role>) -> Result<(), Failure> {
        let name = role.name();
        self.roles.put(Arc::clone(&role))?;
        self.explanations.put(role);
        if !self.running.contains(&name) {
            self.running.push(name);
        }
        Ok(())
    }
}

/// One line about a reload.
fn outcome(restarted: &[&str], started: &[&str]) -> String {
    match (restarted, started) {
        ([], []) => String::from("nothing has changed"),
        (restarted, []) => format!("restarted: {}", restarted.join(", ")),
        ([], started) => format!("started: {}", started.join(", ")),
        (restarted, started) => format!(
            "restarted: {}; started: {}",
            restarted.join(", "),
            started.join(", ")
        ),
    }
}

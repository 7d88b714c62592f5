//! The roles of a running service. They change with a new configuration, and when a role finds
//! something later.
//!
//! In both cases the new roles are created first, so that a failure changes nothing.

use std::error::Error;
use std::sync::{Arc, Mutex};

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::role::Role;
use gjallarhorn_service::roles::Roles;
use gjallarhorn_service::{Failure, lock};

use crate::assembly::{self, Assembly};
use crate::cli::Options;
use crate::clients::Clients;
use crate::config_file::{ConfigFile, Content};
use crate::explanations::Explanations;
use crate::paths::Paths;
use crate::registry::{ROLES, Settings};
use crate::seen_roles::SeenRoles;
use crate::selection::{self, Candidate};
use crate::status::InForce;

type Reloaded = Result<String, Box<dyn Error + Send + Sync>>;
/// The text of the file, or why it cannot be read.
type Look = Result<Option<String>, String>;

/// The running roles, and what is needed to create others.
pub(crate) struct RoleManager {
    options: Options,
    paths: Paths,
    file: ConfigFile,
    settings: Settings,
    /// The file when it was last applied or refused.
    tried: Look,
    /// The file at the last look.
    looked: Look,
    seen: SeenRoles,
    health: Health,
    roles: Roles,
    pub(crate) in_force: Arc<Mutex<InForce>>,
    pub(crate) clients: Clients,
    pub(crate) explanations: Arc<Explanations>,
    /// Names of the running roles.
    running: Vec<&'static str>,
}

impl RoleManager {
    /// Starts the roles that were made of `content`. `refusal` says why that is not the file's.
    /// Must be called inside the runtime.
    ///
    /// # Errors
    /// `refused`: a thread cannot be started.
    pub(crate) fn start(
        options: &Options,
        paths: &Paths,
        assembly: Assembly,
        content: Content,
        refusal: Option<String>,
    ) -> Result<RoleManager, Failure> {
        let Assembly {
            seen,
            health,
            roles,
        } = assembly;
        let mut manager = RoleManager {
            options: options.clone(),
            paths: paths.clone(),
            file: ConfigFile::new(options, &paths.state),
            settings: Settings::default(),
            tried: Ok(content.text.clone()),
            looked: Ok(None),
            seen,
            running: roles.iter().map(|role| role.name()).collect(),
            explanations: Explanations::of(&roles),
            roles: Roles::start(roles, &health)?,
            health,
            in_force: Arc::default(),
            clients: Clients::default(),
        };
        manager.accept(content);
        if let Some(why) = refusal {
            tracing::error!(error = why, "starting with the last good configuration");
            // The file may come back with the text of the copy.
            manager.tried = Err(why.clone());
            manager.set_refusal(why);
        }
        Ok(manager)
    }

    /// The running roles.
    pub(crate) fn roles(&self) -> &Roles {
        &self.roles
    }

    /// Applies a changed file that is the same as at the last look, so that an editor has finished
    /// writing it.
    pub(crate) fn look_at_file(&mut self) {
        let now = self.file.text().map_err(|error| chain(&error));
        let has_stood_still = now == self.looked;
        self.looked = now;
        if !has_stood_still || self.looked == self.tried {
            return;
        }
        match self.try_file(self.looked.clone()) {
            Ok(outcome) => tracing::info!(outcome, "the changed file was applied"),
            Err(error) => tracing::error!(
                error = chain(error.as_ref()),
                "cannot apply the changed file, keeping the old configuration"
            ),
        }
    }

    /// Reads the configuration file again, restarts the roles whose section has changed, and starts
    /// roles that find something now. Returns one line about it.
    ///
    /// # Errors
    /// The file is invalid or has become empty, or a role cannot be created. Nothing changes then.
    pub(crate) fn reload(&mut self) -> Reloaded {
        self.try_file(self.file.text().map_err(|error| chain(&error)))
    }

    fn try_file(&mut self, look: Look) -> Reloaded {
        self.tried = look.clone();
        let outcome = self.apply(look);
        if let Err(error) = &outcome {
            self.set_refusal(chain(error.as_ref()));
        }
        outcome
    }

    fn apply(&mut self, look: Look) -> Reloaded {
        let content = self.file.parse(look?)?;
        if content.is_blank() && self.settings != Settings::default() {
            return Err(self.file.why_refused(&content).into());
        }
        let settings = &content.settings;
        let changed = ROLES
            .iter()
            .filter(|kind| !(kind.same)(&self.settings, settings));
        let affected = changed.filter(|kind| self.running.contains(&kind.name));
        let built: Result<Vec<_>, Failure> = affected
            .map(|kind| (kind.build)(settings, &self.paths, &self.health))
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
        self.accept(content);
        Ok(outcome(&restarted, &self.discover()))
    }

    /// Records that the roles run with this configuration.
    fn accept(&mut self, content: Content) {
        self.file.keep(&content);
        self.clients.set(&content.settings.allow_from);
        *lock(&self.in_force) = InForce {
            file: self.file.path(),
            hash: content.hash(),
            refusal: None,
        };
        self.health.set_config_refused(false);
        self.settings = content.settings;
    }

    fn set_refusal(&self, refusal: String) {
        lock(&self.in_force).refusal = Some(refusal);
        self.health.set_config_refused(true);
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

#[cfg(test)]
mod tests;

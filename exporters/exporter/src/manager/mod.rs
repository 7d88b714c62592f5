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
use crate::refusal::Refusal;
use crate::seen_roles::SeenRoles;
use crate::selection::{self, Candidate};
use crate::status::InForce;

type Reloaded = Result<String, Box<dyn Error + Send + Sync>>;

/// The running roles, and what is needed to create others.
pub(crate) struct RoleManager {
    options: Options,
    paths: Paths,
    file: ConfigFile,
    /// What the roles run with.
    content: Content,
    /// The hash of the file at the last look.
    looked: Option<u64>,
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
    /// Starts the roles that were made of `content`, which may be the last good file. Must be
    /// called inside the runtime.
    ///
    /// # Errors
    /// `refused`: a thread cannot be started.
    pub(crate) fn start(
        options: &Options,
        paths: &Paths,
        assembly: Assembly,
        content: Content,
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
            content: Content::default(),
            looked: None,
            seen,
            running: roles.iter().map(|role| role.name()).collect(),
            explanations: Explanations::of(&roles),
            roles: Roles::start(roles, &health)?,
            health,
            in_force: Arc::default(),
            clients: Clients::default(),
        };
        manager.accept(content);
        // A file that is refused may be the same as a copy that an earlier release has kept.
        let file = manager.file.after(&manager.content);
        if !file.is_ok_and(|file| file.hash() == manager.content.hash()) {
            manager.reload_and_log();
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
        let now = self.file.hash();
        let has_stood_still = now == self.looked;
        self.looked = now;
        if has_stood_still && now != lock(&self.in_force).tried {
            self.reload_and_log();
        }
    }

    fn reload_and_log(&mut self) {
        match self.reload() {
            Ok(outcome) => tracing::info!(outcome, "the changed file was applied"),
            Err(error) => tracing::error!(
                error = chain(error.as_ref()),
                "cannot use the file, the last good configuration runs"
            ),
        }
    }

    /// Reads the configuration file again, restarts or stops the roles whose section has changed,
    /// and starts roles that find something now. Returns one line about it.
    ///
    /// # Errors
    /// The file is refused, or a role cannot be created. Nothing changes then.
    pub(crate) fn reload(&mut self) -> Reloaded {
        let tried = self.file.hash();
        self.apply().map_err(|Refusal { mistake, error }| {
            let mut in_force = lock(&self.in_force);
            in_force.tried = tried;
            in_force.refusal = Some(format!("{error:#}"));
            self.health.set_config_mistake(&in_force.file, &mistake);
            error.into()
        })
    }

    fn apply(&mut self) -> Result<String, Refusal> {
        let content = self.file.after(&self.content)?;
        let settings = &content.settings;

        let mut built = Vec::new();
        for candidate in selection::candidates(&self.options, settings, &self.paths, &self.seen) {
            if !(candidate.kind.same)(&self.content.settings, settings) {
                let role = assembly::build(
                    &candidate,
                    settings,
                    &self.paths,
                    &mut self.seen,
                    &self.health,
                )?;
                built.push((candidate.kind.name, role));
            }
        }

        let mut changes = Changes::default();
        for (name, role) in built {
            match (role, self.running.contains(&name)) {
                (Some(role), true) => changes.restarted.push(self.put(role)?),
                (Some(role), false) => changes.started.push(self.put(role)?),
                (None, true) => changes.stopped.push(self.remove(name)),
                (None, false) => {}
            }
        }
        if settings.allow_from != self.content.settings.allow_from {
            changes.restarted.push("the check of `allow-from`");
        }

        self.accept(content);
        changes.started.extend(self.discover());
        Ok(changes.line())
    }

    /// Records that the roles run with this configuration.
    fn accept(&mut self, content: Content) {
        self.file.keep(&content);
        self.clients.set(&content.settings.allow_from);
        *lock(&self.in_force) = InForce {
            file: self.file.path(),
            hash: content.hash(),
            tried: Some(content.hash()),
            refusal: None,
        };
        self.health.set_config_refused(false);
        self.content = content;
    }

    /// Starts roles that did not run because they had found nothing, and do so now. Returns their
    /// names.
    pub(crate) fn discover(&mut self) -> Vec<&'static str> {
        let candidates = selection::candidates(
            &self.options,
            &self.content.settings,
            &self.paths,
            &self.seen,
        );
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
        let settings = &self.content.settings;
        let built = assembly::build(
            candidate,
            settings,
            &self.paths,
            &mut self.seen,
            &self.health,
        );
        let started = built.and_then(|role| role.map(|role| self.put(role)).transpose());
        if let Err(failure) = &started {
            tracing::error!(
                role = candidate.kind.name,
                error = chain(failure),
                "cannot start the role"
            );
        }
        started.is_ok()
    }

    /// Starts a role in the place of one of the same name, and returns that name.
    fn put(&mut self, role: Arc<dyn Role>) -> Result<&'static str, Failure> {
        let name = role.name();
        self.roles.put(Arc::clone(&role))?;
        self.explanations.put(role);
        if !self.running.contains(&name) {
            self.running.push(name);
        }
        Ok(name)
    }

    /// Stops a role, and returns its name.
    fn remove(&mut self, name: &'static str) -> &'static str {
        self.roles.remove(name);
        self.explanations.remove(name);
        self.running.retain(|other| *other != name);
        name
    }
}

/// What a reload has done.
#[derive(Default)]
struct Changes {
    restarted: Vec<&'static str>,
    started: Vec<&'static str>,
    stopped: Vec<&'static str>,
}

impl Changes {
    fn line(&self) -> String {
        let mut parts = Vec::new();
        for (verb, names) in [
            ("restarted", &self.restarted),
            ("started", &self.started),
            ("stopped", &self.stopped),
        ] {
            if !names.is_empty() {
                parts.push(format!("{verb}: {}", names.join(", ")));
            }
        }

        if parts.is_empty() {
            return String::from("nothing has changed");
        }
        parts.join("; ")
    }
}

#[cfg(test)]
mod tests;

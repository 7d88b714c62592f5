//! Reloads the configuration: routes, timing and secrets can change while the router runs.
//!
//! Everything else needs a restart. A file that changes more is refused, and nothing changes.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{Event, TargetName};
use gjallarhorn_service::config::{config_file, load};
use gjallarhorn_service::secret::environment;
use tokio::task::JoinSet;
use tracing::{info, warn};

use super::{boot, metrics_page};
use crate::config::{Config, File, NewerKeys, check, check_newer, deprecated};
use crate::event_loop::EventSender;
use crate::pages::access;
use crate::secrets::Secrets;
use crate::shared::Shared;

/// How often secret files are looked at.
const LOOK: Duration = Duration::from_secs(30);

/// The configuration file that is read when none is named.
pub const DEFAULT_FILE: &str = "/etc/gjallarhorn/router.yaml";

/// Where the configuration comes from.
#[derive(Clone, Debug, Default)]
pub struct Source {
    /// The file named by `--config`.
    pub path: Option<PathBuf>,
    /// Flags that override the file.
    pub overrides: Overrides,
    /// `--allow-unauthenticated` is set.
    pub allow_unauthenticated: bool,
}

/// Flags that override the file.
#[derive(Clone, Debug, Default)]
pub struct Overrides {
    /// Addresses.
    pub listen: Vec<String>,
    /// The state directory.
    pub state_dir: Option<PathBuf>,
}

impl Source {
    /// The file that is read: the named one, else [`DEFAULT_FILE`] if there is one. Without a file
    /// the defaults apply.
    #[must_use]
    pub fn file(&self) -> Option<PathBuf> {
        config_file(self.path.as_deref(), Path::new(DEFAULT_FILE))
    }

    /// One sentence for each deprecated key in the file.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        self.file()
            .and_then(|path| load(&path).ok())
            .map(|file| deprecated::warnings(&file))
            .unwrap_or_default()
    }

    /// Reads and checks the configuration.
    ///
    /// # Errors
    /// In whole sentences: what is wrong and where.
    pub fn read(&self) -> Result<Config, Box<dyn Error + Send + Sync>> {
        Ok(self.read_all()?.0)
    }

    /// The same with the newer keys.
    pub(crate) fn read_all(&self) -> Result<(Config, NewerKeys), Box<dyn Error + Send + Sync>> {
        let file = self.file();
        let (mut config, newer) = match &file {
            Some(path) => load::<File>(path)?.split(),
            None => File::default().split(),
        };
        if !self.overrides.listen.is_empty() {
            config.listen.clone_from(&self.overrides.listen);
        }
        if let Some(directory) = &self.overrides.state_dir {
            config.state_dir.clone_from(directory);
        }
        let wrong = [
            check(&config, self.allow_unauthenticated),
            check_newer(&config, &newer),
        ]
        .concat();
        if wrong.is_empty() {
            return Ok((config, newer));
        }
        let place = file.map_or_else(String::new, |path| format!("{}: ", path.display()));
        Err(wrong
            .iter()
            .map(|complaint| format!("{place}{complaint}"))
            .collect::<Vec<_>>()
            .join("\n")
            .into())
    }
}

/// What SIGHUP does.
pub fn reloader(
    source: Source,
    running: Arc<Config>,
    shared: Arc<Shared>,
    events: EventSender,
    secrets: Arc<Secrets>,
) -> impl FnMut() -> Result<String, Box<dyn Error + Send + Sync>> + Send + 'static {
    move || {
        let (config, newer) = source.read_all()?;
        source
            .warnings()
            .iter()
            .for_each(|warning| warn!("{warning}"));
        if let Some(section) = running.needs_restart(&config) {
            return Err(format!(
                "`{section}` has changed, and that needs a restart; nothing was changed"
            )
            .into());
        }
        let policy = boot::policy(&config).map_err(|error| error.to_string())?;
        let configured = {
            let mut engine = shared.engine();
            engine.set_policy(policy);
            engine.configured()
        };
        events.submit_blocking(configured)?;
        if let Some(event) = apply_newer_keys(&shared, &config, newer) {
            events.submit_blocking(event)?;
        }
        configure_pages(&shared, &config);
        let secrets = secrets.refresh(&environment);
        shared.announce(u64::MAX);
        Ok(format!(
            "routes and timing are in force, {secrets} secrets have changed"
        ))
    }
}

/// Puts the newer keys into force. Returns the event that the engine needs for that.
pub(super) fn apply_newer_keys(
    shared: &Shared,
    config: &Config,
    newer: NewerKeys,
) -> Option<Event> {
    *shared.weekly_report() = newer.weekly_report.into_iter().map(TargetName).collect();
    let targets = config.discord.keys().filter(|_| newer.reactions);
    shared
        .engine()
        .read_reactions(targets.cloned().map(TargetName).collect())
}

/// Gives the pages their path and their warnings, and logs these.
pub(super) fn configure_pages(shared: &Shared, config: &Config) {
    let url = config
        .external_url
        .as_deref()
        .and_then(|url| url::Url::parse(url).ok())
        .filter(url::Url::has_host);
    let mut site = shared.site();
    site.prefix = url
        .map(|url| url.path().trim_end_matches('/').to_owned())
        .unwrap_or_default();
    site.warnings = access::warnings_with(config, site.has_users);
    site.warnings.iter().for_each(|warning| warn!("{warning}"));
}

/// Looks at the secret files now and then; a target that was stopped for its secret is tried again
/// with the new one.
pub fn watch_secrets(
    secrets: Arc<Secrets>,
    shared: Arc<Shared>,
    events: EventSender,
    tasks: &mut JoinSet<()>,
) {
    tasks.spawn(async move {
        loop {
            tokio::time::sleep(LOOK).await;
            let looking = secrets.clone();
            let changed = tokio::task::spawn_blocking(move || looking.refresh(&environment))
                .await
                .unwrap_or(0);
            if changed == 0 {
                continue;
            }
            info!(changed, "secrets were read again");
            for (target, _) in metrics_page::targets(&shared)
                .into_iter()
                .filter(|(_, status)| status.stopped)
            {
                let _ = events.submit(Event::Resumed { target }, Vec::new()).await;
            }
        }
    });
}

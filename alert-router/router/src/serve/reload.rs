//! Where the configuration comes from, and the secrets that change while the router runs.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::Event;
use gjallarhorn_service::config::{config_file, load, load_with_text};
use gjallarhorn_service::secret::environment;
use tokio::task::JoinSet;
use tracing::info;

use super::{boot, metrics_page};
use crate::config::{Config, File, NewerKeys, check, check_newer, deprecated};
use crate::event_loop::EventSender;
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

/// A configuration that was checked.
#[derive(Clone, Debug, Default)]
pub(crate) struct Content {
    pub(crate) config: Config,
    pub(crate) newer: NewerKeys,
    /// The keys and values of its file, without comments.
    pub(super) text: String,
    /// One sentence for each deprecated key.
    pub(super) warnings: Vec<String>,
}

impl Source {
    /// The file that is read if it exists.
    pub(super) fn usual_path(&self) -> &Path {
        self.path.as_deref().unwrap_or(Path::new(DEFAULT_FILE))
    }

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
        Ok(self.content()?.config)
    }

    /// The same with the newer keys.
    pub(crate) fn content(&self) -> Result<Content, Box<dyn Error + Send + Sync>> {
        let file = self.file();
        let (keys, text) = match &file {
            Some(path) => load_with_text::<File>(path)?,
            None => Default::default(),
        };
        let (mut config, newer) = keys.split();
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
            return Ok(Content {
                config,
                newer,
                text,
                warnings: self.warnings(),
            });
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

/// A reload that applies only routes, timing and secrets, and refuses a file that changes more.
#[deprecated(since = "0.4.0", note = "`serve::run` applies the whole file")]
pub fn reloader(
    source: Source,
    running: Arc<Config>,
    shared: Arc<Shared>,
    events: EventSender,
    secrets: Arc<Secrets>,
) -> impl FnMut() -> Result<String, Box<dyn Error + Send + Sync>> + Send + 'static {
    move || {
        let config = source.read()?;
        let mut applied = Config::clone(&running);
        applied.routes.clone_from(&config.routes);
        applied.inhibit_rules.clone_from(&config.inhibit_rules);
        applied.timing.clone_from(&config.timing);
        applied.external_url.clone_from(&config.external_url);
        if applied != config {
            return Err("more than routes and timing has changed; nothing was changed".into());
        }
        let policy = boot::policy(&config).map_err(|error| error.to_string())?;
        shared.engine().set_policy(policy);
        let configured = shared.engine().configured();
        events.submit_blocking(configured)?;
        let secrets = secrets.refresh(&environment);
        Ok(format!(
            "routes and timing are in force, {secrets} secrets have changed"
        ))
    }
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

//! The parts of the running router, started with the released [`Config`].

use std::error::Error;
use std::sync::Arc;

use anyhow::Result;
use gjallarhorn_engine::{Event, Policy};
use gjallarhorn_service::http::{Listeners, WebConfig};
use gjallarhorn_service::secret::environment;
use tokio::task::JoinSet;

use super::config::Config;
use crate::api::alertmanager::Alertmanagers;
use crate::config::Partner;
use crate::event_loop::EventSender;
use crate::graph::Graphs;
use crate::journal::load::StoredRateLimit;
use crate::journal::retention::Keep;
use crate::journal::writer::Note;
use crate::journal::{Entry, JournalError, Writer};
use crate::pages::wall::prometheus::Prometheus;
use crate::partner::client::PartnerClient;
use crate::secrets::{Credentials, Secrets};
use crate::serve::boot::{current_policy, restore, retention};
use crate::serve::reload::Source;
use crate::serve::settings::{Loader, Settings};
use crate::serve::sockets::Sockets;
use crate::serve::{heartbeat, serve};
use crate::shared::Shared;

/// Everything that can fail before the event loop starts.
#[derive(Debug)]
pub struct Prepared {
    /// The configuration, checked.
    pub config: Config,
    /// Its secrets and certificates.
    pub credentials: Credentials,
    /// The sockets.
    pub listeners: Listeners,
    /// TLS and users, from the file of `--web.config.file`.
    pub web_config: Option<WebConfig>,
    /// Where the configuration was read from, to read it again.
    pub source: Source,
}

/// Serves until the process is told to stop.
///
/// # Errors
/// What keeps the router from starting. A journal that cannot be opened does not.
pub async fn run(prepared: Prepared) -> Result<()> {
    let sockets = Sockets::bound(prepared.listeners, &prepared.config.listen);
    let loader = Loader {
        web_file: prepared
            .web_config
            .as_ref()
            .map(|file| file.path().to_owned()),
        source: prepared.source,
    };
    // Only the file has the newer keys.
    let mut content = loader.source.content().unwrap_or_default();
    content.config = prepared.config.with(content.config);
    let settings = Settings::new(content, prepared.credentials, prepared.web_config)?;
    serve(loader, settings, sockets).await
}

/// A reload that applies only routes, timing and secrets, and refuses a file that changes more.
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
        let policy = policy(&config).map_err(|error| error.to_string())?;
        shared.engine().set_policy(policy);
        let configured = shared.engine().event_for_policy();
        events.submit_blocking(configured)?;
        let secrets = secrets.refresh(&environment);
        Ok(format!(
            "routes and timing are in force, {secrets} secrets have changed"
        ))
    }
}

impl Source {
    /// Reads and checks the configuration. An error says in whole sentences what is wrong.
    pub fn read(&self) -> Result<Config, Box<dyn Error + Send + Sync>> {
        Ok(self.config()?.into())
    }
}

/// The restored state.
#[derive(Debug)]
pub struct Booted {
    /// The engine and what is shared with it.
    pub shared: Arc<Shared>,
    /// The number of the newest event.
    pub seq: u64,
    /// Ledger rows of the replay; they may be on the disk already.
    pub rows: Vec<Entry>,
    /// Events to process first: about interrupted attempts, and about the targets of the
    /// configuration.
    pub first: Vec<Event>,
    /// Rate limits that were announced to an earlier process.
    pub rate_limits: Vec<StoredRateLimit>,
    /// What was noticed when the journal was opened, or why it cannot be read.
    pub opened: Result<Note, JournalError>,
}

/// Opens the journal and replays it.
pub async fn boot(writer: &mut Writer, policy: Policy, config: &Config) -> Result<Booted> {
    let restored = restore(writer, policy, &config.current()).await?;
    Ok(Booted {
        shared: restored.shared,
        seq: restored.seq,
        rows: restored.rows,
        first: restored.first.into_iter().map(Event::from).collect(),
        rate_limits: restored.rate_limits,
        opened: restored.opened,
    })
}

/// The engine's policy, with the links and the time zone of this machine.
pub fn policy(config: &Config) -> Result<Policy> {
    current_policy(&config.current())
}

/// The retention of the journal.
#[must_use]
pub fn keep(config: &Config) -> Keep {
    retention(&config.current())
}

/// Starts the heartbeats without their `extra_root_file`.
pub fn start(
    config: &Config,
    shared: Arc<Shared>,
    secrets: Arc<Secrets>,
    tasks: &mut JoinSet<()>,
) -> Result<()> {
    start_with(config, shared, &secrets.into(), tasks)
}

/// Starts the heartbeats, if they are configured.
pub fn start_with(
    config: &Config,
    shared: Arc<Shared>,
    credentials: &Credentials,
    tasks: &mut JoinSet<()>,
) -> Result<()> {
    heartbeat::spawn(&config.current(), shared, credentials, tasks)
}

/// Starts to watch the partner, if there is one.
pub fn start_partner(
    config: &Config,
    credentials: &Credentials,
    shared: &Arc<Shared>,
    events: &EventSender,
    tasks: &mut JoinSet<()>,
) -> Result<()> {
    crate::partner::watch::spawn(&config.current(), credentials, shared, events, tasks)
}

impl PartnerClient {
    /// A client for this partner.
    pub fn new(partner: &Partner, config: &Config, credentials: &Credentials) -> Result<Self> {
        Self::from_config(partner, &config.current(), credentials)
    }
}

impl Alertmanagers {
    /// Those of the configuration; `None` if it has none.
    pub fn of(config: &Config, credentials: &Credentials) -> Result<Option<Self>> {
        Self::from_config(&config.current(), credentials)
    }
}

impl Graphs {
    /// `None` if the configuration has no Prometheus.
    pub fn of(
        config: &Config,
        credentials: &Credentials,
        shared: &Arc<Shared>,
    ) -> Result<Option<Arc<Self>>, gjallarhorn_client::Error> {
        Self::from_config(&config.current(), credentials, shared)
    }
}

impl Prometheus {
    /// That of the configuration; `None` if it has none.
    pub fn of(
        config: &Config,
        credentials: &Credentials,
    ) -> Result<Option<Self>, gjallarhorn_client::Error> {
        Self::from_config(&config.current(), credentials)
    }
}

/// Escapes text for HTML.
#[must_use]
pub fn escape(text: &str) -> String {
    let Ok(escaped) = askama::filters::escape(text, askama::filters::Html);
    escaped.to_string()
}

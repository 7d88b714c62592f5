//! The running router: all parts are created and connected here, and all HTTP routes.
//!
//! [`boot`] restores the engine from the journal. [`run`] starts everything, and stops it in the
//! order in which nothing is lost: first the HTTP server, then the workers, then the event loop.

pub mod boot;
mod chain;
pub mod compare;
pub mod heartbeat;
pub mod metrics_page;
mod reactions;
pub mod reload;
mod scrapes;
mod weekly;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_engine::{Limits, Timestamp};
use gjallarhorn_service::health::Health;
use gjallarhorn_service::http::{About, Answer, Head, Listeners, Route, Site, WebConfig, page};
use gjallarhorn_service::program::Program;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tracing::{info, warn};

use crate::api::alertmanager::Alertmanagers;
use crate::auth::Authentication;
use crate::config::Config;
use crate::endpoint::{self, DeliveryIds, WebhookEndpoint};
use crate::event_loop::{EventLoop, EventSender};
use crate::graph::Graphs;
use crate::journal::Writer;
use crate::ledger::LedgerError;
use crate::ledger::reader::LedgerReader;
use crate::pages::Controls;
use crate::pages::access::Access;
use crate::pages::actions::Actions;
use crate::pages::alert::AlertPages;
use crate::pages::login::Login;
use crate::pages::signed::Key;
use crate::pages::wall::prometheus::Prometheus;
use crate::secrets::{Credentials, Secrets};
use crate::shared::Shared;
use crate::targets::{discord, preview};
use crate::worker::Workers;
use crate::{ledger, pages, partner};

/// The released path of [`ledger::reader`].
pub use crate::ledger::reader as from_ledger;

/// How long notifications in flight may take to be answered while the router shuts down.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(3);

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
    pub source: reload::Source,
}

/// Serves until the process is told to stop.
///
/// # Errors
/// What keeps the router from starting. A journal that cannot be opened does not.
#[expect(clippy::too_many_lines, reason = "it starts each part, in order")]
pub async fn run(prepared: Prepared) -> Result<()> {
    let Prepared {
        config,
        credentials,
        listeners,
        web_config,
        source,
    } = prepared;
    let secrets = credentials.secrets.clone();
    let policy = boot::policy(&config)?;
    let mut writer = Writer::start(&config.state_dir).context("start the journal's thread")?;
    let booted = boot::boot(&mut writer, policy, &config).await?;
    let (stop, stopped) = watch::channel(false);
    let shared = booted.shared;
    let (mut event_loop, events) =
        EventLoop::new(shared.clone(), writer, booted.seq, boot::keep(&config));
    event_loop
        .begin(booted.rows, booted.first, booted.opened)
        .await;
    let event_loop = tokio::spawn(event_loop.run(stopped));
    // `Prepared` was released without the newer keys.
    let newer = source
        .read_all()
        .map(|(_, newer)| newer)
        .unwrap_or_default();
    if let Some(event) = reload::apply_newer_keys(&shared, &config, newer) {
        events.submit(event, Vec::new()).await?;
    }

    let mut workers = Workers::new(
        shared.clone(),
        events.clone(),
        credentials.clone(),
        booted.rate_limits,
    );
    let graphs = Graphs::of(&config, &credentials, &shared).context("prometheus")?;
    workers.draw_with(graphs.clone().map(Graphs::for_messages));
    // Reactions and the weekly report share the webhooks of Discord with its workers.
    let webhooks = discord::start(&config.discord, &mut workers)?;
    let other_kinds = Config {
        discord: [].into(),
        ..config.clone()
    };
    other_kinds
        .sections()
        .into_iter()
        .try_for_each(|section| section.start(&mut workers))?;
    // These have nothing to finish: they are aborted at the end.
    let mut others = JoinSet::new();
    heartbeat::start_with(&config, shared.clone(), &credentials, &mut others)?;
    reload::watch_secrets(secrets.clone(), shared.clone(), events.clone(), &mut others);

    let endpoint = endpoint(&config, &shared, &events, &secrets);
    endpoint::refusals::start(endpoint.clone(), &mut others);
    let alertmanagers = Alertmanagers::of(&config, &credentials)?;
    if let Some(alertmanagers) = alertmanagers.clone() {
        compare::start(alertmanagers, endpoint.clone(), &mut others);
    }
    for webhook in &webhooks {
        others.spawn(reactions::run(
            webhook.clone(),
            alertmanagers.clone(),
            events.clone(),
        ));
    }
    partner::watch::start(&config, &credentials, &shared, &events, &mut others)?;
    let for_partner = partner::endpoint::route(&shared, &endpoint.authentication);
    let prometheus = Arc::new(Prometheus::of(&config, &credentials).context("prometheus")?);
    chain::start(
        alertmanagers.clone(),
        prometheus.clone(),
        shared.clone(),
        events.clone(),
        &mut others,
    );
    let config = Arc::new(config);
    shared.site().has_users = web_config.as_ref().is_some_and(WebConfig::has_users);
    reload::configure_pages(&shared, &config);
    let access = Arc::new(Access {
        needs_login: config.login == Some(true),
        key: Key::open(&config.state_dir).ok(),
        authentication: endpoint.authentication.clone(),
        shared: shared.clone(),
    });
    let ledger = LedgerReader::new(config.state_dir.clone(), shared.clone(), secrets.clone());
    let site = read_only_site(&shared, &secrets, &ledger, endpoint).route(for_partner);
    let site = site.route(pages::wall::route(&shared, &secrets, &prometheus));
    scrapes::start(
        prometheus.clone(),
        shared.clone(),
        events.clone(),
        &mut others,
    )
    .await;
    let controls = Arc::new(Controls {
        access,
        shared: shared.clone(),
        events: events.clone(),
        prometheus,
    });
    let mail = config.mail.clone();
    others.spawn(
        weekly::Reporter {
            controls: controls.clone(),
            ledger: ledger.clone(),
            webhooks,
            mail,
            credentials,
        }
        .run(),
    );
    let site = with_controls(
        site,
        AlertPages {
            controls,
            ledger,
            alertmanagers,
            graphs,
            secrets: secrets.clone(),
        },
    );
    let reloader = reload::reloader(source, config, shared, events.clone(), secrets);
    let served = Program::new(site, listeners)
        .web_config(web_config)
        .reload(reloader)
        .run()
        .await;

    workers.finish(SHUTDOWN_TIMEOUT).await;
    others.shutdown().await;
    drop(events);
    let _ = stop.send(true);
    if tokio::time::timeout(SHUTDOWN_TIMEOUT * 2, event_loop)
        .await
        .is_err()
    {
        warn!(
            "the last rows were not written in time, the next start replays them from the journal"
        );
    }
    info!("stopped");
    Ok(served?)
}

fn endpoint(
    config: &Config,
    shared: &Arc<Shared>,
    events: &EventSender,
    secrets: &Arc<Secrets>,
) -> Arc<WebhookEndpoint> {
    let bytes = usize::try_from(config.endpoint.max_body.get()).unwrap_or(usize::MAX);
    Arc::new(WebhookEndpoint {
        events: events.clone(),
        shared: shared.clone(),
        authentication: Authentication::new(&config.endpoint, secrets.clone()),
        ids: DeliveryIds::default(),
        limits: Limits {
            bytes,
            ..Limits::default()
        },
    })
}

/// Adds all routes that mute alerts, and guards the reload.
fn with_controls(mut site: Site, alerts: AlertPages) -> Site {
    let (controls, alertmanagers) = (&alerts.controls.clone(), alerts.alertmanagers.clone());
    let Controls {
        access,
        shared,
        events,
        ..
    } = &**controls;
    let mut routes = vec![
        endpoint::maintenance::guarded(controls),
        pages::history::route(controls, &alerts.ledger),
    ];
    routes.extend(alerts.routes());
    routes.extend(Login::routes(access));
    routes.extend(pages::close::routes(controls));
    routes.push(pages::overview::route(controls));
    if let Some(key) = access.key.clone() {
        routes.extend(
            Actions {
                key,
                shared: shared.clone(),
                events: events.clone(),
                alertmanagers,
            }
            .routes(),
        );
        routes.extend(pages::maintenance::routes(controls));
    }
    if access.needs_login {
        let access = access.clone();
        site = site.reload_guard(move |head| access.command(head));
    }
    routes.into_iter().fold(site, Site::route)
}

/// The webhook endpoint, `/v1/maintenance`, and the pages that need only the engine and the ledger.
#[must_use]
pub fn site(
    shared: &Arc<Shared>,
    secrets: &Arc<Secrets>,
    state_dir: PathBuf,
    endpoint: Arc<WebhookEndpoint>,
) -> Site {
    let maintenance = endpoint::maintenance::route(&endpoint);
    let ledger = LedgerReader::new(state_dir, shared.clone(), secrets.clone());
    let history = ledger.route("/history", pages::history::page, pages::answer);
    read_only_site(shared, secrets, &ledger, endpoint)
        .route(maintenance)
        .route(history)
}

/// The webhook endpoint, and the pages that change nothing.
fn read_only_site(
    shared: &Arc<Shared>,
    secrets: &Arc<Secrets>,
    ledger: &Arc<LedgerReader>,
    endpoint: Arc<WebhookEndpoint>,
) -> Site {
    let about = About {
        name: "gjallarhorn-router",
        version: env!("CARGO_PKG_VERSION"),
        about: "Sends alerts to Discord, mail, ntfy, Slack and Telegram without losing one.",
    };
    let health = Health::new(env!("CARGO_PKG_VERSION"));
    let (metrics, ready, prefix) = (shared.clone(), shared.clone(), shared.clone());
    Site::new(about)
        .metrics(page(move || metrics_page::page(&metrics, &health)))
        .ready(Arc::new(move || {
            ready
                .journal()
                .failing
                .map_or(Ok(()), |reason| Err(format!("journal: {reason}")))
        }))
        .prefix(move || prefix.prefix())
        .route(endpoint.senders_route())
        .route(endpoint.route())
        .route(shown("/", shared, secrets, pages::status::page))
        .route(shown("/preview", shared, secrets, preview::page::page))
        .route(pages::runbooks::route())
        .route(ledger.route("/v1/ledger", since, |json| Answer::json(200, json)))
}

fn shown(
    path: &str,
    shared: &Arc<Shared>,
    secrets: &Arc<Secrets>,
    make: fn(&Shared, &Head) -> String,
) -> Route {
    let (shared, secrets) = (shared.clone(), secrets.clone());
    Route::get(path, move |request| {
        let page = secrets.scrub(&make(&shared, &request.head));
        std::future::ready(pages::answer(page))
    })
}

/// `GET /v1/ledger?since=SEQ`: what happened, as JSON.
fn since(directory: &Path, head: &Head, _now: Timestamp) -> Result<String, LedgerError> {
    ledger::since(
        directory,
        head.query("since")
            .and_then(|text| text.parse().ok())
            .unwrap_or(0),
    )
}

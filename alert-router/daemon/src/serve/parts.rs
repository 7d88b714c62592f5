//! The parts that depend on the configuration: workers, background tasks, and all HTTP routes. A
//! reload stops them and starts new ones.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context, Result};
use gjallarhorn_engine::{Limits, Part, TargetName, Timestamp};
use gjallarhorn_service::health::Health;
use gjallarhorn_service::http::{About, Answer, Head, Route, Site, page};
use tokio::task::JoinSet;

use super::running::Running;
use super::settings::{Settings, without_secret};
use super::{
    SHUTDOWN_TIMEOUT, chain, compare, heartbeat, metrics_page, own_disk, reactions, reload,
    scrapes, weekly,
};
use crate::api::alertmanager::Alertmanagers;
use crate::auth::Authentication;
use crate::config::file::Config;
use crate::endpoint::{self, DeliveryIds, WebhookEndpoint};
use crate::event_loop::EventSender;
use crate::graph::Graphs;
use crate::ledger::LedgerError;
use crate::ledger::reader::LedgerReader;
use crate::pages::Controls;
use crate::pages::access::Access;
use crate::pages::actions::Actions;
use crate::pages::alert::AlertPages;
use crate::pages::login::Login;
use crate::pages::muted::Mutes;
use crate::pages::signed::Key;
use crate::pages::wall::prometheus::Prometheus;
use crate::secrets::Secrets;
use crate::shared::Shared;
use crate::targets::discord::transport::Webhook;
use crate::targets::{discord, preview};
use crate::worker::Workers;
use crate::{ledger, pages, partner};

/// What runs beside the HTTP server.
pub(super) struct Parts {
    workers: Workers,
    /// These have nothing to finish: they are aborted at the end.
    pub(super) others: JoinSet<()>,
}

impl Parts {
    /// Starts them, and returns their routes too.
    pub(super) async fn start(
        settings: &Settings,
        shared: &Arc<Shared>,
        events: &EventSender,
    ) -> Result<(Parts, Site)> {
        let config = &settings.content.config;
        let credentials = &settings.credentials;
        let secrets = &credentials.secrets;
        configure(settings, shared, events).await?;
        let graphs = Graphs::from_config(config, credentials, shared).context("prometheus")?;
        let (workers, webhooks) = workers(settings, shared, events, graphs.clone())?;
        let endpoint = endpoint(config, shared, events, secrets);
        let alertmanagers = Alertmanagers::from_config(config, credentials)?;
        let api = crate::api::prometheus::connect(config, credentials).context("prometheus")?;
        let prometheus = Arc::new(api.clone().map(Prometheus::new));
        let access = Arc::new(Access {
            needs_login: config.needs_login(),
            key: Key::open(&config.state_dir).ok(),
            authentication: endpoint.authentication.clone(),
            shared: shared.clone(),
        });
        let controls = Arc::new(Controls {
            access: access.clone(),
            shared: shared.clone(),
            events: events.clone(),
            prometheus: prometheus.clone(),
        });
        let ledger = LedgerReader::new(config.state_dir.clone(), shared.clone(), secrets.clone());
        let mutes = Mutes::new(shared.clone(), alertmanagers.clone());

        let mut others = JoinSet::new();
        heartbeat::spawn(config, shared.clone(), credentials, &mut others)?;
        reload::watch_secrets(secrets.clone(), shared.clone(), events.clone(), &mut others);
        let state_dir = config.state_dir.clone();
        others.spawn(own_disk::watch(state_dir, shared.clone(), events.clone()));
        endpoint::refusals::start(endpoint.clone(), &mut others);
        if let Some(alertmanagers) = alertmanagers.clone() {
            compare::start(alertmanagers, endpoint.clone(), &mut others);
        }
        for webhook in &webhooks {
            others.spawn(reactions::run(webhook.clone(), events.clone()));
        }
        partner::watch::spawn(config, credentials, shared, events, &mut others)?;
        chain::start(
            alertmanagers.clone(),
            api.clone(),
            shared.clone(),
            events.clone(),
            &mut others,
        );
        scrapes::start(api.clone(), shared.clone(), events.clone(), &mut others).await;
        let reporter = weekly::Reporter {
            controls: controls.clone(),
            ledger: ledger.clone(),
            mutes: mutes.clone(),
            webhooks,
            mail: config.mail.clone(),
            credentials: credentials.clone(),
        };
        others.spawn(reporter.run());

        let for_partner = partner::endpoint::route(shared, &endpoint.authentication);
        let running = Running::of(&settings.content);
        let site = read_only_site(shared, secrets, &ledger, endpoint, &mutes)
            .route(for_partner)
            .route(running.route(&access))
            .route(pages::wall::route(shared, secrets, &prometheus, &mutes));
        let alerts = AlertPages {
            controls,
            ledger,
            alertmanagers,
            graphs,
            secrets: secrets.clone(),
        };
        Ok((
            Parts { workers, others },
            with_controls(site, alerts, &mutes),
        ))
    }

    /// Notifications in flight get some seconds to be answered.
    pub(super) async fn stop(mut self) {
        self.workers.finish(SHUTDOWN_TIMEOUT).await;
        self.others.shutdown().await;
    }
}

/// Tells the engine and the pages what the policy does not say.
async fn configure(settings: &Settings, shared: &Shared, events: &EventSender) -> Result<()> {
    let config = &settings.content.config;
    *shared.weekly_report() = config
        .weekly_report
        .iter()
        .cloned()
        .map(TargetName)
        .collect();
    let mut with_reactions = Vec::new();
    if config.reactions {
        with_reactions.extend(config.discord.keys().cloned().map(TargetName));
    }
    let reactions = shared.engine().event_for_reaction_targets(with_reactions);
    let fault = shared
        .engine()
        .event_for_fault(Part::Configuration, settings.fault.clone());
    for event in reactions.into_iter().chain(fault) {
        events.apply(event).await?;
    }

    let url = config.external_url.as_deref().map(url::Url::parse);
    let mut site = shared.site();
    site.prefix = match url {
        Some(Ok(url)) if url.has_host() => url.path().trim_end_matches('/').to_owned(),
        _ => String::new(),
    };
    Ok(())
}

/// Starts the workers. Reactions and the weekly report share the webhooks of Discord with them.
fn workers(
    settings: &Settings,
    shared: &Arc<Shared>,
    events: &EventSender,
    graphs: Option<Arc<Graphs>>,
) -> Result<(Workers, Vec<Webhook>)> {
    let config = &settings.content.config;
    let rate_limits = shared.rate_limits().clone();
    let credentials = settings.credentials.clone();
    let mut workers = Workers::new(shared.clone(), events.clone(), credentials, rate_limits);
    // Each attempt would fail, and that would ring once more for the same cause.
    workers.left_out = without_secret(config, &settings.credentials);
    workers.draw_with(graphs.map(Graphs::for_messages));
    let webhooks = discord::start(&config.discord, &mut workers)?;
    let other_kinds = Config {
        discord: [].into(),
        ..config.clone()
    };
    for section in other_kinds.sections() {
        section.start(&mut workers)?;
    }
    Ok((workers, webhooks))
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
fn with_controls(mut site: Site, alerts: AlertPages, mutes: &Arc<Mutes>) -> Site {
    let (controls, alertmanagers) = (&alerts.controls.clone(), alerts.alertmanagers.clone());
    let Controls {
        access,
        shared,
        events,
        ..
    } = &**controls;
    let mut routes = vec![
        endpoint::maintenance::route(controls),
        pages::history::route(controls, &alerts.ledger),
    ];
    routes.extend(alerts.routes());
    routes.extend(Login::routes(access));
    routes.extend(pages::close::routes(controls));
    routes.push(pages::overview::route(controls, mutes));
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
        site = site.reload_guard(access.guard());
    }
    routes.into_iter().fold(site, Site::route)
}

/// The webhook endpoint, and the pages that change nothing.
fn read_only_site(
    shared: &Arc<Shared>,
    secrets: &Arc<Secrets>,
    ledger: &Arc<LedgerReader>,
    endpoint: Arc<WebhookEndpoint>,
    mutes: &Arc<Mutes>,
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
        .route(pages::status::route(shared, secrets, mutes))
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

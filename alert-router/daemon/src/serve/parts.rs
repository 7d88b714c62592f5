//! The parts that depend on the configuration: workers, background tasks, and all HTTP routes. A
//! reload stops them and starts new ones.

use std::path::Path;
use std::sync::{Arc, Mutex};

use anyhow::{Context, Result};
use gjallarhorn_engine::{Limits, Part, TargetName, Timestamp};
use gjallarhorn_service::health::Health;
use gjallarhorn_service::http::{About, Answer, Head, Route, Site, page};
use tokio::task::JoinSet;

use super::SHUTDOWN_TIMEOUT;
use super::pages::{Daemon, MakePages};
use super::settings::{Settings, without_secret};
use crate::access::Access;
use crate::access::key::Key;
use crate::api::alertmanager::Alertmanagers;
use crate::config::Config;
use crate::control::DISCORD_COMMANDS_PATH;
use crate::control::running::Running;
use crate::endpoint::auth::Authentication;
use crate::endpoint::{self, DeliveryIds, WebhookEndpoint};
use crate::event_loop::EventSender;
use crate::installation::CHART;
use crate::ledger::reader::LedgerReader;
use crate::ledger::{self, LedgerError};
use crate::secrets::Secrets;
use crate::shared::Shared;
use crate::targets::discord;
use crate::targets::discord::transport::Webhook;
use crate::watch::compare::{self, Comparison};
use crate::watch::{
    absence, chain, fetch, heartbeat, own_disk, reactions, scrapes, secrets, time_zone,
};
use crate::worker::{Draw, Workers};
use crate::{api, metrics, partner};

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
        comparison: Arc<Mutex<Comparison>>,
        make_pages: MakePages,
    ) -> Result<(Parts, Site)> {
        let config = &settings.content.config;
        let credentials = &settings.credentials;
        let secrets = &credentials.secrets;
        configure(settings, shared, events).await?;

        // The pages come first, because they draw the graphs of the messages.
        let pages = make_pages(config, credentials, shared)?;
        let (workers, webhooks) = workers(settings, shared, events, pages.graphs())?;

        let endpoint = endpoint(config, shared, events, secrets);
        let daemon = Daemon {
            config,
            credentials,
            shared: shared.clone(),
            events: events.clone(),
            access: Arc::new(Access {
                needs_login: config.needs_login(),
                key: Key::open(&config.state_dir).ok(),
                authentication: endpoint.authentication.clone(),
                shared: shared.clone(),
            }),
            ledger: LedgerReader::new(config.state_dir.clone(), shared.clone(), secrets.clone()),
            alertmanagers: Alertmanagers::from_config(config, credentials)?,
            prometheus: api::prometheus::connect(config, credentials).context("prometheus")?,
            webhooks,
        };
        let mut others = watch(&daemon, &endpoint, comparison).await?;

        let site = site(&daemon, endpoint, Running::of(&settings.content));
        let site = pages.start(daemon, site, &mut others);
        Ok((Parts { workers, others }, site))
    }

    /// Notifications in flight get some seconds to be answered.
    pub(super) async fn stop(mut self) {
        self.workers.finish(SHUTDOWN_TIMEOUT).await;
        self.others.shutdown().await;
    }
}

/// Tells the engine, the metrics and the pages what the policy does not say.
async fn configure(settings: &Settings, shared: &Shared, events: &EventSender) -> Result<()> {
    let config = &settings.content.config;
    let targets = settings.policy.targets.keys().map(|name| name.0.as_str());
    let senders = config.senders.keys().map(String::as_str);
    shared.metrics.expect(targets.collect(), senders.collect());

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
    draw: Option<Draw>,
) -> Result<(Workers, Vec<Webhook>)> {
    let config = &settings.content.config;
    let rate_limits = shared.rate_limits().clone();
    let credentials = settings.credentials.clone();
    let mut workers = Workers::new(shared.clone(), events.clone(), credentials, rate_limits);
    // Each attempt would fail, and that would ring once more for the same cause.
    workers.left_out = without_secret(config, &settings.credentials);
    workers.draw_with(draw);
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

/// Starts the background tasks.
async fn watch(
    daemon: &Daemon<'_>,
    endpoint: &Arc<WebhookEndpoint>,
    comparison: Arc<Mutex<Comparison>>,
) -> Result<JoinSet<()>> {
    let Daemon {
        config,
        credentials,
        shared,
        events,
        alertmanagers,
        prometheus,
        ..
    } = daemon;
    let mut tasks = JoinSet::new();

    heartbeat::spawn(config, shared.clone(), credentials, &mut tasks)?;
    secrets::start(
        config,
        credentials.secrets.clone(),
        shared.clone(),
        events.clone(),
        &mut tasks,
    );
    let state_dir = config.state_dir.clone();
    tasks.spawn(own_disk::watch(state_dir, shared.clone(), events.clone()));
    tasks.spawn(time_zone::watch(shared.clone(), events.clone()));
    tasks.spawn(absence::record(
        prometheus.clone(),
        shared.clone(),
        events.clone(),
    ));
    endpoint::refusals::start(endpoint.clone(), &mut tasks);

    if let Some(alertmanagers) = alertmanagers.clone() {
        fetch::start(alertmanagers.clone(), endpoint.clone(), &mut tasks);
        compare::start(alertmanagers, comparison, endpoint.clone(), &mut tasks);
    }
    for webhook in &daemon.webhooks {
        tasks.spawn(reactions::run(webhook.clone(), events.clone()));
    }
    partner::watch::spawn(config, credentials, shared, events, &mut tasks)?;
    chain::start(
        alertmanagers.clone(),
        prometheus.clone(),
        shared.clone(),
        events.clone(),
        &mut tasks,
    );
    scrapes::start(
        prometheus.clone(),
        shared.clone(),
        events.clone(),
        &mut tasks,
    )
    .await;
    Ok(tasks)
}

/// The routes for Alertmanager, Prometheus, the partner and scripts.
fn site(daemon: &Daemon<'_>, endpoint: Arc<WebhookEndpoint>, running: Running) -> Site {
    let Daemon {
        shared,
        access,
        ledger,
        ..
    } = daemon;
    let about = About {
        name: "gjallarhorn-router",
        version: env!("CARGO_PKG_VERSION"),
        about: "Sends alerts to Discord, mail, ntfy, Slack and Telegram without losing one.",
    };
    let health = Health::new(env!("CARGO_PKG_VERSION"));
    let (measured, ready, prefix) = (shared.clone(), shared.clone(), shared.clone());

    let site = Site::new(about)
        .metrics(page(move || metrics::page::page(&measured, &health)))
        .ready(Arc::new(move || {
            ready
                .journal()
                .failing
                .map_or(Ok(()), |reason| Err(format!("journal: {reason}")))
        }))
        .prefix(move || prefix.prefix())
        .route(partner::endpoint::route(shared, &endpoint.authentication))
        .route(endpoint.senders_route())
        .route(endpoint.route())
        .route(running.route(access))
        .route(commands_route(access))
        .route(ledger.route("/v1/ledger", since, |json| Answer::json(200, json)));

    let pages_port = CHART.as_ref().and_then(|chart| chart.pages_port);
    let site = match pages_port {
        Some(port) if !daemon.config.endpoint.has_secret() => {
            site.guard(move |head| only_pages(port, head))
        }
        _ => site,
    };

    if access.needs_login {
        site.reload_guard(access.guard())
    } else {
        site
    }
}

fn commands_route(access: &Arc<Access>) -> Route {
    let shared = access.shared.clone();
    let answer = move |_| {
        let state = serde_json::to_string(&*shared.commands()).unwrap_or_default();
        std::future::ready(Answer::json(200, state))
    };
    Route::get(DISCORD_COMMANDS_PATH, answer).guard(access.guard())
}

/// Refuses all but the pages on this port. Without a token, everybody who reaches the other routes
/// could send the end of an alert.
fn only_pages(port: u16, head: &Head) -> Result<(), Answer> {
    let path = head.path();
    if head.port == port && (path.starts_with("/v1/") || path == "/-/reload") {
        let reason = "this port has only the pages, until the chart has router.tokenSecret\n";
        return Err(Answer::text(404, reason));
    }
    Ok(())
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

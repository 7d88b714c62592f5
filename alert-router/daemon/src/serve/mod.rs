//! Starts the router, reloads it and stops it. Start at [`serve`].
//!
//! `settings` reads all that can fail, and falls back to the last good file. `boot` restores the
//! engine from the journal, and `parts` starts all that depends on the configuration, with the
//! `pages` that the program passes in. A `reload` replaces those parts, and keeps the engine and
//! the `sockets`. A file becomes the last good one only when all of it is in force. Everything is
//! stopped in the order in which nothing is lost: first the HTTP server, then the workers, then the
//! event loop.

mod boot;
mod pages;
mod parts;
mod reload;
mod settings;
mod sockets;

use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_engine::event::Event;
use gjallarhorn_service::http::Listeners;
use gjallarhorn_service::program::{Program, Service};
use gjallarhorn_service::runtime;
use gjallarhorn_service::signal::Signals;
use tokio::sync::{mpsc, watch};
use tokio::task::{JoinHandle, spawn_blocking};
use tracing::{info, warn};

use crate::event_loop::{EventLoop, EventSender};
use crate::journal::Writer;
use crate::journal::retention::Keep;
use crate::shared::Shared;
use crate::watch::compare::Comparison;
use parts::Parts;
use reload::{Reload, Request};

pub use pages::{Daemon, MakePages, Pages};
pub use settings::{Loader, Refusal, Settings};
pub use sockets::Sockets;

/// How long notifications in flight may take to be answered while the router shuts down.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(3);

/// Serves with these settings, and with those of each reload, until the process is told to stop.
/// Blocks.
///
/// # Errors
/// The journal is of a later release, or a part cannot be started.
pub fn serve(loader: Loader, settings: Settings, sockets: Sockets, pages: MakePages) -> Result<()> {
    runtime::block_on(async {
        let core = Core::start(&settings).await?;
        let state_dir = settings.content.config.state_dir.clone();
        let (reload, requests) = Reload::new(loader.clone(), state_dir);
        let mut router = Router {
            core,
            loader,
            reload,
            sockets,
            pages,
            comparison: Arc::default(),
        };

        let served = router.serve(settings, requests).await;
        router.core.stop().await;
        info!("stopped");
        served
    })
}

/// What lasts from the start to the end of the process.
struct Router {
    core: Core,
    loader: Loader,
    reload: Reload,
    sockets: Sockets,
    pages: MakePages,
    /// Knows for how long each difference from Alertmanager has lasted.
    comparison: Arc<Mutex<Comparison>>,
}

/// What runs with one configuration.
struct InForce {
    parts: Parts,
    service: Service,
    /// See [`Settings::is_closed`].
    is_closed: bool,
}

impl Router {
    async fn serve(
        &mut self,
        settings: Settings,
        mut requests: mpsc::UnboundedReceiver<Request>,
    ) -> Result<()> {
        let mut signals = Signals::install().context("install the signal handlers")?;
        let is_fallback = settings.fault.is_some();
        let content = settings.content.clone();
        let mut in_force = self.start(settings).await?;

        if is_fallback {
            in_force.parts.others.spawn(self.reload.clone().retry());
        } else {
            let loader = self.loader.clone();
            spawn_blocking(move || loader.keep(&content)).await?;
        }

        loop {
            // The sockets of systemd stay bound while the router is closed.
            let listeners = if in_force.is_closed {
                Listeners::bound(Vec::new())
            } else {
                self.sockets.listeners()?
            };
            let service = &in_force.service;
            let served = service.serve_until(listeners, &mut signals, requests.recv());
            match served.await {
                Ok(Some(Some(request))) => in_force = self.replace(in_force, request).await?,
                ended => {
                    in_force.parts.stop().await;
                    return Ok(ended.map(drop)?);
                }
            }
        }
    }

    /// Starts all that depends on the configuration, apart from the sockets.
    async fn start(&self, settings: Settings) -> Result<InForce> {
        let shared = self.core.shared.clone();
        let events = self.core.events.clone();
        let comparison = self.comparison.clone();
        let (parts, site) =
            Parts::start(&settings, &shared, &events, comparison, self.pages).await?;

        let reload = self.reload.clone();
        let service = Program::new(site)
            .web_config(settings.web_config)
            .reload(move || reload.run_or_alert(&shared, &events))
            .start()?;
        Ok(InForce {
            parts,
            service,
            is_closed: settings.is_closed,
        })
    }

    /// Puts the settings of a reload in force, or refuses them. Fails only if the last good file
    /// cannot run either.
    async fn replace(&mut self, old: InForce, request: Request) -> Result<InForce> {
        let Request { settings, outcome } = request;
        if let Err(error) = self.sockets.change_to(settings.addresses()) {
            let _ = outcome.send(Err(self.loader.refuse_addresses(error)));
            return Ok(old);
        }

        old.parts.stop().await;
        self.core.configure(&settings).await?;
        let refusal = match self.start(settings).await {
            Ok(new) => {
                let _ = outcome.send(Ok(()));
                return Ok(new);
            }
            Err(error) => self.loader.refuse_file(error),
        };

        let Some(last_good) = self.loader.fall_back(&refusal) else {
            return Err(refusal.error);
        };
        self.sockets.change_to(last_good.addresses())?;
        self.core.configure(&last_good).await?;
        let restored = self.start(last_good).await?;
        let _ = outcome.send(Err(refusal));
        Ok(restored)
    }
}

/// The engine and its journal. They outlast a reload, because on a full disk only the memory has
/// the state.
struct Core {
    shared: Arc<Shared>,
    events: EventSender,
    retention: watch::Sender<Keep>,
    stop: watch::Sender<bool>,
    event_loop: JoinHandle<()>,
}

impl Core {
    async fn start(settings: &Settings) -> Result<Core> {
        let config = &settings.content.config;
        let mut writer = Writer::start(&config.state_dir).context("start the journal's thread")?;
        let booted = boot::restore(&mut writer, settings.policy.clone()).await?;
        let shared = booted.shared;
        *shared.rate_limits() = booted.rate_limits;

        let (retention, keep) = watch::channel(boot::retention(config));
        let (mut event_loop, events) = EventLoop::new(shared.clone(), writer, booted.seq, keep);
        event_loop
            .start(booted.rows, booted.first, booted.opened)
            .await;
        let (stop, stopped) = watch::channel(false);
        Ok(Core {
            shared,
            events,
            retention,
            stop,
            event_loop: tokio::spawn(event_loop.run(stopped)),
        })
    }

    /// Tells the engine after a reload what [`boot::restore`] tells it at a start.
    async fn configure(&self, settings: &Settings) -> Result<()> {
        let config = &settings.content.config;
        self.retention.send_replace(boot::retention(config));
        self.shared.engine().set_policy(settings.policy.clone());
        let reloaded = self.shared.engine().event_for_reload();
        self.events.apply(reloaded).await?;

        // The old workers were stopped before these were answered.
        let in_flight = self.shared.engine().in_flight();
        for attempt in in_flight {
            let interrupted = Event::Interrupted { attempt };
            self.events.apply(interrupted).await?;
        }
        Ok(())
    }

    async fn stop(self) {
        drop(self.events);
        let _ = self.stop.send(true);
        if tokio::time::timeout(SHUTDOWN_TIMEOUT * 2, self.event_loop)
            .await
            .is_err()
        {
            warn!(
                "the last rows were not written in time, the next start replays them from the journal"
            );
        }
    }
}

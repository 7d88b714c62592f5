//! Starts the router, reloads it and stops it. Start at [`serve`].
//!
//! `settings` reads all that can fail, and falls back to the last good file. `boot` restores the
//! engine from the journal, and `parts` starts all that depends on the configuration, with the
//! `pages` that the program passes in. A reload replaces those parts, and keeps the engine and the
//! `sockets`. Everything is stopped in the order in which nothing is lost: first the HTTP server,
//! then the workers, then the event loop.

mod boot;
mod pages;
mod parts;
mod settings;
mod sockets;

use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_engine::Part;
use gjallarhorn_engine::event::Event;
use gjallarhorn_service::http::Listeners;
use gjallarhorn_service::program::Program;
use gjallarhorn_service::signal::Signals;
use gjallarhorn_service::{lock, runtime};
use tokio::sync::{mpsc, watch};
use tokio::task::{JoinHandle, spawn_blocking};
use tracing::{info, warn};

use crate::config::Config;
use crate::event_loop::{EventLoop, EventSender};
use crate::journal::Writer;
use crate::journal::retention::Keep;
use crate::shared::Shared;
use parts::Parts;

pub use pages::{Daemon, MakePages, Pages};
pub use settings::{Loader, Refusal, Settings};
pub use sockets::Sockets;

/// How long notifications in flight may take to be answered while the router shuts down.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(3);
/// How often a router that could not start as configured tries that again.
const RETRY: Duration = Duration::from_secs(30);

/// Serves with these settings, and with those of each reload, until the process is told to stop.
/// Blocks.
///
/// # Errors
/// The journal is of a later release, or a part cannot be started.
pub fn serve(loader: Loader, settings: Settings, sockets: Sockets, pages: MakePages) -> Result<()> {
    runtime::block_on(serve_each(loader, settings, sockets, pages))
}

async fn serve_each(
    loader: Loader,
    mut settings: Settings,
    sockets: Sockets,
    pages: MakePages,
) -> Result<()> {
    let mut core = Core::start(&settings).await?;
    let mut signals = Signals::install().context("install the signal handlers")?;
    let (next, mut reloads) = mpsc::unbounded_channel();
    let mut reload = Reload {
        loader,
        state_dir: core.storage.state_dir.clone(),
        sockets: Arc::new(Mutex::new(sockets)),
        next,
    };
    loop {
        let served = core
            .serve(settings, pages, &reload, &mut signals, reloads.recv())
            .await;
        settings = match served {
            Ok(Some(settings)) => settings,
            ended => {
                core.stop().await;
                info!("stopped");
                return ended.map(drop);
            }
        };
        if core.storage == Storage::of(&settings.content.config) {
            core.configure(&settings).await?;
        } else {
            core.stop().await;
            core = Core::start(&settings).await?;
            reload.state_dir.clone_from(&core.storage.state_dir);
        }
    }
}

/// Reads new settings, and hands them to [`serve`].
#[derive(Clone)]
struct Reload {
    loader: Loader,
    /// That of the settings in force.
    state_dir: PathBuf,
    sockets: Arc<Mutex<Sockets>>,
    next: mpsc::UnboundedSender<Settings>,
}

impl Reload {
    /// Blocks.
    fn run(&self) -> Result<(), Refusal> {
        let settings = self.loader.reload(&self.state_dir, |addresses| {
            let sockets = lock(&self.sockets);
            sockets.may_change_to(addresses)
        })?;
        // A router that shuts down reads the file at its next start.
        let _ = self.next.send(settings);
        Ok(())
    }

    /// Runs until the file can be used. A secret or an address may be there only later in a boot.
    async fn retry(self) {
        loop {
            tokio::time::sleep(RETRY).await;
            let reload = self.clone();
            if let Ok(Ok(())) = spawn_blocking(move || reload.run()).await {
                return info!("the configuration can be used now");
            }
        }
    }

    /// The sockets for these settings.
    fn listeners(&self, settings: &Settings) -> Result<Listeners> {
        let mut sockets = lock(&self.sockets);
        if settings.is_closed {
            // Alertmanager and Prometheus should be refused at once, and not wait.
            sockets.change_to(&[])?;
            return Ok(Listeners::bound(Vec::new()));
        }
        sockets.change_to(&settings.content.config.listen)?;
        sockets.listeners()
    }
}

/// What the journal is made with.
#[derive(PartialEq)]
struct Storage {
    state_dir: PathBuf,
    keep: Keep,
}

impl Storage {
    fn of(config: &Config) -> Storage {
        Storage {
            state_dir: config.state_dir.clone(),
            keep: boot::retention(config),
        }
    }
}

/// The engine and its journal. They outlast a reload, because on a full disk only the memory has
/// the state.
struct Core {
    storage: Storage,
    shared: Arc<Shared>,
    events: EventSender,
    stop: watch::Sender<bool>,
    event_loop: JoinHandle<()>,
}

impl Core {
    async fn start(settings: &Settings) -> Result<Core> {
        let config = &settings.content.config;
        let storage = Storage::of(config);
        let mut writer = Writer::start(&storage.state_dir).context("start the journal's thread")?;
        let booted = boot::restore(&mut writer, settings.policy.clone(), config).await?;
        let shared = booted.shared;
        *shared.rate_limits() = booted.rate_limits;
        let (mut event_loop, events) =
            EventLoop::new(shared.clone(), writer, booted.seq, storage.keep);
        event_loop
            .start(booted.rows, booted.first, booted.opened)
            .await;
        let (stop, stopped) = watch::channel(false);
        Ok(Core {
            storage,
            shared,
            events,
            stop,
            event_loop: tokio::spawn(event_loop.run(stopped)),
        })
    }

    /// Tells the engine after a reload what [`boot::restore`] tells it at a start.
    async fn configure(&self, settings: &Settings) -> Result<()> {
        for sender in settings.content.config.senders.keys() {
            self.shared.metrics.expect_sender(sender);
        }
        self.shared.engine().set_policy(settings.policy.clone());
        let configured = self.shared.engine().event_for_policy();
        self.events.apply(configured).await?;
        // The old workers were stopped before these were answered.
        let in_flight = self.shared.engine().in_flight();
        for attempt in in_flight {
            let interrupted = Event::Interrupted { attempt };
            self.events.apply(interrupted).await?;
        }
        Ok(())
    }

    /// Serves until the process is told to stop, or until there are `next` settings.
    async fn serve(
        &self,
        settings: Settings,
        pages: MakePages,
        reload: &Reload,
        signals: &mut Signals,
        next: impl Future<Output = Option<Settings>>,
    ) -> Result<Option<Settings>> {
        let listeners = reload.listeners(&settings)?;
        let (mut parts, site) = Parts::start(&settings, &self.shared, &self.events, pages).await?;
        if settings.fault.is_some() {
            parts.others.spawn(reload.clone().retry());
        }
        let reload = reload.clone();
        let shared = self.shared.clone();
        let events = self.events.clone();
        let reload_or_ring = move || {
            let Err(refusal) = reload.run() else {
                return Ok("the configuration is in force".to_owned());
            };
            let fault = Some(refusal.fault());
            let event = shared.engine().event_for_fault(Part::Configuration, fault);
            if let Some(event) = event {
                events.submit_blocking(event)?;
            }
            Err(format!("{:#}", refusal.error).into())
        };
        let served = Program::new(site, listeners)
            .web_config(settings.web_config)
            .reload(reload_or_ring)
            .run_until(signals, next)
            .await;
        parts.stop().await;
        Ok(served?.flatten())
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

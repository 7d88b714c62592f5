//! A whole service: serves HTTP, reloads on SIGHUP, notifies systemd, and ends within seconds after
//! SIGTERM.

use std::error::Error;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::MissedTickBehavior;

use crate::failure::{Failure, FailureKind, chain};
use crate::http::{Limits, Listeners, Reload, Server, Site, WebConfig};
use crate::signal::{Asked, Signals};
use crate::worker::Worker;
use crate::{log, systemd};

/// Reads the configuration again and applies it: first it creates everything that can fail, then it
/// replaces the old state. Returns one line that says what changed. It may block, because it runs
/// on a worker thread, never twice at the same time.
pub(crate) type Reloader = Box<dyn FnMut() -> Result<String, Box<dyn Error + Send + Sync>> + Send>;

/// A reload that takes longer is reported as failed, although it continues and may still take
/// effect.
pub(crate) const RELOAD_DEADLINE: Duration = Duration::from_secs(30);

/// How long the program waits at its end for the last log lines.
const LOG_FLUSH: Duration = Duration::from_millis(500);

/// A program that serves until SIGTERM or SIGINT.
pub struct Program {
    site: Site,
    limits: Limits,
    reload: Option<Reloader>,
    web_config: Option<WebConfig>,
}

impl Program {
    /// A program with [`Limits::default`] and without reload.
    #[must_use]
    pub fn new(site: Site) -> Program {
        Program {
            site,
            limits: Limits::default(),
            reload: None,
            web_config: None,
        }
    }

    /// Sets the limits.
    #[must_use]
    pub fn limits(mut self, limits: Limits) -> Program {
        self.limits = limits;
        self
    }

    /// Sets TLS, users and headers, from the file of `--web.config.file`.
    #[must_use]
    pub fn web_config(mut self, web_config: Option<WebConfig>) -> Program {
        self.web_config = web_config;
        self
    }

    /// Sets what SIGHUP and POST `/-/reload` do.
    #[must_use]
    pub fn reload(
        mut self,
        reload: impl FnMut() -> Result<String, Box<dyn Error + Send + Sync>> + Send + 'static,
    ) -> Program {
        self.reload = Some(Box::new(reload));
        self
    }

    /// Serves until SIGTERM or SIGINT, then waits for running requests. Must be called inside the
    /// runtime. Afterwards the caller should return from `main` at once, even if threads still
    /// hang.
    ///
    /// # Errors
    /// A socket, a thread or a signal handler cannot be created.
    pub async fn run(self, listeners: Listeners) -> Result<(), Failure> {
        let mut signals =
            Signals::install().map_err(|error| refused("the signal handlers").because(error))?;
        let service = self.start()?;
        let never = std::future::pending::<()>();
        service.serve_until(listeners, &mut signals, never).await?;
        Ok(())
    }

    /// Starts the threads of a program that changes its sockets or its site while it runs. Must be
    /// called inside the runtime.
    ///
    /// # Errors
    /// A thread cannot be started.
    pub fn start(self) -> Result<Service, Failure> {
        let reload = self.reload.map(reload_worker).transpose()?;
        let mut site = self.site;
        site.reload = reload.clone();
        Ok(Service {
            version: site.about.version,
            server: Server::new(site, self.limits, self.web_config)?,
            reload,
        })
    }
}

/// A [`Program`] that is ready to serve.
pub struct Service {
    version: &'static str,
    server: Server,
    reload: Option<Reload>,
}

impl Service {
    /// Serves on these sockets, and closes them at the end.
    ///
    /// At SIGTERM or SIGINT it waits for running requests, and returns `None`. When `next`
    /// completes, it returns that value at once, because the request for a reload may be waiting
    /// for what the caller does next. A signal that arrives between two calls waits in `signals`.
    ///
    /// # Errors
    /// A socket cannot be used.
    pub async fn serve_until<T>(
        &self,
        listeners: Listeners,
        signals: &mut Signals,
        next: impl Future<Output = T>,
    ) -> Result<Option<T>, Failure> {
        for address in listeners.addresses() {
            tracing::info!(%address, version = self.version, "listening");
        }
        let end = async {
            tokio::select! {
                () = handle_signals(signals, self.reload.clone()) => None,
                next = next => Some(next),
            }
        };
        let next = self.server.accept_until(listeners, end).await?;

        if next.is_none() {
            self.server.drained().await;
            log::flush(LOG_FLUSH);
        }
        Ok(next)
    }
}

/// Handles signals and notifies the watchdog of systemd, until a signal ends the program.
async fn handle_signals(signals: &mut Signals, reload: Option<Reload>) {
    let beat = systemd::watchdog_interval().unwrap_or(Duration::from_secs(3600));
    let mut beat = tokio::time::interval(beat);
    beat.set_missed_tick_behavior(MissedTickBehavior::Delay);
    systemd::ready();
    loop {
        tokio::select! {
            _ = beat.tick() => systemd::alive(),
            asked = signals.next() => match (asked, &reload) {
                (Asked::End, _) => break,
                (Asked::Reload, None) => tracing::info!("nothing to reload"),
                (Asked::Reload, Some(reload)) => {
                    // In a task of its own, so that the program can end while a reload hangs.
                    tokio::spawn(reload());
                }
            },
        }
    }
    tracing::info!("shutting down");
    systemd::stopping();
}

/// The reload for POST requests and signals. A request that comes while a reload is running waits
/// for it and then starts another one, because the file may have changed after the first one has
/// read it.
fn reload_worker(mut reloader: Reloader) -> Result<Reload, Failure> {
    let work = move |_| reloader().map_err(|error| chain(error.as_ref()));
    let worker = Worker::start("reload", work)
        .map_err(|error| refused("the reload thread").because(error))?;
    let worker = Arc::new(worker);
    Ok(Arc::new(move || {
        let worker = Arc::clone(&worker);
        Box::pin(async move { reload(&worker).await })
    }))
}

async fn reload(worker: &Worker<Result<String, String>>) -> Result<String, String> {
    systemd::reloading();
    let outcome = match tokio::time::timeout(RELOAD_DEADLINE, worker.fresh()).await {
        Ok(Ok(round)) => round.value.clone(),
        Ok(Err(_)) => Err("the reload thread has ended".into()),
        Err(_) => Err(format!(
            "it takes longer than {} s and continues",
            RELOAD_DEADLINE.as_secs()
        )),
    };
    systemd::ready();
    match &outcome {
        Ok(line) => tracing::info!(outcome = line, "reloaded"),
        Err(why) => tracing::error!(error = why, "cannot reload, keeping the old configuration"),
    }
    outcome
}

fn refused(what: &str) -> Failure {
    Failure::new(FailureKind::Refused, "start", what)
}

//! One reload, from reading the file to keeping its copy. It runs on a thread of its own, so that
//! a disk that hangs does not stop the router.

use std::error::Error;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::anyhow;
use gjallarhorn_engine::Part;
use gjallarhorn_service::lock;
use tokio::sync::{mpsc, oneshot};
use tokio::task::spawn_blocking;
use tracing::info;

use super::settings::{Loader, Refusal, Settings};
use crate::event_loop::EventSender;
use crate::shared::Shared;

/// How often a router that could not start as configured tries that again.
const RETRY: Duration = Duration::from_secs(30);

/// Settings that should be put in force, and where to say whether they are.
pub(super) struct Request {
    pub(super) settings: Settings,
    pub(super) outcome: oneshot::Sender<Result<(), Refusal>>,
}

/// Reads new settings, and hands them to the running router.
#[derive(Clone)]
pub(super) struct Reload {
    /// Locked for a whole reload, so that the copy is that of the file in force.
    loader: Arc<Mutex<Loader>>,
    /// The directory of the open journal.
    state_dir: PathBuf,
    requests: mpsc::UnboundedSender<Request>,
}

impl Reload {
    /// Returns the receiver of its requests too.
    pub(super) fn new(
        loader: Loader,
        state_dir: PathBuf,
    ) -> (Reload, mpsc::UnboundedReceiver<Request>) {
        let (requests, requested) = mpsc::unbounded_channel();
        let reload = Reload {
            loader: Arc::new(Mutex::new(loader)),
            state_dir,
            requests,
        };
        (reload, requested)
    }

    /// Blocks until the file is in force or refused.
    fn run(&self) -> Result<(), Refusal> {
        let loader = lock(&self.loader);
        let settings = loader.reload(&self.state_dir)?;
        let content = settings.content.clone();

        let (outcome, applied) = oneshot::channel();
        let _ = self.requests.send(Request { settings, outcome });
        let Ok(applied) = applied.blocking_recv() else {
            return Err(loader.refuse_file(anyhow!("the router is shutting down")));
        };
        applied?;

        loader.keep(&content);
        Ok(())
    }

    /// What SIGHUP and `POST /-/reload` do: a refusal also opens RouterConfigRefused. Blocks.
    pub(super) fn run_or_alert(
        &self,
        shared: &Shared,
        events: &EventSender,
    ) -> Result<String, Box<dyn Error + Send + Sync>> {
        let Err(refusal) = self.run() else {
            return Ok("the configuration is in force".to_owned());
        };

        let fault = Some(refusal.fault());
        let event = shared.engine().event_for_fault(Part::Configuration, fault);
        if let Some(event) = event {
            events.submit_blocking(event)?;
        }
        Err(format!("{:#}", refusal.error).into())
    }

    /// Tries the file again and again, because a secret or an address may be there only later in a
    /// boot. The reload that succeeds aborts this task with the other parts.
    pub(super) async fn retry(self) {
        loop {
            tokio::time::sleep(RETRY).await;
            let reload = self.clone();
            let attempt = spawn_blocking(move || {
                if reload.run().is_ok() {
                    info!("the configuration can be used now");
                }
            });
            let _ = attempt.await;
        }
    }
}

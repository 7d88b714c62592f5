//! `serve`: serves metrics to Prometheus.

use std::process::ExitCode;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_service::http::{Listeners, WebConfig};
use gjallarhorn_service::program::Program;
use gjallarhorn_service::worker::Worker;
use gjallarhorn_service::{Failure, FailureKind, lock, runtime};
use tokio::time::MissedTickBehavior;

use crate::cli::Options;
use crate::config_file::ConfigFile;
use crate::manager::RoleManager;
use crate::paths::Paths;
use crate::registry::{self, COMBINED_PORT};
use crate::{assembly, routes};

/// How often the configuration file is looked at. At every second look, the roles that found
/// nothing are checked again.
const LOOK_INTERVAL: Duration = Duration::from_secs(30);

pub(super) fn run(options: &Options, paths: &Paths) -> anyhow::Result<ExitCode> {
    runtime::refuse_huge_pages();
    // The port is opened first: if it is in use, no child process must have been started.
    let listeners = listeners(options)?;
    let web_config = WebConfig::find(options.web_config.as_deref())?;
    let content = ConfigFile::new(options, &paths.state).for_start()?;
    let assembly = assembly::assemble_with(&content.settings, options, paths)?;
    runtime::block_on(async move {
        let manager = RoleManager::start(options, paths, assembly, content)?;
        let site = routes::site(&manager, listeners.addresses());
        // The lock is held while files are read and written. Only the threads for reload and
        // discovery take it, never the event loop.
        let manager = Arc::new(Mutex::new(manager));
        look_regularly(Arc::clone(&manager))?;
        Program::new(site)
            .web_config(web_config)
            .reload(move || lock(&manager).reload())
            .run(listeners)
            .await
    })?;
    Ok(ExitCode::SUCCESS)
}

/// Starts a thread that applies a changed file, and checks the roles that found nothing: a pool may
/// be imported long after the start.
fn look_regularly(manager: Arc<Mutex<RoleManager>>) -> Result<(), Failure> {
    let mut discovers = true;
    let look = move |_| {
        let mut manager = lock(&manager);
        manager.look_at_file();
        discovers = !discovers;
        if discovers {
            manager.discover();
        }
    };
    let worker = Worker::start("discovery", look).map_err(|error| {
        Failure::new(FailureKind::Refused, "start", "the discovery thread").because(error)
    })?;
    tokio::spawn(async move {
        let mut tick = tokio::time::interval(LOOK_INTERVAL);
        // Two looks must not follow each other at once.
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        // The first tick comes at once, and the roles were just checked.
        tick.tick().await;
        loop {
            tick.tick().await;
            let Ok(ticket) = worker.begin() else { return };
            let _ = worker.finished(ticket).await;
        }
    });
    Ok(())
}

/// The sockets that systemd passed, otherwise the addresses of the flags, otherwise the default
/// port.
fn listeners(options: &Options) -> Result<Listeners, Failure> {
    if let Some(passed) = Listeners::from_systemd()? {
        return Ok(passed);
    }
    if options.listen.is_empty() {
        Listeners::bind(&[default_address(&options.roles)])
    } else {
        Listeners::bind(&options.listen)
    }
}

/// The default address: a single role has a port of its own, which other exporters for the same
/// purpose use too.
fn default_address(roles: &[String]) -> String {
    let alone = if let [only] = roles {
        registry::by_name(only).map(|kind| kind.port)
    } else {
        None
    };
    format!(":{}", alone.unwrap_or(COMBINED_PORT))
}

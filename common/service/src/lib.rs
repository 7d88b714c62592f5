//! What every program needs: HTTP, polls, bounded readers, child processes, self-health,
//! configuration, logs, signals.
//!
//! This crate contains no code for pools, sensors or alerts. Start reading at [`program`] (a whole
//! service), then [`exporter`] (how a role is found, created and set up), [`role`] (what it
//! declares), [`results`] (the samples that it has read), [`roles`] (the threads that run it) and
//! [`http`] (what is served). [`testing`] runs a role in a test.
//!
//! Two rules hold everywhere. Every wait has a deadline and every read has a byte limit. The event
//! loop is one thread that never reads a file: a call that can block runs on a [`worker::Worker`]
//! with a deadline.
//!
//! # A role
//!
//! ```no_run
//! use std::path::Path;
//! use std::sync::Arc;
//! use std::time::Duration;
//! use gjallarhorn_metrics::{Definition, Snapshot};
//! use gjallarhorn_service::{Failure, Timestamp, bounded, exporter::Exporter, health::Health, results::Results, role::{Poll, Role}};
//!
//! gjallarhorn_metrics::families! {
//!     /// Load of the machine over one minute.
//!     pub LOAD = gauge "example_load" None [];
//! }
//!
//! struct Example { results: Results }
//!
//! #[derive(Clone, Debug, Default, PartialEq, serde::Deserialize)]
//! #[serde(deny_unknown_fields)]
//! struct Config {}
//!
//! impl Exporter for Example {
//!     type Config = Config;
//!     const ABOUT: &str = "The load of the machine.";
//!     const PORT: u16 = 19150;
//!     const TABLE: &[&Definition] = TABLE;
//!     fn look(_config: &Config, _root: &Path) -> Result<String, Failure> { Ok("a load".into()) }
//!     fn build(_config: &Config, _root: &Path, _state: &Path, health: &Health) -> Result<Arc<dyn Role>, Failure> {
//!         Ok(Arc::new(Example { results: Results::new("example", health) }))
//!     }
//! }
//!
//! impl Role for Example {
//!     fn table(&self) -> &'static [&'static Definition] { TABLE }
//!     fn results(&self) -> &Results { &self.results }
//!     fn polls(self: Arc<Self>) -> Vec<Poll> {
//!         vec![Poll::every(Duration::from_secs(60), "loadavg", move |now| {
//!             let text = bounded::read_text("/proc/loadavg".as_ref(), 4096)?;
//!             let mut samples = Snapshot::builder(10);
//!             samples.push_some(&LOAD, [], text.split(' ').next().and_then(|one| one.parse::<f64>().ok()));
//!             self.results.put("loadavg", "", now, samples.finish());
//!             Ok(())
//!         })]
//!     }
//!     fn explain(&self, _now: Timestamp) -> String { "the load of this machine, from /proc/loadavg".into() }
//! }
//! ```
//!
//! # A program
//!
//! ```no_run
//! use std::process::ExitCode;
//! use gjallarhorn_service::{health::Health, http::{About, Answer, Listeners, Route, Site}, log, program::Program, roles::Roles, runtime};
//!
//! fn main() -> ExitCode {
//!     log::init(log::Level::INFO, log::Format::Logfmt);
//!     let health = Health::new("1.0.0");
//!     let outcome = runtime::block_on(async move {
//!         let roles = Roles::start(Vec::new(), &health)?;
//!         let about = About { name: "example", version: "1.0.0", about: "Shows how it is done." };
//!         let site = Site::new(about)
//!             .metrics(roles.scrape())
//!             .ready(roles.readiness())
//!             .route(Route::get("/hello", |_request| async { Answer::text(200, "hello\n") }));
//!         let listeners = Listeners::bind(&["127.0.0.1:9134".into()])?;
//!         Program::new(site).run(listeners).await
//!     });
//!     match outcome { Ok(()) => ExitCode::SUCCESS, Err(_) => ExitCode::FAILURE }
//! }
//! ```

pub mod address;
pub mod bounded;
pub mod child;
pub mod clock;
pub mod config;
pub mod exporter;
pub mod failure;
pub mod families;
pub mod health;
pub mod http;
pub mod log;
pub mod program;
pub mod recording;
pub mod results;
pub mod role;
pub mod roles;
pub mod runtime;
pub mod secret;
pub mod setup;
pub mod signal;
pub mod state;
pub mod systemd;
pub mod testing;
pub mod text;
pub mod whole_file;
pub mod worker;

use std::sync::{Mutex, MutexGuard, PoisonError};

pub use clock::Timestamp;
pub use failure::{Failure, FailureKind};
pub use gjallarhorn_metrics::label_values;

/// Locks a mutex, also if another thread panicked while it held the lock. The values that we share
/// are valid at any time, and one bug must not stop every thread that uses them.
pub fn lock<T: ?Sized>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

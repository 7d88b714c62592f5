//! Restores the engine from the journal, so that it goes on where the last process stopped.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{ActionLinks, Policy, Timestamp};
use tracing::{info, warn};

use crate::access::key::{self, Key};
use crate::clock::{Clock, machine_time, ms};
use crate::config::{self, Config};
use crate::journal::load::StoredRateLimit;
use crate::journal::replay::Replay;
use crate::journal::retention::Keep;
use crate::journal::rows::start_row;
use crate::journal::writer::Note;
use crate::journal::{Entry, JournalError, StoredState, Writer};
use crate::metrics::Metrics;
use crate::shared::{LastRun, Shared};
use crate::time;

/// How long the start waits until the journal is read.
const LOAD_TIMEOUT: Duration = Duration::from_secs(30);

/// The restored state.
#[derive(Debug)]
pub(crate) struct Restored {
    /// The engine and what is shared with it.
    pub(crate) shared: Arc<Shared>,
    /// The number of the newest event.
    pub(crate) seq: u64,
    /// Ledger rows of the replay, which may be on the disk already, and of this start.
    pub(crate) rows: Vec<Entry>,
    /// Events to process first: about interrupted attempts, and about the targets of the
    /// configuration.
    pub(crate) first: Vec<Event>,
    /// Rate limits that were announced to an earlier process.
    pub(crate) rate_limits: Vec<StoredRateLimit>,
    /// What was noticed when the journal was opened, or why it cannot be read.
    pub(crate) opened: Result<Note, JournalError>,
}

/// Opens the journal and replays it. The router starts even if the journal cannot be read.
///
/// # Errors
/// The metric table is unsound.
pub(crate) async fn restore(writer: &mut Writer, policy: Policy) -> Result<Restored> {
    let (stored, opened) = match writer.load(LOAD_TIMEOUT).await {
        Ok((stored, note)) => (stored, Ok(note)),
        Err(failure @ JournalError::Newer { .. }) => return Err(failure.into()),
        Err(failure) => (StoredState::default(), Err(failure)),
    };
    let clock = Clock::start(stored.newest_ms);
    let seq = stored.last_seq();
    info!(events = stored.events.len(), "replaying the journal");
    let replay = Replay::of(policy, &stored);
    let opened = opened.map(|note| replay.noted(note));
    let Replay {
        engine, mut rows, ..
    } = replay;
    let mut first: Vec<_> = engine
        .in_flight()
        .into_iter()
        .map(|attempt| Event::Interrupted { attempt })
        .collect();
    info!(
        events = stored.events.len(),
        interrupted = first.len(),
        "journal replayed"
    );
    log_time_zone();
    first.push(engine.event_for_policy());
    let metrics = Metrics::new().context("make the metrics")?;
    rows.extend(opened.is_ok().then(|| start_row(seq, clock.now())));
    let shared = Shared::new(engine, clock, metrics);
    *shared.last_run() = (stored.newest_ms > 0).then(|| LastRun {
        until: Timestamp(stored.newest_ms),
        was_stopped: stored.events.is_empty(),
        followed_at: tokio::time::Instant::now(),
    });
    Ok(Restored {
        shared,
        seq,
        rows,
        first,
        rate_limits: stored.rate_limits,
        opened,
    })
}

/// Quiet hours are local times, and a container often has no time zone, or a misspelt one.
fn log_time_zone() {
    match jiff::tz::TimeZone::try_system() {
        Ok(zone) => info!(name = zone.iana_name(), "time zone found"),
        Err(_) => {
            warn!(
                "unknown time zone, quiet hours are in UTC. Set the variable TZ to a name such as Europe/Berlin"
            )
        }
    }
}

/// The engine's policy.
///
/// # Errors
/// A condition that cannot be read; [`config::complaints`] has found it before.
pub(crate) fn current_policy(config: &Config) -> Result<Policy> {
    let now = machine_time();
    Ok(Policy {
        action_links: action_links(config),
        ..config::for_engine(config, time::zone(now))?
    })
}

/// How messages get links to act on an alert, if phones can reach the router. Without a key there
/// are none.
fn action_links(config: &Config) -> Option<ActionLinks> {
    let url = config.external_url.as_deref()?;
    match Key::open(&config.state_dir) {
        Ok(key) => Some(key::links(key, url, !config.alertmanagers.is_empty())),
        Err(error) => {
            warn!(
                error = format!("{error:#}"),
                "messages have no links to acknowledge and silence alerts"
            );
            None
        }
    }
}

/// The retention of the journal.
pub(crate) fn retention(config: &Config) -> Keep {
    Keep {
        raw_ms: ms(config.retention.webhooks.get()),
        ledger_ms: ms(config.retention.ledger.get()),
        bytes: config.retention.size.get(),
    }
}

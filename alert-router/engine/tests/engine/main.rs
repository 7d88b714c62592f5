//! The engine through its public face: scenarios, golden lines, limits under hostile input, a model
//! that crashes.
#![expect(
    clippy::unwrap_used,
    reason = "a test may end where its world is not as it was built"
)]

mod acknowledge;
mod commands;
mod drop;
mod end_edits;
mod ended;
mod evidence;
mod failing;
mod failure_table;
mod fallback;
mod fetched;
mod format_1;
mod golden;
mod gone;
mod grafana;
mod holds;
mod inhibitions;
mod intake;
mod late;
mod limits;
mod maintenance;
mod model;
mod moved;
mod named;
mod old_events;
mod outage;
mod own;
mod partner;
mod public;
mod push;
mod quiet_hours;
mod reactions;
mod repeats;
mod retries;
mod scrape;
mod silence;
mod subjects;
mod support;
mod truth;
mod unknown;
mod waits;

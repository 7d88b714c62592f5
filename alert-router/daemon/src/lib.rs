//! The running alert router without its pages: webhook in, durable journal, notifications out.
//!
//! Follow an alert: `endpoint` receives a webhook, and `event_loop` has `journal` write it and
//! applies it to the engine. Only then does the sender get its 200. The engine, a crate of its own,
//! decides what each target should be sent. A `worker` sends that through one of the `targets`, and
//! the outcome comes back as an event. `ledger` reads what has happened, and `explain` tells it.
//!
//! `serve` starts and reloads all this as `config` says. `watch` has the tasks that look at
//! Alertmanager, Prometheus and the disk, and `api` their clients. `partner` talks to a second
//! router. `access` decides who may mute or reload, and `control` has what commands ask.
//! `discord_commands` keeps the connection over which a person asks in Discord.
//!
//! The pages and the installer build on this crate, and it knows neither.

pub mod accept;
pub mod access;
pub mod api;
pub mod blind_spots;
pub mod catalogue;
pub mod clock;
pub mod config;
pub mod control;
pub mod discord_commands;
pub mod endpoint;
pub mod event_loop;
pub mod explain;
pub mod installation;
pub mod journal;
pub mod ledger;
pub mod metrics;
pub mod names;
mod old_journals;
pub mod partner;
pub mod secrets;
pub mod serve;
pub mod shared;
pub mod targets;
pub mod terminal;
pub mod text;
pub mod time;
pub mod watch;
pub mod worker;

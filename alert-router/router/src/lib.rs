//! The alert router: webhook in, durable journal, Discord and email out.
//!
//! The path of an alert: [`endpoint`] receives a webhook, the [`event_loop`] has the [`journal`]
//! write it and applies it to the engine, and then the sender gets its 200. The engine (a crate of
//! its own) decides what each target should be sent. A [`worker`] sends it through the transport of
//! its target ([`targets`]), and the outcome comes back as an event. [`serve`] puts the parts
//! together, [`verbs`] is the command line.

pub mod alerts;
pub mod api;
pub mod arrivals;
pub mod auth;
pub mod clock;
pub mod config;
pub mod endpoint;
pub mod event_loop;
pub mod families;
mod frame;
pub mod graph;
mod installation;
pub mod journal;
pub mod ledger;
pub mod metrics;
mod names;
mod old_journals;
pub mod pages;
pub mod partner;
pub mod previews;
pub mod replay;
pub mod secrets;
pub mod serve;
pub mod shared;
pub mod targets;
mod terminal;
mod text;
pub mod time;
pub mod verbs;
pub mod worker;

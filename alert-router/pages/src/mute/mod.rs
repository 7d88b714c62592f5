//! The pages and routes with which a person keeps an alert quiet. The daemon's `access` guards
//! them.
//!
//! `actions` is behind the links of a message, and `silences` makes its silences in Alertmanager.
//! `unsilence` ends one, and `close` closes an unknown alert. `maintenance` is the page and
//! `maintenance_command` the route that hold the messages about one of the `hosts`, or about
//! another thing with a `name`. The engine's `apply` decides what follows.

pub(crate) mod actions;
pub(crate) mod close;
pub(crate) mod hosts;
pub(crate) mod maintenance;
pub(crate) mod maintenance_command;
pub(crate) mod name;
pub(crate) mod silences;
pub(crate) mod unsilence;

//! A second router on another machine.
//!
//! Both get every webhook from Alertmanager's cluster. [`watch`] asks the other one every few
//! seconds, through [`client`], what it has sent, and [`endpoint`] answers its questions. The
//! engine decides what follows. A witness only asks whether the other one runs.

pub mod client;
pub mod endpoint;
pub(crate) mod watch;

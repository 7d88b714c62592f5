//! The tasks that look at the world beside the webhooks, and tell the engine what they see.
//!
//! | module | question |
//! |---|---|
//! | `chain` | Can alerts arrive, or is Prometheus or Alertmanager dead? |
//! | `compare` | Does Alertmanager know of an end, an alert or a silence that no webhook told? |
//! | `fetch` | Which of our alerts has an Alertmanager that sends no webhooks here? |
//! | `scrapes` | Has another project's alert ended, or only lost its data? |
//! | `reactions` | Has a person put 👀 or 🔕 on a message in Discord? |
//! | `own_disk` | Is the disk of the journal full, or read-only? |
//! | `secrets` | Has a file with a secret changed? |
//! | `time_zone` | Has the machine another time zone? |
//! | `absence` | How long did the router not run before this start, and what fired meanwhile? |
//! | `heartbeat` | May an outside service be told that all is well? |
//!
//! `serve/parts.rs` starts them.

pub(crate) mod absence;
pub(crate) mod chain;
pub(crate) mod compare;
pub(crate) mod fetch;
pub mod heartbeat;
pub mod own_disk;
pub(crate) mod reactions;
pub(crate) mod scrapes;
pub(crate) mod secrets;
pub(crate) mod time_zone;

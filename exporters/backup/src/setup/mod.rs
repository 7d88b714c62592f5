//! The role's part of `setup`.
//!
//! - [`targets`]: asks which backups to watch. [`edit`]: adds them to the configuration file.
//! - [`rights`]: what the service needs to read them.

mod edit;
pub(crate) mod rights;
pub(crate) mod targets;

//! Parsers.

pub(crate) mod exit_code;
pub(crate) mod ping;
pub(crate) mod run;

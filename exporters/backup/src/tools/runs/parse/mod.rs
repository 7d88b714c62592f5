//! Parsers.

pub mod exit_code;
pub mod ping;
pub mod run;

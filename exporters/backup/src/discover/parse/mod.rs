//! Parsers.

pub mod backup_program;
pub mod calendar;
pub mod crontab;
pub mod shell;
pub mod wrapper;

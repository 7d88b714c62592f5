//! Parsers.

pub(crate) mod backup_program;
pub(crate) mod calendar;
pub(crate) mod crontab;
pub(crate) mod shell;
pub(crate) mod wrapper;

//! Pure: when jobs run, and what their commands do.
//!
//! [`crontab`] and [`calendar`] read the times of cron and systemd. [`shell`] splits a script into
//! commands, [`wrapper`] looks behind programs such as `nice`, and [`backup_program`] knows those
//! that make backups. The tools `runs` and `cronjobs` read commands with these three too. [`data`]
//! knows what such a command copies, and where to.

pub(crate) mod backup_program;
pub(crate) mod calendar;
pub(crate) mod crontab;
pub(crate) mod data;
pub(crate) mod shell;
pub(crate) mod wrapper;

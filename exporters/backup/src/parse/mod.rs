//! Bytes in, values out. Pure: no file, clock, socket or environment is known below this line.

pub mod backup_program;
pub mod calendar;
pub mod canary;
pub mod crontab;
pub mod dated_name;
pub(crate) mod entry;
pub mod exit_code;
pub mod file_name;
pub mod kopia;
pub mod kubernetes;
pub mod name_pattern;
pub mod ping;
pub mod restic;
pub mod run;
pub mod s3;
pub mod series_name;
pub mod shell;
pub mod snapshot_name;
pub mod wrapper;
pub mod zfs_mounts;

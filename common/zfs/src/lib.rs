//! Reads the state of ZFS pools from the kernel.
//!
//! - [`source`] reads the bytes: kernel files below a given root folder, and `/dev/zfs` through a
//!   child process.
//! - [`parse`] turns them into a model. It uses no files, clocks or sockets; values such as the
//!   current time are arguments. Start at [`parse::model`].
//!
//! This crate contains nothing about metrics, rules or alerts.

pub mod parse;
pub mod source;

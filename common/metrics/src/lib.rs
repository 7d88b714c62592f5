//! Typed metric families, snapshots and the text exposition format.
//!
//! A role declares the table of its metrics with [`families!`], with name,
//! help, type, unit and labels. It fills a [`Snapshot`] with samples; a wrong number of labels does
//! not compile. [`encode()`] writes snapshots as a page for Prometheus. [`lint`] checks a table
//! against the naming conventions.
//!
//! This crate uses no files, clocks, sockets or environment variables.

pub mod encode;
mod family;
mod histogram;
pub mod lint;
mod snapshot;
mod value;

pub use encode::encode;
pub use family::{Allowed, Definition, Family, HistogramFamily, Kind, Label, Unit};
pub use histogram::Cumulative;
pub use snapshot::{Drops, Snapshot, SnapshotBuilder};
pub use value::Value;

//! Parses the data of the kernel into a model of a pool. Pure functions: no files, clocks, sockets
//! or environment.
//!
//! No input makes the parsers panic, and none is turned into an invented number: a value that
//! cannot be read is absent or is listed as an error beside the rest. [`nvlist`] decodes the packed
//! list and [`layout`] the arrays in it, [`config`] turns them into the [`model`] of a pool, and
//! [`redundancy`], [`repair`] and [`conditions`] evaluate that. [`listing`] parses lists of
//! datasets and snapshots, [`properties`] and [`dataset`] what is known of each of them, and
//! [`kstat`] and [`counters`] the files below `/proc/spl/kstat/zfs`.

use std::borrow::Cow;

pub mod activity;
pub mod conditions;
pub mod config;
pub mod counters;
pub mod dataset;
pub mod kstat;
pub mod layout;
pub mod listing;
pub mod model;
pub mod nvlist;
pub mod properties;
mod property_groups;
pub mod redundancy;
pub mod repair;
pub mod reply;
mod states;

/// Whether one of `values` is true. `None` if none is true and one is unknown.
fn any(values: impl Iterator<Item = Option<bool>>) -> Option<bool> {
    let mut all_known = true;
    for value in values {
        match value {
            Some(true) => return Some(true),
            Some(false) => {}
            None => all_known = false,
        }
    }
    all_known.then_some(false)
}

/// Bytes of the kernel as text. Invalid UTF-8 is replaced. Checking first is several times cheaper
/// than always converting.
fn text(bytes: &[u8]) -> Cow<'_, str> {
    str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::Borrowed)
}

//! Tests of the role with recorded machines and with machines whose files change.

mod failures;
mod hung;
mod names;
mod pages;
mod swap;

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::role::Role;
use gjallarhorn_service::testing::Stage;

use super::*;
use crate::tests::{Machine, recorded};

/// The role for a machine.
pub(crate) fn on(root: &Path, config: &Config) -> Stage<Node> {
    Stage::new(Node::new(config, root, &Health::new("test"), &|_| None))
}

/// Some moment.
pub(crate) fn at(seconds: u64) -> Timestamp {
    Timestamp::at(
        Duration::from_secs(1_790_100_000 + seconds),
        Duration::from_secs(10_000 + seconds),
    )
}

/// The value of one series on a page.
fn value<'p>(page: &'p str, series: &str) -> Option<&'p str> {
    page.lines()
        .find_map(|line| line.strip_prefix(series)?.strip_prefix(' '))
}

/// The outcome of one check on a page.
fn check<'p>(page: &'p str, check: &str) -> Option<&'p str> {
    value(page, &format!("node_conformity_ok{{check=\"{check}\"}}"))
}

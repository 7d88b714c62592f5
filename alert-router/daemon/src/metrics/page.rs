//! The router's `/metrics`: the state of the engine now, and the counters since the start.

use std::sync::Arc;

use gjallarhorn_engine::{TargetName, TargetStatus};
use gjallarhorn_metrics::{Snapshot, SnapshotBuilder, encode};
use gjallarhorn_service::clock::Timestamp as Reading;
use gjallarhorn_service::health::Health;

use crate::metrics::families;
use crate::shared::Shared;

/// The most series on a page.
const SERIES: usize = 5_000;

/// The page of `/metrics`.
#[must_use]
pub(crate) fn page(shared: &Arc<Shared>, health: &Health) -> String {
    let mut page = Snapshot::builder(SERIES);
    shared.metrics.show(&mut page);
    journal(shared, &mut page);
    senders(shared, &mut page);
    page.push(
        &families::UNKNOWN_ALERTS,
        [],
        shared.engine().unknown_alerts(),
    );
    let answers = shared.partner().is_up();
    page.push_some(&families::PARTNER_UP, [], answers);
    let has_arrived = shared.heartbeat().as_ref().map(Result::is_ok);
    page.push_some(&families::HEARTBEAT_UP, [], has_arrived);
    let mut delivers = None;
    for (name, status) in shared.targets() {
        target(shared, &mut page, &name, &status);
        if shared.engine().policy().is_audible(&name) {
            delivers = delivers.max(Some(!status.takes_nothing(shared.clock.now())));
        }
    }
    page.push_some(&families::DELIVERY_UP, [], delivers);
    let mut text = String::new();
    encode(families::TABLE, &[&page.finish()], &mut text);
    health.write(Reading::now(), &mut text);
    text
}

fn target(shared: &Shared, page: &mut SnapshotBuilder, name: &TargetName, status: &TargetStatus) {
    let now = shared.clock.now();
    let oldest = status
        .oldest
        .map_or(0.0, |oldest| now.since(oldest).as_secs_f64());
    page.push(&families::OLDEST_UNDELIVERED, [&name.0], oldest);
    page.push(&families::QUEUE_DEPTH, [&name.0], status.waiting);
    page.push(&families::TARGET_UP, [&name.0], !status.stopped);
    page.push(
        &families::TARGET_FAILURES,
        [&name.0],
        status.consecutive_failures,
    );
    page.push_some(
        &families::LAST_DELIVERY,
        [&name.0],
        status.last_delivery_at.map(|at| at.secs()),
    );
}

fn senders(shared: &Shared, page: &mut SnapshotBuilder) {
    let now = shared.clock.now();
    for (source, status) in shared.senders() {
        let age = now.since(status.last_webhook_at).as_secs_f64();
        page.push(&families::LAST_WEBHOOK_AGE, [&source], age);
    }
}

fn journal(shared: &Shared, page: &mut SnapshotBuilder) {
    let state = shared.journal();
    page.push(&families::JOURNAL_UP, [], state.failing.is_none());
    page.push_some(&families::JOURNAL_SIZE, [], state.bytes);
}

//! Makes a checkpoint on another thread. With 10,000 open alerts it has megabytes, and webhooks
//! must not wait for them.

use gjallarhorn_engine::{Snapshot, Timestamp};
use tokio::task::JoinHandle;

use crate::journal::Entry;

/// The checkpoint that is being made, if any.
#[derive(Debug, Default)]
pub(super) struct BackgroundCheckpoint(Option<JoinHandle<Option<Entry>>>);

impl BackgroundCheckpoint {
    /// Begins one of the state after event `seq`, unless the last one is still being made.
    pub(super) fn begin(&mut self, seq: u64, at: Timestamp, snapshot: Snapshot) {
        let make = move || Entry::packed_checkpoint(seq, at.0, |to| snapshot.write(to)).ok();
        self.0
            .get_or_insert_with(|| tokio::task::spawn_blocking(make));
    }

    /// Gives it up, because it would replace a newer one.
    pub(super) fn cancel(&mut self) {
        self.0 = None;
    }

    /// Waits for its row; for ever if there is none. Nothing is lost if the wait is given up.
    pub(super) async fn finished(&mut self) -> Option<Entry> {
        let Some(making) = &mut self.0 else {
            return std::future::pending().await;
        };
        let row = making.await.ok().flatten();
        self.0 = None;
        row
    }
}

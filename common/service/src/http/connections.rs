//! Limits the number of connections, and closes an unused one when a new one arrives.
//!
//! Without this, a thousand connections that send nothing would make every new client wait until
//! they time out.

use std::sync::{Arc, Mutex};

use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::AbortHandle;

use super::timeouts::Phase;
use crate::lock;

/// The connections of a server, shared by its listeners.
pub(super) struct Connections {
    most: usize,
    free: Arc<Semaphore>,
    /// The lock is held to read or change the list, never across an await.
    connections: Mutex<Vec<(Phase, AbortHandle)>>,
}

impl Connections {
    pub(super) fn new(most: usize) -> Connections {
        Connections {
            most,
            free: Arc::new(Semaphore::new(most)),
            connections: Mutex::default(),
        }
    }

    /// A permit for a new connection. If the limit is reached, closes the connection that has been
    /// waiting longest for a complete request. If all connections are serving a request, waits
    /// until one ends.
    pub(super) async fn take(&self) -> Option<OwnedSemaphorePermit> {
        if self.free.available_permits() == 0 {
            self.close_longest_waiting();
        }
        Arc::clone(&self.free).acquire_owned().await.ok()
    }

    /// Adds a connection, so that it can be closed for a new one.
    pub(super) fn remember(&self, phase: Phase, task: AbortHandle) {
        let mut connections = lock(&self.connections);
        connections.retain(|(_, task)| !task.is_finished());
        connections.push((phase, task));
    }

    fn close_longest_waiting(&self) {
        let mut connections = lock(&self.connections);
        connections.retain(|(_, task)| !task.is_finished());
        let waiting = connections
            .iter()
            .enumerate()
            .filter_map(|(at, (phase, _))| Some((phase.without_request()?, at)));
        if let Some((_, at)) = waiting.min() {
            connections.swap_remove(at).1.abort();
        }
    }

    /// Whether more than three quarters of the connections are in use.
    pub(super) fn is_crowded(&self) -> bool {
        self.free.available_permits() < self.most / 4
    }

    /// Waits until all connections have ended.
    pub(super) async fn empty(&self) {
        let all = u32::try_from(self.most).unwrap_or(u32::MAX);
        let _ = self.free.acquire_many(all).await;
    }
}

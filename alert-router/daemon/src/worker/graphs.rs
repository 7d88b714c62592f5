//! Graphs that are being drawn for messages. A notification never waits for one.

use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use gjallarhorn_engine::GraphSubject;
use tokio::sync::watch;
use tokio::time::Instant;

/// The most messages of a target that wait for their graph.
const MAX_WAITING: usize = 4;
/// How long one waits.
const MAX_AGE: Duration = Duration::from_secs(120);

/// A PNG that is being drawn. It stays `None` if it cannot be, and its sender is then dropped.
pub type Graph = watch::Receiver<Option<Bytes>>;

type Begin = dyn Fn(&GraphSubject) -> Option<Graph> + Send + Sync;

/// Begins to draw the graph of an alert, if it has one, and returns at once.
#[derive(Clone)]
pub struct Draw(pub Arc<Begin>);

impl fmt::Debug for Draw {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Draw")
    }
}

/// A message that has arrived.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Posted {
    /// Its id at the target.
    pub id: String,
    /// Its first line.
    pub line: String,
}

/// The messages of one target that wait for their graph, the oldest first.
#[derive(Debug, Default)]
pub(super) struct Waiting(VecDeque<(Posted, Graph, Instant)>);

impl Waiting {
    pub(super) fn add(&mut self, message: Posted, graph: Graph) {
        if self.0.len() == MAX_WAITING {
            self.0.pop_front();
        }
        self.0.push_back((message, graph, Instant::now()));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Takes a graph that is ready and for which the target has room, and forgets those that will
    /// never be.
    pub(super) fn take(&mut self, has_room: impl Fn(&Posted) -> bool) -> Option<(Posted, Bytes)> {
        let may_come = |graph: &Graph| graph.has_changed().is_ok() || graph.borrow().is_some();
        self.0
            .retain(|(_, graph, since)| since.elapsed() < MAX_AGE && may_come(graph));
        let at = self
            .0
            .iter()
            .position(|(message, graph, _)| graph.borrow().is_some() && has_room(message))?;
        let (message, graph, _) = self.0.remove(at)?;
        let png = graph.borrow().clone()?;
        Some((message, png))
    }
}

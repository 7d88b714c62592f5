//! The workers that the polls of items share, so that the number of threads does not grow with the
//! configuration.
//!
//! A worker is the right to run one round on a thread, which ends with the round. A thread that
//! hangs cannot be ended, so items take turns by their place, such as a server or a mount:
//!
//! - Each place may use [`PER_PLACE`] of the [`SHARED`] workers, and any of the [`SPARE`] ones. So
//!   five items of a place may hang without delaying the others there, and all items of five places
//!   without delaying another place.
//! - Items whose last round got no answer use no spare workers, and together at most [`RETRIES`].
//! - An item has one round at a time, also if a reload replaces its poll.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, Weak};

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::lock;

const SHARED: usize = 12;
const SPARE: usize = 4;
const PER_PLACE: usize = 2;
const RETRIES: usize = SHARED / 2;

/// The workers of a program.
pub(super) struct Workers {
    shared: Arc<Semaphore>,
    spare: Arc<Semaphore>,
    retries: Arc<Semaphore>,
    places: Limits,
    items: Limits,
}

/// Where an item waits for a worker. First come, first served.
pub(super) struct Queue {
    workers: Arc<Workers>,
    place: Arc<Semaphore>,
    item: Arc<Semaphore>,
}

/// A worker. It is free again when this is dropped.
pub(super) struct Worker {
    _permits: [Permit; 4],
}

/// `None` for a limit that does not apply.
type Permit = Option<OwnedSemaphorePermit>;

/// Semaphores by name. Each lasts as long as a poll or a running round has it.
#[derive(Default)]
struct Limits(Mutex<BTreeMap<String, Weak<Semaphore>>>);

impl Workers {
    pub(super) fn new() -> Arc<Workers> {
        let [shared, spare, retries] =
            [SHARED, SPARE, RETRIES].map(|count| Arc::new(Semaphore::new(count)));
        Arc::new(Workers {
            shared,
            spare,
            retries,
            places: Limits::default(),
            items: Limits::default(),
        })
    }

    /// The queue of an item at a place. An item that has moved to another place does not wait for
    /// its round at the old one.
    pub(super) fn queue(self: &Arc<Self>, item: &str, place: &str) -> Queue {
        let item = self.items.get(format!("{item}\n{place}"), 1);
        Queue {
            workers: Arc::clone(self),
            place: self.places.get(place.to_owned(), PER_PLACE),
            item,
        }
    }

    /// Forgets the items and places that no longer exist.
    pub(super) fn prune(&self) {
        for limits in [&self.places, &self.items] {
            lock(&limits.0).retain(|_, limit| limit.strong_count() > 0);
        }
    }
}

impl Queue {
    /// Waits for a worker. `is_retry`: the last round got no answer.
    pub(super) async fn worker(&self, is_retry: bool) -> Worker {
        let Workers {
            shared,
            spare,
            retries,
            ..
        } = self.workers.as_ref();
        let item = permit(&self.item).await;
        let in_turn = async {
            let place = permit(&self.place).await;
            let retry = if is_retry {
                permit(retries).await
            } else {
                None
            };
            [place, retry, permit(shared).await]
        };
        let [place, retry, worker] = tokio::select! {
            biased;
            permits = in_turn => permits,
            worker = permit(spare), if !is_retry => [None, None, worker],
        };
        Worker {
            _permits: [item, place, retry, worker],
        }
    }
}

/// No semaphore here is ever closed, so there always is a permit in the end.
async fn permit(limit: &Arc<Semaphore>) -> Permit {
    Arc::clone(limit).acquire_owned().await.ok()
}

impl Limits {
    fn get(&self, name: String, permits: usize) -> Arc<Semaphore> {
        let mut limits = lock(&self.0);
        let known = limits.entry(name).or_default();
        let limit = known
            .upgrade()
            .unwrap_or_else(|| Arc::new(Semaphore::new(permits)));
        *known = Arc::downgrade(&limit);
        limit
    }
}

#[cfg(test)]
mod tests {
    use std::task::{Context, Poll, Waker};

    use super::*;

    /// The workers that these items of a place get without waiting.
    fn take(
        workers: &Arc<Workers>,
        place: &str,
        items: std::ops::Range<usize>,
        is_retry: bool,
    ) -> Vec<Worker> {
        let at_once = |item: usize| {
            let queue = workers.queue(&item.to_string(), place);
            match std::pin::pin!(queue.worker(is_retry))
                .poll(&mut Context::from_waker(Waker::noop()))
            {
                Poll::Ready(worker) => Some(worker),
                Poll::Pending => None,
            }
        };
        items.filter_map(at_once).collect()
    }

    #[test]
    fn five_places_that_hang_leave_workers_for_another_and_there_are_never_more_than_16() {
        let workers = Workers::new();
        let taken =
            ["a", "b", "c", "d", "e", "f", "g"].map(|place| take(&workers, place, 0..100, false));
        assert_eq!(taken.each_ref().map(Vec::len), [6, 2, 2, 2, 2, 2, 0]);
        drop(taken);
        assert_eq!(take(&workers, "g", 0..100, false).len(), 6);
    }

    #[test]
    fn items_that_got_no_answer_leave_workers_for_those_that_did_at_the_same_and_at_other_places() {
        let workers = Workers::new();
        let retries: Vec<_> = (0..30)
            .flat_map(|place| take(&workers, &place.to_string(), 0..9, true))
            .collect();
        let (same, other) = (
            take(&workers, "0", 9..99, false),
            take(&workers, "other", 0..9, false),
        );
        assert_eq!([retries.len(), same.len(), other.len()], [6, 4, 2]);
    }

    #[test]
    fn an_item_whose_round_hangs_gets_no_second_worker_after_a_reload() {
        let workers = Workers::new();
        let hanging = take(&workers, "nas", 0..1, false);
        workers.prune();
        assert_eq!(
            [
                take(&workers, "nas", 0..1, false).len(),
                take(&workers, "usb", 0..1, false).len()
            ],
            [0, 1]
        );
        drop(hanging);
        workers.prune();
        assert_eq!(
            lock(&workers.items.0).len() + lock(&workers.places.0).len(),
            0
        );
    }
}

//! The released path of [`crate::journal::rows`].

use gjallarhorn_engine::{Engine, Policy};

pub use crate::journal::rows::*;
use crate::journal::{Entry, StoredState};

/// The engine as it was, and the ledger rows that the last process did not write any more.
#[must_use]
#[deprecated(
    since = "0.2.0",
    note = "use `replay::Replay::of`, which also says whether everything was readable"
)]
pub fn replay(policy: Policy, stored: &StoredState) -> (Engine, Vec<Entry>) {
    let replay = crate::replay::Replay::of(policy, stored);
    (replay.engine, replay.rows)
}

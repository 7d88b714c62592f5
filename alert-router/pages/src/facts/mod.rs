//! What several pages and the weekly report say, so that they agree.
//!
//! `problems` puts each cause with its consequences, `order` the worst first, and `muted` lists
//! what does not ring.
//! `read_back` counts the data that was read back, and `changes` lists what came or went.

pub(crate) mod changes;
pub(crate) mod delivery;
pub(crate) mod muted;
pub(crate) mod order;
pub(crate) mod problems;
pub(crate) mod read_back;
pub(crate) mod senders;

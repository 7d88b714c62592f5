//! The journal: one SQLite file with one writer. What it contains survives crashes and power cuts.
//!
//! The **event log** and its checkpoint restore the engine after a crash. They are short, because a
//! checkpoint replaces the log before it. **Webhooks** are stored as they were received. The
//! **ledger** (receipts, alerts, attempts, decisions, episodes) is the history of each alert. It is
//! derived from the events, so it is written some seconds later, many rows at a time.
//!
//! Start at [`entry`] (the rows) and [`writer`] (the thread that writes them). [`error`] classifies
//! errors such as a full disk. Times are milliseconds since 1970 UTC.
//!
//! At a start, `replay` restores the engine from it.

pub(crate) mod entry;
pub(crate) mod episode;
mod error;
pub(crate) mod load;
mod loss;
pub(crate) mod replay;
pub(crate) mod retention;
pub mod rows;
pub(crate) mod store;
pub(crate) mod writer;

pub use entry::Entry;
pub(crate) use error::JournalError;
pub(crate) use load::StoredState;
pub(crate) use loss::Loss;
pub use store::Store;
pub(crate) use writer::Writer;

/// The file's name inside the state directory.
pub const FILE: &str = "journal.db";

#[cfg(test)]
mod tests;

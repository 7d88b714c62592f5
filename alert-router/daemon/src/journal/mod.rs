//! The journal: one SQLite file with one writer. What it contains survives crashes and power cuts.
//!
//! The **event log** and its checkpoint restore the engine after a crash. They are short, because a
//! checkpoint replaces the log before it. **Webhooks** are stored as they were received. The
//! **ledger** (receipts, alerts, attempts, decisions) is the history of each alert. It is derived
//! from the events, so it is written some seconds later, many rows at a time.
//!
//! Start at [`entry`] (the rows) and [`writer`] (the thread that writes them). [`error`] classifies
//! errors such as a full disk. Times are milliseconds since 1970 UTC.

pub mod entry;
pub mod error;
pub mod load;
pub mod loss;
pub mod retention;
pub mod rows;
pub mod store;
pub mod writer;

pub use entry::Entry;
pub use error::JournalError;
pub use load::StoredState;
pub use loss::Loss;
pub use store::Store;
pub use writer::Writer;

/// The file's name inside the state directory.
pub const FILE: &str = "journal.db";

#[cfg(test)]
mod tests;

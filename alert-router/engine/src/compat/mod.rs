//! Released items that the program has outgrown. They still work: each converts its arguments, and
//! calls the item that has replaced it. Nothing is added to them.
//!
//! The router uses them only to read the journals of those releases.

mod engine;
mod event;
mod format_1;

pub use event::{Event, Learned};
pub use format_1::Format1Event;

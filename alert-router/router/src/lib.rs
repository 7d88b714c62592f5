//! The program `gjallarhorn-router`: its command line, and `serve`, which joins daemon and pages.
//!
//! A verb is a variant of `Command` in `cli`. The compiler then asks for its line in `verbs`. This
//! crate is rebuilt after every change to another one, so keep it small.

mod cli;
mod serve;
pub mod verbs;

pub use cli::command;
pub use verbs::run_matches;

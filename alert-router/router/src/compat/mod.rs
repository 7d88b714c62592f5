//! Released items that the program has outgrown. They still work: each converts its arguments, and
//! calls the item that has replaced it. Nothing is added to them.
//!
//! The program uses only [`old_journals`]. Each of the others is exported under its released path.

#![expect(deprecated, reason = "these items use each other")]

#[deprecated(
    since = "0.4.0",
    note = "the program no longer uses it, and it lacks all that is newer than 0.3.0"
)]
pub(crate) mod config;
#[deprecated(
    since = "0.4.0",
    note = "the program no longer uses it, and it lacks all that is newer than 0.3.0"
)]
pub(crate) mod events;
pub(crate) mod old_journals;
#[deprecated(
    since = "0.4.0",
    note = "the program no longer uses it, and it lacks all that is newer than 0.3.0"
)]
pub(crate) mod serve;
#[deprecated(
    since = "0.4.0",
    note = "the program no longer uses it, and it lacks all that is newer than 0.3.0"
)]
pub(crate) mod verbs;

#[cfg(test)]
mod tests;

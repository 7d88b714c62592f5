//! Host names, durations and wildcards, as all crates read and write them. No input or output, and
//! no dependencies.

pub mod duration;
pub mod host;
pub mod wildcard;

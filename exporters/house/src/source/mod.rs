//! Reads files of the host, and asks servers. Every question has a deadline.

pub(crate) mod connection;
pub(crate) mod dns;
pub mod filesystems;
pub(crate) mod memory;
pub mod network;
pub(crate) mod ping;
pub mod ups;
pub(crate) mod website;

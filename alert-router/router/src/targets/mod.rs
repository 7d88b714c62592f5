//! The kinds of notification targets, one folder each: configuration section, transport, connection check and test message.
//!
//! The engine knows what a target can do ([`gjallarhorn_engine::Capabilities`]), not of which kind it is. To add a kind,
//! write a folder whose section implements [`Section`] and whose transport implements [`crate::worker::Transport`], and name
//! the section in `config/sections.rs`.

pub mod discord;
pub mod mail;
pub mod ntfy;
pub mod preview;
mod section;

pub use section::{BoxFuture, Section, TestMessage};

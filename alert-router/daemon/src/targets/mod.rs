//! The kinds of notification targets. Each is one folder with its configuration, its questions of
//! `setup`, its part of `check`, its layout and its transport.
//!
//! The engine knows what a target can do ([`gjallarhorn_engine::Capabilities`]), not of which kind
//! it is. To add a kind, write a folder whose section implements [`Section`] and [`setup::Kind`],
//! and name it in this file. A section that lists its targets by name gets [`Section`] from the
//! smaller trait `Named`.
//!
//! `setup` has what the kinds share of `setup`, and `chat` spaces the requests to Slack, Telegram
//! and ntfy. Its field in `config/file.rs` makes a kind a key of the file.

mod chat;
pub(crate) mod form;
mod section;
pub mod setup;

pub(crate) use section::BoxFuture;
pub(crate) use section::{Gone, remote};
pub use section::{Section, TestMessage};
pub use section::{delivered, stop_if_gone};

pub mod discord;
pub mod mail;
pub(crate) mod ntfy;
pub mod preview;
pub mod slack;
pub mod telegram;

/// Calls the macro `$then` with all kinds, in the order in which `setup` asks for them: the key in
/// the configuration, and the type of its section.
macro_rules! with_kinds {
    ($then:ident) => {
        $then! {
            discord: BTreeMap<String, targets::discord::Discord>,
            mail: Option<targets::mail::Mail>,
            ntfy: BTreeMap<String, targets::ntfy::Ntfy>,
            slack: BTreeMap<String, targets::slack::Slack>,
            telegram: BTreeMap<String, targets::telegram::Telegram>,
            preview: targets::preview::Preview,
        }
    };
}
pub(crate) use with_kinds;

//! The router's own page as a notification target: what a phone, Discord and a mail reader would
//! show.
//!
//! [`messages`] keeps the latest messages, and the crate of the pages shows them.

pub mod messages;

use std::sync::Arc;

use anyhow::Result;
use gjallarhorn_engine::{Draft, Kind as MessageKind, Notification, Outcome, Target};
use schemars::JsonSchema;
use serde::Deserialize;

use super::Section;
use super::setup::{Kind, Setup};
use crate::journal::rows::kind_words;
use crate::shared::Shared;
use crate::targets::preview::messages::Message;
use crate::worker::{Delivery, Transport, Workers};

/// The name of the target.
pub const NAME: &str = crate::names::PREVIEW;

/// Whether the router's own page shows what was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Preview(pub bool);

impl Default for Preview {
    fn default() -> Self {
        Preview(true)
    }
}

/// `setup` has no flag and no question about it.
impl Kind for Preview {
    type Flags = ();

    fn set_up(&mut self, (): &(), _: &mut Setup) -> Result<()> {
        Ok(())
    }

    fn text(&self) -> String {
        String::new()
    }
}

impl Section for Preview {
    fn targets(&self) -> Vec<(&str, Target)> {
        self.0
            .then(|| {
                (
                    NAME,
                    Target {
                        silent: true,
                        ..Target::default()
                    },
                )
            })
            .into_iter()
            .collect()
    }

    fn is_remote(&self) -> bool {
        false
    }

    fn start(&self, workers: &mut Workers) -> Result<()> {
        if self.0 {
            workers.start(
                NAME,
                Page {
                    shared: workers.shared.clone(),
                },
            );
        }
        Ok(())
    }
}

/// The transport of the page.
#[derive(Debug)]
struct Page {
    shared: Arc<Shared>,
}

impl Transport for Page {
    async fn send(&mut self, notification: &Notification, draft: Draft) -> Delivery {
        let at = self.shared.clock.now();
        let previews = &self.shared.previews;
        let number = || notification.attempt.number.to_string();
        let id = notification.edits.clone().unwrap_or_else(number);

        // The page forgets its messages at a restart. That is no fault, so it shows this one anew.
        let is_end_edit = notification.kind == MessageKind::EndEdit;
        let mail = (!is_end_edit).then(|| draft.mail());
        let is_edited =
            notification.edits.is_some() && previews.edit(&id, at, draft.discord(), mail);
        if !is_edited && !is_end_edit {
            let discord = draft.discord();
            previews.post(Message {
                id: id.clone(),
                posted: at,
                edited: None,
                kind: match notification.kind {
                    // Not every end is a recovery, and its line says which it is.
                    MessageKind::Resolved => "new message: it has ended",
                    _ => kind_words(notification),
                },
                waits_for_morning: self.shared.engine().is_in_quiet_hours(notification),
                notification: discord.content.clone(),
                discord,
                mails: vec![draft.mail()],
            });
        }
        Outcome::Delivered {
            remote_id: Some(id),
            link: None,
        }
        .into()
    }
}

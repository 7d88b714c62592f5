//! `/explain`: the text of the command line.

use std::path::Path;

use gjallarhorn_daemon::control::present::Present;
use gjallarhorn_daemon::discord_commands::Reply;
use gjallarhorn_daemon::explain::{Words, about_words, lately};
use gjallarhorn_service::runtime;

use super::Commands;
use super::house::list_muted;

impl Commands {
    /// `note` says why a person gets this in place of another answer.
    pub(super) async fn explain(&self, words: &str, note: Option<&str>) -> Reply {
        let words = words.trim().to_owned();
        let mut card = self.card(format!("Explain {words}").trim_end());
        if let Some(note) = note {
            card.stressed(note, "");
        }
        // A mute is the most likely reason for a silent phone.
        if words.is_empty() {
            list_muted(&mut card, &self.status.mutes.list().await.entries);
        }

        let (config, shared) = (self.config.clone(), self.status.controls.shared.clone());
        let read = move |directory: &Path| {
            if words.is_empty() {
                return lately(directory);
            }
            let present = async |ids: &[&str]| {
                Ok(Present::of(&shared.engine(), &Words::new(&words), ids).without_settings())
            };
            // It reads the journal between its requests, so it gets an event loop of its own.
            let told = about_words(&config, &words, present, shared.clock.now());
            let told = runtime::block_on(async { anyhow::Ok(told.await?.text) });
            Ok(told.unwrap_or_else(|error| format!("{error:#}")))
        };
        let text = self.status.ledger.text(read).await;
        let text = text.unwrap_or_else(|failure| String::from_utf8_lossy(&failure.body).into());

        // The lines below a title are indented, and Discord would not show that.
        for paragraph in text.split("\n\n") {
            let mut lines = paragraph.lines().peekable();
            let first = lines.next().unwrap_or_default();
            if lines.peek().is_some_and(|next| next.starts_with(' ')) {
                card.stressed(first, "");
            } else {
                card.paragraph(first);
            }
            lines.for_each(|line| card.line(line));
        }
        card.finish(Vec::new(), None)
    }
}

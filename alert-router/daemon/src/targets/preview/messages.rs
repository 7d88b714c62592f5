//! The latest messages of the preview page, bounded in number and size.

use std::collections::VecDeque;
use std::sync::Mutex;

use gjallarhorn_engine::{DiscordMessage, MailMessage, Timestamp};
use gjallarhorn_service::lock;

/// Messages that are kept.
const MOST: usize = 20;
/// Mails that are kept of each message, the newest last.
const MOST_MAILS: usize = 3;
/// Bytes that are kept of an attachment and of each part of a mail.
const MOST_TEXT: usize = 16 << 10;

/// One message on the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// Its id, by which it is edited.
    pub id: String,
    /// When it was posted.
    pub posted: Timestamp,
    /// When it was last edited.
    pub edited: Option<Timestamp>,
    /// What kind of message it was.
    pub kind: &'static str,
    /// It is a warning of the quiet hours, which a phone gets only when those end.
    pub waits_for_morning: bool,
    /// The text of the push notification. An edit does not change it.
    pub notification: String,
    /// As Discord shows it now.
    pub discord: DiscordMessage,
    /// The mails a recipient would have received.
    pub mails: Vec<MailMessage>,
}

/// The latest messages.
#[derive(Debug, Default)]
pub struct Messages(Mutex<VecDeque<Message>>);

impl Messages {
    /// All messages, the newest first.
    #[must_use]
    pub fn all(&self) -> Vec<Message> {
        lock(&self.0).iter().cloned().collect()
    }

    /// Edits the message `id`; false if it is no longer kept.
    pub(super) fn edit(
        &self,
        id: &str,
        at: Timestamp,
        mut discord: DiscordMessage,
        mut mail: Option<MailMessage>,
    ) -> bool {
        if let Some(mail) = &mut mail {
            shorten(&mut discord, mail);
        }
        let mut messages = lock(&self.0);
        let Some(message) = messages.iter_mut().find(|message| message.id == id) else {
            return false;
        };
        message.edited = Some(at);
        message.discord = discord;
        message.mails.extend(mail);
        let over = message.mails.len().saturating_sub(MOST_MAILS);
        message.mails.drain(..over);
        true
    }

    /// Adds a message; the oldest one makes room.
    pub(super) fn post(&self, mut message: Message) {
        message
            .mails
            .iter_mut()
            .for_each(|mail| shorten(&mut message.discord, mail));
        let mut messages = lock(&self.0);
        messages.push_front(message);
        messages.truncate(MOST);
    }
}

fn shorten(discord: &mut DiscordMessage, mail: &mut MailMessage) {
    let lists = discord
        .attachment
        .iter_mut()
        .chain(&mut mail.attachment)
        .map(|file| &mut file.text);
    lists.chain([&mut mail.text, &mut mail.html]).for_each(cut);
}

/// Cuts a text to [`MOST_TEXT`] at the end of a line, because an HTML list has one element per
/// line.
fn cut(text: &mut String) {
    if text.len() > MOST_TEXT {
        let most = text.floor_char_boundary(MOST_TEXT);
        let end = text[..most].rfind('\n').map_or(most, |line| line + 1);
        let rest = text.len() - end;
        text.truncate(end);
        text.push_str(&format!("… and {rest} more bytes"));
        text.shrink_to_fit();
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::Attachment;

    use super::*;

    #[test]
    fn long_lists_are_cut_at_the_end_of_a_line() {
        let list = "<li>ö</li>\n".repeat(100_000);
        let file = Attachment {
            name: "alerts.txt".into(),
            text: list.clone(),
        };
        let mut discord = DiscordMessage {
            attachment: Some(file.clone()),
            ..DiscordMessage::default()
        };
        let mut mail = MailMessage {
            text: list,
            html: "short".into(),
            attachment: Some(file),
            ..MailMessage::default()
        };
        shorten(&mut discord, &mut mail);
        let files = [discord.attachment, mail.attachment].map(|file| file.unwrap_or_default().text);
        for text in files.into_iter().chain([mail.text]) {
            assert!(
                text.capacity() < MOST_TEXT + 64 && text.contains("</li>\n… and 11"),
                "{} bytes",
                text.len()
            );
        }
        assert_eq!(mail.html, "short");
    }
}

//! The bytes of a mail.
//!
//! Source of the headers: RFC 5322 (Message-ID, In-Reply-To, References), RFC 2919 (List-Id), RFC
//! 3834 (Auto-Submitted), and Microsoft's `X-Auto-Response-Suppress`, which keeps Exchange from
//! sending out-of-office replies.

use std::time::{Duration, UNIX_EPOCH};

use gjallarhorn_engine::{Importance, MailMessage};
use lettre::address::Envelope;
use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Attachment, Mailbox, MultiPart, SinglePart};
use lettre::{Address, Message};

/// A mail that is ready to be sent.
#[derive(Clone, Debug)]
pub(super) struct Mail {
    /// Sender and recipient for the SMTP commands.
    pub envelope: Envelope,
    /// Headers and body.
    pub bytes: Vec<u8>,
    /// Its Message-ID, which the ledger keeps.
    pub id: String,
}

/// Writes a mail. The same message gets the same Message-ID, so a mail reader shows a retry only
/// once. `png` is a graph for below the first line of the HTML part.
///
/// # Errors
/// An address or a header that lettre does not accept.
pub(super) fn write(
    message: &MailMessage,
    from: &Mailbox,
    to: &Address,
    date: Duration,
    png: Option<&[u8]>,
) -> Result<Mail, lettre::error::Error> {
    let domain = from.email.domain();
    let id = |seed: &String| format!("<{}@{domain}>", id_part(seed));
    let mut builder = Message::builder()
        .from(from.clone())
        .to(Mailbox::new(None, to.clone()))
        .subject(one_line(&message.subject))
        .date(UNIX_EPOCH + date)
        .message_id(Some(id(&message.message_id_seed)));
    if let Some(root) = message.references_seed.first() {
        builder = builder.in_reply_to(id(root));
        builder = builder.references(
            message
                .references_seed
                .iter()
                .map(id)
                .collect::<Vec<_>>()
                .join(" "),
        );
    }
    for (name, value) in headers(domain, message.importance) {
        builder = builder.raw_header(HeaderValue::new(name, value));
    }
    let body = match png.zip(ContentType::parse("image/png").ok()) {
        None => MultiPart::alternative_plain_html(message.text.clone(), message.html.clone()),
        Some((png, content_type)) => {
            let id = format!("graph.{}@{domain}", id_part(&message.message_id_seed));
            let image = format!(
                "</h1>\n<p><img src=\"cid:{id}\" alt=\"Graph\" style=\"max-width:100%\"></p>"
            );
            let html = SinglePart::html(message.html.replacen("</h1>", &image, 1));
            let graph = Attachment::new_inline_with_name(id, "graph.png".into())
                .body(png.to_vec(), content_type);
            let related = MultiPart::related().singlepart(html).singlepart(graph);
            MultiPart::alternative()
                .singlepart(SinglePart::plain(message.text.clone()))
                .multipart(related)
        }
    };
    let whole = builder.multipart(match &message.attachment {
        None => body,
        Some(file) => MultiPart::mixed().multipart(body).singlepart(
            Attachment::new(file.name.clone()).body(file.text.clone(), ContentType::TEXT_PLAIN),
        ),
    })?;
    Ok(Mail {
        envelope: whole.envelope().clone(),
        bytes: whole.formatted(),
        id: id(&message.message_id_seed),
    })
}

fn headers(domain: &str, importance: Importance) -> [(HeaderName, String); 4] {
    let importance = match importance {
        Importance::High => "high",
        Importance::Normal => "normal",
        Importance::Low => "low",
    };
    [
        (
            HeaderName::new_from_ascii_str("List-Id"),
            format!("Gjallarhorn alerts <gjallarhorn.{domain}>"),
        ),
        (
            HeaderName::new_from_ascii_str("Auto-Submitted"),
            "auto-generated".into(),
        ),
        (
            HeaderName::new_from_ascii_str("X-Auto-Response-Suppress"),
            "All".into(),
        ),
        (
            HeaderName::new_from_ascii_str("Importance"),
            importance.into(),
        ),
    ]
}

/// Only characters that are allowed in a Message-ID.
fn id_part(seed: &str) -> String {
    let kept = |letter: &char| letter.is_ascii_alphanumeric() || "-_.".contains(*letter);
    seed.chars().filter(kept).take(200).collect()
}

fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn message() -> MailMessage {
        MailMessage {
            subject: "odin: pool tank degraded\r\nBcc: x@example.org".into(),
            text: "🟠 odin: pool tank\n.\nlast".into(),
            html: "<p>odin</p>".into(),
            message_id_seed: "g1-e2-r3".into(),
            references_seed: vec!["g1-e2-r1".into(), "g1-e2-r2".into()],
            importance: Importance::High,
            attachment: None,
        }
    }

    fn bytes(message: &MailMessage) -> String {
        let from = "Gjallarhorn <alerts@example.org>"
            .parse()
            .expect("an address");
        let to = "me@example.net".parse().expect("an address");
        let mail = write(
            message,
            &from,
            &to,
            Duration::from_secs(1_790_000_000),
            None,
        )
        .expect("a mail");
        assert_eq!(
            mail.envelope.to(),
            ["me@example.net".parse::<Address>().expect("an address")]
        );
        String::from_utf8(mail.bytes).expect("is text")
    }

    #[test]
    fn a_mail_names_its_thread_and_asks_for_no_automatic_reply() {
        let text = bytes(&message());
        for line in [
            "Message-ID: <g1-e2-r3@example.org>",
            "In-Reply-To: <g1-e2-r1@example.org>",
            "References: <g1-e2-r1@example.org> <g1-e2-r2@example.org>",
            "List-Id: Gjallarhorn alerts <gjallarhorn.example.org>",
            "Auto-Submitted: auto-generated",
            "X-Auto-Response-Suppress: All",
            "Importance: high",
            "Date: Mon, 21 Sep 2026",
            "multipart/alternative",
        ] {
            assert!(text.contains(line), "{line} in\n{text}");
        }
    }

    #[test]
    fn a_long_list_is_attached_as_a_text_file() {
        let list = "firing: pool tank\nfiring: pool backup\n";
        let attachment = Some(gjallarhorn_engine::Attachment {
            name: "alerts.txt".into(),
            text: list.into(),
        });
        let text = bytes(&MailMessage {
            attachment,
            ..message()
        });
        let (mail, file) = text
            .split_once("Content-Disposition: attachment; filename=\"alerts.txt\"")
            .expect("a file");
        assert!(
            mail.contains("Content-Type: multipart/mixed;")
                && mail.contains("Content-Type: multipart/alternative;")
        );
        assert!(
            mail.trim_end().ends_with("text/plain; charset=utf-8")
                || file.contains("text/plain; charset=utf-8")
        );
        assert!(
            file.contains("firing: pool tank\r\nfiring: pool backup\r\n"),
            "{file}"
        );
    }

    #[test]
    fn a_hostile_subject_adds_no_header() {
        assert!(
            !bytes(&message())
                .lines()
                .any(|line| line.starts_with("Bcc:"))
        );
    }

    #[test]
    fn the_first_mail_of_a_thread_refers_to_no_other() {
        let text = bytes(&MailMessage {
            references_seed: vec![],
            ..message()
        });
        assert!(!text.contains("In-Reply-To") && !text.contains("References"));
    }

    #[test]
    fn the_same_message_gets_the_same_id() {
        let id = |text: &str| {
            text.lines()
                .find(|line| line.starts_with("Message-ID"))
                .map(str::to_owned)
        };
        assert_eq!(id(&bytes(&message())), id(&bytes(&message())));
    }
}

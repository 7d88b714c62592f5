//! One HTTP request to Discord, and the JSON body of a message, made with serenity's builders.
//!
//! Every request sets `allowed_mentions`, edits too, so that only the ids that the engine names
//! are mentioned; without it Discord would parse mentions out of the text.

use bytes::Bytes;
use gjallarhorn_client::{Client, Method, Request};
use gjallarhorn_engine::{DiscordMessage, Embed, Link, Mentions};
use gjallarhorn_service::secret::Secret;
use serenity::builder::{
    CreateActionRow, CreateAllowedMentions, CreateAttachment, CreateButton, CreateEmbed,
    CreateEmbedFooter, EditWebhookMessage, ExecuteWebhook,
};
use serenity::model::channel::MessageFlags;
use serenity::model::id::{RoleId, UserId};
use serenity::model::timestamp::Timestamp;

use super::response::{NoResponse, Response};
use crate::targets::form::{self, File};

/// The body of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Body {
    /// `application/json` or `multipart/form-data; boundary=…`.
    pub content_type: String,
    /// The bytes.
    pub bytes: Bytes,
}

impl Body {
    /// A JSON body.
    #[must_use]
    pub fn json(bytes: Vec<u8>) -> Self {
        Body {
            content_type: "application/json".into(),
            bytes: bytes.into(),
        }
    }

    /// JSON and one text file as `multipart/form-data` (RFC 7578) with the parts `payload_json` and
    /// `files[0]`.
    #[must_use]
    pub(crate) fn with_file(json: &[u8], name: &str, file: &[u8]) -> Self {
        Body::form(json, &File::text(name, file.to_vec()))
    }

    pub(crate) fn form(json: &[u8], file: &File) -> Self {
        let (content_type, bytes) = form::encode(&[("payload_json", json)], "files[0]", file);
        Body {
            content_type,
            bytes,
        }
    }
}

/// Sends one request and reads the response.
///
/// # Errors
/// [`NoResponse`].
pub async fn send(
    client: &Client,
    method: Method,
    url: &Secret,
    body: Option<Body>,
) -> Result<Response, NoResponse> {
    Ok(exchange(client, method, url, body).await?.0)
}

/// The same, with the body of the response.
pub(super) async fn exchange(
    client: &Client,
    method: Method,
    url: &Secret,
    body: Option<Body>,
) -> Result<(Response, Bytes), NoResponse> {
    exchange_request(client, Request::new(method, url.reveal())?, body).await
}

/// The same for a request that may have headers.
pub(crate) async fn exchange_request(
    client: &Client,
    mut request: Request,
    body: Option<Body>,
) -> Result<(Response, Bytes), NoResponse> {
    if let Some(body) = body {
        request = request
            .header("content-type", &body.content_type)?
            .body(body.bytes);
    }
    match client.send(request).await {
        Ok(response) => {
            let header = |name: &str| {
                response
                    .headers
                    .get(name)
                    .and_then(|value| value.to_str().ok())
            };
            Ok((
                Response::read(response.status, header, &response.body),
                response.body,
            ))
        }
        // The body was too large, but the status is known and that is enough.
        Err(error) => match error.status() {
            Some(status) => Ok((
                Response {
                    status,
                    ..Response::default()
                },
                Bytes::new(),
            )),
            None => Err(error.into()),
        },
    }
}

/// The body of a new message.
///
/// # Errors
/// Serialization errors, which plain values do not cause.
pub fn create(message: &DiscordMessage) -> Result<Body, serde_json::Error> {
    let mut builder = ExecuteWebhook::new()
        .content(&message.content)
        .embeds(message.embed.iter().map(embed).collect())
        .allowed_mentions(mentions(&message.mentions))
        .components(buttons(&message.links));
    if message.silent {
        builder = builder.flags(MessageFlags::SUPPRESS_NOTIFICATIONS);
    }
    if let Some(file) = &message.attachment {
        builder = builder.add_file(CreateAttachment::bytes(file.text.as_bytes(), &file.name));
    }
    body(serde_json::to_vec(&builder)?, message)
}

/// The body of an edit that replaces the files of a message by a graph, and changes no text.
pub(super) fn graph(png: Bytes) -> Body {
    let file = File::graph(png);
    let json = serde_json::json!({"attachments": [{"id": 0, "filename": file.name}], "allowed_mentions": {"parse": []}});
    Body::form(json.to_string().as_bytes(), &file)
}

/// The body of an edit that changes only the text.
pub(super) fn text(content: &str) -> Body {
    Body::json(
        serde_json::json!({"content": content, "allowed_mentions": {"parse": []}})
            .to_string()
            .into_bytes(),
    )
}

/// The body of an edit. It contains every part, so that nothing of the old message stays. With
/// `keeps_graph`, the file of the message stays unless there is a list.
pub(super) fn edit(message: &DiscordMessage, keeps_graph: bool) -> Result<Body, serde_json::Error> {
    let mut builder = EditWebhookMessage::new()
        .content(&message.content)
        .embeds(message.embed.iter().map(embed).collect())
        .allowed_mentions(mentions(&message.mentions))
        .components(buttons(&message.links));
    // Without `attachments` the old files would stay, and an old list of alerts is misleading.
    builder = match &message.attachment {
        Some(file) => {
            builder.new_attachment(CreateAttachment::bytes(file.text.as_bytes(), &file.name))
        }
        None if keeps_graph => builder,
        None => builder.clear_attachments(),
    };
    body(serde_json::to_vec(&builder)?, message)
}

fn body(json: Vec<u8>, message: &DiscordMessage) -> Result<Body, serde_json::Error> {
    Ok(match &message.attachment {
        Some(file) => Body::with_file(&json, &file.name, file.text.as_bytes()),
        None => Body::json(json),
    })
}

fn mentions(ids: &Mentions) -> CreateAllowedMentions {
    // serenity panics on an id of zero, which Discord never uses.
    let real = |id: &&u64| **id != 0;
    CreateAllowedMentions::new()
        .empty_users()
        .empty_roles()
        .users(ids.users.iter().filter(real).map(|id| UserId::new(*id)))
        .roles(ids.roles.iter().filter(real).map(|id| RoleId::new(*id)))
}

fn buttons(links: &[Link]) -> Vec<CreateActionRow> {
    let buttons: Vec<_> = links
        .iter()
        .map(|link| CreateButton::new_link(&link.url).label(&link.label))
        .collect();
    if buttons.is_empty() {
        Vec::new()
    } else {
        vec![CreateActionRow::Buttons(buttons)]
    }
}

pub(crate) fn embed(card: &Embed) -> CreateEmbed {
    let mut embed = CreateEmbed::new().colour(card.color);
    if !card.title.is_empty() {
        embed = embed.title(&card.title);
    }
    if !card.description.is_empty() {
        embed = embed.description(&card.description);
    }
    if !card.footer.is_empty() {
        embed = embed.footer(CreateEmbedFooter::new(&card.footer));
    }
    for field in &card.fields {
        embed = embed.field(&field.name, &field.value, field.inline);
    }
    match card
        .timestamp
        .and_then(|at| Timestamp::from_unix_timestamp(at.secs()).ok())
    {
        Some(at) => embed.timestamp(at),
        None => embed,
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::{Attachment, Field};
    use serde_json::{Value, json};

    use super::*;

    fn message() -> DiscordMessage {
        DiscordMessage {
            content: "🔴 odin: pool tank DEGRADED".into(),
            embed: Some(Embed {
                title: "Pool tank".into(),
                description: "**Do:** replace it".into(),
                color: 0xff_0000,
                fields: vec![Field {
                    name: "Pool".into(),
                    value: "tank".into(),
                    inline: true,
                }],
                footer: "am · d1".into(),
                timestamp: Some(gjallarhorn_engine::Timestamp::from_secs(1_790_000_000)),
            }),
            links: vec![Link {
                label: "Runbook".into(),
                url: "https://example.org/r".into(),
            }],
            mentions: Mentions {
                roles: vec![5, 0],
                users: vec![],
            },
            ..DiscordMessage::default()
        }
    }

    fn json_of(body: &Body) -> Value {
        serde_json::from_slice(&body.bytes).expect("is JSON")
    }

    #[test]
    fn a_new_message_is_whole_and_rings_only_who_it_names() {
        let sent = json_of(&create(&message()).expect("serialises"));
        assert_eq!(sent["content"], "🔴 odin: pool tank DEGRADED");
        assert_eq!(
            sent["allowed_mentions"],
            json!({ "parse": [], "users": [], "roles": ["5"] })
        );
        assert_eq!(sent["embeds"][0]["color"], 0xff_0000);
        assert_eq!(
            sent["embeds"][0]["fields"][0],
            json!({ "name": "Pool", "value": "tank", "inline": true })
        );
        assert_eq!(sent["embeds"][0]["footer"]["text"], "am · d1");
        assert_eq!(
            sent["components"][0]["components"][0]["url"],
            "https://example.org/r"
        );
        assert_eq!(sent.get("flags"), None);
    }

    #[test]
    fn a_silent_message_says_so() {
        let silent = DiscordMessage {
            silent: true,
            ..message()
        };
        assert_eq!(
            json_of(&create(&silent).expect("serialises"))["flags"],
            4096
        );
    }

    #[test]
    fn an_edit_closes_mentions_and_clears_what_is_gone() {
        let short = DiscordMessage {
            content: "✅ over".into(),
            ..DiscordMessage::default()
        };
        let sent = json_of(&edit(&short, false).expect("serialises"));
        assert_eq!(sent["allowed_mentions"]["parse"], json!([]));
        for cleared in ["embeds", "components", "attachments"] {
            assert_eq!(sent[cleared], json!([]), "{cleared}");
        }
    }

    #[test]
    fn a_list_travels_as_a_file() {
        let attachment = Some(Attachment {
            name: "alerts.txt".into(),
            text: "one\ntwo\n".into(),
        });
        let body = create(&DiscordMessage {
            attachment,
            ..message()
        })
        .expect("serialises");
        let text = String::from_utf8(body.bytes.to_vec()).expect("is text");
        assert!(
            body.content_type
                .starts_with("multipart/form-data; boundary=")
        );
        assert!(
            text.contains("name=\"payload_json\"")
                && text.contains("name=\"files[0]\"; filename=\"alerts.txt\"")
        );
        assert!(text.contains("\r\n\r\none\ntwo\n\r\n--"));
        assert!(text.contains("\"filename\":\"alerts.txt\""));
    }
}

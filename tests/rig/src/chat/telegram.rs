//! Telegram's Bot API. Sources: its reference and FAQ, and the errors in `Client.cpp` of Telegram's
//! server, telegram-bot-api.

use serde_json::{Value, json};

use super::state::{Dialect, Message, ONE_A_SECOND, Refusal, SECRET, State};
use crate::discord::answer::Answer;
use crate::discord::multipart;
use crate::discord::request::Asked;

pub(super) const DIALECT: Dialect = Dialect {
    method,
    carry_out,
    refuse,
};

/// The chat of a person who has written to the bot.
pub const PERSON: i64 = 4711;
/// A group that has become [`SUPERGROUP`].
pub const GROUP: i64 = -4711;
/// A group, which takes 20 messages a minute.
pub const SUPERGROUP: i64 = -1_001_234_567_890;
const UPGRADED: &str = "Bad Request: group chat was upgraded to a supergroup chat";

fn method(asked: &Asked) -> String {
    asked.path.rsplit('/').next().unwrap_or_default().to_owned()
}

fn refuse(_: &str, refusal: Refusal) -> Answer {
    let (status, description, parameters) = match refusal {
        Refusal::Limited(seconds) => (
            429,
            format!("Too Many Requests: retry after {seconds}"),
            json!({"retry_after": seconds}),
        ),
        Refusal::Denied(status, text) if text == UPGRADED => {
            (status, text, json!({"migrate_to_chat_id": SUPERGROUP}))
        }
        Refusal::Invalid(status, text) | Refusal::Denied(status, text) => (status, text, json!({})),
    };
    Answer::json(
        status,
        &json!({"ok": false, "error_code": status, "description": description, "parameters": parameters}),
    )
}

fn invalid(text: &str) -> Refusal {
    Refusal::Invalid(400, format!("Bad Request: {text}"))
}

fn denied(text: &str) -> Refusal {
    Refusal::Denied(400, format!("Bad Request: {text}"))
}

fn carry_out(state: &mut State, method: &str, asked: &Asked) -> Result<Answer, Refusal> {
    if state.is_revoked || asked.path != format!("/bot123456:{SECRET}/{method}") {
        return Err(Refusal::Denied(401, "Unauthorized".into()));
    }
    let (keys, file) = keys(asked, method)?;
    let person = json!({"id": PERSON, "type": "private", "first_name": "Ada"});
    let chat = keys["chat_id"]
        .as_i64()
        .or_else(|| keys["chat_id"].as_str()?.parse().ok());
    let result = match (method, chat) {
        ("getMe", _) => json!({"id": 123_456, "is_bot": true, "username": "home_bot"}),
        ("getUpdates", _) => {
            json!([{"update_id": 1, "message": {"message_id": 1, "chat": person, "text": "/start"}}])
        }
        ("getChat", Some(PERSON)) => person,
        ("getChat", Some(GROUP | SUPERGROUP)) => {
            json!({"id": chat, "type": "supergroup", "title": "Home"})
        }
        (_, Some(GROUP)) => return Err(Refusal::Denied(400, UPGRADED.into())),
        ("sendChatAction", Some(PERSON | SUPERGROUP)) => true.into(),
        (
            "sendMessage" | "sendPhoto" | "sendDocument" | "editMessageText",
            Some(chat @ (PERSON | SUPERGROUP)),
        ) => {
            let message = read(&keys, file)?;
            state.count(
                "chat",
                if chat == PERSON {
                    &ONE_A_SECOND
                } else {
                    &[(5, 2), (20, 60)]
                },
            )?;
            let id = if method == "editMessageText" {
                edit(state, &keys, message)?
            } else {
                post(state, &keys, message)?
            };
            json!({"message_id": id, "chat": {"id": chat}})
        }
        _ => return Err(denied("chat not found")),
    };
    Ok(Answer::json(200, &json!({"ok": true, "result": result})))
}

type File = (String, Vec<u8>);

/// The keys of a request, from JSON or from a form with a file.
fn keys(asked: &Asked, method: &str) -> Result<(Value, Option<File>), Refusal> {
    let Some(boundary) = multipart::boundary(&asked.content_type) else {
        return Ok((
            serde_json::from_slice(&asked.body).map_err(|_| invalid("can't parse JSON object"))?,
            None,
        ));
    };
    let (mut keys, mut file) = (json!({}), None);
    for (name, filename, content) in multipart::fields(&asked.body, boundary).map_err(invalid)? {
        match filename {
            Some(_) if method == "sendPhoto" && !content.starts_with(b"\x89PNG") => {
                return Err(invalid("IMAGE_PROCESS_FAILED"));
            }
            Some(filename) if method.to_lowercase() == format!("send{name}") => {
                file = Some((filename, content.to_vec()))
            }
            _ => {
                keys[name] = serde_json::from_slice(content)
                    .unwrap_or_else(|_| String::from_utf8_lossy(content).into())
            }
        }
    }
    Ok((
        keys,
        Some(file.ok_or_else(|| invalid("there is no file in the request"))?),
    ))
}

fn post(state: &mut State, keys: &Value, message: Message) -> Result<usize, Refusal> {
    let reply = &keys["reply_parameters"];
    let reply_to = reply["message_id"]
        .as_u64()
        .and_then(|id| Some(state.message(usize::try_from(id).ok()?)?.id));
    if !reply.is_null() && reply_to.is_none() && reply["allow_sending_without_reply"] != true {
        return Err(invalid("message to be replied not found"));
    }
    Ok(state.post(Message {
        reply_to,
        is_silent: keys["disable_notification"] == true,
        ..message
    }))
}

fn edit(state: &mut State, keys: &Value, new: Message) -> Result<usize, Refusal> {
    let id = keys["message_id"]
        .as_u64()
        .and_then(|id| usize::try_from(id).ok());
    let message = id
        .and_then(|id| state.message(id))
        .ok_or_else(|| denied("message to edit not found"))?;
    if message.file.is_some() {
        return Err(invalid("there is no text in the message to edit"));
    }
    if message.text() == new.text() && message.links == new.links {
        return Err(denied(
            "message is not modified: specified new message content and reply markup are exactly the same",
        ));
    }
    message.texts.extend(new.texts);
    message.links = new.links;
    Ok(message.id)
}

/// What a person would see.
fn read(keys: &Value, file: Option<File>) -> Result<Message, Refusal> {
    let (key, most) = if file.is_some() {
        ("caption", 1024)
    } else {
        ("text", 4096)
    };
    let raw = keys[key].as_str().unwrap_or_default();
    let (text, live) = if keys["parse_mode"] == "HTML" {
        html(raw)?
    } else {
        (raw.to_owned(), raw.to_owned())
    };
    if text.trim().is_empty() && file.is_none() {
        return Err(invalid("message text is empty"));
    }
    if text.encode_utf16().count() > most || raw.len() > 1 << 15 {
        return Err(invalid("message is too long"));
    }
    let mut links = Vec::new();
    for button in keys["reply_markup"]["inline_keyboard"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_array)
        .flatten()
    {
        let url = button["url"].as_str().unwrap_or_default();
        if !url.starts_with("http") || !url.split('/').nth(2).is_some_and(|host| host.contains('.'))
        {
            return Err(invalid(&format!(
                "inline keyboard button URL '{url}' is invalid: Wrong HTTP URL"
            )));
        }
        links.push((
            button["text"].as_str().unwrap_or_default().to_owned(),
            url.to_owned(),
        ));
    }
    // Telegram finds these by itself, except in code.
    let words =
        live.split(|letter: char| !letter.is_ascii_alphanumeric() && !"@_:/.".contains(letter));
    let mentions = words
        .filter(|word| word.starts_with('@') || word.contains("://"))
        .map(str::to_owned)
        .collect();
    let lock_screen = text.lines().next().unwrap_or_default().to_owned();
    Ok(Message {
        lock_screen,
        texts: vec![text],
        links,
        mentions,
        file,
        ..Message::default()
    })
}

/// The text of HTML, and the part of it that is not code.
fn html(mut rest: &str) -> Result<(String, String), Refusal> {
    let unparsable = |why: &str| invalid(&format!("can't parse entities: {why}"));
    let (mut text, mut live, mut open) = (String::new(), String::new(), Vec::new());
    while let Some(first) = rest.chars().next() {
        if let Some(tag) = rest.strip_prefix('<') {
            let (tag, after) = tag
                .split_once('>')
                .ok_or_else(|| unparsable("Unclosed start tag"))?;
            match tag.strip_prefix('/') {
                Some(name) if open.pop() == Some(name) => {}
                Some(_) => return Err(unparsable("Unexpected end tag")),
                None if ["b", "i", "u", "s", "code", "pre"].contains(&tag) => open.push(tag),
                None => return Err(unparsable(&format!("Unsupported start tag \"{tag}\""))),
            }
            rest = after;
            continue;
        }
        let entities = [
            ("&lt;", '<'),
            ("&gt;", '>'),
            ("&amp;", '&'),
            ("&quot;", '"'),
        ];
        let entity = entities
            .into_iter()
            .find_map(|(name, letter)| Some((letter, rest.strip_prefix(name)?)));
        let (letter, after) = entity.unwrap_or((first, &rest[first.len_utf8()..]));
        text.push(letter);
        live.push(if open.contains(&"code") { ' ' } else { letter });
        rest = after;
    }
    if open.is_empty() {
        Ok((text, live))
    } else {
        Err(unparsable("Can't find end tag"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bad_html_long_texts_and_buttons_without_a_dot_are_refused() {
        let read = |text: &str, url: &str| {
            let buttons = json!({"inline_keyboard": [[{"text": "a", "url": url}]]});
            read(
                &json!({"text": text, "parse_mode": "HTML", "reply_markup": buttons}),
                None,
            )
        };
        assert_eq!(
            read("<b>&lt;</b> @ada <code>@bob</code>", "http://a.b/")
                .unwrap()
                .mentions,
            ["@ada"]
        );
        for text in [
            "a < b",
            "<b>a",
            "<x>a</x>",
            "<b><i>a</b></i>",
            " ",
            &"🔴".repeat(2049),
        ] {
            assert!(read(text, "http://a.b/").is_err(), "{text}");
        }
        assert!(read("a", "http://odin:9090/a.b").is_err());
    }
}

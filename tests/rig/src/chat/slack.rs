//! Slack: incoming webhooks, and the methods of the Web API that post, edit and upload.
//!
//! Sources: Slack's pages on these methods, on rate limits and on the errors of webhooks, and the
//! limits of blocks in its Python SDK.

use serde_json::{Value, json};

use super::state::{Dialect, Message, ONE_A_SECOND, Refusal, SECRET, State};
use crate::discord::answer::Answer;
use crate::discord::request::{Asked, form_keys};

pub(super) const DIALECT: Dialect = Dialect {
    method,
    carry_out,
    refuse,
};

/// The channel `#alerts`.
const CHANNEL: &str = "C0123456789";
/// About here Slack answers `msg_blocks_too_long`; it documents no number.
const MAX_BLOCKS_BYTES: usize = 13_000;

fn method(asked: &Asked) -> String {
    let other = if asked.path.starts_with("/upload/") {
        "upload"
    } else {
        "webhook"
    };
    asked.path.strip_prefix("/api/").unwrap_or(other).to_owned()
}

/// The Web API reports errors with status 200.
fn refuse(method: &str, refusal: Refusal) -> Answer {
    match refusal {
        Refusal::Limited(seconds) => {
            let mut answer = Answer::json(429, &json!({"ok": false, "error": "ratelimited"}));
            answer.headers.push(("retry-after", seconds.to_string()));
            answer
        }
        Refusal::Invalid(status, code) | Refusal::Denied(status, code) => match method {
            "webhook" | "upload" => plain(status, &code),
            _ => Answer::json(200, &json!({"ok": false, "error": code})),
        },
    }
}

fn plain(status: u16, text: &str) -> Answer {
    Answer {
        status,
        headers: vec![("content-type", "text/html".into())],
        body: text.into(),
    }
}

fn invalid(code: &str) -> Refusal {
    Refusal::Invalid(400, code.into())
}

fn denied(code: &str) -> Refusal {
    Refusal::Denied(404, code.into())
}

fn carry_out(state: &mut State, method: &str, asked: &Asked) -> Result<Answer, Refusal> {
    // The methods for files do not read JSON.
    let is_json =
        asked.content_type.starts_with("application/json") && !method.starts_with("files.");
    let keys = if is_json {
        serde_json::from_slice(&asked.body).unwrap_or_default()
    } else {
        form_keys(&asked.body)
    };
    match method {
        "upload" => return upload(state, asked),
        "webhook" if state.is_revoked || !asked.path.ends_with(SECRET) => {
            return Err(denied("no_service"));
        }
        "webhook" if keys == json!({}) => return Err(Refusal::Denied(400, "no_text".into())),
        "webhook" => return post(state, &keys).map(|_| plain(200, "ok")),
        _ if state.is_revoked => return Err(denied("token_revoked")),
        _ if asked.authorization != format!("Bearer xoxb-1-{SECRET}") => {
            return Err(denied("invalid_auth"));
        }
        _ => {}
    }
    let mut result = match method {
        "auth.test" => json!({"team": "Home"}),
        "chat.postMessage" if keys["channel"] != "#alerts" && keys["channel"] != CHANNEL => {
            return Err(denied("channel_not_found"));
        }
        "chat.postMessage" => {
            json!({"channel": CHANNEL, "ts": format!("1790000000.{:06}", post(state, &keys)?)})
        }
        "chat.update" => update(state, &keys)?,
        "files.getUploadURLExternal" => {
            let length = keys["length"].as_str().and_then(|text| text.parse().ok());
            let (name, length) = keys["filename"]
                .as_str()
                .zip(length)
                .ok_or_else(|| invalid("invalid_arguments"))?;
            state.uploads.push((name.to_owned(), length, None));
            let id = state.uploads.len() - 1;
            json!({"upload_url": format!("{}/upload/{id}", state.url), "file_id": format!("F{id}")})
        }
        "files.completeUploadExternal" => share(state, &keys)?,
        _ => return Err(invalid("unknown_method")),
    };
    result["ok"] = true.into();
    let mut answer = Answer::json(200, &result);
    answer
        .headers
        .push(("x-oauth-scopes", "chat:write,files:write".into()));
    Ok(answer)
}

fn number(ts: &Value) -> Option<usize> {
    ts.as_str()?.strip_prefix("1790000000.")?.parse().ok()
}

fn post(state: &mut State, keys: &Value) -> Result<usize, Refusal> {
    let (message, reply_to) = (read(keys)?, number(&keys["thread_ts"]));
    state.count("post", &ONE_A_SECOND)?;
    Ok(state.post(Message {
        is_silent: reply_to.is_some() && message.mentions.is_empty(),
        reply_to,
        ..message
    }))
}

fn update(state: &mut State, keys: &Value) -> Result<Value, Refusal> {
    let new = read(keys)?;
    state.count("update", &[(50, 60)])?;
    if keys["channel"] != CHANNEL {
        return Err(invalid("channel_not_found"));
    }
    let message = number(&keys["ts"])
        .and_then(|id| state.message(id))
        .ok_or_else(|| denied("message_not_found"))?;
    message.texts.extend(new.texts);
    message.links = new.links;
    Ok(json!({"channel": CHANNEL, "ts": keys["ts"]}))
}

fn upload(state: &mut State, asked: &Asked) -> Result<Answer, Refusal> {
    let upload = asked
        .path
        .rsplit('/')
        .next()
        .and_then(|id| state.uploads.get_mut(id.parse::<usize>().ok()?));
    let upload = upload
        .filter(|(_, length, _)| *length == asked.body.len() && asked.authorization.is_empty());
    upload.ok_or_else(|| invalid("bad_upload"))?.2 = Some(asked.body.clone());
    Ok(plain(200, &format!("OK - {}", asked.body.len())))
}

fn share(state: &mut State, keys: &Value) -> Result<Value, Refusal> {
    let files: Value =
        serde_json::from_str(keys["files"].as_str().unwrap_or_default()).unwrap_or_default();
    let id = files[0]["id"]
        .as_str()
        .and_then(|id| id.strip_prefix('F')?.parse::<usize>().ok());
    let upload = id.and_then(|id| state.uploads.get_mut(id));
    let file = upload
        .and_then(|(name, _, bytes)| Some((name.clone(), bytes.take()?)))
        .ok_or_else(|| invalid("file_not_found"))?;
    if keys["channel_id"] != CHANNEL {
        return Err(invalid("channel_not_found"));
    }
    state.count("post", &ONE_A_SECOND)?;
    let reply_to = number(&keys["thread_ts"]);
    state.post(Message {
        file: Some(file),
        is_silent: reply_to.is_some(),
        reply_to,
        ..Message::default()
    });
    Ok(json!({"files": files}))
}

/// What a person would see of a payload.
fn read(keys: &Value) -> Result<Message, Refusal> {
    let text = keys["text"]
        .as_str()
        .filter(|text| !text.is_empty())
        .ok_or_else(|| invalid("no_text"))?;
    if text.chars().count() > 4000 {
        return Err(invalid("msg_too_long"));
    }
    let blocks = keys["blocks"].as_array().cloned().unwrap_or_default();
    if blocks.len() > 50 || keys["blocks"].to_string().len() > MAX_BLOCKS_BYTES {
        return Err(invalid("msg_blocks_too_long"));
    }
    let lock_screen = text
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&");
    let mut message = Message {
        lock_screen,
        texts: vec![String::new()],
        ..Message::default()
    };
    // Whatever stands between angle brackets is a mention or a link.
    message.mentions.extend(
        text.split('<')
            .skip(1)
            .filter_map(|rest| Some(rest.split_once('>')?.0.to_owned())),
    );
    blocks
        .iter()
        .try_for_each(|block| element(block, "", &mut message))
        .ok_or_else(|| invalid("invalid_blocks"))?;
    Ok(message)
}

fn element(one: &Value, parent: &str, message: &mut Message) -> Option<()> {
    let text = |key: &str| {
        one[key]
            .as_str()
            .filter(|text| !text.is_empty())
            .map(str::to_owned)
    };
    let has_only = |keys: &[&str]| {
        one.as_object()?
            .keys()
            .all(|key| key == "type" || keys.contains(&key.as_str()))
            .then_some(())
    };
    let kind = one["type"].as_str()?;
    match (parent, kind) {
        ("", "rich_text" | "context") | ("rich_text", "rich_text_section") => {
            has_only(&["elements", "block_id"])?;
            let elements = one["elements"]
                .as_array()
                .filter(|all| !all.is_empty() && (kind != "context" || all.len() <= 10))?;
            elements
                .iter()
                .try_for_each(|child| element(child, kind, message))?;
        }
        ("context", "plain_text") => {
            has_only(&["text", "emoji"])?;
            *message.texts.last_mut()? += &format!(
                "\n{}",
                text("text").filter(|text| text.chars().count() <= 3000)?
            );
        }
        ("rich_text_section", "text") => {
            has_only(&["text", "style"])?;
            *message.texts.last_mut()? += &text("text")?;
        }
        ("rich_text_section", "link") => message.links.push((text("text")?, text("url")?)),
        ("rich_text_section", "user") => message.mentions.push(text("user_id")?),
        ("rich_text_section", "usergroup") => message.mentions.push(text("usergroup_id")?),
        ("rich_text_section", "broadcast") => {
            message.mentions.push(
                text("range")
                    .filter(|range| ["here", "channel", "everyone"].contains(&range.as_str()))?,
            );
        }
        _ => return None,
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_mentions_and_bad_blocks_are_refused() {
        assert_eq!(
            read(&json!({"text": "a <!channel> &lt;b&gt;"}))
                .unwrap()
                .mentions,
            ["!channel"]
        );
        let section = |text: &str| json!({"type": "rich_text_section", "elements": [{"type": "text", "text": text}]});
        let with = |block: Value| read(&json!({"text": "a", "blocks": [block]})).is_ok();
        assert!(with(
            json!({"type": "rich_text", "elements": [section("a")]})
        ));
        assert!(
            !with(json!({"type": "rich_text", "elements": [section("")]})) && !with(section("a"))
        );
    }
}

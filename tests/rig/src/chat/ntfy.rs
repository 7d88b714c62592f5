//! ntfy. Source: `server/server.go` and `server/errors.go` of its server, with the default limits.

use serde_json::{Value, json};

use super::state::{Dialect, Message, Refusal, SECRET, State};
use crate::discord::answer::Answer;
use crate::discord::request::Asked;

pub(super) const DIALECT: Dialect = Dialect {
    method: |asked| asked.method.clone(),
    carry_out,
    refuse,
};

fn refuse(_: &str, refusal: Refusal) -> Answer {
    let (status, text) = match refusal {
        Refusal::Invalid(status, text) | Refusal::Denied(status, text) => (status, text),
        Refusal::Limited(_) => (429, "limit reached: too many requests".into()),
    };
    Answer::json(status, &json!({"http": status, "error": text}))
}

fn carry_out(state: &mut State, method: &str, asked: &Asked) -> Result<Answer, Refusal> {
    // It does not say for how long.
    state
        .count("requests", &[(60, 1), (72, 60)])
        .map_err(|_| Refusal::Denied(429, "limit reached".into()))?;
    let is_file = method == "PUT";
    let keys: Value = if is_file {
        asked.query_keys()
    } else {
        serde_json::from_slice(&asked.body).unwrap_or_default()
    };
    let text = |key: &str| keys[key].as_str().unwrap_or_default().to_owned();
    let topic = if is_file {
        asked.path.trim_start_matches('/').to_owned()
    } else {
        text("topic")
    };
    if state.is_revoked || topic != SECRET {
        return Err(Refusal::Denied(403, "forbidden".into()));
    }
    let actions = keys["actions"].as_array().cloned().unwrap_or_default();
    if actions.len() > 3
        || text("message").len() > 4096
        || asked.body.len() > if is_file { 15 << 20 } else { 8192 }
    {
        return Err(Refusal::Invalid(400, "invalid request".into()));
    }
    let link = |action: &Value| {
        Some((
            action["label"].as_str()?.to_owned(),
            action["url"].as_str()?.to_owned(),
        ))
    };
    let id = state.post(Message {
        lock_screen: text("title"),
        texts: vec![format!("{}\n{}", text("title"), text("message"))],
        links: [("tap".to_owned(), text("click"))]
            .into_iter()
            .chain(actions.iter().filter_map(link))
            .collect(),
        is_silent: keys["priority"]
            .as_u64()
            .or(text("priority").parse().ok())
            .is_some_and(|priority| priority < 3),
        file: is_file.then(|| (text("filename"), asked.body.clone())),
        ..Message::default()
    });
    Ok(Answer::json(
        200,
        &json!({"id": format!("m{id}"), "event": "message"}),
    ))
}

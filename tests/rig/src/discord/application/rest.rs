//! The requests of an application. Source: Discord's OpenAPI description, and the pages
//! "Application Resource", "Application Commands" and "Receiving and Responding".

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::{ID, OWNER, State, user};
use crate::discord::Fault;
use crate::discord::answer::{Answer, Reaction};
use crate::discord::pace::{Hold, Scope};
use crate::discord::request::{Asked, Payload};
use crate::discord::validate::{self, Complaints, Kind, interactive};

/// The time for the first response, and that for edits.
const FIRST: Duration = Duration::from_secs(3);
const EDITS: Duration = Duration::from_secs(15 * 60);
const PRIVATE: u64 = 1 << 6;

/// Something that a person has typed or pressed, and what became of it.
#[derive(Debug)]
pub(super) struct Interaction {
    pub(super) id: String,
    pub(super) token: String,
    /// The id of the message that it makes, or that has its button.
    pub(super) message: String,
    /// 2 for a command, 3 for a button, 4 for a completion.
    pub(super) kind: u64,
    pub(super) at: Instant,
    /// Whether only that person sees its message.
    pub(super) is_private: bool,
    pub(super) response: Option<Value>,
    /// The states of its message.
    pub(super) shown: Vec<Payload>,
}

impl State {
    pub(super) fn react(&mut self, asked: &Asked) -> Option<Reaction> {
        let path = asked.path.strip_prefix("/api/v10/")?.replace("%40", "@");
        let (parts, id) = (Vec::from_iter(path.split('/')), ID.to_string());
        let payload = asked.payload().unwrap_or_default();

        let answer = match (asked.method.as_str(), &parts[..]) {
            ("POST", ["interactions", id, token, "callback"]) => match self.responses_meet {
                None => self.respond(id, token, &payload, asked.flag("with_response")),
                Some(Fault::Throttle(retry_after)) => Answer::held(&Hold {
                    scope: Scope::User,
                    retry_after,
                }),
                Some(_) => {
                    self.stalled += 1;
                    return Some(Reaction::Stall);
                }
            },
            ("PATCH", ["webhooks", own, token, "messages", "@original"]) if *own == id => {
                self.edit(token, &payload)
            }
            (_, ["webhooks", ..]) => return None,
            _ if asked.authorization != format!("Bot {}", self.token) => {
                Answer::error(401, 0, "401: Unauthorized")
            }
            (method, parts) => self.with_token(method, parts, &payload.json),
        };

        let response: Value = serde_json::from_slice(&answer.body).unwrap_or_default();
        if response["code"] == 50_035 {
            self.mistakes.push(response.to_string());
        }
        self.exchanges.push(json!({
            "method": asked.method, "path": format!("/{path}"), "request": payload.json,
            "status": answer.status, "response": response,
        }));
        Some(Reaction::Answer(answer))
    }

    fn with_token(&mut self, method: &str, parts: &[&str], body: &Value) -> Answer {
        let id = ID.to_string();
        let json = match (method, parts) {
            ("GET", ["applications", "@me"] | ["oauth2", "applications", "@me"]) => {
                self.described()
            }
            ("PATCH", ["applications", "@me"]) => {
                self.installations = body["integration_types_config"].clone();
                self.described()
            }
            ("GET", ["applications", own, "commands"]) if *own == id => json!(self.commands),
            ("PUT", ["applications", own, "commands"]) if *own == id => {
                let mut complaints = Complaints::default();
                interactive::commands(&mut complaints, body, &self.installations);
                if !complaints.is_empty() {
                    return Answer::invalid(&complaints);
                }
                let commands = body.as_array().into_iter().flatten().zip(ID + 1..);
                self.commands = commands
                    .map(|(command, id)| registered(command, id))
                    .collect();
                json!(self.commands)
            }
            ("GET", ["users", "@me"]) => {
                let mut bot = user(ID);
                (bot["bot"], bot["mfa_enabled"], bot["locale"]) =
                    (true.into(), false.into(), "en-US".into());
                bot
            }
            ("GET", ["gateway", "bot"]) => json!({
                "url": self.gateway_url, "shards": 1,
                "session_start_limit": {
                    "total": 1000, "remaining": self.remaining_logins, "reset_after": 14_400_000, "max_concurrency": 1,
                },
            }),
            _ => return Answer::error(404, 0, "404: Not Found"),
        };
        Answer::json(200, &json)
    }

    fn described(&self) -> Value {
        let team = json!({"id": "9", "icon": null, "name": "house", "owner_user_id": OWNER.to_string(), "members": []});
        json!({
            "id": ID.to_string(), "name": "Gjallarhorn", "icon": null, "description": "", "type": null,
            "verify_key": "00", "flags": 0, "flags_new": "0", "bot_public": true, "bot_require_code_grant": false,
            "redirect_uris": [], "interactions_endpoint_url": self.endpoint_url,
            "role_connections_verification_url": null, "explicit_content_filter": 0,
            "approximate_guild_count": 0, "approximate_user_install_count": 0,
            "approximate_user_authorization_count": 0, "eligible_oauth2_scopes": [],
            "integration_types_config": self.installations,
            "owner": user(if self.has_team { 9 } else { OWNER }),
            "team": self.has_team.then_some(team),
        })
    }

    fn respond(&mut self, id: &str, token: &str, payload: &Payload, with_response: bool) -> Answer {
        let mut all = self.interactions.iter_mut().rev();
        let Some(interaction) = all.find(|one| one.id == id && one.token == token) else {
            return Answer::error(404, 10_062, "Unknown interaction");
        };
        if interaction.response.is_some() {
            return Answer::error(400, 40_060, "Interaction has already been acknowledged.");
        }
        if interaction.at.elapsed() > FIRST {
            return Answer::error(404, 10_062, "Unknown interaction");
        }

        let data = Payload {
            json: payload.json["data"].clone(),
            files: payload.files.clone(),
        };
        let is_private = data.json["flags"].as_u64().unwrap_or(0) & PRIVATE != 0;
        let kind = payload.json["type"].as_u64().unwrap_or(0);
        let mut complaints = Complaints::default();
        match (interaction.kind, kind) {
            (2 | 3, 4) | (3, 7) => complaints = check(&data),
            (2 | 3, 5) | (3, 6) => {}
            (4, 8) => interactive::choices(&mut complaints, &data.json["choices"]),
            _ => complaints.add(
                "type",
                "BASE_TYPE_CHOICES",
                "This type does not answer this interaction.",
            ),
        }
        if !complaints.is_empty() {
            return Answer::invalid(&complaints);
        }

        if [4, 5].contains(&kind) {
            interaction.is_private = is_private;
        }
        if [4, 7].contains(&kind) {
            interaction.shown.push(data);
        }
        interaction.response = Some(payload.json.clone());
        if with_response {
            return Answer::json(
                200,
                &json!({"interaction": {"id": id, "type": interaction.kind}}),
            );
        }
        Answer::empty()
    }

    fn edit(&mut self, token: &str, payload: &Payload) -> Answer {
        let mut all = self.interactions.iter_mut().rev();
        let Some(interaction) = all.find(|one| one.token == token && one.response.is_some()) else {
            return Answer::error(404, 10_015, "Unknown Webhook");
        };
        if interaction.at.elapsed() > EDITS {
            return Answer::error(401, 50_027, "Invalid Webhook Token");
        }
        let complaints = check(payload);
        if !complaints.is_empty() {
            return Answer::invalid(&complaints);
        }
        interaction.shown.push(payload.clone());
        Answer::json(
            200,
            &message(&interaction.message, &payload.json["content"]),
        )
    }
}

fn check(payload: &Payload) -> Complaints {
    // Only the first response may have that flag.
    let mut payload = payload.clone();
    if let Some(flags) = payload.json["flags"].as_u64() {
        payload.json["flags"] = (flags & !PRIVATE).into();
    }
    let mut complaints = validate::check(&payload, Kind::Edit, false);
    interactive::rows(&mut complaints, &payload.json["components"]);
    complaints
}

/// A command as Discord returns it: with ids, and without what has its default.
fn registered(command: &Value, id: u64) -> Value {
    fn trim(value: &mut Value) {
        match value {
            Value::Object(fields) => {
                let defaults = [Value::Null, json!(false), json!([]), json!({})];
                fields.retain(|_, value| !defaults.contains(value));
                fields.values_mut().for_each(trim);
            }
            Value::Array(entries) => entries.iter_mut().for_each(trim),
            _ => {}
        }
    }
    let mut command = command.clone();
    trim(&mut command);
    for (key, id) in [("id", id), ("version", id), ("application_id", ID)] {
        command[key] = id.to_string().into();
    }
    command["default_member_permissions"] = Value::Null;
    command
}

/// A private message of the application, without its embeds and its buttons.
pub(super) fn message(id: &str, content: &Value) -> Value {
    json!({
        "id": id, "channel_id": "3", "type": 20, "author": user(ID), "content": content.as_str().unwrap_or_default(),
        "mentions": [], "mention_roles": [], "attachments": [], "embeds": [], "components": [], "flags": PRIVATE,
        "timestamp": "2026-01-05T02:10:00+00:00", "edited_timestamp": null, "pinned": false,
        "mention_everyone": false, "tts": false,
    })
}

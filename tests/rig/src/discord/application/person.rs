//! A person in Discord. As in the real app, only a registered command can be typed, with its own
//! options, and only a button that is shown can be pressed.

use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use serde_json::{Value, json};

use super::gateway::Order;
use super::rest::{Interaction, message};
use super::{Application, ID, INTERACTION_TOKEN, OWNER, Shown, user};
use crate::wait::{DEFAULT_TIMEOUT, until};

/// After this time without a response, the app says that the application did not respond.
const NO_RESPONSE: Duration = Duration::from_millis(3200);

/// A user who has installed the application.
#[derive(Clone, Debug)]
pub struct Person {
    pub(super) app: Application,
    pub(super) id: u64,
    /// Otherwise the person writes in a direct message.
    pub is_in_server: bool,
}

/// An interaction that the gateway has sent.
#[derive(Debug)]
pub struct Sent {
    app: Application,
    index: usize,
}

impl Person {
    /// Sends a command, and waits for its answer.
    ///
    /// # Errors
    /// As [`Person::command`] and [`Sent::shown`].
    pub fn ask(&self, name: &str, options: &[(&str, &str)]) -> Result<Shown> {
        self.command(name, options)?.shown()
    }

    /// Sends a command.
    ///
    /// # Errors
    /// When the app would not let the person send it.
    pub fn command(&self, name: &str, options: &[(&str, &str)]) -> Result<Sent> {
        let command = self.registered(name)?;
        let known = command["options"]
            .as_array()
            .map(Vec::as_slice)
            .unwrap_or_default();
        for option in known.iter().filter(|option| option["required"] == true) {
            ensure!(
                options.iter().any(|(name, _)| option["name"] == *name),
                "{} is required",
                option["name"]
            );
        }

        let mut given = Vec::new();
        for (name, value) in options {
            let option = known.iter().find(|option| option["name"] == *name);
            let choices =
                option.with_context(|| format!("no option {name}"))?["choices"].as_array();
            let is_offered =
                |choices: &Vec<Value>| choices.iter().any(|one| one["value"] == *value);
            ensure!(
                choices.is_none_or(is_offered),
                "{value} is not offered: {}",
                json!(choices)
            );
            given.push(json!({"name": name, "type": 3, "value": value}));
        }
        let data = json!({"id": command["id"], "name": name, "type": 1, "options": given});
        Ok(self.send(2, &data, None))
    }

    /// Types into the option of a command that has a completion.
    ///
    /// # Errors
    /// When it has none.
    pub fn begin(&self, name: &str, typed: &str) -> Result<Sent> {
        let command = self.registered(name)?;
        let mut options = command["options"].as_array().into_iter().flatten();
        let option = options.find(|option| option["autocomplete"] == true);
        let option = option.context("no option has a completion")?;

        let given = json!([{"name": option["name"], "type": 3, "value": typed, "focused": true}]);
        let data = json!({"id": command["id"], "name": name, "type": 1, "options": given});
        Ok(self.send(4, &data, None))
    }

    /// Presses the button or menu entry whose label has this text, and waits for the answer.
    ///
    /// # Errors
    /// As [`Person::touch`] and [`Sent::shown`].
    pub fn press(&self, shown: &Shown, label: &str) -> Result<Shown> {
        self.touch(shown, label)?.shown()
    }

    /// The same without the wait.
    ///
    /// # Errors
    /// When there is no such button.
    pub fn touch(&self, shown: &Shown, label: &str) -> Result<Sent> {
        let all = shown.pressable();
        let exact = all.iter().find(|(text, _)| text == label);
        let found = exact.or(all.iter().find(|(text, _)| text.contains(label)));
        let (_, data) = found.with_context(|| format!("no button {label} in:\n{shown}"))?;
        Ok(self.send(3, data, Some(shown)))
    }

    fn registered(&self, name: &str) -> Result<Value> {
        let commands = self.app.change(|state| state.commands.clone());
        let command = commands.into_iter().find(|command| command["name"] == name);
        command.with_context(|| format!("Discord does not offer /{name}"))
    }

    fn send(&self, kind: u64, data: &Value, below: Option<&Shown>) -> Sent {
        self.app.change(|state| {
            let index = state.interactions.len();
            let id = (ID + 1000 + index as u64).to_string();
            let token = format!("{INTERACTION_TOKEN}-{id}");

            // It names who has installed the application, which may be somebody else.
            let mut event = json!({
                "id": id, "application_id": ID.to_string(), "type": kind, "token": token, "version": 1, "data": data,
                "authorizing_integration_owners": {"1": OWNER.to_string()}, "app_permissions": "0",
                "entitlements": [], "locale": "en-US", "attachment_size_limit": 10 << 20, "channel_id": "3",
            });
            if self.is_in_server {
                (event["guild_id"], event["context"]) = ("2".into(), 0.into());
                event["member"] = json!({"user": user(self.id), "roles": [], "flags": 0, "permissions": "0"});
            } else {
                (event["user"], event["context"]) = (user(self.id), 1.into());
                event["channel"] = json!({"id": "3", "type": 1, "recipients": [user(self.id)]});
            }
            if let Some(shown) = below {
                event["message"] = message(&shown.id, &shown.body["content"]);
                event["message"]["components"] = shown.body["components"].clone();
            }

            state.interactions.push(Interaction {
                message: below.map_or(&id, |shown| &shown.id).clone(),
                id,
                token,
                kind,
                at: Instant::now(),
                is_private: below.is_some_and(|shown| shown.is_private),
                response: None,
                shown: Vec::new(),
            });
            state.tell(&Order::Dispatch("INTERACTION_CREATE", event));
            Sent { app: self.app.clone(), index }
        })
    }
}

impl Sent {
    /// Waits for the first response. `None` if the three seconds pass without one.
    #[must_use]
    pub fn response(&self) -> Option<Value> {
        let look = || {
            self.app
                .change(|state| state.interactions[self.index].response.clone())
        };
        until("a response", NO_RESPONSE, look).ok()
    }

    /// Waits for the answer.
    ///
    /// # Errors
    /// When there is none.
    pub fn shown(&self) -> Result<Shown> {
        self.response().context("The application did not respond")?;
        let look = || {
            self.app.change(|state| {
                let interaction = &state.interactions[self.index];
                let last = interaction.shown.last()?.clone();
                Some(Shown {
                    id: interaction.message.clone(),
                    body: last.json,
                    files: last.files,
                    is_private: interaction.is_private,
                })
            })
        };
        let shown = until("the answer", DEFAULT_TIMEOUT, look);
        shown.with_context(|| self.app.change(|state| state.mistakes.join("\n")))
    }

    /// Waits for the labels and the values of a completion.
    ///
    /// # Errors
    /// When there is none.
    pub fn choices(&self) -> Result<Vec<(String, String)>> {
        let response = self.response().context("Loading options failed")?;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let choices = response["data"]["choices"].as_array().into_iter().flatten();
        Ok(choices
            .map(|one| (text(&one["name"]), text(&one["value"])))
            .collect())
    }
}

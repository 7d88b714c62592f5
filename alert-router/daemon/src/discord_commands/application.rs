//! The requests that need the token: about the application, its commands and the gateway.
//!
//! Source: Discord's API documentation, "Application Resource", "Application Commands" and "Get
//! Gateway Bot".

use bytes::Bytes;
use gjallarhorn_client::{Client, Method, Request};
use gjallarhorn_service::secret::Secret;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};

use super::definitions;
use super::frame::Id;
use super::trouble::Trouble;
use crate::config::DiscordCommands;
use crate::secrets::Credentials;
use crate::targets::discord::request::{Body, exchange_request};
use crate::targets::discord::{self, response::Response};
use crate::text::{first_names, shown};

/// So many of the 1,000 logins of a day are never used. At none, Discord resets the token.
const RESERVE: u32 = 100;
/// The key of an installation to a user's account in `integration_types_config`.
const TO_USER: &str = "1";

/// Discord's API, with the token of one application.
#[derive(Clone, Debug)]
pub struct Discord {
    pub(super) client: Client,
    pub(super) server: String,
    pub(super) token: Secret,
}

/// An application that the router may use.
#[derive(Clone, Debug)]
pub struct Application {
    /// As its owner has called it, cleaned for a terminal.
    pub name: String,
    /// The page on which a user installs it.
    pub link: String,
    /// Whether it has our commands, and users can install it.
    pub(super) is_ready: bool,
    pub(super) id: u64,
    /// The user who owns it, or its team.
    pub(super) owner: Option<u64>,
    installations: Map<String, Value>,
}

#[derive(Deserialize)]
struct Described {
    id: Id,
    name: String,
    owner: Option<Owner>,
    team: Option<Team>,
    interactions_endpoint_url: Option<String>,
    integration_types_config: Option<Map<String, Value>>,
}

#[derive(Deserialize)]
struct Owner {
    id: Id,
}

#[derive(Deserialize)]
struct Team {
    owner_user_id: Id,
}

#[derive(Deserialize)]
struct Gateway {
    url: String,
    session_start_limit: Logins,
}

#[derive(Deserialize)]
struct Logins {
    remaining: u32,
}

impl Discord {
    /// Sends nothing yet.
    ///
    /// # Errors
    /// The additional root certificate is invalid.
    pub fn new(
        section: &DiscordCommands,
        credentials: &Credentials,
        token: &Secret,
    ) -> Result<Discord, Trouble> {
        let root = section.extra_root_file.as_deref();
        let client = discord::client(credentials, root, section.allow_http_loopback);
        // Examples of other programs have the word before the token.
        let token = token.reveal().trim_start_matches("Bot ");
        Ok(Discord {
            client: client.map_err(unreachable)?,
            server: section.server().to_owned(),
            token: Secret::new(token),
        })
    }

    /// Reads the application and its commands, and changes nothing.
    ///
    /// # Errors
    /// It cannot be read, or it belongs to another program.
    pub async fn application(&self) -> Result<Application, Trouble> {
        let described: Described = read(&self.ask(Method::GET, "applications/@me", None).await?)?;
        let endpoint = described.interactions_endpoint_url;
        if endpoint.is_some_and(|url| !url.is_empty()) {
            return Err(Trouble::HasEndpoint);
        }

        let Id(id) = described.id;
        let path = format!("applications/{id}/commands");
        let theirs = self.ask(Method::GET, &path, None).await?;
        let theirs = definitions::read(&theirs).map_err(|_| unreadable())?;
        let ours = definitions::read(&commands()?).map_err(unreachable)?;
        let others = theirs.iter().filter(|one| {
            let mut ours = ours.iter();
            !ours.any(|own| (&own.name, own.kind) == (&one.name, one.kind))
        });
        let others = first_names(others.map(|one| shown(&one.name)), 3);
        if !others.is_empty() {
            return Err(Trouble::HasOthers(others));
        }

        // The `owner` of a team's application is no person.
        let owner = described.team.map(|team| team.owner_user_id);
        let owner = owner.or(described.owner.map(|owner| owner.id));
        let installations = described.integration_types_config.unwrap_or_default();
        Ok(Application {
            name: shown(&described.name),
            link: format!(
                "{}/oauth2/authorize?client_id={id}&integration_type=1&scope=applications.commands",
                self.server
            ),
            is_ready: theirs == ours && installations.contains_key(TO_USER),
            id,
            owner: owner.map(|Id(id)| id),
            installations,
        })
    }

    /// Lets users install the application, and gives it our commands.
    pub(super) async fn register(&self, application: &Application) -> Result<(), Trouble> {
        if !application.installations.contains_key(TO_USER) {
            let mut installations = application.installations.clone();
            installations.insert(TO_USER.into(), json!({}));
            let change = json!({"integration_types_config": installations}).to_string();
            self.ask(Method::PATCH, "applications/@me", Some(change.into()))
                .await?;
        }

        let path = format!("applications/{}/commands", application.id);
        self.ask(Method::PUT, &path, Some(commands()?)).await?;
        Ok(())
    }

    /// The URL of the gateway, if a login may be used now. Discord counts them, so the count
    /// outlasts a crash, and includes those of the partner.
    ///
    /// # Errors
    /// It cannot be read, or too few logins are left.
    pub async fn gateway(&self) -> Result<String, Trouble> {
        let gateway: Gateway = read(&self.ask(Method::GET, "gateway/bot", None).await?)?;
        if gateway.session_start_limit.remaining <= RESERVE {
            return Err(Trouble::FewLogins);
        }
        Ok(gateway.url)
    }

    async fn ask(
        &self,
        method: Method,
        path: &str,
        json: Option<Vec<u8>>,
    ) -> Result<Bytes, Trouble> {
        let request = Request::new(method, &format!("{}/api/v10/{path}", self.server));
        let authorization = format!("Bot {}", self.token.reveal());
        // A text that cannot be a header is no token.
        let request = request
            .map_err(unreachable)?
            .header("authorization", &authorization);
        let request = request.map_err(|_| Trouble::Refused)?;

        let answer = exchange_request(&self.client, request, json.map(Body::json)).await;
        let (response, body) = answer.map_err(|failure| unreachable(failure.reason))?;
        match response.status {
            200..300 => Ok(body),
            401 => Err(Trouble::Refused),
            _ => Err(Trouble::Unreachable(words(&response), response.retry_after)),
        }
    }
}

fn commands() -> Result<Vec<u8>, Trouble> {
    serde_json::to_vec(&definitions::all()).map_err(unreachable)
}

/// The error of the parser may quote the body.
fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, Trouble> {
    serde_json::from_slice(body).map_err(|_| unreadable())
}

fn unreadable() -> Trouble {
    unreachable("its answer has another form than the documented one")
}

pub(super) fn unreachable(why: impl ToString) -> Trouble {
    Trouble::Unreachable(why.to_string(), None)
}

/// The status of a refusal, with Discord's code.
pub(super) fn words(response: &Response) -> String {
    let code = response.code.map(|code| format!(" with the code {code}"));
    format!("it answers {}{}", response.status, code.unwrap_or_default())
}

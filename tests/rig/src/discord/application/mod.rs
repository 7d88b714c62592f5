//! One application of the fake Discord, with the documented limits: three seconds for a response,
//! sizes, close codes, and the logins of a day.
//!
//! `rest` answers its requests, `gateway` is its WebSocket, and `person` types and presses. `shown`
//! reads an answer as that person does.

#![expect(clippy::disallowed_methods, reason = "the peer lives in real time")]

mod gateway;
mod person;
mod rest;
mod shown;

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::{Value, json};
use tokio::sync::mpsc::UnboundedSender;

pub use person::{Person, Sent};
pub use shown::Shown;

use super::Fault;
use super::answer::Reaction;
use super::request::Asked;
use super::server::Sockets;
use crate::wait::{DEFAULT_TIMEOUT, until};

/// The id of the application.
pub const ID: u64 = 1_400_000_000_000_000_001;
/// The id of the user who owns it.
pub const OWNER: u64 = 1_200_000_000_000_000_007;
/// Its first token. It must be found in no log.
pub const TOKEN: &str = "planted.bot-token.0123456789abcdefghijklmnopqrstuvwxyz";
/// How the token of each interaction begins. It must be found in no log either.
pub const INTERACTION_TOKEN: &str = "planted-interaction-token";

/// A handle of the application.
#[derive(Clone, Debug, Default)]
pub struct Application(Arc<Mutex<State>>);

/// What a test may read and change.
#[derive(Debug)]
pub struct State {
    /// The token that is valid now.
    pub token: String,
    /// Whether a team owns it. [`OWNER`] then owns the team.
    pub has_team: bool,
    /// Its Interactions Endpoint URL.
    pub endpoint_url: Option<String>,
    /// Its `integration_types_config`.
    pub installations: Value,
    /// Its commands.
    pub commands: Vec<Value>,
    /// What `GET /gateway/bot` names.
    pub gateway_url: String,
    /// The time between two heartbeats that a new connection is asked for.
    pub heartbeat: Duration,
    /// The shortest time between two logins.
    pub login_pace: Duration,
    /// The logins that are left today. After the last one, the token is reset.
    pub remaining_logins: u32,
    /// How often a client has tried to log in.
    pub logins: u32,
    /// How many connections the gateway has had.
    pub connections: u32,
    /// The gateway reads its connections, and sends nothing.
    pub hangs: bool,
    /// The code with which the gateway closes a connection after its login.
    pub closes_with: Option<u16>,
    /// What meets each response to an interaction: [`Fault::Throttle`], or else a stall.
    pub responses_meet: Option<Fault>,
    /// How many responses have met a stall.
    pub stalled: usize,
    /// Each request with its answer, as `method`, `path`, `request`, `status` and `response`.
    pub exchanges: Vec<Value>,
    /// What a client has done against the documentation.
    pub mistakes: Vec<String>,
    last_login: Option<Instant>,
    sessions: Vec<UnboundedSender<gateway::Order>>,
    interactions: Vec<rest::Interaction>,
}

impl Default for State {
    fn default() -> State {
        State {
            token: TOKEN.to_owned(),
            has_team: false,
            endpoint_url: None,
            installations: json!({"0": {}}),
            commands: Vec::new(),
            gateway_url: String::new(),
            heartbeat: Duration::from_millis(41_250),
            login_pace: Duration::from_secs(5),
            remaining_logins: 1000,
            logins: 0,
            connections: 0,
            hangs: false,
            closes_with: None,
            responses_meet: None,
            stalled: 0,
            exchanges: Vec::new(),
            mistakes: Vec::new(),
            last_login: None,
            sessions: Vec::new(),
            interactions: Vec::new(),
        }
    }
}

impl Application {
    /// Reads or changes its state.
    pub fn change<T>(&self, change: impl FnOnce(&mut State) -> T) -> T {
        change(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// How many clients are logged in.
    #[must_use]
    pub fn sessions(&self) -> usize {
        self.change(|state| {
            state.sessions.retain(|session| !session.is_closed());
            state.sessions.len()
        })
    }

    /// Waits until so many clients are logged in.
    ///
    /// # Errors
    /// When they are not in time.
    pub fn wait_for_sessions(&self, count: usize) -> Result<()> {
        let what = format!("{count} sessions at the gateway");
        until(&what, 2 * DEFAULT_TIMEOUT, || {
            (self.sessions() == count).then_some(())
        })
    }

    /// Closes all sessions with a code, or without one just drops them.
    pub fn close(&self, code: Option<u16>) {
        self.change(|state| state.close(code));
    }

    /// Sends any text to all sessions.
    pub fn send(&self, frame: &str) {
        self.change(|state| state.tell(&gateway::Order::Text(frame.to_owned())));
    }

    /// Somebody in a server, with the id of a user.
    #[must_use]
    pub fn person(&self, id: u64) -> Person {
        Person {
            app: self.clone(),
            id,
            is_in_server: true,
        }
    }

    /// The answer to a request, if that is about the application.
    pub(super) fn react(&self, asked: &Asked) -> Option<Reaction> {
        self.change(|state| state.react(asked))
    }

    pub(super) fn sockets(&self) -> Sockets {
        let app = self.clone();
        Arc::new(move |socket, asked| {
            tokio::spawn(gateway::serve(app.clone(), socket, asked.query_keys()));
        })
    }
}

impl State {
    fn tell(&self, order: &gateway::Order) {
        for session in &self.sessions {
            drop(session.send(order.clone()));
        }
    }

    fn close(&mut self, code: Option<u16>) {
        self.tell(&gateway::Order::Close(code));
        self.sessions.clear();
    }
}

/// A user as Discord describes one.
fn user(id: u64) -> Value {
    let name = match id {
        OWNER => "owner",
        ID => "Gjallarhorn",
        _ => "guest",
    };
    json!({
        "id": id.to_string(), "username": name, "discriminator": "0", "avatar": null,
        "global_name": null, "public_flags": 0, "flags": 0, "primary_guild": null,
    })
}

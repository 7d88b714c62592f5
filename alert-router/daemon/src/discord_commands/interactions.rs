//! Decides who gets an answer and when, and sends it.
//!
//! An order is first only accepted, and carried out if Discord takes that. Discord takes one
//! response, and only within three seconds. So no order is carried out late, or by both routers.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_client::Method;
use gjallarhorn_service::lock;
use gjallarhorn_service::secret::Secret;
use serenity::builder::{
    AutocompleteChoice, CreateAutocompleteResponse, CreateInteractionResponse,
    CreateInteractionResponseMessage,
};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};
use tracing::{debug, warn};

use super::application::{Application, Discord, words};
use super::frame::{Completion, Interaction, Order, User, Wish};
use super::reply::{Choice, Reply};
use crate::shared::Shared;
use crate::targets::discord::request::{self, Body};
use crate::targets::discord::response::Response;

/// The time between the beginnings of two answers. They share the thread that delivers alerts.
const PACE: Duration = Duration::from_millis(250);
/// An interaction whose turn comes later is dropped.
const LONGEST_WAIT: Duration = Duration::from_secs(1);
/// The most interactions that wait or are being answered.
const MAX_AT_ONCE: usize = 8;
/// The head start of the primary router.
const STANDBY_WAIT: Duration = Duration::from_secs(1);
/// The limits of the pause after a refusal. Discord bans an address with too many of them, and the
/// webhook comes from the same address.
const PAUSES: (Duration, Duration) = (Duration::from_secs(5), Duration::from_secs(600));
/// The time between two lines in the log about users who are not listed.
const STRANGERS: Duration = Duration::from_secs(60);
/// Discord's code for an interaction that has a response already.
const ANSWERED: u32 = 40_060;

/// What the router has to say.
pub trait Answers: Send + Sync + 'static {
    /// Carries an order out. The reply says so if that fails.
    fn reply(&self, order: Order, user: &User) -> impl Future<Output = Reply> + Send;

    /// At most 25 choices, within a second.
    fn complete(&self, typed: Completion) -> impl Future<Output = Vec<Choice>> + Send;
}

/// The interactions of all sessions. Dropping it aborts them.
pub(super) struct Interactions<A> {
    answers: Arc<A>,
    shared: Arc<Shared>,
    running: JoinSet<()>,
    /// When the next answer may begin.
    next_turn: Arc<Mutex<Instant>>,
    stranger_at: Option<Instant>,
}

/// One interaction that is answered.
struct Turn<A> {
    answers: Arc<A>,
    shared: Arc<Shared>,
    next_turn: Arc<Mutex<Instant>>,
    discord: Discord,
    /// The URL of the first response.
    callback: Secret,
    /// The URL of the message that it makes, or that has the button.
    message: Secret,
}

impl<A: Answers> Interactions<A> {
    pub(super) fn new(answers: A, shared: Arc<Shared>) -> Self {
        Interactions {
            answers: Arc::new(answers),
            shared,
            running: JoinSet::new(),
            next_turn: Arc::new(Mutex::new(Instant::now())),
            stranger_at: None,
        }
    }

    /// Begins to answer, if the user is among `users` and there is room. Anybody else gets no
    /// response, and costs no request.
    pub(super) fn take(
        &mut self,
        interaction: Interaction,
        users: &[u64],
        (discord, application): (&Discord, &Application),
    ) {
        let Interaction {
            id,
            token,
            user,
            wish,
        } = interaction;
        if !users.contains(&user.id) {
            if self.stranger_at.is_none_or(|at| at.elapsed() >= STRANGERS) {
                self.stranger_at = Some(Instant::now());
                warn!(
                    user = user.id,
                    "a user in Discord gets no answer, see `discord_commands.users`"
                );
            }
            return;
        }
        let Some(mut start) = self.next_start() else {
            debug!("a command in Discord is dropped, because too many have come");
            return;
        };
        if self.shared.engine().policy().is_standby() {
            start += STANDBY_WAIT;
        }

        let (api, token) = (format!("{}/api/v10", discord.server), token.reveal());
        let message = format!(
            "{api}/webhooks/{}/{token}/messages/@original",
            application.id
        );
        let turn = Turn {
            answers: self.answers.clone(),
            shared: self.shared.clone(),
            next_turn: self.next_turn.clone(),
            discord: discord.clone(),
            callback: Secret::new(format!("{api}/interactions/{id}/{token}/callback")),
            message: Secret::new(message),
        };
        self.running.spawn(async move {
            sleep_until(start).await;
            match wish {
                Wish::Answer(order) => turn.answer(order, &user).await,
                Wish::Complete(typed) => turn.complete(typed).await,
            }
        });
    }

    fn next_start(&mut self) -> Option<Instant> {
        while self.running.try_join_next().is_some() {}
        let mut next_turn = lock(&self.next_turn);
        let now = Instant::now();
        let start = now.max(*next_turn);
        if self.running.len() >= MAX_AT_ONCE || start > now + LONGEST_WAIT {
            return None;
        }
        *next_turn = start + PACE;
        Some(start)
    }
}

impl<A: Answers> Turn<A> {
    async fn answer(self, order: Order, user: &User) {
        // Only the first response can make an answer private. A button is below a private one.
        let accept = match order {
            Order::Button(_) => CreateInteractionResponse::Acknowledge,
            _ => CreateInteractionResponse::Defer(
                CreateInteractionResponseMessage::new().ephemeral(true),
            ),
        };
        let Some(response) = self.respond(&accept).await else {
            return;
        };

        let mut is_answered = response.code == Some(ANSWERED);
        if is_success(&response) {
            let body = self.answers.reply(order, user).await.body();
            let shown = self.send(Method::PATCH, &self.message, body).await;
            is_answered = shown.as_ref().is_some_and(is_success);
        }
        if is_answered {
            self.shared.commands().answered_at = Some(self.shared.clock.now());
        }
    }

    async fn complete(self, typed: Completion) {
        let choices = self.answers.complete(typed).await.into_iter();
        let choices = choices.map(|one| AutocompleteChoice::new(one.label, one.value));
        let list = CreateAutocompleteResponse::new().set_choices(choices.collect());
        self.respond(&CreateInteractionResponse::Autocomplete(list))
            .await;
    }

    async fn respond(&self, response: &CreateInteractionResponse) -> Option<Response> {
        let body = serde_json::to_vec(response).map(Body::json);
        self.send(Method::POST, &self.callback, body).await
    }

    /// Sends one request, which is never repeated.
    async fn send(
        &self,
        method: Method,
        url: &Secret,
        body: serde_json::Result<Body>,
    ) -> Option<Response> {
        let sent = request::send(&self.discord.client, method, url, Some(body.ok()?)).await;
        let failed = |reason: &str| warn!(reason, "Discord has not taken the answer to a command");
        let response = sent.inspect_err(|failure| failed(&failure.reason)).ok()?;

        if [401, 403, 429].contains(&response.status) {
            let (shortest, longest) = PAUSES;
            let pause = response.retry_after.unwrap_or_default();
            *lock(&self.next_turn) = Instant::now() + pause.clamp(shortest, longest);
        }
        if !is_success(&response) && response.code != Some(ANSWERED) {
            failed(&words(&response));
        }
        Some(response)
    }
}

fn is_success(response: &Response) -> bool {
    (200..300).contains(&response.status)
}

//! Reads the messages of a Discord webhook in turn, and tells the engine of their reactions.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Result;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{OpenMessage, ReactionChange, TargetName};
use gjallarhorn_service::secret::Secret;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};

use crate::event_loop::EventSender;
use crate::targets::discord::transport::Webhook;
use crate::targets::stop_if_gone;

/// Between two requests.
const PAUSE: Duration = Duration::from_secs(2);
/// The longest pause after failures.
const MAX_PAUSE: Duration = Duration::from_secs(300);
/// The shortest time between two reads of one message.
const INTERVAL: Duration = Duration::from_secs(30);
/// How often a stopped webhook is tried. Discord bans an address that goes on using a deleted one.
const STOPPED: Duration = Duration::from_secs(3600);
/// The most messages that are read.
const MAX_MESSAGES: usize = 100;
/// So many of them get three of four requests, so that each is read every 40 seconds.
const PREFERRED: usize = 15;

struct Reader {
    webhook: Webhook,
    target: TargetName,
    events: EventSender,
    /// By id: when a message was last asked for, and what it showed when it was last read.
    asked: BTreeMap<String, (Instant, Option<OpenMessage>)>,
    requests: u64,
    /// When the webhook was last found to be gone, or last tried since, and its URL then.
    tried: Option<(Instant, Option<Secret>)>,
}

/// Runs until it is aborted. It sends no request while reactions are off, or no message takes
/// any.
pub(crate) async fn run(webhook: Webhook, events: EventSender) {
    let (target, asked) = (TargetName(webhook.name.clone()), BTreeMap::new());
    let mut reader = Reader {
        webhook,
        target,
        events,
        asked,
        requests: 0,
        tried: None,
    };
    let (mut pause, mut asked_at) = (PAUSE, Instant::now());
    loop {
        sleep(PAUSE).await;
        reader.try_stopped_webhook().await;
        if asked_at.elapsed() >= pause
            && let Some(message) = reader.next()
        {
            pause = match reader.read(message).await {
                Ok(()) => PAUSE,
                Err(error) => {
                    let reason = reader.webhook.secrets.scrub(&format!("{error:#}"));
                    warn!(target_name = %reader.target, reason, "cannot read or confirm reactions");
                    reader.tried = Some((Instant::now(), reader.webhook.secret()));
                    stop_if_gone(&reader.events, &reader.target, &error).await;
                    MAX_PAUSE.min(pause * 2)
                }
            };
            asked_at = Instant::now();
        }
    }
}

impl Reader {
    fn open_messages(&self) -> Vec<OpenMessage> {
        self.webhook
            .shared
            .engine()
            .open_messages(&self.target, MAX_MESSAGES)
    }

    /// The message to read now.
    fn next(&mut self) -> Option<OpenMessage> {
        let open = self.open_messages();
        self.asked
            .retain(|id, _| open.iter().any(|message| message.id == *id));
        let asked_at = |message: &&OpenMessage| self.asked.get(&message.id).map(|(at, _)| *at);
        let is_due =
            |message: &&OpenMessage| asked_at(message).is_none_or(|at| at.elapsed() >= INTERVAL);
        let (preferred, others) = open.split_at(PREFERRED.min(open.len()));
        let order = if self.requests % 4 == 3 {
            [others, preferred]
        } else {
            [preferred, others]
        };
        let next = order
            .into_iter()
            .find_map(|messages| messages.iter().filter(is_due).min_by_key(asked_at))?;
        (self.webhook.has_room_for_read() && self.webhook.shared.may_use(&self.target))
            .then(|| next.clone())
    }

    async fn read(&mut self, message: OpenMessage) -> Result<()> {
        let (id, now) = (&message.id, Instant::now());
        self.requests += 1;
        let (asked_at, last_read) = self.asked.entry(id.clone()).or_insert((now, None));
        *asked_at = now;
        let Some(read) = self.webhook.read(id).await? else {
            return self.submit(ReactionChange::Deleted(id.clone())).await;
        };
        let last_read = last_read.replace(message.clone());
        for reaction in message.reactions.difference(&read.reactions) {
            info!(target_name = %self.target, ?reaction, "a person has taken a reaction back");
            self.submit(ReactionChange::Removed(id.clone(), *reaction))
                .await?;
        }
        for reaction in read.reactions.difference(&message.reactions) {
            info!(target_name = %self.target, ?reaction, "a person has reacted");
            let new = message.new_reaction(*reaction, last_read.as_ref());
            self.submit(ReactionChange::Added(new, Vec::new())).await?;
        }
        match self
            .open_messages()
            .into_iter()
            .find(|open| open.id == *id)
            .and_then(|open| open.confirmation)
        {
            Some(confirmation) => self.webhook.confirm(id, &read, &confirmation).await,
            None => Ok(()),
        }
    }

    /// A stopped target is tried with its next notification. Without one, it would stay stopped.
    async fn try_stopped_webhook(&mut self) {
        let shared = &self.webhook.shared;
        let status = shared.engine().status(&self.target, shared.clock.now());
        let is_idle = status.is_some_and(|one| one.stopped && one.waiting == 0 && !one.in_flight);
        // A new URL is tried at once.
        let url = self.webhook.secret();
        let tried = self.tried.as_ref();
        if !is_idle || tried.is_some_and(|(at, old)| at.elapsed() < STOPPED && *old == url) {
            return;
        }
        self.tried = Some((Instant::now(), url));
        if self.webhook.exists().await {
            let target = self.target.clone();
            let _ = self.events.apply(Event::Resumed { target }).await;
        }
    }

    async fn submit(&self, change: ReactionChange) -> Result<()> {
        self.events.apply(Event::Reacted { change }).await?;
        Ok(())
    }
}

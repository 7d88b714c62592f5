//! The task that keeps the router connected to Discord, and warns of a fault that lasts.

use std::convert::Infallible;
use std::future::pending;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{Part, TargetName};
use gjallarhorn_service::secret::Secret;
use tokio::select;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};

use super::application::Discord;
use super::gateway::Session;
use super::interactions::{Answers, Interactions};
use super::retries::{Retries, STEADY};
use super::trouble::Trouble;
use crate::config::DiscordCommands;
use crate::event_loop::EventSender;
use crate::secrets::Credentials;
use crate::serve::Daemon;
use crate::shared::{CommandsState, Shared};

/// How often the token in memory is compared with the one in use.
const LOOK: Duration = Duration::from_secs(5);

struct Connection<A> {
    section: DiscordCommands,
    /// The file has no section, and the chart's Secret may lack the token.
    is_optional: bool,
    /// The targets that go to Discord too.
    webhooks: Vec<TargetName>,
    credentials: Credentials,
    shared: Arc<Shared>,
    events: EventSender,
    interactions: Interactions<A>,
    retries: Retries,
    down_since: Instant,
}

/// Starts the task. Without `discord_commands`, it only ends a warning of an earlier configuration.
pub fn start(daemon: &Daemon<'_>, answers: impl Answers, tasks: &mut JoinSet<()>) {
    let (shared, events) = (daemon.shared.clone(), daemon.events.clone());
    shared.commands().is_connected = false;
    let Some(section) = daemon.config.commands() else {
        tasks.spawn(async move { switch_off(&shared, &events).await });
        return;
    };

    let webhooks = daemon.config.discord.keys().cloned().map(TargetName);
    let connection = Connection {
        section,
        is_optional: daemon.config.discord_commands.is_none(),
        webhooks: webhooks.collect(),
        credentials: daemon.credentials.clone(),
        interactions: Interactions::new(answers, shared.clone()),
        shared,
        events,
        retries: Retries::default(),
        down_since: Instant::now(),
    };
    tasks.spawn(connection.run());
}

async fn switch_off(shared: &Shared, events: &EventSender) {
    *shared.commands() = CommandsState::default();
    let end = shared.engine().event_for_absent_part(Part::Commands);
    if let Some(end) = end {
        let _ = events.apply(end).await;
    }
}

impl<A: Answers> Connection<A> {
    /// Begins anew whenever the token changes.
    async fn run(mut self) {
        let (secrets, file) = (self.credentials.secrets.clone(), self.section.token_file());
        loop {
            let token = secrets.get(&file);
            let is_changed = async {
                while secrets.get(&file) == token {
                    sleep(LOOK).await;
                }
            };
            select! {
                () = is_changed => {}
                never = self.run_with(token.as_ref()) => match never {},
            }
            self.shared.commands().is_connected = false;
            (self.retries, self.down_since) = (Retries::default(), Instant::now());
        }
    }

    async fn run_with(&mut self, token: Option<&Secret>) -> Infallible {
        if token.is_none() && self.is_optional {
            switch_off(&self.shared, &self.events).await;
            return pending().await;
        }

        let mut last = None;
        loop {
            let Err(trouble) = self.connect(token).await;
            if std::mem::take(&mut self.shared.commands().is_connected) {
                (self.down_since, last) = (Instant::now(), None);
            }
            if last.replace(trouble.clone()).as_ref() != Some(&trouble) {
                let reason = self.credentials.secrets.scrub(&trouble.to_string());
                warn!(reason, "no connection for the commands in Discord");
            }

            // Without the internet, the webhooks fail too, and that has its own alerts.
            if matches!(trouble, Trouble::Unreachable(..)) && self.does_a_webhook_fail() {
                self.down_since = Instant::now();
            }
            let next = self.retries.after(&trouble, self.down_since.elapsed());
            if next.warns {
                self.report(Some(&trouble)).await;
            }
            match next.pause {
                Some(pause) => sleep(pause).await,
                None => return pending().await,
            }
        }
    }

    /// Registers the commands, logs in, and answers until the session ends.
    async fn connect(&mut self, token: Option<&Secret>) -> Result<Infallible, Trouble> {
        let token = token.ok_or(Trouble::NoToken)?;
        let discord = Discord::new(&self.section, &self.credentials, token)?;
        let application = discord.application().await?;
        if !application.is_ready {
            discord.register(&application).await?;
        }
        let users = self.section.users.clone();
        let users = users.unwrap_or_else(|| Vec::from_iter(application.owner));

        let mut session = Session::open(&discord, &discord.gateway().await?).await?;
        info!(
            link = application.link,
            "connected to Discord for the commands"
        );
        self.shared.commands().is_connected = true;
        if !self.retries.is_unsteady() {
            self.report(None).await;
        }

        let mut steady = pin!(sleep(STEADY));
        let mut is_steady = false;
        loop {
            select! {
                interaction = session.next_interaction() => {
                    self.interactions.take(interaction?, &users, (&discord, &application));
                }
                () = &mut steady, if !is_steady => {
                    is_steady = true;
                    self.retries = Retries::default();
                    self.report(None).await;
                }
            }
        }
    }

    fn does_a_webhook_fail(&self) -> bool {
        let mut targets = self.shared.targets().into_iter();
        targets
            .any(|(name, status)| status.consecutive_failures > 0 && self.webhooks.contains(&name))
    }

    /// Raises the warning, or with `None` ends it.
    async fn report(&self, trouble: Option<&Trouble>) {
        self.shared.commands().is_offered = trouble.is_none();
        let fault = trouble.map(Trouble::fault);
        let event = self.shared.engine().event_for_fault(Part::Commands, fault);
        if let Some(event) = event {
            let _ = self.events.apply(event).await;
        }
    }
}

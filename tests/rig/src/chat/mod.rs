//! Fake servers of Slack, Telegram and ntfy. They refuse what the real ones refuse, with the same
//! answers, enforce their rate limits, and fail on demand. Each module names its sources.

mod ntfy;
mod slack;
mod state;
mod telegram;

use std::net::Ipv4Addr;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::{Context, Result};

use crate::discord::server::Server;
use crate::wait::{DEFAULT_TIMEOUT, until};
use state::{Dialect, State};
pub use state::{Fault, Message, Request, SECRET};
pub use telegram::{GROUP, PERSON, SUPERGROUP};

/// A service, and how it is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    /// Slack, with a bot token.
    SlackBot,
    /// Slack, with an incoming webhook.
    SlackWebhook,
    /// Telegram, in this chat.
    Telegram(i64),
    /// ntfy, with attachments.
    Ntfy,
}

/// A running fake; it stops when dropped.
#[derive(Debug)]
pub struct Chat {
    service: Service,
    state: Arc<Mutex<State>>,
    server: Server,
}

impl Chat {
    /// Starts it on a free loopback port.
    ///
    /// # Errors
    /// When no port is free.
    pub fn start(service: Service) -> Result<Chat> {
        let dialect: Dialect = match service {
            Service::SlackBot | Service::SlackWebhook => slack::DIALECT,
            Service::Telegram(_) => telegram::DIALECT,
            Service::Ntfy => ntfy::DIALECT,
        };
        let state = Arc::new(Mutex::new(State::default()));
        let shared = state.clone();
        let server = Server::start(
            (Ipv4Addr::LOCALHOST, 0).into(),
            Arc::new(move |now, asked| {
                shared
                    .lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .react(dialect, now, asked)
            }),
        )?;
        let chat = Chat {
            service,
            state,
            server,
        };
        chat.state().url = chat.url();
        Ok(chat)
    }

    /// Its URL, without a path.
    #[must_use]
    pub fn url(&self) -> String {
        format!("http://{}", self.server.plain)
    }

    /// The token or URL that a sender needs.
    #[must_use]
    pub fn secret(&self) -> String {
        match self.service {
            Service::SlackBot => format!("xoxb-1-{SECRET}"),
            Service::SlackWebhook => format!("{}/services/T1/B1/{SECRET}", self.url()),
            Service::Telegram(_) => format!("123456:{SECRET}"),
            Service::Ntfy => format!("{}/{SECRET}", self.url()),
        }
    }

    /// Writes the secret into `folder`, and returns the router's configuration of the target
    /// `chat`, to which keys can be added.
    ///
    /// # Errors
    /// When the file cannot be written.
    pub fn configuration(&self, folder: &Path) -> Result<String> {
        let (file, url) = (folder.join("chat-secret"), self.url());
        std::fs::write(&file, self.secret()).context("write the secret")?;
        let (kind, key, further) = match self.service {
            Service::SlackBot => (
                "slack",
                "bot_token_file",
                format!("    channel: '#alerts'\n    api_url: {url}/api\n"),
            ),
            Service::SlackWebhook => ("slack", "webhook_url_file", String::new()),
            Service::Telegram(chat) => (
                "telegram",
                "bot_token_file",
                format!("    chat_id: {chat}\n    api_url: {url}\n"),
            ),
            Service::Ntfy => (
                "ntfy",
                "topic_url_file",
                "    allow_http: true\n".to_owned(),
            ),
        };
        Ok(format!(
            "{kind}:\n  chat:\n    {key}: {}\n{further}",
            file.display()
        ))
    }

    /// The next request for `method` meets this fault; several calls line up.
    pub fn fail_next(&self, method: &'static str, fault: Fault) {
        self.state().faults.push((method, fault));
    }

    /// A person deletes a message.
    pub fn delete(&self, id: usize) {
        self.state()
            .messages
            .iter_mut()
            .filter(|message| message.id == id)
            .for_each(|message| message.is_deleted = true);
    }

    /// A person revokes the token or the webhook.
    pub fn revoke(&self) {
        self.state().is_revoked = true;
    }

    /// The client was killed, so it cannot know the last limit that was announced.
    pub fn client_restarted(&self) {
        self.state().announced_until = None;
    }

    /// All messages in the order in which they were posted.
    #[must_use]
    pub fn messages(&self) -> Vec<Message> {
        self.state().messages.clone()
    }

    /// All requests in the order in which they came.
    #[must_use]
    pub fn requests(&self) -> Vec<Request> {
        self.state().requests.clone()
    }

    /// The requests that were invalid, or were sent against an announced limit.
    #[must_use]
    pub fn mistakes(&self) -> Vec<Request> {
        self.requests()
            .into_iter()
            .filter(|request| request.complaint.is_some() || request.is_avoidable)
            .collect()
    }

    /// Waits for a message.
    ///
    /// # Errors
    /// When none comes; the requests so far are in the error.
    pub fn wait_for(&self, what: &str, wanted: impl Fn(&Message) -> bool) -> Result<Message> {
        until(what, DEFAULT_TIMEOUT, || {
            self.state()
                .messages
                .iter()
                .find(|message| wanted(message))
                .cloned()
        })
        .with_context(|| {
            format!(
                "{:#?}\n{:?}",
                self.requests(),
                self.messages()
                    .iter()
                    .map(Message::text)
                    .collect::<Vec<_>>()
            )
        })
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

//! What the fakes share: their messages, rate limits and faults.

use std::time::Duration;

use crate::discord::answer::{Answer, Reaction};
use crate::discord::request::Asked;

/// A part of every secret that these servers accept. No log or page may contain it.
pub const SECRET: &str = "planted-chat-secret-4711";

/// What a real service does now and then.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A rate limit for so many seconds.
    Throttle(u64),
    /// An error in the form of the service, with this status and text.
    Error(u16, &'static str),
    /// A proxy answers with this status, and repeats the URL.
    Proxy(u16),
    /// The request is carried out, then the connection is reset.
    AcceptThenReset,
    /// Nothing is done, and nothing is ever answered.
    Stall,
}

/// A message as a person sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// Its number, from 1.
    pub id: usize,
    /// What a lock screen showed.
    pub lock_screen: String,
    /// Its text without markup, as posted and after each edit.
    pub texts: Vec<String>,
    /// Its links now: label and URL.
    pub links: Vec<(String, String)>,
    /// Who it has mentioned.
    pub mentions: Vec<String>,
    /// Whether it made no sound.
    pub is_silent: bool,
    /// The message that it answers.
    pub reply_to: Option<usize>,
    /// The name and content of its file.
    pub file: Option<(String, Vec<u8>)>,
    /// Whether a person has deleted it.
    pub is_deleted: bool,
}

impl Message {
    /// Its text now.
    #[must_use]
    pub fn text(&self) -> &str {
        self.texts.last().map_or("", String::as_str)
    }

    /// All its texts and its file, for searching.
    #[must_use]
    pub fn everything(&self) -> String {
        let file = self
            .file
            .iter()
            .map(|(_, bytes)| String::from_utf8_lossy(bytes).into_owned());
        self.texts
            .iter()
            .cloned()
            .chain(file)
            .collect::<Vec<_>>()
            .join("\n")
    }
}

/// A request and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The time since the start.
    pub at: Duration,
    /// The method of the API.
    pub method: String,
    /// The status; `None` if there was no answer.
    pub status: Option<u16>,
    /// What was wrong with its content.
    pub complaint: Option<String>,
    /// Whether it was sent although a limit had been announced.
    pub is_avoidable: bool,
}

/// Why a request is not carried out.
#[derive(Clone, Debug)]
pub(super) enum Refusal {
    /// The sender has made a mistake: the status and text.
    Invalid(u16, String),
    /// A thing that it names is not there, or is not allowed.
    Denied(u16, String),
    /// A rate limit, for so many seconds.
    Limited(u64),
}

/// How one service speaks.
#[derive(Clone, Copy)]
pub(super) struct Dialect {
    /// The method of the API that a request calls.
    pub(super) method: fn(&Asked) -> String,
    pub(super) carry_out: fn(&mut State, &str, &Asked) -> Result<Answer, Refusal>,
    pub(super) refuse: fn(&str, Refusal) -> Answer,
}

#[derive(Debug, Default)]
pub(super) struct State {
    pub(super) url: String,
    pub(super) messages: Vec<Message>,
    pub(super) requests: Vec<Request>,
    pub(super) faults: Vec<(&'static str, Fault)>,
    pub(super) is_revoked: bool,
    pub(super) announced_until: Option<Duration>,
    /// Files that are uploaded and not shared yet: name, announced length, content.
    pub(super) uploads: Vec<(String, usize, Option<Vec<u8>>)>,
    now: Duration,
    /// The requests that count for a limit, with its name.
    counted: Vec<(&'static str, Duration)>,
}

impl State {
    pub(super) fn react(&mut self, dialect: Dialect, now: Duration, asked: &Asked) -> Reaction {
        self.now = now;
        let method = (dialect.method)(asked);
        let is_avoidable = self.announced_until.is_some_and(|until| now < until);
        let fault = self
            .faults
            .iter()
            .position(|(wanted, _)| *wanted == method)
            .map(|at| self.faults.remove(at).1);
        let result = match fault {
            Some(Fault::Throttle(seconds)) => Err(Refusal::Limited(seconds)),
            Some(Fault::Error(status, text)) => Err(Refusal::Denied(status, text.to_owned())),
            Some(Fault::Proxy(status)) => Ok(Answer::html(
                status,
                &format!("cannot reach {}", asked.path),
            )),
            Some(Fault::Stall) => Ok(Answer::empty()),
            Some(Fault::AcceptThenReset) | None => (dialect.carry_out)(self, &method, asked),
        };
        let mut complaint = None;
        match &result {
            Err(Refusal::Invalid(_, text)) => complaint = Some(text.clone()),
            Err(Refusal::Limited(seconds)) => {
                self.announced_until = Some(now + Duration::from_secs(*seconds))
            }
            _ => {}
        }
        let answer = result.unwrap_or_else(|refusal| (dialect.refuse)(&method, refusal));
        let (status, reaction) = match fault {
            Some(Fault::Stall) => (None, Reaction::Stall),
            Some(Fault::AcceptThenReset) => (None, Reaction::Reset),
            _ => (Some(answer.status), Reaction::Answer(answer)),
        };
        self.requests.push(Request {
            at: now,
            method,
            status,
            complaint,
            is_avoidable,
        });
        reaction
    }

    /// Counts a request for the limit `name`: at most so many in so many seconds.
    pub(super) fn count(
        &mut self,
        name: &'static str,
        windows: &[(usize, u64)],
    ) -> Result<(), Refusal> {
        for (most, seconds) in windows {
            let mut times = self
                .counted
                .iter()
                .rev()
                .filter(|(known, _)| *known == name);
            let free_at = times
                .nth(most - 1)
                .map(|(_, at)| *at + Duration::from_secs(*seconds));
            if let Some(wait) = free_at.and_then(|at| at.checked_sub(self.now)) {
                return Err(Refusal::Limited(wait.as_secs() + 1));
            }
        }
        self.counted.push((name, self.now));
        Ok(())
    }

    /// Adds a message, and returns its number.
    pub(super) fn post(&mut self, message: Message) -> usize {
        self.messages.push(Message {
            id: self.messages.len() + 1,
            ..message
        });
        self.messages.len()
    }

    /// A message that has not been deleted.
    pub(super) fn message(&mut self, id: usize) -> Option<&mut Message> {
        self.messages
            .iter_mut()
            .find(|message| message.id == id && !message.is_deleted)
    }
}

/// "One message a second, and short bursts", as Slack and Telegram both say.
pub(super) const ONE_A_SECOND: [(usize, u64); 3] = [(5, 2), (14, 10), (64, 60)];

//! A storm of alerts, and the targets that are sent it.

use std::collections::BTreeSet;

use anyhow::Result;
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::chat::{self, Chat, Service};
use gjallarhorn_rig::discord::{self, Limits, Peer};
use gjallarhorn_rig::smtp::Scripted;
use gjallarhorn_suite::webhook::Alert;

/// So many groups with so many alerts each. Every second group is critical.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Storm {
    pub(crate) groups: u64,
    pub(crate) alerts: u64,
}

impl Storm {
    /// The alerts of a group, each with a word that no other has.
    pub(crate) fn group(self, group: u64) -> Vec<Alert> {
        let map = |pairs: &[(&str, String)]| {
            pairs
                .iter()
                .map(|(a, b)| ((*a).to_owned(), b.clone()))
                .collect()
        };
        let severity = if group.is_multiple_of(2) {
            "critical"
        } else {
            "warning"
        };
        let alert = |number| {
            let (host, word) = (format!("host-{group:02}"), format!("d{group}x{number}q"));
            Alert {
                annotations: map(&[(
                    "summary",
                    format!("{host}: disk {word} is gone, can lose {number} more. Replace it"),
                )]),
                labels: map(&[
                    ("alertname", format!("Storm{group:02}")),
                    ("instance", host),
                    ("severity", severity.into()),
                    ("disk", word),
                ]),
                starts_at: "2026-01-05T02:10:00Z".to_owned(),
                ends_at: None,
            }
        };
        (0..self.alerts).map(alert).collect()
    }

    /// What a sender hands in: each group fires, and every third partly resolves.
    pub(crate) fn webhooks(self) -> Vec<Vec<Alert>> {
        let ends = (0..self.groups).step_by(3).map(|number| {
            let mut alerts = self.group(number);
            alerts
                .iter_mut()
                .take(2)
                .for_each(|one| *one = one.over("2026-01-05T02:20:00Z"));
            alerts
        });
        (0..self.groups)
            .map(|number| self.group(number))
            .chain(ends)
            .collect()
    }
}

/// The group and number of each alert that a text names.
pub(crate) fn named(text: &str) -> BTreeSet<(u64, u64)> {
    let alert = |word: &str| {
        let (group, number) = word.strip_prefix('d')?.strip_suffix('q')?.split_once('x')?;
        Some((group.parse().ok()?, number.parse().ok()?))
    };
    text.split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter_map(alert)
        .collect()
}

/// The fake server of a target.
pub(crate) enum Target {
    Discord(Peer),
    Mail(Scripted),
    Chat(Chat),
}

impl Target {
    /// One of each kind, with the limits of its documentation. Telegram's is a group, whose limit
    /// is the lower one.
    pub(crate) fn start(name: &str) -> Result<Target> {
        Ok(match name {
            "discord" => Target::Discord(Peer::start(Limits::documented())?),
            "mail" => Target::Mail(Scripted::start()?),
            "ntfy" => Target::Chat(Chat::start(Service::Ntfy)?),
            "slack" => Target::Chat(Chat::start(Service::SlackBot)?),
            "slack webhook" => Target::Chat(Chat::start(Service::SlackWebhook)?),
            "telegram" => Target::Chat(Chat::start(Service::Telegram(chat::SUPERGROUP))?),
            _ => anyhow::bail!("no target {name}"),
        })
    }

    /// A running router that sends to it. `folder` is for its secret.
    pub(crate) fn router(&self, folder: &std::path::Path) -> Result<Router> {
        self.router_with(folder, "")
    }

    /// The same with further lines for a router that sends to Discord.
    pub(crate) fn router_with(&self, folder: &std::path::Path, further: &str) -> Result<Router> {
        let wiring = Wiring {
            settle: "0s",
            ..Wiring::default()
        };
        let mut router = Router::prepare(&match self {
            Target::Discord(peer) => Wiring {
                further: format!("reactions: true\n{further}"),
                ..wiring
            }
            .to_discord(peer),
            Target::Mail(server) => Wiring {
                mail: Some((server.port(), None)),
                ..wiring
            },
            Target::Chat(chat) => Wiring {
                further: chat.configuration(folder)?,
                ..wiring
            },
        })?;
        router.start()?;
        Ok(router)
    }

    /// How many requests or mails it has had.
    pub(crate) fn requests(&self) -> usize {
        match self {
            Target::Discord(peer) => peer.requests().len(),
            Target::Mail(server) => server.mailbox().len(),
            Target::Chat(chat) => chat.requests().len(),
        }
    }

    /// Everything that each message has said, also in its files.
    pub(crate) fn texts(&self) -> Vec<String> {
        match self {
            Target::Discord(peer) => peer
                .messages()
                .iter()
                .map(discord::Message::everything)
                .collect(),
            Target::Mail(server) => server
                .mailbox()
                .iter()
                .flat_map(|mail| {
                    Some(mail.part("text/plain")? + &mail.file("alerts.txt").unwrap_or_default())
                })
                .collect(),
            Target::Chat(chat) => chat
                .messages()
                .iter()
                .map(chat::Message::everything)
                .collect(),
        }
    }

    /// The requests that were invalid, or were sent against an announced limit.
    pub(crate) fn mistakes(&self) -> usize {
        match self {
            Target::Discord(peer) => peer.tally().avoidable + peer.tally().refused,
            Target::Mail(_) => 0,
            Target::Chat(chat) => chat.mistakes().len(),
        }
    }

    /// The router was killed, and cannot know what was announced in its last moment.
    pub(crate) fn forgive(&self) {
        match self {
            Target::Discord(peer) => peer.client_restarted(),
            Target::Mail(_) => {}
            Target::Chat(chat) => chat.client_restarted(),
        }
    }
}

//! The Discord and mail servers of the internet, and the lines that a phone shows of what they got.

use std::net::Ipv4Addr;
use std::time::{Duration, UNIX_EPOCH};

use anyhow::Result;
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::smtp::Scripted;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Discord,
    Mail,
}

/// A message, or an edit of one.
#[derive(Clone, Debug)]
pub(super) struct Line {
    /// Unix seconds.
    pub(super) at: u64,
    pub(super) target: Target,
    pub(super) text: String,
    /// The line with which the message began.
    pub(super) first: String,
    /// The rest of the message.
    pub(super) body: String,
    pub(super) rang: bool,
}

#[derive(Debug)]
pub(super) struct Phone {
    pub(super) discord: Peer,
    pub(super) mail: Scripted,
    /// Unix time.
    started: Duration,
}

impl Phone {
    pub(super) fn start(address: Ipv4Addr) -> Result<Phone> {
        let discord = Peer::start_at((address, 0).into(), Limits::documented())?;
        Ok(Phone {
            discord,
            mail: Scripted::start_at(address)?,
            started: UNIX_EPOCH.elapsed()?,
        })
    }

    /// All but the tests of `setup`, the oldest first.
    pub(super) fn lines(&self) -> Vec<Line> {
        let mut lines = Vec::new();
        for message in self.discord.messages() {
            // Alertmanager's own message has only an embed.
            let title = message.versions[0].body["embeds"][0]["title"].as_str();
            let is_end =
                message.content().is_empty() && title.is_some_and(|one| one.starts_with('⚪'));
            let line = |content: &str| match content {
                "" => title.unwrap_or_default().to_owned(),
                _ => first_line(content),
            };
            lines.extend(
                message
                    .versions
                    .iter()
                    .enumerate()
                    .map(|(number, version)| Line {
                        at: (self.started + version.at).as_secs(),
                        target: Target::Discord,
                        text: line(version.content()),
                        first: line(message.first_content()),
                        body: version.body["embeds"].to_string(),
                        // Alertmanager cannot send the end of its alert without a sound.
                        rang: number == 0 && message.rang() && !is_end,
                    }),
            );
        }
        for (at, mail) in self.mail.arrivals() {
            let body = mail.part("text/plain").unwrap_or_default();
            let text = first_line(&body);
            // A mail about an end or about missing data takes the place of an edit.
            let rang = text.starts_with(['🔴', '🟠']);
            lines.push(Line {
                at,
                target: Target::Mail,
                first: text.clone(),
                text,
                body,
                rang,
            });
        }
        lines.retain(|line| !line.first.contains("test alert"));
        // It does not ring, and repeats what is open.
        lines.retain(|line| !line.first.contains("Weekly report"));
        // The recorded pool gets older, so that is true of it.
        lines.retain(|line| !line.first.contains("not scrubbed for"));
        // A container has the clock of the machine that runs the test.
        lines.retain(|line| !line.first.contains("clock is not synchronised"));
        // It also sees the file system that another test damages on that machine.
        lines.retain(|line| {
            !(line.first.contains("pi-1: disk loop") && line.first.contains("has errors"))
        });
        lines.sort_by_key(|line| line.at);
        lines
    }
}

fn first_line(text: &str) -> String {
    text.lines().next().unwrap_or_default().to_owned()
}

//! The answers to the commands in Discord. They only lay out what the pages and the command line
//! say, and call the same functions to mute.
//!
//! `house`, `alert`, `maintenance` and `explain` each answer one command. `runbook` shows the pages
//! of a runbook, and `choices` finds the alerts that a person may mean. `card` keeps an answer
//! within Discord's limits, and `press` says what a button stands for. The daemon's
//! `discord_commands` has the connection.

mod alert;
mod card;
mod choices;
mod explain;
mod house;
mod maintenance;
mod press;
mod runbook;

use std::sync::Arc;

use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::discord_commands::{Answers, Choice, Completion, Order, Reply, User};
use gjallarhorn_daemon::text::printable;
use gjallarhorn_engine::GroupId;
use gjallarhorn_engine::event::Event;

use crate::alert::AlertPages;
use crate::status::Status;
use card::Card;
use press::Press;

/// What the answers are made of.
pub(crate) struct Commands {
    pub(crate) status: Arc<Status>,
    pub(crate) alerts: Arc<AlertPages>,
    pub(crate) config: Config,
}

impl Answers for Commands {
    async fn reply(&self, order: Order, user: &User) -> Reply {
        match order {
            Order::House => self.house(None).await,
            Order::Alert(typed) => self.typed_alert(&typed).await,
            Order::Maintenance(host, time) => self.maintenance(&host, &time, user).await,
            Order::Explain(words) => self.explain(&words, None).await,
            Order::Button(value) => match Press::parse(&value) {
                Some(Press::House) => self.house(None).await,
                Some(Press::Show(place)) => self.alert(&place, None).await,
                Some(Press::Read(place, name, page)) => self.runbook(&place, &name, page).await,
                Some(Press::Act(place, button, seen)) => {
                    self.act(&place, &button, &seen, user).await
                }
                Some(Press::End(host)) => self.maintenance(&host, "0s", user).await,
                None => self.house(Some("This button is not known.")).await,
            },
        }
    }

    async fn complete(&self, typed: Completion) -> Vec<Choice> {
        match typed {
            Completion::Alert(typed) => self.alerts_named(&typed).await,
            Completion::Host(typed) => self.hosts_named(&typed).await,
        }
    }
}

impl Commands {
    /// An answer with this first line.
    fn card(&self, line: &str) -> Card<'_> {
        Card::new(line, &self.status.secrets)
    }

    /// Writes into the log, and into the story of a group, who has given an order.
    async fn record(&self, user: &User, what: &str, group: Option<GroupId>) {
        let text = format!(
            "{} ({}) {what} in Discord",
            printable(&user.name, 32),
            user.id
        );
        let text = self.status.secrets.scrub(&text);
        tracing::info!(order = text, "a person has given an order");
        if let Some(group) = group {
            let events = &self.status.controls.events;
            let _ = events.apply(Event::Ordered { group, text }).await;
        }
    }
}

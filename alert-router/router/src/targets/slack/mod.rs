//! Channels of Slack as notification targets. An incoming webhook can only post; with a bot token
//! messages are edited and get files.

mod config;
mod layout;
mod mention;
pub mod response;
mod setup;
mod transport;

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result};
use gjallarhorn_engine::{Capabilities, Target};
use gjallarhorn_service::secret::SecretFile;

use super::section::check_each;
use super::{BoxFuture, Section, TestMessage, chat};
use crate::secrets::Credentials;
use crate::worker::Workers;
pub use config::Slack;
pub use mention::{Mention, Mentions};
use transport::Channel;

impl Section for BTreeMap<String, Slack> {
    fn targets(&self) -> Vec<(&str, Target)> {
        let can = |is_bot| Capabilities {
            edit: is_bot,
            attach: is_bot,
            thread: false,
            greylisting: false,
        };
        self.iter()
            .map(|(name, slack)| {
                (
                    name.as_str(),
                    Target {
                        can: can(slack.is_bot()),
                        ..Target::default()
                    },
                )
            })
            .collect()
    }

    fn secret_files(&self) -> Vec<&SecretFile> {
        self.values()
            .flat_map(|slack| slack.bot_token_file.iter().chain(&slack.webhook_url_file))
            .collect()
    }

    fn secret_files_of(&self, name: &str) -> Vec<&SecretFile> {
        self.get(name)
            .into_iter()
            .flat_map(|slack| slack.bot_token_file.iter().chain(&slack.webhook_url_file))
            .collect()
    }

    fn errors(&self) -> Vec<String> {
        self.iter()
            .filter_map(|(name, slack)| Some(format!("slack.{name}: {}", slack.error()?)))
            .collect()
    }

    fn certificate_files(&self) -> Vec<&Path> {
        self.values()
            .filter_map(|slack| slack.extra_root_file.as_deref())
            .collect()
    }

    fn start(&self, workers: &mut Workers) -> Result<()> {
        for (name, slack) in self {
            let service = Channel::new(slack, &workers.credentials)
                .with_context(|| format!("slack.{name}"))?;
            chat::start(workers, name, service);
        }
        Ok(())
    }

    fn check<'a>(
        &'a self,
        credentials: &'a Credentials,
    ) -> BoxFuture<'a, Vec<(String, Result<String>)>> {
        check_each("slack", self, async |slack| {
            Channel::new(slack, credentials)?.check().await
        })
    }

    fn send_test<'a>(
        &'a self,
        name: &'a str,
        test: &'a TestMessage,
        credentials: &'a Credentials,
    ) -> BoxFuture<'a, Result<()>> {
        Box::pin(async move {
            let channel = Channel::new(self.get(name).context("no such target")?, credentials)?;
            channel
                .send(&test.chat(), None)
                .await
                .map(drop)
                .map_err(chat::error)
        })
    }
}

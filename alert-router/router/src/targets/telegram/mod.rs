//! Chats of Telegram as notification targets, through a bot. <https://core.telegram.org/bots/api>

mod config;
mod layout;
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
pub use config::{ChatId, Telegram};
use transport::Bot;

impl Section for BTreeMap<String, Telegram> {
    fn targets(&self) -> Vec<(&str, Target)> {
        let can = Capabilities {
            edit: true,
            attach: true,
            thread: false,
            greylisting: false,
        };
        self.keys()
            .map(|name| {
                (
                    name.as_str(),
                    Target {
                        can,
                        ..Target::default()
                    },
                )
            })
            .collect()
    }

    fn secret_files(&self) -> Vec<&SecretFile> {
        self.values()
            .map(|telegram| &telegram.bot_token_file)
            .collect()
    }

    fn secret_files_of(&self, name: &str) -> Vec<&SecretFile> {
        Vec::from_iter(self.get(name).map(|telegram| &telegram.bot_token_file))
    }

    fn errors(&self) -> Vec<String> {
        self.iter()
            .filter_map(|(name, telegram)| Some(format!("telegram.{name}: {}", telegram.error()?)))
            .collect()
    }

    fn certificate_files(&self) -> Vec<&Path> {
        self.values()
            .filter_map(|telegram| telegram.extra_root_file.as_deref())
            .collect()
    }

    fn start(&self, workers: &mut Workers) -> Result<()> {
        for (name, telegram) in self {
            let service = Bot::new(telegram, &workers.credentials)
                .with_context(|| format!("telegram.{name}"))?;
            chat::start(workers, name, service);
        }
        Ok(())
    }

    fn check<'a>(
        &'a self,
        credentials: &'a Credentials,
    ) -> BoxFuture<'a, Vec<(String, Result<String>)>> {
        check_each("telegram", self, async |telegram| {
            Bot::new(telegram, credentials)?.check().await
        })
    }

    fn send_test<'a>(
        &'a self,
        name: &'a str,
        test: &'a TestMessage,
        credentials: &'a Credentials,
    ) -> BoxFuture<'a, Result<()>> {
        Box::pin(async move {
            let mut bot = Bot::new(self.get(name).context("no such target")?, credentials)?;
            bot.send(&test.chat(), None)
                .await
                .map(drop)
                .map_err(chat::error)
        })
    }
}

//! Chats of Telegram as notification targets, through a bot. <https://core.telegram.org/bots/api>

mod config;
mod layout;
pub mod response;
mod setup;
mod transport;

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::Result;
use gjallarhorn_engine::Target;
use gjallarhorn_service::secret::SecretFile;

use super::section::Named;
use super::{TestMessage, chat};
use crate::secrets::{Credentials, Shape};
use crate::worker::Workers;
pub use config::Telegram;
use transport::Bot;

impl Named for Telegram {
    const KEY: &str = "telegram";

    fn target(&self) -> Target {
        Target::default()
    }

    fn mistake(&self) -> Option<&str> {
        self.error()
    }

    fn secrets(&self) -> Vec<&SecretFile> {
        vec![&self.bot_token_file]
    }

    fn shape(&self) -> Option<(&SecretFile, Shape)> {
        Some((&self.bot_token_file, transport::shape))
    }

    fn certificate(&self) -> Option<&Path> {
        self.extra_root_file.as_deref()
    }

    fn start_all(section: &BTreeMap<String, Self>, workers: &mut Workers) -> Result<()> {
        chat::start_all(section, workers, Bot::new)
    }

    async fn check(&self, credentials: &Credentials) -> Result<String> {
        Bot::new(self, credentials)?.check().await
    }

    async fn send_test(&self, test: &TestMessage, credentials: &Credentials) -> Result<()> {
        let mut bot = Bot::new(self, credentials)?;
        bot.send(&test.chat(), None)
            .await
            .map(drop)
            .map_err(chat::error)
    }
}

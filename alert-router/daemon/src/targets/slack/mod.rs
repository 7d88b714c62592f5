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

use anyhow::Result;
use gjallarhorn_engine::{Capabilities, Target};
use gjallarhorn_service::secret::SecretFile;

use super::section::Named;
use super::{TestMessage, chat};
use crate::secrets::{Credentials, Shape};
use crate::worker::Workers;
pub use config::Slack;
pub use mention::Mention;
use transport::Channel;

impl Named for Slack {
    const KEY: &str = "slack";

    fn target(&self) -> Target {
        let can = Capabilities {
            edit: self.is_bot(),
            attach: self.is_bot(),
            thread: false,
            greylisting: false,
        };
        Target {
            can,
            ..Target::default()
        }
    }

    fn mistake(&self) -> Option<&str> {
        self.error()
    }

    fn secrets(&self) -> Vec<&SecretFile> {
        self.bot_token_file
            .iter()
            .chain(&self.webhook_url_file)
            .collect()
    }

    fn shape(&self) -> Option<(&SecretFile, Shape)> {
        match &self.webhook_url_file {
            Some(file) => Some((file, transport::url_shape)),
            None => Some((self.bot_token_file.as_ref()?, transport::token_shape)),
        }
    }

    fn certificate(&self) -> Option<&Path> {
        self.extra_root_file.as_deref()
    }

    fn start_all(section: &BTreeMap<String, Self>, workers: &mut Workers) -> Result<()> {
        chat::start_all(section, workers, Channel::new)
    }

    async fn check(&self, credentials: &Credentials) -> Result<String> {
        Channel::new(self, credentials)?.check().await
    }

    async fn send_test(&self, test: &TestMessage, credentials: &Credentials) -> Result<()> {
        let channel = Channel::new(self, credentials)?;
        channel
            .send(&test.chat(), None)
            .await
            .map(drop)
            .map_err(chat::error)
    }
}

//! The part of `setup` for Slack.

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::{Result, ensure};

use super::config::Slack;
use crate::targets::setup::{Kind, Setup, check, existing_or, scalar};
use crate::terminal::ask;

const QUESTION: &str = "Slack bot token (xoxb-…), or URL of an incoming webhook";

/// The flags of `setup`.
#[derive(Clone, Debug, Default, clap::Args)]
#[group(skip)]
pub struct Flags {
    /// File with the bot token of a Slack app
    #[arg(long, value_name = "FILE", conflicts_with = "slack_webhook_url_file")]
    pub slack_bot_token_file: Option<PathBuf>,
    /// The Slack channel for the bot, such as C0123456789
    #[arg(long, value_name = "CHANNEL", requires = "slack_bot_token_file")]
    pub slack_channel: Option<String>,
    /// File with the URL of an incoming webhook of Slack, which cannot edit messages
    #[arg(long, value_name = "FILE")]
    pub slack_webhook_url_file: Option<PathBuf>,
    /// The URL of Slack's Web API [default: https://slack.com/api]
    #[arg(long, value_name = "URL", hide_short_help = true)]
    pub slack_api_url: Option<String>,
}

impl Kind for BTreeMap<String, Slack> {
    type Flags = Flags;

    fn set_up(&mut self, flags: &Flags, setup: &mut Setup) -> Result<()> {
        let flag = flags
            .slack_bot_token_file
            .as_deref()
            .or(flags.slack_webhook_url_file.as_deref());
        setup.secret(flag, QUESTION, !self.is_empty(), |setup, secret| {
            let name = existing_or(self, "slack");
            let mut target = self.get(&name).cloned().unwrap_or_default();
            target.api_url = flags.slack_api_url.clone().or(target.api_url);
            let is_webhook = secret.secret.reveal().contains("://");
            let files = (target.bot_token_file.take(), target.webhook_url_file.take());
            let (file, file_name) = if is_webhook {
                (files.1, "slack-url")
            } else {
                (files.0, "slack-token")
            };
            target.channel = if is_webhook {
                None
            } else {
                Some(channel(flags, target.channel, setup.asks)?)
            };
            let with = |file| match is_webhook {
                true => Slack {
                    webhook_url_file: Some(file),
                    ..target.clone()
                },
                false => Slack {
                    bot_token_file: Some(file),
                    ..target.clone()
                },
            };
            check(
                &BTreeMap::from([(name.clone(), with(secret.place.clone()))]),
                Some(secret),
            )?;
            let file = file.unwrap_or_else(|| setup.new_file(file_name));
            self.insert(name, with(setup.store(file, file_name, secret)));
            Ok(())
        })
    }

    fn text(&self) -> String {
        let target = |(name, slack): (&String, &Slack)| {
            let keys = [
                (
                    "bot_token_file",
                    slack.bot_token_file.as_ref().map(ToString::to_string),
                ),
                ("channel", slack.channel.clone()),
                (
                    "webhook_url_file",
                    slack.webhook_url_file.as_ref().map(ToString::to_string),
                ),
                ("api_url", slack.api_url.clone()),
            ];
            let lines = keys
                .into_iter()
                .filter_map(|(key, value)| Some(format!("    {key}: {}\n", scalar(&value?))));
            format!("  {name}:\n{}", lines.collect::<String>())
        };
        self.iter().map(target).collect()
    }
}

fn channel(flags: &Flags, old: Option<String>, asks: bool) -> Result<String> {
    let mut channel = flags.slack_channel.clone().or(old).unwrap_or_default();
    if asks && flags.slack_channel.is_none() {
        channel = ask(
            "Slack channel to which you have invited the app, such as #alerts",
            &channel,
        )?;
    }
    ensure!(
        !channel.is_empty(),
        "a bot token needs a channel: --slack-channel"
    );
    Ok(channel)
}

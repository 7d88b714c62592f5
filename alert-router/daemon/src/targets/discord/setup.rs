//! The part of `setup` for Discord.

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::Result;

use super::Discord;
use crate::targets::setup::{Kind, Setup, check, existing_or, scalar};

const QUESTION: &str =
    "Discord webhook URL: channel settings, Integrations, Webhooks, Copy Webhook URL";

/// The flags of `setup`.
#[derive(Clone, Debug, Default, clap::Args)]
#[group(skip)]
pub struct Flags {
    /// File with the URL of a Discord webhook
    #[arg(long, value_name = "FILE")]
    pub discord_webhook_url_file: Option<PathBuf>,
}

impl Kind for BTreeMap<String, Discord> {
    type Flags = Flags;

    fn set_up(&mut self, flags: &Flags, setup: &mut Setup) -> Result<()> {
        setup.secret(
            flags.discord_webhook_url_file.as_deref(),
            QUESTION,
            !self.is_empty(),
            |setup, url| {
                let name = existing_or(self, "phone");
                let mut target = self.get(&name).cloned().unwrap_or_else(|| Discord {
                    webhook_url_file: setup.new_file("discord-url"),
                    mentions: Default::default(),
                    thread_id: None,
                    allow_http_loopback: url.is_plain_http(),
                    extra_root_file: None,
                });
                let file = std::mem::replace(&mut target.webhook_url_file, url.place.clone());
                check(&BTreeMap::from([(name.clone(), target.clone())]), Some(url))?;
                target.webhook_url_file = setup.store(file, "discord-url", url);
                self.insert(name, target);
                Ok(())
            },
        )
    }

    fn text(&self) -> String {
        let target = |(name, discord): (&String, &Discord)| {
            let http = if discord.allow_http_loopback {
                "    allow_http_loopback: true\n"
            } else {
                ""
            };
            format!(
                "  {name}:\n    webhook_url_file: {}\n{http}",
                scalar(&discord.webhook_url_file.to_string())
            )
        };
        self.iter().map(target).collect()
    }
}

//! The part of `setup` for Telegram.

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::{Result, anyhow, bail};
use gjallarhorn_service::runtime;

use super::config::{ChatId, Telegram};
use super::transport::Bot;
use crate::secrets::Credentials;
use crate::targets::setup::{Given, Kind, Setup, check, existing_or, scalar};
use crate::terminal::{ask, print};

const QUESTION: &str = "Telegram bot token, from @BotFather";
/// The most chats that are offered.
const MAX_CHATS: usize = 10;

/// The flags of `setup`.
#[derive(Clone, Debug, Default, clap::Args)]
#[group(skip)]
pub struct Flags {
    /// File with the token of a Telegram bot
    #[arg(long, value_name = "FILE")]
    pub telegram_bot_token_file: Option<PathBuf>,
    /// The Telegram chat for the bot, such as -1001234567890
    #[arg(
        long,
        value_name = "ID",
        allow_negative_numbers = true,
        requires = "telegram_bot_token_file"
    )]
    pub telegram_chat_id: Option<String>,
    /// The URL of a Bot API server [default: https://api.telegram.org]
    #[arg(long, value_name = "URL", hide_short_help = true)]
    pub telegram_api_url: Option<String>,
}

impl Kind for BTreeMap<String, Telegram> {
    type Flags = Flags;

    fn set_up(&mut self, flags: &Flags, setup: &mut Setup) -> Result<()> {
        setup.secret(
            flags.telegram_bot_token_file.as_deref(),
            QUESTION,
            !self.is_empty(),
            |setup, token| {
                let name = existing_or(self, "telegram");
                let old = self.get(&name).cloned();
                let mut target = old.clone().unwrap_or_else(|| Telegram {
                    bot_token_file: setup.new_file("telegram-token"),
                    chat_id: 0.into(),
                    thread_id: None,
                    api_url: None,
                    extra_root_file: None,
                });
                target.api_url = flags.telegram_api_url.clone().or(target.api_url);
                let file = std::mem::replace(&mut target.bot_token_file, token.place.clone());
                target.chat_id = match (&flags.telegram_chat_id, old.map(|old| old.chat_id)) {
                    (Some(typed), _) => chat_id(typed.clone())?,
                    (None, Some(old)) if !setup.asks => old,
                    (None, old) => choose_chat(&target, token, old, setup.asks)?,
                };
                check(
                    &BTreeMap::from([(name.clone(), target.clone())]),
                    Some(token),
                )?;
                target.bot_token_file = setup.store(file, "telegram-token", token);
                self.insert(name, target);
                Ok(())
            },
        )
    }

    fn text(&self) -> String {
        let target = |(name, telegram): (&String, &Telegram)| {
            let api = telegram
                .api_url
                .as_ref()
                .map(|url| format!("    api_url: {}\n", scalar(url)))
                .unwrap_or_default();
            let (file, chat) = (
                scalar(&telegram.bot_token_file.to_string()),
                scalar(&telegram.chat_id.to_string()),
            );
            format!("  {name}:\n    bot_token_file: {file}\n    chat_id: {chat}\n{api}")
        };
        self.iter().map(target).collect()
    }
}

fn chat_id(typed: String) -> Result<ChatId> {
    ChatId::try_from(typed).map_err(|error| anyhow!("Telegram chat: {error}"))
}

/// Offers the chats that have written to the bot. A person must choose, because anybody can write
/// to a bot.
fn choose_chat(
    target: &Telegram,
    token: &Given,
    old: Option<ChatId>,
    asks: bool,
) -> Result<ChatId> {
    let credentials = Credentials::read(&[], target.extra_root_file.as_deref().as_slice())?;
    credentials.secrets.hold(&token.place, token.secret.clone());
    loop {
        let chats = runtime::block_on(async { Bot::new(target, &credentials)?.chats().await })?;
        for (id, name) in chats.iter().take(MAX_CHATS) {
            print(&format!(
                "This chat has written to the bot: {id} ({name})\n"
            ));
        }
        if !asks {
            bail!(
                "a bot needs a chat: --telegram-chat-id. Send the bot /start, and this command shows the id"
            );
        }
        let usual = old
            .clone()
            .or_else(|| chats.first().map(|(id, _)| ChatId::from(*id)));
        let question = match usual {
            Some(_) => "Telegram chat",
            None => "Telegram chat. To find it, send the bot /start and press Enter",
        };
        let typed = ask(
            question,
            &usual.map(|id| id.to_string()).unwrap_or_default(),
        )?;
        if !typed.is_empty() {
            return chat_id(typed);
        }
    }
}

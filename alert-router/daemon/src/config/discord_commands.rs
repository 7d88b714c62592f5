//! The section `discord_commands`.

use std::path::PathBuf;

use gjallarhorn_service::config::BaseUrl;
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use crate::installation::CHART;
use crate::targets::discord::id;

/// An application in Discord, with which a person asks the router and mutes alerts.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct DiscordCommands {
    /// A file with the token of the application's bot. By default it is
    /// /etc/gjallarhorn/discord-token, or with the chart the key `bot-token` of `discordSecret`.
    pub token_file: Option<SecretFile>,
    /// The ids of the users who get an answer. By default, only the owner of the application does.
    #[serde(deserialize_with = "id::optional_list")]
    pub users: Option<Vec<u64>>,
    /// The address of a fake Discord, for tests.
    #[serde(deserialize_with = "BaseUrl::optional")]
    pub api_url: Option<String>,
    /// Allow `http://` to this machine, for tests against a fake Discord.
    pub allow_http_loopback: bool,
    /// An additional root certificate (PEM), for a proxy or a fake Discord with TLS.
    pub extra_root_file: Option<PathBuf>,
}

impl DiscordCommands {
    /// Where the token is.
    pub fn token_file(&self) -> SecretFile {
        let usual = || SecretFile::new("/etc/gjallarhorn/discord-token");
        let named = self.token_file.clone();
        named.or_else(token_of_chart).unwrap_or_else(usual)
    }

    /// The scheme and the host of Discord.
    pub(crate) fn server(&self) -> &str {
        let url = self.api_url.as_deref().unwrap_or("https://discord.com");
        url.trim_end_matches('/')
    }
}

/// Where the chart mounts the token, if its Secret has that key.
pub(super) fn token_of_chart() -> Option<SecretFile> {
    CHART.as_ref()?.bot_token_file.clone()
}

//! The commands in Discord: the question for the token, and the wait for the first command.

use std::io::{IsTerminal as _, stdin};
use std::path::Path;

use anyhow::{Result, anyhow};
use gjallarhorn_daemon::config::{Config, DiscordCommands};
use gjallarhorn_daemon::discord_commands::{Application, Discord, Trouble};
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_daemon::targets::setup::Setup;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_service::runtime;
use gjallarhorn_service::secret::{Secret, environment};

use super::files;
use crate::flags::{Options, SetupOptions};
use crate::local;
use crate::stack::system;

/// How many seconds the owner has for the first command.
const WAIT: u64 = 5 * 60;

const QUESTION: &str = "\
Away from home, /house and /alert in Discord show the house and the runbooks, and mute alerts. They need an application of your own:
at discord.com/developers/applications, choose New Application, then Bot and Reset Token.
Token of that bot";

/// Takes the token of the flag, or asks a user of Discord for one.
pub(super) fn ask(config: &mut Config, setup: &mut Setup, flags: &SetupOptions) -> Result<()> {
    // Answers from a pipe were written without this question.
    let asks = setup.asks && stdin().is_terminal() && !config.discord.is_empty();
    let mut own = Setup {
        asks,
        ..setup.clone()
    };

    let (flag, is_set) = (
        flags.discord_token_file.as_deref(),
        config.discord_commands.is_some(),
    );
    own.secret(flag, QUESTION, is_set, |setup, token| {
        let new = || new_section(config, setup);
        let mut section = config.discord_commands.clone().unwrap_or_else(new);
        let application = application(&section, &token.secret)?;
        print(&format!(
            "commands: Discord knows the application {}\n",
            application.name
        ));

        let file = setup.store(section.token_file(), "discord-token", token);
        if file != section.token_file() {
            section.token_file = Some(file);
        }
        config.discord_commands = Some(section);
        Ok(())
    })?;
    setup.secrets = own.secrets;
    Ok(())
}

/// A fake Discord on this machine that has the webhook has the application too.
fn new_section(config: &Config, setup: &Setup) -> DiscordCommands {
    let fake = config
        .discord
        .values()
        .find(|target| target.allow_http_loopback);
    let url = fake.and_then(|target| {
        let webhook = setup.stored(&target.webhook_url_file)?;
        let url = url::Url::parse(webhook.reveal()).ok()?;
        (url.scheme() == "http").then(|| url.origin().ascii_serialization())
    });
    DiscordCommands {
        token_file: Some(setup.new_file("discord-token")),
        allow_http_loopback: url.is_some(),
        api_url: url,
        ..DiscordCommands::default()
    }
}

/// Changes nothing in Discord. The router registers the commands when it starts.
fn application(section: &DiscordCommands, token: &Secret) -> Result<Application> {
    let credentials = Credentials::read(&[], section.extra_root_file.as_deref().as_slice())?;
    let read = async {
        Discord::new(section, &credentials, token)?
            .application()
            .await
    };
    let with_advice = |trouble: Trouble| anyhow!("commands: {trouble}. {}", trouble.advice());
    runtime::block_on(async { read.await.map_err(with_advice) })
}

/// The token that a configuration has.
pub(super) fn token(config: &Config) -> Option<Secret> {
    let section = config.discord_commands.as_ref()?;
    section.token_file().read(&environment).ok()
}

/// After a run that has stored another token: prints the link, and waits for the first command.
/// Only that shows that Discord sends them to the router.
pub(super) fn prove(
    path: &Path,
    before: Option<&Secret>,
    options: &Options,
    flags: &SetupOptions,
) -> Result<()> {
    let config = files::config(path)?;
    let new = token(&config).filter(|token| Some(token) != before);
    let Some((section, token)) = config.discord_commands.as_ref().zip(new) else {
        return Ok(());
    };

    let link = application(section, &token)?.link;
    print(&format!(
        "\nOpen this link, and add the application to your account. Then type /house in any chat of Discord.\n{link}\n"
    ));
    if flags.yes {
        return Ok(());
    }

    print("This waits up to five minutes for that. All is set up, so Ctrl-C loses nothing.\n");
    let answered = system::until(WAIT, || {
        let asked = local::discord_commands(options.web_config.as_deref(), &config);
        runtime::block_on(asked).ok()?.answered_at
    });
    print(match answered {
        Some(_) => "Your command was answered.\n",
        None => {
            "No command was answered. Restart the app of Discord if it does not offer /house. Then try again, and run: sudo gjallarhorn-router check\n"
        }
    });
    Ok(())
}

//! One question for the first target. The answer shows of which kind it is.

use anyhow::{Result, bail};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::targets::setup::{Kind as _, Setup};
use gjallarhorn_daemon::terminal::{ask, ask_secret, print};
use gjallarhorn_service::secret::Secret;

const CHOICES: &str = "
Where should alerts go? Paste one of these:
  a Discord webhook URL   (channel settings, Integrations, Webhooks, Copy Webhook URL)
  an ntfy topic URL       (such as https://ntfy.sh/TOPIC)
  a Slack bot token       (xoxb-…), or the URL of an incoming webhook
  a Telegram bot token    (from @BotFather)
  your mail address
";
const GMAIL: &str = "smtp.gmail.com";

/// Asks until the configuration has a target that answers.
///
/// # Errors
/// There is no answer.
pub(super) fn ask_until_set(config: &mut Config, setup: &mut Setup) -> Result<()> {
    print(CHOICES);
    loop {
        let Some(answer) = ask_secret("URL, token or address", "none")? else {
            bail!("nothing was changed: alerts need a target");
        };
        match take(config, setup, answer) {
            Ok(()) => return Ok(()),
            Err(error) => print(&format!("{error:#}\n")),
        }
    }
}

fn take(config: &mut Config, setup: &mut Setup, answer: Secret) -> Result<()> {
    let text = answer.reveal().trim_matches(['"', '\'']);
    let place = text.split_once("://").map(|(_, place)| place);
    let is_telegram = text
        .split_once(':')
        .is_some_and(|(bot, _)| bot.trim_start_matches("bot").parse::<u64>().is_ok());
    // Slack and Telegram ask for the channel.
    let mut own = Setup {
        asks: true,
        typed: Some(Secret::new(text)),
        ..setup.clone()
    };
    match place.map(|place| (place.split('/').next().unwrap_or_default(), place)) {
        Some((host, _)) if host.contains("slack") => {
            config.slack.set_up(&Default::default(), &mut own)
        }
        Some((host, place)) if host.contains("discord") || place.contains("/webhooks/") => {
            config.discord.set_up(&Default::default(), &mut own)
        }
        Some(_) => config.ntfy.set_up(&Default::default(), &mut own),
        None if text.starts_with("xox") => config.slack.set_up(&Default::default(), &mut own),
        None if is_telegram => config.telegram.set_up(&Default::default(), &mut own),
        None if text.contains('@') => mail(config, &mut own, text),
        None => {
            bail!("This is not a URL that begins with https://, a bot token or a mail address.")
        }
    }?;
    setup.secrets = own.secrets;
    Ok(())
}

/// Mail from an address to itself.
fn mail(config: &mut Config, setup: &mut Setup, address: &str) -> Result<()> {
    let domain = address
        .rsplit('@')
        .next()
        .unwrap_or_default()
        .to_lowercase();
    let server = match domain.as_str() {
        "gmail.com" | "googlemail.com" => GMAIL.to_owned(),
        _ => ask(
            &format!("Mail server of {address}"),
            &format!("smtp.{domain}"),
        )?,
    };
    let kind = if server == GMAIL {
        "App password (myaccount.google.com/apppasswords)"
    } else {
        "Password"
    };
    setup.typed = ask_secret(&format!("{kind} of {address}"), "none")?;
    let mut flags = gjallarhorn_daemon::config::TargetFlags::default().mail;
    flags.mail_username = setup.typed.is_some().then(|| address.to_owned());
    (flags.mail_server, flags.mail_to) = (Some(server), Some(address.to_owned()));
    config.mail.set_up(&flags, setup)
}

//! One question for the first target. The answer shows of which kind it is.

use anyhow::{Result, bail};
use gjallarhorn_service::secret::Secret;

use crate::config::Config;
use crate::targets::setup::{Kind as _, Setup};
use crate::terminal::{ask, ask_secret, print};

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
        let Some(answer) = ask_secret("URL or address", "none")? else {
            bail!("nothing was changed: alerts need a place to go to");
        };
        match take(config, setup, answer) {
            Ok(()) => return Ok(()),
            Err(error) => print(&format!("{error:#}\n")),
        }
    }
}

fn take(config: &mut Config, setup: &mut Setup, answer: Secret) -> Result<()> {
    let text = answer.reveal().trim_matches(['"', '\'']);
    let is_telegram = text.split_once(':').is_some_and(|(bot, _)| bot.parse::<u64>().is_ok());
    if is_telegram || text.starts_with("xoxb-") || text.starts_with("https://hooks.slack") {
        setup.typed = Some(Secret::new(text));
        return match is_telegram {
            true => config.telegram.set_up(&Default::default(), setup),
            false => config.slack.set_up(&Default::default(), setup),
        };
    }
    let Some((_, place)) = text.split_once("://") else {
        if !text.contains('@') {
            bail!("This is neither a URL, which begins with https://, nor a token or a mail address.");
        }
        return mail(config, setup, text);
    };
    let host = place.split('/').next().unwrap_or_default();
    setup.typed = Some(Secret::new(text));
    if host.contains("discord") || place.contains("/webhooks/") {
        config.discord.set_up(&Default::default(), setup)
    } else {
        config.ntfy.set_up(&Default::default(), setup)
    }
}

/// Mail from an address to itself.
fn mail(config: &mut Config, setup: &mut Setup, address: &str) -> Result<()> {
    let domain = address.rsplit('@').next().unwrap_or_default().to_lowercase();
    let server = match domain.as_str() {
        "gmail.com" | "googlemail.com" => GMAIL.to_owned(),
        _ => ask(&format!("Mail server of {address}"), &format!("smtp.{domain}"))?,
    };
    let kind = if server == GMAIL { "App password (myaccount.google.com/apppasswords)" } else { "Password" };
    setup.typed = ask_secret(&format!("{kind} of {address}"), "none")?;
    let mut flags = crate::config::TargetFlags::default().mail;
    flags.mail_username = setup.typed.is_some().then(|| address.to_owned());
    (flags.mail_server, flags.mail_to) = (Some(server), Some(address.to_owned()));
    config.mail.set_up(&flags, setup)
}

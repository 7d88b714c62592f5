//! What `setup` asks. A flag answers a question beforehand, and `--yes` leaves out the others.

use std::path::Path;

use anyhow::Result;
use gjallarhorn_service::secret::SecretFile;

use super::draft::{Draft, Given, MailAnswers};
use super::servers;
use crate::config::Config;
use crate::pages::access::{is_open, is_reachable};
use crate::targets::mail::{Mail, MailServer};
use crate::terminal::{ask, ask_secret, ask_yes};
use crate::verbs::cli::{Options, SetupOptions};
use crate::verbs::print;

const DISCORD: &str = "Discord webhook URL: channel settings, Integrations, Webhooks, Copy Webhook URL";
const NTFY: &str = "URL of an ntfy topic, such as https://ntfy.sh/TOPIC";
const HEARTBEAT: &str = "\
Who tells you that this router is dead? A service outside your house can, such as healthchecks.io: the router requests a URL
there every minute, and the service alerts you when that stops.
URL for these requests";

/// Asks everything, and checks each answer live.
///
/// # Errors
/// What a flag says cannot be used, or standard input has ended.
pub(super) fn ask_all(draft: &mut Draft, options: &Options, flags: &SetupOptions) -> Result<()> {
    let ask = !flags.yes;
    if ask {
        print("Enter takes the answer in brackets. Nothing is changed before the last question.\n\n");
    }
    let has = |is_there: bool| if is_there { "keep" } else { "none" };
    let (discord, ntfy) = (has(!draft.config.discord.is_empty()), has(!draft.config.ntfy.is_empty()));
    secret(draft, flags.discord_webhook_url_file.as_deref(), ask.then_some((DISCORD, discord)), Draft::discord)?;
    mail(draft, flags)?;
    secret(draft, flags.ntfy_topic_url_file.as_deref(), ask.then_some((NTFY, ntfy)), Draft::ntfy)?;
    listen(draft, options, ask)?;
    servers::find_all(draft, ask)?;
    if is_reachable(&draft.config) {
        draft.config.login.get_or_insert(true);
    }
    let heartbeat = has(draft.config.heartbeat.is_some());
    secret(draft, flags.heartbeat_url_file.as_deref(), ask.then_some((HEARTBEAT, heartbeat)), Draft::heartbeat)
}

/// Takes a secret from the file of a flag, or asks for it until it can be used.
fn secret(
    draft: &mut Draft,
    flag: Option<&Path>,
    question: Option<(&str, &str)>,
    take: fn(&mut Draft, &Given) -> Result<()>,
) -> Result<()> {
    if let Some(file) = flag {
        return take(draft, &Given::in_file(file)?);
    }
    let Some((question, usual)) = question else { return Ok(()) };
    while let Some(answer) = ask_secret(question, usual)? {
        match take(draft, &Given::typed(answer)) {
            Ok(()) => break,
            Err(error) => print(&format!("{error:#}\n")),
        }
    }
    Ok(())
}

fn mail(draft: &mut Draft, flags: &SetupOptions) -> Result<()> {
    if let (Some(server), Some(to)) = (&flags.mail_server, &flags.mail_to) {
        return draft.mail(&MailAnswers {
            server: server.clone(),
            to: to.clone(),
            from: flags.mail_from.as_ref().unwrap_or(to).clone(),
            username: flags.mail_username.clone().unwrap_or_default(),
            password: flags.mail_password_file.as_deref().map(Given::in_file).transpose()?,
        });
    }
    if flags.yes {
        return Ok(());
    }
    let mut answers = draft.config.mail.as_ref().map(stored).unwrap_or_default();
    let change = answers.server.is_empty() || ask_yes(&format!("Change the mail to {}?", answers.to), false)?;
    let has_password = draft.config.mail.as_ref().is_some_and(|mail| mail.server.password_file.is_some());
    while change && ask_mail(&mut answers, has_password)? {
        match draft.mail(&answers) {
            Ok(()) => break,
            Err(error) => print(&format!("{error:#}\n")),
        }
    }
    Ok(())
}

/// Asks about mail, with the last answers as the usual ones. False if there is to be no mail.
fn ask_mail(answers: &mut MailAnswers, has_password: bool) -> Result<bool> {
    answers.server = ask("Mail server, such as smtp.example.org", &answers.server)?;
    if answers.server.is_empty() {
        return Ok(false);
    }
    answers.to = ask("Address that gets the alerts", &answers.to)?;
    let from = if answers.from.is_empty() { &answers.to } else { &answers.from };
    answers.from = ask("Address that the mails come from", from)?;
    answers.username = ask("User name at the mail server", &answers.username)?;
    if !answers.username.is_empty() {
        let usual = if answers.password.is_some() || has_password { "keep" } else { "none" };
        answers.password = ask_secret("Password", usual)?.map(Given::typed).or(answers.password.take());
    }
    Ok(true)
}

fn stored(mail: &Mail) -> MailAnswers {
    let MailServer { host, port, username, .. } = &mail.server;
    MailAnswers {
        server: port.map_or_else(|| host.clone(), |port| format!("{host}:{port}")),
        to: mail.to.values().next().cloned().unwrap_or_default(),
        from: mail.from.clone(),
        username: username.clone().unwrap_or_default(),
        password: None,
    }
}

/// Where the router listens. It always gets a token, so that other machines may reach it.
fn listen(draft: &mut Draft, options: &Options, ask: bool) -> Result<()> {
    let is_open = is_open(&draft.config);
    if !options.listen.is_empty() {
        draft.config.listen.clone_from(&options.listen);
    } else if ask && ask_yes("Does Alertmanager run on another machine?", is_open)? != is_open {
        draft.config.listen = if is_open { Config::default().listen } else { vec![":19193".to_owned()] };
    }
    if let Some(folder) = &options.state_dir {
        draft.config.state_dir.clone_from(folder);
    }
    if draft.config.endpoint.bearer_token_files.is_empty() {
        let token: SecretFile = draft.new_file("token");
        draft.config.endpoint.bearer_token_files.push(token);
    }
    Ok(())
}

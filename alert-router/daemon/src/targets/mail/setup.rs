//! The part of `setup` for mail.

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::{Result, ensure};

use super::smtp::NO_STARTTLS;
use super::{Mail, MailServer, Tls};
use crate::targets::setup::{Given, Kind, Setup, check, existing_or, scalar};
use crate::terminal::{ask, ask_secret, ask_yes, print};

/// The flags of `setup`.
#[derive(Clone, Debug, Default, clap::Args)]
#[group(skip)]
pub struct Flags {
    /// Mail server: HOST or HOST:PORT. Port 465 uses TLS, and other ports STARTTLS. A server on
    /// this machine uses neither
    #[arg(long, value_name = "SERVER", requires = "mail_to")]
    pub mail_server: Option<String>,
    /// Address that gets the alerts by mail
    #[arg(long, value_name = "ADDRESS", requires = "mail_server")]
    pub mail_to: Option<String>,
    /// Address that the mails come from [default: that of --mail-to]
    #[arg(long, value_name = "ADDRESS", requires = "mail_server")]
    pub mail_from: Option<String>,
    /// User name at the mail server
    #[arg(long, value_name = "NAME", requires = "mail_password_file")]
    pub mail_username: Option<String>,
    /// File with the password for the mail server
    #[arg(long, value_name = "FILE", requires = "mail_username")]
    pub mail_password_file: Option<PathBuf>,
    /// Send mail unencrypted (`tls: none`), to a relay in your own network that needs no login
    #[arg(long, requires = "mail_server", conflicts_with = "mail_username")]
    pub mail_no_tls: bool,
}

/// What is known of the mail server and its recipient.
#[derive(Clone, Debug, Default)]
struct MailAnswers {
    /// `HOST` or `HOST:PORT`.
    server: String,
    /// The recipient.
    to: String,
    /// The sender.
    from: String,
    /// The user name; empty without a login.
    username: String,
    /// The password; `None` keeps the one that is stored.
    password: Option<Given>,
    /// The person has agreed to mail without encryption.
    is_plain: bool,
}

impl Kind for Option<Mail> {
    type Flags = Flags;

    fn set_up(&mut self, flags: &Flags, setup: &mut Setup) -> Result<()> {
        if let (Some(server), Some(to)) = (&flags.mail_server, &flags.mail_to) {
            let typed = setup.typed.take().map(Given::typed);
            return set_or_ask(
                self,
                setup,
                &MailAnswers {
                    server: server.clone(),
                    to: to.clone(),
                    from: flags.mail_from.as_ref().unwrap_or(to).clone(),
                    username: flags.mail_username.clone().unwrap_or_default(),
                    password: flags
                        .mail_password_file
                        .as_deref()
                        .map(Given::in_file)
                        .transpose()?
                        .or(typed),
                    is_plain: flags.mail_no_tls,
                },
            );
        }
        if !setup.asks {
            return Ok(());
        }
        let mut answers = self.as_ref().map(stored).unwrap_or_default();
        let change = answers.server.is_empty()
            || ask_yes(&format!("Change the mail to {}?", answers.to), false)?;
        let has_password = self
            .as_ref()
            .is_some_and(|mail| mail.server.password_file.is_some());
        while change && ask_mail(&mut answers, has_password)? {
            match set_or_ask(self, setup, &answers) {
                Ok(()) => break,
                Err(error) => print(&format!("{error:#}\n")),
            }
        }
        Ok(())
    }

    fn text(&self) -> String {
        let Some(mail) = self else {
            return String::new();
        };
        let server = &mail.server;
        let mut text = format!("  server:\n    host: {}\n", scalar(&server.host));
        text.extend(server.port.map(|port| format!("    port: {port}\n")));
        text.push_str(match server.tls {
            Tls::Starttls => "    tls: starttls\n",
            Tls::Tls => "    tls: tls\n",
            Tls::None => "    tls: none\n",
        });
        text.extend(
            server
                .username
                .iter()
                .map(|name| format!("    username: {}\n", scalar(name))),
        );
        text.extend(
            server
                .password_file
                .iter()
                .map(|file| format!("    password_file: {}\n", scalar(&file.to_string()))),
        );
        text.push_str(&format!("  from: {}\n  to:\n", scalar(&mail.from)));
        text.extend(
            mail.to
                .iter()
                .map(|(name, address)| format!("    {name}: {}\n", scalar(address))),
        );
        text
    }
}

/// Asks about mail, with the last answers as the usual ones. False if there is to be no mail.
fn ask_mail(answers: &mut MailAnswers, has_password: bool) -> Result<bool> {
    answers.server = ask("Mail server, such as smtp.example.org", &answers.server)?;
    if answers.server.is_empty() {
        return Ok(false);
    }
    answers.to = ask("Address that gets the alerts", &answers.to)?;
    let from = if answers.from.is_empty() {
        &answers.to
    } else {
        &answers.from
    };
    answers.from = ask("Address that the mails come from", from)?;
    answers.username = ask("User name at the mail server", &answers.username)?;
    if !answers.username.is_empty() {
        let usual = if answers.password.is_some() || has_password {
            "keep"
        } else {
            "none"
        };
        answers.password = ask_secret("Password", usual)?
            .map(Given::typed)
            .or(answers.password.take());
    }
    Ok(true)
}

fn stored(mail: &Mail) -> MailAnswers {
    let MailServer {
        host,
        port,
        username,
        ..
    } = &mail.server;
    MailAnswers {
        server: port.map_or_else(|| host.clone(), |port| format!("{host}:{port}")),
        to: mail.to.values().next().cloned().unwrap_or_default(),
        from: mail.from.clone(),
        username: username.clone().unwrap_or_default(),
        password: None,
        is_plain: false,
    }
}

/// The same as [`set`]. If a server without a login has no STARTTLS, the person decides.
fn set_or_ask(section: &mut Option<Mail>, setup: &mut Setup, answers: &MailAnswers) -> Result<()> {
    match set(section, setup, answers) {
        Err(error) if answers.username.is_empty() && format!("{error:#}").contains(NO_STARTTLS) => {
            let question = "This server has no encryption. Is it a relay in your own network?";
            ensure!(
                setup.asks && ask_yes(question, false)?,
                "{}: {NO_STARTTLS}. For a relay in your own network, use --mail-server with --mail-no-tls",
                answers.server
            );
            set(
                section,
                setup,
                &MailAnswers {
                    is_plain: true,
                    ..answers.clone()
                },
            )
        }
        result => result,
    }
}

/// Sets the mail server and the recipient.
///
/// # Errors
/// An address is none, or the server does not answer or refuses the login.
fn set(section: &mut Option<Mail>, setup: &mut Setup, answers: &MailAnswers) -> Result<()> {
    let (host, port) = split(&answers.server);
    let mut server = MailServer::new(host, port);
    let mut to = BTreeMap::new();
    if let Some(old) = section {
        to.clone_from(&old.to);
        server.password_file.clone_from(&old.server.password_file);
        if old.server.host == host {
            server = MailServer {
                port,
                ..old.server.clone()
            };
        }
    }
    to.insert(existing_or(&to, "mail"), answers.to.clone());
    let file = server
        .password_file
        .take()
        .unwrap_or_else(|| setup.new_file("mail-password"));
    let has_login = !answers.username.is_empty();
    if answers.is_plain {
        server.tls = Tls::None;
    } else if has_login && server.tls == Tls::None {
        // A relay that gets a login needs encryption from now on.
        server.tls = MailServer::new(host, port).tls;
    }
    server.username = has_login.then(|| answers.username.clone());
    let given = answers.password.as_ref().filter(|_| has_login);
    server.password_file = has_login.then(|| given.map_or(&file, |given| &given.place).clone());
    let mut mail = Some(Mail {
        server,
        from: answers.from.clone(),
        to,
    });
    check(&mail, given)?;
    if let (Some(mail), Some(given)) = (&mut mail, given) {
        mail.server.password_file = Some(setup.store(file, "mail-password", given));
    }
    *section = mail;
    Ok(())
}

/// `HOST:PORT` or `HOST`.
fn split(server: &str) -> (&str, Option<u16>) {
    let parts = server
        .rsplit_once(':')
        .and_then(|(host, port)| Some((host, Some(port.parse().ok()?))));
    parts.unwrap_or((server, None))
}

//! Mail recipients as notification targets. Each one gets its own SMTP transaction.
//!
//! [`message`] makes the bytes of a mail, [`smtp`] hands them to the server, [`smtp_error`] says
//! what a failure means. There is never more than one recipient per transaction, because a server
//! that refuses one must not keep the others waiting.

mod message;
mod recipients;
mod setup;
mod smtp;
mod smtp_error;
mod storm;
mod stream;
mod transport;

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use gjallarhorn_engine::{Capabilities, MailMessage, Target};
use gjallarhorn_service::address::host_and_port;
use gjallarhorn_service::clock::Timestamp;
use gjallarhorn_service::config::Span;
use gjallarhorn_service::secret::SecretFile;
use lettre::Address;
use lettre::message::Mailbox;
use schemars::JsonSchema;
use serde::Deserialize;

use super::{BoxFuture, Section, TestMessage};
use crate::names::is_this_machine;
use crate::secrets::Credentials;
use crate::worker::Workers;
use smtp::Session;
use storm::Storm;
use transport::{Recipient, SmtpServer};

/// The mail server and the recipients.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Mail {
    /// The server that accepts our mails.
    pub server: MailServer,
    /// The sender's address, optionally with a name.
    pub from: String,
    /// The recipients: a name for routes and metrics, and the address.
    #[serde(deserialize_with = "recipients::named")]
    #[schemars(extend("type" = ["object", "array", "string"]))]
    pub to: BTreeMap<String, String>,
}

/// The server that accepts our mails.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(from = "WrittenServer")]
pub struct MailServer {
    /// Its host name, which its certificate must contain.
    pub host: String,
    /// Its port; the default is 587 for STARTTLS, 465 for TLS and 25 without encryption.
    pub port: Option<u16>,
    /// How the connection is encrypted; the default is TLS on port 465, and STARTTLS on all others.
    pub tls: Tls,
    /// The account.
    pub username: Option<String>,
    /// A file with its password.
    pub password_file: Option<SecretFile>,
    /// An additional root certificate, or the server's self-signed one (PEM).
    pub extra_root_file: Option<PathBuf>,
    /// Our host name in EHLO; empty for that of this machine.
    pub hello: String,
    /// The timeout of a whole transaction, from connecting to the server's last reply.
    pub deadline: Span<5, 300>,
}

/// [`MailServer`] in the file, where the default of `tls` depends on the port.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct WrittenServer {
    host: String,
    port: Option<u16>,
    tls: Option<Tls>,
    username: Option<String>,
    password_file: Option<SecretFile>,
    extra_root_file: Option<PathBuf>,
    #[serde(default)]
    hello: String,
    #[serde(default = "default_deadline")]
    deadline: Span<5, 300>,
}

impl From<WrittenServer> for MailServer {
    fn from(written: WrittenServer) -> MailServer {
        let WrittenServer {
            host,
            port,
            tls,
            username,
            password_file,
            extra_root_file,
            hello,
            deadline,
        } = written;
        let (host, port) = match (host_and_port(&host), port) {
            (Some((name, Some(port))), None) => (name.to_owned(), Some(port)),
            _ => (host, port),
        };
        let tls = tls.unwrap_or(if port == Some(465) {
            Tls::Tls
        } else {
            Tls::Starttls
        });
        MailServer {
            host,
            port,
            tls,
            username,
            password_file,
            extra_root_file,
            hello,
            deadline,
        }
    }
}

fn default_deadline() -> Span<5, 300> {
    Span::seconds(60)
}

/// How the connection to the mail server is encrypted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Tls {
    /// STARTTLS. Without it no mail is sent.
    #[default]
    Starttls,
    /// TLS from the first byte.
    Tls,
    /// Not at all; for a server on this machine, or a relay without a login.
    None,
}

impl MailServer {
    /// A server without login. The port decides about encryption; a server on this machine needs
    /// none.
    #[must_use]
    pub fn new(host: &str, port: Option<u16>) -> MailServer {
        let tls = match port {
            _ if is_this_machine(host) => Tls::None,
            Some(465) => Tls::Tls,
            _ => Tls::Starttls,
        };
        let (hello, deadline) = (String::new(), default_deadline());
        let (username, password_file, extra_root_file) = (None, None, None);
        MailServer {
            host: host.to_owned(),
            port,
            tls,
            username,
            password_file,
            extra_root_file,
            hello,
            deadline,
        }
    }

    /// Our name in EHLO, on a connection from this address.
    #[must_use]
    pub fn greeting(&self, own: IpAddr) -> String {
        smtp::own_name(&self.hello, own).to_string()
    }

    /// The port, by the kind of encryption if none is configured.
    #[must_use]
    pub fn port(&self) -> u16 {
        self.port.unwrap_or(match self.tls {
            Tls::Starttls => 587,
            Tls::Tls => 465,
            Tls::None => 25,
        })
    }
}

impl Section for Option<Mail> {
    fn targets(&self) -> Vec<(&str, Target)> {
        let can = Capabilities {
            edit: false,
            attach: true,
            thread: true,
            greylisting: true,
        };
        let names = self.iter().flat_map(|mail| mail.to.keys());
        names
            .map(|name| {
                (
                    name.as_str(),
                    Target {
                        can,
                        ..Target::default()
                    },
                )
            })
            .collect()
    }

    fn errors(&self) -> Vec<String> {
        self.as_ref().map(Mail::errors).unwrap_or_default()
    }

    fn secret_files(&self) -> Vec<&SecretFile> {
        self.iter()
            .filter_map(|mail| mail.server.password_file.as_ref())
            .collect()
    }

    fn certificate_files(&self) -> Vec<&Path> {
        self.iter()
            .filter_map(|mail| mail.server.extra_root_file.as_deref())
            .collect()
    }

    fn start(&self, workers: &mut Workers) -> Result<()> {
        let Some(mail) = self else { return Ok(()) };
        let server = SmtpServer::new(&mail.server, &workers.credentials);
        let many = workers.shared.engine().policy().storm;
        for (name, address) in &mail.to {
            let from = mail
                .from
                .parse()
                .with_context(|| format!("mail.from: {}", mail.from))?;
            let to = address
                .parse()
                .with_context(|| format!("mail.to.{name}: {address}"))?;
            workers.start(
                name,
                Recipient {
                    server: server.clone(),
                    from,
                    to,
                    storm: Storm::new(many),
                    shared: workers.shared.clone(),
                },
            );
        }
        Ok(())
    }

    fn check<'a>(
        &'a self,
        credentials: &'a Credentials,
    ) -> BoxFuture<'a, Vec<(String, Result<String>)>> {
        Box::pin(async move {
            let Some(mail) = self else { return Vec::new() };
            vec![(
                format!("mail {}", mail.server.host),
                mail.server.check(credentials).await,
            )]
        })
    }

    fn send_test<'a>(
        &'a self,
        name: &'a str,
        test: &'a TestMessage,
        credentials: &'a Credentials,
    ) -> BoxFuture<'a, Result<()>> {
        Box::pin(async move {
            self.as_ref()
                .context("no mail section")?
                .send(name, &test.message.mail, credentials)
                .await
        })
    }
}

impl Mail {
    fn errors(&self) -> Vec<String> {
        let mut errors = Vec::new();
        if self.from.parse::<Mailbox>().is_err() {
            errors.push(format!("mail.from: not a mail address: {}", self.from));
        }
        for (name, address) in &self.to {
            if address.parse::<Address>().is_err() {
                errors.push(format!("mail.to.{name}: not a mail address: {address}"));
            }
        }
        let server = &self.server;
        if server.username.is_some() != server.password_file.is_some() {
            errors.push(
                "mail.server: username and password_file belong together: only one is set".into(),
            );
        }
        if server.tls == Tls::None && server.username.is_some() && !is_this_machine(&server.host) {
            errors.push(format!("mail.server: `tls: none` would send the password to {} unencrypted. Use `tls: starttls`, or remove `username` and `password_file`", server.host));
        }
        errors
    }

    /// Sends a mail that is no notification to the recipient `name`.
    pub async fn send(
        &self,
        name: &str,
        content: &MailMessage,
        credentials: &Credentials,
    ) -> Result<()> {
        let to = self.to.get(name).context("no such recipient")?.parse()?;
        let mail = message::write(
            content,
            &self.from.parse()?,
            &to,
            Timestamp::now().unix,
            None,
        )?;
        let server = SmtpServer::new(&self.server, credentials);
        let settings = server.settings().map_err(anyhow::Error::msg)?;
        match Session::new(&settings)
            .deliver(&mail.envelope, &mail.bytes)
            .await
        {
            Ok(_) => Ok(()),
            Err(error) => bail!("{}", credentials.secrets.scrub(&error.to_string())),
        }
    }
}

impl MailServer {
    async fn check(&self, credentials: &Credentials) -> Result<String> {
        let settings = SmtpServer::new(self, credentials)
            .settings()
            .map_err(anyhow::Error::msg)?;
        match Session::new(&settings).check().await {
            Ok(greeting) => {
                let login = if settings.login.is_some() {
                    "login accepted"
                } else {
                    "no login configured"
                };
                let plain = if self.tls == Tls::None && !is_this_machine(&self.host) {
                    ", not encrypted"
                } else {
                    ""
                };
                Ok(format!("{greeting}, {login}{plain}"))
            }
            Err(error) => bail!("{}", credentials.secrets.scrub(&error.to_string())),
        }
    }
}

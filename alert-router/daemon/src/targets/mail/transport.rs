//! Sends notifications to one mail recipient.

use std::borrow::Cow;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{Draft, Notification, Outcome};
use gjallarhorn_service::secret::SecretFile;
use lettre::Address;
use lettre::message::Mailbox;

use super::smtp::{Encryption, Session, SmtpSettings};
use super::smtp_error::{Cause, SmtpError};
use super::storm::Storm;
use super::{MailServer, Tls, message};
use crate::secrets::{Credentials, Secrets};
use crate::shared::Shared;
use crate::worker::{Delivery, Graph, Transport};

/// The mail server with the password as it is now, so that a new password is used for the next
/// mail.
#[derive(Clone, Debug)]
pub(crate) struct SmtpServer {
    settings: SmtpSettings,
    login: Option<(String, SecretFile)>,
    secrets: Arc<Secrets>,
}

impl SmtpServer {
    /// The server of the configuration.
    #[must_use]
    pub(super) fn new(server: &MailServer, credentials: &Credentials) -> Self {
        let encryption = match server.tls {
            Tls::Starttls => Encryption::StartTls,
            Tls::Tls => Encryption::Tls,
            Tls::None => Encryption::None,
        };
        let settings = SmtpSettings {
            host: server.host.clone(),
            port: server.port(),
            encryption,
            login: None,
            extra_root: credentials.certificate(server.extra_root_file.as_deref()),
            hello: server.hello.clone(),
            timeout: server.deadline.get(),
        };
        let login = server.username.clone().zip(server.password_file.clone());
        SmtpServer {
            settings,
            login,
            secrets: credentials.secrets.clone(),
        }
    }

    /// The settings for one connection.
    ///
    /// # Errors
    /// A sentence, if the password was never read.
    pub(super) fn settings(&self) -> Result<SmtpSettings, String> {
        let Some((user, file)) = &self.login else {
            return Ok(self.settings.clone());
        };
        let password = self
            .secrets
            .get(file)
            .ok_or("the mail password was not read")?;
        Ok(SmtpSettings {
            login: Some((user.clone(), password)),
            ..self.settings.clone()
        })
    }
}

/// The transport of one recipient.
#[derive(Debug)]
pub(crate) struct Recipient {
    /// The mail server.
    pub server: SmtpServer,
    /// The sender.
    pub from: Mailbox,
    /// The recipient.
    pub to: Address,
    /// The mails that it got lately.
    pub(super) storm: Storm,
    /// The clock.
    pub shared: Arc<Shared>,
}

impl Transport for Recipient {
    fn delay(&self, notification: &Notification) -> Duration {
        self.storm.delay(notification)
    }

    fn combines(&self) -> bool {
        self.storm.is_on(self.shared.clock.now())
    }

    async fn send(&mut self, notification: &Notification, draft: Draft) -> Delivery {
        self.send_with_graph(notification, draft, &mut None).await
    }

    fn shows_graphs(&self) -> bool {
        true
    }

    /// A mail cannot be changed later. It gets the graph if that is drawn by the time that the
    /// server has accepted the recipient.
    async fn send_with_graph(
        &mut self,
        notification: &Notification,
        draft: Draft,
        graph: &mut Option<Graph>,
    ) -> Delivery {
        let (content, date, graph) = (draft.mail(), self.shared.clock.wall(), graph.take());
        drop(draft);
        let write = |png: Option<&[u8]>| message::write(&content, &self.from, &self.to, date, png);
        let mail = match write(None) {
            Ok(mail) => mail,
            Err(error) => {
                return Outcome::Refused {
                    reason: format!("cannot be written as a mail: {error}"),
                }
                .into();
            }
        };
        let settings = match self.server.settings() {
            Ok(settings) => settings,
            Err(reason) => return Outcome::Gone { reason }.into(),
        };
        let latest = || {
            let with_graph = graph
                .as_ref()
                .and_then(|graph| write(Some(graph.borrow().as_deref()?)).ok());
            with_graph.map_or(Cow::Borrowed(mail.bytes.as_slice()), |mail| {
                Cow::Owned(mail.bytes)
            })
        };
        match Session::new(&settings)
            .deliver_latest(&mail.envelope, &latest)
            .await
        {
            Ok(_reply) => {
                self.storm.record(notification);
                Outcome::Delivered {
                    remote_id: Some(mail.id.clone()),
                    link: None,
                }
                .into()
            }
            Err(error) => outcome(&error, &self.server.secrets).into(),
        }
    }
}

fn outcome(error: &SmtpError, secrets: &Secrets) -> Outcome {
    let reason = secrets.scrub(&format!("mail {error}"));
    match error.cause {
        Cause::Message => Outcome::Refused { reason },
        Cause::Target => Outcome::Gone { reason },
        Cause::Temporary => Outcome::Retry {
            after: None,
            reason: short(error),
        },
        Cause::Unknown => Outcome::Ambiguous { reason },
    }
}

/// A reason that fits on a lock screen.
fn short(error: &SmtpError) -> String {
    match error.code {
        Some(code) => format!("mail server {code}"),
        None => "mail server unreachable".into(),
    }
}

//! One SMTP session, from connecting to QUIT, with one timeout for all of it (lettre's own covers
//! connecting only).

use std::borrow::Cow;
use std::net::IpAddr;
use std::time::Duration;

use gjallarhorn_client::Tls;
use gjallarhorn_service::secret::Secret;
use lettre::address::Envelope;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::AsyncSmtpConnection;
use lettre::transport::smtp::commands::{Data, Mail, Rcpt, Starttls};
use lettre::transport::smtp::extension::{ClientId, MailParameter};
use lettre::transport::smtp::response::Response;
use tokio::net::TcpStream;
use tokio::time::timeout;

use super::smtp_error::{SmtpError, Step};
use super::stream::{self, Encrypted};
use crate::names::is_this_machine;

/// Why no mail is sent to a relay without TLS.
pub(super) const NO_STARTTLS: &str = "the server offers no STARTTLS";

/// How the connection is encrypted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Encryption {
    /// STARTTLS. Without it no mail is sent.
    #[default]
    StartTls,
    /// TLS from the first byte.
    Tls,
    /// Not at all. With a login, only to this machine.
    None,
}

/// The server and how to connect to it.
#[derive(Clone, Debug)]
pub(crate) struct SmtpSettings {
    /// The server's host name, which its certificate must contain.
    pub host: String,
    /// Its port.
    pub port: u16,
    /// How the connection is encrypted.
    pub encryption: Encryption,
    /// User and password.
    pub login: Option<(String, Secret)>,
    /// An additional root certificate (PEM).
    pub extra_root: Option<Vec<u8>>,
    /// Our host name in EHLO; empty for that of this machine.
    pub hello: String,
    /// The timeout of the whole session.
    pub timeout: Duration,
}

/// One session. It remembers its step, so that a timeout can say what was under way.
#[derive(Debug)]
pub(crate) struct Session<'a> {
    settings: &'a SmtpSettings,
    step: Step,
    /// Whether the server has accepted a connection without TLS, and has not greeted yet.
    awaits_plain_greeting: bool,
}

/// Gives the bytes of a mail.
type Latest<'a> = dyn Fn() -> Cow<'a, [u8]> + Sync + 'a;

impl<'a> Session<'a> {
    /// A session that is not connected yet.
    #[must_use]
    pub(super) fn new(settings: &'a SmtpSettings) -> Self {
        Session {
            settings,
            step: Step::Greeting,
            awaits_plain_greeting: false,
        }
    }

    /// Sends one mail; on success the server's reply.
    ///
    /// # Errors
    /// [`SmtpError`].
    pub(super) async fn deliver(
        self,
        envelope: &Envelope,
        mail: &[u8],
    ) -> Result<String, SmtpError> {
        self.deliver_latest(envelope, &|| Cow::Borrowed(mail)).await
    }

    /// The same with the bytes that `mail` returns when the server is ready for them.
    pub(super) async fn deliver_latest(
        self,
        envelope: &Envelope,
        mail: &Latest<'_>,
    ) -> Result<String, SmtpError> {
        self.run_in_time(Some((envelope, mail))).await
    }

    /// Connects and logs in, but sends no mail.
    ///
    /// # Errors
    /// [`SmtpError`].
    pub(super) async fn check(self) -> Result<String, SmtpError> {
        self.run_in_time(None).await
    }

    async fn run_in_time(
        mut self,
        mail: Option<(&Envelope, &Latest<'_>)>,
    ) -> Result<String, SmtpError> {
        match timeout(self.settings.timeout, self.run(mail)).await {
            Ok(done) => done,
            Err(_) => Err(self.timed_out()),
        }
    }

    async fn run(&mut self, mail: Option<(&Envelope, &Latest<'_>)>) -> Result<String, SmtpError> {
        let mut connection = self.connect().await?;
        self.login(&mut connection).await?;
        let Some((envelope, bytes)) = mail else {
            let _ = connection.quit().await;
            return Ok(format!("{} answers", self.settings.host));
        };
        let reply = self.transact(&mut connection, envelope, bytes).await;
        // The reply is known. A server that does not answer QUIT cannot change it.
        let _ = timeout(Duration::from_secs(1), connection.quit()).await;
        let reply = reply.map_err(|error| self.failed(&error))?;
        Ok(format!(
            "{} {}",
            reply.code(),
            reply.message().collect::<Vec<_>>().join(" ")
        ))
    }

    /// One mail transaction, command by command, because lettre's `send` does not say whether the
    /// server refused the recipient or the mail. The mail is ASCII, as [`super::message`] encodes
    /// it, so it needs no 8BITMIME.
    async fn transact(
        &mut self,
        connection: &mut AsyncSmtpConnection,
        envelope: &Envelope,
        mail: &Latest<'_>,
    ) -> Result<Response, Error> {
        self.step = Step::Sender;
        let ascii = envelope
            .from()
            .into_iter()
            .chain(envelope.to())
            .all(|address| address.to_string().is_ascii());
        let parameters = if ascii {
            Vec::new()
        } else {
            vec![MailParameter::SmtpUtfEight]
        };
        connection
            .command(Mail::new(envelope.from().cloned(), parameters))
            .await?;
        self.step = Step::Recipient;
        for recipient in envelope.to() {
            connection
                .command(Rcpt::new(recipient.clone(), Vec::new()))
                .await?;
        }
        self.step = Step::Message;
        connection.command(Data).await?;
        connection.message(&mail()).await
    }

    async fn connect(&mut self) -> Result<AsyncSmtpConnection, SmtpError> {
        let settings = self.settings;
        if settings.encryption == Encryption::None
            && settings.login.is_some()
            && !is_this_machine(&settings.host)
        {
            return Err(SmtpError::settings(
                Step::Tls,
                format!(
                    "{} is not this machine, and `tls: none` would send passwords in the clear",
                    settings.host
                ),
            ));
        }
        let broken = |error: std::io::Error| SmtpError::connection(Step::Greeting, &error);
        let addresses = gjallarhorn_client::lookup(&settings.host, settings.port)
            .await
            .map_err(broken)?;
        let socket = gjallarhorn_client::connect(addresses, settings.timeout)
            .await
            .map_err(broken)?;
        let hello = own_name(&settings.hello, socket.local_addr().map_err(broken)?.ip());
        if settings.encryption == Encryption::Tls {
            return self.encrypted(socket, &hello).await;
        }
        let (socket, copy) = stream::duplicate(socket).map_err(broken)?;
        self.awaits_plain_greeting = true;
        let plain = AsyncSmtpConnection::connect_with_transport(Box::new(copy), &hello).await;
        self.awaits_plain_greeting = false;
        let mut plain = plain.map_err(|error| self.failed(&error))?;
        if settings.encryption == Encryption::None {
            return Ok(plain);
        }
        self.step = Step::Tls;
        if !plain.can_starttls() {
            plain.abort().await;
            let advice = if settings.login.is_none() {
                ". For a relay in your own network, set `tls: none`"
            } else {
                ""
            };
            return Err(SmtpError::settings(
                Step::Tls,
                format!("{NO_STARTTLS}{advice}"),
            ));
        }
        plain
            .command(Starttls)
            .await
            .map_err(|error| self.failed(&error))?;
        // With it goes all that the server has said without encryption.
        drop(plain);
        self.encrypted(socket, &hello).await
    }

    /// The TLS handshake, and EHLO after it.
    async fn encrypted(
        &mut self,
        socket: TcpStream,
        hello: &ClientId,
    ) -> Result<AsyncSmtpConnection, SmtpError> {
        let settings = self.settings;
        self.step = Step::Tls;
        let tls = Tls::new(settings.extra_root.as_deref());
        let tls = tls.map_err(|error| SmtpError::settings(Step::Tls, error.to_string()))?;
        let stream = tls.handshake(&settings.host, socket).await;
        let stream = stream.map_err(|error| SmtpError::connection(Step::Tls, &error))?;
        self.step = Step::Greeting;
        let stream = Encrypted::new(stream, settings.encryption == Encryption::StartTls);
        AsyncSmtpConnection::connect_with_transport(Box::new(stream), hello)
            .await
            .map_err(|error| self.failed(&error))
    }

    async fn login(&mut self, connection: &mut AsyncSmtpConnection) -> Result<(), SmtpError> {
        let Some((user, password)) = &self.settings.login else {
            return Ok(());
        };
        self.step = Step::Login;
        let credentials = Credentials::new(user.clone(), password.reveal().to_owned());
        let known = [Mechanism::Plain, Mechanism::Login];
        connection
            .auth(&known, &credentials)
            .await
            .map(drop)
            .map_err(|error| self.failed(&error))
    }

    fn timed_out(&self) -> SmtpError {
        let mut error = SmtpError::timeout(self.step, self.settings.timeout.as_secs());
        if self.awaits_plain_greeting {
            error
                .text
                .push_str("; if this port expects TLS from the first byte, set `tls: tls`");
        }
        error
    }

    fn failed(&self, error: &Error) -> SmtpError {
        SmtpError::new(self.step, error)
    }
}

/// [`hello`] with the name of this machine.
pub(super) fn own_name(configured: &str, address: IpAddr) -> ClientId {
    let hostname = nix::unistd::gethostname().unwrap_or_default();
    hello(configured, &hostname.to_string_lossy(), address)
}

/// Our name in EHLO: the configured one, else the machine's if it has a domain, else our address
/// (RFC 5321, 4.1.4). Servers refuse `localhost` and names without a domain.
fn hello(configured: &str, hostname: &str, address: IpAddr) -> ClientId {
    let is_label = |label: &str| {
        !label.is_empty()
            && label
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    let is_full = hostname.contains('.')
        && hostname.split('.').all(is_label)
        && !hostname.starts_with("localhost.");
    match address {
        _ if !configured.is_empty() => ClientId::Domain(configured.to_owned()),
        _ if is_full => ClientId::Domain(hostname.to_owned()),
        IpAddr::V4(address) => ClientId::Ipv4(address),
        IpAddr::V6(address) => ClientId::Ipv6(address),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ehlo_has_a_name_with_a_domain_or_our_address() {
        let said =
            |configured, hostname| hello(configured, hostname, [192, 168, 1, 5].into()).to_string();
        assert_eq!(said("mail.example.org", "pi.lan"), "mail.example.org");
        assert_eq!(said("", "pi.example.org"), "pi.example.org");
        for hostname in [
            "pi",
            "localhost",
            "localhost.localdomain",
            "my_pi.lan",
            "pi.",
            "",
        ] {
            assert_eq!(said("", hostname), "[192.168.1.5]", "{hostname}");
        }
    }
}

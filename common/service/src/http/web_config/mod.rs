//! TLS, users and response headers from the file of `--web.config.file`.
//!
//! The format is the one that Prometheus and its exporters share
//! (<https://prometheus.io/docs/prometheus/latest/configuration/https/>). What this server does not
//! have is refused as an unknown key or value: `client_allowed_sans`, rate limits, and client
//! certificates that nobody verifies.
//!
//! All files are read again every few seconds on a thread. A new content is used for new
//! connections and requests. If it is invalid, the old one stays in use, so that a certificate can
//! be replaced while the program runs.

mod file;
mod users;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use hyper::HeaderMap;
use hyper::header::{self, HeaderValue};
use rustls::ServerConfig;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::sync::watch;
use tokio_rustls::TlsAcceptor;

use super::request::{Answer, Head};
use crate::config::config_file;
use crate::failure::{Failure, FailureKind, chain};
use crate::worker::Worker;
use file::Files;
use users::Users;

/// The file that is read when none is named. All programs of a host share it.
const DEFAULT_FILE: &str = "/etc/gjallarhorn/web.yaml";
/// How often the files are read again.
const INTERVAL: Duration = Duration::from_secs(10);

/// The response to a request that is not encrypted.
const NOT_ENCRYPTED: &str = "HTTP/1.1 400 Bad Request\r\ncontent-type: text/plain\r\nconnection: close\r\n\r\nthis port uses TLS: write https://\n";

/// A connection, encrypted or not.
pub(super) trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<S: AsyncRead + AsyncWrite + Unpin + Send> Stream for S {}

/// What the file says, in a form that the server can use.
#[derive(Debug)]
struct Access {
    tls: Option<Arc<ServerConfig>>,
    users: Users,
    headers: HeaderMap,
}

/// The file, and its last valid content.
#[derive(Debug)]
pub struct WebConfig {
    path: PathBuf,
    files: Files,
    access: watch::Sender<Arc<Access>>,
}

impl WebConfig {
    /// The file of the flag `--web.config.file`, otherwise [`DEFAULT_FILE`] if it exists. Blocks.
    ///
    /// # Errors
    /// As [`WebConfig::open`].
    pub fn find(named: Option<&Path>) -> Result<Option<WebConfig>, Failure> {
        config_file(named, Path::new(DEFAULT_FILE))
            .map(|path| WebConfig::open(&path))
            .transpose()
    }

    /// The certificate of this server (PEM), if it uses TLS.
    #[must_use]
    pub fn certificate(&self) -> Option<&[u8]> {
        Some(self.files.certificate()).filter(|pem| !pem.is_empty())
    }

    /// Whether requests need a user.
    #[must_use]
    pub fn has_users(&self) -> bool {
        !self.access.borrow().users.is_empty()
    }

    /// Reads the file and those that it names. Blocks.
    ///
    /// # Errors
    /// A file cannot be read or has a mistake.
    pub fn open(path: &Path) -> Result<WebConfig, Failure> {
        let files = Files::read(path)?;
        let access = watch::Sender::new(Arc::new(files.parse(path)?));
        Ok(WebConfig {
            path: path.to_owned(),
            files,
            access,
        })
    }

    /// Starts the thread that reads the files again.
    ///
    /// # Errors
    /// The thread cannot be started.
    pub(super) fn follow(self) -> Result<Protection, Failure> {
        let WebConfig {
            path,
            mut files,
            access,
        } = self;
        let protection = Protection {
            access: access.subscribe(),
        };
        let readers = access.clone();
        let mut failed = String::new();
        let read = move |_| {
            let outcome = read_again(&path, &mut files)
                .map(|changed| changed.map(|new| access.send_replace(new)));
            let failure = outcome
                .as_ref()
                .err()
                .map(|failure| chain(failure))
                .unwrap_or_default();
            match outcome {
                Ok(Some(_)) => tracing::info!(file = %path.display(), "web configuration reloaded"),
                Err(_) if failure != failed => {
                    tracing::error!(%failure, "cannot reload the web configuration, the old one stays in use");
                }
                _ => {}
            }
            failed = failure;
        };
        let worker = Worker::start("web config", read).map_err(|error| {
            Failure::new(FailureKind::Refused, "start", "a thread").because(error)
        })?;
        tokio::spawn(async move {
            // A program may start its server anew.
            while tokio::time::timeout(INTERVAL, readers.closed())
                .await
                .is_err()
            {
                let Ok(ticket) = worker.begin() else { return };
                let _ = worker.finished(ticket).await;
            }
        });
        Ok(protection)
    }
}

/// The new content, if the files have changed.
fn read_again(path: &Path, files: &mut Files) -> Result<Option<Arc<Access>>, Failure> {
    let new = Files::read(path)?;
    if new == *files {
        return Ok(None);
    }
    let access = new.parse(path)?;
    *files = new;
    Ok(Some(Arc::new(access)))
}

/// Decides who may connect, with the current content of the files.
#[derive(Clone, Debug)]
pub(super) struct Protection {
    access: watch::Receiver<Arc<Access>>,
}

impl Protection {
    fn access(&self) -> Arc<Access> {
        Arc::clone(&self.access.borrow())
    }

    #[cfg(test)]
    pub(super) fn certificates(&self) -> Arc<ServerConfig> {
        self.access().tls.clone().unwrap()
    }

    /// The connection after its TLS handshake, or as it is if the file has no certificate. Must be
    /// called with a deadline.
    pub(super) async fn accept(&self, mut stream: TcpStream) -> io::Result<Box<dyn Stream>> {
        let Some(tls) = self.access().tls.clone() else {
            return Ok(Box::new(stream));
        };
        let mut first = [0];
        stream.peek(&mut first).await?;
        if first[0].is_ascii_uppercase() {
            // The request is read, because otherwise the client might get a connection reset
            // instead of the response.
            let _ = stream.read(&mut [0; 8192]).await?;
            stream.write_all(NOT_ENCRYPTED.as_bytes()).await?;
            return Err(io::ErrorKind::InvalidData.into());
        }
        Ok(Box::new(TlsAcceptor::from(tls).accept(stream).await?))
    }

    pub(super) fn has_users(&self) -> bool {
        !self.access().users.is_empty()
    }

    /// Checks the user and the password of a request.
    pub(super) async fn check(&self, head: &Head) -> Result<(), Answer> {
        if self
            .access()
            .users
            .allow(head.header("authorization"))
            .await
        {
            return Ok(());
        }
        let basic = HeaderValue::from_static("Basic");
        Err(Answer::text(401, "unauthorized\n").with(header::WWW_AUTHENTICATE, basic))
    }

    /// Adds the headers of the file to a response.
    pub(super) fn add_headers(&self, headers: &mut HeaderMap) {
        headers.extend(self.access().headers.clone());
    }
}

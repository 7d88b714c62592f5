//! The errors of a request, and whether it may have been processed.

use std::fmt;

use rustls::CertificateError::{Expired, ExpiredContext};

/// The step in which a request failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Before the DNS lookup.
    Prepare,
    /// The DNS lookup.
    Resolve,
    /// Opening the TCP connection.
    Connect,
    /// The handshake of TLS and HTTP, before the first byte of the request.
    Handshake,
    /// Sending the request and receiving the response.
    Exchange,
}

/// What went wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// The request or the settings are invalid, for example `http://` where it is not allowed.
    Unusable,
    /// The name has no address.
    Dns,
    /// The TCP connection could not be opened.
    Connect,
    /// The TLS handshake failed: certificate, name or version.
    Tls,
    /// The deadline has passed.
    Timeout,
    /// The connection broke.
    Reset,
    /// The response is not valid HTTP.
    Malformed,
    /// The response is larger than the limit. Its status is known: [`Error::status`].
    BodyTooLarge,
}

impl ErrorKind {
    /// The kind as one word, for labels and the ledger.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            ErrorKind::Unusable => "unusable",
            ErrorKind::Dns => "dns",
            ErrorKind::Connect => "connect",
            ErrorKind::Tls => "tls",
            ErrorKind::Timeout => "timeout",
            ErrorKind::Reset => "reset",
            ErrorKind::Malformed => "malformed",
            ErrorKind::BodyTooLarge => "body_too_large",
        }
    }
}

/// Whether the peer may have processed the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// No byte of the request was sent, so it can be sent again without a duplicate.
    NotSent,
    /// It may have been processed.
    Ambiguous,
}

/// A failed request. Contains the host of the peer and nothing else of the request, because the
/// rest may be secret.
#[derive(Debug)]
pub struct Error {
    /// What went wrong.
    pub kind: ErrorKind,
    /// In which step it failed.
    pub stage: Stage,
    /// The host, and the port if it is not the default one. Empty if the URL was invalid.
    pub host: String,
    /// The status of a response whose body could not be received.
    pub status: Option<u16>,
    detail: String,
    has_expired: bool,
}

impl Error {
    pub(crate) fn new(kind: ErrorKind, stage: Stage, detail: impl Into<String>) -> Error {
        Error {
            kind,
            stage,
            host: String::new(),
            status: None,
            detail: detail.into(),
            has_expired: false,
        }
    }

    pub(crate) fn unusable(detail: impl Into<String>) -> Error {
        Error::new(ErrorKind::Unusable, Stage::Prepare, detail)
    }

    /// A TLS handshake that rustls has ended.
    pub(crate) fn tls(error: &rustls::Error, detail: String) -> Error {
        let has_expired = matches!(
            error,
            rustls::Error::InvalidCertificate(Expired | ExpiredContext { .. })
        );
        Error {
            has_expired,
            ..Error::new(ErrorKind::Tls, Stage::Handshake, detail)
        }
    }

    pub(crate) fn at(self, host: String) -> Error {
        Error { host, ..self }
    }

    /// The same error, of the proxy at `proxy`.
    pub(crate) fn of_proxy(self, proxy: &str) -> Error {
        Error {
            detail: format!("the proxy {proxy}: {}", self.detail),
            ..self
        }
    }

    pub(crate) fn after(self, status: Option<u16>) -> Error {
        Error { status, ..self }
    }

    /// Whether the peer may have processed the request.
    #[must_use]
    pub fn delivery(&self) -> Delivery {
        if self.stage == Stage::Exchange {
            Delivery::Ambiguous
        } else {
            Delivery::NotSent
        }
    }

    /// Whether the handshake failed because the peer's certificate has expired.
    #[must_use]
    pub fn is_certificate_expired(&self) -> bool {
        self.has_expired
    }

    /// The status of the response, if one had begun.
    #[must_use]
    pub fn status(&self) -> Option<u16> {
        self.status
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.host.as_str() {
            "" => write!(out, "{}: {}", self.kind.word(), self.detail),
            host => write!(out, "talk to {host}: {}: {}", self.kind.word(), self.detail),
        }
    }
}

impl std::error::Error for Error {}

/// The innermost cause of an error, which has the useful text.
pub(crate) fn innermost(error: &(dyn std::error::Error + 'static)) -> String {
    let mut error = error;
    while let Some(beneath) = error.source() {
        error = beneath;
    }
    error.to_string()
}

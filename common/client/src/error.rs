//! The errors of a request, and whether it may have been processed.

use std::{fmt, io, iter};

use rustls::CertificateError::{Expired, ExpiredContext};

use crate::authorities;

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
#[derive(Clone, Debug)]
pub struct Error {
    /// What went wrong.
    pub kind: ErrorKind,
    pub(crate) cause: Cause,
    delivery: Delivery,
    /// The host, and the port if it is not the default one. Empty if the URL was invalid.
    host: String,
    status: Option<u16>,
    detail: String,
}

/// The causes that somebody asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Expired,
    /// [`crate::Client::reach`] has closed a good connection.
    HungUp,
    Other,
}

impl Error {
    pub(crate) fn new(kind: ErrorKind, delivery: Delivery, detail: impl Into<String>) -> Error {
        Error {
            kind,
            cause: Cause::Other,
            delivery,
            host: String::new(),
            status: None,
            detail: detail.into(),
        }
    }

    pub(crate) fn unusable(detail: impl Into<String>) -> Error {
        Error::new(ErrorKind::Unusable, Delivery::NotSent, detail)
    }

    pub(crate) fn hung_up() -> Error {
        Error {
            cause: Cause::HungUp,
            ..Error::unusable("the connection was only tried")
        }
    }

    /// Every error of reqwest passes here or through [`Error::of_builder`], because it prints its
    /// URL.
    pub(crate) fn of_request(error: reqwest::Error) -> Error {
        let error = error.without_url();
        if !error.is_connect() {
            let is_malformed = find(&error).is_some_and(hyper::Error::is_parse);
            let kind = if is_malformed {
                ErrorKind::Malformed
            } else {
                ErrorKind::Reset
            };
            return Error::new(kind, Delivery::Ambiguous, innermost(&error));
        }

        if error.is_timeout() {
            let detail = "no connection was opened in time";
            return Error::new(ErrorKind::Timeout, Delivery::NotSent, detail);
        }
        Error::of_connection(&error)
    }

    pub(crate) fn of_builder(error: reqwest::Error) -> Error {
        Error::unusable(innermost(&error.without_url()))
    }

    /// A failure before the first byte of the request: in the resolver, TCP, a tunnel or TLS.
    pub(crate) fn of_connection(error: &Source) -> Error {
        use io::ErrorKind::{BrokenPipe, ConnectionReset, UnexpectedEof};

        if let Some(ours) = find::<Error>(error) {
            return ours.clone();
        }
        if let Some(tls) = find::<rustls::Error>(error) {
            let mut error =
                Error::new(ErrorKind::Tls, Delivery::NotSent, authorities::explain(tls));
            if let rustls::Error::InvalidCertificate(Expired | ExpiredContext { .. }) = tls {
                error.cause = Cause::Expired;
            }
            return error;
        }

        let is_reset = causes(error)
            .filter_map(|cause| cause.downcast_ref::<io::Error>())
            .any(|cause| matches!(cause.kind(), BrokenPipe | ConnectionReset | UnexpectedEof));
        let kind = if is_reset {
            ErrorKind::Reset
        } else {
            ErrorKind::Connect
        };
        Error::new(kind, Delivery::NotSent, innermost(error))
    }

    pub(crate) fn at(self, host: String) -> Error {
        Error { host, ..self }
    }

    /// Names the proxy, unless the error shows that the peer was reached.
    pub(crate) fn through(self, proxy: &str) -> Error {
        if self.delivery == Delivery::Ambiguous || self.kind == ErrorKind::Tls {
            return self;
        }
        // hyper-util does not export the type of these errors.
        let detail = match self.detail.as_str() {
            "tunnel error: unsuccessful" => "it refuses the connection",
            "tunnel error: proxy authorization required" => {
                "it refuses the connection with status 407"
            }
            other => other,
        };
        let detail = format!("the proxy {proxy}: {detail}");
        Error { detail, ..self }
    }

    pub(crate) fn after(self, status: u16) -> Error {
        let status = Some(status);
        Error { status, ..self }
    }

    /// Whether the peer may have processed the request.
    #[must_use]
    pub fn delivery(&self) -> Delivery {
        self.delivery
    }

    /// Whether the handshake failed because the peer's certificate has expired.
    #[must_use]
    pub fn is_certificate_expired(&self) -> bool {
        self.cause == Cause::Expired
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

type Source = dyn std::error::Error + 'static;

/// An error and all beneath it. The `source` of an `io::Error` would skip the error that it wraps.
fn causes(error: &Source) -> impl Iterator<Item = &Source> {
    iter::successors(Some(error), |&error| {
        match error.downcast_ref::<io::Error>() {
            Some(wrapper) => wrapper.get_ref().map(|inner| inner as &Source),
            None => error.source(),
        }
    })
}

fn find<E: std::error::Error + 'static>(error: &Source) -> Option<&E> {
    causes(error).find_map(|cause| cause.downcast_ref())
}

/// The innermost cause of an error, which has the useful text.
fn innermost(error: &Source) -> String {
    causes(error).last().unwrap_or(error).to_string()
}

//! The request that a handler receives, and its answer.

use std::net::SocketAddr;

use hyper::body::Bytes;
use hyper::header::{HeaderMap, HeaderName, HeaderValue};
use hyper::{Method, Uri};

use crate::address::decoded;

/// The head of a request, which a guard checks before the body is read.
#[derive(Clone, Debug)]
pub struct Head {
    /// The method.
    pub method: Method,
    /// Path and query as they were sent.
    pub uri: Uri,
    /// The headers. They are untrusted and may contain secrets: never log them.
    pub headers: HeaderMap,
    /// The address of the client.
    pub peer: SocketAddr,
    /// The port of this program to which the client has connected.
    pub port: u16,
}

/// The two ends of a connection.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ends {
    pub(super) peer: SocketAddr,
    pub(super) port: u16,
}

impl Head {
    /// The path, not percent-decoded.
    #[must_use]
    pub fn path(&self) -> &str {
        self.uri.path()
    }

    /// The value of a query parameter, not percent-decoded.
    #[must_use]
    pub fn query(&self, name: &str) -> Option<&str> {
        let pairs = self.uri.query().unwrap_or_default().split('&');
        pairs
            .filter_map(|pair| pair.split_once('='))
            .find(|(key, _)| *key == name)
            .map(|(_, value)| value)
    }

    /// The percent-decoded value of a query parameter; `None` if it is missing or not UTF-8.
    #[must_use]
    pub fn query_decoded(&self, name: &str) -> Option<String> {
        decoded(self.query(name)?)
    }

    /// The value of a header, if it is present and ASCII.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).and_then(|value| value.to_str().ok())
    }
}

/// A complete request.
#[derive(Clone, Debug)]
pub struct Request {
    /// Everything but the body.
    pub head: Head,
    /// The body, within the route's limit. For GET it is empty, or only its end.
    pub body: Bytes,
}

/// An HTTP response, held in memory. The server adds the length, the date and security headers for
/// browsers.
#[derive(Clone, Debug)]
pub struct Answer {
    /// Status code, 200 to 599.
    pub status: u16,
    /// Content type.
    pub content_type: &'static str,
    /// Further headers.
    pub headers: Vec<(HeaderName, HeaderValue)>,
    /// The body.
    pub body: Bytes,
}

impl Answer {
    /// Plain text.
    #[must_use]
    pub fn text(status: u16, body: impl Into<Bytes>) -> Answer {
        Answer::of(status, "text/plain; charset=utf-8", body)
    }

    /// An HTML page.
    #[must_use]
    pub fn html(status: u16, body: impl Into<Bytes>) -> Answer {
        Answer::of(status, "text/html; charset=utf-8", body)
    }

    /// JSON that is already serialized.
    #[must_use]
    pub fn json(status: u16, body: impl Into<Bytes>) -> Answer {
        Answer::of(status, "application/json", body)
    }

    /// A response with any content type.
    #[must_use]
    pub fn of(status: u16, content_type: &'static str, body: impl Into<Bytes>) -> Answer {
        Answer {
            status,
            content_type,
            headers: Vec::new(),
            body: body.into(),
        }
    }

    /// Adds a header.
    #[must_use]
    pub fn with(mut self, name: HeaderName, value: HeaderValue) -> Answer {
        self.headers.push((name, value));
        self
    }
}

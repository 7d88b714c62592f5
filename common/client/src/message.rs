//! A request with the host and port of its URL, and the response.

use std::fmt;

use bytes::Bytes;
use hyper::header::{self, HeaderMap, HeaderName, HeaderValue};
use hyper::{Method, Uri};
use reqwest::Url;

use crate::error::Error;

/// A request. `Debug` shows the method and the host.
#[derive(Clone)]
pub struct Request {
    method: Method,
    pub(crate) url: Url,
    pub(crate) peer: Peer,
    headers: HeaderMap,
    body: Bytes,
}

impl Request {
    /// A request without headers and body.
    ///
    /// # Errors
    /// `unusable`: the URL is not absolute, is neither `https` nor `http`, or contains a user name.
    pub fn new(method: Method, address: &str) -> Result<Request, Error> {
        // The messages of the parser are not used, here and below, because they may contain a
        // secret.
        let invalid = || Error::unusable("the URL is invalid");
        // `Url` alone would repair a space or a missing slash, and hide the mistake.
        let peer = Peer::of(&address.parse().map_err(|_| invalid())?)?;
        Ok(Request {
            method,
            url: address.parse().map_err(|_| invalid())?,
            peer,
            headers: HeaderMap::new(),
            body: Bytes::new(),
        })
    }

    /// Adds a header.
    ///
    /// # Errors
    /// `unusable`: the name or value is invalid.
    pub fn header(mut self, name: &str, value: &str) -> Result<Request, Error> {
        let name = name
            .parse::<HeaderName>()
            .map_err(|_| Error::unusable("this is not a valid header name"))?;
        let mut value = value
            .parse::<HeaderValue>()
            .map_err(|_| Error::unusable("this is not a valid header value"))?;
        value.set_sensitive(true);
        self.headers.append(name, value);
        Ok(self)
    }

    /// Sets the body.
    #[must_use]
    pub fn body(mut self, body: impl Into<Bytes>) -> Request {
        self.body = body.into();
        self
    }

    pub(crate) fn into_reqwest(mut self) -> reqwest::Request {
        // `Url` puts the host into lower case, but S3's signature covers it as it is written.
        if let Ok(host) = HeaderValue::try_from(self.peer.to_string()) {
            self.headers.insert(header::HOST, host);
        }
        let mut request = reqwest::Request::new(self.method, self.url);
        *request.headers_mut() = self.headers;
        *request.body_mut() = Some(self.body.into());
        request
    }
}

impl fmt::Debug for Request {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Request")
            .field("method", &self.method)
            .field("host", &self.peer.host)
            .finish_non_exhaustive()
    }
}

/// A complete response. `Debug` shows the status and the length.
#[derive(Clone)]
pub struct Response {
    /// The status code.
    pub status: u16,
    /// The headers.
    pub headers: HeaderMap,
    /// The body, within [`crate::Settings::body_limit`].
    pub body: Bytes,
}

impl Response {
    /// The value of a header, if it is present and ASCII.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).and_then(|value| value.to_str().ok())
    }
}

impl fmt::Debug for Response {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bytes = self.body.len();
        out.debug_struct("Response")
            .field("status", &self.status)
            .field("bytes", &bytes)
            .finish_non_exhaustive()
    }
}

/// The server of a URL, as it is written there.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Peer {
    pub(crate) tls: bool,
    /// A name, or an IP address without brackets.
    pub(crate) host: String,
    pub(crate) port: u16,
}

impl Peer {
    /// The peer of an absolute URL.
    pub(crate) fn of(uri: &Uri) -> Result<Peer, Error> {
        let tls = match uri.scheme_str() {
            Some("https") => true,
            Some("http") => false,
            _ => {
                return Err(Error::unusable(
                    "the URL must begin with http:// or https://",
                ));
            }
        };
        let authority = uri
            .authority()
            .ok_or_else(|| Error::unusable("the URL has no host"))?;
        if authority.as_str().contains('@') {
            return Err(Error::unusable(
                "a user name or password in the URL is not supported; use a header",
            ));
        }
        let host = authority
            .host()
            .trim_start_matches('[')
            .trim_end_matches(']')
            .to_owned();
        let port = authority.port_u16().unwrap_or(if tls { 443 } else { 80 });
        Ok(Peer { tls, host, port })
    }

    /// The URL without a path.
    pub(crate) fn origin(&self) -> String {
        format!("{}://{self}", if self.tls { "https" } else { "http" })
    }

    /// Host and port, also if that is the default one.
    pub(crate) fn authority(&self) -> String {
        if self.port == self.usual_port() {
            format!("{self}:{}", self.port)
        } else {
            self.to_string()
        }
    }

    fn usual_port(&self) -> u16 {
        if self.tls { 443 } else { 80 }
    }
}

/// As in the header `Host`: with brackets around IPv6, and the port only if it is not the default
/// one.
impl fmt::Display for Peer {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.host.contains(':') {
            write!(out, "[{}]", self.host)?;
        } else {
            out.write_str(&self.host)?;
        }
        if self.port == self.usual_port() {
            Ok(())
        } else {
            write!(out, ":{}", self.port)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(address: &str) -> String {
        match Peer::of(&address.parse().unwrap()) {
            Ok(peer) => format!("{peer} {} {}", peer.host, peer.port),
            Err(error) => error.to_string(),
        }
    }

    #[test]
    fn hosts_and_ports() {
        assert_eq!(
            shown("https://discord.com/api/x"),
            "discord.com discord.com 443"
        );
        assert_eq!(
            shown("https://discord.com:8443/"),
            "discord.com:8443 discord.com 8443"
        );
        assert_eq!(shown("http://[::1]:80/"), "[::1] ::1 80");
        assert_eq!(
            shown("ftp://peer/secret"),
            "unusable: the URL must begin with http:// or https://"
        );
        assert!(shown("https://user:secret@peer/").starts_with("unusable: a user name"));
    }
}

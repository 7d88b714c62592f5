//! The URL of a member.

use std::fmt;
use std::net::IpAddr;

use gjallarhorn_service::address::host_and_port;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A URL with nothing but scheme, host and port.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize, JsonSchema)]
#[serde(try_from = "String", into = "String")]
pub struct Endpoint {
    /// Whether the scheme is `https`.
    pub has_tls: bool,
    /// A name, or an IP address without brackets.
    pub host: String,
    /// The port.
    pub port: u16,
}

impl Endpoint {
    /// `None` for any other URL, such as that of a Unix socket.
    #[must_use]
    pub fn parse(url: &str) -> Option<Endpoint> {
        let (scheme, address) = url
            .split_once("://")
            .filter(|(scheme, _)| ["http", "https"].contains(scheme))?;
        let (host, port) = host_and_port(address.strip_suffix('/').unwrap_or(address))?;
        Some(Endpoint {
            has_tls: scheme == "https",
            host: host.to_owned(),
            port: port?,
        })
    }

    /// `host:port`.
    #[must_use]
    pub fn address(&self) -> String {
        let Endpoint { host, port, .. } = self;
        if host.contains(':') {
            format!("[{host}]:{port}")
        } else {
            format!("{host}:{port}")
        }
    }

    /// Whether it means the machine that uses it, whichever that is.
    #[must_use]
    pub fn is_loopback(&self) -> bool {
        self.host == "localhost"
            || self
                .host
                .parse()
                .is_ok_and(|ip: IpAddr| ip.is_loopback() || ip.is_unspecified())
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            out,
            "{}://{}",
            if self.has_tls { "https" } else { "http" },
            self.address()
        )
    }
}

/// The message does not repeat the text, which may contain a password.
impl TryFrom<String> for Endpoint {
    type Error = &'static str;

    fn try_from(url: String) -> Result<Endpoint, Self::Error> {
        Endpoint::parse(&url)
            .ok_or("expected a URL with only a host and a port, such as https://127.0.0.1:2379")
    }
}

impl From<Endpoint> for String {
    fn from(endpoint: Endpoint) -> String {
        endpoint.to_string()
    }
}

//! The settings of a client.

use std::fmt;
use std::time::Duration;

use crate::proxy::Proxies;

/// Settings of a client.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The timeout of a request, from the DNS lookup to the last byte of the response. Four
    /// fifths of it may be spent on connecting.
    pub deadline: Duration,
    /// The largest body of a response, in bytes.
    pub body_limit: usize,
    /// Additional root certificates, or the self-signed certificate of the server (PEM).
    pub extra_roots: Option<Vec<u8>>,
    /// Accepts only this certificate (PEM), whoever signed it and whatever its name: that of a
    /// server on this machine.
    pub only_certificate: Option<Vec<u8>>,
    /// Accepts every certificate. Only for a protocol that authenticates and encrypts its messages
    /// itself.
    pub any_certificate: bool,
    /// The name that the certificate of a server must have, in place of the host of the URL.
    pub server_name: Option<String>,
    /// The client certificate, for servers that ask for one.
    pub identity: Option<Identity>,
    /// Allows `http://` to this machine: 127.0.0.0/8, `::1` and `localhost`.
    pub plain_loopback: bool,
    /// Allows `http://` to this machine and to private addresses.
    pub plain_local: bool,
    /// Allows `http://` to every host: only for servers in the local network whose URL and
    /// responses are not secret.
    pub plain_anywhere: bool,
    /// The proxies for hosts on the internet.
    pub proxies: Proxies,
    /// The header `User-Agent`.
    pub user_agent: String,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            deadline: Duration::from_secs(15),
            body_limit: 256 * 1024,
            extra_roots: None,
            only_certificate: None,
            any_certificate: false,
            server_name: None,
            identity: None,
            plain_loopback: false,
            plain_local: false,
            plain_anywhere: false,
            proxies: Proxies::default(),
            user_agent: concat!("gjallarhorn/", env!("CARGO_PKG_VERSION")).to_owned(),
        }
    }
}

/// A client certificate with its private key, both PEM. `Debug` shows neither.
#[derive(Clone, PartialEq, Eq)]
pub struct Identity {
    /// The certificate, and those that signed it if the server does not know them.
    pub certificates: Vec<u8>,
    /// Its private key: PKCS #8, PKCS #1 or SEC 1.
    pub key: Vec<u8>,
}

impl fmt::Debug for Identity {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("***")
    }
}

//! Proxies for requests to the internet: `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, also in lower
//! case.
//!
//! This machine and the local network are always reached directly, so that nobody has to list them
//! in `NO_PROXY`.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use hyper::Uri;
use hyper::header::HeaderValue;
use hyper_util::client::proxy::matcher::Matcher;

use crate::error::Error;
use crate::message::Peer;

/// Endings of names that exist in local networks and clusters only.
const LOCAL_DOMAINS: [&str; 8] = [
    "localhost",
    "localdomain",
    "local",
    "lan",
    "home",
    "home.arpa",
    "internal",
    "svc",
];

/// The proxies of a client; none by default. `Debug` shows no password.
#[derive(Clone, Debug, Default)]
pub struct Proxies {
    matcher: Option<Arc<Matcher>>,
    unusable: Vec<&'static str>,
}

/// The proxy for one peer.
#[derive(Clone, Debug)]
pub(crate) struct Proxy {
    pub(crate) peer: Peer,
    authorization: Option<HeaderValue>,
}

impl Proxy {
    /// The password goes as a header, so that no URL in reqwest contains it.
    pub(crate) fn for_reqwest(&self) -> Result<reqwest::Proxy, Error> {
        let mut proxy = reqwest::Proxy::all(self.peer.origin()).map_err(Error::of_builder)?;
        if let Some(authorization) = &self.authorization {
            proxy = proxy.custom_http_auth(authorization.clone());
        }
        Ok(proxy)
    }
}

impl Proxies {
    /// The proxies that the variables name. `environment` looks one up.
    #[must_use]
    pub fn from_environment(environment: &dyn Fn(&str) -> Option<String>) -> Proxies {
        let value = |name: &str| {
            let mut values = [name, &name.to_ascii_lowercase()]
                .map(environment)
                .into_iter()
                .flatten();
            values
                .find(|value| !value.trim().is_empty())
                .unwrap_or_default()
                .trim()
                .to_owned()
        };
        let mut unusable = Vec::new();
        let [https, http] = ["HTTPS_PROXY", "HTTP_PROXY"].map(|name| match value(name) {
            url if url.is_empty() || is_usable(&url) => url,
            _ => {
                unusable.push(name);
                String::new()
            }
        });
        let no = value("NO_PROXY");
        // The library applies `*` to names only.
        let is_off =
            no.split(',').any(|entry| entry.trim() == "*") || (https.is_empty() && http.is_empty());
        let matcher =
            (!is_off).then(|| Arc::new(Matcher::builder().https(https).http(http).no(no).build()));
        Proxies { matcher, unusable }
    }

    /// A sentence for each variable that is ignored. It does not repeat the value, which may
    /// contain a password.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let warning = |name| {
            format!(
                "{name} is ignored: expected http://HOST:PORT or http://USER:PASSWORD@HOST:PORT"
            )
        };
        self.unusable.iter().map(warning).collect()
    }

    /// The proxy for a peer, unless its name says that it is local. Its addresses may still say so.
    pub(crate) fn of(&self, peer: &Peer) -> Option<Proxy> {
        let matcher = self
            .matcher
            .as_ref()
            .filter(|_| !is_local_name(&peer.host))?;
        let found = matcher.intercept(&peer.origin().to_ascii_lowercase().parse().ok()?)?;
        Some(Proxy {
            peer: Peer::of(found.uri()).ok()?,
            authorization: found.basic_auth().cloned(),
        })
    }
}

/// Whether a variable names a proxy that is spoken to in plain HTTP.
fn is_usable(url: &str) -> bool {
    let found = Matcher::builder()
        .all(url)
        .build()
        .intercept(&Uri::from_static("http://example.org/"));
    found.is_some_and(|proxy| Peer::of(proxy.uri()).is_ok_and(|peer| !peer.tls))
}

fn is_local_name(host: &str) -> bool {
    if let Ok(address) = host.parse() {
        return is_local(address);
    }
    let host = host.trim_end_matches('.').to_ascii_lowercase();
    !host.contains('.')
        || LOCAL_DOMAINS.iter().any(|end| {
            host.strip_suffix(end)
                .is_some_and(|rest| rest.ends_with('.'))
        })
}

/// Whether all addresses are on this machine or in a private network.
pub(crate) fn are_local(addresses: &[SocketAddr]) -> bool {
    addresses.iter().all(|address| is_local(address.ip()))
}

/// RFC 1918, 3927, 4193 and 4291, and the range of RFC 6598 that VPNs such as Tailscale use.
fn is_local(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(v4) => {
            v4.is_loopback()
                || v4.is_private()
                || v4.is_link_local()
                || matches!(v4.octets(), [100, 64..128, ..])
        }
        IpAddr::V6(v6) => v6.is_loopback() || v6.is_unique_local() || v6.is_unicast_link_local(),
    }
}

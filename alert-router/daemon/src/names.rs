//! What the name of a target, a sender or a host may be.

use std::net::IpAddr;

pub use gjallarhorn_text::host::{bare, is_ip, short, without_port};
use url::Url;

/// The sender of a webhook whose path names none.
pub const DEFAULT_SENDER: &str = "alertmanager";
/// The name of the target that is the router's own page.
pub(crate) const PREVIEW: &str = "preview";

/// The longest name of a host.
const MAX_NAME: usize = 253;

/// Whether a text may be the name of a target or a sender, which appears in paths, metrics and
/// pages.
#[must_use]
pub fn is_name(name: &str) -> bool {
    let allowed = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_';
    (1..=64).contains(&name.len()) && name.bytes().all(allowed)
}

/// Whether this can be the name or the address of a host.
#[must_use]
pub fn is_host(name: &str) -> bool {
    let is_letter = |letter: char| letter.is_ascii_alphanumeric() || "-_.:".contains(letter);
    !name.is_empty() && name.len() <= MAX_NAME && name.chars().all(is_letter)
}

/// Whether a host name or address is this machine, whatever a resolver would say.
#[must_use]
pub fn is_this_machine(host: &str) -> bool {
    host == "localhost"
        || host
            .trim_matches(['[', ']'])
            .parse::<IpAddr>()
            .is_ok_and(|address| address.is_loopback())
}

/// What follows the last colon of `HOST:PORT` or `:PORT`. A text without a colon stays whole.
pub fn port_of(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(_, port)| port)
}

/// `HOST:PORT` at which this machine reaches a server of its own that listens on `host`.
pub fn local_address(host: &str, port: &str) -> String {
    // These mean every address, and are not one to connect to.
    if matches!(host, "" | "0.0.0.0" | "[::]") {
        return format!("127.0.0.1:{port}");
    }
    format!("{host}:{port}")
}

/// The host of a URL. An IPv6 address keeps its brackets.
pub fn host_of(url: &str) -> Option<String> {
    Some(Url::parse(url).ok()?.host_str()?.to_owned())
}

/// `HOST:PORT` of a URL.
pub fn address(url: &str) -> Option<String> {
    Some(format!(
        "{}:{}",
        host_of(url)?,
        Url::parse(url).ok()?.port_or_known_default()?
    ))
}

/// The name of this machine, without its domain.
pub fn hostname() -> String {
    let name = nix::unistd::gethostname()
        .ok()
        .and_then(|name| name.into_string().ok())
        .unwrap_or_default();
    Some(short(&name))
        .filter(|name| !name.is_empty())
        .unwrap_or("localhost")
        .to_owned()
}

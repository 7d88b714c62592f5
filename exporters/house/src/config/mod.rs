//! The section `house:` of the configuration file.

use std::fmt;
use std::net::{IpAddr, Ipv4Addr};

use gjallarhorn_service::address;
use gjallarhorn_service::config::{Span, with_defaults};
use schemars::JsonSchema;
use serde::Deserialize;

mod named;

/// The settings of the house role.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    /// The UPSes to read.
    pub ups: Vec<UpsAddress>,
    /// Probes of the way to the internet. There are none without this key.
    #[serde(deserialize_with = "with_defaults")]
    pub network: Option<Network>,
    /// The websites to probe, and other services as `tcp://HOST:PORT`: a list, or by their names.
    #[serde(deserialize_with = "named::websites")]
    #[schemars(with = "named::Schema")]
    pub websites: Vec<Website>,
    /// How often UPSes are read, and how often the network and the websites are probed.
    pub interval: Span<10, 3600>,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            ups: Vec::new(),
            network: None,
            websites: Vec::new(),
            interval: Span::seconds(30),
        }
    }
}

/// What is probed on the way to the internet.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Network {
    /// The gateway. The default is the one in the host's routes.
    pub gateway: Option<IpAddr>,
    /// Addresses outside of the house, of different companies.
    pub internet: Vec<IpAddr>,
    /// The DNS servers. The default are those of the host.
    pub dns: Vec<IpAddr>,
    /// The name that they have to resolve.
    pub name: Name,
}

impl Default for Network {
    fn default() -> Self {
        let internet = vec![
            Ipv4Addr::new(1, 1, 1, 1).into(),
            Ipv4Addr::new(9, 9, 9, 9).into(),
        ];
        Network {
            gateway: None,
            internet,
            dns: Vec::new(),
            name: Name("example.com".to_owned()),
        }
    }
}

/// A DNS name.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct Name(pub(crate) String);

impl TryFrom<String> for Name {
    type Error = String;

    fn try_from(name: String) -> Result<Name, String> {
        let is_label = |label: &str| (1..64).contains(&label.len()) && label.bytes().all(is_letter);
        match name.len() < 254 && name.split('.').all(is_label) {
            true => Ok(Name(name)),
            false => Err(format!("`{name}` is not a DNS name such as `example.com`")),
        }
    }
}

/// Whether a byte may be in a DNS name or in the name of a UPS.
fn is_letter(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_'
}

/// A UPS as the programs of NUT name it: `NAME`, `NAME@HOST` or `NAME@HOST:PORT`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct UpsAddress {
    /// As it was written, for the label.
    pub written: String,
    /// The name of the UPS on its server.
    pub name: String,
    /// The host on which `upsd` runs.
    pub host: String,
    /// The port of `upsd`.
    pub port: u16,
}

/// The port of `upsd`.
pub(crate) const NUT_PORT: u16 = 3493;

impl TryFrom<String> for UpsAddress {
    type Error = String;

    fn try_from(written: String) -> Result<UpsAddress, String> {
        let (name, server) = written.split_once('@').unwrap_or((&written, "localhost"));
        let is_name = !name.is_empty() && name.bytes().all(|byte| is_letter(byte) || byte == b'.');
        match host_and_port(server, Some(NUT_PORT)).filter(|_| is_name) {
            Some((host, port)) => Ok(UpsAddress {
                name: name.to_owned(),
                host,
                port,
                written,
            }),
            None => Err(format!(
                "`{written}` is not a UPS such as `rack`, `rack@nas` or `rack@nas:3493`"
            )),
        }
    }
}

/// How a service is asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, JsonSchema)]
pub enum Scheme {
    /// For a page, without TLS.
    Http,
    /// For a page, with TLS.
    Https,
    /// Only whether its port accepts a connection.
    Tcp,
}

/// The address of a website, or `tcp://HOST:PORT`.
#[derive(Clone, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct Website {
    /// How it is asked.
    pub scheme: Scheme,
    /// The name of the host, or its address.
    pub host: String,
    /// The port.
    pub port: u16,
    /// What follows the host, with the query. That may be a secret, so it is shown nowhere.
    pub path: String,
    /// What messages call it instead of its address.
    pub name: Option<String>,
    /// The text that its answer must have.
    pub contains: Option<String>,
}

impl Website {
    /// The value of the label `target`: its name, or the host and the path without what is usual.
    #[must_use]
    pub(crate) fn target(&self) -> String {
        if let Some(name) = &self.name {
            return name.clone();
        }
        if self.scheme == Scheme::Tcp {
            return self.server();
        }
        let port = if Some(self.port) == self.scheme.usual_port() {
            String::new()
        } else {
            format!(":{}", self.port)
        };
        let path = self.path.split('?').next().unwrap_or_default();
        format!("{}{port}{}", self.host, path.trim_end_matches('/'))
    }

    /// `HOST:PORT` or `[IPV6]:PORT`.
    pub(crate) fn server(&self) -> String {
        match self.host.contains(':') {
            true => format!("[{}]:{}", self.host, self.port),
            false => format!("{}:{}", self.host, self.port),
        }
    }
}

impl fmt::Debug for Website {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.target())
    }
}

impl Scheme {
    fn usual_port(self) -> Option<u16> {
        match self {
            Scheme::Http => Some(80),
            Scheme::Https => Some(443),
            Scheme::Tcp => None,
        }
    }
}

const WEBSITE_FORM: &str =
    "a website is written as `https://cloud.example.org` or `https://cloud.example.org/path`";
const PORT_FORM: &str = "a port is written as `tcp://HOST:PORT`, such as `tcp://nas:445`";

impl TryFrom<String> for Website {
    type Error = String;

    /// An error repeats at most a host and a port, because the rest may be a secret.
    fn try_from(written: String) -> Result<Website, String> {
        let (scheme, rest) = match written.split_once("://") {
            Some(("https", rest)) => (Scheme::Https, rest),
            Some(("http", rest)) => (Scheme::Http, rest),
            Some(("tcp", rest)) => (Scheme::Tcp, rest),
            None if host_and_port(&written, None).is_some() => {
                return Err(format!(
                    "write `tcp://{written}` to watch this port, or `http://{written}` or \
                     `https://{written}` for a website"
                ));
            }
            _ => return Err(format!("{WEBSITE_FORM}, and {PORT_FORM}")),
        };

        let (server, path) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
        let path = if path.starts_with('/') {
            path.to_owned()
        } else {
            format!("/{path}")
        };
        let is_plain = |byte: u8| byte.is_ascii_graphic() && byte != b'#';
        let (is_path, form) = match scheme {
            Scheme::Tcp => (path == "/", PORT_FORM),
            Scheme::Http | Scheme::Https => (path.bytes().all(is_plain), WEBSITE_FORM),
        };
        let (host, port) = host_and_port(server, scheme.usual_port())
            .filter(|_| is_path)
            .ok_or(form)?;
        Ok(Website {
            scheme,
            host,
            port,
            path,
            name: None,
            contains: None,
        })
    }
}

/// The host and the port of `HOST`, `HOST:PORT`, `[IPV6]` or `[IPV6]:PORT`.
fn host_and_port(text: &str, usual: Option<u16>) -> Option<(String, u16)> {
    let (host, port) = address::host_and_port(text)?;
    let port = port.or(usual)?;
    let is_host = host.parse::<IpAddr>().is_ok() || Name::try_from(host.to_owned()).is_ok();
    (is_host && port != 0).then(|| (host.to_owned(), port))
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;

    use super::*;

    fn config(text: &str) -> Config {
        parse("house", text).unwrap()
    }

    fn error(text: &str) -> String {
        parse::<Config>("house", text).unwrap_err().to_string()
    }

    #[test]
    fn nothing_is_asked_without_configuration() {
        assert_eq!(config(""), Config::default());
        assert_eq!((config("").network, config("").ups.len()), (None, 0));
    }

    #[test]
    fn the_key_alone_turns_the_probes_on() {
        for text in ["network:", "network: {}"] {
            assert_eq!(config(text).network, Some(Network::default()), "{text}");
        }
        let network = config(
            "network: {gateway: 192.168.1.1, internet: [8.8.8.8], dns: ['fd00::1'], name: heise.de}",
        );
        let network = network.network.unwrap();
        assert_eq!(network.gateway.unwrap().to_string(), "192.168.1.1");
        assert_eq!(
            (network.internet.len(), network.dns[0].to_string().as_str()),
            (1, "fd00::1")
        );
        assert!(error("network: {name: a..b}").contains("`a..b` is not a DNS name"));
        assert!(error("network: {gateway: router}").contains("house:1"));
    }

    #[test]
    fn a_ups_is_named_as_nut_does() {
        let ups = |text: &str| {
            let ups = UpsAddress::try_from(text.to_owned())?;
            Ok::<_, String>((ups.name, ups.host, ups.port))
        };
        let is = |name: &str, host: &str, port| Ok((name.to_owned(), host.to_owned(), port));
        assert_eq!(ups("rack"), is("rack", "localhost", 3493));
        assert_eq!(ups("rack@nas"), is("rack", "nas", 3493));
        assert_eq!(ups("rack@[fd00::1]:13493"), is("rack", "fd00::1", 13493));
        for bad in [
            "",
            "@nas",
            "rack@",
            "rack@nas:x",
            "rack@nas:0",
            "rack\nLOGOUT",
            "my ups",
        ] {
            assert!(
                ups(bad).unwrap_err().contains("is not a UPS such as"),
                "{bad}"
            );
        }
    }

    #[test]
    fn a_port_is_written_with_tcp_and_its_number() {
        let target = |text: &str| Website::try_from(text.to_owned()).map(|port| port.target());
        assert_eq!(target("tcp://nas:80/").unwrap(), "nas:80");
        assert_eq!(target("tcp://[fd00::1]:445").unwrap(), "[fd00::1]:445");
        for bad in [
            "tcp://nas",
            "tcp://nas:0",
            "tcp://nas:445/share",
            "smb://nas",
            "nas",
        ] {
            assert!(target(bad).unwrap_err().contains(PORT_FORM), "{bad}");
        }
        assert!(error("websites: [odin:5432]").contains("write `tcp://odin:5432`"));
        assert!(!target("odin:80/?secret").unwrap_err().contains("secret"));
    }

    #[test]
    fn a_website_may_have_a_name_and_a_text() {
        for text in [
            "websites: {ollama: {url: 'http://odin:11434', contains: models}, nas: 'tcp://nas:445'}",
            "websites: [ollama: {url: 'http://odin:11434', contains: models}, nas: 'tcp://nas:445']",
        ] {
            let websites = config(text).websites;
            assert_eq!(format!("{websites:?}"), "[ollama, nas]");
            assert_eq!(websites[0].contains.as_deref(), Some("models"));
        }
        assert_eq!(
            config("websites: ['http://a', b: 'http://c']")
                .websites
                .len(),
            2
        );
        assert_eq!(config("websites:").websites, []);

        for (bad, why) in [
            ("{a: {url: 'tcp://a:1', contains: x}}", "a port has no text"),
            (
                "{a: {url: 'http://a', contains: ''}}",
                "`contains` of a is empty",
            ),
            ("{a: {contains: x}}", "missing key `url`"),
            ("{a: {url: 'http://a', text: x}}", "contains"),
            (
                "[a: 'http://a', a: 'http://b']",
                "two websites are called a",
            ),
            ("{'http://a?secret': {contains: x}}", "only letters"),
            ("\n  a: http://a\n  Old Blog: http://b", "house:3: the name"),
            ("{all: 'http://a'}", "whole house"),
            ("[url: 'http://a', contains: x]", "below a name"),
            ("'http://a?secret'", "a list"),
        ] {
            let error = error(&format!("websites: {bad}"));
            assert!(
                error.contains(why) && !error.contains("secret"),
                "{bad}: {error}"
            );
        }
    }

    #[test]
    fn a_website_is_a_url_and_its_path_is_not_shown() {
        let website = |text: &str| Website::try_from(text.to_owned());
        let cloud = website("https://cloud.example.org/status?token=secret").unwrap();
        assert_eq!(
            (cloud.target().as_str(), cloud.path.as_str()),
            ("cloud.example.org/status", "/status?token=secret")
        );
        assert_eq!(format!("{cloud:?}"), "cloud.example.org/status");
        assert_eq!(website("http://nas:5000").unwrap().target(), "nas:5000");
        assert_eq!(website("https://nas?x").unwrap().path, "/?x");
        for bad in [
            "cloud.example.org",
            "ftp://a",
            "https://",
            "https://a b",
            "https://a/b c",
            "https://u:p@a/",
        ] {
            let error = website(bad).unwrap_err();
            assert!(
                error.contains("https://cloud.example.org"),
                "{bad}: {error}"
            );
        }
    }
}

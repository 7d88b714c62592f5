//! The section `quorum:` of the configuration file.

use std::collections::BTreeMap;
use std::num::NonZeroU64;
use std::path::PathBuf;

use gjallarhorn_service::config::{BaseUrl, Span};
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};

use crate::parse::etcd::Endpoint;

/// The port when only this role is served.
pub(crate) const PORT: u16 = 19137;

/// A healthy voter never lags this much, and dqlite keeps far more entries for one that does.
const LAG_LIMIT: NonZeroU64 = NonZeroU64::MIN.saturating_add(1023);

/// The settings of the role. Without a configuration file all have their defaults.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    /// The name of the cluster in metrics and alerts. It must be the same on all nodes. Without
    /// MicroK8s the default is `k3s`, `kubeadm` or `etcd`.
    pub cluster: String,
    /// dqlite's data folder; by default the one that MicroK8s uses.
    pub backend_folder: Option<PathBuf>,
    /// How often every member is probed. Other exporters ignore readings that are older than 15 s.
    pub interval: Span<1, 10>,
    /// The timeout of one step of a probe: connecting, or one request. The TLS handshake has twice
    /// as long.
    pub deadline: Span<1, 10>,
    /// How often the data folder is read. Other exporters ignore readings that are older than 15 s.
    pub disk_interval: Span<1, 10>,
    /// How often MicroK8s' files are read.
    pub files_interval: Span<5, 3600>,
    /// How old a reading may become before its metrics disappear.
    pub stale_after: Span<10, 3600>,
    /// A voter whose log is this many entries or more behind does not count as effective.
    pub lag_limit: NonZeroU64,
    /// Addresses that are probed in addition to those in files and member lists.
    pub peers: Vec<String>,
    /// Host names of nodes, by `host:port` or by host.
    pub nodes: BTreeMap<String, String>,
    /// The other nodes' exporters. By default they are found from the member list.
    pub exporters: Exporters,
    /// `false`: Kubernetes is not asked, and `safe-to-stop` looks only at the datastore.
    pub kubernetes: bool,
    /// Where etcd is. By default it is found from the files of MicroK8s, k3s or kubeadm.
    #[serde(deserialize_with = "complete")]
    pub etcd: Option<Etcd>,
}

/// Where etcd is, and the certificates for it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Etcd {
    /// The client URLs of one member or more. The others are found from the member list.
    pub endpoints: Vec<Endpoint>,
    /// The authority that signed the members' certificates.
    pub ca_file: Option<SecretFile>,
    /// The client certificate.
    pub cert_file: Option<SecretFile>,
    /// Its key.
    pub key_file: Option<SecretFile>,
}

fn complete<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Etcd>, D::Error> {
    let etcd = Etcd::deserialize(from)?;
    let needs_authority =
        etcd.cert_file.is_some() || etcd.endpoints.iter().any(|endpoint| endpoint.has_tls);
    let missing = [
        (
            etcd.endpoints.is_empty(),
            "`etcd` needs at least one URL in `endpoints`",
        ),
        (
            etcd.cert_file.is_some() != etcd.key_file.is_some(),
            "`etcd` needs both `cert-file` and `key-file`, or neither",
        ),
        (
            needs_authority && etcd.ca_file.is_none(),
            "`etcd` needs `ca-file` for TLS",
        ),
    ];
    missing
        .iter()
        .find(|(is_missing, _)| *is_missing)
        .map_or(Ok(Some(etcd)), |(_, what)| Err(D::Error::custom(what)))
}

/// Where the other nodes' exporters are.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Exporters {
    /// `false`: no other exporter is asked.
    pub enabled: Option<bool>,
    /// The port of the exporter on every member's host; by default 19134 and 19137.
    pub port: Option<u16>,
    /// URLs of further exporters: `http://HOST:PORT`. Without `port` only these are asked.
    #[serde(deserialize_with = "BaseUrl::list")]
    pub addresses: Vec<String>,
    /// The root certificate of exporters that use TLS. With it, those on `port` are asked by
    /// `https`.
    pub ca_file: Option<PathBuf>,
    /// `NAME:PASSWORD` for exporters with users.
    pub credentials_file: Option<SecretFile>,
}

impl Exporters {
    /// Whether any exporter is asked.
    #[must_use]
    pub(crate) fn is_on(&self) -> bool {
        self.enabled != Some(false)
    }

    /// Whether the configuration says where the exporters are.
    #[must_use]
    pub(crate) fn is_configured(&self) -> bool {
        self.port.is_some() || !self.addresses.is_empty()
    }

    /// Whether the configuration says how they are trusted, or how they trust this one.
    #[must_use]
    pub(crate) fn has_credentials(&self) -> bool {
        self.ca_file.is_some() || self.credentials_file.is_some()
    }
}

impl Default for Config {
    fn default() -> Self {
        Config {
            cluster: "microk8s".to_owned(),
            backend_folder: None,
            interval: Span::seconds(3),
            deadline: Span::seconds(1),
            disk_interval: Span::seconds(3),
            files_interval: Span::seconds(15),
            stale_after: Span::seconds(60),
            lag_limit: LAG_LIMIT,
            peers: Vec::new(),
            nodes: BTreeMap::new(),
            exporters: Exporters::default(),
            etcd: None,
            kubernetes: true,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use gjallarhorn_service::config::parse;

    use super::*;

    #[test]
    fn an_empty_file_gives_the_defaults() {
        let config = parse::<Config>("quorum", "{}").unwrap();
        assert_eq!(config, Config::default());
        assert!(config.exporters.is_on());
        assert!(
            !parse::<Config>("quorum", "exporters: {enabled: false}")
                .unwrap()
                .exporters
                .is_on()
        );
        assert_eq!(config.lag_limit.get(), 1024);
    }

    #[test]
    fn everything_can_be_set() {
        let text = "cluster: home\nbackend-folder: /srv/dqlite\ninterval: 5s\ndeadline: 2s\ndisk-interval: 10s\n\
                    files-interval: 1m\nstale-after: 2m\nlag-limit: 100\npeers: ['10.0.0.9:19001']\n\
                    nodes: {10.0.0.2: pi-2}\nexporters: {port: 19137, addresses: ['http://pi-3:9']}\n";
        let config: Config = parse("quorum", text).unwrap();
        assert_eq!(
            (config.cluster.as_str(), config.lag_limit.get()),
            ("home", 100)
        );
        assert_eq!(config.interval.get(), Duration::from_secs(5));
        assert_eq!(config.nodes["10.0.0.2"], "pi-2");
        assert_eq!(
            config.exporters,
            Exporters {
                port: Some(19137),
                addresses: vec!["http://pi-3:9".into()],
                ..Exporters::default()
            }
        );
    }

    #[test]
    fn incomplete_settings_of_etcd_are_refused() {
        for (etcd, expected) in [
            ("{endpoints: []}", "at least one URL"),
            ("{ca-file: a}", "endpoints"),
            ("{endpoints: ['https://a:2379']}", "needs `ca-file`"),
            (
                "{endpoints: ['https://a:2379'], ca-file: a, key-file: b}",
                "both `cert-file` and `key-file`",
            ),
            (
                "{endpoints: ['https://user:secret@a:2379'], ca-file: a}",
                "such as https://127.0.0.1:2379",
            ),
        ] {
            let error = parse::<Config>("quorum", &format!("etcd: {etcd}"))
                .unwrap_err()
                .to_string();
            assert!(
                error.contains(expected) && !error.contains("secret"),
                "{error}"
            );
        }
    }

    #[test]
    fn an_invalid_value_or_key_is_refused() {
        let error = parse::<Config>("quorum", "lag-limit: 0\n")
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("quorum:1") && error.contains("nonzero"),
            "{error}"
        );
        let error = parse::<Config>("quorum", "\nexporters: {ports: 1}\n")
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("quorum:2") && error.contains("port"),
            "{error}"
        );
    }
}

//! The section `heartbeat`.

use std::path::PathBuf;

use gjallarhorn_service::config::Span;
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

const DAY: u64 = 24 * 60 * 60;

/// A request to an external monitoring service while everything works.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Heartbeat {
    /// A file with the address (such addresses hold a key).
    pub url_file: SecretFile,
    /// How often.
    #[serde(default = "heartbeat_every")]
    pub every: Span<30, DAY>,
    /// Allows `http://` to the internet. In the local network it is always allowed.
    #[serde(default)]
    pub allow_http: bool,
    /// An additional root certificate, or the server's self-signed one (PEM).
    #[serde(default)]
    pub extra_root_file: Option<PathBuf>,
}

impl Heartbeat {
    /// A heartbeat every minute.
    #[must_use]
    pub fn new(url_file: SecretFile) -> Heartbeat {
        Heartbeat {
            url_file,
            every: heartbeat_every(),
            allow_http: false,
            extra_root_file: None,
        }
    }
}

fn heartbeat_every() -> Span<30, DAY> {
    Span::seconds(60)
}

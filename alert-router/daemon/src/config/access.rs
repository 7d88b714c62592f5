//! The sections `prometheus_access` and `alertmanager_access`.

use std::path::PathBuf;

use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

/// HTTP basic authentication.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BasicAuth {
    /// The user's name.
    pub username: String,
    /// A file with the password.
    pub password_file: SecretFile,
}

/// What the API of Prometheus or Alertmanager needs beside its URL.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Access {
    /// A user and a password.
    pub basic_auth: Option<BasicAuth>,
    /// A file with a bearer token.
    pub bearer_token_file: Option<SecretFile>,
    /// An additional root certificate, or the server's self-signed one (PEM).
    #[serde(alias = "ca_file")]
    pub extra_root_file: Option<PathBuf>,
}

impl Access {
    /// The files with secrets.
    pub fn secret_files(&self) -> impl Iterator<Item = &SecretFile> {
        self.basic_auth
            .iter()
            .map(|basic| &basic.password_file)
            .chain(&self.bearer_token_file)
    }
}

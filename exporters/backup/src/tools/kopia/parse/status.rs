//! What a kopia server says of its repository (`GET /api/v1/control/status`; `handleRepoStatus` in
//! kopia's `internal/server`).

use serde::Deserialize;

/// What the server answers.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Status {
    /// The kind of storage; empty if the repository is behind another kopia server.
    storage: String,
    /// `Repository in ` and the `DisplayName` of the storage, unless a person has changed it.
    description: String,
}

/// Where a repository is, seen from its server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repository<'a> {
    /// In a folder, with its path if that is known.
    Folder(Option<&'a str>),
    /// On the server with this address.
    Server(&'a str),
    /// At a cloud provider.
    Cloud,
    /// The answer does not tell.
    Unknown,
}

impl Status {
    /// Where the repository is.
    #[must_use]
    pub fn repository(&self) -> Repository<'_> {
        let after = |kind: &str| {
            self.description
                .strip_prefix("Repository in ")?
                .strip_prefix(kind)
        };
        let server = |kind| {
            after(kind)
                .and_then(|rest| rest.split(' ').next())
                .map_or(Repository::Unknown, Repository::Server)
        };
        match self.storage.as_str() {
            "filesystem" => {
                Repository::Folder(after("Filesystem: ").filter(|path| path.starts_with('/')))
            }
            "s3" => server("S3: "),
            "sftp" => server("SFTP "),
            "webdav" => server("WebDAV: "),
            "azureBlob" | "b2" | "gcs" | "gdrive" => Repository::Cloud,
            _ => Repository::Unknown,
        }
    }
}

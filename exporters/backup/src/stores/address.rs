//! The address of a repository, in the syntax of `restic --repo`.

use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

use gjallarhorn_client::{Method, Request};
use schemars::JsonSchema;
use serde::Deserialize;

use super::place::storage_at;
use crate::model::Storage;

/// Where Amazon S3 takes requests without a region in the host name.
const AMAZON: &str = "https://s3.amazonaws.com";

/// The address of a repository. It never contains a password.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
#[schemars(with = "String")]
pub enum Address {
    /// `/srv/restic`: a folder of this machine.
    Folder(PathBuf),
    /// `rest:http://user@nas.lan:8000/photos/`: a restic REST server.
    Rest(RestAddress),
    /// `s3:http://minio.lan:9000/bucket/prefix`: a bucket.
    S3(S3Address),
}

/// A repository on a REST server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestAddress {
    /// The address of the repository, with a slash at its end.
    pub(crate) url: String,
    /// The user name for basic authentication.
    pub(crate) user: Option<String>,
}

/// A bucket, or the part of it below a prefix.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
#[schemars(with = "String")]
pub struct S3Address {
    /// Scheme, host and port of the server.
    pub(crate) server: String,
    pub(crate) bucket: String,
    /// The common prefix of all keys: empty, or with a slash at its end.
    pub(crate) prefix: String,
}

/// An address that cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AddressError {
    /// Neither a folder nor a server that is known.
    #[error(
        "expected a directory (`/srv/restic`), `rest:http://HOST:8000/PATH/` or `s3:https://HOST/BUCKET/PREFIX`. \
         For `sftp:`, `rclone:` and others, record the runs of the job with `runs: {{}}` (`gjallarhorn-exporter discover \
         backup` shows how), or serve the repository as `rest:` with `rclone serve restic`. \
         For `b2:`, write `s3:https://s3.REGION.backblazeb2.com/BUCKET/PREFIX`"
    )]
    Unknown,
    /// The message does not repeat the address, because it may contain a password.
    #[error("the address has no valid host")]
    Host,
    /// `user:password@`.
    #[error(
        "a password does not belong in an address; put it into the file that `credentials-file` names"
    )]
    Password,
    /// An S3 address without one.
    #[error("the address has no bucket; expected `s3:https://HOST/BUCKET/PREFIX`")]
    Bucket,
}

impl FromStr for Address {
    type Err = AddressError;

    fn from_str(text: &str) -> Result<Address, AddressError> {
        if text.starts_with("s3:") {
            return text.parse().map(Address::S3);
        }
        if let Some(url) = text.strip_prefix("rest:") {
            let server = Server::parse(url)?;
            let path = server.path.trim_end_matches('/');
            let url = format!(
                "{}/{path}{}",
                server.root,
                if path.is_empty() { "" } else { "/" }
            );
            return Ok(Address::Rest(RestAddress {
                url,
                user: server.user,
            }));
        }
        let path = text.strip_prefix("local:").unwrap_or(text);
        if path.starts_with('/') {
            Ok(Address::Folder(path.into()))
        } else {
            Err(AddressError::Unknown)
        }
    }
}

impl FromStr for S3Address {
    type Err = AddressError;

    fn from_str(text: &str) -> Result<S3Address, AddressError> {
        let url = text.strip_prefix("s3:").ok_or(AddressError::Unknown)?;
        // The default scheme is https, also in the older syntax `s3://HOST/BUCKET`.
        let url = url.trim_start_matches('/');
        let server = Server::parse(&if url.contains("://") {
            url.to_owned()
        } else {
            format!("https://{url}")
        })?;
        let (bucket, prefix) = server.path.split_once('/').unwrap_or((&server.path, ""));
        let prefix = prefix.trim_matches('/');
        match (bucket, &server.user) {
            ("", _) => Err(AddressError::Bucket),
            (_, Some(_)) => Err(AddressError::Password),
            (bucket, None) => Ok(S3Address {
                server: server.root,
                bucket: bucket.to_owned(),
                prefix: if prefix.is_empty() {
                    String::new()
                } else {
                    format!("{prefix}/")
                },
            }),
        }
    }
}

impl Address {
    /// Where the backups at this address are.
    #[must_use]
    pub(crate) fn storage(&self) -> Storage {
        match self {
            Address::Folder(path) => Storage::Folder(path.display().to_string()),
            Address::Rest(rest) => storage_at(&rest.url),
            Address::S3(s3) => s3.storage(),
        }
    }
}

impl S3Address {
    /// Where the backups in this bucket are.
    #[must_use]
    pub(crate) fn storage(&self) -> Storage {
        storage_at(&self.server)
    }

    /// The server to ask, and the region to sign for. `configured` is the key `region`, `default`
    /// is `AWS_DEFAULT_REGION`.
    pub(crate) fn endpoint(
        &self,
        configured: Option<&str>,
        default: Option<&str>,
    ) -> (String, String) {
        let in_host = self.region_of_amazon().filter(|_| self.server != AMAZON);
        let region = configured.or(in_host).or(default).unwrap_or("us-east-1");
        // Like restic: that host serves only its own region.
        let is_elsewhere = self.server == AMAZON && region != "us-east-1";
        let server = if is_elsewhere {
            format!("https://s3.{region}.amazonaws.com")
        } else {
            self.server.clone()
        };
        (server, region.to_owned())
    }

    /// The region in an Amazon host name such as `s3.eu-central-1.amazonaws.com`. Without one it is
    /// us-east-1.
    pub(crate) fn region_of_amazon(&self) -> Option<&str> {
        let host = self.server.strip_prefix("https://s3.")?;
        if host == "amazonaws.com" {
            Some("us-east-1")
        } else {
            host.strip_suffix(".amazonaws.com")
        }
    }
}

/// The parts of `http://user@host:port/path`.
struct Server {
    /// Scheme and host without the default port, as the `Host` header has it: that header is
    /// signed.
    root: String,
    user: Option<String>,
    /// Without the slash before it.
    path: String,
}

impl Server {
    fn parse(url: &str) -> Result<Server, AddressError> {
        let (scheme, rest) = url.split_once("://").ok_or(AddressError::Unknown)?;
        let usual_port = match scheme {
            "http" => ":80",
            "https" => ":443",
            _ => return Err(AddressError::Unknown),
        };
        let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
        let (user, host) = match authority.rsplit_once('@') {
            Some((user, _)) if user.contains(':') => return Err(AddressError::Password),
            Some((user, host)) => (Some(user.to_owned()), host),
            None => (None, authority),
        };
        let root = format!(
            "{scheme}://{}",
            host.strip_suffix(usual_port).unwrap_or(host)
        );
        match Request::new(Method::GET, &format!("{root}/")) {
            Ok(_) if !host.contains(['?', '#']) => Ok(Server {
                root,
                user,
                path: path.to_owned(),
            }),
            _ => Err(AddressError::Host),
        }
    }
}

impl TryFrom<String> for Address {
    type Error = AddressError;

    fn try_from(text: String) -> Result<Address, AddressError> {
        text.parse()
    }
}

impl TryFrom<String> for S3Address {
    type Error = AddressError;

    fn try_from(text: String) -> Result<S3Address, AddressError> {
        text.parse()
    }
}

impl fmt::Display for Address {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Address::Folder(path) => write!(out, "{}", path.display()),
            Address::Rest(rest) => write!(out, "rest:{}", rest.url),
            Address::S3(s3) => s3.fmt(out),
        }
    }
}

impl fmt::Display for S3Address {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "s3:{}/{}/{}", self.server, self.bucket, self.prefix)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_of_restic_are_understood() {
        for (text, shown) in [
            ("/srv/restic", "/srv/restic"),
            ("local:/srv/restic", "/srv/restic"),
            (
                "rest:http://odin@nas.lan:8000/photos",
                "rest:http://nas.lan:8000/photos/",
            ),
            ("rest:https://nas.lan:443/", "rest:https://nas.lan/"),
            (
                "s3:http://minio.lan:9000/backups/restic/odin",
                "s3:http://minio.lan:9000/backups/restic/odin/",
            ),
            (
                "s3:s3.amazonaws.com/backups",
                "s3:https://s3.amazonaws.com/backups/",
            ),
            (
                "s3://s3.amazonaws.com/backups/restic/",
                "s3:https://s3.amazonaws.com/backups/restic/",
            ),
            (
                "s3:http://[fd00::1]:9000/backups",
                "s3:http://[fd00::1]:9000/backups/",
            ),
        ] {
            assert_eq!(
                text.parse::<Address>().unwrap().to_string(),
                shown,
                "{text}"
            );
        }
        let Ok(Address::Rest(rest)) = "rest:http://odin@nas.lan:8000/".parse() else {
            panic!("a REST server")
        };
        assert_eq!(rest.user.as_deref(), Some("odin"));
    }

    #[test]
    fn the_region_of_the_credentials_counts_unless_another_is_named() {
        for (server, configured, default, asked, region) in [
            ("minio.lan", None, None, "minio.lan", "us-east-1"),
            ("minio.lan", None, Some("garage"), "minio.lan", "garage"),
            (
                "minio.lan",
                Some("home"),
                Some("garage"),
                "minio.lan",
                "home",
            ),
            (
                "s3.amazonaws.com",
                None,
                None,
                "s3.amazonaws.com",
                "us-east-1",
            ),
            (
                "s3.amazonaws.com",
                None,
                Some("eu-west-1"),
                "s3.eu-west-1.amazonaws.com",
                "eu-west-1",
            ),
            (
                "s3.eu-west-2.amazonaws.com",
                None,
                Some("eu-west-1"),
                "s3.eu-west-2.amazonaws.com",
                "eu-west-2",
            ),
        ] {
            let address: S3Address = format!("s3:{server}/backups").parse().unwrap();
            assert_eq!(
                address.endpoint(configured, default),
                (format!("https://{asked}"), region.to_owned())
            );
        }
    }

    #[test]
    fn an_invalid_address_is_refused_and_not_repeated() {
        for (text, error) in [
            ("restic", AddressError::Unknown),
            ("sftp:odin@nas:/srv/restic", AddressError::Unknown),
            ("rest:nas.lan:8000", AddressError::Unknown),
            (
                "rest:http://odin:hunter2@nas.lan:8000/",
                AddressError::Password,
            ),
            (
                "s3:https://key:hunter2@minio.lan/bucket",
                AddressError::Password,
            ),
            ("s3:https://key@minio.lan/bucket", AddressError::Password),
            ("s3:https://minio.lan", AddressError::Bucket),
            ("s3:https:///bucket", AddressError::Host),
            ("rest:http://nas lan/", AddressError::Host),
            ("rest:http://nas.lan?x/", AddressError::Host),
        ] {
            assert_eq!(text.parse::<Address>(), Err(error), "{text}");
            assert!(!error.to_string().contains("hunter2"));
        }
    }
}

//! Snapshots of kopia, as a kopia server describes them. The repository itself is not read.
//!
//! This file asks the server, and [`parse`] makes a reading of its answers.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::PathBuf;

use gjallarhorn_service::address::host_of;
use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::{Failure, FailureKind};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use schemars::JsonSchema;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use self::parse::{Repository, Sources, Status};
use super::{Open, Paths, Source};
use crate::model::read_back::Wanted;
use crate::model::{Backup, Content, Reading, Storage};
use crate::stores::access::{Credentials, basic};
use crate::stores::http::{Http, REDIRECT};
use crate::stores::place::storage_at;
use crate::stores::words;

pub(crate) mod parse;

/// The list of snapshot sources. Only the control user may read it without a login page.
const SOURCES: &str = "/api/v1/control/sources";
/// What the server says of its repository.
const STATUS: &str = "/api/v1/control/status";

/// The key `kopia` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// The URL of the server.
    #[serde(deserialize_with = "gjallarhorn_service::config::BaseUrl::one")]
    server: String,
    credentials_file: SecretFile,
    ca_file: Option<PathBuf>,
}

impl Open for Config {
    fn open(&self, _paths: &Paths) -> Box<dyn Source> {
        Box::new(Kopia {
            url: self.location(),
            http: Http::new(self.ca_file.clone()),
            credentials_file: self.credentials_file.clone(),
            contents: BTreeMap::new(),
        })
    }

    fn secrets(&self) -> Vec<&SecretFile> {
        vec![&self.credentials_file]
    }

    fn location(&self) -> String {
        self.server.trim_end_matches('/').to_owned()
    }
}

struct Kopia {
    url: String,
    credentials_file: SecretFile,
    /// By item, what its last good snapshot holds: the server names only the newest, which may be a
    /// checkpoint.
    contents: BTreeMap<String, Vec<Content>>,
    http: Http,
}

impl Source for Kopia {
    fn read(&mut self, now: Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        let sources: Sources = self.get(SOURCES)?;
        // Only coverage needs it, and can do without.
        let storage = self
            .get(STATUS)
            .map_or(Storage::Unknown, |status| self.storage(&status));
        let mut reading = sources.reading(&TimeZone::system(), now, &storage);
        let mut before = std::mem::take(&mut self.contents);
        for (name, item) in &mut reading.items {
            if (item.is_runs || !item.backups.is_empty())
                && !item.backups.iter().any(Backup::is_good)
            {
                item.contents = before.remove(name).unwrap_or_default();
            }
            self.contents.insert(name.clone(), item.contents.clone());
        }
        Ok(reading)
    }
}

impl Kopia {
    fn get<T: DeserializeOwned>(&mut self, path: &str) -> Result<T, Failure> {
        let url = format!("{}{path}", self.url);
        let failed = |kind| Failure::new(kind, "read", url.clone());
        let authorization = self.authorization()?;
        let response = self
            .http
            .get(&url, &[("authorization", &authorization)], failed)?;
        let (kind, advice) = match response.status {
            200 => {
                return serde_json::from_slice(&response.body)
                    .map_err(|error| failed(FailureKind::Malformed).because(error));
            }
            401 | 403 => (
                FailureKind::Denied,
                "; the user or the password is wrong. It must be the server's control user \
                 (`kopia server start --server-control-username=… --server-control-password=…`)",
            ),
            404 => (FailureKind::Refused, "; this is not a kopia server"),
            300..=399 => return Err(failed(FailureKind::Refused).because(REDIRECT)),
            _ => (FailureKind::Refused, ""),
        };
        let credentials = Credentials::read(&self.credentials_file)?;
        Err(failed(kind).because(words::of_response(&response, Some(&credentials)) + advice))
    }

    fn storage(&self, status: &Status) -> Storage {
        let host = host_of(&self.url).unwrap_or_default();
        let is_here = host == "localhost"
            || host
                .parse()
                .is_ok_and(|address: IpAddr| address.is_loopback());
        match status.repository() {
            Repository::Folder(Some(path)) if is_here => Storage::Folder(path.to_owned()),
            Repository::Folder(_) => Storage::Server(host),
            // The loopback address of the kopia server is not that of this machine.
            Repository::Server(address)
                if matches!(
                    host_of(address).as_deref(),
                    Some("localhost" | "127.0.0.1" | "::1")
                ) =>
            {
                Storage::Server(host)
            }
            Repository::Server(address) => storage_at(address),
            Repository::Cloud => Storage::Cloud,
            Repository::Unknown => Storage::Unknown,
        }
    }

    fn authorization(&self) -> Result<String, Failure> {
        let credentials = Credentials::read(&self.credentials_file)?;
        let user = credentials.get("KOPIA_USERNAME")?;
        Ok(basic(user.reveal(), &credentials.get("KOPIA_PASSWORD")?))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};

    use super::*;
    use crate::stores::fake::{Fake, response};

    #[test]
    fn what_a_snapshot_holds_is_kept_while_the_next_one_runs() {
        let is_running = Arc::new(AtomicBool::new(false));
        let is_checkpoint = Arc::clone(&is_running);
        let server = Fake::start(move |head| {
            let sources = include_str!("../../../fixtures/kopia/sources.json");
            let body = match (head.contains(STATUS), is_checkpoint.load(Ordering::Relaxed)) {
                (true, _) => {
                    r#"{"storage": "filesystem", "description": "Repository in Filesystem: /tank/kopia"}"#.into()
                }
                (false, true) => sources.replace(r#""description": """#, r#""incomplete": "checkpoint""#),
                (false, false) => sources.to_owned(),
            };
            response("200 OK", "", &body)
        });
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("credentials");
        std::fs::write(&file, "KOPIA_USERNAME=control\nKOPIA_PASSWORD=word\n").unwrap();
        let credentials_file = SecretFile::new(file.display().to_string());
        let config = Config {
            server: server.url.clone(),
            credentials_file,
            ca_file: None,
        };
        let mut source = config.open(&Paths {
            root: "/".into(),
            state: "/nowhere".into(),
            target: "cloud".into(),
        });
        let mut read = || {
            source
                .read("2026-12-22T20:00:00Z".parse().unwrap(), &Wanted::default)
                .unwrap()
                .items["root@odin:/srv/photos"]
                .clone()
        };
        let complete = read();
        assert_eq!(
            complete.contents[0].storage,
            Storage::Folder("/tank/kopia".into())
        );
        is_running.store(true, Ordering::Relaxed);
        let running = read();
        assert_eq!(
            (running.running_since.is_some(), running.contents),
            (true, complete.contents)
        );
    }
}

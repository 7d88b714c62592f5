//! All secrets of the configuration, in memory. Their files are read again every half minute and at
//! a reload.
//!
//! The event loop must not read files, so another thread calls [`Secrets::refresh`]. If a file
//! cannot be read or its content has the wrong [`Shape`], the last secret stays valid, because a
//! file that is replaced may be missing or half written for a moment.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use gjallarhorn_client::{Proxies, Settings};
use gjallarhorn_service::failure::Failure;
use gjallarhorn_service::secret::{Environment, Secret, SecretFile, environment, scrub};
use gjallarhorn_service::{bounded, lock};

/// The largest certificate file.
const PEM_BYTES: usize = 256 * 1024;

/// What a secret must look like. The error says so, and does not repeat the secret.
pub type Shape = fn(&Secret) -> Result<(), String>;

/// What it takes to connect to the targets, read before the event loop starts.
#[derive(Clone, Debug, Default)]
pub struct Credentials {
    /// The secrets.
    pub secrets: Arc<Secrets>,
    certificates: Arc<HashMap<PathBuf, Vec<u8>>>,
}

impl Credentials {
    /// Reads all secrets and certificates.
    ///
    /// # Errors
    /// The first file that cannot be read.
    pub fn read(secrets: &[&SecretFile], certificates: &[&Path]) -> Result<Self, Failure> {
        let secrets = Arc::new(Secrets::open(secrets.iter().copied(), &environment)?);
        let read = |path: &&Path| Ok((path.to_path_buf(), bounded::read(path, PEM_BYTES)?));
        let certificates = certificates
            .iter()
            .map(read)
            .collect::<Result<_, Failure>>()?;
        Ok(Credentials {
            secrets,
            certificates: Arc::new(certificates),
        })
    }

    /// Reads those that can be used.
    pub(crate) fn read_available(
        secrets: &[&SecretFile],
        shapes: &[(SecretFile, Shape)],
        certificates: &[&Path],
    ) -> Self {
        let available = Credentials::read(&[], certificates).unwrap_or_default();
        for place in secrets {
            if let Some(secret) = read_usable(place, shapes, &environment) {
                available.secrets.hold(place, secret);
            }
        }
        available
    }

    /// A certificate file that was read.
    #[must_use]
    pub fn certificate(&self, path: Option<&Path>) -> Option<Vec<u8>> {
        self.certificates.get(path?).cloned()
    }

    /// The settings of a client for a target: the proxies of the environment, and this additional
    /// root certificate.
    pub(crate) fn client_settings(&self, extra_root_file: Option<&Path>) -> Settings {
        Settings {
            extra_roots: self.certificate(extra_root_file),
            proxies: Proxies::from_environment(&environment),
            ..Settings::default()
        }
    }
}

/// Secrets without certificates.
impl From<Arc<Secrets>> for Credentials {
    fn from(secrets: Arc<Secrets>) -> Credentials {
        Credentials {
            secrets,
            certificates: Arc::default(),
        }
    }
}

/// The secrets, by file.
#[derive(Debug, Default)]
pub struct Secrets {
    held: Mutex<HashMap<String, (SecretFile, Secret)>>,
}

impl Secrets {
    /// Reads every one of `places`.
    ///
    /// # Errors
    /// The first that cannot be read.
    pub fn open<'a>(
        places: impl Iterator<Item = &'a SecretFile>,
        environment: Environment<'_>,
    ) -> Result<Self, Failure> {
        let mut held = HashMap::new();
        for place in places {
            held.insert(key(place), (place.clone(), place.read(environment)?));
        }
        Ok(Secrets {
            held: Mutex::new(held),
        })
    }

    /// The secret of a place; `None` if it was not opened.
    #[must_use]
    pub fn get(&self, place: &SecretFile) -> Option<Secret> {
        lock(&self.held)
            .get(&key(place))
            .map(|(_, secret)| secret.clone())
    }

    /// Holds a secret that is not in its file yet.
    pub fn hold(&self, place: &SecretFile, secret: Secret) {
        lock(&self.held).insert(key(place), (place.clone(), secret));
    }

    /// Reads a secret that the router can do without. It is forgotten while its file cannot be
    /// read. Blocks.
    pub(crate) fn read_optional(&self, place: &SecretFile, environment: Environment<'_>) {
        match place.read(environment) {
            Ok(secret) => self.hold(place, secret),
            Err(_) => drop(lock(&self.held).remove(&key(place))),
        }
    }

    /// Reads all files again. Returns how many secrets have changed, and the files that cannot be
    /// used. Blocks.
    pub(crate) fn refresh(
        &self,
        shapes: &[(SecretFile, Shape)],
        environment: Environment<'_>,
    ) -> (usize, Vec<SecretFile>) {
        let places: Vec<SecretFile> = lock(&self.held)
            .values()
            .map(|(place, _)| place.clone())
            .collect();
        let (mut changed, mut unusable) = (0, Vec::new());
        for place in places {
            let Some(secret) = read_usable(&place, shapes, environment) else {
                unusable.push(place);
                continue;
            };
            let mut held = lock(&self.held);
            if let Some((_, old)) = held.get_mut(&key(&place)).filter(|(_, old)| *old != secret) {
                *old = secret;
                changed += 1;
            }
        }
        (changed, unusable)
    }

    /// `text` with every secret replaced, for ledger, logs and pages.
    #[must_use]
    pub fn scrub(&self, text: &str) -> String {
        let held = lock(&self.held);
        let secrets: Vec<&Secret> = held.values().map(|(_, secret)| secret).collect();
        scrub(text, &secrets)
    }
}

fn read_usable(
    place: &SecretFile,
    shapes: &[(SecretFile, Shape)],
    environment: Environment<'_>,
) -> Option<Secret> {
    let secret = place.read(environment).ok()?;
    let mut own = shapes.iter().filter(|(file, _)| file == place);
    own.all(|(_, shape)| shape(&secret).is_ok())
        .then_some(secret)
}

/// Where a secret stands is no secret; its own `Debug` shows the place.
fn key(place: &SecretFile) -> String {
    format!("{place:?}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nothing(_: &str) -> Option<String> {
        None
    }

    #[test]
    fn a_rotated_file_is_seen_and_a_missing_one_forgiven() {
        let directory = tempfile::TempDir::new().expect("a directory");
        let path = directory.path().join("token");
        std::fs::write(&path, "old\n").expect("writes");
        let place = SecretFile::new(path.display().to_string());
        let secrets = Secrets::open([&place].into_iter(), &nothing).expect("opens");
        std::fs::write(&path, "new\n").expect("writes");
        assert_eq!(secrets.refresh(&[], &nothing), (1, vec![]));
        std::fs::remove_file(&path).expect("removes");
        assert_eq!(secrets.refresh(&[], &nothing), (0, vec![place.clone()]));
        assert_eq!(secrets.get(&place).expect("held").reveal(), "new");
        assert_eq!(secrets.scrub("a new day"), "a *** day");
        assert!(!format!("{secrets:?}").contains("new"));
    }
}

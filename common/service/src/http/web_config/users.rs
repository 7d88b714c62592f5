//! Users with bcrypt hashes of their passwords.

use std::collections::{BTreeMap, HashSet};
use std::fmt;
use std::sync::{Arc, Mutex};

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use bcrypt::HashParts;
use ring::digest::{SHA256, digest};
use tokio::sync::Semaphore;

use crate::lock;

/// Compared for an unknown user, so that the time of the response does not tell which users exist.
/// Its cost is the usual one, 10.
const UNKNOWN: &str = "$2b$10$IvI0hG4e6OgPDYVPb8nqUuNPoQaCk2RIkVOoW6GY6jmM/7Gm52Tl6";
/// The most credentials that are remembered.
const MAX_REMEMBERED: usize = 100;

/// The users. Checking a password takes a tenth of a second of CPU time, so valid credentials are
/// remembered, and only one password is checked at a time.
pub(super) struct Users {
    hashes: Arc<BTreeMap<String, String>>,
    /// SHA-256 of `Authorization` headers that were valid.
    valid: Mutex<HashSet<Vec<u8>>>,
    checking: Semaphore,
}

impl fmt::Debug for Users {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_set().entries(self.hashes.keys()).finish()
    }
}

impl Users {
    pub(super) fn new(hashes: BTreeMap<String, String>) -> Result<Users, String> {
        if let Some((name, _)) = hashes
            .iter()
            .find(|(_, hash)| hash.parse::<HashParts>().is_err())
        {
            return Err(format!(
                "the password of `{name}` in `basic_auth_users` is not a bcrypt hash; make one with: htpasswd -nBC 10 {name}"
            ));
        }
        Ok(Users {
            hashes: Arc::new(hashes),
            valid: Mutex::default(),
            checking: Semaphore::new(1),
        })
    }

    pub(super) fn is_empty(&self) -> bool {
        self.hashes.is_empty()
    }

    /// Whether a request with this `Authorization` header is accepted. Without users all are.
    pub(super) async fn allow(&self, authorization: Option<&str>) -> bool {
        if self.is_empty() {
            return true;
        }
        let Some(header) = authorization else {
            return false;
        };
        let known = digest(&SHA256, header.as_bytes()).as_ref().to_vec();
        if lock(&self.valid).contains(&known) {
            return true;
        }
        let Some((name, password)) = credentials(header) else {
            return false;
        };
        let Ok(_permit) = self.checking.acquire().await else {
            return false;
        };
        let hashes = Arc::clone(&self.hashes);
        let check = move || {
            let hash = hashes.get(&name);
            bcrypt::verify(password, hash.map_or(UNKNOWN, String::as_str)).unwrap_or(false)
                && hash.is_some()
        };
        let is_valid = on_thread(check).await;
        if is_valid {
            let mut valid = lock(&self.valid);
            if valid.len() >= MAX_REMEMBERED {
                valid.clear();
            }
            valid.insert(known);
        }
        is_valid
    }
}

/// Checks a password beside the event loop, or on it if the system gives no thread: Prometheus must
/// still get in.
async fn on_thread(check: impl FnOnce() -> bool + Clone + Send + 'static) -> bool {
    let ((end, ended), beside) = (tokio::sync::oneshot::channel(), check.clone());
    match std::thread::Builder::new()
        .name("password".to_owned())
        .spawn(move || end.send(beside()))
    {
        Ok(_) => ended.await.unwrap_or(false),
        Err(_) => check(),
    }
}

/// Name and password of basic auth.
fn credentials(header: &str) -> Option<(String, String)> {
    let (scheme, encoded) = header.split_once(' ')?;
    let decoded = BASE64_STANDARD
        .decode(encoded.trim())
        .ok()
        .filter(|_| scheme.eq_ignore_ascii_case("basic"))?;
    let pair = String::from_utf8(decoded).ok()?;
    pair.split_once(':')
        .map(|(name, password)| (name.to_owned(), password.to_owned()))
}

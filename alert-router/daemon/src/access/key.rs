//! Signed links. Only the router can make them, and they expire.
//!
//! Opening one changes nothing, because chat programs request links to show a preview. Only the
//! button on its page does.

use std::path::Path;
use std::sync::Arc;

use anyhow::{Context as _, Result};
use gjallarhorn_engine::{ActionLinks, Timestamp};
use gjallarhorn_service::bounded;
use gjallarhorn_service::whole_file::{self, Access};
use ring::hmac::{self, HMAC_SHA256};
use ring::rand::{SecureRandom as _, SystemRandom};
use subtle::ConstantTimeEq as _;

/// The path of the signed links; what was signed and the signature follow.
pub const ACTIONS_PATH: &str = "/act";

/// The file with the key, in the state folder.
const KEY_FILE: &str = "link-key";
const KEY_BYTES: usize = 32;

/// The key that signs the links.
#[derive(Clone, Debug)]
pub struct Key(hmac::Key);

impl Key {
    /// The key in the state folder. The first start makes it, and one that was not written
    /// completely is replaced.
    ///
    /// # Errors
    /// It cannot be written.
    pub fn open(state_dir: &Path) -> Result<Key> {
        let path = state_dir.join(KEY_FILE);
        if let Some(key) = Key::read(state_dir) {
            return Ok(key);
        }
        let mut bytes = [0; KEY_BYTES];
        SystemRandom::new()
            .fill(&mut bytes)
            .ok()
            .context("no random numbers for the key of links")?;
        whole_file::replace(&path, bytes, Access::Private)
            .with_context(|| format!("write {}", path.display()))?;
        Ok(Key(hmac::Key::new(HMAC_SHA256, &bytes)))
    }

    /// The key in the state folder, if there is one that this process may read.
    #[must_use]
    pub fn read(state_dir: &Path) -> Option<Key> {
        let bytes = bounded::read(&state_dir.join(KEY_FILE), KEY_BYTES)
            .ok()
            .filter(|bytes| bytes.len() == KEY_BYTES)?;
        Some(Key(hmac::Key::new(HMAC_SHA256, &bytes)))
    }

    /// The signature of a path.
    #[must_use]
    pub fn sign(&self, path: &str) -> String {
        hex::encode(hmac::sign(&self.0, path.as_bytes()))
    }

    /// The path of the link with another `word` for the same alert, which is valid for as long as
    /// the link at `path`; `None` if that one is not valid.
    #[must_use]
    pub fn sibling(&self, path: &str, word: &str, now: Timestamp) -> Option<String> {
        let link = path.strip_prefix(ACTIONS_PATH)?;
        let [_, group, episode] = self.parts(link, now)?[..] else {
            return None;
        };
        let until = link.rsplit('/').nth(1)?;
        let signed = format!("{word}/{group}/{episode}/{until}");
        Some(format!("{ACTIONS_PATH}/{signed}/{}", self.sign(&signed)))
    }

    /// The parts of `/PART/…/SECONDS/SIGNATURE` before `SECONDS`, the end of its validity; `None`
    /// if the link is not valid.
    #[must_use]
    pub fn parts<'a>(&self, path: &'a str, now: Timestamp) -> Option<Vec<&'a str>> {
        let (signed, signature) = path.strip_prefix('/')?.rsplit_once('/')?;
        bool::from(self.sign(signed).as_bytes().ct_eq(signature.as_bytes())).then_some(())?;
        let (parts, until) = signed.rsplit_once('/')?;
        (until.parse::<i64>().ok()? > now.secs()).then(|| parts.split('/').collect())
    }
}

/// How the engine makes the links; `external_url` is where phones reach the router.
#[must_use]
pub fn links(key: Key, external_url: &str, can_silence: bool) -> ActionLinks {
    let url = format!("{}{ACTIONS_PATH}", external_url.trim_end_matches('/'));
    ActionLinks {
        url,
        can_silence,
        sign: Arc::new(move |path| key.sign(path)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_valid_until_it_expires_and_after_a_restart() {
        let folder = tempfile::tempdir().unwrap();
        let link = format!(
            "/ack/1/100/{}",
            Key::open(folder.path()).unwrap().sign("ack/1/100")
        );
        let key = Key::open(folder.path()).unwrap();
        let parts = |link: &str, now| key.parts(link, Timestamp::from_secs(now)).is_some();
        assert_eq!(
            key.parts(&link, Timestamp::from_secs(99)),
            Some(vec!["ack", "1"])
        );
        assert!(
            !parts(&link, 100)
                && !parts(&link.replace("/1/", "/2/"), 99)
                && !parts("/ack/1/100/", 99)
        );
    }
}

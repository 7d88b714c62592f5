//! Key files: the master key of a repository, encrypted with a password. The rest of them is not
//! secret.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use scrypt::Params;
use serde::Deserialize;

use super::cipher::Key;

/// The bytes of memory that restic chooses today for testing a password.
const MEMORY: u64 = 32 << 20;
/// What a key file may ask for: early versions of restic chose 64 MiB, rustic chooses 128. A key
/// file is not authenticated, so anyone who can write to the repository can ask for any amount.
const MOST_ASKED: u64 = 128 << 20;
/// The same for the time: on a fast machine restic chooses about ten passes over 32 MiB.
const MOST_PASSES: u64 = 64;
/// Everybody chooses 8. Some blocks are needed besides the memory above.
const LARGEST_BLOCK: u32 = 1024;

/// A key file whose password was not tested yet.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyFile {
    costs: Params,
    salt: Vec<u8>,
    master: Vec<u8>,
}

/// A key file that cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// It does not have the documented form.
    #[error("{0}")]
    Malformed(String),
    /// Its key is not derived with scrypt.
    #[error("the key derivation `{0}` is not known")]
    Derivation(String),
    /// Testing a password would take too much memory or time.
    #[error(
        "it asks for more than 128 MiB or too much time; `restic key add` makes a key that takes less"
    )]
    Expensive,
}

#[derive(Deserialize)]
struct Document {
    kdf: String,
    #[serde(rename = "N")]
    n: u64,
    r: u32,
    p: u32,
    salt: String,
    data: String,
}

#[derive(Deserialize)]
struct MasterKey {
    mac: Mac,
    encrypt: String,
}

#[derive(Deserialize)]
struct Mac {
    k: String,
    r: String,
}

impl KeyFile {
    /// Reads a file of the folder `keys`.
    ///
    /// # Errors
    /// [`KeyError`].
    pub fn parse(bytes: &[u8]) -> Result<KeyFile, KeyError> {
        let document: Document = serde_json::from_slice(bytes)
            .map_err(|error| KeyError::Malformed(error.to_string()))?;
        if document.kdf != "scrypt" {
            return Err(KeyError::Derivation(document.kdf));
        }
        let decode = |text| {
            STANDARD
                .decode(text)
                .map_err(|error| KeyError::Malformed(error.to_string()))
        };
        Ok(KeyFile {
            costs: costs(document.n, document.r, document.p)?,
            salt: decode(document.salt)?,
            master: decode(document.data)?,
        })
    }

    /// The bytes that testing a password takes, up to 128 MiB.
    #[must_use]
    pub fn memory(&self) -> u64 {
        asked(self.costs.n(), self.costs.r())
    }

    /// The master key of the repository; `None` if the key file has another password. Takes
    /// [`KeyFile::memory`] and about a second of processor time.
    #[must_use]
    pub fn open(&self, password: &str) -> Option<Key> {
        let mut derived = [0; 64];
        scrypt::scrypt(password.as_bytes(), &self.salt, &self.costs, &mut derived).ok()?;
        let (encrypt, mac) = derived.split_first_chunk()?;
        let (mac_k, mac_r) = mac.split_first_chunk()?;
        let key = Key {
            encrypt: *encrypt,
            mac_k: *mac_k,
            mac_r: mac_r.try_into().ok()?,
        };
        master_key(&key.decrypt(&self.master)?)
    }
}

/// The bytes that scrypt stores.
fn asked(n: u64, r: u32) -> u64 {
    n.saturating_mul(128 * u64::from(r))
}

fn costs(n: u64, r: u32, p: u32) -> Result<Params, KeyError> {
    if n < 2 || !n.is_power_of_two() || r == 0 || p == 0 {
        return Err(KeyError::Malformed(format!(
            "scrypt cannot use N={n}, r={r}, p={p}"
        )));
    }
    let passes = u64::from(p).saturating_mul(asked(n, r).div_ceil(MEMORY));
    if asked(n, r) > MOST_ASKED || passes > MOST_PASSES || r > LARGEST_BLOCK {
        return Err(KeyError::Expensive);
    }
    let log = u8::try_from(n.ilog2()).unwrap_or(u8::MAX);
    Params::new(log, r, p).map_err(|error| KeyError::Malformed(error.to_string()))
}

/// The master key as a decrypted key file holds it.
fn master_key(json: &[u8]) -> Option<Key> {
    let master: MasterKey = serde_json::from_slice(json).ok()?;
    Some(Key {
        encrypt: bytes(&master.encrypt)?,
        mac_k: bytes(&master.mac.k)?,
        mac_r: bytes(&master.mac.r)?,
    })
}

fn bytes<const LENGTH: usize>(base64: &str) -> Option<[u8; LENGTH]> {
    STANDARD.decode(base64).ok()?.try_into().ok()
}

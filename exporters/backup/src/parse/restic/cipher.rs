//! AES-256 in counter mode with a Poly1305-AES code (restic's `doc/design.rst`, "Keys, Encryption
//! and MAC").

use std::fmt;

use aes::cipher::{BlockCipherEncrypt as _, KeyInit as _, KeyIvInit as _, StreamCipher as _};
use aes::{Aes128, Aes256};
use poly1305::Poly1305;

/// Bytes before the ciphertext (the initialization vector), and behind it (the authentication
/// code).
const BLOCK: usize = 16;

/// What encrypts and authenticates: the master key of a repository, or the key that a password
/// gives.
#[derive(Clone, PartialEq, Eq)]
pub struct Key {
    pub(super) encrypt: [u8; 32],
    /// The two halves of the key of Poly1305-AES.
    pub(super) mac_k: [u8; BLOCK],
    pub(super) mac_r: [u8; BLOCK],
}

impl fmt::Debug for Key {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("***")
    }
}

impl Key {
    /// The content of an encrypted file; `None` if it was encrypted with another key, or changed
    /// since.
    #[must_use]
    pub fn decrypt(&self, encrypted: &[u8]) -> Option<Vec<u8>> {
        self.decrypt_in_place(&mut encrypted.to_vec())
            .map(<[u8]>::to_vec)
    }

    /// The same without a copy.
    pub(crate) fn decrypt_in_place<'a>(&self, encrypted: &'a mut [u8]) -> Option<&'a [u8]> {
        let (vector, rest) = encrypted.split_first_chunk_mut::<BLOCK>()?;
        let (text, code) = rest.split_last_chunk_mut::<BLOCK>()?;
        if self.code(vector, text) != *code {
            return None;
        }
        self.apply(vector, text);
        Some(text)
    }

    /// Encrypts and decrypts: in counter mode both are the same.
    pub(super) fn apply(&self, vector: &[u8; BLOCK], text: &mut [u8]) {
        ctr::Ctr128BE::<Aes256>::new(&self.encrypt.into(), vector.into()).apply_keystream(text);
    }

    /// The authentication code of a ciphertext. The bits of `r` that must be zero are cleared by
    /// [`Poly1305`].
    pub(super) fn code(&self, vector: &[u8; BLOCK], text: &[u8]) -> [u8; BLOCK] {
        let mut nonce = (*vector).into();
        Aes128::new(&self.mac_k.into()).encrypt_block(&mut nonce);
        let mut one_time = [0; 2 * BLOCK];
        one_time[..BLOCK].copy_from_slice(&self.mac_r);
        one_time[BLOCK..].copy_from_slice(&nonce);
        Poly1305::new(&one_time.into())
            .compute_unpadded(text)
            .into()
    }
}

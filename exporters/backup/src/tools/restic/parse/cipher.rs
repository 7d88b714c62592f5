//! AES-256 in counter mode with a Poly1305-AES code (restic's `doc/design.rst`, "Keys, Encryption
//! and MAC").

use std::fmt;

use aes::cipher::{BlockCipherEncrypt as _, KeyInit as _, KeyIvInit as _, StreamCipher as _};
use aes::{Aes128, Aes256};
use poly1305::Poly1305;
use poly1305::universal_hash::UniversalHash as _;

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
    pub(crate) fn decrypt(&self, encrypted: &[u8]) -> Option<Vec<u8>> {
        self.decrypt_in_place(encrypted.to_vec())
    }

    /// The same without a copy.
    pub(crate) fn decrypt_in_place(&self, mut bytes: Vec<u8>) -> Option<Vec<u8>> {
        Decryption::new(self).next(&mut bytes, true)?;
        Some(bytes)
    }

    /// Encrypts and decrypts: in counter mode both are the same.
    pub(super) fn cipher(&self, vector: &[u8; BLOCK]) -> ctr::Ctr128BE<Aes256> {
        ctr::Ctr128BE::new(&self.encrypt.into(), vector.into())
    }

    /// Begins the authentication code of a ciphertext. The bits of `r` that must be zero are
    /// cleared by [`Poly1305`].
    pub(super) fn begin_code(&self, vector: &[u8; BLOCK]) -> Poly1305 {
        let mut nonce = (*vector).into();
        Aes128::new(&self.mac_k.into()).encrypt_block(&mut nonce);
        let mut one_time = [0; 2 * BLOCK];
        one_time[..BLOCK].copy_from_slice(&self.mac_r);
        one_time[BLOCK..].copy_from_slice(&nonce);
        Poly1305::new(&one_time.into())
    }
}

/// Decrypts in pieces. Their content counts only if the last one is accepted.
pub(crate) struct Decryption<'a> {
    key: &'a Key,
    /// `None` before the first piece.
    state: Option<(ctr::Ctr128BE<Aes256>, Poly1305)>,
}

impl<'a> Decryption<'a> {
    pub(crate) fn new(key: &'a Key) -> Self {
        Decryption { key, state: None }
    }

    /// Replaces a piece by its content. All but the last one must be whole blocks of 16 bytes.
    /// `None` if the pieces are not what was encrypted.
    pub(crate) fn next(&mut self, piece: &mut Vec<u8>, is_last: bool) -> Option<()> {
        if self.state.is_none() {
            let vector = *piece.first_chunk::<BLOCK>()?;
            piece.drain(..BLOCK);
            self.state = Some((self.key.cipher(&vector), self.key.begin_code(&vector)));
        }
        let (cipher, code) = self.state.as_mut()?;
        if is_last {
            let stored = piece.split_off(piece.len().checked_sub(BLOCK)?);
            if code.clone().compute_unpadded(piece)[..] != stored {
                return None;
            }
        } else {
            code.update_padded(piece);
        }
        cipher.apply_keystream(piece);
        Some(())
    }
}

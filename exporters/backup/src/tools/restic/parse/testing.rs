//! The other direction, for tests: what restic does when it writes.

use aes::cipher::StreamCipher as _;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::cipher::Key;

/// A key that any test may use.
pub(crate) const KEY: Key = Key {
    encrypt: [1; 32],
    mac_k: [2; 16],
    mac_r: [3; 16],
};
/// The key of another repository.
pub(crate) const OTHER_KEY: Key = Key {
    encrypt: [4; 32],
    mac_k: [5; 16],
    mac_r: [6; 16],
};

/// An encrypted file.
pub(crate) fn encrypt(key: &Key, content: &[u8]) -> Vec<u8> {
    let vector = [7; 16];
    let mut text = content.to_vec();
    key.cipher(&vector).apply_keystream(&mut text);
    let code = key.begin_code(&vector).compute_unpadded(&text);
    [vector.as_slice(), &text, &code].concat()
}

/// A key file that holds `master` and costs nothing to open.
pub(crate) fn key_file(master: &Key, password: &str) -> Vec<u8> {
    let mut derived = [0; 64];
    scrypt::scrypt(
        password.as_bytes(),
        b"salt",
        &scrypt::Params::new(1, 1, 1).unwrap(),
        &mut derived,
    )
    .unwrap();
    let key = Key {
        encrypt: derived[..32].try_into().unwrap(),
        mac_k: derived[32..48].try_into().unwrap(),
        mac_r: derived[48..].try_into().unwrap(),
    };
    let text = |bytes: &[u8]| STANDARD.encode(bytes);
    let master = format!(
        r#"{{"mac":{{"k":"{}","r":"{}"}},"encrypt":"{}"}}"#,
        text(&master.mac_k),
        text(&master.mac_r),
        text(&master.encrypt)
    );
    let data = text(&encrypt(&key, master.as_bytes()));
    format!(
        r#"{{"kdf":"scrypt","N":2,"r":1,"p":1,"salt":"{}","data":"{data}"}}"#,
        text(b"salt")
    )
    .into_bytes()
}

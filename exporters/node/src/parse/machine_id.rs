//! `/etc/machine-id`, which is the same on two hosts if their disks are copies. Format:
//! machine-id(5).

use sha2::{Digest as _, Sha256};

use super::Malformed;

/// The length of the hash: enough to distinguish hosts, too short to find the id.
const SHOWN: usize = 12;

/// Makes the hash different from those of other programs for the same id.
const PURPOSE: &[u8] = b"gjallarhorn node machine-id\n";

/// A recording has this and the hash in place of the id.
pub(crate) const RECORDED: &str = "hash ";

/// A short hash of the id. The id itself is confidential (machine-id(5)) and is never shown.
///
/// # Errors
/// The file has no id: before the first boot it is empty or `uninitialized`.
pub fn short_hash(text: &str) -> Result<String, Malformed> {
    let id = text.trim_end();
    let is_hex = |text: &str, digits| {
        text.len() == digits
            && text
                .bytes()
                .all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
    };
    if let Some(hash) = id.strip_prefix(RECORDED).filter(|hash| is_hex(hash, SHOWN)) {
        return Ok(hash.to_owned());
    }
    if !is_hex(id, 32) {
        let found = if id.is_empty() {
            "nothing"
        } else {
            "something else"
        };
        return Err(Malformed::new("32 hexadecimal digits", found));
    }
    let hash = Sha256::new()
        .chain_update(PURPOSE)
        .chain_update(id)
        .finalize();
    Ok(hex::encode(&hash[..SHOWN / 2]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_ids_have_equal_hashes_and_no_id_is_shown() {
        let (one, other) = (
            "0123456789abcdef0123456789abcdef",
            "0123456789abcdef0123456789abcdee",
        );
        let hash = short_hash(&format!("{one}\n")).unwrap();
        assert_eq!(hash, short_hash(one).unwrap());
        assert_ne!(hash, short_hash(other).unwrap());
        assert_eq!(hash.len(), SHOWN);
        assert!(!one.contains(&hash[..6]));
    }

    #[test]
    fn an_invalid_id_has_no_hash() {
        for text in [
            "",
            "uninitialized\n",
            "0123456789ABCDEF0123456789ABCDEF",
            &"a".repeat(31),
            &"a".repeat(33),
        ] {
            let error = short_hash(text).unwrap_err().to_string();
            assert!(!error.contains("abc"), "{error}");
        }
    }
}

//! The decrypted content of a file in a restic repository: JSON, or what claims to be compressed
//! JSON.

#![no_main]

use gjallarhorn_role_backup::for_tests::restic::{Id, decompress};

const LIMIT: usize = 10_000;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let Ok(json) = decompress(bytes.to_vec(), LIMIT) {
        assert!(
            json.len() <= LIMIT,
            "nobody decides how much memory is taken"
        );
    }
    if let Some(id) = std::str::from_utf8(bytes).ok().and_then(Id::parse) {
        assert_eq!(
            Id::parse(&id.to_string()),
            Some(id),
            "a name is written as it was read"
        );
    }
});

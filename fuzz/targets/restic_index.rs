//! The decrypted content of an index file of restic: JSON, or what claims to be compressed JSON.

#![no_main]

use gjallarhorn_role_backup::for_tests::restic::read_index;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let mut blobs = 0;
    let _ = read_index(bytes, &mut |_, _| blobs += 1);
    assert!(
        bytes.first() == Some(&2) || blobs * 64 <= bytes.len(),
        "each blob is handed over once"
    );
});

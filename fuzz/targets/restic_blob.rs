//! A decrypted blob from a pack of restic, compressed or not: a tree, or a chunk of a file.

#![no_main]

use gjallarhorn_role_backup::for_tests::restic::{Blob, Id};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let id = Id::of(bytes);
    for is_compressed in [false, true] {
        let verified = Blob::new(bytes, is_compressed).and_then(|blob| blob.verify(id));
        assert_eq!(
            verified.is_ok(),
            !is_compressed,
            "only its own content has its hash"
        );
        let _ = Blob::new(bytes, is_compressed).and_then(|blob| {
            blob.nodes(id, &mut |node| {
                assert!(
                    node.name != b".." && !node.name.contains(&b'/'),
                    "a name is no path"
                )
            })
        });
    }
});

//! A key file of a restic repository: the only file that anybody can write who has no password.

#![no_main]

use gjallarhorn_role_backup::for_tests::restic::KeyFile;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    // Testing a password takes what the file asks for, within limits; so only the form is read
    // here.
    let _ = KeyFile::parse(bytes);
});

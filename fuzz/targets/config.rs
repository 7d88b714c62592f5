//! The configuration file, with the sections of the exporter that have the most kinds of values.

#![no_main]

use gjallarhorn_service::config::parse;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let _ = parse::<gjallarhorn_role_backup::Config>("fuzz", text);
    let _ = parse::<gjallarhorn_role_quorum::Config>("fuzz", text);
});

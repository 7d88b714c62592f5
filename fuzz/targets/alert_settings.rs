//! The file with a user's alert settings.

#![no_main]

use gjallarhorn_install::alerts::{Source, list};

libfuzzer_sys::fuzz_target!(|text: &str| {
    if let Ok(source) = Source::parse(text) {
        assert!(
            list::changes(&source).is_ok() && source.rule_files().is_ok(),
            "accepted settings give no rules"
        );
    }
});

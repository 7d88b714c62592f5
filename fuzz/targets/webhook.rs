//! The body of a webhook request, and the notification made from it.

#![no_main]

use gjallarhorn_engine::DiscordMessage;
use gjallarhorn_engine::{Limits, parse};
use gjallarhorn_engine::{Timestamp, preview};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(webhook) = parse(bytes, &Limits::default()) else {
        return;
    };
    let Some(shown) = preview(&webhook, "fuzz", Timestamp::default()) else {
        return;
    };
    let DiscordMessage { content, .. } = shown.discord;
    assert!(
        content.encode_utf16().count() <= 2000,
        "Discord refuses a longer message"
    );
    assert!(
        !shown.mail.subject.contains(['\r', '\n']),
        "a line break would add a mail header"
    );
});

//! A frame of Discord's gateway.

#![no_main]

use gjallarhorn_daemon::discord_commands::frame::{Frame, Says};

libfuzzer_sys::fuzz_target!(|text: &str| {
    match Frame::read(text).says {
        Says::Hello(interval) => assert!((1..=120).contains(&interval.as_secs())),
        Says::Interaction(interaction) => {
            let token = interaction.token.reveal();
            assert!(!token.is_empty() && !token.contains(['/', '.', '?', '#', '%', '\\']));
        }
        _ => {}
    }
});

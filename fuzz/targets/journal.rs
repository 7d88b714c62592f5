//! A checkpoint or an event of the router's journal, of any release.

#![no_main]

use gjallarhorn_engine::{Engine, Format1Event, Policy};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = Format1Event::read(bytes);
    if let Ok(engine) = Engine::restore(Policy::default(), bytes) {
        assert!(
            Engine::restore(Policy::default(), &engine.checkpoint()).is_ok(),
            "the next start would lose the state"
        );
    }
});

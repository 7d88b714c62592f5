//! What servers answer to the house role, and the files that it reads.

#![no_main]

use gjallarhorn_role_house::parse::{dmi, dns, nut, resolvers, routes, website};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let id = bytes.first_chunk().map_or(0, |id| u16::from_be_bytes(*id));
    assert!(
        dns::answer(id, bytes).is_none() || dns::answer(!id, bytes).is_none(),
        "an answer has one question"
    );
    let _ = website::expiry(bytes);
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    let _ = (dmi::has_ecc(text), routes::gateway(text), nut::names(text));
    assert!(resolvers::addresses(text).len() <= 3);
    if let Ok(ups) = nut::ups(text) {
        let numbers = [ups.charge, ups.runtime, ups.load];
        assert!(
            numbers
                .into_iter()
                .flatten()
                .all(|number| number.is_finite() && number >= 0.0)
        );
    }
});

//! The output of smartctl, and the file in which the timer keeps it.

#![no_main]

use gjallarhorn_role_zfs::smart::Readings;
use gjallarhorn_role_zfs::smart::parse;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = Readings::parse(bytes);
    let text = String::from_utf8_lossy(bytes);
    let _ = parse::scan(&text);
    let answer = parse::answer(&text);
    assert!(answer.serial.is_none_or(
        |serial| (1..=200).contains(&serial.len()) && !serial.contains(char::is_control)
    ));
    if let Ok(reading) = answer.reading {
        assert!(
            text.trim_end().ends_with('}'),
            "output that was cut off gives no numbers"
        );
        assert!(
            reading
                .temperature
                .is_none_or(|celsius| (-40..=150).contains(&celsius))
        );
    }
});

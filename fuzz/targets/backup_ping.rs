//! The address of a ping: a path, and after a line break its query.

#![no_main]

use gjallarhorn_role_backup::for_tests::runs::{Ping, Signal};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    let (path, query) = text
        .split_once('\n')
        .map_or((text, None), |(path, query)| (path, Some(query)));
    let Some(ping) = Ping::parse(path, query) else {
        return;
    };
    assert!(
        !ping.key.contains('/') && !ping.slug.contains('/'),
        "a name never leads into another folder"
    );
    let rest = match ping.signal {
        None => return,
        Some(Signal::Success) => String::new(),
        Some(Signal::Start) => "/start".to_owned(),
        Some(Signal::Fail) => "/fail".to_owned(),
        Some(Signal::Log) => "/log".to_owned(),
        // Leading zeros say nothing.
        Some(Signal::ExitCode(code)) => {
            assert!(path.ends_with(&code.to_string()), "{path}");
            return;
        }
    };
    assert_eq!(
        path,
        format!("/ping/{}/{}{rest}", ping.key, ping.slug),
        "nothing of the path is passed over"
    );
    assert!(
        ping.run_id.is_none_or(|id| id.is_empty() || id.len() == 36),
        "an id fits into one line of a record"
    );
});

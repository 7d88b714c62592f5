//! Scripts, crontabs and timers, in which backups are looked for.

#![no_main]

use gjallarhorn_role_backup::for_tests::discover::{
    Variables, commands, cron_of_calendar, crontab_lines, find, recorded_as, repository,
};
use gjallarhorn_role_backup::runs::Origin;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    commands(text, &mut Variables::default(), |words, variables| {
        let arguments = find(words).map_or(words, |(_, arguments)| arguments);
        let address = repository(arguments, variables).map(|repository| repository.address);
        assert!(
            address.is_none_or(|address| !address.contains('@')),
            "a user or a password is left"
        );
        let _ = (recorded_as(words), Origin::of(words));
    });
    for has_user in [false, true] {
        crontab_lines(text, has_user).for_each(drop);
    }
    text.lines().for_each(|line| _ = cron_of_calendar(line));
});

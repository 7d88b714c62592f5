//! The kernel files of ZFS, and those that say which disk a device is.

#![no_main]

use std::time::Duration;

use gjallarhorn_role_zfs::{Layout, Udev, serial_of_page};
use gjallarhorn_zfs::parse::counters::Counters;
use gjallarhorn_zfs::parse::kstat;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = kstat::state(bytes);
    let _ = kstat::syncing(bytes, Duration::from_secs(1_000_000));
    let _ = (
        Udev::parse(bytes),
        Layout::parse(bytes),
        serial_of_page(bytes),
    );
    let _ =
        Counters::parse(&String::from_utf8_lossy(bytes)).map(|counters| counters.number("hits"));
});

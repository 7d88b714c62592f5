//! Properties of the device tree and small files of sysfs.

#![no_main]

use gjallarhorn_role_pi::parse::board::Board;
use gjallarhorn_role_pi::parse::{board, sysfs};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = (board::cell(bytes), board::texts(bytes));
    let board = Board::from_device_tree(Some(bytes), Some(bytes), Some(bytes));
    let _ = (board.is_pi(), board.memory(), board.detects_undervoltage());
    let _ = (
        sysfs::integer(bytes),
        sysfs::natural(bytes),
        sysfs::flag(bytes),
        sysfs::kilohertz(bytes),
    );
    if let Ok(Some(celsius)) = sysfs::celsius(bytes) {
        assert!(
            celsius > -40.0 && celsius < 200.0,
            "an impossible temperature must be dropped"
        );
    }
});

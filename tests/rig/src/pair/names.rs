//! Names and addresses.

/// The names of the machines. The first has the primary.
pub const NAMES: [&str; 2] = ["pi-1", "pi-2"];
/// Their addresses for each other.
pub(super) const ADDRESSES: [&str; 2] = ["10.0.0.1", "10.0.0.2"];
pub(super) const PHONE: [u8; 4] = [192, 0, 2, 1];
pub(super) const EXPORTER: &str = "192.0.2.2:19134";
pub(super) const TOKEN: &str = "token-of-both-routers";

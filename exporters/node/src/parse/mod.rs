//! Parsers for the files of a host. Pure functions without files, clocks or metrics, so that tests
//! and fuzzers can call them.

pub(crate) mod arch;
pub mod auxv;
pub mod cgroups;
pub(crate) mod cmdline;
pub mod fstab;
pub mod kubelet;
pub mod machine_id;
pub mod names;
pub mod rpi_swap;
pub mod shell;
pub mod stat;
pub mod swaps;
pub mod unit;
pub mod zram;

/// Data that does not have the documented format.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected {expected}, found `{found}`")]
pub struct Malformed {
    /// What was expected.
    pub expected: &'static str,
    /// The beginning of what was found.
    pub found: String,
}

impl Malformed {
    /// The longest text to show.
    const SHOWN: usize = 60;

    pub(crate) fn new(expected: &'static str, found: &str) -> Malformed {
        Malformed {
            expected,
            found: found.chars().take(Malformed::SHOWN).collect(),
        }
    }
}

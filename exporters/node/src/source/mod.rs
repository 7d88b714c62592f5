//! Reads files of the kernel, the names of the host, and what turns swap on at boot.
//!
//! Every path is below a given root, which can also be a recorded machine or, in a container, the
//! mounted root of the host.

pub(crate) mod facts;
pub(crate) mod kernel;
pub(crate) mod names;
pub(crate) mod restorers;
pub(crate) mod swap_monitor;

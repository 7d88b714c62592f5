//! Reads the sources: files below a root folder, and the firmware through a child process.
//!
//! - [`machine`]: files of the kernel and the device tree.
//! - [`firmware`]: asks the firmware through the child process, and remembers refused questions.
//! - [`devices`]: the child process. While the firmware hangs, a process that asks it cannot be
//!   killed, so only the child asks.
//! - [`mailbox`]: the system call, the only `unsafe` code of this crate.

pub(crate) mod devices;
pub(crate) mod firmware;
pub(crate) mod machine;
mod mailbox;
mod recorded;

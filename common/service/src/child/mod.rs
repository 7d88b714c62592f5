//! A child process for calls that can hang in the kernel.
//!
//! A process with a thread that is stuck in the kernel cannot end, and its port stays in use.
//! Therefore a child process makes such calls. It is started once, from the same program file, and
//! receives requests over a pipe, one at a time, each with a deadline. While the child hangs, the
//! program can still serve, stop and restart. The child holds a lock file, so that the child of a
//! restarted program does not make the same call while the old one hangs. A child that has ended is
//! not started again: the next one would probably hang in the same place, so the failure is
//! reported instead.
//!
//! [`Child`] is the end of the parent, [`serve`] that of the child. Both block, so neither may run
//! on the event loop.

mod frame;
mod parent;
mod serve;

pub use parent::{Bounds, Child, ChildState};
pub use serve::{arguments, arguments_of, parse_arguments, serve, set_beside_service};

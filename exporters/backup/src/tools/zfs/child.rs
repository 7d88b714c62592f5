//! The child process that asks the kernel.

use std::sync::{Arc, Mutex, Weak};

use gjallarhorn_service::{Failure, child, lock};
use gjallarhorn_zfs::source::datasets::Datasets;
use gjallarhorn_zfs::source::kernel::Kernel;
use gjallarhorn_zfs::source::machine::Machine;

use crate::tools::Paths;

/// The verb with which the program runs the child process of the role.
pub(super) const CHILD_VERB: &str = "backup-child";

/// There is one for all targets: if it hangs in the kernel, others would hang in the same place. A
/// role that is built anew for a changed configuration goes on with the child of the old one.
static KERNEL: Mutex<Weak<Mutex<Kernel>>> = Mutex::new(Weak::new());

/// The datasets of this machine. Starts the child process if it does not run yet.
///
/// # Errors
/// The system gives no process.
pub(crate) fn datasets(paths: &Paths) -> Result<Datasets, Failure> {
    let mut shared = lock(&KERNEL);
    let kernel = match shared.upgrade() {
        Some(kernel) => kernel,
        None => Arc::new(Mutex::new(Kernel::start(&child::arguments(
            CHILD_VERB,
            &paths.root,
            &paths.state,
        )?)?)),
    };
    *shared = Arc::downgrade(&kernel);
    Ok(Datasets::new(Machine::new(&paths.root), Box::new(kernel)))
}

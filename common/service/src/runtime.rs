//! The event loop of a program: a single thread for sockets and timers, which never reads files.

use std::future::Future;

use crate::failure::{Failure, FailureKind};

/// The number of threads for `spawn_blocking`.
const BLOCKING_THREADS: usize = 4;

/// Keeps transparent huge pages from this process and its children. The kernel would give 2 MiB to
/// each thread whose stack happens to be aligned. Call it before the first thread starts.
pub fn refuse_huge_pages() {
    // If that is not allowed, the process only needs more memory.
    let _ = nix::sys::prctl::set_thp_disable(true);
}

/// Runs `future` on a new single-threaded event loop. Does not wait for threads that hang when it
/// ends; they end when `main` returns.
///
/// # Errors
/// `refused` if the event loop cannot be started; otherwise the error of the future.
pub fn block_on<T, E: From<Failure>>(future: impl Future<Output = Result<T, E>>) -> Result<T, E> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        // The limit keeps calls that hang from accumulating.
        .max_blocking_threads(BLOCKING_THREADS)
        .build()
        .map_err(|error| {
            Failure::new(FailureKind::Refused, "start", "the event loop").because(error)
        })?;
    let outcome = runtime.block_on(future);
    runtime.shutdown_background();
    outcome
}

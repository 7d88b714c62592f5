//! Calls that block, such as DNS lookups, each on a thread of its own.
//!
//! tokio's `spawn_blocking` panics if the system refuses a thread, and its limit holds for one
//! runtime, not for the program.

use std::io;

use tokio::sync::{Semaphore, oneshot};

/// A limited number of threads for calls that block.
#[derive(Debug)]
pub struct Blocking {
    name: &'static str,
    threads: Semaphore,
}

/// For all clients of the program together.
pub(crate) static LOOKUPS: Blocking = Blocking::new("lookup", 4);

impl Blocking {
    /// At most `threads` threads with this name.
    #[must_use]
    pub const fn new(name: &'static str, threads: usize) -> Blocking {
        Blocking {
            name,
            threads: Semaphore::const_new(threads),
        }
    }

    /// Waits for its turn, then for the end of `call`. A call that has begun goes on, and counts,
    /// if the future is dropped.
    ///
    /// # Errors
    /// The thread cannot be started, or `call` panics.
    pub async fn run<T: Send + 'static>(
        &'static self,
        call: impl FnOnce() -> T + Send + 'static,
    ) -> io::Result<T> {
        let turn = self.threads.acquire().await;
        let (end, ended) = oneshot::channel();
        let started = std::thread::Builder::new()
            .name(self.name.to_owned())
            .spawn(move || {
                let _turn = turn;
                let _ = end.send(call());
            });
        started.map_err(|error| {
            io::Error::new(error.kind(), format!("cannot start a thread: {error}"))
        })?;
        ended
            .await
            .map_err(|_| io::Error::other("its thread has ended"))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::channel;
    use std::time::Duration;

    use tokio::time::timeout;

    use super::*;

    #[tokio::test]
    async fn a_call_that_hangs_keeps_its_thread_after_its_caller_has_given_up() {
        static ONE: Blocking = Blocking::new("test", 1);
        let (open, gate) = channel::<()>();
        assert!(
            timeout(Duration::ZERO, ONE.run(move || gate.recv()))
                .await
                .is_err()
        );
        assert_eq!(ONE.threads.available_permits(), 0);
        drop(open);
        assert_eq!(ONE.run(|| 7).await.unwrap(), 7);
    }
}

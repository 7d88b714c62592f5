//! Passes the standard error of a job on, and keeps its end.

use std::io::{self, PipeReader, PipeWriter, Read as _, Write as _};
use std::os::fd::AsFd as _;
use std::process::{Command, Stdio};
use std::thread::{self, JoinHandle};

use gjallarhorn_role_backup::runs::OUTPUT_BYTES;
use nix::errno::Errno;
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};

/// So much is read at once.
const PIECE: usize = 64 * 1024;
/// So many pieces are read after the end of the job. The largest pipe holds no more.
const LAST_PIECES: usize = 16;

/// The thread that reads what a job writes.
pub(super) struct Relay {
    /// Closing it tells the thread that the job has ended.
    running: PipeWriter,
    thread: JoinHandle<Vec<u8>>,
}

impl Relay {
    /// Also returns the standard error for the job, which the caller closes after its start.
    pub(super) fn start() -> io::Result<(Relay, PipeWriter)> {
        let (output, for_job) = io::pipe()?;
        let (ended, running) = io::pipe()?;
        let thread = thread::Builder::new()
            .name("stderr".to_owned())
            .spawn(move || relay(output, &ended))?;
        Ok((Relay { running, thread }, for_job))
    }

    /// The last bytes of a job that has ended.
    pub(super) fn end(self) -> Vec<u8> {
        drop(self.running);
        self.thread.join().unwrap_or_default()
    }
}

fn relay(output: PipeReader, ended: &PipeReader) -> Vec<u8> {
    let mut kept = Vec::new();
    while !is_readable(&[ended], PollTimeout::ZERO) {
        is_readable(&[&output, ended], PollTimeout::NONE);
        if !pass_on(&output, &mut kept) {
            return kept;
        }
    }

    for _ in 0..LAST_PIECES {
        if !pass_on(&output, &mut kept) {
            return kept;
        }
    }

    // A child of the job lives on, such as a shared connection of ssh. Without a reader, its next
    // line would kill it.
    let _ = Command::new("cat")
        .stdin(output)
        .stdout(io::stderr())
        .stderr(Stdio::null())
        .current_dir("/")
        .spawn();
    kept
}

/// Passes on a piece if one is there. Returns whether more may come.
fn pass_on(mut output: &PipeReader, kept: &mut Vec<u8>) -> bool {
    if !is_readable(&[output], PollTimeout::ZERO) {
        return true;
    }
    let mut piece = vec![0; PIECE];
    let Ok(length @ 1..) = output.read(&mut piece) else {
        return false;
    };

    // A log on a full disk must not stop the job.
    let _ = io::stderr().write_all(&piece[..length]);
    kept.extend_from_slice(&piece[..length]);
    kept.drain(..kept.len().saturating_sub(OUTPUT_BYTES));
    true
}

/// Whether one of the pipes has bytes or was closed.
fn is_readable(pipes: &[&PipeReader], timeout: PollTimeout) -> bool {
    let polled = pipes
        .iter()
        .map(|pipe| PollFd::new(pipe.as_fd(), PollFlags::POLLIN));
    let mut polled = Vec::from_iter(polled);
    loop {
        match poll(&mut polled, timeout) {
            Err(Errno::EINTR) => {}
            ready => return ready.is_ok_and(|count| count > 0),
        }
    }
}

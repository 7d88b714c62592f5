//! The parent's end: starts the child process and sends it questions. It never waits for a pipe
//! longer than the caller allows.

use std::ffi::OsStr;
use std::io::{self, Read as _, Write as _};
use std::os::fd::AsFd;
use std::os::unix::process::CommandExt as _;
use std::process::{ChildStdin, ChildStdout, Command, Stdio};
use std::time::Duration;

use nix::fcntl::{FcntlArg, OFlag, fcntl};
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};

use super::frame::{self, ANSWER_HEAD, Kind, QUESTION_LIMIT};
use crate::clock::Timestamp;
use crate::failure::{Failure, FailureKind};

/// The largest question and answer, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The largest question; at most 60 KiB, so that it fits into a pipe.
    pub question: usize,
    /// The largest answer.
    pub answer: usize,
}

impl Default for Bounds {
    fn default() -> Bounds {
        Bounds {
            question: 16 * 1024,
            answer: 64 * 1024 * 1024,
        }
    }
}

/// What the child is doing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChildState {
    /// It is waiting for a question.
    Ready,
    /// It has been working on a question since this moment.
    Busy(Timestamp),
    /// It has ended, with the reason.
    Lost(String),
}

/// A child process and the pipes to it. Dropping it closes the pipes, and the child ends when it
/// next reads from them.
#[derive(Debug)]
pub struct Child {
    process: std::process::Child,
    pipe: Pipe,
    bounds: Bounds,
    state: ChildState,
}

impl Child {
    /// Starts this program again (`/proc/self/exe`) with `arguments`, an empty environment, and
    /// pipes on standard input and output; standard error is shared. Its `main` must call
    /// [`super::serve`]. The child has a process group of its own, so that Ctrl-C reaches only the
    /// parent, which then ends the child.
    ///
    /// # Errors
    /// The process cannot be started.
    pub fn start(arguments: &[impl AsRef<OsStr>], bounds: Bounds) -> Result<Child, Failure> {
        let failed = |error: io::Error| {
            Failure::new(FailureKind::of_io(&error), "start", "a child").because(error)
        };
        let mut command = Command::new("/proc/self/exe");
        command
            .args(arguments)
            .env_clear()
            .process_group(0)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let mut process = command.spawn().map_err(failed)?;
        let (Some(questions), Some(answers)) = (process.stdin.take(), process.stdout.take()) else {
            return Err(Failure::new(
                FailureKind::Lost,
                "start",
                "a child without pipes",
            ));
        };
        let pipe = Pipe::new(questions, answers, bounds.answer).map_err(failed)?;
        Ok(Child {
            process,
            pipe,
            bounds,
            state: ChildState::Ready,
        })
    }

    /// Its process id.
    #[must_use]
    pub fn id(&self) -> u32 {
        self.process.id()
    }

    /// Sends a question and waits at most `deadline` for the answer.
    ///
    /// # Errors
    /// `timeout`: no answer within the deadline; a late one is thrown away. `blocked`: an earlier
    /// question has no answer yet, or an older child holds the lock (its process id is in the
    /// text). `lost`: the child has ended. `oversized`: the question or the answer is larger than
    /// the bounds.
    pub fn ask(&mut self, question: &[u8], deadline: Duration) -> Result<Vec<u8>, Failure> {
        if question.len() > self.bounds.question.min(QUESTION_LIMIT) {
            return Err(failed(FailureKind::Oversized)
                .because(format!("a question of {} bytes", question.len())));
        }
        match self.settle() {
            ChildState::Ready => {}
            ChildState::Busy(_) => {
                return Err(failed(FailureKind::Blocked)
                    .because("it has not answered an earlier question yet"));
            }
            ChildState::Lost(why) => return Err(failed(FailureKind::Lost).because(why.clone())),
        }
        let begun = Timestamp::now();
        self.state = ChildState::Busy(begun);
        match self
            .pipe
            .ask(question)
            .and_then(|()| self.pipe.answer(begun, deadline))
        {
            Ok(Some(answer)) => self.accept(answer),
            Ok(None) => {
                Err(failed(FailureKind::Timeout).because(format!("no answer within {deadline:?}")))
            }
            Err(error) => Err(failed(FailureKind::Lost).because(self.lose(&error))),
        }
    }

    /// What the child is doing. Reads and discards a late answer if one has arrived; never waits.
    pub fn state(&mut self) -> ChildState {
        if self.settle() == &ChildState::Ready {
            self.notice_end();
        }
        self.state.clone()
    }

    /// Reads and discards a late answer. Does not check whether an idle child has ended: the next
    /// question finds its pipe closed.
    fn settle(&mut self) -> &ChildState {
        if let ChildState::Busy(since) = self.state {
            match self.pipe.answer(since, Duration::ZERO) {
                Ok(Some(_)) => self.state = ChildState::Ready,
                Ok(None) => {}
                Err(error) => drop(self.lose(&error)),
            }
        }
        &self.state
    }

    fn accept(&mut self, answer: Answer) -> Result<Vec<u8>, Failure> {
        self.state = ChildState::Ready;
        match answer.kind {
            Kind::Answer => Ok(answer.bytes),
            Kind::Held => Err(failed(FailureKind::Blocked).because(held_by(&answer.bytes))),
            Kind::Oversized => {
                let most = self.bounds.answer;
                Err(failed(FailureKind::Oversized)
                    .because(format!("an answer of more than {most} bytes")))
            }
        }
    }

    /// Notices a child that ended while nothing was asked.
    fn notice_end(&mut self) {
        if let Ok(Some(status)) = self.process.try_wait() {
            self.state = ChildState::Lost(format!("it ended: {status}"));
        }
    }

    /// Marks the child as lost. Returns the reason, with its exit status if it has ended already.
    fn lose(&mut self, error: &io::Error) -> String {
        let why = match self.process.try_wait() {
            Ok(Some(status)) => format!("it ended: {status}"),
            _ if error.kind() == io::ErrorKind::InvalidData => error.to_string(),
            _ => "it closed its pipe".to_owned(),
        };
        self.state = ChildState::Lost(why.clone());
        why
    }
}

fn held_by(id: &[u8]) -> String {
    match id.first_chunk().map(|id| u32::from_le_bytes(*id)) {
        Some(id) if id > 0 => {
            format!("process {id} of an earlier start is still stuck in the same call")
        }
        _ => "a process of an earlier start is still stuck in the same call".to_owned(),
    }
}

fn failed(kind: FailureKind) -> Failure {
    Failure::new(kind, "ask", "the child")
}

/// Large enough for most answers (a round of firmware readings, with its header), so that one call
/// reads them.
const FIRST_BYTES: usize = 2048;

/// The pipes to a child process.
#[derive(Debug)]
struct Pipe {
    questions: ChildStdin,
    answers: ChildStdout,
    /// A buffer for the first read of an answer.
    buffer: Box<[u8]>,
    /// The part of the next answer's header that has arrived.
    head: Vec<u8>,
    /// The part of its bytes that has arrived.
    bytes: Vec<u8>,
    /// The largest accepted answer.
    most: usize,
}

/// A whole answer.
#[derive(Debug)]
pub(super) struct Answer {
    pub(super) kind: Kind,
    pub(super) bytes: Vec<u8>,
}

impl Pipe {
    fn new(questions: ChildStdin, answers: ChildStdout, most: usize) -> io::Result<Pipe> {
        fcntl(&questions, FcntlArg::F_SETFL(OFlag::O_NONBLOCK))?;
        fcntl(&answers, FcntlArg::F_SETFL(OFlag::O_NONBLOCK))?;
        let buffer = vec![0; FIRST_BYTES].into_boxed_slice();
        Ok(Pipe {
            questions,
            answers,
            buffer,
            head: Vec::new(),
            bytes: Vec::new(),
            most,
        })
    }

    /// Writes a question. This does not wait: the pipe is empty after every answer, and a question
    /// fits into it.
    fn ask(&mut self, question: &[u8]) -> io::Result<()> {
        self.questions
            .write_all(&frame::question(question, self.most))
    }

    /// Waits for the answer, at most `timeout` after `begun`; `None` if it has not arrived by then.
    ///
    /// # Errors
    /// The pipe is closed, or the bytes are not an answer. The child cannot be used any more.
    fn answer(&mut self, begun: Timestamp, timeout: Duration) -> io::Result<Option<Answer>> {
        let mut left = timeout;
        while readable(&self.answers, left)? {
            match self.next() {
                Ok(answer) => return Ok(Some(answer)),
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                Err(error) => return Err(error),
            }
            left = timeout.saturating_sub(begun.elapsed());
        }
        Ok(None)
    }

    /// The next answer; `WouldBlock` until it is complete.
    fn next(&mut self) -> io::Result<Answer> {
        let invalid = || io::Error::new(io::ErrorKind::InvalidData, "it sent an invalid answer");
        if self.head.is_empty() {
            self.first()?;
        }
        fill(&mut self.answers, &mut self.head, ANSWER_HEAD)?;
        let head = self
            .head
            .first_chunk()
            .and_then(|head| frame::parse_answer_head(*head));
        let (length, kind) = head
            .filter(|(length, _)| *length <= self.most)
            .ok_or_else(invalid)?;
        fill(&mut self.answers, &mut self.bytes, length)?;
        if self.bytes.len() > length {
            return Err(invalid());
        }
        self.head.clear();
        Ok(Answer {
            kind,
            bytes: std::mem::take(&mut self.bytes),
        })
    }

    /// Reads header and bytes with one call, which is enough for most answers.
    fn first(&mut self) -> io::Result<()> {
        let length = self.answers.read(&mut self.buffer)?;
        let (head, bytes) = self.buffer[..length].split_at(length.min(ANSWER_HEAD));
        self.head.extend_from_slice(head);
        self.bytes.extend_from_slice(bytes);
        Ok(())
    }
}

/// Reads until `bytes` has `length` bytes. After an error, `bytes` keeps what has arrived.
fn fill(pipe: &mut ChildStdout, bytes: &mut Vec<u8>, length: usize) -> io::Result<()> {
    let missing = length.saturating_sub(bytes.len());
    bytes.reserve_exact(missing);
    pipe.take(missing as u64).read_to_end(bytes)?;
    if bytes.len() < length {
        Err(io::ErrorKind::UnexpectedEof.into())
    } else {
        Ok(())
    }
}

/// Whether `pipe` has something to read within `timeout`.
fn readable(pipe: impl AsFd, timeout: Duration) -> io::Result<bool> {
    // Rounded up: otherwise the last part of a millisecond would be a busy loop.
    let rounding = Duration::from_millis(u64::from(!timeout.is_zero()));
    let timeout = PollTimeout::try_from(timeout + rounding).unwrap_or(PollTimeout::MAX);
    match poll(&mut [PollFd::new(pipe.as_fd(), PollFlags::POLLIN)], timeout) {
        Ok(ready) => Ok(ready > 0),
        Err(nix::errno::Errno::EINTR) => Ok(true),
        Err(error) => Err(error.into()),
    }
}

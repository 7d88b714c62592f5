//! Timeouts of a connection.
//!
//! hyper has one timeout for "waiting for a request". It would have to be long, because Prometheus
//! keeps its connection open between two scrapes, and short, because a client may send its headers
//! very slowly. This wrapper has a timeout for each case, and a third for a client that does not
//! receive the response.

use std::io;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Instant, Sleep};

use crate::lock;

/// Limits and timeouts for clients.
#[derive(Clone, Debug)]
pub struct Limits {
    /// The number of connections at the same time. When there are more, connections without a
    /// complete request are closed, the oldest first.
    pub connections: usize,
    /// The size of request line and headers in bytes, at least 8 KiB. More gets status 431.
    pub header_bytes: usize,
    /// The time from the first byte of a request to the end of its headers.
    pub header: Duration,
    /// How long a connection may stay open without a request.
    pub idle: Duration,
    /// How long a handler may take. After that the client gets status 503.
    pub handle: Duration,
    /// How long a client may take to receive the response.
    pub answer: Duration,
    /// How long `/metrics` waits for its sources, unless the scrape timeout that the client sends
    /// is shorter (`X-Prometheus-Scrape-Timeout-Seconds`).
    pub scrape: Duration,
    /// How long running requests may take to finish when the program ends; at most 4 s.
    pub drain: Duration,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits {
            connections: 128,
            header_bytes: 16 * 1024,
            header: Duration::from_secs(10),
            idle: Duration::from_secs(120),
            handle: Duration::from_secs(30),
            answer: Duration::from_secs(30),
            scrape: Duration::from_secs(5),
            drain: Duration::from_secs(3),
        }
    }
}

/// What the connection is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Waiting {
    /// The rest of the headers of a request.
    Head,
    /// Nothing: a request is being served. Its body has a timeout of its own.
    Nothing,
    /// The client to receive the rest of the response. This has a timeout of its own too.
    ResponseReceived,
    /// The next request.
    Request,
}

/// What a connection is waiting for and since when. Shared by its reader and its request handler.
#[derive(Clone, Debug)]
pub(super) struct Phase {
    // The lock is held to copy the value, never across an await.
    current: Arc<Mutex<(Waiting, Instant)>>,
}

impl Phase {
    /// A connection that has just been accepted.
    pub(super) fn new() -> Phase {
        Phase {
            current: Arc::new(Mutex::new((Waiting::Head, Instant::now()))),
        }
    }

    pub(super) fn enter(&self, waiting: Waiting) {
        *lock(&self.current) = (waiting, Instant::now());
    }

    fn get(&self) -> (Waiting, Instant) {
        *lock(&self.current)
    }

    /// Since when the connection has been waiting for a whole request; `None` while one is being
    /// served.
    pub(super) fn without_request(&self) -> Option<Instant> {
        let (waiting, since) = self.get();
        matches!(waiting, Waiting::Head | Waiting::Request).then_some(since)
    }
}

/// A stream whose reads and writes fail with `TimedOut` when the client takes too long.
#[derive(Debug)]
pub(super) struct TimedIo<I> {
    io: I,
    phase: Phase,
    head: Duration,
    idle: Duration,
    answer: Duration,
    read_alarm: Pin<Box<Sleep>>,
    write_alarm: Pin<Box<Sleep>>,
    writing: bool,
}

impl<I> TimedIo<I> {
    pub(super) fn new(io: I, phase: Phase, limits: &Limits) -> TimedIo<I> {
        let (head, idle, answer) = (limits.header, limits.idle, limits.answer);
        let alarm = || Box::pin(tokio::time::sleep(Duration::ZERO));
        let (read_alarm, write_alarm) = (alarm(), alarm());
        TimedIo {
            io,
            phase,
            head,
            idle,
            answer,
            read_alarm,
            write_alarm,
            writing: false,
        }
    }

    /// Ready with an error once the timeout for what the connection is waiting for has passed.
    fn poll_read_alarm(&mut self, cx: &mut Context<'_>) -> Poll<io::Error> {
        let (waiting, since) = self.phase.get();
        let allowed = match waiting {
            Waiting::Head => self.head,
            Waiting::Request => self.idle,
            Waiting::Nothing | Waiting::ResponseReceived => return Poll::Pending,
        };
        poll_alarm(&mut self.read_alarm, since + allowed, cx)
    }

    /// Ready with an error once the client takes too long to receive the response. The time begins
    /// with its first byte.
    fn poll_write_alarm(&mut self, cx: &mut Context<'_>) -> Poll<io::Error> {
        if !self.writing {
            self.writing = true;
            self.write_alarm
                .as_mut()
                .reset(Instant::now() + self.answer);
        }
        let deadline = self.write_alarm.deadline();
        poll_alarm(&mut self.write_alarm, deadline, cx)
    }
}

fn poll_alarm(
    alarm: &mut Pin<Box<Sleep>>,
    deadline: Instant,
    cx: &mut Context<'_>,
) -> Poll<io::Error> {
    if alarm.deadline() != deadline {
        alarm.as_mut().reset(deadline);
    }
    ready!(alarm.as_mut().poll(cx));
    Poll::Ready(io::ErrorKind::TimedOut.into())
}

impl<I: AsyncRead + Unpin> AsyncRead for TimedIo<I> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let this = &mut *self;
        let before = buffer.filled().len();
        let read = Pin::new(&mut this.io).poll_read(cx, buffer);
        if read.is_pending() {
            return this.poll_read_alarm(cx).map(Err);
        }
        if buffer.filled().len() > before && this.phase.get().0 == Waiting::Request {
            this.phase.enter(Waiting::Head);
        }
        read
    }
}

impl<I: AsyncWrite + Unpin> AsyncWrite for TimedIo<I> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        match Pin::new(&mut self.io).poll_write(cx, bytes) {
            Poll::Pending => self.poll_write_alarm(cx).map(Err),
            ready => ready,
        }
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        match Pin::new(&mut self.io).poll_write_vectored(cx, slices) {
            Poll::Pending => self.poll_write_alarm(cx).map(Err),
            ready => ready,
        }
    }

    fn is_write_vectored(&self) -> bool {
        self.io.is_write_vectored()
    }

    /// hyper flushes when its own buffer is empty, so the client has received the whole response.
    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let flushed = Pin::new(&mut self.io).poll_flush(cx);
        self.writing &= flushed.is_pending();
        if flushed.is_ready() && self.phase.get().0 == Waiting::ResponseReceived {
            self.phase.enter(Waiting::Request);
        }
        flushed
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.io).poll_shutdown(cx)
    }
}

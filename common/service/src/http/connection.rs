//! Serves the requests of one connection.

use std::convert::Infallible;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::{Context, Poll};

use http_body_util::Full;
use hyper::body::{Body, Bytes, Frame, Incoming, SizeHint};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response};
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::watch;

use super::dispatcher::Dispatcher;
use super::request::Ends;
use super::timeouts::{Phase, TimedIo, Waiting};

/// Serves requests on `io` until one side closes the connection, or `ended` becomes true because
/// the program ends.
///
/// Errors of a connection (invalid bytes, a reset, a timeout) are not logged, so that a client
/// cannot fill the log. hyper sends an error response where that is possible.
pub(super) async fn serve<I>(
    io: I,
    ends: Ends,
    phase: Phase,
    dispatcher: Arc<Dispatcher>,
    mut ended: watch::Receiver<bool>,
) where
    I: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let io = TimedIo::new(io, phase.clone(), &dispatcher.limits);
    let builder = protocol(&dispatcher);
    let service =
        service_fn(move |request| respond(Arc::clone(&dispatcher), phase.clone(), ends, request));
    let mut connection = pin!(builder.serve_connection(TokioIo::new(io), service));
    let mut ending = pin!(ended.wait_for(|ended| *ended));
    tokio::select! {
        _ = &mut connection => return,
        _ = &mut ending => connection.as_mut().graceful_shutdown(),
    }
    let _ = connection.await;
}

fn protocol(dispatcher: &Dispatcher) -> http1::Builder {
    let limits = &dispatcher.limits;
    let bytes = limits.header_bytes.max(8192);
    let mut builder = http1::Builder::new();
    builder
        .timer(TokioTimer::new())
        // `TimedIo` does not see the beginning of a pipelined request, which arrived together with
        // the one before it.
        .header_read_timeout(limits.idle + limits.header)
        .max_buf_size(bytes)
        .max_header_size(bytes);
    builder
}

async fn respond(
    dispatcher: Arc<Dispatcher>,
    phase: Phase,
    ends: Ends,
    request: Request<Incoming>,
) -> Result<Response<AnswerBody>, Infallible> {
    phase.enter(Waiting::Nothing);
    let response = dispatcher.answer(ends, request).await;
    Ok(response.map(|body| AnswerBody { body, phase }))
}

/// The body of a response. hyper drops it when all of it is in hyper's own buffer.
struct AnswerBody {
    body: Full<Bytes>,
    phase: Phase,
}

impl Drop for AnswerBody {
    fn drop(&mut self) {
        self.phase.enter(Waiting::ResponseReceived);
    }
}

impl Body for AnswerBody {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        Pin::new(&mut self.body).poll_frame(cx)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

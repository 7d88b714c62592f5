//! Asks snapd which channel MicroK8s' snap follows. The channel is in no file that other users than
//! root may read.
//!
//! One HTTP request over snapd's socket, which every user may send.

use std::io::{self, Read as _, Write as _};
use std::os::fd::AsRawFd as _;
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind, Timestamp};
use nix::sys::socket::{AddressFamily, SockFlag, SockType, UnixAddr};

use crate::parse::snapd::{self, ResponseError};

/// snapd's socket, below the root.
const SOCKET: &str = "run/snapd.socket";
/// HTTP/1.0, so that the response ends with the connection.
const REQUEST: &[u8] = b"GET /v2/snaps/microk8s HTTP/1.0\r\nHost: snapd\r\n\r\n";
/// The response has a few KiB.
const LIMIT: usize = 512 * 1024;

/// The channel that MicroK8s' snap follows; empty if it follows none. Blocks for at most `timeout`.
///
/// # Errors
/// `absent` without snapd or without that snap; `denied`, `refused` as snapd or the system says;
/// `timeout`; `oversized`; `malformed` if the response is invalid.
pub(crate) fn channel(root: &Path, timeout: Duration) -> Result<String, Failure> {
    let socket = root.join(SOCKET);
    let response = request(&socket, timeout)?;
    snapd::channel(&response).map_err(|error| {
        let kind = match error {
            ResponseError::Status(404) => FailureKind::Absent,
            ResponseError::Status(401 | 403) => FailureKind::Denied,
            ResponseError::Status(_) => FailureKind::Refused,
            ResponseError::Malformed(_) => FailureKind::Malformed,
        };
        Failure::at(kind, "ask for the snap microk8s", &socket).because(error)
    })
}

/// The whole response. The timeout holds for all of it, not for each read.
fn request(socket: &Path, timeout: Duration) -> Result<Vec<u8>, Failure> {
    let began = Timestamp::now();
    let failed = |error: io::Error| match error.kind() {
        // A socket reports a timeout as `WouldBlock`.
        io::ErrorKind::WouldBlock => Failure::at(FailureKind::Timeout, "ask", socket),
        _ => Failure::io("ask", socket, error),
    };
    let mut stream = connect(socket).map_err(failed)?;
    stream
        .set_write_timeout(Some(timeout))
        .and_then(|()| stream.write_all(REQUEST))
        .map_err(failed)?;
    let (mut response, mut buffer) = (Vec::new(), [0; 8192]);
    loop {
        // A read timeout of zero is an error.
        let left = timeout
            .saturating_sub(began.elapsed())
            .max(Duration::from_millis(1));
        let length = stream
            .set_read_timeout(Some(left))
            .and_then(|()| stream.read(&mut buffer))
            .map_err(failed)?;
        response.extend_from_slice(buffer.get(..length).unwrap_or(&buffer));
        if response.len() > LIMIT {
            let why = format!("more than {LIMIT} bytes");
            return Err(Failure::at(FailureKind::Oversized, "ask", socket).because(why));
        }
        if length == 0 {
            return Ok(response);
        }
        if began.elapsed() >= timeout {
            return Err(failed(io::ErrorKind::WouldBlock.into()));
        }
    }
}

/// Connects without blocking: a snapd that hangs may have a full backlog.
fn connect(socket: &Path) -> io::Result<UnixStream> {
    let flags = SockFlag::SOCK_CLOEXEC | SockFlag::SOCK_NONBLOCK;
    let descriptor = nix::sys::socket::socket(AddressFamily::Unix, SockType::Stream, flags, None)?;
    nix::sys::socket::connect(descriptor.as_raw_fd(), &UnixAddr::new(socket)?)?;
    let stream = UnixStream::from(descriptor);
    stream.set_nonblocking(false)?;
    Ok(stream)
}

#[cfg(test)]
mod tests;

//! snapd's answers, and a snapd that misbehaves.

use std::fs;
use std::os::unix::net::UnixListener;
use std::thread;

use super::*;

const GOOD: &str = "HTTP/1.0 200 OK\r\n\r\n{\"result\":{\"tracking-channel\":\"1.32/stable\"}}";

/// The channel, or the kind of failure, with this server.
fn channel_from(serve: impl FnOnce(UnixStream) + Send + 'static) -> Result<String, FailureKind> {
    let root = tempfile::tempdir().unwrap();
    fs::create_dir(root.path().join("run")).unwrap();
    let listener = UnixListener::bind(root.path().join(SOCKET)).unwrap();
    let server = thread::spawn(move || serve(listener.accept().unwrap().0));
    let channel = channel(root.path(), Duration::from_millis(300));
    server.join().unwrap();
    channel.map_err(|failure| failure.kind)
}

/// Reads the request and sends a response.
fn responds(response: impl Into<Vec<u8>>) -> impl FnOnce(UnixStream) + Send + 'static {
    let response = response.into();
    move |mut stream| {
        let mut request = [0; REQUEST.len()];
        stream.read_exact(&mut request).unwrap();
        assert_eq!(&request[..], REQUEST);
        // The client may have closed the connection already.
        let _ = stream.write_all(&response);
    }
}

/// Waits until the client closes the connection.
fn hold(mut stream: UnixStream) {
    let _ = stream.read_to_end(&mut Vec::new());
}

#[test]
fn the_channel_is_read() {
    assert_eq!(channel_from(responds(GOOD)).unwrap(), "1.32/stable");
}

#[test]
fn each_misbehaviour_has_its_failure() {
    use FailureKind::{Absent, Denied, Malformed, Oversized, Refused, Timeout};
    assert_eq!(
        channel_from(responds("HTTP/1.0 404 Not Found\r\n\r\n{}")),
        Err(Absent)
    );
    assert_eq!(
        channel_from(responds("HTTP/1.0 401 Unauthorized\r\n\r\n{}")),
        Err(Denied)
    );
    assert_eq!(
        channel_from(responds("HTTP/1.0 500 Oops\r\n\r\n{}")),
        Err(Refused)
    );
    assert_eq!(channel_from(responds("garbage")), Err(Malformed));
    assert_eq!(channel_from(responds(&GOOD[..40])), Err(Malformed));
    assert_eq!(
        channel_from(responds(vec![b'x'; 2 * LIMIT])),
        Err(Oversized)
    );
    assert_eq!(channel_from(hold), Err(Timeout));
    let endless = |mut stream: UnixStream| {
        while stream.write_all(b"x").is_ok() {
            thread::yield_now();
        }
    };
    assert!(matches!(channel_from(endless), Err(Timeout | Oversized)));
}

#[test]
fn without_snapd_there_is_no_channel() {
    let root = tempfile::tempdir().unwrap();
    assert_eq!(
        channel(root.path(), Duration::from_secs(1))
            .unwrap_err()
            .kind,
        FailureKind::Absent
    );
}

/// A snapd that hangs accepts no connections.
#[test]
fn a_full_backlog_is_a_timeout_at_once() {
    let root = tempfile::tempdir().unwrap();
    fs::create_dir(root.path().join("run")).unwrap();
    let path = root.path().join(SOCKET);
    let listener = UnixListener::bind(&path).unwrap();
    nix::sys::socket::listen(&listener, nix::sys::socket::Backlog::new(0).unwrap()).unwrap();
    let waiting: Vec<_> = (0..100).map_while(|_| connect(&path).ok()).collect();
    assert!(waiting.len() < 100, "the backlog is never full");
    assert_eq!(
        channel(root.path(), Duration::from_secs(60))
            .unwrap_err()
            .kind,
        FailureKind::Timeout
    );
}

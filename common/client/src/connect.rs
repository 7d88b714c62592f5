//! A TCP connection for another protocol than HTTP, made by the connector that reqwest uses.

use std::error::Error as _;
use std::future::ready;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use hyper::Uri;
use hyper_util::client::legacy::connect::HttpConnector;
use tokio::net::TcpStream;
use tower::{ServiceExt as _, service_fn};

/// The part of a deadline that may be spent on connecting.
pub(crate) fn share(deadline: Duration) -> Duration {
    deadline / 5 * 4
}

/// Connects to one of the addresses, within four fifths of `deadline`. IPv4 and IPv6 are tried side
/// by side (RFC 6555), and the addresses of one family share the time.
///
/// # Errors
/// No address accepts the connection in its time.
pub async fn connect(addresses: Vec<SocketAddr>, deadline: Duration) -> io::Result<TcpStream> {
    let resolver = service_fn(move |_| ready(io::Result::Ok(addresses.clone().into_iter())));
    let mut connector = HttpConnector::new_with_resolver(resolver);
    connector.set_connect_timeout(Some(share(deadline)));

    // Without a port in the URL, each address keeps its own.
    match connector.oneshot(Uri::from_static("http://server")).await {
        Ok(socket) => Ok(socket.into_inner()),
        Err(error) => Err(
            match error
                .source()
                .and_then(|cause| cause.downcast_ref::<io::Error>())
            {
                Some(cause) if cause.kind() == io::ErrorKind::TimedOut => cause.kind().into(),
                Some(cause) => io::Error::new(cause.kind(), cause.to_string()),
                None => io::Error::other(error),
            },
        ),
    }
}

#[cfg(test)]
mod tests {
    use tokio::net::{TcpListener, TcpSocket};
    use tokio::time::timeout;

    use super::*;

    const DEADLINE: Duration = Duration::from_secs(10);

    #[tokio::test]
    async fn an_address_that_stays_silent_does_not_hide_the_next_one() {
        // The kernel does not answer for a listener whose queue is full.
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
        let full = socket.listen(0).unwrap();
        let silent = full.local_addr().unwrap();
        let _queued = TcpStream::connect(silent).await.unwrap();
        let server = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let working = server.local_addr().unwrap();

        let connected = timeout(DEADLINE, connect(vec![silent, working], DEADLINE)).await;
        assert_eq!(connected.unwrap().unwrap().peer_addr().unwrap(), working);
    }

    #[tokio::test]
    async fn the_error_is_that_of_the_system() {
        let closed = TcpSocket::new_v4().unwrap();
        closed.bind(([127, 0, 0, 1], 0).into()).unwrap();
        let error = connect(vec![closed.local_addr().unwrap()], DEADLINE).await;
        assert!(
            error
                .unwrap_err()
                .to_string()
                .starts_with("Connection refused")
        );
    }
}

//! An encrypted connection for lettre. Its own TLS cannot trust the same certificates as the other
//! clients of the router.

use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::task::{Context, Poll};

use gjallarhorn_client::TlsStream;
use lettre::transport::smtp::client::AsyncTokioStream;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;

/// Two handles of one socket, because lettre does not give its own back for STARTTLS.
pub(super) fn duplicate(socket: TcpStream) -> io::Result<(TcpStream, TcpStream)> {
    let socket = socket.into_std()?;
    let copy = socket.try_clone()?;
    Ok((TcpStream::from_std(socket)?, TcpStream::from_std(copy)?))
}

/// A connection after the TLS handshake.
#[derive(Debug)]
pub(super) struct Encrypted {
    /// What is read first. lettre waits for a greeting, which a server does not repeat after
    /// STARTTLS.
    greeting: &'static [u8],
    stream: TlsStream<TcpStream>,
}

impl Encrypted {
    pub(super) fn new(stream: TlsStream<TcpStream>, has_greeted: bool) -> Encrypted {
        Encrypted {
            greeting: if has_greeted { b"220 ready\r\n" } else { b"" },
            stream,
        }
    }
}

impl AsyncTokioStream for Encrypted {
    fn peer_addr(&self) -> io::Result<SocketAddr> {
        self.stream.get_ref().0.peer_addr()
    }
}

impl AsyncRead for Encrypted {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        into: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if self.greeting.is_empty() {
            return Pin::new(&mut self.stream).poll_read(context, into);
        }
        Pin::new(&mut self.greeting).poll_read(context, into)
    }
}

impl AsyncWrite for Encrypted {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

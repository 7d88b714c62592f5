//! Asks a DNS server for the address of a name.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};
use std::time::Duration;

use gjallarhorn_service::Timestamp;

use super::connection::Deadline;
use crate::parse::dns::{self, Answer};

/// The port of DNS servers.
pub(crate) const PORT: u16 = 53;

/// Resolves `name` with the server, within `timeout`. Returns how long that took.
///
/// # Errors
/// It does not answer, or cannot resolve the name.
pub(crate) fn resolve(server: SocketAddr, name: &str, timeout: Duration) -> io::Result<Duration> {
    let any = match server.ip() {
        IpAddr::V4(_) => IpAddr::from(Ipv4Addr::UNSPECIFIED),
        IpAddr::V6(_) => Ipv6Addr::UNSPECIFIED.into(),
    };
    let socket = UdpSocket::bind((any, 0))?;
    // Only answers of this server are received, and an error if nothing listens there.
    socket.connect(server)?;
    let (began, deadline) = (Timestamp::now(), Deadline::after(timeout));
    let id = u16::try_from(began.monotonic.subsec_nanos() & 0xffff).unwrap_or_default();
    socket.send(&dns::question(id, name))?;
    let mut message = [0; 512];
    loop {
        match dns::answer(id, deadline.receive(&socket, &mut message)?) {
            Some(Answer::Resolved) => return Ok(began.elapsed()),
            Some(Answer::Failed(code)) => {
                return Err(io::Error::other(format!("the server answers {code}")));
            }
            None => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use std::thread;

    use super::*;

    /// Asks a server that first sends the answer to another question, and then one with this code.
    fn answered(code: u8) -> io::Result<Duration> {
        let server = UdpSocket::bind("127.0.0.1:0").unwrap();
        let address = server.local_addr().unwrap();
        thread::scope(|scope| {
            scope.spawn(move || {
                let mut message = [0; 512];
                let (length, client) = server.recv_from(&mut message).unwrap();
                message[2..4].copy_from_slice(&[0x81, 0x80 | code]);
                let mut other = message;
                other[0] = !other[0];
                other[3] = 0x85;
                server.send_to(&other[..length], client).unwrap();
                server.send_to(&message[..length], client).unwrap();
            });
            resolve(address, "example.com", Duration::from_secs(5))
        })
    }

    #[test]
    fn a_server_must_resolve_the_name() {
        assert!(answered(0).is_ok());
        assert!(answered(2).unwrap_err().to_string().contains("SERVFAIL"));
        let nobody = UdpSocket::bind("127.0.0.1:0")
            .unwrap()
            .local_addr()
            .unwrap();
        let error = resolve(nobody, "example.com", Duration::from_secs(5)).unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::ConnectionRefused);
    }
}

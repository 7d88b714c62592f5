//! Checks whether an address answers: by ping if the system allows it, otherwise by TCP.
//!
//! Linux lets users ping if their group is in `net.ipv4.ping_group_range` (icmp(7)). systemd allows
//! it to all, Debian 12 to nobody.

use std::io;
use std::net::{IpAddr, SocketAddr, TcpStream, UdpSocket};
use std::time::Duration;

use gjallarhorn_service::Timestamp;
use nix::sys::socket::{AddressFamily, SockFlag, SockProtocol, SockType, socket};

use super::connection::Deadline;

/// How an address was reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    /// By ICMP.
    Ping,
    /// By a TCP connection. One that is refused is an answer too.
    Tcp,
}

/// Waits for an answer of `address`, at most `timeout`. Without the right to ping, connects to
/// `ports` one after the other.
///
/// # Errors
/// There was no answer.
pub(crate) fn reach(
    address: IpAddr,
    ports: &[u16],
    timeout: Duration,
) -> (Way, io::Result<Duration>) {
    match ping(address, timeout) {
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => {
            (Way::Tcp, connect(address, ports, timeout))
        }
        outcome => (Way::Ping, outcome),
    }
}

/// Types of ICMP messages (RFC 792, RFC 4443).
const V4: [u8; 2] = [8, 0];
const V6: [u8; 2] = [128, 129];

/// Sends one echo request. The kernel adds the checksum and the identifier, and delivers only
/// answers to this socket.
fn ping(address: IpAddr, timeout: Duration) -> io::Result<Duration> {
    let (family, protocol, [request, reply]) = match address {
        IpAddr::V4(_) => (AddressFamily::Inet, SockProtocol::Icmp, V4),
        IpAddr::V6(_) => (AddressFamily::Inet6, SockProtocol::IcmpV6, V6),
    };
    let socket = UdpSocket::from(socket(
        family,
        SockType::Datagram,
        SockFlag::SOCK_CLOEXEC,
        protocol,
    )?);
    socket.connect(SocketAddr::new(address, 0))?;
    let (began, deadline) = (Timestamp::now(), Deadline::after(timeout));
    socket.send(&[request, 0, 0, 0, 0, 0, 0, 1])?;
    let mut answer = [0; 64];
    loop {
        if deadline
            .receive(&socket, &mut answer)?
            .starts_with(&[reply])
        {
            return Ok(began.elapsed());
        }
    }
}

fn connect(address: IpAddr, ports: &[u16], timeout: Duration) -> io::Result<Duration> {
    let mut last = io::Error::from(io::ErrorKind::TimedOut);
    for port in ports {
        let (began, share) = (
            Timestamp::now(),
            timeout / u32::try_from(ports.len()).unwrap_or(1),
        );
        match TcpStream::connect_timeout(&SocketAddr::new(address, *port), share) {
            Err(error) if error.kind() != io::ErrorKind::ConnectionRefused => last = error,
            _ => return Ok(began.elapsed()),
        }
    }
    Err(last)
}

#[cfg(test)]
mod tests {
    use std::net::{Ipv4Addr, Ipv6Addr};

    use super::*;

    #[test]
    fn this_machine_answers_in_every_way() {
        let wait = Duration::from_secs(5);
        for address in [
            IpAddr::from(Ipv4Addr::LOCALHOST),
            Ipv6Addr::LOCALHOST.into(),
        ] {
            // Nothing listens on port 1, which is an answer.
            assert!(connect(address, &[1], wait).is_ok(), "{address}");
            assert!(reach(address, &[1], wait).1.is_ok(), "{address}");
        }
    }
}

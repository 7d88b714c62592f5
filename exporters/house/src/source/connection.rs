//! A TCP connection with one deadline for everything: opening it, and all reading and writing.

use std::io::{self, Read, Write};
use std::net::{TcpStream, UdpSocket};
use std::time::Duration;

use gjallarhorn_service::Timestamp;

/// The time that is left until a deadline.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Deadline {
    began: Timestamp,
    timeout: Duration,
}

impl Deadline {
    /// A deadline that passes after `timeout`.
    #[must_use]
    pub(crate) fn after(timeout: Duration) -> Deadline {
        Deadline {
            began: Timestamp::now(),
            timeout,
        }
    }

    /// The time that is left.
    ///
    /// # Errors
    /// `TimedOut`: none.
    pub(crate) fn left(self) -> io::Result<Duration> {
        let left = self.timeout.saturating_sub(self.began.elapsed());
        if left.is_zero() {
            Err(timed_out())
        } else {
            Ok(left)
        }
    }

    /// The next datagram. `TimedOut` if none arrives before the deadline.
    pub(super) fn receive<'a>(
        self,
        socket: &UdpSocket,
        buffer: &'a mut [u8],
    ) -> io::Result<&'a [u8]> {
        socket.set_read_timeout(Some(self.left()?))?;
        let length = in_time(socket.recv(buffer))?;
        Ok(&buffer[..length])
    }
}

fn timed_out() -> io::Error {
    io::Error::new(io::ErrorKind::TimedOut, "no answer in time")
}

/// A connection.
#[derive(Debug)]
pub(crate) struct Connection {
    stream: TcpStream,
    deadline: Deadline,
}

impl Connection {
    /// Connects to the first address of `host` that accepts. Resolving the name has the deadline of
    /// the system's resolver.
    ///
    /// # Errors
    /// The name has no address, or none of them accepts.
    pub(crate) fn open(host: &str, port: u16, deadline: Deadline) -> io::Result<Connection> {
        let addresses = gjallarhorn_client::addresses(host, port)?;
        let mut last = io::Error::new(io::ErrorKind::NotFound, "the name has no address");
        for (index, address) in addresses.iter().enumerate() {
            let share = deadline.left()? / u32::try_from(addresses.len() - index).unwrap_or(1);
            match TcpStream::connect_timeout(address, share.max(Duration::from_millis(1))) {
                Ok(stream) => {
                    // Otherwise a message waits until the server has confirmed the one before,
                    // which may take 40 ms.
                    stream.set_nodelay(true)?;
                    return Ok(Connection { stream, deadline });
                }
                Err(error) => last = error,
            }
        }
        Err(last)
    }
}

/// A timeout of the socket has the error `WouldBlock`, which says nothing to people.
fn in_time<T>(outcome: io::Result<T>) -> io::Result<T> {
    outcome.map_err(|error| {
        if error.kind() == io::ErrorKind::WouldBlock {
            timed_out()
        } else {
            error
        }
    })
}

impl Read for Connection {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.stream.set_read_timeout(Some(self.deadline.left()?))?;
        in_time(self.stream.read(buffer))
    }
}

impl Write for Connection {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.stream.set_write_timeout(Some(self.deadline.left()?))?;
        in_time(self.stream.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stream.flush()
    }
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;

    /// A server that accepts and is silent.
    #[test]
    fn a_silent_server_ends_at_the_deadline() {
        let server = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = server.local_addr().unwrap().port();
        let mut connection = Connection::open(
            "127.0.0.1",
            port,
            Deadline::after(Duration::from_millis(50)),
        )
        .unwrap();
        assert!(connection.stream.nodelay().unwrap());
        assert_eq!(
            connection.read(&mut [0; 9]).unwrap_err().kind(),
            io::ErrorKind::TimedOut
        );
        assert_eq!(
            connection.write(b"x").unwrap_err().kind(),
            io::ErrorKind::TimedOut,
            "nothing is left of the time"
        );
        drop(server);
        let refused = Connection::open("127.0.0.1", port, Deadline::after(Duration::from_secs(5)));
        assert_eq!(
            refused.unwrap_err().kind(),
            io::ErrorKind::ConnectionRefused
        );
    }
}

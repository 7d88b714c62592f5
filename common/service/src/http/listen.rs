//! The sockets on which a program listens.

use std::io;
use std::net::{SocketAddr, TcpListener, ToSocketAddrs};

use crate::failure::{Failure, FailureKind};

/// Bound sockets that do not accept connections yet.
#[derive(Debug)]
pub struct Listeners {
    pub(super) sockets: Vec<TcpListener>,
}

impl Listeners {
    /// Binds every address: `127.0.0.1:9134`, `[::1]:9134`, or `:9134` for all addresses of both
    /// families.
    ///
    /// # Errors
    /// `malformed`: not an address; `refused`: the address is in use or does not belong to this
    /// machine.
    pub fn bind(addresses: &[String]) -> Result<Listeners, Failure> {
        let mut listeners = Listeners::bound(Vec::new());
        for address in addresses {
            let socket = bind_one(address, &listeners.addresses())?;
            listeners.sockets.push(socket);
        }
        Ok(listeners)
    }

    /// Binds these addresses in place of the present ones. No clone may be open.
    ///
    /// # Errors
    /// As [`Listeners::bind`]. The present addresses stay then.
    pub fn rebind(&mut self, addresses: &[String]) -> Result<(), Failure> {
        // A socket must be closed before another address can have its port.
        let mut closed = Vec::new();
        self.sockets.retain(|socket| match socket.local_addr() {
            Ok(own) if addresses.iter().any(|address| has_port_of(address, own)) => {
                closed.push(own);
                false
            }
            _ => true,
        });

        let failure = match Listeners::bind(addresses) {
            Ok(listeners) => {
                *self = listeners;
                return Ok(());
            }
            Err(failure) => failure,
        };

        for address in closed {
            match TcpListener::bind(address) {
                Ok(socket) => self.sockets.push(socket),
                Err(error) => tracing::error!(%address, %error, "cannot listen here again"),
            }
        }
        Err(failure)
    }

    /// The sockets that systemd passed to this process (`LISTEN_FDS`), if there are any.
    ///
    /// # Errors
    /// `unsupported`: one of them is not a TCP listener.
    pub fn from_systemd() -> Result<Option<Listeners>, Failure> {
        let mut passed = listenfd::ListenFd::from_env();
        let mut sockets = Vec::new();
        for index in 0..passed.len() {
            let socket = passed.take_tcp_listener(index).map_err(|error| {
                Failure::new(
                    FailureKind::Unsupported,
                    "take",
                    format!("socket {index} of systemd"),
                )
                .because(error)
            })?;
            sockets.extend(socket);
        }
        Ok(if sockets.is_empty() {
            None
        } else {
            Some(Listeners { sockets })
        })
    }

    /// Sockets bound by the caller, for tests.
    #[must_use]
    pub fn bound(sockets: Vec<TcpListener>) -> Listeners {
        Listeners { sockets }
    }

    /// The same sockets once more. They stay open until both are dropped.
    ///
    /// # Errors
    /// The process has too many open files.
    pub fn try_clone(&self) -> io::Result<Listeners> {
        let sockets: io::Result<Vec<_>> = self.sockets.iter().map(TcpListener::try_clone).collect();
        Ok(Listeners { sockets: sockets? })
    }

    /// The addresses, with the actual port where port 0 was given.
    #[must_use]
    pub fn addresses(&self) -> Vec<SocketAddr> {
        self.sockets
            .iter()
            .filter_map(|socket| socket.local_addr().ok())
            .collect()
    }
}

fn has_port_of(address: &str, other: SocketAddr) -> bool {
    let port = address.rsplit(':').next().unwrap_or_default();
    port.parse() == Ok(other.port())
}

/// `earlier` are the addresses of the same list that are bound already.
fn bind_one(address: &str, earlier: &[SocketAddr]) -> Result<TcpListener, Failure> {
    let failed = |kind, why: String| Failure::new(kind, "listen on", address).because(why);
    let resolved = resolve(address).map_err(|error| {
        let why = match error.kind() {
            io::ErrorKind::InvalidInput => {
                "expected HOST:PORT or :PORT, such as 127.0.0.1:9134".to_owned()
            }
            _ => error.to_string(),
        };
        failed(FailureKind::Malformed, why)
    })?;
    TcpListener::bind(resolved.as_slice()).map_err(|error| {
        let why = match error.kind() {
            io::ErrorKind::AddrInUse => in_use(address, earlier),
            io::ErrorKind::AddrNotAvailable => {
                "this machine does not have this address; `ip address` lists those it has".into()
            }
            _ => error.to_string(),
        };
        failed(FailureKind::Refused, why)
    })
}

/// The error for an address in use. Both programs have the flag `--web.listen-address`, which
/// overrides their configuration.
fn in_use(address: &str, earlier: &[SocketAddr]) -> String {
    if let Some(own) = earlier.iter().find(|own| has_port_of(address, **own)) {
        return format!("it overlaps with {own} in the same list. Keep one of the two");
    }

    let port = address.rsplit(':').next().unwrap_or_default();
    format!(
        "another program uses this port. `sudo ss -ltnp 'sport = :{port}'` shows which; use --web.listen-address to listen on \
         another address"
    )
}

/// `:9134` is every address of both families, or of IPv4 alone where the kernel has no IPv6.
fn resolve(address: &str) -> io::Result<Vec<SocketAddr>> {
    let choices = if address.starts_with(':') {
        vec![format!("[::]{address}"), format!("0.0.0.0{address}")]
    } else {
        vec![address.to_owned()]
    };
    let mut resolved = Vec::new();
    for choice in choices {
        resolved.extend(choice.to_socket_addrs()?);
    }
    Ok(resolved)
}

//! Forwards a loopback port of this machine to a port of a host, so that a test or Prometheus can
//! reach a program there even while the host is disconnected from the network. [`HostPort`]
//! forwards in the other direction.

use std::io;
use std::net::{Ipv4Addr, Shutdown, TcpListener, TcpStream};
use std::os::fd::OwnedFd;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context, Result};

use crate::namespaces::Namespaces;

/// A forwarded port. Forwarding ends when this is dropped.
#[derive(Debug)]
pub struct PortForward {
    port: u16,
    stopped: Arc<AtomicBool>,
}

impl PortForward {
    /// Forwards a free port to `host_port` on the loopback interface of a host.
    ///
    /// # Errors
    /// When there is no free port.
    pub fn start(host: &Namespaces, host_port: u16) -> Result<Self> {
        let listener =
            TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).context("bind a loopback port")?;
        let port = listener.local_addr()?.port();
        let stopped = Arc::new(AtomicBool::new(false));
        let (pid, stop) = (host.pid(), Arc::clone(&stopped));
        // The listener stays in the network where it was bound. New connections of this thread are
        // made in the host's network.
        std::thread::spawn(move || {
            Namespaces::enter_network(pid).map(|()| serve(&listener, host_port, &stop))
        });
        Ok(Self { port, stopped })
    }

    /// The port on this machine.
    #[must_use]
    pub fn port(&self) -> u16 {
        self.port
    }
}

impl Drop for PortForward {
    fn drop(&mut self) {
        self.stopped.store(true, Ordering::Relaxed);
        drop(TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)));
    }
}

/// A port on all addresses of a host, forwarded to a loopback port of this machine. It is closed
/// when this is dropped.
#[derive(Debug)]
pub struct HostPort {
    /// The socket that listens. Only a stream can be shut down.
    socket: TcpStream,
    stopped: Arc<AtomicBool>,
}

impl HostPort {
    /// Forwards `host_port` of a host to `port` here.
    ///
    /// # Errors
    /// When that port is in use on the host.
    pub fn open(host: &Namespaces, host_port: u16, port: u16) -> Result<Self> {
        let pid = host.pid();
        let binding = std::thread::spawn(move || {
            Namespaces::enter_network(pid)?;
            TcpListener::bind((Ipv4Addr::UNSPECIFIED, host_port)).context("bind a port of the host")
        });
        let listener = binding
            .join()
            .ok()
            .context("the thread that binds has panicked")??;
        let socket = TcpStream::from(OwnedFd::from(listener.try_clone()?));
        let stopped = Arc::new(AtomicBool::new(false));
        let stop = Arc::clone(&stopped);
        std::thread::spawn(move || serve(&listener, port, &stop));
        Ok(Self { socket, stopped })
    }
}

impl Drop for HostPort {
    fn drop(&mut self) {
        self.stopped.store(true, Ordering::Relaxed);
        drop(self.socket.shutdown(Shutdown::Both));
    }
}

fn serve(listener: &TcpListener, host_port: u16, stopped: &AtomicBool) {
    for client in listener.incoming() {
        if stopped.load(Ordering::Relaxed) {
            return;
        }
        // If nothing listens on the host's port, the client's connection is closed.
        if let (Ok(client), Ok(host)) =
            (client, TcpStream::connect((Ipv4Addr::LOCALHOST, host_port)))
        {
            drop(copy_both_ways(&client, &host));
        }
    }
}

/// Copies both directions, each until it ends.
fn copy_both_ways(client: &TcpStream, host: &TcpStream) -> io::Result<()> {
    for (mut from, mut to) in [
        (client.try_clone()?, host.try_clone()?),
        (host.try_clone()?, client.try_clone()?),
    ] {
        std::thread::spawn(move || {
            drop(io::copy(&mut from, &mut to));
            drop(to.shutdown(Shutdown::Write));
        });
    }
    Ok(())
}

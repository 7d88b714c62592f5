//! Accepts connections and serves a site on them.

use std::future::Future;
use std::io;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, watch};

use super::connection;
use super::dispatcher::Dispatcher;
use super::listen::Listeners;
use super::site::Site;
use super::timeouts::{Limits, Phase};
use super::web_config::WebConfig;
use crate::failure::{Failure, FailureKind};

/// The pause after a failed accept, for example when no file descriptors are left.
const ACCEPT_PAUSE: Duration = Duration::from_millis(200);

/// An HTTP server: a site and its sockets.
pub(crate) struct Server {
    site: Site,
    listeners: Listeners,
    limits: Limits,
    web_config: Option<WebConfig>,
}

impl Server {
    /// A server that accepts connections once [`Server::run`] is called.
    #[must_use]
    pub(crate) fn new(site: Site, listeners: Listeners, limits: Limits) -> Server {
        Server {
            site,
            listeners,
            limits,
            web_config: None,
        }
    }

    /// Sets TLS, users and headers.
    #[must_use]
    pub(crate) fn web_config(mut self, web_config: Option<WebConfig>) -> Server {
        self.web_config = web_config;
        self
    }

    /// Serves until `end` completes, then waits for running requests, at most [`Limits::drain`].
    ///
    /// # Errors
    /// `refused`: a socket or a thread cannot be used.
    pub(crate) async fn run(self, end: impl Future<Output = ()>) -> Result<(), Failure> {
        let protection = self.web_config.map(WebConfig::follow).transpose()?;
        let dispatcher = Arc::new(Dispatcher::new(self.site, self.limits, protection));
        let (ending, ended) = watch::channel(false);
        let mut tasks = Vec::new();
        for socket in self.listeners.sockets {
            let listener = into_tokio(socket).map_err(|error| {
                Failure::new(FailureKind::Refused, "listen on", "a bound socket").because(error)
            })?;
            tasks.push(tokio::spawn(accept(
                listener,
                Arc::clone(&dispatcher),
                ended.clone(),
            )));
        }
        end.await;
        ending.send_replace(true);
        dispatcher.drained().await;
        for task in tasks {
            task.abort();
            // Its socket is closed only then, and the program may want the port again.
            let _ = task.await;
        }
        Ok(())
    }
}

fn into_tokio(socket: std::net::TcpListener) -> io::Result<TcpListener> {
    socket.set_nonblocking(true)?;
    TcpListener::from_std(socket)
}

/// Accepts one connection after the other. While all are in use, new ones wait in the queue of the
/// kernel.
async fn accept(
    listener: TcpListener,
    dispatcher: Arc<Dispatcher>,
    mut ended: watch::Receiver<bool>,
) {
    let stop = ended.clone();
    let mut end = pin!(ended.wait_for(|ended| *ended));
    loop {
        let arrival = async {
            let connection = listener.accept().await;
            Some((dispatcher.connections.take().await?, connection))
        };
        let arrival = tokio::select! {
            _ = &mut end => return,
            arrival = arrival => arrival,
        };
        match arrival {
            Some((place, Ok((stream, peer)))) => {
                admit(place, stream, peer, &dispatcher, stop.clone());
                // The new connection can read a request that has already arrived, before it could
                // be closed for the next one.
                tokio::task::yield_now().await;
            }
            Some((_, Err(_))) => tokio::time::sleep(ACCEPT_PAUSE).await,
            None => return,
        }
    }
}

fn admit(
    place: OwnedSemaphorePermit,
    stream: TcpStream,
    peer: SocketAddr,
    dispatcher: &Arc<Dispatcher>,
    ended: watch::Receiver<bool>,
) {
    let _ = stream.set_nodelay(true);
    let (phase, served_by) = (Phase::new(), Arc::clone(dispatcher));
    let waiting = phase.clone();
    let task = tokio::spawn(async move {
        match served_by.protection.clone() {
            None => connection::serve(stream, peer, waiting, served_by, ended).await,
            Some(protection) => {
                let handshake =
                    tokio::time::timeout(served_by.limits.header, protection.accept(stream));
                if let Ok(Ok(stream)) = handshake.await {
                    connection::serve(stream, peer, waiting, served_by, ended).await;
                }
            }
        }
        drop(place);
    });
    dispatcher.connections.remember(phase, task.abort_handle());
}

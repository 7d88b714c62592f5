//! Accepts connections and serves a site on them.

use std::future::Future;
use std::io;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, watch};
use tokio::task::JoinSet;

use super::connection;
use super::dispatcher::Dispatcher;
use super::listen::Listeners;
use super::request::Ends;
use super::site::Site;
use super::timeouts::{Limits, Phase};
use super::web_config::WebConfig;
use crate::failure::{Failure, FailureKind};

/// The pause after a failed accept, for example when no file descriptors are left.
const ACCEPT_PAUSE: Duration = Duration::from_millis(200);

/// An HTTP server for one site. The sockets on which it accepts connections may change.
pub(crate) struct Server {
    dispatcher: Arc<Dispatcher>,
}

impl Server {
    /// A server with the TLS, users and headers of `web_config`. Must be called inside the runtime.
    ///
    /// # Errors
    /// `refused`: a thread cannot be started.
    pub(crate) fn new(
        site: Site,
        limits: Limits,
        web_config: Option<WebConfig>,
    ) -> Result<Server, Failure> {
        let protection = web_config.map(WebConfig::follow).transpose()?;
        let dispatcher = Arc::new(Dispatcher::new(site, limits, protection));
        Ok(Server { dispatcher })
    }

    /// Accepts connections until `end` completes, and then closes the sockets. Requests that have
    /// begun go on.
    ///
    /// # Errors
    /// `refused`: a socket cannot be used.
    pub(crate) async fn accept_until<T>(
        &self,
        listeners: Listeners,
        end: impl Future<Output = T>,
    ) -> Result<T, Failure> {
        let (ending, ended) = watch::channel(false);
        let mut tasks = JoinSet::new();
        for socket in listeners.sockets {
            let listener = into_tokio(socket).map_err(|error| {
                Failure::new(FailureKind::Refused, "listen on", "a bound socket").because(error)
            })?;
            tasks.spawn(accept(
                listener,
                Arc::clone(&self.dispatcher),
                ended.clone(),
            ));
        }

        let value = end.await;
        ending.send_replace(true);
        // A socket is closed only when its task has ended, and the program may want the port again.
        tasks.shutdown().await;
        Ok(value)
    }

    /// Waits for the requests that have begun, at most [`Limits::drain`].
    pub(crate) async fn drained(&self) {
        self.dispatcher.drained().await;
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
    // A guard may decide by the port, so no connection is served without it.
    let Ok(local) = stream.local_addr() else {
        return;
    };
    let port = local.port();
    let ends = Ends { peer, port };

    let _ = stream.set_nodelay(true);
    let (phase, served_by) = (Phase::new(), Arc::clone(dispatcher));
    let waiting = phase.clone();
    let task = tokio::spawn(async move {
        match served_by.protection.clone() {
            None => connection::serve(stream, ends, waiting, served_by, ended).await,
            Some(protection) => {
                let handshake =
                    tokio::time::timeout(served_by.limits.header, protection.accept(stream));
                if let Ok(Ok(stream)) = handshake.await {
                    connection::serve(stream, ends, waiting, served_by, ended).await;
                }
            }
        }
        drop(place);
    });
    dispatcher.connections.remember(phase, task.abort_handle());
}

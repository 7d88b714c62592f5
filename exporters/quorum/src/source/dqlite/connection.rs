//! One TLS connection to a peer, and the requests on it.
//!
//! The system's resolver cannot be interrupted, so it runs on a thread of its own. If a lookup
//! takes too long, the next probe waits for the same lookup instead of starting another.

use std::net::{SocketAddr, ToSocketAddrs as _};
use std::sync::Arc;
use std::time::Duration;
use std::{fmt, io};

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::task::JoinHandle;
use tokio::time::{Instant, timeout};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

use super::failure::{PeerFailure, ProbeError, Step};
use crate::parse::wire::{HEAD_BYTES, HELLO, Head, Request};
use crate::source::identity::Identity;

#[derive(Debug)]
pub(super) struct Connection {
    stream: TlsStream<TcpStream>,
    identity: Arc<Identity>,
    /// Whether the protocol version was sent.
    hello_sent: bool,
}

/// Connects to the first address that accepts. Each address has an equal share of the time.
pub(crate) async fn connect_first(
    addresses: &[SocketAddr],
    limit: Duration,
) -> Result<TcpStream, ProbeError> {
    let share = limit / u32::try_from(addresses.len()).unwrap_or(1).max(1);
    let mut last = ProbeError::timeout(Step::Connect);
    for address in addresses {
        match timeout(share, TcpStream::connect(address)).await {
            Ok(Ok(stream)) => return Ok(stream),
            Ok(Err(error)) => last = ProbeError::io(Step::Connect, &error),
            Err(_) => last = ProbeError::timeout(Step::Connect),
        }
    }
    Err(last)
}

impl Connection {
    /// Does the TLS handshake.
    pub(super) async fn handshake(
        stream: TcpStream,
        identity: &Arc<Identity>,
        limit: Duration,
    ) -> Result<Connection, ProbeError> {
        let _ = stream.set_nodelay(true);
        let connector = TlsConnector::from(Arc::clone(&identity.tls));
        let handshake = connector.connect(identity.server_name.clone(), stream);
        let stream = timeout(limit, handshake)
            .await
            .map_err(|_| ProbeError::timeout(Step::Tls))?;
        let stream = stream.map_err(|error| ProbeError::io(Step::Tls, &error))?;
        Ok(Connection {
            stream,
            identity: Arc::clone(identity),
            hello_sent: false,
        })
    }

    /// Whether it was opened with this identity, and not with one that was replaced since.
    pub(super) fn uses(&self, identity: &Arc<Identity>) -> bool {
        Arc::ptr_eq(&self.identity, identity)
    }

    /// Sends a request and reads the whole response. Returns also how long that took.
    pub(super) async fn send(
        &mut self,
        request: Request,
        limit: Duration,
    ) -> Result<(Head, Vec<u8>, Duration), ProbeError> {
        let step = Step::Request(request);
        let began = Instant::now();
        let exchange = timeout(limit, self.exchange(request, step)).await;
        let (head, body) = exchange.map_err(|_| ProbeError::timeout(step))??;
        Ok((head, body, began.elapsed()))
    }

    async fn exchange(
        &mut self,
        request: Request,
        step: Step,
    ) -> Result<(Head, Vec<u8>), ProbeError> {
        let failed = |error: io::Error| ProbeError::io(step, &error);
        let hello = if self.hello_sent { &[][..] } else { &HELLO };
        self.stream
            .write_all(&[hello, &request.encoded()].concat())
            .await
            .map_err(failed)?;
        self.hello_sent = true;
        self.stream.flush().await.map_err(failed)?;
        let mut head = [0; HEAD_BYTES];
        self.stream.read_exact(&mut head).await.map_err(failed)?;
        let head = Head::decode(head).map_err(|error| ProbeError::invalid_response(step, error))?;
        let mut body = vec![0; head.body_bytes];
        self.stream.read_exact(&mut body).await.map_err(failed)?;
        Ok((head, body))
    }
}

/// At most this many addresses of a name are tried.
const MAX_ADDRESSES: usize = 4;

/// A function that resolves `host:port`. It may block.
#[derive(Clone)]
pub(crate) struct Resolver(Arc<Resolve>);

type Resolve = dyn Fn(&str) -> io::Result<Vec<SocketAddr>> + Send + Sync;

impl Resolver {
    /// Another resolver than the system's.
    pub(crate) fn new(
        resolve: impl Fn(&str) -> io::Result<Vec<SocketAddr>> + Send + Sync + 'static,
    ) -> Resolver {
        Resolver(Arc::new(resolve))
    }
}

impl Default for Resolver {
    /// The system's resolver.
    fn default() -> Resolver {
        Resolver::new(|address| {
            match address
                .rsplit_once(':')
                .map(|(host, port)| (host, port.parse()))
            {
                Some((host, Ok(port))) if !host.starts_with('[') => {
                    gjallarhorn_client::addresses(host, port)
                }
                _ => Ok(address.to_socket_addrs()?.collect()),
            }
        })
    }
}

impl fmt::Debug for Resolver {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Resolver")
    }
}

/// The threads that resolve host names.
static LOOKUPS: gjallarhorn_client::Blocking =
    gjallarhorn_client::Blocking::new("quorum-lookup", 4);

/// The lookup of one peer, if it has not finished yet.
#[derive(Debug, Default)]
pub(crate) struct Lookup(Option<JoinHandle<io::Result<Vec<SocketAddr>>>>);

impl Lookup {
    /// The addresses of a peer; at least one.
    pub(crate) async fn resolve(
        &mut self,
        address: &str,
        resolver: &Resolver,
        limit: Duration,
    ) -> Result<Vec<SocketAddr>, ProbeError> {
        if let Ok(address) = address.parse() {
            return Ok(vec![address]);
        }
        let mut running = self.0.take().unwrap_or_else(|| {
            let (resolver, address) = (resolver.clone(), address.to_owned());
            tokio::spawn(async { LOOKUPS.run(move || (resolver.0)(&address)).await.flatten() })
        });
        let Ok(found) = timeout(limit, &mut running).await else {
            self.0 = Some(running);
            return Err(failed("the lookup takes too long"));
        };
        let mut found = found
            .map_err(|_| failed("the lookup failed"))?
            .map_err(|error| failed(error.to_string()))?;
        found.truncate(MAX_ADDRESSES);
        if found.is_empty() {
            Err(failed("the name has no address"))
        } else {
            Ok(found)
        }
    }
}

fn failed(detail: impl Into<String>) -> ProbeError {
    ProbeError::new(PeerFailure::Dns, Step::Resolve, detail)
}

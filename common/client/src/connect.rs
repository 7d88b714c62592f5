//! Opens a connection: DNS lookup, TCP, a tunnel through a proxy, TLS and HTTP.

use std::future::Future;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use bytes::Bytes;
use http_body_util::Full;
use hyper::client::conn::http1::{self, SendRequest};
use hyper::header::{HOST, PROXY_AUTHORIZATION};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::time::{Instant, timeout, timeout_at};

use crate::error::{Error, ErrorKind, Stage, innermost};
use crate::lookup::lookup;
use crate::message::Peer;
use crate::proxy::{Proxy, are_local};
use crate::settings::Settings;
use crate::tls::Tls;

/// A future whose code is in this crate. The body of a plain `async fn` is compiled again in each
/// crate that awaits it.
pub(crate) type Boxed<'a, T> =
    std::pin::Pin<Box<dyn Future<Output = Result<T, Error>> + Send + 'a>>;

/// The largest size of the headers of a response.
const HEAD_BYTES: usize = 64 * 1024;
/// How long the DNS may take to say that a name is local. Behind a proxy it may never answer for
/// other names.
const LOCAL_LOOKUP: Duration = Duration::from_secs(1);

/// A request as it is sent.
pub(crate) type Wire = hyper::Request<Full<Bytes>>;

/// An open connection. A task of the runtime reads and writes the bytes.
#[derive(Debug)]
pub(crate) struct Connection {
    pub(crate) sender: SendRequest<Full<Bytes>>,
    /// The proxy that gets the requests themselves. There is none in a tunnel.
    proxy: Option<Proxy>,
}

impl Connection {
    /// The request for this connection: a proxy needs the whole URL, and its own password.
    pub(crate) fn addressed(&self, wire: &Wire, peer: &Peer) -> Result<Wire, Error> {
        let mut wire = wire.clone();
        if let Some(proxy) = &self.proxy {
            let url = format!("{}{}", peer.origin(), wire.uri());
            *wire.uri_mut() = url
                .parse()
                .map_err(|_| Error::unusable("the URL is invalid"))?;
            wire.headers_mut().extend(
                proxy
                    .authorization
                    .clone()
                    .map(|value| (PROXY_AUTHORIZATION, value)),
            );
        }
        Ok(wire)
    }
}

/// Waits for one step, at most until the deadline of the request.
pub(crate) async fn within<T>(
    deadline: Instant,
    stage: Stage,
    step: impl Future<Output = T>,
) -> Result<T, Error> {
    timeout_at(deadline, step)
        .await
        .map_err(|_| Error::new(ErrorKind::Timeout, stage, waited_for(stage)))
}

fn waited_for(stage: Stage) -> &'static str {
    match stage {
        Stage::Prepare | Stage::Resolve => "its name was not resolved in time",
        Stage::Connect => "it did not accept the connection in time",
        Stage::Handshake => "it did not finish the handshake in time",
        Stage::Exchange => "it did not answer in time",
    }
}

/// Opens a connection.
pub(crate) async fn connect(
    peer: &Peer,
    tls: &Tls,
    settings: &Settings,
    deadline: Instant,
) -> Result<Connection, Error> {
    let Some(proxy) = proxy(peer, settings).await else {
        let addresses = within(deadline, Stage::Resolve, resolve(peer)).await??;
        if !peer.tls {
            allow_plain(&addresses, settings)?;
        }
        return handshakes(open(&addresses, deadline).await?, peer, tls, deadline).await;
    };
    let named = |error: Error| error.of_proxy(&proxy.peer.authority());
    let stream = async {
        open(
            &within(deadline, Stage::Resolve, resolve(&proxy.peer)).await??,
            deadline,
        )
        .await
    };
    let stream = stream.await.map_err(named)?;
    if !peer.tls {
        return Ok(Connection {
            sender: http_handshake(stream).await?,
            proxy: Some(proxy),
        });
    }
    let tunnel = within(deadline, Stage::Connect, tunnel(stream, peer, &proxy))
        .await
        .flatten()
        .map_err(named)?;
    handshakes(tunnel, peer, tls, deadline).await
}

/// The proxy, if the peer is on the internet and may be reached there.
async fn proxy(peer: &Peer, settings: &Settings) -> Option<Proxy> {
    let proxy = settings
        .proxies
        .of(peer)
        .filter(|_| peer.tls || settings.plain_anywhere)?;
    let is_local =
        matches!(timeout(LOCAL_LOOKUP, resolve(peer)).await, Ok(Ok(found)) if are_local(&found));
    (!is_local).then_some(proxy)
}

/// Asks a proxy for a tunnel to the peer (RFC 9110, 9.3.6).
async fn tunnel(stream: TcpStream, peer: &Peer, proxy: &Proxy) -> Result<TokioIo<Upgraded>, Error> {
    let failed = |detail: String| Error::new(ErrorKind::Connect, Stage::Connect, detail);
    let request = hyper::Request::connect(peer.authority())
        .header(HOST, peer.authority())
        .body(Full::default());
    let mut request = request.map_err(|_| Error::unusable("this is not a valid host name"))?;
    request.headers_mut().extend(
        proxy
            .authorization
            .clone()
            .map(|value| (PROXY_AUTHORIZATION, value)),
    );
    let mut sender = http_handshake(stream).await?;
    let response = sender
        .send_request(request)
        .await
        .map_err(|error| failed(innermost(&error)))?;
    if !response.status().is_success() {
        return Err(failed(format!(
            "it refuses the connection with status {}",
            response.status().as_u16()
        )));
    }
    hyper::upgrade::on(response)
        .await
        .map(TokioIo::new)
        .map_err(|error| failed(innermost(&error)))
}

/// The addresses of a peer.
async fn resolve(peer: &Peer) -> Result<Vec<SocketAddr>, Error> {
    let failed = |detail: String| Error::new(ErrorKind::Dns, Stage::Resolve, detail);
    let found = lookup(&peer.host, peer.port)
        .await
        .map_err(|error| failed(error.to_string()))?;
    if found.is_empty() {
        return Err(failed("the name has no address".into()));
    }
    Ok(found)
}

/// Whether the settings allow `http://` to these addresses.
pub(crate) fn allow_plain(addresses: &[SocketAddr], settings: &Settings) -> Result<(), Error> {
    let (is_allowed, place) = match settings.plain_local {
        true => (are_local(addresses), "in the local network"),
        false => (
            addresses.iter().all(|address| address.ip().is_loopback()),
            "to this machine",
        ),
    };
    if is_allowed || settings.plain_anywhere {
        return Ok(());
    }
    Err(Error::unusable(format!(
        "http:// is only allowed {place}, because it would send secrets without encryption"
    )))
}

async fn open(addresses: &[SocketAddr], deadline: Instant) -> Result<TcpStream, Error> {
    let stream = within(deadline, Stage::Connect, connect_any(addresses, deadline)).await??;
    let _ = stream.set_nodelay(true);
    Ok(stream)
}

/// Tries the addresses one after the other. Each gets an equal share of the remaining time, so that
/// there is time for the next one.
async fn connect_any(addresses: &[SocketAddr], deadline: Instant) -> Result<TcpStream, Error> {
    let mut last = io::Error::from(io::ErrorKind::TimedOut);
    for (index, address) in addresses.iter().enumerate() {
        let left = deadline.saturating_duration_since(Instant::now());
        let share = left / u32::try_from(addresses.len() - index).unwrap_or(1);
        match tokio::time::timeout(share, TcpStream::connect(address)).await {
            Ok(Ok(stream)) => return Ok(stream),
            Ok(Err(error)) => last = error,
            Err(_) => last = io::ErrorKind::TimedOut.into(),
        }
    }
    let kind = if last.kind() == io::ErrorKind::TimedOut {
        ErrorKind::Timeout
    } else {
        ErrorKind::Connect
    };
    Err(Error::new(kind, Stage::Connect, last.to_string()))
}

/// The handshakes of TLS, if the peer has it, and of HTTP.
async fn handshakes(
    stream: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
    peer: &Peer,
    tls: &Tls,
    deadline: Instant,
) -> Result<Connection, Error> {
    let sender = match peer.tls {
        true => {
            http_handshake(
                within(
                    deadline,
                    Stage::Handshake,
                    tls.handshake(&peer.host, stream),
                )
                .await??,
            )
            .await?
        }
        false => http_handshake(stream).await?,
    };
    Ok(Connection {
        sender,
        proxy: None,
    })
}

async fn http_handshake(
    stream: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
) -> Result<SendRequest<Full<Bytes>>, Error> {
    let handshake = http1::Builder::new()
        .max_buf_size(HEAD_BYTES)
        .handshake(TokioIo::new(stream))
        .await;
    let (sender, connection) = handshake
        .map_err(|error| Error::new(ErrorKind::Reset, Stage::Handshake, innermost(&error)))?;
    tokio::spawn(async move {
        // The request that waits for a response gets the error.
        let _ = connection.with_upgrades().await;
    });
    Ok(sender)
}

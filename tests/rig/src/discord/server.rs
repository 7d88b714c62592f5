//! The sockets of a fake server: plain and TLS, on a thread and a runtime of their own.

#![expect(clippy::disallowed_methods, reason = "the peer lives in real time")]

use std::convert::Infallible;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::body::Incoming;
use hyper::service::service_fn;
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::oneshot;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;
use tokio_tungstenite::tungstenite::protocol::Role;

use super::answer::{Answer, Reaction};
use super::request::Asked;

/// The listeners; closed when dropped.
#[derive(Debug)]
pub(crate) struct Server {
    pub(crate) plain: SocketAddr,
    pub(crate) secure: SocketAddr,
    pub(crate) ca_pem: String,
    stop: Option<oneshot::Sender<()>>,
    thread: Option<JoinHandle<()>>,
}

/// Answers a request, given the time since the start.
type React = Arc<dyn Fn(Duration, &Asked) -> Reaction + Send + Sync>;
/// Takes a WebSocket, given the query of its URL. It is called on the server's runtime.
pub(crate) type Sockets = Arc<dyn Fn(Socket, &Asked) + Send + Sync>;
pub(crate) type Socket = WebSocketStream<TokioIo<Upgraded>>;

#[derive(Clone)]
struct Shared {
    react: React,
    sockets: Option<Sockets>,
}

impl Server {
    pub(crate) fn start(address: SocketAddr, react: React) -> Result<Self> {
        Self::with_sockets(address, react, None)
    }

    pub(crate) fn with_sockets(
        address: SocketAddr,
        react: React,
        sockets: Option<Sockets>,
    ) -> Result<Self> {
        let state = Shared { react, sockets };
        let (tls, ca_pem) = certificates(address.ip())?;
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .context("start a runtime")?;
        let listeners = runtime.block_on(async {
            let plain = TcpListener::bind(address).await?;
            let secure = TcpListener::bind((address.ip(), 0)).await?;
            Ok::<_, std::io::Error>((plain, secure))
        });
        let (plain_listener, secure_listener) = listeners.context("bind the peer's ports")?;
        let (plain, secure) = (plain_listener.local_addr()?, secure_listener.local_addr()?);
        let (stop, stopped) = oneshot::channel();
        let thread = std::thread::spawn(move || {
            runtime.block_on(async {
                tokio::select! {
                    () = accept(plain_listener, None, &state) => {}
                    () = accept(secure_listener, Some(tls), &state) => {}
                    _ = stopped => {}
                }
            });
        });
        Ok(Self {
            plain,
            secure,
            ca_pem,
            stop: Some(stop),
            thread: Some(thread),
        })
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        drop(self.stop.take());
        drop(self.thread.take().map(JoinHandle::join));
    }
}

/// A certificate authority, and what a TLS server at `address` and `localhost` needs of it.
fn certificates(address: IpAddr) -> Result<(TlsAcceptor, String)> {
    let mut params = CertificateParams::default();
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params
        .distinguished_name
        .push(DnType::CommonName, "authority of the test peer");
    let authority = CertifiedIssuer::self_signed(params, KeyPair::generate()?)?;
    let key = KeyPair::generate()?;
    let names = vec!["localhost".to_owned(), address.to_string()];
    let leaf = CertificateParams::new(names)?.signed_by(&key, &authority)?;
    let secret = PrivateKeyDer::try_from(key.serialize_der())
        .map_err(|why| anyhow::anyhow!("key of the peer: {why}"))?;
    let provider = Arc::new(tokio_rustls::rustls::crypto::ring::default_provider());
    let config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_single_cert(vec![leaf.der().clone()], secret)?;
    Ok((TlsAcceptor::from(Arc::new(config)), authority.pem()))
}

async fn accept(listener: TcpListener, tls: Option<TlsAcceptor>, state: &Shared) {
    let started = Instant::now();
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            continue;
        };
        let (state, tls) = (state.clone(), tls.clone());
        tokio::spawn(async move {
            let cutter = Cutter::of(stream);
            let Ok((stream, cutter)) = cutter else { return };
            match tls {
                None => converse(stream, cutter, state, started).await,
                Some(tls) => {
                    if let Ok(stream) = tls.accept(stream).await {
                        converse(stream, cutter, state, started).await;
                    }
                }
            }
        });
    }
}

/// A second handle of a connection, to have it reset instead of closed in order.
struct Cutter(TcpStream);

impl Cutter {
    fn of(stream: TcpStream) -> std::io::Result<(TcpStream, Self)> {
        let stream = stream.into_std()?;
        let twin = stream.try_clone()?;
        Ok((
            TcpStream::from_std(stream)?,
            Self(TcpStream::from_std(twin)?),
        ))
    }

    fn cut(&self) {
        drop(self.0.set_zero_linger());
    }
}

async fn converse<S>(stream: S, cutter: Cutter, state: Shared, started: Instant)
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let service = service_fn(|request| respond(request, &cutter, &state, started));
    drop(
        hyper::server::conn::http1::Builder::new()
            .serve_connection(TokioIo::new(stream), service)
            .with_upgrades()
            .await,
    );
}

type Response = hyper::Response<Full<Bytes>>;

async fn respond(
    mut request: hyper::Request<Incoming>,
    cutter: &Cutter,
    state: &Shared,
    started: Instant,
) -> Result<Response, std::io::Error> {
    let key = request.headers().get("sec-websocket-key").cloned();
    let upgraded = hyper::upgrade::on(&mut request);
    let asked = read(request).await.map_err(std::io::Error::other)?;

    if let Some((key, sockets)) = key.zip(state.sockets.clone()) {
        tokio::spawn(async move {
            if let Ok(stream) = upgraded.await.map(TokioIo::new) {
                sockets(
                    WebSocketStream::from_raw_socket(stream, Role::Server, None).await,
                    &asked,
                );
            }
        });
        let headers = vec![
            ("connection", "Upgrade".to_owned()),
            ("upgrade", "websocket".to_owned()),
            ("sec-websocket-accept", derive_accept_key(key.as_bytes())),
        ];
        return wire(Answer {
            status: 101,
            headers,
            body: Vec::new(),
        });
    }

    match (state.react)(started.elapsed(), &asked) {
        Reaction::Answer(answer) => wire(answer),
        Reaction::Reset => {
            cutter.cut();
            Err(std::io::Error::other("reset on demand"))
        }
        Reaction::Stall => match std::future::pending::<Infallible>().await {},
    }
}

async fn read(request: hyper::Request<Incoming>) -> Result<Asked, hyper::Error> {
    let (head, body) = request.into_parts();
    let header = |name| {
        head.headers
            .get(name)
            .and_then(|value| value.to_str().ok())
            .unwrap_or_default()
            .to_owned()
    };
    Ok(Asked {
        method: head.method.to_string(),
        path: head.uri.path().to_owned(),
        query: head.uri.query().unwrap_or_default().to_owned(),
        content_type: header("content-type"),
        authorization: header("authorization"),
        body: body.collect().await?.to_bytes().to_vec(),
    })
}

fn wire(answer: Answer) -> Result<Response, std::io::Error> {
    let mut builder = hyper::Response::builder().status(answer.status);
    for (name, value) in answer.headers {
        builder = builder.header(name, value);
    }
    builder
        .body(Full::new(Bytes::from(answer.body)))
        .map_err(std::io::Error::other)
}

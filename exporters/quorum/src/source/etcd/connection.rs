//! The requests to one endpoint, on an HTTP/2 connection that stays open.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_client::{Bytes, HeaderMap};
use h2::client::SendRequest;
use rustls::pki_types::ServerName;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout};
use tokio_rustls::TlsConnector;

use super::access::Access;
use crate::parse::etcd::{self, BODY_LIMIT, Endpoint, ListedMember, Request, Status};
use crate::parse::wire;
use crate::source::dqlite::{
    ConnectTimes, Lookup, PeerFailure, ProbeError, Resolver, Step, Timeouts, connect_first,
};

/// At most this many characters of an error message are kept.
const MESSAGE_LIMIT: usize = 200;
/// The largest headers of a response.
const HEADERS_LIMIT: u32 = 16 * 1024;

/// What an endpoint answered.
#[derive(Debug)]
pub(super) struct Answer {
    pub(super) status: Status,
    /// Empty on a learner.
    pub(super) members: Vec<ListedMember>,
    /// Whether it answered [`Request::Read`].
    pub(super) has_read: bool,
    pub(super) min_rtt: Duration,
    pub(super) max_rtt: Duration,
    /// `None` if the connection was kept.
    pub(super) connect_times: Option<ConnectTimes>,
}

/// What is kept of an endpoint between rounds.
#[derive(Debug, Default)]
pub(super) struct Link {
    connection: Option<Connection>,
    lookup: Lookup,
}

#[derive(Debug)]
struct Connection {
    sender: SendRequest<Bytes>,
    /// The certificates with which it was opened.
    access: Arc<Access>,
    /// Reads and writes the bytes, until this is dropped.
    _task: JoinSet<Result<(), h2::Error>>,
}

impl Link {
    /// A member that was restarted has closed the kept connection. Only then is it asked again on a
    /// new one.
    pub(super) async fn probe(
        &mut self,
        endpoint: &Endpoint,
        access: &Arc<Access>,
        timeouts: Timeouts,
    ) -> Result<Answer, ProbeError> {
        if let Some(open) = self
            .connection
            .take()
            .filter(|open| Arc::ptr_eq(&open.access, access))
        {
            match self.ask(open, endpoint, timeouts.request).await {
                Err(error) if error.kind == PeerFailure::Reset => {}
                outcome => return outcome,
            }
        }
        let began = Instant::now();
        let addresses = self
            .lookup
            .resolve(&endpoint.address(), &Resolver::default(), timeouts.resolve)
            .await?;
        let resolved = Instant::now();
        let stream = connect_first(&addresses, timeouts.connect).await?;
        let connected = Instant::now();
        let opened = timeout(timeouts.tls, Connection::open(stream, endpoint, access)).await;
        let connection = opened.map_err(|_| ProbeError::timeout(Step::Tls))??;
        let times = ConnectTimes {
            resolve: resolved - began,
            connect: connected - resolved,
            tls: connected.elapsed(),
        };
        Ok(Answer {
            connect_times: Some(times),
            ..self.ask(connection, endpoint, timeouts.request).await?
        })
    }

    /// The connection is kept if the member tells its status and the members.
    async fn ask(
        &mut self,
        connection: Connection,
        endpoint: &Endpoint,
        limit: Duration,
    ) -> Result<Answer, ProbeError> {
        let (status, first) = connection
            .send(Request::Status, endpoint, limit, etcd::status)
            .await?;
        let (members, second) = match status.is_learner {
            true => (Vec::new(), first),
            false => {
                connection
                    .send(Request::MemberList, endpoint, limit, etcd::members)
                    .await?
            }
        };
        // A member that is cut off from the others names its leader until the election timeout,
        // five seconds with k3s.
        let may_read = status.leader.is_some() && !status.is_learner;
        let has_read = may_read
            && connection
                .send(Request::Read, endpoint, limit, |_| Ok(()))
                .await
                .is_ok();
        self.connection = Some(connection);
        Ok(Answer {
            status,
            members,
            has_read,
            min_rtt: first.min(second),
            max_rtt: first.max(second),
            connect_times: None,
        })
    }
}

impl Connection {
    async fn open(
        stream: TcpStream,
        endpoint: &Endpoint,
        access: &Arc<Access>,
    ) -> Result<Connection, ProbeError> {
        let _ = stream.set_nodelay(true);
        if !endpoint.has_tls {
            return Connection::start(stream, access).await;
        }
        let failed = |kind, why| ProbeError::new(kind, Step::Tls, why);
        let tls = access
            .tls
            .clone()
            .ok_or_else(|| failed(PeerFailure::TlsUntrusted, "`ca-file` is not set"))?;
        let name = ServerName::try_from(endpoint.host.clone())
            .map_err(|_| failed(PeerFailure::TlsName, "invalid host name"))?;
        let broken = |error| ProbeError::io(Step::Tls, &error);
        let mut stream = TlsConnector::from(tls)
            .connect(name, stream)
            .await
            .map_err(broken)?;
        // With TLS 1.3 the server refuses a client certificate only after the handshake. Otherwise
        // it sends its settings.
        stream.fill_buf().await.map_err(broken)?;
        Connection::start(stream, access).await
    }

    async fn start(
        stream: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
        access: &Arc<Access>,
    ) -> Result<Connection, ProbeError> {
        let handshake = h2::client::Builder::new()
            .enable_push(false)
            .max_header_list_size(HEADERS_LIMIT)
            .handshake(stream);
        let (sender, task) = handshake
            .await
            .map_err(|error| broken(Step::Connect, &error))?;
        Ok(Connection {
            sender,
            access: Arc::clone(access),
            _task: JoinSet::from_iter([task]),
        })
    }

    /// Sends a request, and returns the decoded response and how long it took.
    async fn send<T>(
        &self,
        request: Request,
        endpoint: &Endpoint,
        limit: Duration,
        decode: fn(&[u8]) -> Result<T, etcd::Malformed>,
    ) -> Result<(T, Duration), ProbeError> {
        let step = Step::Request(match request {
            Request::Status | Request::Read => wire::Request::Leader,
            Request::MemberList => wire::Request::Cluster,
        });
        let began = Instant::now();
        let body = timeout(limit, self.exchange(request, endpoint, step))
            .await
            .map_err(|_| ProbeError::timeout(step))??;
        Ok((
            decode(&body).map_err(|error| ProbeError::invalid_response(step, error))?,
            began.elapsed(),
        ))
    }

    async fn exchange(
        &self,
        request: Request,
        endpoint: &Endpoint,
        step: Step,
    ) -> Result<Vec<u8>, ProbeError> {
        let broken = |error| broken(step, &error);
        let head = http::Request::post(format!("{endpoint}{}", request.path()));
        let head = head
            .header("content-type", "application/grpc")
            .header("te", "trailers")
            .body(());
        let mut sender = self.sender.clone().ready().await.map_err(broken)?;
        let (response, mut sending) = sender
            .send_request(
                head.map_err(|error| ProbeError::invalid_response(step, error))?,
                false,
            )
            .map_err(broken)?;
        sending
            .send_data(Bytes::from_static(request.body()), true)
            .map_err(broken)?;
        let (head, mut receiving) = response.await.map_err(broken)?.into_parts();
        let mut body = Vec::new();
        while let Some(part) = receiving.data().await.transpose().map_err(broken)? {
            body.extend_from_slice(&part);
            if body.len() > BODY_LIMIT {
                return Err(ProbeError::invalid_response(
                    step,
                    "the response is too large",
                ));
            }
            receiving
                .flow_control()
                .release_capacity(part.len())
                .map_err(broken)?;
        }
        // A refusal has no body, and its status is in the headers.
        check_status(
            &receiving
                .trailers()
                .await
                .map_err(broken)?
                .unwrap_or(head.headers),
            step,
        )?;
        Ok(body)
    }
}

fn check_status(headers: &HeaderMap, step: Step) -> Result<(), ProbeError> {
    let header = |name| headers.get(name).and_then(|value| value.to_str().ok());
    let kind = match header("grpc-status") {
        Some("0") => return Ok(()),
        // "Unavailable": it is stopping.
        Some("14") => PeerFailure::Reset,
        // With etcd's own users: "user name is empty", "permission denied", "invalid auth token".
        Some("3" | "7" | "16") => PeerFailure::TlsUntrusted,
        _ => PeerFailure::Protocol,
    };
    let message = header("grpc-message").unwrap_or("the response is not gRPC");
    Err(ProbeError::new(
        kind,
        step,
        message.chars().take(MESSAGE_LIMIT).collect::<String>(),
    ))
}

fn broken(step: Step, error: &h2::Error) -> ProbeError {
    let kind = if error.is_library() {
        PeerFailure::Protocol
    } else {
        PeerFailure::Reset
    };
    ProbeError::new(
        kind,
        step,
        error
            .to_string()
            .chars()
            .take(MESSAGE_LIMIT)
            .collect::<String>(),
    )
}

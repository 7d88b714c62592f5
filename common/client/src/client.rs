//! Sends a request and receives the response, within one deadline. Keeps at most one idle
//! connection per peer for the next request.

use std::collections::HashMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use http_body_util::{BodyExt as _, Limited};
use hyper::body::{Body as _, Incoming};
use hyper::header::HeaderValue;
use tokio::time::Instant;

use crate::connect::{Boxed, Connection, Wire, connect, within};
use crate::error::{Error, ErrorKind, Stage, innermost};
use crate::message::{Peer, Request, Response};
use crate::settings::Settings;
use crate::tls::Tls;

/// An HTTP client. Clones share their connections.
#[derive(Clone)]
pub struct Client {
    shared: Arc<Shared>,
}

struct Shared {
    settings: Settings,
    user_agent: HeaderValue,
    tls: Tls,
    pool: Pool,
}

impl fmt::Debug for Client {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Client")
            .field("deadline", &self.shared.settings.deadline)
            .finish_non_exhaustive()
    }
}

impl Client {
    /// Creates a client. Parses the additional root certificates, so that an invalid file is
    /// reported at the start.
    ///
    /// # Errors
    /// `unusable`: invalid root certificates, client certificate, key or user agent.
    pub fn new(settings: Settings) -> Result<Client, Error> {
        let tls = Tls::for_http(&settings)?;
        let user_agent = HeaderValue::from_str(&settings.user_agent);
        let user_agent = user_agent
            .map_err(|_| Error::unusable("this user agent is not a valid header value"))?;
        Ok(Client {
            shared: Arc::new(Shared {
                settings,
                user_agent,
                tls,
                pool: Pool::default(),
            }),
        })
    }

    /// Sends `request` and returns the complete response, whatever its status, within
    /// [`Settings::deadline`].
    ///
    /// # Errors
    /// [`Error`]; [`Error::delivery`] says whether the request may have been processed.
    pub async fn send(&self, request: Request) -> Result<Response, Error> {
        let peer = Peer::of(&request.uri)?;
        let deadline = Instant::now() + self.shared.settings.deadline;
        let outcome = self.shared.exchange(request, &peer, deadline).await;
        outcome.map_err(|error| error.at(peer.to_string()))
    }

    /// Connects as [`Client::send`] would, but sends nothing.
    ///
    /// # Errors
    /// As [`Client::send`].
    pub async fn reach(&self, request: &Request) -> Result<(), Error> {
        let peer = Peer::of(&request.uri)?;
        let deadline = Instant::now() + self.shared.settings.deadline;
        self.shared
            .connect(&peer, deadline)
            .await
            .map(drop)
            .map_err(|error| error.at(peer.to_string()))
    }
}

impl Shared {
    fn exchange<'a>(
        &'a self,
        request: Request,
        peer: &'a Peer,
        deadline: Instant,
    ) -> Boxed<'a, Response> {
        Box::pin(async move {
            let wire = request.into_wire(peer, &self.user_agent)?;
            let (connection, response) = self.deliver(&wire, peer, deadline).await?;
            let response = self.receive(response, deadline).await?;
            self.pool.keep(peer.clone(), connection, self.settings.idle);
            Ok(response)
        })
    }

    async fn connect(&self, peer: &Peer, deadline: Instant) -> Result<Connection, Error> {
        let Settings {
            plain_loopback,
            plain_local,
            plain_anywhere,
            ..
        } = self.settings;
        if !(peer.tls || plain_loopback || plain_local || plain_anywhere) {
            return Err(Error::unusable("http:// is not allowed here; use https://"));
        }
        connect(peer, &self.tls, &self.settings, deadline).await
    }

    /// Sends the request on a kept connection. If there is none, or it was closed before the
    /// request was sent, opens a new one.
    async fn deliver(
        &self,
        wire: &Wire,
        peer: &Peer,
        deadline: Instant,
    ) -> Result<(Connection, hyper::Response<Incoming>), Error> {
        if let Some(mut kept) = self.pool.take(peer, self.settings.idle) {
            let wire = kept.addressed(wire, peer)?;
            match within(
                deadline,
                Stage::Exchange,
                kept.sender.try_send_request(wire),
            )
            .await?
            {
                Ok(response) => return Ok((kept, response)),
                Err(refused) if refused.message().is_some() => {}
                Err(refused) => return Err(broken(refused.error())),
            }
        }
        let mut connection = self.connect(peer, deadline).await?;
        let wire = connection.addressed(wire, peer)?;
        match within(
            deadline,
            Stage::Exchange,
            connection.sender.try_send_request(wire),
        )
        .await?
        {
            Ok(response) => Ok((connection, response)),
            Err(refused) if refused.message().is_some() => Err(Error::new(
                ErrorKind::Reset,
                Stage::Handshake,
                "it closed the connection at once",
            )),
            Err(refused) => Err(broken(refused.error())),
        }
    }

    /// Receives the body of the response.
    async fn receive(
        &self,
        response: hyper::Response<Incoming>,
        deadline: Instant,
    ) -> Result<Response, Error> {
        let (head, body) = response.into_parts();
        let (status, limit) = (Some(head.status.as_u16()), self.settings.body_limit);
        // If the announced length is too large, the body is not read.
        if body.size_hint().lower() > limit as u64 {
            return Err(too_large(limit).after(status));
        }
        let body = Limited::new(body, limit).collect();
        let body = within(deadline, Stage::Exchange, body)
            .await
            .map_err(|error| error.after(status))?;
        let body = body.map_err(|error| match error.downcast::<hyper::Error>() {
            Ok(error) => broken(&error).after(status),
            Err(_) => too_large(limit).after(status),
        })?;
        Ok(Response {
            status: head.status.as_u16(),
            headers: head.headers,
            body: body.to_bytes(),
        })
    }
}

/// The error of a connection that broke after the client had begun to send the request.
pub(crate) fn broken(error: &hyper::Error) -> Error {
    let kind = if error.is_parse() {
        ErrorKind::Malformed
    } else {
        ErrorKind::Reset
    };
    Error::new(kind, Stage::Exchange, innermost(error))
}

fn too_large(limit: usize) -> Error {
    Error::new(
        ErrorKind::BodyTooLarge,
        Stage::Exchange,
        format!("its response is larger than {limit} bytes"),
    )
}

/// The largest number of idle connections.
const PEERS: usize = 16;

/// The idle connections.
#[derive(Debug, Default)]
struct Pool {
    // The lock is held for a map access, never across an await.
    kept: Mutex<HashMap<Peer, Kept>>,
}

#[derive(Debug)]
struct Kept {
    connection: Connection,
    since: Instant,
}

impl Pool {
    /// A connection that is open and ready and was used within `idle`.
    fn take(&self, peer: &Peer, idle: Duration) -> Option<Connection> {
        let kept = self.lock().remove(peer)?;
        (kept.connection.sender.is_ready() && kept.since.elapsed() < idle)
            .then_some(kept.connection)
    }

    /// Keeps a connection, and drops those that are closed or were not used within `idle`.
    fn keep(&self, peer: Peer, connection: Connection, idle: Duration) {
        let mut kept = self.lock();
        kept.retain(|_, kept| !kept.connection.sender.is_closed() && kept.since.elapsed() < idle);
        if kept.len() < PEERS {
            kept.insert(
                peer,
                Kept {
                    connection,
                    since: Instant::now(),
                },
            );
        }
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<Peer, Kept>> {
        self.kept.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

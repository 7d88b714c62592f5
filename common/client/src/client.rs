//! Sends a request and receives the response, within one deadline. Keeps the route to each peer,
//! with its connection, for the next request.

use std::collections::HashMap;
use std::convert::identity;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::{fmt, mem};

use hyper::header::{HeaderMap, HeaderValue};
use reqwest::{ClientBuilder, Upgraded};
use tokio::time::Instant;
use tower::BoxError;
use tower::util::MapResultLayer;

use crate::error::{Cause, Delivery, Error, ErrorKind};
use crate::message::{Peer, Request, Response};
use crate::route::{IDLE, Route, within};
use crate::settings::Settings;
use crate::tls::Tls;

/// The largest number of routes that are kept.
const PEERS: usize = 16;

/// An HTTP client. Clones share their connections.
#[derive(Clone)]
pub struct Client {
    shared: Arc<Shared>,
}

struct Shared {
    settings: Settings,
    tls: Tls,
    /// With the time of their last use. The lock is never held across an await.
    routes: Mutex<HashMap<Peer, (Route, Instant)>>,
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
    /// `unusable`: invalid root certificates, client certificate, key, server name or user agent.
    pub fn new(settings: Settings) -> Result<Client, Error> {
        let tls = Tls::for_http(&settings)?;
        HeaderValue::from_str(&settings.user_agent)
            .map_err(|_| Error::unusable("this user agent is not a valid header value"))?;
        let shared = Arc::new(Shared {
            settings,
            tls,
            routes: Mutex::default(),
        });
        Ok(Client { shared })
    }

    /// Sends `request` and returns the complete response, whatever its status, within
    /// [`Settings::deadline`].
    ///
    /// # Errors
    /// [`Error`]; [`Error::delivery`] says whether the request may have been processed.
    pub fn send(&self, request: Request) -> impl Future<Output = Result<Response, Error>> + Send {
        boxed(request.peer.to_string(), async move {
            let Shared { settings, tls, .. } = &*self.shared;
            let (peer, deadline) = (request.peer.clone(), Instant::now() + settings.deadline);
            let kept = self.routes().remove(&peer);
            let route = match kept {
                Some((route, _)) => route,
                None => Route::new(&request, settings, tls, identity).await?,
            };

            let response = route.send(request, deadline).await?;
            let status = response.status().as_u16();
            let response = receive(response, settings.body_limit, deadline).await;
            let response = response.map_err(|error| error.after(status))?;

            // A route that has failed is chosen anew, because the DNS may have been down.
            let mut routes = self.routes();
            if routes.len() < PEERS {
                routes.insert(peer, (route, Instant::now()));
            }
            Ok(response)
        })
    }

    /// Sends a request that asks for another protocol, such as WebSocket. Returns the headers of
    /// the response and the connection, which then has no deadline.
    ///
    /// # Errors
    /// As [`Client::send`]; `malformed` with [`Error::status`] if the server does not switch.
    pub fn upgrade(
        &self,
        request: Request,
    ) -> impl Future<Output = Result<(HeaderMap, Upgraded), Error>> + Send {
        boxed(request.peer.to_string(), async move {
            let Shared { settings, tls, .. } = &*self.shared;
            let deadline = Instant::now() + settings.deadline;
            let route = Route::new(&request, settings, tls, identity).await?;

            let response = route.send(request, deadline).await?;
            let status = response.status().as_u16();
            if status != 101 {
                let detail = format!("it answers {status}, and does not switch the protocol");
                let error = Error::new(ErrorKind::Malformed, Delivery::Ambiguous, detail);
                return Err(error.after(status));
            }

            let headers = response.headers().clone();
            Ok((headers, within(deadline, response.upgrade()).await?))
        })
    }

    /// Connects as [`Client::send`] would, but sends nothing.
    ///
    /// # Errors
    /// As [`Client::send`].
    pub fn reach<'a>(
        &'a self,
        request: &'a Request,
    ) -> impl Future<Output = Result<(), Error>> + Send {
        boxed(request.peer.to_string(), async move {
            let Shared { settings, tls, .. } = &*self.shared;
            let deadline = Instant::now() + settings.deadline;
            let route = Route::new(request, settings, tls, hanging_up).await?;
            match route.send(request.clone(), deadline).await {
                Err(error) if error.cause != Cause::HungUp => Err(error),
                _ => Ok(()),
            }
        })
    }

    /// The routes that were used within [`IDLE`].
    fn routes(&self) -> MutexGuard<'_, HashMap<Peer, (Route, Instant)>> {
        let routes = self.shared.routes.lock();
        let mut routes = routes.unwrap_or_else(PoisonError::into_inner);
        routes.retain(|_, (_, used)| used.elapsed() < IDLE);
        routes
    }
}

/// Names the host in the error of a request. The box keeps the code in this crate: the body of a
/// plain `async fn` is compiled again in each crate that awaits it.
pub(crate) fn boxed<'a, T>(
    host: String,
    request: impl Future<Output = Result<T, Error>> + Send + 'a,
) -> Pin<Box<dyn Future<Output = Result<T, Error>> + Send + 'a>> {
    Box::pin(async move { request.await.map_err(|error| error.at(host)) })
}

/// reqwest cannot only connect, so this closes each connection before reqwest gets it.
fn hanging_up(builder: ClientBuilder) -> ClientBuilder {
    fn hang_up<C>(connection: Result<C, BoxError>) -> Result<C, BoxError> {
        connection.and(Err(Error::hung_up().into()))
    }
    builder.connector_layer(MapResultLayer::new(hang_up))
}

/// Receives the body of a response, of at most `limit` bytes.
async fn receive(
    mut response: reqwest::Response,
    limit: usize,
    deadline: Instant,
) -> Result<Response, Error> {
    let too_large = || {
        let detail = format!("its response is larger than {limit} bytes");
        Error::new(ErrorKind::BodyTooLarge, Delivery::Ambiguous, detail)
    };
    let announced = response.content_length().unwrap_or(0);
    if announced > limit as u64 {
        return Err(too_large());
    }

    let mut body = Vec::with_capacity(announced as usize);
    while let Some(chunk) = within(deadline, response.chunk()).await? {
        if body.len() + chunk.len() > limit {
            return Err(too_large());
        }
        body.extend_from_slice(&chunk);
    }
    Ok(Response {
        status: response.status().as_u16(),
        headers: mem::take(response.headers_mut()),
        body: body.into(),
    })
}

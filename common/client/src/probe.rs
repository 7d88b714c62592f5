//! Asks a server for the beginning of its response and its certificate, which may be expired or not
//! trusted. It does not matter who answers, so the request must have no password.

use std::convert::identity;
use std::fmt;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use hyper::HeaderMap;
use tokio::time::Instant;

use crate::client::boxed;
use crate::error::Error;
use crate::message::Request;
use crate::route::{Route, within};
use crate::settings::Settings;
use crate::tls::Tls;

/// What a server answers. `Debug` shows the status.
pub struct Probed {
    /// The status of its final response.
    pub status: u16,
    /// The headers of that response.
    pub headers: HeaderMap,
    /// Its certificate (DER), if it has TLS. Nothing of it is checked.
    pub certificate: Option<Vec<u8>>,
    /// The beginning of the body.
    pub body: Vec<u8>,
}

impl fmt::Debug for Probed {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Probed")
            .field("status", &self.status)
            .finish_non_exhaustive()
    }
}

/// Sends a request on a new connection, without a proxy. Only the first `body_bytes` of the
/// response's body are read.
///
/// # Errors
/// As [`crate::Client::send`].
pub fn probe(
    request: Request,
    timeout: Duration,
    body_bytes: usize,
) -> impl Future<Output = Result<Probed, Error>> + Send {
    boxed(request.peer.to_string(), async move {
        let (deadline, seen) = (Instant::now() + timeout, Arc::new(OnceLock::new()));
        let tls = Tls::accepting_any(Arc::clone(&seen))?;
        let settings = Settings {
            deadline: timeout,
            plain_anywhere: true,
            ..Settings::default()
        };

        let route = Route::new(&request, &settings, &tls, identity).await?;
        let mut response = route.send(request, deadline).await?;
        let mut body = Vec::new();
        while body.len() < body_bytes
            && let Some(chunk) = within(deadline, response.chunk()).await?
        {
            body.extend_from_slice(&chunk[..chunk.len().min(body_bytes - body.len())]);
        }
        Ok(Probed {
            status: response.status().as_u16(),
            headers: response.headers().clone(),
            certificate: seen.get().cloned(),
            body,
        })
    })
}

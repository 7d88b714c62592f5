//! Asks a server only for its status and its certificate, which may be expired or not trusted. It
//! does not matter who answers, so the request must have no password.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use hyper::header::HeaderValue;
use tokio::time::Instant;

use crate::client::broken;
use crate::connect::{Boxed, connect, within};
use crate::error::{Error, Stage};
use crate::message::{Peer, Request};
use crate::settings::Settings;
use crate::tls::Tls;

/// What a server answers.
#[derive(Debug)]
pub struct Probed {
    /// The status of its final response.
    pub status: u16,
    /// Its certificate (DER), if it has TLS. Nothing of it is checked.
    pub certificate: Option<Vec<u8>>,
}

/// Sends a request on a new connection, without a proxy. The body of the response is not read.
///
/// # Errors
/// As [`crate::Client::send`].
pub async fn probe(request: Request, timeout: Duration) -> Result<Probed, Error> {
    fn boxed(request: Request, timeout: Duration) -> Boxed<'static, Probed> {
        Box::pin(send(request, timeout))
    }
    boxed(request, timeout).await
}

async fn send(request: Request, timeout: Duration) -> Result<Probed, Error> {
    let (peer, deadline) = (Peer::of(&request.uri)?, Instant::now() + timeout);
    let settings = Settings {
        plain_anywhere: true,
        ..Settings::default()
    };
    let agent = HeaderValue::from_str(&settings.user_agent)
        .map_err(|_| Error::unusable("the user agent is invalid"))?;
    let (wire, seen) = (request.into_wire(&peer, &agent)?, Arc::new(OnceLock::new()));
    let exchange = async {
        let mut connection = connect(
            &peer,
            &Tls::accepting_any(Arc::clone(&seen))?,
            &settings,
            deadline,
        )
        .await?;
        within(
            deadline,
            Stage::Exchange,
            connection.sender.send_request(wire),
        )
        .await?
        .map_err(|error| broken(&error))
    };
    let response = exchange.await.map_err(|error| error.at(peer.to_string()))?;
    Ok(Probed {
        status: response.status().as_u16(),
        certificate: seen.get().cloned(),
    })
}

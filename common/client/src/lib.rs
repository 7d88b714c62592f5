//! An HTTP client with one deadline for the whole request, a limit for the response, and errors
//! that contain no secrets.
//!
//! A [`Client`] wraps reqwest. It keeps one idle connection per host and uses TLS through rustls,
//! with the root certificates of Mozilla, of the system and of the user. It follows no redirects,
//! uses a proxy only if it is given [`Proxies`], and only repeats a request that was not sent.
//! Every [`Error`] says whether the request may have been processed ([`Error::delivery`]).
//!
//! The URL of a webhook is a secret. No path, query, header or body is shown by `Debug` or
//! `Display`.
//!
//! ```no_run
//! # async fn example() -> Result<(), gjallarhorn_client::Error> {
//! use gjallarhorn_client::{Client, Method, Request, Settings};
//! let client = Client::new(Settings::default())?;
//! let request = Request::new(Method::POST, "https://discord.com/api/webhooks/1/secret")?
//!     .header("content-type", "application/json")?
//!     .body(r#"{"content":"hello"}"#);
//! let response = client.send(request).await?;
//! assert_eq!(response.status, 204);
//! # Ok(())
//! # }
//! ```

mod authorities;
mod avahi;
mod blocking;
mod client;
mod connect;
mod error;
mod lookup;
mod message;
mod probe;
mod proxy;
mod route;
mod settings;
mod tls;
mod trust;

pub use bytes::Bytes;
pub use hyper::Method;
pub use hyper::header::{HeaderMap, HeaderValue};
pub use reqwest::Upgraded;

pub use crate::blocking::Blocking;
pub use crate::client::Client;
pub use crate::connect::connect;
pub use crate::error::{Delivery, Error, ErrorKind};
pub use crate::lookup::{addresses, lookup};
pub use crate::message::{Request, Response};
pub use crate::probe::{Probed, probe};
pub use crate::proxy::Proxies;
pub use crate::settings::{Identity, Settings};
pub use crate::tls::{Tls, TlsStream};

#[cfg(test)]
mod tests;

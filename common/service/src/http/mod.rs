//! The HTTP server of a program.
//!
//! [`Site`] declares what is served, [`Listeners`] on which addresses, [`Limits`] the timeouts and
//! sizes. Every program serves `/` (a landing page), `/metrics`, `/-/healthy`, `/-/ready` and POST
//! `/-/reload`, and adds [`Route`]s of its own.

mod builtin;
mod connection;
mod connections;
mod dispatcher;
mod gzip;
mod listen;
mod prefix;
mod request;
mod server;
mod site;
mod timeouts;
mod web_config;

pub use hyper::Method;
pub use hyper::body::Bytes;
pub use hyper::header::{self, HeaderMap, HeaderName, HeaderValue};

pub use listen::Listeners;
pub use request::{Answer, Head, Request};
pub(crate) use server::Server;
pub(crate) use site::Reload;
pub use site::{About, Readiness, Reply, Route, Scrape, Site, page};
pub use timeouts::Limits;
pub use web_config::WebConfig;

#[cfg(test)]
mod tests;

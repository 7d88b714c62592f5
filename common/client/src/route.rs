//! The way to one peer: reqwest with our resolver and our TLS, directly or through a proxy.

use std::net::SocketAddr;
use std::time::Duration;

use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::{ClientBuilder, redirect, retry};
use tokio::time::{Instant, timeout, timeout_at};

use crate::authorities;
use crate::connect;
use crate::error::{Delivery, Error, ErrorKind};
use crate::lookup::lookup;
use crate::message::{Peer, Request};
use crate::proxy::{Proxy, are_local};
use crate::settings::Settings;
use crate::tls::Tls;

/// How long an unused connection is kept open.
pub(crate) const IDLE: Duration = Duration::from_secs(60);
/// How long the DNS may take to say that a name is local. Behind a proxy it may never answer for
/// other names.
const LOCAL_LOOKUP: Duration = Duration::from_secs(1);

/// Each peer has a client of reqwest to itself, because reqwest neither waits for the DNS when it
/// chooses a proxy, nor tells the resolver whether the connection will be encrypted.
pub(crate) struct Route {
    http: reqwest::Client,
    proxy: Option<Proxy>,
}

impl Route {
    /// The route of a request. `change` has the last word about the client. Nothing is connected
    /// yet.
    pub(crate) async fn new(
        request: &Request,
        settings: &Settings,
        tls: &Tls,
        change: fn(ClientBuilder) -> ClientBuilder,
    ) -> Result<Route, Error> {
        let allowed = Allowed::of(&request.peer, settings)?;
        // reqwest does not give an IP address to the resolver.
        if request.url.domain().is_none() {
            let addresses = request.url.socket_addrs(|| None);
            allowed.check(&addresses.map_err(|_| Error::unusable("the URL is invalid"))?)?;
        }

        let mut builder = reqwest::Client::builder()
            .tls_backend_preconfigured(tls.config())
            .dns_resolver(allowed)
            .user_agent(&settings.user_agent)
            .redirect(redirect::Policy::none())
            .retry(retry::never())
            .no_proxy()
            // Only this timeout proves that nothing was sent, so it must end before the deadline.
            .connect_timeout(connect::share(settings.deadline))
            .pool_idle_timeout(IDLE)
            .pool_max_idle_per_host(1);
        let proxy = proxy(&request.peer, settings).await;
        if let Some(proxy) = &proxy {
            builder = builder.proxy(proxy.for_reqwest()?);
        }

        if request.peer.tls {
            // A disk that hangs must leave the time for the request: Mozilla's roots may do.
            let _ = timeout(settings.deadline / 2, authorities::read_system()).await;
        }
        let http = change(builder).build().map_err(Error::of_builder)?;
        Ok(Route { http, proxy })
    }

    /// Sends a request, and waits for the head of its response.
    pub(crate) async fn send(
        &self,
        request: Request,
        deadline: Instant,
    ) -> Result<reqwest::Response, Error> {
        within(deadline, self.http.execute(request.into_reqwest()))
            .await
            .map_err(|error| match &self.proxy {
                Some(proxy) => error.through(&proxy.peer.authority()),
                None => error,
            })
    }
}

/// Waits for a step of reqwest, at most until the deadline of the request.
pub(crate) async fn within<T>(
    deadline: Instant,
    step: impl Future<Output = reqwest::Result<T>>,
) -> Result<T, Error> {
    let Ok(outcome) = timeout_at(deadline, step).await else {
        let detail = "it did not answer in time";
        return Err(Error::new(ErrorKind::Timeout, Delivery::Ambiguous, detail));
    };
    outcome.map_err(Error::of_request)
}

/// The proxy, if the peer is on the internet and may be reached there.
async fn proxy(peer: &Peer, settings: &Settings) -> Option<Proxy> {
    let proxy = settings
        .proxies
        .of(peer)
        .filter(|_| peer.tls || settings.plain_anywhere)?;
    let found = timeout(LOCAL_LOOKUP, resolve(&peer.host)).await;
    let is_local = matches!(found, Ok(Ok(found)) if are_local(&found));
    (!is_local).then_some(proxy)
}

/// The addresses of a host. reqwest fills in the port.
async fn resolve(host: &str) -> Result<Vec<SocketAddr>, Error> {
    let failed = |detail: String| Error::new(ErrorKind::Dns, Delivery::NotSent, detail);
    let found = lookup(host, 0)
        .await
        .map_err(|error| failed(error.to_string()))?;
    if found.is_empty() {
        return Err(failed("the name has no address".into()));
    }
    Ok(found)
}

/// The addresses that a route may connect to. As its resolver, it checks the very addresses that
/// are used, which a lookup before the request would not.
#[derive(Clone, Copy)]
pub(crate) enum Allowed {
    Loopback,
    Local,
    Anywhere,
}

impl Allowed {
    pub(crate) fn of(peer: &Peer, settings: &Settings) -> Result<Allowed, Error> {
        if peer.tls || settings.plain_anywhere {
            Ok(Allowed::Anywhere)
        } else if settings.plain_local {
            Ok(Allowed::Local)
        } else if settings.plain_loopback {
            Ok(Allowed::Loopback)
        } else {
            Err(Error::unusable("http:// is not allowed here; use https://"))
        }
    }

    pub(crate) fn check(self, addresses: &[SocketAddr]) -> Result<(), Error> {
        let is_loopback = |address: &SocketAddr| address.ip().is_loopback();
        let place = match self {
            Allowed::Loopback if !addresses.iter().all(is_loopback) => "to this machine",
            Allowed::Local if !are_local(addresses) => "in the local network",
            _ => return Ok(()),
        };
        Err(Error::unusable(format!(
            "http:// is only allowed {place}, because it would send secrets without encryption"
        )))
    }
}

impl Resolve for Allowed {
    fn resolve(&self, name: Name) -> Resolving {
        let allowed = *self;
        Box::pin(async move {
            let found = resolve(name.as_str()).await?;
            allowed.check(&found)?;
            Ok(Box::new(found.into_iter()) as Addrs)
        })
    }
}

//! The exporters of the other nodes. Each reports what only it can see: its own disk, and which
//! members it can reach.
//!
//! A voter with a full disk answers dqlite requests like a healthy one. The exporter on its host
//! sees the disk and reports it as [`ExporterReport`] under `/v1/quorum`. Without the reports some
//! answers are "cannot tell".

mod discovery;
mod report;

use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_client::{Client, Error, Method, Request, Response, Settings};
use gjallarhorn_service::secret::{Secret, environment};
use gjallarhorn_service::{Failure, FailureKind, bounded};
use tokio::runtime::{Builder, Runtime};
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::cluster_secret::ClusterSecret;
use crate::config::Exporters;

pub(crate) use discovery::{Discovery, PORTS};
pub(crate) use report::{
    ApprovedStopReport, DiskReport, ExporterReport, LogSyncReport, PeerReport,
};

/// The HTTP path of the report.
pub const PATH: &str = "/v1/quorum";
/// The HTTP path for requests that are signed with the cluster's secret: for the report, or with
/// `node` for `safe-to-stop`.
pub const MEMBERS_PATH: &str = "/v1/quorum/members";
/// The query parameter with which the exporter on a worker names its host.
pub(crate) const WORKER: &str = "worker";
/// The query parameter that asks for fresh probes of the members before the report.
pub(crate) const FRESH: &str = "anew";
/// The version of the report's format.
pub(crate) const VERSION: u32 = 2;
/// Enough for a hundred peers with long names.
const BODY_LIMIT: usize = 64 * 1024;
/// At most this many exporters are asked.
const MAX_EXPORTERS: usize = 100;

/// Fetches the reports of the other exporters.
#[derive(Debug)]
pub(crate) struct PeerExporters {
    timeout: Duration,
    config: Exporters,
    /// For the exporters that the configuration describes.
    client: Client,
    /// For the others.
    discovery: Discovery,
    /// The header `Authorization`.
    authorization: Option<Secret>,
    runtime: OwnRuntime,
}

/// A runtime that may be dropped on an event loop, as the polls are when a command ends.
#[derive(Debug)]
pub(super) struct OwnRuntime(Option<Runtime>);

impl OwnRuntime {
    pub(super) fn new() -> std::io::Result<OwnRuntime> {
        Ok(OwnRuntime(Some(
            Builder::new_current_thread().enable_all().build()?,
        )))
    }

    pub(super) fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        match &self.0 {
            Some(runtime) => runtime.block_on(future),
            None => unreachable!("it is taken only when it is dropped"),
        }
    }
}

impl Drop for OwnRuntime {
    fn drop(&mut self) {
        if let Some(runtime) = self.0.take() {
            runtime.shutdown_background();
        }
    }
}

impl PeerExporters {
    /// A client that gives each exporter `timeout` for its report, and four times as long if it
    /// probes the members first. Blocks.
    ///
    /// # Errors
    /// A file of the configuration cannot be read, or the async runtime or the HTTP client cannot
    /// be created.
    pub(crate) fn new(timeout: Duration, config: &Exporters) -> Result<PeerExporters, Failure> {
        let settings = Settings {
            deadline: 4 * timeout,
            body_limit: BODY_LIMIT,
            extra_roots: config
                .ca_file
                .as_deref()
                .map(|path| bounded::read(path, BODY_LIMIT))
                .transpose()?,
            plain_anywhere: true,
            ..Settings::default()
        };
        let credentials = config
            .credentials_file
            .as_ref()
            .map(|file| file.read_private(&environment))
            .transpose()?;
        let basic =
            |pair: Secret| Secret::new(format!("Basic {}", BASE64_STANDARD.encode(pair.reveal())));
        let client = Client::new(settings).map_err(|error| start_failed().because(error))?;
        let runtime = OwnRuntime::new().map_err(|error| start_failed().because(error))?;
        let (config, discovery) = (config.clone(), Discovery::new(4 * timeout)?);
        Ok(PeerExporters {
            timeout,
            config,
            client,
            discovery,
            authorization: credentials.map(basic),
            runtime,
        })
    }

    /// Runs another future on the client's runtime. Blocks.
    pub(crate) fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        self.runtime.block_on(future)
    }

    /// Fetches the reports of the exporters on these hosts and of those that the configuration
    /// names, all at the same time. With `fresh` each exporter probes all members and reads its
    /// disk before it reports. Blocks for at most the timeout.
    pub(crate) fn fetch_all(
        &mut self,
        hosts: &[String],
        secret: Option<Arc<ClusterSecret>>,
        fresh: bool,
    ) -> Reports {
        let (query, timeout) = self.request(fresh);
        self.discovery.set_secret(secret);
        self.ask_everywhere(hosts, &query, timeout)
    }

    /// Tells them that this host is a worker. Blocks for at most the timeout.
    pub(crate) fn name_worker(&mut self, hosts: &[String], name: &str) {
        self.discovery.set_secret(None);
        self.ask_everywhere(hosts, &format!("{WORKER}={name}"), self.timeout);
    }

    fn request(&self, fresh: bool) -> (String, Duration) {
        match fresh {
            true => (format!("{FRESH}=1"), 4 * self.timeout),
            false => (String::new(), self.timeout),
        }
    }

    fn ask_everywhere(&mut self, hosts: &[String], query: &str, timeout: Duration) -> Reports {
        let config = &self.config;
        let mut ports = match config.port {
            Some(port) => vec![port],
            None if config.addresses.is_empty() => PORTS.to_vec(),
            None => Vec::new(),
        };
        let mut urls = config.addresses.clone();
        if config.has_credentials() {
            let scheme = if config.ca_file.is_some() {
                "https"
            } else {
                "http"
            };
            urls.extend(
                ports
                    .drain(..)
                    .flat_map(|port| hosts.iter().map(move |host| url(scheme, host, port))),
            );
        }
        urls.sort();
        urls.dedup();
        let described = fetch_urls(
            &self.client,
            &urls,
            self.authorization.as_ref(),
            query,
            timeout,
        );
        let found = self.discovery.fetch_all((hosts, &ports), query, timeout);
        let (mut reports, found) = self
            .runtime
            .block_on(async { tokio::join!(described, found) });
        reports.extend(found);
        reports.sort_by(|(one, _), (other, _)| one.cmp(other));
        reports
    }
}

/// The URL of each exporter, and its report or why there is none.
pub(crate) type Reports = Vec<(String, Result<ExporterReport, Failure>)>;

async fn fetch_urls(
    client: &Client,
    urls: &[String],
    user: Option<&Secret>,
    query: &str,
    deadline: Duration,
) -> Reports {
    let requests = urls.iter().take(MAX_EXPORTERS).cloned().map(|url| {
        let (client, path, user) = (client.clone(), format!("{PATH}?{query}"), user.cloned());
        async move {
            let response = timeout(
                deadline,
                get(&client, &url, &path, user.as_ref().map(Secret::reveal)),
            )
            .await;
            let response = response.unwrap_or_else(|_| Err(failed(FailureKind::Timeout, &url)));
            let report =
                response.and_then(|response| read_report(response.status, &response.body, &url));
            (url, report)
        }
    });
    let mut requests: JoinSet<_> = requests.collect();
    let mut reports = Vec::new();
    while let Some(finished) = requests.join_next().await {
        reports.extend(finished.ok());
    }
    reports.sort_by(|(one, _), (other, _)| one.cmp(other));
    reports
}

async fn get(
    client: &Client,
    url: &str,
    path: &str,
    authorization: Option<&str>,
) -> Result<Response, Failure> {
    let request = Request::new(Method::GET, &format!("{}{path}", url.trim_end_matches('/')));
    let request = request.and_then(|request| match authorization {
        Some(authorization) => request.header("authorization", authorization),
        None => Ok(request),
    });
    let request = request.map_err(|error| failed(FailureKind::Malformed, url).because(error))?;
    client
        .send(request)
        .await
        .map_err(|error| failed(failure_kind(&error), url).because(error))
}

fn read_report(status: u16, body: &[u8], url: &str) -> Result<ExporterReport, Failure> {
    let failed = |kind| failed(kind, url);
    match status {
        200 => {}
        401 => {
            return Err(failed(FailureKind::Denied).because("it needs another `credentials-file`"));
        }
        404 => {
            return Err(failed(FailureKind::Absent).because("the role quorum does not run there"));
        }
        status => return Err(failed(FailureKind::Refused).because(format!("status {status}"))),
    }
    let report: ExporterReport = serde_json::from_slice(body)
        .map_err(|error| failed(FailureKind::Malformed).because(error))?;
    if report.version == VERSION {
        Ok(report)
    } else {
        Err(failed(FailureKind::Unsupported))
    }
}

pub(crate) fn url(scheme: &str, host: &str, port: u16) -> String {
    if host.contains(':') {
        format!("{scheme}://[{host}]:{port}")
    } else {
        format!("{scheme}://{host}:{port}")
    }
}

fn failed(kind: FailureKind, url: &str) -> Failure {
    Failure::new(kind, "ask", format!("the exporter at {url}"))
}

fn start_failed() -> Failure {
    Failure::new(
        FailureKind::Refused,
        "start",
        "the client of other exporters",
    )
}

pub(super) fn failure_kind(error: &Error) -> FailureKind {
    use gjallarhorn_client::ErrorKind as Kind;
    match error.kind {
        Kind::Timeout => FailureKind::Timeout,
        Kind::Dns => FailureKind::Absent,
        Kind::Connect | Kind::Tls => FailureKind::Refused,
        Kind::Reset => FailureKind::Refused,
        Kind::BodyTooLarge => FailureKind::Oversized,
        Kind::Malformed | Kind::Unusable => FailureKind::Malformed,
    }
}

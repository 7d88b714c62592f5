//! The exporters of the other nodes. Each reports what only it can see: its own disk, and which members it can reach.
//!
//! A voter with a full disk answers dqlite requests like a healthy one. The exporter on its host sees the disk and
//! reports it as [`ExporterReport`] under `/v1/quorum`. Reports are fetched only if the configuration says so; without
//! them some answers are "cannot tell".

use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_client::{Client, Error, Method, Request, Settings};
use gjallarhorn_service::secret::{Secret, environment};
use gjallarhorn_service::{Failure, FailureKind, bounded};
use serde::{Deserialize, Serialize};
use tokio::runtime::{Builder, Runtime};
use tokio::task::JoinSet;
use tokio::time::timeout;

use crate::config::Exporters;

/// The HTTP path of the report.
pub const PATH: &str = "/v1/quorum";
/// The query parameter that asks for fresh probes of the members before the report.
pub const FRESH: &str = "anew";
/// The version of the report's format.
pub const VERSION: u32 = 2;
/// The oldest version that is read and served. Its reports lack the fields that have a default, so they never confirm a write.
pub const OLDEST_VERSION: u32 = 1;
/// The query parameter with the newest version that the client reads.
pub const ACCEPTS: &str = "version";
/// Enough for a hundred peers with long names.
const BODY_LIMIT: usize = 64 * 1024;
/// At most this many exporters are asked.
const MAX_EXPORTERS: usize = 100;

/// What one exporter reports to the others. It has ages instead of times, because clocks differ.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExporterReport {
    /// From [`OLDEST_VERSION`] to [`VERSION`].
    pub version: u32,
    /// The name of its cluster.
    pub cluster: String,
    /// The address of the dqlite member on its host, if known.
    pub address: Option<String>,
    /// Its host name.
    pub host: String,
    /// The disk of that member, if it can be read.
    pub disk: Option<DiskReport>,
    /// The members that it probed.
    pub peers: Vec<PeerReport>,
    /// Members whose stop it approved, and that were not seen down since.
    #[serde(default)]
    pub approved: Vec<ApprovedStopReport>,
}

/// An approved stop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApprovedStopReport {
    /// The member's address.
    pub address: String,
    /// The time since the approval.
    pub age_milliseconds: u64,
}

/// The disk of a dqlite member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiskReport {
    /// The time since it was read.
    pub age_milliseconds: u64,
    /// Index of the last log entry.
    pub last_index: u64,
    /// Segments that are ready to be written.
    pub open_segments: u64,
    /// Bytes that dqlite can still write.
    pub free_bytes: Option<u64>,
    /// The disk was full once, and dqlite has not been restarted since.
    #[serde(default)]
    pub was_full: bool,
    /// It was read after the request arrived. Only then can its log be compared with one that was read before the
    /// request.
    #[serde(default)]
    pub is_new: bool,
    /// When its log last ended at the same index as the leader's.
    #[serde(default, rename = "level")]
    pub in_sync: Option<LogSyncReport>,
    /// Its log ended before the leader's in ten comparisons in a row.
    #[serde(default, rename = "never_level")]
    pub stays_behind: bool,
}

/// A comparison in which a log ended at the same index as the leader's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogSyncReport {
    /// The leader's member id.
    pub leader: u64,
    /// The time since the comparison.
    pub age_milliseconds: u64,
}

/// Whether a member answered this exporter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PeerReport {
    /// Its address.
    pub address: String,
    /// Whether it answered the last probe.
    pub up: bool,
    /// The time since that probe.
    pub age_milliseconds: u64,
}

/// Fetches the reports of the other exporters.
#[derive(Debug)]
pub struct PeerExporters {
    timeout: Duration,
    client: Client,
    /// The header `Authorization`.
    authorization: Option<Secret>,
    runtime: Runtime,
}

impl PeerExporters {
    /// A client that gives each exporter `timeout` for its report, and four times as long if it probes the members
    /// first. Blocks.
    ///
    /// # Errors
    /// A file of the configuration cannot be read, or the async runtime or the HTTP client cannot be created.
    pub fn new(timeout: Duration, config: &Exporters) -> Result<PeerExporters, Failure> {
        let refused = || Failure::new(FailureKind::Refused, "start", "the client of other exporters");
        let settings = Settings {
            deadline: 4 * timeout,
            body_limit: BODY_LIMIT,
            extra_roots: config.ca_file.as_deref().map(|path| bounded::read(path, BODY_LIMIT)).transpose()?,
            plain_anywhere: true,
            ..Settings::default()
        };
        let credentials = config.credentials_file.as_ref().map(|file| file.read_private(&environment)).transpose()?;
        let basic = |pair: Secret| Secret::new(format!("Basic {}", BASE64_STANDARD.encode(pair.reveal())));
        let client = Client::new(settings).map_err(|error| refused().because(error))?;
        let runtime = Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(|error| refused().because(error))?;
        Ok(PeerExporters { timeout, client, authorization: credentials.map(basic), runtime })
    }

    /// Runs another future on the client's runtime. Blocks.
    pub fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        self.runtime.block_on(future)
    }

    /// Fetches the reports of all exporters at these URLs (`http://HOST:PORT`) at the same time, and returns them
    /// sorted by URL. With `fresh` each exporter probes all members and reads its disk before it reports. Blocks for at
    /// most the timeout.
    pub fn fetch_all(&self, urls: &[String], fresh: bool) -> Vec<(String, Result<ExporterReport, Failure>)> {
        let timeout = if fresh { 4 * self.timeout } else { self.timeout };
        let path =
            if fresh { format!("{PATH}?{FRESH}=1&{ACCEPTS}={VERSION}") } else { format!("{PATH}?{ACCEPTS}={VERSION}") };
        self.runtime.block_on(async {
            let requests = urls.iter().take(MAX_EXPORTERS).cloned().map(|url| {
                let (client, path, user) = (self.client.clone(), path.clone(), self.authorization.clone());
                async move { (fetch(&client, &url, &path, user, timeout).await, url) }
            });
            let mut requests: JoinSet<_> = requests.collect();
            let mut reports = Vec::new();
            while let Some(finished) = requests.join_next().await {
                reports.extend(finished.ok().map(|(report, url)| (url, report)));
            }
            reports.sort_by(|(one, _), (other, _)| one.cmp(other));
            reports
        })
    }
}

async fn fetch(
    client: &Client,
    url: &str,
    path: &str,
    authorization: Option<Secret>,
    deadline: Duration,
) -> Result<ExporterReport, Failure> {
    let failed = |kind| Failure::new(kind, "ask", format!("the exporter at {url}"));
    let request = Request::new(Method::GET, &format!("{}{path}", url.trim_end_matches('/')));
    let request = request.and_then(|request| match &authorization {
        Some(authorization) => request.header("authorization", authorization.reveal()),
        None => Ok(request),
    });
    let request = request.map_err(|error| failed(FailureKind::Malformed).because(error))?;
    let response = timeout(deadline, client.send(request)).await.map_err(|_| failed(FailureKind::Timeout))?;
    let response = response.map_err(|error| failed(failure_kind(&error)).because(error))?;
    match response.status {
        200 => {}
        401 => return Err(failed(FailureKind::Denied).because("it needs another `credentials-file`")),
        404 => return Err(failed(FailureKind::Absent).because("the role quorum does not run there")),
        status => return Err(failed(FailureKind::Refused).because(format!("status {status}"))),
    }
    let report: ExporterReport =
        serde_json::from_slice(&response.body).map_err(|error| failed(FailureKind::Malformed).because(error))?;
    if (OLDEST_VERSION..=VERSION).contains(&report.version) {
        Ok(report)
    } else {
        Err(failed(FailureKind::Unsupported))
    }
}

fn failure_kind(error: &Error) -> FailureKind {
    use gjallarhorn_client::ErrorKind as Kind;
    match error.kind {
        Kind::Timeout => FailureKind::Timeout,
        Kind::Dns => FailureKind::Absent,
        Kind::Connect | Kind::Tls => FailureKind::Refused,
        Kind::Reset => FailureKind::Lost,
        Kind::BodyTooLarge => FailureKind::Oversized,
        Kind::Malformed | Kind::Unusable => FailureKind::Malformed,
    }
}

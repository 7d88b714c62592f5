//! Asks the API servers of MicroK8s whether they are ready, and one that is for the Nodes. Both are
//! `GET` requests.
//!
//! They are sent as kube-proxy. Of the certificates that each node has, that one has the fewest
//! rights, and it may list Nodes.

use std::path::Path;
use std::time::Duration;

use gjallarhorn_client::{Client, Error, ErrorKind, Identity, Method, Request, Response, Settings};
use gjallarhorn_service::{Failure, FailureKind, bounded, runtime};
use tokio::task::JoinSet;

use super::peer_exporters::failure_kind;
use super::with_hint;
use crate::labels::ApiFault;
use crate::parse::kubernetes::{self, Node};

/// The certificate of every API server has this name. It lacks addresses that its host got after it
/// joined.
const SERVER_NAME: &str = "kubernetes";
/// Far more than a certificate or a key has.
const FILE_LIMIT: usize = 64 * 1024;
/// A Node has up to 20 KiB, most of it names of images.
const BODY_LIMIT: usize = 4 * 1024 * 1024;
/// How many API servers are asked for the Nodes, until one gives them.
const LIST_ATTEMPTS: usize = 2;

/// An API server that is to be asked.
#[derive(Clone, Debug)]
pub(crate) struct Target {
    /// The address of the member on its host; empty on a node without dqlite.
    pub(crate) member: String,
    /// `https://HOST:PORT`.
    pub(crate) url: String,
    /// The timeout of each request.
    pub(crate) timeout: Duration,
}

/// What a request shows of an API server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Answer {
    Ready,
    Faulty(ApiFault),
    /// It presents an expired `server.crt`, which every kubelet and kubectl refuses too.
    Expired,
}

/// Whether an API server is ready. The error: it could not be asked, so that is unknown.
pub(crate) type Readiness = Result<Answer, Failure>;

/// What the API servers said.
#[derive(Debug)]
pub(crate) struct Responses {
    /// By [`Target::member`], and sorted by it.
    pub(crate) servers: Vec<(String, Readiness)>,
    /// `None` if no API server is ready.
    pub(crate) nodes: Option<Result<Vec<Node>, Failure>>,
}

/// Asks all at the same time, with the files in MicroK8s' folder `certs`. Blocks.
///
/// # Errors
/// Those of reading these files.
pub(crate) fn ask(certs: &Path, targets: Vec<Target>) -> Result<Responses, Failure> {
    let client = client(certs)?;
    runtime::block_on(async {
        let request = |target: Target| {
            let client = client.clone();
            async move { (readiness(&client, &target).await, target) }
        };
        let mut requests: JoinSet<_> = targets.into_iter().map(request).collect();
        let (mut responses, mut attempts) = (
            Responses {
                servers: Vec::new(),
                nodes: None,
            },
            0,
        );
        while let Some(finished) = requests.join_next().await {
            let Ok((readiness, target)) = finished else {
                continue;
            };
            if matches!(readiness, Ok(Answer::Ready))
                && !matches!(responses.nodes, Some(Ok(_)))
                && attempts < LIST_ATTEMPTS
            {
                attempts += 1;
                responses.nodes = Some(Box::pin(nodes(&client, &target)).await);
            }
            responses.servers.push((target.member, readiness));
        }
        responses
            .servers
            .sort_by(|(one, _), (other, _)| one.cmp(other));
        Ok(responses)
    })
}

/// The files are read for each round, because a join and `microk8s refresh-certs` replace them.
fn client(certs: &Path) -> Result<Client, Failure> {
    let read = |file: &str| bounded::read(&certs.join(file), FILE_LIMIT).map_err(with_hint);
    let settings = Settings {
        body_limit: BODY_LIMIT,
        identity: Some(Identity {
            certificates: read("proxy.crt")?,
            key: read("proxy.key")?,
        }),
        extra_roots: Some(read("ca.crt")?),
        server_name: Some(SERVER_NAME.to_owned()),
        ..Settings::default()
    };
    let what = format!("proxy.crt, proxy.key and ca.crt in {}", certs.display());
    Client::new(settings)
        .map_err(|error| Failure::new(FailureKind::Malformed, "use", what).because(error))
}

async fn readiness(client: &Client, target: &Target) -> Readiness {
    let failed = |kind| Failure::new(kind, "ask", format!("the API server at {}", target.url));
    match get(client, target, "/readyz").await {
        None => Ok(Answer::Faulty(ApiFault::Timeout)),
        Some(Ok(response)) => match response.status {
            200 => Ok(Answer::Ready),
            500.. => Ok(Answer::Faulty(kubernetes::unready(&response.body))),
            status => Err(refused(status, failed)),
        },
        Some(Err(error)) if error.is_certificate_expired() => Ok(Answer::Expired),
        Some(Err(error)) => match error.kind {
            ErrorKind::Connect | ErrorKind::Reset => Ok(Answer::Faulty(ApiFault::Down)),
            ErrorKind::Timeout => Ok(Answer::Faulty(ApiFault::Timeout)),
            _ => Err(failed(failure_kind(&error)).because(error)),
        },
    }
}

async fn nodes(client: &Client, target: &Target) -> Result<Vec<Node>, Failure> {
    let failed = |kind| Failure::new(kind, "list", format!("the Nodes at {}", target.url));
    let response = get(client, target, "/api/v1/nodes")
        .await
        .ok_or_else(|| failed(FailureKind::Timeout))?;
    let response = response.map_err(|error| failed(failure_kind(&error)).because(error))?;
    match response.status {
        200 => kubernetes::nodes(&response.body)
            .map_err(|error| failed(FailureKind::Malformed).because(error)),
        status => Err(refused(status, failed)),
    }
}

/// `None` after the timeout.
async fn get(client: &Client, target: &Target, path: &str) -> Option<Result<Response, Error>> {
    let exchange = async {
        client
            .send(Request::new(Method::GET, &format!("{}{path}", target.url))?)
            .await
    };
    tokio::time::timeout(target.timeout, Box::pin(exchange))
        .await
        .ok()
}

fn refused(status: u16, failed: impl Fn(FailureKind) -> Failure) -> Failure {
    match status {
        401 => failed(FailureKind::Denied)
            .because("proxy.crt is not accepted: it has expired, or is from another CA"),
        403 => failed(FailureKind::Denied).because("the user system:kube-proxy is not allowed to"),
        status => failed(FailureKind::Refused).because(format!("status {status}")),
    }
}

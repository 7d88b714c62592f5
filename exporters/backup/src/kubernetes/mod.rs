//! A client for the API of Kubernetes that can do one thing: list objects, page by page.
//!
//! Velero, CronJobs, volume snapshots, the coverage and `discover` share it. Start at [`ask`].
//! [`claims`] lists the volumes, and [`parse`] has what all objects share.

use std::time::Duration;

use gjallarhorn_client::{Client, Method, Request, Response};
use gjallarhorn_service::address::encoded;
use gjallarhorn_service::secret::{Secret, SecretFile, environment};
use gjallarhorn_service::{Failure, FailureKind, runtime};
use serde::de::DeserializeOwned;
use tokio::time::timeout;

use self::parse::{page, refusal};
use crate::stores::http::failure_kind;

mod access;
pub(crate) mod claims;
pub(crate) mod parse;
#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;

pub(crate) use access::MICROK8S;

/// How long a reading of a cluster may take, with all its lists.
const DEADLINE: Duration = Duration::from_secs(240);
/// Objects of one page: few enough for little memory, enough for few requests.
const PAGE: usize = 100;
/// A list with more objects is not read to its end.
const MOST_OBJECTS: usize = 50_000;
/// How often a list is begun anew because the API server forgot it between two pages.
const RESTARTS: usize = 3;
/// What grants everything that is asked for here.
const MANIFEST: &str = "deploy/kubernetes/backup-rbac.yaml";

/// A kind of object, named as the API and the rules of RBAC name it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Resource {
    /// Empty for the core group.
    pub(crate) group: &'static str,
    pub(crate) version: &'static str,
    pub(crate) name: &'static str,
    /// What brings this kind into a cluster.
    pub(crate) part_of: &'static str,
}

pub(crate) const CRONJOBS: Resource = Resource {
    group: "batch",
    version: "v1",
    name: "cronjobs",
    part_of: "Kubernetes",
};
pub(crate) const JOBS: Resource = Resource {
    name: "jobs",
    ..CRONJOBS
};

/// Which objects of a kind are wanted.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Selection<'a> {
    /// Those of this namespace; without it, those of all.
    pub(crate) namespace: Option<&'a str>,
    /// Those with these labels, as `kubectl get --selector` takes them; empty for all.
    pub(crate) selector: &'a str,
}

/// An API server, and as whom it is asked.
pub(crate) struct Api {
    client: Client,
    server: String,
    token: Option<Secret>,
}

/// Asks the API server that `kubeconfig` names; without it, that of the cluster around this pod or
/// of MicroK8s on this machine. Blocks.
///
/// # Errors
/// Those of `questions`, of the kubeconfig and its files, and `timeout`.
pub(crate) fn ask<T>(
    kubeconfig: Option<&SecretFile>,
    questions: impl AsyncFnOnce(&Api) -> Result<T, Failure>,
) -> Result<T, Failure> {
    let api = access::open(kubeconfig, &environment)?;
    runtime::block_on(async {
        let late = |_| Failure::new(FailureKind::Timeout, "ask", api.server.clone());
        timeout(DEADLINE, questions(&api)).await.map_err(late)?
    })
}

impl Api {
    /// The objects of a kind.
    ///
    /// # Errors
    /// `denied` with the rule that is missing, `absent` if the cluster does not know this kind,
    /// `oversized` if there are more than 50,000, else what the exchange gives.
    pub(crate) async fn list<T: DeserializeOwned>(
        &self,
        resource: &Resource,
        selection: Selection<'_>,
    ) -> Result<Vec<T>, Failure> {
        for _ in 0..=RESTARTS {
            if let Some(objects) = self.pages(resource, selection).await? {
                return Ok(objects);
            }
        }
        Err(resource.failed(
            FailureKind::Refused,
            "the API server forgets the list before it is read (status 410)",
        ))
    }

    /// All pages of a list. `None` if the API server forgot the list before its last page.
    async fn pages<T: DeserializeOwned>(
        &self,
        resource: &Resource,
        selection: Selection<'_>,
    ) -> Result<Option<Vec<T>>, Failure> {
        let (mut objects, mut next) = (Vec::new(), String::new());
        loop {
            let response = self.get(resource, selection, &next).await?;
            let page = match response.status {
                200 => page::<T>(&response.body)
                    .map_err(|error| resource.failed(FailureKind::Malformed, error))?,
                410 => return Ok(None),
                _ => return Err(resource.refused(&response)),
            };
            objects.extend(page.items);
            if objects.len() > MOST_OBJECTS {
                return Err(resource.failed(
                    FailureKind::Oversized,
                    format!("there are more than {MOST_OBJECTS}"),
                ));
            }
            next = page.metadata.next;
            if next.is_empty() {
                return Ok(Some(objects));
            }
        }
    }

    async fn get(
        &self,
        resource: &Resource,
        selection: Selection<'_>,
        next: &str,
    ) -> Result<Response, Failure> {
        let address = format!("{}{}", self.server, resource.path(selection, next));
        let request = Request::new(Method::GET, &address).and_then(|request| match &self.token {
            Some(token) => request.header("authorization", &format!("Bearer {}", token.reveal())),
            None => Ok(request),
        });
        let request = request.map_err(|error| resource.failed(FailureKind::Malformed, error))?;
        self.client
            .send(request)
            .await
            .map_err(|error| resource.failed(failure_kind(error.kind), error))
    }
}

impl Resource {
    fn path(
        &self,
        Selection {
            namespace,
            selector,
        }: Selection<'_>,
        next: &str,
    ) -> String {
        let Resource {
            group,
            version,
            name,
            ..
        } = self;
        let namespace =
            namespace.map_or_else(String::new, |name| format!("/namespaces/{}", encoded(name)));
        let api = if group.is_empty() {
            "/api".to_owned()
        } else {
            format!("/apis/{group}")
        };
        let mut path = format!("{api}/{version}{namespace}/{name}?limit={PAGE}");
        for (key, value) in [("labelSelector", selector), ("continue", next)] {
            if !value.is_empty() {
                path += &format!("&{key}={}", encoded(value));
            }
        }
        path
    }

    fn failed(
        &self,
        kind: FailureKind,
        reason: impl Into<Box<dyn std::error::Error + Send + Sync>>,
    ) -> Failure {
        Failure::new(
            kind,
            "list",
            format!("{}.{}", self.name, self.group).trim_end_matches('.'),
        )
        .because(reason)
    }

    /// Why the API server did not answer with a list, and what to do about it.
    fn refused(&self, response: &Response) -> Failure {
        let Resource {
            group,
            name,
            part_of,
            ..
        } = self;
        // As the manifest has them.
        let (group, verbs) = if group.is_empty() {
            ("\"\"", "list")
        } else {
            (*group, "get, list")
        };
        let (kind, advice) = match response.status {
            401 => (
                FailureKind::Denied,
                "the token or the client certificate is not accepted (any more); make a new one"
                    .to_owned(),
            ),
            403 => (
                FailureKind::Denied,
                format!(
                    "run `kubectl apply -f {MANIFEST}`, or allow it: \
                     apiGroups: [{group}], resources: [{name}], verbs: [{verbs}]"
                ),
            ),
            404 => (
                FailureKind::Absent,
                format!(
                    "the cluster does not know this kind of object; is {part_of} installed there?"
                ),
            ),
            status => (FailureKind::Refused, format!("status {status}")),
        };
        let message =
            refusal(&response.body).map_or_else(String::new, |message| format!("{message}: "));
        self.failed(kind, message + &advice)
    }
}

//! `replace-stuck-pods`: the pod `repair` of the Helm chart.
//!
//! A `StatefulSet` does not replace a pod that is not ready, even after its template was corrected.
//! This deletes such a pod, so that Kubernetes creates it from the current template.

use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_client::{Client, Method, Request, Settings};
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::outcome::report;
use gjallarhorn_service::secret::{Secret, SecretFile, environment};
use gjallarhorn_service::signal::{Asked, Signals};
use gjallarhorn_service::{log, runtime};
use serde_json::{Value, json};

/// Where a pod finds the credentials of its service account.
const ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
const INTERVAL: Duration = Duration::from_secs(10);

/// Watches these `StatefulSet`s, each with one pod, until the process is told to stop.
pub(super) fn run(options: &Options, sets: &[String]) -> ExitCode {
    log::init(
        options.log_level.unwrap_or(log::Level::INFO),
        options.log_format,
    );
    report(runtime::block_on(async {
        // The first process of a container ignores a signal for which it has no handler.
        let mut signals = Signals::install()?;
        loop {
            for set in sets {
                if let Err(error) = replace_if_stuck(set).await {
                    tracing::warn!(set, error = format!("{error:#}"), "cannot check the pod");
                }
            }
            if tokio::time::timeout(INTERVAL, signals.next()).await == Ok(Asked::End) {
                return Ok(String::new());
            }
        }
    }))
}

async fn replace_if_stuck(name: &str) -> Result<()> {
    // The kubelet replaces the token while this runs.
    let api = Api::of_this_pod()?;
    let set_path = format!(
        "apis/apps/v1/namespaces/{}/statefulsets/{name}",
        api.namespace
    );
    let pod_path = format!("api/v1/namespaces/{}/pods/{name}-0", api.namespace);
    // The pod is read first. Otherwise a new pod could be compared with an older template.
    let pod = api.send(Method::GET, &pod_path, None).await?;
    let set = api.send(Method::GET, &set_path, None).await?;
    if is_stuck(&pod, &set) {
        tracing::info!(
            set = name,
            "deleting a pod that is neither ready nor up to date"
        );
        // Its successor has the same name.
        let only_this = json!({"preconditions": {"uid": pod["metadata"]["uid"]}});
        api.send(Method::DELETE, &pod_path, Some(only_this)).await?;
    }
    Ok(())
}

/// Whether a pod keeps its `StatefulSet` from applying a newer template.
fn is_stuck(pod: &Value, set: &Value) -> bool {
    let has = pod["metadata"]["labels"]["controller-revision-hash"].as_str();
    let wanted = set["status"]["updateRevision"].as_str();
    // Without a newer template, the next pod would fail in the same way.
    if has.is_none() || wanted.is_none() || has == wanted {
        return false;
    }
    // Its deletion has begun.
    if !pod["metadata"]["deletionTimestamp"].is_null() {
        return false;
    }
    // Kubernetes replaces a ready pod by itself.
    let mut conditions = pod["status"]["conditions"].as_array().into_iter().flatten();
    !conditions.any(|condition| condition["type"] == "Ready" && condition["status"] == "True")
}

/// The API server of the cluster around this pod.
struct Api {
    client: Client,
    server: String,
    namespace: String,
    token: Secret,
}

impl Api {
    fn of_this_pod() -> Result<Api> {
        // Its address works while the cluster's DNS is down.
        let mut host = environment("KUBERNETES_SERVICE_HOST").context("this is not a pod")?;
        if host.contains(':') {
            host = format!("[{host}]");
        }
        let port = environment("KUBERNETES_SERVICE_PORT").context("this is not a pod")?;
        let read = |name: &str| SecretFile::new(format!("{ACCOUNT}/{name}")).read(&environment);
        let settings = Settings {
            extra_roots: Some(read("ca.crt")?.reveal().into()),
            ..Settings::default()
        };
        Ok(Api {
            client: Client::new(settings)?,
            server: format!("https://{host}:{port}"),
            namespace: read("namespace")?.reveal().to_owned(),
            token: read("token")?,
        })
    }

    /// The object in the response, or `null` if there is none at this path.
    async fn send(&self, method: Method, path: &str, body: Option<Value>) -> Result<Value> {
        let mut request = Request::new(method, &format!("{}/{path}", self.server))?
            .header("authorization", &format!("Bearer {}", self.token.reveal()))?;
        if let Some(body) = body {
            request = request
                .header("content-type", "application/json")?
                .body(body.to_string());
        }
        let response = self.client.send(request).await?;
        if response.status == 404 {
            return Ok(Value::Null);
        }
        ensure!(
            (200..300).contains(&response.status),
            "{path}: status {}",
            response.status
        );
        serde_json::from_slice(&response.body).with_context(|| format!("read {path}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pod(revision: &str, ready: &str) -> Value {
        json!({
            "metadata": {"labels": {"controller-revision-hash": revision}},
            "status": {"conditions": [
                {"type": "PodScheduled", "status": "True"},
                {"type": "Ready", "status": ready},
            ]},
        })
    }

    #[test]
    fn only_a_pod_that_is_neither_ready_nor_up_to_date_is_stuck() {
        let set = json!({"status": {"updateRevision": "good"}});
        assert!(is_stuck(&pod("bad", "False"), &set));
        assert!(!is_stuck(&pod("bad", "True"), &set));
        assert!(!is_stuck(&pod("good", "False"), &set));

        let mut without_a_node = pod("bad", "False");
        without_a_node["status"] = json!({"phase": "Pending"});
        assert!(is_stuck(&without_a_node, &set));
    }

    #[test]
    fn what_is_gone_or_going_is_left_alone() {
        let set = json!({"status": {"updateRevision": "good"}});
        let mut going = pod("bad", "False");
        going["metadata"]["deletionTimestamp"] = json!("2027-01-02T10:00:00Z");
        assert!(!is_stuck(&going, &set));
        assert!(!is_stuck(&Value::Null, &set));
        assert!(!is_stuck(&pod("bad", "False"), &Value::Null));
    }
}

//! CronJobs of a cluster that make backups: whether their Jobs succeed. What they store is not
//! looked at.
//!
//! This file lists the objects, and [`parse`] makes a reading of them. [`verifications`] are
//! CronJobs that test backups, also those of Velero.

use gjallarhorn_service::Failure;
use gjallarhorn_service::secret::SecretFile;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use schemars::JsonSchema;
use serde::Deserialize;

use self::verifications::{OF_CRONJOB, Verifications};
use super::{Open, Paths, Source};
use crate::kubernetes::{CRONJOBS, JOBS, Selection, ask};
use crate::model::Reading;
use crate::model::read_back::Wanted;

pub(crate) mod parse;
pub(crate) mod verifications;

/// The key `cronjobs` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// Which CronJobs make backups: most do not.
    selector: String,
    namespace: Option<String>,
    kubeconfig: Option<SecretFile>,
}

impl Open for Config {
    fn open(&self, _paths: &Paths) -> Box<dyn Source> {
        Box::new(self.clone())
    }

    fn kubeconfig(&self) -> Option<&SecretFile> {
        self.kubeconfig.as_ref()
    }

    fn location(&self) -> String {
        self.namespace.as_ref().map_or_else(
            || "all namespaces".to_owned(),
            |name| format!("namespace {name}"),
        )
    }
}

impl Source for Config {
    fn read(&mut self, _now: Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        let namespace = self.namespace.as_deref();
        let (cronjobs, jobs, verifications) = ask(self.kubeconfig.as_ref(), async |api| {
            let selector = &self.selector;
            let chosen = Selection {
                namespace,
                selector,
            };
            let all = Selection {
                selector: "",
                ..chosen
            };
            Ok((
                api.list(&CRONJOBS, chosen).await?,
                // Jobs do not inherit the labels of their CronJob.
                api.list(&JOBS, all).await?,
                Verifications::list(api, all, OF_CRONJOB).await?,
            ))
        })?;
        let mut reading = parse::reading(&cronjobs, &jobs, &TimeZone::system());
        verifications.add_to_cronjobs(&mut reading);
        Ok(reading)
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;

    use super::*;
    use crate::kubernetes::testing::ApiServer;

    #[test]
    fn the_selector_chooses_cronjobs_and_not_jobs() {
        let server = ApiServer::with(&[
            (
                "/cronjobs",
                include_str!("../../../fixtures/kubernetes/cronjobs.json"),
            ),
            (
                "/jobs",
                include_str!("../../../fixtures/kubernetes/jobs.json"),
            ),
        ]);
        let folder = tempfile::tempdir().unwrap();
        let text = format!(
            "{{selector: backup=yes, kubeconfig: {}}}",
            server.kubeconfig(folder.path())
        );
        let mut config: Config = parse("cronjobs", &text).unwrap();
        let reading = config
            .read(Timestamp::UNIX_EPOCH, &Wanted::default)
            .unwrap();
        assert_eq!(reading.items.len(), 7);
        let requests = server.requests();
        assert!(
            requests[0]
                .starts_with("GET /apis/batch/v1/cronjobs?limit=100&labelSelector=backup%3Dyes "),
            "{requests:?}"
        );
        assert!(
            requests[1].starts_with("GET /apis/batch/v1/jobs?limit=100 "),
            "{requests:?}"
        );
    }

    #[test]
    fn the_verification_of_the_cluster_counts_for_its_rsync() {
        let shipped = include_str!("../../../../../deploy/cluster/parts/offsite/rsync.yaml");
        let cronjob = |text| {
            let mut job: serde_json::Value = parse("job", text).unwrap();
            job["metadata"]["creationTimestamp"] = "2026-01-01T00:00:00Z".into();
            job["status"]["lastSuccessfulTime"] = "2026-01-02T00:00:00Z".into();
            job
        };
        let items = Vec::from_iter(shipped.split("\n---\n").map(cronjob));
        let verification: parse::Work = serde_json::from_value(items[1].clone()).unwrap();
        assert!(!verification.is_backup());
        let list = serde_json::json!({"items": items}).to_string();
        let server = ApiServer::with(&[("/cronjobs", &list), ("/jobs", r#"{"items": []}"#)]);
        let folder = tempfile::tempdir().unwrap();
        let kubeconfig = server.kubeconfig(folder.path());
        let text = format!("{{selector: backup=yes, kubeconfig: {kubeconfig}}}");
        let mut config: Config = parse("cronjobs", &text).unwrap();
        let reading = config
            .read(Timestamp::UNIX_EPOCH, &Wanted::default)
            .unwrap();
        assert!(reading.items["velero/rsync"].verified.is_some());
    }

    #[test]
    fn a_selector_is_needed() {
        let error = parse::<Config>("backup", "{namespace: media}")
            .unwrap_err()
            .to_string();
        assert!(error.contains("missing key `selector`"), "{error}");
    }
}

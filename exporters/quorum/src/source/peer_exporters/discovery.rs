//! Finds the exporters on a list of hosts, and how each wants to be asked.
//!
//! An exporter is asked with the [`ClusterSecret`], by HTTP or HTTPS, whichever it speaks. That
//! needs no password, and no trust in its certificate. One without the key, as beside etcd or
//! while the members' keys differ, is asked by plain HTTP. An exporter that has proved to have the
//! key must do so from then on.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_client::{Client, Settings};
use gjallarhorn_service::{Failure, FailureKind};
use tokio::task::JoinSet;

use super::{
    BODY_LIMIT, ExporterReport, MAX_EXPORTERS, MEMBERS_PATH, PATH, failed, get, read_report,
    start_failed,
};
use crate::source::cluster_secret::ClusterSecret;

/// The ports of the program with all its roles, and of this role alone.
pub(crate) const PORTS: [u16; 2] = [19134, crate::config::PORT];
/// A port that does not answer is left out of this many rounds while another port of its host does:
/// a firewall may make each attempt last the whole timeout.
const PAUSE_ROUNDS: u8 = 20;

/// What is known about one port of a host.
#[derive(Clone, Copy, Debug, Default)]
struct Port {
    uses_tls: bool,
    has_key: bool,
    pause: u8,
}

/// Asks the exporters that no configuration describes.
#[derive(Debug)]
pub(crate) struct Discovery {
    client: Client,
    secret: Option<Arc<ClusterSecret>>,
    ports: BTreeMap<(String, u16), Port>,
}

impl Discovery {
    /// A client that waits for at most `deadline` for a response.
    ///
    /// # Errors
    /// The HTTP client cannot be created.
    pub(crate) fn new(deadline: Duration) -> Result<Discovery, Failure> {
        let settings = Settings {
            deadline,
            body_limit: BODY_LIMIT,
            plain_anywhere: true,
            any_certificate: true,
            ..Settings::default()
        };
        let client = Client::new(settings).map_err(|error| start_failed().because(error))?;
        Ok(Discovery {
            client,
            secret: None,
            ports: BTreeMap::new(),
        })
    }

    /// Sets the secret. With a new one nothing is known of who else has it.
    pub(crate) fn set_secret(&mut self, secret: Option<Arc<ClusterSecret>>) {
        if self.secret.as_ref().map(Arc::as_ptr) != secret.as_ref().map(Arc::as_ptr) {
            self.ports.clear();
        }
        self.secret = secret;
    }

    /// Asks these ports of all hosts at the same time, for at most `timeout`. Returns the URL and
    /// report of each exporter, and the failures of the hosts on which none answers.
    pub(crate) async fn fetch_all(
        &mut self,
        (hosts, ports): (&[String], &[u16]),
        query: &str,
        timeout: Duration,
    ) -> Vec<(String, Result<ExporterReport, Failure>)> {
        self.ports.retain(|(host, _), _| hosts.contains(host));
        let mut requests = JoinSet::new();
        for key in hosts
            .iter()
            .take(MAX_EXPORTERS)
            .flat_map(|host| ports.iter().map(|port| (host.clone(), *port)))
        {
            let known = self.ports.entry(key.clone()).or_default();
            if known.pause > 0 {
                known.pause -= 1;
                continue;
            }
            let (mut attempt, query) = (self.attempt(key), query.to_owned());
            requests.spawn(async move {
                let report = tokio::time::timeout(timeout, attempt.report(&query)).await;
                let report =
                    report.unwrap_or_else(|_| Err(failed(FailureKind::Timeout, &attempt.url())));
                (attempt, report)
            });
        }
        let mut outcomes = Vec::new();
        while let Some(finished) = requests.join_next().await {
            outcomes.extend(finished.ok());
        }
        let answering: Vec<String> = outcomes
            .iter()
            .filter(|(_, report)| report.is_ok())
            .map(|(attempt, _)| attempt.key.0.clone())
            .collect();
        self.ports
            .iter_mut()
            .filter(|((host, _), _)| !answering.contains(host))
            .for_each(|(_, port)| port.pause = 0);
        let mut reports = Vec::new();
        for (attempt, report) in outcomes {
            let is_unused = report.is_err() && answering.contains(&attempt.key.0);
            if !is_unused {
                reports.push((attempt.url(), report));
            }
            // An exporter that was there may only be restarting, and may have approved a stop.
            let pause = if is_unused && !attempt.port.has_key {
                PAUSE_ROUNDS
            } else {
                0
            };
            self.ports.insert(
                attempt.key,
                Port {
                    pause,
                    ..attempt.port
                },
            );
        }
        reports
    }

    /// The response of the exporter at a host and port to a query that is signed with the secret;
    /// `None` if it gives none.
    pub(crate) async fn ask(&self, host: &str, port: u16, query: &str) -> Option<Vec<u8>> {
        self.attempt((host.to_owned(), port))
            .as_member(query)
            .await
            .ok()?
    }

    fn attempt(&self, key: (String, u16)) -> Attempt {
        let port = self.ports.get(&key).copied().unwrap_or_default();
        Attempt {
            client: self.client.clone(),
            secret: self.secret.clone(),
            key,
            port,
        }
    }
}

/// The requests to one port in one round.
struct Attempt {
    client: Client,
    secret: Option<Arc<ClusterSecret>>,
    key: (String, u16),
    port: Port,
}

impl Attempt {
    fn url(&self) -> String {
        super::url(
            if self.port.uses_tls { "https" } else { "http" },
            &self.key.0,
            self.key.1,
        )
    }

    async fn report(&mut self, query: &str) -> Result<ExporterReport, Failure> {
        if let Some(body) = self.as_member(query).await? {
            return read_report(200, &body, &self.url());
        }
        let url = self.url();
        if self.port.has_key || self.port.uses_tls {
            return Err(failed(FailureKind::Denied, &url)
                .because("it has another cluster.key, or cannot read it"));
        }
        let response = get(&self.client, &url, &format!("{PATH}?{query}"), None).await?;
        read_report(response.status, &response.body, &url)
    }

    /// The response to a signed request; `None` if one of the two exporters lacks the key.
    async fn as_member(&mut self, query: &str) -> Result<Option<Vec<u8>>, Failure> {
        let Some(secret) = self.secret.clone() else {
            return Ok(None);
        };
        let Some((challenge, authorization)) = secret.sign(query) else {
            return Ok(None);
        };
        let path = format!("{MEMBERS_PATH}?{query}");
        let mut response = get(&self.client, &self.url(), &path, Some(&authorization)).await;
        // A port with TLS answers 400 to plain HTTP. One that had TLS may have been restarted
        // without it.
        if response
            .as_ref()
            .map_or(self.port.uses_tls, |response| response.status == 400)
        {
            self.port.uses_tls = !self.port.uses_tls;
            response = get(&self.client, &self.url(), &path, Some(&authorization)).await;
        }
        let body = secret.decrypt(challenge, &response?.body);
        self.port.has_key |= body.is_some();
        Ok(body)
    }
}

//! The graph of an alert: the course of its value with the threshold, as a small PNG.
//!
//! [`charts`] has the queries, which go only to the Prometheus of the configuration. `axes` and
//! `draw` make the picture.

mod axes;
pub mod charts;
mod draw;

use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use gjallarhorn_client::{Error, Settings};
use gjallarhorn_engine::{GraphSubject, Timestamp};
use gjallarhorn_service::lock;
use jiff::tz::TimeZone;
use tokio::sync::{Semaphore, watch};
use tokio::time::{Instant, timeout};
use tracing::info;

use charts::{Chart, Queries};
use draw::Course;
use gjallarhorn_daemon::api;
use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::worker::{Draw, Graph};

/// The steps of the line.
const STEPS: i64 = 240;
/// How long a graph may take, with the wait for its turn.
const DEADLINE: Duration = Duration::from_secs(8);
/// How long a graph, or its failure, is shared by targets and viewers.
const FRESH: Duration = Duration::from_secs(30);
/// The most graphs that are begun in this time.
const MAX_KEPT: usize = 16;
/// Larger values are no measurement, and differences of them could overflow.
const MAX_VALUE: f64 = 1e18;

/// What tells graphs apart: the queries, and the end of an episode that is over.
type Key = (Queries, Option<Timestamp>);

/// Draws graphs from one Prometheus.
#[derive(Debug)]
pub(crate) struct Graphs {
    api: Api,
    shared: Arc<Shared>,
    kept: Mutex<Vec<(Key, Instant, Graph)>>,
    /// One graph is drawn at a time.
    turn: Semaphore,
}

impl Graphs {
    /// The graphs of a configuration, if it names a Prometheus.
    ///
    /// # Errors
    /// The URL or the certificate is invalid.
    pub(crate) fn from_config(
        config: &Config,
        credentials: &Credentials,
        shared: &Arc<Shared>,
    ) -> Result<Option<Arc<Graphs>>, Error> {
        let Some(url) = &config.prometheus else {
            return Ok(None);
        };
        let api = Api::new(
            url,
            &config.prometheus_access,
            credentials,
            Settings::default(),
        )?;
        Ok(Some(Arc::new(Graphs {
            api,
            shared: shared.clone(),
            kept: Mutex::default(),
            turn: Semaphore::new(1),
        })))
    }

    /// What the workers call.
    #[must_use]
    pub(crate) fn for_messages(self: Arc<Self>) -> Draw {
        Draw(Arc::new(move |subject| self.begin(subject, None)))
    }

    /// The PNG of an alert, up to now or to shortly after its end; `None` if it has none, or
    /// Prometheus has no data for it.
    pub(crate) async fn png(
        self: &Arc<Self>,
        subject: &GraphSubject,
        ended_at: Option<Timestamp>,
    ) -> Option<Bytes> {
        let mut graph = self.begin(subject, ended_at)?;
        graph.wait_for(Option::is_some).await.ok()?.clone()
    }

    fn begin(
        self: &Arc<Self>,
        subject: &GraphSubject,
        ended_at: Option<Timestamp>,
    ) -> Option<Graph> {
        let (chart, queries) = charts::find(subject)?;
        let key = (queries, ended_at);
        let mut kept = lock(&self.kept);
        kept.retain(|(_, since, _)| since.elapsed() < FRESH);
        if let Some((.., graph)) = kept.iter().find(|(known, ..)| *known == key) {
            return Some(graph.clone());
        }
        if kept.len() == MAX_KEPT {
            return None;
        }
        let (sender, graph) = watch::channel(None);
        kept.push((key.clone(), Instant::now(), graph.clone()));
        let graphs = self.clone();
        tokio::spawn(async move {
            match timeout(DEADLINE, graphs.draw(chart, key))
                .await
                .unwrap_or_else(|_| Err("timeout".into()))
            {
                Ok(png) => drop(sender.send_replace(Some(png))),
                Err(reason) => info!(graph = chart.title, reason, "Prometheus gave no graph"),
            }
        });
        Some(graph)
    }

    async fn draw(&self, chart: &'static Chart, (queries, ended_at): Key) -> Result<Bytes, String> {
        let _turn = self.turn.acquire().await;
        let now = self.shared.clock.now().secs();
        let seconds = i64::from(chart.hours) * 3600;
        let end = ended_at.map_or(now, |ended| now.min(ended.secs() + seconds / 8));
        let (start, step) = (end - seconds, seconds / STEPS);
        let values = self.values(&queries.value, start, step).await?;
        if values.iter().all(Option::is_none) {
            return Err("no data".into());
        }
        let threshold = match &queries.threshold {
            Some(query) => self
                .values(query, start, step)
                .await?
                .into_iter()
                .flatten()
                .next_back(),
            None => None,
        };
        let course = Course {
            title: &chart.title,
            unit: &chart.unit,
            start,
            step,
            values,
            threshold,
        };
        let png =
            tokio::task::spawn_blocking(move || draw::png(&course, &TimeZone::system())).await;
        Ok(png
            .map_err(|error| error.to_string())?
            .map_err(|error| error.to_string())?
            .into())
    }

    /// The value of a query at each step. It has at most one series.
    async fn values(&self, query: &str, start: i64, step: i64) -> Result<Vec<Option<f64>>, String> {
        let series = api::prometheus::range(&self.api, query, start, step, STEPS).await?;
        let values = series
            .first()
            .map(|series| series.at_steps(start, step, STEPS))
            .unwrap_or_default();
        Ok(values
            .into_iter()
            .map(|value| value.filter(|value| value.abs() <= MAX_VALUE))
            .collect())
    }
}

//! Asks Prometheus for the verdicts and numbers, but only while somebody looks at them.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::{MOST_SERIES, Series, query};
use gjallarhorn_daemon::shared::Shared;
use tokio::sync::Mutex;
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::figures::FULL_IN;
use super::tiles::{self, Details, Kind, Tile};
use crate::verdicts::judged;

/// How long an answer is shown before Prometheus is asked again.
const FRESH: Duration = Duration::from_secs(35);
/// The same after the router's alerts have changed. In a storm they do all the time.
const FRESH_AFTER_NEWS: Duration = Duration::from_secs(2);
/// The same for the forecast of the pools.
const FORECAST: Duration = Duration::from_secs(30 * 60);
/// The most pools in it.
const MOST_POOLS: usize = 1000;

/// The alert Watchdog always fires, so without it no other alert can be there.
const NO_RULES: &str =
    "Prometheus has just started, or the alert rules are not loaded or cannot fire.";

pub(crate) const NO_EXPORTER: &str = "Prometheus scrapes no exporter.";
pub(crate) const NO_PROMETHEUS: &str =
    "The hosts are not known, because the configuration has no `prometheus`.";

/// [`Prometheus::everything`], also for a configuration without that server.
pub(crate) async fn numbers(prometheus: Option<&Prometheus>) -> (Numbers, Arc<Details>) {
    if let Some(prometheus) = prometheus {
        return prometheus.everything().await;
    }
    let numbers = Numbers {
        tiles: Vec::new(),
        problem: Some(NO_PROMETHEUS.to_owned()),
    };
    (numbers, Arc::default())
}

/// What Prometheus said last.
#[derive(Clone, Debug, Default)]
pub(crate) struct Numbers {
    /// The tiles, the worst first. After a failure they have their names, but no numbers.
    pub tiles: Vec<Tile>,
    /// Why numbers or colours are missing, as a sentence.
    pub problem: Option<String>,
}

/// A Prometheus server and its last answer.
#[derive(Debug)]
pub(crate) struct Prometheus {
    api: Api,
    /// Has the alerts that are shown beside the numbers.
    shared: Option<Arc<Shared>>,
    last: Mutex<Last>,
}

#[derive(Debug, Default)]
struct Last {
    /// When it was asked, and a hash of the router's alerts then.
    asked: Option<(Instant, u64)>,
    numbers: Numbers,
    details: Arc<Details>,
    forecast: Option<(Instant, Vec<Series>)>,
}

impl Prometheus {
    /// A server that was not asked yet.
    pub(crate) fn new(api: Api) -> Prometheus {
        Prometheus {
            api,
            shared: None,
            last: Mutex::default(),
        }
    }

    /// It is asked again when these alerts change, so that no tile is older than the band above it.
    pub(crate) fn following(mut self, shared: &Arc<Shared>) -> Prometheus {
        self.shared = Some(shared.clone());
        self
    }

    /// The server, for other queries.
    pub(crate) fn api(&self) -> &Api {
        &self.api
    }

    /// The numbers and the further lines of the tiles, at most [`FRESH`] old. Several viewers share
    /// one answer, and a failure, too.
    pub(crate) async fn everything(&self) -> (Numbers, Arc<Details>) {
        let mut last = self.last.lock().await;
        let alerts = self.alerts();
        let is_fresh = |(at, then): (Instant, u64)| {
            at.elapsed() < FRESH_AFTER_NEWS || (then == alerts && at.elapsed() < FRESH)
        };

        if !last.asked.is_some_and(is_fresh) {
            self.renew(&mut last).await;
            last.asked = Some((Instant::now(), alerts));
        }
        (last.numbers.clone(), last.details.clone())
    }

    /// Somebody has seen that the last answer is out of date.
    pub(crate) async fn expire(&self) {
        self.last.lock().await.asked = None;
    }

    fn alerts(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        if let Some(shared) = &self.shared {
            for group in shared.engine().firing_groups() {
                (group.id.0, group.line).hash(&mut hasher);
            }
        }
        hasher.finish()
    }

    async fn renew(&self, last: &mut Last) {
        let (responses, ()) = tokio::join!(self.ask(), self.forecast(&mut last.forecast));

        let (tiles, details, problem) = match responses {
            Ok(mut responses) => {
                responses.splice(..0, last.forecast.clone().map(|(_, series)| series));
                let (tiles, details) = tiles::read(responses);
                let mut problem = None;
                if !details.has_rules {
                    problem = Some(NO_RULES.to_owned());
                } else if tiles.iter().all(|tile| tile.kind != Kind::Host) {
                    problem = Some(NO_EXPORTER.to_owned());
                }
                (tiles, details, problem)
            }
            Err(reason) => (
                last.numbers.tiles.iter().map(Tile::unknown).collect(),
                last.details.unknown(),
                Some(format!("Prometheus cannot be reached ({reason}).")),
            ),
        };
        (last.numbers, last.details) = (Numbers { tiles, problem }, Arc::new(details));
    }

    /// Sends all queries at once. Each has the deadline of the client.
    async fn ask(&self) -> Result<Vec<Vec<Series>>, String> {
        let count = Arc::new(AtomicUsize::new(0));
        let mut asked = JoinSet::new();
        for (at, text) in tiles::queries().into_iter().enumerate() {
            let (api, count) = (self.api.clone(), count.clone());
            asked.spawn(async move {
                let series = query(&api, &text).await?;
                // Here, so that no further responses pile up meanwhile.
                if count.fetch_add(series.len(), Ordering::Relaxed) + series.len() > MOST_SERIES {
                    return Err("too many series".to_owned());
                }
                Ok((at, series))
            });
        }

        let mut responses = vec![Vec::new(); asked.len()];
        while let Some(done) = asked.join_next().await {
            let (at, series) = done.map_err(|_| "stopped".to_owned())??;
            responses[at] = series;
        }
        Ok(responses)
    }

    /// Renews an old forecast. The tiles do without it if it fails.
    async fn forecast(&self, kept: &mut Option<(Instant, Vec<Series>)>) {
        if kept.as_ref().is_some_and(|(at, _)| at.elapsed() < FORECAST) {
            return;
        }
        let named = super::named::queries([(FULL_IN.to_owned(), judged::full_in().to_owned())]);
        let series = query(&self.api, &named.concat()).await;
        let series = series.ok().filter(|series| series.len() <= MOST_POOLS);
        *kept = series.map(|series| (Instant::now(), series));
    }
}

//! Asks Prometheus for the numbers of the wall page, but only while somebody looks at it.

use std::time::Duration;

use gjallarhorn_daemon::api::{self, Api};
use tokio::sync::Mutex;
use tokio::time::{Instant, timeout};

use super::tiles::{Details, Tile, details, queries, tiles};

/// How long an answer is shown before Prometheus is asked again.
const FRESH: Duration = Duration::from_secs(20);
/// How long all queries may take together. The page waits for them.
const DEADLINE: Duration = Duration::from_secs(4);

/// The alert Watchdog always fires, so without it no other alert can be there.
const NO_RULES: &str = "Prometheus has just started, or the alert rules are not loaded, cannot fire or are older than 0.3.0.";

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
    last: Mutex<Option<(Instant, (Numbers, Details))>>,
}

impl Prometheus {
    /// A server that was not asked yet.
    pub(crate) fn new(api: Api) -> Prometheus {
        Prometheus {
            api,
            last: Mutex::default(),
        }
    }

    /// The server, for other queries.
    pub(crate) fn api(&self) -> &Api {
        &self.api
    }

    /// The numbers, at most [`FRESH`] old. Several viewers share one answer, and a failure, too.
    pub(crate) async fn numbers(&self) -> Numbers {
        self.everything().await.0
    }

    /// The same, and the further lines of the tiles.
    pub(super) async fn everything(&self) -> (Numbers, Details) {
        let mut last = self.last.lock().await;
        if let Some((at, numbers)) = &*last
            && at.elapsed() < FRESH
        {
            return numbers.clone();
        }
        let answer = timeout(DEADLINE, self.ask())
            .await
            .unwrap_or_else(|_| Err("timeout".into()));
        let numbers = answer.unwrap_or_else(|reason| {
            let tiles = last
                .iter()
                .flat_map(|(_, (numbers, _))| &numbers.tiles)
                .map(Tile::unknown)
                .collect();
            let details = last.as_ref().map(|(_, (_, details))| details.unknown());
            (
                Numbers {
                    tiles,
                    problem: Some(format!("Prometheus cannot be reached ({reason}).")),
                },
                details.unwrap_or_default(),
            )
        });
        *last = Some((Instant::now(), numbers.clone()));
        numbers
    }

    async fn ask(&self) -> Result<(Numbers, Details), String> {
        let mut responses = Vec::new();
        for query in queries() {
            responses.push(api::prometheus::query(&self.api, &query).await?);
            if responses.iter().map(Vec::len).sum::<usize>() > api::prometheus::MOST_SERIES {
                return Err("too many series".to_owned());
            }
        }
        let (tiles, has_rules) = tiles(&responses);
        let problem = (!has_rules).then(|| NO_RULES.to_owned());
        Ok((Numbers { tiles, problem }, details(&responses)))
    }
}

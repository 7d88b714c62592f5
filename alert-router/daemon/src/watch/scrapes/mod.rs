//! Asks Prometheus about the scrape targets of other projects' alerts that have ended, and tells
//! the engine.
//!
//! The queries are constant. Labels are compared here, so no label value becomes a part of one.

mod sight;

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{Engine, Scrape, ScrapeQuestion};
use tokio::task::JoinSet;
use tokio::time::Instant;
use tracing::warn;

use crate::api::prometheus_pages::AlertingRules;
use crate::api::{self, Api};
use crate::event_loop::EventSender;
use crate::shared::Shared;
use sight::Sight;

/// The shortest time between two looks at the engine.
const PAUSE: Duration = Duration::from_secs(1);
/// Between two questions about the same alerts.
const INTERVAL: Duration = Duration::from_secs(30);

/// Tells the engine whether Prometheus is asked, before the first webhook can arrive, and starts
/// the questions.
pub(crate) async fn start(
    prometheus: Option<Api>,
    shared: Arc<Shared>,
    events: EventSender,
    tasks: &mut JoinSet<()>,
) {
    let event = shared.engine().event_for_prometheus(prometheus.is_some());
    if let Some(event) = event {
        let _ = events.apply(event).await;
    }
    tasks.spawn(async move {
        if let Some(prometheus) = &prometheus {
            keep_asking(prometheus, &shared, &events).await;
        }
    });
}

/// Asks at once about a new alert, and again while any is open.
async fn keep_asking(server: &Api, shared: &Shared, events: &EventSender) {
    let (mut changes, mut due) = (shared.watch(), Instant::now());
    loop {
        changes.mark_unchanged();
        let questions = shared.engine().scrape_questions();
        let is_idle = questions.is_empty();
        if !is_idle
            && (due <= Instant::now() || questions.iter().any(|question| question.last.is_none()))
        {
            if let Some(event) = Engine::event_for_scrapes(&answer(server, questions).await) {
                let _ = events.apply(event).await;
            }
            due = Instant::now() + INTERVAL;
        }
        tokio::time::sleep(PAUSE).await;
        tokio::select! {
            _ = changes.changed() => {}
            () = tokio::time::sleep_until(due), if !is_idle => {}
        }
    }
}

async fn answer(server: &Api, questions: Vec<ScrapeQuestion>) -> Vec<(ScrapeQuestion, Scrape)> {
    let sight = look(server).await;
    if let Err(reason) = &sight
        && questions
            .iter()
            .any(|question| question.last != Some(Scrape::NoAnswer))
    {
        warn!(
            reason,
            "cannot ask Prometheus whether an alert has ended for lack of data"
        );
    }
    let answer = |question: ScrapeQuestion| {
        let answer = sight.as_ref().map_or(Scrape::NoAnswer, |sight| {
            sight.of(&question.labels, question.was_away)
        });
        (question, answer)
    };
    questions.into_iter().map(answer).collect()
}

async fn look(server: &Api) -> Result<Sight, String> {
    let mut responses: [Vec<api::prometheus::Series>; 5] = Default::default();
    for (response, query) in responses.iter_mut().zip(sight::QUERIES) {
        *response = api::prometheus::query(server, query).await?;
    }

    let rules = server.ask::<AlertingRules>().await;
    let groups = rules.map_err(|why| why.to_string())?.groups;
    let names = groups
        .into_iter()
        .flat_map(|group| group.rules)
        .map(|rule| rule.name);
    Ok(Sight::new(responses, names.collect()))
}

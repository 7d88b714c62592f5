//! The text of `explain` for a role, and the route `/explain/ROLE` of the running service.

use std::fmt::Write as _;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use gjallarhorn_service::http::{Answer, Request, Route};
use gjallarhorn_service::role::Role;
use gjallarhorn_service::worker::Worker;
use gjallarhorn_service::{Timestamp, families, lock};

use crate::alerts;

/// How long to wait for the text of a role.
const BUDGET: Duration = Duration::from_secs(5);

/// A role, and the thread that makes its text, which is started at the first request.
struct Explainer {
    role: Arc<dyn Role>,
    thread: Option<Arc<Worker<String>>>,
}

/// `/explain/ROLE` of a running service. Each role has a thread of its own, because making the text
/// may read files.
#[derive(Default)]
pub(crate) struct Explanations {
    explainers: Mutex<Vec<Explainer>>,
}

impl Explanations {
    /// The explanations of these roles.
    pub(crate) fn of(roles: &[Arc<dyn Role>]) -> Arc<Explanations> {
        let explanations = Explanations::default();
        roles
            .iter()
            .for_each(|role| explanations.put(Arc::clone(role)));
        Arc::new(explanations)
    }

    /// Adds a role. It replaces one of the same name.
    pub(crate) fn put(&self, role: Arc<dyn Role>) {
        let mut explainers = self.explainers();
        explainers.retain(|known| known.role.name() != role.name());
        explainers.push(Explainer { role, thread: None });
    }

    /// Removes a role that no longer runs.
    pub(crate) fn remove(&self, name: &str) {
        self.explainers().retain(|known| known.role.name() != name);
    }

    /// The running roles.
    pub(crate) fn roles(&self) -> Vec<Arc<dyn Role>> {
        let explainers = self.explainers();
        explainers.iter().map(|one| Arc::clone(&one.role)).collect()
    }

    /// The route `/explain`.
    pub(crate) fn route(self: Arc<Self>) -> Route {
        let answer = move |request: Request| {
            let wanted = request
                .head
                .path()
                .trim_start_matches("/explain")
                .trim_matches('/')
                .to_owned();
            let thread = self.thread(&wanted);
            async move {
                match thread {
                    Some(Ok(thread)) => answer(&thread).await,
                    Some(Err(error)) => {
                        Answer::text(503, format!("cannot start a thread: {error}\n"))
                    }
                    None => Answer::text(404, "this role is not running\n"),
                }
            }
        };
        Route::get("/explain", answer).and_below()
    }

    /// The thread of this role, which is started at the first request; `None` if the role is not
    /// running.
    fn thread(&self, name: &str) -> Option<io::Result<Arc<Worker<String>>>> {
        let mut explainers = self.explainers();
        let found = explainers
            .iter_mut()
            .find(|known| known.role.name() == name)?;
        if let Some(thread) = &found.thread {
            return Some(Ok(Arc::clone(thread)));
        }
        let role = Arc::clone(&found.role);
        let started = Worker::start("explain", move |now| text(role.as_ref(), now)).map(Arc::new);
        found.thread = started.as_ref().ok().map(Arc::clone);
        Some(started)
    }

    // The lock is held to search a short list and to start a thread, never across an await.
    fn explainers(&self) -> MutexGuard<'_, Vec<Explainer>> {
        lock(&self.explainers)
    }
}

async fn answer(worker: &Worker<String>) -> Answer {
    let response = match worker.begin() {
        Ok(ticket) => worker.finished_within(ticket, BUDGET).await,
        Err(missed) => Err(missed),
    };
    match response {
        Ok(round) => Answer::text(200, round.value.clone()),
        Err(_) => Answer::text(
            503,
            "the role is not responding: reading a source hangs; /metrics shows which one\n",
        ),
    }
}

/// The text of a role, and the alerts that use its metrics.
pub(crate) fn text(role: &dyn Role, now: Timestamp) -> String {
    let mut text = role.explain(now);
    if !text.ends_with('\n') {
        text.push('\n');
    }
    let left_out: Vec<String> = role
        .results()
        .left_out()
        .iter()
        .map(|(name, count)| format!("{count} of {name}"))
        .collect();
    if !left_out.is_empty() {
        let _ = writeln!(
            text,
            "\nSeries over the limit, left out of /metrics: {}.",
            left_out.join(", ")
        );
    }
    let own = alerts::listed(role.name(), role.table());
    let shared = alerts::listed(role.name(), families::TABLE);
    let _ = writeln!(text, "\nAlerts about it: {own}.");
    let _ = writeln!(text, "Alerts if its data is missing: {shared}.");
    text
}

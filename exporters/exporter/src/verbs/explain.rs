//! `explain`: prints the values of a role, their sources and age, and the alerts that use them. The running service shows the
//! same text at `/explain/ROLE`.

use std::fmt::Write as _;
use std::io;
use std::path::Path;
use std::process::ExitCode;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use gjallarhorn_service::http::{Answer, Request, Route};
use gjallarhorn_service::role::Role;
use gjallarhorn_service::roles::Roles;
use gjallarhorn_service::worker::Worker;
use gjallarhorn_service::{Failure, Timestamp, families, lock, runtime};

use super::running::{self, Response};
use super::{FAILED, print};
use crate::alerts;
use crate::assembly::{self, Assembly};
use crate::cli::Options;
use crate::paths::Paths;
use crate::registry::{Kind, ROLES};

/// How long to wait for the sources.
const BUDGET: Duration = Duration::from_secs(5);
/// How long to wait for the first reading of all sources, if no service is running. A source that hangs is explained as such.
const FIRST_READING: Duration = Duration::from_secs(20);

pub(super) fn run(options: &Options, paths: &Paths, role: Option<&str>) -> anyhow::Result<ExitCode> {
    let mut options = options.clone();
    options.roles.extend(role.map(str::to_owned));
    let response = if paths.root == Path::new("/") { ask_running(&options) } else { None };
    match response.map_or_else(|| read_once(&options, paths), |text| Ok(Some(text)))? {
        Some(text) => {
            print(&text)?;
            Ok(ExitCode::SUCCESS)
        }
        None => {
            print("No role finds anything on this machine.\n")?;
            Ok(ExitCode::from(FAILED))
        }
    }
}

/// The text of the running service: the one at the given address, otherwise one at the default ports.
fn ask_running(options: &Options) -> Option<String> {
    let addresses = running::addresses(options);
    let wanted = |kind: &&Kind| options.roles.is_empty() || options.roles.iter().any(|role| role == kind.name);
    let ask = |kind: &Kind| {
        let path = format!("/explain/{}", kind.name);
        addresses
            .iter()
            .filter_map(|address| running::ask(options, address, &path))
            .find(|response| response.status == 200)
    };
    let texts: Vec<String> = ROLES.iter().filter(wanted).filter_map(ask).map(|response| from(&response)).collect();
    (!texts.is_empty()).then(|| texts.join("\n"))
}

fn from(response: &Response) -> String {
    format!("(from the service at {})\n\n{}", response.address, response.body)
}

/// Reads all sources once, if no service is running; `None` if no role finds anything.
fn read_once(options: &Options, paths: &Paths) -> anyhow::Result<Option<String>> {
    let Assembly { health, roles, .. } = assembly::assemble(options, paths)?;
    let running = roles.clone();
    runtime::block_on(async move {
        let roles = Roles::start(running, &health)?;
        let _ = tokio::time::timeout(FIRST_READING, roles.settled()).await;
        // Some polls only run at a scrape. The page itself is not needed.
        roles.page(BUDGET).await;
        Ok::<_, Failure>(())
    })?;
    let now = Timestamp::now();
    let texts: Vec<String> = roles.iter().map(|role| text(role.as_ref(), now)).collect();
    Ok((!texts.is_empty()).then(|| texts.join("\n")))
}

/// A role, and the thread that makes its text, which is started at the first request.
struct Explainer {
    role: Arc<dyn Role>,
    thread: Option<Arc<Worker<String>>>,
}

/// `/explain/ROLE` of a running service. Each role has a thread of its own, because making the text may read files.
#[derive(Default)]
pub(crate) struct Explanations {
    explainers: Mutex<Vec<Explainer>>,
}

impl Explanations {
    /// The explanations of these roles.
    pub(crate) fn of(roles: &[Arc<dyn Role>]) -> Arc<Explanations> {
        let explanations = Explanations::default();
        roles.iter().for_each(|role| explanations.put(Arc::clone(role)));
        Arc::new(explanations)
    }

    /// Adds a role. It replaces one of the same name.
    pub(crate) fn put(&self, role: Arc<dyn Role>) {
        let mut explainers = self.explainers();
        explainers.retain(|known| known.role.name() != role.name());
        explainers.push(Explainer { role, thread: None });
    }

    /// The route `/explain`.
    pub(crate) fn route(self: Arc<Self>) -> Route {
        let answer = move |request: Request| {
            let wanted = request.head.path().trim_start_matches("/explain").trim_matches('/').to_owned();
            let thread = self.thread(&wanted);
            async move {
                match thread {
                    Some(Ok(thread)) => answer(&thread).await,
                    Some(Err(error)) => Answer::text(503, format!("cannot start a thread: {error}\n")),
                    None => Answer::text(404, "this role is not running\n"),
                }
            }
        };
        Route::get("/explain", answer).and_below()
    }

    /// The thread of this role, which is started at the first request; `None` if the role is not running.
    fn thread(&self, name: &str) -> Option<io::Result<Arc<Worker<String>>>> {
        let mut explainers = self.explainers();
        let found = explainers.iter_mut().find(|known| known.role.name() == name)?;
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
        Err(_) => Answer::text(503, "the role is not responding: reading a source hangs; /metrics shows which one\n"),
    }
}

/// The text of a role, and the alerts that use its metrics.
fn text(role: &dyn Role, now: Timestamp) -> String {
    let mut text = role.explain(now);
    if !text.ends_with('\n') {
        text.push('\n');
    }
    let left_out: Vec<String> =
        role.results().left_out().iter().map(|(name, count)| format!("{count} of {name}")).collect();
    if !left_out.is_empty() {
        let _ = writeln!(text, "\nSeries over the limit, left out of /metrics: {}.", left_out.join(", "));
    }
    let own = alerts::of(&[role.table()]);
    let shared = alerts::of(&[families::TABLE]);
    let _ = writeln!(text, "\nAlerts about it: {}.", listed(&own));
    let _ = writeln!(text, "Alerts if its data is missing: {}.", listed(&shared));
    text
}

fn listed(alerts: &[alerts::Alert]) -> String {
    let names: Vec<String> =
        alerts.iter().map(|found| format!("{} ({})", found.name, found.severities.join(" or "))).collect();
    if names.is_empty() { String::from("none") } else { names.join(", ") }
}

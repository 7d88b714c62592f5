//! Runs the roles of a program: their polls, and the page `/metrics` with their samples.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use gjallarhorn_metrics::{Snapshot, encode};
use tokio::runtime::Handle;

use crate::clock::Timestamp;
use crate::failure::{Failure, FailureKind};
use crate::health::Health;
use crate::http::{Answer, Readiness, Request, Route, Scrape};
use crate::lock;
use crate::results::Results;
use crate::role::{Poll, Role, Trigger};
use crate::worker::{Missed, Ticket, Worker};
use background::Background;
use workers::Workers;

mod background;
mod item;
mod rounds;
mod workers;

/// The initial capacity of a page. Growing it copies it, which is expensive with musl.
const PAGE_BYTES: usize = 64 * 1024;

/// The running roles of a program.
#[derive(Clone)]
pub struct Roles {
    health: Health,
    /// In the order of the page.
    running: Arc<Mutex<Vec<Arc<Running>>>>,
    workers: Arc<Workers>,
    /// The event loop on which the polls of items wait.
    runtime: Option<Handle>,
}

/// A running role. When it is dropped, its polls end.
struct Running {
    role: Arc<dyn Role>,
    on_scrape: Vec<OnScrape>,
    background: Vec<Background>,
}

impl Roles {
    /// Starts the polls, and the first round of those that run in the background. The polls of
    /// items begin when the event loop next gets its turn, so the threads that the program needs
    /// come first. Outside a runtime each has a thread of its own.
    ///
    /// # Errors
    /// `refused`: a thread cannot be started.
    pub fn start(roles: Vec<Arc<dyn Role>>, health: &Health) -> Result<Roles, Failure> {
        let (workers, runtime) = (Workers::new(), Handle::try_current().ok());
        let all = Roles {
            health: health.clone(),
            running: Arc::default(),
            workers,
            runtime,
        };
        for role in roles {
            all.put(role)?;
        }
        Ok(all)
    }

    /// Starts a role. It replaces a running role of the same name. May be called from any thread.
    ///
    /// # Errors
    /// `refused`: a thread cannot be started; the old role keeps running.
    pub fn put(&self, role: Arc<dyn Role>) -> Result<(), Failure> {
        let _ = self.health.role(role.name());
        let new = Arc::new(Running::start(role, self)?);
        let mut running = self.running();
        let known = running
            .iter_mut()
            .find(|old| old.role.name() == new.role.name());
        let old = match known {
            Some(known) => Some(std::mem::replace(known, Arc::clone(&new))),
            None => {
                running.push(Arc::clone(&new));
                None
            }
        };
        // Ending the old role may take a moment, so the lock is released first.
        drop(running);
        if let Some(old) = old {
            old.role.results().stop();
            new.role.results().remove_earlier_rows();
        }
        self.workers.prune();
        Ok(())
    }

    /// Stops a role, and removes its health.
    pub fn remove(&self, name: &'static str) {
        let removed: Vec<_> = self
            .running()
            .extract_if(.., |one| one.role.name() == name)
            .collect();
        for old in removed {
            old.role.results().stop();
        }
        self.health.remove_role(name);
        self.workers.prune();
    }

    /// Makes the page `/metrics`, for [`crate::http::Site::metrics`].
    #[must_use]
    pub fn scrape(&self) -> Scrape {
        let roles = self.clone();
        Arc::new(move |budget| {
            let roles = roles.clone();
            Box::pin(async move { roles.page(budget).await })
        })
    }

    /// The route of a path that a role answers. It asks the roles that are running at that moment;
    /// see [`Role::answer`].
    #[must_use]
    pub fn answers(&self, path: &str) -> Route {
        let roles = self.clone();
        let answer = move |request: Request| {
            let running = roles.running().clone();
            let now = Timestamp::now();
            let reply = running
                .iter()
                .find_map(|running| running.role.answer(&request, now));
            async move {
                match reply {
                    Some(reply) => reply.await,
                    None => Answer::text(404, "not found; / lists the pages\n"),
                }
            }
        };
        Route::get(path, answer)
    }

    /// Ready once the first round of every background poll has ended, or has exceeded its deadline.
    #[must_use]
    pub fn readiness(&self) -> Readiness {
        let roles = self.clone();
        Arc::new(move || {
            let running = roles.running();
            let waiting = running
                .iter()
                .flat_map(|role| &role.background)
                .filter(|poll| !poll.is_settled())
                .count();
            if waiting == 0 {
                Ok(())
            } else {
                Err(format!(
                    "{waiting} polls have not finished their first round"
                ))
            }
        })
    }

    /// Waits until the first round of every background poll has ended, or has exceeded its
    /// deadline.
    pub async fn settled(&self) {
        let running = self.running().clone();
        for poll in running.iter().flat_map(|role| &role.background) {
            poll.settled().await;
        }
    }

    /// The page `/metrics`. The polls that run at a scrape run in parallel, and the page waits for
    /// them for at most `budget`.
    pub async fn page(&self, budget: Duration) -> String {
        let running = self.running().clone();
        let begun: Vec<_> = running.iter().map(|role| role.begin()).collect();
        let mut page = String::with_capacity(PAGE_BYTES);
        for (role, begun) in running.iter().zip(begun) {
            let dropped = role.write(begun, budget, &mut page).await;
            let row = self.health.role(role.role.name());
            row.dropped(dropped.all);
            row.left_out(dropped.over_limit);
        }
        self.health.write(Timestamp::now(), &mut page);
        page
    }

    // The lock is held to clone or change a short list, never across an await or a system call.
    fn running(&self) -> MutexGuard<'_, Vec<Arc<Running>>> {
        lock(&self.running)
    }
}

impl Running {
    fn start(role: Arc<dyn Role>, roles: &Roles) -> Result<Running, Failure> {
        let (results, polls) = (role.results().clone(), Arc::clone(&role).polls());
        // Before the first round, because a round may put samples of a source that another poll
        // declares.
        polls.iter().for_each(|poll| poll.declare_in(&results));
        let mut running = Running {
            role,
            on_scrape: Vec::new(),
            background: Vec::new(),
        };
        // Items come last: they cannot fail to start, and so leave no trace of a role that does.
        let (whole, items): (Vec<Poll>, Vec<Poll>) =
            polls.into_iter().partition(|poll| poll.item.is_empty());
        for poll in whole.into_iter().chain(items) {
            match (&poll.trigger, &roles.runtime) {
                (Trigger::Scrape, _) => running.on_scrape.push(OnScrape::start(poll, &results)?),
                (Trigger::Interval(..), Some(runtime)) if !poll.item.is_empty() => {
                    running.background.push(Background::on_workers(
                        poll,
                        &results,
                        &roles.workers,
                        runtime,
                    ));
                }
                (Trigger::Interval(..), _) => running
                    .background
                    .push(Background::on_thread(poll, &results)?),
            }
        }
        Ok(running)
    }

    /// Begins the rounds for a scrape.
    fn begin(&self) -> Vec<Begun> {
        self.on_scrape.iter().map(OnScrape::begin).collect()
    }

    /// Appends the role's metrics to the page.
    async fn write(&self, begun: Vec<Begun>, budget: Duration, page: &mut String) -> Dropped {
        let mut late = Vec::new();
        for (poll, begun) in self.on_scrape.iter().zip(begun) {
            if !poll.ended(begun, budget).await {
                late.push(poll.source);
            }
        }
        write(self.role.as_ref(), Timestamp::now(), &late, page)
    }
}

/// The samples of a role that are not on a page.
pub(crate) struct Dropped {
    /// Their number.
    pub(crate) all: usize,
    /// Those over a limit of series, by family.
    over_limit: BTreeMap<&'static str, usize>,
}

/// Appends the samples of a role to the page, except those of the sources in `without`.
pub(crate) fn write(
    role: &dyn Role,
    now: Timestamp,
    without: &[&str],
    page: &mut String,
) -> Dropped {
    let snapshots = role.results().current(now, without);
    let refused: usize = snapshots.iter().map(|snapshot| snapshot.dropped()).sum();
    let snapshots: Vec<&Snapshot> = snapshots.iter().map(AsRef::as_ref).collect();
    let mut over_limit = BTreeMap::new();
    for (family, count) in snapshots.iter().flat_map(|snapshot| snapshot.over_limit()) {
        *over_limit.entry(family).or_default() += count;
    }
    Dropped {
        all: refused + encode(role.table(), &snapshots, page),
        over_limit,
    }
}

/// A round that was begun for a scrape, or the reason why there is none.
type Begun = Result<Ticket, Missed>;

/// A poll whose thread waits for scrapes.
struct OnScrape {
    source: &'static str,
    results: Results,
    worker: Worker<Result<(), Failure>>,
}

impl OnScrape {
    /// Starts the thread.
    ///
    /// # Errors
    /// `refused`: the thread cannot be started.
    fn start(mut poll: Poll, results: &Results) -> Result<OnScrape, Failure> {
        let source = poll.source;
        // Registers the source, so that it is reported before the first scrape.
        let _ = results.row(source, "");
        let shared = results.clone();
        let round = move |now| {
            let outcome = (poll.run)(now);
            shared.ended(source, None, now);
            outcome
        };
        let refused = |error| {
            Failure::new(FailureKind::Refused, "start", "the thread of a poll").because(error)
        };
        Ok(OnScrape {
            source,
            results: results.clone(),
            worker: Worker::start(source, round).map_err(refused)?,
        })
    }

    /// Begins a round, or joins the one that runs.
    fn begin(&self) -> Begun {
        self.worker.begin()
    }

    /// Waits for a round, at most `budget`, and reports its result. Returns whether the round has
    /// ended.
    async fn ended(&self, begun: Begun, budget: Duration) -> bool {
        let round = match begun {
            Ok(ticket) => self.worker.finished_within(ticket, budget).await,
            Err(missed) => Err(missed),
        };
        let row = self.results.row(self.source, "");
        match &round {
            Ok(round) => match &round.value {
                Ok(()) => row.succeeded(round.started, round.took),
                Err(failure) => row.failed_with(failure, round.started, round.took),
            },
            Err(Missed::Late(since)) => row.blocked_since(*since),
            Err(Missed::Gone) => row.failed(FailureKind::Lost, Timestamp::now(), Duration::ZERO),
        }
        round.is_ok()
    }
}

#[cfg(test)]
mod item_tests;
#[cfg(test)]
mod tests;

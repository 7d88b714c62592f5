//! What a role declares: its metrics, and the polls that read its sources.

use std::path::Path;
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::time::Duration;

use gjallarhorn_metrics::Definition;
use serde::{Deserialize, Serialize};
use tokio::sync::Notify;

use crate::clock::Timestamp;
use crate::failure::{Failure, FailureKind};
use crate::health::{SourceHandle, SourceReport};
use crate::http::{Reply, Request};
use crate::lock;
use crate::results::Results;

/// What the child process of a role runs, given its arguments.
pub type ChildMain = fn(&[String]) -> Result<(), Failure>;

/// Writes the section of a role's configuration that suits a machine, given the present section,
/// the root folder and the state folder.
pub type Propose<Config> = Option<fn(&Config, &Path, &Path) -> String>;

/// One exporter of the program: a family table, and polls that read its sources.
///
/// The rounds of its polls run on threads, never on the event loop. They put their samples into
/// [`Results`], from which [`crate::roles`] makes the page `/metrics`.
pub trait Role: Send + Sync + 'static {
    /// Every metric family that the role can emit, in the order of the page.
    fn table(&self) -> &'static [&'static Definition];

    /// Where its polls put their samples. It also has the name of the role, which is the value of
    /// the label `role` and the argument on the command line.
    fn results(&self) -> &Results;

    /// What is read, and how often. Called once, at the start.
    fn polls(self: Arc<Self>) -> Vec<Poll>;

    /// The text of `explain`: what was read, from which source, how old it is, and what is missing.
    /// May read files: it is called on a thread of its own.
    fn explain(&self, now: Timestamp) -> String;

    /// Answers an HTTP request of any method; `None` if the role does not serve this path. Paths
    /// that the program itself serves never get here, and a body only as far as its route keeps it.
    /// The answer is made on the event loop: it may wait for a poll but must not read files. After
    /// [`crate::http::Limits::handle`] the client gets a 503.
    fn answer(&self, asked: &Request, now: Timestamp) -> Option<Reply> {
        let _ = (asked, now);
        None
    }

    /// What the role needs and could not read at its last attempt. It is called on the event loop,
    /// so it must not read files.
    fn unread(&self, now: Timestamp) -> Vec<Unread> {
        let rows = self.results().health(now);
        let failed = rows.iter().filter(|row| row.has_failed());
        failed.map(Unread::from).collect()
    }

    /// The name of the role.
    fn name(&self) -> &'static str {
        self.results().role()
    }
}

/// Something that a role could not read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Unread {
    /// One line for a person, with the command that helps if one is known.
    pub error: String,
    /// Whether a permission is missing.
    pub is_denied: bool,
}

impl Unread {
    /// Something for which a permission is missing.
    #[must_use]
    pub fn denied(error: String) -> Unread {
        Unread {
            error,
            is_denied: true,
        }
    }
}

impl From<&SourceReport> for Unread {
    fn from(row: &SourceReport) -> Unread {
        let error = match (row.item.as_str(), row.error.as_str()) {
            ("", "") => format!("{}: {}", row.source, row.state),
            (item, "") => format!("{item}: {}", row.state),
            ("", error) => error.to_owned(),
            (item, error) => format!("{item}: {error}"),
        };
        Unread {
            error,
            is_denied: row.failure() == Some(FailureKind::Denied),
        }
    }
}

/// One round of a poll, called on a thread with the time at which the round starts. It puts its
/// samples into the role's [`Results`], and fails if the source as a whole could not be read.
pub type Round = Box<dyn FnMut(Timestamp) -> Result<(), Failure> + Send>;

/// How long a round may take unless the poll says otherwise.
const DEADLINE: Duration = Duration::from_secs(10);
/// Samples are dropped when they are older than this many intervals: one round may fail, and the
/// next may be late.
const INTERVALS: u32 = 3;

/// Reads a source regularly, on a thread of its own so that a slow source does not delay the
/// others. The polls of items share a limited number of threads.
///
/// All its timing is declared here: how often it runs, how long a round may take, and how long its
/// samples are shown.
pub struct Poll {
    /// Value of the label `source`.
    pub source: &'static str,
    /// Value of the label `item`: empty if its rounds read the whole source.
    pub(crate) item: String,
    /// What the item hangs together with; without it, the item is a place of its own.
    pub(crate) place: Option<String>,
    pub(crate) run: Round,
    pub(crate) trigger: Trigger,
    /// While a round runs longer than this, the source is `blocked` and no other round begins. When
    /// such a round ends, it counts as `timeout`.
    pub(crate) deadline: Duration,
    /// Starts a round before its time.
    pub nudge: Nudge,
    stale_after: Duration,
    /// Further sources that the same rounds read, and how often.
    others: Vec<(&'static str, Duration)>,
}

/// What begins a round.
pub(crate) enum Trigger {
    /// An interval: as declared, and as it is now.
    Interval(Duration, Pace),
    /// A scrape, which waits for the end of the round.
    Scrape,
}

impl Poll {
    /// A poll that runs in the background; the first round begins at once. `interval` is the time
    /// from the start of one round to the start of the next.
    pub fn every(
        interval: Duration,
        source: &'static str,
        run: impl FnMut(Timestamp) -> Result<(), Failure> + Send + 'static,
    ) -> Poll {
        Poll::new(
            Trigger::Interval(interval, Pace::new(interval)),
            source,
            run,
        )
    }

    /// A poll that runs at each scrape: for kernel files that cannot block. Scrapes that arrive
    /// while a round runs share its result. If the round takes longer than the scrape timeout
    /// allows, the page is sent without the samples of this source.
    pub fn on_scrape(
        source: &'static str,
        run: impl FnMut(Timestamp) -> Result<(), Failure> + Send + 'static,
    ) -> Poll {
        Poll::new(Trigger::Scrape, source, run)
    }

    fn new(
        trigger: Trigger,
        source: &'static str,
        run: impl FnMut(Timestamp) -> Result<(), Failure> + Send + 'static,
    ) -> Poll {
        let (stale_after, others) = (Duration::ZERO, Vec::new());
        Poll {
            source,
            item: String::new(),
            place: None,
            run: Box::new(run),
            trigger,
            deadline: DEADLINE,
            nudge: Nudge::default(),
            stale_after,
            others,
        }
    }

    /// The same, reading one item of the source. Other polls read the others, so that one that
    /// hangs delays only itself.
    #[must_use]
    pub fn item(self, item: impl Into<String>) -> Poll {
        Poll {
            item: item.into(),
            ..self
        }
    }

    /// Names the server or mount of the item, for people. Items take turns by place, so that one
    /// that does not answer leaves threads for the others.
    #[must_use]
    pub fn place(self, place: impl Into<String>) -> Poll {
        Poll {
            place: Some(place.into()),
            ..self
        }
    }

    /// Sets the deadline of a round; the default is 10 s.
    #[must_use]
    pub fn deadline(self, deadline: Duration) -> Poll {
        Poll { deadline, ..self }
    }

    /// Shows samples for this long after they were read, if that is more than three intervals.
    #[must_use]
    pub fn stale_after(self, stale_after: Duration) -> Poll {
        Poll {
            stale_after,
            ..self
        }
    }

    /// Declares a further source that the same rounds read every `interval`.
    #[must_use]
    pub fn also_reads(mut self, source: &'static str, interval: Duration) -> Poll {
        self.others.push((source, interval));
        self
    }

    /// Lets `nudge` start a round early.
    #[must_use]
    pub fn nudged_by(self, nudge: &Nudge) -> Poll {
        Poll {
            nudge: nudge.clone(),
            ..self
        }
    }

    /// Runs at `pace`, which the rounds may change.
    #[must_use]
    pub fn paced_by(self, pace: &Pace) -> Poll {
        let trigger = match self.trigger {
            Trigger::Interval(declared, _) => Trigger::Interval(declared, pace.clone()),
            Trigger::Scrape => Trigger::Scrape,
        };
        Poll { trigger, ..self }
    }

    /// How often it runs in the background now; `None` if it runs at each scrape.
    #[must_use]
    pub fn interval(&self) -> Option<Duration> {
        match &self.trigger {
            Trigger::Interval(_, pace) => Some(pace.get()),
            Trigger::Scrape => None,
        }
    }

    /// How long its samples are shown after they were read. Samples that are read at each scrape
    /// are replaced there, so they do not expire.
    pub(crate) fn lifetime(&self) -> Duration {
        match &self.trigger {
            Trigger::Interval(declared, _) => self.stale_after.max(*declared * INTERVALS),
            Trigger::Scrape => Duration::MAX,
        }
    }

    /// Registers every source that it reads, with its interval, deadline and lifetime.
    pub(crate) fn declare_in(&self, results: &Results) {
        let lifetime = self.lifetime();
        results.declare(self.source, self.interval(), self.deadline, lifetime);
        for (source, interval) in &self.others {
            results.declare(source, Some(*interval), self.deadline, lifetime);
        }
    }

    /// The health of what it reads, to report to.
    pub(crate) fn row(&self, results: &Results) -> SourceHandle {
        let row = results.row(self.source, &self.item);
        if !self.item.is_empty() {
            row.read_every(self.interval());
        }
        row
    }

    /// Called after a round that began at `began`, which may have changed the interval. Each item
    /// has its own.
    pub(crate) fn ended(&self, results: &Results, row: &SourceHandle, began: Timestamp) {
        match self.interval() {
            Some(interval) if !self.item.is_empty() => row.read_every(Some(interval)),
            interval => results.ended(self.source, interval, began),
        }
    }
}

/// Starts the next round of a poll now instead of after its interval. Code that notices a change
/// keeps a clone. Several nudges before the next round count as one.
#[derive(Clone, Debug, Default)]
pub struct Nudge(Arc<Signal>);

#[derive(Debug, Default)]
struct Signal {
    given: Mutex<bool>,
    changed: Condvar,
    /// The same for a poll that waits on the event loop.
    wake: Notify,
}

impl Nudge {
    /// Asks for a round. Never waits; may be called from any thread.
    pub fn give(&self) {
        *lock(&self.0.given) = true;
        self.0.changed.notify_one();
        self.0.wake.notify_one();
    }

    /// Waits for a nudge on the event loop.
    pub(crate) async fn given(&self) {
        while !self.wait(Duration::ZERO) {
            self.0.wake.notified().await;
        }
    }

    /// Waits for a nudge, at most `timeout`. Returns whether there was one since the last call.
    /// Blocks.
    pub fn wait(&self, timeout: Duration) -> bool {
        let waited = self
            .0
            .changed
            .wait_timeout_while(lock(&self.0.given), timeout, |given| !*given);
        std::mem::take(&mut *waited.unwrap_or_else(PoisonError::into_inner).0)
    }
}

/// How often a poll runs. A round that wants to look more often keeps a clone and changes it, which
/// already applies to the time until the next round.
#[derive(Clone, Debug)]
pub struct Pace(Arc<Mutex<Duration>>);

impl Pace {
    /// A pace with `interval` from the start of one round to the start of the next.
    #[must_use]
    pub fn new(interval: Duration) -> Pace {
        Pace(Arc::new(Mutex::new(interval)))
    }

    /// The time from the start of one round to the start of the next.
    #[must_use]
    pub fn get(&self) -> Duration {
        *lock(&self.0)
    }

    /// Changes the interval.
    pub fn set(&self, interval: Duration) {
        *lock(&self.0) = interval;
    }
}

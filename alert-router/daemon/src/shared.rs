//! What the parts of the running router share.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use gjallarhorn_engine::{
    Draft, Engine, Next, Notification, PartnerView, SenderStatus, TargetName, TargetStatus,
    Timestamp,
};
use gjallarhorn_service::lock;
use serde::{Deserialize, Serialize};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::Instant;

use crate::api::alertmanager::Answer;
use crate::clock::Clock;
use crate::endpoint::arrivals::{Arrivals, Report};
use crate::installation::fetches_alerts;
use crate::journal::load::StoredRateLimit;
use crate::metrics::Metrics;
use crate::names::{DEFAULT_SENDER, is_name};
use crate::targets::preview::messages::Messages;

/// How old the last question to the partner may be when a notification is sent. A router that was
/// frozen for longer asks first, because the partner may have taken over.
const FRESH: Duration = Duration::from_secs(15);
/// How long a person waits for a comparison with Alertmanager.
const COMPARISON_WAIT: Duration = Duration::from_secs(2);

/// Shared by the webhook endpoint, the workers, the pages and the event loop. Only the event loop
/// changes the engine.
#[derive(Debug)]
pub struct Shared {
    /// A std mutex: held for microseconds, never across an await.
    engine: Mutex<Engine>,
    /// Rises with every change of the engine; workers wait for it.
    changed: watch::Sender<u64>,
    /// The router's clock.
    pub clock: Clock,
    /// The router's own metrics.
    pub metrics: Metrics,
    /// The latest messages, for the preview page.
    pub previews: Messages,
    /// The webhooks that were accepted and refused.
    pub arrivals: Arrivals,
    /// Whether the journal can be written.
    journal: Mutex<JournalState>,
    /// How the last heartbeat ended that was not withheld.
    heartbeat: Mutex<Option<Result<(), String>>>,
    /// Whether the commands work in Discord.
    commands: Mutex<CommandsState>,
    /// What the pages show of the configuration.
    site: Mutex<SiteSettings>,
    /// The targets of the weekly report. A reload can change them.
    weekly_report: Mutex<Vec<TargetName>>,
    /// The rate limits that the targets have announced, for the workers after a reload.
    rate_limits: Mutex<Vec<StoredRateLimit>>,
    last_run: Mutex<Option<LastRun>>,
    /// How often the engine has changed since the start.
    changes: AtomicU64,
    /// Locked before the engine.
    partner: Mutex<PartnerSight>,
    /// Asks for a comparison with Alertmanager, if there is one. The value is dropped when that is
    /// done. Each reload starts the comparisons again, with a new channel.
    pub(crate) comparisons: Mutex<Option<mpsc::Sender<oneshot::Sender<()>>>>,
}

/// What the journal says about the last run of the router. It is kept until the history has all
/// about the time since, so a reload loses nothing.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LastRun {
    /// The time of its last record.
    pub(crate) until: Timestamp,
    /// Whether that is the checkpoint of a stop.
    pub(crate) was_stopped: bool,
    /// When this run began.
    pub(crate) followed_at: Instant,
}

/// What is seen of the partner.
#[derive(Debug, Default)]
pub struct PartnerSight {
    /// What it has said.
    pub view: PartnerView,
    /// When the last question began whose outcome is known.
    pub asked_at: Option<Instant>,
    /// Whether it has answered that question.
    pub answers: bool,
    /// The URL of the partner that all this is about.
    pub(crate) url: Option<String>,
    pub(crate) streak: Option<Streak>,
}

/// Questions in a row with the same outcome.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Streak {
    pub(crate) answers: bool,
    /// When the first outcome was known.
    pub(crate) since: Instant,
    pub(crate) count: u32,
}

impl PartnerSight {
    /// Whether the partner answers; `None` before it was asked.
    pub(crate) fn is_up(&self) -> Option<bool> {
        self.asked_at.map(|_| self.answers)
    }

    fn is_fresh(&self) -> bool {
        self.asked_at.is_some_and(|at| at.elapsed() < FRESH)
    }
}

/// What the pages show of the configuration. A reload can change it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SiteSettings {
    /// The path of `external_url`, without a slash at its end.
    pub prefix: String,
}

/// Whether the commands work in Discord.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandsState {
    /// They have worked, and no fault has lasted since. Messages then point to them.
    pub(crate) is_offered: bool,
    /// The router has a session at Discord's gateway.
    pub is_connected: bool,
    /// When a command of a listed user was last answered, here or by the partner.
    pub answered_at: Option<Timestamp>,
}

/// Whether the journal can be written.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct JournalState {
    /// Why the last commit failed; `None` if it did not.
    pub failing: Option<String>,
    /// Bytes in use, once known.
    pub bytes: Option<u64>,
}

impl Shared {
    /// Puts the parts together.
    #[must_use]
    pub fn new(engine: Engine, clock: Clock, metrics: Metrics) -> Arc<Self> {
        let (changed, _) = watch::channel(0);
        let (engine, previews, journal) =
            (Mutex::new(engine), Messages::default(), Mutex::default());
        let arrivals = Arrivals::new(Instant::now());
        let (site, weekly_report, changes, partner) = Default::default();
        Arc::new(Shared {
            engine,
            changed,
            clock,
            metrics,
            previews,
            arrivals,
            journal,
            heartbeat: Mutex::default(),
            commands: Mutex::default(),
            site,
            weekly_report,
            rate_limits: Mutex::default(),
            last_run: Mutex::default(),
            changes,
            partner,
            comparisons: Mutex::default(),
        })
    }

    /// The run before this one, until the history has the time between the two.
    pub(crate) fn last_run(&self) -> MutexGuard<'_, Option<LastRun>> {
        lock(&self.last_run)
    }

    /// Finds out now which alerts Alertmanager no longer has. It reports an end up to a minute
    /// later.
    pub async fn compare_with_alertmanager(&self) {
        let Some(comparisons) = lock(&self.comparisons).clone() else {
            return;
        };
        let (request, done) = oneshot::channel();
        let compared = async {
            let _ = comparisons.send(request).await;
            let _ = done.await;
            // What was found must be earlier than the next event, and the clock has milliseconds.
            tokio::time::sleep(Duration::from_millis(1)).await;
        };
        let _ = tokio::time::timeout(COMPARISON_WAIT, compared).await;
    }

    /// Whether the router fetches this project's alerts now, because they do not come by webhook.
    pub(crate) fn is_fetching(&self) -> bool {
        fetches_alerts()
            && self
                .engine()
                .needs_fetching(DEFAULT_SENDER, self.clock.now())
    }

    /// Makes an answer of Alertmanager show the alerts as they get to this router.
    pub fn regroup(&self, answer: &mut Answer) {
        if self.is_fetching() {
            answer.regroup_ours(self.engine().policy().is_pair());
        }
        answer.follow_moves(&self.engine());
    }

    /// What is seen of the partner.
    pub fn partner(&self) -> MutexGuard<'_, PartnerSight> {
        lock(&self.partner)
    }

    /// What the pages show of the configuration.
    pub fn site(&self) -> MutexGuard<'_, SiteSettings> {
        lock(&self.site)
    }

    /// The path before those of the pages: `/alerts`, or empty.
    #[must_use]
    pub fn prefix(&self) -> String {
        self.site().prefix.clone()
    }

    /// What has arrived at the webhook endpoint up to now.
    #[must_use]
    pub fn arrived(&self) -> Report {
        self.arrivals.report(Instant::now())
    }

    /// The senders, without the sources of the router's own alerts: these prove nothing about the
    /// path of an alert.
    #[must_use]
    pub fn senders(&self) -> Vec<(String, SenderStatus)> {
        let engine = self.engine();
        let senders = engine
            .senders()
            .filter(|(name, _)| is_name(name) && *name != "gjallarhorn-router");
        senders
            .map(|(name, status)| (name.to_owned(), status))
            .collect()
    }

    /// Every target and how it is doing, by name.
    #[must_use]
    pub fn targets(&self) -> Vec<(TargetName, TargetStatus)> {
        let (partner, engine, now) = (self.partner(), self.engine(), self.clock.now());
        let status = |name: &TargetName| {
            Some((
                name.clone(),
                engine.status_beside(name, now, &partner.view)?,
            ))
        };
        engine.policy().targets.keys().filter_map(status).collect()
    }

    /// The engine. It is used even if another thread panicked while holding it, because events are
    /// applied as a whole and the router must go on.
    pub fn engine(&self) -> MutexGuard<'_, Engine> {
        lock(&self.engine)
    }

    /// What `target` should be sent now; with `combine`, in as few messages as possible.
    #[must_use]
    pub fn next(&self, target: &TargetName, combine: bool) -> Next {
        let partner = self.partner();
        let view = partner.is_fresh().then_some(&partner.view);
        self.engine()
            .next_beside(target, self.clock.now(), combine, view)
    }

    /// Whether this router should use a target now for something other than notifications. A
    /// standby leaves that to the primary.
    pub fn may_use(&self, target: &TargetName) -> bool {
        let is_due = matches!(self.next(target, false), Next::Notification(_));
        let (partner, engine) = (self.partner(), self.engine());
        let is_busy = is_due
            || engine
                .in_flight()
                .iter()
                .any(|attempt| attempt.target == *target);
        let must_ask_first = engine.policy().is_pair() && !partner.is_fresh();
        let is_left_to_primary = engine.policy().is_standby() && partner.view.reaches(target);
        let is_stopped = engine
            .status(target, self.clock.now())
            .is_some_and(|status| status.stopped);
        !(is_busy || is_stopped || must_ask_first || is_left_to_primary)
    }

    /// How the last heartbeat ended that was not withheld; `None` before the first.
    pub fn heartbeat(&self) -> MutexGuard<'_, Option<Result<(), String>>> {
        lock(&self.heartbeat)
    }

    /// The targets of the weekly report.
    pub fn weekly_report(&self) -> MutexGuard<'_, Vec<TargetName>> {
        lock(&self.weekly_report)
    }

    pub(crate) fn rate_limits(&self) -> MutexGuard<'_, Vec<StoredRateLimit>> {
        lock(&self.rate_limits)
    }

    /// What a notification says.
    #[must_use]
    pub fn draft(&self, notification: &Notification) -> Draft {
        let draft = self.engine().draft(notification);
        if self.commands().is_offered {
            return draft.with_commands();
        }
        draft
    }

    /// Whether the commands work in Discord.
    pub(crate) fn commands(&self) -> MutexGuard<'_, CommandsState> {
        lock(&self.commands)
    }

    /// Notified of every change of the engine from now on.
    #[must_use]
    pub fn watch(&self) -> watch::Receiver<u64> {
        self.changed.subscribe()
    }

    /// The engine has changed up to event `seq`.
    pub(crate) fn announce(&self, seq: u64) {
        self.changes.fetch_add(1, Ordering::Relaxed);
        self.changed.send_replace(seq);
    }

    /// A number that rises with every change of the engine.
    #[must_use]
    pub fn changes(&self) -> u64 {
        self.changes.load(Ordering::Relaxed)
    }

    /// Lets the workers look again, although the engine has not changed.
    pub(crate) fn wake_workers(&self) {
        self.changed.send_modify(|_| {});
    }

    /// Whether the journal can be written.
    #[must_use]
    pub fn journal(&self) -> JournalState {
        lock(&self.journal).clone()
    }

    /// Changes the state of the journal; only the event loop does.
    pub(crate) fn set_journal(&self, change: impl FnOnce(&mut JournalState)) {
        change(&mut lock(&self.journal));
    }
}

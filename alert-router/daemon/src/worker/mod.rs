//! One worker for each target, with one notification in flight at a time.
//!
//! A worker asks the engine what its target should be sent, waits until the target's rate limits
//! allow it, has the attempt written to the journal, sends it, and has the outcome written. What
//! differs between the kinds of targets is the [`Transport`]. The graph of a message follows it
//! while nothing else is due.

mod graphs;

use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Draft, Next, Notification, Outcome, TargetName, Timestamp};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tracing::{info, warn};

use crate::event_loop::{EventSender, stop_requested};
use crate::journal::Entry;
use crate::journal::load::StoredRateLimit;
use crate::journal::rows::{kind_words, outcome_words};
use crate::secrets::Credentials;
use crate::shared::Shared;
pub(crate) use graphs::Posted;
use graphs::Waiting;
pub use graphs::{Draw, Graph};

/// How often to look for something more important while a notification waits for the target's rate
/// limits.
const LOOK_AGAIN: Duration = Duration::from_secs(1);
/// A graph is sent after this time without a request, so that it takes nothing from a burst of
/// notifications.
const QUIET: Duration = Duration::from_secs(2);
/// How often to look whether a graph can be sent.
const LOOK_FOR_GRAPH: Duration = Duration::from_millis(250);

/// How notifications reach one target.
pub trait Transport: std::marker::Send + 'static {
    /// How long the target's rate limits ask to wait before this notification may be sent.
    fn delay(&self, _notification: &Notification) -> Duration {
        Duration::ZERO
    }

    /// Whether the target accepts only few more messages for now, so that notifications should be
    /// combined.
    fn combines(&self) -> bool {
        false
    }

    /// Sends a notification. The transport has a timeout of its own.
    fn send(
        &mut self,
        notification: &Notification,
        draft: Draft,
    ) -> impl Future<Output = Delivery> + std::marker::Send;

    /// Whether graphs should be drawn for its messages.
    fn shows_graphs(&self) -> bool {
        false
    }

    /// Sends a notification whose graph is being drawn, without waiting for it. If it leaves the
    /// graph, [`Transport::add_graph`] follows.
    fn send_with_graph(
        &mut self,
        notification: &Notification,
        draft: Draft,
        _graph: &mut Option<Graph>,
    ) -> impl Future<Output = Delivery> + std::marker::Send {
        self.send(notification, draft)
    }

    /// Whether a graph for this message can be sent now, and the rate limits leave room for
    /// notifications after it.
    fn has_room_for_graph(&self, _message: &Posted) -> bool {
        false
    }

    /// Adds a PNG to a message. It is not tried again, and is cancelled when a notification becomes
    /// due.
    fn add_graph(
        &mut self,
        _message: &Posted,
        _png: Bytes,
    ) -> impl Future<Output = Result<(), Outcome>> + std::marker::Send {
        std::future::ready(Ok(()))
    }
}

/// The result of an attempt.
#[derive(Clone, Debug, PartialEq)]
pub struct Delivery {
    /// The outcome, for the engine.
    pub outcome: Outcome,
    /// Rows for the same commit: rate limits that a restarted process must know.
    pub rows: Vec<Entry>,
}

impl From<Outcome> for Delivery {
    fn from(outcome: Outcome) -> Self {
        Delivery {
            outcome,
            rows: Vec::new(),
        }
    }
}

/// All workers, and what they need.
#[derive(Debug)]
pub struct Workers {
    /// Engine, clock and metrics.
    pub shared: Arc<Shared>,
    /// Secrets and certificates.
    pub credentials: Credentials,
    /// Rate limits that were announced to an earlier process.
    pub rate_limits: Vec<StoredRateLimit>,
    /// The targets that get no worker. Their notifications wait.
    pub(crate) left_out: Vec<String>,
    draw: Option<Draw>,
    events: EventSender,
    stop: watch::Sender<bool>,
    running: JoinSet<()>,
}

impl Workers {
    /// No worker yet.
    #[must_use]
    pub fn new(
        shared: Arc<Shared>,
        events: EventSender,
        credentials: Credentials,
        rate_limits: Vec<StoredRateLimit>,
    ) -> Self {
        let (stop, _) = watch::channel(false);
        Workers {
            shared,
            credentials,
            rate_limits,
            left_out: Vec::new(),
            draw: None,
            events,
            stop,
            running: JoinSet::new(),
        }
    }

    /// Gives graphs to the messages of the workers that are started from now on.
    pub(crate) fn draw_with(&mut self, draw: Option<Draw>) {
        self.draw = draw;
    }

    /// Starts the worker of the target `name`.
    pub fn start(&mut self, name: &str, transport: impl Transport) {
        if self.left_out.iter().any(|other| other == name) {
            return;
        }
        let target = TargetName(name.to_owned());
        let (shared, events) = (self.shared.clone(), self.events.clone());
        let draw = self.draw.clone().filter(|_| transport.shows_graphs());
        let worker = Worker {
            target,
            transport,
            shared,
            events,
            draw,
            graphs: Waiting::default(),
            sent_at: Instant::now(),
            compared_at: Timestamp::default(),
        };
        self.running.spawn(worker.run(self.stop.subscribe()));
    }

    /// Stops all workers. Notifications in flight get `timeout` to be answered.
    pub async fn finish(mut self, timeout: Duration) {
        self.stop.send_replace(true);
        let all = async { while self.running.join_next().await.is_some() {} };
        let _ = tokio::time::timeout(timeout, all).await;
    }
}

struct Worker<T> {
    target: TargetName,
    transport: T,
    shared: Arc<Shared>,
    events: EventSender,
    draw: Option<Draw>,
    graphs: Waiting,
    /// When the last request ended.
    sent_at: Instant,
    /// When it last had the alerts compared with those of Alertmanager.
    compared_at: Timestamp,
}

impl<T: Transport> Worker<T> {
    /// Works until `stop` turns true; a notification in flight is waited for.
    async fn run(mut self, mut stop: watch::Receiver<bool>) {
        let mut changed = self.shared.watch();
        let mut stopped = stop.clone();
        while !*stop.borrow_and_update() {
            changed.borrow_and_update();
            let pause = match self.shared.next(&self.target, self.transport.combines()) {
                Next::Notification(notification) => match self.transport.delay(&notification) {
                    Duration::ZERO if self.needs_comparison(&notification) => {
                        self.compared_at = self.shared.clock.now();
                        self.shared.compare_with_alertmanager().await;
                        continue;
                    }
                    Duration::ZERO => {
                        self.send(&notification).await;
                        continue;
                    }
                    // Something more important may arrive in the meantime, so nothing is chosen
                    // yet.
                    delay => Pause::For(delay.min(LOOK_AGAIN)),
                },
                Next::WaitUntil(at) => Pause::ForOrChange(at.since(self.shared.clock.now())),
                Next::Idle => Pause::Change,
            };
            tokio::select! {
                () = self.rest(pause, &mut changed) => {}
                () = stop_requested(&mut stopped) => return,
            }
        }
    }

    /// Whether a notification would tell a person old news, which may no longer be true.
    fn needs_comparison(&self, notification: &Notification) -> bool {
        let engine = self.shared.engine();
        let since = engine.needs_comparison_since(notification);
        engine.policy().is_audible(&self.target) && since.is_some_and(|at| self.compared_at < at)
    }

    /// Waits, or sends a graph in the meantime.
    async fn rest(&mut self, pause: Pause, changed: &mut watch::Receiver<u64>) {
        if self.graphs.is_empty() || matches!(pause, Pause::For(_)) {
            return pause.over(changed).await;
        }
        let is_quiet = self.sent_at.elapsed() >= QUIET;
        let Some((message, png)) = self
            .graphs
            .take(|message| is_quiet && self.transport.has_room_for_graph(message))
        else {
            let _ = tokio::time::timeout(LOOK_FOR_GRAPH, pause.over(changed)).await;
            return;
        };
        let failure = tokio::select! {
            sent = self.transport.add_graph(&message, png) => sent.err().map(|outcome| outcome_words(&outcome).1),
            () = until_due(&self.shared, &self.target, changed) => Some("a notification came first".to_owned()),
        };
        self.sent_at = Instant::now();
        if let Some(reason) = failure {
            info!(target_name = %self.target, reason, "graph not sent");
        }
    }

    async fn send(&mut self, notification: &Notification) {
        let mut graph = self.draw.as_ref().and_then(|Draw(draw)| {
            let subject = self.shared.engine().graph_subject(notification)?;
            draw(&subject)
        });
        let started = Event::Started {
            notification: Box::new(notification.clone()),
        };
        if self.events.apply(started).await.is_err() {
            return;
        }
        let draft = self.shared.draft(notification);
        let line = draft.line().to_owned();
        let Delivery { outcome, rows } = self
            .transport
            .send_with_graph(notification, draft, &mut graph)
            .await;
        self.sent_at = Instant::now();
        if let (
            Outcome::Delivered {
                remote_id: Some(id),
                ..
            },
            Some(graph),
        ) = (&outcome, graph)
        {
            self.graphs.add(
                Posted {
                    id: id.clone(),
                    line,
                },
                graph,
            );
        }
        self.log(notification, &outcome);
        let answered = Event::Answered {
            attempt: notification.attempt.clone(),
            outcome,
        };
        self.remember_limits(&rows);
        let _ = self.events.submit(answered, rows).await;
    }

    fn remember_limits(&self, rows: &[Entry]) {
        let mut limits = self.shared.rate_limits();
        for new in rows.iter().filter_map(StoredRateLimit::of) {
            limits.retain(|old| old.webhook != new.webhook || old.route != new.route);
            limits.push(new);
        }
    }

    fn log(&self, notification: &Notification, outcome: &Outcome) {
        let (word, reason, _) = outcome_words(outcome);
        let kind = kind_words(notification);
        if let Outcome::Delivered { .. } = outcome {
            self.shared.metrics.told(
                &self.target.0,
                self.shared.clock.now().since(notification.since),
            );
            info!(target_name = %self.target, kind, "notification sent");
        } else {
            warn!(target_name = %self.target, kind, outcome = word, reason, "notification not sent");
        }
    }
}

/// Waits until a target has a notification to send.
async fn until_due(shared: &Shared, target: &TargetName, changed: &mut watch::Receiver<u64>) {
    loop {
        changed.borrow_and_update();
        let pause = match shared.next(target, false) {
            Next::Notification(_) => return,
            Next::WaitUntil(at) => Pause::ForOrChange(at.since(shared.clock.now())),
            Next::Idle => Pause::Change,
        };
        pause.over(changed).await;
    }
}

/// What a worker waits for.
enum Pause {
    For(Duration),
    ForOrChange(Duration),
    Change,
}

impl Pause {
    async fn over(self, changed: &mut watch::Receiver<u64>) {
        match self {
            Pause::For(delay) => tokio::time::sleep(delay).await,
            // At least 20 ms, so that a time in the past cannot cause a busy loop.
            Pause::ForOrChange(delay) => {
                let _ =
                    tokio::time::timeout(delay.max(Duration::from_millis(20)), changed.changed())
                        .await;
            }
            Pause::Change => drop(changed.changed().await),
        }
    }
}

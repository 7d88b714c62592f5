//! Pings: what jobs report over HTTP, in the way of healthchecks.io. They write the same records as
//! `gjallarhorn-exporter run`.
//!
//! A request with a wrong key gets the answer of a path that does not exist, so that nobody learns
//! whether there are pings here.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_service::http::{Answer, Bytes, HeaderValue, Method, Reply, Request, header};
use gjallarhorn_service::role::{Nudge, Poll};
use gjallarhorn_service::secret::{Secret, SecretFile, environment};
use gjallarhorn_service::worker::Worker;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};
use schemars::JsonSchema;
use serde::Deserialize;
use subtle::ConstantTimeEq as _;

use super::history::{History, file_name};
use super::parse::ping::{Ping, Signal};
use crate::stores::access::not_absent;

/// The source that reads the key.
pub(crate) const SOURCE: &str = "pings";
/// How often the key is read again.
const INTERVAL: Duration = Duration::from_secs(60);
/// Shorter keys can be guessed.
const SHORTEST_KEY: usize = 16;
/// So many pings may wait for a disk that does not respond; further ones are refused.
const MOST_WAITING: usize = 1000;
/// Pings of one target within [`WINDOW`]; further ones are refused.
const MOST: u32 = 60;
const WINDOW: Duration = Duration::from_secs(60);

/// The key `pings` of the configuration.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Config {
    /// The file with the secret part of the addresses.
    pub(crate) key_file: SecretFile,
}

/// The targets that take pings.
pub(crate) struct Pings {
    key_file: SecretFile,
    /// `None` until it was read, and while it cannot be read.
    key: Mutex<Option<Secret>>,
    /// By slug.
    targets: BTreeMap<String, Target>,
    waiting: Arc<Mutex<Vec<Received>>>,
    /// Writes what is waiting.
    writer: Worker<Result<(), String>>,
}

struct Target {
    history: History,
    /// Lets the history be read at once.
    nudge: Nudge,
    /// When the current window began, and how many pings came in it.
    recent: Mutex<(Timestamp, u32)>,
}

/// A ping that was accepted.
struct Received {
    history: History,
    nudge: Nudge,
    signal: Signal,
    run_id: String,
    /// The end of its body, which may have secrets.
    output: Bytes,
    at: Timestamp,
}

impl Pings {
    /// `targets` are the names of those with the source `runs`, and what lets them be read at once.
    ///
    /// # Errors
    /// `refused`: a thread cannot be started.
    pub(crate) fn new(
        config: &Config,
        state: &Path,
        targets: impl Iterator<Item = (String, Nudge)>,
    ) -> Result<Arc<Pings>, Failure> {
        let target = |(name, nudge): (String, Nudge)| {
            let target = Target {
                history: History::new(state, &name),
                nudge,
                recent: Mutex::default(),
            };
            (file_name(&name), target)
        };
        let waiting = Arc::<Mutex<Vec<Received>>>::default();
        let written = Arc::clone(&waiting);
        let writer = Worker::start(SOURCE, move |_now| {
            write(std::mem::take(&mut *lock(&written)))
        })
        .map_err(|error| {
            Failure::new(
                FailureKind::Refused,
                "start",
                "the thread that records pings",
            )
            .because(error)
        })?;
        let (key_file, key) = (config.key_file.clone(), Mutex::default());
        Ok(Arc::new(Pings {
            key_file,
            key,
            targets: targets.map(target).collect(),
            waiting,
            writer,
        }))
    }

    /// Reads the key, again and again: it may be replaced.
    pub(crate) fn poll(self: &Arc<Self>) -> Poll {
        let pings = Arc::clone(self);
        Poll::every(INTERVAL, SOURCE, move |_now| {
            let key = pings.read_key();
            *lock(&pings.key) = key.as_ref().ok().cloned();
            key.map(drop)
        })
    }

    fn read_key(&self) -> Result<Secret, Failure> {
        // A source that is absent raises no alert.
        let key = self.key_file.read(&environment).map_err(not_absent)?;
        let is_plain = key
            .reveal()
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
        if is_plain && key.reveal().len() >= SHORTEST_KEY {
            return Ok(key);
        }
        let expected =
            "expected at least 16 letters and digits; `openssl rand -hex 16` makes a good one";
        Err(Failure::new(
            FailureKind::Malformed,
            "read the key of pings in",
            self.key_file.to_string(),
        )
        .because(expected))
    }

    /// The answer to a request; `None` if it is no ping, or has the wrong key.
    pub(crate) fn answer(self: &Arc<Self>, request: &Request, now: Timestamp) -> Option<Reply> {
        let ping = Ping::parse(request.head.path(), request.head.uri.query())?;
        let is_right = lock(&self.key)
            .as_ref()?
            .reveal()
            .as_bytes()
            .ct_eq(ping.key.as_bytes());
        if !bool::from(is_right) {
            return None;
        }
        let accepted = self.accept(request, &ping, now);
        let pings = Arc::clone(self);
        Some(Box::pin(async move {
            match accepted {
                Ok(()) => pings.written().await,
                Err(refusal) => refusal,
            }
        }))
    }

    /// Puts a ping with the right key among those to be written, or says what is wrong with it.
    fn accept(&self, request: &Request, ping: &Ping<'_>, now: Timestamp) -> Result<(), Answer> {
        if ![Method::GET, Method::HEAD, Method::POST].contains(&request.head.method) {
            return Err(Answer::text(405, "use GET, HEAD or POST\n"));
        }
        let Some(target) = self.targets.get(ping.slug) else {
            let known: Vec<&str> = self.targets.keys().map(String::as_str).collect();
            return Err(Answer::text(
                404,
                format!(
                    "no such target with `runs: {{}}`; there are: {}\n",
                    known.join(", ")
                ),
            ));
        };
        let signal = ping.signal.ok_or_else(|| {
            Answer::text(
                400,
                "expected nothing after the target, or one of start, fail, log and an exit code (0 to 255)\n",
            )
        })?;
        let run_id = ping
            .run_id
            .ok_or_else(|| Answer::text(400, "rid must be a UUID\n"))?
            .to_owned();
        if !target.is_within_limit(now) {
            let refusal = Answer::text(429, format!("more than {MOST} pings in a minute\n"));
            return Err(refusal.with(header::RETRY_AFTER, HeaderValue::from_static("60")));
        }
        let mut waiting = lock(&self.waiting);
        if waiting.len() >= MOST_WAITING {
            return Err(Answer::text(503, "too many pings wait for the disk\n"));
        }
        let (history, nudge) = (target.history.clone(), target.nudge.clone());
        waiting.push(Received {
            history,
            nudge,
            signal,
            run_id,
            output: request.body.clone(),
            at: now,
        });
        Ok(())
    }

    /// Waits until everything that was accepted is written.
    async fn written(&self) -> Answer {
        match self.writer.fresh().await.map(|round| round.value.clone()) {
            Ok(Ok(())) => Answer::text(200, "OK"),
            Ok(Err(error)) => Answer::text(500, format!("the ping cannot be recorded: {error}\n")),
            Err(_) => Answer::text(
                500,
                "the thread that records pings is gone, restart the exporter\n",
            ),
        }
    }
}

impl Target {
    fn is_within_limit(&self, now: Timestamp) -> bool {
        let mut recent = lock(&self.recent);
        if now.since(recent.0) >= WINDOW {
            *recent = (now, 0);
        }
        recent.1 += 1;
        recent.1 <= MOST
    }
}

/// Records pings in the order in which they came; the last error, if there was one.
fn write(pings: Vec<Received>) -> Result<(), String> {
    let mut outcome = Ok(());
    for ping in pings {
        let written: io::Result<()> =
            ping.history
                .ping(ping.signal, ping.run_id, &ping.output, ping.at);
        if let Err(error) = written {
            let folder = ping.history.folder().display();
            tracing::error!(%folder, %error, "cannot record a ping");
            outcome = Err(format!("write to {folder}: {error}"));
        }
        ping.nudge.give();
    }
    outcome
}

//! What is muted, and which of our silences stand. The status, the pages and the weekly report all
//! show this list.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_daemon::api::alertmanager::{Alertmanagers, Answer, Standing, USUAL_RECEIVER};
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::time::day_and_time;
use gjallarhorn_engine::{Engine, Muted, Severity};
use tokio::sync::Mutex;
use tokio::time::{Instant, timeout};

use super::problems::ALERT_PATH;

/// How long a page waits for Alertmanager.
const DEADLINE: Duration = Duration::from_secs(2);
/// For how long an answer is used. Everybody can open the pages.
const FRESH: Duration = Duration::from_secs(1);

/// What Alertmanager has said; `None` if it has not answered.
type Said = Option<(Answer, Vec<Standing>)>;

/// Makes the list.
#[derive(Debug)]
pub(crate) struct Mutes {
    shared: Arc<Shared>,
    alertmanagers: Option<Alertmanagers>,
    last: Mutex<Option<(Instant, Said)>>,
}

/// The list.
#[derive(Debug, Default)]
pub(crate) struct Listing {
    pub(crate) entries: Vec<Entry>,
    /// The new alerts whose webhooks are on their way. They are wrong, but not muted.
    pub(crate) arriving: Vec<Muted>,
    /// Why it may be incomplete, as a sentence.
    pub(crate) problem: Option<String>,
}

/// An alert that does not ring, or a silence.
#[derive(Debug)]
pub(crate) struct Entry {
    /// `odin: pool tank SUSPENDED (silenced until 14:00)`.
    pub(crate) line: String,
    /// The page on which it can be undone.
    pub(crate) path: Option<String>,
    /// The severity of an alert that fires in Alertmanager, and is in no message.
    pub(crate) unsent: Option<Severity>,
    /// Whether it is among the groups that fire.
    pub(crate) is_open: bool,
}

impl Listing {
    /// The severities of the muted alerts that fire, and are in no message.
    pub(crate) fn unsent(&self) -> impl Iterator<Item = Severity> {
        self.entries.iter().filter_map(|entry| entry.unsent)
    }

    /// The same with the alerts that are on their way.
    pub(crate) fn untold(&self) -> impl Iterator<Item = Severity> {
        let arriving = self.arriving.iter().map(|one| one.severity);
        self.unsent().chain(arriving)
    }

    /// A line for each alert that is on its way.
    pub(crate) fn arriving_lines(&self) -> Vec<String> {
        self.arriving.iter().map(line).collect()
    }
}

impl Mutes {
    pub(crate) fn new(shared: Arc<Shared>, alertmanagers: Option<Alertmanagers>) -> Arc<Mutes> {
        Arc::new(Mutes {
            shared,
            alertmanagers,
            last: Mutex::default(),
        })
    }

    pub(crate) fn asks_alertmanager(&self) -> bool {
        self.alertmanagers.is_some()
    }

    pub(crate) async fn list(&self) -> Listing {
        let Some(alertmanagers) = &self.alertmanagers else {
            return known(&self.shared);
        };
        let mut last = self.last.lock().await;
        if last.as_ref().is_none_or(|(at, _)| at.elapsed() >= FRESH) {
            let asked = timeout(DEADLINE, alertmanagers.with_silences()).await;
            let mut said = asked.ok().and_then(Result::ok);
            if let Some((answer, _)) = &mut said {
                answer.follow_moves(&self.shared.engine());
            }
            *last = Some((Instant::now(), said));
        }
        if let Some((_, Some((answer, silences)))) = &*last {
            return listing(&self.shared, answer, silences);
        }
        Listing {
            problem: Some("Alertmanager does not answer, so its alerts are not known.".to_owned()),
            ..known(&self.shared)
        }
    }
}

/// The list without Alertmanager.
fn known(shared: &Shared) -> Listing {
    listing(shared, &Answer::default(), &[])
}

fn listing(shared: &Shared, answer: &Answer, silences: &[Standing]) -> Listing {
    let now = shared.clock.now();
    let engine = shared.engine();
    let receivers = receivers(&engine);
    let is_ours =
        |name: &str| receivers.contains(name) || name.to_lowercase().contains(USUAL_RECEIVER);
    let groups = answer.groups.iter();
    let ours = groups.filter(|group| is_ours(&group.receiver.name));
    let listed: Vec<_> = ours
        .flat_map(|group| &group.alerts)
        .filter(|alert| alert.is_for_a_person())
        .map(|alert| (alert.with_texts(), alert.suppression(&answer.silences)))
        .collect();
    let all = engine.muted(now, &listed).into_iter();
    let (arriving, muted): (Vec<_>, Vec<_>) = all.partition(|one| one.is_on_its_way);
    let muted = muted.into_iter();
    let mut entries: Vec<Entry> = muted.map(|muted| entry(&engine, muted)).collect();
    // Its alert is listed already while it fires.
    let is_idle = |silence: &&Standing| !answer.alerts().any(|one| one.is_silenced_by(&silence.id));
    for silence in silences.iter().filter(is_idle) {
        let until = day_and_time(&silence.until, &now);
        entries.push(Entry {
            line: format!(
                "{} (does not fire, silenced until {until})",
                silence.subject()
            ),
            path: Some(crate::history::path_of(silence.alertname())),
            unsent: None,
            is_open: false,
        });
    }
    Listing {
        entries,
        arriving,
        problem: None,
    }
}

fn receivers(engine: &Engine) -> BTreeSet<String> {
    let senders = engine.senders();
    senders
        .flat_map(|(name, _)| engine.receivers(name))
        .collect()
}

fn line(muted: &Muted) -> String {
    format!("{} ({})", muted.text, muted.why)
}

fn entry(engine: &Engine, muted: Muted) -> Entry {
    let line = line(&muted);
    match &muted.episode {
        Some((group, episode)) => Entry {
            line,
            path: Some(format!("{ALERT_PATH}/{group}/{episode}")),
            unsent: None,
            is_open: !engine.firing_labels(group).is_empty(),
        },
        None => Entry {
            line,
            path: None,
            unsent: Some(muted.severity),
            is_open: false,
        },
    }
}

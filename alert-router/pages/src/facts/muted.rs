//! All that mutes, each once, with its end and its *Undo*, and the alerts that wait. The status,
//! the pages and the weekly report all show this list.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_daemon::api::alertmanager::{Alertmanagers, Answer, Standing, USUAL_RECEIVER};
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::text::printable;
use gjallarhorn_daemon::time::day_and_time;
use gjallarhorn_engine::{Engine, GroupId, Muted, Timestamp};
use gjallarhorn_text::shell;
use tokio::sync::Mutex;
use tokio::time::{Instant, timeout};

use super::problems::{ALERT_PATH, page_path};
use crate::mute::maintenance;
use crate::mute::name::in_words;

/// The page that ends a silence. The id of the silence follows it.
pub(crate) const UNSILENCE_PATH: &str = "/unsilence";

/// How long a page waits for Alertmanager.
const DEADLINE: Duration = Duration::from_secs(2);
/// For how long an answer is used. Everybody can open the pages.
const FRESH: Duration = Duration::from_secs(1);

/// Where a person finds an *Undo* that has a page.
const ON_PAGE: &str = "on the status page";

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
    /// The muted alerts that fire in Alertmanager, and are in no message.
    pub(crate) unsent: Vec<Muted>,
}

/// One thing that mutes, or an alert that waits.
#[derive(Clone, Debug, Default)]
pub(crate) struct Entry {
    /// `odin: pool tank SUSPENDED (silenced until 14:00)`.
    pub(crate) line: String,
    /// The page of its alert.
    pub(crate) path: Option<String>,
    /// `None` if no person has muted it.
    pub(crate) undo: Option<Undo>,
    /// Whether it is about a group that fires.
    pub(crate) is_open: bool,
    pub(crate) is_maintenance: bool,
}

/// How a person ends a mute.
#[derive(Clone, Debug)]
pub(crate) struct Undo {
    /// The page with the button; `None` if the router cannot do it.
    pub(crate) path: Option<String>,
    /// The way without a link, with a command in backticks.
    pub(crate) how: String,
}

impl Entry {
    /// Its line with the way to undo it, for a terminal.
    pub(crate) fn text(&self) -> String {
        match &self.undo {
            Some(undo) => format!("{}. Undo: {}", self.line, undo.how),
            None => self.line.clone(),
        }
    }

    /// Whether it only repeats what holds an open group, which is shown with that group.
    pub(crate) fn is_wait(&self) -> bool {
        self.is_open && self.undo.is_none()
    }

    pub(crate) fn of_maintenance(name: &str, until: Timestamp, now: Timestamp) -> Entry {
        let until = day_and_time(&until, &now);
        Entry {
            line: format!("No messages about {} until {until}", in_words(name)),
            undo: Some(Undo {
                path: Some(format!("{}/0", maintenance::path_of(name))),
                how: format!(
                    "`sudo gjallarhorn-router maintenance {} 0s`",
                    shell::argument(name)
                ),
            }),
            is_maintenance: true,
            ..Entry::default()
        }
    }
}

impl Listing {
    /// How many alerts fire in Alertmanager and are in no message, because they are muted or new.
    pub(crate) fn untold(&self) -> usize {
        self.unsent.len() + self.arriving.len()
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

    /// Makes the next list ask Alertmanager again.
    pub(crate) async fn forget(&self) {
        *self.last.lock().await = None;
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
                self.shared.regroup(answer);
            }
            *last = Some((Instant::now(), said));
        }
        if let Some((_, Some((answer, silences)))) = &*last {
            return listing(&self.shared, answer, Some(silences));
        }
        Listing {
            problem: Some("Alertmanager does not answer, so its alerts are not known.".to_owned()),
            ..known(&self.shared)
        }
    }
}

/// The list without Alertmanager.
fn known(shared: &Shared) -> Listing {
    listing(shared, &Answer::default(), None)
}

/// Without Alertmanager's `silences`, those that the engine knows are listed.
fn listing(shared: &Shared, answer: &Answer, silences: Option<&[Standing]>) -> Listing {
    let now = shared.clock.now();
    let engine = shared.engine();
    let mut listing = Listing::default();
    for (name, until) in engine.maintenance(now) {
        listing
            .entries
            .push(Entry::of_maintenance(name, until, now));
    }

    if let Some(silences) = silences.filter(|silences| !silences.is_empty()) {
        let pages = pages(&engine);
        let entry = |silence| of_silence(silence, answer, &pages, now);
        listing.entries.extend(silences.iter().map(entry));
    }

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
    for muted in engine.muted(now, &listed) {
        if muted.is_on_its_way {
            listing.arriving.push(muted);
            continue;
        }
        if muted.episode.is_none() {
            listing.unsent.push(muted.clone());
        }
        if !muted.is_silence || silences.is_none() {
            listing.entries.push(entry(&engine, &muted));
        }
    }
    listing
}

/// The group of each alert that fires here, by its fingerprint.
pub(crate) fn groups_by_alert(engine: &Engine) -> BTreeMap<String, GroupId> {
    let mut groups = BTreeMap::new();
    for (sender, _) in engine.senders() {
        for group in engine.reported_groups(sender) {
            let alerts = group.alerts.into_iter();
            groups.extend(alerts.map(|key| (key.fingerprint, group.id.clone())));
        }
    }
    groups
}

/// The same with the pages of the groups.
fn pages(engine: &Engine) -> BTreeMap<String, String> {
    let firing = engine.firing_groups();
    let paths: BTreeMap<_, _> = firing.iter().map(|one| (&one.id, page_path(one))).collect();
    let groups = groups_by_alert(engine).into_iter();
    groups
        .filter_map(|(alert, group)| Some((alert, paths.get(&group)?.clone())))
        .collect()
}

fn of_silence(
    silence: &Standing,
    answer: &Answer,
    pages: &BTreeMap<String, String>,
    now: Timestamp,
) -> Entry {
    // Each Alertmanager and each receiver lists an alert.
    let held = answer
        .alerts()
        .filter(|one| one.is_silenced_by(&silence.id));
    let held = held.map(|alert| alert.with_texts());
    let held: BTreeMap<_, _> = held.map(|one| (one.fingerprint.clone(), one)).collect();

    let until = day_and_time(&silence.until, &now);
    let line = if held.is_empty() {
        let subject = silence.subject();
        format!("{subject} (does not fire, silenced until {until})")
    } else {
        format!("{} (silenced until {until})", Muted::text_of(held.values()))
    };

    let undo = if silence.is_own {
        Undo {
            path: Some(format!("{UNSILENCE_PATH}/{}", silence.id)),
            how: ON_PAGE.to_owned(),
        }
    } else {
        Undo {
            path: None,
            how: how_to_end(silence),
        }
    };

    let page = held.keys().find_map(|alert| pages.get(alert)).cloned();
    let name = Some(silence.alertname()).filter(|name| !name.is_empty());
    Entry {
        line,
        is_open: page.is_some(),
        path: page.or(name.map(crate::history::path_of)),
        undo: Some(undo),
        is_maintenance: false,
    }
}

/// The way to end a silence that somebody has made in Alertmanager.
pub(crate) fn how_to_end(silence: &Standing) -> String {
    let id = shell::argument(printable(&silence.id, 40));
    format!("in Alertmanager, or with `amtool silence expire {id}`")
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

fn entry(engine: &Engine, muted: &Muted) -> Entry {
    let episode = muted.episode.as_ref();
    let path = episode.map(|(group, episode)| format!("{ALERT_PATH}/{group}/{episode}"));
    let how = match muted.reaction {
        Some(_) => Some(ON_PAGE.to_owned()),
        None if muted.is_silence => Some(format!("{ON_PAGE}, once Alertmanager answers")),
        None => None,
    };
    Entry {
        line: line(muted),
        undo: how.map(|how| Undo {
            path: path.clone(),
            how,
        }),
        path,
        is_open: episode.is_some_and(|(group, _)| !engine.firing_labels(group).is_empty()),
        is_maintenance: false,
    }
}

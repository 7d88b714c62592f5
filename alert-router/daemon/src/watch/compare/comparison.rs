//! The differences between the router and Alertmanager.
//!
//! - An alert of this Alertmanager that fires here, and that it no longer has, is gone. This is
//!   certain only while it gets alerts at all, which its alert Watchdog shows.
//! - An alert that it has had for minutes, and that this router does not know, is processed like a
//!   webhook.
//! - The same is done if the words of its summary have changed, or it has other subjects.
//! - And for an alert that is held, so that its text is current: see [`HeldTexts`].
//! - If it has silenced or inhibited all alerts of a group, its message says so.
//! - An alert that it has silenced is held until the silence ends.
//!
//! The name of a sender does not say who is behind it. So an alert is one of this Alertmanager only
//! if the API has listed it, or another alert of the same sender with the same `externalURL`.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{AlertKey, GroupId, ReportedAlert, ReportedGroup, Suppression, Timestamp};
use gjallarhorn_text::words::without_amounts;
use tokio::time::Instant;

use super::held::{HeldTexts, Release};
use crate::api::alertmanager::{Alert, Answer, Group, USUAL_RECEIVER, WITHOUT_ROUTER};

/// An alert must be missing, or be back, for this long. Two comparisons then agree, and no webhook
/// about it is on its way any more.
const GONE_AFTER: Duration = Duration::from_secs(55);
/// The same if Prometheus was restarted since the alert began. It may be pending again.
const GONE_AFTER_RESTART: Duration = Duration::from_secs(15 * 60);
/// An alert must be unknown for this long. Alertmanager waits for up to five minutes
/// (`group_interval`) before it sends one.
const UNSENT_AFTER: Duration = Duration::from_secs(6 * 60);
/// The receiver of `send-test`.
const TEST_RECEIVER: &str = "test";

/// What the engine knows of one sender.
#[derive(Debug, Default)]
pub(super) struct Sender {
    pub(super) name: String,
    /// When Alertmanager was asked. Its answer says nothing about an alert that has arrived since.
    pub(super) asked_at: Timestamp,
    pub(super) groups: Vec<ReportedGroup>,
    pub(super) alerts: Vec<ReportedAlert>,
    /// Its receivers that have sent to this router.
    pub(super) receivers: Vec<String>,
    /// The fingerprints of alerts that Alertmanager has, and that have ended here or that a route
    /// drops.
    pub(super) ended: BTreeSet<String>,
    /// The fingerprints of alerts that Alertmanager has, and whose last end it has not sent.
    pub(super) returned: BTreeSet<String>,
    /// The fingerprints of alerts that fire here, and have other disks or nodes there.
    pub(super) with_new_subjects: Vec<String>,
    /// Its Watchdog alert does not arrive as a webhook every few minutes.
    pub(super) lacks_watchdog: bool,
    /// When the next message about a group can ring.
    pub(super) releases: BTreeMap<GroupId, Release>,
}

/// Differences, and since when they exist.
#[derive(Debug, Default)]
pub(crate) struct Comparison {
    senders: HashMap<String, Lasting>,
}

#[derive(Debug, Default)]
struct Lasting {
    gone: HashMap<AlertKey, Instant>,
    gone_after_restart: HashMap<AlertKey, Instant>,
    back: HashMap<AlertKey, Instant>,
    unsent: HashMap<String, Instant>,
    held: HeldTexts,
    /// The API has listed an alert of this sender.
    is_alertmanager: bool,
}

/// What has to be done.
#[derive(Debug, Default)]
pub(crate) struct Differences {
    /// Alerts that Alertmanager no longer has.
    pub gone: Vec<AlertKey>,
    /// Groups that are sent no longer, or again.
    pub suppressed: Vec<(GroupId, Option<Suppression>)>,
    /// The events for alerts whose silence has begun, changed or ended.
    pub silenced: Vec<Event>,
    /// The bodies of webhooks that Alertmanager should have sent.
    pub unsent: Vec<String>,
    /// Alerts that are listed for the first time, or again after they were gone.
    pub listed: Vec<AlertKey>,
    /// Watchdog alerts whose evidence does not arrive as a webhook.
    pub watchdogs: Vec<gjallarhorn_engine::Alert>,
}

/// The alerts of an answer by fingerprint.
type Listed<'a> = BTreeMap<&'a str, &'a Alert>;

impl Comparison {
    /// The differences for each sender. Alerts that no sender can claim go to the first.
    pub(super) fn compare(
        &mut self,
        now: Instant,
        senders: &[Sender],
        answer: &Answer,
    ) -> Vec<Differences> {
        let listed: Listed<'_> = answer
            .alerts()
            .map(|alert| (alert.fingerprint.as_str(), alert))
            .collect();
        let (mut all, mut known) = (Vec::new(), BTreeSet::new());
        for sender in senders {
            all.push(
                self.senders
                    .entry(sender.name.clone())
                    .or_default()
                    .compare(now, sender, &listed, answer),
            );
            known.extend(sender.alerts.iter().map(|alert| &alert.key.fingerprint));
            known.extend(&sender.ended);
        }
        // Only now is it known which senders are this Alertmanager.
        let mut owners = self.owners(senders, answer);
        let fetched = answer.groups.iter().filter(|group| group.is_fetched);
        owners.extend(fetched.map(|group| (0, Cow::Borrowed(group))));
        for ((index, sender), differences) in senders.iter().enumerate().zip(&mut all) {
            let own: Vec<&Group> = owners
                .iter()
                .filter(|(owner, _)| *owner == index)
                .map(|(_, group)| group.as_ref())
                .collect();
            let lasting = self.senders.entry(sender.name.clone()).or_default();
            let mut wanted = lasting.never_sent(now, &own, &known);
            wanted.extend(lasting.held.wanted(now, held(sender, &listed)));
            wanted.extend(with_other_annotations(sender, &listed));
            // No webhook will bring these, so there is nothing to wait for.
            let is_sent = |one: &&String| {
                listed
                    .get(one.as_str())
                    .is_some_and(|alert| alert.is_sent())
            };
            let returned = sender.returned.iter().filter(is_sent);
            wanted.extend(returned.filter(|one| !known.contains(one)).cloned());
            wanted.extend(sender.with_new_subjects.iter().filter(is_sent).cloned());
            for group in own {
                if group
                    .alerts
                    .iter()
                    .any(|alert| wanted.contains(&alert.fingerprint))
                {
                    differences.unsent.push(group.webhook());
                }
            }
        }
        all
    }

    /// The groups that Alertmanager should send to this router, each with the index of its sender.
    fn owners<'a>(&self, senders: &[Sender], answer: &'a Answer) -> Vec<(usize, Cow<'a, Group>)> {
        let is_alertmanager = |sender: &Sender| {
            self.senders
                .get(&sender.name)
                .is_some_and(|known| known.is_alertmanager)
        };
        let owner = |group: &'a Group| {
            let claiming = senders
                .iter()
                .enumerate()
                .filter(|(_, sender)| sender.receivers.contains(&group.receiver.name));
            claiming
                .min_by_key(|(_, sender)| !is_alertmanager(sender))
                .map(|(index, _)| (index, Cow::Borrowed(group)))
        };
        let routed = || answer.groups.iter().filter(|group| !group.is_fetched);
        let owned: Vec<_> = routed().filter_map(owner).collect();
        if !owned.is_empty() {
            return if answer.may_mute_unseen() {
                Vec::new()
            } else {
                owned
            };
        }
        // No webhook of a receiver that has alerts was ever accepted, for example because its token
        // is wrong.
        let usual = routed().filter(|group| {
            let name = group.receiver.name.to_lowercase();
            name.contains(USUAL_RECEIVER) && !name.contains(WITHOUT_ROUTER)
        });
        let usual: Vec<_> = usual.map(|group| (0, Cow::Borrowed(group))).collect();
        let mut receivers = senders.iter().flat_map(|sender| &sender.receivers);
        let has_receiver = receivers.any(|name| !name.is_empty() && name != TEST_RECEIVER);
        // Where our alerts are fetched, all others stay with the owner's receivers.
        if !usual.is_empty() || has_receiver || answer.is_regrouped {
            return usual;
        }
        let mut seen = BTreeSet::new();
        answer
            .groups
            .iter()
            .map(|group| {
                (
                    0,
                    Cow::Owned(group.only(|alert| {
                        alert.is_critical() && seen.insert(alert.fingerprint.clone())
                    })),
                )
            })
            .collect()
    }
}

impl Lasting {
    /// Everything but the alerts that were never sent.
    fn compare(
        &mut self,
        now: Instant,
        sender: &Sender,
        listed: &Listed<'_>,
        answer: &Answer,
    ) -> Differences {
        let own = of_this_alertmanager(sender, listed);
        self.is_alertmanager |= !own.is_empty();
        let watchdogs: Vec<&Alert> = listed
            .values()
            .copied()
            .filter(|alert| alert.is_watchdog())
            .collect();
        let prometheus_started = watchdogs
            .iter()
            .filter_map(|watchdog| watchdog.start())
            .max();

        let mut differences = Differences::default();
        let (mut back, mut missing, mut maybe_pending) = (Vec::new(), Vec::new(), Vec::new());
        let mut held_back = Vec::new();
        for alert in &own {
            let key = alert.key.clone();
            match listed.get(key.fingerprint.as_str()) {
                Some(_) if alert.is_lost => back.push(key),
                Some(_) if !alert.was_listed => differences.listed.push(key),
                Some(_) => {}
                // Without a Watchdog, Alertmanager may get no alerts at all.
                None if alert.is_lost || watchdogs.is_empty() => {}
                // Only our own rules remember a fault over a restart of Prometheus.
                None if !alert.has_evidence && prometheus_started > Some(alert.starts_at) => {
                    maybe_pending.push(key)
                }
                // Its end comes only at the next `group_interval`, and it must not ring before.
                None if alert.is_held
                    && alert.fired_at < sender.asked_at
                    && (alert.has_evidence || alert.was_listed) =>
                {
                    held_back.push(key)
                }
                None => missing.push(key),
            }
        }
        differences.gone = lasting(&mut self.gone, missing, now, GONE_AFTER);
        differences.gone.extend(held_back);
        differences.gone.extend(lasting(
            &mut self.gone_after_restart,
            maybe_pending,
            now,
            GONE_AFTER_RESTART,
        ));
        differences
            .listed
            .extend(lasting(&mut self.back, back, now, GONE_AFTER));
        let groups = groups_with(sender, &own);
        let suppressions = suppressions(answer);
        differences.suppressed = suppressed(&groups, &suppressions);
        differences.silenced = silenced(&groups, &suppressions);
        if sender.lacks_watchdog && own.iter().any(|alert| alert.has_evidence) {
            differences.watchdogs = watchdogs.into_iter().map(Alert::firing).collect();
        }
        differences
    }

    /// The fingerprints of the alerts that Alertmanager should have sent by now, and that are not
    /// `known` here.
    fn never_sent(
        &mut self,
        now: Instant,
        groups: &[&Group],
        known: &BTreeSet<&String>,
    ) -> BTreeSet<String> {
        let alerts = groups.iter().flat_map(|group| &group.alerts);
        let unknown = alerts.filter(|alert| alert.is_sent() && !known.contains(&alert.fingerprint));
        let fingerprints = unknown.map(|alert| alert.fingerprint.clone());
        lasting(&mut self.unsent, fingerprints, now, UNSENT_AFTER)
            .into_iter()
            .collect()
    }
}

/// The alerts of a sender that have the same origin as one that the API has listed.
fn of_this_alertmanager<'a>(sender: &'a Sender, listed: &Listed<'_>) -> Vec<&'a ReportedAlert> {
    let mut origins = BTreeSet::new();
    for alert in &sender.alerts {
        // Another Alertmanager may have an alert with the same labels, but not with the same start.
        let listed_start = listed
            .get(alert.key.fingerprint.as_str())
            .and_then(|found| found.start());
        if alert.was_listed || listed_start == Some(alert.starts_at) {
            origins.insert(&alert.origin);
        }
    }
    sender
        .alerts
        .iter()
        .filter(|alert| origins.contains(&alert.origin))
        .collect()
}

/// The groups of a sender that have one of these alerts.
fn groups_with(sender: &Sender, alerts: &[&ReportedAlert]) -> Vec<ReportedGroup> {
    let keys: BTreeSet<&AlertKey> = alerts.iter().map(|alert| &alert.key).collect();
    sender
        .groups
        .iter()
        .filter(|group| group.alerts.iter().any(|key| keys.contains(key)))
        .cloned()
        .collect()
}

/// The fingerprints of alerts whose annotations have changed in a way that matters, which
/// Alertmanager does not send. Other `nodes` may end a hold. Other words in the summary of our own
/// rules name a disk that was not known at first, or give other advice.
fn with_other_annotations(sender: &Sender, listed: &Listed<'_>) -> Vec<String> {
    let has_changed = |alert: &&ReportedAlert| {
        let found = listed
            .get(alert.key.fingerprint.as_str())
            .filter(|found| found.is_sent() && found.sees_fault());
        found.is_some_and(|found| {
            let [nodes, summary] =
                ["nodes", "summary"].map(|name| found.annotations[name].as_str());
            (alert.nodes.is_some() && nodes != alert.nodes.as_deref())
                || (alert.has_evidence && words(summary).ne(words(alert.summary.as_deref())))
        })
    };
    sender
        .alerts
        .iter()
        .filter(has_changed)
        .map(|alert| alert.key.fingerprint.clone())
        .collect()
}

/// The held alerts that Alertmanager sends, each as it is known here and there.
fn held<'a>(
    sender: &'a Sender,
    listed: &'a Listed<'_>,
) -> impl Iterator<Item = (&'a ReportedAlert, &'a Alert, Release)> {
    let mut releases = BTreeMap::new();
    for group in &sender.groups {
        if let Some(release) = sender.releases.get(&group.id) {
            releases.extend(group.alerts.iter().map(|key| (key, *release)));
        }
    }

    let held = sender.alerts.iter().filter(|alert| alert.is_held);
    held.filter_map(move |alert| {
        let found = *listed.get(alert.key.fingerprint.as_str())?;
        let release = releases.get(&alert.key).copied().unwrap_or_default();
        found.is_sent().then_some((alert, found, release))
    })
}

fn words(summary: Option<&str>) -> impl Iterator<Item = &str> {
    without_amounts(summary.unwrap_or_default())
}

/// Why Alertmanager does not send each of its alerts, by fingerprint; `None` if it does.
type Suppressions<'a> = BTreeMap<&'a str, Option<Suppression>>;

pub(super) fn suppressions(answer: &Answer) -> Suppressions<'_> {
    let mut listed = Suppressions::new();
    // After a restart Alertmanager does not know at once which alerts are silenced.
    for alert in answer
        .alerts()
        .filter(|alert| alert.status.state != "unprocessed")
    {
        let suppression = alert.suppression(&answer.silences);
        // One Alertmanager that sends it is enough.
        let known = listed.entry(&alert.fingerprint).or_insert(suppression);
        *known = known.and(suppression);
    }
    listed
}

/// The events for the alerts whose silence is not the one that the engine knows.
pub(super) fn silenced(firing: &[ReportedGroup], listed: &Suppressions<'_>) -> Vec<Event> {
    let silenced_until = |key: &AlertKey| match listed.get(key.fingerprint.as_str())? {
        Some(Suppression::Silenced(until)) => Some(Some(*until)),
        Some(Suppression::Inhibited) | None => Some(None),
    };
    let event = |group: &ReportedGroup| group.event_for_silences(silenced_until);
    firing.iter().filter_map(event).collect()
}

/// The groups that Alertmanager no longer sends, or sends again. One with an alert that it does not
/// have is left as it is.
pub(super) fn suppressed(
    firing: &[ReportedGroup],
    listed: &Suppressions<'_>,
) -> Vec<(GroupId, Option<Suppression>)> {
    let changed = firing.iter().filter_map(|group| {
        let alerts = group
            .alerts
            .iter()
            .map(|key| listed.get(key.fingerprint.as_str()).copied());
        let alerts: Vec<Option<Suppression>> = alerts.collect::<Option<_>>()?;
        let first_end = alerts
            .into_iter()
            .min_by_key(|suppression| match suppression {
                None => (0, Timestamp::default()),
                Some(Suppression::Silenced(until)) => (1, *until),
                Some(Suppression::Inhibited) => (2, Timestamp::default()),
            })?;
        (first_end != group.suppression).then(|| (group.id.clone(), first_end))
    });
    changed.collect()
}

/// Updates since when there are differences, and returns those that have lasted for `least`.
fn lasting<K: Clone + Eq + std::hash::Hash>(
    since: &mut HashMap<K, Instant>,
    present: impl IntoIterator<Item = K>,
    now: Instant,
    least: Duration,
) -> Vec<K> {
    *since = present
        .into_iter()
        .map(|key| (key.clone(), since.get(&key).copied().unwrap_or(now)))
        .collect();
    since
        .iter()
        .filter(|(_, start)| now.duration_since(**start) >= least)
        .map(|(key, _)| key.clone())
        .collect()
}

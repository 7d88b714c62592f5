//! A Prometheus and an Alertmanager in front of the engine, with their real timers.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_engine::{Alert, Status, Timestamp, Webhook};

use crate::support::{hook, labels};

/// The group, severity and host of each thing that can break. The rule of the last one is another
/// project's.
pub(super) const THINGS: [(&str, &str, &str); 6] = [
    ("a", "critical", "odin"),
    ("a", "critical", "odin"),
    ("b", "critical", "odin"),
    ("c", "warning", "pi"),
    ("c", "critical", "pi"),
    ("d", "critical", "pi"),
];
pub(super) const FOREIGN: usize = THINGS.len() - 1;
/// Its `for`, which begins anew with Prometheus.
const FOREIGN_FOR: Duration = Duration::from_secs(300);
const RESEND: Duration = Duration::from_secs(75);
const EXPIRY: Duration = Duration::from_secs(240);
const GROUP_INTERVAL: Duration = Duration::from_secs(60);
const REPEAT: Duration = Duration::from_secs(4 * 3600);
pub(super) const WATCHDOG: &str = "Watchdog";

/// What is really so.
#[derive(Default)]
pub(super) struct Truth {
    /// The things that are broken, each with a number that no other fault has.
    pub(super) faults: BTreeMap<usize, u32>,
    /// The hosts that cannot be scraped.
    pub(super) dark: BTreeSet<&'static str>,
}

pub(super) fn name(thing: usize) -> String {
    format!("thing{thing}")
}

#[derive(Default)]
pub(super) struct Prometheus {
    /// When it started; `None` while it is down.
    pub(super) started: Option<Timestamp>,
    /// What its recording rules remember: the number of each open fault, and when it was last seen.
    open: BTreeMap<usize, (u32, Timestamp)>,
    ended: BTreeMap<usize, Timestamp>,
    /// What this process has: each alert as it was evaluated last, and when it was sent.
    active: BTreeMap<String, (Alert, Timestamp)>,
    foreign_since: Option<Timestamp>,
}

impl Prometheus {
    pub(super) fn stop(&mut self) {
        (self.started, self.foreign_since) = (None, None);
        self.active.clear();
    }

    /// Evaluates the rules, and returns the alerts to send.
    pub(super) fn evaluate(&mut self, truth: &Truth, now: Timestamp) -> Vec<Alert> {
        let Some(started) = self.started else {
            return Vec::new();
        };
        let mut firing: Vec<Alert> = (0..FOREIGN)
            .filter_map(|thing| self.rule(thing, truth, now))
            .collect();
        let foreign = truth.faults.get(&FOREIGN);
        self.foreign_since = foreign.and(self.foreign_since.or(Some(now)));
        let has_lasted = self
            .foreign_since
            .is_some_and(|since| now.since(since) >= FOREIGN_FOR);
        firing.extend(
            foreign
                .filter(|_| has_lasted)
                .map(|number| alert(FOREIGN, *number)),
        );
        firing.push(self.watchdog(truth, started, now));
        let (mut before, mut sent) = (std::mem::take(&mut self.active), Vec::new());
        for alert in firing {
            let known = before.remove(&alert.fingerprint);
            let alert = Alert {
                starts_at: known.as_ref().map_or(now, |(known, _)| known.starts_at),
                ..alert
            };
            let sent_at = known.map(|(_, at)| at).filter(|at| now.since(*at) < RESEND);
            sent.extend(sent_at.is_none().then(|| Alert {
                ends_at: Some(now.after(EXPIRY)),
                ..alert.clone()
            }));
            self.active
                .insert(alert.fingerprint.clone(), (alert, sent_at.unwrap_or(now)));
        }
        sent.extend(before.into_values().map(|(alert, _)| Alert {
            ends_at: Some(now),
            ..alert
        }));
        sent
    }

    fn rule(&mut self, thing: usize, truth: &Truth, now: Timestamp) -> Option<Alert> {
        let has_data = !truth.dark.contains(THINGS[thing].2);
        if let Some(number) = truth.faults.get(&thing).filter(|_| has_data) {
            self.open.insert(thing, (*number, now));
            self.ended.remove(&thing);
        } else if has_data && self.open.remove(&thing).is_some() {
            self.ended.insert(thing, now);
        }
        let (number, last_seen) = self.open.get(&thing)?;
        let (mut alert, state) = (
            alert(thing, *number),
            if has_data { "fault" } else { "no_data" },
        );
        alert
            .annotations
            .insert("evidence".to_owned(), line(state, now, *last_seen, thing));
        Some(alert)
    }

    fn watchdog(&self, truth: &Truth, started: Timestamp, now: Timestamp) -> Alert {
        let mut lines = vec![format!(
            "running {} {} {WATCHDOG}",
            now.secs(),
            started.secs()
        )];
        let dark = self
            .open
            .iter()
            .filter(|(thing, _)| truth.dark.contains(THINGS[**thing].2));
        lines.extend(dark.map(|(thing, (_, last_seen))| line("no_data", now, *last_seen, *thing)));
        let lately = self
            .ended
            .iter()
            .filter(|(_, at)| now.since(**at) < Duration::from_secs(6 * 3600));
        lines.extend(lately.map(|(thing, at)| line("healthy", *at, *at, *thing)));
        let (labels, annotations) = (
            labels(&[("alertname", WATCHDOG)]),
            labels(&[("evidence", &lines.join("\n"))]),
        );
        Alert {
            labels,
            annotations,
            fingerprint: WATCHDOG.to_owned(),
            ..Alert::default()
        }
    }
}

fn line(state: &str, evaluated: Timestamp, last_seen: Timestamp, thing: usize) -> String {
    format!(
        "{state} {} {} {}",
        evaluated.secs(),
        last_seen.secs(),
        name(thing)
    )
}

/// The words that only this fault has.
pub(super) fn words(thing: usize, number: u32) -> String {
    format!("{} fault{number}x", name(thing))
}

fn alert(thing: usize, number: u32) -> Alert {
    let (group, severity, host) = THINGS[thing];
    Alert {
        labels: labels(&[
            ("alertname", &name(thing)),
            ("severity", severity),
            ("instance", host),
            ("group", group),
        ]),
        annotations: labels(&[("summary", &format!("{host}: {}", words(thing, number)))]),
        fingerprint: name(thing),
        ..Alert::default()
    }
}

fn group_of(alert: &Alert) -> &str {
    alert.labels.get("group").map_or(WATCHDOG, String::as_str)
}

#[derive(Default)]
pub(super) struct Alertmanager {
    pub(super) is_down: bool,
    /// By fingerprint. `ends_at` is always set.
    alerts: BTreeMap<String, Alert>,
    /// When the silence of each alert ends.
    pub(super) silences: BTreeMap<String, Timestamp>,
    /// For each group, which alerts fired in its last webhook, and when that was. It outlasts a
    /// restart.
    log: BTreeMap<String, (BTreeSet<String>, Timestamp)>,
    flushed: BTreeMap<String, Timestamp>,
}

impl Alertmanager {
    pub(super) fn stop(&mut self) {
        self.is_down = true;
        self.alerts.clear();
        self.flushed.clear();
    }

    /// An alert keeps its start as long as it has not ended here.
    pub(super) fn receive(&mut self, mut alert: Alert, now: Timestamp) {
        if let Some(known) = self
            .alerts
            .get(&alert.fingerprint)
            .filter(|known| known.ends_at > Some(now))
        {
            alert.starts_at = alert.starts_at.min(known.starts_at);
        }
        if !self.is_down {
            self.alerts.insert(alert.fingerprint.clone(), alert);
        }
    }

    /// What its API lists.
    pub(super) fn lists(&self, fingerprint: &str, now: Timestamp) -> bool {
        self.alerts
            .get(fingerprint)
            .is_some_and(|alert| alert.ends_at > Some(now))
    }

    /// The alerts of its API that are for a person.
    pub(super) fn firing(&self, now: Timestamp) -> impl Iterator<Item = &Alert> {
        let alerts = self.alerts.values();
        alerts.filter(move |alert| alert.fingerprint != WATCHDOG && alert.ends_at > Some(now))
    }

    pub(super) fn silenced_until(&self, fingerprint: &str, now: Timestamp) -> Option<Timestamp> {
        self.silences
            .get(fingerprint)
            .copied()
            .filter(|until| *until > now)
    }

    /// The webhooks that are due.
    pub(super) fn flush(&mut self, now: Timestamp) -> Vec<Webhook> {
        let groups: BTreeSet<String> = self
            .alerts
            .values()
            .map(|alert| group_of(alert).to_owned())
            .collect();
        let is_due = |group: &String| {
            self.flushed
                .get(group)
                .is_none_or(|at| now.since(*at) >= GROUP_INTERVAL)
        };
        let due: Vec<String> = groups.into_iter().filter(is_due).collect();
        due.into_iter()
            .filter_map(|group| self.flush_group(&group, now))
            .collect()
    }

    fn flush_group(&mut self, group: &str, now: Timestamp) -> Option<Webhook> {
        self.flushed.insert(group.to_owned(), now);
        let is_sent = |alert: &&Alert| {
            group_of(alert) == group && self.silenced_until(&alert.fingerprint, now).is_none()
        };
        let with_status = |alert: &Alert| match alert.ends_at {
            Some(end) if end <= now => Alert {
                status: Status::Resolved,
                ..alert.clone()
            },
            _ => Alert {
                ends_at: None,
                ..alert.clone()
            },
        };
        let alerts: Vec<Alert> = self
            .alerts
            .values()
            .filter(is_sent)
            .map(with_status)
            .collect();
        self.alerts
            .retain(|_, alert| group_of(alert) != group || alert.ends_at > Some(now));
        let firing = alerts.iter().filter(|alert| alert.status == Status::Firing);
        let firing: BTreeSet<String> = firing.map(|alert| alert.fingerprint.clone()).collect();
        let (before, sent_at) = self.log.get(group).cloned().unwrap_or_default();
        let has_ends = firing.len() < alerts.len() && !before.is_empty();
        let repeat = if group == WATCHDOG {
            2 * GROUP_INTERVAL
        } else {
            REPEAT
        };
        let is_due = !firing.is_subset(&before)
            || has_ends
            || (!firing.is_empty() && now.since(sent_at) >= repeat);
        is_due.then(|| {
            self.log.insert(group.to_owned(), (firing, now));
            hook(group, &alerts)
        })
    }
}

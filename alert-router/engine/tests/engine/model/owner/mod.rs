//! The days of an owner: things break and are repaired, the owner silences, mutes and reloads, and
//! Discord and the router fail. The webhooks do not depend on what the engine does.

mod properties;
mod steps;
mod twins;

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, AlertKey, DeliveryId, Draft, GroupId, Kind, Next, Notification, Outcome, Reaction,
    ReactionChange, Severity, Suppression, TargetName, Timestamp, Webhook,
};

use super::chain::Alertmanager;
use super::histories::{clock, has_sound, sample, sent_line};
use super::journal::Journal;
use crate::support::{START, discord, labels, mail, proven};
use steps::{Routes, Step, THINGS, Thing};

/// While nothing changes, Alertmanager is looked at only this often.
const SELDOM: Duration = Duration::from_secs(30 * 60);
/// So many minutes pass after the last step: a night, and a reminder.
const LAST_WAIT: u64 = 10 * 60;

struct House {
    journal: Journal,
    now: Timestamp,
    alertmanager: Alertmanager,
    /// The alerts that fire, by the name of their thing.
    firing: BTreeMap<&'static str, Alert>,
    /// Since when each thing fails, as far as the router can know.
    failing_since: BTreeMap<&'static str, Timestamp>,
    /// The things whose end Alertmanager may not have sent yet. It sends none if they fail again.
    unsent_ends: Vec<&'static str>,
    /// When Alertmanager next sends what is due.
    flush_at: Timestamp,
    /// When Alertmanager has sent the last change at the latest.
    settled_at: Timestamp,
    /// The webhooks that Alertmanager repeats until the router takes them, by group.
    unaccepted: BTreeMap<String, Webhook>,
    router_back_at: Option<Timestamp>,
    discord_back_at: Timestamp,
    /// The group of each message in Discord, the oldest first.
    posted: Vec<(String, GroupId)>,
    /// The steps and the messages, one line each.
    story: Vec<String>,
    /// The messages that made a sound.
    sounds: Vec<Sound>,
    /// The first line of each message in Discord, by its id.
    lines: BTreeMap<String, String>,
    /// The id of the newest message in Discord that rang for each thing; `None` for a digest.
    newest_rings: BTreeMap<&'static str, Option<String>>,
    /// Whether the properties are checked at each moment, which takes time.
    is_checked: bool,
}

/// A message with a sound that a target has accepted.
#[derive(Clone, Debug, PartialEq)]
struct Sound {
    at: Timestamp,
    target: TargetName,
    severity: Severity,
    /// The things in its text.
    things: Vec<&'static str>,
    is_digest: bool,
}

impl House {
    /// A router that has run for a day, at an hour of the clock.
    fn new(hour: u64, routes: Routes) -> Self {
        let midnight = Timestamp::from_secs(START.secs() / 86_400 * 86_400);
        let mut house = Self {
            journal: Journal::new(routes.policy()),
            now: Timestamp::from_secs(midnight.secs() - 86_400),
            alertmanager: Alertmanager::default(),
            firing: BTreeMap::new(),
            failing_since: BTreeMap::new(),
            unsent_ends: Vec::new(),
            flush_at: midnight,
            settled_at: midnight,
            unaccepted: BTreeMap::new(),
            router_back_at: None,
            discord_back_at: midnight,
            posted: Vec::new(),
            story: Vec::new(),
            sounds: Vec::new(),
            lines: BTreeMap::new(),
            newest_rings: BTreeMap::new(),
            is_checked: false,
        };
        house.apply(&house.journal.engine.event_for_policy());
        house.apply(&Event::ReadsReactions {
            targets: vec![discord()],
        });
        house.now = midnight.after(Duration::from_secs(hour * 3600));
        house
    }

    fn apply(&mut self, event: &Event) {
        self.journal.apply(self.now, event);
    }

    fn after(&self, minutes: u64) -> Timestamp {
        self.now.after(Duration::from_secs(minutes * 60))
    }

    fn play(&mut self, steps: &[Step]) {
        for step in steps {
            self.step(*step);
        }
        self.wait(LAST_WAIT);
    }

    fn step(&mut self, step: Step) {
        if let Step::Wait(minutes) = step {
            return self.wait(minutes);
        }
        let words = format!("{step:?}").replace('"', "");
        self.story.push(format!("{} {words}", clock(self.now)));

        match step {
            Step::Flip(name) => self.flip(name),
            Step::Flap(name, times) => {
                for _ in 0..times {
                    self.flip(name);
                    self.wait(2);
                }
            }
            Step::Silence(name, minutes) => {
                let until = self.after(minutes);
                self.alertmanager.silences.insert(name.to_owned(), until);
                self.flush_soon();
            }
            Step::Outage(minutes) => self.discord_back_at = self.after(minutes),
            Step::Kill(minutes) => self.router_back_at = Some(self.after(minutes)),
            // The other steps need a router that runs.
            _ if self.router_back_at.is_some() => {}
            Step::Reload(routes) => self.journal.reload(self.now, routes.policy()),
            _ => {
                if let Some(event) = self.order(step) {
                    self.apply(&event);
                }
            }
        }
        self.wait(0);
    }

    /// The event for what a person does; `None` if there is nothing to do it to.
    fn order(&self, step: Step) -> Option<Event> {
        Some(match step {
            Step::Maintenance(name, minutes) => Event::Maintenance {
                host: thing(name).place.to_owned(),
                until: self.after(minutes),
            },
            Step::Acknowledge(name) => Event::Acknowledged {
                group: self.group_of(name)?,
            },
            Step::Unacknowledge(name) => Event::Unacknowledged {
                group: self.group_of(name)?,
            },
            Step::Mute(name) => {
                let group = self.group_of(name)?;
                let (id, _) = self.posted.iter().rfind(|(_, of)| *of == group)?;
                let open = self.journal.engine.open_messages(&discord(), 100);
                let message = open.into_iter().find(|message| message.id == *id)?;
                let new = message.new_reaction(Reaction::Silence, Some(&message));
                Event::Reacted {
                    change: ReactionChange::Added(new, Vec::new()),
                }
            }
            Step::Unmute(name) => Event::Reacted {
                change: ReactionChange::Unmuted(self.group_of(name)?),
            },
            _ => unreachable!("no person does {step:?}"),
        })
    }

    /// The open group in which a thing fires.
    fn group_of(&self, name: &str) -> Option<GroupId> {
        let mut groups = self.journal.engine.reported_groups("am").into_iter();
        let group = groups.find(|group| group.alerts.iter().any(|key| key.fingerprint == name))?;
        Some(group.id)
    }

    fn flip(&mut self, name: &'static str) {
        self.flush_soon();
        let Some(mut alert) = self.firing.remove(name) else {
            let alert = alert_of(thing(name), self.now);
            self.alertmanager.receive(alert.clone(), self.now);
            self.firing.insert(name, alert);
            if !self.unsent_ends.contains(&name) {
                self.failing_since.insert(name, self.now);
            }
            return;
        };

        self.unsent_ends.push(name);
        alert.ends_at = Some(self.now);
        if thing(name).rule != "Other" {
            alert = proven(&alert);
        }
        self.alertmanager.receive(alert, self.now);
    }

    /// Alertmanager sends a change at once, or after its `group_interval`.
    fn flush_soon(&mut self) {
        self.flush_at = self.now;
        self.settled_at = self.after(1);
    }

    /// Lets time pass, and does at each moment all that is due.
    fn wait(&mut self, minutes: u64) {
        let end = self.after(minutes);
        loop {
            if self.flush_at <= self.now {
                self.flush();
            }
            if self.router_back_at.is_some_and(|at| at <= self.now) {
                self.start_router();
            }
            if self.router_back_at.is_none() && self.settled_at <= self.now {
                self.unsent_ends.clear();
            }
            let router_at = self.router_back_at.or_else(|| self.run_router());

            let next = router_at.map_or(self.flush_at, |at| at.min(self.flush_at));
            self.now = next.min(end);
            if next > end {
                return;
            }
        }
    }

    /// Alertmanager makes its webhooks, and the router compares its alerts with those of the API.
    fn flush(&mut self) {
        for webhook in self.alertmanager.flush(self.now) {
            self.unaccepted.insert(webhook.group_key.clone(), webhook);
        }
        if self.router_back_at.is_none() {
            self.receive();
        }

        let ends_of_silences = self.alertmanager.silences.values().copied();
        let changes = ends_of_silences.chain([self.settled_at]);
        let coming = changes.filter(|at| *at > self.now);
        self.flush_at = coming.fold(self.now.after(SELDOM), Ord::min);
    }

    fn receive(&mut self) {
        for webhook in std::mem::take(&mut self.unaccepted).into_values() {
            self.apply(&Event::Received {
                source: "am".to_owned(),
                delivery: DeliveryId::default(),
                webhook: Box::new(webhook),
            });
        }
        if self.settled_at <= self.now {
            self.compare_ends();
        }
        self.compare_silences();
    }

    /// Alertmanager sends no end of a silenced alert.
    fn compare_ends(&mut self) {
        let mut gone = Vec::new();
        for alert in self.journal.engine.reported_alerts("am") {
            if !alert.is_lost && !self.alertmanager.lists(&alert.key.fingerprint, self.now) {
                gone.push(alert.key);
            }
        }
        if !gone.is_empty() {
            self.apply(&Event::Gone {
                source: "am".to_owned(),
                alerts: gone,
            });
        }
    }

    fn compare_silences(&mut self) {
        for group in self.journal.engine.reported_groups("am") {
            let silence_of =
                |key: &AlertKey| Some(self.alertmanager.silenced_until(&key.fingerprint, self.now));
            if let Some(event) = group.event_for_silences(silence_of) {
                self.apply(&event);
            }

            let keys = group.alerts.iter();
            let ends = keys.map(|key| self.alertmanager.silenced_until(&key.fingerprint, self.now));
            let suppression = ends.min().flatten().map(Suppression::Silenced);
            if suppression != group.suppression {
                self.apply(&Event::Suppressed {
                    group: group.id,
                    suppression,
                });
            }
        }
    }

    fn start_router(&mut self) {
        self.router_back_at = None;
        self.journal.restart();
        self.apply(&self.journal.engine.event_for_policy());
        self.receive();
    }

    /// Runs the timers and sends what is due. Returns when the router has to act next.
    fn run_router(&mut self) -> Option<Timestamp> {
        for _ in 0..1000 {
            let mut next = self.journal.engine.wake_at();
            if next.is_some_and(|at| at <= self.now) {
                self.apply(&Event::Clock);
                continue;
            }

            let mut due = None;
            for target in [mail(), discord()] {
                match self.journal.engine.next(&target, self.now) {
                    Next::Notification(notification) => due = Some(notification),
                    Next::WaitUntil(at) => next = next.into_iter().chain([at]).min(),
                    Next::Idle => {}
                }
            }
            let Some(notification) = due else {
                assert!(next.is_none_or(|at| at > self.now), "{}", self.text());
                if self.is_checked {
                    // The pages show the holds at the time of the last event. A real router gets
                    // an event each minute with the Watchdog alert, which this house lacks.
                    self.apply(&Event::Clock);
                    self.check_that_free_alerts_are_sent();
                }
                return next;
            };
            self.send(notification);
        }
        unreachable!("messages without an end:\n{}", self.text());
    }

    fn send(&mut self, notification: Box<Notification>) {
        if self.is_checked {
            self.check_that_a_free_alert_causes(&notification);
        }
        self.apply(&Event::Started {
            notification: notification.clone(),
        });
        let outcome = if self.is_unreachable(&notification.attempt.target) {
            Outcome::Retry {
                after: None,
                reason: "unreachable".to_owned(),
            }
        } else {
            self.take(&notification)
        };
        self.apply(&Event::Answered {
            attempt: notification.attempt,
            outcome,
        });
    }

    fn is_unreachable(&self, target: &TargetName) -> bool {
        *target == discord() && self.now < self.discord_back_at
    }

    fn take(&mut self, notification: &Notification) -> Outcome {
        let draft = self.journal.engine.draft(notification);
        self.story.push(sent_line(notification, &draft));
        if has_sound(notification, &draft) {
            let text = draft.push().title + &draft.push().text;
            let names = THINGS.iter().map(|thing| thing.name);
            self.sounds.push(Sound {
                at: self.now,
                target: notification.attempt.target.clone(),
                severity: notification.severity,
                is_digest: notification.groups.len() > 1,
                things: names
                    .filter(|name| text.contains(&format!("{name} fails")))
                    .collect(),
            });
        }

        let mut remote_id = notification.edits.clone();
        if notification.can.edit && remote_id.is_none() {
            let id = format!("m{}", self.story.len());
            if let [only] = notification.groups.as_slice() {
                self.posted.push((id.clone(), only.group.clone()));
            }
            remote_id = Some(id);
        }
        if let Some(id) = &remote_id {
            self.note_in_discord(id, notification, &draft);
        }
        Outcome::Delivered {
            remote_id,
            link: None,
        }
    }

    fn note_in_discord(&mut self, id: &str, notification: &Notification, draft: &Draft) {
        self.lines.insert(id.to_owned(), draft.line().to_owned());
        if !notification.announces() {
            return;
        }

        let message = draft.discord();
        let text = message.content + &message.embed.unwrap_or_default().description;
        let is_digest = matches!(notification.kind, Kind::Digest(_));
        for thing in &THINGS {
            if is_digest || text.contains(&format!("{} fails", thing.name)) {
                let id = (!is_digest).then(|| id.to_owned());
                self.newest_rings.insert(thing.name, id);
            }
        }
    }

    fn text(&self) -> String {
        self.story.join("\n")
    }
}

fn thing(name: &str) -> &'static Thing {
    THINGS.iter().find(|thing| thing.name == name).unwrap()
}

/// An alert that fires until Alertmanager is told its end.
fn alert_of(thing: &Thing, now: Timestamp) -> Alert {
    Alert {
        labels: labels(&[
            ("alertname", thing.rule),
            ("group", thing.rule),
            ("severity", thing.severity),
            ("pool", thing.name),
        ]),
        annotations: labels(&[
            ("summary", &format!("{}: {} fails", thing.place, thing.name)),
            ("nodes", thing.place),
        ]),
        starts_at: now,
        ends_at: Some(Timestamp(i64::MAX)),
        fingerprint: thing.name.to_owned(),
        ..Alert::default()
    }
}

/// What the targets are sent in the history of a seed.
pub(super) fn story_of(seed: u8) -> String {
    let (hour, steps) = sample(&steps::history(), seed);
    let mut house = House::new(hour, Routes::ToBoth);
    house.play(&steps);
    house.text()
}

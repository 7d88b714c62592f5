//! Faults come and go, people hold messages back, data is missing, and every program and target
//! fails. Whatever happens:
//!
//! - each critical fault that nobody has muted rings on some target in bounded time, also beside a
//!   warning or another subject that a 🔕 mutes;
//! - the status has something that is wrong while Alertmanager has the alert of a fault;
//! - no message has a ✅ for a fault that the router has heard of and that still stands.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, DecisionKind, DeliveryId, Draft, GroupId, Importance, InhibitRule, Matcher, Next,
    Notification, Outcome, Policy, QuietHours, Reaction, ReactionChange, Severity, Suppression,
    Timestamp,
};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::chain::{Alertmanager, Prometheus, THINGS, Truth, WATCHDOG, name, words};
use super::histories::{clock, sample, sent_line};
use super::journal::Journal;
use crate::fallback::mail_after_discord;
use crate::support::{START, cases, discord, mail, policy};

const TICK: Duration = Duration::from_secs(15);
/// The bound while all targets work. A flapping alert waits for 15 minutes, and an unknown cause of
/// it for as long.
const SOON: Duration = Duration::from_secs(30 * 60);
/// The bound once a target has failed: it may be stopped for an hour.
const AFTER_FAILURES: Duration = Duration::from_secs(100 * 60);
/// The bound if Alertmanager has sent no webhook about the fault: its `repeat_interval`.
const WITH_REPEAT: Duration = Duration::from_secs(5 * 3600 + 30 * 60);
/// The first thing explains this one.
const EXPLAINED: usize = 2;

#[derive(Clone, Copy, Debug)]
enum Step {
    /// A thing breaks, or is mended.
    Flip(usize),
    /// The data of the host of a thing is missing, or back.
    Dark(usize),
    /// It stops, or starts.
    Prometheus,
    Alertmanager,
    /// Both stop and start, as in a reboot of so many minutes.
    Reboot(u64),
    RouterRestart,
    Silence(usize, u64),
    /// "I'm on it" for a thing's group.
    Acknowledge(usize),
    /// 🔕 on the newest message that names a thing.
    Mute(usize),
    Maintenance(usize, u64),
    /// From now on a target answers so.
    Target(usize, Answer),
    Wait(u64),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Answer {
    Takes,
    Later,
    Refuses,
    Gone,
}

fn steps() -> impl Strategy<Value = Step> {
    let thing = || 0..THINGS.len();
    let minutes = || prop::sample::select(vec![1, 1, 2, 3, 5, 8, 20, 45, 130]);
    let answers = prop::sample::select(vec![
        Answer::Takes,
        Answer::Takes,
        Answer::Later,
        Answer::Refuses,
        Answer::Gone,
    ]);
    prop_oneof![
        8 => thing().prop_map(Step::Flip),
        2 => thing().prop_map(Step::Dark),
        1 => Just(Step::Prometheus),
        1 => Just(Step::Alertmanager),
        1 => (0..8u64).prop_map(Step::Reboot),
        1 => Just(Step::RouterRestart),
        2 => (thing(), minutes()).prop_map(|(thing, minutes)| Step::Silence(thing, minutes)),
        2 => thing().prop_map(Step::Acknowledge),
        4 => thing().prop_map(Step::Mute),
        2 => (thing(), minutes()).prop_map(|(thing, minutes)| Step::Maintenance(thing, minutes)),
        3 => (0..2usize, answers).prop_map(|(target, answer)| Step::Target(target, answer)),
        12 => minutes().prop_map(Step::Wait),
    ]
}

struct House {
    journal: Journal,
    now: Timestamp,
    truth: Truth,
    prometheus: Prometheus,
    alertmanager: Alertmanager,
    /// Whether the router asks Alertmanager's API.
    compares: bool,
    answers: [Answer; 2],
    has_failed: bool,
    maintenance: BTreeMap<&'static str, Timestamp>,
    /// The number of the last fault.
    faults: u32,
    /// The words of the faults that were in a webhook.
    heard: BTreeSet<String>,
    /// The group of each alert, by fingerprint.
    groups: BTreeMap<String, GroupId>,
    /// The alerts that have rung since they last began for the router, or that a person has seen
    /// and acknowledged.
    rung: BTreeSet<String>,
    /// The things that each message named when it was posted, by its id.
    posted: BTreeMap<String, Vec<String>>,
    /// The things that were named by a message with a 🔕.
    muted: BTreeSet<String>,
    /// Whether the router lists [`EXPLAINED`] under its cause.
    is_explained: bool,
    /// Since when each fault could have rung.
    waiting: BTreeMap<usize, Timestamp>,
    /// What the API missed at the last comparison.
    missed: BTreeSet<String>,
    /// What happened, for the report of a failure.
    story: Vec<String>,
    /// The steps and the accepted messages alone, for the golden file.
    sent: Vec<String>,
}

impl House {
    fn new(policy: Policy, compares: bool) -> Self {
        let mut house = Self {
            journal: Journal::new(policy),
            now: START,
            truth: Truth::default(),
            prometheus: Prometheus::default(),
            alertmanager: Alertmanager::default(),
            compares,
            answers: [Answer::Takes; 2],
            has_failed: false,
            maintenance: BTreeMap::new(),
            faults: 0,
            heard: BTreeSet::new(),
            groups: BTreeMap::new(),
            rung: BTreeSet::new(),
            posted: BTreeMap::new(),
            muted: BTreeSet::new(),
            is_explained: false,
            waiting: BTreeMap::new(),
            missed: BTreeSet::new(),
            story: Vec::new(),
            sent: Vec::new(),
        };
        house.apply(&house.journal.engine.event_for_policy());
        house.apply(
            &house
                .journal
                .engine
                .event_for_reaction_targets(vec![discord()])
                .unwrap(),
        );
        house.prometheus.started = Some(START);
        house.wait(10);
        house
    }

    fn note(&mut self, text: &str) {
        self.story
            .push(format!("{:6} s {text}", self.now.since(START).as_secs()));
    }

    fn apply(&mut self, event: &Event) {
        for decision in self.journal.apply(self.now, event) {
            for key in decision.alerts.iter().filter(|_| decision.target.is_none()) {
                self.note(&format!(
                    "{} {:?}: {}",
                    key.fingerprint, decision.what, decision.reason
                ));
                self.groups.extend(
                    decision
                        .group
                        .clone()
                        .map(|group| (key.fingerprint.clone(), group)),
                );
                if matches!(
                    decision.what,
                    DecisionKind::Fired | DecisionKind::Refired | DecisionKind::Resolved
                ) {
                    self.rung.remove(&key.fingerprint);
                }
                if key.fingerprint == name(EXPLAINED) {
                    self.is_explained = match decision.what {
                        DecisionKind::Inhibited => true,
                        DecisionKind::NoLongerInhibited | DecisionKind::Resolved => false,
                        _ => self.is_explained,
                    };
                }
            }
        }
    }

    fn step(&mut self, step: Step) {
        self.note(&format!("{step:?}"));
        if !matches!(step, Step::Wait(_)) {
            self.sent.push(format!("{} {step:?}", clock(self.now)));
        }
        let now = self.now;
        let after = |minutes: u64| now.after(Duration::from_secs(minutes * 60));
        match step {
            Step::Flip(thing) if self.truth.faults.remove(&thing).is_some() => {
                self.waiting.remove(&thing);
            }
            Step::Flip(thing) => {
                self.faults += 1;
                self.truth.faults.insert(thing, self.faults);
            }
            Step::Dark(thing) if self.truth.dark.remove(THINGS[thing].2) => {}
            Step::Dark(thing) => drop(self.truth.dark.insert(THINGS[thing].2)),
            Step::Prometheus if self.prometheus.started.is_some() => self.prometheus.stop(),
            Step::Prometheus => self.prometheus.started = Some(now),
            Step::Alertmanager if self.alertmanager.is_down => self.alertmanager.is_down = false,
            Step::Alertmanager => self.alertmanager.stop(),
            Step::Reboot(minutes) => {
                self.prometheus.stop();
                self.alertmanager.stop();
                self.wait(minutes);
                (self.prometheus.started, self.alertmanager.is_down) = (Some(self.now), false);
            }
            Step::RouterRestart => {
                self.journal.checkpoint();
                self.journal.restart();
                self.apply(&self.journal.engine.event_for_policy());
            }
            Step::Silence(thing, minutes) => drop(
                self.alertmanager
                    .silences
                    .insert(name(thing), after(minutes)),
            ),
            Step::Acknowledge(thing) => self.acknowledge(thing),
            Step::Mute(thing) => self.mute(thing),
            Step::Maintenance(thing, minutes) => {
                self.maintenance.insert(THINGS[thing].2, after(minutes));
                self.apply(&Event::Maintenance {
                    host: THINGS[thing].2.to_owned(),
                    until: after(minutes),
                });
            }
            Step::Target(target, answer) => {
                self.answers[target] = answer;
                self.has_failed |= answer != Answer::Takes;
            }
            Step::Wait(minutes) => self.wait(minutes),
        }
    }

    /// The person sees the alerts that fire in the group, and no later one.
    fn acknowledge(&mut self, thing: usize) {
        let mut groups = self.journal.engine.reported_groups("am").into_iter();
        let Some(group) = groups.find(|group| Some(&group.id) == self.groups.get(&name(thing)))
        else {
            return;
        };
        self.rung
            .extend(group.alerts.into_iter().map(|key| key.fingerprint));
        self.apply(&Event::Acknowledged { group: group.id });
    }

    fn mute(&mut self, thing: usize) {
        let mut messages = self
            .journal
            .engine
            .open_messages(&discord(), 100)
            .into_iter();
        let Some(message) = messages.find(|one| self.posted[&one.id].contains(&name(thing))) else {
            return;
        };
        self.muted.extend(self.posted[&message.id].clone());
        let new = message.new_reaction(Reaction::Silence, None);
        self.apply(&Event::Reacted {
            change: ReactionChange::Added(new, Vec::new()),
        });
    }

    fn wait(&mut self, minutes: u64) {
        for _ in 0..minutes * 4 {
            self.now = self.now.after(TICK);
            for alert in self.prometheus.evaluate(&self.truth, self.now) {
                self.alertmanager.receive(alert, self.now);
            }
            for webhook in self.alertmanager.flush(self.now) {
                webhook.alerts.iter().for_each(|alert| self.hear(alert));
                let (source, delivery) = ("am".to_owned(), DeliveryId::default());
                self.apply(&Event::Received {
                    source,
                    delivery,
                    webhook: Box::new(webhook),
                });
            }
            if self.compares && !self.alertmanager.is_down && self.now.secs() % 60 == 0 {
                self.compare();
            }
            if self
                .journal
                .engine
                .wake_at()
                .is_some_and(|at| at <= self.now)
            {
                self.apply(&Event::Clock);
                assert!(
                    self.journal.engine.wake_at().is_none_or(|at| at > self.now),
                    "woken again at once"
                );
            }
            (0..2).for_each(|target| self.deliver(target));
            self.check_rings();
            self.check_status();
        }
    }

    /// The router's time to ring begins when it first hears of a fault.
    fn hear(&mut self, alert: &Alert) {
        if alert
            .annotations
            .get("summary")
            .is_some_and(|summary| self.heard.insert(summary.clone()))
        {
            self.waiting
                .retain(|thing, _| name(*thing) != alert.fingerprint);
        }
    }

    /// What the router's comparison with the API does, but for alerts that were never sent.
    fn compare(&mut self) {
        let (now, source) = (self.now, "am".to_owned());
        let (listed, missing): (Vec<_>, Vec<_>) =
            (self.journal.engine.reported_alerts("am").into_iter())
                .partition(|alert| self.alertmanager.lists(&alert.key.fingerprint, now));
        let missing = missing
            .into_iter()
            .filter(|alert| !alert.is_lost && self.alertmanager.lists(WATCHDOG, now));
        let missing: Vec<_> = missing.map(|alert| alert.key).collect();
        let before = std::mem::replace(
            &mut self.missed,
            missing.iter().map(|key| key.fingerprint.clone()).collect(),
        );
        let gone = missing
            .into_iter()
            .filter(|key| before.contains(&key.fingerprint))
            .collect();
        self.apply(&Event::Gone {
            source: source.clone(),
            alerts: gone,
        });
        let back = listed
            .into_iter()
            .filter(|alert| alert.is_lost)
            .map(|alert| alert.key)
            .collect();
        self.apply(&Event::Listed {
            source,
            alerts: back,
        });
        for group in self.journal.engine.reported_groups("am") {
            let silences = group
                .alerts
                .iter()
                .map(|key| self.alertmanager.silenced_until(&key.fingerprint, now));
            let suppression = silences.min().flatten().map(Suppression::Silenced);
            if suppression != group.suppression {
                self.apply(&Event::Suppressed {
                    group: group.id,
                    suppression,
                });
            }
        }
    }

    fn deliver(&mut self, target: usize) {
        let name = [discord(), mail()][target].clone();
        for _ in 0..100 {
            let Next::Notification(notification) = self.journal.engine.next(&name, self.now) else {
                return;
            };
            self.apply(&Event::Started {
                notification: notification.clone(),
            });
            let (draft, reason) = (self.journal.engine.draft(&notification), "no".to_owned());
            if !notification.retried || self.answers[target] != Answer::Later {
                self.note(&format!(
                    "{name} {:?} {:?}: {}",
                    self.answers[target],
                    notification.kind,
                    draft.line()
                ));
            }
            self.check_all_clear(&notification, &draft);
            let outcome = match self.answers[target] {
                Answer::Takes => self.take(&notification, &draft),
                Answer::Later => Outcome::Retry {
                    after: None,
                    reason,
                },
                Answer::Refuses => Outcome::Refused { reason },
                Answer::Gone => Outcome::Gone { reason },
            };
            self.apply(&Event::Answered {
                attempt: notification.attempt,
                outcome,
            });
        }
        unreachable!("messages without an end:\n{}", self.story.join("\n"));
    }

    fn take(&mut self, notification: &Notification, draft: &Draft) -> Outcome {
        self.sent.push(sent_line(notification, draft));
        let push = draft.push();
        if notification.edits.is_none() {
            let text = format!("{}\n{}", push.title, push.text);
            let named = (0..THINGS.len())
                .map(name)
                .filter(|name| text.contains(name));
            self.posted
                .insert(notification.seed.clone(), named.collect());
        }
        if notification.edits.is_none() && push.importance != Importance::Low {
            let text = format!("{}\n{}", push.title, push.text);
            let open: Vec<&str> = text
                .lines()
                .filter(|line| !line.starts_with(['✅', '⚪']))
                .collect();
            self.rung.extend(
                (0..THINGS.len())
                    .map(name)
                    .filter(|name| open.iter().any(|line| line.contains(name))),
            );
        }
        Outcome::Delivered {
            remote_id: notification.can.edit.then(|| notification.seed.clone()),
            link: None,
        }
    }

    fn was_heard(&self, thing: usize, number: u32) -> bool {
        self.heard
            .iter()
            .any(|summary| summary.ends_with(&words(thing, number)))
    }

    fn check_all_clear(&self, notification: &Notification, draft: &Draft) {
        let text = draft.push().text;
        for (thing, number) in self
            .truth
            .faults
            .iter()
            .filter(|(thing, number)| self.was_heard(**thing, **number))
        {
            let is_about = notification
                .groups
                .iter()
                .any(|about| self.groups.get(&name(*thing)) == Some(&about.group));
            let in_list = text
                .lines()
                .any(|line| line.starts_with('✅') && line.contains(&words(*thing, *number)));
            let is_false = in_list || (is_about && draft.line().starts_with('✅'));
            assert!(
                !is_false,
                "✅ while {} stands:\n{}",
                name(*thing),
                self.story.join("\n")
            );
        }
    }

    /// The status says "Nothing is wrong" unless a group fires, or an alert is in no message.
    fn check_status(&self) {
        let engine = &self.journal.engine;
        let firing = self.alertmanager.firing(self.now);
        let listed: Vec<_> = firing.map(|alert| (alert.clone(), None)).collect();
        let mut faults = self.truth.faults.keys();
        if !faults.any(|thing| self.alertmanager.lists(&name(*thing), self.now)) {
            return;
        }
        let is_open = engine
            .firing_groups()
            .iter()
            .any(|group| group.severity > Severity::Info);
        assert!(
            is_open
                || engine
                    .muted(self.now, &listed)
                    .iter()
                    .any(|muted| muted.episode.is_none()),
            "nothing is wrong at {:?}:\n{}",
            self.now.since(START),
            self.story.join("\n")
        );
    }

    fn check_rings(&mut self) {
        let works = self.prometheus.started.is_some()
            && !self.alertmanager.is_down
            && self.answers.contains(&Answer::Takes);
        for (thing, number) in self.truth.faults.clone() {
            let (_, severity, host) = THINGS[thing];
            let is_muted = self
                .alertmanager
                .silenced_until(&name(thing), self.now)
                .is_some()
                || self
                    .maintenance
                    .get(host)
                    .is_some_and(|until| *until > self.now)
                || self.muted.contains(&name(thing));
            let is_explained = thing == EXPLAINED
                && self.is_explained
                && self.truth.faults.contains_key(&0)
                && self.rung.contains(&name(0));
            let is_told = self.rung.contains(&name(thing)) || is_explained;
            if severity != "critical"
                || !works
                || self.truth.dark.contains(host)
                || is_muted
                || is_told
            {
                self.waiting.remove(&thing);
                continue;
            }
            let bound = match self.was_heard(thing, number) {
                false => WITH_REPEAT,
                true if self.has_failed => AFTER_FAILURES,
                true => SOON,
            };
            let waited = self
                .now
                .since(*self.waiting.entry(thing).or_insert(self.now));
            assert!(
                waited <= bound,
                "{} has not rung for {waited:?}:\n{}",
                name(thing),
                self.story.join("\n")
            );
        }
    }
}

fn play(has_fallback: bool, compares: bool, steps: &[Step]) -> House {
    let matchers = |thing| vec![Matcher::parse(&format!("alertname={}", name(thing))).unwrap()];
    let rule = InhibitRule {
        source_matchers: matchers(0),
        target_matchers: matchers(EXPLAINED),
        equal: vec![],
    };
    let targets = if has_fallback {
        mail_after_discord()
    } else {
        policy()
    };
    let policy = Policy {
        inhibit_rules: vec![rule],
        quiet_hours: QuietHours {
            from: 0,
            until: 7 * 3600,
        },
        ..targets
    };
    let mut house = House::new(policy, compares);
    steps.iter().for_each(|step| house.step(*step));
    // The programs run again, and one target works. What is broken stays so.
    house.truth.dark.clear();
    house.prometheus.started.get_or_insert(house.now);
    house.alertmanager.is_down = false;
    if !house.answers.contains(&Answer::Takes) {
        house.answers[steps.len() % 2] = Answer::Takes;
    }
    house
}

fn run(has_fallback: bool, compares: bool, steps: &[Step]) {
    let mut house = play(has_fallback, compares, steps);
    house.wait(8 * 60);
    house.journal.check_replay();
}

/// What the targets are sent in the history of a seed.
pub(super) fn story_of(seed: u8) -> String {
    let steps = prop::collection::vec(steps(), 10..30);
    let (has_fallback, compares, steps) = sample(&(any::<bool>(), any::<bool>(), steps), seed);
    let mut house = play(has_fallback, compares, &steps);
    house.wait(30);
    house.sent.join("\n")
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..cases(60) })]

    #[test]
    fn criticals_ring_and_nothing_is_cleared_while_it_stands(
        has_fallback in any::<bool>(),
        compares in any::<bool>(),
        steps in prop::collection::vec(steps(), 1..40),
    ) {
        run(has_fallback, compares, &steps);
    }
}

#[test]
fn a_mute_hides_no_worse_alert_and_no_other_subject() {
    for [first, second] in [[3, 4], [0, 1]] {
        let steps = [
            Step::Flip(first),
            Step::Wait(400),
            Step::Mute(first),
            Step::Flip(second),
        ];
        run(false, true, &steps);
    }
}

#[test]
fn the_status_has_an_alert_that_was_silenced_before_it_fired() {
    run(false, true, &[Step::Silence(0, 130), Step::Flip(0)]);
}

/// The target had to edit its message first, so its fallback saw no alert that waits.
#[test]
fn the_fallback_gets_an_alert_that_joined_during_a_maintenance() {
    let mut steps = vec![
        Step::Flip(0),
        Step::Wait(2),
        Step::Target(0, Answer::Later),
        Step::Maintenance(0, 20),
    ];
    steps.push(Step::Flip(1));
    run(true, false, &steps);
}

/// Nobody had got a message, so no reminder was ever due.
#[test]
fn a_critical_that_every_target_refused_is_tried_again() {
    let mut steps = vec![
        Step::Target(0, Answer::Refuses),
        Step::Target(1, Answer::Refuses),
    ];
    steps.extend([Step::Flip(0), Step::Wait(10)]);
    run(false, false, &steps);
    run(true, false, &steps);
}

/// The group was in a digest and had no message to edit. The silent one in its place counted as the
/// ring.
#[test]
fn an_alert_that_joined_during_a_maintenance_rings_after_a_silent_message() {
    let mut steps = vec![
        Step::Target(1, Answer::Later),
        Step::Maintenance(0, 5),
        Step::Flip(2),
        Step::Flip(1),
    ];
    steps.extend([Step::Wait(20), Step::Maintenance(0, 20), Step::Flip(0)]);
    run(false, false, &steps);
}

/// Alertmanager showed the new start only with its next repeat, hours after the reboot, and the old
/// firing was listed as over.
#[test]
fn another_projects_alert_outlasts_a_reboot() {
    run(
        false,
        false,
        &[
            Step::Target(0, Answer::Later),
            Step::Flip(5),
            Step::Wait(8),
            Step::Reboot(0),
        ],
    );
}

/// The edit was given up, and with it the ring that waited for the end of the maintenance.
#[test]
fn a_refused_edit_takes_no_ring_with_it() {
    let steps = [
        Step::Flip(0),
        Step::Wait(1),
        Step::Maintenance(0, 20),
        Step::Target(0, Answer::Refuses),
        Step::Flip(1),
    ];
    run(true, false, &steps);
}

/// Alertmanager stopped soon after a reboot, so nothing showed that the alert was not merely
/// pending.
#[test]
fn time_alone_does_not_show_that_prometheus_has_run_long_enough() {
    run(
        false,
        true,
        &[
            Step::Flip(5),
            Step::Wait(8),
            Step::Reboot(4),
            Step::Wait(2),
            Step::Alertmanager,
            Step::Wait(45),
        ],
    );
}

/// Prometheus comes back, and the alert fires again behind a silence. No webhook says so.
#[test]
fn the_api_shows_an_alert_that_fires_again_behind_a_silence() {
    run(
        false,
        true,
        &[
            Step::Flip(5),
            Step::Wait(8),
            Step::Prometheus,
            Step::Wait(5),
            Step::Silence(5, 20),
        ],
    );
}

/// Alertmanager came back before it counted as silent, and had the Watchdog alert before it had the
/// other alert.
#[test]
fn the_first_watchdog_alert_after_a_gap_does_not_show_that_an_alert_is_over() {
    let mut steps = vec![
        Step::Flip(5),
        Step::Wait(6),
        Step::Alertmanager,
        Step::Wait(5),
        Step::Reboot(1),
    ];
    steps.extend([Step::Wait(2), Step::Alertmanager, Step::Wait(20)]);
    run(false, true, &steps);
}

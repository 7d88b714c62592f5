//! The model: random webhooks, random peers, crashes at any point; what must hold whatever happens.
//!
//! - every firing the engine accepted is told to every target, or is a dead letter with a reason;
//! - what is told is true when it is told, and at the end no living message still shows what is
//!   over;
//! - nothing is told twice, except once per attempt whose end was not known, and then it says so;
//! - a critical that was never tried goes before any warning;
//! - every critical that fires is in a message about something that fires: its own, or that of the
//!   alert that explains it;
//! - a message about something that fires lists exactly the alerts that it explains;
//! - every warning and critical that fires was named by the first line of a message that rang, or
//!   was listed in a digest;
//! - every warning and critical that was not named has a reason, which the ledger has too;
//! - the clock, once it was told, has nothing left to do until later;
//! - checkpoint and journal make the same engine, byte for byte; every table keeps its bound.
//!
//! `faults` judges the messages by what is really wrong, behind a Prometheus and an Alertmanager
//! that fail. `subjects` has faults that differ only in their text. `owner` has days with silences,
//! mutes and reloads, and `histories` keeps what is sent in golden files.

mod chain;
mod faults;
mod histories;
mod journal;
mod owner;
mod peer;
mod reasons;
mod sender;
mod subjects;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    AlertKey, Decision, DecisionKind, DeliveryId, GroupId, InhibitRule, Kind, Matcher, Next,
    Notification, Outcome, Policy, QuietHours, Severity, Suppression, TargetName, Timestamp,
};
use proptest::prelude::*;

use crate::fallback::mail_after_discord;
use crate::support::{START, cases, discord, mail, policy};
use journal::Journal;
use peer::Peer;
use sender::{ALERTS, GROUPS, Sender};

/// One thing that happens.
#[derive(Clone, Debug)]
enum Step {
    /// A group's alerts flip as the bits say; some that fire may be left out, as if silenced.
    Hook {
        group: usize,
        flips: u8,
        left_out: u8,
        truncated: u64,
        same_start: bool,
    },
    /// An earlier webhook comes again: the late word of a redundant sender.
    Again {
        back: usize,
    },
    /// A target is asked for, and its peer answers so.
    Ask {
        target: usize,
        answer: Answer,
    },
    Wait {
        seconds: u64,
    },
    Crash,
    Checkpoint,
    Clock,
    Resume {
        target: usize,
    },
    /// A person silences the first group that fires for some hours, or ends that.
    Silence {
        hours: u64,
    },
}

#[derive(Clone, Copy, Debug)]
enum Answer {
    Takes,
    Later,
    Refuses,
    Gone,
    MessageGone,
    /// The end is not known, by a lost connection or a crash; the message has arrived, or has not.
    Unknown {
        arrived: bool,
        crash: bool,
    },
}

fn answers() -> impl Strategy<Value = Answer> {
    prop_oneof![
        6 => Just(Answer::Takes),
        2 => Just(Answer::Later),
        1 => Just(Answer::Refuses),
        1 => Just(Answer::MessageGone),
        2 => (any::<bool>(), any::<bool>()).prop_map(|(arrived, crash)| Answer::Unknown { arrived, crash }),
    ]
}

fn steps() -> impl Strategy<Value = Step> {
    let waits = prop::sample::select(vec![0, 1, 5, 30, 120, 1000, 4000, 20_000]);
    prop_oneof![
        6 => (0..GROUPS, any::<u8>(), any::<u8>(), 0..8u64, any::<bool>()).prop_map(|(group, flips, left_out, cut, same_start)| {
            Step::Hook { group, flips, left_out: left_out & flips, truncated: cut.saturating_sub(6), same_start }
        }),
        1 => (1..6usize).prop_map(|back| Step::Again { back }),
        8 => (0..2usize, answers()).prop_map(|(target, answer)| Step::Ask { target, answer }),
        4 => waits.prop_map(|seconds| Step::Wait { seconds }),
        1 => Just(Step::Crash),
        1 => Just(Step::Checkpoint),
        1 => Just(Step::Clock),
        1 => (0..2usize).prop_map(|target| Step::Resume { target }),
        1 => (0..4u64).prop_map(|hours| Step::Silence { hours: hours * 50 }),
        1 => (0..2usize).prop_map(|target| Step::Ask { target, answer: Answer::Gone }),
    ]
}

struct Model {
    journal: Journal,
    now: Timestamp,
    sender: Sender,
    peers: [Peer; 2],
    accepted: BTreeSet<(GroupId, AlertKey)>,
    settled: BTreeSet<(TargetName, GroupId, AlertKey)>,
    dead: BTreeSet<(TargetName, GroupId)>,
    /// Groups with a critical that no attempt was made to tell, per target, and from when on it may
    /// be told.
    urgent: BTreeMap<(TargetName, GroupId), Timestamp>,
    /// Alerts that another one explained, or that needed no message.
    explained: BTreeSet<(GroupId, AlertKey)>,
    /// The things that a message with a sound has named to a target since they last began to fail.
    named: BTreeSet<(TargetName, String)>,
    /// What the ledger last said about the hold of each thing.
    reasons: BTreeMap<String, String>,
    /// The groups that were silenced at some time.
    silenced: BTreeSet<GroupId>,
    deliveries: u64,
}

impl Model {
    fn new(policy: Policy) -> Self {
        let mut model = Self {
            journal: Journal::new(policy),
            now: Timestamp(START.0 - 86_400_000),
            sender: Sender::default(),
            peers: [Peer::new(discord()), Peer::new(mail())],
            accepted: BTreeSet::new(),
            settled: BTreeSet::new(),
            dead: BTreeSet::new(),
            urgent: BTreeMap::new(),
            explained: BTreeSet::new(),
            named: BTreeSet::new(),
            reasons: BTreeMap::new(),
            silenced: BTreeSet::new(),
            deliveries: 0,
        };
        let configured = model.journal.engine.event_for_policy();
        model.apply(&configured);
        model.now = START;
        model
    }

    /// The targets that must be told everything. A fallback is not one of them.
    fn targets(&self) -> Vec<TargetName> {
        let routes = &self.journal.engine.policy().routes;
        if routes.fallback.is_some() {
            routes.targets.clone()
        } else {
            Vec::from_iter(self.journal.engine.policy().targets.keys().cloned())
        }
    }

    fn apply(&mut self, event: &Event) {
        for decision in self.journal.apply(self.now, event) {
            self.note(&decision);
        }
    }

    fn note(&mut self, decision: &Decision) {
        assert!(!decision.reason.is_empty(), "{decision:?}");
        let Some(group) = &decision.group else { return };
        for key in &decision.alerts {
            if matches!(decision.what, DecisionKind::Fired | DecisionKind::Refired) {
                self.named
                    .retain(|(_, thing)| !key.fingerprint.ends_with(thing));
            }
            if matches!(decision.what, DecisionKind::Held | DecisionKind::Inhibited) {
                let thing = key.fingerprint.rsplit('-').next().unwrap();
                self.reasons
                    .insert(thing.to_owned(), decision.reason.clone());
            }
            match (decision.what, &decision.target) {
                (DecisionKind::Fired | DecisionKind::Refired | DecisionKind::Resolved, _) => {
                    self.accepted.insert((group.clone(), key.clone()));
                    if decision.what == DecisionKind::Fired && key.fingerprint.contains("critical")
                    {
                        let may_be_explained =
                            !self.journal.engine.policy().inhibit_rules.is_empty();
                        let from = self.now.after(Duration::from_secs(if may_be_explained {
                            3
                        } else {
                            0
                        }));
                        let targets = self
                            .targets()
                            .into_iter()
                            .map(|target| ((target, group.clone()), from));
                        self.urgent.extend(targets);
                    }
                }
                (DecisionKind::Delivered | DecisionKind::DeadLetter, Some(target)) => {
                    self.settled
                        .insert((target.clone(), group.clone(), key.clone()));
                }
                // A warning that keeps returning is back without a message.
                (DecisionKind::Held, _) if decision.reason.starts_with("keeps returning") => {
                    self.explained.insert((group.clone(), key.clone()));
                }
                (DecisionKind::Inhibited, _) => {
                    self.explained.insert((group.clone(), key.clone()));
                }
                // It gave way to a more severe one, or found no room; it is counted.
                (DecisionKind::Dropped, _) => {
                    self.accepted.remove(&(group.clone(), key.clone()));
                }
                _ => {}
            }
        }
        if decision.what == DecisionKind::DeadLetter {
            self.dead.extend(
                decision
                    .target
                    .iter()
                    .map(|target| (target.clone(), group.clone())),
            );
        }
        if matches!(
            decision.what,
            DecisionKind::Closed | DecisionKind::Resolved | DecisionKind::Inhibited
        ) {
            self.urgent.retain(|(_, urgent), _| urgent != group);
        }
    }

    fn step(&mut self, step: &Step) {
        match *step {
            Step::Hook {
                group,
                flips,
                left_out,
                truncated,
                same_start,
            } => {
                let webhook = self
                    .sender
                    .flip(group, flips, left_out, truncated, same_start, self.now);
                self.receive(webhook);
            }
            Step::Again { back } => {
                if let Some(webhook) = self.sender.earlier(back) {
                    self.receive(webhook);
                }
            }
            Step::Ask { target, answer } => self.ask(target, answer),
            Step::Wait { seconds } => self.now = self.now.after(Duration::from_secs(seconds)),
            Step::Crash => self.crash(),
            Step::Checkpoint => self.journal.checkpoint(),
            Step::Clock => {
                self.apply(&Event::Clock);
                let wake = self.journal.engine.wake_at();
                assert!(
                    wake.is_none_or(|at| at > self.now),
                    "woken again at once: {wake:?} at {:?}",
                    self.now
                );
            }
            Step::Resume { target } => self.apply(&Event::Resumed {
                target: self.peers[target].name.clone(),
            }),
            Step::Silence { hours } => {
                let until =
                    Suppression::Silenced(self.now.after(Duration::from_secs(hours * 3600)));
                if let Some(group) = self.journal.engine.reported_groups("am").into_iter().next() {
                    self.silenced.insert(group.id.clone());
                    // A silenced alert waits, and needs no message if it ends meanwhile.
                    self.urgent.retain(|(_, urgent), _| *urgent != group.id);
                    let alerts = group.alerts.iter().cloned();
                    self.explained
                        .extend(alerts.map(|key| (group.id.clone(), key)));
                    self.apply(&Event::Suppressed {
                        group: group.id,
                        suppression: (hours > 0).then_some(until),
                    });
                }
            }
        }
        self.journal.check_bounds();
        self.check_reasons();
    }

    fn receive(&mut self, webhook: gjallarhorn_engine::Webhook) {
        if self.journal.engine.room_for("am", &webhook, 0).is_none() {
            return self.apply(&Event::TableFull);
        }
        self.deliveries += 1;
        let delivery = DeliveryId(self.deliveries.to_string());
        self.apply(&Event::Received {
            source: "am".to_owned(),
            delivery,
            webhook: Box::new(webhook),
        });
    }

    fn ask(&mut self, target: usize, answer: Answer) {
        let name = self.peers[target].name.clone();
        let Next::Notification(notification) = self.journal.engine.next(&name, self.now) else {
            return;
        };
        self.check_order(&notification);
        self.check_not_held(&notification);
        self.apply(&Event::Started {
            notification: notification.clone(),
        });
        assert_eq!(
            self.journal.engine.next(&name, self.now),
            Next::Idle,
            "one notification is out at a time"
        );
        for about in &notification.groups {
            self.urgent.remove(&(name.clone(), about.group.clone()));
        }
        let draft = self.journal.engine.draft(&notification);
        if matches!(answer, Answer::Takes) && notification.announces() {
            let shown = peer::first_sight(&notification, &draft);
            let things = (0..GROUPS)
                .flat_map(|group| (0..ALERTS).map(move |number| format!("g{group}a{number}")));
            let named = things.filter(|thing| shown.iter().all(|text| text.contains(thing)));
            self.named.extend(named.map(|thing| (name.clone(), thing)));
        }
        let reason = "peer said so".to_owned();
        let outcome = match answer {
            Answer::Takes => self.peers[target].take(&notification, &draft),
            Answer::Later => Outcome::Retry {
                after: None,
                reason,
            },
            Answer::Refuses => Outcome::Refused { reason },
            Answer::Gone => Outcome::Gone { reason },
            Answer::MessageGone => {
                self.peers[target]
                    .lose(&notification)
                    .unwrap_or(Outcome::Retry {
                        after: None,
                        reason,
                    })
            }
            Answer::Unknown { arrived, crash } => {
                self.peers[target].unknown(&notification, &draft, arrived);
                if crash {
                    return self.crash();
                }
                Outcome::Ambiguous { reason }
            }
        };
        self.apply(&Event::Answered {
            attempt: notification.attempt,
            outcome,
        });
    }

    /// A critical that was never tried goes before any warning.
    fn check_order(&self, notification: &Notification) {
        let rings = matches!(
            notification.kind,
            Kind::Firing | Kind::Escalated | Kind::Joined | Kind::Digest(_)
        );
        if rings && notification.severity < Severity::Critical {
            let waiting = self.urgent.iter().filter(|((target, _), from)| {
                *target == notification.attempt.target && **from <= self.now
            });
            let waiting: Vec<_> = waiting.collect();
            assert!(waiting.is_empty(), "{notification:?} before {waiting:?}");
        }
    }

    fn crash(&mut self) {
        self.journal.restart();
        for attempt in self.journal.engine.in_flight() {
            self.apply(&Event::Interrupted { attempt });
        }
        // A router tells its engine the time as it starts.
        self.apply(&Event::Clock);
    }

    /// Everything ends, and all of it is told.
    fn end(&mut self) {
        for webhook in self.sender.all_over(self.now) {
            self.receive(webhook);
        }
        self.drain();
    }

    /// Every peer is well again, each silence ends, and time passes until nothing is left to tell.
    fn drain(&mut self) {
        for group in self.journal.engine.reported_groups("am") {
            if let Some(event) = group.event_for_silences(|_| Some(None)) {
                self.apply(&event);
            }
        }
        for group in std::mem::take(&mut self.silenced) {
            let suppression = None;
            self.apply(&Event::Suppressed { group, suppression });
        }
        for target in [discord(), mail()] {
            self.apply(&Event::Resumed { target });
        }
        for _ in 0..2000 {
            if self
                .journal
                .engine
                .wake_at()
                .is_some_and(|at| at <= self.now)
            {
                self.apply(&Event::Clock);
            }
            let mut later: Vec<Timestamp> = Vec::new();
            for target in 0..2 {
                match self.journal.engine.next(&self.peers[target].name, self.now) {
                    Next::Notification(_) => {
                        self.ask(target, Answer::Takes);
                        later.push(self.now);
                    }
                    Next::WaitUntil(at) => later.push(at),
                    Next::Idle => {}
                }
            }
            let Some(next) = later.into_iter().min() else {
                return;
            };
            let wake_at = self.journal.engine.wake_at().unwrap_or(next);
            self.now = self.now.max(next.min(wake_at));
        }
        unreachable!("still something to tell");
    }

    /// Every critical that fires can be read in a message that says that something fires.
    fn check_firing(&self) {
        let shown = self.peers[0].firing_text();
        for words in self.journal.firing_criticals() {
            assert!(
                shown.contains(&words) || !self.dead.is_empty(),
                "{words} fires, but is not in: {shown}"
            );
        }
    }

    /// Every target that has given nothing up was told the name of each thing that fails.
    fn check_named(&self) {
        for (group, thing) in self.journal.firing_things() {
            for target in self.targets() {
                let is_named = self.named.contains(&(target.clone(), thing.clone()));
                assert!(
                    is_named || self.dead.contains(&(target.clone(), group.clone())),
                    "{thing} was not named to {target}"
                );
            }
        }
    }

    fn check_end(&self) {
        // The router's own notices about a target do not reach that target.
        for (group, key) in self
            .accepted
            .iter()
            .filter(|(_, key)| key.fingerprint.starts_with("Thing"))
        {
            for target in self.targets() {
                let entry = (target, group.clone(), key.clone());
                let explained = self.explained.contains(&(group.clone(), key.clone()));
                assert!(
                    explained || self.settled.contains(&entry),
                    "neither told nor a dead letter: {entry:?}"
                );
            }
        }
        for peer in &self.peers {
            peer.check_end(&self.dead);
        }
        self.journal.check_replay();
    }
}

fn run(policy: Policy, steps: &[Step]) {
    let mut model = Model::new(policy);
    for step in steps {
        model.step(step);
    }
    model.drain();
    model.check_firing();
    model.peers[0].check_lists(&model.journal.engine, &model.dead);
    model.check_named();
    model.end();
    model.check_end();
}

/// The last webhook has only ends that are known already.
#[test]
fn a_silenced_group_whose_end_was_truncated_is_closed_by_a_complete_webhook() {
    let flip = |truncated| Step::Hook {
        group: 0,
        flips: 3,
        left_out: 0,
        truncated,
        same_start: false,
    };
    run(policy(), &[flip(0), Step::Silence { hours: 50 }, flip(1)]);
}

proptest! {
    #![proptest_config(cases(100))]

    #[test]
    fn whatever_happens(quiet in any::<bool>(), steps in prop::collection::vec(steps(), 1..60)) {
        let quiet_hours = QuietHours { from: 0, until: if quiet { 7 * 3600 } else { 0 } };
        run(Policy { quiet_hours, ..policy() }, &steps);
    }

    #[test]
    fn whatever_happens_in_a_small_house(steps in prop::collection::vec(steps(), 1..60)) {
        run(small_house(), &steps);
    }

    #[test]
    fn whatever_happens_with_alerts_that_explain_others(steps in prop::collection::vec(steps(), 1..60)) {
        run(Policy { inhibit_rules: in_circles(), ..policy() }, &steps);
    }

    #[test]
    fn whatever_happens_to_one_target(steps in prop::collection::vec(steps(), 1..60)) {
        let quiet_hours = QuietHours { from: 3 * 3600, until: 7 * 3600 };
        let mut policy = Policy { inhibit_rules: in_circles(), quiet_hours, ..policy() };
        policy.targets.remove(&mail());
        run(policy, &steps);
    }

    #[test]
    fn whatever_happens_with_a_fallback(steps in prop::collection::vec(steps(), 1..60)) {
        run(mail_after_discord(), &steps);
    }
}

/// The first three groups explain each other in a circle, and in the last one the first alert
/// explains the others.
fn in_circles() -> Vec<InhibitRule> {
    let matchers = |pool: &str| vec![Matcher::parse(&format!("pool=~{pool:?}")).unwrap()];
    let rule = |(source, target): (&str, &str)| InhibitRule {
        source_matchers: matchers(source),
        target_matchers: matchers(target),
        equal: vec!["instance".to_owned()],
    };
    [
        ("g0a.", "g1a."),
        ("g1a.", "g2a."),
        ("g2a.", "g0a."),
        ("g3a0", "g3a."),
    ]
    .map(rule)
    .into()
}

/// Fewer places than there are groups and alerts.
fn small_house() -> Policy {
    let mut small = policy();
    small.bounds.groups = GROUPS - 1;
    small.bounds.alerts = ALERTS;
    small.bounds.timeline = 3;
    small.storm = 1;
    small
}

/// Found after ten thousand cases: the group opened again, and nothing in it could be said to have
/// changed.
#[test]
fn a_group_that_an_alert_without_room_opens_again_rings_once() {
    let hook = |group, flips| Step::Hook {
        group,
        flips,
        left_out: 0,
        truncated: 0,
        same_start: false,
    };
    let ask = || Step::Ask {
        target: 0,
        answer: Answer::Takes,
    };
    let mut steps = vec![
        hook(2, 113),
        hook(2, 143),
        Step::Again { back: 1 },
        hook(2, 197),
        hook(0, 0),
        hook(2, 88),
    ];
    steps.extend([
        Step::Wait { seconds: 1 },
        ask(),
        hook(2, 149),
        hook(2, 22),
        hook(2, 164),
        ask(),
        ask(),
    ]);
    run(small_house(), &steps);
}

/// Found after twelve thousand: an end that may have been told, a new beginning, and another end
/// under the same name.
#[test]
fn another_end_is_another_message() {
    let hook = |group, flips| Step::Hook {
        group,
        flips,
        left_out: 0,
        truncated: 0,
        same_start: false,
    };
    let ask = |answer| Step::Ask { target: 0, answer };
    let mut steps = vec![hook(1, 1), hook(2, 89)];
    steps.push(Step::Hook {
        group: 2,
        flips: 116,
        left_out: 64,
        truncated: 0,
        same_start: false,
    });
    steps.extend([
        Step::Ask {
            target: 1,
            answer: Answer::Gone,
        },
        ask(Answer::Takes),
    ]);
    steps.extend(
        [(2, 233), (3, 27), (2, 218), (0, 0), (2, 8), (3, 5), (1, 64)]
            .map(|(group, flips)| hook(group, flips)),
    );
    steps.extend([
        ask(Answer::Takes),
        hook(2, 166),
        hook(0, 16),
        hook(0, 16),
        ask(Answer::Takes),
    ]);
    steps.extend([
        Step::Resume { target: 1 },
        Step::Wait { seconds: 5 },
        ask(Answer::Takes),
    ]);
    steps.push(ask(Answer::Unknown {
        arrived: false,
        crash: false,
    }));
    steps.extend([hook(2, 1), Step::Wait { seconds: 5 }]);
    run(small_house(), &steps);
}

/// Found after hundreds of cases: the end of an earlier start was noted as a firing of its own.
#[test]
fn an_end_is_noted_of_the_firing_that_it_ends() {
    let hook = |group, flips| Step::Hook {
        group,
        flips,
        left_out: 0,
        truncated: 0,
        same_start: false,
    };
    run(
        small_house(),
        &[
            hook(3, 109),
            Step::Wait { seconds: 1 },
            hook(3, 216),
            hook(3, 40),
            hook(3, 210),
        ],
    );
}

/// Found after hundreds of cases: an alert that gave way to a more severe one kept its group open
/// for ever.
#[test]
fn an_alert_that_gave_way_keeps_no_group_open() {
    let hook = |group, flips, left_out| Step::Hook {
        group,
        flips,
        left_out,
        truncated: 0,
        same_start: false,
    };
    run(
        small_house(),
        &[
            hook(3, 185, 16),
            hook(3, 211, 0),
            Step::Wait { seconds: 1 },
            hook(3, 69, 64),
        ],
    );
}

/// A group that was only in a digest gets a silent message when an inhibited critical alert joins
/// it.
#[test]
fn a_silent_message_after_a_digest_gets_its_end() {
    let hook = |group, flips| Step::Hook {
        group,
        flips,
        left_out: 0,
        truncated: 0,
        same_start: false,
    };
    let digest = Step::Ask {
        target: 0,
        answer: Answer::Takes,
    };
    let steps = [
        hook(1, 4),
        Step::Wait { seconds: 4000 },
        hook(1, 12),
        digest,
        hook(0, 12),
        hook(1, 1),
    ];
    run(
        Policy {
            inhibit_rules: in_circles(),
            ..policy()
        },
        &steps,
    );
}

/// A critical alert joins a group in which another one has just lost the alert that explained it.
#[test]
fn an_edit_before_a_critical_alert_does_not_let_infos_go_first() {
    let hook = |group, flips| Step::Hook {
        group,
        flips,
        left_out: 0,
        truncated: 0,
        same_start: false,
    };
    let mut steps = vec![
        Step::Hook {
            group: 1,
            flips: 6,
            left_out: 0,
            truncated: 1,
            same_start: false,
        },
        hook(0, 5),
    ];
    steps.extend([
        Step::Ask {
            target: 0,
            answer: Answer::Takes,
        },
        Step::Wait { seconds: 30 },
    ]);
    steps.extend([
        hook(0, 5),
        hook(1, 1),
        hook(3, 8),
        Step::Wait { seconds: 20_000 },
    ]);
    run(
        Policy {
            inhibit_rules: in_circles(),
            ..policy()
        },
        &steps,
    );
}

fn hook(group: usize, flips: u8, left_out: u8, same_start: bool) -> Step {
    Step::Hook {
        group,
        flips,
        left_out,
        truncated: 0,
        same_start,
    }
}

fn takes(target: usize) -> Step {
    let answer = Answer::Takes;
    Step::Ask { target, answer }
}

/// The critical alert is back with its old start, so it waits while the warning rings.
#[test]
fn the_subject_of_a_mail_names_its_warning_and_not_the_alert_that_is_held() {
    let steps = [
        hook(0, 4, 0, false),
        Step::Wait { seconds: 5 },
        takes(1),
        hook(0, 6, 0, false),
        hook(0, 4, 0, true),
    ];
    let inhibit_rules = in_circles();
    run(
        Policy {
            inhibit_rules,
            ..policy()
        },
        &steps,
    );
}

/// A mail reader would show only the first of two mails with the same id.
#[test]
fn an_alert_that_was_left_out_twice_gets_a_message_with_an_id_of_its_own() {
    let steps = [
        hook(0, 46, 0, false),
        hook(0, 133, 0, false),
        Step::Silence { hours: 50 },
        hook(0, 158, 16, false),
        hook(1, 117, 0, false),
        takes(0),
        hook(1, 13, 0, false),
        Step::Wait { seconds: 120 },
        hook(1, 4, 0, false),
        hook(0, 246, 16, false),
        hook(1, 180, 0, false),
        takes(0),
    ];
    let quiet_hours = QuietHours { from: 0, until: 0 };
    run(
        Policy {
            quiet_hours,
            ..policy()
        },
        &steps,
    );
}

/// The line has the delay, its reason and the age of the data, and counts the other alerts.
#[test]
fn a_late_message_names_the_alerts_for_which_its_first_line_has_no_room() {
    let later = Step::Ask {
        target: 0,
        answer: Answer::Later,
    };
    let steps = [
        hook(1, 7, 0, false),
        takes(0),
        hook(0, 78, 64, false),
        hook(1, 7, 0, false),
        hook(1, 15, 0, false),
        hook(3, 15, 0, false),
        hook(3, 13, 0, false),
        Step::Wait { seconds: 1000 },
        takes(0),
        Step::Wait { seconds: 4000 },
        later,
    ];
    run(mail_after_discord(), &steps);
}

//! Faults of several disks or nodes share one alert, and differ only in its text. People react,
//! faults return, and alerts explain each other. Whatever happens, the fault of a new subject rings
//! in its usual time, unless it is listed in a message that the person will read.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, DeliveryId, Importance, InhibitRule, Matcher, Next, Outcome, Policy, Reaction,
    ReactionChange, Timestamp,
};
use proptest::prelude::*;

use super::chain::Alertmanager;
use super::journal::Journal;
use crate::support::{START, cases, discord, hook, labels, policy};

const TICK: Duration = Duration::from_secs(30);
/// Alertmanager's `group_interval`, a comparison, and the two minutes for which a warning joins.
const USUAL: Duration = Duration::from_secs(5 * 60);
/// The same after the end of a cause.
const AFTER_CAUSE: Duration = Duration::from_secs(15 * 60);
/// What begins so soon after a ring has begun with it.
const TOGETHER: Duration = Duration::from_secs(35 * 60);

/// The name and severity of each alert. The first explains all others.
const ALERTS: [(&str, &str); 4] = [
    ("Files", "critical"),
    ("Redundancy", "critical"),
    ("Degraded", "warning"),
    ("Errors", "warning"),
];
const CAUSE: usize = 0;

#[derive(Clone, Copy, Debug)]
enum Step {
    /// An alert gets this subject: beside its others, or after a repair that is long enough to be
    /// seen.
    Break(usize, usize),
    /// Its subject fails again so many times, and stays away for so many minutes between.
    Flap(usize, usize, u64),
    Repair(usize),
    /// On the newest message about an alert.
    React(usize, Reaction),
    Restart,
    Wait(u64),
}

fn steps() -> impl Strategy<Value = Step> {
    let alert = || 0..ALERTS.len();
    let minutes = || prop::sample::select(vec![2, 6, 20, 50, 200]);
    let reactions = [Reaction::Silence, Reaction::Silence, Reaction::Acknowledge];
    let reaction = prop::sample::select(reactions.to_vec());
    prop_oneof![
        6 => (alert(), 0..4usize).prop_map(|(alert, subject)| Step::Break(alert, subject)),
        3 => (alert(), 1..5usize, 2..20u64).prop_map(|(alert, times, away)| Step::Flap(alert, times, away)),
        2 => alert().prop_map(Step::Repair),
        5 => (alert(), reaction).prop_map(|(alert, reaction)| Step::React(alert, reaction)),
        1 => Just(Step::Restart),
        4 => minutes().prop_map(Step::Wait),
    ]
}

/// How the rules are written.
#[derive(Clone, Copy, Debug)]
struct Rules {
    /// The alerts but the cause have the annotation `subjects`.
    list_subjects: bool,
    compare_starts: bool,
}

/// The fault of a new subject that has not rung yet.
struct Unheard {
    began: Timestamp,
    /// It has joined an alert that fired.
    has_joined: bool,
    /// The message about the cause may list it, in place of a ring.
    is_listed: bool,
    due: Timestamp,
}

struct House {
    rules: Rules,
    journal: Journal,
    now: Timestamp,
    alertmanager: Alertmanager,
    /// The start and the subjects of each alert that fires.
    firing: BTreeMap<usize, (Timestamp, BTreeSet<usize>)>,
    /// The alerts and subjects that have ever failed.
    known: BTreeSet<(usize, usize)>,
    unheard: BTreeMap<(usize, usize), Unheard>,
    /// When the present firing of the cause last rang.
    cause_rang_at: Option<Timestamp>,
    /// Somebody has reacted to the cause since it last rang.
    is_cause_muted: bool,
    /// The id and the line of each message.
    posted: Vec<(String, String)>,
    story: Vec<String>,
}

fn disk(subject: usize) -> String {
    format!("disk-{subject}")
}

impl House {
    fn new(rules: Rules) -> Self {
        let matchers = |text: &str| vec![Matcher::parse(text).unwrap()];
        let mut rule = InhibitRule {
            source_matchers: matchers("alertname=Files"),
            target_matchers: matchers("alertname!=Files"),
            equal: Vec::new(),
        };
        if rules.compare_starts {
            rule.equal.push("__start__".to_owned());
        }
        let mut policy = Policy {
            inhibit_rules: vec![rule],
            ..policy()
        };
        policy.targets.retain(|name, _| *name == discord());
        let mut house = Self {
            rules,
            journal: Journal::new(policy),
            now: START,
            alertmanager: Alertmanager::default(),
            firing: BTreeMap::new(),
            known: BTreeSet::new(),
            unheard: BTreeMap::new(),
            cause_rang_at: None,
            is_cause_muted: false,
            posted: Vec::new(),
            story: Vec::new(),
        };
        house.apply(&house.journal.engine.event_for_policy());
        let targets = vec![discord()];
        house.apply(&Event::ReadsReactions { targets });
        house.wait(5);
        house
    }

    fn apply(&mut self, event: &Event) {
        self.journal.apply(self.now, event);
    }

    fn note(&mut self, text: &str) {
        let minute = self.now.since(START).as_secs() / 60;
        self.story.push(format!("{minute:5} min {text}"));
    }

    fn lists_subjects(&self, alert: usize) -> bool {
        self.rules.list_subjects && alert != CAUSE
    }

    fn step(&mut self, step: Step) {
        self.note(&format!("{step:?}"));
        match step {
            Step::Break(alert, subject) => self.fail(alert, subject),
            Step::Flap(alert, times, away) => {
                let last = self.firing.get(&alert).and_then(|(_, all)| all.last());
                let subject = last.copied().unwrap_or_default();
                for _ in 0..times {
                    self.repair(alert);
                    self.wait(away);
                    self.fail(alert, subject);
                }
            }
            Step::Repair(alert) => self.repair(alert),
            Step::React(alert, reaction) => self.react(alert, reaction),
            Step::Restart => {
                self.journal.checkpoint();
                self.journal.restart();
                self.apply(&self.journal.engine.event_for_policy());
            }
            Step::Wait(minutes) => self.wait(minutes),
        }
    }

    fn fail(&mut self, alert: usize, subject: usize) {
        // Without a list, nothing tells another subject from other advice while the alert fires.
        if !self.lists_subjects(alert) {
            self.repair(alert);
        }
        let has_joined = self.firing.contains_key(&alert);
        let new = (self.now, BTreeSet::new());
        self.firing.entry(alert).or_insert(new).1.insert(subject);
        if self.known.insert((alert, subject)) {
            let unheard = Unheard {
                began: self.now,
                has_joined,
                is_listed: false,
                due: self.now.after(USUAL),
            };
            self.unheard.insert((alert, subject), unheard);
        }
        self.wait(2);
    }

    fn repair(&mut self, alert: usize) {
        if self.firing.contains_key(&alert) {
            let mut end = self.alert(alert);
            end.ends_at = Some(self.now);
            self.alertmanager.receive(end, self.now);
            self.firing.remove(&alert);
            self.unheard.retain(|(other, _), _| *other != alert);
            if alert == CAUSE {
                self.cause_rang_at = None;
            }
            self.wait(2);
        }
    }

    fn react(&mut self, alert: usize, reaction: Reaction) {
        let mut posted = self.posted.iter();
        let newest = posted.rfind(|(_, line)| line.contains(ALERTS[alert].0));
        let mut open = self.journal.engine.open_messages(&discord(), 100);
        open.retain(|message| newest.is_some_and(|(id, _)| *id == message.id));
        if let Some(message) = open.first() {
            self.is_cause_muted |= alert == CAUSE;
            let change = ReactionChange::Added(message.new_reaction(reaction, None), Vec::new());
            self.apply(&Event::Reacted { change });
        }
    }

    /// An alert that fires, as Prometheus sends it.
    fn alert(&self, alert: usize) -> Alert {
        let (name, severity) = ALERTS[alert];
        let (starts_at, subjects) = &self.firing[&alert];
        let disks = Vec::from_iter(subjects.iter().copied().map(disk)).join(" ");
        let minutes = self.now.since(*starts_at).as_secs() / 60;
        let summary = format!("odin: {name} of {disks}, for {minutes} min. Replace it");
        let mut annotations = labels(&[("summary", &summary)]);
        if self.lists_subjects(alert) {
            annotations.insert("subjects".to_owned(), disks);
        }
        Alert {
            labels: labels(&[("alertname", name), ("severity", severity), ("group", name)]),
            annotations,
            starts_at: *starts_at,
            ends_at: Some(self.now.after(4 * TICK)),
            fingerprint: name.to_owned(),
            ..Alert::default()
        }
    }

    fn wait(&mut self, minutes: u64) {
        for tick in 0..minutes * 2 {
            self.now = self.now.after(TICK);
            // Prometheus sends a firing alert once a minute.
            if tick % 2 == 0 {
                for alert in Vec::from_iter(self.firing.keys().copied()) {
                    self.alertmanager.receive(self.alert(alert), self.now);
                }
            }
            let mut webhooks = self.alertmanager.flush(self.now);
            // What the comparison with Alertmanager's API finds.
            let listed = Vec::from_iter(self.alertmanager.firing(self.now).cloned());
            let grown = self.journal.engine.with_new_subjects("am", &listed);
            for alert in listed.iter().filter(|one| grown.contains(&one.fingerprint)) {
                webhooks.push(hook(&alert.fingerprint, std::slice::from_ref(alert)));
            }
            for webhook in webhooks {
                self.apply(&Event::Received {
                    source: "am".to_owned(),
                    delivery: DeliveryId::default(),
                    webhook: Box::new(webhook),
                });
            }
            let wake_at = self.journal.engine.wake_at();
            if wake_at.is_some_and(|at| at <= self.now) {
                self.apply(&Event::Clock);
            }
            self.deliver();
            self.check();
        }
    }

    fn deliver(&mut self) {
        while let Next::Notification(notification) = self.journal.engine.next(&discord(), self.now)
        {
            let attempt = notification.attempt.clone();
            let id = self.posted.len().to_string();
            let draft = self.journal.engine.draft(&notification);
            let line = draft.line().to_owned();
            self.note(&format!("{:?}: {line}", notification.kind));
            if notification.edits.is_none() {
                self.posted.push((id.clone(), line.clone()));
                if draft.push().importance != Importance::Low {
                    self.hear(&line);
                }
            }
            self.apply(&Event::Started { notification });
            let outcome = Outcome::Delivered {
                remote_id: Some(id),
                link: None,
            };
            self.apply(&Event::Answered { attempt, outcome });
        }
    }

    fn hear(&mut self, line: &str) {
        self.unheard.retain(|(alert, subject), _| {
            !(line.contains(ALERTS[*alert].0) && line.contains(&disk(*subject)))
        });
        if line.contains(ALERTS[CAUSE].0) {
            self.cause_rang_at = Some(self.now);
            self.is_cause_muted = false;
        }
    }

    fn check(&mut self) {
        for ((alert, subject), fault) in &mut self.unheard {
            if let Some(rang_at) = self.cause_rang_at
                && *alert != CAUSE
            {
                let began_with_it = fault.began.since(rang_at) <= TOGETHER;
                // A rule without `__start__` says that both are about the same thing, and the
                // reminders of the cause lead to it.
                let is_same_thing = !self.rules.compare_starts && !fault.has_joined;
                let is_warning = ALERTS[*alert].1 == "warning";
                fault.is_listed |=
                    began_with_it || (is_same_thing && is_warning && !self.is_cause_muted);
                if fault.is_listed {
                    fault.due = self.now.after(AFTER_CAUSE);
                }
            }
            assert!(
                self.now <= fault.due,
                "{} of {} has not rung:\n{}",
                ALERTS[*alert].0,
                disk(*subject),
                self.story.join("\n")
            );
        }
    }
}

fn run(rules: Rules, steps: &[Step]) {
    let mut house = House::new(rules);
    steps.iter().for_each(|step| house.step(*step));
    house.wait(20);
    house.journal.check_replay();
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn the_fault_of_a_new_subject_rings_in_its_usual_time(
        list_subjects in any::<bool>(),
        compare_starts in any::<bool>(),
        steps in prop::collection::vec(steps(), 1..25),
    ) {
        run(Rules { list_subjects, compare_starts }, &steps);
    }
}

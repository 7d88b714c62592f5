//! What a shell keeps on disk: every event, now and then a checkpoint.

use std::collections::BTreeMap;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Decision, Engine, GroupId, Policy, Timestamp};
use serde::Deserialize;
use serde::de::IgnoredAny;

pub(super) struct Journal {
    pub(super) engine: Engine,
    policy: Policy,
    events: Vec<(Timestamp, Event)>,
    checkpoint: Option<(usize, Vec<u8>)>,
    /// After so many events the bounds were last checked.
    checked: usize,
}

/// The part of a checkpoint that has bounds.
#[derive(Deserialize)]
struct Sizes {
    state: State,
}

#[derive(Deserialize)]
struct State {
    groups: BTreeMap<String, Group>,
}

#[derive(Deserialize)]
struct Group {
    source: String,
    alerts: Vec<IgnoredAny>,
    timeline: Vec<IgnoredAny>,
}

impl Journal {
    pub(super) fn new(policy: Policy) -> Self {
        Self {
            engine: Engine::new(policy.clone()),
            policy,
            events: Vec::new(),
            checkpoint: None,
            checked: 0,
        }
    }

    pub(super) fn apply(&mut self, at: Timestamp, event: &Event) -> Vec<Decision> {
        self.events.push((at, event.clone()));
        self.engine.apply_event(at, event)
    }

    pub(super) fn checkpoint(&mut self) {
        self.checkpoint = Some((self.events.len(), self.engine.checkpoint()));
    }

    /// Puts another policy in force, as a reload does.
    pub(super) fn reload(&mut self, at: Timestamp, policy: Policy) {
        self.policy = policy.clone();
        self.engine.set_policy(policy);
        self.apply(at, &self.engine.event_for_reload());
        self.checkpoint();
    }

    /// The process ends and another one begins: it must know exactly what the first one knew.
    pub(super) fn restart(&mut self) {
        let before = self.engine.checkpoint();
        let (from, mut engine) = match &self.checkpoint {
            Some((from, bytes)) => (*from, Engine::restore(self.policy.clone(), bytes).unwrap()),
            None => (0, Engine::new(self.policy.clone())),
        };
        for (at, event) in &self.events[from..] {
            engine.apply_event(*at, event);
        }
        assert_eq!(
            text(&engine.checkpoint()),
            text(&before),
            "a restart forgets nothing"
        );
        self.engine = engine;
    }

    /// The journal alone, from its first event, makes the same engine.
    pub(super) fn check_replay(&self) {
        let mut engine = Engine::new(self.policy.clone());
        for (at, event) in &self.events {
            engine.apply_event(*at, event);
        }
        assert_eq!(text(&engine.checkpoint()), text(&self.engine.checkpoint()));
    }

    /// The words of the critical alerts that fire, as far as the engine knows.
    pub(super) fn firing_criticals(&self) -> Vec<String> {
        let state: serde_json::Value = serde_json::from_slice(&self.engine.checkpoint()).unwrap();
        let groups = state["state"]["groups"].as_object().unwrap().values();
        let alerts = groups
            .filter(|group| group["open"] == true)
            .flat_map(|group| group["alerts"].as_array().unwrap());
        let firing =
            alerts.filter(|alert| alert["firing"] == true && alert["severity"] == "Critical");
        let summary =
            firing.map(|alert| alert["annotations"]["summary"].as_str().unwrap_or_default());
        summary
            .filter_map(|summary| summary.split_once("thing ")?.1.split(' ').next())
            .map(str::to_owned)
            .collect()
    }

    /// The group and name of each warning and critical alert of the sender that fires, and that no
    /// other explains.
    pub(super) fn firing_things(&self) -> Vec<(GroupId, String)> {
        let state: serde_json::Value = serde_json::from_slice(&self.engine.checkpoint()).unwrap();
        let mut things = Vec::new();
        for (id, group) in state["state"]["groups"].as_object().unwrap() {
            for alert in group["alerts"]
                .as_array()
                .unwrap()
                .iter()
                .filter(|_| group["open"] == true)
            {
                let counts = alert["firing"] == true
                    && alert["severity"] != "Info"
                    && alert["cause"]["Fires"].is_null();
                if let Some(name) = alert["labels"]["pool"].as_str().filter(|_| counts) {
                    things.push((GroupId(id.clone()), name.to_owned()));
                }
            }
        }
        things
    }

    pub(super) fn check_bounds(&mut self) {
        // Only an event changes the engine, and a checkpoint takes longer than most steps.
        if self.checked == self.events.len() {
            return;
        }
        self.checked = self.events.len();
        let Sizes { state } = serde_json::from_slice(&self.engine.checkpoint()).unwrap();
        let groups = || state.groups.values();
        // The router's own notices (full, a target stopped, …) have places of their own.
        let foreign = groups().filter(|one| one.source != "alert router").count();
        assert!(foreign <= self.policy.bounds.groups, "{foreign} groups");
        for group in groups() {
            assert!(group.alerts.len() <= self.policy.bounds.alerts);
            assert!(group.timeline.len() <= self.policy.bounds.timeline);
        }
    }
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).unwrap()
}

//! Applies the events that a killed router left in a journal of format 1.

use serde::Deserialize;
use serde_json::Value;

use super::{format_1, read_old_event};
use crate::Engine;
use crate::apply::{Context, apply};
use crate::commands::Commands;
use crate::decision::{Decision, DecisionLog};
use crate::event::Event;
use crate::notification::Notification;
use crate::policy::Policy;
use crate::state::{Behaviour, State, TargetState};
use crate::time::Timestamp;

/// An event of a journal of format 1, for [`crate::Engine::apply_format_1`].
#[derive(Clone, Debug, PartialEq)]
pub enum Format1Event {
    /// One that still exists.
    Current(Event),
    /// A sender was found silent. The engine's own timer does that now.
    Silent {
        /// The name of the sender.
        source: String,
        /// When its last webhook arrived.
        since: Timestamp,
    },
}

/// The events whose JSON has changed.
#[derive(Deserialize)]
enum Changed {
    Started { send: Value },
    Silent { source: String, since: Timestamp },
    SenderBack {},
}

impl Format1Event {
    /// Whether events of format 1 may follow this checkpoint. They end before the first
    /// [`Event::Configured`].
    pub fn may_follow(checkpoint: &[u8]) -> bool {
        format_1::is_checkpoint(checkpoint)
    }

    /// Reads the JSON of an event; `None` if it is damaged.
    pub fn read(json: &[u8]) -> Option<Self> {
        Some(match serde_json::from_slice(json) {
            Ok(Changed::Started { send }) => Self::Current(Event::Started {
                notification: format_1::notification(send).ok()?,
            }),
            Ok(Changed::Silent { source, since }) => Self::Silent { source, since },
            // The sender's webhook ends the alert.
            Ok(Changed::SenderBack {}) => Self::Current(Event::Clock),
            Err(_) => Self::Current(read_old_event(json)?),
        })
    }
}

impl Engine {
    /// Applies an event of a journal of format 1. The policy should have no inhibit rules, because
    /// the router that wrote it had none.
    pub fn apply_format_1(&mut self, at: Timestamp, event: &Format1Event) -> Vec<Decision> {
        let Self { state, policy, .. } = self;
        state.behaviour = Behaviour::BelievesEveryEnd;
        // That format has no event for a new target.
        for target in policy.targets.keys() {
            state
                .target_states
                .entry(target.clone())
                .or_insert_with(|| TargetState::new(at));
        }
        match event {
            Format1Event::Current(event) => {
                let mut event = event.clone();
                if let Event::Started { notification } = &mut event {
                    state.align(policy, notification);
                }
                apply(state, policy, &Commands::default(), at, &event)
            }
            Format1Event::Silent { source, since } => {
                let mut log = DecisionLog::default();
                state.report_silent_sender(
                    &mut Context {
                        at,
                        policy,
                        commands: &Commands::default(),
                        log: &mut log,
                    },
                    source,
                    *since,
                );
                log.into_decisions()
            }
        }
    }
}

impl State {
    /// Makes a notification refer to the groups as this engine has replayed them. It has other ids
    /// for its own alerts, and continues the episode of a flapping alert.
    fn align(&mut self, policy: &Policy, notification: &mut Notification) {
        for notified in &mut notification.groups {
            if !self.groups.contains_key(&notified.group) {
                let ids = self
                    .groups
                    .values()
                    .filter_map(format_1::own_ids)
                    .find(|(old, _)| *old == notified.group);
                if let Some((old, current)) = ids
                    && let Some(group) = self.take_out(&current)
                {
                    self.aliases.insert(current, old.clone());
                    self.put_back(policy, old, group);
                }
            }
            if let Some(group) = self.groups.get(&notified.group) {
                notified.episode = group.episode.number;
            }
        }
    }
}

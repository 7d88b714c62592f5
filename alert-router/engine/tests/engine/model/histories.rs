//! Records what the engine sends in seeded histories: what, when, and with which sound. So each
//! change of its behaviour shows as a diff of a golden file. Read that diff before you commit it.
//!
//! A line that is not indented is a step of the history. `RING` is a message with a sound, `@` one
//! that also mentions somebody, `quiet` one without a sound, and `edit` the change of a message.

use gjallarhorn_engine::{Draft, Importance, Notification, Timestamp};
use proptest::strategy::{Strategy, ValueTree as _};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use super::{faults, owner};
use crate::support::{START, discord};

/// The value of a strategy for a seed, which no variable of the environment changes.
pub(super) fn sample<S: Strategy>(strategy: &S, seed: u8) -> S::Value {
    let random = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
    let mut runner = TestRunner::new_with_rng(Config::default(), random);
    strategy.new_tree(&mut runner).unwrap().current()
}

/// The day of a history, from 0, and the time of day.
pub(super) fn clock(at: Timestamp) -> String {
    let day = at.secs() / 86_400 - START.secs() / 86_400;
    let second = at.secs() % 86_400;
    let hour = second / 3600;
    format!("{day} {hour:02}:{:02}:{:02}", second / 60 % 60, second % 60)
}

/// Whether a message makes a sound.
pub(super) fn has_sound(notification: &Notification, draft: &Draft) -> bool {
    notification.edits.is_none() && draft.push().importance != Importance::Low
}

/// The line of a message that a target has accepted.
pub(super) fn sent_line(notification: &Notification, draft: &Draft) -> String {
    let is_discord = notification.attempt.target == discord();
    let sound = if notification.edits.is_some() {
        "edit"
    } else if !has_sound(notification, draft) {
        "quiet"
    } else if is_discord && draft.discord().content.contains("<@&") {
        "RING@"
    } else {
        "RING"
    };
    let target = if is_discord { "chat" } else { "mail" };
    let at = clock(notification.at);
    format!("  {at} {target} {sound} {}", draft.line())
}

fn stories(count: u8, story_of: fn(u8) -> String) -> String {
    let stories = (0..count).map(|seed| format!("## {seed}\n{}\n", story_of(seed)));
    stories.collect()
}

#[test]
fn the_days_of_an_owner_are_golden() {
    insta::assert_snapshot!("owner", stories(200, owner::story_of));
}

#[test]
fn the_faults_of_the_monitoring_are_golden() {
    insta::assert_snapshot!("faults", stories(50, faults::story_of));
}

//! A target that takes nothing for half an hour is reported through the others.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Kind, Outcome, TargetName};

use crate::support::*;

const REPORT: &str = "takes no messages: no connection";

/// Lets time pass while the targets in `down` fail. Returns the lines of the new messages about a
/// target.
fn run(world: &mut World, minutes: u64, down: &[TargetName]) -> Vec<String> {
    let mut lines = Vec::new();
    for _ in 0..minutes * 12 {
        world.wait(5).apply(&Event::Clock);
        for target in [discord(), mail()] {
            let Some(notification) = world.start(&target) else {
                continue;
            };
            if down.contains(&target) {
                let (after, reason) = (None, "no connection".to_owned());
                world.answer(&notification, Outcome::Retry { after, reason });
                continue;
            }
            let line = world.line(&notification);
            if notification.kind != Kind::Edit && line.contains(" takes ") {
                lines.push(line);
            }
            world.deliver(&notification);
        }
    }
    lines
}

fn with_alert() -> World {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world
}

#[test]
fn the_other_target_is_told_once_and_again_when_a_message_is_taken() {
    for down in [mail(), discord()] {
        let mut world = with_alert();
        let failing = std::slice::from_ref(&down);
        assert_eq!(run(&mut world, 29, failing), [""; 0]);
        world.receive(hook("a", &[critical("tank")]));
        assert_eq!(
            run(&mut world, 5, failing),
            [format!("🔴 target {down} {REPORT}. Its alerts wait")]
        );
        assert_eq!(run(world.configure(), 180, failing), [""; 0]);
        let end = run(world.configure(), 1, &[]);
        let is_end =
            |line: &String| line.starts_with(&format!("✅ target {down} takes messages again"));
        assert!(end.len() == 1 && end.iter().all(is_end), "{end:?}");
    }
}

#[test]
fn greylisting_and_a_loss_of_the_internet_stay_quiet() {
    let both = vec![discord(), mail()];
    for (minutes, down) in [(29, vec![mail()]), (29, both.clone()), (300, both)] {
        let mut world = with_alert();
        assert_eq!(run(&mut world, minutes, &down), [""; 0]);
        assert_eq!(run(&mut world, 120, &[]), [""; 0]);
    }
}

#[test]
fn a_target_that_still_fails_after_the_internet_is_back_is_reported() {
    let mut world = with_alert();
    run(&mut world, 120, &[discord(), mail()]);
    assert_eq!(run(&mut world, 70, &[mail()]).len(), 1);
}

#[test]
fn a_reload_ends_the_report_without_a_recovery_if_no_message_waits() {
    let mut world = with_alert();
    run(&mut world, 35, &[mail()]);
    world.receive(hook("a", &[over(&critical("tank"))]));
    // The end is given up after a day.
    run(&mut world, 26 * 60, &[mail()]);
    assert_eq!(world.engine.firing_groups().len(), 1);
    let lines = run(world.configure(), 5, &[mail()]);
    assert!(!lines.concat().contains('✅'), "{lines:?}");
    assert_eq!(world.engine.firing_groups().len(), 0);
}

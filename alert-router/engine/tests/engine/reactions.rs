//! A reaction mutes what its message showed, and nothing else.

use gjallarhorn_engine::{Alert, Engine, Kind, OpenMessage, Reaction, ReactionChange};

use crate::support::*;

pub(crate) fn turn_on(world: &mut World) {
    world.apply(&world.engine.read_reactions(vec![discord()]).unwrap());
}

/// A world in which the message `m1` shows these alerts.
fn told(alerts: &[Alert]) -> World {
    let mut world = World::new(policy());
    turn_on(&mut world);
    world.receive(hook("g", alerts)).deliver_all(&discord());
    world
}

pub(crate) fn open(world: &World) -> Vec<OpenMessage> {
    world.engine.open_messages(&discord(), 100)
}

fn message(world: &World, id: &str) -> OpenMessage {
    open(world)
        .into_iter()
        .find(|message| message.id == id)
        .unwrap()
}

/// Returns the pools that are silenced.
pub(crate) fn react(
    world: &mut World,
    id: &str,
    reaction: Reaction,
    last_read: Option<&OpenMessage>,
) -> Vec<String> {
    let new = message(world, id).new_reaction(reaction, last_read);
    let silences = world.engine.silences_for(&new, world.now);
    let pools = silences
        .iter()
        .map(|silence| silence.labels["pool"].clone())
        .collect();
    world.apply(&Engine::reacted(ReactionChange::Added(new, silences)));
    pools
}

/// Returns the pools whose silences end.
fn end_silences(world: &mut World) -> Vec<String> {
    let Some((id, spent)) = world.engine.spent_silences(&discord(), world.now) else {
        return Vec::new();
    };
    let pools = spent
        .iter()
        .map(|silence| silence.labels["pool"].clone())
        .collect();
    world.apply(&Engine::reacted(ReactionChange::SilencesEnded(id, spent)));
    pools
}

fn reminds(world: &mut World, alerts: &[Alert]) -> bool {
    world
        .wait(4 * HOUR)
        .receive(hook("g", alerts))
        .deliver_all(&discord())
        .contains(&Kind::Reminder)
}

#[test]
fn a_reaction_to_a_reminder_pauses_the_next_until_it_is_taken_back() {
    // No silence is made here, as for an alert of Grafana.
    for (reaction, words) in [
        (Reaction::Acknowledge, "👀 somebody is on it"),
        (Reaction::Silence, "🔕 no silence"),
    ] {
        let tank = [critical("tank")];
        let mut world = told(&tank);
        let reminder = world
            .wait(4 * HOUR)
            .receive(hook("g", &tank))
            .deliver_next(&discord());
        let text = world.discord(&reminder).content;
        assert!(
            text.contains("**Do:** Replace the disk") && text.contains("\n-# React with 👀"),
            "{text}"
        );
        let new = message(&world, "m2").new_reaction(reaction, None);
        world.apply(&Engine::reacted(ReactionChange::Added(new, Vec::new())));
        world.engine = Engine::restore(policy(), &world.engine.checkpoint()).unwrap();
        assert!(
            message(&world, "m2")
                .confirmation
                .unwrap()
                .starts_with(words)
        );
        assert!(!reminds(&mut world, &tank));
        world.apply(&Engine::reacted(ReactionChange::Removed(
            "m2".into(),
            reaction,
        )));
        assert!(reminds(&mut world, &tank));
    }
}

#[test]
fn an_alert_that_joined_since_the_last_read_is_not_muted() {
    let both = [critical("tank"), critical("usb")];
    for (was_read_since, silenced) in [(false, &["tank"][..]), (true, &["tank", "usb"])] {
        let mut world = told(&both[..1]);
        let before = message(&world, "m1");
        assert_eq!(
            world
                .wait(60)
                .receive(hook("g", &both))
                .deliver_all(&discord()),
            [Kind::Joined, Kind::Edit]
        );
        let last_read = if was_read_since {
            message(&world, "m1")
        } else {
            before
        };
        react(&mut world, "m1", Reaction::Acknowledge, Some(&last_read));
        assert_eq!(reminds(&mut world, &both), !was_read_since);
        assert_eq!(
            react(&mut world, "m1", Reaction::Silence, Some(&last_read)),
            silenced
        );
        assert_eq!(
            world.engine.firing_groups()[0].suppression.is_some(),
            was_read_since
        );
        assert_eq!(react(&mut world, "m2", Reaction::Silence, None), ["usb"]);
        assert!(world.engine.firing_groups()[0].suppression.is_some());
    }
}

#[test]
fn a_standing_warning_does_not_remind_of_a_silenced_critical_alert() {
    let both = [warning("usb"), critical("tank")];
    let mut world = told(&both[..1]);
    world
        .wait(60)
        .receive(hook("g", &both))
        .deliver_all(&discord());
    assert_eq!(react(&mut world, "m2", Reaction::Silence, None), ["tank"]);
    assert!(!reminds(&mut world, &both[..1]));
}

#[test]
fn a_silence_ends_with_its_alert_and_a_later_episode_is_not_muted() {
    let (tank, usb) = (critical("tank"), critical("usb"));
    let mut world = told(&[tank.clone(), usb.clone()]);
    react(&mut world, "m1", Reaction::Silence, None);
    let late = message(&world, "m1").new_reaction(Reaction::Acknowledge, None);
    assert_eq!(end_silences(&mut world), [""; 0]);
    assert_eq!(
        end_silences(
            world
                .wait(60)
                .receive(hook("g", &[tank.clone(), over(&usb)]))
        ),
        ["usb"]
    );
    world
        .wait(60)
        .receive(hook("g", &[over(&tank)]))
        .deliver_all(&discord());
    world.deliver_all(&mail());
    assert_eq!(open(&world), []);

    let again = [alert("ZfsPoolDegraded", "critical", "tank", 3600)];
    assert_eq!(
        world
            .wait(HOUR)
            .receive(hook("g", &again))
            .deliver_all(&discord()),
        [Kind::Firing]
    );
    world.apply(&Engine::reacted(ReactionChange::Added(late, Vec::new())));
    assert_eq!(end_silences(&mut world), ["tank"]);
    assert_eq!(open(&world).len(), 1);
    assert!(reminds(&mut world, &again));
}

#[test]
fn the_main_message_and_the_reminders_of_a_day_are_read_while_reactions_are_on() {
    let tank = [critical("tank")];
    let mut world = told(&tank);
    assert!((0..11).all(|_| reminds(&mut world, &tank)));
    let mut ids: Vec<String> = open(&world).into_iter().map(|message| message.id).collect();
    ids.sort();
    assert_eq!(ids, ["m1", "m10", "m11", "m12", "m7", "m8", "m9"]);
    world.apply(&world.engine.read_reactions(Vec::new()).unwrap());
    assert_eq!(open(&world), []);
}

#[test]
fn a_digest_has_the_first_step_and_takes_no_reaction() {
    let mut world = told(&[]);
    for number in 0..20 {
        world.receive(hook(
            &number.to_string(),
            &[critical(&format!("tank{number}"))],
        ));
    }
    let digest = world.deliver_next(&discord());
    let text = world.discord(&digest).embed.unwrap().description;
    assert!(
        text.starts_with("**Do:**") && text.contains("Replace the disk") && !text.contains("React"),
        "{text}"
    );
    assert_eq!(open(&world), []);
}

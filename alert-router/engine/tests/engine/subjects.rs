//! Which list of disks is news, while the alert about their pool fires.

use gjallarhorn_engine::{Alert, Kind, Reaction};

use crate::reactions::{react, turn_on};
use crate::support::*;
use crate::unknown::seen;

/// The alert about a pool that has lost these disks.
pub(crate) fn lost(disks: &str) -> Alert {
    let summary = format!("odin: pool tank lost {disks}. Replace it");
    Alert {
        annotations: labels(&[("summary", &summary), ("subjects", disks)]),
        ..critical("tank")
    }
}

/// A world in which the message about an alert has a 🔕.
fn muted(alert: Alert) -> World {
    let mut world = World::new(policy());
    turn_on(&mut world);
    world.receive(hook("g", &[alert])).deliver_all(&discord());
    react(&mut world, "m1", Reaction::Silence, None);
    world
}

/// Whether it rings if Alertmanager's API lists these disks, and no webhook is due.
fn rings(world: &mut World, disks: &str) -> bool {
    let listed = [lost(disks)];
    world.wait(10 * MINUTE);
    if !world.engine.with_new_subjects("am", &listed).is_empty() {
        world.receive(hook("g", &listed));
    }
    let kinds = world.deliver_all(&discord());
    kinds.iter().any(|kind| *kind != Kind::Edit)
}

#[test]
fn the_first_disk_of_an_empty_list_rings() {
    assert!(rings(&mut muted(lost("")), "sda"));
}

/// The rules of 0.4.0 have no list, and without data a rule finds none.
#[test]
fn a_list_that_was_not_known_is_fetched_at_once_so_that_the_next_disk_rings() {
    for first in [critical("tank"), seen(&lost(""), "no_data", START, START)] {
        let mut world = muted(first);
        assert!(!rings(&mut world, "sda"));
        assert!(rings(&mut world, "sda sdb"));
    }
}

/// A world in which an alert has rung, and nobody has reacted.
fn told(alert: Alert) -> World {
    let mut world = World::new(policy());
    world.receive(hook("g", &[alert])).deliver_all(&discord());
    world
}

/// The second list is that of MinIO, which only counts its drives.
#[test]
fn a_disk_that_is_lost_after_a_repair_rings() {
    for (both, one) in [("sda sdb", "sda"), ("1 2", "1")] {
        let mut world = told(lost(both));
        assert!(!rings(&mut world, one));
        assert!(rings(&mut world, both));
        assert!(!rings(&mut world, both));
    }
}

#[test]
fn a_mute_does_not_cover_a_disk_that_is_lost_after_a_repair() {
    for (both, one) in [("sda sdb", "sda"), ("1 2", "1")] {
        let mut muted_after_repair = World::new(policy());
        turn_on(&mut muted_after_repair);
        assert!(rings_for(&mut muted_after_repair, lost(both)));
        assert!(!rings(&mut muted_after_repair, one));
        react(&mut muted_after_repair, "m1", Reaction::Silence, None);

        for mut world in [muted(lost(both)), muted_after_repair] {
            assert!(!rings(&mut world, one));
            assert_eq!(crate::reactions::muted(&world).len(), 1);
            assert!(rings(&mut world, both));
            assert_eq!(crate::reactions::muted(&world), [""; 0]);
        }
    }
}

#[test]
fn a_list_that_only_shrinks_or_is_empty_for_a_while_rings_nothing() {
    for begin in [told, muted] {
        let mut world = begin(lost("sda sdb sdc"));
        let mutes = crate::reactions::muted(&world).len();
        assert!(!rings(&mut world, "sda sdb"));

        // What a rule finds without data is not the list.
        for (state, disks) in [("fault", ""), ("no_data", ""), ("no_data", "sda")] {
            let now = world.wait(MINUTE).now;
            world.receive(hook("g", &[seen(&lost(disks), state, now, now)]));
            let now = world.wait(MINUTE).now;
            world.receive(hook("g", &[seen(&lost("sda sdb"), "fault", now, now)]));
            let kinds = world.deliver_all(&discord());
            assert!(kinds.iter().all(|kind| *kind == Kind::Edit), "{kinds:?}");
        }

        assert!(!rings(&mut world, "sda"));
        assert_eq!(crate::reactions::muted(&world).len(), mutes);
        assert!(rings(&mut world, "sda sdd"));
    }
}

#[test]
fn the_late_copy_of_a_shorter_list_is_no_repair() {
    let later = START.after(std::time::Duration::from_secs(1));
    let both = seen(&lost("sda sdb"), "fault", later, later);
    let mut world = told(both.clone());
    world.receive(hook("g", &[seen(&lost("sda"), "fault", START, START)]));
    assert!(!rings_for(&mut world, both));
}

/// An alert of ours about locked datasets. The rule of 0.6.0 listed none.
fn locked(summary: &str, datasets: Option<&str>, start: i64) -> Alert {
    let mut locked = alert("Locked", "warning", "tank", start);
    locked.annotations = labels(&[("summary", summary), ("runbook_url", "/runbooks/Locked")]);
    let listed = datasets.map(|datasets| ("subjects".to_owned(), datasets.to_owned()));
    locked.annotations.extend(listed);
    locked
}

fn rings_for(world: &mut World, alert: Alert) -> bool {
    world.wait(10 * MINUTE).receive(hook("g", &[alert]));
    let kinds = world.wait(MINUTE).deliver_all(&discord());
    kinds.iter().any(|kind| *kind != Kind::Edit)
}

#[test]
fn a_muted_alert_stays_muted_when_its_rule_gets_other_words_and_a_list() {
    // Without our runbook the words are stored, as 0.6.0 stored them for every rule.
    let mut by_words = locked("odin: tank/a is locked", None, 0);
    by_words.annotations.remove("runbook_url");

    for before in [by_words, locked("odin: tank/a is locked", None, 0)] {
        // Prometheus is restarted for the new rules, or only reloads them.
        for start in [300, 0] {
            let mut world = muted(before.clone());
            let upgraded = locked("odin: no key for tank/a", Some("tank/a"), start);
            assert!(!rings_for(&mut world, upgraded));
            assert_eq!(crate::reactions::muted(&world).len(), 1);

            let other = locked("odin: no key for tank/a", Some("tank/b"), 900);
            assert!(rings_for(&mut world, other));
        }
    }
}

#[test]
fn other_words_are_news_in_a_rule_of_another_project() {
    for (runbook, is_news) in [("/runbooks/Locked", false), ("https://x.org/Locked", true)] {
        let [first, second] = [("odin: a is locked", 0), ("odin: b is locked", 300)].map(|sent| {
            let mut alert = locked(sent.0, None, sent.1);
            let url = runbook.to_owned();
            alert.annotations.insert("runbook_url".to_owned(), url);
            alert
        });
        assert_eq!(rings_for(&mut muted(first), second), is_news);
    }
}

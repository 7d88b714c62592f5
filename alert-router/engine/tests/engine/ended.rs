//! An alert that has ended, or whose end is being confirmed, gets no first message. Nor does a rule
//! about a target repeat what the router tells by itself.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Alert, Engine, InhibitRule, Matcher, Policy, Scrape};

use crate::support::{over, policy};
use crate::unknown::{House, named};

const NOTHING: [&str; 0] = [];

fn cause() -> Alert {
    named("Cause", "critical", "odin: exporter is not responding")
}

/// Its end is confirmed when its scrape target has been up for minutes.
fn consequence(severity: &str) -> Alert {
    let mut alert = named("TargetDown", severity, "odin: targets are unreachable");
    alert.labels.insert("job".to_owned(), "node".to_owned());
    alert
}

fn house() -> House {
    let name = |name: &str| vec![Matcher::parse(&format!("alertname={name}")).unwrap()];
    let rule = InhibitRule {
        source_matchers: name("Cause"),
        target_matchers: name("TargetDown"),
        equal: Vec::new(),
    };
    let mut house = House::new(Policy {
        inhibit_rules: vec![rule],
        ..policy()
    });
    house.ask_prometheus(true);
    house
}

/// Prometheus gives this answer about each alert that has ended.
fn answer(house: &mut House, answer: Scrape) -> &mut House {
    let questions = house.world.engine.scrape_questions().into_iter();
    let answers: Vec<_> = questions.map(|asked| (asked, answer)).collect();
    house.store(Engine::event_for_scrapes(&answers))
}

/// The cause is over, and Alertmanager has just reported the end of what it explained.
fn after_the_cause(severity: &str) -> House {
    let mut house = house();
    house.send(&cause()).send(&consequence(severity));
    house.run(10, &[]).send(&over(&cause())).run(2, &[]);
    house.send(&over(&consequence(severity)));
    // The cause has no scrape target, so it ends first.
    let questions = house.world.engine.scrape_questions().into_iter();
    let of_cause = questions.filter(|asked| !format!("{asked:?}").contains("TargetDown"));
    let answers: Vec<_> = of_cause.map(|asked| (asked, Scrape::NoTarget)).collect();
    house.store(Engine::event_for_scrapes(&answers)).run(1, &[]);
    assert!(house.marks().ends_with('⚪'));
    house
}

#[test]
fn what_ended_with_its_cause_is_never_announced() {
    for severity in ["warning", "critical"] {
        for (first, minutes) in [(Scrape::Unsettled, 3), (Scrape::Down, 20)] {
            let mut house = after_the_cause(severity);
            answer(&mut house, first).run(minutes, &[]);
            answer(&mut house, Scrape::Healthy).run(10, &[]);
            assert_eq!(house.take(), NOTHING, "{severity} {first:?}");
        }
    }
}

#[test]
fn it_rings_if_it_fires_again() {
    let mut house = after_the_cause("warning");
    answer(&mut house, Scrape::Pending).run(4, &[]);
    let again = Alert {
        starts_at: house.world.now,
        ..consequence("warning")
    };
    let lines = house.send(&again).run(1, &[]).take();
    assert_eq!(lines, ["RING 🟠 3 min late: odin: targets are unreachable"]);
}

#[test]
fn what_ended_in_a_maintenance_is_not_announced_after_it() {
    let mut house = house();
    let until = house.world.now.after(std::time::Duration::from_secs(600));
    let host = "odin".to_owned();
    house.store(Some(Event::Maintenance { host, until }));
    house.send(&consequence("warning")).run(8, &[]);
    house.send(&over(&consequence("warning")));
    answer(&mut house, Scrape::Unsettled).run(3, &[]);
    answer(&mut house, Scrape::Healthy).run(10, &[]);
    let lines = house.take();
    let is_notice = |line: &String| line.contains("maintenance");
    assert!(lines.iter().all(is_notice), "{lines:?}");
}

#[test]
fn a_rule_about_a_target_of_this_router_is_not_sent() {
    for name in ["RouterTargetDown", "RouterOldestUndelivered"] {
        // Another router has the second target.
        for (target, expected) in [("discord-home", 0), ("cellar", 1)] {
            let mut alert = named(name, "warning", "pi-1: a target takes no messages");
            alert.labels.insert("target".to_owned(), target.to_owned());
            let lines = house().send(&alert).run(5, &[]).take();
            assert_eq!(lines.len(), expected, "{name} {target}: {lines:?}");
        }
    }
}

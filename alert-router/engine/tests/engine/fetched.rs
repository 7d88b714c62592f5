//! Alerts that the router fetches, beside those that come by webhook.

use gjallarhorn_engine::{Alert, Webhook};

use crate::support::*;
use crate::unknown::{House, seen, suspended};

/// The router fetches alerts. Receiver and labels of their group differ from those of a webhook.
fn fetch(house: &mut House, alerts: &[Alert]) {
    let name = &alerts[0].labels["alertname"];
    house.world.receive(Webhook {
        receiver: "gjallarhorn".to_owned(),
        ..hook(&format!("{}{name}", Webhook::FETCHED), alerts)
    });
    house.pass(20);
}

fn fault(house: &House, alert: &Alert) -> Alert {
    seen(alert, "fault", house.world.now, house.world.now)
}

fn fetch_fault(house: &mut House, alert: &Alert) {
    let alert = fault(house, alert);
    fetch(house, &[alert]);
}

fn fetch_watchdog(house: &mut House, lines: &[(&str, &Alert)]) {
    let watchdog = house.watchdog(house.world.now, lines);
    fetch(house, &[watchdog]);
}

fn needs_fetching(house: &House) -> bool {
    house.world.engine.needs_fetching("am", house.world.now)
}

#[test]
fn an_alert_that_comes_both_ways_rings_once_and_ends_once_by_either() {
    for is_fetched_first in [true, false] {
        for ends_by_webhook in [true, false] {
            let mut house = House::new(policy());
            for is_fetched in [is_fetched_first, !is_fetched_first, is_fetched_first] {
                if is_fetched {
                    fetch_fault(&mut house, &suspended());
                } else {
                    house.fault(&suspended()).pass(20);
                }
            }
            assert_eq!(house.pass(120).marks(), "RING🔴");
            assert_eq!(house.world.engine.reported_alerts("am").len(), 1);

            let end = over(&seen(&suspended(), "fault", house.world.now, START));
            if !ends_by_webhook {
                fetch_watchdog(&mut house, &[("healthy", &suspended())]);
            }
            house.send(&end).pass(60);
            fetch_watchdog(&mut house, &[("healthy", &suspended())]);
            assert_eq!(house.pass(60).marks(), "✅ ✅", "the edit and the end");
            assert_eq!(house.world.engine.reported_alerts("am").len(), 0);
        }
    }
}

#[test]
fn a_fetched_alert_says_nothing_about_the_others_in_its_group() {
    let mut house = House::new(policy());
    let both = [suspended(), critical("usb")].map(|alert| fault(&house, &alert));
    house.world.receive(hook("namespace", &both));
    house.pass(60).take();

    fetch_fault(&mut house, &suspended());
    let changed = Alert {
        annotations: labels(&[("summary", "odin: pool tank SUSPENDED, 3 disks gone")]),
        ..suspended()
    };
    fetch_fault(&mut house, &changed);
    assert_eq!(house.run(10, &[]).marks(), "🔴");
    assert!(!house.details.contains("missing"), "{}", house.details);
}

#[test]
fn fetching_begins_when_webhooks_stay_away_and_ends_when_they_come_regularly() {
    assert!(needs_fetching(&House::without_watchdog(policy())));
    let mut house = House::new(policy());
    assert!(!needs_fetching(house.pass(190)));

    // A router that has just started could not have received a webhook.
    house.world.configure();
    assert!(!needs_fetching(house.pass(190)));
    assert!(needs_fetching(house.pass(10)));
    fetch_watchdog(&mut house, &[]);
    house.world.configure();
    assert!(needs_fetching(&house));

    // A route that repeats it every five minutes, and then ours.
    for (seconds, is_needed) in [(0, true), (300, true), (300, true), (120, false)] {
        house.pass(seconds);
        let watchdog = house.watchdog(house.world.now, &[]);
        assert_eq!(needs_fetching(house.send(&watchdog)), is_needed);
    }
}

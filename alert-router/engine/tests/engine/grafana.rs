//! What is special about the alerts of Grafana.

use gjallarhorn_engine::{Alert, Scrape};

use crate::support::{World, critical, discord, hook, labels, over, policy};
use crate::unknown::House;

#[test]
fn an_end_for_which_grafana_gives_a_reason_is_no_recovery() {
    for reason in [None, Some("MissingSeries"), Some("NoData"), Some("Paused")] {
        let mut house = House::without_watchdog(policy());
        house
            .ask_prometheus(true)
            .send(&critical("tank"))
            .pass(60)
            .take();
        let mut end = over(&critical("tank"));
        let reason = reason.map(|reason| ("grafana_state_reason".to_owned(), reason.to_owned()));
        end.annotations.extend(reason.clone());
        house.send(&end);
        match reason {
            Some(_) => assert_eq!(house.pass(10).marks(), "⚪ ⚪"),
            None => assert_eq!(house.scrape(Scrape::Healthy).marks(), "✅ ✅"),
        }
    }
}

#[test]
fn the_alert_of_the_button_test_is_sent_and_ends_by_itself() {
    let test = Alert {
        labels: labels(&[("alertname", "TestAlert"), ("instance", "Grafana")]),
        annotations: labels(&[("summary", "Notification test")]),
        ..critical("tank")
    };
    for is_asked in [false, true] {
        let mut house = House::without_watchdog(policy());
        house.ask_prometheus(is_asked).send(&test).pass(10);
        assert_eq!(house.send(&test).pass(50).marks(), "RING🟠");
        assert_eq!(house.pass(120).marks(), "⚪");
        assert_eq!(house.world.engine.firing_groups(), []);
    }
}

/// If Grafana cannot evaluate a rule, it sends an alert with the annotations of that rule.
#[test]
fn missing_data_is_not_told_as_the_fault_itself() {
    for (name, line) in [
        ("DatasourceError", "🔴 Leak: Grafana cannot read its data"),
        ("DatasourceNoData", "🔴 Leak: Grafana finds no data for it"),
    ] {
        let mut world = World::new(policy());
        let alert = Alert {
            labels: labels(&[
                ("alertname", name),
                ("rulename", "Leak"),
                ("severity", "critical"),
            ]),
            annotations: labels(&[
                ("summary", "cellar: water on the floor"),
                ("action", "Turn the water off"),
                ("Error", "timeout"),
            ]),
            ..critical("tank")
        };
        let notification = world.receive(hook("a", &[alert])).deliver_next(&discord());
        let text = world.mail(&notification).text;
        assert_eq!(world.line(&notification), line);
        assert!(
            !text.contains("water") && text.contains("timeout"),
            "{text}"
        );
    }
}

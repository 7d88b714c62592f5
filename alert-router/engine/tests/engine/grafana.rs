//! If Grafana cannot evaluate a rule, it sends an alert of its own with the annotations of that
//! rule.

use gjallarhorn_engine::Alert;

use crate::support::{World, critical, discord, hook, labels, policy};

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

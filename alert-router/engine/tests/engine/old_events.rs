//! The JSON in which 0.3.0 has stored its events.

use gjallarhorn_engine::read_old_event;
use serde_json::{Value, json};

/// An event of 0.3.0, which always wrote these four lists.
fn learned(field: &str, value: Value) -> Value {
    let mut fields = json!({"maintenance": [], "acknowledged": [], "ended": [], "told": []});
    fields[field] = value;
    json!({"Learned": {"learned": fields}})
}

fn reported(labels: Value) -> Value {
    let mut alert = serde_json::to_value(gjallarhorn_engine::Alert::default()).unwrap();
    alert["labels"] = labels;
    json!({"Reported": {"source": "am", "watchdog": alert}})
}

/// Each stored event with what it means.
fn stored() -> Vec<(Value, Value)> {
    let order = json!([["odin", {"version": 7, "until": 9}]]);
    let news =
        json!({"maintenance": order, "acknowledged": [], "ended": [], "told": [], "watched": []});
    let key = json!({"fingerprint": "f", "starts_at": 5});
    let answers = json!([[{"group": "g", "key": key}, "Gone"]]);
    let watchdog = reported(json!({"alertname": "Watchdog", "chain": "no_rules"}));
    vec![
        (
            learned("maintenance", order),
            json!({"PartnerKnows": {"news": news}}),
        ),
        (
            learned("asks_prometheus", json!(false)),
            json!({"AsksPrometheus": {"is_asked": false}}),
        ),
        (
            learned("scrapes", answers.clone()),
            json!({"Scraped": {"answers": answers}}),
        ),
        (
            learned("reaction_targets", json!([])),
            json!({"ReadsReactions": {"targets": []}}),
        ),
        (
            learned("reaction", json!({"Deleted": "17"})),
            json!({"Reacted": {"change": {"Deleted": "17"}}}),
        ),
        (
            learned("weekly_report", json!(["phone", "2027-01-03"])),
            json!({"WeeklyReportSent": {"target": "phone", "day": "2027-01-03"}}),
        ),
        (
            reported(json!({"chain": "no_rules"})),
            json!({"Probed": {"source": "am", "found": "NoRules"}}),
        ),
        (
            reported(json!({"chain": "intact"})),
            json!({"Probed": {"source": "am", "found": null}}),
        ),
        (watchdog.clone(), watchdog),
    ]
}

#[test]
fn each_stored_event_of_0_3_0_becomes_the_one_that_it_meant() {
    for (old, meant) in stored() {
        let event = read_old_event(old.to_string().as_bytes()).unwrap();
        assert_eq!(serde_json::to_value(event).unwrap(), meant);
    }
}

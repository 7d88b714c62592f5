//! The parts of `check` that need no server. The suite's `wiring` has real ones.

use std::collections::BTreeSet;

use gjallarhorn_engine::Labels;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::routes::{Known, Route};
use super::server::{address, seconds};
use super::shipped::{ALERTS, WATCHDOG, data_labels};

fn route(written: Value) -> Route {
    Route::new(&serde_json::from_value(written).unwrap(), &Route::default())
}

#[test]
fn every_essential_alert_is_known_with_its_severity() {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../rules/essential");
    let read = |file: std::io::Result<std::fs::DirEntry>| {
        gjallarhorn_service::bounded::read_text(&file.unwrap().path(), 1 << 20)
    };
    let written: usize = folder
        .read_dir()
        .unwrap()
        .map(|file| read(file).unwrap().matches("- alert: ").count())
        .sum();
    assert_eq!(ALERTS.len(), written);
    assert!(ALERTS.iter().any(|alert| alert.name == WATCHDOG));
    assert!(
        ALERTS
            .iter()
            .all(|alert| ["critical", "warning", "info"]
                .contains(&alert.labels["severity"].as_str()))
    );
    assert!(data_labels().contains("pool") && !data_labels().contains("team"));
}

#[test]
fn times_and_addresses_are_read_as_the_servers_write_them() {
    let read = ["1m30s", "500ms", "1s500ms", "1w", "0s", "soon"].map(seconds);
    assert_eq!(
        read,
        [Some(90), Some(0), Some(1), Some(604_800), Some(0), None]
    );
    assert_eq!(
        ["http://me:secret@pi:1/x", "http://pi:1?secret"].map(address),
        ["pi:1"; 2]
    );
}

#[test]
fn intervals_are_inherited_and_a_repeat_waits_for_its_group() {
    let root = route(
        json!({"group_interval": "1m", "routes": [{"repeat_interval": "1m"}, {"repeat_interval": "50s"}, {}]}),
    );
    assert_eq!(
        root.routes.iter().map(Route::period).collect::<Vec<_>>(),
        [120, 60, 14_460]
    );
}

#[test]
fn all_three_kinds_of_matchers_count_and_an_unreadable_one_decides_nothing() {
    let labels = Labels::from([("a".into(), "x\"y".into()), ("empty".into(), String::new())]);
    let fate = |mut child: Value| {
        child["receiver"] = "other".into();
        let root = route(json!({"receiver": "own", "routes": [child]}));
        let fate = root.fate(
            Known {
                labels: &labels,
                open: &["pool".to_owned(), "empty".to_owned()].into(),
            },
            &["own"].into(),
        );
        (!fate.arrivals.is_empty(), fate.may_miss)
    };
    assert_eq!(fate(json!({"match": {"a": "x\"y"}})), (false, true));
    assert_eq!(fate(json!({"match_re": {"a": "x\\W."}})), (false, true));
    assert_eq!(fate(json!({"match_re": {"a": "x"}})), (true, false));
    assert_eq!(fate(json!({"matchers": ["team=\"db\""]})), (true, false));
    assert_eq!(fate(json!({"matchers": ["empty!=\"\""]})), (true, false));
    assert_eq!(fate(json!({"matchers": ["pool=\"tank\""]})), (true, true));
    assert_eq!(
        fate(json!({"matchers": ["a=~\"\\\\p{Greek}\""]})),
        (true, true)
    );
}

/// The receivers of an alert whose labels are all known.
fn receivers<'a>(route: &'a Route, labels: &Labels) -> Vec<&'a str> {
    let known = Known {
        labels,
        open: &BTreeSet::new(),
    };
    let mut all = Vec::new();
    for child in route.routes.iter().filter(|child| {
        child
            .conditions
            .iter()
            .all(|one| one.holds(known) == Some(true))
    }) {
        all.extend(receivers(child, labels));
        if !child.goes_on {
            break;
        }
    }
    if all.is_empty() {
        vec![&route.receiver]
    } else {
        all
    }
}

fn trees() -> impl Strategy<Value = Value> {
    let node = |routes: BoxedStrategy<Vec<Value>>| {
        let receiver = prop::option::of(prop::sample::select(&["own", "other"][..]));
        (receiver, prop::collection::vec("[ab]!?=[01]", 0..3), any::<bool>(), routes).prop_map(
            |(receiver, matchers, goes_on, routes)| {
                json!({"receiver": receiver, "matchers": matchers, "continue": goes_on, "routes": routes})
            },
        )
    };
    node(Just(Vec::new()).boxed()).prop_recursive(3, 20, 4, move |below| {
        node(prop::collection::vec(below, 0..4).boxed())
    })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 1000, ..ProptestConfig::default() })]

    #[test]
    fn a_fate_is_exact_for_known_labels_and_never_too_sure_for_open_ones(tree in trees()) {
        let (root, own) = (route(tree), BTreeSet::from(["own"]));
        let some = Labels::from([("a".into(), "0".into())]);
        let open = root.fate(Known { labels: &some, open: &["b".to_owned()].into() }, &own);
        for value in ["0", "1", ""] {
            let mut all = some.clone();
            all.insert("b".into(), value.into());
            let arrives = receivers(&root, &all).contains(&"own");
            let exact = root.fate(Known { labels: &all, open: &BTreeSet::new() }, &own);
            prop_assert_eq!((!exact.arrivals.is_empty(), exact.may_miss), (arrives, !arrives));
            prop_assert!(if arrives { !open.arrivals.is_empty() } else { open.may_miss }, "{open:?}");
        }
    }

    #[test]
    fn any_text_is_read_without_a_panic(text in ".*") {
        let _ = (seconds(&text), address(&text), route(json!({"matchers": [text], "match_re": {"a": text}})));
    }
}

/// What is said of the shipped rules after `change`, which gets each as Prometheus lists it.
fn judged(change: impl Fn(&mut Value)) -> Vec<String> {
    judged_in("../../rules/essential", change)
}

fn judged_in(folder: &str, change: impl Fn(&mut Value)) -> Vec<String> {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let mut groups = Vec::new();
    for file in folder.read_dir().unwrap() {
        let file: Value = gjallarhorn_service::config::load(&file.unwrap().path()).unwrap();
        groups.extend(file["groups"].as_array().unwrap().iter().cloned());
    }
    for group in &mut groups {
        group["interval"] = 120.into();
        for rule in group["rules"].as_array_mut().unwrap() {
            let (kind, key) = if rule["alert"].is_null() {
                ("recording", "record")
            } else {
                ("alerting", "alert")
            };
            (rule["type"], rule["name"]) = (kind.into(), rule[key].clone());
            change(rule);
        }
    }
    let groups: Vec<_> = serde_json::from_value(groups.into()).unwrap();
    super::rules::judge(&groups)
        .into_iter()
        .map(|finding| finding.what)
        .collect()
}

#[test]
fn the_shipped_rules_are_good_but_not_without_their_records() {
    assert_eq!(judged(|_| ()), [""; 0]);
    let without_records = judged(|rule| {
        if rule["labels"]["alertname"] == "ZfsPoolSuspended" {
            *rule = json!({});
        }
    });
    assert!(
        without_records[0].contains("are not loaded: ZfsPoolSuspended. "),
        "{without_records:?}"
    );
}

#[test]
fn the_plain_rules_are_good_too() {
    assert_eq!(judged_in("../../rules/plain/essential", |_| ()), [""; 0]);
}

#[test]
fn an_error_that_all_rules_have_is_printed_once() {
    let rule =
        |name| json!({"name": name, "health": "err", "lastError": "no space left on device"});
    let group = serde_json::from_value(json!({"rules": [rule("A"), rule("B")]})).unwrap();
    let findings = super::rules::judge(&[group]);
    let text: String = findings.iter().map(|finding| finding.text("")).collect();
    assert!(
        text.contains("the rules A, B fail") && text.matches("no space").count() == 1,
        "{text}"
    );
}

//! Unknown alerts on the pages, and how a person closes them.

use serde_json::json;

use super::guards::{between, form, log_in};
use super::*;

/// Sends a critical alert about a pool of odin, with the evidence of the shipped rules. Each one is
/// newer than the one before.
#[expect(clippy::disallowed_methods, reason = "the router uses the same clock")]
fn send(router: &Router, name: &str, pool: &str, state: &str) {
    static SENT: std::sync::atomic::AtomicI64 = std::sync::atomic::AtomicI64::new(0);
    let now = jiff::Timestamp::now().as_second()
        + SENT.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
    let (id, seen) = (
        format!("{name}/critical/odin/{pool}"),
        if state == "fault" { now } else { now - 600 },
    );
    let alert = json!({
        "status": "firing", "startsAt": "2026-01-05T02:10:00Z", "fingerprint": format!("{name}{pool}"),
        "labels": {"alertname": name, "severity": "critical", "instance": "odin", "pool": pool},
        "annotations": {"summary": format!("odin: pool {pool} has {name}. Look at it"), "evidence": format!("{state} {now} {seen} {id}")},
    });
    let body = json!({"groupKey": id, "groupLabels": {"alertname": name, "pool": pool}, "alerts": [alert]});
    assert_eq!(
        router
            .ask_with("POST", "/v1/alertmanager", TOKEN, &body.to_string())
            .0,
        200
    );
}

fn lose(router: &Router, pool: &str) {
    send(router, "ZfsPoolSuspended", pool, "fault");
    send(router, "ZfsPoolSuspended", pool, "no_data");
}

#[test]
fn a_consequence_is_no_problem_of_its_own() {
    let router = Router::with_token("");
    send(&router, "ZfsPoolSuspended", "tank", "fault");
    send(&router, "ZfsDataErrors", "tank", "fault");
    for (path, title) in [("/", "1 critical<"), ("/wall?part=1", ">1 critical<")] {
        let page = router.ask("GET", path, "").1;
        let (cause, consequences) = page.split_once("Consequences").expect(&page);
        assert!(
            cause.contains(title) && cause.contains("has ZfsPoolSuspended"),
            "{page}"
        );
        assert!(
            consequences.contains("has ZfsDataErrors") && !cause.contains("has ZfsDataErrors"),
            "{page}"
        );
        assert!(!consequences.contains("Look at it"), "{page}");
    }
    send(&router, "ZfsDataErrors", "tank", "no_data");
    send(&router, "ZfsPoolSuspended", "tank", "no_data");
    send(&router, "ExporterDown", "", "fault");
    let page = router.ask("GET", "/", "").1;
    let places = [
        "1 critical<",
        "has ExporterDown",
        "has ZfsPoolSuspended",
        "has ZfsDataErrors",
    ]
    .map(|text| page.find(text));
    assert!(places[0].is_some() && places.is_sorted(), "{page}");
}

#[test]
fn an_unknown_alert_is_closed_with_a_button_after_a_login() {
    let router = Router::with_token("login: true\nexternal_url: http://pi.lan\n");
    lose(&router, "usb");
    for (path, title) in [
        ("/", "\"unknown\">1 unknown<"),
        ("/wall?part=1", "<span>1 unknown<"),
    ] {
        let page = router.ask("GET", path, "").1;
        assert!(
            page.contains(title)
                && page.contains("no data since ")
                && page.contains("last seen: pool usb"),
            "{page}"
        );
    }
    router.until("/history", "no data, unknown since ");
    router.until("/preview", "/1\" rel=\"noreferrer\">Removed?");
    assert!(!router.ask("GET", "/preview", "").1.contains("/act/close/"));

    let path = format!(
        "/close/{}",
        between(&router.ask("GET", "/wall", "").1, "href=\"/close/", &['"'])[0]
    );
    assert_eq!(router.ask("GET", &path, "").0, 303);
    let (cookie, _) = log_in(&router, "/login");
    let form = form(&router.ask_with("GET", &path, &cookie, "").2);
    assert_eq!(
        (
            router.ask("POST", &path, &form).0,
            router.ask("POST", "/v1/close?what=usb", "").0
        ),
        (403, 401)
    );
    assert_eq!(router.ask_with("POST", &path, &cookie, &form).0, 303);
    router.until("/history", "removed after ");
    assert!(!router.ask("GET", "/history", "").1.contains('✅'));
    assert_eq!(router.ask_with("POST", &path, &cookie, &form).0, 409);
}

#[test]
fn the_command_closes_only_unknown_alerts_and_only_those_that_are_meant() {
    let router = Router::with_token("");
    assert_eq!(
        router.command(&["close"]),
        (Some(0), "No alert is unknown.\n".to_owned())
    );
    ["usb", "old", "spare"]
        .iter()
        .for_each(|pool| lose(&router, pool));
    send(&router, "ZfsPoolSuspended", "tank", "fault");
    for (words, status, text, lines) in [
        ("close", 0, "Unknown alerts", 3),
        ("close odin tank", 1, "only an unknown one", 0),
        ("close odin", 1, "several alerts match", 3),
        ("close ubs", 1, "no unknown alert matches", 3),
        ("close odin usb", 0, "last seen: pool usb", 1),
        ("close Odin --all", 0, "Closed as removed", 2),
    ] {
        let (code, printed) = router.command(&words.split(' ').collect::<Vec<_>>());
        assert!(
            code == Some(status)
                && printed.contains(text)
                && printed.matches('❔').count() == lines,
            "{words}: {printed}"
        );
    }
    assert!(router.ask("GET", "/", "").1.contains("1 critical<"));
}

#[test]
fn a_maintenance_is_in_the_history_and_is_no_fault() {
    let router = Router::with_token("");
    router.command(&["maintenance", "odin", "1h"]);
    router.until("/history", "goes on");
    let page = router.ask("GET", "/history", "").1;
    assert!(
        page.contains("\">🔧 ") && page.contains("odin: maintenance until "),
        "{page}"
    );
}

//! The page of an alert, the ways to it, and the filter of the history.

use serde_json::json;

use super::guards::{between, form, log_in};
use super::*;

/// Sends an alert of the shipped rules about a pool.
pub(super) fn send(
    router: &Router,
    name: &str,
    severity: &str,
    pool: &str,
    status: &str,
    minute: u8,
) {
    let mut alert = json!({
        "status": status, "startsAt": format!("2026-01-05T02:{minute:02}:00Z"), "fingerprint": format!("{name}{pool}"),
        "labels": {"alertname": name, "severity": severity, "instance": "odin", "job": "a", "pool": pool},
        "annotations": {"summary": format!("odin: pool {pool} has {name}"), "runbook_url": format!("/runbooks/{name}")},
    });
    if status == "resolved" {
        alert["endsAt"] = json!("2026-01-05T02:20:00Z");
        alert["annotations"]["evidence"] = json!("fault 1767579600 1767579600 pool");
    }
    let webhook = json!({"groupKey": format!("{name}{pool}"), "groupLabels": alert["labels"], "status": status, "alerts": [alert]});
    assert_eq!(
        router
            .ask_with("POST", "/v1/alertmanager", TOKEN, &webhook.to_string())
            .0,
        200
    );
}

/// The paths of the pages of alerts that a page links to.
fn links(router: &Router, path: &str) -> Vec<String> {
    between(
        &router.ask("GET", path, "").1,
        "href=\"/alert/",
        &['"', '#'],
    )
    .iter()
    .map(|rest| format!("/alert/{rest}"))
    .collect()
}

#[test]
fn every_list_leads_to_the_page_with_cause_consequences_and_filled_commands() {
    let router = Router::with_token("");
    send(
        &router,
        "ZfsPoolSuspended",
        "critical",
        "my pool",
        "firing",
        10,
    );
    send(
        &router,
        "ZfsDataErrors",
        "critical",
        "my pool",
        "firing",
        10,
    );
    router.until("/history", "has ZfsDataErrors");
    for list in ["/", "/wall", "/history?q=suspended"] {
        let page = router.ask("GET", &links(&router, list)[0], "").1;
        for part in [
            "<h1>odin: pool my pool has ZfsPoolSuspended</h1>",
            "zpool clear <var title=\"POOL\">&#39;my pool&#39;</var>",
            "Consequences",
        ] {
            assert!(page.contains(part), "{part} from {list}: {page}");
        }
    }
    let cause = &links(&router, "/")[0];
    let consequence = &links(&router, cause)[0];
    assert!(
        router
            .ask("GET", consequence, "")
            .1
            .contains("Look at its cause first")
    );
    assert_eq!(links(&router, consequence), std::slice::from_ref(cause));
    let (without_episode, _) = cause.rsplit_once('/').expect("has an episode");
    let moved = router.ask_with("GET", without_episode, "", "");
    assert!(
        moved.0 == 303 && format!("{moved:?}").contains(cause),
        "{moved:?}"
    );
    for path in [
        "/alert",
        "/alert/0",
        "/alert/0/1",
        "/alert/%22/1",
        &format!("{cause}0"),
    ] {
        assert_eq!(router.ask("GET", path, "").0, 404, "{path}");
    }
}

#[test]
fn a_person_can_be_on_an_alert_of_the_router_itself_but_cannot_silence_it() {
    let router = Router::with_token("login: false\n");
    assert_eq!(
        router
            .ask_with("POST", "/v1/alertmanager", TOKEN, "no webhook")
            .0,
        200
    );
    router.until("/", "cannot be read");
    let path = &links(&router, "/")[0];
    let page = router.ask("GET", path, "").1;
    assert!(
        page.contains("value=\"ack\"") && !page.contains("To silence"),
        "{page}"
    );
    let seen = between(&page, "name=\"seen\" value=\"", &['"']).concat();
    let press = |button: &str| {
        router.ask(
            "POST",
            path,
            &format!("{}&seen={seen}&do={button}", form(&page)),
        )
    };
    assert!(press("1w").1.contains("cannot be silenced"));
    assert!(press("ack").0 == 303 && router.ask("GET", "/", "").1.contains("somebody is on it"));
}

#[test]
fn only_a_browser_that_has_logged_in_is_on_it_and_can_take_that_back() {
    let router = Router::with_token("login: true\n");
    send(&router, "ZfsPoolDegraded", "critical", "tank", "firing", 10);
    let path = &links(&router, "/")[0];
    let page = router.ask("GET", path, "").1;
    assert!(
        page.contains("Log in to silence") && !page.contains("<button"),
        "{page}"
    );
    let (cookie, _) = log_in(&router, &format!("/login{path}"));
    let page = router.ask_with("GET", path, &cookie, "").2;
    let seen = format!(
        "seen={}",
        between(&page, "name=\"seen\" value=\"", &['"']).concat()
    );
    let body = |button: &str| format!("{}&{seen}&do={button}", form(&page));
    let is_on_it = || router.ask("GET", "/", "").1.contains("somebody is on it");
    let forged = format!("{}/99999999999/00", path.replace("/alert/", "/act/open/"));
    for (path, headers, body) in [
        (path, "", body("ack")),
        (path, &cookie, format!("{seen}&do=ack")),
        (&forged, "", body("ack")),
    ] {
        assert!(
            router.ask_with("POST", path, headers, &body).0 == 403 && !is_on_it(),
            "{path} {headers} {body}"
        );
    }
    assert!(router.ask_with("POST", path, &cookie, &body("ack")).0 == 303 && is_on_it());
    assert!(router.ask_with("POST", path, &cookie, &body("unack")).0 == 303 && !is_on_it());
    assert!(
        router
            .ask_with("POST", path, &cookie, &body("1w"))
            .2
            .contains("<code>alertmanagers</code> is missing")
    );
}

#[test]
fn the_page_of_the_newest_episode_keeps_its_name_and_runbook_after_the_end() {
    let router = Router::with_token("");
    send(
        &router,
        "ZfsPoolSuspended",
        "critical",
        "tank",
        "firing",
        10,
    );
    router.until("/metrics", r#"outcome="delivered"} 1"#);
    let path = links(&router, "/").remove(0);
    send(
        &router,
        "ZfsPoolSuspended",
        "critical",
        "tank",
        "resolved",
        10,
    );
    router.until("/v1/ledger", "new message: it is over");
    let page = router.ask("GET", &path, "").1;
    assert!(
        page.contains("pool tank has ZfsPoolSuspended</h1>")
            && page.contains("zpool clear <var")
            && !page.contains("left out"),
        "{page}"
    );
}

#[test]
fn the_history_filters_and_an_earlier_episode_keeps_its_page() {
    let router = Router::with_token("");
    send(&router, "ZfsPoolDegraded", "critical", "tank", "firing", 10);
    router.until("/metrics", r#"outcome="delivered"} 1"#);
    send(
        &router,
        "ZfsPoolDegraded",
        "critical",
        "tank",
        "resolved",
        10,
    );
    router.until("/v1/ledger", "new message: it is over");
    send(&router, "ZfsPoolDegraded", "critical", "tank", "firing", 30);
    for number in 0..31 {
        send(
            &router,
            "ZfsScrubOverdue",
            "warning",
            &format!("p{number}q"),
            "firing",
            10,
        );
    }
    router.until("/history", "p30q");
    for (query, count) in [
        ("", 30),
        ("severity=critical", 2),
        ("q=TANK+odin&state=ended", 1),
        ("q=scrub+p7q", 1),
        ("q=%25", 0),
        ("severity=info", 0),
    ] {
        assert_eq!(
            links(&router, &format!("/history?{query}")).len(),
            count,
            "{query}"
        );
    }
    let page = router.ask("GET", "/history?severity=warning", "").1;
    let older = between(&page, "href=\"/history?before", &['"'])
        .concat()
        .replace("&#38;", "&");
    assert!(
        page.contains("class=\"toned warning open\"")
            && links(&router, &format!("/history?before{older}")).len() == 1,
        "{page}"
    );
    let page = router.ask("GET", "/history", "").1;
    assert!(page.contains("aria-label=\"critical: 30\""), "{page}");

    let page = router
        .ask("GET", &links(&router, "/history?state=ended")[0], "")
        .1;
    assert!(
        page.contains("over after")
            && page.contains("<var title=\"POOL\">tank</var>")
            && !page.contains("<button"),
        "{page}"
    );
}

#[test]
fn each_command_of_the_action_has_a_line_of_its_own() {
    let router = Router::with_token("");
    let action = r#""action":"Run `ls <a>`, then `df -h`.","summary""#;
    let body = webhook("Tank").replace(r#""summary""#, action);
    let (code, ..) = router.ask_with("POST", "/v1/alertmanager", TOKEN, &body);
    assert_eq!(code, 200);
    let lines = "Run<br><code>ls &#60;a&#62;</code><br>then<br><code>df -h</code></p>";
    router.until(&links(&router, "/")[0], lines);
}

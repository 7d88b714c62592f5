//! `status` says "healthy" only while the router sees everything.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use serde_json::{Value, json};

use super::*;

fn status(router: &Router) -> Value {
    let (code, text) = router.command(&["status", "--json"]);
    assert_eq!(code, Some(0), "{text}");
    serde_json::from_str(&text).expect("is JSON")
}

fn post(router: &Router, name: &str) {
    assert_eq!(
        router
            .ask_with("POST", "/v1/alertmanager", TOKEN, &webhook(name))
            .0,
        200
    );
}

#[test]
fn the_state_follows_the_watchdog_the_hosts_and_the_alerts() {
    let is_up = Arc::new(AtomicBool::new(true));
    let seen = Arc::clone(&is_up);
    let series = |name: &str, host: &str, (key, text): (&str, &str), is_one: bool| {
        let labels =
            json!({"__name__": name, "job": "gjallarhorn-exporter", "instance": host, key: text});
        json!({"metric": labels, "value": [1.0, u8::from(is_one).to_string()]})
    };
    let prometheus = scrapes::answering(move |_| {
        vec![
            series(
                "up",
                "pi\u{1b}2",
                ("room", "attic"),
                seen.load(Ordering::SeqCst),
            ),
            series("up", "odin", ("room", "cellar"), true),
            series("gjallarhorn_build_info", "odin", ("version", "0.2.0"), true),
            series("gjallarhorn_role_active", "odin", ("role", "zfs"), true),
            series("gjallarhorn_role_active", "odin", ("role", "pi"), false),
        ]
    });
    let router = Router::with_token(&format!("prometheus: {prometheus}\n"));
    assert_eq!(router.ask("GET", "/v1/status", "").0, 401);
    assert_eq!(status(&router)["state"], "unknown");
    post(&router, "Watchdog");
    assert_eq!(status(&router)["state"], "healthy", "{}", status(&router));
    is_up.store(false, Ordering::SeqCst);
    assert_eq!(status(&router)["state"], "unknown");
    post(&router, "Tank");
    let faulty = status(&router);
    assert_eq!(
        [&faulty["state"], &faulty["open"][0]["severity"]],
        ["faulty", "critical"]
    );
    let (_, text) = router.command(&["status"]);
    for part in [
        "odin: Tank is gone",
        "  odin  up  0.2.0  zfs\n  pi 2  no answer\n",
        "was last proven",
    ] {
        assert!(text.contains(part), "{part} in\n{text}");
    }
}

#[test]
fn an_alertmanager_that_does_not_answer_is_a_problem() {
    let router = Router::with_token("alertmanagers: ['http://127.0.0.1:1']\n");
    let problems = status(&router)["problems"].to_string();
    assert!(problems.contains("its alerts are not known"), "{problems}");
}

#[test]
fn without_hosts_the_state_is_unknown_and_says_why() {
    let empty = format!("prometheus: {}\n", scrapes::answering(|_| Vec::new()));
    let broken = format!("prometheus: {}\n", scrapes::answering(|_| vec![json!(1)]));
    for (config, why) in [
        ("", "has no `prometheus`"),
        (&empty, "scrapes no exporter"),
        (&broken, "cannot be reached"),
    ] {
        let router = Router::with_token(config);
        post(&router, "Watchdog");
        let status = status(&router);
        assert!(
            status["state"] == "unknown" && status["problems"].to_string().contains(why),
            "{status}"
        );
    }
}

#[test]
fn a_host_is_one_line_and_the_watchdog_of_a_cluster_does_not_prove_its_path() {
    let prometheus = scrapes::answering(|_| {
        let series = |name: &str, job: &str, role: &str, value: &str| {
            let job = format!("gjallarhorn-exporter{job}");
            let labels = json!({"__name__": name, "job": job, "instance": "pi-5", "role": role});
            json!({"metric": labels, "value": [1.0, value]})
        };
        vec![
            series("up", "", "", "1"),
            series("up", "-quorum", "", "1"),
            series("up", "-backup", "", "0"),
            series("gjallarhorn_role_active", "", "pi", "1"),
            series("gjallarhorn_role_active", "-quorum", "quorum", "1"),
        ]
    });
    let router = Router::with_token(&format!(
        "prometheus: {prometheus}\nsenders: {{alertmanager: {{expect_rules: true}}}}\n"
    ));
    let path = "/v1/alertmanager/cluster";
    let (code, ..) = router.ask_with("POST", path, TOKEN, &webhook("Watchdog"));
    assert_eq!(code, 200);
    let (_, text) = router.command(&["status"]);
    for part in [
        "Hosts\n  pi-5  up    pi, quorum  (no answer: gjallarhorn-exporter-backup)\n\n",
        "was not proven",
    ] {
        assert!(text.contains(part), "{part} in\n{text}");
    }
    post(&router, "Watchdog");
    assert!(status(&router)["watchdog_age_seconds"].is_u64());
}

/// An Alertmanager with one alert that it has not sent, and which began at this time.
pub(super) fn alertmanager_with(starts_at: jiff::Timestamp) -> String {
    let alert = json!({
        "fingerprint": "a", "startsAt": starts_at.to_string(), "status": {"state": "active", "mutedBy": []},
        "labels": {"alertname": "Tank", "severity": "critical"}, "annotations": {"summary": "odin: Tank is gone"},
    });
    let groups = json!([{"receiver": {"name": "gjallarhorn"}, "alerts": [alert]}]);
    let address = scrapes::serving(move |head| {
        if head.contains("/alerts/groups") {
            groups.clone()
        } else {
            json!([])
        }
    });
    format!("alertmanagers: ['{address}']\n")
}

#[test]
fn a_new_alert_is_not_muted_and_one_that_stays_unsent_is() {
    for (minutes, is_muted, why) in [
        (0, false, "new, its message is on the way"),
        (7, true, "Alertmanager has not sent it"),
        (-60, true, "Alertmanager has not sent it"),
    ] {
        let start = jiff::Timestamp::now() - jiff::SignedDuration::from_mins(minutes);
        let router = Router::with_token(&alertmanager_with(start));
        let line = format!("odin: Tank is gone ({why})");
        router.until("/", &line);
        let page = router.ask("GET", "/", "").1;
        assert!(
            page.contains(if is_muted {
                "A muted alert fires"
            } else {
                "A new alert is coming"
            }),
            "{page}"
        );
        assert_eq!(page.contains("<h2>Muted"), is_muted, "{page}");
        let (_, text) = router.command(&["status"]);
        let heading = if is_muted { "Muted" } else { "Open" };
        assert!(
            text.starts_with("A ") && text.contains(&format!("\n\n{heading}\n  {line}")),
            "{text}"
        );
    }
}

/// Each host of several that went away together has an alert with the same words.
#[test]
fn alerts_with_the_same_line_are_printed_once() {
    let router = Router::with_token("");
    for name in ["Tank", "Usb"] {
        let body = webhook(name).replace("odin: Usb", "odin: Tank");
        let answer = router.ask_with("POST", "/v1/alertmanager", TOKEN, &body);
        assert_eq!(answer.0, 200);
    }
    post(&router, "Old");
    assert_eq!(status(&router)["open"].as_array().map(Vec::len), Some(3));
    let (_, text) = router.command(&["status"]);
    let lines = ["Tank is gone", "Old is gone"].map(|line| text.matches(line).count());
    assert_eq!(lines, [1, 1], "{text}");
}

#[test]
fn the_week_has_what_began_and_what_ended_on_the_page_in_the_text_and_as_json() {
    let router = Router::with_token("");
    post(&router, "Tank");
    post(&router, "Usb");
    let end = webhook("Usb").replace("firing", "resolved");
    let (code, ..) = router.ask_with("POST", "/v1/alertmanager", TOKEN, &end);
    assert_eq!(code, 200);

    let ended = "odin: Usb is gone (no longer reported after ";
    router.until("/", ended);
    let (_, text) = router.command(&["status"]);
    assert!(text.contains(ended), "{text}");
    let status = status(&router);
    let week = status["week"].as_array().expect("is a list");
    assert!(
        week.iter()
            .any(|one| one["standing"] == "no_longer_reported")
    );
    assert_eq!(status["verdict"], "critical");

    let (_, schema) = router.command(&["status", "--schema"]);
    let schema: Value = serde_json::from_str(&schema).expect("is JSON");
    let keys = |value: &Value| {
        value
            .as_object()
            .map(|all| Vec::from_iter(all.keys().cloned()))
    };
    assert_eq!(keys(&schema["properties"]), keys(&status));
}

#[test]
fn open_alerts_have_the_order_of_the_page() {
    let router = Router::with_token("");
    let names = ["ZfsPoolSuspended", "ZfsDataErrors", "MainsLost"];
    for (name, minute) in names.into_iter().zip([12, 11, 10]) {
        alert_page::send(&router, name, "critical", "tank", "firing", minute);
    }
    router.until("/", "has MainsLost");
    for text in [router.ask("GET", "/", "").1, router.command(&["status"]).1] {
        let places = names.map(|name| text.find(&format!("has {name}")));
        assert!(places[0].is_some() && places.is_sorted(), "{text}");
    }
}

#[test]
fn what_the_router_cannot_see_follows_the_title() {
    let broken = format!("prometheus: {}\n", scrapes::answering(|_| vec![json!(1)]));
    let router = Router::with_token(&broken);
    post(&router, "Tank");
    let (_, text) = router.command(&["status"]);
    let beginning = "1 critical.\nNo Watchdog alert has arrived.\nPrometheus cannot be reached";
    assert!(text.starts_with(beginning), "{text}");
}

#[test]
fn an_age_stands_apart_from_the_line() {
    let router = Router::with_token("");
    post(&router, "Tank");
    router.until("/", "look at it<br><small>Open for ");
    let (_, text) = router.command(&["status"]);
    assert!(text.contains("look at it (began "), "{text}");
}

#[test]
fn each_screen_has_the_same_title_and_reason() {
    let router = Router::with_token("");
    for (alert, verdict, title, reason) in [
        (
            None,
            "unknown",
            "Alerts may be missing",
            "No webhook has arrived",
        ),
        (
            Some("Watchdog"),
            "unknown",
            "Not everything is known",
            "has no `prometheus`",
        ),
        (Some("Tank"), "critical", "1 critical", "odin: Tank is gone"),
    ] {
        alert.into_iter().for_each(|name| post(&router, name));
        let json = status(&router);
        assert_eq!([&json["verdict"], &json["title"]], [verdict, title]);

        let pages = ["/", "/wall"].map(|path| router.ask("GET", path, "").1);
        let text = router.command(&["status"]).1;
        assert!(text.starts_with(title), "{text}");
        for shown in pages.iter().chain([&text, &json.to_string()]) {
            assert!(shown.contains(title) && shown.contains(reason), "{shown}");
        }
    }
}

#[test]
fn a_maintenance_of_the_whole_house_lasts_at_most_twelve_hours() {
    let router = Router::with_token("");
    let (code, text) = router.command(&["maintenance", "all", "13h"]);
    assert!(code != Some(0) && text.contains("at most 12h"), "{text}");
    assert_eq!(status(&router)["muted"], json!([]));

    let (_, text) = router.command(&["maintenance", "ALL", "12h"]);
    assert!(
        text.starts_with("No messages about the whole house for 12h."),
        "{text}"
    );
    router.until("/preview", "the alerts of the whole house are held back");
}

#[test]
fn the_title_is_not_green_above_a_sender_that_was_never_heard() {
    let router = Router::with_token("senders: {cluster: {silent_after: 1h}}\n");
    post(&router, "Watchdog");
    router.until("/", "No webhook has arrived from cluster yet.");
    router.until("/", "\"unknown\">Alerts may be missing</h1>");
}

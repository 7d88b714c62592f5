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

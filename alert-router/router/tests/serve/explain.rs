//! `status`, `explain` and the pages agree on why the phone is silent.

use serde_json::{Value, json};

use super::alert_page::send;
use super::guards::{between, form};
use super::*;

/// Waits until the open alert with these words is held for this reason, and everything says so in
/// the same words. The end of a hold may move between two questions.
fn all_say(router: &Router, words: &[&str], why: &str) {
    let ends = Instant::now() + LOAD_TIMEOUT;
    while let Err(answer) = agree(router, words, why) {
        assert!(Instant::now() < ends, "{why} is not in {answer}");
        std::thread::sleep(PAUSE);
    }
}

fn agree(router: &Router, words: &[&str], why: &str) -> Result<(), String> {
    let status = router.command(&["status", "--json"]).1;
    let json: Value = serde_json::from_str(&status).expect("is JSON");
    let mut open = json["open"].as_array().expect("a list").iter();
    let open = open.find(|open| {
        let line = open["line"].to_string();
        words.iter().all(|word| line.contains(word)) && open["hold"]["why"] == why
    });
    let open = open.ok_or(status)?;
    let [id, text] = [&open["id"], &open["hold"]["text"]].map(|one| one.as_str().expect("text"));

    let page = |path: &str| {
        let page = router.ask("GET", path, "").1;
        page.replace("&#39;", "'").replace("&#34;", "\"")
    };
    // There it stands below its cause.
    let listed = if why == "explained" {
        "explained by its cause"
    } else {
        text
    };
    let (in_status, on_page) = match why {
        "quiet_hours" => (", in ", ", in "),
        _ => (")\n", "</small>"),
    };
    let explained = router.command(&[&["explain"], words].concat()).1;
    for (answer, part) in [
        (
            router.command(&["status"]).1,
            format!(" ago, {text}{in_status}"),
        ),
        (explained, format!("  Held now: {text}.\n")),
        (
            page(&format!("/alert/{id}/1")),
            format!("Held now: {text}."),
        ),
        (page("/"), format!(", {listed}{on_page}")),
    ] {
        if !answer.contains(&part) {
            return Err(format!("{answer}, which lacks {part}"));
        }
    }
    Ok(())
}

/// The configuration of a target whose server closes each connection without an answer.
pub(super) fn failing_phone(folder: &Path) -> String {
    let server = TcpListener::bind("127.0.0.1:0").expect("binds");
    let url = format!("http://{}/alerts", server.local_addr().expect("an address"));
    std::thread::spawn(move || server.incoming().for_each(drop));

    let file = folder.join("topic");
    std::fs::write(&file, url).expect("writes");
    let file = file.display();
    format!("ntfy: {{phone: {{topic_url_file: {file}, allow_http: true}}}}\n")
}

#[test]
fn quiet_hours_are_named_everywhere_and_also_without_the_router() {
    let mut router = Router::with_token("");
    let hour = |later: i64| {
        let at = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(later);
        gjallarhorn_daemon::time::formatted(at.as_millisecond(), "%H:00")
    };
    let token = router.folder.path().join("token");
    router.end();
    router.configure(&format!(
        "timing: {{settle: 0s, quiet_hours: {}-{}}}\nendpoint: {{bearer_token_files: [{}]}}\n{}",
        hour(-2),
        hour(3),
        token.display(),
        failing_phone(router.folder.path())
    ));
    router.start();
    send(&router, "PoolWorn", "warning", "tank", "firing", 10);

    all_say(&router, &["odin", "tank"], "quiet_hours");
    for shown in [router.command(&["status"]).1, router.ask("GET", "/", "").1] {
        assert!(!shown.contains("Muted"), "{shown}");
    }
    let json = router.command(&["status", "--json"]).1;
    let json: Value = serde_json::from_str(&json).expect("is JSON");
    assert!(json["muted"][0].to_string().contains("(quiet hours until"));
    router.until("/history", "has not rung: quiet hours");
    let history = router.command(&["history", "--days", "9999"]).1;
    assert!(history.contains("(has not rung: quiet hours"), "{history}");
    let lately = router.command(&["explain"]).1;
    let held = "held:\n  odin: pool tank has PoolWorn (has not rung: quiet hours until ";
    assert!(
        lately.contains(held) && lately.contains("Open alerts: 1. `explain` with"),
        "{lately}"
    );

    // The command goes on asking at the address of the router.
    let (child, _) = router.running.as_mut().expect("runs");
    child.kill().and_then(|()| child.wait()).expect("ends");
    let (code, text) = router.command(&["explain", "odin"]);
    assert!(
        code == Some(0)
            && text.contains("  held: quiet hours")
            && text.contains("What holds an alert now is not known")
            && !text.contains("Held now"),
        "{text}"
    );
}

#[test]
fn so_are_a_maintenance_a_cause_and_the_wait_for_one() {
    let router = Router::with_token("");
    send(&router, "ZfsPoolSuspended", "critical", "usb", "firing", 10);
    send(&router, "ZfsDataErrors", "critical", "usb", "firing", 10);
    all_say(&router, &["ZfsDataErrors"], "explained");

    send(&router, "RouterDown", "warning", "none", "firing", 10);
    all_say(&router, &["RouterDown"], "awaits_cause");

    assert_eq!(router.command(&["maintenance", "odin", "30m"]).0, Some(0));
    send(&router, "PoolWorn", "critical", "tank", "firing", 10);
    all_say(&router, &["odin", "tank"], "maintenance");
    assert_eq!(router.ask("GET", "/v1/explain?what=odin", "").0, 401);
}

#[test]
fn a_power_cut_explains_no_website_that_was_down_before() {
    let router = Router::with_token("");
    send(&router, "WebsiteDown", "warning", "before", "firing", 0);
    send(&router, "MainsLost", "critical", "rack", "firing", 15);
    send(&router, "WebsiteDown", "warning", "after", "firing", 25);

    all_say(&router, &["after"], "explained");
    let (_, explained) = router.command(&["explain", "before"]);
    assert!(
        explained.contains("WebsiteDown") && !explained.contains("MainsLost"),
        "{explained}"
    );
}

#[test]
fn so_is_a_person_who_is_on_it() {
    let router = Router::with_token("login: false\n");
    send(&router, "PoolWorn", "critical", "tank", "firing", 10);
    router.until("/metrics", r#"outcome="delivered"} 1"#);
    let told = router.command(&["explain", "tank"]).1;
    assert!(told.contains("Nothing holds it now."), "{told}");

    let rest = between(&router.ask("GET", "/", "").1, "href=\"/alert/", &['"']).concat();
    let path = format!("/alert/{rest}");
    let page = router.ask("GET", &path, "").1;
    let seen = between(&page, "name=\"seen\" value=\"", &['"']).concat();
    let body = format!("{}&seen={seen}&do=ack", form(&page));
    assert_eq!(router.ask("POST", &path, &body).0, 303);

    all_say(&router, &["tank"], "muted");
}

#[test]
fn so_is_a_target_that_fails() {
    let folder = TempDir::new().expect("a folder");
    let router = Router::with_token(&failing_phone(folder.path()));
    send(&router, "PoolWorn", "critical", "tank", "firing", 10);
    all_say(&router, &["tank"], "delivery");
    router.until("/history", "has not rung: phone did not take the message");
}

/// A series about a pool of odin at the second 5000. A function drops the name.
fn series(name: &str, alert: &str, pool: &str, value: &str) -> Value {
    let mut labels = json!({"alertname": alert, "severity": "warning",
                            "instance": "odin", "job": "a", "pool": pool});
    if !name.is_empty() {
        labels["__name__"] = json!(name);
    }
    json!({"metric": labels, "value": [5000.0, value], "values": [[5000.0, value]]})
}

fn with_label(mut series: Value, name: &str, value: &str) -> Value {
    series["metric"][name] = json!(value);
    series
}

/// A Prometheus in which two faults wait, one by a rule of this project and one by a plain rule.
/// The alert about the pool `usb` fires, after a wait of 15 minutes. That about `old` ends now.
/// That about `new` fires too, but is not in `ALERTS`, as after a start of Prometheus.
fn prometheus() -> String {
    let lasted = "gjallarhorn:alert:lasted";
    let state = |pool, state| {
        let series = series("gjallarhorn:alert:state", "PoolWorn", pool, "1");
        with_label(series, "alert_state", state)
    };
    // The sample about `tank` is a minute old.
    let faults = [
        ("tank", "180", "4760"),
        ("usb", "2000", "3000"),
        ("old", "300", "4700"),
        ("new", "900", "4090"),
    ];
    let since = faults.map(|(pool, _, began)| series("", "PoolWorn", pool, began));
    let mut now =
        Vec::from(faults.map(|(pool, seconds, _)| series(lasted, "PoolWorn", pool, seconds)));
    now.extend([
        state("tank", "fault"),
        state("usb", "fault"),
        state("old", "healthy"),
        state("new", "fault"),
        series("ALERTS_FOR_STATE", "PoolWorn", "usb", "3900"),
        series("ALERTS_FOR_STATE", "Plain", "tank", "4880"),
        with_label(
            series("ALERTS", "PoolWorn", "usb", "1"),
            "alertstate",
            "firing",
        ),
    ]);
    // 2026-01-05 01:55 and 00:00.
    let began = [("usb", "1767578100"), ("tank", "1767571200")];
    let began = began.map(|(pool, at)| series("", "PoolWorn", pool, at));
    let rules = json!([
        {"name": "PoolWorn", "query": format!("a and {lasted} >= 900"), "duration": 0},
        {"name": "Plain", "query": "a >= 1", "duration": 550},
    ]);

    scrapes::serving(move |head| match head {
        _ if head.contains("/rules") => {
            json!({"data": {"groups": [{"interval": 60, "rules": rules}]}})
        }
        _ if head.contains("max_over_time") => json!({"data": {"result": []}}),
        _ if head.contains("/query_range") => json!({"data": {"result": began}}),
        _ if head.contains("timestamp") => json!({"data": {"result": since}}),
        _ => {
            let name = |one: &Value| {
                one["metric"]["__name__"]
                    .as_str()
                    .map(|name| name.replace(':', "%3A"))
            };
            let asked = now
                .iter()
                .filter(|one| name(one).is_some_and(|name| head.contains(&name)));
            json!({"data": {"result": Vec::from_iter(asked)}})
        }
    })
}

#[test]
fn a_subject_without_an_alert_has_what_is_pending_or_that_nothing_is() {
    let router = Router::with_token(&format!("prometheus: {}\n", prometheus()));
    let about = "instance odin, pool tank, severity warning";
    let pending = format!(
        "Pending in Prometheus:\n  \
         PoolWorn, {about}: seen for 4 min, fires in 11 min if it stays\n  \
         Plain, {about}: seen for 2 min, fires in 8 min if it stays\n\n\
         The router has no such alert open.\n"
    );
    assert_eq!(router.command(&["explain", "tank"]), (Some(0), pending));

    for (word, code, part) in [
        ("usb", 0, "Firing in Prometheus:\n  PoolWorn, "),
        ("usb", 0, "No such alert is pending"),
        ("new", 0, "Firing in Prometheus:\n  PoolWorn, "),
        ("new", 0, "No such alert is pending"),
        ("old", 1, "No such alert is pending"),
        ("thor", 1, "knows no alert with these words: thor\n"),
        (
            "thor",
            1,
            "may be the reason:\n  PoolWorn, instance odin, pool tank, severity warning (pending)\n  Plain, ",
        ),
    ] {
        let (exit, text) = router.command(&["explain", word]);
        assert!(exit == Some(code) && text.contains(part), "{text}");
    }

    send(&router, "PoolWorn", "warning", "usb", "firing", 10);
    router.until("/history", "pool usb");
    let began = "the fault began, and was pending for 15 min";
    let text = router.command(&["explain", "usb"]).1;
    assert!(
        text.contains(began) && !text.contains("Firing in"),
        "{text}"
    );
    let rest = between(
        &router.ask("GET", "/history", "").1,
        "href=\"/alert/",
        &['"'],
    )
    .concat();
    router.until(&format!("/alert/{rest}"), began);
}

#[test]
fn what_cannot_be_asked_is_not_known() {
    let broken = scrapes::serving(|_| json!(1));
    let empty = scrapes::answering(|_| Vec::new());
    for (config, part) in [
        (String::new(), "has no `prometheus`"),
        (format!("prometheus: {broken}\n"), "cannot be reached"),
        (format!("prometheus: {empty}\n"), "runs no alert rules"),
        (
            format!("alertmanagers: [{broken}]\n"),
            "What Alertmanager has is not known",
        ),
    ] {
        let (code, text) = Router::with_token(&config).command(&["explain", "odin"]);
        assert!(
            code == Some(1) && text.contains(part) && !text.contains("Nothing is pending"),
            "{text}"
        );
    }
}

#[test]
fn an_alert_that_alertmanager_has_not_sent_is_found_by_its_name() {
    let router = Router::with_token(&status::alertmanager_with(jiff::Timestamp::now()));
    let (code, text) = router.command(&["explain", "tank"]);
    let line = "Firing in Alertmanager:\n  odin: Tank is gone (not sent to the router yet)\n";
    assert!(code == Some(0) && text.starts_with(line), "{text}");
}

#[test]
fn an_alert_that_a_route_drops_says_so() {
    let router = Router::with_token("routes: {routes: [{match: [pool=tank], drop: true}]}\n");
    send(&router, "PoolWorn", "warning", "tank", "firing", 10);
    router.until("/v1/ledger", "Unrouted");
    let (code, text) = router.command(&["explain", "PoolWorn"]);
    assert!(
        code == Some(0) && text.contains("a route drops it"),
        "{text}"
    );
}

#[test]
fn a_unit_that_the_line_of_its_message_only_counts_is_found_after_its_end() {
    let router = Router::with_token("");
    for status in ["firing", "resolved"] {
        let units = [
            "taken.socket",
            "daemon.service",
            "agent.service",
            "monthly.service",
        ];
        let alerts = units.map(|name| {
            json!({
                "status": status, "startsAt": "2026-01-05T02:10:00Z", "fingerprint": name,
                "labels": {"alertname": "UnitFailed", "severity": "critical", "instance": "pi-2", "name": name},
                "annotations": {"summary": format!("pi-2: {name} failed and does not run. See its log")},
            })
        });
        let body = json!({"groupKey": "units", "alerts": alerts}).to_string();
        assert_eq!(
            router.ask_with("POST", "/v1/alertmanager", TOKEN, &body).0,
            200
        );
        router.until("/history", "and 2 more");
    }

    router.until("/history", "no longer reported");
    let (code, text) = router.command(&["explain", "monthly.service"]);
    assert_eq!(code, Some(0), "{text}");
}

#[test]
fn a_start_of_the_router_is_the_reason_for_a_late_arrival() {
    let router = Router::with_token("");
    send(&router, "PoolWorn", "warning", "tank", "firing", 10);
    router.until("/history", "after it fired: the router did not run until ");
}

#[test]
fn an_alert_that_fired_only_in_prometheus_is_told_with_its_times() {
    let now = jiff::Timestamp::now().as_second();
    let fired = move |pool: &str, minutes_ago: &[i64]| {
        let mut series = with_label(series("", "PoolWorn", pool, "1"), "alertstate", "firing");
        let values = minutes_ago.iter().map(|ago| now - ago * 60);
        let values = values.map(|at| json!([at, at.to_string()]));
        series["values"] = values.collect();
        series
    };
    let prometheus = scrapes::serving(move |head| {
        let all = [("tank", &[90, 89, 87, 30, 29][..]), ("usb", &[30, 29])];
        let result = match head {
            _ if head.contains("min_over_time") || head.contains("max_over_time") => {
                let asked = all
                    .iter()
                    .filter(|(pool, _)| head.contains("1d") || head.contains(pool));
                asked.map(|(pool, minutes)| fired(pool, minutes)).collect()
            }
            _ if head.contains("timestamp") => Vec::new(),
            _ => vec![
                json!({"metric": {"alertname": "Watchdog", "alertstate": "firing"}, "value": [1, "1"]}),
            ],
        };
        json!({"data": {"result": result}})
    });
    let router = Router::with_token(&format!("prometheus: {prometheus}\n"));
    send(&router, "PoolWorn", "warning", "usb", "firing", 10);
    router.until("/history", "pool usb");

    let (code, text) = router.command(&["explain", "tank"]);
    assert!(
        code == Some(0) && text.contains("never reached the router"),
        "{text}"
    );
    let lines = Vec::from_iter(text.lines().filter(|line| line.contains("pool tank")));
    assert_eq!(lines.len(), 2, "{text}");
    let clock = |ago: i64| gjallarhorn_daemon::time::formatted((now - ago * 60) * 1000, "%H:%M");
    for (line, (from, until)) in lines.iter().zip([(30, 29), (90, 87)]) {
        assert!(
            line.contains(&format!("{} to ", clock(from))) && line.ends_with(&clock(until)),
            "{text}"
        );
    }

    let text = router.command(&["explain", "usb"]).1;
    assert!(
        !text.contains("never reached") && text.starts_with("odin: pool usb"),
        "{text}"
    );
    let page = router.ask("GET", "/history?host=thor", "").1;
    assert!(
        page.contains("fired only in Prometheus") && page.contains("explain thor"),
        "{page}"
    );
}

#[test]
fn each_ups_of_a_message_is_found_and_named_after_its_end() {
    let router = Router::with_token("");
    let tell = |statuses: [&str; 2]| {
        let alerts = ["desk", "rack"].into_iter().zip(statuses).map(|(ups, status)| {
            json!({
                "status": status, "startsAt": "2026-01-05T02:10:00Z", "fingerprint": ups,
                "endsAt": if status == "resolved" { "2026-01-05T02:20:00Z" } else { "0001-01-01T00:00:00Z" },
                "labels": {"alertname": "MainsLost", "severity": "critical", "ups": ups},
                "annotations": {"summary": format!("{ups}: power cut, on battery"),
                                "evidence": format!("fault 1767579600 1767579600 {ups}")},
            })
        });
        let body = json!({"groupKey": "mains", "alerts": Vec::from_iter(alerts)}).to_string();
        assert_eq!(
            router.ask_with("POST", "/v1/alertmanager", TOKEN, &body).0,
            200
        );
    };
    let until = |part: &str| {
        let ends = Instant::now() + LOAD_TIMEOUT;
        loop {
            let text = router.command(&["explain", "rack", "power"]).1;
            if text.contains(part) {
                return;
            }
            assert!(Instant::now() < ends, "{part} is not in {text}");
            std::thread::sleep(PAUSE);
        }
    };

    tell(["firing", "firing"]);
    router.until("/history", "also rack");
    tell(["firing", "resolved"]);
    until("  rack: power cut (over)\n");
    router.until("/history", "desk: power cut, also rack");
    tell(["resolved", "resolved"]);
    until("  rack: MainsLost ended\n");
}

#[test]
fn a_message_that_the_preview_has_forgotten_in_a_restart_is_no_fault() {
    let mut router = Router::with_token("");
    send(&router, "PoolWorn", "critical", "usb", "firing", 10);
    router.until("/preview", "pool usb");
    router.end();

    router.start();
    send(&router, "PoolWorn", "critical", "usb", "resolved", 10);
    router.until("/preview", "pool usb");
    // A clean end writes all to the ledger.
    router.end();
    router.start();

    let text = router.command(&["explain"]).1;
    assert!(text.contains("nothing went wrong"), "{text}");
}

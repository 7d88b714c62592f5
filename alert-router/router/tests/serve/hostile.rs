//! Labels and annotations stay text on every page.

use gjallarhorn_daemon::access::key::Key;
use serde_json::{Value, json};

use super::guards::between;
use super::*;

const HOSTILE: &str = "\"'><x-evil>&amp;";
/// The same as text.
const ESCAPED: &str = "&#34;&#39;&#62;&#60;x-evil&#62;&#38;amp;";

/// A webhook in which everything that a page may show is hostile.
fn hostile(name: &str, state: &str, now: i64) -> Value {
    let alert = json!({
        "status": "firing", "startsAt": "2026-01-05T02:10:00Z", "fingerprint": name, "generatorURL": format!("http://a.b/{HOSTILE}"),
        "labels": {"alertname": name, "severity": "critical", "instance": HOSTILE, "pool": HOSTILE, HOSTILE: "a"},
        "annotations": {
            "summary": format!("{HOSTILE}: {HOSTILE} is broken"), "description": HOSTILE, "action": format!("{HOSTILE} `{HOSTILE}`"),
            "runbook_url": format!("http://a.b/{HOSTILE}"), "evidence": format!("{state} {now} {} {}", now - 600, name.len()),
        },
    });
    json!({"groupKey": name, "groupLabels": {"alertname": name}, "alerts": [alert]})
}

#[test]
#[expect(clippy::disallowed_methods, reason = "the router uses the same clock")]
fn hostile_labels_stay_text_on_every_page() {
    let router = Router::with_token("external_url: http://pi.lan\nlogin: false\n");
    let now = jiff::Timestamp::now().as_second();
    let cause = hostile("ZfsPoolSuspended", "fault", now);
    let consequence = [
        hostile("ZfsDataErrors", "fault", now),
        hostile("ZfsDataErrors", "no_data", now + 1),
    ];
    for webhook in [&cause, &hostile(HOSTILE, "fault", now)]
        .into_iter()
        .chain(&consequence)
    {
        assert_eq!(
            router
                .ask_with("POST", "/v1/alertmanager", TOKEN, &webhook.to_string())
                .0,
            200
        );
    }
    router.until("/history", "unknown since ");
    router.until("/preview", "is broken");

    let group = between(&router.ask("GET", "/", "").1, "href=\"/close/", &['"'])[0].to_owned();
    let key = Key::read(&router.state()).expect("the key of links");
    let signed = ["ack", "silence", "close", "open"].map(|action| {
        let path = format!("{action}/{group}/{}", now + 3600);
        format!("/act/{path}/{}", key.sign(&path))
    });
    let close = format!("/close/{group}");
    let (alert, filtered) = (
        format!("/alert/{group}"),
        "/history?q=%22%27%3E%3Cx-evil%3E%26amp%3B",
    );
    let paths = [
        "/",
        "/wall",
        "/wall?part=1",
        "/history",
        filtered,
        "/preview",
        &close,
        &alert,
    ];
    let mut pages: Vec<_> = paths
        .into_iter()
        .chain(signed.iter().map(String::as_str))
        .map(|path| (path, router.ask("GET", path, "").1))
        .collect();
    let file = router.folder.path().join("webhook.json");
    std::fs::write(&file, cause.to_string()).expect("writes");
    pages.push((
        "mail",
        router
            .command(&["render", &file.display().to_string(), "--target", "html"])
            .1,
    ));
    for (name, page) in pages {
        assert!(
            page.contains(ESCAPED) && !page.contains("<x-evil"),
            "{name}: {page}"
        );
    }

    // These take their text from the request, and show only the name of a host or the digits of a
    // code.
    let typed = "%22%27%3E%3Cx-evil%3E";
    for (method, path) in [
        ("GET", format!("/maintenance?host={typed}")),
        ("POST", "/login".to_owned()),
    ] {
        let (status, page) = router.ask(
            method,
            &path,
            &if method == "POST" {
                format!("code={typed}")
            } else {
                String::new()
            },
        );
        let expected = if method == "POST" { 403 } else { 200 };
        assert!(
            status == expected && !page.contains("x-evil"),
            "{path}: {page}"
        );
    }
}

#[test]
fn status_lists_thousands_of_open_groups() {
    let router = Router::with_token("");
    for number in 0..2000 {
        let body = webhook(&format!("Tank{number}"));
        let (status, ..) = router.ask_with("POST", "/v1/alertmanager", TOKEN, &body);
        assert_eq!(status, 200);
    }
    for command in [&["status"][..], &["status", "--json"]] {
        let (code, text) = router.command(command);
        assert_eq!(code, Some(0), "{text}");
        assert!(text.matches("is gone").count() >= 2000);
    }
}

//! A sender with the wrong token.

use serde_json::{Value, json};

use super::*;

#[test]
fn a_refused_token_is_told_once_and_ends_when_the_sender_is_accepted() {
    let mut router = Router::with_token("");
    for _ in 0..100 {
        let wrong = "Authorization: Bearer planted-mistake\r\n";
        assert_eq!(
            router
                .ask_with("POST", "/v1/alertmanager", wrong, &webhook("Tank"))
                .0,
            401
        );
    }
    router.until("/preview", "🔴 alertmanager: its token is refused");
    for path in ["/", "/wall"] {
        let page = router.ask("GET", path, "").1;
        assert!(
            page.contains("The token of alertmanager (127.0.0.1) is refused"),
            "{page}"
        );
        assert!(
            !page.contains("No webhook has arrived") && !page.contains("planted"),
            "{page}"
        );
    }
    router.end();
    router.start();
    assert!(
        router
            .command(&["explain"])
            .1
            .contains("its token is refused")
    );
    assert_eq!(
        router
            .ask("GET", "/v1/ledger", "")
            .1
            .matches(r#""kind":"webhook""#)
            .count(),
        1
    );
    assert_eq!(
        router
            .ask_with("POST", "/v1/alertmanager", TOKEN, r#"{"alerts":[]}"#)
            .0,
        200
    );
    router.until("/preview", "✅ alertmanager: its token is accepted");
    router.until("/", "its token is refused (over after ");
    router.end();
    router.start();
    assert!(
        router
            .ask("GET", "/wall", "")
            .1
            .contains("No Watchdog alert has arrived"),
        "an old webhook proves nothing"
    );
}

#[test]
fn only_accepted_webhooks_count_as_arrived() {
    let router = Router::with_token("senders: {home: {silent_after: 1h}}\n");
    let report = || {
        serde_json::from_str::<Value>(&router.ask_with("GET", "/v1/senders", TOKEN, "").2)
            .expect("JSON")
    };
    assert_eq!(router.ask("GET", "/v1/senders", "").0, 401);
    assert_eq!(report()["senders"], json!([]));
    assert!(
        router
            .ask("GET", "/", "")
            .1
            .contains("No webhook has arrived"),
        "it is only expected"
    );
    router.ask_with("POST", "/v1/alertmanager/home", TOKEN, &webhook("Tank"));
    let home = report()["senders"][0].clone();
    assert!(
        home["webhook_age_seconds"].is_u64() && home["watchdog_age_seconds"].is_null(),
        "{home}"
    );
    router.ask_with("POST", "/v1/alertmanager/home", TOKEN, &webhook("Watchdog"));
    router.ask("POST", "/v1/alertmanager/home", "");
    let home = report()["senders"][0].clone();
    assert_eq!(
        home["receivers"][0]["watchdogs"][0]["fingerprint"],
        "Watchdog"
    );
    assert!(
        home["watchdog_age_seconds"].is_u64() && home["refused"]["count"] == 1,
        "{home}"
    );
}

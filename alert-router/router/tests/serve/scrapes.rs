//! The router asks Prometheus before it believes the end of another project's alert.

use serde_json::json;

use super::*;

/// A Prometheus with the targets odin, which is down, and thor, which is up.
fn prometheus() -> String {
    let series = |host: &str, value: &str| json!({"metric": {"job": "kubelet", "instance": host}, "value": [1.0, value]});
    answering(move |query| match query {
        query if query.starts_with("up ") => vec![series("odin", "0"), series("thor", "1")],
        query if query.contains("up") => vec![series("thor", "1")],
        _ => Vec::new(),
    })
}

/// The URL of a Prometheus that answers each query with these series. It has one rule.
pub(super) fn answering(
    result: impl Fn(&str) -> Vec<serde_json::Value> + Send + 'static,
) -> String {
    serving(move |head| {
        if head.contains("/api/v1/rules") {
            return json!({"data": {"groups": [{"rules": [{"name": "VolumeFull"}]}]}});
        }
        let result = result(head.split_once("query=").map_or("", |(_, query)| query));
        json!({"status": "success", "data": {"resultType": "vector", "result": result}})
    })
}

/// The URL of a server that answers the head of each request with JSON.
pub(super) fn serving(body: impl Fn(&str) -> serde_json::Value + Send + 'static) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("binds");
    let address = listener.local_addr().expect("has an address");
    std::thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            let mut reader = BufReader::new(stream);
            let head: String = reader
                .by_ref()
                .lines()
                .map_while(Result::ok)
                .take_while(|line| !line.is_empty())
                .collect();
            let answer = body(&head).to_string();
            let head = format!(
                "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {}",
                answer.len()
            );
            let _ = write!(reader.get_mut(), "{head}\r\n\r\n{answer}");
        }
    });
    format!("http://{address}")
}

#[test]
fn an_alert_whose_target_is_down_stays_open_also_over_a_crash() {
    let mut router = Router::with_token(&format!("prometheus: {}\n", prometheus()));
    for (status, host) in [
        ("firing", "odin"),
        ("firing", "thor"),
        ("resolved", "odin"),
        ("resolved", "thor"),
    ] {
        let alert = json!({
            "status": status, "startsAt": "2026-01-05T02:10:00Z", "fingerprint": host,
            "labels": {"alertname": "VolumeFull", "severity": "critical", "job": "kubelet", "instance": host},
            "annotations": {"summary": format!("{host}: volume has 1% left")},
        });
        let body = json!({"groupKey": host, "groupLabels": {"instance": host}, "alerts": [alert]});
        assert_eq!(
            router
                .ask_with("POST", "/v1/alertmanager", TOKEN, &body.to_string())
                .0,
            200
        );
    }
    router.until("/", "1 critical");
    // The page shows an event while it is written. A later webhook is answered after its commit.
    let later = router.ask_with("POST", "/v1/alertmanager", TOKEN, &webhook("Tank"));
    assert_eq!(later.0, 200);
    router.kill();
    router.start();
    let page = router.ask("GET", "/", "").1;
    assert!(
        page.contains("odin: volume has 1% left") && !page.contains("thor: volume"),
        "{page}"
    );
}

//! The client against an API server that behaves and misbehaves.

use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::json;

use super::testing::{ApiServer, page, response};
use gjallarhorn_client::ErrorKind;

use super::parse::Metadata;
use super::*;

const BACKUPS: Resource = Resource {
    group: "velero.io",
    version: "v1",
    name: "backups",
    part_of: "Velero",
};

/// So many objects with nothing but a name.
fn objects(count: usize) -> Vec<serde_json::Value> {
    let object = |number| json!({"name": format!("backup-{number}"), "creationTimestamp": "2026-11-24T06:57:02Z"});
    (0..count).map(object).collect()
}

fn list(server: &ApiServer, selection: Selection<'_>) -> Result<Vec<Metadata>, Failure> {
    let folder = tempfile::tempdir().unwrap();
    ask(Some(&server.kubeconfig(folder.path())), async |api| {
        api.list(&BACKUPS, selection).await
    })
}

/// The failure of a list that is answered with `answer`, in words.
fn failure(answer: String) -> (FailureKind, String) {
    let server = ApiServer::start(move |_| answer.clone());
    let failure = list(&server, Selection::default()).unwrap_err();
    let text = gjallarhorn_service::failure::chain(&failure);
    assert!(!text.contains("planted-token"), "{text}");
    (failure.kind, text)
}

#[test]
fn a_long_list_is_read_page_by_page() {
    let objects = objects(5000);
    let server = ApiServer::start(move |target| response(200, &page(&objects, target).to_string()));
    let selection = Selection {
        namespace: Some("velero"),
        selector: "backup in (yes, daily)",
    };
    let found = list(&server, selection).unwrap();
    assert_eq!(
        (found.len(), found[4999].name.as_str()),
        (5000, "backup-4999")
    );
    let requests = server.requests();
    assert_eq!(requests.len(), 50);
    let path = "GET /apis/velero.io/v1/namespaces/velero/backups?limit=100&labelSelector=backup%20in%20%28yes%2C%20daily%29";
    assert!(
        requests[0].starts_with(&format!("{path} HTTP/1.1\r\n")),
        "{}",
        requests[0]
    );
    assert!(
        requests[1].starts_with(&format!("{path}&continue=100 ")),
        "{}",
        requests[1]
    );
    assert!(
        requests
            .iter()
            .all(|request| request.contains("authorization: Bearer planted-token-8391\r\n"))
    );
}

#[test]
fn a_list_that_expired_is_begun_anew_and_not_for_ever() {
    let (objects, asked) = (objects(250), AtomicUsize::new(0));
    let gone = || {
        response(
            410,
            r#"{"kind": "Status", "message": "The provided continue parameter is too old"}"#,
        )
    };
    let server = ApiServer::start(move |target| match asked.fetch_add(1, Ordering::Relaxed) {
        2 => gone(),
        _ => response(200, &page(&objects, target).to_string()),
    });
    assert_eq!(list(&server, Selection::default()).unwrap().len(), 250);
    assert_eq!(server.requests().len(), 6);

    let (kind, text) = failure(gone());
    assert!(
        kind == FailureKind::Refused && text.contains("forgets the list"),
        "{text}"
    );
}

#[test]
fn a_refusal_says_what_to_do() {
    // From kube-apiserver 1.32.13, shortened.
    let message = r#"backups.velero.io is forbidden: User \"system:serviceaccount:default:nobody\" cannot list resource"#;
    let status = |code: u16, message: &str| {
        response(
            code,
            &format!(r#"{{"kind": "Status", "message": "{message}"}}"#),
        )
    };
    for (answer, kind, words) in [
        (
            status(401, "Unauthorized"),
            FailureKind::Denied,
            "Unauthorized: the token or the client certificate is not accepted",
        ),
        (
            status(403, message),
            FailureKind::Denied,
            "User \"system:serviceaccount:default:nobody\" cannot list",
        ),
        (
            status(403, message),
            FailureKind::Denied,
            "run `kubectl apply -f deploy/kubernetes/backup-rbac.yaml`, or allow it: apiGroups: [velero.io], resources: \
             [backups], verbs: [get, list]",
        ),
        (
            response(404, "404 page not found\n"),
            FailureKind::Absent,
            "is Velero installed there?",
        ),
        (response(503, ""), FailureKind::Refused, "status 503"),
        (response(302, ""), FailureKind::Refused, "status 302"),
    ] {
        let (found, text) = failure(answer);
        assert!(
            found == kind && text.starts_with("list backups.velero.io: ") && text.contains(words),
            "{text}"
        );
    }
}

#[test]
fn a_name_that_cannot_be_looked_up_is_a_fault_like_a_closed_port() {
    assert_eq!(
        [ErrorKind::Dns, ErrorKind::Connect].map(failure_kind),
        [FailureKind::Refused; 2]
    );
}

#[test]
fn half_an_answer_is_no_list() {
    let whole = response(200, r#"{"items": [], "metadata": {}}"#);
    assert_eq!(
        failure(whole[..whole.len() - 5].to_owned()).0,
        FailureKind::Refused
    );
    for body in ["", "{}", r#"{"items": ["#, "<html>a proxy</html>"] {
        assert_eq!(
            failure(response(200, body)).0,
            FailureKind::Malformed,
            "{body}"
        );
    }
}

#[test]
fn a_list_without_an_end_is_given_up() {
    let page = json!({"items": objects(1000), "metadata": {"continue": "more"}}).to_string();
    assert_eq!(failure(response(200, &page)).0, FailureKind::Oversized);
}

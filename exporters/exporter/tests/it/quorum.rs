//! `safe-to-stop` and the HTTP paths of the quorum role, on a machine that cannot reach the other
//! members.

use std::fs;
use std::path::Path;

use crate::program::{Service, run};

/// A node without its key. Its files still list the members.
fn machine() -> tempfile::TempDir {
    let root = tempfile::tempdir().expect("a folder");
    let backend = root
        .path()
        .join("var/snap/microk8s/current/var/kubernetes/backend");
    fs::create_dir_all(&backend).expect("a folder");
    fs::write(
        backend.join("info.yaml"),
        "Address: 10.0.0.1:19001\nID: 1\nRole: 0\n",
    )
    .expect("written");
    fs::write(
        backend.join("cluster.yaml"),
        "- Address: 10.0.0.1:19001\n  ID: 1\n  Role: 0\n",
    )
    .expect("written");
    root
}

fn flags(root: &Path) -> Vec<String> {
    let folder = root.display().to_string();
    [
        "--role",
        "quorum",
        "--root",
        &folder,
        "--state-dir",
        &folder,
    ]
    .map(String::from)
    .to_vec()
}

#[test]
fn an_unknown_answer_has_exit_code_3() {
    let root = machine();
    let ran = run(&[
        flags(root.path()),
        vec!["safe-to-stop".into(), "10.0.0.1".into()],
    ]
    .concat());
    let why = "Cannot tell whether 10.0.0.1 can be stopped: the members cannot be asked: read ";
    assert!(
        ran.code == 3 && ran.out.starts_with(why) && ran.out.contains("cluster.crt: absent"),
        "{}{}",
        ran.out,
        ran.err
    );
}

#[test]
fn a_service_answers_over_http() {
    let root = machine();
    let service = Service::start(&flags(root.path()));
    service.ready();
    let (status, body) = service.ask("GET", "/v1/safe-to-stop?node=10.0.0.1");
    assert_eq!(status, "HTTP/1.1 503 Service Unavailable");
    let answer: serde_json::Value = serde_json::from_str(&body).expect("JSON");
    assert_eq!(
        (&answer["answer"], &answer["exit_code"]),
        (&"cannot-tell".into(), &3.into()),
        "{body}"
    );
    assert_eq!(service.ask("GET", "/v1/quorum").0, "HTTP/1.1 200 OK");
    assert_eq!(
        service.ask("GET", "/v1/nothing").0,
        "HTTP/1.1 404 Not Found"
    );
    assert!(service.page().contains(
        "quorum_view_authority{cluster=\"microk8s\",backend=\"dqlite\",source=\"file\"} 1"
    ));

    // The verb asks the service and prints its answer.
    let asked = [
        "safe-to-stop",
        "10.0.0.1",
        "--web.listen-address",
        &service.address.to_string(),
    ];
    let ran = run(&asked);
    assert_eq!(
        (ran.code, ran.out.trim()),
        (3, answer["sentence"].as_str().expect("a sentence")),
        "{}",
        ran.err
    );
}

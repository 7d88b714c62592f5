//! Pings to the real service, as curl and the clients of healthchecks.io send them.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::time::{Duration, Instant};

use crate::program::{Service, run};

const KEY: &str = "2f1c0a9be43d57868b1d0c6e5f7a9312";

/// A service with two targets that take pings, its state, and its configuration.
fn start(pings: bool) -> (Service, tempfile::TempDir) {
    let folder = tempfile::tempdir().expect("a folder");
    let path = |name: &str| folder.path().join(name).display().to_string();
    std::fs::write(path("key"), format!("{KEY}\n")).expect("written");
    let pings = if pings {
        format!("pings: {{key-file: {}}}, ", path("key"))
    } else {
        String::new()
    };
    let targets =
        "targets: {photos: {runs: {}}, pg dump: {runs: {}}, other: {files: {newest-in: /tmp}}}";
    std::fs::write(
        path("config.yaml"),
        format!("backup: {{{pings}{targets}}}\n"),
    )
    .expect("written");
    let service = Service::start(&[
        "--role",
        "backup",
        "--config",
        &path("config.yaml"),
        "--state-dir",
        &path("state"),
    ]);
    service.ready();
    (service, folder)
}

/// Status and body of the answer to a request with a body.
fn post(service: &Service, path: &str, body: &[u8]) -> String {
    let mut stream = TcpStream::connect(service.address).expect("it listens");
    stream
        .set_read_timeout(Some(Duration::from_secs(30)))
        .expect("a deadline");
    let length = body.len();
    write!(stream, "POST {path} HTTP/1.1\r\nHost: test\r\nConnection: close\r\nContent-Length: {length}\r\n\r\n")
        .and_then(|()| stream.write_all(body))
        .expect("it reads");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("it answers");
    answer
}

/// Waits until the page has this part.
fn until(service: &Service, part: &str) {
    let end = Instant::now() + Duration::from_secs(30);
    while !service.page().contains(part) {
        assert!(Instant::now() < end, "no {part} in {}", service.page());
    }
}

#[test]
fn a_job_that_pings_is_seen_at_once() {
    let (service, folder) = start(true);
    let ping = |method: &str, rest: &str| service.ask(method, &format!("/ping/{KEY}/{rest}"));
    assert_eq!(
        ping("GET", "photos/start"),
        ("HTTP/1.1 200 OK".to_owned(), "OK".to_owned())
    );
    until(
        &service,
        "backup_running_since_timestamp_seconds{target=\"photos\",item=\"\"} ",
    );
    assert_eq!(ping("HEAD", "photos/0").0, "HTTP/1.1 200 OK");
    until(
        &service,
        "backup_last_result{target=\"photos\",item=\"\",result=\"ok\"} 1",
    );
    assert!(
        !service
            .page()
            .contains("backup_running_since_timestamp_seconds{target=\"photos\"")
    );
    // The log of a job may be long.
    let answer = post(
        &service,
        &format!("/ping/{KEY}/pg%20dump/fail"),
        &[b'x'; 200_000],
    );
    assert!(answer.starts_with("HTTP/1.1 200 OK"), "{answer}");
    until(
        &service,
        "backup_last_result{target=\"pg dump\",item=\"\",result=\"failed\"} 1",
    );
    let state = folder.path().join("state").display().to_string();
    let config = folder.path().join("config.yaml").display().to_string();
    // The verb writes beside the pings.
    let ran = run(&[
        "run",
        "--state-dir",
        &state,
        "--config",
        &config,
        "--target",
        "pg dump",
        "true",
    ]);
    assert_eq!((ran.code, ran.err.as_str()), (0, ""));
    assert_eq!(
        std::fs::read_dir(folder.path().join("state/runs/pg%20dump"))
            .expect("the records")
            .count(),
        3,
        "two records, and the last lines of the first"
    );
}

#[test]
fn who_has_not_the_key_learns_nothing_and_changes_nothing() {
    let (service, folder) = start(true);
    let (without, _folder) = start(false);
    let nothing = service.ask("GET", "/nothing");
    assert_eq!(nothing.0, "HTTP/1.1 404 Not Found");
    let long = "a".repeat(8000);
    for key in [
        "x",
        "",
        &KEY[1..],
        &KEY.to_uppercase(),
        &format!("{KEY}0"),
        &long,
        "%00",
        "..",
    ] {
        for rest in ["photos", "photos/start", "nobody", "photos/999"] {
            assert_eq!(
                service.ask("GET", &format!("/ping/{key}/{rest}")),
                nothing,
                "{key}/{rest}"
            );
        }
    }
    assert_eq!(without.ask("GET", &format!("/ping/{KEY}/photos")), nothing);
    assert!(!folder.path().join("state/runs").exists());
}

#[test]
fn a_ping_that_is_wrong_is_told_why() {
    let (service, folder) = start(true);
    let ping = |method: &str, rest: &str| {
        let (status, body) = service.ask(method, &format!("/ping/{KEY}/{rest}"));
        (
            status
                .split(' ')
                .nth(1)
                .map(str::to_owned)
                .unwrap_or_default(),
            body,
        )
    };
    for (method, rest, status, part) in [
        ("GET", "nobody", "404", "there are: pg%20dump, photos"),
        ("GET", "other", "404", "no such target"),
        ("GET", "%2e%2e%2fetc", "404", "no such target"),
        (
            "GET",
            "photos/../../etc",
            "400",
            "expected nothing after the target",
        ),
        ("GET", "photos/256", "400", "an exit code"),
        ("GET", "photos?rid=1", "400", "rid must be a UUID"),
        ("DELETE", "photos", "405", "use GET"),
    ] {
        let (found, body) = ping(method, rest);
        assert!(
            found == status && body.contains(part),
            "{method} {rest}: {found} {body}"
        );
    }
    assert!(!folder.path().join("state/runs").exists());
    let statuses: Vec<String> = (0..70).map(|_| ping("GET", "photos/log").0).collect();
    assert_eq!(
        statuses.iter().filter(|status| *status == "200").count(),
        60
    );
    assert_eq!(ping("GET", "photos").0, "429");
    assert_eq!(
        ping("GET", "pg%20dump").0,
        "200",
        "one target does not silence another"
    );
}

#[test]
fn only_the_verb_explain_shows_the_last_lines_of_a_job() {
    const SECRET: &str = "hunter2";
    let (service, folder) = start(true);
    let path = |name: &str| folder.path().join(name).display().to_string();
    let (state, config, address) = (
        path("state"),
        path("config.yaml"),
        service.address.to_string(),
    );
    let verb = |words: &[&str]| {
        let ran = run(&[&["--state-dir", &state, "--config", &config], words].concat());
        ran.out + &ran.err
    };
    verb(&[
        "run",
        "--target",
        "photos",
        "sh",
        "-c",
        "echo hunter2 of run >&2; exit 12",
    ]);
    post(&service, &format!("/ping/{KEY}/photos/log"), b"");
    let log = "a long log\n".repeat(200_000) + "hunter2 of a ping\n";
    let mut public = post(
        &service,
        &format!("/ping/{KEY}/pg%20dump/3"),
        log.as_bytes(),
    );
    until(
        &service,
        "backup_last_exit_code{target=\"photos\",item=\"\"} 12",
    );
    until(
        &service,
        "backup_last_exit_code{target=\"pg dump\",item=\"\"} 3",
    );

    let text = verb(&["explain", "backup", "--web.listen-address", &address]);
    for part in [
        "(from the service",
        "  | hunter2 of run\n",
        "  | a long log\n  | hunter2 of a ping\n",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }

    for route in ["/", "/metrics", "/explain/backup", "/v1/status", "/-/ready"] {
        let (status, body) = service.ask("GET", route);
        assert_eq!(status, "HTTP/1.1 200 OK", "{route}");
        public += &body;
    }
    public += &verb(&["once", "--role", "backup"]);
    public += &verb(&["check", "--web.listen-address", &address]);
    public += &verb(&["record", &path("archive.tgz")]);
    let archive = std::fs::File::open(path("archive.tgz")).expect("an archive");
    let mut unpacked = Vec::new();
    flate2::read::GzDecoder::new(archive)
        .read_to_end(&mut unpacked)
        .expect("gzip");
    public += &String::from_utf8_lossy(&unpacked);
    public += &service.rest_of_log();
    assert!(!public.contains(SECRET), "{public}");
}

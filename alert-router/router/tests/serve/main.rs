//! The real program, serving: start, reload, crash, a damaged journal, a ping to the outside.

#![expect(clippy::expect_used, reason = "a step that fails ends the test")]
#![expect(
    clippy::disallowed_methods,
    reason = "tests wait for real programs, with a deadline"
)]

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use tempfile::TempDir;

mod alert_page;
mod applied;
mod explain;
mod guards;
mod hostile;
mod muted;
mod newer_checks;
mod refused;
mod scrapes;
mod status;
mod unknown;

const LOAD_TIMEOUT: Duration = Duration::from_secs(30);
/// Between two looks.
const PAUSE: Duration = Duration::from_millis(50);

struct Router {
    folder: TempDir,
    running: Option<(Child, String)>,
}

impl Router {
    fn prepare(further: &str) -> Self {
        let router = Router {
            folder: TempDir::new().expect("a folder"),
            running: None,
        };
        std::fs::create_dir(router.state()).expect("makes");
        router.configure(further);
        router
    }

    fn state(&self) -> PathBuf {
        self.folder.path().join("state")
    }

    fn configure(&self, further: &str) {
        let state = self.state();
        let text = format!(
            "listen: [\"127.0.0.1:0\"]\nstate_dir: {}\n{further}",
            state.display()
        );
        std::fs::write(self.folder.path().join("router.yaml"), text).expect("writes");
    }

    /// Starts it and learns its port from its log, which is then drained.
    fn start(&mut self) {
        let mut child = Command::new(env!("CARGO_BIN_EXE_gjallarhorn-router"))
            .args([
                "--config",
                &self.folder.path().join("router.yaml").display().to_string(),
            ])
            .stderr(Stdio::piped())
            .spawn()
            .expect("starts");
        let mut lines = BufReader::new(child.stderr.take().expect("a log")).lines();
        let address = lines.by_ref().map_while(Result::ok).find_map(|line| {
            line.contains("msg=listening").then(|| {
                line.split("address=")
                    .nth(1)?
                    .split(' ')
                    .next()
                    .map(str::to_owned)
            })?
        });
        std::thread::spawn(move || lines.for_each(drop));
        self.running = Some((child, address.expect("it listens")));
    }

    fn kill(&mut self) {
        if let Some((mut child, _)) = self.running.take() {
            child.kill().expect("kills");
            child.wait().expect("ends");
        }
    }

    /// Ends it as systemd does.
    fn end(&mut self) {
        if let Some((mut child, _)) = self.running.take() {
            let told = Command::new("sh")
                .args(["-c", &format!("kill {}", child.id())])
                .status()
                .expect("runs");
            assert!(told.success() && child.wait().expect("ends").success());
        }
    }

    fn ask(&self, method: &str, path: &str, body: &str) -> (u16, String) {
        let (status, _, body) = self.ask_with(method, path, "", body);
        (status, body)
    }

    /// Sends further lines of headers. Returns the status, the head and the body.
    fn ask_with(
        &self,
        method: &str,
        path: &str,
        headers: &str,
        body: &str,
    ) -> (u16, String, String) {
        let (_, address) = self.running.as_ref().expect("runs");
        let mut stream = TcpStream::connect(address).expect("connects");
        let length = body.len();
        let head = format!(
            "{method} {path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n{headers}Content-Length: {length}\r\n\r\n"
        );
        stream.write_all((head + body).as_bytes()).expect("asks");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("hears");
        let status = answer
            .split(' ')
            .nth(1)
            .and_then(|status| status.parse().ok())
            .expect("a status");
        let (head, body) = answer.split_once("\r\n\r\n").expect("a head");
        (status, head.to_owned(), body.to_owned())
    }

    /// A running router with the token of [`TOKEN`].
    fn with_token(further: &str) -> Self {
        let mut router = Router::prepare("");
        let token = router.folder.path().join("token");
        std::fs::write(&token, "planted-token").expect("writes");
        router.configure(&format!(
            "{AT_ONCE}endpoint: {{bearer_token_files: [{}]}}\n{further}",
            token.display()
        ));
        router.start();
        router
    }

    /// Runs a command beside the router; the exit code and what was printed.
    fn command(&self, arguments: &[&str]) -> (Option<i32>, String) {
        let (_, address) = self.running.as_ref().expect("runs");
        let mut command = Command::new(env!("CARGO_BIN_EXE_gjallarhorn-router"));
        command
            .args(arguments)
            .args(["--web.listen-address", address, "--config"]);
        let output = command
            .arg(self.folder.path().join("router.yaml"))
            .output()
            .expect("runs");
        (
            output.status.code(),
            String::from_utf8([output.stdout, output.stderr].concat()).expect("is text"),
        )
    }

    fn until(&self, path: &str, words: &str) {
        let ends = Instant::now() + LOAD_TIMEOUT;
        while !self.ask("GET", path, "").1.contains(words) {
            assert!(
                Instant::now() < ends,
                "{words} never came: {}",
                self.ask("GET", path, "").1
            );
            std::thread::sleep(PAUSE);
        }
    }
}

impl Drop for Router {
    fn drop(&mut self) {
        self.kill();
    }
}

fn webhook(name: &str) -> String {
    format!(
        r#"{{"groupKey":"{name}","alerts":[{{"status":"firing","startsAt":"2026-01-05T02:10:00Z","fingerprint":"{name}",
        "labels":{{"alertname":"{name}","severity":"critical","instance":"odin"}},
        "annotations":{{"summary":"odin: {name} is gone, look at it"}}}}]}}"#
    )
}

const TOKEN: &str = "Authorization: Bearer planted-token\r\n";
const AT_ONCE: &str = "timing: {settle: 0s, quiet_hours: off}\n";

#[test]
fn an_alert_is_told_and_explained_and_survives_a_crash() {
    let mut router = Router::prepare(AT_ONCE);
    router.start();
    assert!(
        router
            .ask("GET", "/", "")
            .1
            .contains("No webhook has arrived from Alertmanager yet")
    );
    let (status, body) = router.ask("POST", "/v1/alertmanager", &webhook("Tank"));
    assert_eq!(status, 200, "{body}");
    router.until("/preview", "odin: Tank is gone");
    router.kill();
    router.start();
    assert_eq!(
        router
            .ask("POST", "/v1/alertmanager/other", &webhook("Mirror"))
            .0,
        200
    );
    router.until("/preview", "odin: Mirror is gone");
    // The first was killed before the ledger had heard of it: it follows from the log.
    router.until("/v1/ledger?since=0", "attempt preview/1:");
    router.until("/v1/ledger?since=0", r#""source":"other""#);
    let page = router.ask("GET", "/", "").1;
    assert!(
        page.contains("2 critical") && page.contains("🔴 odin: Tank is gone"),
        "{page}"
    );
}

#[test]
fn maintenance_begins_and_ends_with_the_token_of_the_configuration() {
    let router = Router::with_token("");
    let maintenance = |host, time| router.command(&["maintenance", host, time]);
    let begun = "Warning: The name odin was not checked: the router has no list of hosts from Prometheus.\n\
                 No messages about odin for 30m. If something is wrong then, you get one message.\n";
    assert_eq!(maintenance("odin", "30m"), (Some(0), begun.to_owned()));
    router.until("/v1/ledger?since=0", "odin is under maintenance until ");
    assert_eq!(
        maintenance("odin", "0s"),
        (Some(0), "The maintenance of odin has ended.\n".to_owned())
    );
    assert_eq!(
        maintenance("odin", "0s"),
        (Some(0), "There is no maintenance of odin.\n".to_owned())
    );
    for (host, time, why) in [
        ("odin", "soon", "not a time"),
        ("odin", "8d", "not a time"),
        ("", "30m", "not the name"),
        ("o%20din", "30m", "not the name"),
    ] {
        let (code, text) = maintenance(host, time);
        assert!(
            code == Some(1) && text.contains(why) && !text.contains("?host="),
            "{host} {time}: {text}"
        );
    }
    assert_eq!(
        router
            .ask("POST", "/v1/maintenance?host=odin&time=30m", "")
            .0,
        401
    );
}

#[test]
fn a_damaged_journal_is_set_aside_and_told() {
    let mut router = Router::prepare(AT_ONCE);
    std::fs::write(router.state().join("journal.db"), vec![0x5a; 8192]).expect("writes");
    router.start();
    router.until(
        "/preview",
        "its journal was damaged, and a new one was created",
    );
    assert!(router.state().join("journal.db.corrupt").exists());
    assert_eq!(
        router.ask("POST", "/v1/alertmanager", &webhook("Tank")).0,
        200
    );
}

#[test]
fn a_clean_end_leaves_one_file_with_the_whole_ledger() {
    let mut router = Router::prepare(AT_ONCE);
    router.start();
    assert_eq!(
        router.ask("POST", "/v1/alertmanager", &webhook("Tank")).0,
        200
    );
    router.until("/preview", "odin: Tank is gone");
    router.end();
    assert!(!router.state().join("journal.db-wal").exists());
    let mut explain = Command::new(env!("CARGO_BIN_EXE_gjallarhorn-router"));
    let output = explain
        .args(["explain", "Tank", "--config"])
        .arg(router.folder.path().join("router.yaml"))
        .output();
    let words = String::from_utf8(output.expect("runs").stdout).expect("is text");
    assert!(
        words.starts_with("odin: Tank is gone") && words.contains("only on the page /preview"),
        "{words}"
    );
}

type Harm = fn(&Path);

/// Ways in which a journal is lost behind the router's back.
const LOSSES: [(&str, Harm); 4] = [
    ("deleted", |state| {
        std::fs::remove_file(state.join("journal.db")).expect("deletes")
    }),
    ("emptied", |state| {
        std::fs::write(state.join("journal.db"), b"").expect("empties")
    }),
    ("log deleted", |state| {
        std::fs::remove_file(state.join("journal.db-wal")).expect("deletes")
    }),
    ("log emptied", |state| {
        std::fs::write(state.join("journal.db-wal"), b"").expect("empties")
    }),
];

#[test]
fn a_journal_lost_under_a_running_router_is_told_and_written_anew() {
    for (loss, lose) in LOSSES {
        let mut router = Router::prepare(AT_ONCE);
        router.start();
        assert_eq!(
            router.ask("POST", "/v1/alertmanager", &webhook("Tank")).0,
            200
        );
        router.until("/preview", "odin: Tank is gone");
        // A loss is noticed between two commits. The answer to a webhook follows the commit of the
        // delivery.
        router.until("/metrics", r#"outcome="delivered"} 1"#);
        assert_eq!(
            router.ask("POST", "/v1/alertmanager", &webhook("Tank")).0,
            200
        );
        lose(&router.state());
        assert_eq!(
            router.ask("POST", "/v1/alertmanager", &webhook("Mirror")).0,
            200,
            "{loss}"
        );
        router.until("/preview", "its journal was deleted");
        router.kill();
        router.start();
        let page = router.ask("GET", "/", "").1;
        assert!(
            page.contains("odin: Tank is gone") && page.contains("odin: Mirror is gone"),
            "{loss}: {page}"
        );
    }
}

#[test]
fn a_journal_lost_after_a_kill_is_told() {
    for (loss, lose) in LOSSES {
        let mut router = Router::prepare(AT_ONCE);
        router.start();
        assert_eq!(
            router.ask("POST", "/v1/alertmanager", &webhook("Tank")).0,
            200
        );
        router.until("/preview", "odin: Tank is gone");
        router.kill();
        lose(&router.state());
        router.start();
        router.until(
            "/preview",
            if loss.starts_with("log") {
                "the end of its journal is gone"
            } else {
                "its journal is gone"
            },
        );
        assert_eq!(
            router.ask("POST", "/v1/alertmanager", &webhook("Mirror")).0,
            200,
            "{loss}"
        );
    }
}

/// Pages of the log, not of the disk: those depend on the file system and on when it writes.
#[test]
fn a_small_webhook_writes_little() {
    const WEBHOOKS: u64 = 20;
    let mut router = Router::prepare(AT_ONCE);
    router.start();
    let log = || {
        std::fs::metadata(router.state().join("journal.db-wal"))
            .expect("a log")
            .len()
    };
    let before = log();
    for number in 0..WEBHOOKS {
        assert_eq!(
            router
                .ask(
                    "POST",
                    "/v1/alertmanager",
                    &webhook(&format!("Tank{number}"))
                )
                .0,
            200
        );
        router.until("/preview", &format!("odin: Tank{number} is gone"));
    }
    // The ledger follows some seconds later; its newest row is that of the last message.
    router.until("/v1/ledger?since=0", &format!("preview/{WEBHOOKS}:"));
    let each = (log() - before) / WEBHOOKS;
    assert!(
        each > 0 && each <= 10 << 10,
        "{each} bytes for each webhook"
    );
}

#[test]
fn the_outside_is_pinged_while_all_is_well() {
    let outside = TcpListener::bind("127.0.0.1:0").expect("binds");
    let address = outside.local_addr().expect("has an address");
    let mut router = Router::prepare("");
    let url = router.folder.path().join("url");
    std::fs::write(&url, format!("http://{address}/ping/planted-heartbeat-key")).expect("writes");
    router.configure(&format!("heartbeat: {{url_file: {}}}\n", url.display()));
    router.start();
    let (mut stream, _) = outside.accept().expect("is pinged");
    let mut head = [0; 1024];
    let read = stream.read(&mut head).expect("reads");
    assert!(head[..read].starts_with(b"GET /ping/planted-heartbeat-key HTTP/1.1\r\n"));
    stream
        .write_all(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
        .expect("answers");
    router.until(
        "/metrics",
        "gjallarhorn_router_heartbeats_total{result=\"ok\"} 1",
    );
    router.until("/metrics", "gjallarhorn_router_heartbeat_up 1");
    router.until("/metrics", "gjallarhorn_build_info{");
    assert!(
        !router
            .ask("GET", "/metrics", "")
            .1
            .contains("planted-heartbeat-key")
    );
}

#[test]
fn a_heartbeat_that_the_service_does_not_know_fails_the_check() {
    for answer in [
        "404 Not Found\r\nContent-Length: 0\r\n\r\n",
        "200 OK\r\nContent-Length: 14\r\n\r\nOK (not found)",
    ] {
        let outside = TcpListener::bind("127.0.0.1:0").expect("binds");
        let address = outside.local_addr().expect("has an address");
        let mut router = Router::prepare("");
        let url = router.folder.path().join("url");
        std::fs::write(&url, format!("http://{address}/ping/wrong")).expect("writes");
        router.configure(&format!("heartbeat: {{url_file: {}}}\n", url.display()));
        router.start();

        let (mut stream, _) = outside.accept().expect("is pinged");
        assert!(stream.read(&mut [0; 1024]).expect("reads") > 0);
        write!(stream, "HTTP/1.1 {answer}").expect("answers");

        router.until("/metrics", "gjallarhorn_router_heartbeat_up 0");
        let (code, said) = router.command(&["check"]);
        let is_named = said.contains("failed: The last heartbeat has not arrived");
        assert!(code == Some(1) && is_named, "{said}");
    }
}

/// An ntfy server with one protected topic. The test gets every accepted message.
fn ntfy_server() -> (String, mpsc::Receiver<serde_json::Value>) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("binds");
    let address = listener.local_addr().expect("has an address");
    let (sender, messages) = mpsc::channel();
    std::thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            let mut reader = BufReader::new(stream);
            let (mut length, mut is_authorized) = (0, false);
            for line in reader
                .by_ref()
                .lines()
                .map_while(Result::ok)
                .take_while(|line| !line.is_empty())
            {
                let line = line.to_ascii_lowercase();
                is_authorized |= line == "authorization: bearer tk_right";
                length = line
                    .strip_prefix("content-length: ")
                    .map_or(length, |text| text.parse().expect("a number"));
            }
            let mut body = vec![0; length];
            reader.read_exact(&mut body).expect("reads the body");
            let (status, answer) = if is_authorized {
                let _ = sender.send(serde_json::from_slice(&body).expect("JSON"));
                (
                    "200 OK",
                    r#"{"id":"hwQ2YpKdmg","event":"message","topic":"phone"}"#,
                )
            } else {
                (
                    "401 Unauthorized",
                    r#"{"code":40101,"http":401,"error":"unauthorized"}"#,
                )
            };
            let head = format!(
                "HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {}",
                answer.len()
            );
            let _ = write!(reader.get_mut(), "{head}\r\n\r\n{answer}");
        }
    });
    (format!("http://{address}"), messages)
}

#[test]
fn an_alert_is_published_on_an_ntfy_topic() {
    let (url, messages) = ntfy_server();
    let mut router = Router::prepare("");
    let file = |name: &str| router.folder.path().join(name).display().to_string();
    std::fs::write(file("topic"), format!("{url}/phone\n")).expect("writes");
    std::fs::write(file("token"), "tk_wrong").expect("writes");
    let target = format!(
        "{{topic_url_file: {}, token_file: {}, allow_http: true}}",
        file("topic"),
        file("token")
    );
    router.configure(&format!("{AT_ONCE}ntfy:\n  tablet: {target}\n"));
    router.start();
    assert_eq!(
        router.ask("POST", "/v1/alertmanager", &webhook("Tank")).0,
        200
    );
    router.until("/", "may not write to this topic");
    std::fs::write(router.folder.path().join("token"), "tk_right").expect("writes");
    router.end();
    router.start();
    let message = messages.recv_timeout(LOAD_TIMEOUT).expect("a message");
    assert_eq!(
        (&message["topic"], &message["title"], &message["priority"]),
        (
            &"phone".into(),
            &"🔴 odin: Tank is gone, look at it".into(),
            &5.into()
        ),
        "{message}"
    );
}

#[test]
fn runbooks_are_served_and_messages_lead_there() {
    let router = Router::with_token("external_url: http://pi.lan:19193/\n");
    assert!(router.ask("GET", "/runbooks", "").1.contains(
        "/runbooks/ZfsPoolDegraded\"><b>ZfsPoolDegraded</b><br>The pool works with fewer"
    ));
    let (status, page) = router.ask("GET", "/runbooks/HaNotEnabled", "");
    assert!(
        status == 200
            && page.contains("<td data-name=")
            && page.contains("href=\"/runbooks/QuorumLost\""),
        "{page}"
    );
    assert_eq!(router.ask("GET", "/runbooks/../router.yaml", "").0, 404);
    let url = "/runbooks/ZfsPoolDegraded";
    let alert = webhook("Tank").replace(
        "\"summary\"",
        &format!("\"runbook_url\": \"{url}\", \"summary\""),
    );
    let (status, ..) = router.ask_with("POST", "/v1/alertmanager", TOKEN, &alert);
    assert_eq!(status, 200);
    router.until("/preview", "/1#runbook");
    let preview = router.ask("GET", "/preview", "").1;
    let link = preview.split("href=\"http://pi.lan:19193").nth(1);
    let path = link.and_then(|link| link.split('"').next());
    let (status, page) = router.ask("GET", path.expect(&preview), "");
    assert!(status == 200 && page.contains("id=\"runbook\""), "{page}");
}

#[test]
fn the_service_gets_no_huge_pages() {
    let mut router = Router::prepare("");
    router.start();
    let (child, _) = router.running.as_ref().expect("it runs");
    let status = std::fs::read_to_string(format!("/proc/{}/status", child.id())).expect("a status");
    assert!(status.contains("THP_enabled:\t0"), "{status}");
}

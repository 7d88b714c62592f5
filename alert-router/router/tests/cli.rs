//! The real program, asked on the command line.

#![expect(clippy::expect_used, reason = "a step that fails ends the test")]

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Output, Stdio};

use tempfile::TempDir;

fn router(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_gjallarhorn-router"));
    command.args(arguments).stdin(Stdio::null());
    command
}

fn config(text: &str) -> (TempDir, String) {
    let folder = TempDir::new().expect("a folder");
    let path = folder.path().join("router.yaml");
    let state = folder.path().join("state");
    std::fs::create_dir(&state).expect("makes");
    std::fs::write(&path, format!("{text}\nstate_dir: {}\n", state.display())).expect("writes");
    let path = path.display().to_string();
    (folder, path)
}

fn words(output: &Output) -> String {
    format!(
        "{}{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    )
}

#[test]
fn help_names_every_verb_and_its_exit_codes() {
    let help = words(&router(&["--help"]).output().expect("runs"));
    for word in [
        "serve",
        "check",
        "explain",
        "render",
        "send-test",
        "--config",
        "Exit codes",
    ] {
        assert!(help.contains(word), "{word} in\n{help}");
    }
}

#[test]
fn an_open_door_is_refused_with_2_unless_one_insists() {
    let (_folder, path) = config("listen: [\":0\"]");
    let refused = router(&["serve", "--config", &path])
        .output()
        .expect("runs");
    assert_eq!(refused.status.code(), Some(2), "{}", words(&refused));
    assert!(words(&refused).contains("--allow-unauthenticated"));
    let insisted = router(&[
        "check",
        "--offline",
        "--allow-unauthenticated",
        "--config",
        &path,
    ])
    .output()
    .expect("runs");
    assert_eq!(insisted.status.code(), Some(0), "{}", words(&insisted));
    // It does not listen, and works beside a router that was started with the flag.
    let history = router(&["history", "--config", &path])
        .output()
        .expect("runs");
    assert!(
        !words(&history).contains("--allow-unauthenticated"),
        "{}",
        words(&history)
    );
}

#[test]
fn check_says_what_does_not_answer_without_its_secret() {
    let (folder, _) = config("");
    let token = "planted-webhook-token";
    let secret = folder.path().join("webhook");
    // Port 9 of this machine: nothing listens there.
    std::fs::write(
        &secret,
        format!("http://127.0.0.1:9/api/webhooks/1/{token}"),
    )
    .expect("writes");
    let target = format!(
        "{{webhook_url_file: {}, allow_http_loopback: true}}",
        secret.display()
    );
    let (_other, path) = config(&format!("discord:\n  phone: {target}"));
    let checked = router(&["check", "--config", &path])
        .output()
        .expect("runs");
    assert_eq!(checked.status.code(), Some(1), "{}", words(&checked));
    assert!(
        words(&checked).contains("discord phone: ") && !words(&checked).contains(token),
        "{}",
        words(&checked)
    );
}

#[test]
fn check_names_an_address_that_this_machine_lacks() {
    let (_folder, path) = config("listen: [\"192.0.2.1:19193\"]");
    let check = ["check", "--allow-unauthenticated", "--config", &path];
    let checked = router(&check).output().expect("runs");
    let said = words(&checked);
    assert_eq!(checked.status.code(), Some(2), "{said}");
    assert!(
        said.contains("`listen` cannot be 192.0.2.1:19193")
            && said.contains("does not have this address")
            && !said.contains("is good"),
        "{said}"
    );
    // The file may be meant for another machine.
    let offline = router(&check).arg("--offline").output().expect("runs");
    assert_eq!(offline.status.code(), Some(0), "{}", words(&offline));
}

#[test]
fn a_missing_secret_is_named_by_its_file() {
    let (_folder, path) = config("discord:\n  phone: {webhook_url_file: /nowhere/at/all}");
    let checked = router(&["check", "--config", &path])
        .output()
        .expect("runs");
    assert_eq!(checked.status.code(), Some(1));
    assert!(
        words(&checked).contains("/nowhere/at/all"),
        "{}",
        words(&checked)
    );
}

#[test]
fn render_shows_the_line_of_a_webhook() {
    let mut running = router(&["render", "-", "--target", "line"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("runs");
    let body = br#"{"groupKey":"k","alerts":[{"status":"firing","startsAt":"2026-01-05T02:10:00Z",
        "labels":{"alertname":"ZfsPoolDegraded","severity":"critical","instance":"odin"},
        "annotations":{"summary":"odin: pool tank DEGRADED, can lose 0 more disks. Replace it"}}]}"#;
    running
        .stdin
        .take()
        .expect("an input")
        .write_all(body)
        .expect("writes");
    let output = running.wait_with_output().expect("ends");
    assert_eq!(
        words(&output).trim_end(),
        "🔴 odin: pool tank DEGRADED, can lose 0 more disks. Replace it"
    );
}

#[test]
fn explain_without_a_journal_says_so() {
    let (folder, path) = config("");
    let explained = router(&["explain", "--config", &path])
        .output()
        .expect("runs");
    assert_eq!(explained.status.code(), Some(1));
    assert!(
        words(&explained).contains("there is no journal at "),
        "{}",
        words(&explained)
    );
    assert!(
        !Path::new(&folder.path().join("state/journal.db")).exists(),
        "asking makes none"
    );
}

#[test]
fn send_test_without_a_target_sends_nothing_and_says_what_to_do() {
    let (_folder, path) = config("");
    let sent = router(&["send-test", "--config", &path])
        .output()
        .expect("runs");
    assert_eq!(sent.status.code(), Some(1), "{}", words(&sent));
    assert!(!words(&sent).contains("Did it ring"), "{}", words(&sent));
    assert!(
        words(&sent).contains(&path) && words(&sent).contains("gjallarhorn-router setup"),
        "{}",
        words(&sent)
    );
}

#[test]
fn check_before_the_first_start_says_that_the_state_folder_will_be_made() {
    let (folder, path) = config("");
    let state = folder.path().join("state");
    std::fs::remove_dir(&state).expect("removes");
    let checked = router(&["check", "--config", &path])
        .output()
        .expect("runs");
    assert_eq!(checked.status.code(), Some(0), "{}", words(&checked));
    let line = format!(
        "state: {} will be created at the first start\n",
        state.display()
    );
    assert!(words(&checked).contains(&line), "{}", words(&checked));
    assert!(!state.exists(), "check changes nothing");
}

#[test]
fn check_says_when_the_state_folder_cannot_be_made() {
    let (folder, path) = config("");
    // A file stands where the folder should be: root cannot write there either.
    let state = folder.path().join("state");
    std::fs::remove_dir(&state).expect("removes");
    std::fs::write(&state, "").expect("writes");
    let below = state.join("router").display().to_string();
    let checked = router(&["check", "--config", &path, "--state-dir", &below])
        .output()
        .expect("runs");
    assert_eq!(checked.status.code(), Some(1), "{}", words(&checked));
    assert!(
        words(&checked).contains(&format!("{} is not a directory", state.display())),
        "{}",
        words(&checked)
    );
}

#[test]
fn a_port_in_use_is_reported_with_the_way_to_find_who_uses_it() {
    let taken = TcpListener::bind("127.0.0.1:0").expect("binds");
    let address = taken.local_addr().expect("has an address");
    let (_folder, path) = config(&format!("listen: [\"{address}\"]"));
    let refused = router(&["serve", "--config", &path])
        .output()
        .expect("runs");
    assert_eq!(refused.status.code(), Some(1), "{}", words(&refused));
    let port = format!("sudo ss -ltnp 'sport = :{}'", address.port());
    for part in [
        address.to_string().as_str(),
        "another program",
        &port,
        "--web.listen-address",
    ] {
        assert!(
            words(&refused).contains(part),
            "{part} in\n{}",
            words(&refused)
        );
    }
}

/// A Discord that answers every request with 404, as the real one does once the webhook was
/// deleted.
fn forgetful_discord() -> (TempDir, String) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("binds");
    let address = listener.local_addr().expect("has an address");
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            head(&stream);
            let body = r#"{"message": "Unknown Webhook", "code": 10015}"#;
            let head =
                "HTTP/1.1 404 Not Found\r\nContent-Type: application/json\r\nConnection: close";
            let _ = write!(
                stream,
                "{head}\r\nContent-Length: {}\r\n\r\n{body}",
                body.len()
            );
        }
    });
    let folder = TempDir::new().expect("a folder");
    let secret = folder.path().join("webhook").display().to_string();
    std::fs::write(&secret, format!("http://{address}/api/webhooks/1/token")).expect("writes");
    (folder, secret)
}

#[test]
fn a_deleted_webhook_is_reported_with_what_to_do() {
    let (_folder, secret) = forgetful_discord();
    let target = format!("{{webhook_url_file: {secret}, allow_http_loopback: true}}");
    let (_other, path) = config(&format!("discord:\n  phone: {target}"));
    let remedy = format!("create a new one and put its URL into {secret}");
    for verb in ["check", "send-test"] {
        let ran = router(&[verb, "--config", &path]).output().expect("runs");
        assert_eq!(ran.status.code(), Some(1), "{}", words(&ran));
        assert!(
            words(&ran).contains("Discord no longer knows this webhook"),
            "{verb}: {}",
            words(&ran)
        );
        assert!(words(&ran).contains(&remedy), "{verb}: {}", words(&ran));
    }
}

/// Reads all headers of a request. A client whose request is not read gets a reset instead of the
/// answer.
fn head(stream: &TcpStream) -> String {
    BufReader::new(stream)
        .lines()
        .map_while(Result::ok)
        .take_while(|line| !line.is_empty())
        .collect()
}

/// An Alertmanager with this configuration and no alert.
fn alertmanager(config: &str) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("binds");
    let url = format!("http://{}", listener.local_addr().expect("has an address"));
    let status = serde_json::json!({ "config": { "original": config } }).to_string();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            let asks_for_alerts = head(&stream).contains("/alerts");
            let body = if asks_for_alerts { "[]" } else { &status };
            let _ = write!(
                stream,
                "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {}\r\n\r\n{body}",
                body.len()
            );
        }
    });
    url
}

#[test]
fn a_hostile_alertmanager_harms_neither_check_nor_the_terminal() {
    let (_folder, path) = config("");
    let receiver = "webhook_configs: [{url: 'http://x/v1/alertmanager', max_alerts: 1}]";
    let named = format!(
        "route: {{receiver: \"a\\e[2J\"}}\nreceivers: [{{name: \"a\\e[2J\", {receiver}}}]\n"
    );
    let doubled = (1..40)
        .map(|n| format!("a{n}: &a{n} [*a{}, *a{}]\n", n - 1, n - 1))
        .collect::<String>();
    let deep = format!(
        "route: {}{}",
        "{routes: [".repeat(20_000),
        "]}".repeat(20_000)
    );
    for (text, words) in [
        (named, "the receiver `a[2J` cuts off alerts"),
        (
            format!("a0: &a0 [x, x]\n{doubled}receivers: *a39\n"),
            "alertmanager: ",
        ),
        (deep, "its configuration is too large"),
        ("route: 7".into(), "alertmanager: "),
        (String::new(), "no alert is sent to this router"),
    ] {
        let checked = router(&[
            "check",
            "--config",
            &path,
            "--alertmanager",
            &alertmanager(&text),
        ])
        .output()
        .expect("runs");
        let output = self::words(&checked);
        assert_eq!(checked.status.code(), Some(1), "{output}");
        assert!(
            output.contains(words) && !output.contains('\u{1b}') && output.len() < 4096,
            "{output}"
        );
    }
}

#[test]
fn what_is_no_webhook_address_is_reported_with_the_place_to_copy_it_from() {
    let folder = TempDir::new().expect("a folder");
    let secret = folder.path().join("webhook").display().to_string();
    std::fs::write(&secret, "https://discord.com/channels/1/2").expect("writes");
    let (_other, path) = config(&format!(
        "discord:\n  phone: {{webhook_url_file: {secret}}}"
    ));
    let checked = router(&["check", "--config", &path])
        .output()
        .expect("runs");
    assert_eq!(checked.status.code(), Some(1), "{}", words(&checked));
    for part in [secret.as_str(), "Integrations", "Copy Webhook URL"] {
        assert!(
            words(&checked).contains(part),
            "{part} in\n{}",
            words(&checked)
        );
    }
    assert!(
        !words(&checked).contains("channels/1/2"),
        "{}",
        words(&checked)
    );
}

#[test]
#[ignore = "needs user namespaces"]
fn rules_that_do_not_all_fit_on_the_disk_change_no_file() {
    let script = r#"
        mount -t tmpfs tmpfs /run
        mount -t tmpfs -o size=4m tmpfs "$2"
        cd "$2"
        apply() { "$1" alerts apply --config /dev/null --settings /dev/null rules 2>&1; }
        apply "$1" | grep 'rule files written'
        for file in rules/*.yaml; do echo '# of another version' >>"$file"; done
        cat /dev/zero >filler || truncate -s -100K filler
        find rules -type f -exec cksum {} + | sort >/run/before
        apply "$1" | grep 'cannot write to .*rules: No space left'
        find rules -type f -exec cksum {} + | sort | diff /run/before -"#;
    let folder = TempDir::new().expect("a folder");
    let mut command = Command::new("unshare");
    command.args([
        "--user",
        "--map-root-user",
        "--mount",
        "--net",
        "sh",
        "-euxc",
        script,
        "sh",
    ]);
    let output = command
        .arg(env!("CARGO_BIN_EXE_gjallarhorn-router"))
        .arg(folder.path())
        .output()
        .expect("runs");
    assert!(output.status.success(), "{}", words(&output));
}

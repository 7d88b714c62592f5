//! A service that is reloaded shows the same as one that is restarted with the same file. Each key
//! of the file is added, changed and removed once.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use nix::sys::signal::Signal;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::program::Service;

/// Only reached when the two differ.
const DEADLINE: Duration = Duration::from_secs(40);

/// Two values for each key of each role. Nothing listens on the ports 1 and 2 of this machine.
fn cases() -> Value {
    let network = |address| json!({"gateway": address, "internet": [address], "dns": [address]});
    json!({
        "zfs": {
            "bays": [{"a": "left"}, {"a": "right"}],
            "dataset-io": [["tank"], ["other"]],
            "datasets": [{"container-layers": true}, {"ignore-quota": ["tank"]}],
            "deadline": ["20s", "25s"],
            "expected": [["usb"], ["other"]],
            "forget": [["usb"], ["other"]],
            "interval": ["10s", "20s"],
            "removable": [["tank"], ["other"]],
            "stale-after": ["1h", "2h"],
        },
        "node": {
            "ignore": [["swap_off"], ["kernel_64bit"]],
            "interval": ["10s", "20s"],
            "node-name": ["one", "other"],
            "page-size": ["4KiB", "16KiB"],
            "stale-after": ["1h", "2h"],
            "swap-interval": ["2s", "3s"],
        },
        "pi": {
            "deadline": ["3s", "4s"],
            "devices": ["/nowhere", "/elsewhere"],
            "interval": ["2s", "3s"],
            "slow-interval": ["10s", "20s"],
            "stale-after": ["10m", "20m"],
        },
        "quorum": {
            "backend-folder": ["/nowhere", "/elsewhere"],
            "cluster": ["one", "other"],
            "deadline": ["2s", "3s"],
            "disk-interval": ["2s", "3s"],
            "etcd": [{"endpoints": ["http://127.0.0.1:1"]}, {"endpoints": ["http://127.0.0.1:2"]}],
            "exporters": [{"addresses": ["127.0.0.1:1"]}, {"addresses": ["127.0.0.1:2"]}],
            "files-interval": ["10s", "20s"],
            "interval": ["2s", "3s"],
            "kubernetes": [false, true],
            "lag-limit": [10, 20],
            "nodes": [{"127.0.0.1": "one"}, {"127.0.0.1": "other"}],
            "peers": [["127.0.0.1:1"], ["127.0.0.1:2"]],
            "stale-after": ["10m", "20m"],
        },
        "backup": {
            "copies": [1, 3],
            "coverage": [{"claims": false}, {"claims": false, "datasets": false}],
            "every": ["2d", "3d"],
            "forget-after": ["20d", "40d"],
            "grace": ["1h", "2h"],
            "interval": ["20s", "40s"],
            "offsite-copies": [0, 2],
            "pings": [{"key-file": "FOLDER/one.key"}, {"key-file": "FOLDER/other.key"}],
            "targets": [
                {"photos": {"runs": {}}, "dumps": {"files": {"newest-in": "FOLDER/dumps"}}},
                {"photos": {"runs": {}}, "music": {"runs": {}}},
            ],
            "timezone": ["Europe/Berlin", "America/New_York"],
        },
        "house": {
            "interval": ["10s", "20s"],
            "network": [network("127.0.0.1"), network("127.0.0.2")],
            "ups": [["rack@127.0.0.1:1", "desk@127.0.0.1:1"], ["desk@127.0.0.1:1"]],
            "websites": [["http://127.0.0.1:1", "tcp://127.0.0.1:1"], ["tcp://127.0.0.1:2"]],
        },
        "smart": {
            "ignore": [["ONE"], ["OTHER"]],
            "types": [{"ONE": "sat"}, {"OTHER": "sat"}],
            "wake": [["ONE"], ["OTHER"]],
        },
        "host": {},
        "allow-from": [["192.0.2.1"], ["192.0.2.2"]],
    })
}

/// What the section of a role has beside the key of a case, so that the role runs.
fn base(role: &str) -> Value {
    match role {
        "backup" => json!({"targets": {"photos": {"runs": {}}}}),
        "house" => json!({"ups": ["rack@127.0.0.1:1"]}),
        _ => json!({}),
    }
}

/// A service with its file and its state.
struct Twin {
    service: Service,
    arguments: Vec<String>,
    file: PathBuf,
    _state: TempDir,
}

impl Twin {
    fn start(folder: &Path, flags: &[&str]) -> Twin {
        let state = tempfile::tempdir().expect("a folder");
        let file = state.path().join("exporter.yaml");
        fs::write(&file, "{}").expect("written");

        let mut arguments = Vec::from_iter(flags.iter().map(|flag| (*flag).to_owned()));
        for (flag, path) in [
            ("--root", folder),
            ("--config", &file),
            ("--state-dir", state.path()),
        ] {
            arguments.extend([flag.to_owned(), path.display().to_string()]);
        }
        Twin {
            service: Service::start(&arguments),
            arguments,
            file,
            _state: state,
        }
    }

    fn reload(&self, text: &str) {
        fs::write(&self.file, text).expect("written");
        let (status, body) = self.service.ask("POST", "/-/reload");
        assert_eq!(status, "HTTP/1.1 200 OK", "{text}: {body}");
    }

    fn restart(&mut self, text: &str) {
        self.service.signal(Signal::SIGTERM);
        self.service.ended();
        fs::write(&self.file, text).expect("written");
        self.service = Service::start(&self.arguments);
    }

    /// Its series and what it cannot read. Counters and times are without their values, because a
    /// reload hands those over.
    fn shown(&self) -> BTreeSet<String> {
        self.service.ready();
        let mut shown = BTreeSet::new();
        for line in self
            .service
            .page()
            .lines()
            .filter(|line| !line.starts_with('#'))
        {
            let (series, _) = line.rsplit_once(' ').expect("a sample");
            let family = series.split('{').next().expect("a name");
            // The last success of a source that fails now is handed over too.
            if family.ends_with("_source_last_success_timestamp_seconds") {
                continue;
            }
            let is_setting = family.ends_with("_interval_seconds");
            let counts = ["_total", "_seconds", "_bucket", "_sum", "_count"];
            let is_running = !is_setting && counts.iter().any(|end| family.ends_with(end));
            shown.insert(if is_running { series } else { line }.to_owned());
        }

        let (_, status) = self.service.ask("GET", "/v1/status");
        let status: Value = serde_json::from_str(&status).expect("JSON");
        shown.insert(status["unread"].to_string());
        shown.insert(status["configuration"]["refusal"].to_string());
        shown
    }
}

/// Takes one service through these files by reloads, and one by restarts.
fn play(root: &Path, flags: &[&str], files: &[Value]) {
    let folder = tempfile::tempdir().expect("a folder");
    for name in ["one", "other"] {
        let key = name.repeat(10);
        fs::write(folder.path().join(format!("{name}.key")), key).expect("written");
    }
    fs::create_dir(folder.path().join("dumps")).expect("a folder");

    let reloaded = Twin::start(root, flags);
    let mut restarted = Twin::start(root, flags);
    for file in files {
        let text = file
            .to_string()
            .replace("FOLDER", &folder.path().display().to_string());
        reloaded.reload(&text);
        restarted.restart(&text);

        let end = Instant::now() + DEADLINE;
        loop {
            let (one, other) = (reloaded.shown(), restarted.shown());
            if one == other {
                break;
            }
            assert!(
                Instant::now() < end,
                "{text}\nonly after the reload: {:#?}\nonly after the restart: {:#?}",
                Vec::from_iter(one.difference(&other)),
                Vec::from_iter(other.difference(&one)),
            );
            std::thread::sleep(Duration::from_millis(100));
        }
    }
}

/// The files in which a role's section is added, each of its keys is added, changed and removed,
/// and the section is removed.
fn files_of(role: &str) -> Vec<Value> {
    let mut files = vec![json!({role: base(role)})];
    for (key, values) in cases()[role].as_object().expect("keys") {
        for value in values.as_array().expect("two values") {
            let mut section = base(role);
            section[key] = value.clone();
            files.push(json!({role: section}));
        }
        files.push(json!({role: base(role)}));
    }
    files.push(json!({}));
    files
}

fn fixture(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .join(path)
}

#[test]
fn each_key_of_the_schema_has_a_case() {
    let schema = fs::read(fixture("schemas/exporter.schema.json")).expect("the schema");
    let schema: Value = serde_json::from_slice(&schema).expect("JSON");
    let keys = |map: &Value| {
        BTreeSet::from_iter(
            map.as_object()
                .into_iter()
                .flatten()
                .map(|(key, _)| key.clone()),
        )
    };

    assert_eq!(keys(&cases()), keys(&schema["properties"]));
    for (role, section) in schema["properties"].as_object().expect("keys") {
        assert_eq!(keys(&cases()[role]), keys(&section["properties"]), "{role}");
    }
}

#[test]
fn roles_that_run_by_their_section() {
    let root = tempfile::tempdir().expect("a folder");
    let mut files = [files_of("house"), files_of("backup")].concat();
    for networks in cases()["allow-from"].as_array().expect("two values") {
        files.push(json!({"allow-from": networks}));
    }
    files.push(json!({}));
    play(root.path(), &[], &files);
}

#[test]
fn the_role_zfs() {
    let root = fixture("common/zfs/fixtures/2.3.9/healthy");
    play(&root, &["--role", "zfs"], &files_of("zfs"));
}

#[test]
fn the_role_node() {
    let root = fixture("exporters/node/fixtures/microk8s-clean");
    play(&root, &["--role", "node"], &files_of("node"));
}

#[test]
fn the_role_pi() {
    let board = crate::pi::board("throttled=0x0\n");
    play(board.path(), &["--role", "pi"], &files_of("pi"));
}

#[test]
fn roles_that_find_nothing_and_are_asked_for() {
    let root = tempfile::tempdir().expect("a folder");
    for role in ["quorum", "smart", "host"] {
        play(root.path(), &["--role", role], &files_of(role));
    }
}

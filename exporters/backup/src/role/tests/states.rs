//! What people are told when a backup is late, empty, or gone: the table in README.md, made by reading every kind of source in every
//! state and giving the pages to the alert rules.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::os::unix::fs::symlink;
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};

use gjallarhorn_rig::place::checkout;
use serde_json::{Value, json};

use super::*;
use crate::history::History;
use crate::model::{Item, Outcome, Reading};
use crate::parse::restic::Id;
use crate::parse::restic::testing::{KEY, encrypt, key_file};
use crate::parse::run::Event;
use crate::source::kubernetes::testing::response as api_response;
use crate::source::store::fake::{Fake, response};
use crate::source::zfs::tests::snapshots;

/// What a backup that was made is like.
#[derive(Clone, Copy, PartialEq)]
enum Made {
    Good,
    Small,
    Empty,
    Partial,
    Failed,
}
use Made::{Empty, Failed, Good, Partial, Small};

impl Made {
    /// Files of the backup, where it has any.
    fn files(self) -> u64 {
        match self {
            Good | Partial => 1000,
            Small => 10,
            Empty | Failed => 0,
        }
    }
}

/// What a source is prepared with. A backup is expected every 24 hours.
struct State {
    name: &'static str,
    /// Hours before noon, oldest first.
    backups: &'static [(u64, Made)],
    is_paused: bool,
    is_readable: bool,
    /// How a page says so, in words and as a check.
    sign: (&'static str, fn(&Page) -> bool),
}

const OK: State = State {
    name: "in time",
    backups: &[(50, Good), (26, Good), (2, Good)],
    is_paused: false,
    is_readable: true,
    sign: ("`backup_deadline_timestamp_seconds` is still to come", |page| !page.is_late()),
};

const STATES: [State; 9] = [
    OK,
    State {
        name: "late",
        backups: &[(98, Good), (74, Good), (50, Good)],
        sign: ("`backup_deadline_timestamp_seconds` has passed", Page::is_late),
        ..OK
    },
    State {
        name: "never made",
        backups: &[],
        sign: ("`backup_last_success_timestamp_seconds` is 0", |page| {
            page.is("backup_last_success_timestamp_seconds", 0.0)
        }),
        ..OK
    },
    State {
        name: "failed",
        backups: &[(50, Good), (26, Good), (2, Failed)],
        sign: ("`backup_last_result{result=\"failed\"}` is 1", |page| page.has_result("failed")),
        ..OK
    },
    State {
        name: "incomplete",
        backups: &[(50, Good), (26, Good), (2, Partial)],
        sign: ("`backup_last_result{result=\"partial\"}` is 1", |page| page.has_result("partial")),
        ..OK
    },
    State {
        name: "empty",
        backups: &[(50, Good), (26, Good), (2, Empty)],
        sign: ("`backup_last_files` or `backup_last_size_bytes` is 0", |page| {
            page.is("backup_last_files", 0.0) || page.is("backup_last_size_bytes", 0.0)
        }),
        ..OK
    },
    State {
        name: "much smaller than usual",
        backups: &[(50, Good), (26, Good), (2, Small)],
        sign: ("the same are less than half of `backup_usual_files` or `backup_usual_size_bytes`", |page| {
            page.is_below("backup_last_files", "backup_usual_files")
                || page.is_below("backup_last_size_bytes", "backup_usual_size_bytes")
        }),
        ..OK
    },
    State {
        name: "paused, and late",
        backups: &[(98, Good), (74, Good), (50, Good)],
        is_paused: true,
        sign: ("`backup_paused` is 1", |page| page.is("backup_paused", 1.0)),
        ..OK
    },
    State {
        name: "not readable",
        is_readable: false,
        sign: ("`gjallarhorn_source_state` is not `ok`", |page| !page.text.contains("state=\"ok\"")),
        ..OK
    },
];

/// A page at noon.
struct Page {
    text: String,
}

impl Page {
    fn value(&self, family: &str) -> Option<f64> {
        let line =
            self.text.lines().find(|line| line.strip_prefix(family).is_some_and(|rest| rest.starts_with('{')))?;
        line.rsplit(' ').next()?.parse().ok()
    }

    fn is(&self, family: &str, value: f64) -> bool {
        self.value(family).is_some_and(|found| (found - value).abs() < 0.1)
    }

    fn is_late(&self) -> bool {
        self.value("backup_deadline_timestamp_seconds").unwrap() < NOON as f64
    }

    fn has_result(&self, word: &str) -> bool {
        self.text.contains(&format!("result=\"{word}\"}} 1\n"))
    }

    fn is_below(&self, last: &str, usual: &str) -> bool {
        self.value(last).zip(self.value(usual)).is_some_and(|(last, usual)| last < usual / 2.0)
    }
}

/// A source as its configuration names it, and what is read instead of this machine.
type Prepared = (String, Option<Box<dyn Source>>);

/// Makes such a source in a folder; `None` if backups of this kind cannot be in such a state, or do not show it.
type Prepare = fn(&State, &Path) -> Option<Prepared>;

const KINDS: [(&str, Prepare); 9] = [
    ("files", files),
    ("restic", restic),
    ("kopia", kopia),
    ("s3", s3),
    ("zfs", zfs),
    ("velero", velero),
    ("cronjobs", cronjobs),
    ("volumesnapshots", volumesnapshots),
    ("runs", runs),
];

impl State {
    fn has(&self, made: &[Made]) -> bool {
        self.is_paused || self.backups.iter().any(|(_, one)| made.contains(one))
    }

    fn times(&self) -> impl Iterator<Item = (u64, Made)> {
        self.backups.iter().map(|(hours, made)| (NOON - hours * 3600, *made))
    }
}

fn rfc(seconds: u64) -> String {
    utc(at(seconds)).to_string()
}

/// Makes a folder that nobody can read, not even root.
fn link_to_itself(folder: &Path) {
    fs::create_dir_all(folder.parent().unwrap()).unwrap();
    symlink(folder.file_name().unwrap(), folder).unwrap();
}

fn files(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Partial]) {
        return None;
    }
    match state.is_readable {
        true => fs::create_dir_all(root.join("dumps")).unwrap(),
        false => link_to_itself(&root.join("dumps")),
    }
    for (time, made) in state.times().filter(|_| state.is_readable) {
        write(&root.join("dumps").join(time.to_string()), &"x".repeat(made.files().try_into().unwrap()), time);
    }
    Some(("files: {newest-in: /dumps}".to_owned(), None))
}

fn restic(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Partial]) {
        return None;
    }
    let repository = root.join("restic");
    write(&repository.join("config"), "", NOON);
    for folder in ["snapshots", "keys", "locks"] {
        fs::create_dir_all(repository.join(folder)).unwrap();
    }
    fs::write(repository.join("keys/1"), key_file(&KEY, "right")).unwrap();
    for (time, made) in state.times() {
        let summary =
            json!({"backup_start": rfc(time - 600), "backup_end": rfc(time), "total_files_processed": made.files()});
        let snapshot = json!({"time": rfc(time - 600), "hostname": "odin", "paths": ["/home"], "summary": summary});
        let bytes = encrypt(&KEY, snapshot.to_string().as_bytes());
        fs::write(repository.join(format!("snapshots/{}", Id::of(&bytes))), bytes).unwrap();
    }
    let password = root.join("password");
    fs::write(&password, if state.is_readable { "right" } else { "wrong" }).unwrap();
    fs::set_permissions(&password, fs::Permissions::from_mode(0o600)).unwrap();
    Some((format!("restic: {{repository: /restic, password-file: {}}}", password.display()), None))
}

/// A kopia server names only the newest snapshot. It is asked three times: first twice when the backup before that was the newest.
fn kopia(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Small]) {
        return None;
    }
    let snapshot = |(time, made): (u64, Made)| {
        let errors = u8::from(made == Partial);
        let stats = json!({"totalSize": made.files(), "fileCount": made.files(), "errorCount": errors});
        json!({"startTime": rfc(time - 600), "endTime": rfc(time), "stats": stats})
    };
    let name = json!({"host": "odin", "userName": "root", "path": "/home"});
    let answer =
        |snapshot| json!({"sources": [{"source": name, "status": "IDLE", "lastSnapshot": snapshot}]}).to_string();
    let snapshots: Vec<Value> = state.times().map(snapshot).collect();
    let (before, now) = (answer(snapshots.iter().rev().nth(1)), answer(snapshots.last()));
    let status = if state.is_readable { "200 OK" } else { "403 Forbidden" };
    let asked = Arc::new(AtomicUsize::new(0));
    let server = Fake::start(move |head| {
        let is_reading = usize::from(head.contains("/control/sources"));
        response(status, "", if asked.fetch_add(is_reading, Ordering::Relaxed) < 2 { &before } else { &now })
    });
    let credentials = root.join("credentials");
    write(&credentials, "KOPIA_USERNAME=control\nKOPIA_PASSWORD=right\n", NOON);
    fs::set_permissions(&credentials, fs::Permissions::from_mode(0o600)).unwrap();
    Some((format!("kopia: {{server: '{}', credentials-file: {}}}", server.url, credentials.display()), None))
}

fn s3(state: &State, _: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Partial]) {
        return None;
    }
    let mut objects = String::new();
    for (time, made) in state.times() {
        let (size, time) = (made.files(), rfc(time));
        let _ = write!(
            objects,
            "<Contents><Key>{time}</Key><Size>{size}</Size><LastModified>{time}</LastModified></Contents>"
        );
    }
    let status = if state.is_readable { "200 OK" } else { "403 Forbidden" };
    let server = Fake::start(move |_| response(status, "", &format!("<ListBucketResult>{objects}</ListBucketResult>")));
    Some((format!("s3: {{bucket: 's3:{}/dumps'}}", server.url), None))
}

fn zfs(state: &State, _: &Path) -> Option<Prepared> {
    let hours: Vec<i64> = state.backups.iter().map(|(hours, _)| i64::try_from(*hours).unwrap()).collect();
    let pool = if state.is_readable { "ONLINE" } else { "SUSPENDED" };
    let only_good = !state.has(&[Failed, Partial, Empty, Small]);
    // The section of another source, because that of `zfs` would start a child process.
    only_good.then(|| ("files: {newest-in: /}".to_owned(), Some(snapshots(&hours, pool))))
}

/// An API server with these lists, or one that refuses.
fn cluster(state: &State, root: &Path, lists: &[(&'static str, Value)]) -> String {
    let lists: Vec<_> = lists.iter().map(|(name, items)| (*name, json!({"items": items}).to_string())).collect();
    let lists: Vec<_> = lists.iter().map(|(name, list)| (*name, list.as_str())).collect();
    let server = match state.is_readable {
        true => ApiServer::with(&lists),
        false => ApiServer::start(|_| api_response(403, "{}")),
    };
    server.kubeconfig(root).to_string()
}

fn velero(state: &State, root: &Path) -> Option<Prepared> {
    let backup = |(time, made): (u64, Made)| {
        let phase = match made {
            Failed => "Failed",
            Partial => "PartiallyFailed",
            _ => "Completed",
        };
        json!({
            "metadata": {
                "name": time.to_string(), "creationTimestamp": rfc(time), "labels": {"velero.io/schedule-name": "nightly"},
            },
            "status": {
                "phase": phase, "startTimestamp": rfc(time), "completionTimestamp": rfc(time),
                "progress": {"itemsBackedUp": made.files()},
            },
        })
    };
    let schedule = json!({
        "metadata": {"name": "nightly", "creationTimestamp": rfc(0)},
        "spec": {"schedule": "0 2 * * *", "paused": state.is_paused},
    });
    let lists = [
        ("/schedules", json!([schedule])),
        ("/backups", state.times().map(backup).collect()),
        ("/backupstoragelocations", json!([])),
        ("/podvolumebackups", json!([])),
        ("/datauploads", json!([])),
    ];
    Some((format!("velero: {{kubeconfig: {}}}", cluster(state, root, &lists)), None))
}

fn cronjobs(state: &State, root: &Path) -> Option<Prepared> {
    if state.backups.iter().any(|(_, made)| [Partial, Empty, Small].contains(made)) {
        return None;
    }
    let job = |(time, made): (u64, Made)| {
        let condition = if made == Failed { "Failed" } else { "Complete" };
        json!({
            "metadata": {"name": time.to_string(), "creationTimestamp": rfc(time), "ownerReferences": [{"uid": "dump"}]},
            "status": {
                "startTime": rfc(time), "conditions": [{"type": condition, "status": "True", "lastTransitionTime": rfc(time)}],
            },
        })
    };
    let cronjob = json!({
        "metadata": {"name": "dump", "uid": "dump", "creationTimestamp": rfc(0)},
        "spec": {"schedule": "0 2 * * *", "suspend": state.is_paused},
    });
    let lists = [("/cronjobs", json!([cronjob])), ("/jobs", state.times().map(job).collect())];
    Some((format!("cronjobs: {{selector: backup=yes, kubeconfig: {}}}", cluster(state, root, &lists)), None))
}

fn volumesnapshots(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Partial, Empty, Small]) {
        return None;
    }
    let snapshot = |(time, made): (u64, Made)| {
        let status = match made {
            Failed => json!({"readyToUse": false, "error": {"time": rfc(time)}}),
            _ => json!({"readyToUse": true, "creationTime": rfc(time)}),
        };
        json!({
            "metadata": {"name": time.to_string(), "creationTimestamp": rfc(time)},
            "spec": {"source": {"persistentVolumeClaimName": "photos"}}, "status": status,
        })
    };
    let lists = [("/volumesnapshots", state.times().map(snapshot).collect())];
    Some((format!("volumesnapshots: {{kubeconfig: {}}}", cluster(state, root, &lists)), None))
}

fn runs(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Empty, Small]) {
        return None;
    }
    let history = History::new(&root.join("state"), "x");
    if !state.is_readable {
        link_to_itself(history.folder());
    }
    for (time, made) in state.times().filter(|_| state.is_readable) {
        let exit_code = match made {
            Failed => 12,
            Partial => 23,
            _ => 0,
        };
        history.start(Event::Backup, "rsync", at(time)).unwrap().end(exit_code, at(time)).unwrap();
    }
    Some(("runs: {}".to_owned(), None))
}

/// What the role reports of such a source at noon.
fn page(kind: &'static str, (config, source): Prepared, is_readable: bool, root: &Path) -> Page {
    let config: Config = parse("backup", &format!("targets: {{x: {{{config}, every: 24h}}}}")).unwrap();
    let mut role = Backup::new(&config, root, &root.join("state"), &Health::new("test")).unwrap();
    let target = &mut role.targets[0];
    target.kind = kind;
    if source.is_some() {
        target.source = Mutex::new(source);
    }
    // It has been expected for three days. What cannot be read now could be read this morning.
    let mut state = TargetState::remembered(BTreeMap::new(), &target.plan, utc(at(NOON - 3 * DAY)));
    if !is_readable {
        let last = crate::model::Backup::new(utc(at(NOON - DAY)), Outcome::Ok);
        let item = Item { backups: vec![last], ..Item::default() };
        state.read(Reading::of_one(item), &target.plan, utc(at(NOON - DAY / 4)));
    }
    target.state = Mutex::new((Arc::new(state), None));
    let stage = Stage::new(role);
    for days in [3, 1, 0] {
        stage.rounds(at(NOON - days * DAY));
    }
    let state = stage.state_of(kind, "x").unwrap();
    let health =
        format!("gjallarhorn_source_state{{role=\"backup\",source=\"{kind}\",item=\"x\",state=\"{state}\"}} 1\n");
    Page { text: stage.page(at(NOON)) + &health }
}

/// The alerts that fire for each page, by its name, after it was there for six hours. The clock of promtool starts in 1970, so the
/// times are moved there.
fn alerts(pages: &BTreeMap<String, Page>) -> BTreeMap<String, Vec<String>> {
    const END: u64 = 10 * DAY;
    let mut series = Vec::new();
    for (name, page) in pages {
        for line in page.text.lines().filter(|line| !line.starts_with('#') && !line.is_empty()) {
            let (labels, value) = line.rsplit_once(' ').unwrap();
            let value: f64 = value.parse().unwrap();
            let is_time = labels.contains("_timestamp_seconds{") && value > 0.0;
            let value = if is_time { value - (NOON - END) as f64 } else { value };
            let labels = labels.replacen('{', &format!("{{instance=\"{name}\","), 1);
            series.push(json!({"series": labels, "values": format!("_x234 {value}x6")}));
        }
    }
    let expression = "count by (alertname, instance) (ALERTS{alertstate=\"firing\"})";
    let test = json!({
        "rule_files": [checkout().join("rules/essential/backup.yaml")],
        "evaluation_interval": "1h",
        "tests": [{
            "interval": "1h",
            "input_series": series,
            // It says what it got instead.
            "promql_expr_test": [{"expr": expression, "eval_time": "10d", "exp_samples": []}],
        }],
    });
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("pages.yaml");
    fs::write(&file, test.to_string()).unwrap();
    let promtool =
        Command::new(checkout().join("tests/rig/peers/peer.sh")).args(["promtool", "test", "rules"]).arg(file).output();
    let promtool = promtool.unwrap();
    let said = String::from_utf8([promtool.stdout, promtool.stderr].concat()).unwrap();
    let (_, got) = said.split_once("got:").unwrap_or_else(|| panic!("no alert fires: {said}"));
    let mut alerts: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for found in got.split("alertname=\"").skip(1) {
        let words: Vec<&str> = found.split('"').collect();
        alerts.entry(words[2].to_owned()).or_default().push(words[0].to_owned());
    }
    alerts
}

fn table() -> String {
    let mut pages = BTreeMap::new();
    for state in &STATES {
        for (kind, prepare) in KINDS {
            let folder = tempfile::tempdir().unwrap();
            let Some(prepared) = prepare(state, folder.path()) else { continue };
            let page = page(kind, prepared, state.is_readable, folder.path());
            assert!((state.sign.1)(&page), "{kind}, {}: no sign of it in\n{}", state.name, page.text);
            pages.insert(format!("{kind} {}", state.name), page);
        }
    }
    let alerts = alerts(&pages);
    let mut table =
        "| the backup is | alert | noticed by | not noticed by | metric |\n|---|---|---|---|---|\n".to_owned();
    for State { name, sign, .. } in &STATES {
        let page = |kind: &&str| format!("{kind} {name}");
        let (able, unable): (Vec<&str>, Vec<&str>) =
            KINDS.iter().map(|(kind, _)| *kind).partition(|kind| pages.contains_key(&page(kind)));
        let mut rows: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for kind in able {
            let alert = alerts.get(&page(&kind)).map_or("none".to_owned(), |alerts| alerts.join(", "));
            rows.entry(alert).or_default().push(kind);
        }
        for (alert, kinds) in rows {
            let (kinds, others) = match unable.is_empty() {
                true if kinds.len() == KINDS.len() => ("all".to_owned(), "–".to_owned()),
                _ => (kinds.join(", "), unable.join(", ")),
            };
            let _ = writeln!(table, "| {name} | {alert} | {kinds} | {others} | {} |", sign.0);
        }
    }
    table
}

#[test]
#[ignore = "needs promtool"]
fn the_readme_says_what_each_source_reports_in_each_state() {
    let table = table();
    let readme = include_str!("../../../README.md");
    assert!(readme.contains(&table), "README.md must have this table:\n{table}");
}

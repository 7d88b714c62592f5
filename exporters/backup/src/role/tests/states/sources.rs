//! Each kind of source, prepared in a state.

use std::fmt::Write as _;
use std::os::unix::fs::symlink;

use serde_json::{Value, json};

use super::super::*;
use super::list::Made::{
    self, Empty, Failed, Good, Lacking, NoBytes, Partial, Small, Tiny, Unchanged,
};
use super::list::{OK, State, Store};
use crate::kubernetes::testing::response as api_response;
use crate::stores::fake::{Fake, response};
use crate::tools::restic::parse::Id;
use crate::tools::restic::parse::testing::{KEY, encrypt, key_file};
use crate::tools::zfs::tests::{fake, source};

/// A source as its configuration names it, and what is read instead of this machine.
pub(super) type Prepared = (String, Option<Box<dyn Source>>);

/// Makes such a source in a folder; `None` if backups of this kind cannot be in such a state, or do
/// not show it.
pub(super) type Prepare = fn(&State, &Path) -> Option<Prepared>;

pub(super) const KINDS: [(&str, Prepare); 9] = [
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

/// A backup: its item, its time, and what it is like.
type One = (&'static str, u64, Made);

impl State {
    fn has(&self, made: &[Made]) -> bool {
        self.backups.iter().any(|(_, one)| made.contains(one))
    }

    fn is_readable(&self) -> bool {
        self.store == Store::Readable
    }

    fn items(&self) -> impl Iterator<Item = &'static str> {
        std::iter::once(self.item).chain(self.has_neighbour.then_some("blog"))
    }

    fn all(&self) -> impl Iterator<Item = One> {
        let neighbour = OK
            .backups
            .iter()
            .filter(|_| self.has_neighbour)
            .map(|one| ("blog", one));
        let all = self
            .backups
            .iter()
            .map(|one| (self.item, one))
            .chain(neighbour);
        all.map(|(item, (hours, made))| (item, NOON - hours * 3600, *made))
    }

    fn parts(&self, (item, _, made): One) -> impl Iterator<Item = &'static str> {
        std::iter::once(item).chain((self.has_two_parts && made != Lacking).then_some("wiki"))
    }

    /// The backups of a tool that makes one of each part.
    fn by_part(&self) -> impl Iterator<Item = One> {
        self.all()
            .flat_map(|one| self.parts(one).map(move |part| (part, one.1, one.2)))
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

fn dump((part, time, _): One) -> String {
    format!("{part}-{}.sql", &rfc(time)[..10])
}

fn files(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Partial]) || state.is_paused {
        return None;
    }
    match state.store {
        Store::Refusing => link_to_itself(&root.join("dumps")),
        _ => fs::create_dir_all(root.join("dumps")).unwrap(),
    }
    for one @ (_, time, made) in state.by_part().filter(|_| state.is_readable()) {
        write(
            &root.join("dumps").join(dump(one)),
            &"x".repeat(made.bytes().try_into().unwrap()),
            time,
        );
    }
    Some(("files: {newest-in: /dumps}".to_owned(), None))
}

/// A snapshot keeps the name that its host or folder had.
fn named_as_then((item, time, made): One) -> One {
    (
        if item == "store" && time < NOON - DAY {
            OK.item
        } else {
            item
        },
        time,
        made,
    )
}

fn secret(root: &Path, text: &str) -> String {
    let file = root.join("secret");
    write(&file, text, NOON);
    fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).unwrap();
    file.display().to_string()
}

fn restic(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Partial]) || state.is_paused {
        return None;
    }
    let repository = root.join("restic");
    write(&repository.join("config"), "", NOON);
    for folder in ["snapshots", "keys", "locks"] {
        fs::create_dir_all(repository.join(folder)).unwrap();
    }
    fs::write(repository.join("keys/1"), key_file(&KEY, "right")).unwrap();
    for one @ (item, time, made) in state.all().map(named_as_then) {
        let summary = json!({
            "backup_start": rfc(time - 600), "backup_end": rfc(time), "total_files_processed": made.files(),
            "total_bytes_processed": made.bytes(), "data_added": if made == Unchanged { 0 } else { made.bytes() },
        });
        let paths: Vec<String> = state
            .parts(one)
            .map(|part| format!("/srv/{part}"))
            .collect();
        let snapshot =
            json!({"time": rfc(time - 600), "hostname": item, "paths": paths, "summary": summary});
        let bytes = encrypt(&KEY, snapshot.to_string().as_bytes());
        fs::write(
            repository.join(format!("snapshots/{}", Id::of(&bytes))),
            bytes,
        )
        .unwrap();
    }
    if state.store == Store::Unmounted {
        fs::remove_dir_all(&repository).unwrap();
        fs::create_dir(&repository).unwrap();
    }
    let password = secret(
        root,
        if state.store == Store::Refusing {
            "wrong"
        } else {
            "right"
        },
    );
    Some((
        format!("restic: {{repository: /restic, password-file: {password}}}"),
        None,
    ))
}

/// A kopia server names only the newest snapshot of each source.
fn kopia(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Small]) || state.is_paused || state.store == Store::Unmounted {
        return None;
    }
    let source = |(part, time, made): One| {
        let (errors, cached) = (
            u8::from(made == Partial),
            if made == Unchanged { made.files() } else { 0 },
        );
        let stats = json!({"totalSize": made.bytes(), "fileCount": made.files() - cached, "cachedFiles": cached, "errorCount": errors});
        let root =
            json!({"summ": {"size": made.bytes(), "files": made.files(), "numFailed": errors}});
        let snapshot = json!({"startTime": rfc(time - 600), "endTime": rfc(time), "stats": stats, "rootEntry": root});
        let name = json!({"host": "odin", "userName": "root", "path": format!("/srv/{part}")});
        (
            part,
            json!({"source": name, "status": "IDLE", "lastSnapshot": snapshot}),
        )
    };
    let newest: BTreeMap<&str, Value> = state.by_part().map(named_as_then).map(source).collect();
    let answer = json!({"sources": newest.into_values().collect::<Vec<_>>()}).to_string();
    let status = if state.is_readable() {
        "200 OK"
    } else {
        "403 Forbidden"
    };
    let server = Fake::start(move |_| response(status, "", &answer));
    let credentials = secret(root, "KOPIA_USERNAME=control\nKOPIA_PASSWORD=right\n");
    Some((
        format!(
            "kopia: {{server: '{}', credentials-file: {credentials}}}",
            server.url
        ),
        None,
    ))
}

fn s3(state: &State, _: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Partial]) || state.is_paused {
        return None;
    }
    let mut objects = String::new();
    for one @ (_, time, made) in state.by_part() {
        let (key, size, time) = (dump(one), made.bytes(), rfc(time));
        let _ = write!(
            objects,
            "<Contents><Key>{key}</Key><Size>{size}</Size><LastModified>{time}</LastModified></Contents>"
        );
    }
    let (status, body) = match state.store {
        Store::Readable => (
            "200 OK",
            format!("<ListBucketResult>{objects}</ListBucketResult>"),
        ),
        Store::Refusing => (
            "403 Forbidden",
            "<Error><Code>AccessDenied</Code></Error>".to_owned(),
        ),
        Store::Unmounted => return None,
    };
    let server = Fake::start(move |_| response(status, "", &body));
    Some((format!("s3: {{bucket: 's3:{}/dumps'}}", server.url), None))
}

fn zfs(state: &State, _: &Path) -> Option<Prepared> {
    if state.has(&[Failed, Partial, Empty, Small, Tiny, NoBytes]) || state.is_paused {
        return None;
    }
    let kernel = fake::Fake::new(&["tank"]);
    kernel.fill("tank", 0);
    state
        .items()
        .for_each(|item| kernel.fill(&format!("tank/{item}"), 1000));
    for (part, time, _) in state.by_part() {
        let hours = i64::try_from((NOON - time) / 3600).unwrap();
        kernel.fill(&format!("tank/{part}"), 1000);
        kernel.snapshot(
            &format!("tank/{part}"),
            &format!("autosnap_2026-12-18_{hours}_daily"),
            hours,
        );
    }
    match state.store {
        Store::Readable => {}
        Store::Refusing => kernel.set_state("tank", "SUSPENDED"),
        Store::Unmounted => kernel.set_imported("tank", false),
    }
    // The section of another source, because that of `zfs` would start a child process.
    Some((
        "runs: {}".to_owned(),
        Some(source(&kernel, "{dataset: tank, recursive: true}")),
    ))
}

/// An API server with these lists, or one that refuses.
fn cluster(state: &State, root: &Path, lists: &[(&'static str, Value)]) -> Option<String> {
    let lists: Vec<_> = lists
        .iter()
        .map(|(name, items)| (*name, json!({"items": items}).to_string()))
        .collect();
    let lists: Vec<_> = lists
        .iter()
        .map(|(name, list)| (*name, list.as_str()))
        .collect();
    let server = match state.store {
        Store::Readable => ApiServer::with(&lists),
        Store::Refusing => ApiServer::start(|_| api_response(403, "{}")),
        Store::Unmounted => return None,
    };
    Some(server.kubeconfig(root).to_string())
}

fn claims(state: &State) -> (&'static str, Value) {
    let claim = |name| json!({"metadata": {"name": name, "namespace": "home", "uid": name, "creationTimestamp": rfc(0)}, "spec": {}});
    (
        "/persistentvolumeclaims",
        state.items().chain(["wiki"]).map(claim).collect(),
    )
}

fn velero(state: &State, root: &Path) -> Option<Prepared> {
    let backup = |(item, time, made): One| {
        let phase = match made {
            Failed => "Failed",
            Partial => "PartiallyFailed",
            _ => "Completed",
        };
        // Backups keep the name that their Schedule had.
        let labels =
            json!({"velero.io/schedule-name": if item == state.item { OK.item } else { item }});
        json!({
            "metadata": {"name": format!("{item}-{time}"), "uid": format!("{item}-{time}"), "creationTimestamp": rfc(time), "labels": labels},
            "status": {
                "phase": phase, "startTimestamp": rfc(time), "completionTimestamp": rfc(time),
                "progress": {"itemsBackedUp": made.files()},
            },
        })
    };
    let volume = |(item, time, made): One, part: &str| {
        let (labels, bytes) = (
            json!({"velero.io/backup-uid": format!("{item}-{time}")}),
            made.bytes(),
        );
        json!({
            "metadata": {"name": part, "creationTimestamp": rfc(time), "labels": labels, "annotations": {"velero.io/pvc-name": part}},
            "spec": {"pod": {"namespace": "home", "name": part}, "volume": "data"},
            "status": {
                "phase": "Completed", "progress": {"totalBytes": bytes, "bytesDone": bytes},
                "incrementalBytes": if made == Unchanged { 0 } else { bytes },
            },
        })
    };
    let schedule = |name| json!({"metadata": {"name": name, "creationTimestamp": rfc(0)}, "spec": {"schedule": "0 2 * * *", "paused": state.is_paused}});
    let lists = [
        ("/schedules", state.items().map(schedule).collect()),
        ("/backups", state.all().map(backup).collect()),
        ("/backupstoragelocations", json!([])),
        (
            "/podvolumebackups",
            state
                .all()
                .flat_map(|one| state.parts(one).map(move |part| volume(one, part)))
                .collect(),
        ),
        ("/datauploads", json!([])),
        claims(state),
    ];
    Some((
        format!("velero: {{kubeconfig: {}}}", cluster(state, root, &lists)?),
        None,
    ))
}

fn cronjobs(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Partial, Empty, Small, Tiny, NoBytes, Lacking]) {
        return None;
    }
    let job = |(item, time, made): One| {
        let condition = if made == Failed { "Failed" } else { "Complete" };
        json!({
            "metadata": {"name": time.to_string(), "creationTimestamp": rfc(time), "ownerReferences": [{"uid": item}]},
            "status": {
                "startTime": rfc(time), "conditions": [{"type": condition, "status": "True", "lastTransitionTime": rfc(time)}],
            },
        })
    };
    let cronjob = |name| {
        json!({
            "metadata": {"name": name, "uid": name, "creationTimestamp": rfc(0)},
            "spec": {"schedule": "0 2 * * *", "suspend": state.is_paused},
        })
    };
    // The Jobs of a CronJob are deleted with it.
    let jobs = state
        .all()
        .filter(|_| state.item == OK.item)
        .map(job)
        .collect();
    let lists = [
        ("/cronjobs", state.items().map(cronjob).collect()),
        ("/jobs", jobs),
    ];
    Some((
        format!(
            "cronjobs: {{selector: backup=yes, kubeconfig: {}}}",
            cluster(state, root, &lists)?
        ),
        None,
    ))
}

fn volumesnapshots(state: &State, root: &Path) -> Option<Prepared> {
    if state.has(&[Partial, Empty, Small, Tiny, NoBytes]) || state.is_paused {
        return None;
    }
    let snapshot = |(part, time, made): One| {
        let status = match made {
            Failed => json!({"readyToUse": false, "error": {"time": rfc(time)}}),
            _ => json!({"readyToUse": true, "creationTime": rfc(time)}),
        };
        json!({
            "metadata": {"name": time.to_string(), "namespace": "home", "creationTimestamp": rfc(time)},
            "spec": {"source": {"persistentVolumeClaimName": part}}, "status": status,
        })
    };
    let lists = [
        ("/volumesnapshots", state.by_part().map(snapshot).collect()),
        claims(state),
    ];
    Some((
        format!(
            "volumesnapshots: {{kubeconfig: {}}}",
            cluster(state, root, &lists)?
        ),
        None,
    ))
}

fn runs(state: &State, root: &Path) -> Option<Prepared> {
    let is_one_job = !state.has_neighbour
        && !state.is_paused
        && state.item == OK.item
        && state.store != Store::Unmounted;
    if state.has(&[Empty, Small, Tiny, NoBytes, Lacking]) || !is_one_job {
        return None;
    }
    let history = History::new(&root.join("state"), "x");
    if !state.is_readable() {
        link_to_itself(history.folder());
    }
    for (_, time, made) in state.all().filter(|_| state.is_readable()) {
        let exit_code = match made {
            Good | Unchanged => 0,
            Partial => 23,
            _ => 12,
        };
        history
            .start(Event::Backup, Origin::of(&["rsync".to_owned()]), at(time))
            .unwrap()
            .end(exit_code, b"", at(time))
            .unwrap();
    }
    Some(("runs: {}".to_owned(), None))
}

//! Velero by volume, from the objects of a cluster to the page. Each reading is that of a newly
//! started exporter.

use serde_json::{Value, json};

use super::*;
use crate::tools::Open as _;

mod repositories;

const MIB: u64 = 1 << 20;
/// The bytes of a volume that failed.
const FAILED: u64 = u64::MAX;

/// Day 0 is 2026-12-18.
fn day(number: i64) -> u64 {
    NOON.saturating_add_signed(number * 86_400)
}

fn time(number: i64) -> String {
    utc(at(day(number))).to_string()
}

fn metadata(namespace: &str, name: &str) -> Value {
    json!({"name": name, "namespace": namespace, "uid": name, "creationTimestamp": time(-100)})
}

struct Cluster {
    folder: tempfile::TempDir,
    lists: BTreeMap<&'static str, Vec<Value>>,
    /// More keys of the target.
    keys: &'static str,
}

/// The page and the text of `explain`.
struct Seen(String);

impl Seen {
    #[track_caller]
    fn has(&self, text: &str) -> &Seen {
        assert!(self.0.contains(text), "{text}\n{}", self.0);
        self
    }

    #[track_caller]
    fn lacks(&self, text: &str) -> &Seen {
        assert!(!self.0.contains(text), "{text}\n{}", self.0);
        self
    }
}

impl Cluster {
    /// With these claims of the namespace `home` on the pool `tank`, and a Schedule `nightly` that
    /// stores in a cloud.
    fn new(claims: &[&str]) -> Cluster {
        let lists = ["/backups", "/podvolumebackups", "/cronjobs", "/jobs"]
            .map(|name| (name, Vec::new()))
            .into();
        let mut cluster = Cluster {
            folder: tempfile::tempdir().unwrap(),
            lists,
            keys: "",
        };
        cluster.add(
            "/backupstoragelocations",
            json!({"metadata": metadata("velero", "default"), "spec": {"provider": "aws"}}),
        );
        cluster.schedule("nightly", "0 12 * * *");
        claims.iter().for_each(|name| cluster.claim("home", name));
        cluster
    }

    fn add(&mut self, list: &'static str, object: Value) {
        self.lists.entry(list).or_default().push(object);
    }

    fn last(&mut self, list: &str) -> &mut Value {
        self.lists.get_mut(list).unwrap().last_mut().unwrap()
    }

    fn schedule(&mut self, name: &str, times: &str) {
        self.add(
            "/schedules",
            json!({"metadata": metadata("velero", name), "spec": {"schedule": times}}),
        );
    }

    fn claim(&mut self, namespace: &str, name: &str) {
        let node = json!({"matchExpressions": [{"key": "openebs.io/nodeid", "operator": "In", "values": ["odin"]}]});
        let csi = json!({"driver": "zfs.csi.openebs.io", "volumeHandle": name, "volumeAttributes": {"openebs.io/poolname": "tank"}});
        let spec = json!({"csi": csi, "nodeAffinity": {"required": {"nodeSelectorTerms": [node]}}});
        self.add(
            "/persistentvolumes",
            json!({"metadata": metadata("", name), "spec": spec}),
        );
        self.add(
            "/persistentvolumeclaims",
            json!({"metadata": metadata(namespace, name), "spec": {"volumeName": name}}),
        );
    }

    /// A Backup that is kept for 30 days, with the bytes of each claim.
    fn backup(&mut self, schedule: &str, number: i64, volumes: &[(&str, u64)]) {
        let name = format!("{schedule}-{number}");
        let phase = if volumes.iter().any(|(_, bytes)| *bytes == FAILED) {
            "PartiallyFailed"
        } else {
            "Completed"
        };
        let status = json!({"phase": phase, "completionTimestamp": time(number), "startTimestamp": time(number), "expiration": time(number + 30)});
        self.add(
            "/backups",
            json!({"metadata": metadata("velero", &name), "spec": {"storageLocation": "default"}, "status": status}),
        );
        self.last("/backups")["metadata"]["labels"] = json!({"velero.io/schedule-name": schedule});
        for (claim, bytes) in volumes {
            let listed = self.lists["/persistentvolumeclaims"]
                .iter()
                .find(|one| one["metadata"]["name"] == *claim)
                .unwrap();
            let mut metadata = metadata("velero", claim);
            metadata["labels"] = json!({"velero.io/backup-uid": name, "velero.io/pvc-uid": listed["metadata"]["uid"]});
            metadata["annotations"] = json!({"velero.io/pvc-name": claim});
            let status = match *bytes {
                FAILED => json!({"phase": "Failed"}),
                bytes => json!({"phase": "Completed", "progress": {"totalBytes": bytes}}),
            };
            self.add(
                "/podvolumebackups",
                json!({"metadata": metadata, "spec": {"pod": {"namespace": "home"}}, "status": status}),
            );
        }
    }

    fn server(&self) -> ApiServer {
        let lists: Vec<_> = self
            .lists
            .iter()
            .map(|(name, items)| (*name, json!({"items": items}).to_string()))
            .collect();
        ApiServer::with(&Vec::from_iter(
            lists.iter().map(|(name, list)| (*name, list.as_str())),
        ))
    }

    /// An hour after noon of a day.
    fn seen(&self, number: i64) -> Seen {
        let server = self.server();
        let (folder, now) = (self.folder.path(), at(day(number) + 3600));
        let stage = stage(
            folder,
            &format!(
                "targets: {{t: {{velero: {{kubeconfig: {}}}, {}}}}}",
                server.kubeconfig(folder),
                self.keys
            ),
        );
        stage.rounds(now);
        Seen(stage.page(now).replace('"', "") + &stage.role.explain(now))
    }
}

#[test]
fn a_volume_that_was_always_stored_with_0_bytes_has_no_copy() {
    for keys in ["", "covers: home"] {
        let mut cluster = Cluster {
            keys,
            ..Cluster::new(&["db"])
        };
        (0..3).for_each(|night| cluster.backup("nightly", night, &[("db", 0)]));
        cluster
            .seen(2)
            .has("data=home/db,state=none,reason=part,target=t")
            .has("does not see their mounts");
    }
}

#[test]
fn a_failed_volume_takes_only_its_own_copy() {
    for (first, state) in [(FAILED, "none,reason=part"), (MIB, "late")] {
        let mut cluster = Cluster::new(&["db", "mail"]);
        cluster.backup("nightly", 0, &[("db", first), ("mail", MIB)]);
        (1..5).for_each(|night| cluster.backup("nightly", night, &[("db", FAILED), ("mail", MIB)]));
        let seen = cluster.seen(4);
        seen.has("data=home/mail,state=covered")
            .has(&format!("data=home/db,state={state}"));
        seen.has("backup_part_failed{target=t,item=nightly,part=home/db} 1")
            .lacks("part=home/mail} 1");
        cluster.seen(6).has("data=home/mail,state=late");
    }
}

#[test]
fn a_backup_that_expires_is_not_lost_and_one_that_is_deleted_before_is() {
    for (gone, lost, word) in [(30, 0, "t: expired"), (29, 1, "t: LOST")] {
        let mut cluster = Cluster::new(&["db"]);
        cluster.schedule("monthly", "0 12 18 * *");
        cluster.backup("nightly", gone, &[("db", MIB)]);
        cluster.backup("monthly", 0, &[("db", MIB)]);
        cluster
            .seen(gone)
            .has("t: made")
            .has("backup_data_expiry_timestamp_seconds{type=claim,data=home/db} 0");
        cluster.lists.get_mut("/backups").unwrap().pop();
        cluster.seen(gone);
        let seen = cluster.seen(gone);
        seen.has(&format!(
            "backup_lost_total{{target=t,item=monthly}} {lost}"
        ))
        .has(word)
        .has("data=home/db,state=covered");
        seen.has(&format!(
            "backup_last_success_timestamp_seconds{{target=t,item=monthly}} {}",
            day(0) * (1 - lost)
        ));
    }
}

#[test]
fn the_expiry_of_a_last_copy_is_shown_unless_a_new_one_comes_before() {
    let mut cluster = Cluster::new(&["by-hand", "monthly", "dropped", "nightly"]);
    cluster.schedule("monthly", "0 12 18 * *");
    cluster.backup(
        "",
        0,
        &[("by-hand", MIB), ("nightly", MIB), ("dropped", MIB)],
    );
    cluster.backup("monthly", 0, &[("monthly", MIB)]);
    cluster.backup("nightly", 2, &[("dropped", MIB), ("nightly", MIB)]);
    cluster.backup("nightly", 25, &[("nightly", MIB)]);
    let series = |claim: &str, time: u64| {
        format!("backup_data_expiry_timestamp_seconds{{type=claim,data=home/{claim}}} {time}\n")
    };
    let seen = cluster.seen(25);
    for (claim, time) in [
        ("by-hand", day(30)),
        ("monthly", day(30)),
        ("dropped", day(32)),
        ("nightly", 0),
    ] {
        seen.has(&series(claim, time));
    }
    seen.has("expires         the last copy of home/by-hand, in ");
    cluster.seen(27).has(&series("nightly", day(55)));
}

#[test]
fn a_claim_that_was_created_anew_with_far_less_names_the_last_backup_of_the_old_one() {
    let mut cluster = Cluster::new(&["pg"]);
    (0..2).for_each(|night| cluster.backup("nightly", night, &[("pg", 2048 * MIB)]));
    cluster.last("/persistentvolumeclaims")["metadata"]["uid"] = json!("new");
    (2..4).for_each(|night| cluster.backup("nightly", night, &[("pg", 40 * MIB)]));
    let (seen, series) = (
        cluster.seen(3),
        "backup_data_recreated_smaller{type=claim,data=home/pg,target=t}",
    );
    seen.has(&format!("{series} 1")).has(&format!(
        "data=home/pg,velero_backup=nightly-1}} {}",
        day(31)
    ));
    seen.has(
        "CREATED ANEW    home/pg has 40.0 MiB. The earlier 2.0 GiB are in the Backup nightly-1, which expires in ",
    );
    cluster.keys = "usual-since: 2026-12-19";
    cluster.seen(3).lacks(series);
    cluster.keys = "";
    cluster.backup("nightly", 4, &[("pg", 1900 * MIB)]);
    cluster.seen(4).has(&format!("{series} 0")).lacks("ANEW");
}

#[test]
fn snapshots_and_minio_on_the_pool_are_no_copy_whatever_is_declared() {
    for keys in [
        "",
        "covers: home",
        "covers: home, pool: usb",
        "covers: home, offsite: true",
    ] {
        let mut cluster = Cluster {
            keys,
            ..Cluster::new(&["snapshot", "files", "skipped"])
        };
        cluster.last("/persistentvolumes")["spec"]["hostPath"] = json!({"path": "/var/skipped"});
        cluster.claim("velero", "minio");
        cluster.last("/backupstoragelocations")["spec"]["config"] =
            json!({"s3Url": "http://minio.velero:9000"});
        cluster.backup("nightly", 0, &[("files", MIB)]);
        cluster.last("/backups")["status"]["csiVolumeSnapshotsAttempted"] = json!(1);
        let seen = cluster.seen(0);
        seen.has("home/snapshot,state=none,reason=same-pool")
            .has("home/files,state=none,reason=same-pool");
        seen.has("home/skipped,state=none,reason=host-path")
            .has("velero/minio,state=copy");
    }
}

#[test]
fn a_claim_that_needs_no_backup_is_not_missed_in_it() {
    for marked in ["/persistentvolumeclaims", "/persistentvolumes"] {
        let mut cluster = Cluster::new(&["db", "cache"]);
        cluster.backup("nightly", 0, &[("db", MIB), ("cache", MIB)]);
        cluster.backup("nightly", 1, &[("db", MIB)]);
        cluster.seen(1).has("part=home/cache,state=missing");
        cluster.last(marked)["metadata"]["annotations"] = json!({"gjallarhorn/backup": "none"});
        cluster.seen(1).has("home/cache,state=scratch");
        cluster.seen(1).lacks("part=home/cache");
    }
}

#[test]
fn the_jobs_of_a_drill_are_the_verifications_of_its_schedule() {
    let mut cluster = Cluster::new(&["db"]);
    cluster.schedule("other", "@daily");
    cluster.add(
        "/cronjobs",
        json!({"metadata": metadata("velero", "drill"), "spec": {"schedule": "@monthly"}}),
    );
    cluster.last("/cronjobs")["metadata"]["labels"] = json!({"gjallarhorn/verifies": "nightly"});
    for (number, end, good) in [(0, "Complete", 0), (1, "Failed", 0), (2, "Complete", 2)] {
        let status = json!({"conditions": [{"type": end, "status": "True", "lastTransitionTime": time(number)}]});
        cluster.add(
            "/jobs",
            json!({"metadata": metadata("velero", "drill-1"), "status": status}),
        );
        cluster.last("/jobs")["metadata"]["ownerReferences"] = json!([{"uid": "drill"}]);
        let seen = cluster.seen(number);
        seen.has(&format!(
            "backup_verified_timestamp_seconds{{target=t,item=nightly}} {}",
            day(good)
        ));
        seen.lacks("backup_verified_timestamp_seconds{target=t,item=other}");
        assert_eq!(
            seen.0
                .matches("backup_verify_failed_timestamp_seconds{")
                .count(),
            usize::from(end == "Failed")
        );
    }
}

#[test]
fn a_copy_is_stored_when_its_target_is_read_after_the_list_of_claims() {
    let mut cluster = Cluster::new(&["db"]);
    cluster.backup("nightly", 0, &[("db", MIB)]);
    let folder = cluster.folder.path();
    let access = format!("{{kubeconfig: {}}}", cluster.server().kubeconfig(folder));
    let away = format!("{{velero: {{kubeconfig: {}/missing}}}}", folder.display());
    let stage = stage(
        folder,
        &format!("{{coverage: {access}, targets: {{t: {away}}}}}"),
    );
    stage.rounds(at(NOON));
    let config: crate::tools::velero::Config = parse("velero", &access).unwrap();
    let state = tempfile::tempdir().unwrap();
    let mut source = config.open(&Paths {
        root: "/".into(),
        state: state.path().into(),
        target: "cluster".into(),
    });
    stage
        .role
        .read(&stage.role.targets[0], source.as_mut(), at(NOON))
        .unwrap();
    cluster.lists.insert("/backups", Vec::new());
    cluster.seen(0).has("data=home/db,state=dropped");
}

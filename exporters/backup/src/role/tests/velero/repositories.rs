//! What the repository of a namespace says of its claims.

use super::*;

const READ_BACK: &str = "backup_data_read_back_timestamp_seconds{type=claim,data=home/db}";
const OF_SCHEDULE: &str = "backup_read_back_timestamp_seconds{target=t,item=nightly}";

impl Cluster {
    /// With a Backup of `home/db` on day 0, and its repository.
    fn with_repository() -> Cluster {
        let mut cluster = Cluster::new(&["db"]);
        cluster.backup("nightly", 0, &[("db", MIB)]);
        let spec = json!({"volumeNamespace": "home", "backupStorageLocation": "default", "repositoryType": "kopia"});
        let repository = json!({"metadata": metadata("velero", "home"), "spec": spec});
        cluster.add("/backuprepositories", repository);
        cluster
    }

    /// A daily CronJob with these labels that has succeeded on a day.
    fn cronjob(&mut self, labels: Value, number: i64) {
        let mut metadata = metadata("velero", "verify");
        metadata["labels"] = labels;
        let status = json!({"lastSuccessfulTime": time(number)});
        let job =
            json!({"metadata": metadata, "spec": {"schedule": "0 12 * * *"}, "status": status});
        self.lists.insert("/cronjobs", vec![job]);
    }

    fn report(&mut self, number: i64, annotations: Value) {
        self.last("/backuprepositories")["metadata"]["annotations"] = annotations;
        self.cronjob(json!({"gjallarhorn/verifies": "Repositories"}), number);
    }
}

#[test]
fn the_drill_vouches_only_for_its_own_namespace() {
    for (namespace, expected) in [("restore-drill", 0), ("home", day(0))] {
        let mut cluster = Cluster::with_repository();
        let labels = json!({"gjallarhorn/verifies": "nightly", "gjallarhorn/restores": namespace});
        cluster.cronjob(labels, 0);
        cluster
            .seen(0)
            .has("backup_verified_timestamp_seconds{target=t,item=nightly}")
            .has(&format!("{OF_SCHEDULE} {expected}\n"))
            .has(&format!("{READ_BACK} {expected}\n"));
    }
}

#[test]
fn a_verification_counts_for_the_claims_that_were_in_the_repository() {
    let mut cluster = Cluster::with_repository();
    cluster.report(0, json!({"gjallarhorn/read-back": time(0)}));
    cluster.claim("home", "new");
    cluster.backup("nightly", 1, &[("db", MIB), ("new", MIB)]);
    cluster
        .seen(1)
        .has(&format!("{READ_BACK} {}\n", day(0)))
        .has("data=home/new} 0\n")
        .has(&format!("{OF_SCHEDULE} 0\n"))
        .has("not read back   home/new\n")
        .has("state=done} 1");
    cluster
        .seen(2)
        .has("state=failed} 1")
        .has("since it was due");
}

#[test]
fn damage_ends_only_with_a_good_verification() {
    let mut cluster = Cluster::with_repository();
    cluster.report(0, json!({"gjallarhorn/damage": "missing blob"}));
    cluster
        .seen(0)
        .has("backup_damaged{target=t} 1")
        .has("backup_part_damaged{target=t,part=home/db} 1")
        .has("data=home/db,state=unknown,reason=unreadable");
    // Somebody has deleted the BackupRepository, and Velero has made it again.
    cluster.report(0, json!({}));
    cluster
        .seen(0)
        .lacks("backup_damaged{")
        .has("state=waiting");
    cluster.report(0, json!({"gjallarhorn/read-back": time(0)}));
    cluster.seen(0).has("backup_damaged{target=t} 0");
}

#[test]
fn a_claim_whose_repository_is_not_ready_is_not_covered() {
    let mut cluster = Cluster::with_repository();
    cluster.seen(0).has("data=home/db,state=covered");
    cluster.last("/backuprepositories")["status"] =
        json!({"phase": "NotReady", "message": "repository not initialized"});
    cluster
        .seen(0)
        .has("data=home/db,state=unknown,reason=unreadable")
        .has("backup_store_available{target=t,store=default/home} 0")
        .has("repository not initialized");
}

#[test]
fn claims_that_need_no_reading_do_not_hold_back_their_schedule() {
    let mut cluster = Cluster::with_repository();
    cluster.report(0, json!({"gjallarhorn/read-back": time(0)}));
    cluster.claim("home", "empty");
    cluster.claim("home", "cache");
    cluster.last("/persistentvolumeclaims")["metadata"]["annotations"] =
        json!({"gjallarhorn/backup": "none"});
    cluster.backup("nightly", 1, &[("db", MIB), ("empty", 0), ("cache", MIB)]);
    // One Schedule has only the empty claim, and the first Backup of another has known data.
    for (schedule, volume) in [("objects", ("empty", 0)), ("weekly", ("db", MIB))] {
        cluster.schedule(schedule, "0 12 * * *");
        cluster.backup(schedule, 1, &[volume]);
    }
    let of = |item| format!("backup_read_back_timestamp_seconds{{target=t,item={item}}}");
    cluster
        .seen(1)
        .has(&format!("{} {}\n", of("nightly"), day(0)))
        .has(&format!("{} {}\n", of("weekly"), day(0)))
        .lacks(&of("objects"))
        .has("t: read back");
}

#[test]
fn the_repository_of_a_removed_location_is_left_out() {
    let mut cluster = Cluster::with_repository();
    cluster.report(
        1,
        json!({"gjallarhorn/failure": "gone", "gjallarhorn/damage": "gone"}),
    );
    cluster.last("/backuprepositories")["status"] = json!({"phase": "NotReady"});
    cluster.last("/backupstoragelocations")["metadata"] = metadata("velero", "new");
    cluster.backup("nightly", 1, &[("db", MIB)]);
    cluster.last("/backups")["spec"]["storageLocation"] = json!("new");
    let spec = json!({"volumeNamespace": "home", "backupStorageLocation": "new", "repositoryType": "kopia"});
    cluster.add(
        "/backuprepositories",
        json!({"metadata": metadata("velero", "new"), "spec": spec}),
    );
    cluster.report(1, json!({"gjallarhorn/read-back": time(1)}));
    cluster
        .seen(1)
        .lacks("store=default")
        .has("backup_damaged{target=t} 0")
        .has("state=done} 1")
        .has("data=home/db,state=covered");
}

#[test]
fn a_repository_whose_backups_have_expired_is_not_waited_for() {
    let mut cluster = Cluster::with_repository();
    cluster.report(31, json!({}));
    cluster.seen(31).has("backup_damaged{target=t} 0");
}

//! The chart's CronJob verifies the repositories that a real Velero has written.

#![expect(clippy::print_stdout, reason = "a person reads what kopia says")]

use std::collections::BTreeSet;

use super::*;

const NAMESPACES: [&str; 3] = ["one", "two", "three"];
const APP: &str = "---
{apiVersion: v1, kind: Namespace, metadata: {name: NAME}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: NAME},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: app, namespace: NAME, annotations: {backup.velero.io/backup-volumes: data}}, spec: {
 terminationGracePeriodSeconds: 1, securityContext: {runAsUser: 65534, fsGroup: 65534},
 containers: [{name: app, image: 'localhost/velero:1', volumeMounts: [{name: data, mountPath: /data}],
   command: [sh, -ec, '[ -s /data/file ] || head -c 2000000 /dev/urandom >/data/file; exec sleep 9999']}],
 volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
";

impl Cluster {
    fn install_verification(&self, secret: &str, percent: u8) -> Result<()> {
        self.shell(&format!(
            "helm template gjallarhorn deploy/helm/gjallarhorn --show-only templates/velero-verify.yaml \
               --set 'backup.veleroVerify.secrets={{{secret}}},backup.veleroVerify.percent={percent}' |
               sed 's|image: .*|image: localhost/velero:1|; s/cpu: 100m/cpu: 1m/' | kubectl apply -f -"
        ))
        .map(drop)
    }

    /// Runs the CronJob, and returns the claims that the exporter then calls damaged.
    fn verify(&self) -> Result<BTreeSet<String>> {
        let log = self.shell(
            "job=verify-$RANDOM
             kubectl -n velero create job $job --from cronjob/gjallarhorn-velero-verify
             until kubectl -n velero get job $job | grep -E ' (Complete|Failed) '; do sleep 2; done
             kubectl -n velero logs --all-containers job/$job",
        )?;
        println!("{log}");
        assert!(log.contains(" Complete "), "{log}");
        let seen = self.seen()?;
        let claims = seen.lines().filter_map(|line| {
            let labels = line.strip_prefix("backup_part_damaged{target=t,part=")?;
            Some(labels.split_once("/data}")?.0.to_owned())
        });
        Ok(claims.collect())
    }

    /// Runs commands in which `mc` knows the store, and `blob NAMESPACE PREFIX` names a blob.
    fn in_store(&self, commands: &str) -> Result<String> {
        let mc = provide("conda.sh", &["which", "mc"])?;
        self.shell(&format!(
            r#"export MC_HOST_minio=http://velero:velero-secret@10.90.0.1:9000
               mc() {{ '{mc}' --config-dir "$work/mc" --quiet "$@"; }}
               blob() {{ mc find minio/velero/kopia/$1 --name "$2*" --print '{{}}' | sort | sed -n 1p; }}
               change() {{ mc cat "$1" | perl -0777 -pe 'substr($_, length() / 2, 1) ^= "a"' >"$work/changed"; mc cp "$work/changed" "$1"; }}
               {commands}"#
        ))
    }

    fn restores(&self, namespace: &str) -> Result<bool> {
        let phase = self.shell(&format!(
            "velero restore create {namespace} --from-backup monday --include-namespaces {namespace} \
               --namespace-mappings {namespace}:{namespace}-copy --wait >&2
             kubectl -n velero get restore {namespace} -o 'jsonpath={{.status.phase}}'"
        ))?;
        Ok(phase.ends_with("Completed"))
    }
}

#[test]
#[ignore = "needs root, a node of Kubernetes, Velero and kopia"]
fn exactly_the_claims_of_damaged_repositories_are_named() -> Result<()> {
    let cluster = Cluster::start()?;
    for namespace in NAMESPACES {
        cluster.node.apply(&APP.replace("NAME", namespace))?;
    }
    cluster.shell(
        "for namespace in one two three; do kubectl -n $namespace wait --for condition=Ready --timeout 5m pod/app; done
         velero schedule create apps --schedule '0 2 29 2 *' --include-namespaces one,two,three
         velero backup create monday --from-schedule apps --wait",
    )?;
    let never = "backup_data_read_back_timestamp_seconds{type=claim,data=three/data} 0";
    cluster.shows(&["data=three/data,state=covered", never, "state=off}"])?;

    cluster.install_verification("cloud-credentials", 100)?;
    let objects = || cluster.in_store("mc ls --recursive --json minio/velero | sort");
    let before = objects()?;
    assert_eq!(cluster.verify()?, BTreeSet::new());
    assert_eq!(objects()?, before);
    cluster.shows(&["backup_damaged{target=t} 0", "state=done}"])?;
    assert!(!cluster.seen()?.contains(never));

    beside_backups(&cluster)?;
    each_kind_of_damage(&cluster)?;

    cluster.in_store(
        r#"mc find minio/velero/kopia/one --name 'p*' --larger 1MB --print '{}' | sed -n 1p | while read -r blob; do mc rm "$blob"; done
           mc find minio/velero/kopia/two --name 'p*' --larger 1MB --print '{}' | sed -n 1p | while read -r blob; do change "$blob"; done"#,
    )?;
    let damaged = cluster.verify()?;
    assert_eq!(damaged, ["one", "two"].map(str::to_owned).into());
    cluster.shows(&[
        "backup_damaged{target=t} 1",
        "data=one/data,state=unknown,reason=unreadable",
        "data=two/data,state=unknown,reason=unreadable",
        "data=three/data,state=covered",
    ])?;
    println!("{}", cluster.seen()?);
    // A small sample would miss the changed byte.
    cluster.install_verification("cloud-credentials", 1)?;
    assert_eq!(cluster.verify()?, damaged);
    for namespace in NAMESPACES {
        assert_eq!(cluster.restores(namespace)?, !damaged.contains(namespace));
    }

    // A key that the store refuses neither ends damage nor makes any.
    cluster.shell(
        r"kubectl -n velero create secret generic wrong --from-literal=cloud=$'[default]\naws_access_key_id=velero\naws_secret_access_key=no'",
    )?;
    cluster.install_verification("wrong", 100)?;
    assert_eq!(cluster.verify()?, damaged);
    cluster.shows(&["state=failed}", "data=three/data,state=covered"])?;
    cluster.install_verification("cloud-credentials", 100)?;
    repair(&cluster)
}

/// The steps of the runbook of BackupDamaged.
fn repair(cluster: &Cluster) -> Result<()> {
    cluster.in_store(
        r#"for namespace in one two; do
             mc rm --recursive --force minio/velero/kopia/$namespace/
             kubectl -n velero delete backuprepositories --selector velero.io/volume-namespace=$namespace
             kubectl -n velero get podvolumebackups -o "jsonpath={.items[?(@.spec.pod.namespace==\"$namespace\")].metadata.name}" |
               xargs kubectl -n velero delete podvolumebackups
           done
           velero backup create friday --from-schedule apps --wait"#,
    )?;
    assert_eq!(cluster.verify()?, BTreeSet::new());
    cluster.shows(&["backup_damaged{target=t} 0", "data=one/data,state=covered"])
}

/// Velero makes and deletes Backups with new data meanwhile.
fn beside_backups(cluster: &Cluster) -> Result<()> {
    let backups = "for name in tuesday wednesday; do
           kubectl -n three exec app -- sh -c 'head -c 300000 /dev/urandom >/data/new'
           velero backup create $name --from-schedule apps --wait
         done
         velero backup delete --confirm tuesday wednesday
         while velero backup get | grep -E 'tuesday|wednesday'; do sleep 2; done";
    std::thread::scope(|scope| {
        let backups = scope.spawn(|| cluster.shell(backups));
        while !backups.is_finished() {
            assert_eq!(cluster.verify()?, BTreeSet::new());
        }
        backups.join().ok().context("the backups")?.map(drop)
    })
}

/// Directories and manifests are in the blobs `q`, and the index in `xn`.
fn each_kind_of_damage(cluster: &Cluster) -> Result<()> {
    cluster.in_store(r#"mc mirror minio/velero/kopia/three "$work/intact""#)?;
    for damage in [
        "mc find minio/velero/kopia/three --name 'q*' --print '{}' | while read -r one; do mc rm $one; done",
        "mc find minio/velero/kopia/three --name 'xn*' --print '{}' | while read -r one; do mc rm $one; done",
        "change $(blob three xn)",
        "mc rm $(blob three kopia.repository)",
        "mc find minio/velero/kopia/three --name 'p*' --larger 1MB --print '{}' | while read -r one; do echo cut | mc pipe $one; done",
    ] {
        cluster.in_store(damage)?;
        assert_eq!(cluster.verify()?, ["three".to_owned()].into(), "{damage}");
        // The damage of the last case would stay if kopia's words were not known.
        cluster.shows(&["state=done}"])?;
        cluster.in_store(r#"mc cp --recursive "$work/intact/" minio/velero/kopia/three/"#)?;
    }
    assert_eq!(cluster.verify()?, BTreeSet::new());
    Ok(())
}

//! The chart's CronJob verifies the repositories that a real Velero has written.

#![expect(clippy::print_stdout, reason = "a person reads what kopia says")]

use std::collections::BTreeSet;

use super::*;

mod sound;

const RUNBOOK: &str = "rules/runbooks/BackupDamaged.md";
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
        assert!(seen.contains("backup_read_back_state{"), "{seen}");
        let claims = seen.lines().filter_map(|line| {
            let labels = line.strip_prefix("backup_part_damaged{target=t,part=")?;
            Some(labels.split_once("/data}")?.0.to_owned())
        });
        Ok(claims.collect())
    }

    /// With a claim in each of [`NAMESPACES`], and the Backup `monday` of them.
    fn with_apps() -> Result<Self> {
        let cluster = Self::start()?;
        for namespace in NAMESPACES {
            cluster.node.apply(&APP.replace("NAME", namespace))?;
        }
        cluster.shell(
            "for namespace in one two three; do kubectl -n $namespace wait --for condition=Ready --timeout 5m pod/app; done
             velero schedule create apps --schedule '0 2 29 2 *' --include-namespaces one,two,three
             velero backup create monday --from-schedule apps --wait",
        )?;
        Ok(cluster)
    }

    /// Runs commands in MinIO's folder of the repositories. `mc` knows the store, `pack NAMESPACE`
    /// names the file on the disk with the claim's data, and `flip FILE` changes one bit of it.
    fn in_store(&self, commands: &str) -> Result<String> {
        let mc = provide("conda.sh", &["which", "mc"])?;
        self.shell(&format!(
            r#"export MC_HOST_minio=http://velero:velero-secret@10.90.0.1:9000
               mc() {{ '{mc}' --config-dir "$work/mc" --quiet "$@"; }}
               pack() {{ find "$1" -path '*/p*/part.1' -size +1500k | sort | sed -n 1p; }}
               flip() {{ perl -0777 -i -pe 'substr($_, length() - 40, 1) ^= "\x01"' "$1"; }}
               cd /var/lib/minio/velero/kopia
               {commands}"#
        ))
    }

    /// Runs a section of the runbook for a namespace.
    fn follow(&self, section: &str, namespace: &str) -> Result<String> {
        self.fill_in(documented(RUNBOOK, section)?, namespace)
    }

    /// Runs commands of the runbook with this cluster's names.
    fn fill_in(&self, mut commands: String, namespace: &str) -> Result<String> {
        for (placeholder, value) in [
            ("NAMESPACE", namespace),
            ("BACKUP", "monday"),
            ("STORE", "minio/velero"),
            ("LOCATION", "default"),
            ("SCHEDULE", "apps"),
            ("SERVER", "10.90.0.1:9000"),
            ("BUCKET", "velero"),
            ("KEY", "velero"),
            ("SECRET", "velero-secret"),
        ] {
            commands = commands.replace(placeholder, value);
        }
        self.in_store(&format!("cd \"$work\"\nexec 2>&1\n{commands}"))
    }

    /// Whether the runbook's trial calls the claim whole. Only then it brings back the app's file.
    fn restores(&self, namespace: &str) -> Result<bool> {
        let objects = || self.shell("kubectl get namespaces,pvc,restores.velero.io -A -o name");
        let before = objects()?;
        let commands = [
            r#"kopia() { HOME=$work KOPIA_CHECK_FOR_UPDATES=false "$GJALLARHORN_KOPIA" "$@"; }"#,
            &documented(RUNBOOK, "### Connect kopia")?,
            &documented(RUNBOOK, "### Confirm it with a restore")?,
            "if kubectl -n NAMESPACE exec app -- cat /data/file | cmp - */file; then echo is-equal; fi",
            "SNAPSHOT=$(kopia snapshot list --all --json | jq -r '.[0].id')",
            &documented(RUNBOOK, "### Save the files that you need")?
                .replace("SNAPSHOT", "$SNAPSHOT"),
        ];
        let said = self.fill_in(commands.join("\n"), namespace)?;
        println!("{said}");
        let is_whole = said.contains("whole: ");
        assert_eq!(said.contains("FAILED: "), !is_whole);
        assert_eq!(said.contains("is-equal"), is_whole);
        assert_eq!(objects()?, before);
        Ok(is_whole)
    }
}

#[test]
#[ignore = "needs root, a node of Kubernetes, Velero and kopia"]
fn exactly_the_claims_of_damaged_repositories_are_named() -> Result<()> {
    let cluster = Cluster::with_apps()?;
    let never = "backup_data_read_back_timestamp_seconds{type=claim,data=three/data} 0";
    cluster.shows(&["data=three/data,state=covered", never, "state=off}"])?;

    cluster.install_verification("cloud-credentials", 100)?;
    let objects = || cluster.in_store("mc ls --recursive --json minio/velero | sort");
    let before = objects()?;
    assert_eq!(cluster.verify()?, BTreeSet::new());
    assert_eq!(objects()?, before);
    cluster.shows(&["backup_damaged{target=t} 0", "state=done}"])?;
    assert!(!cluster.seen()?.contains(never));

    each_kind_of_damage(&cluster)?;

    // MinIO's own checksum notices the bit, and it cuts its response short.
    cluster.in_store(
        r#"perl -0777 -i -pe 'substr($_, 1e6, 1) ^= "\x01"' "$(pack one)"; rm "$(pack two)""#,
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
    // A small sample would miss both.
    cluster.install_verification("cloud-credentials", 5)?;
    for _ in 0..10 {
        assert_eq!(cluster.verify()?, damaged);
    }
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
    cluster.install_verification("cloud-credentials", 5)?;

    for namespace in &damaged {
        // `mc` fails, because it cannot read the damaged blob.
        println!("{:?}", cluster.follow("### Keep a copy", namespace));
        cluster.shell(&format!(
            r#"test -s "$work/damaged-{namespace}/kopia.repository""#
        ))?;
        cluster.follow("### Start a new repository", namespace)?;
        cluster.shell(
            "while kubectl -n velero get jobs | grep ^verify- | grep -v Complete; do sleep 2; done",
        )?;
    }
    cluster.shows(&[
        "backup_damaged{target=t} 0",
        "state=done}",
        "data=one/data,state=covered",
        "data=two/data,state=covered",
    ])
}

/// A file that has grown shares its damaged part with the version that was found.
#[test]
#[ignore = "needs root, a node of Kubernetes, Velero and kopia"]
fn a_newer_version_keeps_the_damage() -> Result<()> {
    let cluster = Cluster::with_apps()?;
    let only_three = BTreeSet::from(["three".to_owned()]);
    let back_up = |name: &str, change: &str| {
        cluster.shell(&format!(
            "kubectl -n three exec app -- sh -c '{change}'
             velero backup create {name} --from-schedule apps --wait"
        ))
    };
    let delete = |names: &str| {
        cluster.shell(&format!(
            "names=$(velero backup get | grep -oE '^({names})\\b')
             velero backup delete --confirm $names
             while velero backup get | grep -E '^({names})\\b'; do sleep 2; done"
        ))
    };
    back_up("large", "head -c 15000000 /dev/urandom >/data/log")?;
    cluster.in_store(r#"perl -0777 -i -pe 'substr($_, 1e5, 1) ^= "\x01"' "$(find three -name part.1 -size +14M)""#)?;
    cluster.install_verification("cloud-credentials", 100)?;
    assert_eq!(cluster.verify()?, only_three);
    cluster.install_verification("cloud-credentials", 1)?;
    back_up("larger", "echo more >>/data/log")?;
    assert_eq!(cluster.verify()?, only_three);
    delete("large")?;
    assert_eq!(cluster.verify()?, only_three);
    delete("larger")?;
    assert_eq!(cluster.verify()?, BTreeSet::new());
    Ok(())
}

/// Directories and manifests are in the blobs `q`, and the index in `xn`. MinIO keeps a small blob
/// in its file `xl.meta`.
fn each_kind_of_damage(cluster: &Cluster) -> Result<()> {
    cluster.in_store(r#"cp -a three "$work/intact""#)?;
    for damage in [
        "rm -r three/q*",
        "for file in three/xn*/xl.meta; do flip $file; done",
        "rm -r three/kopia.repository",
        "rm -r three/p*",
    ] {
        cluster.in_store(damage)?;
        assert_eq!(cluster.verify()?, ["three".to_owned()].into(), "{damage}");
        cluster.shows(&["state=done}"])?;
        cluster.in_store(r#"cp -a "$work/intact/." three/"#)?;
        assert_eq!(cluster.verify()?, BTreeSet::new(), "{damage}");
    }
    Ok(())
}

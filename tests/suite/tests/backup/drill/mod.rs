//! A real Velero with its node agent copies the files of claims, and the part `restore-drill` of
//! `deploy/cluster` restores one. Only `make prove` runs this.

use gjallarhorn_rig::kubernetes_node::Node;
use gjallarhorn_rig::peer::{given, provide};

use super::*;

mod repositories;

/// For a backup or a drill on a busy machine.
const LONG: Duration = Duration::from_secs(1200);
/// A claim with nothing in it, and one that somebody else has put into the namespace of the copy.
const OTHERS: &str = "
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: foreign, namespace: restore-drill-scratch},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: empty}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: app, annotations: {backup.velero.io/backup-volumes: data}}, spec: {
 containers: [{name: app, image: 'localhost/pause:1', volumeMounts: [{name: data, mountPath: /data}]}],
 volumes: [{name: data, persistentVolumeClaim: {claimName: empty}}]}}
";

struct Cluster {
    node: Node,
    folder: TempDir,
}

impl Cluster {
    /// One image has Velero, kopia, busybox and kubectl, and stands in for those of the CronJobs.
    fn start() -> Result<Self> {
        let (velero, which) = (given("GJALLARHORN_VELERO")?, |name| {
            provide("conda.sh", &["which", name])
        });
        let (minio, mc) = (which("minio")?, which("mc")?);
        let kopia = given("GJALLARHORN_KOPIA")?;
        let cluster = Self {
            node: Node::start()?,
            folder: temporary()?,
        };
        cluster.shell(&format!(
            r#"cp -r '{velero}' "$work/root" && cd "$work/root" && mkdir bin && mkdir -m 1777 tmp
               cp '{kopia}' bin/kopia
               cp "$(which busybox)" "$(which kubectl)" bin/ && bin/busybox --list | grep -vx busybox | xargs -I% ln -s busybox bin/%
               # kubectl needs the dynamic loader.
               ldd /bin/true | grep -o '/[^ ]*' | xargs cp --parents -L -t ."#
        ))?;
        let root = cluster.folder.path().join("root");
        for name in ["localhost/velero:1", "docker.io/library/alpine:3.22"] {
            cluster.node.add_image(name, &root, None)?;
        }
        cluster.shell(&format!(
            r#"tests/rig/kubernetes/velero.sh "$work" '{minio}' '{mc}'
               kubectl kustomize deploy/cluster/parts/restore-drill |
                 sed 's|image: alpine/.*|image: localhost/velero:1|; s/openebs-hostpath/standard/; s/backoffLimit: 1/backoffLimit: 0/' | kubectl apply -f -
               kubectl -n restore-drill annotate pvc sample gjallarhorn/backup-
               velero schedule create nightly --schedule '0 2 29 2 *' --include-namespaces default,restore-drill
               echo "backup: {{targets: {{t: {{velero: {{kubeconfig: $KUBECONFIG}}, offsite: true}}}}}}" >"$work/exporter.yaml""#
        ))?;
        cluster.node.apply(&format!("---{OTHERS}"))?;
        cluster.shell("kubectl -n restore-drill rollout status deployment/sample; kubectl wait --for condition=Ready --timeout 5m pod/app")?;
        Ok(cluster)
    }

    fn shell(&self, commands: &str) -> Result<String> {
        let commands = format!("PATH=$GJALLARHORN_VELERO:$PATH\n{commands}");
        let shell = self
            .node
            .program("bash")
            .args(["-euo", "pipefail", "-c", &commands]);
        shell
            .env("work", self.folder.path())
            .within(&checkout())
            .run(LONG)
    }

    /// The page of the exporter without quotes, and what it explains.
    fn seen(&self) -> Result<String> {
        let exporter = program("gjallarhorn-exporter")?;
        let run = |verb| {
            format!(
                r#"'{}' {verb} --config "$work/exporter.yaml" --state-dir "$work/state""#,
                exporter.display()
            )
        };
        Ok(self
            .shell(&["once --role backup", "explain backup"].map(run).join("\n"))?
            .replace('"', ""))
    }

    /// Runs the drill to its end, and checks its log, what it leaves behind, and what the exporter
    /// makes of it.
    fn drill(&self, name: &str, words: &str) -> Result<()> {
        let log = self.shell(&format!(
            "kubectl -n velero create job {name} --from cronjob/restore-drill
             until kubectl -n velero get job {name} | grep -E ' (Complete|Failed) '; do sleep 3; done
             kubectl -n velero logs job/{name}"
        ))?;
        assert!(log.contains(words), "{log}");
        assert_eq!(
            self.shell("kubectl -n restore-drill-scratch get pods,pvc -o name")?
                .trim(),
            "persistentvolumeclaim/foreign"
        );
        let seen = self.seen()?;
        assert_eq!(
            seen.contains("backup_verify_failed_timestamp_seconds{target=t,item=nightly}"),
            words.contains("FAILED"),
            "{seen}"
        );
        Ok(())
    }

    fn shows(&self, texts: &[&str]) -> Result<()> {
        let seen = self.seen()?;
        texts
            .iter()
            .for_each(|text| assert!(seen.contains(text), "{text}\n{seen}"));
        Ok(())
    }
}

#[test]
#[ignore = "needs root, a node of Kubernetes and Velero"]
fn the_drill_passes_only_if_the_file_comes_back() -> Result<()> {
    let cluster = Cluster::start()?;
    cluster.drill("early", "FAILED: the Schedule nightly has no Backup")?;
    cluster.shell("velero backup create monday --from-schedule nightly --wait")?;
    cluster.drill("good", "came back whole from monday")?;
    cluster.shows(&[
        "backup_verified_timestamp_seconds{target=t,item=nightly}",
        "backup_data_read_back_timestamp_seconds{type=claim,data=restore-drill/sample} 1",
        "backup_data_read_back_timestamp_seconds{type=claim,data=default/empty} 0",
        "data=restore-drill/sample,state=covered",
        "data=default/empty,state=none,reason=part",
        "expires         the last copy of restore-drill/sample",
    ])?;

    cluster.shell(
        "kubectl -n restore-drill exec deployment/sample -- rm /data/sample
         kubectl -n restore-drill delete pods --all && kubectl -n restore-drill rollout status deployment/sample",
    )?;
    cluster.drill("changed", "FAILED: the file from monday differs")?;
    // The names of kopia's packs with the content of files begin with p.
    cluster.shell("rm -r /var/lib/minio/velero/kopia/restore-drill/p*")?;
    cluster.drill(
        "damaged",
        "FAILED: the restore of monday is PartiallyFailed",
    )?;

    // Velero deletes it when its time has come.
    cluster.shell(
        r#"kubectl -n velero patch backup monday --type merge -p "{\"status\": {\"expiration\": \"$(date -u -d 40seconds +%FT%TZ)\"}}""#,
    )?;
    cluster.shows(&["data=restore-drill/sample,state=covered"])?;
    cluster.shell(
        "while kubectl -n velero get backup monday -o 'jsonpath={.status.phase}' | grep Completed; do sleep 3; done",
    )?;
    cluster.shows(&[
        "backup_lost_total{target=t,item=nightly} 0",
        "Backup of nightly has expired",
        "sample,state=dropped",
    ])
}

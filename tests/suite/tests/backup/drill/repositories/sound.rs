//! Sound repositories are not called damaged, whatever happens to their store.

use super::*;

/// Answers as an ingress does whose server is down.
const NOT_FOUND: &str = r#"mkdir -p "$work/nothing"
    setsid busybox httpd -f -p 10.90.0.1:9000 -h "$work/nothing" >/dev/null 2>&1 </dev/null &
    echo $! >"$work/minio.pid""#;
const CERTIFICATES: &str = r#"mkdir -p "$work/certs" && cd "$work/certs"
    key='-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
    openssl req $key -subj /CN=ca -keyout ../ca.key -out ../ca.crt
    openssl req $key -subj /CN=minio -CA ../ca.crt -CAkey ../ca.key -addext subjectAltName=IP:10.90.0.1 \
      -addext basicConstraints=CA:FALSE -keyout private.key -out public.crt"#;
/// Prints the most memory that the pod of a Job has taken, without pages of programs, then the most
/// in its cache and in its folder on the node's disk. All are in KiB.
const PEAKS: &str = r#"kubectl -n velero create job large --from cronjob/gjallarhorn-velero-verify >&2
    until uid=$(kubectl -n velero get pods -l job-name=large -o 'jsonpath={.items[0].metadata.uid}'); do sleep 1; done 2>/dev/null
    until kubectl -n velero get job large | grep -E ' (Complete|Failed) ' >&2; do
      for _ in {1..10}; do
        pod=$(find /var/lib/kubelet/pods -maxdepth 1 -name "$uid")
        echo "$(awk '/^total_(rss|shmem) / { sum += $2 } END { print int(sum / 1024) }' /sys/fs/cgroup/memory/kubepods/*/pod$uid/memory.stat || echo 0)" \
          "$(du -sk "$pod/volumes/kubernetes.io~empty-dir/work" | cut -f 1)" \
          "$(du -skxc "$pod" /var/log/pods/*_$uid | tail -n 1 | cut -f 1)"
        sleep 0.2
      done 2>/dev/null
    done | awk '{ for (i = 1; i <= 3; i++) if (NF == 3 && $i > most[i]) most[i] = $i } END { print most[1], most[2], most[3] }'"#;

impl Cluster {
    fn stop_store(&self) -> Result<()> {
        self.shell(r#"kill -KILL "$(cat "$work/minio.pid")""#)
            .map(drop)
    }

    fn start_store(&self, options: &str) -> Result<()> {
        let minio = provide("conda.sh", &["which", "minio"])?;
        self.shell(&format!(
            r#"export MINIO_ROOT_USER=velero MINIO_ROOT_PASSWORD=velero-secret MINIO_UPDATE=off MINIO_BROWSER=off
               setsid '{minio}' server --address 10.90.0.1:9000 {options} /var/lib/minio >>"$work/minio.log" 2>&1 </dev/null &
               echo $! >"$work/minio.pid"
               until ss -Hltn | grep :9000; do sleep 0.2; done"#
        ))
        .map(drop)
    }

    /// A run that finds no damage, after which the state of reading back is `state`.
    fn is_sound(&self, state: &str) -> Result<()> {
        assert_eq!(self.verify()?, BTreeSet::new());
        self.shows(&[&format!(
            "backup_read_back_state{{target=t,state={state}}} 1"
        )])
    }

    fn change_location(&self, spec: &str) -> Result<()> {
        self.shell(&format!(
            r#"kubectl -n velero patch backupstoragelocation default --type merge -p "{{\"spec\": {}}}""#,
            spec.replace('"', "\\\"")
        ))
        .map(drop)
    }
}

#[test]
#[ignore = "needs root, a node of Kubernetes, Velero and kopia"]
fn nothing_but_damage_is_called_damage() -> Result<()> {
    let cluster = Cluster::with_apps()?;
    cluster.change_location(r#"{"validationFrequency": "10s"}"#)?;
    cluster.install_verification("cloud-credentials", 100)?;
    beside_backups(&cluster)?;
    a_backup_that_hangs_in_deleting(&cluster)?;
    a_removed_location(&cluster)?;

    cluster.stop_store()?;
    cluster.is_sound("failed")?;
    cluster.shell(NOT_FOUND)?;
    cluster.is_sound("failed")?;
    cluster.stop_store()?;
    cluster.start_store("")?;

    cluster.shell(
        "kubectl -n velero wait backupstoragelocation/default --for 'jsonpath={.status.phase}=Available' --timeout 200s
         kubectl -n three exec app -- sh -c 'for file in $(seq 20); do head -c 50000000 /dev/urandom >/data/$file; done'
         velero backup create large --from-schedule apps --wait",
    )?;
    a_gigabyte(&cluster)?;
    a_store_that_is_killed(&cluster)?;
    cluster.install_verification("cloud-credentials", 5)?;
    with_its_own_ca(&cluster)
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

/// Velero has removed its snapshots, and the store refuses to delete its other files.
fn a_backup_that_hangs_in_deleting(cluster: &Cluster) -> Result<()> {
    cluster.in_store(
        r#"velero backup create stuck --from-schedule apps --wait
           echo '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]},
             {"Effect": "Deny", "Action": ["s3:DeleteObject"], "Resource": ["arn:aws:s3:::velero/backups/*"]}]}' >"$work/policy.json"
           mc admin accesskey create minio --access-key limited --secret-key limited-secret --policy "$work/policy.json"
           kubectl -n velero create secret generic limited \
             --from-literal=cloud=$'[default]\naws_access_key_id=limited\naws_secret_access_key=limited-secret'"#,
    )?;
    cluster.change_location(r#"{"credential": {"name": "limited", "key": "cloud"}}"#)?;
    cluster.shell(
        "velero backup delete --confirm stuck
         until kubectl -n velero get deletebackuprequests | grep -E 'stuck +Processed'; do sleep 2; done
         velero backup get stuck | grep Deleting",
    )?;
    cluster.change_location(r#"{"credential": null}"#)?;
    cluster.is_sound("done")
}

fn a_removed_location(cluster: &Cluster) -> Result<()> {
    cluster.in_store(
        "mc mb minio/old
         velero backup-location create old --provider aws --bucket old --config region=minio,s3ForcePathStyle=true,s3Url=http://10.90.0.1:9000
         kubectl -n velero wait backupstoragelocation/old --for 'jsonpath={.status.phase}=Available' --timeout 200s
         velero backup create earlier --include-namespaces one --storage-location old --wait | grep 'status: Completed'
         kubectl -n velero delete backupstoragelocation old
         mc rb --force minio/old",
    )?;
    cluster.is_sound("done")?;
    assert!(!cluster.seen()?.contains("store=old"));
    Ok(())
}

fn a_gigabyte(cluster: &Cluster) -> Result<()> {
    let said = cluster.shell(PEAKS)?;
    let last = said.lines().last().context("the peaks")?;
    let peaks: Vec<u64> = last.split(' ').flat_map(str::parse).collect();
    let [memory, cache, disk] = peaks[..] else {
        anyhow::bail!("no peaks in {said}");
    };
    println!("peaks in KiB: memory {memory}, of it files {cache}; disk {disk}");
    assert!(cache > 0 && cache < 512 << 10 && memory < 1 << 20 && disk < 1 << 10);
    cluster.shell("kubectl -n velero logs job/large | grep 'default/three: no damage'")?;
    Ok(())
}

/// It dies while kopia reads the large claim, and stays away.
fn a_store_that_is_killed(cluster: &Cluster) -> Result<()> {
    let reading = "until kubectl -n velero get pods --field-selector status.phase=Running -l app.kubernetes.io/component=velero-verify -o name |
           xargs -r kubectl -n velero logs | grep '== default/three'; do sleep 0.3; done
         until [ \"$(du -smc /var/lib/kubelet/pods/*/volumes/*/work/kopia/cache | tail -n 1 | cut -f 1)\" -gt 20 ]; do sleep 0.1; done";
    std::thread::scope(|scope| {
        let killer = scope.spawn(|| cluster.shell(reading).and_then(|_| cluster.stop_store()));
        cluster.is_sound("failed")?;
        killer.join().ok().context("the kill")?
    })
}

fn with_its_own_ca(cluster: &Cluster) -> Result<()> {
    cluster.shell(CERTIFICATES)?;
    cluster.start_store(r#"--certs-dir "$work/certs""#)?;
    cluster.change_location(
        r#"{"config": {"s3Url": "https://10.90.0.1:9000"}, "objectStorage": {"caCert": "$(base64 -w 0 $work/ca.crt)"}}"#,
    )?;
    cluster.is_sound("done")?;
    cluster.shell(r#"kubectl -n velero create secret generic ca --from-file "$work/ca.crt""#)?;
    cluster.change_location(
        r#"{"objectStorage": {"caCert": null, "caCertRef": {"name": "ca", "key": "ca.crt"}}}"#,
    )?;
    cluster.is_sound("failed")?;
    cluster.shows(&["the Secret ca is not in backup.veleroVerify.secrets"])?;
    cluster.install_verification("cloud-credentials,ca", 5)?;
    cluster.is_sound("done")
}

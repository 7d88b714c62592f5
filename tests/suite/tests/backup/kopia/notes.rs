//! Jobs that verify Velero overlap, or cannot write. The chart's script runs with a real kopia,
//! MinIO and API server. The test makes the objects that Velero would.

use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::minio::{ADMINISTRATOR, Minio};
use gjallarhorn_rig::peer::provide;

use super::*;

/// `job PERCENT` runs the script. Before its next call of `kubectl VERB`, it runs the file
/// `before-VERB`, which may fail that call. Nothing waits. `pack FILE` replaces the pack.
const PROGRAMS: &str = r#"mkdir -p bin secrets/cloud secrets/velero-repo-credentials
    printf word >secrets/velero-repo-credentials/repository-password
    printf '[default]\naws_access_key_id=%s\naws_secret_access_key=%s\n' "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY" >secrets/cloud/cloud
    sed "s|^secrets=.*|secrets=$work/secrets|" "$script" >verify.sh
    echo 'HOME=$(mktemp -dp "$work") exec sh "$work/verify.sh" "$1" cloud' >bin/job
    echo 'if mv "$work/before-$1" "$work/hook" 2>/dev/null; then sh "$work/hook" || exit; fi; exec "$kubectl" "$@"' >bin/kubectl
    echo 'cd "$work" && "$mc" --config-dir mc cp "$1" "minio/velero/kopia/media/$(cat pack-id)"' >bin/pack
    echo true >bin/sleep
    sed -i '1i #!/bin/sh' bin/* && chmod +x bin/* && ln -s "$kopia" bin/kopia"#;
/// One snapshot of one file. The file `sound` is its pack, and `damaged` differs in one bit.
const REPOSITORY: &str = r#"mkdir data && head -c 300000 /dev/urandom >data/file
    "$mc" --config-dir mc mb minio/velero
    kopia repository create s3 --disable-tls --endpoint "${url#*//}" --bucket velero --prefix kopia/media/
    snapshot=$(kopia snapshot create data --json | grep -oP '^{"id":"\K\w+')
    kopia list --show-object-id "$snapshot" | cut -d ' ' -f 1 >file-id
    kopia blob list --prefix p | cut -d ' ' -f 1 >pack-id
    "$mc" --config-dir mc cp "minio/velero/kopia/media/$(<pack-id)" sound
    perl -0777 -pe 'substr($_, 1e5, 1) ^= "\x01"' sound >damaged
    kubectl create -f - <<END
{apiVersion: velero.io/v1, kind: BackupStorageLocation, metadata: {name: default},
 spec: {provider: aws, objectStorage: {bucket: velero}, config: {region: minio, s3Url: '$url'}}}
---
{apiVersion: velero.io/v1, kind: BackupRepository, metadata: {name: media},
 spec: {backupStorageLocation: default, maintenanceFrequency: 1h, repositoryType: kopia, resticIdentifier: '', volumeNamespace: media}}
---
{apiVersion: velero.io/v1, kind: Backup, metadata: {name: monday}, spec: {}, status: {phase: Completed}}
---
{apiVersion: velero.io/v1, kind: PodVolumeBackup, metadata: {name: monday, labels: {velero.io/backup-name: monday}},
 spec: {backupStorageLocation: default, node: odin, pod: {namespace: media}, repoIdentifier: '', uploaderType: kopia, volume: data},
 status: {phase: Completed, snapshotID: '$snapshot'}}
END"#;
/// What release 0.5.0 has noted of that damage.
const RELEASED: &str = r#"kubectl annotate --overwrite backuprepositories media gjallarhorn/read-back- \
    "gjallarhorn/suspects=$(<file-id) $(cut -c -33 pack-id)" \
    'gjallarhorn/damage=the same data has failed in two readings, while the store answered'"#;

struct Scene {
    cluster: ApiServer,
    store: Minio,
}

impl Scene {
    fn start() -> Result<Self> {
        let scene = Self {
            cluster: ApiServer::start()?,
            store: Minio::start()?,
        };
        scene.cluster.define_backups()?;
        scene.shell(PROGRAMS)?;
        scene.shell(REPOSITORY)?;
        Ok(scene)
    }

    fn shell(&self, commands: &str) -> Result<String> {
        let (work, url) = (self.cluster.folder(), self.store.url());
        let (user, password) = ADMINISTRATOR;
        let script = checkout().join("deploy/helm/gjallarhorn/files/velero-verify.sh");
        let alias = url.replace("//", &format!("//{user}:{password}@"));
        Program::new("shell", "bash")
            .args(["-euc", &format!("PATH=$work/bin:$PATH\n{commands}")])
            .env("work", work)
            .env("url", &url)
            .env("script", script)
            .env("kopia", given("GJALLARHORN_KOPIA")?)
            .env("kubectl", provide("conda.sh", &["which", "kubectl"])?)
            .env("mc", provide("conda.sh", &["which", "mc"])?)
            .env("HOME", work)
            .env("KUBECONFIG", self.cluster.kubeconfig())
            .env("MC_HOST_minio", alias)
            .env("AWS_ACCESS_KEY_ID", user)
            .env("AWS_SECRET_ACCESS_KEY", password)
            .env("KOPIA_PASSWORD", "word")
            .env("KOPIA_CHECK_FOR_UPDATES", "false")
            .within(work)
            .run(RESTIC)
    }

    /// Runs commands, and returns the names of the notes then.
    fn after(&self, commands: &str) -> Result<String> {
        let notes = self.shell(&format!(
            r#"{{ {commands}; }} >&2
               test ! -e before-get -a ! -e before-annotate
               kubectl get backuprepositories media -o yaml | grep -oP '^ +gjallarhorn/\K[a-z-]+' | xargs echo notes:"#
        ))?;
        let last = notes.lines().find_map(|line| line.strip_prefix("notes:"));
        Ok(last.context("the notes")?.trim().to_owned())
    }
}

const DAMAGED: &str = "damage suspects";
const SOUND: &str = "read-back";

#[test]
#[ignore = "needs kopia"]
fn a_job_does_not_erase_what_another_has_noted() -> Result<()> {
    let scene = Scene::start()?;
    assert_eq!(scene.after("pack damaged; job 0")?, SOUND);
    let overlap = "echo 'job 100' >before-annotate; job 0";
    assert_eq!(scene.after(overlap)?, DAMAGED);
    // The same damage is found again, after the first Job has read the repaired pack.
    let again = "pack sound; echo 'pack damaged; job 0' >before-annotate; job 0";
    assert_eq!(scene.after(again)?, DAMAGED);
    assert_eq!(scene.after("pack sound; job 0")?, SOUND);
    Ok(())
}

#[test]
#[ignore = "needs kopia"]
fn damage_is_noted_although_the_api_server_fails_once() -> Result<()> {
    let scene = Scene::start()?;
    // After a failure, the second pod takes a sample that passes the damage by.
    let write = "pack damaged; echo false >before-annotate; job 100 || job 0";
    assert_eq!(scene.after(write)?, DAMAGED);
    assert_eq!(scene.after("pack sound; job 0")?, SOUND);
    // It fails in the pause between the two readings.
    let read = r#"echo '[ "$1" != 30 ] || echo false >"$work/before-get"' >>bin/sleep
        pack damaged; job 100 || job 0"#;
    assert_eq!(scene.after(read)?, DAMAGED);
    Ok(())
}

#[test]
#[ignore = "needs kopia"]
fn the_notes_of_the_last_release_keep_their_meaning() -> Result<()> {
    let scene = Scene::start()?;
    let noted = format!("pack damaged; {RELEASED}; job 0");
    assert_eq!(scene.after(&noted)?, DAMAGED);
    let repaired = format!("pack sound; {RELEASED}; job 0");
    assert_eq!(scene.after(&repaired)?, SOUND);
    Ok(())
}

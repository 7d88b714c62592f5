//! The steps of `docs/restore.md` for Velero, in a cluster that a real Flux drives from Git. Each
//! test compares the files of running apps afterwards.

use gjallarhorn_rig::place::{cache, temporary};
use gjallarhorn_suite::runbook::{self, Form};
use tempfile::TempDir;

use super::flux::add_controllers;
use super::*;

/// For a restore on a busy machine.
const LONG: Duration = Duration::from_secs(1200);
const PAGE: &str = "docs/restore.md";
const TRIAL: &str = "## Restore from a backup of Velero";
const NAMESPACE: &str = "### A namespace that is gone";

/// As with a database, only its owner may enter one of the claims.
const FILES: &str = "
in_photos 'mkdir -m 700 /data/library/2026 && head -c 3000000 /dev/urandom >/data/library/2026/cat.jpg && echo nn >/data/config/language'
in_photos 'chown -R 911 /data/library && chmod 700 /data/library && echo small >/cache/thumbnail'
in_notes 'echo milk >/data/text/shopping'
echo film >/var/lib/share/film
";

/// A cluster whose owner has the directory `work`.
struct Home {
    node: Node,
    _git: Running,
    work: PathBuf,
}

impl Home {
    /// A cluster with only Flux. Its repository is that of an earlier cluster, if there was one.
    fn start(work: &TempDir) -> Result<Self> {
        let node = Node::start()?;
        add_controllers(&node)?;
        let sealed = Path::new(&given("GJALLARHORN_SEALED_SECRETS")?).join("controller");
        node.add_image("localhost/controller:1", &sealed, None)?;
        let minio = provide("conda.sh", &["which", "minio"])?;
        node.add_image("localhost/minio:1", Path::new(&minio), None)?;
        let home = Self {
            _git: serve_git(&node)?,
            node,
            work: work.path().to_owned(),
        };
        home.shell(
            r#"cp -r "$GJALLARHORN_VELERO" "$work/velero" && with_busybox "$work/velero" && with_busybox "$work/alpine""#,
        )?;
        let images = [
            ("localhost/velero:1", "velero"),
            ("docker.io/library/alpine:3.22", "alpine"),
        ];
        for (name, root) in images {
            home.node.add_image(name, &home.work.join(root), None)?;
        }
        home.shell(r#"rm -r "$work/velero" "$work/alpine" && bootstrap"#)?;
        Ok(home)
    }

    /// A cluster whose apps have files, and the Backup `monday` of them.
    fn with_backup(work: &TempDir) -> Result<Self> {
        let home = Self::start(work)?;
        let secrets = blocks("deploy/cluster/README.md", "## Secrets")?;
        let sealing = |file: &str| {
            let found = secrets.iter().find(|block| block.contains(file));
            found.with_context(|| format!("no commands write {file}"))
        };
        let offsite = sealing("restic-secret.yaml")?
            .replace("s3:https://s3.example.net/home", "$work/offsite")
            .replace("parts/gjallarhorn/", "$work/")
            .replace('…', "secret");
        let velero = sealing("velero/secret.yaml")?;
        home.shell(&format!(
            "first_commit\n{velero}\n{offsite}\nseal_login right\npush\nawait_velero\nawait_apps{FILES}
             velero backup create monday --from-schedule nightly --wait"
        ))?;
        Ok(home)
    }

    /// Runs commands with the functions of `home.sh`.
    fn shell(&self, commands: &str) -> Result<String> {
        let commands = format!(". tests/suite/tests/kubernetes/restore/home.sh\n{commands}");
        let shell = self.node.program("bash");
        let shell = shell.args(["-euo", "pipefail", "-c", &commands]);
        let shell = shell.env("work", &self.work).env("git", GIT);
        let shell = shell.env("restic", cache().join("restic-trixie"));
        let output = shell.within(&checkout()).run(LONG);
        output.with_context(|| pods(&self.node))
    }

    /// Runs the numbered steps for the namespace.
    fn restore_the_namespace(&self) -> Result<()> {
        let steps = blocks(PAGE, NAMESPACE)?.join("\n");
        let said = self.shell(&steps.replace("VOLUME", "share"))?;
        ensure!(said.contains("status: Completed"), "{said}");
        self.shell("await_apps").map(drop)
    }

    /// The restored app must still follow Git, also for a sealed secret.
    fn follows_git(&self, login: &str) -> Result<()> {
        self.shell(&format!(
            r#"cd "$work/home" && seal_login {login} && push && flux reconcile kustomization apps
               flux -n media reconcile helmrelease photos --force
               until [ "$(kubectl -n media get secret login -o 'jsonpath={{.data.login}}' | base64 -d)" = {login} ]; do sleep 3; done"#
        ))
        .map(drop)
    }
}

/// The indented blocks below a heading, with `monday` as the Backup and the node's own pool.
fn blocks(page: &str, heading: &str) -> Result<Vec<String>> {
    let page = tree::read(&checkout().join(page))?;
    let code = runbook::code(&page).into_iter();
    let below = code.filter(|code| code.headings.last().is_some_and(|last| last == heading));
    let commands = below.filter(|code| code.form == Form::Indented);
    let filled = commands.map(|code| {
        let text = code.text.trim_end();
        text.replace("BACKUP", "monday")
            .replace("/tank/", "/var/lib/tank/")
            .replace("/mnt/", "/var/lib/mnt/")
    });
    Ok(filled.collect())
}

/// Whether a listing of `photos` or `notes` has the checksum of a file.
fn has_files(listing: &str) -> bool {
    listing.contains("  /data/")
}

#[test]
#[ignore = "needs root, a Kubernetes node, Flux, Velero and Sealed Secrets"]
fn a_trial_brings_the_files_and_leaves_the_original_alone() -> Result<()> {
    let work = temporary()?;
    let home = Home::with_backup(&work)?;
    let [restore, look] = &blocks(PAGE, TRIAL)?[..] else {
        anyhow::bail!("the trial has other steps");
    };
    let photo = home.shell("in_photos 'sha256sum </data/library/2026/cat.jpg'")?;
    home.shell(
        "in_photos 'echo se >/data/config/language'; in_notes 'echo tea >/data/text/shopping'",
    )?;
    let original = "uids; photos; notes; cat /var/lib/photos/starts /var/lib/share/*";
    let before = home.shell(original)?;

    let said = home.shell(restore)?;
    assert_eq!(said.matches("\nRestored ").count(), 3, "{said}");
    assert!(said.contains("NOT restored share"), "{said}");
    let kinds = home.shell(
        r#"kinds=$(kubectl api-resources --namespaced --verbs list -o name | paste -sd ,)
           kubectl -n media-scratch get "$kinds" --selector velero.io/restore-name -o 'jsonpath={range .items[*]}{.kind}{"\n"}{end}' 2>/dev/null | sort -u"#,
    )?;
    assert_eq!(kinds.trim(), "PersistentVolumeClaim\nPod");
    // A second trial would show the files of the first.
    let again =
        home.shell("deploy/cluster/parts/restore-drill/trial.sh monday media 2>&1 || true")?;
    assert!(again.contains("has an earlier copy"), "{again}");

    home.shell("until ((SECONDS > 600)); do flux reconcile kustomization apps; sleep 30; done")?;
    let pod = home.shell("kubectl -n media get pods -o name | grep photos")?;
    let look = look.replace("POD", pod.trim());
    let look = look.replace("CLAIM/FILE", "library/2026/cat.jpg");
    home.shell(&look.replace("/tmp/restored-FILE", "$work/cat.jpg"))?;
    assert_eq!(home.shell("sha256sum <$work/cat.jpg")?, photo);
    home.shell("while kubectl get pv | grep media-scratch; do sleep 3; done; flux reconcile kustomization apps")?;
    assert_eq!(home.shell(original)?, before);
    Ok(())
}

#[test]
#[ignore = "needs root, a Kubernetes node, Flux, Velero and Sealed Secrets"]
fn a_pruned_namespace_and_a_deleted_claim_come_back() -> Result<()> {
    let work = temporary()?;
    let home = Home::with_backup(&work)?;
    let before = home.shell("photos; notes")?;
    home.shell(
        r#"cd "$work/home" && git rm --quiet -r apps/media && push && flux reconcile kustomization apps
           kubectl wait --for delete namespace/media --timeout 5m
           git revert --no-edit HEAD && push && await_apps"#,
    )?;
    assert!(!has_files(&home.shell("photos; notes")?));
    home.restore_the_namespace()?;
    assert_eq!(home.shell("photos; notes")?, before);
    assert_eq!(home.shell("in_notes 'cat /share/film'")?.trim(), "film");

    // Helm makes the claims and the password again. Both apps have written since the Backup.
    let photos = home.shell("photos")?;
    let notes = home.shell("in_notes 'echo tea >/data/text/shopping'; notes; uids | grep notes")?;
    home.shell(
        "kubectl -n media delete deployment/photos pvc/library pvc/config secret/database
         flux -n media reconcile helmrelease photos --force && await_apps",
    )?;
    assert!(!has_files(&home.shell("photos")?));
    home.shell("in_photos 'echo se >/data/config/language'")?;
    let said = home.shell(&blocks(PAGE, TRIAL)?[0])?;
    let mut words = said.split(' ');
    let pod = words.find(|word| word.starts_with("photos-"));
    let steps = blocks(PAGE, "### One claim")?.join("\n");
    let steps = steps.replace("POD", pod.context("no pod of the copy")?);
    for claim in ["library", "config"] {
        let said = home.shell(&(steps.replace("CLAIM", claim) + "\nawait_apps"))?;
        let sums = Vec::from_iter(said.lines().filter(|line| line.ends_with("  -")));
        assert!(sums.len() == 2 && sums[0] == sums[1], "{said}");
    }
    let kept = home.shell("in_photos 'cat /data/config/before-*/language'")?;
    assert_eq!(kept.trim(), "se");
    home.follows_git("right")?;
    assert_eq!(home.shell("photos")?, photos);
    assert_eq!(home.shell("notes; uids | grep notes")?, notes);
    home.follows_git("new")
}

/// Saves the keys from within the clone: twice, and once without an API server.
fn save_the_keys(home: &Home) -> Result<()> {
    let save = blocks(PAGE, "## The keys of Sealed Secrets")?.join("\n");
    let said = home.shell(&format!(
        r#"cd "$work/home"
           save() {{ {save}; }}
           {{ save && sleep 1 && save; }} >/dev/null
           KUBECONFIG=/dev/null save 2>/dev/null || echo refused
           git status --porcelain
           for file in ~/sealed-secrets-keys-*; do stat -c %a "$file" && grep -c 'tls.key:' "$file"; done"#
    ))?;
    assert_eq!(said.trim(), "refused\n600\n1\n600\n1");
    Ok(())
}

#[test]
#[ignore = "needs root, a Kubernetes node, Flux, Velero, Sealed Secrets and restic"]
fn a_new_cluster_gets_its_secrets_and_files_back() -> Result<()> {
    let restic = Program::new("restic", checkout().join("tests/rig/restic/restic.sh"));
    restic.args(["trixie", "version"]).run(LONG)?;
    let work = temporary()?;
    let steps = blocks(PAGE, "### A cluster that is gone")?;
    let [protect, list, bucket, _photos, read_bucket, _monitoring] = &steps[..] else {
        anyhow::bail!("a new cluster has other steps");
    };
    let old = Home::with_backup(&work)?;
    let before = old.shell("photos; notes")?;
    save_the_keys(&old)?;
    old.shell(&format!(
        "copy_offsite; cd $work/home\n{protect}\nvelero_part >parts/velero/velero.yaml && push"
    ))?;
    drop(old);

    let new = Home::start(&work)?;
    let keys = blocks(PAGE, "### The keys in a new cluster")?.join("\n");
    let keys = keys.replace("KEYS", "$(ls ~/sealed-secrets-keys-* | tail -n 1)");
    new.shell(&format!(
        "await kubectl -n kube-system rollout status deployment/sealed-secrets-controller
         {keys}
         await_velero && await_apps && await kubectl -n velero get secret restic"
    ))?;
    let jobs = "kubectl -n velero get cronjobs -o 'jsonpath={.items[*].spec.suspend}'";
    assert_eq!(new.shell(jobs)?.trim(), "true true true");
    assert!(!has_files(&new.shell("photos; notes")?));
    let bucket = bucket.replace(" ID ", " $(ls $work/offsite/snapshots) ");
    new.shell(&format!(
        "{list}\n{bucket}\n{read_bucket}\nawait velero backup get monday"
    ))?;
    new.restore_the_namespace()?;
    assert_eq!(new.shell("photos; notes")?, before);
    new.follows_git("new")
}

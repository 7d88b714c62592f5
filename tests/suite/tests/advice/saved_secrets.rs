//! A secret that a page saves is private, stays out of Git, and never replaces an earlier one.

use anyhow::{Result, ensure};
use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;

use super::documented;

/// Runs `steps` twice in a checkout, with other secrets each time. Prints what is wrong.
const TWICE: &str = r#"
umask 022; top=$PWD/reader; mkdir -p $top/{home,root,checkout,etc/{gjallarhorn,prometheus/gjallarhorn}}
cd $top/checkout; git init -q; cp "$ignored" .git/info/exclude
files() { find $top \( -name .git -o -name given \) -prune -o "$@" -type f -print; }
round() { renew; (set +e; cd $top/checkout; openssl rand -hex 8 | steps); }
round >$top/../log 2>&1 || { cat $top/../log; echo 'the commands fail'; }
files | xargs -r sha256sum >$top/../saved
files -size +0 | grep -q . || echo 'nothing was saved'
files ! -perm /077 -prune -o | sed 's/^/others may read /'
git status --porcelain | sed 's/^/Git takes /'
round >/dev/null 2>&1 || true
sha256sum --check --quiet $top/../saved 2>&1 || true
"#;

/// The script that judges these commands. `renew` changes what they save.
fn judge(commands: &str, renew: &str) -> String {
    // The reader's machine is a folder.
    let commands = commands
        .replace("~/", "$top/home/")
        .replace("/root/", "$top/root/")
        .replace("/etc/", "$top/etc/");
    let ignored = checkout().join("deploy/compose/.gitignore");
    format!(
        "ignored='{}'; export top; sudo() {{ \"$@\"; }}\nsteps() {{\n{commands}\n}}\nrenew() {{\n{renew}\n}}{TWICE}",
        ignored.display()
    )
}

#[test]
#[ignore = "needs git and openssl"]
fn keys_and_tokens_are_saved_outside_git_and_only_once() -> Result<()> {
    let certificates = documented("docs/tls.md", "openssl req")?;
    let of_chart = documented("docs/kubernetes.md", "openssl req")?;
    let mut faults = Vec::new();
    for commands in [
        format!("{certificates}\n{of_chart}"),
        documented("docs/install.md", "tar -c")?,
        documented("docs/install.md", ">~/webhook")?,
        documented("docs/holds.md", ">~/gjallarhorn-token")?,
        documented("docs/containers.md", "secrets")?,
        documented("docs/backup/runs.md", "ping-key")?,
        documented("rules/runbooks/CertExpiring.md", "-keyout")?,
    ] {
        let folder = temporary()?;
        let script = judge(&commands, "openssl rand -hex 8 >$top/etc/gjallarhorn/given");
        let shell = Program::new("the commands", "bash").args(["-euc", &script]);
        let said = shell.within(folder.path()).run(4 * DEFAULT_TIMEOUT)?;
        if !said.trim().is_empty() {
            faults.push(format!("{commands}\n{said}"));
        }
    }
    ensure!(faults.is_empty(), "{}", faults.join("\n"));
    Ok(())
}

#[test]
#[ignore = "needs the API server of Kubernetes"]
fn the_tokens_of_a_cluster_are_saved_outside_git_and_only_once() -> Result<()> {
    const RENEW: &str = "kubectl -n gjallarhorn create secret generic token --dry-run=client -o yaml \
                         --from-literal=token=$(openssl rand -hex 8) | kubectl apply -f -";
    let server = ApiServer::start()?;
    let rights = checkout().join("deploy/kubernetes/backup-rbac.yaml");
    server.shell(&format!("kubectl apply -f '{}'", rights.display()))?;
    let mut faults = String::new();
    for (page, word) in [
        ("docs/kubernetes.md", "get secret token"),
        ("docs/backup/kubernetes.md", "kubectl config"),
    ] {
        server.shell("rm -rf reader")?;
        faults += &server.shell(&judge(&documented(page, word)?, RENEW))?;
    }
    ensure!(faults.trim().is_empty(), "{faults}");
    let saved = "--kubeconfig reader/home/kubeconfig";
    let user = server.shell(&format!("kubectl {saved} auth whoami"))?;
    ensure!(user.contains("gjallarhorn:gjallarhorn-backup"), "{user}");
    server
        .shell("! grep admin-token reader/home/kubeconfig")
        .map(drop)
}

//! A real Flux installs the chart from a registry, with the file that `make push` writes.

use super::gitops::Cluster;
use super::*;

/// As docs/cluster.md says, but with a Git server that is not GitHub.
const BOOTSTRAP: &str = "
flux bootstrap git --url=$git/home.git --path=clusters/home --interval=15s --components=$components \\
  --allow-insecure-http --token-auth --password=secret --silent
git clone --quiet /var/lib/git/home.git /var/lib/clone
";
const CONTROLLERS: [&str; 3] = [
    "source-controller",
    "kustomize-controller",
    "helm-controller",
];

/// A copy of the chart of `$release`, and a HelmRelease for it.
const INSTALL_RELEASE: &str = r"
mkdir /var/lib/before /var/lib/clone/charts
git archive $release deploy rules dashboards | tar -x -C /var/lib/before
cp -rL /var/lib/before/deploy/helm/gjallarhorn /var/lib/clone/charts/
cat >$file <<END
{apiVersion: v1, kind: Namespace, metadata: {name: gjallarhorn}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: gjallarhorn, namespace: gjallarhorn}
spec:
  interval: 1h
  chart:
    spec:
      chart: ./charts/gjallarhorn
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    discordSecret: discord
END
";

/// Makes the images of the controllers, with the names that `flux` installs.
pub(super) fn add_controllers(node: &Node) -> Result<()> {
    for name in CONTROLLERS {
        let image = node.shell(&format!(
            "flux install --export | grep -o 'ghcr.io/fluxcd/{name}:.*'"
        ))?;
        let program = Path::new(&given("GJALLARHORN_FLUX_CONTROLLERS")?).join(name);
        node.add_image(image.trim(), &program, None)?;
    }
    Ok(())
}

fn start() -> Result<Cluster> {
    let cluster = Cluster::start("### Flux")?;
    let node = &cluster.node;
    add_controllers(node)?;
    let values = tree::read(&checkout().join("deploy/helm/gjallarhorn/values.yaml"))?;
    let values: Value = yaml_serde::from_str(&values)?;
    let image = values["monitoring"]["gitops"]["image"].as_str();
    let program = given("GJALLARHORN_KUBE_STATE_METRICS")?;
    node.add_image(image.context("no image")?, Path::new(&program), None)?;

    let bootstrap = format!("git={GIT} components={}{BOOTSTRAP}", CONTROLLERS.join(","));
    node.shell(&bootstrap).with_context(|| pods(node))?;
    Ok(cluster)
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn commits_install_upgrade_and_repair() -> Result<()> {
    start()?.play_installation().map(drop)
}

#[test]
#[ignore = "needs root, a Kubernetes node and GJALLARHORN_RELEASES"]
fn commits_upgrade_and_repair_an_installation_of_the_last_release() -> Result<()> {
    start()?.play_upgrade(INSTALL_RELEASE)
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn a_commit_that_adds_something_is_reverted() -> Result<()> {
    start()?.play_additions()
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn the_monitoring_runs_again_on_a_node_that_was_deleted_and_is_back() -> Result<()> {
    start()?.play_return_of_the_node()
}

//! Flux installs the Kustomize overlay and a sealed webhook from a Git repository. Commits change a
//! rule, upgrade and uninstall.

use gjallarhorn_service::Timestamp;

use super::operator::start_operator;
use super::*;

/// As docs/cluster.md says, but with a Git server that is not GitHub.
const BOOTSTRAP: &str = "
git init --quiet --bare --initial-branch=main --shared=0666 /var/lib/git/home.git
flux bootstrap git --url=$git/home.git --path=clusters/odin --interval=15s --components=source-controller,kustomize-controller \\
  --allow-insecure-http --token-auth --password=secret --silent
git clone --quiet /var/lib/git/home.git /var/lib/clone
";

/// The same changes as [`FOR_TEST`].
const ADAPT: &str = r"
cd /var/lib/clone/gjallarhorn/parts
/var/lib/on-machine <exporter/manifests.yaml >new && mv new exporter/manifests.yaml
sed -i 's#^\( *\)webhook_url_file: \(.*\)/url#&\n\1extra_root_file: \2/ca.pem#' router/manifests.yaml
";

/// A copy of the chart, and the object that Flux makes for the release of the home cluster.
const CHART: &str = r"
mkdir /var/lib/clone/charts && cp -rL deploy/helm/gjallarhorn /var/lib/clone/charts/
strategy=$(sed -n 's/^ *reconcileStrategy: //p' deploy/cluster/parts/gjallarhorn/release.yaml)
flux create source chart gjallarhorn --source=GitRepository/flux-system --chart=./charts/gjallarhorn --reconcile-strategy=$strategy --export |
  kubectl apply -f -
";

/// Commands that run `change` in the clone and push the result.
fn commit(change: &str) -> String {
    format!(
        "cd /var/lib/clone
         {change}
         git add .
         git -c user.name=odin -c user.email=odin@example.org commit --quiet --message change
         git push --quiet origin main"
    )
}

fn bootstrap(node: &Node) -> Result<()> {
    for name in ["source-controller", "kustomize-controller"] {
        let image = node.shell(&format!(
            "flux install --export | grep -o 'ghcr.io/fluxcd/{name}:.*'"
        ))?;
        node.add_image(
            image.trim(),
            &Path::new(&given("GJALLARHORN_FLUX_CONTROLLERS")?).join(name),
            None,
        )?;
    }
    node.shell(&format!("git={GIT}{BOOTSTRAP}"))
        .map(drop)
        .with_context(|| pods(node))
}

/// Raises the threshold of ZfsPoolCapacity to `percent`, and returns how long it takes until
/// Prometheus has it.
fn raise_threshold(node: &Node, percent: u32) -> Result<Duration> {
    let (old, new) = (
        format!("percent_full >= {}", percent - 1),
        format!("percent_full >= {percent}"),
    );
    let has_rule = || {
        prometheus(node, "rules?type=record")
            .ok()
            .map(|rule| rule.to_string().contains(&new))
    };
    ensure!(
        has_rule() == Some(false),
        "Prometheus has `{new}` before the commit"
    );
    node.shell(&commit(&format!(
        "sed -i 's/{old}/{new}/' gjallarhorn/parts/monitoring/manifests.yaml"
    )))?;
    let pushed = Timestamp::now();
    until(&format!("a rule with `{new}`"), PODS, || {
        has_rule()?.then_some(())
    })?;
    Ok(pushed.elapsed())
}

/// Flux packs the chart as the home cluster's release asks, and upgrades a release whenever the
/// version of that package changes.
fn only_a_new_version_changes_the_chart(node: &Node) -> Result<()> {
    let version_after = |change: &str| {
        node.shell(&commit(change))?;
        node.shell(
            "flux reconcile source git flux-system && flux reconcile source chart gjallarhorn",
        )?;
        node.shell("kubectl -n flux-system get helmchart gjallarhorn -o jsonpath={.status.artifact.revision}")
    };
    node.shell(CHART)?;
    let first = version_after("")?;
    assert_eq!(version_after("touch another-app")?, first);
    let readme = tree::read(&checkout().join("deploy/cluster/README.md"))?;
    assert_ne!(
        version_after(&section(&readme, "## Parts").context("no command")?.concat())?,
        first
    );
    Ok(())
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn commits_install_upgrade_change_a_threshold_and_uninstall() -> Result<()> {
    let node = start_node()?;
    set_pool(&node, "healthy")?;
    start_operator(&node)?;
    start_alertmanager(&node)?;
    let (phone, _git) = (start_phone(&node)?, serve_git(&node)?);
    bootstrap(&node)?;
    seal_secrets(&node, &phone, "/var/lib/clone/clusters/odin")?;
    node.shell(
        &(documented("## Flux", &phone)?.replace("../YOUR-REPOSITORY", "/var/lib/clone") + ADAPT),
    )?;
    write(
        &node,
        "/var/lib/clone/clusters/odin/gjallarhorn.yaml",
        yaml_block(&page()?, "apiVersion: kustomize")?,
    )?;
    node.shell(&commit(""))?;

    incident::run(
        &node,
        &phone,
        &commit("sed -i s/128Mi/129Mi/ gjallarhorn/parts/router/manifests.yaml"),
    )?;
    for percent in 91..=93 {
        println!(
            "Prometheus has the changed rule {} s after the push",
            raise_threshold(&node, percent)?.as_secs()
        );
    }
    only_a_new_version_changes_the_chart(&node)?;
    incident::uninstall(&node, &commit("rm clusters/odin/gjallarhorn.yaml"))
}

//! A real Argo CD installs the chart from the last commit of this repository, with the Application
//! on the page.

use super::operator::start_operator;
use super::*;

/// The program of Argo CD has neither its CRDs nor its settings. These CRDs accept any field.
const PREPARE: &str = r#"
for kind in Application AppProject; do
  kubectl apply -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind,,}s.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: $kind, plural: ${kind,,}s}
  versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
END
done
kubectl wait --for condition=established --timeout=60s crd --all
kubectl create namespace argocd
kubectl -n argocd create configmap argocd-cm
kubectl -n argocd label configmap argocd-cm app.kubernetes.io/part-of=argocd
kubectl -n argocd create secret generic argocd-secret --from-literal=server.secretkey=secret
kubectl -n argocd apply -f - <<END
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default}
spec: {sourceRepos: ['*'], destinations: [{server: '*', namespace: '*'}], clusterResourceWhitelist: [{group: '*', kind: '*'}]}
END
git clone --quiet --bare . /var/lib/git/gjallarhorn
git -C /var/lib/git/gjallarhorn tag --force "v$version"
mkdir /var/lib/argocd
"#;

/// Starts Redis, the repository server and the application controller, beside the pods.
fn start_argo_cd(node: &Node) -> Result<[Running; 3]> {
    node.shell(&format!("version={}{PREPARE}", env!("CARGO_PKG_VERSION")))?;
    let part = |name: &str| {
        let program = node
            .program("argocd")
            .env("ARGOCD_BINARY_NAME", name)
            .env("TMPDIR", "/var/lib/argocd");
        program
            .env("ARGOCD_FAKE_IN_CLUSTER", "true")
            .env("ARGOCD_GPG_ENABLED", "false")
            .arg("--redis=localhost:6379")
    };
    Ok([
        node.program("valkey-server").args(["--save", ""]).start()?,
        part("argocd-repo-server").start()?,
        part("argocd-application-controller")
            .args(["--namespace=argocd", "--repo-server=localhost:8081"])
            .start()?,
    ])
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn the_application_becomes_synced_and_healthy() -> Result<()> {
    let node = start_node()?;
    start_operator(&node)?;
    let (phone, _git) = (start_phone(&node)?, serve_git(&node)?);
    let _argo_cd = start_argo_cd(&node)?;
    seal_secrets(&node, &phone, "/var/lib/secrets")?;
    node.shell("cd /var/lib/secrets && kubectl apply -f namespace.yaml -f discord.yaml")?;
    node.apply(
        &yaml_block(&page()?, "apiVersion: argoproj.io")?.replace("https://git.example.org", GIT),
    )?;
    let application = "-n argocd application/gjallarhorn";
    let synced = node.shell(&format!(
        "kubectl wait {application} --timeout=140s --for=jsonpath={{.status.sync.status}}=Synced
         kubectl wait {application} --timeout=140s --for=jsonpath={{.status.health.status}}=Healthy"
    ));
    synced.with_context(|| {
        node.shell(&format!("kubectl get {application} -o yaml"))
            .unwrap_or_default()
    })?;
    // Other tests rely on the stored page.
    let metrics = node.shell("curl --silent localhost:8082/metrics | grep ^argocd_app_info")?;
    let metrics = metrics
        .replace("gjallarhorn", "nextcloud")
        .replace(GIT, "https://git.example.org");
    assert_eq!(
        metrics,
        tree::read(&checkout().join("tests/suite/pages/argo-cd.prom"))?
    );
    wait_for_targets(&node)?;
    // The rules are behind a symbolic link.
    wait_for_alert(&node, "Watchdog")
}

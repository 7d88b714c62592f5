//! A real Argo CD installs the chart from a registry, with the file that `make push` writes.

use super::gitops::Cluster;
use super::*;

/// The program of Argo CD has neither its CRDs nor its settings. These CRDs accept any field.
/// The Application `home` applies the user's repository.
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
kubectl -n argocd apply -f - <<END
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: home}
spec:
  project: default
  source: {repoURL: "$git/home.git", path: apps}
  destination: {server: https://kubernetes.default.svc, namespace: argocd}
  syncPolicy: {automated: {prune: true}}
END
git clone --quiet /var/lib/git/home.git /var/lib/clone
mkdir /var/lib/argocd
"#;

/// An Application that takes the chart of `$release` from this repository.
const INSTALL_RELEASE: &str = r#"
git clone --quiet --bare . /var/lib/git/gjallarhorn
git -C /var/lib/git/gjallarhorn tag --force released $release
cat >$file <<END
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: gjallarhorn, namespace: argocd}
spec:
  project: default
  source:
    repoURL: $git/gjallarhorn
    path: deploy/helm/gjallarhorn
    targetRevision: released
    helm:
      valuesObject:
        discordSecret: discord
  destination: {server: https://kubernetes.default.svc, namespace: gjallarhorn}
  syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [CreateNamespace=true]}
END
"#;

/// Starts Redis, the repository server and the application controller, beside the pods. They look
/// at Git every 15 seconds instead of every three minutes.
fn start_argo_cd(node: &Node) -> Result<[Running; 3]> {
    node.shell(&format!("git={GIT}{PREPARE}"))?;
    let part = |name: &str| {
        node.program("argocd")
            .env("ARGOCD_BINARY_NAME", name)
            .env("TMPDIR", "/var/lib/argocd")
            .env("ARGOCD_FAKE_IN_CLUSTER", "true")
            .env("ARGOCD_GPG_ENABLED", "false")
            .env("ARGOCD_RECONCILIATION_TIMEOUT", "15s")
            .env("ARGOCD_RECONCILIATION_JITTER", "1s")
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
fn commits_install_upgrade_and_repair() -> Result<()> {
    let cluster = Cluster::start("### Argo CD")?;
    let _argo_cd = start_argo_cd(&cluster.node)?;
    let node = cluster.play_installation()?;
    // Other tests rely on the stored page.
    let stored = tree::read(&checkout().join("tests/suite/pages/argo-cd.prom"))?;
    let mut metrics = String::new();
    let is_stored = until("an Application that is synced and healthy", PODS, || {
        let scrape = "sleep 1; curl --silent localhost:8082/metrics | grep '^argocd_app_info.*name=.gjallarhorn'";
        metrics = node.shell(scrape).ok()?;
        let renamed = metrics.replace("gjallarhorn", "nextcloud");
        (renamed.replace("oci://10.90.0.1:32000", "https://git.example.org") == stored)
            .then_some(())
    });
    is_stored.context(metrics)
}

#[test]
#[ignore = "needs root, a Kubernetes node and GJALLARHORN_RELEASES"]
fn commits_upgrade_and_repair_an_installation_of_the_last_release() -> Result<()> {
    let cluster = Cluster::start("### Argo CD")?;
    let _argo_cd = start_argo_cd(&cluster.node)?;
    cluster.play_upgrade(&format!("git={GIT}{INSTALL_RELEASE}"))
}

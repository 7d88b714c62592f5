//! A real Kubernetes API server accepts every object of the Helm chart and of the home cluster. Only `make prove` runs this.

use anyhow::{Result, ensure};
use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::place::checkout;

/// Defines the kinds of the Prometheus operator, Flux and the others.
const DEFINE: &str = r#"
tools=$("$checkout/tests/rig/peers/manifests.sh")
kubectl apply --server-side $(printf ' -f %s' $(ls "$tools"/crds/*.yaml | grep -v fluxcd))
"$checkout/tests/rig/peers/conda.sh" flux install --export | kubectl apply --server-side -f -
kubectl wait --for condition=established --timeout=60s crd --all
"#;

/// Each example of values gets a namespace of its own.
const CHART: &str = r#"
for values in "$checkout"/deploy/helm/gjallarhorn/ci/*.yaml; do
  namespace=$(basename "$values" -values.yaml)
  kubectl create namespace "$namespace"
  "$tools/helm" template "$namespace" "$checkout/deploy/helm/gjallarhorn" --namespace "$namespace" --values "$values" 2>/dev/null |
    kubectl apply --server-side --namespace "$namespace" -f -
done
"#;

/// All parts, in the order in which Flux would apply them.
const CLUSTER: &str = r#"
cd "$checkout/deploy/cluster/parts"
kubectl apply --server-side -f .
pairs='{{range .items}}{{$part := .metadata.name}}{{$part}} {{$part}} {{range .spec.dependsOn}}{{.name}} {{$part}} {{end}}{{end}}'
for part in $(kubectl -n flux-system get kustomizations -o go-template="$pairs" | tsort); do
  kubectl apply --server-side -f "$part"
done
"#;

#[test]
#[ignore = "needs a Kubernetes API server"]
fn a_real_api_server_accepts_the_chart_and_the_home_cluster() -> Result<()> {
    let server = ApiServer::start()?;
    let checkout = format!("checkout='{}'\n", checkout().display());
    let applied = server.shell(&[checkout.as_str(), DEFINE, CHART, CLUSTER].concat())?;
    for last in ["helmrelease.helm.toolkit.fluxcd.io/gjallarhorn ", "cronjob.batch/"] {
        ensure!(applied.contains(last), "{last} was not applied:\n{applied}");
    }
    Ok(())
}

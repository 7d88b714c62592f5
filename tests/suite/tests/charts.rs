//! A real Kubernetes API server accepts every object of the Helm chart and of the home cluster.
//! Only `make prove` runs this.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::place::checkout;
use serde_json::json;

use crate::home_cluster::installation::{Installation, Layout, stack_folder};

/// Defines the kinds of the Prometheus operator, Flux and the others.
const DEFINE: &str = r#"
tools=$("$checkout/tests/rig/peers/manifests.sh")
kubectl apply --server-side $(printf ' -f %s' $(ls "$tools"/crds/*.yaml | grep -v fluxcd))
"$checkout/tests/rig/peers/conda.sh" flux install --export | kubectl apply --server-side -f -
kubectl wait --for jsonpath='{.status.conditions[0].type}' --timeout=60s crd --all >&2
kubectl wait --for condition=established --timeout=60s crd --all
"#;

/// Each example of values gets a namespace of its own.
const CHART: &str = r#"
for values in "$checkout"/deploy/helm/gjallarhorn/ci/*.yaml; do
  [[ $values != */addon-* ]] || continue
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
  if [ -e "$part/kustomization.yaml" ]; then from=-k; else from=-f; fi
  kubectl apply --server-side $from "$part"
done
"#;

#[test]
#[ignore = "needs a Kubernetes API server"]
fn a_real_api_server_accepts_the_chart_and_the_home_cluster() -> Result<()> {
    let server = ApiServer::start()?;
    let checkout = format!("checkout='{}'\n", checkout().display());
    let applied = server.shell(&[checkout.as_str(), DEFINE, CHART, CLUSTER].concat())?;
    for last in [
        "helmrelease.helm.toolkit.fluxcd.io/gjallarhorn ",
        "cronjob.batch/",
    ] {
        ensure!(applied.contains(last), "{last} was not applied:\n{applied}");
    }
    Ok(())
}

/// What the addon `observability` of MicroK8s 1.32 installs, as far as it selects:
/// kube-prometheus-stack 45.5.0 as the release `kube-prom-stack`. `installed` lists the objects
/// that its Prometheus and its Grafana take, and those that they should.
const ADDON: &str = r#"
tools=$("$checkout/tests/rig/peers/manifests.sh")
kubectl apply --server-side -f "$tools/addon" >&2
kubectl wait --for jsonpath='{.status.conditions[0].type}' --timeout=60s crd --all >&2
kubectl wait --for condition=established --timeout=60s crd --all >&2
stack() { # NAMESPACE RELEASE
  kubectl create namespace "$1" >&2
  selector="{matchLabels: {release: $2}}"
  echo "{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: $2}, spec: {ruleSelector: $selector,
    podMonitorSelector: $selector, ruleNamespaceSelector: {}, podMonitorNamespaceSelector: {}}}" | kubectl apply -n "$1" -f - >&2
}
count() { kubectl get -o name "$@" | wc -l; }
installed() { # NAME
  echo "$1" "$(count podmonitors,prometheusrules -A -l release=kube-prom-stack)" "$(count podmonitors,prometheusrules -A)" \
    "$(count configmaps -n observability -l grafana_dashboard=1)" "$(count configmaps -A -l grafana_dashboard=1)" counted
}
chart() { "$tools/helm" upgrade --install gjallarhorn "$checkout/deploy/helm/gjallarhorn" -n gjallarhorn --set discordSecret=discord >&2; }
stack observability kube-prom-stack
kubectl create namespace gjallarhorn >&2
kubectl apply --server-side -k "$checkout/deploy/kustomize/microk8s-addon" >&2
installed overlay
kubectl delete -k "$checkout/deploy/kustomize/microk8s-addon" --wait=false >&2
chart
installed chart
warnings() { echo "$1" "$("$tools/helm" get notes gjallarhorn -n gjallarhorn | grep -c 'kube-prom-stack has no volume')" counted; }
warnings without-volume
storage=$(sed -n 's/^ *storageSpec://p' "$checkout/deploy/cluster/parts/monitoring/microk8s-values.yaml")
kubectl -n observability patch prometheus kube-prom-stack --type merge --patch "spec: {storage: $storage}" >&2
chart
warnings with-volume
url() { # NAME SPEC: what the router is told of a Prometheus with these settings
  kubectl -n observability patch prometheus kube-prom-stack --type merge --patch "spec: $2" >&2
  chart
  echo "$1:" "$(kubectl -n gjallarhorn get configmap gjallarhorn-router -o jsonpath='{.data.router\.yaml}' | sed -n 's/^prometheus: //p')."
}
url plain '{routePrefix: /}'
url prefixed '{routePrefix: /prometheus}'
url unreachable '{listenLocal: true}'
kubectl -n observability patch prometheus kube-prom-stack --type merge \
  --patch 'spec: {podMonitorSelector: {matchLabels: {app.kubernetes.io/component: monitoring}}}' >&2
chart
echo selector "$(count podmonitors -A -l app.kubernetes.io/component=monitoring,release=kube-prom-stack)" "$(count podmonitors -A)" counted
stack monitoring kube-prometheus-stack
chart
installed both
"#;

#[test]
#[ignore = "needs a Kubernetes API server"]
fn the_addon_of_microk8s_accepts_and_selects_the_chart_and_its_overlay() -> Result<()> {
    let server = ApiServer::start()?;
    let said = server.shell(&format!("checkout='{}'\n{ADDON}", checkout().display()))?;
    let counts = |name: &str| {
        let line = said
            .lines()
            .find_map(|line| line.strip_prefix(name)?.strip_suffix(" counted"))
            .unwrap_or_default();
        line.split_whitespace()
            .filter_map(|count| count.parse().ok())
            .collect::<Vec<usize>>()
    };
    ensure!(
        matches!(counts("overlay")[..], [taken, all, 0, 0] if taken == all && all > 9),
        "{said}"
    );
    let is_whole = |taken, all| taken == all && all > 0;
    ensure!(
        matches!(counts("chart")[..], [a, b, c, d] if is_whole(a, b) && is_whole(c, d)),
        "{said}"
    );
    ensure!(
        counts("without-volume") == [1] && counts("with-volume") == [0],
        "{said}"
    );
    for url in [
        "plain: http://prometheus-operated.observability:9090.",
        "prefixed: http://prometheus-operated.observability:9090/prometheus.",
        "unreachable: .",
    ] {
        ensure!(said.contains(url), "{url}: {said}");
    }
    // Flux' own example selects PodMonitors by a label that the chart has too.
    ensure!(
        matches!(counts("selector")[..], [taken, all] if is_whole(taken, all)),
        "{said}"
    );
    // A Prometheus that has selected the chart so far keeps it.
    ensure!(
        matches!(counts("both")[..], [0, rules, 0, dashboards] if rules > 0 && dashboards > 0),
        "{said}"
    );
    ensure!(!said.contains("unknown field"), "{said}");
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server and GJALLARHORN_STACK"]
fn the_stack_is_accepted_with_each_of_our_files_of_values() -> Result<()> {
    // The first is that of MicroK8s' addon.
    for version in ["45.5.0", "88.5.3"] {
        let server = ApiServer::start()?;
        server.shell(&format!(
            "kubectl create namespace observability
             kubectl apply --server-side $(find '{}' -name 'crd-*.yaml' -printf ' -f %p')
             kubectl wait --for jsonpath='{{.status.conditions[0].type}}' --timeout=60s crd --all >&2
             kubectl wait --for condition=established --timeout=60s crd --all",
            stack_folder(version)?.display()
        ))?;
        for layout in [Layout::Addon, Layout::Repository, Layout::MonitoringHost] {
            let installation = Installation::render(layout, Some(version), &json!({}))?;
            let objects = installation.stack_objects().to_string();
            ensure!(objects.contains("PrometheusRule"), "the stack has no rules");
            let applied = server.apply(&objects);
            applied.with_context(|| format!("{layout:?} with {version}"))?;
        }
    }
    Ok(())
}

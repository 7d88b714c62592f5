//! The Prometheus operator accepts the objects of the chart, and the Prometheus that it configures
//! scrapes and fires.

use super::*;

/// Starts the operator with a Prometheus that selects objects as kube-prometheus-stack does.
pub(super) fn start_operator(node: &Node) -> Result<()> {
    prepare_monitoring(node)?;
    let folder = given("GJALLARHORN_PROMETHEUS_OPERATOR")?;
    for program in ["operator", "prometheus-config-reloader"] {
        node.add_image(
            &format!("localhost/{program}:1"),
            &Path::new(&folder).join(program),
            None,
        )?;
    }
    node.shell(&format!(
        "kubectl apply --server-side -f '{folder}/prometheus-operator-crd'
         kubectl wait --for condition=established --timeout=60s crd --all"
    ))?;
    node.apply(include_str!("monitoring.yaml"))?;
    Ok(())
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn the_operator_configures_prometheus_from_the_chart() -> Result<()> {
    let node = start_node()?;
    set_pool(&node, "healthy")?;
    start_operator(&node)?;
    node.shell(
        "kubectl create namespace gjallarhorn
         kubectl -n gjallarhorn create secret generic discord --from-literal=url=https://discord.com/api/webhooks/1/token
         helm install gjallarhorn deploy/helm/gjallarhorn -n gjallarhorn --set discordSecret=discord \\
           --set 'monitoring.rules.optional={backup,node,pi,quorum}' --set backup.enabled=true \\
           --set 'monitoring.rules.other_exporters={certificates,disks,gitops,hosts,kubernetes,stores,watchers}' --post-renderer /var/lib/on-machine",
    )?;
    wait_for_targets(&node)?;
    set_pool(&node, "disk-gone")?;
    wait_for_alert(&node, "ZfsPoolDegraded")?;
    // The next pod continues the series of this one, so the alert ends with the problem.
    node.shell("kubectl -n gjallarhorn delete pod -l app.kubernetes.io/component=exporter")?;
    set_pool(&node, "healed")?;
    until("the end of the alert", PODS, || {
        let reply = prometheus(&node, "alerts").ok()?;
        let alerts = reply["alerts"].as_array()?;
        let named = |name: &str| {
            alerts
                .iter()
                .find(|alert| alert["labels"]["alertname"] == name)
        };
        // Watchdog lists the alerts that have ended, each with the reason.
        let evidence = named("Watchdog")?["annotations"]["evidence"].as_str()?;
        let is_healthy = evidence
            .lines()
            .any(|line| line.starts_with("healthy ") && line.contains("ZfsPoolDegraded"));
        (is_healthy && named("ZfsPoolDegraded").is_none()).then_some(())
    })?;

    let objects = node.shell("kubectl get podmonitor,prometheusrule -n gjallarhorn -o name")?;
    let log = node.shell("kubectl -n monitoring logs deployment/operator")?;
    let refused: Vec<&str> = log
        .lines()
        .filter(|line| line.contains("skipping") || line.contains("level=error"))
        // The operator says this until it has made the pods of its own servers.
        .filter(|line| !line.contains("the statefulset couldn't be found"))
        .collect();
    ensure!(
        objects.lines().count() >= 5 && refused.is_empty(),
        "{objects}\n{refused:#?}"
    );
    Ok(())
}

//! `helm install` with one secret, and what a person sees on the phone until `helm uninstall`.

use super::*;

/// With a value that changes the pod, as a new version does.
const UPGRADE: &str = "helm upgrade gjallarhorn deploy/helm/gjallarhorn -n gjallarhorn --reset-then-reuse-values \
                       --set router.resources.limits.memory=129Mi";

/// The chart of the last release. It runs with today's images, the only ones that the node has.
const BEFORE: &str = "
mkdir /var/lib/before
git archive $release deploy rules dashboards | tar -x -C /var/lib/before
cd /var/lib/before
";

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn the_chart_rings_the_phone() -> Result<()> {
    let node = start_node()?;
    set_pool(&node, "healthy")?;
    let phone = start_phone(&node)?;
    node.shell(&format!(
        "release={LAST_RELEASE}{BEFORE}{} --set monitoring.enabled=false,router.config.timing.quiet_hours=off \
         --set image.registry=localhost/gjallarhorn,image.tag={} {FOR_TEST}",
        documented("### Helm", &phone)?,
        env!("CARGO_PKG_VERSION")
    ))?;
    start_prometheus(&node)?;
    incident::run(&node, &phone, &format!("{UPGRADE} {FOR_TEST}"))?;

    let notes = node.shell("helm get notes gjallarhorn -n gjallarhorn")?;
    let file = checkout().join("deploy/helm/gjallarhorn/files/microk8s-values-keep-volumes.yaml");
    let expected: Value = yaml_serde::from_str(&tree::read(&file)?)?;
    assert_eq!(values_in_notes(&notes)?, expected);
    incident::uninstall(&node, "helm uninstall gjallarhorn -n gjallarhorn --wait")
}

/// Starts Prometheus with the scrape job of the page, and Alertmanager.
pub(super) fn start_prometheus(node: &Node) -> Result<()> {
    prepare_monitoring(node)?;
    node.apply(include_str!("alertmanager.yaml"))?;
    let config = format!(
        "global: {{scrape_interval: 5s, evaluation_interval: 5s}}\nrule_files: [/rules/*.yaml]\n\
         alerting: {{alertmanagers: [{{static_configs: [{{targets: ['alertmanager:9093']}}]}}]}}\n{}",
        yaml_block(&page()?, "scrape_configs:")?
    );
    write(node, "/var/lib/prometheus.yaml", &config)?;
    node.shell(
        "kubectl -n monitoring create configmap config --from-file=/var/lib/prometheus.yaml
         kubectl -n monitoring create configmap rules --from-file=rules/essential",
    )?;
    node.apply(include_str!("prometheus.yaml"))?;
    wait_until_ready(node, "monitoring")
}

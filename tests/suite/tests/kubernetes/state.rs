//! A new pod of an exporter knows what the old one knew.

use super::*;

const INSTALL: &str = "helm upgrade --install gjallarhorn deploy/helm/gjallarhorn -n gjallarhorn --create-namespace --wait --timeout 2m \
    --post-renderer /var/lib/on-machine --set monitoring.enabled=false,backup.enabled=true \
    --set-json 'backup.config.targets.photos.runs={}'";
const BACK_UP: &str = "kubectl -n gjallarhorn exec deploy/gjallarhorn-backup -- \
    /gjallarhorn-exporter run --target photos -- /gjallarhorn-exporter --version";

/// Waits until the pod of a component serves a line that matches, and returns the line.
fn served(node: &Node, component: &str, pattern: &str) -> Result<String> {
    let scrape = format!(
        "sleep 0.5
         pod=$(kubectl -n gjallarhorn get pod -l app.kubernetes.io/component={component} \
           -o 'jsonpath={{.items[0].status.podIP}}:{{.items[0].spec.containers[0].ports[0].containerPort}}')
         curl --silent --noproxy '*' $pod/metrics | grep '{pattern}'"
    );
    until(pattern, PODS, || node.shell(&scrape).ok()).with_context(|| pods(node))
}

fn replace_pods(node: &Node) -> Result<()> {
    node.shell("kubectl -n gjallarhorn delete pods --all")?;
    wait_until_ready(node, "gjallarhorn")
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn a_new_pod_forgets_no_error_of_a_disk_no_pool_and_no_backup() -> Result<()> {
    let node = start_node()?;
    set_pool(&node, "suspended")?;
    node.shell(INSTALL).with_context(|| pods(&node))?;
    let records = "sed -n '/troubles:/,+2p' /var/lib/machine/var/lib/gjallarhorn/zfs.yaml | grep .";
    let before = until("the record of a disk", PODS, || node.shell(records).ok())?;
    // The host has booted without the pool `usb`.
    node.shell(
        "cd /var/lib/machine
         rm -r proc/spl dev/zfs
         mkdir -p proc/sys/kernel/random && echo other >proc/sys/kernel/random/boot_id",
    )?;
    set_pool(&node, "healthy")?;
    replace_pods(&node)?;
    served(&node, "exporter", r#"^zfs_pool_expected{pool="usb"} 1"#)?;
    assert_eq!(node.shell(records)?, before);

    // With the router the state is in a claim, and without it on the node.
    for has_router in [true, false] {
        node.shell(&format!(
            "{INSTALL} --set router.enabled={has_router}\n{BACK_UP}"
        ))?;
        let success = "^backup_last_success_timestamp_seconds.* [1-9]";
        let before = served(&node, "backup", success)?;
        replace_pods(&node)?;
        assert_eq!(served(&node, "backup", success)?, before);
    }
    Ok(())
}

//! An overlay of the last release is upgraded, patched as the page shows, broken and repaired.

use super::operator::start_operator;
use super::*;

const BEFORE: &str = "
mkdir -p /var/lib/before /var/lib/own
git archive $release deploy/kustomize | tar -x -C /var/lib/before
cp -r deploy/kustomize /var/lib/
cd /var/lib/before
";
const APPLY: &str = "kubectl apply -k /var/lib/own";

/// Waits until the router is ready, and its file has this text.
fn wait_for_configuration(node: &Node, text: &str) -> Result<()> {
    // The image has no `cat`.
    let read =
        "cat /proc/$(pgrep -f '^/gjallarhorn-router serve')/root/etc/gjallarhorn/router.yaml";
    let found = until(text, PODS, || {
        let is_ready = router_pod(node, "status.containerStatuses[0].ready")
            .ok()?
            .trim()
            == "true";
        (is_ready && node.shell(read).ok()?.contains(text)).then_some(())
    });
    found.with_context(|| pods(node))
}

#[test]
#[ignore = "needs root, a Kubernetes node and GJALLARHORN_RELEASES"]
fn a_patch_restarts_the_pod_and_its_revert_repairs_it() -> Result<()> {
    let node = start_node()?;
    add_images_of(&node, LAST_RELEASE)?;
    start_operator(&node)?;
    let install = documented("### Kustomize", &start_phone(&node)?)?;
    node.shell(&format!("release={LAST_RELEASE}{BEFORE}{install}"))?;
    wait_until_ready(&node, "gjallarhorn")?;
    node.shell("kubectl apply -k deploy/kustomize/microk8s")?;
    wait_for_configuration(&node, "watchdog_after")?;

    let page = page()?;
    let good = yaml_block(&page, "resources:")?;
    write(&node, "/var/lib/own/kustomization.yaml", good)?;
    node.shell(APPLY)?;
    wait_for_configuration(&node, "prometheus-operated")?;

    write(
        &node,
        "/var/lib/own/kustomization.yaml",
        &good.replace("senders:", "sender:"),
    )?;
    node.shell(APPLY)?;
    // The new pod finds the last good configuration on its volume.
    wait_for_configuration(&node, "sender:")?;
    let log = node.shell("kubectl -n gjallarhorn logs gjallarhorn-router-0")?;
    ensure!(log.contains("unknown key `sender`"), "{log}");
    write(&node, "/var/lib/own/kustomization.yaml", good)?;
    node.shell(APPLY)?;
    wait_for_configuration(&node, "senders:")
}

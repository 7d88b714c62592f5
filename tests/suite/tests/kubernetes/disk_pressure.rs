//! A kubelet with a full disk evicts pods, and lets no ordinary one start.

use super::*;

/// The pod `ordinary` shows that the kubelet evicts.
const INSTALL: &str = "
helm install gjallarhorn deploy/helm/gjallarhorn -n gjallarhorn --create-namespace --wait --set monitoring.enabled=false,exporter.enabled=false
kubectl run ordinary --image=localhost/pause:1 --overrides='{\"spec\": {\"terminationGracePeriodSeconds\": 1}}'
kubectl wait pod/ordinary --for=condition=Ready --timeout=120s
";

/// Starts the node's kubelet again, with a limit that no disk meets. The node has process ids of
/// its own.
const FILL: &str = r#"
pid=$(pidof kubelet)
mapfile -d '' command <"/proc/$pid/cmdline"
kill -KILL "$pid"
while [ -e "/proc/$pid" ]; do sleep 0.1; done
exec "${command[@]}" --eviction-hard='nodefs.available<99.99%'
"#;

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn the_router_keeps_running_and_starts_again() -> Result<()> {
    let node = start_node()?;
    node.shell(INSTALL)?;
    let pod = || {
        node.shell("kubectl -n gjallarhorn get pod gjallarhorn-router-0 -o jsonpath={.metadata.uid}{.status.phase}")
    };
    let before = pod()?;
    let mut kubelet = node.program("bash").args(["-c", FILL]).start()?;
    node.shell("kubectl wait pod/ordinary --for=jsonpath={.status.reason}=Evicted --timeout=200s")?;
    kubelet.wait_for_line("unable to evict any pods", PODS)?;
    assert_eq!(pod()?, before);

    node.shell("kubectl -n gjallarhorn delete pod gjallarhorn-router-0")?;
    wait_until_ready(&node, "gjallarhorn")
}

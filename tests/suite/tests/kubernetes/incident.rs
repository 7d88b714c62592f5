//! What must work however Gjallarhorn was installed: a pool loses two disks while the router is
//! upgraded and killed.

use super::*;

/// Everything in the namespace that comes neither from Kubernetes nor from the user's secrets.
const LEFT: &str = "
kinds=$(kubectl api-resources --namespaced --verbs=list -o name | grep -v events | paste -sd,)
kubectl -n gjallarhorn get \"$kinds\" --ignore-not-found -o name 2>/dev/null |
  grep -v -e configmap/kube-root-ca.crt -e serviceaccount/default -e '^sealedsecret' -e '^secret/[a-z]*$'
";

/// Checks that the phone rings twice and that both messages turn green. The commands `upgrade`
/// replace the pod of the router.
pub(super) fn run(node: &Node, phone: &Peer, upgrade: &str) -> Result<()> {
    wait_for_targets(node)?;
    wait_until_ready(node, "gjallarhorn")?;
    has_least_rights(node)?;

    set_pool(node, "disk-gone")?;
    let is_lost = |text: &str| text.starts_with("🟠 odin: pool tank lost a disk");
    let lost = phone.wait_for_message("the lost disk", PODS, |message| is_lost(message.content()));
    let lost = lost.map_err(|error| error.context(pods(node)))?;

    let pod = || {
        node.shell(
            "kubectl -n gjallarhorn get pod gjallarhorn-router-0 -o jsonpath={.metadata.uid}",
        )
    };
    let before = pod()?;
    node.shell(upgrade)?;
    until("a new pod of the router", PODS, || {
        pod().ok().filter(|pod| *pod != before)
    })?;
    wait_until_ready(node, "gjallarhorn")?;
    let history = node
        .shell("kubectl -n gjallarhorn exec gjallarhorn-router-0 -- /gjallarhorn-router history")?;
    ensure!(
        history.contains("lost a disk"),
        "the upgrade lost the journal: {history}"
    );

    set_pool(node, "exhausted")?;
    wait_for_alert(node, "ZfsRedundancyExhausted")?;
    node.shell("kubectl -n gjallarhorn delete pod gjallarhorn-router-0 --grace-period=0 --force")?;
    let is_exhausted = |text: &str| text.starts_with("🔴 odin: pool tank DEGRADED");
    let exhausted = phone.wait_for_message("the end of redundancy", PODS, |message| {
        is_exhausted(message.content())
    });
    let exhausted = exhausted.map_err(|error| error.context(pods(node)))?;

    set_pool(node, "healed")?;
    for id in [lost.id, exhausted.id] {
        phone.wait_for_message("the end", PODS, |message| {
            message.id == id && message.content().starts_with('✅')
        })?;
    }
    let rings = phone
        .messages()
        .iter()
        .filter(|message| message.rang())
        .count();
    ensure!(
        rings == 2,
        "{rings} rings instead of 2: {:#?}",
        phone.messages()
    );
    Ok(())
}

/// Checks that these commands leave nothing but the router's volume.
pub(super) fn uninstall(node: &Node, commands: &str) -> Result<()> {
    node.shell(commands)?;
    let left = until("only the claim to be left", PODS, || {
        (node.shell(LEFT).ok()?.trim() == "persistentvolumeclaim/state-gjallarhorn-router-0")
            .then_some(())
    });
    left.map_err(|error| error.context(node.shell(LEFT).unwrap_or_default()))
}

/// Every container has a read-only file system. Only the one that reads SMART runs as root.
fn has_least_rights(node: &Node) -> Result<()> {
    let found = node.shell(
        r#"for pid in $(pgrep '^gjallarhorn'); do
             user=$(awk '$1 == "Uid:" { print $2 }' "/proc/$pid/status")
             mount=$(awk '$5 == "/" { print substr($6, 1, 2) }' "/proc/$pid/mountinfo")
             echo "$user $mount $(xargs -0 <"/proc/$pid/cmdline")"
           done"#,
    )?;
    let is_right = |line: &str| {
        line.starts_with("65534 ro ") || line.starts_with("0 ro /gjallarhorn-exporter read-smart ")
    };
    ensure!(
        found.lines().count() >= 2 && found.lines().all(is_right),
        "user, file system, command:\n{found}"
    );
    Ok(())
}

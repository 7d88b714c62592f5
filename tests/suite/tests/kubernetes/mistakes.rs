//! Two commits with a mistake, and their reverts. Each rings once, with its cause.

use gjallarhorn_rig::discord::Message;

use super::*;

/// As Flux does it, the values are only those of the commit.
const COMMIT: &str = "helm upgrade gjallarhorn deploy/helm/gjallarhorn -n gjallarhorn --reset-values \
                      --set monitoring.enabled=false,router.config.timing.quiet_hours=off";
const DISCORD: &str = "--set discordSecret=discord";
/// RouterDown waits for five minutes.
const RING: Duration = Duration::from_secs(900);
const ROUTER_DOWN: &str = "Alert router does not deliver";

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn a_typo_and_a_lost_secret_each_ring_once_until_their_revert() -> Result<()> {
    let node = start_node()?;
    set_pool(&node, "healthy")?;
    let phone = start_phone(&node)?;
    let good = format!("{COMMIT} {DISCORD} {FOR_TEST}");
    node.shell(&format!(
        "{} --set monitoring.enabled=false {FOR_TEST}\n{good}",
        documented("### Helm", &phone)?
    ))?;
    chart::start_prometheus(&node)?;
    let_alertmanager_ring(&node, &phone)?;
    wait_for_targets(&node)?;
    wait_until_ready(&node, "gjallarhorn")?;
    let shown = |words: &str| {
        let found = phone.wait_for_message(words, RING, |one| says(one, words));
        found.with_context(|| pods(&node))
    };

    node.shell(&format!("{good} --set exporter.config.node.ignroe=swap"))?;
    let typo = shown("🟠 odin: exporter cannot use exporter.yaml (unknown key ignroe)")?;
    ensure!(says(&typo, "exporter.config"), "{typo:#?}");
    ensure_pool_is_watched(&node)?;
    node.shell(&good)?;
    shown("✅ odin: exporter configuration alert cleared")?;
    ensure_rings(&phone, 1)?;

    // Without the Secret, the test's certificate is gone too.
    node.shell(&format!("{COMMIT} --post-renderer /var/lib/on-machine"))?;
    shown(ROUTER_DOWN)?;
    let log = node.shell("kubectl -n gjallarhorn logs gjallarhorn-router-0")?;
    ensure!(log.contains("router.yaml"), "{log}");
    ensure_rings(&phone, 2)?;
    node.shell(&good)?;
    shown("Router down alert has ended")?;
    wait_until_ready(&node, "gjallarhorn")?;

    // The router delivers again. What it had to say about its absence would come before this.
    set_pool(&node, "disk-gone")?;
    shown("🟠 odin: pool tank lost a disk")?;
    // Alertmanager cannot edit a message, so its end is one too.
    ensure_rings(&phone, 4)
}

/// Alertmanager's own message has its text in the name of the sender.
fn says(message: &Message, words: &str) -> bool {
    let last = message.versions.last();
    last.is_some_and(|version| version.body.to_string().contains(words))
}

fn ensure_rings(phone: &Peer, count: usize) -> Result<()> {
    let mut rings = phone.messages();
    rings.retain(Message::rang);
    ensure!(rings.len() == count, "not {count} rings: {rings:#?}");
    Ok(())
}

fn ensure_pool_is_watched(node: &Node) -> Result<()> {
    let pools = prometheus(node, "query?query=zfs_pool_imported")?;
    ensure!(pools["result"][0]["value"][1] == "1", "{pools}");
    Ok(())
}

/// Gives Alertmanager the Secret `router-down`, with the documented volume.
fn let_alertmanager_ring(node: &Node, phone: &Peer) -> Result<()> {
    let values = stack_values()?;
    let spec = &values["alertmanager"]["alertmanagerSpec"];
    let patch = serde_json::json!({"spec": {"template": {"spec": {
        "volumes": spec["volumes"],
        "containers": [{"name": "alertmanager", "volumeMounts": spec["volumeMounts"]}],
    }}}});
    node.shell(&format!(
        "kubectl -n monitoring create secret generic router-down --from-literal=url={}/slack
         kubectl -n monitoring patch deployment alertmanager -p '{patch}'",
        phone.url()
    ))?;
    wait_until_ready(node, "monitoring")
}

//! The chart with all sealed secrets of the page, and with the wall on a port of the node.

use gjallarhorn_rig::wait::unix_now;

use super::operator::start_operator;
use super::*;

const INSTALL: &str = "
kubectl create namespace gjallarhorn
kubectl apply -f /var/lib/secrets
helm install gjallarhorn deploy/helm/gjallarhorn -n gjallarhorn -f /var/lib/secrets.yaml -f /var/lib/wall.yaml";

/// Waits until `curl` with these arguments gets this status.
fn wait_for_status(node: &Node, arguments: &str, status: &str) -> Result<()> {
    let curl = format!(
        "curl --silent --noproxy '*' --max-time 10 --output /dev/null --write-out '%{{http_code}}' {arguments}"
    );
    until(&format!("{status} for {arguments}"), PODS, || {
        (node.shell(&curl).ok()?.trim() == status).then_some(())
    })
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn sealed_secrets_and_the_wall_work_as_documented() -> Result<()> {
    let (node, page) = (start_node()?, page()?);
    start_operator(&node)?;
    let phone = start_phone(&node)?;
    seal_secrets(&node, &phone, "/var/lib/secrets")?;
    write(
        &node,
        "/var/lib/secrets.yaml",
        yaml_block(&page, "discordSecret:")?,
    )?;
    write(
        &node,
        "/var/lib/wall.yaml",
        yaml_block(&page, "router:\n  nodePort")?,
    )?;
    // It is noon there, so that no message waits for the morning.
    let zone = format!("Etc/GMT{:+}", i64::try_from(unix_now() / 3600 % 24)? - 12);
    node.shell(&format!(
        "{INSTALL} --set router.timeZone={zone} {FOR_TEST}"
    ))?;
    wait_until_ready(&node, "gjallarhorn")?;
    let log = node.shell("kubectl -n gjallarhorn logs gjallarhorn-router-0")?;
    ensure!(
        log.contains(&zone),
        "the router does not use {zone}:\n{log}"
    );

    let router = format!("http://{}:30193", Node::ADDRESS);
    wait_for_status(&node, &format!("{router}/wall"), "200")?;
    let alert = r#"{"status": "firing", "labels": {"alertname": "Test"}, "annotations": {"summary": "odin: it works"}}"#;
    let webhook = format!(
        r#"{router}/v1/alertmanager --json '{{"version": "4", "groupKey": "test", "alerts": [{alert}]}}'"#
    );
    wait_for_status(&node, &webhook, "401")?;
    let token = "$(kubectl -n monitoring get secret token -o jsonpath={.data.token} | base64 -d)";
    wait_for_status(&node, &format!("{webhook} --oauth2-bearer {token}"), "200")?;
    let message = phone.wait_for_message("the alert", PODS, |message| {
        message.content().contains("it works")
    })?;
    ensure!(
        message.everything().contains("//192.168.1.11:30193/"),
        "no link to the router: {}",
        message.everything()
    );
    Ok(())
}

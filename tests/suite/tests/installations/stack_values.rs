//! The values for kube-prometheus-stack that Helm writes and prints, for the stacks that an API
//! server has.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::peer::provide;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::tree;
use serde_json::{Value, json};

use super::read;
use crate::advice::documented;
use crate::kubernetes::{DEFINE_KINDS, stack_values, values_in_notes};

const KEEP_VOLUMES: &str = "deploy/helm/gjallarhorn/files/microk8s-values-keep-volumes.yaml";

struct Cluster {
    server: ApiServer,
    tools: String,
}

impl Cluster {
    fn start() -> Result<Cluster> {
        let (server, tools) = (ApiServer::start()?, provide("manifests.sh", &[])?);
        let deploy = checkout().join("deploy");
        server.shell(&format!("mkdir dist; ln -s '{}' .", deploy.display()))?;
        server.apply("{apiVersion: v1, kind: Node, metadata: {name: pi-1, labels: {kubernetes.io/hostname: pi-1}}}")?;
        Ok(Cluster { server, tools })
    }

    fn with_operator() -> Result<Cluster> {
        let cluster = Cluster::start()?;
        cluster.shell(&format!(
            "tools='{}'{DEFINE_KINDS}kubectl create namespace monitoring",
            cluster.tools
        ))?;
        Ok(cluster)
    }

    fn shell(&self, commands: &str) -> Result<String> {
        let path = format!("PATH='{}':$PATH\n", self.tools);
        self.server.shell(&(path + commands))
    }

    /// Gives the stack's servers these specs.
    fn set(&self, prometheus: &Value, alertmanager: &Value) -> Result<()> {
        let object = |kind: &str, spec: &Value| {
            let metadata = json!({"name": "stack", "namespace": "monitoring"});
            json!({"apiVersion": "monitoring.coreos.com/v1", "kind": kind, "metadata": metadata, "spec": spec})
        };
        self.shell("kubectl -n monitoring delete prometheus,alertmanager --all")?;
        self.server.apply(&format!(
            "{}\n---\n{}",
            object("Prometheus", prometheus),
            object("Alertmanager", alertmanager)
        ))
    }

    /// What the command of a page writes.
    fn written(&self, page: &str) -> Result<Value> {
        self.shell(&documented(page, "helm template")?)?;
        let file = self.server.folder().join("dist/stack-values.yaml");
        Ok(yaml_serde::from_str(&tree::read(&file)?)?)
    }

    fn notes(&self, values: &str) -> Result<String> {
        self.shell(&format!(
            "helm install gjallarhorn deploy/helm/gjallarhorn -n gjallarhorn --dry-run=server \\
               --set monitoring.rules.enabled=false,monitoring.dashboards.enabled=false {values} | sed '1,/^NOTES:/d'"
        ))
    }
}

/// The values without volumes, and these keys for the two servers.
fn expected(prometheus: &Value, alertmanager: &Value) -> Result<Value> {
    let mut values = read(KEEP_VOLUMES)?;
    for (key, value) in prometheus.as_object().context("no keys")? {
        values["prometheus"]["prometheusSpec"][key] = value.clone();
    }
    values["alertmanager"]["alertmanagerSpec"] = alertmanager.clone();
    Ok(values)
}

fn claim(size: &str) -> Value {
    let spec =
        json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}});
    json!({"volumeClaimTemplate": {"spec": spec}})
}

/// The lists with which Alertmanager gets the Secret `router-down`.
fn lists() -> Result<Value> {
    let ours = &stack_values()?["alertmanager"]["alertmanagerSpec"];
    Ok(json!({"volumes": ours["volumes"], "volumeMounts": ours["volumeMounts"]}))
}

/// The values of a stack without volumes, which are then made on `pi-1`.
fn all_on_the_node() -> Result<Value> {
    let mut values = stack_values()?;
    let node = json!({"kubernetes.io/hostname": "pi-1"});
    values["prometheus"]["prometheusSpec"]["nodeSelector"] = node.clone();
    values["alertmanager"]["alertmanagerSpec"]["nodeSelector"] = node;
    Ok(values)
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn only_a_server_without_a_volume_gets_one_and_no_retention_is_replaced() -> Result<()> {
    let cluster = Cluster::with_operator()?;
    let own_claim = json!({
        "volumes": [{"name": "old", "persistentVolumeClaim": {"claimName": "old"}}],
        "volumeMounts": [{"name": "old", "mountPath": "/prometheus"}],
    });
    // What Prometheus has, and what it gets. Alertmanager has a volume if Prometheus gets one.
    for (has, gets) in [
        (json!({"storage": claim("100Gi")}), json!({})),
        (
            json!({"storage": {"emptyDir": {"sizeLimit": "1Gi"}}}),
            json!({}),
        ),
        (own_claim, json!({})),
        (
            json!({"retention": "10d"}),
            json!({"storageSpec": claim("10Gi"), "retentionSize": "8GB"}),
        ),
        (
            json!({"retention": "90d"}),
            json!({"storageSpec": claim("10Gi")}),
        ),
        (
            json!({"retentionSize": "500MB"}),
            json!({"storageSpec": claim("10Gi")}),
        ),
        (
            json!({"retentionSize": "50GB"}),
            json!({"storageSpec": claim("63Gi")}),
        ),
    ] {
        let (mut of_alertmanager, mut for_alertmanager) = (json!({}), lists()?);
        if gets == json!({}) {
            for_alertmanager["storage"] = claim("1Gi");
        } else {
            of_alertmanager["storage"] = claim("5Gi");
        }
        cluster.set(&has, &of_alertmanager)?;

        let mut values = expected(&gets, &for_alertmanager)?;
        assert_eq!(values_in_notes(&cluster.notes("")?)?, values, "{has}");

        // The page's command also chooses the node, for the new volume only.
        let server = if gets == json!({}) {
            "alertmanager"
        } else {
            "prometheus"
        };
        values[server][format!("{server}Spec")]["nodeSelector"] =
            json!({"kubernetes.io/hostname": "pi-1"});
        assert_eq!(cluster.written("docs/kubernetes.md")?, values, "{has}");
    }
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn the_lists_of_alertmanager_keep_their_entries() -> Result<()> {
    let (cluster, ours) = (Cluster::with_operator()?, lists()?);
    let volume = json!({"name": "own", "configMap": {"name": "own"}});
    let mount = json!({"name": "own", "mountPath": "/own"});
    let mut has = json!({"storage": claim("5Gi"), "secrets": ["mail"], "volumes": [volume], "volumeMounts": [mount]});
    let gets = json!({
        "secrets": ["mail", "gjallarhorn-token"],
        "volumes": [volume, ours["volumes"][0]],
        "volumeMounts": [mount, ours["volumeMounts"][0]],
    });

    // The second time, it has our entries already.
    for _ in 0..2 {
        cluster.set(&json!({"storage": claim("100Gi")}), &has)?;
        let written = cluster.written("docs/monitoring-host-and-cluster.md")?;
        let notes = cluster.notes("--set router.tokenSecret=gjallarhorn-token")?;
        assert_eq!(written["alertmanager"]["alertmanagerSpec"], gets);
        assert_eq!(values_in_notes(&notes)?, written);
        has = gets.clone();
        has["storage"] = claim("5Gi");
    }

    let second = read("deploy/monitoring-host/stack-values.yaml")?;
    assert_eq!(second["alertmanager"]["alertmanagerSpec"], Value::Null);
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn a_file_that_is_written_again_keeps_the_volumes_that_it_gave() -> Result<()> {
    let (cluster, all) = (Cluster::with_operator()?, all_on_the_node()?);
    cluster.set(&json!({}), &json!({}))?;
    assert_eq!(values_in_notes(&cluster.notes("")?)?, stack_values()?);
    assert_eq!(cluster.written("docs/kubernetes.md")?, all);

    let given = &all["prometheus"]["prometheusSpec"];
    cluster.set(
        &json!({"storage": given["storageSpec"], "retentionSize": given["retentionSize"], "nodeSelector": given["nodeSelector"]}),
        &all["alertmanager"]["alertmanagerSpec"],
    )?;
    assert_eq!(cluster.written("docs/kubernetes.md")?, all);
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn a_stack_that_helm_does_not_see_gets_no_volume_and_no_list() -> Result<()> {
    let cluster = Cluster::with_operator()?;
    cluster.set(&json!({}), &json!({}))?;
    let notes = cluster.notes("--set monitoring.detect=false")?;
    assert_eq!(values_in_notes(&notes)?, read(KEEP_VOLUMES)?);
    let (_, to_append) = notes.split_once("Append these").context("no entries")?;
    ensure!(to_append.contains("secretName: router-down"), "{notes}");

    let refusal = |command: &str| cluster.shell(&format!("! {command} 2>&1"));
    let said = refusal("helm template deploy/helm/stack-values")?;
    ensure!(said.contains("Add --dry-run=server"), "{said}");

    cluster.server.apply(
        "{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: other, namespace: default}, spec: {}}",
    )?;
    let command = "helm template deploy/helm/stack-values --dry-run=server";
    let said = refusal(command)?;
    ensure!(said.contains("Add --set namespace=NAME"), "{said}");
    let said = cluster.shell(&format!("{command} --set namespace=monitoring"))?;
    ensure!(said.contains("storageSpec:"), "{said}");
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn a_stack_that_is_not_installed_yet_gets_its_volumes() -> Result<()> {
    let written = Cluster::start()?.written("docs/kubernetes.md")?;
    assert_eq!(written, all_on_the_node()?);
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn no_values_are_written_that_have_no_effect_or_harm_the_stack() -> Result<()> {
    let cluster = Cluster::with_operator()?;
    let command = "helm template deploy/helm/stack-values --dry-run=server";
    let refusal = |values: &str| cluster.shell(&format!("! {command} {values} 2>&1"));

    for (key, value) in [
        ("alertmanagerConfiguration", json!({"name": "own"})),
        ("configSecret", json!("own")),
    ] {
        cluster.set(&json!({}), &json!({key: value}))?;
        let said = refusal("")?;
        ensure!(
            said.contains(&format!("its configuration from `{key}`")),
            "{said}"
        );
    }

    for (kind, memory) in [("requests", "2Gi"), ("limits", "400Mi")] {
        cluster.set(
            &json!({"resources": {kind: {"memory": memory}}}),
            &json!({}),
        )?;
        let written = cluster.written("docs/kubernetes.md")?;
        assert_eq!(
            written["prometheus"]["prometheusSpec"]["resources"],
            json!({"requests": {"memory": memory}})
        );
    }

    let said = refusal("--set node=Pi-1")?;
    ensure!(
        said.contains("no node `Pi-1`. Its nodes are: pi-1"),
        "{said}"
    );
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn a_first_installation_that_would_cost_prometheus_its_metrics_is_refused() -> Result<()> {
    let cluster = Cluster::with_operator()?;
    let mount_rules = |count: usize| {
        let volume = |number| {
            let name = format!("prometheus-stack-rulefiles-{number}");
            json!({"name": name, "configMap": {"name": name}})
        };
        let labels = json!({"app": "prometheus"});
        let pod = json!({"containers": [{"name": "a", "image": "a"}], "volumes": Vec::from_iter((0..count).map(volume))});
        let spec = json!({"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}});
        let metadata = json!({"name": "prometheus-stack", "namespace": "monitoring"});
        let pods = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata, "spec": spec});
        cluster.server.apply(&pods.to_string())
    };
    let is_refused = |flags: &str| -> Result<bool> {
        let said = cluster.shell(&format!(
            "helm template deploy/helm/gjallarhorn --validate --dry-run=server {flags} 2>&1 >/dev/null || echo refused"
        ))?;
        let is_refused = said.contains("refused");
        ensure!(
            is_refused == said.contains("would lose all its metrics"),
            "{said}"
        );
        Ok(is_refused)
    };

    cluster.set(&json!({}), &json!({}))?;
    mount_rules(1)?;
    assert!(is_refused("")?);
    assert!(!is_refused("--set monitoring.acceptMetricsLoss=true")?);
    assert!(!is_refused("--is-upgrade")?);

    // A newer operator has mounted ConfigMaps in advance.
    mount_rules(3)?;
    assert!(!is_refused("")?);

    mount_rules(1)?;
    cluster.set(&json!({"storage": claim("10Gi")}), &json!({}))?;
    assert!(!is_refused("--set monitoring.acceptMetricsLoss=false")?);
    Ok(())
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn the_node_port_moves_between_the_services_when_a_token_comes_and_goes() -> Result<()> {
    let cluster = Cluster::start()?;
    for (token, service) in [
        ("", "router-pages"),
        ("token", "router"),
        ("", "router-pages"),
    ] {
        let said = cluster.shell(&format!(
            "helm upgrade --install gjallarhorn deploy/helm/gjallarhorn >/dev/null 2>&1 \
               --set monitoring.enabled=false,router.nodePort=30193,router.tokenSecret={token}
             kubectl get services -o 'jsonpath={{.items[?(@.spec.ports[0].nodePort==30193)].metadata.name}}'"
        ))?;
        assert_eq!(said.trim(), format!("gjallarhorn-{service}"));
    }
    Ok(())
}

/// Kubernetes refuses a Secret above 1 MiB, and with it each installation and upgrade.
#[test]
#[ignore = "needs a Kubernetes API server"]
fn the_release_with_all_rules_takes_at_most_three_fifths_of_its_secret() -> Result<()> {
    let said = Cluster::with_operator()?.shell(
        "helm install gjallarhorn deploy/helm/gjallarhorn -n monitoring \
           --set 'monitoring.rules.other_exporters={all},monitoring.rules.optional={all}' >&2
         kubectl -n monitoring get secret sh.helm.release.v1.gjallarhorn.v1 -o 'jsonpath={.data.release}' | base64 -d | wc -c",
    )?;
    let bytes: usize = said.lines().last().unwrap_or_default().trim().parse()?;
    println!("{bytes} bytes");
    ensure!(
        (100_000..(1 << 20) * 3 / 5).contains(&bytes),
        "{bytes} bytes"
    );
    Ok(())
}

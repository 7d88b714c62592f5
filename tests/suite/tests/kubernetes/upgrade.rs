//! The chart of the last release is installed by its own manual, and upgraded while an alert fires.
//! The images are made of the programs as they are built for tests.

#![expect(clippy::print_stdout, reason = "a person reads the transcript")]

use gjallarhorn_rig::discord::Message;
use gjallarhorn_rig::place::program;

use super::advice::{MICROK8S, of_chart, run};
use super::*;

const UPGRADE: &str =
    "helm upgrade gjallarhorn deploy/helm/gjallarhorn -n gjallarhorn --reset-then-reuse-values";
const ROUTER: &str = "kubectl -n gjallarhorn exec gjallarhorn-router-0 -- /gjallarhorn-router";

/// The objects by which Helm finds kube-prometheus-stack, and the Services of its operator.
const STACK: &str = r#"
kubectl -n monitoring apply -f - <<END
{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: main}, spec: {ruleSelector: {matchLabels: {release: kube-prometheus-stack}}}}
---
{apiVersion: monitoring.coreos.com/v1, kind: Alertmanager, metadata: {name: main}, spec: {}}
---
{apiVersion: v1, kind: Service, metadata: {name: prometheus-operated}, spec: {selector: {app: prometheus}, ports: [{port: 9090}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: alertmanager-operated}, spec: {selector: {app: alertmanager}, ports: [{port: 9093}]}}
END
"#;
/// In place of the operator, which is in no package: a file for each PrometheusRule.
const WRITE_RULES: &str = r#"
mkdir -p /var/lib/rules && rm -f /var/lib/rules/*
for rule in $(kubectl -n gjallarhorn get prometheusrules -l release=kube-prometheus-stack -o name); do
  kubectl -n gjallarhorn get "$rule" -o 'jsonpath={.spec}' >"/var/lib/rules/${rule#*/}.yaml"
done
"#;

struct Home {
    node: Node,
    phone: Peer,
}

impl Home {
    /// Follows the manual of the last release, whose section `### Helm` gets these further values.
    fn install(values: &str) -> Result<Home> {
        let node = Node::start()?;
        make_machine(&node)?;
        set_pool(&node, "healthy")?;
        add_images_of(&node, LAST_RELEASE)?;
        for name in ["gjallarhorn-exporter", "gjallarhorn-router"] {
            let image = format!("localhost/gjallarhorn/{name}:{}", env!("CARGO_PKG_VERSION"));
            node.add_image(&image, &program(name)?, None)?;
        }
        prepare_monitoring(&node)?;
        let tools = provide("manifests.sh", &[])?;
        node.shell(&format!("tools='{tools}'{DEFINE_KINDS}{STACK}{MICROK8S}"))?;

        let (phone, sources) = (start_phone(&node)?, release(LAST_RELEASE)?);
        let page = tree::read(&sources.join("docs/kubernetes.md"))?;
        let install = commands(&page, "### Helm", &phone)?;
        node.shell(&format!(
            "cd '{}'\n{install} {FOR_TEST} {values}
             for namespace in gjallarhorn monitoring; do
               kubectl -n $namespace create secret generic token --from-literal=token=secret
             done
             kubectl -n monitoring create secret generic router-down --from-literal=url={}/slack",
            sources.display(),
            phone.url()
        ))?;

        let home = Home { node, phone };
        home.start_prometheus()?;
        home.give_alertmanager(&home.printed_values()?)?;
        wait_until_ready(&home.node, "gjallarhorn")?;
        wait_for_targets(&home.node)?;
        Ok(home)
    }

    /// The job of the page gives the labels of the chart's PodMonitors.
    fn start_prometheus(&self) -> Result<()> {
        let config = format!(
            "global: {{scrape_interval: 15s, evaluation_interval: 15s}}\nrule_files: [/rules/*.yaml]\n\
             alerting: {{alertmanagers: [{{static_configs: [{{targets: ['alertmanager:9093']}}]}}]}}\n{}",
            yaml_block(&page()?, "scrape_configs:")?
        );
        write(&self.node, "/var/lib/prometheus.yaml", &config)?;
        self.node.shell(&format!(
            "{WRITE_RULES}kubectl -n monitoring create configmap config --from-file=/var/lib/prometheus.yaml"
        ))?;
        let objects = include_str!("prometheus.yaml").replace(
            "configMap: {name: rules}",
            "hostPath: {path: /var/lib/rules}",
        );
        self.node.apply(&objects).map(drop)
    }

    fn printed_values(&self) -> Result<Value> {
        let notes = self
            .node
            .shell("helm get notes gjallarhorn -n gjallarhorn")?;
        values_in_notes(&notes)
    }

    /// Starts Alertmanager with the configuration and the Secrets of these values of the stack.
    fn give_alertmanager(&self, values: &Value) -> Result<()> {
        let config = values["alertmanager"]["config"].to_string();
        write(&self.node, "/var/lib/alertmanager.yaml", &config)?;
        self.node.shell(
            "kubectl -n monitoring create secret generic alertmanager-main --from-file=/var/lib/alertmanager.yaml \
               --dry-run=client -o yaml | kubectl replace -f -",
        )?;

        let spec = &values["alertmanager"]["alertmanagerSpec"];
        let mut volumes = Vec::from_iter(items(&spec["volumes"]).cloned());
        let mut mounts = Vec::from_iter(items(&spec["volumeMounts"]).cloned());
        for name in items(&spec["secrets"]).filter_map(Value::as_str) {
            let path = format!("/etc/alertmanager/secrets/{name}");
            volumes.push(json!({"name": name, "secret": {"secretName": name}}));
            mounts.push(json!({"name": name, "mountPath": path}));
        }
        let container = json!({"name": "alertmanager", "volumeMounts": mounts});
        let patch = json!({"spec": {"template": {"spec": {"volumes": volumes, "containers": [container]}}}});
        self.node.apply(include_str!("alertmanager.yaml"))?;
        self.node.shell(&format!(
            "kubectl -n monitoring patch deployment alertmanager -p '{patch}'"
        ))?;
        wait_until_ready(&self.node, "monitoring")
    }

    /// Upgrades with these further values, and waits until Prometheus scrapes the new pods.
    fn upgrade(&self, values: &str) -> Result<()> {
        // The node has process ids of its own.
        self.node.shell(&format!(
            "{UPGRADE} {FOR_TEST} {values}{WRITE_RULES}kill -HUP $(pidof prometheus)"
        ))?;
        wait_until_ready(&self.node, "gjallarhorn")?;
        let image = router_pod(&self.node, "spec.containers[0].image")?;
        ensure!(image.contains(env!("CARGO_PKG_VERSION")), "{image}");
        wait_for_targets(&self.node)
    }

    /// Brings the pool into a state, and waits for the message that begins with these words.
    fn fault(&self, state: &str, beginning: &str) -> Result<Message> {
        set_pool(&self.node, state)?;
        self.message(beginning, |one| one.content().starts_with(beginning))
    }

    fn message(&self, what: &str, is_it: impl Fn(&Message) -> bool) -> Result<Message> {
        let found = self.phone.wait_for_message(what, PODS, is_it);
        found.with_context(|| pods(&self.node))
    }

    /// Asks the router as a browser with its cookies does. The last argument is a path.
    fn browse(&self, arguments: &str) -> Result<String> {
        let (flags, path) = arguments.rsplit_once(' ').unwrap_or(("", arguments));
        self.node.shell(&format!(
            "router=$(kubectl -n gjallarhorn get service gjallarhorn-router -o 'jsonpath={{.spec.clusterIP}}')
             curl -fsS --noproxy '*' -b /var/lib/cookies -c /var/lib/cookies {flags} \"$router:19193{path}\""
        ))
    }

    fn log_in(&self) -> Result<()> {
        let printed = self.node.shell(&format!("{ROUTER} login"))?;
        let code = printed.lines().next().context("no code")?.chars();
        let code = String::from_iter(code.filter(char::is_ascii_digit));
        self.browse(&format!("-d code={code} /login")).map(drop)
    }

    /// Presses a button on the page of the pool's alert.
    fn press(&self, button: &str) -> Result<()> {
        let overview = self.browse("/")?;
        let pages = overview
            .split("href=\"")
            .filter_map(|rest| rest.split('"').next());
        for path in pages.filter(|path| path.starts_with("/alert/")) {
            let page = self.browse(path)?;
            if !page.contains("pool tank") {
                continue;
            }
            let field = |name: &str| {
                let (_, rest) = page.split_once(&format!("name=\"{name}\" value=\""))?;
                rest.split('"').next()
            };
            let (form, seen) = field("form").zip(field("seen")).context("no buttons")?;
            let pressed = self.browse(&format!("-d 'form={form}&seen={seen}&do={button}' {path}"));
            return pressed.map(drop);
        }
        anyhow::bail!("no link to the alert: {overview}")
    }

    /// The first lines of all messages that have rung.
    fn rings(&self) -> Vec<String> {
        let messages = self.phone.messages();
        let rung = messages.iter().filter(|message| message.rang());
        rung.map(|message| message.first_content().to_owned())
            .collect()
    }

    /// The next fault rings, and both messages turn green. Nothing else has rung since `before`.
    fn only_a_new_fault_rings(&self, before: &[String], lost: &Message) -> Result<()> {
        let exhausted = self.fault("exhausted", "🔴 odin: pool tank DEGRADED")?;
        set_pool(&self.node, "healed")?;
        for id in [&lost.id, &exhausted.id] {
            self.message("the end", |one| {
                one.id == *id && one.content().starts_with('✅')
            })?;
        }

        println!("rings: {:#?}", self.rings());
        assert_eq!(self.rings()[before.len()..], [exhausted.first_content()]);
        let log = self
            .node
            .shell("kubectl -n monitoring logs deployment/alertmanager")?;
        ensure!(!log.contains("status code 4"), "{log}");
        Ok(())
    }
}

#[test]
#[ignore = "needs root, a Kubernetes node and GJALLARHORN_RELEASES"]
fn with_the_defaults_nothing_else_has_to_change() -> Result<()> {
    let home = Home::install("")?;
    let lost = home.fault("disk-gone", "🟠 odin: pool tank lost a disk")?;
    home.log_in()?;
    // The first line of the loop. No datastore runs here, so it gets a reason in place of a yes.
    let upgrades = tree::read(&release(LAST_RELEASE)?.join("docs/microk8s-upgrade.md"))?;
    let steps = block_with(&upgrades, "localhost:19137/v1/safe-to-stop")?;
    let steps = steps
        .replace("--retry 180", "--retry 0")
        .replace(" || break", "")
        .replace("microk8s kubectl", "kubectl")
        .replace("$node", "odin");
    let [_, ask, maintenance, ..] = Vec::from_iter(steps.lines())[..] else {
        anyhow::bail!("another loop: {steps}");
    };
    let ask = ask.replace("-fsS", "-sS -w '%{http_code}'");
    let answer = home.node.shell(&ask)?;
    ensure!(answer.contains("\"sentence\""), "{answer}");
    let before = home.rings();

    home.upgrade("")?;

    assert_eq!(home.node.shell(&ask)?, answer);
    let wall = home.browse("/wall")?;
    ensure!(wall.contains("pool tank lost a disk"), "{wall}");
    home.press("ack")?;
    home.message("the button", |one| {
        one.id == lost.id && one.everything().contains("somebody is on it")
    })?;
    home.only_a_new_fault_rings(&before, &lost)?;

    // These mute the node, ring the phone and replace pods, so they come last.
    home.node.shell(maintenance)?;
    home.message("the maintenance", |one| {
        one.content().contains("maintenance")
    })?;
    home.upgrade("--set backup.enabled=true")?;
    for command in of_chart()? {
        wait_until_ready(&home.node, "gjallarhorn")?;
        // `check` fails until Prometheus has scraped a pod that an earlier command has replaced.
        wait_for_targets(&home.node)?;
        run(&home.node, &command)?;
    }
    Ok(())
}

#[test]
#[ignore = "needs root, a Kubernetes node and GJALLARHORN_RELEASES"]
fn with_a_token_and_open_pages_the_webhooks_and_the_links_go_on() -> Result<()> {
    let home = Home::install(
        "--set router.tokenSecret=token,router.nodePort=30193,router.config.external_url=http://router.lan",
    )?;
    let lost = home.fault("disk-gone", "🟠 odin: pool tank lost a disk")?;
    let before = home.rings();

    home.upgrade("")?;

    // The router would fetch the alerts of refused webhooks, so only its report shows them.
    let senders = format!(
        "sleep 1; curl -fsS --noproxy '*' -H 'Authorization: Bearer secret' {}:30193/v1/senders",
        Node::ADDRESS
    );
    let sender = until("a webhook", PODS, || {
        let report: Value = serde_json::from_str(&home.node.shell(&senders).ok()?).ok()?;
        Some(report["senders"][0].clone()).filter(|one| one["webhook_age_seconds"].is_u64())
    })?;
    ensure!(
        sender["refused"].is_null() && sender["fetched_age_seconds"].is_null(),
        "{sender}"
    );

    // The last release has made this link.
    let links = crate::actions::links(&lost);
    let link = links.iter().find(|link| link.contains("/act/ack/"));
    let path = link.context("no link")?.replace("http://router.lan", "");
    ensure!(home.browse(&format!("-X POST {path}"))?.contains("Noted"));
    home.only_a_new_fault_rings(&before, &lost)
}

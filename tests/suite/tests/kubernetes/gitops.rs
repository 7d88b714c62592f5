//! What Flux and Argo CD must both do with the commands of `docs/gitops.md`: install, upgrade, and
//! recover from bad commits. A pool has lost a disk all the while.

#![expect(clippy::print_stdout, reason = "a person reads the transcript")]

use std::collections::BTreeSet;

use gjallarhorn_rig::discord::Message;
use gjallarhorn_service::Timestamp;
use gjallarhorn_suite::runbook::blocks;

use super::operator::start_operator;
use super::*;
use crate::home_cluster::installation::UNTOUCHED;

/// The first build of the static programs.
const BUILD: Duration = Duration::from_secs(3600);

/// As the addon of MicroK8s: plain HTTP on port 32000 of the node.
const REGISTRY: &str = "{version: 0.1, log: {level: info}, http: {addr: ':32000'},
    storage: {filesystem: {rootdirectory: /var/lib/registry}}}";

/// The certificate of the test's Discord server.
const CONFIG: &str =
    "config: {discord: {phone: {extra_root_file: /etc/gjallarhorn/secrets/discord/ca.pem}}}";

/// What each one breaks, as a script of `sed` for the file.
const WRONG_IMAGE: &str = r"s/^\( *\)discordSecret:.*/&\n\1image: {tag: missing}/";
const MISSING_SECRET: &str = "s/discordSecret: discord/discordSecret: missing/";
const BAD_CONFIGURATION: &str = "s/config: {/config: {mention: me, /";
/// These add something, and each has the reason for which the router's pod then waits.
const ADDITIONS: [(&str, &str); 2] = [
    (
        r"s/^\( *\)router:$/&\n\1  secrets: [heartbeat]/",
        "ContainerCreating",
    ),
    ("s/nodeSelector: {/&is: impossible, /", "Unschedulable"),
];

/// The pods of the router, Prometheus and Alertmanager.
const MONITORING: [&str; 3] = [
    "-n gjallarhorn pod/gjallarhorn-router-0",
    "-n monitoring pod/prometheus-main-0",
    "-n monitoring pod/alertmanager-main-0",
];

/// What `microk8s leave` and `remove-node` do. The node has process ids of its own.
const LEAVE: &str = r#"
pid=$(pidof kubelet)
cp "/proc/$pid/cmdline" /var/lib/kubelet-command
kill -KILL "$pid"
kubectl delete node odin
"#;
/// The kubelet registers a new Node.
const JOIN: &str = r#"mapfile -d '' command </var/lib/kubelet-command; exec "${command[@]}""#;

/// A cluster that follows the Git repository `home`, whose clone is `/var/lib/clone`.
pub(super) struct Cluster {
    pub(super) node: Node,
    phone: Peer,
    /// The heading of its step on the page.
    tool: &'static str,
    registry: Running,
    _git: Running,
}

impl Cluster {
    /// Has what the page needs, except Flux or Argo CD. The stack has the documented values.
    pub(super) fn start(tool: &'static str) -> Result<Cluster> {
        // The node has no way to download anything.
        Program::new("make", "flock")
            .args([".", "make", "images"])
            .within(&checkout())
            .run(BUILD)?;
        let node = Node::start()?;
        make_machine(&node)?;
        show_machine_to_pods(&node)?;
        set_pool(&node, "healthy")?;
        start_operator(&node)?;
        write(&node, "/var/lib/registry.yaml", REGISTRY)?;
        let program = Package::unpack("docker-registry")?.file("bin/docker-registry");
        let serve = node.program(&program.to_string_lossy());
        let mut registry = serve.args(["serve", "/var/lib/registry.yaml"]).start()?;
        registry.wait_for_line("listening on", PODS)?;
        let git = serve_git(&node)?;
        node.shell(
            "git init --quiet --bare --initial-branch=main --shared=0666 /var/lib/git/home.git",
        )?;
        let phone = start_phone(&node)?;
        Ok(Cluster {
            node,
            phone,
            tool,
            registry,
            _git: git,
        })
    }

    /// The commands of a section of the page, with the addresses of this cluster.
    fn step(&self, heading: &str) -> Result<String> {
        let page = tree::read(&checkout().join("docs/gitops.md"))?;
        let commands = commands(&page, heading, &self.phone)?;
        let commands = commands.replace("192.168.1.11", &Node::ADDRESS.to_string());
        let commands = commands.replace("pi-1", "odin");
        Ok(commands.replace("../YOUR-REPOSITORY", "/var/lib/clone"))
    }

    /// The user's file in the clone.
    fn file(&self) -> Result<String> {
        let copy = self.step(self.tool)?;
        Ok(copy.rsplit('>').next().context("no file")?.to_owned())
    }

    /// Runs commands that write to `dist`. Another test may do so at the same time.
    fn in_checkout(&self, commands: &str) -> Result<String> {
        let locked = self
            .node
            .program("flock")
            .args([".", "bash", "-ec", commands]);
        locked.within(&checkout()).run(BUILD)
    }

    /// Runs `change` in the clone, with `$file`, and pushes the result.
    pub(super) fn commit(&self, change: &str) -> Result<()> {
        self.node.shell(&format!(
            "cd /var/lib/clone
             file={}
             git config user.name odin && git config user.email odin@example.org
             {change}
             git add .
             git commit --quiet --message change
             git push --quiet origin HEAD:main",
            self.file()?
        ))?;
        Ok(())
    }

    fn edit(&self, script: &str) -> Result<()> {
        self.commit(&format!("sed -i '{script}' $file"))
    }

    /// Steps 1 and 3, without the commit.
    fn push_and_copy(&self) -> Result<()> {
        let push = self.step("## 1. Push the images and the chart")?;
        self.node
            .shell(&format!("mkdir -p $(dirname {})", self.file()?))?;
        self.in_checkout(&format!("{push}\n{}", self.step(self.tool)?))?;
        self.add_values()
    }

    fn add_values(&self) -> Result<()> {
        // The files that install a release lack the key `router`.
        let commands = format!(
            r"file={}
              grep -q '^ *router:$' $file || sed -i 's/^\( *\)discordSecret:.*/&\n\1router:/' $file
              sed -i 's/acceptMetricsLoss: false/acceptMetricsLoss: true/' $file
              sed -i 's#^\( *\)router:$#&\n\1  {CONFIG}#' $file",
            self.file()?
        );
        self.node.shell(&commands).map(drop)
    }

    /// The optional values for the stack. Its chart would pass node and volumes on to the operator.
    fn choose_the_node(&self) -> Result<()> {
        let step = documented("## kube-prometheus-stack", &self.phone)?.replace("pi-1", "odin");
        // Helm's remarks must not get between the values.
        self.in_checkout(&step)?;
        let values = tree::read(&checkout().join("dist/stack-values.yaml"))?;
        let values: Value = yaml_serde::from_str(&values)?;
        for (kind, storage) in [("prometheus", "storageSpec"), ("alertmanager", "storage")] {
            let spec = &values[kind][format!("{kind}Spec")];
            let patch =
                json!({"spec": {"nodeSelector": spec["nodeSelector"], "storage": spec[storage]}});
            self.node.shell(&format!(
                "kubectl -n monitoring patch {kind} main --type merge --patch '{patch}'"
            ))?;
        }
        Ok(())
    }

    /// Installs by the page. Then the Node is deleted and comes back, and at last the monitoring
    /// begins again with new volumes.
    pub(super) fn play_return_of_the_node(self) -> Result<()> {
        self.push_and_copy()?;
        self.choose_the_node()?;
        self.node.shell(&self.step("## 2. Store the webhook")?)?;
        self.commit("")?;
        self.wait_for_monitoring()?;
        self.node.shell(&self.step("## See that it works")?)?;
        let lost = self.lose_a_disk()?;
        let volumes = self.claims()?;
        assert_eq!(volumes.len(), MONITORING.len(), "{volumes:?}");

        self.node.shell(LEAVE)?;
        // Kubernetes deletes the pods of a Node that is gone, and their successors have no place.
        self.wait_for_each("{.status.phase}", |phase| phase == "Pending")?;
        let _kubelet = self.node.program("bash").args(["-c", JOIN]).start()?;
        self.wait_for_monitoring()?;
        assert_eq!(self.claims()?, volumes);
        self.is_open(&lost)?;
        set_pool(&self.node, "exhausted")?;
        self.message("🔴 odin: pool tank DEGRADED")?;

        self.move_the_monitoring()?;
        let new = self.claims()?;
        assert_eq!(new.difference(&volumes).count(), MONITORING.len());
        Ok(())
    }

    /// There is no other node, so only the volumes change.
    fn move_the_monitoring(&self) -> Result<()> {
        let page = tree::read(&checkout().join("docs/procedures/apps.md"))?;
        for block in blocks(&page, "## Move the monitoring to another node") {
            self.wait_for_monitoring()?;
            println!("$ {block}\n{}", self.node.shell(&block)?);
        }
        Ok(())
    }

    /// The uids of all claims.
    fn claims(&self) -> Result<BTreeSet<String>> {
        let list = "kubectl get pvc -A -o jsonpath={.items[*].metadata.uid}";
        let uids = self.node.shell(list)?;
        Ok(uids.split_whitespace().map(str::to_owned).collect())
    }

    /// Waits until the router, Prometheus and Alertmanager are ready, each on a node of its choice.
    fn wait_for_monitoring(&self) -> Result<()> {
        let fields = r#"{.status.conditions[?(@.type=="Ready")].status} {.spec.nodeSelector}"#;
        self.wait_for_each(fields, |seen| seen.starts_with("True {"))
    }

    /// Waits until these fields of each of the three pods pass the check.
    fn wait_for_each(&self, fields: &str, check: fn(&str) -> bool) -> Result<()> {
        for pod in MONITORING {
            let get = format!("sleep 1; kubectl get {pod} -o 'jsonpath={fields}'");
            let passed = until(&format!("{fields} of {pod}"), PODS, || {
                self.node.shell(&get).ok().filter(|seen| check(seen.trim()))
            });
            passed.with_context(|| pods(&self.node))?;
        }
        Ok(())
    }

    /// Installs by the page beside a stack that nobody has changed, upgrades by the page, and
    /// reverts three bad commits.
    pub(super) fn play_installation(mut self) -> Result<Node> {
        self.node.apply(
            &json!({
                "apiVersion": "v1", "kind": "Secret",
                "metadata": {"name": "alertmanager-main", "namespace": "monitoring"},
                "stringData": {"alertmanager.yaml": UNTOUCHED},
            })
            .to_string(),
        )?;
        self.node.shell(&self.step("## 2. Store the webhook")?)?;
        self.push_and_copy()?;
        self.commit("")?;
        self.wait_for_router("")?;
        println!("{}", self.first_message()?.everything());
        self.node.shell(&self.step("## See that it works")?)?;
        ensure!(
            self.phone.messages().iter().any(Message::rang),
            "the test did not ring"
        );
        let lost = self.lose_a_disk()?;
        // It asks Prometheus and Alertmanager, although nobody has named them to it.
        let checked = self.router("check")?;
        for server in [
            "alertmanager: the router fetches our alerts",
            "alertmanager: has the route that rings if the router is down",
            "prometheus: scrapes the exporters",
        ] {
            ensure!(checked.contains(server), "{checked}");
        }

        let pushed = self.in_checkout(&format!("({}) 2>/dev/null", self.step("## Upgrade")?))?;
        let version = pushed.lines().last().context("no version")?;
        self.edit(&format!(
            r"s/: [^ ]* # change this to upgrade/: {version} # change this to upgrade/"
        ))?;
        self.wait_for_router(version)?;
        self.is_open(&lost)?;
        self.change_a_threshold()?;
        self.survive_bad_commits(&lost)?;

        // The node has process ids of its own.
        self.node.shell("kill -KILL $(pidof docker-registry)")?;
        self.registry.ended(PODS)?;
        self.node
            .shell("kubectl -n gjallarhorn delete pods --all")?;
        self.wait_for_router(version)?;
        Ok(self.node)
    }

    /// Installs by the page, and reverts commits that add something. Helm 3 removes that only if
    /// their release has not failed.
    pub(super) fn play_additions(self) -> Result<()> {
        self.node.shell(&self.step("## 2. Store the webhook")?)?;
        self.push_and_copy()?;
        self.commit("")?;
        self.wait_for_router("")?;
        for (mistake, reason) in ADDITIONS {
            self.break_and_revert(mistake, reason, "healthy")?;
        }
        self.router("send-test").map(drop)
    }

    /// Upgrades from the last release, which the commands `install` put into the clone, and reverts
    /// three bad commits.
    pub(super) fn play_upgrade(self, install: &str) -> Result<()> {
        add_images_of(&self.node, LAST_RELEASE)?;
        self.node.shell(&self.step("## 2. Store the webhook")?)?;
        let file = self.file()?;
        self.node.shell(&format!(
            "file={file} release={LAST_RELEASE}\nmkdir -p $(dirname $file)\n{install}"
        ))?;
        self.add_values()?;
        self.commit("")?;
        self.wait_for_router("")?;
        let lost = self.lose_a_disk()?;

        self.push_and_copy()?;
        self.commit("")?;
        self.wait_for_router(env!("CARGO_PKG_VERSION"))?;
        self.is_open(&lost)?;
        self.survive_bad_commits(&lost)
    }

    fn change_a_threshold(&self) -> Result<()> {
        self.edit(r"s/^\( *\)rules:$/&\n\1  alerts: {ZfsPoolCapacity: 93}/")?;
        until("the new threshold", PODS, || {
            let rules = prometheus(&self.node, "rules?type=record").ok()?;
            rules
                .to_string()
                .contains("percent_full >= 93")
                .then_some(())
        })
    }

    fn survive_bad_commits(&self, lost: &Message) -> Result<()> {
        self.break_and_revert(WRONG_IMAGE, "ImagePull", "disk-gone")?;
        self.is_open(lost)?;
        self.edit(BAD_CONFIGURATION)?;
        self.message("🔴 odin: alert router cannot use its configuration")?;
        self.commit("git revert --no-commit HEAD")?;
        self.message("✅ odin: alert router runs with its configuration")?;
        self.wait_for_router("")?;
        self.is_open(lost)?;
        // This fault begins while no router runs.
        self.break_and_revert(MISSING_SECRET, "ContainerCreating", "exhausted")?;
        let exhausted = self.message("🔴 odin: pool tank DEGRADED")?;

        set_pool(&self.node, "healed")?;
        for id in [&lost.id, &exhausted.id] {
            let is_green =
                |message: &Message| message.id == *id && message.content().starts_with('✅');
            self.phone.wait_for_message("the end", PODS, is_green)?;
        }
        let messages = self.phone.messages();
        let rings = Vec::from_iter(
            messages
                .iter()
                .filter(|message| message.rang())
                .map(Message::first_content),
        );
        println!("rings: {rings:#?}");
        let about_the_pool = rings
            .iter()
            .filter(|line| line.starts_with(['🟠', '🔴']) && line.contains("odin: pool tank"));
        ensure!(about_the_pool.count() == 2, "not one ring for each fault");
        Ok(())
    }

    /// Commits a mistake, waits until the router's pod has this reason to wait, brings the pool
    /// into a state, and reverts the commit.
    fn break_and_revert(&self, mistake: &str, reason: &str, pool: &str) -> Result<()> {
        let good = self.pod("metadata.labels.controller-revision-hash")?;
        self.edit(mistake)?;
        let stuck = until(reason, PODS, || {
            let revision = self.pod("metadata.labels.controller-revision-hash").ok()?;
            let waiting = self.pod("status..reason").ok()?;
            (revision != good && waiting.contains(reason)).then_some(())
        });
        stuck.with_context(|| pods(&self.node))?;
        set_pool(&self.node, pool)?;
        self.commit("git revert --no-commit HEAD")?;
        let reverted = Timestamp::now();
        self.wait_for_router("")?;
        println!(
            "{reason}: all pods run {} s after the revert",
            reverted.elapsed().as_secs()
        );
        Ok(())
    }

    fn lose_a_disk(&self) -> Result<Message> {
        wait_for_targets(&self.node)?;
        set_pool(&self.node, "disk-gone")?;
        self.message("🟠 odin: pool tank lost a disk")
    }

    /// The router knows the alert from its journal, and has never called it over.
    fn is_open(&self, lost: &Message) -> Result<()> {
        wait_for_targets(&self.node)?;
        let history = self.router("history")?;
        ensure!(
            history.contains("lost a disk") && history.contains("still firing"),
            "{history}"
        );
        let now = self
            .phone
            .wait_for_message("the disk", PODS, |message| message.id == lost.id)?;
        ensure!(!now.everything().contains('✅'), "{}", now.everything());
        Ok(())
    }

    fn first_message(&self) -> Result<Message> {
        let is_first = |message: &Message| message.content().contains("Gjallarhorn works");
        let found = self.phone.wait_for_message("the first", 2 * PODS, is_first);
        found.with_context(|| pods(&self.node))
    }

    fn message(&self, beginning: &str) -> Result<Message> {
        let found = self.phone.wait_for_message(beginning, PODS, |message| {
            message.content().starts_with(beginning)
        });
        found.with_context(|| pods(&self.node))
    }

    fn router(&self, command: &str) -> Result<String> {
        self.node.shell(&format!(
            "kubectl -n gjallarhorn exec gjallarhorn-router-0 -- /gjallarhorn-router {command}"
        ))
    }

    fn pod(&self, field: &str) -> Result<String> {
        router_pod(&self.node, field)
    }

    /// Waits until the router is ready with an image that has this text in its name, and all other
    /// pods are ready too.
    fn wait_for_router(&self, image: &str) -> Result<()> {
        let ready = until("a router that is ready", PODS, || {
            let has_image = self.pod("spec.containers[0].image").ok()?.contains(image);
            let is_ready = self.pod("status.containerStatuses[0].ready").ok()?.trim() == "true";
            (has_image && is_ready).then_some(())
        });
        ready.with_context(|| pods(&self.node))?;
        wait_until_ready(&self.node, "gjallarhorn")
    }
}

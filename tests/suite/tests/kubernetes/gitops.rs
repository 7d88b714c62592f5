//! What Flux and Argo CD must both do with the commands of `docs/gitops.md`: install, upgrade, and
//! recover from bad commits. A pool has lost a disk all the while.

#![expect(clippy::print_stdout, reason = "a person reads the transcript")]

use gjallarhorn_rig::discord::Message;
use gjallarhorn_service::Timestamp;

use super::operator::start_operator;
use super::*;

/// The first build of the static programs.
const BUILD: Duration = Duration::from_secs(3600);

/// As the addon of MicroK8s: plain HTTP on port 32000 of the node.
const REGISTRY: &str = "{version: 0.1, log: {level: info}, http: {addr: ':32000'},
    storage: {filesystem: {rootdirectory: /var/lib/registry}}}";

/// The certificate of the test's Discord server.
const VALUES: &str = "router: {config: {discord: {phone: \
                      {extra_root_file: /etc/gjallarhorn/secrets/discord/ca.pem}}}}";

/// What each one breaks, as a script of `sed` for the file.
const WRONG_IMAGE: &str = r"s/^\( *\)discordSecret:.*/&\n\1image: {tag: missing}/";
const MISSING_SECRET: &str = "s/discordSecret: discord/discordSecret: missing/";
const BAD_CONFIGURATION: &str = "s/config: {/config: {mention: me, /";
/// These add something, and each has the reason for which the router's pod then waits.
const ADDITIONS: [(&str, &str); 2] = [
    ("secrets: [heartbeat]", "ContainerCreating"),
    ("nodeSelector: {is: impossible}", "Unschedulable"),
];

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
        Ok(commands.replace("../YOUR-REPOSITORY", "/var/lib/clone"))
    }

    /// The user's file in the clone.
    fn file(&self) -> Result<String> {
        let copy = self.step(self.tool)?;
        Ok(copy.rsplit(' ').next().context("no file")?.to_owned())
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

    /// Steps 1 and 4, without the commit.
    fn push_and_copy(&self) -> Result<()> {
        let push = self.step("## 1. Push the images and the chart")?;
        self.node
            .shell(&format!("mkdir -p $(dirname {})", self.file()?))?;
        self.in_checkout(&format!("{push}\n{}", self.step(self.tool)?))?;
        self.add_values()
    }

    fn add_values(&self) -> Result<()> {
        let script = format!(r"s#^\( *\)discordSecret:.*#&\n\1{VALUES}#");
        self.node
            .shell(&format!("sed -i '{script}' {}", self.file()?))
            .map(drop)
    }

    /// Installs by the page, upgrades by the page, and reverts three bad commits.
    pub(super) fn play_installation(mut self) -> Result<Node> {
        self.node.shell(&self.step("## 3. Store the webhook")?)?;
        self.push_and_copy()?;
        self.commit("")?;
        self.wait_for_router("")?;
        self.node.shell(&self.step("## 5. Ring your phone")?)?;
        ensure!(
            self.phone.messages().iter().any(Message::rang),
            "the test did not ring"
        );
        let lost = self.lose_a_disk()?;
        // It asks Prometheus and Alertmanager, although nobody has named them to it.
        let checked = self.router("check --allow-unauthenticated")?;
        for server in [
            "alertmanager: sends every alert",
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
        self.node.shell(&self.step("## 3. Store the webhook")?)?;
        self.push_and_copy()?;
        self.commit("")?;
        self.wait_for_router("")?;
        for (addition, reason) in ADDITIONS {
            let mistake = format!("s/router: {{config/router: {{{addition}, config/");
            self.break_and_revert(&mistake, reason, "healthy")?;
        }
        self.router("send-test").map(drop)
    }

    /// Upgrades from 0.3.0, which the commands `install` put into the clone, and reverts three bad
    /// commits. With `has_trial`, the first attempt to upgrade is a bad commit too.
    pub(super) fn play_upgrade(self, install: &str, has_trial: bool) -> Result<()> {
        add_images_of_the_last_release(&self.node)?;
        self.node.shell(&self.step("## 3. Store the webhook")?)?;
        let file = self.file()?;
        self.node.shell(&format!(
            "file={file}\nmkdir -p $(dirname $file)\n{install}"
        ))?;
        self.add_values()?;
        self.commit("")?;
        self.wait_for_router("0.3.0")?;
        let lost = self.lose_a_disk()?;
        if has_trial {
            let before = self.pod("metadata.uid")?;
            self.push_and_copy()?;
            self.edit(WRONG_IMAGE)?;
            let job = "kubectl -n gjallarhorn wait job/gjallarhorn-trial --for=condition=Failed";
            until("the trial to fail", PODS, || {
                self.node.shell(&format!("sleep 2; {job}")).ok()
            })?;
            self.commit("git revert --no-commit HEAD")?;
            self.node
                .shell("flux reconcile kustomization flux-system --with-source")?;
            self.node
                .shell("flux -n gjallarhorn reconcile helmrelease gjallarhorn")?;
            assert_eq!(self.pod("metadata.uid")?, before);
        }
        self.push_and_copy()?;
        self.commit("")?;
        self.wait_for_router(env!("CARGO_PKG_VERSION"))?;
        self.is_open(&lost)?;
        self.survive_bad_commits(&lost)
    }

    fn change_a_threshold(&self) -> Result<()> {
        let rules = "rules: {alerts: {ZfsPoolCapacity: 93}}";
        // Only the file for Argo CD has the key `monitoring`.
        self.commit(&format!(
            r"grep -q '^ *monitoring:' $file || sed -i 's/^\( *\)discordSecret:.*/&\n\1monitoring:/' $file
              sed -i 's/^\( *\)monitoring:$/&\n\1  {rules}/' $file"
        ))?;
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

//! A Debian with systemd on which the packages are installed with the commands of README.md.
//! Prometheus, Alertmanager and the Discord server run on this machine.

#![expect(
    clippy::print_stdout,
    reason = "the commands and their output are the transcript of an installation"
)]

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Pace, Page, Prometheus, Router, Wiring};
use gjallarhorn_rig::debian::Debian;
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::guest::Guest;
use gjallarhorn_rig::pi::Pi;
use gjallarhorn_rig::place::{checkout, free_port, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::terminal::Terminal;
use gjallarhorn_rig::wait::until;
use gjallarhorn_suite::{runbook, tree};

/// For everything that is waited for: an emulated machine with systemd needs minutes on a busy one.
const TIMEOUT: Duration = Duration::from_secs(900);
/// Where the machine reaches the Discord server of this one, as if it ran there.
pub(crate) const FORWARD: &str = "
cat >/etc/systemd/system/discord.socket <<END
[Socket]
ListenStream=127.0.0.1:PORT
[Install]
WantedBy=sockets.target
END
printf '[Service]\\nExecStart=/usr/lib/systemd/systemd-socket-proxyd 10.0.2.2:PORT\\n' >/etc/systemd/system/discord.service
systemctl enable --now discord.socket";

/// A machine with a terminal of root.
pub(crate) trait Machine {
    /// Runs a shell command and returns its output.
    fn shell(&self, line: &str) -> Result<String>;
}

impl Machine for Guest {
    fn shell(&self, line: &str) -> Result<String> {
        Guest::shell(self, line)
    }
}

impl Machine for Pi {
    fn shell(&self, line: &str) -> Result<String> {
        self.debian(line)
    }
}

/// The machine, and what watches it from here.
pub(crate) struct Host<M> {
    pub(crate) discord: Peer,
    /// Not started: it has the port and the token of the router on the machine.
    router: Router,
    _prometheus: Prometheus,
    _alertmanager: Alertmanager,
    pub(crate) machine: M,
    name: &'static str,
    exporter_port: u16,
}

impl<M: Machine> Host<M> {
    /// Boots the machine `name` with these forwarded ports, and starts what watches it.
    pub(crate) fn start(
        name: &'static str,
        boot: impl FnOnce(&[(u16, u16)]) -> Result<M>,
    ) -> Result<Self> {
        let (discord, router) = (
            Peer::start(Limits::documented())?,
            Router::prepare(&Wiring::default())?,
        );
        let exporter_port = free_port()?;
        let machine = boot(&[(exporter_port, 19134), (router.port, 19193)])?;
        machine.shell(&FORWARD.replace("PORT", &discord.address().port().to_string()))?;
        machine.shell("printf '#!/bin/sh\\nexec \"$@\"\\n' >/usr/local/bin/sudo && chmod +x /usr/local/bin/sudo")?;
        let alertmanager = Alertmanager::start(&router)?;
        let exporters = [(exporter_port, name.to_owned())];
        let prometheus =
            Prometheus::start(&exporters, Pace::Shipped, Some((&router, &alertmanager)))?;
        Ok(Self {
            discord,
            router,
            _prometheus: prometheus,
            _alertmanager: alertmanager,
            machine,
            name,
            exporter_port,
        })
    }

    /// Runs a command as a person would in the folder with `dist`, and prints it with its output.
    pub(crate) fn types(&self, command: &str) -> Result<String> {
        println!("[{} s] {}# {command}", self.uptime()?, self.name);
        let output = self.machine.shell(&format!(
            "cd /root && export DEBIAN_FRONTEND=noninteractive && {command} 2>&1"
        ))?;
        println!("{output}");
        Ok(output)
    }

    /// Seconds since the machine was started.
    pub(crate) fn uptime(&self) -> Result<f64> {
        let uptime = self.machine.shell("cut -d ' ' -f 1 /proc/uptime")?;
        uptime.trim().parse().context("read the uptime")
    }

    /// Waits for a message on the phone, and prints it.
    pub(crate) fn phone(&self, what: &str, wanted: impl Fn(&Message) -> bool) -> Result<Message> {
        let log = || {
            self.machine
                .shell("journalctl --no-pager -n 100 -u 'gjallarhorn*'")
                .unwrap_or_default()
        };
        let message = self
            .discord
            .wait_for_message(what, TIMEOUT, wanted)
            .with_context(log)?;
        println!("[{} s] 📱 {}", self.uptime()?, message.content());
        Ok(message)
    }

    pub(crate) fn wait_until_serving(&self) -> Result<()> {
        until("both services", TIMEOUT, || {
            let pages = [
                Page::scrape(self.exporter_port),
                Page::scrape(self.router.port),
            ];
            pages.iter().all(Result::is_ok).then_some(())
        })
        .with_context(|| {
            self.machine
                .shell("systemctl status --no-pager 'gjallarhorn*'; true")
                .unwrap_or_default()
        })
    }

    /// Installs both packages with the commands of README.md.
    pub(crate) fn install(&self) -> Result<()> {
        let mut commands = readme_blocks()?.concat();
        commands.retain(|command| command.starts_with("sudo apt install"));
        ensure!(commands.len() == 2, "README installs {commands:?}");
        // apt asks before it goes on if one of the named packages is installed already.
        commands
            .iter()
            .try_for_each(|command| self.types(&format!("echo y | {command}")).map(drop))
    }

    /// Runs the router's `setup` with the address of the Discord server. Alertmanager on this
    /// machine has its token already.
    pub(crate) fn set_up_router(&self) -> Result<()> {
        let (url, token) = (self.discord.url(), self.router.token().to_owned());
        self.machine.shell(&format!(
            "umask 077; echo '{url}' >/root/discord-url; echo '{token}' | install -m 0640 -g gjallarhorn /dev/stdin /etc/gjallarhorn/token"
        ))?;
        let said = self.types(
            "sudo gjallarhorn-router setup --yes --discord-webhook-url-file discord-url --web.listen-address 0.0.0.0:19193",
        )?;
        ensure!(
            said.contains("receivers:") && said.contains("critical test sent"),
            "setup did not end well:\n{said}"
        );
        // The test runs at any hour, and nothing else fires.
        self.machine.shell(
            "echo 'timing: {settle: 0s, quiet_hours: off}' >>/etc/gjallarhorn/router.yaml",
        )?;
        self.types("sudo systemctl restart gjallarhorn-router")
            .map(drop)
    }
}

/// The packages for an architecture from `make package`, or from the folder that `GJALLARHORN_DIST`
/// names.
pub(crate) fn packages(architecture: &str) -> Result<Vec<PathBuf>> {
    packages_in(
        &checkout().join(std::env::var_os("GJALLARHORN_DIST").unwrap_or_else(|| "dist".into())),
        architecture,
    )
}

/// The packages for an architecture in a folder.
pub(crate) fn packages_in(folder: &Path, architecture: &str) -> Result<Vec<PathBuf>> {
    let list =
        Program::new("ls", "sh").args(["-c", &format!("ls gjallarhorn-*_{architecture}.deb")]);
    let found = list
        .within(folder)
        .run(TIMEOUT)
        .context("there are no packages; run `make package` first")?;
    Ok(found.lines().map(|name| folder.join(name)).collect())
}

/// Installs four hosts with the commands of README.md, turns reactions on, and takes the other
/// suggested answers. The first host monitors the others and sends to this Discord webhook. Returns
/// its screen.
pub(crate) fn follow_the_readme(hosts: &[Debian], webhook_url: &str) -> Result<String> {
    let blocks = readme_blocks()?;
    let [.., others, first] = &blocks[..] else {
        bail!("README has the commands {blocks:?}")
    };
    ensure!(
        others.len() == 2 && first.len() == 2,
        "not two commands for each host: {blocks:?}"
    );
    for host in &hosts[1..] {
        types(host, &others[0], &[])?;
        // Whether this host should probe the internet.
        types(host, &others[1], &[("this one? [y/N]", "")])?;
    }
    types(&hosts[0], &first[0], &[])?;
    let answers = [
        ("URL, token or address", webhook_url),
        ("reactions on? [y/N]", "y"),
        ("weekly report? [Y/n]", ""),
        ("URL for these requests", ""),
        ("with apt? [Y/n]", ""),
        ("public addresses. [Y/n]", "n"),
        ("services? [Y/n]", ""),
        ("ring? [Y/n]", ""),
    ];
    let screen = types(&hosts[0], &first[1], &answers)?;
    ensure!(
        screen.matches("]: ").count() == answers.len(),
        "it asked more"
    );
    ensure!(
        screen.contains("4/5 delivered to phone") && screen.contains("The setup is complete"),
        "it did not end well"
    );
    Ok(screen)
}

/// Fills the disk at `/var/data`.
pub(crate) const FILL: &str = "cat /dev/zero >/var/data/large || sync -f /var/data";

/// Gives a container a small ext4 file system, which it mounts at each boot. Its own root is an
/// overlay.
pub(crate) fn add_disk(host: &Debian, point: &str) -> Result<()> {
    let (folder, name) = (temporary()?, format!("disk{}", point.replace('/', "-")));
    Program::new("mke2fs", "mke2fs")
        .args(["-q", "-t", "ext4", &name, "32M"])
        .within(folder.path())
        .run(TIMEOUT)?;
    host.put(&folder.path().join(&name), "/root")?;
    host.shell(&format!(
        "echo 'mknod /dev/loop-control c 10 237; for n in $(seq 0 63); do mknod /dev/loop$n b 7 $n; done
          mount --mkdir -o loop /root/{name} {point}' >{name}.sh
        printf '%s\\n' [Unit] DefaultDependencies=no Before=sysinit.target [Service] Type=oneshot RemainAfterExit=yes \
          'ExecStart=/bin/sh /root/{name}.sh' [Install] WantedBy=sysinit.target >/etc/systemd/system/{name}.service
        systemctl enable --now {name}"
    ))
    .map(drop)
}

/// Types a command on a terminal and answers its questions. Returns the screen.
pub(crate) fn types(host: &Debian, command: &str, answers: &[(&str, &str)]) -> Result<String> {
    const END: &str = "exit code ";
    let mut terminal = Terminal::start(&format!(
        "{} bash -c '{command}; echo {END}$?'",
        host.enter()
    ))?;
    for (question, answer) in answers.iter().chain([&(END, "")]) {
        let is_due = |screen: String| screen.contains(question) || screen.contains(END);
        until(question, TIMEOUT, || {
            is_due(terminal.screen()).then_some(())
        })
        .with_context(|| terminal.screen())?;
        if *question != END {
            terminal.answer(question, answer)?;
        }
    }
    let (_, screen) = terminal.end()?;
    println!(
        "# {command}\n{}",
        if command.contains("apt install") && screen.contains(&format!("{END}0")) {
            "…"
        } else {
            &screen
        }
    );
    ensure!(screen.contains(&format!("{END}0")), "{command} failed");
    Ok(screen)
}

/// The blocks of commands in README's chapter `Install`, without the indentation.
pub(crate) fn readme_blocks() -> Result<Vec<Vec<String>>> {
    let readme = tree::read(&checkout().join("README.md"))?;
    let blocks = runbook::blocks(&readme, "## Install").into_iter();
    Ok(blocks
        .map(|block| block.lines().map(|line| line.trim().to_owned()).collect())
        .collect())
}

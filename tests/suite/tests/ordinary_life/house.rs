//! Four Debian hosts, the DNS server of their house, and the commands of the person who looks after
//! them.
//!
//! Containers have no disks, so the exporters read recorded ones below `/srv/machine`. Nothing else
//! differs from a real installation.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_rig::debian::{self, Debian, NETWORK, TIMEOUT};
use gjallarhorn_rig::home_network::dnsmasq;
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::unix_now;
use gjallarhorn_suite::{runbook, tree};

use super::events::{Fault, Host, Kind, Start};
use super::pause;
use super::phone::Phone;
use crate::installed::{FILL, add_disk, follow_the_readme, packages_in, types};

const MACHINE: &str = "
mkdir -p /srv/machine/sys/fs/ext4 /etc/systemd/system/gjallarhorn-exporter.service.d
printf '[Service]\\nExecStart=\\nExecStart=/usr/bin/gjallarhorn-exporter serve --root /srv/machine\\n' \
  >/etc/systemd/system/gjallarhorn-exporter.service.d/recorded.conf";
const POOL: &str = "cd /srv/machine; ln -s healthy pool; ln -s pool/proc pool/dev .; ln -s ../pool/sys/module sys/";
/// `sda1` and `sdb1` are the two names of the file system at `/`.
const MOUNTS: &str = "cd /srv/machine
for state in healthy disk-gone exhausted; do mkdir -p $state/proc/1; echo '22 1 8:1 / / rw - ext4 /dev/root rw' >$state/proc/1/mountinfo; done
for device in sda1 sdb1; do mkdir -p sys/class/block/$device; echo 8:1 >sys/class/block/$device/dev; done";
/// Only a server on the same machine may be without TLS. This one passes each connection on, by
/// name, so it needs the network and DNS.
const FORWARD: &str = "
printf '[Socket]\\nListenStream=127.0.0.1:PORT\\n[Install]\\nWantedBy=sockets.target\\n' >/etc/systemd/system/to-PORT.socket
printf '[Service]\\nExecStart=/usr/lib/systemd/systemd-socket-proxyd internet.lan:PORT\\n' >/etc/systemd/system/to-PORT.service
systemctl enable --now to-PORT.socket";
const OTHER_RULES: &str = "groups: [{name: general, rules: [{alert: Watchdog, expr: vector(1), labels: {severity: none}}]}]";

const ROUTER_FILE: &str = "/etc/gjallarhorn/router.yaml";
const WEBHOOK_FILE: &str = "/etc/gjallarhorn/discord-url";
const RELOAD: &str = "systemctl reload gjallarhorn-router";
/// A small disk for the data of the router and Prometheus.
const CARD: &str = "/var/card";
/// The last part of the address of a monitoring host that was rebuilt.
pub(super) const NEW_ADDRESS: u8 = 9;

#[derive(Debug)]
pub(super) struct House {
    suite: String,
    hosts: Vec<Debian>,
    pub(super) phone: Phone,
    dns: Option<Running>,
    switch: Namespaces,
}

impl House {
    /// Fresh hosts with the folder `dist`.
    pub(super) fn boot(suite: &str, packages: &[PathBuf]) -> Result<House> {
        let switch = debian::switch()?;
        let phone = switch.beside(|| Phone::start(format!("{NETWORK}.1").parse()?))?;
        let mut house = House {
            suite: suite.to_owned(),
            hosts: Vec::new(),
            phone,
            dns: None,
            switch,
        };
        house.start_dns()?;
        for host in Host::ALL {
            let debian = house.new_host(host, number(host))?;
            if host != Host::Monitor {
                debian.shell(MACHINE)?;
            }
            if host.has_pool() {
                let recordings = checkout().join("common/zfs/fixtures/2.3.9");
                for state in ["healthy", "disk-gone", "exhausted"] {
                    debian.put(&recordings.join(state), "/srv/machine")?;
                }
                debian.shell(POOL)?;
                debian.shell(MOUNTS)?;
            }
            house.hosts.push(debian);
        }
        house.give_packages(packages)?;
        Ok(house)
    }

    fn new_host(&self, host: Host, number: u8) -> Result<Debian> {
        let debian = Debian::boot(&self.suite, host.name(), number, &self.switch)?;
        debian.shell(&format!(
            "printf 'search lan\\nnameserver {NETWORK}.1\\n' >/etc/resolv.conf"
        ))?;
        begin_the_day(&debian)?;
        if host == Host::Monitor {
            for port in [self.phone.discord.address().port(), self.phone.mail.port()] {
                debian.shell(&FORWARD.replace("PORT", &port.to_string()))?;
            }
        }
        Ok(debian)
    }

    /// Puts the data of the router and Prometheus on one small disk, before they are installed.
    pub(super) fn add_card(&self) -> Result<()> {
        add_disk(self.monitor(), CARD)?;
        let bind = format!(
            "for name in gjallarhorn-router prometheus; do mkdir -p {CARD}/$name; mount --mkdir --bind {CARD}/$name /var/lib/$name; done"
        );
        self.monitor()
            .shell(&format!("{bind}; echo '{bind}' >>disk-var-card.sh"))
            .map(drop)
    }

    /// Follows docs/install.md. Returns what `status` said before and after.
    pub(super) fn rebuild(&mut self, packages: &[PathBuf]) -> Result<[String; 2]> {
        let page = tree::read(&checkout().join("docs/install.md"))?;
        let blocks = runbook::blocks(&page, "## Save and rebuild the monitoring host").concat();
        let commands = Vec::from_iter(blocks.lines());
        let [save, restore @ ..] = &commands[..] else {
            bail!("the section has no commands");
        };
        let before = self.status()?;
        // A host that was rebuilt before still has that archive.
        self.monitor().shell("rm -f *.tar.gz")?;
        types(self.monitor(), save, &[])?;
        let saved = self
            .monitor()
            .shell("base64 -w0 *.tar.gz; echo; ls *.tar.gz")?;
        let (content, name) = saved.trim().split_once('\n').context("nothing was saved")?;
        self.host(Host::Monitor).cut_power()?;
        *self.host(Host::Monitor) = self.new_host(Host::Monitor, NEW_ADDRESS)?;
        self.give_packages(packages)?;
        self.monitor()
            .shell(&format!("echo {content} | base64 -d >{name}"))?;
        let mut said = String::new();
        for command in restore {
            let command = command.replace("gjallarhorn-DATE.tar.gz", name);
            said = types(self.monitor(), &command, &[])?;
        }
        let names_all =
            |line: &str| line.starts_with("Prometheus scrapes") && line.contains("odin");
        ensure!(
            said.lines().any(names_all) && !said.contains("Three test messages"),
            "{said}"
        );
        // Prometheus scrapes each host within this time.
        pause(30)?;
        Ok([before, self.status()?])
    }

    fn status(&self) -> Result<String> {
        types(self.monitor(), "sudo gjallarhorn-router status", &[])
    }

    pub(super) fn host(&mut self, host: Host) -> &mut Debian {
        &mut self.hosts[host as usize]
    }

    fn monitor(&self) -> &Debian {
        &self.hosts[Host::Monitor as usize]
    }

    fn start_dns(&mut self) -> Result<()> {
        let hosts = Host::ALL.map(|host| (host.name(), number(host)));
        let record = |(name, number)| format!("--host-record={name}.lan,{NETWORK}.{number}");
        let mut arguments: Vec<String> = hosts
            .into_iter()
            .chain([("internet", 1)])
            .map(record)
            .collect();
        arguments.push("--local=/#/".into());
        self.dns = Some(dnsmasq(&self.switch, &arguments)?);
        Ok(())
    }

    pub(super) fn give_packages(&self, packages: &[PathBuf]) -> Result<()> {
        for host in &self.hosts {
            host.shell("rm -rf dist")?;
            packages
                .iter()
                .try_for_each(|package| host.put(package, "/root/dist"))?;
        }
        Ok(())
    }

    /// The commands of README.md with the answers that it suggests, and then mail as a second
    /// target.
    pub(super) fn install(&self) -> Result<()> {
        follow_the_readme(&self.hosts, &at_home(&self.phone.discord.url()))?;
        self.set_up(&format!(
            "--mail-server 127.0.0.1:{} --mail-to me@example.org",
            self.phone.mail.port()
        ))
    }

    pub(super) fn set_up(&self, arguments: &str) -> Result<()> {
        types(
            self.monitor(),
            &format!("sudo gjallarhorn-router setup --yes {arguments}"),
            &[],
        )
        .map(drop)
    }

    pub(super) fn check(&self) -> Result<String> {
        types(self.monitor(), "sudo gjallarhorn-router check", &[])
    }

    pub(super) fn upgrade(&mut self, host: Host) -> Result<()> {
        let name = if host == Host::Monitor {
            "*"
        } else {
            "exporter_*"
        };
        self.host(host)
            .shell(&format!(
                "sudo apt install --yes --reinstall ./dist/gjallarhorn-{name}.deb"
            ))
            .map(drop)
    }

    pub(super) fn change_letter(&mut self) -> Result<()> {
        let command =
            "cd /srv/machine/sys/fs/ext4; if [ -d sda1 ]; then mv sda1 sdb1; else mv sdb1 sda1; fi";
        self.host(Host::Odin).shell(command).map(drop)
    }

    /// Causes a fault or repairs it. It outlasts a reboot and an upgrade.
    pub(super) fn set(&self, fault: &Fault, is_on: bool) -> Result<()> {
        let pool = |state| format!("cd /srv/machine; ln -s {state} next; mv -T next pool");
        // A mistake in its configuration, or in the place of our rules.
        let edit = |name: &str, unit: &str, script: &str| {
            let file = format!("/etc/prometheus/{name}.yml");
            let change = if is_on {
                format!("sed -i.good '{script}' {file}")
            } else {
                format!("mv {file}.good {file}")
            };
            format!("{change}; systemctl reset-failed {unit}; systemctl restart {unit}")
        };
        let command = match &fault.kind {
            Kind::DiskErrors(device) => {
                let (errors, time) = if is_on { (3, unix_now()) } else { (0, 0) };
                format!(
                    "cd /srv/machine; mkdir -p sys/fs/ext4/{device} next; echo {errors} >next/errors_count
                    echo {time} >next/last_error_time; mv next/* sys/fs/ext4/{device}; rmdir next"
                )
            }
            Kind::Degraded | Kind::NoRedundancy if !is_on => pool("healthy"),
            Kind::DiskFull => if is_on { FILL } else { "rm /var/data/large" }.to_owned(),
            Kind::Degraded => pool("disk-gone"),
            Kind::NoRedundancy => pool("exhausted"),
            Kind::AlertmanagerDead => {
                edit("alertmanager", "prometheus-alertmanager", "$a mistake: 1")
            }
            Kind::PrometheusDead => edit("prometheus", "prometheus", "$a mistake: 1"),
            Kind::NoRules => edit("prometheus", "prometheus", "/gjallarhorn-rules/d"),
            Kind::OtherRules => {
                let rules = edit(
                    "prometheus",
                    "prometheus",
                    "s#/var/lib/gjallarhorn-rules/#/etc/prometheus/other-#",
                );
                format!("echo '{OTHER_RULES}' >/etc/prometheus/other-rules.yaml; {rules}")
            }
            Kind::BadFile if is_on => format!(
                "sed -i.good '/^ *webhook_url_file/a\\    mention: 1' {ROUTER_FILE}; ! {RELOAD}"
            ),
            Kind::EmptyFile if is_on => {
                format!("cp -p {ROUTER_FILE} {ROUTER_FILE}.good; : >{ROUTER_FILE}")
            }
            Kind::BadFile | Kind::EmptyFile => {
                format!("mv {ROUTER_FILE}.good {ROUTER_FILE}; {RELOAD}")
            }
            Kind::UnreadableSecret if is_on => {
                format!("chmod g-r {WEBHOOK_FILE}; systemctl restart gjallarhorn-router")
            }
            Kind::UnreadableSecret => format!("chmod g+r {WEBHOOK_FILE}"),
            Kind::WebhookDeleted if is_on => {
                self.phone.discord.delete_webhook();
                return Ok(());
            }
            Kind::WebhookDeleted => {
                let url = at_home(&self.phone.discord.add_webhook(true));
                self.monitor().shell(&format!("echo {url} >new-webhook"))?;
                return self.set_up("--discord-webhook-url-file new-webhook");
            }
            Kind::CardFull if is_on => FILL.replace("/var/data", CARD),
            Kind::CardFull => format!("rm {CARD}/large"),
            // What ext4 does after an error.
            Kind::CardReadOnly if is_on => {
                format!("mount -o remount,errors=remount-ro,abort {CARD} || true")
            }
            // The reboot that follows mounts it anew.
            Kind::CardReadOnly => return Ok(()),
            Kind::RouterStopped => format!(
                "systemctl {} gjallarhorn-router",
                if is_on { "stop" } else { "start" }
            ),
            Kind::Off => bail!("a host that is off takes no commands"),
            Kind::Drained | Kind::Crashing | Kind::AtLimit => bail!("only a cluster has that"),
        };
        self.hosts[fault.host as usize].shell(&command).map(drop)
    }

    /// Boots a host that is off, and gives it its address so many seconds later.
    pub(super) fn start(&mut self, host: Host, address_after: u64) -> Result<()> {
        self.host(host).switch_on()?;
        pause(address_after)?;
        self.host(host).connect()
    }

    pub(super) fn lose_power(&mut self, starts: &[Start], dns_after: u64) -> Result<()> {
        starts
            .iter()
            .try_for_each(|start| self.host(start.host).cut_power())?;
        self.dns = None;
        let mut addresses = Vec::new();
        for start in starts {
            self.host(start.host).switch_on()?;
            addresses.push((unix_now() + start.address_after, start.host));
        }
        addresses.sort_by_key(|(due, _)| *due);
        for (due, host) in addresses {
            pause(due.saturating_sub(unix_now()))?;
            self.host(host).connect()?;
        }
        pause(dns_after)?;
        self.start_dns()
    }

    /// The ports of the monitoring host that other hosts can reach.
    pub(super) fn open_ports(&self) -> Result<Vec<String>> {
        let sockets = self
            .monitor()
            .shell("ss --listening --tcp --udp --numeric --no-header | awk '{ print $5 }'")?;
        let open = sockets
            .lines()
            .filter(|address| !address.starts_with("127.") && !address.starts_with("[::1]"));
        let mut ports: Vec<String> = open
            .filter_map(|address| Some(address.rsplit(':').next()?.to_owned()))
            .collect();
        ports.sort();
        ports.dedup();
        Ok(ports)
    }

    /// What helps to understand a failed run.
    pub(super) fn logs(&self) -> String {
        let command = "gjallarhorn-router history; journalctl --no-pager -n 60 -u 'gjallarhorn-router' -u prometheus-alertmanager";
        self.monitor()
            .shell(command)
            .unwrap_or_else(|error| format!("{error:#}"))
    }
}

/// Warnings wait during the night, so it is morning where this host stands.
pub(super) fn begin_the_day(host: &Debian) -> Result<()> {
    // The sign of these zones is reversed.
    let west = (unix_now() / 3600 + 28) % 24;
    let zone = format!("Etc/GMT{:+}", west.cast_signed() - 12);
    host.shell(&format!("ln -sf /usr/share/zoneinfo/{zone} /etc/localtime"))
        .map(drop)
}

/// A URL of the internet, as the monitoring host reaches it.
fn at_home(url: &str) -> String {
    url.replace(&format!("{NETWORK}.1"), "127.0.0.1")
}

/// The last part of the address of a host.
fn number(host: Host) -> u8 {
    host as u8 + 2
}

/// Packs the programs of a release with the scripts of that release, and returns the folder of its
/// packages.
pub(super) fn pack(release: &Path) -> Result<PathBuf> {
    let folder = release.join("packages");
    if packages_in(&folder, "amd64").map_or(true, |packages| packages.len() < 2) {
        let script = Program::new(
            "packages.sh",
            checkout().join("tests/rig/debian/packages.sh"),
        );
        script
            .arg(release.join("bin"))
            .arg(&folder)
            .arg(release)
            .run(TIMEOUT)?;
    }
    Ok(folder)
}

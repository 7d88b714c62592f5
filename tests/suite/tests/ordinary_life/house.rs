//! Four Debian hosts, the DNS server of their house, and the commands of the person who looks after
//! them.
//!
//! Containers have no disks, so the exporters read recorded ones below `/srv/machine`. Nothing else
//! differs from a real installation.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use gjallarhorn_rig::debian::{self, Debian, NETWORK, TIMEOUT};
use gjallarhorn_rig::home_network::dnsmasq;
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::unix_now;

use super::events::{Fault, Host, Kind, Start};
use super::pause;
use super::phone::Phone;
use crate::installed::{FILL, follow_the_readme, packages_in, types};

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

#[derive(Debug)]
pub(super) struct House {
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
            hosts: Vec::new(),
            phone,
            dns: None,
            switch,
        };
        house.start_dns()?;
        for host in Host::ALL {
            let debian = Debian::boot(suite, host.name(), number(host), &house.switch)?;
            debian.shell(&format!(
                "printf 'search lan\\nnameserver {NETWORK}.1\\n' >/etc/resolv.conf"
            ))?;
            begin_the_day(&debian)?;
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
        for port in [
            house.phone.discord.address().port(),
            house.phone.mail.port(),
        ] {
            house
                .monitor()
                .shell(&FORWARD.replace("PORT", &port.to_string()))?;
        }
        house.give_packages(packages)?;
        Ok(house)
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
        follow_the_readme(
            &self.hosts,
            &self
                .phone
                .discord
                .url()
                .replace(&format!("{NETWORK}.1"), "127.0.0.1"),
        )?;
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

//! The Debian host outside the cluster, installed with the commands of its page in the manual.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::debian::{Debian, NETWORK};
use gjallarhorn_rig::dqlite::Cluster;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::{runbook, tree};

use super::super::house::begin_the_day;
use super::super::phone::Phone;
use crate::installed::{packages, types};

const PAGE: &str = "docs/monitoring-host-and-cluster.md";
/// Its address on the page, and the last part of that here.
const ADDRESS: &str = "192.168.1.10";
const NUMBER: u8 = 10;

pub(super) struct MonitoringHost(pub(super) Debian);

impl MonitoringHost {
    pub(super) fn boot(cluster: &Cluster) -> Result<Self> {
        let host = Debian::boot("trixie", "pi-0", NUMBER, cluster.switch())?;
        host.shell(&format!("echo '{}' >>/etc/hosts", cluster.hosts_file()))?;
        begin_the_day(&host)?;
        for package in packages("amd64")? {
            host.put(&package, "/root/dist")?;
        }
        Ok(Self(host))
    }

    /// Takes the suggested answers, and adds mail as a second target. Returns the token.
    pub(super) fn install(&self, phone: &Phone) -> Result<String> {
        let commands = commands("The monitoring host")?;
        ensure!(commands.len() == 2, "{PAGE} has {commands:?}");
        types(&self.0, &commands[0], &[])?;
        let url = phone.discord.url();
        let answers = [
            ("URL, token or address", url.as_str()),
            ("reactions on? [y/N]", ""),
            ("weekly report? [Y/n]", ""),
            ("URL for these requests", ""),
            ("with apt? [Y/n]", ""),
            ("public addresses. [Y/n]", "n"),
            ("services? [Y/n]", ""),
            ("ring? [Y/n]", ""),
        ];
        types(&self.0, &commands[1], &answers)?;
        self.router(&format!(
            "setup --yes --mail-server 127.0.0.1:{} --mail-to me@example.org",
            phone.mail.port()
        ))?;
        self.0.shell("cat /etc/gjallarhorn/token")
    }

    /// Writes its address into a configuration, as the page asks.
    pub(super) fn with_address(configuration: &str) -> String {
        configuration.replace(ADDRESS, &format!("{NETWORK}.{NUMBER}"))
    }

    /// Runs the checks of the page, and looks for the series of the quorum and the backups.
    pub(super) fn check(&self) -> Result<()> {
        for command in commands("Check")? {
            types(&self.0, &command, &[])?;
        }
        for query in ["quorum_ha == 1", "backup_last_success_timestamp_seconds"] {
            let line = format!("promtool query instant http://localhost:9090 '{query}'");
            ensure!(self.0.shell(&line)?.contains("pi-5"), "no `{query}`");
        }
        Ok(())
    }

    pub(super) fn router(&self, arguments: &str) -> Result<String> {
        self.0.shell(&format!("gjallarhorn-router {arguments}"))
    }
}

/// The commands in the chapter with this title.
fn commands(title: &str) -> Result<Vec<String>> {
    let page = tree::read(&checkout().join(PAGE))?;
    let heading = page
        .lines()
        .find(|line| line.starts_with("## ") && line.ends_with(&format!(". {title}")))
        .with_context(|| format!("{PAGE} has no chapter {title}"))?;
    let commands = runbook::blocks(&page, heading).concat();
    Ok(commands.lines().map(str::to_owned).collect())
}

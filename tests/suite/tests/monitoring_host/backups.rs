//! The first day with backups, by the manual alone.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::debian::NETWORK;
use gjallarhorn_rig::home_network::dnsmasq;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;

use super::{Home, TIMEOUT};

const FILE: &str = "/etc/gjallarhorn/exporter.yaml";
const SETUP: &str = "gjallarhorn-exporter setup --yes";
const NOT_READY: &str = "This host is not ready";
const METRICS: &str = "curl -s localhost:19134/metrics";

/// A job of cron that has run as root, a copy with the modes that `rsync -a` keeps, and a folder
/// that no job writes to any more.
const BACKUPS: &str = r"
umask 077; echo planted >/root/.restic-pw; umask 022
mkdir -p /srv/data/postgres /srv/dumps /etc/cron.d; chmod 700 /srv/data/postgres
echo photo >/srv/data/photo; touch -d '9 days ago' /srv/data/photo; echo row >/srv/data/postgres/table
restic='/usr/local/bin/restic -r /srv/restic --password-file /root/.restic-pw'
$restic init -q; $restic backup -q /srv/data; cp -a /srv/data /srv/copy
echo 30 2 '* * *' root $restic backup /srv/data >/etc/cron.d/backup
echo dump >/srv/dumps/db.sql; touch -d '10 days ago' /srv/dumps/db.sql
";

fn home() -> Result<Home> {
    let home = Home::boot("trixie", 1)?;
    home.first()
        .shell("dpkg --install ~/dist/gjallarhorn-*.deb")?;
    Ok(home)
}

fn add_target(home: &Home, line: &str) -> Result<()> {
    let add = format!("sed -i '/^  targets:/a\\    {line}' {FILE}");
    home.first().shell(&add).map(drop)
}

#[test]
#[ignore = "needs root and `make package`, and waits for 10 minutes"]
fn backups_are_watched_after_two_runs_of_setup_and_a_changed_file_is_applied() -> Result<()> {
    let home = home()?;
    let host = home.first();
    let cache = gjallarhorn_rig::place::cache();
    Program::new("restic", checkout().join("tests/rig/restic/restic.sh"))
        .args(["trixie", "version"])
        .run(TIMEOUT)?;
    host.put(&cache.join("restic-trixie/restic"), "/usr/local/bin")?;
    host.shell(BACKUPS)?;
    let copy = "copy: {files: {newest-in: /srv/copy, recursive: true}}";
    host.shell(&format!(
        "printf 'backup:\\n  targets:\\n    {copy}\\n' >>{FILE}"
    ))?;

    let answers = "printf '\\n\\n\\n\\n\\n' | gjallarhorn-exporter setup";
    let said = home.says(answers, 0, &["/srv/copy/postgres", NOT_READY])?;
    home.says("gjallarhorn-exporter check", 1, &["/srv/restic"])?;
    for advice in said.split("open it with `").skip(1) {
        host.shell(advice.split('`').next().context("no command")?)?;
    }
    let said = home.says(SETUP, 0, &["This host is ready"])?;
    ensure!(!said.contains("not watched yet"), "{said}");
    home.says("gjallarhorn-exporter check", 0, &[])?;
    let said = home.says(
        "gjallarhorn-exporter explain backup",
        0,
        &["copy", "restic"],
    )?;
    ensure!(!said.contains("OVERDUE"), "{said}");

    host.shell(&format!(
        "echo {} >/root/url; echo 'timing: {{quiet_hours: off}}' >>/etc/gjallarhorn/router.yaml",
        home.discord.url()
    ))?;
    let setup = "gjallarhorn-router setup --yes --discord-webhook-url-file /root/url localhost";
    home.says(setup, 0, &["The setup is complete"])?;

    // By default, a backup that is overdue has an hour to catch up.
    host.shell(
        "echo 'alerts: {BackupOverdue: {for: 5m}}' >>/etc/gjallarhorn/alerts.yaml
         gjallarhorn-router alerts apply",
    )?;
    add_target(&home, "dumps: {files: {newest-in: /srv/dumps}, every: 24h}")?;
    for (command, code) in [("check", 1), ("explain backup", 0)] {
        let other = "The service runs with another configuration";
        home.says(&format!("gjallarhorn-exporter {command}"), code, &[other])?;
    }
    home.until(METRICS, |page| page.contains("target=\"dumps\""))?;

    // The power fails while the file is saved.
    host.shell(&format!(
        ": >{FILE}; systemctl restart gjallarhorn-exporter"
    ))?;
    home.phone(&["exporter cannot use exporter.yaml (empty)"])?;
    home.says("gjallarhorn-exporter check", 1, &["has become empty"])?;
    host.shell(&format!(
        "install -m 644 /var/lib/gjallarhorn/last-good.yaml {FILE}"
    ))?;
    home.until(METRICS, |page| page.contains("_config_refused 0"))?;
    home.phone(&["✅", "exporter configuration"])?;
    home.phone(&["dumps"])?;
    let messages = home.messages();
    let rings = Vec::from_iter(messages.iter().filter(|one| one.rang()));
    ensure!(
        rings.len() == 3,
        "more than the test, the file and the dumps: {rings:#?}"
    );
    Ok(())
}

/// Only the static programs have musl's resolver.
#[test]
#[ignore = "needs root and `make package`"]
fn a_name_is_found_although_a_search_domain_has_no_such_record() -> Result<()> {
    let home = home()?;
    let zones = [
        "--local=/example.org/",
        "--host-record=nas.example.org,127.0.0.1",
        "--txt-record=nas.example.org.home.example.org,signed",
    ];
    let _dns = dnsmasq(&home.switch, &zones.map(str::to_owned))?;
    // As in a pod.
    let resolver = format!("search home.example.org\\nnameserver {NETWORK}.1\\noptions ndots:5");
    let target = "nas: {s3: {bucket: \"s3:http://nas.example.org:1/dumps\"}}";
    home.first().shell(&format!(
        "printf '{resolver}\\n' >/etc/resolv.conf; echo 'backup: {{targets: {{{target}}}}}' >>{FILE}"
    ))?;
    home.says(SETUP, 0, &["Connection refused", NOT_READY])
        .map(drop)
}

#[test]
#[ignore = "needs root and `make package`"]
fn an_old_alertmanager_is_refused_before_anything_is_installed() -> Result<()> {
    let home = home()?;
    // The version of Ubuntu 22.04.
    home.first().shell(&format!(
        "sed -i '/^Package: prometheus-alertmanager$/,/^$/s/^Version: .*/Version: 0.23.0-4/' /srv/packages/Packages
         apt-get update; echo {} >/root/url",
        home.discord.url()
    ))?;
    let setup = "gjallarhorn-router setup --yes --discord-webhook-url-file /root/url localhost";
    let words = ["nothing was changed", "Alertmanager 0.23 is too old"];
    home.says(setup, 1, &words)?;
    home.says("test -e /etc/prometheus", 1, &[]).map(drop)
}

//! `docs/dmz.md` with its own rules and files. The switch is the firewall between three networks,
//! and leads nowhere else.
//!
//! pi-1 monitors from the LAN, odin is in the DMZ, and pi-2 sends through an agent.

use anyhow::{Result, ensure};
use gjallarhorn_rig::debian::NETWORK;
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::{runbook, tree};

use super::Home;
use crate::installed::types;

/// The address of odin. It is one for documentation, which counts as public.
const ODIN: &str = "198.51.100.2";
/// What [`request`] prints without an answer.
const BLOCKED: &str = "000";

/// A command that prints the status of a request.
fn request(arguments: &str) -> String {
    format!(
        "curl --noproxy '*' -s -o /dev/null --connect-timeout 2 -w '%{{http_code}}' {arguments} || true"
    )
}

/// Gives a command the block of the page that has these words.
fn from_page(command: &str, words: &str) -> Result<String> {
    let page = tree::read(&checkout().join("docs/dmz.md"))?.replace("192.168.1", NETWORK);
    let lines = runbook::block_with(&page, words)?;
    Ok(format!("{command} <<'END'\n{lines}END\n"))
}

/// Moves odin into the DMZ, and returns the outside. Everything is forwarded as yet.
fn divide(home: &Home) -> Result<Namespaces> {
    let outside = Namespaces::new("outside")?;
    home.switch.shell(&format!(
        "set -e; ip link set port3 nomaster down; ip link set port3 name dmz; ip link add wan type veth peer name eth0 netns {}
        ip address add 198.51.100.1/24 dev dmz; ip address add 203.0.113.1/24 dev wan; ip link set dmz up; ip link set wan up
        echo 1 >/proc/sys/net/ipv4/ip_forward
        bridged=/proc/sys/net/bridge/bridge-nf-call-iptables; [ ! -e $bridged ] || echo 0 >$bridged",
        outside.pid()
    ))?;
    let join = |network: &str| {
        format!(
            "ip address add {network}.2/24 dev eth0 && ip link set eth0 up && ip route replace default via {network}.1"
        )
    };
    outside.shell(&join("203.0.113"))?;
    home.hosts[1].shell(&format!(
        "ip address flush dev eth0; {}",
        join("198.51.100")
    ))?;
    Ok(outside)
}

#[test]
#[ignore = "needs root, nftables and `make package`"]
fn faults_and_silence_ring_and_nobody_else_reads_or_mutes() -> Result<()> {
    let mut home = Home::boot("trixie", 3)?;
    let outside = divide(&home)?;
    home.install_with_pool(1, "healthy")?;
    home.install_with_pool(2, "exhausted")?;
    limit_the_exporter(&home, &outside)?;
    home.switch.shell(&from_page("nft -f -", "table inet")?)?;
    home.first().shell(&format!(
        "dpkg --install dist/gjallarhorn-router_*.deb; echo {} >url
        echo 'alerts: {{ExporterDown: {{for: 30s}}}}' >>/etc/gjallarhorn/alerts.yaml",
        home.discord.url()
    ))?;
    let setup =
        format!("gjallarhorn-router setup odin={ODIN} --yes --discord-webhook-url-file url");
    home.says(&setup, 0, &["Prometheus scrapes odin"])?;
    start_agent(&home)?;
    home.hosts[1].shell("cd /srv/machine; ln -s exhausted next; mv -T next pool")?;
    home.phone(&["🔴 pi-2", "pool"])?;
    home.hosts[2].shell("systemctl stop prometheus")?;
    home.phone(&["🔴 odin", "pool"])?;

    ensure!(
        outside
            .shell(&request(&format!("{ODIN}:19134/metrics")))?
            .trim()
            == BLOCKED
    );
    for port in [19193, 9090, 9093, 9100] {
        let asked = request(&format!("{NETWORK}.2:{port}"));
        ensure!(
            outside.shell(&asked)?.trim() == BLOCKED
                && home.hosts[1].shell(&asked)?.trim() == BLOCKED,
            "{port}"
        );
    }
    // Without the firewall, the DMZ still cannot mute.
    home.switch.shell("nft delete table inet house")?;
    for (place, status) in [
        ("19193/v1/maintenance", "401"),
        ("19193/v1/close", "401"),
        ("9093/api/v2/silences", BLOCKED),
    ] {
        ensure!(
            home.hosts[1]
                .shell(&request(&format!("-X POST {NETWORK}.2:{place}")))?
                .trim()
                == status,
            "{place}"
        );
    }
    home.switch.shell(&from_page("nft -f -", "table inet")?)?;
    home.says(
        "gjallarhorn-router status",
        0,
        &[
            concat!("odin  up  ", env!("CARGO_PKG_VERSION")),
            "last proven",
        ],
    )?;

    home.hosts[1].cut_power()?;
    home.phone(&["🔴 odin: exporter is not responding"])?;
    home.phone(&["🔴 pi-2: exporter is not responding"])?;
    home.says(
        "gjallarhorn-router status",
        0,
        &["odin  no answer", "pi-2  no answer", "pi-2: pool tank"],
    )?;
    home.hosts[2].shell("systemctl start prometheus")?;
    home.phone(&["✅ pi-2: exporter down"])
}

/// Before there is a firewall, as on an exposed host.
fn limit_the_exporter(home: &Home, outside: &Namespaces) -> Result<()> {
    let odin = &home.hosts[1];
    let from_outside = |path: &str| {
        anyhow::Ok(
            outside
                .shell(&request(&format!("{ODIN}:19134{path}")))?
                .trim()
                .to_owned(),
        )
    };
    let answers = [
        ("this one? [y/N]", ""),
        ("Enter for everybody", "pi-1"),
        ("service? [Y/n]", ""),
    ];
    types(odin, "sudo gjallarhorn-exporter setup", &answers)?;
    for path in ["/", "/metrics", "/explain/zfs", "/-/reload -X POST"] {
        ensure!(from_outside(path)? == "403", "{path} is open");
    }
    odin.shell("gjallarhorn-exporter setup --undo --yes")?;
    ensure!(
        from_outside("/metrics")? == "200",
        "the limit has outlasted --undo"
    );
    odin.shell(
        "echo 'allow-from: [10.9.9.9]' >>/etc/gjallarhorn/exporter.yaml; curl -sf -X POST 127.0.0.1:19134/-/reload",
    )?;
    ensure!(
        from_outside("/metrics")? == "403",
        "a reload has not applied the list"
    );
    odin.shell(&format!(
        "gjallarhorn-exporter setup --yes --allow-from {NETWORK}.2"
    ))
    .map(drop)
}

fn start_agent(home: &Home) -> Result<()> {
    let (monitor, host) = (home.first(), &home.hosts[2]);
    host.shell("gjallarhorn-exporter setup --yes --allow-from 127.0.0.1")?;
    host.shell("apt-get update; apt-get install --yes --no-install-recommends prometheus")?;
    host.shell(&from_page("cat >/etc/default/prometheus", "feature=agent")?)?;
    host.shell(&from_page(
        "cat >/etc/prometheus/prometheus.yml",
        "remote_write",
    )?)?;
    monitor.shell(&from_page(
        "cat >/etc/default/prometheus",
        "write-receiver",
    )?)?;
    monitor.shell(&from_page("cat >/etc/prometheus/agents.yml", "record: up")?)?;
    monitor.shell("sed -i '/^rule_files:/a\\  - agents.yml' /etc/prometheus/prometheus.yml")?;
    [host, monitor]
        .iter()
        .try_for_each(|host| host.shell("systemctl restart prometheus").map(drop))
}

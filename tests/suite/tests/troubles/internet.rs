//! DNS, the line and the gateway of a house fail one after the other, then its websites, and at
//! last the exporter that watches them: each is one line on the phone, and ends.

use gjallarhorn_rig::chain::{Exporter, Machine, Pace, World};
use gjallarhorn_rig::home_network::{HomeNetwork, Part, ROUTER};
use gjallarhorn_rig::peer::Package;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::port_forward::PortForward;
use gjallarhorn_rig::process::Running;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::runbook::yaml_block;
use gjallarhorn_suite::tree;

use super::*;

const CONFIG: &str = "house:
  interval: 10s
  network: {gateway: 10.0.0.1, dns: [10.0.0.1]}
  websites: [https://cloud.example.org, https://wiki.example.org]
";

const CLOUD: &str = "cloud.example.org";
const WIKI: &str = "wiki.example.org";
const DOWN: Case = Case {
    trouble: "website down",
    cause: "kills a web server",
    line: "🟠 cloud.example.org: website does not work. Check its service or pod",
};
const WRONG_NAME: Case = Case {
    trouble: "website down",
    cause: "gives a web server the certificate of another name",
    line: "🟠 again: cloud.example.org: website does not work. Check its service or pod",
};
const EXPIRED: Case = Case {
    trouble: "certificate not renewed",
    cause: "gives a web server an expired certificate",
    line: "🟠 wiki.example.org: certificate has expired, browsers refuse the website. Renew it",
};
const HOST_DOWN: Case = Case {
    trouble: "node down",
    cause: "takes a host with the exporter off the network",
    line: "🟠 odin: exporter is not responding, this host is not monitored",
};

/// What fails below the websites. The websites cannot be reached either, and have no line.
const PARTS: [(Part, Case); 3] = [
    (
        Part::Dns,
        Case {
            trouble: "DNS down",
            cause: "kills dnsmasq on the gateway",
            line: "🟠 home: names are not resolved, the internet itself works. Restart the DNS server (gateway, Pi-hole)",
        },
    ),
    (
        Part::Line,
        Case {
            trouble: "internet down",
            cause: "cuts the link from the gateway to the internet",
            line: "🟠 home: no internet, nothing outside of the house answers. Check the modem, then call the provider",
        },
    ),
    (
        Part::Router,
        Case {
            trouble: "internet down",
            cause: "cuts the link from the host to the gateway",
            line: "🟠 home: the gateway does not answer, nothing gets in or out. Restart it",
        },
    ),
];

/// Starts a website again, with a certificate for this name that ends in this year.
fn replace(
    home: &HomeNetwork,
    server: &mut Running,
    (website, name, end): (&str, &str, i32),
) -> Result<()> {
    server.kill()?;
    *server = home.website(website, name, end)?;
    Ok(())
}

/// Breaks and repairs each part of the network, then both websites. `success` is the metric of the
/// six probes.
fn break_each(
    home: &mut HomeNetwork,
    [cloud, wiki]: &mut [Running; 2],
    world: &World,
    success: &str,
) -> Result<Vec<Case>> {
    let phone = &world.discord;
    let all_succeed = || {
        world
            .prometheus
            .value(&format!("sum({success}) == 6"))
            .ok()?
    };
    until("the success of all probes", DEFAULT_TIMEOUT, all_succeed)?;
    for (part, case) in PARTS {
        home.stop(part)?;
        wait_until_firing(phone, &[case])?;
        home.restart(part)?;
        wait_until_resolved(phone, &[case])?;
        until("the success of all probes", DEFAULT_TIMEOUT, all_succeed)?;
    }
    cloud.kill()?;
    replace(home, wiki, (WIKI, WIKI, 2021))?;
    wait_until_firing(phone, &[DOWN, EXPIRED])?;
    replace(home, cloud, (CLOUD, CLOUD, 2099))?;
    replace(home, wiki, (WIKI, WIKI, 2099))?;
    wait_until_resolved(phone, &[DOWN, EXPIRED])?;
    Ok(PARTS
        .into_iter()
        .map(|(_, case)| case)
        .chain([DOWN, EXPIRED])
        .collect())
}

fn start_home() -> Result<(HomeNetwork, [Running; 2])> {
    let home = HomeNetwork::start()?;
    home.host
        .shell("echo '0 2147483647' >/proc/sys/net/ipv4/ping_group_range")?;
    let websites = [
        home.website(CLOUD, CLOUD, 2099)?,
        home.website(WIKI, WIKI, 2099)?,
    ];
    Ok((home, websites))
}

#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn only_the_part_that_is_down_rings() -> Result<()> {
    let (mut home, mut websites) = start_home()?;
    let machine = temporary()?;
    let exporter = Exporter::on_host(&home.host, machine.path(), CONFIG)?;
    let world = World::behind(&[(exporter.port, "odin".into())], Pace::InOrder)?;
    let mut cases = break_each(&mut home, &mut websites, &world, "house_probe_success")?;

    // What an ingress sends if it has no certificate for a website.
    replace(&home, &mut websites[0], (CLOUD, "ingress.local", 2099))?;
    wait_until_firing(&world.discord, &[WRONG_NAME])?;
    replace(&home, &mut websites[0], (CLOUD, CLOUD, 2099))?;
    wait_until_resolved(&world.discord, &[WRONG_NAME])?;

    home.host.shell("ip link set lo down")?;
    wait_until_firing(&world.discord, &[HOST_DOWN])?;
    home.host.shell("ip link set lo up")?;
    cases.extend([WRONG_NAME, HOST_DOWN]);
    check_rings(&world.discord, &cases)
}

/// With the configuration in `docs/house.md`.
#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn blackbox_exporter_gives_the_same_lines() -> Result<()> {
    let (mut home, mut websites) = start_home()?;
    let page = tree::read(&checkout().join("docs/house.md"))?;
    let folder = temporary()?;
    std::fs::write(
        folder.path().join("blackbox.yml"),
        yaml_block(&page, "modules:")?,
    )?;
    let program =
        Package::unpack("prometheus-blackbox-exporter")?.file("bin/prometheus-blackbox-exporter");
    let program = home
        .host
        .program("blackbox_exporter", program)
        .arg("--config.file");
    let _blackbox = program.arg(folder.path().join("blackbox.yml")).start()?;
    let forward = PortForward::start(&home.host, 9115)?;
    // Without any exporter of ours, ExporterDown would fire.
    let machine = Machine::new("2.3.9/healthy")?;
    let exporter = Exporter::start(&machine.root())?;
    let world = World::behind(&[(exporter.port, "odin".into())], Pace::InOrder)?;
    let job = yaml_block(&page, "scrape_configs:")?
        .replace("scrape_configs:\n", "")
        .replace("192.168.1.1", ROUTER);
    world
        .prometheus
        .add_jobs(&job.replace("localhost:9115", &format!("127.0.0.1:{}", forward.port())))?;
    let cases = break_each(&mut home, &mut websites, &world, "probe_success")?;
    check_rings(&world.discord, &cases)
}

//! A host, its gateway and the internet, each in a network namespace of its own, with real DNS
//! servers.

use std::net::IpAddr;
use std::thread;

use anyhow::Result;
use gjallarhorn_rig::home_network::{HomeNetwork, Part, ROUTER};
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_role_house::Layer;
use gjallarhorn_role_house::Network;
use gjallarhorn_role_house::source::network::{Probe, all, probe};

const TARGETS: [(Layer, &str); 4] = [
    (Layer::Gateway, ROUTER),
    (Layer::Internet, "1.1.1.1"),
    (Layer::Internet, "9.9.9.9"),
    (Layer::Dns, ROUTER),
];

/// Probes everything from the host.
fn probes(home: &HomeNetwork) -> Result<Vec<Probe>> {
    let pid = home.host.pid();
    let probes = thread::spawn(move || -> Result<Vec<Probe>> {
        Namespaces::enter_network(pid)?;
        let network = Network::default();
        let target = |(layer, address): &(Layer, &str)| Ok((*layer, address.parse()?));
        let targets: Vec<(Layer, IpAddr)> = TARGETS.iter().map(target).collect::<Result<_>>()?;
        Ok(all(&targets, |(layer, address)| {
            probe(*layer, *address, &network)
        })?)
    });
    probes
        .join()
        .unwrap_or_else(|_| anyhow::bail!("a probe panicked"))
}

/// Waits until the gateway, both addresses outside and DNS answer like this.
fn answers(home: &HomeNetwork, what: &str, expected: [bool; 4]) -> Result<()> {
    let answers = |probes: &Vec<Probe>| {
        probes
            .iter()
            .map(|probe| probe.outcome.is_ok())
            .eq(expected)
    };
    until(what, DEFAULT_TIMEOUT, || probes(home).ok().filter(answers))?;
    Ok(())
}

/// What still answers when DNS, the line and the gateway fail, one after the other.
fn each_failure_is_told_from_the_others(way: &str, groups: &str) -> Result<()> {
    let mut home = HomeNetwork::start()?;
    home.host.shell(&format!(
        "echo '{groups}' >/proc/sys/net/ipv4/ping_group_range"
    ))?;
    answers(&home, "everything", [true; 4])?;
    assert!(probes(&home)?[..3].iter().all(|probe| probe.how == way));
    home.stop(Part::Dns)?;
    answers(&home, "DNS is down", [true, true, true, false])?;
    home.restart(Part::Dns)?;
    answers(&home, "DNS is back", [true; 4])?;
    home.stop(Part::Line)?;
    answers(&home, "the line is cut", [true, false, false, false])?;
    home.stop(Part::Router)?;
    answers(&home, "the gateway is off", [false; 4])
}

#[test]
#[ignore = "needs root and dnsmasq"]
fn pings_find_what_is_down() -> Result<()> {
    each_failure_is_told_from_the_others("ping", "0 2147483647")
}

#[test]
#[ignore = "needs root and dnsmasq"]
fn connections_do_if_pings_are_not_allowed() -> Result<()> {
    each_failure_is_told_from_the_others("TCP", "1 0")
}

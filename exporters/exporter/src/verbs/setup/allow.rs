//! Limits the exporter to its monitoring hosts: `--allow-from`, and the offer on a host with a
//! public address.

use std::collections::BTreeSet;
use std::io::{self, IsTerminal as _};
use std::net::IpAddr;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use gjallarhorn_service::setup::Setup;
use gjallarhorn_setup::{system, yaml};

use crate::clients::Network;

/// The addresses of what a person has typed.
pub(super) fn resolve<'a>(hosts: impl Iterator<Item = &'a str>) -> Result<BTreeSet<Network>> {
    let mut all = BTreeSet::new();
    for host in hosts.map(str::trim) {
        if let Ok(network) = Network::try_from(host.to_owned()) {
            all.insert(network);
            continue;
        }
        let wrong = || {
            format!(
                "`{}` is not an address, a network or a known name",
                host.escape_debug()
            )
        };
        // The resolver would take `192.168.1` for 192.168.0.1.
        ensure!(host.contains(char::is_alphabetic), wrong());
        let found = gjallarhorn_client::addresses(host, 0).with_context(wrong)?;
        all.extend(found.iter().map(|address| Network::from(address.ip())));
    }
    Ok(all)
}

/// Asks for the monitoring hosts if this host has a public address. Empty if there is to be no
/// limit.
pub(super) fn offer(setup: &mut Setup<'_>) -> Result<BTreeSet<Network>> {
    let Some(address) = public_address().filter(|_| setup.root == Path::new("/")) else {
        return Ok(BTreeSet::new());
    };
    setup.print(&format!(
        "\nThis host has the public address {address}. Without a firewall, everybody reaches its exporter.\n"
    ))?;
    // A script that pipes its answers does not expect this question.
    if !setup.may_ask || !io::stdin().is_terminal() {
        setup
            .print("To limit it: sudo gjallarhorn-exporter setup --allow-from MONITORING_HOST\n")?;
        return Ok(BTreeSet::new());
    }
    loop {
        let answer = setup.ask(
            "Which monitoring hosts may ask it? Names or addresses, or Enter for everybody: ",
        )?;
        match resolve(
            answer
                .unwrap_or_default()
                .split([' ', ','])
                .filter(|word| !word.is_empty()),
        ) {
            Ok(hosts) => return Ok(hosts),
            Err(error) => setup.print(&format!("{error}\n"))?,
        }
    }
}

fn public_address() -> Option<IpAddr> {
    // It leaves out loopback.
    let all = system::run(10, &["hostname", "--all-ip-addresses"]).ok()?;
    all.split_whitespace()
        .filter_map(|word| word.parse().ok())
        .find(|address| match address {
            IpAddr::V4(v4) => {
                !v4.is_private()
                    && !v4.is_link_local()
                    && !matches!(v4.octets(), [100, 64..128, ..])
            }
            IpAddr::V6(v6) => matches!(v6.segments(), [0x2000..0x4000, ..]),
        })
}

/// The configuration with this list in place of the one that it has.
pub(super) fn written(text: &str, hosts: &BTreeSet<Network>) -> Result<String> {
    let hosts: Vec<String> = hosts
        .iter()
        .map(|host| yaml::quoted(&host.to_string()))
        .collect();
    let line = format!("allow-from: [{}]\n", hosts.join(", "));
    match yaml::section(text, "allow-from").or_else(|| yaml::section(text, "allow_from")) {
        Some(old) => Ok(yaml::put(text, old, &line)),
        None => yaml::with_marked_keys(text, &[], &line).with_context(|| {
            format!("the configuration cannot be changed safely. Add this to it: {line}")
        }),
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::setup::without_additions;

    use super::*;

    #[test]
    fn a_second_list_replaces_the_first_and_undo_removes_it() {
        let with =
            |text: &str, hosts: &str| written(text, &resolve(hosts.split(',')).unwrap()).unwrap();
        for text in ["", "# mine\n", "zfs: {}\r\n"] {
            let second = with(&with(text, "10.0.0.9"), "fd00::/64, 10.0.0.2");
            assert!(
                second.contains(r#"allow-from: ["10.0.0.2", "fd00::/64"]"#)
                    && !second.contains(".9"),
                "{second}"
            );
            assert_eq!(without_additions(&second).unwrap().0, text);
        }
        assert_eq!(
            with("allow_from:\n- 10.0.0.9\npi: {}\n", "::1"),
            "allow-from: [\"::1\"]\npi: {}\n"
        );
        assert!(
            ["", "192.168.1", "10.0.0.0/33"]
                .iter()
                .all(|wrong| resolve([*wrong].into_iter()).is_err())
        );
    }
}

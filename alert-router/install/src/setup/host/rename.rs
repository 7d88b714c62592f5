//! Hosts that have another name than in the list. Only a person can tell a new name from another
//! machine that has got the address, so `--yes` replaces none.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use gjallarhorn_daemon::api::prometheus::query;
use gjallarhorn_daemon::names::port_of;
use gjallarhorn_daemon::terminal::{ask_yes, print};
use gjallarhorn_service::runtime::block_on;

use super::daemon::Daemon;
use super::hosts::{self, Host};
use super::network;
use super::targets::Targets;
use crate::flags::SetupOptions;

const SETUP: &str = "sudo gjallarhorn-router setup";
const CARDS: &str = "group by (instance, address) (last_over_time(host_network_info[7d]))";

/// The addresses of the network cards that Prometheus has seen, by the name of the host. They tell
/// a host whose old name no longer resolves.
type Cards = BTreeMap<String, BTreeSet<String>>;

/// Asks for each host that is listed under another name whether it takes the place of that name.
///
/// # Errors
/// There is no terminal to ask.
pub(super) fn offer(
    hosts: &mut [Host],
    targets: &Targets,
    prometheus: &Daemon,
    flags: &SetupOptions,
) -> Result<()> {
    if hosts.is_empty() || targets.exporters.is_empty() {
        return Ok(());
    }
    let ask = |question: &str| Ok(!flags.yes && !flags.dry_run && ask_yes(question, false)?);
    decide(hosts, targets, &cards(prometheus), &flags.remove, ask)
}

fn cards(prometheus: &Daemon) -> Cards {
    let series = block_on(async { anyhow::Ok(query(&prometheus.api()?, CARDS).await.ok()) });
    let mut cards = Cards::new();
    for one in series.ok().flatten().unwrap_or_default() {
        let of_host = cards.entry(one.label("instance").to_owned()).or_default();
        of_host.insert(one.label("address").to_owned());
    }
    cards
}

fn decide(
    hosts: &mut [Host],
    targets: &Targets,
    cards: &Cards,
    removed: &[String],
    mut ask: impl FnMut(&str) -> Result<bool>,
) -> Result<()> {
    let names: Vec<String> = hosts.iter().map(|host| host.name.clone()).collect();
    // A name that this run gives or removes is taken care of.
    let is_free = |(old, _): &(&str, &str)| {
        let mut taken = names.iter().chain(removed);
        !taken.any(|name| name.eq_ignore_ascii_case(old))
    };
    for host in hosts {
        let mut listed = targets.hosts().filter(is_free);
        let Some((old, address)) = listed.find(|(old, address)| {
            is_machine_of(host, address, cards.get(*old)) && !is_elsewhere(host, targets)
        }) else {
            continue;
        };

        let new = host.name.clone();
        let answers = network::is_same(address, &host.address) || network::is_listening(address);
        let found = format!("{new} at {} is listed as {old}.", host.address);
        let is_replaced = match host.is_name_given {
            true => answers,
            false => ask(&format!("\n{found} Replace that name with {new}?"))?,
        };

        if is_replaced {
            host.replaces = Some(old.to_owned());
        } else if answers {
            print(&format!(
                "{found} That name stays. To replace it: {SETUP} {new}={}\n",
                hosts::as_typed(&host.address)
            ));
            (host.name, host.address) = (old.to_owned(), address.to_owned());
        } else {
            print(&format!(
                "{found} Nothing answers at {address}. To remove that name: {SETUP} --remove {old}\n"
            ));
        }
    }
    Ok(())
}

/// Whether a host is the machine that is listed with this address, and had these cards.
fn is_machine_of(host: &Host, address: &str, cards: Option<&BTreeSet<String>>) -> bool {
    let had_its_cards = port_of(address) == port_of(&host.address)
        && !host.cards.is_empty()
        && cards.is_some_and(|cards| cards.is_superset(&host.cards));
    network::is_same(address, &host.address)
        || (had_its_cards
            && (!network::is_listening(address) || hosts::is_one_exporter(address, &host.address)))
}

/// Whether its name is listed for another machine. Then it has a new address, and no new name.
fn is_elsewhere(host: &Host, targets: &Targets) -> bool {
    targets.hosts().any(|(name, address)| {
        name.eq_ignore_ascii_case(&host.name) && !hosts::is_one_exporter(address, &host.address)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::host::targets::tests::{empty, host, listed};
    use crate::stack::pods::answer;

    const CARD: &str = "02:00:00:00:00:01";

    fn exporter(address: &str, name: &str) -> String {
        let page = format!(
            "#\ngjallarhorn_role_active{{role=\"node\"}} 1\nnode_conformity_info{{hostname=\"{name}\"}} 1\n\
             host_network_info{{address=\"{CARD}\"}} 1\n"
        );
        answer(address, page)
    }

    /// The list after a run with these hosts, and how many questions it has asked.
    fn after(mut targets: Targets, typed: &[String], answer: bool) -> (String, usize) {
        let mut hosts = hosts::check(typed, false).unwrap();
        if typed.is_empty() {
            hosts = targets.with_news(&[], &[]);
        }
        let cards = [("pi-2".to_owned(), [CARD.to_owned()].into())].into();
        let mut questions = 0;
        let ask = |_: &str| {
            questions += 1;
            Ok(answer)
        };
        decide(&mut hosts, &targets, &cards, &[], ask).unwrap();
        targets.add_all(&hosts).unwrap();
        let lines = listed(&targets).join(", ");
        (lines.replace("gjallarhorn-exporter ", ""), questions)
    }

    fn pi_2_at(address: &str) -> Targets {
        let mut targets = empty();
        targets.add_all(&[host("pi-2", address, &[])]).unwrap();
        targets
    }

    #[test]
    fn a_name_is_replaced_only_if_a_person_says_so_and_no_exporter_is_scraped_twice() {
        // An address of this machine would be called by its hostname, whatever the page says.
        let new = exporter("127.83.3.1:0", &crate::stack::system::hostname());
        let name = hosts::check(std::slice::from_ref(&new), false).unwrap()[0]
            .name
            .clone();
        let (kept, replaced) = (format!("pi-2 {new}"), format!("{name} {new}"));
        for typed in [vec![new.clone()], vec![]] {
            assert_eq!(after(pi_2_at(&new), &typed, false), (kept.clone(), 1));
            assert_eq!(after(pi_2_at(&new), &typed, true), (replaced.clone(), 1));
        }
        let given = [format!("odrerir={new}")];
        let wanted = (format!("odrerir {new}"), 0);
        assert_eq!(after(pi_2_at(&new), &given, false), wanted);
    }

    #[test]
    fn a_host_whose_old_name_no_longer_resolves_is_known_by_its_cards() {
        let new = exporter("127.83.3.2:0", "odrerir");
        // No resolver is asked for a name with an empty part.
        let old = format!("pi-2..:{}", port_of(&new));
        let typed = [new.clone()];
        let (both, questions) = after(pi_2_at(&old), &typed, false);
        assert!(both.contains(&old) && both.contains(&new), "{both}");
        assert_eq!(questions, 1);
        let (one, _) = after(pi_2_at(&old), &typed, true);
        assert!(!one.contains("pi-2") && one.contains(&new), "{one}");
    }
}

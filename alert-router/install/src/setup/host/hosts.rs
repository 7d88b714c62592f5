//! The hosts that a person names, and whether their exporters answer.

use std::collections::BTreeSet;
use std::net::Ipv6Addr;

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_daemon::api::prometheus_pages::ActiveTargets;
use gjallarhorn_daemon::names::{is_host, is_ip, is_this_machine, port_of, short};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_text::shell;

use super::daemon::Daemon;
use super::network;
use crate::stack::pods::{DEADLINE_SECONDS, PODS, Pod, QUORUM};
use crate::stack::system::hostname;

const PORT: u16 = 19134;
const NODE_EXPORTER_PORT: u16 = 9100;
pub(super) const IPMI_PORT: u16 = 9290;
/// How long an ipmi_exporter may take. It asks the BMC anew for each page.
pub(super) const IPMI_SECONDS: u64 = 50;

const ADVICE: &str = "\
nothing was changed, because not every exporter answers.
- Is it running? On that host: systemctl status gjallarhorn-exporter
- If the name is not known here, give the address too, as in odin=192.168.1.10
- A firewall must let this machine reach its port
- For the metrics of another program, write --scrape NAME=HOST:PORT
- To watch whether a website answers, list it under `house: websites:` in the exporter.yaml of one host
- With status 403, this machine's address is missing in `allow-from` of that host's exporter.yaml
- --skip-check adds a host that is switched off, or whose exporter needs TLS or a password";

/// A host to monitor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Host {
    /// The label `instance`, and so the first word on the phone.
    pub(super) name: String,
    /// Whether that name needs no question, as one that a person has written before `=`.
    pub(super) is_name_given: bool,
    /// The name in the list whose place it takes.
    pub(super) replaces: Option<String>,
    /// `HOST:PORT` of its exporter.
    pub(super) address: String,
    /// The same of its node_exporter, if it has one.
    pub(super) node_exporter: Option<String>,
    /// The same of its ipmi_exporter.
    pub(super) ipmi: Option<String>,
    /// The addresses of its network cards.
    pub(super) cards: BTreeSet<String>,
    /// The chart's pods that have answered on it.
    pub(super) pods: Vec<Pod>,
    /// Whether its exporter has answered.
    pub(super) answers: bool,
}

impl Host {
    /// `HOST:PORT` of each of its exporters that has answered.
    pub(super) fn answering(&self) -> Vec<String> {
        let pods = self.pods.iter();
        let mut addresses: Vec<String> = pods.map(|pod| pod.beside(&self.address)).collect();
        if self.answers {
            addresses.push(self.address.clone());
        }
        addresses
    }

    /// Refuses to take the name of the exporter at `old`, which Prometheus would no longer scrape.
    pub(super) fn may_replace(&self, old: &str) -> Result<()> {
        let (name, new) = (&self.name, &self.address);
        ensure!(
            network::is_same(old, new) || !network::is_listening(old) || is_one_exporter(old, new),
            "{old} and {new} are both called {name}, and {old} still answers. Give one of them another hostname, or write \
             NAME={}. To watch only {new}, first run: sudo gjallarhorn-router setup --remove {}",
            as_typed(new),
            shell::argument(name)
        );
        Ok(())
    }
}

/// `HOST:PORT` without the usual port.
pub(super) fn as_typed(address: &str) -> &str {
    address.strip_suffix(&format!(":{PORT}")).unwrap_or(address)
}

/// Whether two addresses lead to one exporter, as those of a cable and of Wi-Fi do. The network
/// cards tell that, because a cloned SD card has the same hostname and machine id.
pub(super) fn is_one_exporter(one: &str, other: &str) -> bool {
    let cards = |address| cards(&exporter(address).unwrap_or_default());
    let has_same_cards = || {
        let own = cards(one);
        !own.is_empty() && own == cards(other)
    };
    network::is_same(one, other) || (port_of(one) == port_of(other) && has_same_cards())
}

fn cards(page: &str) -> BTreeSet<String> {
    BTreeSet::from_iter(labels(page, "host_network_info", "address").map(str::to_owned))
}

/// A host as it was typed.
#[derive(Debug, PartialEq, Eq)]
struct Typed {
    /// What was written before `=`.
    name: Option<String>,
    /// A name or an address, for IPv6 in brackets.
    host: String,
    port: u16,
}

impl Typed {
    fn read(text: &str) -> Result<Typed> {
        let wrong = || {
            format!(
                "`{}` is not a host name. Write NAME, NAME:PORT or NAME=ADDRESS",
                text.escape_debug()
            )
        };
        let (name, place) = text
            .trim()
            .split_once('=')
            .map_or((None, text.trim()), |(name, place)| (Some(name), place));
        ensure!(
            !place.starts_with("https://"),
            "`setup` takes hosts, and no URL.\n\
             - To watch a website, list it under `house: websites:` in the exporter.yaml of one host\n\
             - For an exporter with TLS, write its host without https://, and add --skip-check. docs/tls.md has the rest"
        );
        let place = place
            .trim_start_matches("http://")
            .trim_end_matches("/metrics")
            .trim_end_matches('/');
        let (host, port) = match place.rsplit_once(':') {
            Some((host, port)) if !host.contains(':') || host.ends_with(']') => (
                host,
                port.parse()
                    .ok()
                    .filter(|port| *port > 0)
                    .with_context(wrong)?,
            ),
            _ => (place, PORT),
        };
        let is_name = |name: &str| {
            is_host(name) && !name.contains(':') && name.starts_with(char::is_alphanumeric)
        };
        let host = match host.trim_matches(['[', ']']).parse::<Ipv6Addr>() {
            Ok(address) => format!("[{address}]"),
            Err(_) => is_name(host).then(|| host.to_owned()).with_context(wrong)?,
        };
        ensure!(name.is_none_or(is_name), wrong());
        Ok(Typed {
            name: name.map(str::to_owned),
            host,
            port,
        })
    }

    fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }

    /// What the person said, what the host says of itself, or its name in the network.
    fn name(&self, own: Option<&str>) -> Result<String> {
        let here = is_this_machine(&self.host).then(hostname);
        let found = here
            .as_deref()
            .or(own.filter(|own| is_host(own)))
            .or((!is_ip(&self.host)).then_some(&self.host));
        let name = self.name.clone().or_else(|| Some(short(found?).to_owned()));
        name.with_context(|| {
            format!(
                "messages begin with the name of the host, so write it too: NAME={}",
                self.host
            )
        })
    }
}

/// Asks the exporter of each host, with one line for each.
///
/// # Errors
/// A host is written wrongly, two have the same name, or without `skip_check` one does not answer.
pub(super) fn check(texts: &[String], skip_check: bool) -> Result<Vec<Host>> {
    let texts = texts.iter().filter(|text| !text.trim().is_empty());
    let all: Vec<Typed> = texts.map(|text| Typed::read(text)).collect::<Result<_>>()?;
    let (mut hosts, mut is_good) = (Vec::<Host>::new(), true);
    for typed in &all {
        let (address, page) = (typed.address(), exporter(&typed.address()));
        if let Err(error) = &page {
            print(&format!(
                "{}: no exporter answers at {address}: {error:#}\n",
                typed.name.as_ref().unwrap_or(&typed.host)
            ));
            if !skip_check {
                is_good = false;
                continue;
            }
        }
        let host = host(typed, page.ok().as_deref())?;
        match hosts
            .iter()
            .find(|other| other.name == host.name || network::is_same(&other.address, &address))
        {
            None => hosts.push(host),
            Some(other) if network::is_same(&other.address, &address) => {}
            Some(other) => bail!(
                "{} and {address} are both called {}. Give one of them another hostname, or write NAME={}",
                other.address,
                host.name,
                typed.host
            ),
        }
    }
    ensure!(is_good, ADVICE);
    Ok(hosts)
}

/// A host, if it has an exporter.
pub(super) fn if_it_answers(text: &str) -> Option<Host> {
    let typed = Typed::read(text).ok()?;
    host(&typed, Some(&exporter(&typed.address()).ok()?)).ok()
}

/// Whether a host has an exporter, and Prometheus says that it does not scrape it.
pub(super) fn is_unscraped(prometheus: &Daemon, host: &str) -> bool {
    let address = format!("{host}:{PORT}");
    let Ok(page) = prometheus.ask::<ActiveTargets>() else {
        return false;
    };
    let mut targets = page.active_targets.iter();
    !targets.any(|target| network::leads_to(&target.scrape_url, &address))
        && exporter(&address).is_ok()
}

/// The address of the node_exporter on the host with this address, if it has one.
pub(super) fn node_exporter(address: &str) -> Option<String> {
    let address = network::with_port(address, NODE_EXPORTER_PORT);
    let page = network::get_plain(&address, "/metrics", 5).ok()?;
    page.contains("node_exporter_build_info").then_some(address)
}

/// The same of its ipmi_exporter.
pub(super) fn ipmi(address: &str) -> Option<String> {
    let address = network::with_port(address, IPMI_PORT);
    // A firewall may drop the request, which is not worth the long wait.
    if !network::is_listening(&address) {
        return None;
    }
    let page = network::get_plain(&address, "/metrics", IPMI_SECONDS).ok()?;
    page.contains("\nipmi_up{").then_some(address)
}

/// The hostname that the exporter at this address reports, without its domain.
pub(super) fn reported_name(address: &str) -> Option<String> {
    let page = exporter(address).ok()?;
    let name = labels(&page, "node_conformity_info", "hostname").next()?;
    let is_name = is_host(name) && !is_ip(name) && name.starts_with(char::is_alphanumeric);
    is_name.then(|| short(name).to_owned())
}

/// Whether a pod answers beside the exporter of a host. If so, a line says that.
pub(super) fn has_pod(name: &str, address: &str, pod: Pod) -> bool {
    let is_active = |address: &str| {
        let page = network::get_plain(address, "/metrics", DEADLINE_SECONDS).ok()?;
        pod.is_active_on(&page)
    };
    let own = pod.beside(address);
    // A role that finds nothing now may find something later.
    if own == address || is_active(&own).is_none() {
        return false;
    }
    // Both would report the same member, so each alert about it would come twice.
    if pod == QUORUM && is_active(address) == Some(true) {
        return false;
    }
    print(&format!(
        "{name}: the {} exporter answers at {own}\n",
        pod.role
    ));
    true
}

fn host(typed: &Typed, page: Option<&str>) -> Result<Host> {
    let name = typed
        .name(page.and_then(|page| labels(page, "node_conformity_info", "hostname").next()))?;
    let address = typed.address();
    let node_exporter = page.and_then(|_| node_exporter(&address));
    if let Some(page) = page {
        let roles: Vec<&str> = labels(page, "gjallarhorn_role_active", "role").collect();
        let roles = if roles.is_empty() {
            "no role finds anything".into()
        } else {
            format!("roles: {}", roles.join(", "))
        };
        print(&format!(
            "{name}: the exporter answers at {address} ({})\n",
            roles.replace(char::is_control, "")
        ));
    }
    let mut pods = Vec::new();
    // A host that is switched off would only make this wait.
    if page.is_some() {
        pods.extend(
            PODS.into_iter()
                .filter(|pod| has_pod(&name, &address, *pod)),
        );
    }
    Ok(Host {
        name,
        is_name_given: typed.name.is_some(),
        replaces: None,
        ipmi: page.and_then(|_| ipmi(&address)),
        cards: cards(page.unwrap_or_default()),
        address,
        node_exporter,
        pods,
        answers: page.is_some(),
    })
}

fn exporter(address: &str) -> Result<String> {
    let page = network::get_plain(address, "/metrics", 15)?;
    ensure!(
        page.contains("\ngjallarhorn_role_active{"),
        "another program has this port"
    );
    Ok(page)
}

/// The values of a label in the samples of a metric that are 1.
fn labels<'a>(page: &'a str, metric: &'a str, label: &'a str) -> impl Iterator<Item = &'a str> {
    let samples = page.lines().filter_map(move |line| {
        line.strip_prefix(metric)?
            .strip_prefix('{')?
            .strip_suffix("} 1")
    });
    samples
        .flat_map(|labels| labels.split(','))
        .filter_map(move |pair| {
            pair.strip_prefix(label)?
                .strip_prefix("=\"")?
                .strip_suffix('"')
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_as_people_type_them() {
        for (text, own, name, address) in [
            ("odin", None, "odin", "odin:19134"),
            (" odin.lan:9134", None, "odin", "odin.lan:9134"),
            ("http://odin:19134/metrics", Some(""), "odin", "odin:19134"),
            ("nas", Some("odin.lan"), "odin", "nas:19134"),
            ("10.0.0.2", Some("odin"), "odin", "10.0.0.2:19134"),
            (
                "pi-2=10.0.0.2",
                Some("raspberrypi"),
                "pi-2",
                "10.0.0.2:19134",
            ),
            ("odin=fd00::2", None, "odin", "[fd00::2]:19134"),
            ("odin=[fd00::2]:1", None, "odin", "[fd00::2]:1"),
        ] {
            let typed = Typed::read(text).unwrap();
            assert_eq!(
                (&*typed.name(own).unwrap(), &*typed.address()),
                (name, address),
                "{text}"
            );
        }
    }

    #[test]
    fn what_is_no_host_is_refused() {
        for text in [
            "odin:",
            "odin:0",
            "odin:99999",
            "=odin",
            "a=",
            "root@odin",
            "odin\n- x",
            "a b",
            "{{x}}=odin",
            "...",
        ] {
            assert!(
                Typed::read(text)
                    .unwrap_err()
                    .to_string()
                    .contains("is not a host name"),
                "{text}"
            );
        }
        let error = Typed::read("10.0.0.2").unwrap().name(None).unwrap_err();
        assert!(error.to_string().ends_with("NAME=10.0.0.2"), "{error}");
    }
}

//! A host at home, its router and the internet, each in a network namespace of its own, with real
//! DNS servers and websites.

use anyhow::{Context as _, Result};
use rcgen::{CertificateParams, KeyPair, date_time_ymd};
use tempfile::TempDir;

use crate::namespaces::Namespaces;
use crate::peer::Package;
use crate::place::temporary;
use crate::process::Running;
use crate::wait::DEFAULT_TIMEOUT;

/// The address of the router, which is also the DNS server of the house.
pub const ROUTER: &str = "10.0.0.1";
/// The names that the internet knows, and their addresses. Websites can be started at the last two.
const NAMES: [(&str, &str); 3] = [
    ("example.com", "192.0.2.1"),
    ("cloud.example.org", "192.0.2.2"),
    ("wiki.example.org", "192.0.2.3"),
];

/// What can fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The DNS server on the router.
    Dns,
    /// The line from the router to the internet.
    Line,
    /// The router.
    Router,
}

/// The network of a house, and the internet.
#[derive(Debug)]
pub struct HomeNetwork {
    /// A host in the house.
    pub host: Namespaces,
    router: Namespaces,
    internet: Namespaces,
    dns: Running,
    _upstream: Running,
    folder: TempDir,
}

impl HomeNetwork {
    /// Starts everything but websites.
    ///
    /// # Errors
    /// When this is not root, or a program is missing.
    pub fn start() -> Result<Self> {
        let [host, router, internet] = [
            Namespaces::new("host")?,
            Namespaces::new("router")?,
            Namespaces::new("internet")?,
        ];
        host.shell(&format!(
            "ip link add eth0 type veth peer name lan netns {}",
            router.pid()
        ))?;
        router.shell(&format!(
            "ip link add wan type veth peer name line netns {}",
            internet.pid()
        ))?;
        internet.shell(
            "ip address add 203.0.113.1/24 dev line && ip link set line up && ip route add default via 203.0.113.2 &&
             for one in 1.1.1.1 9.9.9.9 192.0.2.2 192.0.2.3; do ip address add $one/32 dev lo || exit; done",
        )?;
        router.shell(&format!(
            "ip address add {ROUTER}/24 dev lan && ip link set lan up && ip address add 203.0.113.2/24 dev wan &&
             {LINE_UP} && echo 1 >/proc/sys/net/ipv4/ip_forward"
        ))?;
        let folder = temporary()?;
        std::fs::write(
            folder.path().join("resolv.conf"),
            format!("nameserver {ROUTER}\n"),
        )?;
        host.shell(&format!(
            "ip address add 10.0.0.2/24 dev eth0 && ip link set eth0 up && ip route add default via {ROUTER} &&
             mount --bind {}/resolv.conf /etc/resolv.conf",
            folder.path().display()
        ))?;
        let names = NAMES.map(|(name, address)| format!("--address=/{name}/{address}"));
        let upstream = dnsmasq(&internet, &names)?;
        let dns = dnsmasq(&router, &FORWARD.map(str::to_owned))?;
        Ok(Self {
            host,
            router,
            internet,
            dns,
            _upstream: upstream,
            folder,
        })
    }

    /// Stops a part of the network.
    ///
    /// # Errors
    /// When it does not run.
    pub fn stop(&mut self, part: Part) -> Result<()> {
        match part {
            Part::Dns => self.dns.kill(),
            Part::Line => self.router.shell("ip link set wan down").map(drop),
            Part::Router => self.router.shell("ip link set lan down").map(drop),
        }
    }

    /// Starts a part of the network again.
    ///
    /// # Errors
    /// When it cannot be started.
    pub fn restart(&mut self, part: Part) -> Result<()> {
        match part {
            Part::Dns => self.dns = dnsmasq(&self.router, &FORWARD.map(str::to_owned))?,
            Part::Line => drop(self.router.shell(LINE_UP)?),
            Part::Router => drop(self.router.shell("ip link set lan up")?),
        }
        Ok(())
    }

    /// Starts `website` with a certificate for `name` that ends at the beginning of the year `end`.
    ///
    /// # Errors
    /// When the internet does not know this website, or openssl is missing.
    pub fn website(&self, website: &str, name: &str, end: i32) -> Result<Running> {
        let (_, address) = NAMES
            .iter()
            .find(|(known, _)| *known == website)
            .context("no such website")?;
        let mut params = CertificateParams::new(vec![name.to_owned()])?;
        (params.not_before, params.not_after) =
            (date_time_ymd(2020, 1, 1), date_time_ymd(end, 1, 1));
        let key = KeyPair::generate()?;
        let file = self.folder.path().join(website);
        std::fs::write(
            &file,
            params.self_signed(&key)?.pem() + &key.serialize_pem(),
        )?;
        let server = self
            .internet
            .program("website", "openssl")
            .args(["s_server", "-www", "-accept"]);
        let mut server = server
            .arg(format!("{address}:443"))
            .arg("-cert")
            .arg(&file)
            .arg("-key")
            .arg(&file)
            .start()?;
        server.wait_for_line("ACCEPT", DEFAULT_TIMEOUT)?;
        Ok(server)
    }
}

/// The route is lost with the link.
const LINE_UP: &str = "ip link set wan up && ip route add default via 203.0.113.1";
/// The DNS server of the house asks one outside.
const FORWARD: [&str; 2] = ["--server=1.1.1.1", "--cache-size=0"];

/// Starts a DNS server that knows only what the arguments tell it.
///
/// # Errors
/// When it cannot be unpacked, or does not start.
pub fn dnsmasq(within: &Namespaces, arguments: &[String]) -> Result<Running> {
    let package = Package::unpack("dnsmasq-base")?;
    let program = within
        .program("dnsmasq", package.file("sbin/dnsmasq"))
        .env("LD_LIBRARY_PATH", package.libraries());
    let program = program.args([
        "--keep-in-foreground",
        "--user=root",
        "--conf-file=/dev/null",
        "--pid-file=",
    ]);
    let mut running = program
        .args(["--no-resolv", "--no-hosts", "--log-facility=-"])
        .args(arguments)
        .start()?;
    running.wait_for_line("started", DEFAULT_TIMEOUT)?;
    Ok(running)
}

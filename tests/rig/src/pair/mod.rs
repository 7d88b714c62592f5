//! Two machines that each run Prometheus, Alertmanager and a router, as docs/two-routers.md
//! describes them.
//!
//! Each machine has a network namespace, a cable to the other, and one to the outside. The outside
//! has the phone and the exporter. Rules, routes and all intervals are those that ship.

mod files;
mod names;
mod pools;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, Result};
use nix::sys::signal::Signal;
use tempfile::TempDir;

use crate::discord::{Limits, Peer};
use crate::http::{self, Reply};
use crate::namespaces::Namespaces;
use crate::place::{checkout, program, temporary};
use crate::process::Running;
pub use names::NAMES;
use names::{ADDRESSES, EXPORTER, PHONE, TOKEN};
pub use pools::Pools;

/// Unpacking a package for the first time may need the network.
const START: Duration = Duration::from_secs(300);

/// A program of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The router.
    Router,
    /// Alertmanager.
    Alertmanager,
    /// Prometheus.
    Prometheus,
}

impl Part {
    /// All of them.
    pub const ALL: [Part; 3] = [Part::Router, Part::Alertmanager, Part::Prometheus];

    const fn port(self) -> u16 {
        match self {
            Part::Router => 19193,
            Part::Alertmanager => 9093,
            Part::Prometheus => 9090,
        }
    }
}

/// What a machine can lose its connection to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    /// The other machine. Packets are dropped without an answer, in both directions.
    Partner,
    /// The phone.
    Phone,
    /// The exporter.
    Exporter,
}

/// One machine.
#[derive(Debug)]
struct Machine {
    running: Vec<(Part, Running)>,
    /// What its routers have logged that no longer run.
    earlier: String,
    namespaces: Namespaces,
    folder: PathBuf,
}

/// Both machines and the outside.
#[derive(Debug)]
pub struct Pair {
    /// The phone.
    pub phone: Peer,
    /// What the exporter shows.
    pub pools: Pools,
    machines: [Machine; 2],
    _outside: Namespaces,
    _folder: TempDir,
}

impl Pair {
    /// Makes the network and the files. The calling thread moves to the outside, and must live as
    /// long as the pair. `asks_prometheus` gives the routers the key `prometheus`, as `setup` does.
    ///
    /// # Errors
    /// When this is not root.
    pub fn new(asks_prometheus: bool) -> Result<Pair> {
        let (folder, outside) = (temporary()?, Namespaces::new("outside")?);
        let machine = |name: &str| {
            let (namespaces, folder) = (Namespaces::new(name)?, folder.path().join(name));
            anyhow::Ok(Machine {
                running: Vec::new(),
                earlier: String::new(),
                namespaces,
                folder,
            })
        };
        let machines = [machine(NAMES[0])?, machine(NAMES[1])?];
        let other = machines[1].namespaces.pid();
        machines[0].namespaces.shell(&format!(
            "ip link add partner type veth peer name partner netns {other}"
        ))?;
        outside
            .shell("ip address add 192.0.2.1/32 dev lo && ip address add 192.0.2.2/32 dev lo")?;
        for (index, machine) in machines.iter().enumerate() {
            let (net, pid, address) = (index + 1, machine.namespaces.pid(), ADDRESSES[index]);
            outside.shell(&format!(
                "ip link add to{net} type veth peer name out netns {pid} && ip address add 10.0.{net}.1/24 dev to{net} &&
                 ip link set to{net} up"
            ))?;
            machine.namespaces.shell(&format!(
                "ip address add {address}/24 dev partner && ip link set partner up && ip address add 10.0.{net}.2/24 dev out &&
                 ip link set out up && ip route add default via 10.0.{net}.1"
            ))?;
        }
        Namespaces::enter_network(outside.pid())?;
        let (phone, pools) = (
            Peer::start_at((PHONE, 0).into(), Limits::documented())?,
            Pools::serve(EXPORTER)?,
        );
        for (index, machine) in machines.iter().enumerate() {
            files::write(&machine.folder, index, &phone, asks_prometheus)?;
        }
        Ok(Pair {
            phone,
            pools,
            machines,
            _outside: outside,
            _folder: folder,
        })
    }

    /// Starts a program, and waits until it answers.
    ///
    /// # Errors
    /// When it does not; its log is in the error.
    pub fn start(&mut self, machine: usize, part: Part) -> Result<()> {
        let ready = Pair::url(machine, part, "/-/healthy");
        let Machine {
            running,
            namespaces,
            folder,
            ..
        } = &mut self.machines[machine];
        let peer = |name: &str, storage: &str| {
            let program = namespaces
                .program(name, checkout().join("tests/rig/peers/peer.sh"))
                .arg(name);
            let at = folder.join(name).display().to_string();
            program
                .arg(format!("--config.file={at}.yml"))
                .arg(format!("--{storage}={at}"))
        };
        let program = match part {
            Part::Router => {
                let router = namespaces.program("router", program("gjallarhorn-router")?);
                router
                    .args(["serve", "--config"])
                    .arg(folder.join("router.yaml"))
            }
            Part::Prometheus => peer("prometheus", "storage.tsdb.path"),
            Part::Alertmanager => peer("alertmanager", "storage.path")
                .arg(format!(
                    "--cluster.listen-address={}:9094",
                    ADDRESSES[machine]
                ))
                .arg(format!("--cluster.peer={}:9094", ADDRESSES[1 - machine])),
        };
        let mut started = program.start()?;
        started.wait_for_http(&ready, 200, START)?;
        running.push((part, started));
        Ok(())
    }

    /// Kills a program.
    ///
    /// # Errors
    /// When it does not run.
    pub fn kill(&mut self, machine: usize, part: Part) -> Result<()> {
        let Machine {
            running, earlier, ..
        } = &mut self.machines[machine];
        let index = running
            .iter()
            .position(|(known, _)| *known == part)
            .context("it does not run")?;
        let (_, mut program) = running.remove(index);
        program.kill()?;
        earlier.extend((part == Part::Router).then(|| program.log()));
        Ok(())
    }

    /// Freezes a program, or lets it go on.
    ///
    /// # Errors
    /// When it does not run.
    pub fn freeze(&self, machine: usize, part: Part, frozen: bool) -> Result<()> {
        self.running(machine, part)?.signal(if frozen {
            Signal::SIGSTOP
        } else {
            Signal::SIGCONT
        })
    }

    fn running(&self, machine: usize, part: Part) -> Result<&Running> {
        let found = self.machines[machine]
            .running
            .iter()
            .find(|(known, _)| *known == part);
        found.map(|(_, running)| running).context("it does not run")
    }

    /// Cuts a connection of a machine, or repairs it.
    ///
    /// # Errors
    /// When it is so already.
    pub fn cut(&self, machine: usize, link: Link, is_cut: bool) -> Result<()> {
        let route = |to: &str| {
            format!(
                "ip route {} unreachable {to}",
                if is_cut { "add" } else { "delete" }
            )
        };
        let shell =
            |machine: usize, line: &str| self.machines[machine].namespaces.shell(line).map(drop);
        match link {
            Link::Phone => shell(machine, &route("192.0.2.1")),
            Link::Exporter => shell(machine, &route("192.0.2.2")),
            Link::Partner => (0..2).try_for_each(|index| match (is_cut, ADDRESSES[1 - index]) {
                (true, other) => shell(
                    index,
                    &format!("ip neighbour replace {other} lladdr 02:00:00:00:00:01 dev partner"),
                ),
                (false, other) => shell(index, &format!("ip neighbour delete {other} dev partner")),
            }),
        }
    }

    /// The address of a path of a program, as seen from the outside.
    #[must_use]
    pub fn url(machine: usize, part: Part, path: &str) -> String {
        format!("http://10.0.{}.2:{}{path}", machine + 1, part.port())
    }

    /// Sends a POST request to a program, with the token of the routers.
    ///
    /// # Errors
    /// When it does not answer.
    pub fn post(machine: usize, part: Part, path: &str, body: &str) -> Result<Reply> {
        http::post(
            &Pair::url(machine, part, path),
            &[("Authorization", &format!("Bearer {TOKEN}"))],
            body.as_bytes(),
        )
    }

    /// What the routers of a machine have logged.
    #[must_use]
    pub fn log(&self, machine: usize) -> String {
        let now = self
            .running(machine, Part::Router)
            .map(Running::log)
            .unwrap_or_default();
        format!(
            "log of the router on {}:\n{}{now}",
            NAMES[machine], self.machines[machine].earlier
        )
    }
}

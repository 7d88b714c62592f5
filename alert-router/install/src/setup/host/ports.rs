//! The port of a server that does not run yet. Cockpit has the same one as Prometheus.

use std::io::ErrorKind;
use std::net::TcpListener;

use anyhow::{Result, bail};
use gjallarhorn_daemon::terminal::print;

use super::daemon::BY_HAND;
use super::network;
use super::program::{PROMETHEUS, Program};
use crate::stack::system::{run, systemctl};

/// Where a new Prometheus listens if its own port is in use.
pub(super) const SPARE: u16 = 19090;
/// Why that is not possible with a partner.
pub(super) const PAIR: &str = "The machines of a pair reach each other's Prometheus at port 9090";

/// The port for a server that is about to be installed.
///
/// # Errors
/// Its port is in use, and it can have no other.
pub(super) fn choose(program: &Program, has_partner: bool) -> Result<u16> {
    let Some(taken) = conflict(program)? else {
        return Ok(program.port);
    };
    if program.port != PROMETHEUS.port || is_taken(SPARE) {
        bail!("nothing was changed: {taken}. Give that program another port, and run this again");
    } else if has_partner {
        bail!(
            "nothing was changed: {taken}. {PAIR}, so give that program another port, and run this again"
        );
    }
    print(&format!("Prometheus gets port {SPARE}, because {taken}.\n"));
    Ok(SPARE)
}

/// Says who has the usual port of a server; `None` if it is free.
///
/// # Errors
/// It is such a server, but not a service that is known here.
pub(super) fn conflict(program: &Program) -> Result<Option<String>> {
    let Program { name, port, .. } = *program;
    if !is_taken(port) {
        return Ok(None);
    }
    let taken = format!(
        "port {port} is in use by {}",
        owner(port).as_deref().unwrap_or("another program")
    );
    // Cockpit answers every path with its login page.
    let health = network::get_plain(&format!("127.0.0.1:{port}"), "/-/healthy", 5);
    if health.is_ok_and(|page| page.starts_with(name) || page.trim() == "OK") {
        bail!(
            "nothing was changed: {taken}. If that is a {name} in a container, its files are not known here. {BY_HAND}"
        );
    }
    Ok(Some(taken))
}

fn is_taken(port: u16) -> bool {
    TcpListener::bind(("127.0.0.1", port)).is_err_and(|error| error.kind() == ErrorKind::AddrInUse)
}

/// The socket unit that listens on a port, or else the process.
fn owner(port: u16) -> Option<String> {
    let port = format!(":{port}");
    for line in systemctl(&["list-sockets", "--no-legend", "--full"])
        .unwrap_or_default()
        .lines()
    {
        let mut words = line.split_whitespace();
        if words.next().is_some_and(|address| address.ends_with(&port)) {
            return words.next().map(str::to_owned);
        }
    }
    Some(
        run(10, &["ss", "-Hltnp", "sport", "=", &port])
            .ok()?
            .split('"')
            .nth(1)?
            .replace(char::is_control, ""),
    )
}

//! The URLs of Prometheus, of Alertmanager and of the router itself. The links in messages and the
//! page for the wall need them.

use anyhow::Result;
use gjallarhorn_client::Settings;
use gjallarhorn_daemon::api::prometheus_pages::{Build, Page as _};
use gjallarhorn_daemon::api::{Api, alertmanager};
use gjallarhorn_daemon::config::{Access, Config};
use gjallarhorn_daemon::terminal::{ask, print};
use gjallarhorn_service::runtime;

use crate::stack::receiver::url;

/// A server, its usual port, and a path that only it has.
struct Server {
    name: &'static str,
    port: u16,
    path: &'static str,
}

const PROMETHEUS: Server = Server {
    name: "Prometheus",
    port: 9090,
    path: Build::PATH,
};
const ALERTMANAGER: Server = Server {
    name: "Alertmanager",
    port: 9093,
    path: alertmanager::STATUS,
};

/// Finds what the configuration does not name: servers on this machine by themselves, others by
/// asking.
///
/// # Errors
/// Standard input has ended.
pub(super) fn find_all(config: &mut Config, ask: bool) -> Result<()> {
    if config.prometheus.is_none() {
        config.prometheus = find(&PROMETHEUS, ask)?;
    }
    if config.alertmanagers.is_empty() {
        config.alertmanagers.extend(find(&ALERTMANAGER, ask)?);
    }
    // A phone cannot reach a router that listens on its own machine only.
    if config.external_url.is_none() && config.is_open() {
        let usual = url(config);
        config.external_url = if ask {
            optional("URL at which your phone reaches this router", &usual)?
        } else {
            Some(usual)
        };
    }
    Ok(())
}

fn find(server: &Server, ask: bool) -> Result<Option<String>> {
    let Server { name, port, .. } = server;
    let here = format!("http://127.0.0.1:{port}");
    if server.answers_at(&here).is_ok() {
        print(&format!("{name}: found at {here}\n"));
        return Ok(Some(here));
    }
    if !ask {
        return Ok(None);
    }
    while let Some(url) = optional(&format!("URL of {name}, such as http://odin:{port}"), "")? {
        match server.answers_at(&url) {
            Ok(()) => return Ok(Some(url)),
            Err(error) => print(&format!("{error:#}\n")),
        }
    }
    Ok(None)
}

/// Asks for a URL; `None` for the answer `none`.
fn optional(question: &str, usual: &str) -> Result<Option<String>> {
    Ok(Some(ask(question, usual)?).filter(|answer| !matches!(answer.as_str(), "" | "none")))
}

impl Server {
    /// Whether the server is at this URL.
    fn answers_at(&self, url: &str) -> Result<()> {
        let server = Api::connect(url, &Access::default(), Settings::default())?;
        runtime::block_on(server.page(self.path))?;
        Ok(())
    }
}

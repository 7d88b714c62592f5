//! What a person and their scripts do on another machine, before and after an upgrade.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::{runbook, tree};

use super::events::Host;
use super::house::House;

const CURL: &str = "curl --silent --show-error --fail --cookie jar --cookie-jar jar";
const ROUTER: &str = "http://pi-1:19193";

/// What the person has from the last release.
pub(super) struct Before {
    /// The button *I'm on it* of a message.
    button: String,
}

impl Before {
    /// Logs a browser in, saves the token for scripts, and keeps the link of a message.
    pub(super) fn note(house: &mut House) -> Result<Before> {
        let monitor = house.host(Host::Monitor);
        let token = monitor.shell("cat /etc/gjallarhorn/token")?;
        let code = monitor.shell("gjallarhorn-router login | head -n 1 | tr -d ' '")?;
        house.host(Host::Odin).shell(&format!(
            "echo {} >~/gjallarhorn-token; {CURL} --data code={} {ROUTER}/login",
            token.trim(),
            code.trim()
        ))?;

        let messages = house.phone.discord.messages();
        let bodies = messages
            .iter()
            .filter(|message| !message.content().contains("test alert"))
            .flat_map(|message| &message.versions)
            .map(|version| version.body.to_string());
        let text = String::from_iter(bodies);
        let button = text
            .split(['"', '(', ')', '\\'])
            .find(|word| word.contains("/act/ack/"))
            .context("no message has the button")?;
        Ok(Before {
            button: button.to_owned(),
        })
    }

    pub(super) fn ensure_all_works(&self, house: &mut House) -> Result<()> {
        let odin = house.host(Host::Odin);
        let version = format!("build_info.*version=.{}", env!("CARGO_PKG_VERSION"));
        for url in [ROUTER, "http://pi-1:19134", "http://odin:19134"] {
            odin.shell(&format!("{CURL} {url}/metrics | grep '{version}'"))?;
        }

        let wall = odin.shell(&format!("{CURL} {ROUTER}/wall"))?;
        ensure!(wall.contains("can lose 0 more"), "{wall}");
        let said = odin.shell(&format!("{CURL} --request POST '{}'", self.button))?;
        ensure!(said.contains("Noted"), "{said}");

        // The wall's button, with the login from before.
        let page = format!("{ROUTER}/maintenance/pi-2/30");
        odin.shell(&format!(
            "ticket=$({CURL} {page} | grep -oP 'name=\"form\" value=\"\\K[^\"]+'); {CURL} --data form=$ticket {page}"
        ))?;
        odin.shell(&format!("node=pi-3; {}", maintenance_of_the_loop()?))?;
        for host in ["pi-2", "pi-3"] {
            until("the maintenance", DEFAULT_TIMEOUT, || {
                let wall = odin.shell(&format!("{CURL} {ROUTER}/wall")).ok()?;
                let (_, muted) = wall.split_once("No messages about")?;
                muted.contains(host).then_some(())
            })?;
        }
        Ok(())
    }
}

/// The line with which the manual's loop for an upgrade of MicroK8s holds back a node's messages.
fn maintenance_of_the_loop() -> Result<String> {
    let page = tree::read(&checkout().join("docs/microk8s-upgrade.md"))?;
    let commands = runbook::blocks(&page, "## The loop").concat();
    let line = commands
        .lines()
        .find(|line| line.contains("/v1/maintenance"))
        .context("the loop starts no maintenance")?;
    Ok(line.replace("ROUTER", "pi-1").replace("|| break", ""))
}

//! `gjallarhorn-router setup HOST...` on Debian hosts with a real systemd, with the packages of
//! `make package`.

#![expect(
    clippy::print_stdout,
    reason = "the commands and their output are the transcript of an installation"
)]

mod applications;
mod as_it_comes;
mod backups;
mod compose;
mod dmz;
mod existing;
mod fresh;
mod full_disk;
mod later;
mod layouts;
mod names;
mod refused;
mod stopped;
mod two;

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::debian::{self, Debian, NETWORK, TIMEOUT};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::wait::until;

use crate::installed::packages;

/// The hosts of the README. The first one monitors the others.
const NAMES: [&str; 4] = ["pi-1", "odin", "pi-2", "pi-3"];

/// Fresh hosts that know each other's names and have the folder `dist`.
struct Home {
    /// On the loopback interface of the first host.
    discord: Peer,
    hosts: Vec<Debian>,
    /// Where the phone and the display are.
    switch: Namespaces,
}

impl Home {
    fn boot(suite: &str, count: usize) -> Result<Home> {
        let (switch, mut hosts) = (debian::switch()?, Vec::new());
        for (number, name) in (2..).zip(&NAMES[..count]) {
            let host = Debian::boot(suite, name, number, &switch)?;
            for (number, other) in (2..).zip(NAMES).filter(|(_, other)| other != name) {
                host.shell(&format!("echo {NETWORK}.{number} {other} >>/etc/hosts"))?;
            }
            packages("amd64")?
                .iter()
                .try_for_each(|package| host.put(package, "/root/dist"))?;
            hosts.push(host);
        }
        Ok(Home {
            discord: hosts[0].beside(|| Peer::start(Limits::documented()))?,
            hosts,
            switch,
        })
    }

    /// The monitoring host.
    fn first(&self) -> &Debian {
        &self.hosts[0]
    }

    /// Runs a command on the monitoring host, and prints it with its output. Returns the exit code
    /// too.
    fn tries(&self, command: &str) -> Result<(Option<i32>, String)> {
        let mut running = self.first().program(&format!("{command} 2>&1")).start()?;
        let (code, output) = (running.ended(TIMEOUT)?.code(), running.log());
        println!("# {command}\n{output}");
        ensure!(
            !output.contains("planted") && !output.contains(&self.discord.token()),
            "a secret was printed"
        );
        Ok((code, output))
    }

    /// The same for one that must end with this code and print these words.
    fn says(&self, command: &str, code: i32, parts: &[&str]) -> Result<String> {
        let (found, output) = self.tries(command)?;
        ensure!(
            found == Some(code),
            "{command} ended with {found:?}:\n{output}"
        );
        parts.iter().try_for_each(|part| {
            output
                .contains(part)
                .then_some(())
                .with_context(|| format!("no `{part}` in\n{output}"))
        })?;
        Ok(output)
    }

    /// Waits until the output of a command on the monitoring host is as wanted.
    fn until(&self, command: &str, is_wanted: impl Fn(&str) -> bool) -> Result<String> {
        let mut last = String::new();
        let found = until(command, Duration::from_secs(240), || {
            last = self
                .first()
                .shell(command)
                .unwrap_or_else(|error| format!("{error:#}"));
            is_wanted(&last)
                .then_some(())
                .or_else(|| self.first().shell("sleep 1").ok().and(None))
        });
        found.with_context(|| last.clone()).map(|()| last)
    }

    /// Installs the exporter with a recorded pool. `/srv/machine/pool` links to its state, which is
    /// `healthy` or `exhausted`.
    fn install_with_pool(&self, number: usize, state: &str) -> Result<()> {
        let (host, recordings) = (
            &self.hosts[number],
            checkout().join("common/zfs/fixtures/2.3.9"),
        );
        ["healthy", "exhausted"]
            .iter()
            .try_for_each(|state| host.put(&recordings.join(state), "/srv/machine"))?;
        host.shell(&format!(
            "cd /srv/machine; mkdir sys; ln -s {state} pool; ln -s pool/proc pool/dev .; ln -s ../pool/sys/module sys/
            printf '[Service]\\nExecStart=\\nExecStart=/usr/bin/gjallarhorn-exporter serve --root /srv/machine\\n' |
              install -D -m 644 /dev/stdin /etc/systemd/system/gjallarhorn-exporter.service.d/recorded.conf
            dpkg --install ~/dist/gjallarhorn-exporter_*.deb"
        ))
        .map(drop)
    }

    /// Waits for a message that rang, and that has all of these words now.
    fn phone(&self, words: &[&str]) -> Result<()> {
        let lines = || {
            self.discord
                .messages()
                .into_iter()
                .filter(Message::rang)
                .map(|one| one.content().to_string())
        };
        let found = until("a message", Duration::from_secs(600), || {
            lines().find(|line| words.iter().all(|word| line.contains(word)))
        });
        println!(
            "📱 {}",
            found.with_context(|| format!("no {words:?} in {:#?}", lines().collect::<Vec<_>>()))?
        );
        Ok(())
    }

    /// All but the weekly report, which `setup` turns on.
    fn messages(&self) -> Vec<Message> {
        let mut messages = self.discord.messages();
        messages.retain(|one| !one.content().contains("Weekly report"));
        messages
    }

    fn tests_that_rang(&self) -> usize {
        let is_test = |message: &Message| {
            message.rang() && message.first_content().starts_with("🔴 pi-1: test alert")
        };
        self.discord.messages().into_iter().filter(is_test).count()
    }
}

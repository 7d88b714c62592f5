//! Offers to install and start what is missing of Prometheus and Alertmanager.

use std::path::Path;

use anyhow::{Result, bail};
use gjallarhorn_daemon::api::alertmanager::{About, STATUS};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::terminal::{ask_yes, print};
use gjallarhorn_service::runtime::block_on;

use super::daemon::{BY_HAND, Daemon};
use super::program::{ALERTMANAGER, PROMETHEUS, Program};
use super::{first_files, listen, network, ports};
use crate::flags::SetupOptions;
use crate::setup::service;
use crate::stack::prometheus_version::{too_old, too_old_alertmanager, too_old_server};
use crate::stack::system::{Unit, run, systemctl};

/// What is missing.
#[derive(Debug, Default)]
pub(super) struct Missing {
    packages: Vec<&'static str>,
    /// The port of each of them.
    ports: Vec<u16>,
    /// Services that do not run, or would not after a reboot.
    stopped: Vec<&'static str>,
}

impl Missing {
    /// `is_first`: no run has come to its end yet.
    ///
    /// # Errors
    /// One of the servers is not a service of this machine, but there is one. One of them is too
    /// old, or would be.
    pub(super) fn find(config: &Config, is_first: bool, has_partner: bool) -> Result<Missing> {
        let mut missing = Missing::default();
        for (program, named) in [
            (&PROMETHEUS, config.prometheus.as_slice()),
            (&ALERTMANAGER, &config.alertmanagers[..]),
        ] {
            let name = program.name;
            if !named.is_empty() && !named.iter().any(|url| network::leads_here(url)) {
                bail!(
                    "nothing was changed: router.yaml names the {name} of another machine. {BY_HAND}"
                );
            }
            match Unit::find(program.units) {
                Some(unit) if unit.pid.is_some() => missing
                    .stopped
                    .extend(unit.is_disabled().then_some(unit.name)),
                Some(unit) => {
                    if let Some(taken) = ports::conflict(program)? {
                        print(&format!(
                            "warning: {taken}. {name} starts only with another port in --web.listen-address.\n"
                        ));
                    }
                    missing.stopped.push(unit.name);
                }
                None => missing.add(program.package, ports::choose(program, has_partner)?),
            }
        }
        let has_apt = Path::new("/usr/bin/apt-get").exists();
        if !missing.packages.is_empty() && !has_apt {
            bail!(
                "nothing was changed: this machine has no apt. Install {}, and run this again",
                missing.packages.join(" and ")
            );
        }
        missing.refuse_old_packages()?;
        if !missing.packages.contains(&PROMETHEUS.package) {
            refuse(old_prometheus(config))?;
        }
        // One that an earlier release has set up works, unless it must send mail.
        let needs_new = is_first || config.mail.is_some();
        if needs_new && !missing.packages.contains(&ALERTMANAGER.package) {
            refuse(old_alertmanager(config))?;
        }
        missing.stopped.extend(
            Unit::find(&[service::UNIT])
                .filter(|unit| unit.is_disabled())
                .map(|unit| unit.name),
        );
        Ok(missing)
    }

    fn add(&mut self, package: &'static str, port: u16) {
        self.packages.push(package);
        self.ports.push(port);
    }

    fn refuse_old_packages(&self) -> Result<()> {
        if self.packages.contains(&PROMETHEUS.package) {
            refuse(old_package(&PROMETHEUS, too_old))?;
        }
        if self.packages.contains(&ALERTMANAGER.package) {
            refuse(old_package(&ALERTMANAGER, too_old_alertmanager))?;
        }
        Ok(())
    }

    /// Asks, installs and starts. Returns the packages that it has installed.
    ///
    /// # Errors
    /// The person declines what is needed, or a command fails.
    pub(super) fn provide(&self, flags: &SetupOptions) -> Result<&[&'static str]> {
        let install = (!self.packages.is_empty())
            .then(|| format!("install {} with apt", self.packages.join(", ")));
        let start = (!self.stopped.is_empty())
            .then(|| format!("enable and start {}", self.stopped.join(", ")));
        let what = install
            .into_iter()
            .chain(start)
            .collect::<Vec<_>>()
            .join(", and ");
        if what.is_empty() {
            return Ok(&[]);
        } else if flags.dry_run {
            print(&format!("\nIt would {what}.\n"));
            return Ok(&[]);
        } else if !flags.yes && !ask_yes(&format!("\nMay setup {what}?"), true)? {
            bail!(
                "nothing was changed. It needs a running Prometheus and Alertmanager on this machine"
            );
        }
        if !self.packages.is_empty() {
            print(&format!(
                "Installing {}. This takes a minute or two.\n",
                self.packages.join(", ")
            ));
            // A third party's source that is out of order does not matter.
            let _ = run(600, &["apt-get", "update"]);
            // A new machine has had no package lists until now.
            self.refuse_old_packages()?;
            for (package, port) in self.packages.iter().zip(&self.ports) {
                listen::before_install(package, *port)?;
                first_files::before_install(package)?;
            }
            // What they recommend includes ipmitool, whose service fails on a machine without IPMI.
            let options = [
                "-o",
                "DPkg::Lock::Timeout=300",
                "-o",
                "DPkg::Options::=--force-confold",
                "--no-install-recommends",
            ];
            run(
                3600,
                &[
                    &["apt-get", "install", "--yes"],
                    &options[..],
                    &self.packages,
                ]
                .concat(),
            )?;
        }
        // systemd refuses to start a service that has just failed too often.
        self.stopped
            .iter()
            .for_each(|unit| drop(systemctl(&["reset-failed", unit])));
        let units = self.packages.iter().chain(&self.stopped).copied();
        systemctl(
            &["enable", "--now"]
                .into_iter()
                .chain(units)
                .collect::<Vec<_>>(),
        )?;
        Ok(&self.packages)
    }
}

fn refuse(too_old: Option<String>) -> Result<()> {
    too_old.map_or(Ok(()), |why| bail!("nothing was changed. {why}"))
}

/// Why the server that apt would install is too old.
fn old_package(program: &Program, too_old: fn(&str) -> Option<String>) -> Option<String> {
    let text = run(
        60,
        &["apt-cache", "show", "--no-all-versions", program.package],
    )
    .ok()?;
    let why = too_old(
        text.lines()
            .find_map(|line| line.strip_prefix("Version: "))?,
    )?;
    Some(format!("This system's package of {why}"))
}

/// Why the installed Prometheus is too old. If it does not run, its program is asked.
fn old_prometheus(config: &Config) -> Option<String> {
    let daemon = Daemon::find(&PROMETHEUS, config);
    if daemon.unit.pid.is_some() {
        return block_on(async { anyhow::Ok(too_old_server(&daemon.api()?).await) }).ok()?;
    }
    too_old(&version_of_program(&daemon)?)
}

fn old_alertmanager(config: &Config) -> Option<String> {
    let daemon = Daemon::find(&ALERTMANAGER, config);
    if daemon.unit.pid.is_none() {
        return too_old_alertmanager(&version_of_program(&daemon)?);
    }
    let about: About = daemon.json(STATUS).ok()?;
    too_old_alertmanager(about.version_info.get("version")?)
}

/// What the program of a service says for `--version`, from the number on.
fn version_of_program(daemon: &Daemon) -> Option<String> {
    let start = daemon.unit.property("ExecStart")?;
    let program = start
        .split(' ')
        .find_map(|word| word.strip_prefix("path="))
        .filter(|path| path.ends_with(daemon.program.prefix))?;
    let said = run(20, &[program, "--version"]).ok()?;
    Some(said.split_once(", version ")?.1.to_owned())
}

//! The Prometheus and the Alertmanager of this machine. Their files and addresses are read from the
//! flags of the running process, so it does not matter whether those come from `/etc/default`, a
//! drop-in or a unit of the user.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, bail};
use gjallarhorn_daemon::api::prometheus_pages::Page;
use gjallarhorn_daemon::api::{Api, WrongStatus, within};
use gjallarhorn_daemon::config::{Access, Config};
use gjallarhorn_daemon::names::local_address;
use gjallarhorn_service::runtime::block_on;
use gjallarhorn_setup::yaml;
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use serde::de::DeserializeOwned;
use url::Url;
use yaml_serde::Value;

use super::program::{PROMETHEUS, Program};
use super::{File, Reader, first_files, network, pair_access};
use crate::stack::system::{CommandLine, Unit, until};

/// What to read if this machine is not as `setup` needs it.
pub(super) const BY_HAND: &str = "Run `setup` without hosts, and see \"By hand\" in docs/install.md (/usr/share/doc/gjallarhorn-router)";
/// How many seconds a server may take to start, and to reload. A Raspberry Pi replays its log for a
/// minute or two.
const START: u64 = 180;
const RELOAD: u64 = 60;

/// One of them.
#[derive(Clone, Debug)]
pub(super) struct Daemon {
    pub(super) program: &'static Program,
    /// Without a process only in a dry run.
    pub(super) unit: Unit,
    /// Its configuration file.
    pub(super) file: PathBuf,
    /// The command that checks such a file.
    pub(super) check: Vec<String>,
    /// The group that it runs as.
    pub(super) group: u32,
    /// Where this machine reaches it.
    pub(super) url: String,
    access: Access,
    pub(super) command: CommandLine,
}

impl Daemon {
    /// The running server, or else the one that Debian's package will be.
    pub(super) fn find(program: &'static Program, config: &Config) -> Daemon {
        let unit = Unit::find(program.units).unwrap_or(Unit {
            name: program.units[0],
            pid: None,
        });
        let (process, command) = (unit.process(), unit.command_line());
        let (exe, cwd) = (
            fs::read_link(process.join("exe")).ok(),
            fs::read_link(process.join("cwd")).ok(),
        );
        let folder = exe
            .as_deref()
            .and_then(Path::parent)
            .unwrap_or(Path::new("/usr/bin"));
        // Only Debian's builds look in /etc.
        let usual = format!(
            "{}{}.yml",
            if folder == "/usr/bin" {
                "/etc/prometheus/"
            } else {
                ""
            },
            program.prefix
        );
        let file = cwd
            .unwrap_or_else(|| "/".into())
            .join(command.value("--config.file").unwrap_or(&usual));
        let mut check: Vec<String> = program
            .check
            .iter()
            .map(|word| (*word).to_owned())
            .collect();
        if folder.join(&check[0]).exists() {
            check[0] = folder.join(&check[0]).display().to_string();
        }
        let (named, access) = if program.port == PROMETHEUS.port {
            (config.prometheus.as_slice(), &config.prometheus_access)
        } else {
            (&config.alertmanagers[..], &config.alertmanager_access)
        };
        let found = url(&command, program.port);
        let is_same = |url: &&String| {
            network::address(url)
                .zip(network::address(&found))
                .is_some_and(|(one, other)| network::is_same(&one, &other))
        };
        // The name of this machine does not lead to a server on 127.0.0.1, but TLS may need it.
        let is_usable = |url: &&String| !command.is_on_loopback() || !url.starts_with("http://");
        let url = named
            .iter()
            .filter(is_usable)
            .find(is_same)
            .cloned()
            .unwrap_or(found);
        let group = fs::metadata(&process).map_or(0, |process| process.gid());
        Daemon {
            program,
            unit,
            file,
            check,
            group,
            url,
            access: access.clone(),
            command,
        }
    }

    /// The same, once it answers.
    ///
    /// # Errors
    /// It does not run, or does not answer.
    pub(super) fn ready(program: &'static Program, config: &Config) -> Result<Daemon> {
        let mut last = anyhow!("it does not run");
        let ended = until(START, || {
            let daemon = Daemon::find(program, config);
            if daemon.unit.pid.is_none() {
                return Some((daemon, false));
            }
            let Err(error) = daemon.get("/-/ready") else {
                return Some((daemon, true));
            };
            // Only a server that starts is worth the wait.
            let is_final = matches!(WrongStatus::of(&error), Some(400..500));
            last = error;
            is_final.then_some((daemon, false))
        });
        let (name, prefix) = (program.name, program.prefix);
        match ended.unwrap_or_else(|| (Daemon::find(program, config), false)) {
            (daemon, true) if daemon.is_own_process() => Ok(daemon),
            (daemon, true) => bail!(
                "{} starts {name} through another program or in a container, so its files are not known here. {BY_HAND}",
                daemon.unit.name
            ),
            (daemon, false) if daemon.unit.pid.is_none() => {
                bail!("{name} does not run. {}", daemon.log())
            }
            (daemon, false) => bail!(
                "{name} does not answer: {last:#}. If it has TLS or a password, write its URL and `{prefix}_access` into router.yaml. {}",
                daemon.log()
            ),
        }
    }

    /// Whether the main process of the service is the server itself, which takes the signal to
    /// reload.
    fn is_own_process(&self) -> bool {
        let program = self
            .command
            .0
            .first()
            .and_then(|path| path.rsplit('/').next());
        program.is_some_and(|name| name.contains(self.program.prefix)) && self.file.exists()
    }

    /// `HOST:PORT`.
    pub(super) fn address(&self) -> String {
        network::address(&self.url).unwrap_or_default()
    }

    /// The path before those of its API, without a slash at the end.
    pub(super) fn path(&self) -> String {
        Url::parse(&self.url)
            .map(|url| url.path().trim_end_matches('/').to_owned())
            .unwrap_or_default()
    }

    /// Whether it has no TLS, and no password but the one that `setup` gives a pair.
    pub(super) fn is_plain(&self) -> bool {
        let is_known =
            self.access.secret_files().next().is_none() || pair_access::is_used(&self.access);
        self.url.starts_with("http://") && is_known
    }

    /// Its configuration, as yet unchanged, and what it says. `about` stands for the diff while the
    /// file has no line of a person.
    pub(super) fn configuration(
        &self,
        reader: Reader,
        about: &'static str,
    ) -> Result<(File, Value)> {
        let mut file = File::shared(&self.file, reader, &self.check)?;
        (file.about, file.needs_diff) = (about, !first_files::is_one(file.text()));
        let tree = yaml::tree(file.text()).with_context(|| self.file.display().to_string())?;
        Ok((file, tree))
    }

    /// A file beside its configuration.
    pub(super) fn beside(&self, name: &str) -> PathBuf {
        self.file.with_file_name(name)
    }

    pub(super) fn log(&self) -> String {
        format!("Its log: journalctl -u {} -n 20", self.unit.name)
    }

    pub(super) fn api(&self) -> Result<Api> {
        Api::connect(&self.url, &self.access, within(20))
    }

    fn get(&self, path: &str) -> Result<String> {
        block_on(self.api()?.text(path))
    }

    pub(super) fn json<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        block_on(self.api()?.json(path))
    }

    pub(super) fn ask<P: Page>(&self) -> Result<P> {
        block_on(self.api()?.ask())
    }

    /// Makes it read its files, and waits for the result. `systemctl reload` would not, and not
    /// every unit has it.
    ///
    /// # Errors
    /// It refuses them, or does not say.
    pub(super) fn reload(&self) -> Result<()> {
        let (name, prefix) = (self.program.name, self.program.prefix);
        let state = || {
            let page = self.get("/metrics").ok()?;
            let value =
                |name| network::sample(&page, &format!("{prefix}_config_last_reload_{name}"));
            Some((
                value("successful")? > 0.0,
                value("success_timestamp_seconds")?,
            ))
        };
        let (had_worked, before) =
            state().with_context(|| format!("{name} does not answer. {}", self.log()))?;
        let pid = Unit::find(&[self.unit.name])
            .and_then(|unit| unit.pid)
            .with_context(|| format!("{name} does not run"))?;
        kill(Pid::from_raw(pid), Signal::SIGHUP).with_context(|| format!("reload {name}"))?;
        let result = until(RELOAD, || {
            let (has_worked, time) = state()?;
            (time > before || (had_worked && !has_worked)).then_some(has_worked)
        });
        match result {
            Some(true) => Ok(()),
            // The metrics show a refusal only if the reload before it worked. Here they would have
            // shown one.
            None if had_worked => {
                bail!(
                    "{name} has not finished loading its configuration after {RELOAD} seconds. {}",
                    self.log()
                )
            }
            _ => bail!("{name} did not accept its configuration. {}", self.log()),
        }
    }
}

/// The URL that follows from the flags.
fn url(command: &CommandLine, port: u16) -> String {
    let usual = format!(":{port}");
    let listen = command.value("--web.listen-address").unwrap_or(&usual);
    let (host, port) = listen.rsplit_once(':').unwrap_or_default();
    let address = local_address(host, port);
    let external = command
        .value("--web.external-url")
        .and_then(|url| Url::parse(url).ok());
    let path = command
        .value("--web.route-prefix")
        .or(external.as_ref().map(Url::path))
        .unwrap_or_default();
    format!("http://{address}/{}", path.trim_matches('/'))
        .trim_end_matches('/')
        .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_url_follows_from_the_flags() {
        for (flags, wanted) in [
            ("", "http://127.0.0.1:9090"),
            ("--web.listen-address=0.0.0.0:9091", "http://127.0.0.1:9091"),
            (
                "--web.listen-address [::1]:1 --web.external-url https://a/b/",
                "http://[::1]:1/b",
            ),
            (
                "--web.external-url=https://a/b --web.route-prefix=/",
                "http://127.0.0.1:9090",
            ),
        ] {
            assert_eq!(
                url(
                    &CommandLine(flags.split(' ').map(str::to_owned).collect()),
                    9090
                ),
                wanted
            );
        }
    }
}

//! Writes the files and reloads their readers, or puts everything back.
//!
//! Each file is replaced at once, after the files that it names, and a configuration only after its server's own tool has accepted it.
//! So all servers can start at any moment.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, anyhow};

use super::daemon::{ALERTMANAGER, Daemon, PROMETHEUS, Program};
use super::plan::{File, Reader};
use super::show::without_secrets;
use crate::config::Config;
use crate::serve::reload::{DEFAULT_FILE, Source};
use crate::terminal::print;
use crate::verbs::setup::{disk, service};
use crate::verbs::system::{self, Unit, systemctl};

/// The services that read the files.
#[derive(Clone, Copy, Debug)]
pub(super) struct Services<'a> {
    /// The router's file.
    pub(super) config_file: &'a Path,
}

/// A change that failed.
#[derive(Debug)]
pub(super) struct Failed {
    pub(super) error: anyhow::Error,
    /// Whether all files are as they were.
    pub(super) is_restored: bool,
}

impl Services<'_> {
    /// Changes the files in their order, and reloads these readers.
    pub(super) fn change(self, files: &[File], readers: &BTreeSet<Reader>) -> Result<(), Failed> {
        let mut reloaded = Vec::new();
        let done = files.iter().try_for_each(write).and_then(|()| {
            readers.iter().try_for_each(|reader| {
                reloaded.push(*reader);
                self.reload(*reader)
            })
        });
        let Err(error) = done else { return Ok(()) };
        print("This failed, so the files are restored.\n");
        let is_changed = |file: &&File| !disk::read(&file.path).is_ok_and(|now| now == file.old);
        if let Err(second) = files.iter().rev().filter(is_changed).try_for_each(|file| file.write(file.old.as_deref()))
        {
            let error = anyhow!(
                "{error:#}\nNot everything could be restored: {second:#}\nTry: sudo gjallarhorn-router setup --undo"
            );
            return Err(Failed { error, is_restored: false });
        }
        for error in reloaded.into_iter().filter_map(|reader| self.reload(reader).err()) {
            print(&format!("With the old files too: {error:#}\n"));
        }
        Err(Failed { error: anyhow!("{error:#}\nAll files are as they were before."), is_restored: true })
    }

    /// The router's configuration as it is now. It has the passwords of Prometheus and Alertmanager.
    fn config(self) -> Result<Config> {
        let path = self.config_file.exists().then(|| self.config_file.to_owned());
        Source { path, ..Source::default() }.read().map_err(|error| anyhow!("{error}"))
    }

    fn reload(self, reader: Reader) -> Result<()> {
        match reader {
            Reader::Systemd => systemctl(&["daemon-reload"]).map(drop),
            Reader::Router if self.config_file == DEFAULT_FILE && Unit::find(&[service::UNIT]).is_some() => {
                // Several runs in a row must not count as a service that keeps failing.
                let _ = systemctl(&["reset-failed", service::UNIT]);
                service::restart(&self.config()?)
            }
            Reader::PrometheusFlags => self.restart_daemon(&PROMETHEUS),
            Reader::AlertmanagerFlags => self.restart_daemon(&ALERTMANAGER),
            Reader::Alertmanager => self.reload_daemon(&ALERTMANAGER),
            Reader::Prometheus => self.reload_daemon(&PROMETHEUS),
            Reader::Grafana => match Unit::find(&["grafana-server.service", "grafana.service"]) {
                Some(Unit { name, pid: Some(_) }) => {
                    systemctl(&["restart", name]).map(|_| print("Grafana was restarted\n"))
                }
                _ => Ok(()),
            },
            Reader::Router | Reader::Discovery => Ok(()),
        }
    }

    fn restart_daemon(self, program: &'static Program) -> Result<()> {
        let Some(Unit { name, .. }) = Unit::find(program.units) else { return Ok(()) };
        let _ = systemctl(&["reset-failed", name]);
        systemctl(&["restart", name])?;
        Daemon::ready(program, &self.config()?).map(|_| print(&format!("{} was restarted\n", program.name)))
    }

    fn reload_daemon(self, program: &'static Program) -> Result<()> {
        if Unit::find(program.units).is_some_and(|unit| unit.pid.is_some()) {
            Daemon::ready(program, &self.config()?)?.reload()?;
            print(&format!("{} has loaded its configuration\n", program.name));
        }
        Ok(())
    }
}

fn write(file: &File) -> Result<()> {
    if disk::read(&file.path)? != file.old {
        return Err(anyhow!("{} was changed by somebody else in the meantime", file.path.display()));
    }
    // After `apt purge prometheus` there is nothing to check with.
    if let Some(text) = file.new.as_deref().filter(|_| file.check.first().is_some_and(|tool| has_tool(tool))) {
        // Beside the file, because paths in it may be relative.
        let draft = disk::write_draft(&file.path, text, file.rights)
            .with_context(|| format!("write beside {}", file.path.display()))?;
        let checked = check(file, &draft);
        let _ = fs::remove_file(draft);
        checked?;
        let tool = file.check[0].rsplit('/').next().unwrap_or_default();
        print(&format!("{tool} accepts the new {}\n", file.path.display()));
    }
    file.write(file.new.as_deref())
}

/// Whether a program is installed.
pub(super) fn has_tool(tool: &str) -> bool {
    system::run(60, &[tool, "--version"]).is_ok()
}

/// Lets the tool of a file check the text at this path.
pub(super) fn check(file: &File, path: &Path) -> Result<()> {
    let command = [&file.check[..], &[path.display().to_string()]].concat();
    system::run(300, &command).map(drop).map_err(|error| anyhow!(without_secrets(&error.to_string(), file)))
}

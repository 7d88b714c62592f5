//! Makes the services read their changed files.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Result;
use gjallarhorn_daemon::config::source::DEFAULT_FILE;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_setup::apply::{self, Failed};

use super::daemon::Daemon;
use super::program::{ALERTMANAGER, PROMETHEUS, Program};
use super::{File, Reader};
use crate::setup::{files, service};
use crate::stack::system::{self, Unit, systemctl};

/// The services that read the files.
#[derive(Clone, Copy, Debug)]
pub(super) struct Services<'a> {
    /// The router's file.
    pub(super) config_file: &'a Path,
}

impl Services<'_> {
    /// Changes the files in their order, and reloads these readers.
    pub(super) fn change(self, files: &[File], readers: &BTreeSet<Reader>) -> Result<(), Failed> {
        apply::change(files, readers, |reader| self.reload(reader))
    }

    fn reload(self, reader: Reader) -> Result<()> {
        match reader {
            Reader::Systemd => systemctl(&["daemon-reload"]).map(drop),
            Reader::Router
                if self.config_file == DEFAULT_FILE && Unit::find(&[service::UNIT]).is_some() =>
            {
                service::restart(&files::config(self.config_file)?)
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
        let Some(Unit { name, .. }) = Unit::find(program.units) else {
            return Ok(());
        };
        system::restart(name)?;
        Daemon::ready(program, &files::config(self.config_file)?)
            .map(|_| print(&format!("{} was restarted\n", program.name)))
    }

    fn reload_daemon(self, program: &'static Program) -> Result<()> {
        if Unit::find(program.units).is_some_and(|unit| unit.pid.is_some()) {
            Daemon::ready(program, &files::config(self.config_file)?)?.reload()?;
            print(&format!("{} has loaded its configuration\n", program.name));
        }
        Ok(())
    }
}

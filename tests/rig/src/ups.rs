//! A UPS that exists only for Network UPS Tools: its real server, with its driver for tests.

use std::path::Path;

use anyhow::Result;
use nix::sys::signal::Signal;
use tempfile::TempDir;

use crate::peer::Package;
use crate::place::{free_port, temporary};
use crate::process::{Program, Running};

/// A UPS called `rack`.
#[derive(Debug)]
pub struct Ups {
    /// The port of its server on loopback.
    pub port: u16,
    driver: Running,
    _server: Running,
    folder: TempDir,
}

/// The driver reads the state from a file again and again.
const DRIVER: &str =
    "[rack]\ndriver = dummy-ups\nport = rack.dev\nmode = dummy-loop\npollinterval = 1\n";

impl Ups {
    /// Starts one that is on mains. The server needs a moment until it has data.
    ///
    /// # Errors
    /// When a program cannot be started.
    pub fn start() -> Result<Ups> {
        Ups::start_on(free_port()?)
    }

    /// Like [`Ups::start`], with this port.
    ///
    /// # Errors
    /// When a program cannot be started.
    pub fn start_on(port: u16) -> Result<Ups> {
        let (nut, folder) = (Package::unpack("nut-server")?, temporary()?);
        set(folder.path(), "OL", 90)?;
        std::fs::write(folder.path().join("ups.conf"), DRIVER)?;
        std::fs::write(
            folder.path().join("upsd.conf"),
            format!("MAXAGE 2\nLISTEN 127.0.0.1 {port}\n"),
        )?;
        std::fs::write(folder.path().join("upsd.users"), "")?;
        let driver = program(&nut, folder.path(), "dummy-ups")
            .args(["-a", "rack"])
            .start()?;
        let server = program(&nut, folder.path(), "upsd").start()?;
        Ok(Ups {
            port,
            driver,
            _server: server,
            folder,
        })
    }

    /// Its address, as the programs of NUT take it.
    #[must_use]
    pub fn address(&self) -> String {
        format!("rack@127.0.0.1:{}", self.port)
    }

    /// Changes its status, such as `OB DISCHRG`.
    ///
    /// # Errors
    /// When the file cannot be written.
    pub fn set_status(&self, status: &str) -> Result<()> {
        self.set_with_charge(status, 90)
    }

    /// Changes its status, and the charge of its battery in percent.
    ///
    /// # Errors
    /// When the file cannot be written.
    pub fn set_with_charge(&self, status: &str, charge: u8) -> Result<()> {
        set(self.folder.path(), status, charge)
    }

    /// Stops the driver like one whose UPS no longer answers.
    ///
    /// # Errors
    /// When it has ended already.
    pub fn hang_driver(&self) -> Result<()> {
        self.driver.signal(Signal::SIGSTOP)
    }

    /// Continues the driver: the UPS answers again.
    ///
    /// # Errors
    /// When it has ended already.
    pub fn continue_driver(&self) -> Result<()> {
        self.driver.signal(Signal::SIGCONT)
    }

    /// Ends the driver.
    ///
    /// # Errors
    /// When it cannot be killed.
    pub fn kill_driver(&mut self) -> Result<()> {
        self.driver.kill()
    }
}

fn set(folder: &Path, status: &str, charge: u8) -> Result<()> {
    let state =
        format!("ups.status: {status}\nbattery.charge: {charge}\nbattery.runtime: 1560\nTIMER 1\n");
    Ok(std::fs::write(folder.join("rack.dev"), state)?)
}

fn program(nut: &Package, folder: &Path, name: &str) -> Program {
    let program = Program::new(name, nut.file(&format!("lib/nut/{name}")))
        .args(["-F", "-u", "root"])
        .within(folder);
    let folders = ["NUT_CONFPATH", "NUT_STATEPATH", "NUT_ALTPIDPATH"];
    folders
        .into_iter()
        .fold(program, |program, name| program.env(name, folder))
        .env("LD_LIBRARY_PATH", nut.libraries())
}

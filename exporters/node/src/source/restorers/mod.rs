//! Finds everything that turns swap on at boot. Each kind is checked separately, so that a failure
//! does not affect the others.
//!
//! A new kind is a value of [`Restorer`] and a line in [`FINDERS`]; for the service of a package, a
//! line in [`services`] is enough. The current settings are read, because they apply at the *next*
//! boot, and not the units that generators made in `/run` at the last one.

mod dphys;
mod fstab;
mod gpt_auto;
mod rpi_swap;
mod services;
mod swap_unit;
mod zram_generator;

use gjallarhorn_host::root::Root;
use gjallarhorn_host::settings::SETTINGS_LIMIT;
use gjallarhorn_host::systemd::{Systemd, is_masked};
use gjallarhorn_service::Failure;

use crate::labels::Restorer;
use crate::parse::cmdline::Switches;
use crate::parse::unit;
use crate::swap_causes::Cause;

pub(crate) use services::calls_swapon;

#[cfg(test)]
mod tests;

/// The largest kernel command line.
const CMDLINE_LIMIT: usize = 16 * 1024;

/// The result for one restorer.
#[derive(Debug)]
pub(crate) struct Finding {
    /// The restorer.
    pub by: Restorer,
    /// One cause for each device that it will turn on at the next boot; empty if it will turn on
    /// none.
    pub causes: Result<Vec<Cause>, Failure>,
}

/// What the functions in [`FINDERS`] get.
struct Context<'r> {
    root: &'r Root,
    systemd: Result<Systemd<'r>, Failure>,
    switches: Switches,
}

type Find = fn(&Context<'_>) -> Result<Vec<Cause>, Failure>;

const FINDERS: &[(Restorer, Find)] = &[
    (Restorer::DphysSwapfile, dphys::find),
    (Restorer::RpiSwap, rpi_swap::find),
    (Restorer::ZramConfig, |context| {
        services::find(context, Restorer::ZramConfig)
    }),
    (Restorer::ZramTools, |context| {
        services::find(context, Restorer::ZramTools)
    }),
    (Restorer::ZramGenerator, zram_generator::find),
    (Restorer::Fstab, fstab::find),
    (Restorer::SwapUnit, swap_unit::find),
    (Restorer::GptAuto, gpt_auto::find),
    (Restorer::Swapspace, |context| {
        services::find(context, Restorer::Swapspace)
    }),
    (Restorer::Service, services::find_own),
];

/// Checks every restorer.
#[must_use]
pub(crate) fn find(root: &Root) -> Vec<Finding> {
    let switches = root
        .text("proc/cmdline", CMDLINE_LIMIT)
        .map(|text| Switches::parse(&text))
        .unwrap_or_default();
    let context = Context {
        root,
        systemd: Systemd::read(root),
        switches,
    };
    FINDERS
        .iter()
        .map(|(by, find)| Finding {
            by: *by,
            causes: find(&context),
        })
        .collect()
}

impl<'r> Context<'r> {
    /// The units that systemd will start.
    fn systemd(&self) -> Result<&Systemd<'r>, Failure> {
        self.systemd.as_ref().map_err(Failure::again)
    }

    /// Whether the swap unit of a path can be started: neither it nor the target that wants it is
    /// masked.
    fn can_start(&self, path: &str) -> Result<bool, Failure> {
        Ok(!is_masked(self.root, "swap.target")? && !is_masked(self.root, &unit::of_path(path))?)
    }

    /// Like [`Context::can_start`], for a device that zram-generator sets up.
    fn can_set_up(&self, zram: &str) -> Result<bool, Failure> {
        let service = format!("systemd-zram-setup@{zram}.service");
        Ok(self.can_start(&format!("/dev/{zram}"))? && !is_masked(self.root, &service)?)
    }
}

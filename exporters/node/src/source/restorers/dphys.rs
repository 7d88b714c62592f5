//! `dphys-swapfile`: a service that creates a swap file and turns it on, unless its size is set to
//! 0.

use gjallarhorn_host::root::absent_is;
use gjallarhorn_service::Failure;

use super::{Context, SETTINGS_LIMIT};
use crate::labels::Restorer;
use crate::parse::shell::variable;
use crate::swap_causes::{Activates, Cause};

pub(super) const UNIT: &str = "dphys-swapfile.service";
const SETTINGS: &str = "etc/dphys-swapfile";
const DEFAULT_FILE: &str = "/var/swap";

pub(super) fn find(context: &Context<'_>) -> Result<Vec<Cause>, Failure> {
    let Some(file) = context.systemd()?.starts_service(UNIT)? else {
        return Ok(Vec::new());
    };
    let settings = absent_is(String::new(), context.root.text(SETTINGS, SETTINGS_LIMIT))?;
    if variable(&settings, "CONF_SWAPSIZE") == Some("0") {
        return Ok(Vec::new());
    }
    let path = variable(&settings, "CONF_SWAPFILE")
        .filter(|path| path.starts_with('/'))
        .unwrap_or(DEFAULT_FILE);
    Ok(vec![Cause {
        by: Restorer::DphysSwapfile,
        activates: Activates::Device(path.to_owned()),
        file,
    }])
}

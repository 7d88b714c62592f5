//! Whether the kernel reports errors of ECC memory.

use gjallarhorn_host::root::{Root, absent_is};
use gjallarhorn_service::Failure;

use crate::parse::dmi;

/// The memory controllers with a driver (`mc0`, `mc1`), from the kernel's EDAC subsystem.
const CONTROLLERS: &str = "sys/devices/system/edac/mc";
/// What udev knows about the firmware's tables, for every user.
const FIRMWARE: &str = "run/udev/data/+dmi:id";
/// The largest file of udev: a few hundred bytes for each memory module.
const LIMIT_BYTES: usize = 256 * 1024;

/// Whether errors are reported; `None` if the memory has no ECC, or if that is unknown.
///
/// # Errors
/// A file exists and cannot be read.
pub(crate) fn is_ecc_reported(root: &Root) -> Result<Option<bool>, Failure> {
    if root
        .list(CONTROLLERS)?
        .iter()
        .any(|name| name.starts_with("mc"))
    {
        return Ok(Some(true));
    }
    let firmware = absent_is(String::new(), root.text(FIRMWARE, LIMIT_BYTES))?;
    Ok(dmi::has_ecc(&firmware).then_some(false))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::role::tests::{ECC, Host};

    #[test]
    fn memory_with_ecc_needs_a_driver() {
        let host = Host::new(&[("sys/devices/system/edac/mc/power/control", "auto\n")]);
        assert_eq!(is_ecc_reported(&host.root()).unwrap(), None);
        host.write(FIRMWARE, ECC);
        assert_eq!(is_ecc_reported(&host.root()).unwrap(), Some(false));
        host.write("sys/devices/system/edac/mc/mc0/mc_name", "F17h\n");
        assert_eq!(is_ecc_reported(&host.root()).unwrap(), Some(true));
    }
}

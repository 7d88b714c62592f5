//! The role's part of `setup`: the device of the firmware. Ubuntu gives it only to root, and so
//! does Raspberry Pi OS with some kernels. A rule of udev then gives it to the group video, which
//! the service is in.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_service::setup::{Groups, Right, Setup, SetupError, Step, current};

use crate::access;
use crate::parse::answer::Device;

/// The rule, below the root of the host. It comes after those of the distribution.
const RULE: &str = "etc/udev/rules.d/99-gjallarhorn-exporter.rules";
const HEAD: &str = "# Written by `gjallarhorn-exporter setup`, and deleted by `setup --undo`.\n";
const RELOAD: &str = "udevadm control --reload";

/// What the service needs on the host below `root`.
pub(crate) fn rights(root: &Path) -> Vec<Right> {
    let is_needed = access::device(&root.join("dev")) == Some(Device::Vcio);
    let why = "this kernel has no other device to ask the Pi's firmware";
    is_needed
        .then(|| Right::new("DeviceAllow=/dev/vcio r", why))
        .into_iter()
        .collect()
}

/// Writes the rule if the service needs one and it is not in effect, and deletes it if it is no
/// longer needed.
pub(crate) fn steps(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
    let root = setup.root;
    let Some(device) = access::device(&root.join("dev")).filter(|_| !setup.is_undo) else {
        return remove(setup);
    };
    let (path, text) = (
        root.join(RULE),
        format!("{HEAD}{}\n", access::udev_rule(device)),
    );
    if is_open(root, &root.join("dev").join(device.name())) {
        return if current(&path)?.as_ref() == Some(&text) {
            Ok(Vec::new())
        } else {
            remove(setup)
        };
    }
    setup.print(&format!(
        "\nThe service may not open /dev/{}, so it cannot see whether the CPU is throttled.{} The device gets a udev rule.\n",
        device.name(),
        access::warning(device).map(|warning| format!(" {warning}")).unwrap_or_default(),
    ))?;
    let trigger = format!("udevadm trigger --settle --name-match={}", device.name());
    Ok(vec![
        Step::Write(path, text),
        Step::run(RELOAD),
        Step::run(trigger),
    ])
}

/// Deletes the rule, if there is one.
fn remove(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
    let path = setup.root.join(RULE);
    if current(&path)?.is_none() {
        return Ok(Vec::new());
    }
    let about = format!(
        "{} will be deleted. The device keeps its group until the next boot.\n",
        path.display()
    );
    setup.print(&if setup.is_undo {
        about + "\n"
    } else {
        format!("\n{about}")
    })?;
    Ok(vec![Step::Delete(path), Step::run(RELOAD)])
}

/// Whether the group video may read the device.
fn is_open(root: &Path, device: &Path) -> bool {
    let Ok(found) = fs::metadata(device) else {
        return false;
    };
    if found.is_dir() {
        // A recording.
        return !device.join("open").exists();
    }
    if Groups::read(root).id("video") == Some(found.gid()) {
        found.mode() & 0o040 != 0
    } else {
        found.mode() & 0o004 != 0
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt as _;

    use gjallarhorn_service::testing::with_setup;

    use super::*;

    /// Creates a device, of the group video or of another one.
    fn device(root: &Path, name: &str, mode: u32, is_video: bool) {
        let path = root.join("dev").join(name);
        ["dev", "etc"]
            .iter()
            .for_each(|folder| fs::create_dir_all(root.join(folder)).unwrap());
        fs::write(&path, "").unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(mode)).unwrap();
        let group = fs::metadata(&path).unwrap().gid() + u32::from(!is_video);
        fs::write(root.join("etc/group"), format!("video:x:{group}:\n")).unwrap();
    }

    /// The calls of `udevadm` after the change has been made.
    fn set_up(root: &Path) -> Vec<String> {
        let steps = with_setup(root, "", steps).0.unwrap();
        steps
            .iter()
            .filter(|step| step.command().is_none())
            .for_each(|step| step.apply().unwrap());
        steps
            .iter()
            .filter_map(Step::command)
            .map(str::to_owned)
            .collect()
    }

    #[test]
    fn a_device_that_the_service_may_not_open_gets_a_rule() {
        for (name, mode, is_video, is_needed) in [
            ("vcio", 0o600, false, true),
            ("vcio", 0o600, true, true),
            ("vcio", 0o660, false, true),
            ("vcio", 0o660, true, false),
            ("vcio", 0o666, false, false),
            ("vcio_gencmd", 0o600, false, true),
            ("vcio_gencmd", 0o660, true, false),
        ] {
            let host = tempfile::tempdir().unwrap();
            device(host.path(), name, mode, is_video);
            let applied = set_up(host.path())
                .contains(&format!("udevadm trigger --settle --name-match={name}"));
            let rule = current(&host.path().join(RULE))
                .unwrap()
                .unwrap_or_default();
            let written = rule.ends_with(&format!(
                "\nKERNEL==\"{name}\", GROUP=\"video\", MODE=\"0660\"\n"
            ));
            assert_eq!(
                (written, applied),
                (is_needed, is_needed),
                "{name} {mode:o} {is_video}"
            );
        }
    }

    #[test]
    fn the_rule_stays_until_the_kernel_has_the_safer_device() {
        let host = tempfile::tempdir().unwrap();
        device(host.path(), "vcio", 0o600, false);
        assert_eq!(set_up(host.path()).len(), 2);
        assert_eq!(set_up(host.path()).len(), 2, "the rule had no effect yet");
        device(host.path(), "vcio", 0o660, true);
        assert_eq!(
            (set_up(host.path()).len(), host.path().join(RULE).exists()),
            (0, true)
        );
        device(host.path(), "vcio_gencmd", 0o660, true);
        assert_eq!(
            (set_up(host.path()).len(), host.path().join(RULE).exists()),
            (1, false)
        );
    }
}

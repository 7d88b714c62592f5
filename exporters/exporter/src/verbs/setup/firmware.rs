//! The device of a Raspberry Pi's firmware. Ubuntu gives it only to root, and so does Raspberry Pi OS with some kernels. A rule of udev
//! then gives it to the group video, which the service is in.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};
use gjallarhorn_role_pi::access;

use super::{Change, current, indented, rights};

/// The rule, below the root of the host. It comes after those of the distribution.
const RULE: &str = "etc/udev/rules.d/99-gjallarhorn-exporter.rules";
const HEAD: &str = "# Written by `gjallarhorn-exporter setup`, and deleted by `setup --undo`.\n";

/// The change of the rule, if the service needs one and it is not in effect, or if it is no longer needed.
pub(super) fn change(root: &Path) -> anyhow::Result<Option<Change>> {
    let Some(device) = access::device(&root.join("dev")) else { return remove(root) };
    let (path, text) = (root.join(RULE), format!("{HEAD}{}\n", access::udev_rule(device)));
    if is_open(root, &root.join("dev").join(device.name())) {
        return if current(&path)?.as_ref() == Some(&text) { Ok(None) } else { remove(root) };
    }
    let about = format!(
        "The service may not open /dev/{}, so it cannot see whether the CPU is throttled.{} {} will be:\n\n{}",
        device.name(),
        access::warning(device).map(|warning| format!(" {warning}")).unwrap_or_default(),
        path.display(),
        indented(&text)
    );
    Ok(Some(Change { path, text: Some(text), about }))
}

/// The removal of the rule, if there is one.
pub(super) fn remove(root: &Path) -> anyhow::Result<Option<Change>> {
    let path = root.join(RULE);
    let about = format!("{} will be deleted. The device keeps its group until the next boot.\n", path.display());
    Ok(current(&path)?.map(|_| Change { path, text: None, about }))
}

/// Whether the group video may read the device.
fn is_open(root: &Path, device: &Path) -> bool {
    let Ok(found) = fs::metadata(device) else { return false };
    if found.is_dir() {
        // A recording.
        return !device.join("open").exists();
    }
    if rights::group_id(root, "video") == Some(found.gid()) {
        found.mode() & 0o040 != 0
    } else {
        found.mode() & 0o004 != 0
    }
}

/// The arguments of each call of `udevadm` that these changes need.
pub(super) fn commands(root: &Path, changes: &[Change]) -> Vec<String> {
    let Some(change) = changes.iter().find(|change| change.path == root.join(RULE)) else { return Vec::new() };
    let device = change.text.as_ref().and_then(|_| access::device(&root.join("dev")));
    let apply = device.map(|device| format!("trigger --settle --name-match={}", device.name()));
    std::iter::once("control --reload".to_owned()).chain(apply).collect()
}

/// Applies a changed rule to the device.
pub(super) fn apply(root: &Path, changes: &[Change]) -> anyhow::Result<()> {
    for arguments in commands(root, changes) {
        let output = Command::new("udevadm").args(arguments.split(' ')).output().context("cannot start udevadm")?;
        let error = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "`udevadm {arguments}` failed: {}", error.trim());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    /// Creates a device, of the group video or of another one.
    fn device(root: &Path, name: &str, mode: u32, is_video: bool) {
        let path = root.join("dev").join(name);
        ["dev", "etc"].iter().for_each(|folder| fs::create_dir_all(root.join(folder)).unwrap());
        fs::write(&path, "").unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(mode)).unwrap();
        let group = fs::metadata(&path).unwrap().gid() + u32::from(!is_video);
        fs::write(root.join("etc/group"), format!("video:x:{group}:\n")).unwrap();
    }

    /// The calls of `udevadm` after the change has been made.
    fn set_up(root: &Path) -> Vec<String> {
        let changes = Vec::from_iter(change(root).unwrap());
        changes.iter().for_each(|change| change.apply().unwrap());
        commands(root, &changes)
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
            let applied = set_up(host.path()).contains(&format!("trigger --settle --name-match={name}"));
            let rule = current(&host.path().join(RULE)).unwrap().unwrap_or_default();
            let written = rule.ends_with(&format!("\nKERNEL==\"{name}\", GROUP=\"video\", MODE=\"0660\"\n"));
            assert_eq!((written, applied), (is_needed, is_needed), "{name} {mode:o} {is_video}");
        }
    }

    #[test]
    fn the_rule_stays_until_the_kernel_has_the_safer_device() {
        let host = tempfile::tempdir().unwrap();
        device(host.path(), "vcio", 0o600, false);
        assert_eq!(set_up(host.path()).len(), 2);
        assert_eq!(set_up(host.path()).len(), 2, "the rule had no effect yet");
        device(host.path(), "vcio", 0o660, true);
        assert_eq!((set_up(host.path()).len(), host.path().join(RULE).exists()), (0, true));
        device(host.path(), "vcio_gencmd", 0o660, true);
        assert_eq!((set_up(host.path()).len(), host.path().join(RULE).exists()), (1, false));
    }
}

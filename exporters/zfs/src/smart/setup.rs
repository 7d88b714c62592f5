//! The role's part of `setup`: turns off the smartd that our package has brought, and says if
//! smartctl is missing. The package enables the timer, so `--undo` leaves that on.

use gjallarhorn_service::setup::{Setup, SetupError, Step};

use super::smartd;
use super::timer::{NO_SMARTCTL, has_disks, is_enabled};

const PROGRAMS: [&str; 4] = ["usr/sbin", "usr/bin", "usr/local/sbin", "sbin"];
/// With this file, a smartd that runs was turned on again by the owner.
const TURNED_OFF: &str = "var/lib/gjallarhorn-smart/smartd-turned-off";
const SMARTD: &str =
    "smartd came with the exporter, which does not need it. It can wake disks or keep them awake.";

pub(super) fn steps(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
    if setup.is_undo {
        return undo(setup);
    }

    let has_smartctl = PROGRAMS
        .iter()
        .any(|folder| setup.root.join(folder).join("smartctl").exists());
    if !has_smartctl && has_disks(setup.root) {
        setup.print(&format!(
            "\nThe health of the disks is not watched: {NO_SMARTCTL}\n"
        ))?;
    }

    let mut steps = turn_off_smartd(setup)?;
    if setup.requested.contains(&"smart") && !is_enabled(setup.root) {
        setup.print("\ngjallarhorn-smart.timer will be started.\n")?;
        // The first run ends before the exporter is restarted, so that it finds the file.
        steps.push(Step::Run {
            command: "systemctl start gjallarhorn-smart.service".to_owned(),
            advice: Some("Its log: journalctl -u gjallarhorn-smart.service -n 20".to_owned()),
        });
        steps.push(Step::run("systemctl enable --now gjallarhorn-smart.timer"));
    }
    Ok(steps)
}

fn turn_off_smartd(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
    let note = setup.root.join(TURNED_OFF);
    if note.exists() || !smartd::runs_because_of_us(setup.root) {
        return Ok(Vec::new());
    }
    if !setup.may_ask {
        setup.print(&format!("\n{SMARTD} It will be turned off.\n"))?;
    } else if !setup.confirm(&format!("\n{SMARTD} Turn it off?"), true)? {
        return Ok(Vec::new());
    }
    Ok(vec![
        Step::Write(note, "`setup` has turned smartd off.\n".to_owned()),
        Step::run("systemctl disable --now smartmontools.service"),
    ])
}

fn undo(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
    let note = setup.root.join(TURNED_OFF);
    if !note.exists() {
        return Ok(Vec::new());
    }
    let mut steps = Vec::new();
    if setup.root.join("usr/sbin/smartd").exists() {
        setup.print("smartd will be turned on again.\n")?;
        // Without waiting: smartd fails on a host that has no disk for it.
        steps.push(Step::run(
            "systemctl enable --now --no-block smartmontools.service",
        ));
    }
    steps.push(Step::Delete(note));
    Ok(steps)
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::symlink;
    use std::path::Path;

    use gjallarhorn_service::testing::with_setup;
    use tempfile::TempDir;

    use super::*;

    const OFF: &str = "systemctl disable --now smartmontools.service";
    const STATUS: &str = "Package: gjallarhorn-exporter\nStatus: install ok installed\nRecommends: dbus, smartmontools\n\n\
                          Package: gsmartcontrol\nStatus: deinstall ok config-files\nDepends: smartmontools\n\n";

    fn write(root: &Path, path: &str, text: &str) {
        let path = root.join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn enable(root: &Path, target: &str, unit: &str) {
        write(root, unit, "");
        let folder = root.join(format!("etc/systemd/system/{target}.target.wants"));
        fs::create_dir_all(&folder).unwrap();
        symlink(root.join(unit), folder.join(unit)).unwrap();
    }

    /// Debian after `apt install gjallarhorn-exporter`.
    fn installed() -> TempDir {
        let host = tempfile::tempdir().unwrap();
        for (path, text) in [
            ("sys/class/block/sda", ""),
            ("usr/sbin/smartctl", ""),
            ("usr/sbin/smartd", ""),
            ("etc/smartmontools/run.d/10mail", ""),
            ("etc/default/smartmontools", "#smartd_opts=\"\"\n"),
            (
                "etc/smartd.conf",
                "# Sample\n\nDEVICESCAN -d removable -n standby -m root -M exec /usr/share/smartmontools/smartd-runner\n",
            ),
            (
                "var/lib/apt/extended_states",
                "Package: smartmontools\nArchitecture: amd64\nAuto-Installed: 1\n\n",
            ),
            ("var/lib/dpkg/status", STATUS),
        ] {
            write(host.path(), path, text);
        }
        enable(host.path(), "multi-user", "smartmontools.service");
        host
    }

    /// The commands after a flag, or after an answer, and what was printed. Files are changed.
    fn run(root: &Path, input: &str) -> (Vec<String>, String) {
        let (steps, printed) = with_setup(root, input, |setup| {
            (setup.may_ask, setup.is_undo) = (!input.starts_with("--"), input == "--undo");
            setup.requested = if input == "--smart" { &["smart"] } else { &[] };
            steps(setup).unwrap()
        });
        let mut commands = Vec::new();
        for step in steps {
            match step.command() {
                Some(command) => commands.push(command.to_owned()),
                None => step.apply().unwrap(),
            }
        }
        (commands, printed)
    }

    #[test]
    fn our_smartd_is_turned_off_once_and_undo_turns_it_on() {
        let host = installed();
        enable(host.path(), "timers", "gjallarhorn-smart.timer");
        let on = "systemctl enable --now --no-block smartmontools.service";
        let commands = ["n\n", "--undo", "\n", "--yes", "--undo", "--yes"]
            .map(|input| run(host.path(), input).0.concat());
        assert_eq!(commands, ["", "", OFF, "", on, OFF]);
    }

    #[test]
    fn the_smartd_of_the_owner_or_of_another_package_is_left_alone() {
        let proxmox = format!(
            "{STATUS}Package: libpve-storage-perl\nStatus: install ok installed\nDepends: perl, smartmontools (>= 7)\n"
        );
        for (path, text) in [
            ("etc/smartd.conf", "DEVICESCAN -s S/../.././02\n"),
            ("etc/default/smartmontools", "smartd_opts=\"-i 60\"\n"),
            ("etc/smartmontools/run.d/20phone", ""),
            ("etc/systemd/system/smartmontools.service.d/vm.conf", ""),
            (
                "var/lib/apt/extended_states",
                "Package: dbus\nAuto-Installed: 1\n\nPackage: smartmontools\nAuto-Installed: 0\n",
            ),
            ("var/lib/dpkg/status", &proxmox),
        ] {
            let host = installed();
            write(host.path(), path, text);
            assert_eq!(run(host.path(), "--yes"), Default::default(), "{path}");
        }
    }

    #[test]
    fn only_the_flag_starts_a_disabled_timer_and_a_missing_smartctl_is_named() {
        let host = tempfile::tempdir().unwrap();
        let root = host.path();
        assert_eq!(run(root, "\n"), Default::default());

        write(root, "sys/class/block/sda", "");
        let (commands, printed) = run(root, "\n");
        assert!(commands.is_empty() && printed.ends_with("apt install smartmontools\n"));

        assert_eq!(run(root, "--smart").0.len(), 2);
        enable(root, "timers", "gjallarhorn-smart.timer");
        assert_eq!(run(root, "--smart").0.len(), 0);
    }
}

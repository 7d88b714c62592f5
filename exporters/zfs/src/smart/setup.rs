//! The role's part of `setup`: offers the timer that reads the health of the disks. It runs as
//! root, so it is never started without being asked for.

use std::path::Path;

use gjallarhorn_service::setup::{Setup, SetupError, Step};

use super::readings::FILE;
use super::timer::has_disks;

const TIMER: &str = "gjallarhorn-smart.timer";
const SERVICE: &str = "gjallarhorn-smart.service";
/// The link that `systemctl enable` makes, below the root of the host.
const ENABLED: &str = "etc/systemd/system/timers.target.wants/gjallarhorn-smart.timer";
const UNITS: [&str; 3] = [
    "etc/systemd/system",
    "usr/lib/systemd/system",
    "lib/systemd/system",
];
const PROGRAMS: [&str; 4] = ["usr/sbin", "usr/bin", "usr/local/sbin", "sbin"];
const OFFER: &str = "A timer can read the health of the disks (SMART) every 10 minutes. It runs smartctl as root, without network, \
                     and leaves\nsleeping disks alone.";

/// Says or asks what to do with the timer.
pub(super) fn steps(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
    let root = setup.root;
    let is_enabled = root.join(ENABLED).is_symlink();
    let is_requested = setup.requested.contains(&"smart");
    if setup.is_undo && is_enabled {
        setup.print(&format!("{TIMER} will be stopped, and /{FILE} deleted.\n"))?;
        return Ok(vec![
            systemctl("disable --now", TIMER),
            systemctl("stop", SERVICE),
            Step::Delete(root.join(FILE)),
        ]);
    }
    if setup.is_undo || is_enabled || !is_requested && !has_disks(root) {
        return Ok(Vec::new());
    }
    let missing = missing(root);
    // The first run ends before the exporter is restarted, so that it finds the file.
    let start = vec![
        systemctl("start", SERVICE),
        systemctl("enable --now", TIMER),
    ];
    if is_requested {
        if !missing.is_empty() {
            return Err(SetupError::Failed(format!(
                "{TIMER} cannot run yet. First:\n\n{}",
                missing.trim_end()
            )));
        }
        setup.print(&format!("\n{TIMER} will be started.\n"))?;
        return Ok(start);
    }
    if !setup.may_ask || !missing.is_empty() {
        setup.print(&format!(
            "\n{OFFER} To start it:\n\n{missing}    sudo gjallarhorn-exporter setup --smart\n"
        ))?;
        return Ok(Vec::new());
    }
    Ok(if setup.confirm(&format!("\n{OFFER} Start it?"), true)? {
        start
    } else {
        Vec::new()
    })
}

fn systemctl(verb: &str, unit: &str) -> Step {
    let advice = Some(format!("Its log: journalctl -u {SERVICE} -n 20"));
    Step::Run {
        command: format!("systemctl {verb} {unit}"),
        advice,
    }
}

/// The commands that install what the timer needs and the host lacks.
fn missing(root: &Path) -> String {
    let has = |folders: &[&str], name| {
        folders
            .iter()
            .any(|folder| root.join(folder).join(name).exists())
    };
    let needs = [
        (
            has(&PROGRAMS, "smartctl"),
            "sudo apt install --no-install-recommends smartmontools",
        ),
        (
            has(&UNITS, TIMER),
            "sudo install -m 0644 deploy/systemd/gjallarhorn-smart.* /etc/systemd/system/",
        ),
    ];
    needs
        .iter()
        .filter(|(is_there, _)| !is_there)
        .map(|(_, command)| format!("    {command}\n"))
        .collect()
}

#[cfg(test)]
mod tests {
    use std::fs;

    use gjallarhorn_service::testing::with_setup;

    use super::*;

    const START: &str = "systemctl start gjallarhorn-smart.service";

    /// The first command after `--yes` and a further flag.
    fn first_command(root: &Path, flag: &str) -> Result<String, SetupError> {
        let (steps, _) = with_setup(root, "", |setup| {
            (setup.may_ask, setup.is_undo) = (false, flag == "--undo");
            setup.requested = if flag == "--smart" { &["smart"] } else { &[] };
            steps(setup)
        });
        Ok(steps?
            .first()
            .and_then(Step::command)
            .unwrap_or_default()
            .to_owned())
    }

    #[test]
    fn the_timer_is_started_only_on_request_and_with_smartctl() {
        let host = tempfile::tempdir().unwrap();
        let root = host.path();
        let add = |path: &str| fs::create_dir_all(root.join(path)).unwrap();
        [
            "sys/class/block/sda",
            "usr/lib/systemd/system/gjallarhorn-smart.timer",
        ]
        .into_iter()
        .for_each(add);
        assert!(
            first_command(root, "--smart")
                .unwrap_err()
                .to_string()
                .ends_with("smartmontools")
        );
        [
            "usr/sbin/smartctl",
            "etc/systemd/system/timers.target.wants",
        ]
        .into_iter()
        .for_each(add);
        let commands = || ["", "--smart", "--undo"].map(|flag| first_command(root, flag).unwrap());
        assert_eq!(commands(), ["", START, ""]);
        std::os::unix::fs::symlink(
            "/usr/lib/systemd/system/gjallarhorn-smart.timer",
            root.join(ENABLED),
        )
        .unwrap();
        assert_eq!(
            commands(),
            ["", "", "systemctl disable --now gjallarhorn-smart.timer"]
        );
    }
}

//! Offers the timer that reads the health of the disks. It runs as root, so it is never started without being asked for.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use anyhow::{Context as _, ensure};
use gjallarhorn_role_zfs::smart::readings::FILE;
use gjallarhorn_role_zfs::smart::timer::has_disks;

use super::service::systemctl;
use super::{ask, print};
use crate::cli::SetupFlags;

const TIMER: &str = "gjallarhorn-smart.timer";
const SERVICE: &str = "gjallarhorn-smart.service";
/// The link that `systemctl enable` makes, below the root of the host.
const ENABLED: &str = "etc/systemd/system/timers.target.wants/gjallarhorn-smart.timer";
const UNITS: [&str; 3] = ["etc/systemd/system", "usr/lib/systemd/system", "lib/systemd/system"];
const PROGRAMS: [&str; 4] = ["usr/sbin", "usr/bin", "usr/local/sbin", "sbin"];
const OFFER: &str = "A timer can read the health of the disks (SMART) every 10 minutes. It runs smartctl as root, without network, \
                     and leaves\nsleeping disks alone.";

/// What to do with the timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    Start,
    Stop,
}

/// Says or asks what to do with the timer; `None` if it stays as it is.
pub(super) fn step(root: &Path, flags: &SetupFlags) -> anyhow::Result<Option<Step>> {
    let is_enabled = root.join(ENABLED).is_symlink();
    if flags.undo && is_enabled {
        print(&format!("{TIMER} will be stopped, and /{FILE} deleted.\n"))?;
        return Ok(Some(Step::Stop));
    }
    if flags.undo || is_enabled || !flags.smart && !has_disks(root) {
        return Ok(None);
    }
    let missing = missing(root);
    if flags.smart {
        ensure!(missing.is_empty(), "{TIMER} cannot run yet. First:\n\n{}", missing.trim_end());
        print(&format!("\n{TIMER} will be started.\n"))?;
        return Ok(Some(Step::Start));
    }
    if flags.yes || flags.dry_run || !missing.is_empty() {
        print(&format!("\n{OFFER} To start it:\n\n{missing}    sudo gjallarhorn-exporter setup --smart\n"))?;
        return Ok(None);
    }
    let answer = ask(&format!("\n{OFFER} Start it? [Y/n] "))?.map(|answer| answer.to_lowercase());
    Ok(matches!(answer.as_deref(), Some("" | "y" | "yes")).then_some(Step::Start))
}

/// The commands that install what the timer needs and the host lacks.
fn missing(root: &Path) -> String {
    let has = |folders: &[&str], name| folders.iter().any(|folder| root.join(folder).join(name).exists());
    let needs = [
        (has(&PROGRAMS, "smartctl"), "sudo apt install --no-install-recommends smartmontools"),
        (has(&UNITS, TIMER), "sudo install -m 0644 deploy/systemd/gjallarhorn-smart.* /etc/systemd/system/"),
    ];
    needs.iter().filter(|(is_there, _)| !is_there).map(|(_, command)| format!("    {command}\n")).collect()
}

impl Step {
    /// The arguments of each call of systemctl.
    pub(super) fn commands(self) -> &'static [&'static [&'static str]] {
        match self {
            // The first run ends before the exporter is restarted, so that it finds the file.
            Step::Start => &[&["start", SERVICE], &["enable", "--now", TIMER]],
            Step::Stop => &[&["disable", "--now", TIMER], &["stop", SERVICE]],
        }
    }

    pub(super) fn apply(self) -> anyhow::Result<()> {
        let log = || format!("Its log: journalctl -u {SERVICE} -n 20");
        self.commands().iter().try_for_each(|arguments| systemctl(arguments)).with_context(log)?;
        match (self == Step::Stop).then(|| fs::remove_file(Path::new("/").join(FILE))) {
            Some(Err(error)) if error.kind() != ErrorKind::NotFound => {
                Err(error).context(format!("cannot delete /{FILE}"))
            }
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_timer_is_started_only_on_request_and_with_smartctl() {
        let host = tempfile::tempdir().unwrap();
        let root = host.path();
        let add = |path: &str| fs::create_dir_all(root.join(path)).unwrap();
        let yes = SetupFlags { yes: true, dry_run: false, undo: false, smart: false };
        let (smart, undo) = (SetupFlags { smart: true, ..yes }, SetupFlags { undo: true, ..yes });
        ["sys/class/block/sda", "usr/lib/systemd/system/gjallarhorn-smart.timer"].into_iter().for_each(add);
        assert!(step(root, &smart).unwrap_err().to_string().ends_with("smartmontools"));
        ["usr/sbin/smartctl", "etc/systemd/system/timers.target.wants"].into_iter().for_each(add);
        let steps = || [yes, smart, undo].map(|flags| step(root, &flags).unwrap());
        assert_eq!(steps(), [None, Some(Step::Start), None]);
        std::os::unix::fs::symlink("/usr/lib/systemd/system/gjallarhorn-smart.timer", root.join(ENABLED)).unwrap();
        assert_eq!(steps(), [None, None, Some(Step::Stop)]);
    }
}

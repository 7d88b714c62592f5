//! `read-smart`: one run of the timer of the smart role, or, in a container, one run after another.

use std::path::Path;
use std::process::ExitCode;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use gjallarhorn_role_zfs::smart::timer;
use gjallarhorn_service::failure::chain;
use nix::sys::signal::{SigSet, Signal};
use nix::unistd::{chdir, chroot, geteuid};

use super::print;
use crate::cli::{Options, SmartFlags};
use crate::config_file::ConfigFile;
use crate::paths::Paths;
use crate::registry::Settings;

/// As in `gjallarhorn-smart.timer`.
const INTERVAL: Duration = Duration::from_secs(600);
/// Below the root. It runs as root, so it takes no settings from a folder that the service writes.
const STATE: &str = "var/lib/gjallarhorn-smart";

/// The configuration file, with a last good copy of its own.
pub(super) fn config_file(options: &Options, paths: &Paths) -> ConfigFile {
    ConfigFile::new(options, &paths.root.join(STATE)).without_backups()
}

pub(super) fn run(options: &Options, paths: &Paths, flags: SmartFlags) -> anyhow::Result<ExitCode> {
    // The service reports a file that is refused.
    let file = if flags.container {
        // The node may have the package too, with other settings under the same path.
        ConfigFile::new(options, &paths.root.join(STATE).join("container")).without_backups()
    } else {
        config_file(options, paths)
    };
    let content = file.for_start()?;
    file.keep(&content);
    let settings = content.settings;
    if flags.container {
        return in_container(&settings, &paths.root);
    }
    // Without the rights, every disk would be stored as one that cannot be read.
    ensure!(
        geteuid().is_root() || paths.root != Path::new("/"),
        "only root may ask the disks. Run: sudo systemctl start gjallarhorn-smart"
    );
    print(&format!(
        "{}\n",
        timer::run(&settings.smart, &settings.zfs.bays, &paths.root)?
    ))?;
    Ok(ExitCode::SUCCESS)
}

/// The image has no smartctl, so that of the host is used.
fn in_container(settings: &Settings, root: &Path) -> anyhow::Result<ExitCode> {
    chroot(root)
        .and_then(|()| chdir("/"))
        .with_context(|| format!("cannot change into {}", root.display()))?;
    // The first process of a container ignores the signals that it does not wait for.
    let ends: SigSet = [Signal::SIGTERM, Signal::SIGINT].into_iter().collect();
    ends.thread_block()?;
    let (sender, ended) = mpsc::channel();
    thread::Builder::new()
        .name("signals".to_owned())
        .spawn(move || sender.send(ends.wait()))?;
    loop {
        let outcome = if timer::is_enabled(Path::new("/")) {
            Ok("The node's own timer reads the disks".to_owned())
        } else {
            timer::run(&settings.smart, &settings.zfs.bays, Path::new("/"))
        };
        match outcome {
            Ok(summary) => print(&format!("{summary}\n"))?,
            Err(failure) => tracing::error!(
                error = chain(&failure),
                "cannot read the health of the disks"
            ),
        }
        if ended.recv_timeout(INTERVAL) != Err(RecvTimeoutError::Timeout) {
            return Ok(ExitCode::SUCCESS);
        }
    }
}

//! Makes Prometheus and Alertmanager come back after a reboot.
//!
//! With Debian's units, systemd gives up after five starts within a few seconds. An Alertmanager
//! with a cluster cannot start before its machine has an address, and DHCP takes longer than that.

use std::path::Path;

use anyhow::Result;
use gjallarhorn_setup::disk;

use super::daemon::Daemon;
use super::{File, Kind, Reader};

const DROP_IN: &str = "\
# Written by `gjallarhorn-router setup`: start this server again until it runs, however late the network is.
[Unit]
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Restart=always
RestartSec=5
";

/// The drop-in for the service of a server. One that is there stays as it is, because a person may
/// have edited it.
pub(super) fn drop_in(daemon: &Daemon) -> Result<File> {
    let path =
        Path::new("/etc/systemd/system").join(format!("{}.d/gjallarhorn.conf", daemon.unit.name));
    let text = disk::read(&path)?.unwrap_or_else(|| DROP_IN.to_owned());
    File::new(
        &path,
        Kind::Own,
        Reader::Systemd,
        "restarts without a limit",
        Some(text),
    )
}

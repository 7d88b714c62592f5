//! smartd, which Debian's smartmontools starts. It asks every disk each half hour. That can keep a
//! disk from going to sleep, and wakes one that does not report its power mode.
//!
//! The formats of dpkg and apt are those of deb822(5).

use std::path::Path;

use gjallarhorn_host::root::Root;

const PACKAGE: &str = "smartmontools";
/// The link that `systemctl enable` makes.
const ENABLED: &str = "etc/systemd/system/multi-user.target.wants/smartmontools.service";
/// The only line of Debian's `smartd.conf` that is no comment.
const DEFAULT: &str =
    "DEVICESCAN -d removable -n standby -m root -M exec /usr/share/smartmontools/smartd-runner";
/// The largest list of packages.
const LIMIT: usize = 64 * 1024 * 1024;

/// Whether smartd is enabled only because our package has brought it. Not if a file cannot be read.
/// Blocks.
pub(super) fn runs_because_of_us(folder: &Path) -> bool {
    let root = Root::new(folder);
    let text = |path: &str| root.text(path, LIMIT).ok();
    let has_only = |path, lines: &[&str]| text(path).is_some_and(|text| settings(&text) == lines);
    folder.join(ENABLED).is_symlink()
        && has_only("etc/smartd.conf", &[DEFAULT])
        && has_only("etc/default/smartmontools", &[])
        && root
            .list("etc/smartmontools/run.d")
            .is_ok_and(|scripts| scripts == ["10mail"])
        && !folder
            .join("etc/systemd/system/smartmontools.service.d")
            .exists()
        && text("var/lib/apt/extended_states").is_some_and(|text| is_automatic(&text))
        && text("var/lib/dpkg/status")
            .is_some_and(|text| wanted_by(&text) == ["gjallarhorn-exporter"])
}

fn settings(text: &str) -> Vec<&str> {
    let lines = text.lines().map(str::trim);
    lines
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .collect()
}

fn is_automatic(states: &str) -> bool {
    states.split("\n\n").any(|entry| {
        field(entry, "Package") == Some(PACKAGE) && field(entry, "Auto-Installed") == Some("1")
    })
}

/// The installed packages that bring smartmontools. On Proxmox, one of its own does.
fn wanted_by(status: &str) -> Vec<&str> {
    let wants_it = |entry: &&str| {
        ["Pre-Depends", "Depends", "Recommends"]
            .iter()
            .filter_map(|name| field(entry, name))
            .any(|list| list.split([' ', ',', ':']).any(|word| word == PACKAGE))
    };
    status
        .split("\n\n")
        .filter(|entry| field(entry, "Status").is_some_and(|state| state.ends_with(" installed")))
        .filter(wants_it)
        .filter_map(|entry| field(entry, "Package"))
        .collect()
}

fn field<'a>(entry: &'a str, name: &str) -> Option<&'a str> {
    entry
        .lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
}

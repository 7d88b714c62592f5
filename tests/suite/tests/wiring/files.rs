//! `sudo gjallarhorn-router check` reads files as the service would.

use std::os::unix::fs::PermissionsExt as _;

use anyhow::Result;
use gjallarhorn_rig::place::{program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;

/// A machine with the package's user, and a secret that only root can read. `systemctl show` prints
/// the lines of the shipped unit.
const MACHINE: &str = r#"set -e; router=$1; shift
    mount -t tmpfs -o mode=755 tmpfs /var/lib; mount -t tmpfs -o mode=755 tmpfs /etc; mkdir /etc/gjallarhorn
    echo gjallarhorn:x:990:990::/:/bin/false >/etc/passwd; printf 'gjallarhorn:x:990:\nssl-cert:x:991:\n' >/etc/group
    echo 'endpoint: {bearer_token_files: [/etc/gjallarhorn/token]}' >/etc/gjallarhorn/router.yaml
    echo planted >/etc/gjallarhorn/token; chmod 600 /etc/gjallarhorn/token
    sudo() { "$@"; }; PATH=$PWD:$PATH; eval "$1"; exec "$router" check --offline"#;

#[test]
#[ignore = "needs root"]
fn a_file_that_only_root_can_read_is_found() -> Result<()> {
    const FIX: &str =
        "sudo chgrp gjallarhorn /etc/gjallarhorn/token && sudo chmod g+r /etc/gjallarhorn/token";
    const GOOD: &str = "secrets: 1 read, also as the user gjallarhorn";
    const NO_UNIT: &str = ": >unit; ";
    let unit = gjallarhorn_rig::place::checkout().join("deploy/systemd/gjallarhorn-router.service");
    for (change, code, words) in [
        ("", 1, FIX),
        (FIX, 0, GOOD),
        (
            "chmod 644 /etc/gjallarhorn/token; chmod 700 /etc/gjallarhorn",
            1,
            "sudo chmod g+x /etc/gjallarhorn\n",
        ),
        (
            &format!("{FIX}; chmod 600 /etc/gjallarhorn/router.yaml"),
            1,
            "cannot read /etc/gjallarhorn/router.yaml",
        ),
        (
            &format!("{FIX}; install -m 600 /dev/null /etc/gjallarhorn/web.yaml"),
            1,
            "/etc/gjallarhorn/web.yaml",
        ),
        (
            &format!(
                "{FIX}; chgrp ssl-cert /etc/gjallarhorn/token; echo SupplementaryGroups=ssl-cert >>unit"
            ),
            0,
            GOOD,
        ),
        (
            "mount -t tmpfs tmpfs /var/tmp; echo a >/var/tmp/a; ln -sf /var/tmp/a /etc/gjallarhorn/token",
            1,
            "hides /var/tmp",
        ),
        (
            &format!("{FIX}; echo 'state_dir: /var/lib/a' >>/etc/gjallarhorn/router.yaml"),
            1,
            "cannot write to /var/lib",
        ),
        (
            &format!("{NO_UNIT}install -d -o 990 -g 990 /var/lib/gjallarhorn-router"),
            1,
            FIX,
        ),
        (
            NO_UNIT,
            0,
            "not checked: whether the router's user can read them",
        ),
    ] {
        let folder = temporary()?;
        std::fs::copy(&unit, folder.path().join("unit"))?;
        let systemctl = folder.path().join("systemctl");
        std::fs::write(&systemctl, "#!/bin/sh\nexec cat unit\n")?;
        std::fs::set_permissions(&systemctl, std::fs::Permissions::from_mode(0o755))?;
        let shell = Program::new("check", "unshare").args([
            "--mount",
            "--propagation",
            "private",
            "sh",
            "-c",
            MACHINE,
            "sh",
        ]);
        let mut running = shell
            .arg(program("gjallarhorn-router")?)
            .arg(change)
            .within(folder.path())
            .start()?;
        let (found, output) = (running.ended(DEFAULT_TIMEOUT)?.code(), running.log());
        assert!(
            found == Some(code) && output.contains(words),
            "{change}: {found:?}\n{output}"
        );
    }
    Ok(())
}

//! An error of ext4, as a dying SD card causes it.

use anyhow::{Context, Result};
use gjallarhorn_host::root::Root;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_role_house::source::filesystems::{self, Filesystem};

/// Makes a file system in a file and mounts it, where only this process sees it. At each line of
/// input, the kernel's own trigger reports an error of this file system.
const MOUNT: &str = "truncate -s 16M \"$1/disk\" && mkfs.ext4 -q \"$1/disk\" && mkdir \"$1/mount\" &&
    mount -o loop,errors=remount-ro \"$1/disk\" \"$1/mount\" && device=$(findmnt -no SOURCE \"$1/mount\") &&
    echo mounted ${device#/dev/} && exec sleep infinity";

fn state_of(device: &str) -> Result<Filesystem> {
    let all = filesystems::read(&Root::new("/".as_ref()))?;
    all.into_iter()
        .find(|one| one.device == device)
        .with_context(|| format!("{device} is not among the file systems"))
}

#[test]
#[ignore = "needs root"]
fn an_error_of_a_real_file_system_is_seen() -> Result<()> {
    let folder = temporary()?;
    let program = Program::new("disk", "unshare").args([
        "--mount",
        "--propagation",
        "private",
        "sh",
        "-c",
        MOUNT,
        "sh",
    ]);
    let mut disk = program.arg(folder.path()).start()?;
    let line = disk.wait_for_line("mounted ", DEFAULT_TIMEOUT)?;
    let device = line.trim_start_matches("mounted ");
    assert_eq!(
        state_of(device)?,
        Filesystem {
            device: device.to_owned(),
            errors: 0,
            last_error: None
        }
    );

    let trigger = format!("echo test >/sys/fs/ext4/{device}/trigger_fs_error");
    Program::new("sh", "sh")
        .args(["-c", &trigger])
        .run(DEFAULT_TIMEOUT)?;
    let broken = state_of(device)?;
    assert!(
        broken.errors == 1 && broken.last_error.is_some_and(|time| time > 1_700_000_000),
        "{broken:?}"
    );
    // Why the mount options do not help.
    let inside = ["--target", &disk.pid().to_string(), "--mount", "touch"].map(str::to_owned);
    let write = Program::new("touch", "nsenter")
        .args(inside)
        .arg(folder.path().join("mount/file"))
        .run(DEFAULT_TIMEOUT);
    assert!(
        write
            .unwrap_err()
            .to_string()
            .contains("Read-only file system")
    );
    Ok(())
}

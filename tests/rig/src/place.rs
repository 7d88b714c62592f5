//! Free ports, temporary folders, the programs of this workspace, and the cache for large downloads
//! and images.

use std::fs::{self, File};
use std::io::{Seek as _, Write as _};
use std::net::Ipv4Addr;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use anyhow::{Context, Result, ensure};
use tokio::net::TcpSocket;

/// Below the ports that the kernel picks by itself. It could give one of those to another socket
/// before a program binds it, or while the program restarts.
const PORTS: Range<u64> = 11_000..16_000;

/// A free port of 127.0.0.1. All test processes take their ports in turn, so a port stays free for
/// its test.
///
/// # Errors
/// When the cache cannot be written, or there is no free port.
pub fn free_port() -> Result<u16> {
    fs::create_dir_all(cache()).context("make the cache")?;
    let mut counter = File::options()
        .create(true)
        .append(true)
        .open(cache().join("ports"))
        .context("count the ports")?;
    for _ in PORTS {
        // Appending is atomic, so each caller gets another position.
        counter.write_all(b".")?;
        let port =
            u16::try_from(PORTS.start + counter.stream_position()? % (PORTS.end - PORTS.start))?;
        // A process that another thread starts just now keeps this socket for a moment. Unlike a
        // listener, it is in nobody's way.
        let probe = TcpSocket::new_v4()?;
        probe.set_reuseaddr(true)?;
        if probe.bind((Ipv4Addr::LOCALHOST, port).into()).is_ok() {
            return Ok(port);
        }
    }
    anyhow::bail!("all ports in {PORTS:?} are in use")
}

/// A temporary folder, removed when dropped.
///
/// # Errors
/// When the temporary folder of this machine cannot be written.
pub fn temporary() -> Result<tempfile::TempDir> {
    tempfile::Builder::new()
        .prefix("gjallarhorn-")
        .tempdir()
        .context("make a temporary folder")
}

/// The root of the checkout.
#[must_use]
pub fn checkout() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.ancestors().nth(2).unwrap_or(here).to_path_buf()
}

/// The folder for images, unpacked packages and recordings, which are kept between runs.
#[must_use]
pub fn cache() -> PathBuf {
    if let Some(named) = std::env::var_os("GJALLARHORN_CACHE") {
        return named.into();
    }
    let home = std::env::var_os("HOME").map_or_else(|| PathBuf::from("/root"), PathBuf::from);
    home.join(".cache/gjallarhorn")
}

/// The path of one of our programs. Builds all programs at the first call in a test process, unless
/// `GJALLARHORN_PROGRAMS` names a folder with installed ones.
///
/// # Errors
/// When cargo cannot build it, with the compiler's output.
pub fn program(name: &str) -> Result<PathBuf> {
    if let Some(folder) = std::env::var_os("GJALLARHORN_PROGRAMS") {
        return Ok(Path::new(&folder).join(name));
    }
    static BUILT: OnceLock<Result<(), String>> = OnceLock::new();
    let built = BUILT.get_or_init(|| build_programs().map_err(|error| format!("{error:#}")));
    if let Err(error) = built {
        anyhow::bail!("{error}");
    }
    let path = target()?.join(name);
    ensure!(path.is_file(), "cargo did not build {}", path.display());
    Ok(path)
}

/// The path of the exporter for arm64, statically linked. Builds it first.
///
/// # Errors
/// When cargo cannot build it, with the compiler's output.
pub fn arm64_exporter() -> Result<PathBuf> {
    let profile = target()?;
    let (kind, parent) = profile
        .file_name()
        .zip(profile.parent())
        .context("the target folder is the root")?;
    build(Command::new(checkout().join("tests/rig/pi/exporter.sh")).arg(parent))?;
    let path = parent
        .join("arm64/aarch64-unknown-linux-musl")
        .join(kind)
        .join("gjallarhorn-exporter");
    ensure!(path.is_file(), "cargo did not build {}", path.display());
    Ok(path)
}

/// Builds the whole workspace, like `make test`: with `--bin`, cargo would select fewer features
/// and compile most crates again.
fn build_programs() -> Result<()> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    build(Command::new(cargo).args(["build", "--quiet", "--workspace"]))
}

/// Runs a command that calls `cargo build`, with the profile of this test.
fn build(command: &mut Command) -> Result<()> {
    if target()?.ends_with("release") {
        command.arg("--release");
    }
    // Cargo sets these variables for a test. The build script of ring would see a change, and ring
    // with everything that depends on it would be compiled again, here and in the next build
    // outside.
    for (name, _) in std::env::vars_os() {
        if name.to_str().is_some_and(|name| {
            name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_")
        }) {
            command.env_remove(name);
        }
    }
    let output = command
        .current_dir(checkout())
        .output()
        .context("start cargo")?;
    ensure!(
        output.status.success(),
        "cargo build failed: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(())
}

/// The folder of the profile with which this test was built (`target/debug`).
fn target() -> Result<PathBuf> {
    let test = std::env::current_exe().context("find the running test")?;
    let deps = test.parent().context("the running test has no folder")?;
    let folder = if deps.ends_with("deps") {
        deps.parent().unwrap_or(deps)
    } else {
        deps
    };
    Ok(folder.to_path_buf())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::net::TcpListener;

    use super::*;

    #[test]
    fn the_checkout_is_the_workspace() {
        assert!(checkout().join("Cargo.lock").is_file());
    }

    #[test]
    fn a_free_port_can_be_bound() {
        let port = free_port().unwrap();
        TcpListener::bind((Ipv4Addr::LOCALHOST, port)).unwrap();
    }

    #[test]
    fn a_port_is_given_out_once_and_never_by_the_kernel() {
        let ports: BTreeSet<u16> = (0..300).map(|_| free_port().unwrap()).collect();
        assert_eq!(ports.len(), 300);
        let kernels = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))
            .unwrap()
            .local_addr()
            .unwrap()
            .port();
        assert!(ports.iter().all(|port| *port < kernels));
    }
}

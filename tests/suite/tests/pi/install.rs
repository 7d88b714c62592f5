//! The packages for arm64 in a Debian on the emulated Raspberry Pi: its power supply is too weak,
//! and the phone says so.

use super::*;
use crate::installed::{Host, packages};

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn installed_packages_report_a_weak_power_supply() -> Result<()> {
    let _turn = ONE_BOARD.lock().unwrap_or_else(PoisonError::into_inner);
    let packages = packages("arm64")?;
    let there = |package: &Path| {
        format!(
            "/debian/root/dist/{}",
            package.file_name().unwrap_or_default().display()
        )
    };
    let files: Vec<_> = packages
        .iter()
        .map(|package| (package.as_path(), there(package)))
        .collect();
    let files: Vec<_> = files
        .iter()
        .map(|(package, there)| (*package, there.as_str()))
        .collect();
    let host = Host::start("odrerir", |ports| {
        Pi::start_with_systemd("odrerir", ports, &files)
    })?;

    let began = host.uptime()?;
    host.install()?;
    let said = host.types("sudo gjallarhorn-exporter setup --yes")?;
    for expected in [
        "Raspberry Pi 3 Model B",
        "pi: may read everything",
        "gjallarhorn-router setup odrerir",
    ] {
        ensure!(
            said.contains(expected),
            "setup did not say `{expected}`:\n{said}"
        );
    }
    host.set_up_router()?;
    host.wait_until_serving()?;

    host.machine.set_firmware("throttled", "0x50005")?;
    let weak = host.phone("the weak power supply", |message| {
        message.content().contains("power supply too weak")
    })?;
    println!(
        "From the first command to the first message: {:.0} s",
        host.uptime()? - began
    );
    ensure!(
        weak.content().starts_with("🟠 odrerir: "),
        "{}",
        weak.content()
    );

    host.types("sudo apt purge -y gjallarhorn-exporter gjallarhorn-router")?;
    let left = host.machine.debian(
        "ls -d /usr/bin/gjallarhorn* /etc/gjallarhorn /var/lib/gjallarhorn* 2>/dev/null; true",
    )?;
    ensure!(left.is_empty(), "purge left:\n{left}");
    Ok(())
}

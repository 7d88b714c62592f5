//! The packages in a Debian with systemd: a pool loses a disk and the phone says so; both programs
//! are killed, the machine is restarted, the packages are upgraded, downgraded and purged.

use std::path::{Path, PathBuf};

use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_suite::{runbook, tree};

use super::*;
use crate::installed::{Host, packages};

const SERVICES: [&str; 2] = ["gjallarhorn-exporter", "gjallarhorn-router"];
/// Everything that belongs to a package, and what it leaves running.
const TRACES: &str = "
find / -xdev -name '*gjallarhorn*' -not -path '/root/*'
find /etc/gjallarhorn 2>/dev/null
getent passwd gjallarhorn; getent group gjallarhorn
systemctl list-unit-files --no-legend 'gjallarhorn*'; systemctl list-units --all --no-legend 'gjallarhorn*'; true";

/// The same package with a higher version.
fn upgraded(package: &Path, folder: &Path) -> Result<PathBuf> {
    let script = "dpkg-deb --raw-extract \"$1\" tree && sed -i 's/^Version: .*/Version: 99/' tree/DEBIAN/control && \
                  dpkg-deb --root-owner-group -Znone --build tree \"$2\" && rm -r tree";
    let name = package
        .file_name()
        .context("a package has a name")?
        .to_string_lossy()
        .replace("_0.", "_99.");
    let path = folder.join(name);
    Program::new("dpkg-deb", "sh")
        .args(["-ec", script, "sh"])
        .arg(package)
        .arg(&path)
        .within(folder)
        .run(TIMEOUT)?;
    Ok(path)
}

/// Installs the older packages again, after a newer exporter has changed the format of its state.
fn downgrade(host: &Host<Guest>) -> Result<()> {
    let state = "/var/lib/gjallarhorn/zfs.yaml";
    let newer =
        format!("sed -i 's/^version: .*/version: 99/; s/^writer: .*/writer: 99.0.0/' {state}");
    host.machine
        .shell(&format!("systemctl stop gjallarhorn-exporter && {newer}"))?;
    let page = tree::read(&checkout().join("docs/upgrade.md"))?;
    let command = runbook::section(&page, "## Downgrade")
        .context("docs/upgrade.md says how to downgrade")?
        .join("\n");
    let said = host.types(&command.replace("apt install", "apt install -y"))?;
    ensure!(
        said.contains("the newer version 99.0.0 wrote it. Install that "),
        "apt did not say why:\n{said}"
    );
    ensure!(
        host.machine
            .shell(&format!("cat {state}"))?
            .starts_with("version: 99\n"),
        "the state was changed"
    );
    host.types(&format!("sudo rm {state}"))?;
    host.wait_until_serving()
}

#[test]
#[ignore = "needs a virtual machine and `make package`"]
fn installed_packages_report_a_lost_disk_and_survive_crashes_a_reboot_and_an_upgrade() -> Result<()>
{
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let (host, folder) = (
        Host::start("odin", Guest::start_with_systemd)?,
        temporary()?,
    );
    let guest = &host.machine;
    guest.scenario(&["tank"])?;
    guest.scenario(&["usb"])?;
    for package in packages("amd64")? {
        let name = package
            .file_name()
            .unwrap_or_default()
            .to_string_lossy()
            .into_owned();
        guest.put(&package, &format!("/root/dist/{name}"))?;
        guest.put(
            &upgraded(&package, folder.path())?,
            &format!("/root/new/{name}"),
        )?;
    }

    let began = host.uptime()?;
    host.install()?;
    let said = host.types("sudo gjallarhorn-exporter setup --yes")?;
    for expected in [
        "OpenZFS",
        "2 pools (tank, usb)",
        "zfs: may read everything",
        "sudo apt install smartmontools",
    ] {
        ensure!(
            said.contains(expected),
            "setup did not say `{expected}`:\n{said}"
        );
    }
    host.set_up_router()?;
    host.wait_until_serving()?;

    guest.scenario(&["pull", "9"])?;
    guest.scenario(&["fill", "usb", "1"])?;
    let pulled = host.phone("the pulled disk", |message| {
        message.content().contains("pool usb")
    })?;
    println!(
        "From the first command to the first message: {:.0} s",
        host.uptime()? - began
    );
    ensure!(
        pulled.rang() && pulled.content().starts_with("🔴 odin: pool usb"),
        "{}",
        pulled.content()
    );

    for service in SERVICES {
        host.types(&format!("systemctl kill --signal=KILL {service}"))?;
    }
    guest.scenario(&["offline", "tank", "0"])?;
    let first = host.phone("a disk that failed while nothing ran", |message| {
        message.content().contains("pool tank")
    })?;
    host.wait_until_serving()?;

    guest.reboot()?;
    host.wait_until_serving()?;
    host.phone("the end of the first alert: the disk is back", |message| {
        message.id == pulled.id && message.content().starts_with('✅')
    })?;

    host.types("echo '# mine' >>/etc/gjallarhorn/exporter.yaml; sudo apt install -y ./new/*.deb")?;
    ensure!(
        host.types("dpkg --list 'gjallarhorn*'")?
            .matches(" 99 ")
            .count()
            == 2,
        "the packages were not upgraded"
    );
    ensure!(
        host.types("tail -n 1 /etc/gjallarhorn/exporter.yaml")?
            .trim()
            == "# mine",
        "the configuration is lost"
    );
    host.wait_until_serving()?;
    guest.scenario(&["offline", "tank", "1"])?;
    host.phone("the second disk", |message| {
        message.content().starts_with("🔴 odin: pool tank")
    })?;
    let told = host
        .discord
        .messages()
        .into_iter()
        .filter(|message| message.first_content() == first.first_content());
    ensure!(
        told.count() == 1,
        "the alert that fired all the time was sent again: {:#?}",
        host.discord.messages()
    );
    downgrade(&host)?;

    host.types("sudo apt purge -y gjallarhorn-exporter gjallarhorn-router")?;
    let traces = guest.shell(TRACES)?;
    ensure!(traces.trim().is_empty(), "purge left:\n{traces}");
    guest.no_kernel_fault()
}

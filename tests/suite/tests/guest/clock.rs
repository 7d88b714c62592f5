//! A monitoring host without a battery for its clock, like a Raspberry Pi. Only a virtual machine
//! has a clock of its own.

#![expect(
    clippy::print_stdout,
    reason = "the commands and the messages are the transcript of a run"
)]

use gjallarhorn_rig::debian;
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::wait::unix_now;

use super::*;
use crate::installed::{FORWARD, packages};

const HOUR: u64 = 3600;
/// As `fake-hwclock`: each boot begins at the time in a file.
const STORED_CLOCK: &str = r"
cat >/etc/systemd/system/stored-clock.service <<'END'
[Unit]
DefaultDependencies=no
Before=sysinit.target
[Service]
Type=oneshot
ExecStart=/bin/sh -c 'date --set $$(cat /etc/stored-clock)'
[Install]
WantedBy=sysinit.target
END
systemctl enable stored-clock";

#[test]
#[ignore = "needs root, a virtual machine and the packages"]
fn a_lost_disk_is_told_after_a_boot_with_a_wrong_clock() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let (discord, guest) = (
        Peer::start(Limits::documented())?,
        Guest::start_with_systemd(&[])?,
    );
    guest.shell(&format!("date --set @{}", unix_now() - 10 * HOUR))?;
    guest.scenario(&["usb"])?;
    install(&guest, &discord)?;
    let rings = || {
        let all = discord
            .messages()
            .into_iter()
            .filter(|message| message.rang());
        all.map(|message| message.first_content().to_owned())
            .filter(|line| !line.contains("test alert"))
            .collect::<Vec<_>>()
    };

    // The power is away for ten hours. The time was stored half an hour before that, and NTP
    // answers two minutes after the boot.
    guest.shell(&format!(
        "echo @{} >/etc/stored-clock\n{STORED_CLOCK}",
        unix_now() - 10 * HOUR - HOUR / 2
    ))?;
    guest.reboot()?;
    ensure!(
        guest.shell("date +%s")?.trim().parse::<u64>()? < unix_now() - 10 * HOUR,
        "the clock is right"
    );
    never(
        "a ring while the clock is wrong",
        Duration::from_secs(120),
        || rings().pop(),
    )?;
    guest.shell(&format!("date --set @{}", unix_now()))?;
    never(
        "a ring after the clock was set",
        Duration::from_secs(7 * 60),
        || rings().pop(),
    )?;

    guest.scenario(&["offline", "usb", "9"])?;
    let rang = until("the lost disk", RULE_TIMEOUT, || rings().pop())?;
    discord
        .messages()
        .iter()
        .for_each(|message| println!("📱 {}", message.content()));
    ensure!(
        rang.starts_with("🔴 ") && rang.contains("pool usb"),
        "{rang}"
    );
    guest.no_kernel_fault()
}

/// Both programs, and Debian's servers from the folder that the containers of other tests install
/// them from.
fn install(guest: &Guest, discord: &Peer) -> Result<()> {
    for file in std::fs::read_dir(debian::root("trixie")?.join("srv/packages"))? {
        let file = file?;
        guest.put(
            &file.path(),
            &format!("/srv/packages/{}", file.file_name().display()),
        )?;
    }
    for (number, package) in packages("amd64")?.iter().enumerate() {
        guest.put(package, &format!("/root/{number}.deb"))?;
    }
    guest.shell(
        "rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list",
    )?;
    guest.shell(&FORWARD.replace("PORT", &discord.address().port().to_string()))?;
    let commands = format!(
        "cd /root && dpkg --install ./*.deb && echo {} >url && gjallarhorn-router setup localhost --yes --discord-webhook-url-file url",
        discord.url()
    );
    println!(
        "{}",
        guest.wait(&guest.spawn(&["sh", "-c", &commands])?, 2 * debian::TIMEOUT)?
    );
    Ok(())
}

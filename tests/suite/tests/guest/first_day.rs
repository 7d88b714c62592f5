//! Disks that are already dying when SMART is set up. The real smartctl reads their answers from a
//! file, because QEMU has no such disks.

use gjallarhorn_rig::chain::Prometheus;
use gjallarhorn_rig::place::checkout;

use super::smart::{ROLES, install};
use super::*;

/// Gives smartctl the device `-`, its standard input, in place of a disk that has a file. The file
/// has the WWN as its name, because a reboot can change the letters of the disks.
const REPLAY: &str = r#"#!/bin/bash
for file in /srv/wwn-*; do
  [ ! "/dev/disk/by-id/${file##*/}" -ef "${!#}" ] || exec /usr/sbin/smartctl "${@:1:$#-1}" - <"$file"
done
exec /usr/sbin/smartctl "$@""#;

/// A SATA disk with one attribute.
struct Disk {
    serial: &'static str,
    model: &'static str,
    /// The id, the normalised value, the threshold and the raw value.
    attribute: (u8, u8, u8, u16),
    has_failed: bool,
    has_wrong_checksum: bool,
    alert: Option<&'static str>,
}

const HEALTHY: Disk = Disk {
    serial: "HEALTHY",
    model: "WDC WD80EFPX-68C4ZN0",
    attribute: (197, 200, 0, 0),
    has_failed: false,
    has_wrong_checksum: false,
    alert: None,
};
const DISKS: [Disk; 5] = [
    Disk {
        has_wrong_checksum: true,
        ..HEALTHY
    },
    Disk {
        serial: "PENDING",
        attribute: (197, 190, 0, 600),
        alert: Some("SmartErrorsGrowing"),
        ..HEALTHY
    },
    Disk {
        serial: "ENDTOEND",
        attribute: (184, 90, 99, 10),
        alert: Some("SmartDiskFailing"),
        ..HEALTHY
    },
    Disk {
        serial: "CHECKSUM",
        has_failed: true,
        has_wrong_checksum: true,
        alert: Some("SmartDiskFailing"),
        ..HEALTHY
    },
    Disk {
        serial: "WORN",
        model: "KINGSTON SA400S37240G",
        attribute: (231, 3, 0, 3),
        alert: Some("SmartDiskWorn"),
        ..HEALTHY
    },
];

impl Disk {
    /// Its answers in the form of `smartctl -r ataioctl,2`. The layouts are those of ATA8-ACS.
    fn answers(&self) -> String {
        let text = |text: &str| -> Vec<u8> {
            format!("{text:24}")
                .as_bytes()
                .chunks(2)
                .flat_map(|two| [two[1], two[0]])
                .collect()
        };
        let rotation: u16 = if self.model == HEALTHY.model { 5400 } else { 1 };
        // The words 82 to 87 say that SMART is supported and on.
        let features = [1, 0, 0, 0x40, 0, 0x40, 1, 0, 0, 0, 0, 0x40];
        let identity = [
            (20, &text(self.serial)[..20]),
            (54, &text(self.model)),
            (164, &features),
            (434, &rotation.to_le_bytes()),
        ];
        let (id, value, threshold, raw) = self.attribute;
        [
            command("CHECK POWER MODE", 255),
            sector("IDENTIFY DEVICE", &identity, false),
            sector(
                "SMART READ ATTRIBUTE VALUES",
                &[(2, &[id, 0x32, 0, value, value]), (7, &raw.to_le_bytes())],
                false,
            ),
            sector(
                "SMART READ ATTRIBUTE THRESHOLDS",
                &[(2, &[id, threshold])],
                self.has_wrong_checksum,
            ),
            command("SMART STATUS CHECK", self.has_failed.into()),
        ]
        .concat()
    }
}

fn command(name: &str, result: u8) -> String {
    let line = format!("REPORT-IOCTL: Device=/dev/sda Command={name}");
    format!("{line}\n{line} returned {result}\n")
}

fn sector(name: &str, parts: &[(usize, &[u8])], has_wrong_checksum: bool) -> String {
    let mut bytes = [0; 512];
    for (at, part) in parts {
        bytes[*at..at + part.len()].copy_from_slice(part);
    }
    bytes[511] = bytes
        .iter()
        .fold(u8::from(has_wrong_checksum), |sum, byte| {
            sum.wrapping_sub(*byte)
        });
    let row = |at: usize| {
        format!("{at:03}-{:03}: {:02x?}\n", at + 15, &bytes[at..at + 16])
            .replace(['[', ']', ','], "")
    };
    let rows: String = (0..512).step_by(16).map(row).collect();
    format!(
        "{}\n===== [{name}] DATA START (BASE-16) =====\n{rows}===== DATA END =====\n",
        command(name, 0)
    )
}

#[test]
#[ignore = "needs root, a virtual machine, and Debian's smartmontools"]
fn a_dying_disk_fires_on_the_first_day_and_after_a_reboot() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let port = free_port()?;
    let guest = Guest::start_with_systemd(&[(port, 19134)])?;
    install(&guest)?;
    guest.shell(&format!(
        "install -D /dev/stdin /usr/local/sbin/smartctl <<'END'\n{REPLAY}\nEND"
    ))?;
    for (number, disk) in (1..).zip(&DISKS) {
        guest.shell(&format!(
            "cat >/srv/wwn-0x5000c500a00000{number:02x} <<'END'\n{}END",
            disk.answers()
        ))?;
    }
    guest.shell(&format!(
        "systemctl enable gjallarhorn-exporter; gjallarhorn-exporter setup --yes --smart {ROLES}"
    ))?;
    println!("{}", guest.shell("gjallarhorn-exporter explain smart")?);
    each_has_its_alert(port)?;
    guest.reboot()?;
    guest.shell("systemctl start gjallarhorn-smart")?;
    each_has_its_alert(port)
}

/// Asks a new Prometheus, which remembers no alert.
fn each_has_its_alert(port: u16) -> Result<()> {
    let rules = checkout().join("rules/essential/smart.yaml");
    let prometheus = Prometheus::configured(&format!(
        "global: {{scrape_interval: 5s, evaluation_interval: 2s}}\nrule_files: [{rules:?}]\n\
         scrape_configs: [{{job_name: smart, static_configs: [{{targets: ['127.0.0.1:{port}']}}]}}]"
    ))?;
    let query = |Disk { serial, alert, .. }: &Disk| match alert {
        Some(alert) => format!("ALERTS{{alertname='{alert}',serial='{serial}'}}"),
        None => format!("smart_disk_failing{{serial='{serial}'}} == 0 unless on (serial) ALERTS"),
    };
    let mut missing = Vec::new();
    let seen = until("the alerts", TIMEOUT, || {
        missing = DISKS
            .iter()
            .map(query)
            .filter(|query| !matches!(prometheus.value(query), Ok(Some(_))))
            .collect();
        missing.is_empty().then_some(())
    });
    seen.with_context(|| format!("missing: {missing:#?}"))
}

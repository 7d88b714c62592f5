//! The commands of the manual for a USB disk that stays away for longer than sanoid keeps its daily
//! snapshots, also on the copies that the commands of earlier manuals have made.

use std::collections::BTreeSet;

use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::{runbook, tree};

use super::*;

const OF_0_6: &str = "syncoid --recursive tank/data usb/data";
const OF_0_7: &str = "syncoid --recursive --no-sync-snap --create-bookmark tank/data usb/data";
const IMPORT: &str = "zpool import -d /dev/disk/by-id -N -R /mnt/usb usb";
const EXPORT: &str = "zpool export usb || zpool export usb";
const TARGETS: &str = "backup:
  targets:
    tank: {zfs: {dataset: tank/data, recursive: true}}
    usb: {zfs: {dataset: usb/data, replica-of: tank/data, recursive: true}, every: 30d}
";

/// The first block of the page that has these words.
fn block(words: &str) -> Result<String> {
    let page = tree::read(&checkout().join("docs/backup/zfs.md"))?;
    Ok(runbook::block_with(&page, words)?.trim().to_owned())
}

/// The manual's command that copies tank/data to usb/data.
pub(super) fn syncoid() -> Result<String> {
    block("syncoid --")
}

/// A server whose sanoid keeps two daily snapshots, and monthly ones.
struct Server {
    guest: Guest,
    _turn: MutexGuard<'static, ()>,
}

impl Server {
    fn start() -> Result<Self> {
        let turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
        let server = Self {
            guest: Guest::start(&[])?,
            _turn: turn,
        };
        // The guest has no sudo, and its commands run as root.
        server.run("ln -s env /usr/bin/sudo")?;
        // All days of a test but the last lie in one month.
        server.run("date -s 2030-12-31 && /rig/backups pools")?;
        Ok(server)
    }

    /// Runs commands a minute later, because syncoid names its snapshots by their second.
    fn run(&self, commands: &str) -> Result<String> {
        let commands = format!("date -s '+1 minute' >/dev/null\n{commands}");
        let job = self.guest.spawn(&["sh", "-ec", &commands])?;
        self.guest.wait(&job, 5 * TIMEOUT)
    }

    /// On each of these days, both datasets change and sanoid runs.
    fn days(&self, days: &str) -> Result<()> {
        self.run(&format!("/rig/backups days {days}")).map(drop)
    }

    fn snapshots(&self, dataset: &str) -> Result<BTreeSet<String>> {
        let names = self.run(&format!("zfs list -H -r -t snapshot -o name {dataset}"))?;
        Ok(names.lines().map(str::to_owned).collect())
    }

    fn sync_snapshots(&self, dataset: &str) -> Result<usize> {
        let names = self.snapshots(dataset)?.into_iter();
        Ok(names.filter(|name| name.contains("@syncoid_usb_")).count())
    }

    /// Runs commands that must keep each snapshot of the copy.
    fn keeps_all(&self, commands: &str) -> Result<String> {
        let before = self.snapshots("usb")?;
        let said = self.run(commands)?;
        let after = self.snapshots("usb")?;
        let lost = Vec::from_iter(before.difference(&after));
        ensure!(lost.is_empty(), "{commands} has destroyed {lost:?}");
        Ok(said)
    }

    /// Sends and prunes. The copy must then have all that the original has.
    fn visit(&self) -> Result<()> {
        self.keeps_all(&format!("{}\n{}", syncoid()?, prune()?))?;
        for dataset in ["data", "data/photos"] {
            let newest = |pool: &str| {
                self.run(&format!(
                    "zfs list -H -t snapshot -o guid -s createtxg {pool}/{dataset} | tail -n 1"
                ))
            };
            assert_eq!(newest("usb")?, newest("tank")?);
        }
        assert_eq!(self.sync_snapshots("tank")?, 2, "one for each dataset");
        Ok(())
    }

    /// The exporter finds the copy current, and nothing lost.
    fn is_healthy(&self) -> Result<()> {
        let text = self.run(&format!(
            "{EXPORTER} once --role backup --config {CONFIG} --state-dir /var/lib/other"
        ))?;
        let page = Page { text };
        for item in ["item=\"\"", "item=\"photos\""] {
            let behind = page.need("backup_behind_snapshots", &["target=\"usb\"", item])?;
            assert_eq!(behind, 0.0, "{}", page.text);
        }
        for line in page.text.lines() {
            let is_loss =
                line.starts_with("backup_lost") || line.starts_with("backup_history_lost");
            assert!(!is_loss || line.ends_with(" 0"), "{line}");
            assert!(!line.contains("syncoid\""), "a series is expected: {line}");
        }
        Ok(())
    }
}

/// Both commands that prune.
fn prune() -> Result<String> {
    Ok([block("seen[$1]++")?, block("1 year ago")?].join("\n"))
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn the_copy_keeps_each_snapshot_for_a_year_however_long_the_disk_is_away() -> Result<()> {
    let server = Server::start()?;
    let exporter = program("gjallarhorn-exporter")?;
    server.guest.put(&exporter, EXPORTER)?;
    server.run(&format!("cat >{CONFIG} <<'END'\n{TARGETS}END"))?;
    server.days("0 1")?;
    server.visit()?;
    server.is_healthy()?;

    // Only a sync snapshot has this letter. The next one has it emptied.
    server.run("echo only >/tank/data/letter")?;
    server.visit()?;
    server.run(": >/tank/data/letter")?;
    server.visit()?;

    // The job also runs without its disk. A second disk gets the first one's sync snapshots.
    server.run(EXPORT)?;
    let second = format!("{}\n{}", syncoid()?, prune()?).replace("usb", "usb2");
    server.run("/rig/backups create usb2 2")?;
    for days in ["8 9", "20 21"] {
        server.days(days)?;
        server.run(&format!("if {}; then exit 1; fi\n{}", syncoid()?, prune()?))?;
        server.run(&second)?;
    }
    server.run(IMPORT)?;
    server.visit()?;
    server.is_healthy()?;
    server.run(&second)?;

    // A source that is not mounted gets a stray file, which syncoid does not see.
    server.run("zfs unmount tank/data/photos && echo stray >/tank/data/photos/photo")?;
    server.visit()?;
    server.run("rm /tank/data/photos/photo && zfs mount tank/data/photos")?;
    let letters = server.run(
        "zfs mount -o ro usb/data && cat /mnt/usb/usb/data/.zfs/snapshot/*/letter && zfs unmount usb/data",
    )?;
    assert!(letters.contains("only\n"), "{letters}");

    // After more than a year, the owner prunes before syncoid has run. The copy can still go on.
    server.days("400 401")?;
    server.run(&prune()?)?;
    assert_eq!(server.snapshots("usb")?.len(), 2);
    server.run(&syncoid()?)?;
    server.guest.no_kernel_fault()
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn the_copies_of_earlier_manuals_go_on_without_a_loss() -> Result<()> {
    let server = Server::start()?;
    let refused = format!("if {} 2>&1; then exit 1; fi", syncoid()?);
    let repair = block("snapshot,bookmark")?;

    // The monthly snapshot is still common, but not the daily one that was sent last.
    server.days("0 1")?;
    server.run(&format!("{OF_0_7}\n{EXPORT}"))?;
    server.days("20 21 22")?;
    server.run(IMPORT)?;
    let said = server.keeps_all(&refused)?;
    assert!(said.contains("has been modified"), "{said}");
    server.keeps_all(&repair)?;
    server.visit()?;
    let copy = server.snapshots("usb")?;
    for name in server.snapshots("tank")? {
        assert!(copy.contains(&name.replace("tank/", "usb/")), "{name}");
    }

    // The last way out keeps the old copy. The new one is made as in 0.6.0, and so is mounted.
    let rename = block("usb/data-old")?;
    server.run(&format!(
        "{rename}\n{OF_0_6}\ntouch /mnt/usb/usb/data/letter\n{EXPORT}\n{IMPORT}"
    ))?;
    assert_eq!(server.snapshots("usb/data-old")?.len(), copy.len());
    server.keeps_all(&format!("{refused}\n{repair}"))?;
    server.visit()?;
    server.guest.no_kernel_fault()
}

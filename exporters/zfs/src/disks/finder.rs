//! Finds out which physical disk each device of a pool is, and remembers it.
//!
//! The path of a device is believed only while the device is open. That of a disk that is gone may
//! lead to any other.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_host::root::{Entry, Root};
use gjallarhorn_service::Timestamp;
use gjallarhorn_service::recording::Recording;
use gjallarhorn_zfs::parse::model::{Pool, Vdev, VdevKind};
use gjallarhorn_zfs::parse::repair;

use super::host::{BLOCKS, Drive, Host, UDEV, only};
use super::survey::{Member, Presence};
use super::{Bays, Disk, Identity, Names, command};
use crate::history::History;
use crate::identity::Udev;

/// The disks of the host are read at least this often.
const MAX_AGE: Duration = Duration::from_secs(3600);

/// Reads the disks of the host, again whenever the kernel has announced a change of any device.
pub(crate) struct Finder {
    root: Root,
    /// The disks, if they are up to date.
    host: Option<Arc<Host>>,
    /// The number of the kernel's last event, and since when it has that value.
    event: Option<(String, Timestamp)>,
    /// When the current round began, and in which round the disks were read.
    round: Option<Timestamp>,
    read: Option<Timestamp>,
}

/// udev has dealt with an event after this time.
const SETTLED: Duration = Duration::from_secs(60);

/// Where the devices of a pool are now.
pub(crate) struct Places {
    host: Arc<Host>,
    /// What the path of each device leads to, by guid; `None` if there is nothing.
    ends: BTreeMap<u64, Option<String>>,
    /// The devices that are open.
    open: BTreeSet<u64>,
}

impl Finder {
    pub(crate) fn new(root: &Path) -> Finder {
        Finder {
            root: Root::new(root),
            host: None,
            event: None,
            round: None,
            read: None,
        }
    }

    /// Drops what was read of the host unless it is known to be up to date. Blocks.
    pub(crate) fn begin_round(&mut self, now: Timestamp) {
        let number = self.root.text("sys/kernel/uevent_seqnum", 64).ok();
        let same = self
            .event
            .take()
            .filter(|(last, _)| number.as_ref() == Some(last));
        let is_current = same
            .as_ref()
            .zip(self.read)
            .is_some_and(|((_, since), read)| {
                read.since(*since) >= SETTLED && now.since(read) < MAX_AGE
            });
        if !is_current {
            self.host = None;
        }
        self.event = same.or(number.map(|number| (number, now)));
        self.round = Some(now);
    }

    /// Looks up the devices of a pool. Blocks.
    pub(crate) fn find(&mut self, pool: &Pool) -> Places {
        let host = self.host.get_or_insert_with(|| {
            self.read = self.round;
            Arc::new(Host::read(&self.root))
        });
        // The kernel calls the lost disks of a suspended pool online.
        let is_open =
            pool.suspended.is_none() && pool.root.as_ref().and_then(Vdev::serves) == Some(true);
        let open = devices(pool)
            .filter(|(_, vdev)| is_open && vdev.is_open())
            .map(|(guid, _)| guid);
        let ends = devices(pool).filter_map(|(guid, vdev)| {
            // Any other path may be on a file system that hangs.
            let end = self
                .root
                .end_of(
                    vdev.path
                        .as_deref()?
                        .strip_prefix('/')
                        .filter(|path| path.starts_with("dev/"))?,
                )
                .ok()?;
            let block = end.strip_prefix("/dev/")?;
            let lacks = |folder| {
                self.root
                    .entry(&format!("{folder}/{block}"))
                    .is_ok_and(|entry| entry == Entry::Absent)
            };
            let exists = host.drive(block).is_some() || !lacks(BLOCKS) || !lacks("dev");
            if !exists {
                return Some((guid, None));
            }
            Some((guid, Some(block.to_owned())))
        });
        Places {
            host: Arc::clone(host),
            ends: ends.collect(),
            open: open.collect(),
        }
    }
}

/// Records the files from which the disks of these pools are read. Blocks.
pub(crate) fn record(root: &Path, pools: &[Pool], recording: &Recording) {
    let mut finder = Finder {
        root: Root::new(root).traced(),
        ..Finder::new(root)
    };
    pools.iter().for_each(|pool| drop(finder.find(pool)));
    let keep = |path: &str, file: &[u8]| {
        Some(if path.starts_with(UDEV) {
            Udev::shortened(file)
        } else {
            file.to_vec()
        })
    };
    finder.root.record(recording, keep);
}

/// The disks and files of a pool, with their guids. A spare that is in use is there twice.
fn devices(pool: &Pool) -> impl Iterator<Item = (u64, &Vdev)> {
    let devices = pool
        .vdevs()
        .filter(|vdev| matches!(vdev.kind, VdevKind::Disk | VdevKind::File));
    devices.filter_map(|vdev| Some((vdev.guid?, vdev)))
}

/// The identity of each device by its guid, with its disk if that is connected.
type Found<'a> = BTreeMap<u64, (Identity, Option<&'a Drive>)>;

impl Places {
    /// The devices of the pool `name`. Updates what the history knows of their disks.
    pub(crate) fn members(
        &self,
        name: &str,
        pool: &Pool,
        history: &mut History,
        bays: &Bays,
    ) -> Vec<Member> {
        let mut unkept = BTreeMap::new();
        let found = self.remember(pool, history.disks_mut(name).unwrap_or(&mut unkept));
        let connected = self.host.drives().map(|drive| &drive.identity);
        let names = Names::new(
            connected,
            history.disks().chain(found.values().map(|(disk, _)| disk)),
            bays,
        );
        let repairs = repair::order(pool);
        let sees_disks = self.sees_disks();
        let mut members = Vec::new();
        for (guid, vdev) in devices(pool) {
            let Some((identity, drive)) = found.get(&guid) else {
                continue;
            };
            let repair = (1..)
                .zip(&repairs)
                .find(|(_, repair)| std::ptr::eq(repair.device, vdev));
            let partition = match identity.partition {
                None if command::hides_partition(vdev) => {
                    partition_of_neighbour(pool, guid, &found)
                }
                known => known,
            };
            let disk = Disk {
                pool: name.to_owned(),
                vdev: vdev.name.clone(),
                guid,
                state: vdev.state(),
                bay: names.bay(identity),
                name: names.of_device(identity, vdev, guid),
                device: drive.map(|drive| drive.device.clone()),
                replace: command::replace(name, vdev, guid, partition),
                repair: repair.map(|(order, repair)| (order, repair.step)),
                identity: Identity {
                    partition,
                    ..identity.clone()
                },
            };
            let was_seen = history
                .pool(name)
                .is_some_and(|past| past.disks.contains_key(&guid));
            let (table, boots) = match drive {
                Some(drive) => (self.host.table(drive), self.host.boots(drive)),
                None => (None, false),
            };
            members.push(Member {
                disk,
                class: vdev.class,
                presence: if sees_disks {
                    self.presence(guid, *drive, was_seen)
                } else {
                    Presence::Unknown
                },
                table,
                boots,
                shows_errors: vdev.stats.as_ref().is_some_and(|stats| {
                    [stats.read_errors, stats.write_errors, stats.checksum_errors]
                        .into_iter()
                        .flatten()
                        .any(|errors| errors > 0)
                }),
                earlier: history.earlier(guid),
                has_failed: false,
                side: history.pool(name).and_then(|past| past.sides.of(guid)),
            });
        }
        members
    }

    /// Without sysfs or /dev, as in some containers, every disk would seem to be gone.
    fn sees_disks(&self) -> bool {
        self.ends
            .values()
            .flatten()
            .any(|block| self.host.drive(block).is_some())
    }

    /// Where the disk of a device is. `drive` is that disk if it was found.
    fn presence(&self, guid: u64, drive: Option<&Drive>, was_seen: bool) -> Presence {
        let Some(end) = self.ends.get(&guid) else {
            return Presence::Unknown;
        };
        let at_path = end.as_deref().and_then(|block| self.host.drive(block));
        // udev may also find the label of the last partition on the whole disk.
        let labelled = self
            .host
            .labelled(guid)
            .filter(|block| self.host.drive(block) == drive);
        match (
            drive,
            labelled.max_by_key(|block| self.host.partition(block)),
        ) {
            (None, _) if end.is_none() => Presence::Gone,
            // Another disk has its letter.
            (None, _)
                if was_seen && at_path.is_some_and(|other| other.identity.serial.is_some()) =>
            {
                Presence::Gone
            }
            (Some(_), Some(_)) if at_path == drive => Presence::AtItsPath,
            (Some(_), Some(block)) => Presence::Moved(
                self.host
                    .by_id(block)
                    .unwrap_or_else(|| format!("/dev/{block}")),
            ),
            _ => Presence::Unknown,
        }
    }

    /// Identifies the devices. `known` has the identities that were read from the disks.
    fn remember(&self, pool: &Pool, known: &mut BTreeMap<u64, Identity>) -> Found<'_> {
        let mut found = BTreeMap::new();
        for (guid, vdev) in devices(pool) {
            let here = self.locate(guid, known.get(&guid));
            if let Some((block, drive)) = here {
                // A disk that is dying, or that udev has not looked at yet, says less than it did.
                let before = known
                    .remove(&guid)
                    .filter(|before| !differs(before, drive))
                    .unwrap_or_default();
                let now = drive.identity.clone();
                let (slot, bay) = if now.slot.is_some() {
                    (now.slot, now.bay)
                } else {
                    (before.slot, now.bay.or(before.bay))
                };
                // ZFS partitions a whole disk itself. The pool was not given that partition.
                let partition = if vdev.whole_disk {
                    None
                } else {
                    self.host.partition(block)
                };
                let identity = Identity {
                    serial: now.serial.or(before.serial),
                    wwn: now.wwn.or(before.wwn),
                    model: now.model.or(before.model),
                    size: now.size.or(before.size),
                    medium: now.medium,
                    partition,
                    slot,
                    bay,
                };
                known.insert(guid, identity);
            }
            let identity = known
                .get(&guid)
                .cloned()
                .unwrap_or_else(|| Identity::of_vdev(vdev));
            let same = || {
                self.host
                    .drives()
                    .find(|drive| drive.identity.is_same(&identity))
            };
            let drive = here.map(|(_, drive)| drive).or_else(same);
            found.entry(guid).or_insert((identity, drive));
        }
        // In a report that could only be read in part, a missing disk may not be detached.
        if pool.problems.is_empty() && pool.root.as_ref().and_then(Vdev::serves) == Some(true) {
            known.retain(|guid, _| found.contains_key(guid));
        }
        found
    }

    /// The block device with this guid and its disk, if it is certain.
    fn locate(&self, guid: u64, known: Option<&Identity>) -> Option<(&str, &Drive)> {
        let is_other = |drive: &Drive| known.is_some_and(|known| differs(known, drive));
        let labelled = || self.host.labelled(guid).map(|block| self.host.drive(block));
        // ZFS may not have noticed yet that its disk was pulled and another one is in the slot. A
        // copy of a disk has its label.
        let open = self
            .open
            .get(&guid)
            .and_then(|guid| self.ends.get(guid)?.as_deref());
        let open = open.and_then(|block| Some((block, self.host.drive(block)?)));
        let partition = || {
            self.host
                .labelled(guid)
                .max_by_key(|block| self.host.partition(block))
        };
        open.filter(|(_, drive)| {
            !is_other(drive) || !drive.is_probed || labelled().any(|other| other == Some(drive))
        })
        .or_else(|| partition().zip(only(labelled()).filter(|drive| !is_other(drive))))
    }
}

/// The partition that an open device of the same vdev uses. The disks of a vdev are usually
/// partitioned alike.
fn partition_of_neighbour(pool: &Pool, guid: u64, found: &Found<'_>) -> Option<u32> {
    let top = pool
        .tops()
        .iter()
        .find(|top| top.walk().any(|one| one.guid == Some(guid)))?;
    top.walk()
        .filter(|other| other.is_open())
        .find_map(|other| found.get(&other.guid?)?.0.partition)
}

/// Whether `drive` has another serial number.
fn differs(known: &Identity, drive: &Drive) -> bool {
    known
        .serial
        .as_ref()
        .zip(drive.identity.serial.as_ref())
        .is_some_and(|(known, now)| known != now)
}

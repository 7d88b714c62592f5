//! Adds what came of a disk in this run to what was known of it, and names the disks.

use gjallarhorn_text::shell::argument;

use super::ask::{Outcome, Run};
use super::devices::Device;
use crate::disks::{Bays, Identity, Medium, Names};
use crate::smart::parse::{self, Answer, Unread};
use crate::smart::readings::{Disk, State, Stay};

/// What is known of a disk after this run.
pub(super) fn disk(run: &Run<'_>, device: &Device, outcome: Outcome, earlier: &[Disk]) -> Disk {
    let serial = match &outcome {
        Outcome::Asked(answer, ..) => answer.serial.as_deref(),
        Outcome::Left(..) => None,
    };
    let mut disk = known(device, serial, earlier)
        .cloned()
        .unwrap_or_else(|| Disk {
            serial: serial
                .or(device.identity.serial.as_deref())
                .unwrap_or(&device.name)
                .to_owned(),
            model: device.identity.model.clone().unwrap_or_default(),
            first_seen: run.now,
            ..Disk::default()
        });
    (disk.key, disk.device, disk.last_seen) = (device.key.clone(), device.name.clone(), run.now);
    match outcome {
        // A disk that could not be read is not well because it was not asked.
        Outcome::Left(State::Idle, _) if disk.state == State::Failed => {}
        Outcome::Left(state, why) => (disk.state, disk.why) = (state, why),
        Outcome::Asked(mut answer, output, kind) => {
            let is_guess = kind.is_some() && device.kind.is_none();
            disk.kind = kind;
            // No pool or file system would tell that a member of a RAID volume has died.
            if device.kind.is_some() && disk.read.is_some() && parse::is_not_ready(&output) {
                answer.reading = Err(Unread::Failed("it is NOT READY, and may be dead".into()));
            }
            take(&mut disk, *answer, output, is_guess, run.now);
            if [State::Read, State::Unsupported].contains(&disk.state) {
                disk.answered = Some((run.now, device.traffic(run.root)));
            }
        }
    }
    disk.medium = disk.medium.or(device.identity.medium);
    // Pools and `/etc/fstab` tell of the other disks.
    let is_fixed = disk.read.is_some() && device.is_member;
    // The disks of the first run have replaced none.
    let came_later = earlier.iter().any(|old| old.first_seen < disk.first_seen);
    if is_fixed && came_later && disk.stay == Stay::Free {
        disk.joined = Some(run.now);
    }
    disk.stay = if is_fixed { Stay::Fixed } else { Stay::Free };
    let kind = disk
        .kind
        .as_ref()
        .or(device.kind.as_ref())
        .map(|kind| format!("-d {kind} "));
    disk.arguments = kind.unwrap_or_default() + &argument(&device.path);
    disk
}

/// The earlier entry of a disk. One that tells its `serial` number may have moved, or be another
/// disk in the same dock or slot.
fn known<'a>(device: &Device, serial: Option<&str>, earlier: &'a [Disk]) -> Option<&'a Disk> {
    let is_it =
        |disk: &&Disk| serial.is_none_or(|serial| disk.serial.split(" (").next() == Some(serial));
    let in_place = earlier
        .iter()
        .filter(is_it)
        .find(|disk| disk.key == device.key);
    in_place.or_else(|| {
        earlier
            .iter()
            .find(|disk| Some(disk.serial.as_str()) == serial)
    })
}

/// `is_guess`: the type was not found by smartctl, so it may be wrong.
fn take(disk: &mut Disk, answer: Answer, output: String, is_guess: bool, now: u64) {
    let Answer {
        serial,
        model,
        medium,
        is_scsi,
        reading,
        ..
    } = answer;
    let is_new = disk.read.is_none();
    disk.model = model.unwrap_or_else(|| disk.model.clone());
    // Earlier releases took each disk for NVMe whose bridge was asked in that way.
    disk.medium = medium.or(disk.medium.filter(|old| !is_new || *old != Medium::Nvme));
    disk.is_scsi |= is_scsi;
    disk.is_malformed = matches!(reading, Err(Unread::Malformed(_)));
    disk.why = reading
        .as_ref()
        .err()
        .map(Unread::to_string)
        .unwrap_or_default();
    let advice = "; if it is a disk, name its bridge under `smart: types:`";
    match reading {
        Ok(reading) => disk.take(&reading, output, now),
        Err(Unread::Asleep) => disk.state = State::Asleep,
        Err(Unread::Unsupported) if is_new => disk.state = State::Unsupported,
        Err(Unread::UnknownBridge | Unread::Empty) if is_new => {
            (disk.state, disk.why) = (State::Unsupported, disk.why.clone() + advice)
        }
        Err(Unread::Failed(why)) if is_new && is_guess && serial.is_none() => {
            (disk.state, disk.why) = (State::Unsupported, why + advice);
        }
        Err(_) => disk.state = State::Failed,
    }
}

/// The disks, each once, with a serial number and a name that no other has. `devices` has the
/// ignored ones too.
pub(super) fn named(found: Vec<(&Device, Disk)>, devices: &[Device], bays: &Bays) -> Vec<Disk> {
    let found = each_once(found);
    let identity = |(device, disk): &(&Device, Disk)| {
        let serial = disk
            .serial
            .split(" (")
            .next()
            .filter(|serial| *serial != disk.device);
        Identity {
            serial: serial.map(str::to_owned),
            ..device.identity.clone()
        }
    };
    let identities: Vec<Identity> = found.iter().map(identity).collect();
    let names = Names::new(
        identities.iter(),
        devices.iter().map(|device| &device.identity),
        bays,
    );
    let name = |((_, disk), identity): ((&Device, Disk), &Identity)| Disk {
        name: names.name(identity).unwrap_or_else(|| disk.device.clone()),
        ..disk
    };
    found.into_iter().zip(&identities).map(name).collect()
}

/// A SAS disk can have two paths, and a controller can show a disk twice. Other disks that have the
/// same serial number are cheap copies, and their device is added to it.
fn each_once(mut found: Vec<(&Device, Disk)>) -> Vec<(&Device, Disk)> {
    found.sort_by_key(|(_, disk)| disk.state);
    let mut kept: Vec<(&Device, Disk)> = Vec::new();
    for (device, mut disk) in found {
        if let Some((other, _)) = kept.iter().find(|(_, other)| other.serial == disk.serial) {
            let is_one_each = device.kind.is_some() != other.kind.is_some();
            if is_one_each || disk.is_scsi && disk.state != State::Unsupported {
                continue;
            }
            disk.serial = format!("{} ({})", disk.serial, device.path);
        }
        kept.push((device, disk));
    }
    kept.sort_by(|(a, _), (b, _)| (a.name.len(), &a.name).cmp(&(b.name.len(), &b.name)));
    kept
}

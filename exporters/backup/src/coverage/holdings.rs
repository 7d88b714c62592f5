//! What each target holds, as its last reading showed.

use std::sync::Arc;
use std::time::Duration;

use super::disks::{Disks, Store};
use super::machine::Machine;
use crate::config::Target;
use crate::model::read_back::ReadBack;
use crate::model::volumes::{VolumeCopy, Volumes};
use crate::model::{Held, PartState, Reading, Record, Storage};
use crate::state::TargetState;
use crate::stores::place::storage_at;
use crate::tools::Tool;

/// What the configuration says of a target, and what it holds.
#[derive(Clone, Debug)]
pub(super) struct Holder {
    /// The kind of its source.
    pub(super) tool: Tool,
    /// The folder or the address of its backups.
    pub(super) location: String,
    pub(super) covers: Vec<String>,
    /// The dataset that its replicas are in or below.
    pub(super) replica: Option<String>,
    /// Where the configuration says that its backups are.
    pub(super) store: Option<Store>,
    /// The day on which data was removed on purpose.
    pub(super) usual_since: Option<jiff::civil::Date>,
    /// `None` until it was read.
    pub(super) read: Option<Holdings>,
}

/// What a target holds.
#[derive(Clone, Debug, Default)]
pub(super) struct Holdings {
    /// What its source knows.
    pub(super) contents: Vec<(Held, Version)>,
    /// What its source found in them.
    pub(super) read_back: Option<Arc<ReadBack>>,
    pub(super) volumes: Arc<Volumes>,
    /// The namespaces of which it has a volume without a claim, such as one for a dump.
    pub(super) with_dumps: Vec<String>,
    /// Where its backups are.
    pub(super) store: Option<Store>,
    /// The version of what `covers` names.
    pub(super) declared: Option<Version>,
    /// When its newest good backup began, in seconds since 1970.
    pub(super) newest: Option<i64>,
    /// The folder of its backups, if they are on this machine.
    pub(super) folder: Option<String>,
}

/// A good backup of something.
#[derive(Clone, Debug)]
pub(super) struct Version {
    /// The moment that a restore brings back, in seconds since 1970.
    pub(super) time: i64,
    /// When it is overdue.
    pub(super) deadline: i64,
    /// Whether a next one is expected.
    pub(super) is_scheduled: bool,
    /// Whether it is the newest good backup of its item.
    pub(super) is_current: bool,
    pub(super) store: Store,
    /// When all that it holds was last read back.
    pub(super) read_back: Option<i64>,
    /// Whether it may not be restorable.
    pub(super) is_damaged: bool,
    /// What is known of it as a volume of Velero.
    pub(super) volume: Option<Box<VolumeCopy>>,
}

/// The contents of a reading with where they are stored, before its backups are judged.
#[derive(Debug, Default)]
pub(crate) struct Found {
    contents: Vec<(String, Held, Version)>,
    folder: Option<String>,
    store: Option<Store>,
}

impl Holder {
    pub(super) fn new(target: &Target) -> Holder {
        Holder {
            tool: target.source.tool(),
            location: target.source.location(),
            covers: target.covers.clone(),
            replica: target.source.replica().map(str::to_owned),
            store: if target.is_offsite {
                Some(Store::Offsite)
            } else {
                target.pool.clone().map(Store::Pool)
            },
            usual_since: target.usual_since,
            read: None,
        }
    }

    /// With `usual-since`, the user has accepted the loss of what was in a backup of this time.
    pub(super) fn accepts(&self, time: i64) -> bool {
        let time = jiff::Timestamp::from_second(time).unwrap_or_default();
        Some(jiff::tz::TimeZone::UTC.to_datetime(time).date()) <= self.usual_since
    }

    /// Whether it has not been read, and may hold more than is known.
    pub(super) fn is_unread(&self) -> bool {
        let knows = match self.tool {
            Tool::Restic | Tool::Kopia | Tool::Velero => true,
            Tool::Zfs => self.replica.is_some(),
            Tool::Files | Tool::S3 | Tool::CronJobs | Tool::VolumeSnapshots | Tool::Runs => false,
        };
        self.read.is_none() && (knows || !self.covers.is_empty())
    }

    /// Where backups are, with what the configuration says of it. Blocks.
    pub(super) fn store(&self, storage: &Storage, machine: &Machine) -> Store {
        let known = machine.store(storage, self.location.strip_prefix("namespace "));
        match self.store.clone() {
            Some(told) => Store::Told {
                told: Box::new(told),
                known: Box::new(known),
            },
            None => known,
        }
    }

    /// What the configuration of its source says of where its backups are.
    fn storage(&self) -> Storage {
        match self.tool {
            _ if self.location.starts_with('/') => Storage::Folder(self.location.clone()),
            Tool::Zfs => Storage::Pool(self.replica.as_ref().unwrap_or(&self.location).clone()),
            Tool::VolumeSnapshots => Storage::WithOriginal,
            Tool::Restic | Tool::S3 => storage_at(&self.location),
            Tool::Files | Tool::Kopia | Tool::CronJobs | Tool::Velero | Tool::Runs => {
                Storage::Unknown
            }
        }
    }

    /// Takes the contents out of a reading. Blocks: it follows the path of the backups.
    pub(super) fn find(&self, reading: &mut Reading, machine: &Machine) -> Found {
        let mut known: Vec<(Storage, Store)> = Vec::new();
        let mut store = |storage: Storage| {
            let found = known
                .iter()
                .find(|(one, _)| *one == storage)
                .map(|(_, store)| store.clone());
            found.unwrap_or_else(|| {
                let store = self.store(&storage, machine);
                known.push((storage, store.clone()));
                store
            })
        };
        let mut found = Found::default();
        for (name, item) in &mut reading.items {
            for content in std::mem::take(&mut item.contents) {
                found.contents.push((
                    name.clone(),
                    content.held,
                    Version {
                        time: content.time.as_second(),
                        deadline: 0,
                        is_scheduled: false,
                        is_current: content.is_current,
                        store: store(content.storage),
                        read_back: None,
                        is_damaged: false,
                        volume: None,
                    },
                ));
            }
        }
        // Any other location is an address, and not on this machine.
        if self.location.starts_with('/') {
            found.folder = Some(machine.folder(&self.location).0);
        }
        found.store = Some(match (&reading.volumes.storage, found.contents.first()) {
            // The source says where its backups are.
            (Some(storage), _) => store(storage.clone()),
            (None, Some((_, _, version))) => version.store.clone(),
            (None, None) => store(self.storage()),
        });
        found
    }

    /// What was found, with the times of the backups that count as good. One without a schedule is
    /// overdue after `lasts`.
    pub(super) fn holdings(&self, found: Found, state: &TargetState, lasts: Duration) -> Holdings {
        let judged = |(item, held, version): (String, Held, Version)| {
            let record = state.records.get(&item)?;
            let volume = match &held {
                Held::Claim { name, uid } => state
                    .volumes
                    .named(name)
                    .iter()
                    .find(|copy| copy.item == item && copy.uid == *uid),
                _ => None,
            };
            let (time, deadline) = match volume.and_then(|copy| copy.deadline) {
                Some(own) => (version.time, own.as_second()),
                None if matches!(held, Held::SomeClaims(_)) && record.last_success.is_none() => {
                    (version.time, version.time)
                }
                None => (version.time.min(record.last_success?), record.deadline),
            };
            let is_scheduled = record.is_expected() && record.ended.is_none();
            let deadline = if is_scheduled {
                deadline
            } else {
                time.saturating_add_unsigned(lasts.as_secs())
            };
            let (read_back, is_damaged) = match (volume, &held) {
                (Some(copy), _) => (copy.read_back, copy.is_damaged),
                (_, Held::Dataset(_)) => (
                    state.last_read_back(&item),
                    state.read_back.as_ref().is_some_and(|one| one.is_doubtful),
                ),
                _ => (state.last_verified(&item), false),
            };
            Some((
                held,
                Version {
                    read_back,
                    is_damaged,
                    time,
                    deadline,
                    is_scheduled,
                    volume: volume.cloned().map(Box::new),
                    ..version
                },
            ))
        };
        let parts = state
            .watched()
            .flat_map(|(_, record)| record.parts.states());
        let with_dumps = parts
            .filter_map(|(name, ..)| Some(name.split_once(':')?.0.to_owned()))
            .collect();
        let store = found.store.unwrap_or(Store::On(Disks::default()));
        let newest = state
            .watched()
            .filter_map(|(_, record)| record.last_success_start)
            .max();
        // Nothing says what is in a backup that cannot be looked into.
        let doubt = state.is_not_known().then(|| ReadBack {
            is_doubtful: true,
            ..ReadBack::default()
        });
        Holdings {
            newest,
            read_back: doubt.map(Arc::new).or_else(|| state.read_back.clone()),
            contents: found.contents.into_iter().filter_map(judged).collect(),
            // What `covers` names may have been in an item whose backups have all expired.
            declared: if state.volumes.expired.is_empty() {
                oldest(state, store.clone())
            } else {
                None
            },
            volumes: Arc::clone(&state.volumes),
            with_dumps,
            store: Some(store),
            folder: found.folder,
        }
    }
}

/// The oldest of the newest good backups of all items: nothing says which of them holds what
/// `covers` names.
fn oldest(state: &TargetState, store: Store) -> Option<Version> {
    let expected = || state.watched().filter(|(_, record)| record.is_expected());
    let records: Vec<&Record> = expected().map(|(_, record)| record).collect();
    let time = records
        .iter()
        .map(|record| record.last_success_start)
        .min()??;
    let deadline = records.iter().map(|record| record.deadline).min()?;
    // The part that is missing may be the one that holds it.
    let parts = records.iter().flat_map(|record| record.parts.states());
    let lacking = parts
        .filter(|(_, _, state)| *state != PartState::Present)
        .map(|(_, part, _)| part.last)
        .min();
    let (time, deadline) = lacking.map_or((time, deadline), |last| (time.min(last), last));
    Some(Version {
        read_back: expected()
            .map(|(item, _)| state.last_verified(item))
            .min()?,
        is_damaged: false,
        time,
        deadline,
        is_scheduled: true,
        is_current: true,
        store,
        volume: None,
    })
}

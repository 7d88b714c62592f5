//! The copies of each claim in the Backups of one item. A volume that is Completed can be restored,
//! even if others have failed.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use jiff::Timestamp;

use super::backup::Run;
use super::history::History;
use super::location::{Location, storage};
use super::volume::Volume;
use crate::kubernetes::parse::claims::PersistentVolumeClaim;
use crate::model::volumes::{VolumeCopy, Volumes};
use crate::model::{Content, Held, Outcome};

/// The newest copy of a claim with data in it, or without if it has no other.
#[derive(Clone, Copy)]
struct Newest {
    /// How many usable Backups are newer.
    age: usize,
    bytes: u64,
    expires: Option<Timestamp>,
    /// When the oldest Backup with this data was complete.
    first: Timestamp,
}

/// Adds what the Backups of an item have to `volumes`, and returns their contents.
pub(super) fn add(
    item: &str,
    history: &History<'_>,
    locations: &[Location],
    claims: &[PersistentVolumeClaim],
    volumes: &mut Volumes,
) -> Vec<Content> {
    let by_uid: HashMap<&str, _> = claims
        .iter()
        .map(|claim| (claim.metadata.uid.as_str(), claim))
        .collect();
    let name_of = |volume: &Volume| {
        volume
            .claim()
            .or_else(|| Some(by_uid.get(volume.claim_uid()?)?.metadata.full_name()))
    };
    let failed = history
        .last()
        .into_iter()
        .flat_map(|run| &run.volumes)
        .filter(|volume| !volume.is_whole());
    volumes.failed.insert(
        item.to_owned(),
        failed
            .map(|volume| name_of(volume).unwrap_or_else(|| volume.name_in_pod()))
            .collect(),
    );
    let expiry = |run: &Run<'_>| {
        (
            run.backup.metadata.name.clone(),
            run.backup.status.expiration.map(Timestamp::as_second),
        )
    };
    volumes.expiries.insert(
        item.to_owned(),
        history
            .runs
            .iter()
            .filter(|run| run.result.is_good())
            .map(expiry)
            .collect(),
    );

    let is_usable = |run: &&Run<'_>| run.result.is_good() || run.result.outcome == Outcome::Partial;
    let mut usable: Vec<&Run<'_>> = history.runs.iter().rev().filter(is_usable).collect();
    usable.sort_by_key(|run| Reverse(run.result.finished));
    // Only a good Backup shows that a claim was left out.
    let current = usable
        .iter()
        .position(|run| run.result.is_good() && run.knows_volumes());
    let mut contents = Vec::new();
    for (
        (name, uid),
        Newest {
            age,
            bytes,
            expires,
            first,
        },
    ) in newest(&usable, name_of)
    {
        let (run, uid) = (usable[age], uid.map(str::to_owned));
        volumes
            .copies
            .entry(name.clone())
            .or_default()
            .push(VolumeCopy {
                item: item.to_owned(),
                uid: uid.clone(),
                bytes,
                backup: run.result.clone(),
                backup_name: run.backup.metadata.name.clone(),
                location: run.backup.spec.storage_location.clone(),
                first,
                read_back: None,
                is_damaged: false,
                expires,
                next: None,
                deadline: None,
            });
        contents.push(Content {
            held: Held::Claim { name, uid },
            time: run.result.data_time(),
            is_current: current.is_none_or(|current| age <= current) || history.is_mixed,
            storage: storage(locations, &run.backup.spec.storage_location),
        });
    }
    contents
}

/// By the name and the uid of the claim. `runs` are newest first.
fn newest<'a>(
    runs: &[&Run<'a>],
    name_of: impl Fn(&Volume) -> Option<String>,
) -> BTreeMap<(String, Option<&'a str>), Newest> {
    let mut found = BTreeMap::new();
    for (age, run) in runs.iter().enumerate() {
        for volume in run
            .volumes
            .iter()
            .copied()
            .filter(|volume| volume.is_whole())
        {
            let Some(name) = name_of(volume) else {
                continue;
            };
            let this = Newest {
                age,
                bytes: volume.bytes(),
                expires: run.backup.status.expiration,
                first: run.result.finished,
            };
            let newer = found.entry((name, volume.claim_uid())).or_insert(this);
            match (newer.bytes, this.bytes) {
                (_, 0) => {}
                (0, _) => *newer = this,
                _ => {
                    let both = newer.expires.zip(this.expires);
                    newer.expires = both.map(|(one, other)| one.max(other));
                    newer.first = this.first;
                }
            }
        }
    }
    found
}

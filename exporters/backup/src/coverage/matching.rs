//! Pure: what all targets together have of one claim or dataset.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use gjallarhorn_text::wildcard::matches;

use super::data::{Data, Originals};
use super::disks::is_within;
use super::folders::{Answer, FolderBackup};
use super::holdings::{Holder, Version};
use super::stores::{Stores, is_store};
use crate::model::Held;
use crate::model::coverage::{Location, Reason};
use crate::model::original::{Dataset, Usage, Volume};
use crate::model::read_back::Checked;
use crate::tools::Tool;

/// A dataset counts its metadata too: so many bytes say nothing.
const METADATA: u64 = 1 << 20;

/// A backup, with the name of its target.
type Of<'a, T> = (&'a str, T, &'a Version);

/// The contents of all targets, sorted by how they are looked up.
pub(super) struct Index<'a> {
    holders: &'a BTreeMap<String, Holder>,
    claims: BTreeMap<&'a str, Vec<Of<'a, Option<&'a String>>>>,
    datasets: BTreeMap<&'a str, Vec<Of<'a, ()>>>,
    folders: Vec<Of<'a, FolderBackup<'a>>>,
    unnamed: Vec<Of<'a, &'a [String]>>,
    stores: Stores<'a>,
}

/// A reason, and the target that it is about, if there is one.
pub(super) type Why<'a> = (Reason, Option<&'a str>);

/// What the targets have of some data.
#[derive(Default)]
pub(super) struct Matches<'a> {
    /// Its backups, each with its target and where it is.
    pub(super) versions: Vec<Of<'a, Location>>,
    /// Why it may be in a backup, and that target.
    pub(super) doubts: Vec<Why<'a>>,
    /// Why it is in none, and the target that leaves it out.
    pub(super) causes: Vec<Why<'a>>,
    /// Whether a target that could take it has made no backup since it was created.
    pub(super) is_waiting: bool,
    /// The backups that are known to be no copy of it, by target and time.
    pub(super) refuted: Vec<(&'a str, i64)>,
    /// By target: when its copy was last read back, in seconds since 1970.
    pub(super) read_back: BTreeMap<&'a str, i64>,
    /// By target: the snapshot of restic that has most of it.
    pub(super) checked: BTreeMap<&'a str, Checked>,
    /// The targets in whose snapshots it was looked for.
    searched: BTreeSet<&'a str>,
    /// Whether it is itself a copy.
    pub(super) is_copy: bool,
}

impl<'a> Matches<'a> {
    fn was_read(&mut self, target: &'a str, time: Option<i64>, data: &Data<'_>) {
        // An earlier test was of other data.
        if let Some(time) = time.filter(|time| *time >= data.created.as_second()) {
            let newest = self.read_back.entry(target).or_insert(time);
            *newest = time.max(*newest);
        }
    }
}

/// Whether a pattern names some data, or a dataset or namespace above it.
pub(super) fn names(patterns: &[String], data: &Data<'_>) -> bool {
    is_named(patterns, data.name)
        || data
            .dataset
            .is_some_and(|dataset| is_named(patterns, &dataset.name))
}

/// The same for a name.
pub(super) fn is_named(patterns: &[String], name: &str) -> bool {
    let mut names = Path::new(name)
        .ancestors()
        .filter_map(Path::to_str)
        .filter(|name| !name.is_empty());
    !patterns.is_empty()
        && names.any(|name| {
            patterns
                .iter()
                .any(|pattern| matches(pattern.trim_end_matches('/'), name))
        })
}

impl<'a> Index<'a> {
    pub(super) fn new(
        holders: &'a BTreeMap<String, Holder>,
        originals: Originals<'a>,
        all: &'a [Data<'a>],
    ) -> Index<'a> {
        let mut index = Index {
            holders,
            claims: BTreeMap::new(),
            datasets: BTreeMap::new(),
            folders: Vec::new(),
            unnamed: Vec::new(),
            stores: Stores::new(originals.host, all),
        };
        for (target, holder) in holders {
            let Some(read) = &holder.read else { continue };
            for (held, version) in &read.contents {
                match held {
                    Held::Claim { name, uid } => {
                        index
                            .claims
                            .entry(name)
                            .or_default()
                            .push((target, uid.as_ref(), version))
                    }
                    Held::Dataset(name) => {
                        index
                            .datasets
                            .entry(name)
                            .or_default()
                            .push((target, (), version))
                    }
                    Held::Folders(folders) => {
                        let read_back = read.read_back.as_deref();
                        index.folders.push((
                            target,
                            FolderBackup::new(folders, read_back, originals),
                            version,
                        ))
                    }
                    Held::SomeClaims(namespaces) => {
                        index.unnamed.push((target, namespaces, version))
                    }
                }
            }
        }
        index
    }

    pub(super) fn matches(&self, data: &Data<'_>) -> Matches<'a> {
        let mut found = Matches::default();
        self.by_name(data, &mut found);
        // A backup from before the data was created is of an earlier one with that name.
        for (target, folders, version) in self
            .folders
            .iter()
            .filter(|(_, _, version)| version.time >= data.created.as_second())
        {
            let (answer, checked) = folders.holds(data, self.is_declared(target, data));
            if checked.is_some() {
                found.searched.insert(target);
            }
            match answer {
                Answer::Yes => {
                    self.add(target, version, data, &mut found);
                    if let Some(checked) = checked {
                        self.add_checked(target, version, checked, data, &mut found);
                    }
                }
                _ if !version.is_current => {}
                Answer::Perhaps(_) if self.location(version, data) == Location::SamePool => {
                    found.causes.push((Reason::SamePool, Some(target)))
                }
                Answer::Perhaps(reason) => found.doubts.push((reason, Some(target))),
                Answer::Excluded => found.causes.push((Reason::Excluded, Some(target))),
                Answer::No => {}
            }
        }
        for (target, holder) in self.holders {
            self.by_configuration(target, holder, data, &mut found);
        }
        if let Some(dataset) = data.dataset {
            self.of_dataset(dataset, data, &mut found);
        }
        found
    }

    fn by_name(&self, data: &Data<'_>, found: &mut Matches<'a>) {
        let datasets = data
            .dataset
            .and_then(|dataset| self.datasets.get(dataset.name.as_str()));
        for (target, (), version) in datasets
            .into_iter()
            .flatten()
            .filter(|(_, (), version)| version.time >= data.created.as_second())
        {
            self.add(target, version, data, found);
        }
        let Some(claim) = data.claim else { return };
        for (target, uid, version) in self.claims.get(data.name).into_iter().flatten() {
            if uid.is_none_or(|uid| *uid == claim.uid) {
                self.add_volume(target, version, data, found);
            }
        }
        for (target, namespaces, version) in &self.unnamed {
            let is_among = namespaces
                .iter()
                .any(|pattern| matches(pattern, data.namespace()));
            match (&claim.volume, self.location(version, data)) {
                _ if !is_among || !version.is_current => {}
                // These have no driver that takes snapshots.
                (Volume::HostPath(_), _)
                | (Volume::Local(_) | Volume::Nfs { .. }, Location::SamePool) => {}
                (_, Location::SamePool) => found.causes.push((Reason::SamePool, Some(target))),
                _ if self.is_declared(target, data) && version.time >= data.created.as_second() => {
                    self.add(target, version, data, found)
                }
                _ => found.doubts.push((Reason::Unnamed, Some(target))),
            }
        }
    }

    fn is_declared(&self, target: &str, data: &Data<'_>) -> bool {
        self.holders
            .get(target)
            .is_some_and(|holder| names(&holder.covers, data))
    }

    /// Adds the copy of a claim, unless it is too small to be one.
    fn add_volume(
        &self,
        target: &'a str,
        version: &'a Version,
        data: &Data<'_>,
        found: &mut Matches<'a>,
    ) {
        let size = data.size().unwrap_or(0);
        match version.volume.as_ref().map(|volume| volume.bytes) {
            // Velero reports success for a volume whose mount it does not see.
            Some(0) if data.dataset.is_none_or(|dataset| dataset.has_data) => {
                found.causes.push((Reason::Part, Some(target)));
                found.refuted.push((target, version.time));
            }
            // The data may have grown since, and a zvol counts deleted files.
            Some(bytes)
                if bytes < size.saturating_sub(METADATA) / 10
                    && version.is_current
                    && self.location(version, data) != Location::SamePool
                    && !self.is_declared(target, data) =>
            {
                found.doubts.push((Reason::Part, Some(target)))
            }
            _ => self.add(target, version, data, found),
        }
    }

    /// Adds what `covers` names, unless the target is known not to have it.
    fn by_declaration(
        &self,
        target: &'a str,
        holder: &'a Holder,
        data: &Data<'_>,
        found: &mut Matches<'a>,
    ) {
        let Some(read) = &holder.read else { return };
        if !names(&holder.covers, data) {
            return;
        }
        // A backup from before the data was created is of an earlier one with that name.
        let Some(version) = read
            .declared
            .as_ref()
            .filter(|version| version.time >= data.created.as_second())
        else {
            return;
        };
        let is_refuted = match holder.tool {
            // Velero names the claims that it has. Any other can only be in it as a dump.
            Tool::Velero if data.claim.is_some() => {
                !read.volumes.named(data.name).is_empty()
                    || !read.with_dumps.iter().any(|name| name == data.namespace())
            }
            _ => found.causes.contains(&(Reason::Excluded, Some(target))),
        };
        if is_refuted {
            found.refuted.push((target, version.time));
        } else if found.searched.contains(target) {
            // The snapshot itself has said it. A copy that only `covers` had made was never one.
            if found.versions.iter().all(|(of, ..)| *of != target) {
                found.refuted.push((target, version.time));
            }
        } else if read.read_back.as_ref().is_some_and(|one| one.is_doubtful) {
            // Nothing says in which files of a damaged or unread repository it is.
            found.doubts.push((Reason::Unreadable, Some(target)));
        } else {
            self.add(target, version, data, found);
        }
    }

    fn by_configuration(
        &self,
        target: &'a str,
        holder: &'a Holder,
        data: &Data<'_>,
        found: &mut Matches<'a>,
    ) {
        let is_host_path = data
            .claim
            .is_some_and(|claim| matches!(claim.volume, Volume::HostPath(_)));
        let could_take = match holder.tool {
            Tool::Velero => data.claim.is_some() && !is_host_path,
            Tool::Restic => data.folder().is_some(),
            Tool::Kopia => data.path.is_some(),
            Tool::Zfs => holder.replica.is_some() && data.dataset.is_some(),
            // They hold only what `covers` names.
            Tool::Files | Tool::S3 | Tool::CronJobs | Tool::VolumeSnapshots | Tool::Runs => false,
        };
        let is_before = holder
            .read
            .as_ref()
            .is_some_and(|read| read.newest < Some(data.created.as_second()));
        found.is_waiting |= is_before && (could_take || names(&holder.covers, data));
        self.by_declaration(target, holder, data, found);
        // Only a claim can be a volume that failed, or the one in which a server stores backups.
        if data.claim.is_some()
            && let Some(read) = &holder.read
        {
            if read
                .volumes
                .failed
                .values()
                .any(|failed| failed.contains(data.name))
            {
                found.causes.push((Reason::Part, Some(target)));
            }
            match read.store.as_ref().filter(|store| is_store(store, data)) {
                Some(_) if holder.location.strip_prefix("namespace ") == Some(data.namespace()) => {
                    found.is_copy = true
                }
                // A store outside the namespace of Velero may have other buckets.
                Some(_) => found.doubts.push((Reason::HoldsBackups, Some(target))),
                None => {}
            }
        }
        if holder.tool == Tool::Velero && is_host_path {
            found.causes.push((Reason::HostPath, Some(target)));
        }
        let Some(dataset) = data.whole() else { return };
        found.is_copy |= holder
            .replica
            .as_ref()
            .is_some_and(|replica| is_within(&dataset.name, replica));
        let folder = holder
            .read
            .as_ref()
            .and_then(|read| read.folder.as_deref())
            .map(Path::new);
        if let Some((folder, point)) = folder.zip(data.path.map(Path::new)) {
            found.is_copy |= folder == point;
            let is_backed_up = found.versions.iter().any(|(of, ..)| *of == target);
            if holder.tool == Tool::Restic && folder.parent() == Some(point) && !is_backed_up {
                found.doubts.push((Reason::HoldsBackups, Some(target)));
            }
        }
    }

    fn of_dataset(&self, dataset: &Dataset, data: &Data<'_>, found: &mut Matches<'a>) {
        found.is_copy |= data.is_whole && dataset.usage == Usage::Received;
        if dataset.has_snapshots {
            found.causes.push((Reason::SamePool, None));
        }
        let above = Path::new(&dataset.name)
            .ancestors()
            .skip(1)
            .filter_map(|name| self.datasets.get(name.to_str()?));
        let is_replica =
            |(_, (), version): &&Of<'_, ()>| self.location(version, data) != Location::SamePool;
        let replicated = above
            .flatten()
            .find(is_replica)
            .map(|(target, ..)| (Reason::NotReplicated, Some(*target)));
        let is_seen = self
            .datasets
            .get(dataset.name.as_str())
            .is_some_and(|own| own.iter().any(|one| is_replica(&one)));
        if dataset.is_sent && !is_seen && replicated.is_none() {
            found.doubts.push((Reason::Elsewhere, None));
        }
        found.causes.extend(replicated);
    }

    fn add(&self, target: &'a str, version: &'a Version, data: &Data<'_>, found: &mut Matches<'a>) {
        let location = self.location(version, data);
        if location != Location::SamePool {
            if version.is_damaged {
                found.doubts.push((Reason::Unreadable, Some(target)));
                return;
            }
            found.was_read(target, version.read_back, data);
        }
        match location {
            Location::SamePool => {
                found.causes.push((Reason::SamePool, Some(target)));
                found.refuted.push((target, version.time));
            }
            Location::Unknown if version.is_current => {
                found.doubts.push((Reason::Storage, Some(target)))
            }
            _ => {}
        }
        found.versions.push((target, location, version));
    }

    fn add_checked(
        &self,
        target: &'a str,
        version: &Version,
        checked: Checked,
        data: &Data<'_>,
        found: &mut Matches<'a>,
    ) {
        if !version.is_current || self.location(version, data) == Location::SamePool {
            return;
        }
        found.was_read(target, checked.sampled, data);
        let most = found.checked.entry(target).or_insert(checked);
        if checked.bytes > most.bytes {
            *most = checked;
        }
    }

    fn location(&self, version: &Version, data: &Data<'_>) -> Location {
        self.stores.location(&version.store, data)
    }
}

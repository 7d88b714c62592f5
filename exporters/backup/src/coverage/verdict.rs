//! Pure: whether each claim and dataset has a copy on other disks.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::data::{Data, Originals};
use super::disks::Naming;
use super::holdings::Holder;
use super::matching::{Index, Matches, names};
use super::outlook::Outlook;
use crate::config::coverage::Config;
use crate::model::coverage::{DataType, Location, Reason, State};

/// Data that is not seen, such as that of a pool which is not imported, is remembered for so many days.
const REMEMBERED_DAYS: i64 = 90;

/// A claim or a dataset, and whether it has a copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) state: State,
    pub(super) kind: DataType,
    pub(super) name: String,
    pub(super) reason: Reason,
    /// The target of its copy, or the one that leaves it out.
    pub(super) target: String,
    pub(super) copy: Option<DataCopy>,
    pub(super) size: Option<u64>,
    /// `None` for a dataset, and until Velero has been read.
    pub(super) outlook: Option<Outlook>,
}

impl Row {
    fn with(self, outlook: Option<Outlook>) -> Row {
        let outlook = outlook.map(|outlook| match (self.state, &self.copy) {
            (State::Scratch | State::Copy, _) => Outlook::default(),
            // The copy of a target that is away is only remembered.
            (_, Some(copy)) if copy.tool != "velero" => Outlook { expiry: None, ..outlook },
            _ => outlook,
        });
        Row { outlook, ..self }
    }
}

/// A backup of some data. Times are seconds since 1970.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct DataCopy {
    pub(super) target: String,
    pub(super) tool: String,
    pub(super) time: i64,
    pub(super) deadline: i64,
    pub(super) place: Location,
    /// Whether the newest good backup of a schedule has it.
    #[serde(rename = "is-current")]
    pub(super) is_current: bool,
}

/// What is remembered over a restart, by the type and the name of the data.
pub(super) type Memory = BTreeMap<String, Remembered>;

/// What is remembered of some data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(super) struct Remembered {
    /// Tells it from earlier data of the same name.
    created: i64,
    /// The day on which it was last seen, counted from 1970.
    seen: i64,
    /// Its newest copy that a schedule made.
    copy: Option<DataCopy>,
    /// Whether it was known to have no current copy.
    is_lacking: bool,
    /// Whether it needed no backup.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_scratch: bool,
}

/// What all data is judged by.
pub(super) struct Judge<'a> {
    pub(super) config: &'a Config,
    pub(super) holders: &'a BTreeMap<String, Holder>,
    pub(super) originals: Originals<'a>,
    /// Whether datasets of this machine may be missing in `originals`.
    pub(super) lacks_datasets: bool,
    /// The time in which new data gets its first backup, in seconds.
    pub(super) lasts: i64,
    pub(super) now: i64,
}

impl Judge<'_> {
    /// All data, the worst first.
    pub(super) fn rows(&self, memory: &mut Memory) -> Vec<Row> {
        let all = self.originals.data();
        let index = Index::new(self.holders, self.originals, &all);
        let unread = self.holders.iter().find(|(_, holder)| holder.is_unread()).map(|(name, _)| name.as_str());
        let knows_volumes = self.holders.values().all(|holder| holder.tool != "velero" || holder.read.is_some());
        let today = self.now / 86_400;
        let row = |data: &Data<'_>| {
            let remembered = memory.entry(format!("{} {}", data.kind().word(), data.name)).or_default();
            if remembered.created != data.created.as_second() {
                *remembered = Remembered { created: data.created.as_second(), ..Remembered::default() };
            }
            let mut found = index.matches(data);
            found.doubts.extend(unread.filter(|_| !remembered.is_lacking).map(|target| (Reason::Unreadable, target)));
            // Its copy may be a replica of a dataset that is not in the list.
            let is_unlisted =
                self.lacks_datasets && data.dataset.is_none() && self.originals.is_here(data.disks.host.as_deref());
            found.doubts.extend((is_unlisted && !remembered.is_lacking).then_some((Reason::Unreadable, "")));
            // Its NFS server may be this machine, whose backups had it.
            let was_here =
                remembered.copy.as_ref().is_some_and(|copy| ["zfs", "restic", "kopia"].contains(&copy.tool.as_str()));
            found
                .doubts
                .extend((was_here && data.disks.naming == Naming::Unresolved).then_some((Reason::Unreadable, "")));
            let outlook =
                (knows_volumes && data.claim.is_some()).then(|| Outlook::of(data, &found, self.holders, self.now));
            let row = self.row(data, found, remembered).with(outlook);
            (remembered.seen, remembered.is_lacking) = (today, matches!(row.state, State::None | State::Dropped));
            remembered.is_scratch = row.state == State::Scratch;
            row
        };
        let mut rows: Vec<Row> = all.iter().map(row).collect();
        memory.retain(|_, remembered| today - remembered.seen <= REMEMBERED_DAYS);
        rows.sort_by(|one, other| (one.state, one.kind, &one.name).cmp(&(other.state, other.kind, &other.name)));
        rows
    }

    fn row(&self, data: &Data<'_>, mut found: Matches<'_>, remembered: &mut Remembered) -> Row {
        let copy = self.best(&found, remembered);
        let is_real = |copy: &&DataCopy| copy.place < Location::Unknown;
        let (had_copy, real) = (remembered.copy.is_some(), copy.as_ref().filter(is_real));
        let is_by_hand =
            real.is_some_and(|copy| copy.is_current) && !remembered.copy.as_ref().is_some_and(|copy| copy.is_current);
        // The backups of a cluster are not seen from here, or the list of its claims is not.
        let is_volume = self.originals.claims.is_none()
            && data.name.rsplit('/').next().is_some_and(|name| name.starts_with("pvc-"));
        if is_volume || names(&self.config.elsewhere.0, data) {
            found.doubts.push((Reason::Elsewhere, ""));
        }
        let of_copy = (Reason::Nothing, copy.as_ref().map_or("", |copy| &copy.target));
        // The same doubt as before a restart, until the target is read.
        let unplaced = copy.as_ref().filter(|copy| copy.is_current && copy.place == Location::Unknown);
        let doubt =
            found.doubts.iter().copied().chain(unplaced.map(|copy| (Reason::Storage, copy.target.as_str()))).min();
        let lacking = found
            .causes
            .iter()
            .copied()
            .max_by_key(|(reason, target)| (std::cmp::Reverse(*reason), !target.is_empty()));
        let lacking = lacking.unwrap_or((Reason::NotIncluded, ""));
        let (state, (reason, target)) = match (real.filter(|copy| copy.is_current), doubt) {
            _ if data.is_scratch() || names(&self.config.scratch.0, data) => (State::Scratch, of_copy),
            (Some(copy), _) if self.now <= copy.deadline => (State::Covered, of_copy),
            _ if found.is_copy => (State::Copy, of_copy),
            (Some(_), _) if !(is_by_hand && had_copy) => (State::Late, of_copy),
            (_, Some(doubt)) => (State::Unknown, doubt),
            _ if had_copy => (State::Dropped, (lacking.0, remembered.copy.as_ref().map_or("", |copy| &copy.target))),
            _ if found.is_waiting && self.now - data.created.as_second() < self.lasts => {
                (State::New, (Reason::Nothing, ""))
            }
            _ => (State::None, lacking),
        };
        let (name, size) = (data.name.to_owned(), data.whole().and_then(|dataset| dataset.size));
        Row {
            state,
            kind: data.kind(),
            name,
            reason,
            target: target.to_owned(),
            copy: copy.clone(),
            size,
            outlook: None,
        }
    }

    /// The copy that counts most. Remembers the best one that a schedule made.
    fn best(&self, found: &Matches<'_>, remembered: &mut Remembered) -> Option<DataCopy> {
        let rank = |copy: &DataCopy| {
            let (is_real, is_fresh) = (copy.place < Location::Unknown, copy.is_current && self.now <= copy.deadline);
            (
                is_real && is_fresh,
                is_real && copy.is_current,
                copy.place != Location::SamePool,
                copy.time,
                std::cmp::Reverse(copy.place),
            )
        };
        let copies = |scheduled: bool| {
            let versions = found.versions.iter().filter(move |(_, _, version)| version.is_scheduled == scheduled);
            versions.map(|(target, place, version)| DataCopy {
                target: (*target).to_owned(),
                tool: self.holders.get(*target).map_or("", |holder| holder.tool).to_owned(),
                time: version.time,
                deadline: version.deadline,
                place: *place,
                is_current: version.is_current,
            })
        };
        // Until its target is read, a copy is as it was. After that, only the reading says whether it still exists.
        let is_unread = |copy: &DataCopy| self.holders.get(&copy.target).is_some_and(|holder| holder.read.is_none());
        let scheduled = copies(true).chain(remembered.copy.clone().filter(is_unread)).max_by_key(rank);
        let is_same = |now: DataCopy| {
            remembered.copy.as_ref().is_some_and(|old| old.target == now.target && old.place == Location::Unknown)
        };
        let is_refuted = |old: &DataCopy| found.refuted.contains(&(old.target.as_str(), old.time));
        let is_same = scheduled.clone().is_some_and(is_same) || remembered.copy.as_ref().is_some_and(is_refuted);
        remembered.copy = match scheduled.clone().filter(|copy| copy.place != Location::SamePool) {
            // It has turned out to be on the same pool, or to hold nothing.
            None if is_same => None,
            None => remembered.copy.take().map(|copy| DataCopy { is_current: false, ..copy }),
            copy => copy,
        };
        scheduled.into_iter().chain(copies(false)).max_by_key(rank)
    }
}

//! Pure: whether each claim and dataset has a copy on other disks.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::data::{Data, Originals};
use super::disks::Naming;
use super::holdings::Holder;
use super::matching::{Index, Matches, Why, names};
use super::outlook::Outlook;
use super::proven::Proven;
use crate::config::coverage::Config;
use crate::model::coverage::{DataType, Location, Reason, State};
use crate::tools::Tool;

/// Data that is not seen, such as that of a pool which is not imported, is remembered for so many
/// days.
const REMEMBERED_DAYS: i64 = 90;

/// A claim or a dataset, and whether it has a copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) state: State,
    pub(super) kind: DataType,
    pub(super) name: String,
    pub(super) reason: Reason,
    /// The target of its copy, or the one that leaves it out.
    pub(super) target: Option<String>,
    pub(super) copy: Option<DataCopy>,
    pub(super) size: Option<u64>,
    /// Whether it is known to have no data.
    is_empty: bool,
    /// When a copy of it was last read back, in seconds since 1970.
    pub(super) read_back: Option<i64>,
    /// `None` for a dataset, and until Velero has been read.
    pub(super) outlook: Option<Outlook>,
}

impl Row {
    pub(super) fn needs_backup(&self) -> bool {
        !matches!(self.state, State::Scratch | State::Copy)
    }

    pub(super) fn needs_reading(&self) -> bool {
        self.needs_backup() && !self.is_empty
    }

    fn with(self, outlook: Option<Outlook>) -> Row {
        let outlook = outlook.map(|outlook| match (self.state, &self.copy) {
            (State::Scratch | State::Copy, _) => Outlook::default(),
            // The copy of a target that is away is only remembered.
            (_, Some(copy)) if copy.tool != Tool::Velero => Outlook {
                expiry: None,
                ..outlook
            },
            _ => outlook,
        });
        Row { outlook, ..self }
    }
}

/// A backup of some data. Times are seconds since 1970.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct DataCopy {
    pub(super) target: String,
    pub(super) tool: Tool,
    pub(super) time: i64,
    pub(super) deadline: i64,
    pub(super) place: Location,
    /// Whether the newest good backup of a schedule has it.
    #[serde(rename = "is-current")]
    pub(super) is_current: bool,
}

impl DataCopy {
    /// Whether it is known to be on other disks than its data.
    fn is_real(&self) -> bool {
        self.place < Location::Unknown
    }

    /// Higher for a copy that protects better. Its age matters only among copies that are equally
    /// safe.
    fn rank(&self, now: i64) -> impl Ord + use<> {
        let is_kept_up = self.is_real() && self.is_current;
        let is_fresh = is_kept_up && now <= self.deadline;
        (
            is_fresh,
            is_kept_up,
            self.place != Location::SamePool,
            self.time,
            Reverse(self.place),
        )
    }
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
    #[serde(flatten)]
    proven: Proven,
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
        let unread = self
            .holders
            .iter()
            .find(|(_, holder)| holder.is_unread())
            .map(|(name, _)| name.as_str());
        let knows_volumes = self
            .holders
            .values()
            .all(|holder| holder.tool != Tool::Velero || holder.read.is_some());
        let today = self.now / 86_400;
        let mut has_news = false;
        let row = |data: &Data<'_>| {
            let remembered = memory
                .entry(format!("{} {}", data.kind().word(), data.name))
                .or_default();
            if remembered.created != data.created.as_second() {
                *remembered = Remembered {
                    created: data.created.as_second(),
                    ..Remembered::default()
                };
            }
            let mut found = index.matches(data);
            found
                .doubts
                .extend(self.blind_spots(data, remembered, unread));
            remembered.proven.update(&mut found, self.holders);
            // Until each Velero was read, a copy that expires later may be missing.
            let outlook = if knows_volumes && data.claim.is_some() {
                Some(Outlook::of(data, &found, self.holders, self.now))
            } else {
                None
            };
            let row = self.row(data, &found, remembered).with(outlook);
            has_news |= row.state == State::None && !remembered.is_lacking;
            remembered.seen = today;
            remembered.is_lacking = matches!(row.state, State::None | State::Dropped);
            remembered.is_scratch = row.state == State::Scratch;
            row
        };
        let mut rows: Vec<Row> = all.iter().map(row).collect();

        // New data joins a message that is sent anyway, and does not get its own some hours later.
        if has_news && rows.iter().any(|row| row.state == State::New) {
            for row in rows.iter().filter(|row| row.state == State::New) {
                let key = format!("{} {}", row.kind.word(), row.name);
                memory.entry(key).or_default().is_lacking = true;
            }
            return self.rows(memory);
        }

        memory.retain(|_, remembered| today - remembered.seen <= REMEMBERED_DAYS);
        rows.sort_by(|one, other| {
            (one.state, one.kind, &one.name).cmp(&(other.state, other.kind, &other.name))
        });
        rows
    }

    /// Why the data may have a copy that cannot be seen from here. `unread` is a target that has
    /// not been read.
    fn blind_spots<'a>(
        &self,
        data: &Data<'_>,
        remembered: &Remembered,
        unread: Option<&'a str>,
    ) -> Vec<Why<'a>> {
        let mut doubts = Vec::new();
        // Data that is known to lack a copy does not become unknown when a reading fails.
        if !remembered.is_lacking {
            if unread.is_some() {
                doubts.push((Reason::Unreadable, unread));
            }
            // Its copy may be a replica of a dataset that is not in the list.
            if self.lacks_datasets
                && data.dataset.is_none()
                && self.originals.is_here(data.disks.host.as_deref())
            {
                doubts.push((Reason::Unreadable, None));
            }
        }
        // Its NFS server may be this machine, whose backups had it.
        if let Some(copy) = &remembered.copy
            && matches!(copy.tool, Tool::Zfs | Tool::Restic | Tool::Kopia)
            && data.disks.naming == Naming::Unresolved
        {
            doubts.push((Reason::Unreadable, None));
        }
        // The backups of a cluster are not seen from here, or the list of its claims is not.
        let is_volume = data
            .name
            .rsplit('/')
            .next()
            .is_some_and(|name| name.starts_with("pvc-"));
        if (is_volume && self.originals.claims.is_none()) || names(&self.config.elsewhere.0, data) {
            doubts.push((Reason::Elsewhere, None));
        }
        doubts
    }

    fn row(&self, data: &Data<'_>, found: &Matches<'_>, remembered: &mut Remembered) -> Row {
        let copy = self.best(found, remembered);
        let current = copy
            .as_ref()
            .filter(|copy| copy.is_real() && copy.is_current);
        let of_copy = (
            Reason::Nothing,
            copy.as_ref().map(|copy| copy.target.as_str()),
        );
        // An old copy that was made by hand must not hide that the schedule has dropped the data.
        let has_left_schedule =
            matches!(&remembered.copy, Some(scheduled) if !scheduled.is_current);
        let (state, (reason, target)) = if data.is_scratch() || names(&self.config.scratch.0, data)
        {
            (State::Scratch, of_copy)
        } else if current.is_some_and(|copy| self.now <= copy.deadline) {
            (State::Covered, of_copy)
        } else if found.is_copy {
            (State::Copy, of_copy)
        } else if current.is_some() && !has_left_schedule {
            (State::Late, of_copy)
        } else if let Some(target) = remembered.proven.lost_in(found) {
            (State::Dropped, (Reason::Part, Some(target)))
        } else if let Some(doubt) = main_doubt(found, copy.as_ref()) {
            (State::Unknown, doubt)
        } else if let Some(earlier) = &remembered.copy {
            let (reason, _) = main_cause(found);
            (State::Dropped, (reason, Some(earlier.target.as_str())))
        } else if found.is_waiting
            && !remembered.is_lacking
            && self.now - data.created.as_second() < self.lasts
        {
            (State::New, (Reason::Nothing, None))
        } else {
            (State::None, main_cause(found))
        };
        let target = target.map(str::to_owned);
        let size = data.size();
        Row {
            state,
            kind: data.kind(),
            name: data.name.to_owned(),
            reason,
            target,
            copy,
            size,
            is_empty: data.whole().is_some_and(|dataset| !dataset.has_data),
            read_back: remembered.proven.last_read_back(),
            outlook: None,
        }
    }

    /// The copy that counts most. Remembers the best one that a schedule made.
    fn best(&self, found: &Matches<'_>, remembered: &mut Remembered) -> Option<DataCopy> {
        let mut scheduled = Vec::new();
        let mut by_hand = Vec::new();
        for &(target, place, version) in &found.versions {
            let Some(holder) = self.holders.get(target) else {
                continue;
            };
            let copies = if version.is_scheduled {
                &mut scheduled
            } else {
                &mut by_hand
            };
            // A walk of several days has seen some of it only in an older snapshot.
            let seen = found.checked.get(target).and_then(|checked| checked.copy);
            copies.push(DataCopy {
                target: target.to_owned(),
                tool: holder.tool,
                time: version.time.min(seen.unwrap_or(i64::MAX)),
                deadline: version.deadline,
                place,
                is_current: version.is_current,
            });
        }
        // Until its target is read, a copy is as it was. After that, only the reading says whether
        // it still exists.
        if let Some(old) = &remembered.copy
            && let Some(holder) = self.holders.get(&old.target)
            && holder.read.is_none()
        {
            scheduled.push(old.clone());
        }
        let scheduled = scheduled.into_iter().max_by_key(|copy| copy.rank(self.now));
        remembered.copy = match (&scheduled, remembered.copy.take()) {
            (Some(new), _) if new.place != Location::SamePool => Some(new.clone()),
            // The old copy has turned out to be on the same pool, or to hold nothing. So no copy
            // was lost.
            (Some(new), Some(old))
                if old.target == new.target && old.place == Location::Unknown =>
            {
                None
            }
            (_, Some(old)) if found.refuted.contains(&(old.target.as_str(), old.time)) => None,
            (_, Some(old)) => Some(DataCopy {
                is_current: false,
                ..old
            }),
            (_, None) => None,
        };
        scheduled
            .into_iter()
            .chain(by_hand)
            .max_by_key(|copy| copy.rank(self.now))
    }
}

/// The first reason why it is not known whether the data has a copy.
fn main_doubt<'a>(found: &Matches<'a>, best: Option<&'a DataCopy>) -> Option<Why<'a>> {
    let mut doubts = found.doubts.clone();
    // The same doubt as before a restart, until the target is read.
    if let Some(copy) = best
        && copy.is_current
        && copy.place == Location::Unknown
    {
        doubts.push((Reason::Storage, Some(&copy.target)));
    }
    doubts.into_iter().min()
}

/// The first reason why the data has no copy. One that names a target helps the user more.
fn main_cause<'a>(found: &Matches<'a>) -> Why<'a> {
    let first = found
        .causes
        .iter()
        .max_by_key(|(reason, target)| (Reverse(*reason), target.is_some()));
    first.copied().unwrap_or((Reason::NotIncluded, None))
}

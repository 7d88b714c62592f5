//! Decides which dumps of a folder are looked into and when, and remembers what was found. Each is
//! read once, after it has stopped growing.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::Metadata;
use std::io;
use std::path::Path;
use std::time::Duration;

use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, Timestamp as Clock};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::examine::{self, Finding};
use super::modified;
use crate::dumps::parse::file_name::is_incremental;
use crate::dumps::{Check, Dump, QUIET};
use crate::memory::{read_back_file, warn_unless_stored};
use crate::tools::{Paths, time_limit};

/// So many of the newest files are looked at, and older ones only of a series that needs them.
const NEWEST: usize = 200;
/// No more files are looked at in all.
const MOST_FILES: usize = 1000;
/// A larger file is not unpacked.
const LARGEST: u64 = 8 << 30;
/// Nor is one that takes longer.
const LONGEST: Duration = time_limit(120);
/// No further file is begun after so long. With [`LONGEST`], it fits the deadline of a reading.
const ONE_READING: Duration = time_limit(30);
/// The first reading has only so long, because `setup` and `check` wait for it.
const AT_FIRST: Duration = time_limit(1);
/// A new file that has not changed for so many seconds may have stopped growing.
const STILL: i64 = 10;
/// One that was seen to change must keep its size for so many seconds, by the exporter's clock.
const SAME_SIZE: i64 = 55;
/// Unpacking a file of up to this size costs too little to wait for that.
const SMALL: u64 = 1 << 20;
/// The time until files that are left have their turn.
const SOON: Duration = Duration::from_secs(60);
/// So many dumps that are not read are named.
const MOST_NOTES: usize = 3;

/// What was found, by the name of the file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct Memory {
    dumps: BTreeMap<String, Found>,
}

/// Times are seconds since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Found {
    size: u64,
    written: i64,
    read: i64,
    /// `false` if it is cut off or damaged, and `None` if it was too large.
    is_whole: Option<bool>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_empty: bool,
    /// What was checked of a file that is not broken. Up to 0.7.0 this was not stored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    checked: Option<Checked>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Checked {
    All,
    Checksums,
    ClosingMark,
    Packing,
    Nothing,
}

impl Found {
    fn is_of(&self, metadata: &Metadata) -> bool {
        (self.size, self.written) == (metadata.len(), modified(metadata).as_second())
    }

    /// A release that has read only its checksums may have called a dump whole that is cut off.
    fn is_outdated(&self) -> bool {
        self.is_whole == Some(true) && !self.is_empty && self.checked.is_none()
    }

    fn check(&self, now: Timestamp) -> Check {
        match self.is_whole {
            Some(true) if self.is_empty => Check::Empty,
            Some(true) => match self.checked {
                Some(Checked::All) => Check::Whole(self.read),
                Some(Checked::Checksums) => {
                    Check::Skipped("it unpacks, but its format does not show whether it is cut off")
                }
                Some(Checked::ClosingMark) => {
                    Check::Skipped("it has its closing mark, and the rest is not read")
                }
                Some(Checked::Packing) => Check::Skipped(
                    "it is not unpacked, so a dump in it may be cut off. With gzip or zstd that is checked",
                ),
                Some(Checked::Nothing) | None => {
                    Check::Skipped("it is encrypted, or its format is not known")
                }
            },
            // Its job may only be waiting for the database.
            Some(false) if (now.as_second() - self.written).abs() < QUIET => Check::Pending,
            Some(false) => Check::Broken,
            None => Check::Skipped("it takes too much time or memory"),
        }
    }
}

/// Reads the dumps of one target.
pub(super) struct Reader {
    file: StateFile,
    /// `None` until the first reading.
    memory: Option<Memory>,
    /// The size of each file at the last reading, and when it was last seen to change.
    sizes: BTreeMap<String, (u64, Option<i64>)>,
    is_waiting: bool,
    /// How long it took at the last reading.
    pub(super) took: Duration,
}

/// The time that one reading has.
#[derive(Clone, Copy)]
struct Turn {
    began: Clock,
    is_first: bool,
    now: Timestamp,
}

impl Reader {
    pub(super) fn new(paths: &Paths) -> Reader {
        Reader {
            file: read_back_file(&paths.state, &paths.target),
            memory: None,
            sizes: BTreeMap::new(),
            is_waiting: false,
            took: Duration::ZERO,
        }
    }

    /// Notes at each dump what is known of its content. They are given oldest first. Of each series
    /// it reads the newest, and those before it until one is neither broken nor empty. Returns why
    /// some are not read.
    ///
    /// # Errors
    /// The disk does not give the bytes of a file.
    pub(super) fn check(
        &mut self,
        folder: &Path,
        dumps: &mut [Dump],
        now: Timestamp,
    ) -> Result<Vec<String>, Failure> {
        let turn = Turn {
            began: Clock::now(),
            is_first: self.memory.is_none(),
            now,
        };
        let load = || self.file.load_or_default("dumps").unwrap_or_default();
        let before: Memory = self.memory.take().unwrap_or_else(load);
        let mut memory = before.clone();

        let (mut settled, mut notes, mut outcome) = (BTreeSet::new(), Vec::new(), Ok(()));
        let (mut sizes, mut left_out) = (BTreeMap::new(), 0);
        for dump in dumps.iter_mut().rev() {
            // A daily dump soon lies behind many hourly ones.
            let is_needed = sizes.len() < NEWEST || !settled.contains(dump.series());
            if !is_needed || sizes.len() >= MOST_FILES {
                left_out += usize::from(is_needed && examine::is_examined(dump.name()));
                continue;
            }
            let (size, changed_at) = self.size_of(dump, now);
            sizes.insert(dump.name().to_owned(), (size, changed_at));

            let known = memory.dumps.get(dump.name());
            let known = known.filter(|found| dump.is_file(found.size, found.written));
            if let Some(found) = known.filter(|found| !found.is_outdated()) {
                dump.set_check(found.check(now));
            } else if !settled.contains(dump.series()) {
                let path = folder.join(dump.name());
                match read(&path, dump, changed_at, turn, &mut memory) {
                    Ok(check) => dump.set_check(check),
                    Err(error) if error.kind() == io::ErrorKind::PermissionDenied => {
                        dump.set_check(Check::Skipped("it is closed to the exporter"));
                    }
                    Err(error) if is_busy_or_gone(&error) => {}
                    Err(error) => outcome = Err(Failure::io("read", &path, error)),
                }
            }
            let is_usable =
                !matches!(dump.check, Check::Pending | Check::Broken) && !dump.is_empty();
            if is_usable
                && settled.insert(dump.series().to_owned())
                && let Check::Skipped(why) = dump.check
                && notes.len() < MOST_NOTES
            {
                notes.push(format!("{} is not read back: {why}", dump.name()));
            }
        }
        if left_out > 0 {
            notes.push(format!(
                "{left_out} older files are not read back: the limit is {MOST_FILES} files"
            ));
        }
        self.is_waiting = dumps.iter().any(|dump| dump.check == Check::Pending);

        // A disk that is away has no files.
        if !dumps.is_empty() {
            memory.dumps.retain(|name, _| sizes.contains_key(name));
        }
        if memory != before {
            warn_unless_stored(self.file.store(&memory), "which dumps were read back");
        }
        (self.memory, self.sizes, self.took) = (Some(memory), sizes, turn.began.elapsed());
        outcome.map(|()| notes)
    }

    /// The size of a dump, and when a reading last found another one than the reading before.
    fn size_of(&self, dump: &Dump, now: Timestamp) -> (u64, Option<i64>) {
        let size = dump.size().unwrap_or_default();
        match self.sizes.get(dump.name()) {
            Some((before, _)) if *before != size => (size, Some(now.as_second())),
            Some((_, changed_at)) => (size, *changed_at),
            None => (size, None),
        }
    }

    /// When to look again.
    pub(super) fn next_in(&self) -> Option<Duration> {
        self.is_waiting.then_some(SOON)
    }
}

/// Reads a dump if it is its turn, and remembers what was found.
fn read(
    path: &Path,
    dump: &Dump,
    changed_at: Option<i64>,
    turn: Turn,
    memory: &mut Memory,
) -> io::Result<Check> {
    if dump.is_empty() || !examine::is_examined(dump.name()) {
        return Ok(Check::None);
    }
    let Some((file, format)) = examine::open(path)? else {
        return Ok(Check::None);
    };
    let metadata = file.metadata()?;
    let (size, written) = (metadata.len(), modified(&metadata).as_second());
    if format.is_some() && size > LARGEST {
        return Ok(Check::Skipped("it is larger than 8 GiB"));
    }

    let (start_within, time) = match turn.is_first {
        true => (AT_FIRST, AT_FIRST),
        false => (ONE_READING, LONGEST),
    };
    let read = turn.now.as_second();
    // The time of a file is that of another clock, so two readings must agree on its size.
    let has_changed = changed_at.is_some_and(|at| (read - at).abs() < SAME_SIZE);
    let may_grow = (read - written).abs() < STILL || (has_changed && size > SMALL);
    if (format.is_some() && may_grow) || turn.began.elapsed() >= start_within {
        return Ok(Check::Pending);
    }
    // It has grown since it was listed, or it is one of several pieces, which have one size.
    if !dump.is_file(size, written) {
        let is_growing = (read - written).abs() < QUIET;
        return Ok(if is_growing {
            Check::Pending
        } else {
            Check::None
        });
    }

    let finding = match format {
        Some(format) => examine::unpacked(&file, dump.name(), format, time)?,
        None => examine::by_its_ends(&file, dump.name(), size)?,
    };
    let (is_whole, checked) = match finding {
        Finding::Whole | Finding::Empty => (Some(true), Some(Checked::All)),
        Finding::Unmarked => (Some(true), Some(Checked::Checksums)),
        Finding::Marked => (Some(true), Some(Checked::ClosingMark)),
        Finding::Packed => (Some(true), Some(Checked::Packing)),
        Finding::Unknown => (Some(true), Some(Checked::Nothing)),
        Finding::Broken => (Some(false), None),
        Finding::OutOfTime if turn.is_first => return Ok(Check::Pending),
        Finding::OutOfTime | Finding::Unsupported => (None, None),
    };
    let found = Found {
        size,
        written,
        read,
        is_whole,
        // Where nothing has changed, an incremental backup holds nothing.
        is_empty: finding == Finding::Empty && !is_incremental(dump.name()),
        checked,
    };
    if !found.is_of(&file.metadata()?) {
        return Ok(Check::Pending);
    }
    memory.dumps.insert(dump.name().to_owned(), found);
    Ok(found.check(turn.now))
}

/// A share refuses a file as busy while its writer has it open.
fn is_busy_or_gone(error: &io::Error) -> bool {
    use io::ErrorKind::{NotFound, ResourceBusy};
    matches!(error.kind(), ResourceBusy | NotFound)
}

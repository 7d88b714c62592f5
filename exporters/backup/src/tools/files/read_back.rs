//! Reads the newest compressed dumps of a folder to their end, each once. One that is closed,
//! encrypted or too large is left alone.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{File, Metadata, OpenOptions};
use std::io::{self, Read as _, Seek as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;
use std::time::Duration;

use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, Timestamp as Clock};
use jiff::Timestamp;
use nix::fcntl::OFlag;
use serde::{Deserialize, Serialize};

use super::modified;
use super::unpack::{self, End, Format};
use crate::dumps::parse::file_name::{has, is_incremental};
use crate::dumps::{Check, Dump, QUIET};
use crate::memory::{read_back_file, warn_unless_stored};
use crate::tools::{Paths, time_limit};

const ENDINGS: &str = "gz tgz tzst zst zstd";
/// So many of the newest files are looked at, and older ones only of a series that needs them.
const NEWEST: usize = 200;
/// No more files are looked at in all.
const MOST_FILES: usize = 1000;
/// A larger file is not read.
const LARGEST: u64 = 8 << 30;
/// Nor is one that takes longer.
const LONGEST: Duration = time_limit(120);
/// No further file is begun after so long. With [`LONGEST`], it fits the deadline of a reading.
const ONE_READING: Duration = time_limit(30);
/// The first reading has only so long, because `setup` and `check` wait for it.
const AT_FIRST: Duration = time_limit(1);
/// A file that has not changed for so many seconds may have stopped growing.
const STILL: i64 = 10;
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
    /// `None` if it was too large.
    is_whole: Option<bool>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_empty: bool,
}

impl Found {
    fn is_of(&self, metadata: &Metadata) -> bool {
        (self.size, self.written) == (metadata.len(), modified(metadata).as_second())
    }

    fn check(&self, now: Timestamp) -> Check {
        match self.is_whole {
            Some(true) if self.is_empty => Check::Empty,
            Some(true) => Check::Whole(self.read),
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
        let mut names = BTreeSet::new();
        for dump in dumps.iter_mut().rev() {
            // A daily dump soon lies behind many hourly ones.
            let is_needed = names.len() < NEWEST || !settled.contains(dump.series());
            if !is_needed || names.len() >= MOST_FILES {
                continue;
            }
            names.insert(dump.name().to_owned());

            let known = memory.dumps.get(dump.name());
            if let Some(found) = known.filter(|found| dump.is_file(found.size, found.written)) {
                dump.set_check(found.check(now));
            } else if !settled.contains(dump.series()) {
                let path = folder.join(dump.name());
                match read(&path, dump, turn, &mut memory) {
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
        self.is_waiting = dumps.iter().any(|dump| dump.check == Check::Pending);

        // A disk that is away has no files.
        if !dumps.is_empty() {
            memory.dumps.retain(|name, _| names.contains(name));
        }
        if memory != before {
            warn_unless_stored(self.file.store(&memory), "which dumps were read back");
        }
        (self.memory, self.took) = (Some(memory), turn.began.elapsed());
        outcome.map(|()| notes)
    }

    /// When to look again.
    pub(super) fn next_in(&self) -> Option<Duration> {
        self.is_waiting.then_some(SOON)
    }
}

/// Reads a dump if it is its turn, and remembers what was found.
fn read(path: &Path, dump: &Dump, turn: Turn, memory: &mut Memory) -> io::Result<Check> {
    let ending = dump.name().rsplit('.').next().unwrap_or_default();
    if dump.is_empty() || !has(ENDINGS, ending) {
        return Ok(Check::None);
    }
    let Some((file, format)) = open(path)? else {
        return Ok(Check::Skipped("it is encrypted, or neither gzip nor zstd"));
    };
    let metadata = file.metadata()?;
    let (size, written) = (metadata.len(), modified(&metadata).as_second());
    if size > LARGEST {
        return Ok(Check::Skipped("it is larger than 8 GiB"));
    }

    let (start_within, time) = match turn.is_first {
        true => (AT_FIRST, AT_FIRST),
        false => (ONE_READING, LONGEST),
    };
    let read = turn.now.as_second();
    if (read - written).abs() < STILL || turn.began.elapsed() >= start_within {
        return Ok(Check::Pending);
    }
    // The pieces of a split archive have one size together.
    if !dump.is_file(size, written) {
        return Ok(Check::None);
    }

    let end = unpack::to_end(&file, format, time)?;
    let is_whole = match end {
        End::Whole | End::Empty => Some(true),
        End::Broken => Some(false),
        End::OutOfTime if turn.is_first => return Ok(Check::Pending),
        End::OutOfTime | End::Unsupported => None,
    };
    let found = Found {
        size,
        written,
        read,
        is_whole,
        // Where nothing has changed, an incremental backup holds nothing.
        is_empty: end == End::Empty && !is_incremental(dump.name()),
    };
    if !found.is_of(&file.metadata()?) {
        return Ok(Check::Pending);
    }
    memory.dumps.insert(dump.name().to_owned(), found);
    Ok(found.check(turn.now))
}

/// `None` unless its first bytes say that it is compressed.
fn open(path: &Path) -> io::Result<Option<(File, Format)>> {
    // Since it was listed, it may have become a link or a pipe.
    let flags = OFlag::O_NOFOLLOW | OFlag::O_NONBLOCK;
    let mut options = OpenOptions::new();
    let mut file = options.read(true).custom_flags(flags.bits()).open(path)?;
    if !file.metadata()?.is_file() {
        return Ok(None);
    }

    let mut start = Vec::new();
    (&file).take(4).read_to_end(&mut start)?;
    file.rewind()?;
    Ok(Format::of(&start).map(|format| (file, format)))
}

/// A share refuses a file as busy while its writer has it open.
fn is_busy_or_gone(error: &io::Error) -> bool {
    use io::ErrorKind::{NotFound, ResourceBusy};
    matches!(error.kind(), ResourceBusy | NotFound)
}

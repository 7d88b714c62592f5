//! A folder with everything below it as one copy. It is as old as its newest file: when the origin
//! last changed, or was last copied.

use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_service::Failure;
use jiff::Timestamp;

use super::modified;
use super::walk::{Budget, Closed, walk};
use crate::dumps::parse::file_name::{is_companion, is_unfinished};
use crate::model::{Backup, FAST_CLOCK, Item, Outcome, Reading};

/// Reads a tree. The reading is blank if it has no file at all. Also returns a part that may
/// not be read.
pub(super) fn read(
    folder: &Path,
    min_size: u64,
    budget: Budget,
    now: Timestamp,
) -> Result<(Reading, Option<Closed>), Failure> {
    let (mut newest, mut ahead, mut size, mut files, mut is_blank) =
        (None, None, 0_u64, 0_u64, true);
    let mut changed = None;
    let left_out = walk(folder, true, budget, |entry, metadata| {
        is_blank &= metadata.is_dir();
        if metadata.is_dir() {
            let times = [metadata.mtime(), metadata.ctime()].into_iter();
            changed = changed.max(times.filter(|time| *time <= now.as_second()).max());
        }
        if !metadata.is_file() || metadata.len() < min_size {
            return;
        }
        (size, files) = (size.saturating_add(metadata.len()), files + 1);
        let time = modified(metadata);
        if Some(time) <= newest {
            return;
        }
        // The log of the job is written also when the job fails. Further down a log is data, and a
        // hidden marker is meant to be new.
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_of_job =
            is_companion(&name) && !name.starts_with('.') && entry.path().parent() == Some(folder);
        match time.duration_since(now) > FAST_CLOCK {
            _ if is_of_job || is_unfinished(&name) => {}
            true => ahead = Some((time, entry.path())),
            false => newest = Some(time),
        }
    })?;
    let closed = left_out.closed(size);
    let is_whole = left_out.why.is_none() && closed.is_none();
    let (size, files) = (is_whole.then_some(size), is_whole.then_some(files));
    // If all are dated ahead, a clock is wrong, and the model says so.
    let mut time = newest.or(ahead.as_ref().map(|(time, _)| *time));
    if closed.is_some() {
        // Of a closed folder, only its own times show that a job has been there.
        let changed = changed.and_then(|time| Timestamp::from_second(time).ok());
        time = newest.max(changed).or(Some(now));
    }
    let backup = time.map(|time| Backup {
        size,
        files,
        is_closed: closed.is_some(),
        ..Backup::new(time, Outcome::Ok)
    });
    // Whoever deletes the newest photo has not lost a backup.
    let item = Item {
        backups: backup.into_iter().collect(),
        is_excerpt: true,
        ..Item::default()
    };
    let notes = ahead
        .iter()
        .map(|(time, path)| format!("Left out, because it is dated {time}: {}", path.display()));
    let reading = Reading {
        is_blank: is_blank && is_whole,
        notes: notes.chain(left_out.note().filter(|_| is_whole)).collect(),
        incomplete: left_out.why.filter(|_| closed.is_none()),
        ..Reading::of_one(item)
    };
    Ok((reading, closed))
}

//! Looks into one file. A gzip or zstd file is unpacked to its end. Of any other, only the two ends
//! are read.

use std::fs::{File, OpenOptions};
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::os::unix::fs::{FileExt as _, OpenOptionsExt as _};
use std::path::Path;
use std::time::Duration;

use nix::fcntl::OFlag;

use super::unpack::{self, End, Format};
use crate::dumps::parse::content::{Content, EDGE, Ends, tar};
use crate::dumps::parse::file_name::{ending, has};

/// The endings of compressed files.
const COMPRESSED: &str = "7z bz2 gz lz4 tbz tbz2 tgz txz tzst xz zip zst zstd";
/// Other endings of files that are looked into. The piece of a split archive has none of them.
const PLAIN: &str = "backup bak dmp dump mysql pgdump pgsql psql sql tar";
/// The endings of content that is never a few lines of text, and never begins with zeros.
const NEVER_TEXT: &str = "dump pgdump sql tar tgz tzst";
/// So many headers of a plain tar archive are followed. Each costs a seek.
const MOST_HEADERS: usize = 1000;

/// What a look into a file has shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Finding {
    /// Its checksums are right, and its content has its closing mark.
    Whole,
    /// Its checksums are right, and its content has no closing mark that is known.
    Unmarked,
    /// It has its closing mark. The rest was not read.
    Marked,
    /// Its compressor has finished. What is in it was not read.
    Packed,
    /// It is encrypted, or of a format that is not known.
    Unknown,
    Empty,
    /// It is cut off or damaged.
    Broken,
    /// It needs too much memory, or a dictionary.
    Unsupported,
    OutOfTime,
}

/// Whether a file with this name is looked into.
pub(super) fn is_examined(name: &str) -> bool {
    has(COMPRESSED, last_ending(name)) || has(PLAIN, last_ending(name))
}

/// The last ending, apart from the counter or the date that a rotation adds: `gz` of `db.gz.1`. The
/// pieces of a split archive have two or three digits.
fn last_ending(name: &str) -> &str {
    let is_of_rotation = |last: &str| {
        let is_number = last
            .bytes()
            .all(|byte| byte.is_ascii_digit() || byte == b'-');
        is_number && (last.len() == 1 || last.len() >= 8)
    };
    let endings = name.split_once('.').map_or("", |(_, endings)| endings);
    let mut endings = endings.rsplit('.');
    endings.find(|last| !is_of_rotation(last)).unwrap_or("")
}

/// The file, and how it is compressed if it can be unpacked. `None` if it is no file.
pub(super) fn open(path: &Path) -> io::Result<Option<(File, Option<Format>)>> {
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
    Ok(Some((file, Format::of(&start))))
}

/// Unpacks a file for at most `time`.
pub(super) fn unpacked(
    file: &File,
    name: &str,
    format: Format,
    time: Duration,
) -> io::Result<Finding> {
    let mut content = Content::default();
    Ok(match unpack::to_end(file, format, time, &mut content)? {
        End::Broken => Finding::Broken,
        End::Unsupported => Finding::Unsupported,
        End::OutOfTime => Finding::OutOfTime,
        End::Whole => match content.ends() {
            Ends::Closed => Finding::Whole,
            Ends::Cut => Finding::Broken,
            Ends::Empty => Finding::Empty,
            // A disk image begins with zeros, and a copy of a crontab is a few lines of text.
            Ends::Zeros | Ends::Message if has(NEVER_TEXT, ending(name)) => Finding::Broken,
            Ends::Zeros | Ends::Message | Ends::Unknown => Finding::Unmarked,
        },
    })
}

/// Reads the two ends of a file that has `size` bytes.
pub(super) fn by_its_ends(mut file: &File, name: &str, size: u64) -> io::Result<Finding> {
    let (mut content, mut bytes) = (Content::default(), Vec::new());
    let (edge, block) = (EDGE as u64, tar::BLOCK as u64);
    file.take(edge).read_to_end(&mut bytes)?;
    if size > 2 * edge {
        content.add(&bytes);
        content.skip();
        bytes.clear();
        file.seek(SeekFrom::Start(size - size % block - edge))?;
    }
    file.take(edge + block).read_to_end(&mut bytes)?;
    content.add(&bytes);

    let is_compressed = has(COMPRESSED, last_ending(name));
    Ok(match content.ends() {
        Ends::Closed if ends_inside_entry(file, size)? => Finding::Broken,
        Ends::Closed if is_compressed => Finding::Packed,
        Ends::Closed => Finding::Marked,
        Ends::Cut => Finding::Broken,
        Ends::Empty | Ends::Zeros | Ends::Message if is_compressed => Finding::Broken,
        Ends::Zeros | Ends::Message if has(NEVER_TEXT, last_ending(name)) => Finding::Broken,
        Ends::Empty => Finding::Empty,
        Ends::Zeros | Ends::Message | Ends::Unknown => Finding::Unknown,
    })
}

/// Whether the zeros at the end of a tar archive are those of a file in it, such as a disk image.
fn ends_inside_entry(file: &File, size: u64) -> io::Result<bool> {
    let (mut block, mut at) = ([0; tar::BLOCK], 0);
    for _ in 0..MOST_HEADERS {
        let length = file.read_at(&mut block, at)?;
        let Some((_, content)) = tar::entry(&block[..length]) else {
            break;
        };
        at = at.saturating_add((length + content) as u64);
        if at >= size {
            return Ok(true);
        }
    }
    Ok(false)
}

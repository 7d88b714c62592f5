//! The last lines of a run that did not end well: its standard error, or the body of its ping.
//!
//! They may have secrets. So they are in a private file beside the record, which the service never
//! reads. Only the verb `explain` does, with the rights of its user.

use std::fs::OpenOptions;
use std::io::{self, Read as _, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use nix::libc::{O_NOFOLLOW, O_NONBLOCK};

/// So many bytes from the end of a job's output are kept.
pub const OUTPUT_BYTES: usize = 4096;
/// Follows the name of the record.
pub(super) const ENDING: &str = ".output";

/// The file that belongs to a record.
pub(super) fn beside(record: &Path) -> PathBuf {
    let mut path = record.as_os_str().to_owned();
    path.push(ENDING);
    path.into()
}

/// Keeps the end of `output`.
pub(super) fn keep(record: &Path, output: &[u8]) -> io::Result<()> {
    if output.trim_ascii().is_empty() {
        return Ok(());
    }

    // The folder may be another user's, so a file or a link that is there is never used.
    let mut file = OpenOptions::new()
        .write(true)
        .create_new(true)
        .mode(0o600)
        .open(beside(record))?;
    file.write_all(&output[output.len().saturating_sub(OUTPUT_BYTES)..])
}

pub(super) fn read(record: &Path) -> io::Result<Vec<u8>> {
    let file = OpenOptions::new()
        .read(true)
        .custom_flags(O_NOFOLLOW | O_NONBLOCK)
        .open(beside(record))?;
    let mut output = Vec::new();
    file.take(OUTPUT_BYTES as u64).read_to_end(&mut output)?;
    Ok(output)
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn a_link_in_the_place_of_the_file_is_neither_written_nor_read() {
        let folder = tempfile::tempdir().unwrap();
        let (record, other) = (folder.path().join("1"), folder.path().join("other"));
        fs::write(&other, "mine").unwrap();
        symlink(&other, beside(&record)).unwrap();

        assert!(keep(&record, b"a secret").is_err() && read(&record).is_err());
        assert_eq!(fs::metadata(other).unwrap().len(), 4);
    }
}

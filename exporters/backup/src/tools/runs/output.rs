//! The last lines of a run that did not end well: its standard error, or the body of its ping.
//!
//! They may have secrets. So they are in a private file beside the record, which the service never
//! reads. Only the verb `explain` does, with the rights of its user.

use std::fmt::Write as _;
use std::fs::OpenOptions;
use std::io::{self, ErrorKind, Read as _, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use nix::libc::{O_NOFOLLOW, O_NONBLOCK};

use super::history::History;
use super::parse::run::{Event, Reporter, Run};
use crate::config::Config;

/// So many bytes from the end of a job's output are kept.
pub const OUTPUT_BYTES: usize = 4096;
/// So many lines of them are shown.
const LINES: usize = 20;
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

/// For the verb `explain`: the last lines of each target's newest backup and verification, if they
/// were kept. Nothing that the service answers or logs may have this text. Blocks.
#[must_use]
pub fn last_lines(config: &Config, state: &Path) -> String {
    let mut text = String::new();
    for target in config.targets.keys() {
        let history = History::new(state, target);
        let entries = history.read().unwrap_or_default();

        for (event, what) in [(Event::Backup, "backup"), (Event::Verify, "verification")] {
            let ended = entries
                .iter()
                .filter(|entry| entry.run.event == event && !entry.is_alive);
            let Some(newest) = ended.max_by_key(|entry| entry.run.last_sign()) else {
                continue;
            };
            let title = format!("\n{target}: the last lines of its newest {what}");
            let _ = match read(&history.folder().join(&newest.name)) {
                Ok(output) => write!(text, "{title}\n{}", shown(&output)),
                Err(error) if error.kind() == ErrorKind::NotFound => match why_none(&newest.run) {
                    Some(why) => {
                        writeln!(text, "\n{target}: its newest {what} left no lines: {why}")
                    }
                    None => Ok(()),
                },
                Err(error) if error.kind() == ErrorKind::PermissionDenied => {
                    writeln!(text, "{title} are private. Run this with sudo.")
                }
                Err(error) => writeln!(text, "{title} cannot be read: {error}"),
            };
        }
    }
    text
}

/// Why a run that did not end well has no lines.
fn why_none(run: &Run) -> Option<&'static str> {
    run.end.filter(|end| !end.is_good())?;
    Some(match run.reporter {
        Reporter::Wrapper => {
            "the job wrote nothing to standard error, or that was a terminal. Standard output is \
             not kept: let the job write its errors with `>&2`."
        }
        Reporter::Pings(_) => "the ping had no body.",
    })
}

fn read(record: &Path) -> io::Result<Vec<u8>> {
    let file = OpenOptions::new()
        .read(true)
        .custom_flags(O_NOFOLLOW | O_NONBLOCK)
        .open(beside(record))?;
    let mut output = Vec::new();
    file.take(OUTPUT_BYTES as u64).read_to_end(&mut output)?;
    Ok(output)
}

/// The last lines, without the letters that would control a terminal.
fn shown(output: &[u8]) -> String {
    let output = String::from_utf8_lossy(output).replace('\t', " ");
    let lines = output.split(['\n', '\r']).map(str::trim_end);
    let lines = Vec::from_iter(lines.filter(|line| !line.is_empty()));

    let mut text = String::new();
    for line in &lines[lines.len().saturating_sub(LINES)..] {
        let _ = writeln!(text, "  | {}", line.replace(char::is_control, "?"));
    }
    text
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn only_the_last_lines_are_shown_and_they_control_no_terminal() {
        assert_eq!(
            shown(b"1%\r2%\r\n\n\x1b[2J\xff\n"),
            "  | 1%\n  | 2%\n  | ?[2J\u{fffd}\n"
        );
        assert_eq!(shown(&b"line\n".repeat(500)).lines().count(), LINES);
    }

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

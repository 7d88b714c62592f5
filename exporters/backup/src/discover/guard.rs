//! Pure: the guard for a job that would empty its copy when its source is not mounted.
//!
//! The owner marks the source with a file, once. An empty mount point lacks that file, whatever an
//! app has written into it.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use gjallarhorn_host::mounts::Mount;

use super::parse::wrapper::has;

/// The file that marks a source.
const MARKER: &str = ".mounted";
/// Stands for a source that is not known. A line that still has this word copies nothing.
const UNKNOWN: &str = "SOURCE";
/// A shell, cron or systemd would change these in a path between double quotes.
const SPECIAL: [char; 6] = ['"', '\'', '\\', '`', '$', '%'];
/// The file systems that have a person's data, but no device in `/dev`.
const WITHOUT_DEVICE: &str = "zfs nfs nfs4 cifs smb3 fuse.mergerfs fuse.sshfs";
/// Below these folders, mounts come and go with containers and snaps.
const OF_PROGRAMS: [&str; 6] = [
    "/run",
    "/snap",
    "/var/lib/containerd",
    "/var/lib/docker",
    "/var/lib/kubelet",
    "/var/snap",
];
/// The long options of rsync(1) that take the next word as their value.
const VALUED: &str = "address backup-dir block-size bwlimit checksum-choice chmod chown compare-dest compress-choice \
                      compress-level contimeout copy-as copy-dest debug exclude exclude-from files-from filter groupmap \
                      iconv include include-from info link-dest log-file log-file-format max-alloc max-delete max-size \
                      min-size modify-window out-format partial-dir password-file port protocol remote-option rsh \
                      rsync-path skip-compress sockopts stop-after stop-at suffix temp-dir timeout usermap";
/// The short options of rsync(1) that have a value.
const VALUED_LETTERS: [char; 6] = ['e', 'f', 'B', 'M', 'T', '@'];

/// The sources of a command that deletes in its copy what they lack. `None` is a source that the
/// arguments do not show.
pub(super) fn mirrored<'a>(program: &str, arguments: &'a [String]) -> Vec<Option<&'a str>> {
    let words = Vec::from_iter(arguments.iter().map(String::as_str));
    let deletes = |word: &&str| *word == "--del" || word.starts_with("--delete");

    if program == "rsync" && words.iter().any(deletes) {
        return match operands(&words).split_last() {
            Some((_, sources @ [_, ..])) => sources.iter().copied().map(Some).collect(),
            _ => vec![None],
        };
    }

    // Any option of rclone may have a value, so only the word right after the verb is certain.
    if program == "rclone"
        && let Some(verb) = words.iter().position(|word| *word == "sync")
    {
        let source = words.get(verb + 1).filter(|word| !word.starts_with('-'));
        return vec![source.copied()];
    }
    Vec::new()
}

/// The arguments of rsync that are neither options nor their values.
fn operands<'a>(words: &[&'a str]) -> Vec<&'a str> {
    let mut operands = Vec::new();
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        let has_value = match word.strip_prefix("--") {
            Some(long) => has(VALUED, long),
            None => word.find(VALUED_LETTERS).map(|place| place + 1) == Some(word.len()),
        };
        if !word.starts_with('-') {
            operands.push(*word);
        } else if has_value {
            rest.next();
        }
    }
    operands
}

/// The folder to mark for a source, which is the part of its path before any wildcard. `None` if
/// the path cannot be printed so that it stays the same.
pub(super) fn folder(source: &str) -> Option<String> {
    let is_fixed = |part: &&OsStr| !part.to_string_lossy().contains(['*', '?', '[', '{']);
    let folder = PathBuf::from_iter(Path::new(source).iter().take_while(is_fixed));
    let folder = folder.display().to_string();
    (!folder.contains(SPECIAL) && !folder.contains(char::is_control)).then_some(folder)
}

/// Whether a command leaves out the file systems that are mounted below its sources.
pub(super) fn stays_on_one_file_system(arguments: &[String]) -> bool {
    let has_x = |word: &str| {
        let letters = word.strip_prefix('-').unwrap_or_default();
        let mut flags = letters
            .chars()
            .take_while(|letter| *letter != '-' && !VALUED_LETTERS.contains(letter));
        flags.any(|letter| letter == 'x')
    };
    arguments
        .iter()
        .any(|word| word == "--one-file-system" || has_x(word))
}

/// The folders to mark for the disks, datasets and shares that are mounted below a source. Each of
/// them can be missing while the source has its marker.
pub(super) fn mounted_below(source: &str, mounts: &[Mount]) -> Vec<Option<String>> {
    let has_data = |mount: &&Mount| {
        let is_disk = mount.source.starts_with("/dev/") && mount.kind != "squashfs";
        let is_of_program = OF_PROGRAMS
            .iter()
            .any(|folder| Path::new(&mount.point).starts_with(folder));
        (is_disk || has(WITHOUT_DEVICE, &mount.kind)) && !is_of_program
    };
    let points = mounts.iter().filter(has_data).map(|mount| &mount.point);
    let below = points.filter(|point| Path::new(point).starts_with(source));
    below.map(|point| folder(point)).collect()
}

/// The folders that must be mounted before a job may run.
#[derive(Default)]
pub(crate) struct Guard {
    /// `None` is a folder that is not known, or not on this host.
    pub(super) folders: BTreeSet<Option<String>>,
}

impl Guard {
    /// What the owner has to do before the job is changed, a line each.
    pub(super) fn preparation(&self) -> Vec<String> {
        if self.folders.is_empty() {
            return Vec::new();
        }

        let mut lines = vec![
            "This job empties its copy when its source is not mounted. While the source is mounted, mark it once:"
                .to_owned(),
            format!("  sudo touch {}", self.markers()),
        ];
        if self.folders.contains(&None) {
            lines.push(format!(
                "Write the job's source directory for {UNKNOWN}. If that is on another host, run `touch` and `ls` there, \
                 as in `ssh HOST ls`."
            ));
        }
        lines
    }

    /// The words to write before the job's command, with a space at their end. They start the
    /// command unchanged, or fail and name the marker that is missing. Empty if the job needs none.
    pub(super) fn words(&self) -> String {
        if self.folders.is_empty() {
            return String::new();
        }
        format!(
            "sh -c 'ls {} >/dev/null && exec \"$@\"' sh ",
            self.markers()
        )
    }

    /// The paths of the markers, as words of the shell.
    fn markers(&self) -> String {
        let is_plain = |letter: char| letter.is_alphanumeric() || "/._-".contains(letter);
        let mut words = Vec::new();
        for folder in &self.folders {
            let path = Path::new(folder.as_deref().unwrap_or(UNKNOWN)).join(MARKER);
            let path = path.display().to_string();
            if path.chars().all(is_plain) {
                words.push(path);
            } else {
                words.push(format!("\"{path}\""));
            }
        }
        words.join(" ")
    }
}

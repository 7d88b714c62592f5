//! Pure: the backups that the commands of a job make, followed through pipes to their files.

use super::parse::data::{self, Destination};
use super::parse::shell::Output;
use super::parse::wrapper::{has, name};
use super::place::is_place;
use crate::dumps::parse::file_name::is_no_backup;
use crate::dumps::parse::name_pattern::WILDCARDS;

/// Programs that pass a dump on in a pipe, and give a file another name.
const FILTERS: &str = "age bzip2 gpg gzip lz4 pbzip2 pigz xz zstd";
/// Programs after which a file is no longer where it was.
const MOVERS: &str = "mv rm shred";
/// Folders that keep no backup, or that the service does not see.
const PASSING: [&str; 4] = ["/dev/", "/run/", "/tmp/", "/var/tmp/"];

/// One command that makes a backup.
pub(crate) struct Copy {
    /// What people call its data.
    pub(crate) data: Option<String>,
    pub(crate) destination: Destination,
}

impl Copy {
    /// That of a program with these arguments. `absolute` gives a path of this host in full.
    pub(super) fn of(
        program: &str,
        arguments: &[String],
        absolute: impl Fn(&str) -> Option<String>,
    ) -> Copy {
        let destination = match data::destination(program, arguments) {
            Destination::File(file) => {
                absolute(&file).map_or(Destination::Unknown, Destination::File)
            }
            Destination::Place(place) if absolute(&place).is_none() => Destination::Unknown,
            other => other,
        };
        Copy {
            data: data::name(program, arguments, is_place),
            destination,
        }
    }

    /// The folder of its dumps and the pattern of their names, if they stay on this host.
    pub(super) fn dumps(&self) -> Option<(&str, String)> {
        let Destination::File(file) = &self.destination else {
            return None;
        };
        let (folder, name) = file.rsplit_once('/')?;
        let is_fixed = folder.starts_with('/') && !folder.contains('$');
        let is_plain = !name.contains(WILDCARDS) && !name.contains('%') && !is_no_backup(name);
        if !is_fixed || !is_plain || PASSING.iter().any(|top| file.starts_with(top)) {
            return None;
        }

        // `$` alone is the output of a command, such as a date.
        let mut parts = name.split('$');
        let mut pattern = parts.next()?.to_owned();
        for part in parts {
            let is_variable = part.starts_with(|letter: char| letter.is_ascii_alphanumeric());
            let is_of_name =
                |letter: char| is_variable && (letter.is_ascii_alphanumeric() || letter == '_');
            pattern.push('*');
            pattern.push_str(part.trim_start_matches(is_of_name));
        }
        Some((folder, pattern))
    }
}

/// Follows a dump that is on the standard output of a command to where that goes.
pub(super) fn follow(
    copies: &mut [Copy],
    output: &Output,
    absolute: impl Fn(&str) -> Option<String>,
) {
    for copy in copies
        .iter_mut()
        .filter(|copy| copy.destination == Destination::Output)
    {
        if let Output::File(file) = output {
            copy.destination = absolute(file).map_or(Destination::Unknown, Destination::File);
        }
    }
}

/// Whether a command passes on the dump that it gets through a pipe.
pub(super) fn is_filter(words: &[String]) -> bool {
    words
        .first()
        .is_some_and(|program| has(FILTERS, name(program)))
}

/// Forgets the files that a command moves, packs or deletes.
pub(super) fn forget_moved(
    copies: &mut [Copy],
    words: &[String],
    absolute: impl Fn(&str) -> String,
) {
    if !is_filter(words)
        && !words
            .first()
            .is_some_and(|program| has(MOVERS, name(program)))
    {
        return;
    }

    for copy in copies {
        if let Destination::File(file) = &copy.destination
            && words[1..]
                .iter()
                .any(|word| gjallarhorn_text::wildcard::matches(&absolute(word), file))
        {
            copy.destination = Destination::Unknown;
        }
    }
}

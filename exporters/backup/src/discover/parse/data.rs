//! What a backup command copies, and where to. The options are those of the programs' manuals.

use std::path::Path;

use super::backup_program::option;
use super::wrapper::has;

/// Programs that write a dump to their standard output, and the options that name a file instead.
const DUMPERS: [(&str, &[&str]); 4] = [
    ("pg_dump pg_dumpall", &["-f", "--file"]),
    ("mariadb-dump mysqldump", &["-r", "--result-file"]),
    ("mysqlpump", &["--result-file"]),
    ("slapcat", &["-l"]),
];
/// Programs whose last two words are the original and the copy.
const COPIERS: &str = "duplicity rclone rdiff-backup rsync syncoid";
/// Programs whose last words are the folders that they store.
const ARCHIVERS: &str = "borg bup kopia restic rustic tar";
/// Options of these whose value is a path, but not that of the data.
const OTHER_PATHS: &str = "-e -p -r -T -X --exclude --exclude-file --exclude-from --files-from --password-file --repo \
                           --repository-file";
/// Long options of a database's client with one of these in their name may be followed by a value.
const VALUED: [&str; 7] = ["file", "format", "host", "key", "pass", "port", "user"];

/// Where a command puts its backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Destination {
    /// On its standard output.
    Output,
    /// Into one file. `$` stands for what only the running shell knows.
    File(String),
    /// Into a folder, a dataset or a repository.
    Place(String),
    Unknown,
}

/// That of a backup program with these arguments.
pub(crate) fn destination(program: &str, arguments: &[String]) -> Destination {
    let file = match DUMPERS.iter().find(|(names, _)| has(names, program)) {
        // pg_dump's format `directory`.
        Some(_) if arguments.iter().any(|word| word == "-Fd") => return Destination::Unknown,
        Some(_)
            if matches!(
                option(arguments, &["-F", "--format"]),
                Some("d" | "directory")
            ) =>
        {
            return Destination::Unknown;
        }
        Some((_, options)) => option(arguments, options),
        None if program == "tar" => archive(arguments),
        None => return copy(program, arguments).map_or(Destination::Unknown, Destination::Place),
    };

    match file {
        None | Some("-") => Destination::Output,
        // `host:file`.
        Some(file) if file.contains(':') => Destination::Unknown,
        Some(file) => Destination::File(file.to_owned()),
    }
}

/// The file that tar writes.
fn archive(arguments: &[String]) -> Option<&str> {
    let names_it = |(place, word): &(usize, &String)| {
        (*place == 0 || word.starts_with('-')) && !word.starts_with("--") && word.contains('f')
    };
    option(arguments, &["--file"]).or_else(|| {
        let (place, _) = arguments.iter().enumerate().find(names_it)?;
        arguments.get(place + 1).map(String::as_str)
    })
}

/// The original and the destination of a program that copies.
fn ends<'a>(program: &str, arguments: &'a [String]) -> Option<(&'a str, &'a str)> {
    let mut words = arguments.iter().rev().filter(|word| !word.starts_with('-'));
    let (to, from) = (words.next()?, words.next()?);
    has(COPIERS, program).then_some((from, to))
}

/// Where the copy is.
fn copy(program: &str, arguments: &[String]) -> Option<String> {
    let (from, to) = ends(program, arguments)?;
    // Without a slash at the end, rsync copies the folder itself.
    match Path::new(from).file_name() {
        Some(name) if program == "rsync" && !from.ends_with('/') => {
            Some(Path::new(to).join(name).display().to_string())
        }
        _ => Some(to.to_owned()),
    }
}

/// What people call the data: `photos` for a folder, `shop` for a database. `is_shown` says whether
/// a path may be printed.
pub(crate) fn name(
    program: &str,
    arguments: &[String],
    is_shown: fn(&str) -> bool,
) -> Option<String> {
    let name = match program {
        "pg_dumpall" => "postgres",
        "pg_dump" => database(arguments)?,
        "mariadb-dump" | "mysqldump" | "mysqlpump" => database(arguments).unwrap_or("mysql"),
        _ => {
            let path = original(program, arguments).filter(|path| is_shown(path))?;
            let name = path
                .trim_end_matches(['/', '*'])
                .rsplit(['/', ':'])
                .next()?;
            name.trim_start_matches('.').split('.').next()?
        }
    };
    (!name.is_empty() && !name.contains('$')).then(|| name.to_owned())
}

/// The path of what is copied; of several, the last.
fn original<'a>(program: &str, arguments: &'a [String]) -> Option<&'a str> {
    if program == "sqlite3" {
        return arguments.first().map(String::as_str);
    }
    if !has(ARCHIVERS, program) {
        return ends(program, arguments).map(|(from, _)| from);
    }

    let archive = archive(arguments).filter(|_| program == "tar");
    let is_data = |pair: &&[String]| {
        pair[1].starts_with('/')
            && !pair[1].contains("::")
            && !has(OTHER_PATHS, &pair[0])
            && Some(pair[1].as_str()) != archive
    };
    arguments
        .windows(2)
        .rfind(is_data)
        .map(|pair| pair[1].as_str())
}

/// The first word that is a name, and cannot be the value of an option such as a password.
fn database(arguments: &[String]) -> Option<&str> {
    let has_value = |word: &str| match word.strip_prefix("--") {
        Some(long) => !long.contains('=') && VALUED.iter().any(|part| long.contains(part)),
        None => word.len() == 2 && word.starts_with('-') && !has("-B -d", word),
    };
    let is_name = |word: &str| {
        !word.starts_with('-')
            && word
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
    };

    let mut before = "";
    for word in arguments {
        if is_name(word) && !has_value(before) {
            return Some(word);
        }
        before = word;
    }
    None
}

//! Which commands make backups, and the repository that a command of restic names.

use super::shell::Variables;
pub(crate) use super::wrapper::name;
use super::wrapper::{Command, is_wrapper, wrapped};

mod programs;

use programs::{PROGRAMS, Program};

fn known(word: &str) -> Option<&'static Program> {
    let name = match name(word) {
        "borg1" | "borg2" | "borgbackup" => "borg",
        "7za" | "7zz" => "7z",
        name => name,
    };
    PROGRAMS.iter().find(|program| program.name == name)
}

/// The program of a command that makes a backup, and its arguments. It may be started by another
/// one, such as `nice`.
#[must_use]
pub fn find(mut words: &[String]) -> Option<(&'static str, &[String])> {
    while let Some(inner) = wrapped(words) {
        let Command::Words(next) = inner.command else {
            return None;
        };
        if let Some(program) = inner
            .image
            .and_then(known)
            .filter(|program| program.makes_backup(next))
        {
            return Some((program.name, next));
        }
        words = next;
    }
    let (first, arguments) = words.split_first()?;
    known(first)
        .filter(|program| program.makes_backup(arguments))
        .map(|program| (program.name, arguments))
}

/// Whether a program is one of those that can make backups.
#[must_use]
pub(crate) fn is_known(word: &str) -> bool {
    known(word).is_some()
}

/// Whether a program that can make backups is mostly used for other things, as tar is.
#[must_use]
pub(crate) fn is_general(word: &str) -> bool {
    known(word).is_some_and(|program| program.is_general)
}

/// Whether a program only starts another one.
#[must_use]
pub(crate) fn is_launcher(word: &str) -> bool {
    is_wrapper(word)
}

/// Whether a text, such as the command of a container, names one of the programs.
#[must_use]
pub(crate) fn is_named_in(text: &str) -> bool {
    let is_of_name =
        |letter: char| letter.is_ascii_alphanumeric() || letter == '-' || letter == '_';
    let words: Vec<&str> = text.split(|letter| !is_of_name(letter)).collect();
    PROGRAMS.iter().any(|program| {
        words.contains(&program.name) && (!program.is_general || program.has_verb(&words))
    })
}

/// The target under which `gjallarhorn-exporter run` records a backup.
#[must_use]
pub fn recorded_as(words: &[String]) -> Option<&str> {
    let own = wrapped(words)
        .filter(|_| name(&words[0]) == "gjallarhorn-exporter")?
        .arguments;
    option(own, &["--target"]).filter(|_| option(own, &["--event"]) != Some("verify"))
}

/// The value of the first of these options that is there, as `--name value` or `--name=value`.
#[must_use]
pub(crate) fn option<'w>(words: &'w [String], names: &[&str]) -> Option<&'w str> {
    words
        .iter()
        .enumerate()
        .find_map(|(place, word)| match word.split_once('=') {
            Some((name, value)) if names.contains(&name) => Some(value),
            _ if names.contains(&word.as_str()) => words.get(place + 1).map(String::as_str),
            _ => None,
        })
}

/// What a command of restic says of its repository.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repository {
    /// Its address, without the user and the password that may stand in it.
    pub address: String,
    /// The file with its password.
    pub(crate) password_file: Option<String>,
}

/// The repository of a command of restic with these arguments and variables. `None` if its address
/// is not known.
#[must_use]
pub fn repository(arguments: &[String], variables: &Variables) -> Option<Repository> {
    let password_file = match arguments
        .iter()
        .any(|word| word == "--insecure-no-password")
    {
        true => Some("/dev/null"),
        false => option(arguments, &["-p", "--password-file"])
            .or_else(|| variables.get("RESTIC_PASSWORD_FILE")),
    };
    let password_file = password_file
        .filter(|path| path.starts_with('/') && !path.contains('$'))
        .map(str::to_owned);
    Some(Repository {
        address: without_user(address(arguments, variables)?)?,
        password_file,
    })
}

/// The address of the repository as the command has it, perhaps with a password.
#[must_use]
pub(crate) fn address<'a>(arguments: &'a [String], variables: &'a Variables) -> Option<&'a str> {
    option(arguments, &["-r", "--repo"]).or_else(|| variables.get("RESTIC_REPOSITORY"))
}

/// `rest:http://user:password@host/` without the user and the password. `None` if a part of them
/// may be left, or if only the running shell knows the address.
fn without_user(address: &str) -> Option<String> {
    let address = match address.split_once("://") {
        Some((scheme, rest)) => {
            let host = rest.find('/').unwrap_or(rest.len());
            let user = rest[..host].rfind('@').map_or(0, |at| at + 1);
            format!("{scheme}://{}", &rest[user..])
        }
        None => address.to_owned(),
    };
    (!address.contains(['@', '$', '?'])).then_some(address)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn commands_that_make_backups_are_found() {
        for (line, expected) in [
            ("/usr/bin/restic -r /srv backup /home", Some("restic")),
            ("restic forget --prune", None),
            ("nice -n 19 ionice -c3 rsync -a /srv nas:", Some("rsync")),
            ("sudo -u postgres pg_dump shop", Some("pg_dump")),
            ("flock -n /run/borg.lock borg create ::x /srv", Some("borg")),
            (
                "gjallarhorn-exporter run --target photos -- rsync -a /srv nas:",
                Some("rsync"),
            ),
            ("kopia snapshot create /srv", Some("kopia")),
            ("echo rsync", None),
            ("command -v restic", None),
            ("apt-get install restic backup", None),
        ] {
            assert_eq!(
                find(&words(line)).map(|(program, _)| program),
                expected,
                "{line}"
            );
        }
        assert!(is_named_in("/bin/sh -c 'pg_dump shop|gzip'") && !is_named_in("my-restic restic2"));
        assert!(
            is_named_in(r#"["etcdctl","snapshot","save"]"#)
                && !is_named_in("etcdctl defrag; tar x; zfs list")
        );
    }

    #[test]
    fn a_recorded_command_names_its_target() {
        let recorded = |line: &str| recorded_as(&words(line)).map(str::to_owned);
        assert_eq!(
            recorded("/usr/bin/gjallarhorn-exporter run --target=photos -- rsync -a"),
            Some("photos".into())
        );
        assert_eq!(
            recorded("gjallarhorn-exporter run --target photos -- rsync"),
            Some("photos".into())
        );
        assert_eq!(recorded("rsync --target photos"), None);
    }

    #[test]
    fn a_repository_is_named_by_options_or_variables() {
        let mut variables = Variables::default();
        variables.assign("RESTIC_REPOSITORY=/srv/a");
        variables.assign("RESTIC_PASSWORD_FILE=/etc/a");
        let found = |line: &str| {
            let found = repository(&words(line), &variables);
            found.map(|found| (found.address, found.password_file.unwrap_or_default()))
        };
        assert_eq!(
            found("backup /home"),
            Some(("/srv/a".into(), "/etc/a".into()))
        );
        assert_eq!(
            found("--repo=/srv/b -p /etc/b backup /home"),
            Some(("/srv/b".into(), "/etc/b".into()))
        );
        assert_eq!(
            found("-p hunter2 backup"),
            Some(("/srv/a".into(), String::new()))
        );
        assert_eq!(found("-r $1 backup"), None);
    }

    #[test]
    fn no_part_of_a_password_is_left_in_an_address() {
        for (address, expected) in [
            (
                "rest:http://odin:hunter2@nas.lan:8000/a",
                Some("rest:http://nas.lan:8000/a"),
            ),
            (
                "rest:http://odin:hunt@er2@nas.lan",
                Some("rest:http://nas.lan"),
            ),
            ("rest:http://odin:1/hunter2@nas.lan/a", None),
            ("s3:https://minio.lan/b?key=hunter2", None),
            ("sftp:odin@nas:/srv", None),
            ("/srv/restic", Some("/srv/restic")),
        ] {
            assert_eq!(without_user(address).as_deref(), expected, "{address}");
        }
    }
}

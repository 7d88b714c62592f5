//! What the exit code of a backup program says of the backup.

use std::time::Duration;

use crate::discover::parse::backup_program::name;
use crate::discover::parse::shell;
use crate::discover::parse::wrapper::{Command, OwnFailure, wrapped};
use crate::model::Outcome;

/// Programs whose exit codes have more to say than "0 is good". Those of borgmatic, kopia and the
/// programs that dump a database have not.
pub const KNOWN: &[&str] = &[
    "borg",
    "rclone",
    "rdiff-backup",
    "restic",
    "rsnapshot",
    "rsync",
    "tar",
    "unison",
    "zip",
];

/// Commands that only prepare for the next one.
const PREPARING: &[&str] = &[".", "cd", "ls", "mkdir", "set", "source", "umask"];
/// So many wrappers may start each other.
const DEEPEST: usize = 16;
/// A wrapper that cannot start its command has ended by then.
const AT_ONCE: Duration = Duration::from_secs(1);

/// How a backup ended whose program ended with this exit code.
///
/// Sources: the manuals of rsync ("EXIT VALUES"), restic ("Scripting"), borg 1.2, 1.4 and 2
/// ("Return codes", "Message IDs"), GNU tar, rclone, rsnapshot, unison and zip; `Globals.py` of
/// rdiff-backup 2.2.
#[must_use]
pub(crate) fn outcome(program: &str, code: i32) -> Outcome {
    match (program, code) {
        // rclone: there was nothing to copy.
        (_, 0) | ("rclone", 9) => Outcome::Ok,
        // A file changed or vanished while it was read.
        ("borg", 100) | ("rdiff-backup", 8 | 10) | ("rsync", 24) | ("tar", 1) => Outcome::Warning,
        // borg has 1 for all warnings, and with modern codes for several kinds at once. 124 to 127
        // come from `timeout` and from shells.
        ("borg", 1 | 101..=123)
        | ("rclone", 6 | 8 | 10)
        | ("rdiff-backup", 4 | 6 | 12 | 14)
        | ("restic", 3)
        | ("rsnapshot", 2)
        | ("rsync", 23 | 25)
        | ("unison", 1 | 2)
        | ("zip", 18) => Outcome::Partial,
        _ => Outcome::Failed,
    }
}

/// What an exit code means, where its number does not tell people what to look for.
#[must_use]
pub(crate) fn meaning(program: &str, code: i32) -> Option<&'static str> {
    Some(match (program, code) {
        ("borg", 1) => {
            "a file or directory could not be read, or changed while it was read. borg 1.4 tells these apart with \
             BORG_EXIT_CODES=modern"
        }
        ("borg", 100) | ("tar", 1) => "a file changed while it was read",
        ("borg", 105) => "a file may not be read",
        ("borg", 107) => "a file or directory was not found",
        ("borg", 102..=112) | ("restic", 3) | ("rsync", 23) | ("zip", 18) => {
            "some files could not be read or copied"
        }
        ("rclone", 8 | 10) => "it stopped at its limit of bytes or time",
        ("restic", 10) => "the repository does not exist",
        ("restic", 11) => "the repository is locked",
        ("restic", 12) => "the password is wrong",
        ("rsnapshot", 2) => "some files could not be copied, or vanished",
        ("rsync", 24) => "files vanished while they were read",
        ("rsync", 25) => "it would have deleted more than --max-delete allows",
        _ => return None,
    })
}

/// Where the exit code of a command line comes from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    /// The name of the program: `rsync` for `nice -n 19 /usr/bin/rsync -a …`.
    pub program: String,
    /// Whether a wrapper in front of it may end with 1 too.
    pub failure: OwnFailure,
}

impl Origin {
    /// That of a command line.
    #[must_use]
    pub fn of(words: &[String]) -> Origin {
        let (mut words, mut failure) = (words.to_vec(), OwnFailure::Never);
        for _ in 0..DEEPEST {
            let Some(inner) = wrapped(&words) else { break };
            failure = failure.max(inner.failure);
            let next = match (
                inner.image.filter(|image| KNOWN.contains(image)),
                inner.command,
            ) {
                (Some(image), _) => vec![image.to_owned()],
                (None, Command::Words(next)) => next.to_vec(),
                (None, Command::Text(text)) => only_command(&text, &mut failure),
            };
            if next.is_empty() {
                break;
            }
            words = next;
        }
        let program = match words.first().map_or("", |first| name(first)) {
            "borg1" | "borg2" | "borgbackup" => "borg",
            program => program,
        };
        Origin {
            program: program.to_owned(),
            failure,
        }
    }

    /// How a backup ended that took so long. tar's warning is 1, and so is a lock that `flock` did
    /// not get.
    #[must_use]
    pub(crate) fn outcome(&self, code: i32, took: Duration) -> Outcome {
        let may_not_have_run = self.failure
            >= if took < AT_ONCE {
                OwnFailure::AtOnce
            } else {
                OwnFailure::AnyTime
            };
        match outcome(&self.program, code) {
            Outcome::Warning if code == 1 && may_not_have_run => Outcome::Failed,
            outcome => outcome,
        }
    }
}

/// The one command of a text for the shell; nothing if the exit code may be that of another.
fn only_command(text: &str, failure: &mut OwnFailure) -> Vec<String> {
    let mut outline = shell::outline(text);
    let last = outline.commands.pop().unwrap_or_default();
    if outline.has_redirection || !outline.commands.is_empty() {
        *failure = OwnFailure::AtOnce.max(*failure);
    }
    if outline
        .commands
        .iter()
        .all(|words| PREPARING.contains(&words[0].as_str()))
    {
        last
    } else {
        Vec::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Outcome::{Failed, Partial, Warning};

    fn origin(line: &str) -> Origin {
        Origin::of(&shell::outline(line).commands.concat())
    }

    #[test]
    fn exit_codes_mean_what_the_program_says() {
        for (program, codes, expected) in [
            ("rsync", &[23, 25][..], Partial),
            ("rsync", &[24], Warning),
            ("rsync", &[1, 12], Failed),
            ("restic", &[3], Partial),
            ("restic", &[1, 10, 11, 12], Failed),
            ("borg", &[1, 103, 104, 105, 106, 107, 111], Partial),
            ("borg", &[100], Warning),
            ("borg", &[2, 13, 73, 124, 127, 137], Failed),
            ("rclone", &[9], Outcome::Ok),
            ("rclone", &[8, 10], Partial),
            ("rsnapshot", &[2], Partial),
            ("tar", &[2], Failed),
            ("borgmatic", &[1], Failed),
            ("kopia", &[1], Failed),
            ("backup.sh", &[0], Outcome::Ok),
            ("backup.sh", &[23], Failed),
        ] {
            codes
                .iter()
                .for_each(|code| assert_eq!(outcome(program, *code), expected, "{program} {code}"));
        }
        assert!(
            KNOWN
                .iter()
                .all(|program| (1..=255).any(|code| outcome(program, code) != Failed))
        );
    }

    #[test]
    fn the_program_is_found_behind_those_that_only_start_it() {
        for line in [
            "/usr/bin/rsync -a /srv nas:",
            "nice -n 19 ionice -c3 chrt -i 0 rsync -a /srv nas:",
            "timeout -s KILL 4h rsync",
            "runuser -u backup -- rsync",
            "runuser -l backup -c 'rsync -a'",
            "sudo -iu backup A=1 rsync",
            "flock -n /run/lock/x rsync",
            "flock -w 60 /run/lock/x -c 'rsync -a'",
            "env -i -u A B=1 chronic -e rsync",
            "runitor -uuid 1 --slug x -api-url=http://x -silent -- rsync",
            "docker exec -i -u root --env A=1 nas rsync -e ssh",
            "docker compose -f /srv/a.yaml exec -T nas rsync",
            "podman run --rm -v /a:/b --name x docker.io/some/rsync:1 -a /a /b",
            "microk8s kubectl -n home exec deploy/nas -c main -- rsync",
            "su - backup -s /bin/sh -c 'rsync -a'",
            "ssh -p 22 nas nice rsync -a",
            "sh -c 'ls /srv/.mounted >/dev/null && rsync --backup-dir=$(date -uIs | tr -d :) /srv nas:'",
            "sh -c 'ls /srv/.mounted >/dev/null && exec \"$@\"' sh nice rsync --delete /srv nas:",
            "bash -euo pipefail -c 'cd /srv && A=1 exec rsync -a . /b/$(date +%F) >>/log 2>&1'",
        ] {
            assert_eq!(origin(line).program, "rsync", "{line}");
        }
        for (line, expected) in [
            ("backup.sh --with rsync", "backup.sh"),
            ("sh /opt/backup.sh", "backup.sh"),
            ("sh -c 'pg_dump shop | rsync'", "sh"),
            ("sh -c 'rsync -a; curl x'", "sh"),
            ("sudo -u rsync backup", "backup"),
            ("docker ps", "docker"),
            ("nice -n 19", "nice"),
            ("", ""),
            ("/", "/"),
        ] {
            assert_eq!(origin(line).program, expected, "{line}");
        }
        assert_eq!(origin("sh -c '/usr/bin/rsync -a'").program, "rsync");
    }

    #[test]
    fn the_failure_of_a_wrapper_is_not_taken_for_the_warning_of_tar() {
        for (line, expected) in [
            ("nice sh -c 'tar c'", [Warning, Warning]),
            ("flock -n /lock tar c", [Failed, Warning]),
            ("sh -c 'cd /srv && tar c'", [Failed, Warning]),
            ("flock -w 60 /lock tar c", [Failed, Failed]),
            ("flock -w 60 -E 99 /lock tar c", [Failed, Warning]),
            ("docker exec x tar c", [Failed, Failed]),
        ] {
            assert_eq!(
                [0, 60].map(|took| origin(line).outcome(1, Duration::from_secs(took))),
                expected,
                "{line}"
            );
        }
    }
}

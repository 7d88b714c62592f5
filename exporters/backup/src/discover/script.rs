//! What the commands of a job do, and the scripts that they start.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use gjallarhorn_host::root::{Entry, Root};
use gjallarhorn_service::{Failure, FailureKind, bounded};

use super::copies::{self, Copy};
use super::covers::{self, Original};
use super::guard::{self, Guard};
use super::parse::backup_program::{self, Repository, option};
use super::parse::data::{self, Destination};
use super::parse::shell::{self, Output, Variables};
use super::parse::wrapper::{Command, wrapped};
use super::place::{UNREADABLE, is_place};
use crate::stores::Address;

/// Larger files are programs.
const SCRIPT_LIMIT: usize = 256 * 1024;
/// So many scripts may start each other, and so many may one command of a job start in all.
const DEEPEST: usize = 6;
const MOST_STARTED: usize = 100;
/// Variables that only a file with credentials has.
const CREDENTIALS: [&str; 2] = ["AWS_SECRET_ACCESS_KEY", "RESTIC_REST_PASSWORD"];
/// Where programs are looked for, after the folders of `PATH`.
const PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/// Where the distribution has its scripts.
const OF_SYSTEM: [&str; 5] = ["/bin/", "/lib/", "/sbin/", "/snap/", "/usr/"];
/// borgmatic pings by itself if this file says so.
const BORGMATIC: &str = "/etc/borgmatic/config.yaml";

/// What a job does for backups.
#[derive(Default)]
pub(crate) struct Work {
    /// The programs that it runs, other than restic with a repository that shows when it ran.
    pub(crate) programs: BTreeSet<&'static str>,
    /// The commands of these programs.
    pub(crate) copies: Vec<Copy>,
    /// What people call the data that restic stores.
    pub(crate) data_of_restic: Option<String>,
    /// What these programs copy whole.
    pub(crate) originals: Vec<Original>,
    /// The sources without which these programs would empty their copies.
    pub(crate) guard: Guard,
    /// The repositories of restic that it writes to.
    pub(crate) repositories: Vec<Repository>,
    /// Those that do not show whether it ran: without a password, or without a new snapshot.
    pub(crate) quiet: Vec<String>,
    /// Why restic is among the programs.
    pub(crate) reasons: BTreeSet<String>,
    /// The `--group-by` of restic.
    pub(crate) group_by: Option<String>,
    /// The targets as which `gjallarhorn-exporter run` records it.
    pub(crate) recorded_as: BTreeSet<String>,
    /// The last parts of the addresses that it pings.
    pub(crate) pinged: BTreeSet<String>,
    /// The files that it touches, which may be markers.
    pub(crate) touched: BTreeSet<String>,
    /// The file with the credentials for a server, if it has read one.
    pub(crate) credentials_file: Option<String>,
    /// Whether a program is one of several commands in a script, which may end well when the
    /// program does not.
    pub(crate) is_in_script: bool,
}

/// Where a command stands.
#[derive(Clone, Copy, Default)]
struct Place {
    depth: usize,
    is_in_script: bool,
    /// In a script of the distribution, which uses tar and the like for its own purposes.
    is_of_system: bool,
    /// In a container or on another host.
    is_elsewhere: bool,
}

impl Place {
    /// The whole path of a file; `None` if it is not on this host.
    fn path(self, file: &str, variables: &Variables) -> Option<String> {
        (!self.is_elsewhere).then(|| absolute(file, variables))
    }
}

/// The target in an address such as `http://odin:19134/ping/KEY/photos/start`.
fn pinged(word: &str) -> Option<String> {
    let (_, rest) = word.split_once("/ping/")?;
    rest.split(['/', '?', '"', '\'']).nth(1).map(str::to_owned)
}

/// The repository with its address as the configuration shows it. `None` if the exporter cannot
/// read such a repository.
fn readable(repository: Repository) -> Option<Repository> {
    let address: Address = repository.address.trim_end_matches('/').parse().ok()?;
    Some(Repository {
        address: address.to_string(),
        ..repository
    })
}

/// The text of a file, also with a comment in another encoding.
pub(super) fn text_of(root: &Root, path: &str, limit: usize) -> Result<String, Failure> {
    match root.text_of_file(path, limit) {
        Err(failure) if failure.kind == FailureKind::Malformed => {
            let bytes = root.read(path, limit)?;
            if bytes.contains(&0) {
                Err(failure)
            } else {
                Ok(bounded::without_mark(&String::from_utf8_lossy(&bytes)).to_owned())
            }
        }
        text => text,
    }
}

/// Reads scripts.
pub(super) struct Scripts<'r> {
    root: &'r Root,
    /// So many more files may be read.
    files: usize,
    /// So many more scripts may the current command start.
    starts: usize,
    /// By path; `None` for a program, a folder and what does not exist.
    texts: BTreeMap<String, Option<Rc<str>>>,
    /// Files that could not be read.
    pub(super) unread: Vec<Failure>,
}

impl<'r> Scripts<'r> {
    pub(super) fn new(root: &'r Root, files: usize) -> Scripts<'r> {
        Scripts {
            root,
            files,
            starts: 0,
            texts: BTreeMap::new(),
            unread: Vec::new(),
        }
    }

    /// Adds to `work` what the commands of `text` do.
    pub(super) fn run(&mut self, text: &str, variables: &mut Variables, work: &mut Work) {
        self.starts = MOST_STARTED;
        self.text(text, variables, work, Place::default());
    }

    /// Takes over the variables of a file.
    pub(super) fn settings(&mut self, file: &str, variables: &mut Variables, work: &mut Work) {
        self.starts = MOST_STARTED;
        self.source(file, variables, work, Place::default());
    }

    fn text(&mut self, text: &str, variables: &mut Variables, work: &mut Work, place: Place) {
        if place.depth <= DEEPEST && self.starts > 0 {
            self.starts -= 1;
            let place = Place {
                depth: place.depth + 1,
                ..place
            };
            // The first of the copies that are in the current pipe.
            let mut piped = None;
            shell::commands_with_output(text, variables, |words, variables, output| {
                let count = work.copies.len();
                self.command(words, variables, work, place);
                if *output == Output::Word {
                    return;
                }

                let first = piped.filter(|_| copies::is_filter(words)).unwrap_or(count);
                copies::follow(&mut work.copies[first..], output, |file| {
                    place.path(file, variables)
                });
                piped = (*output == Output::Pipe).then_some(first);
            });
        }
    }

    fn command(
        &mut self,
        mut words: &[String],
        variables: &mut Variables,
        work: &mut Work,
        mut place: Place,
    ) {
        work.pinged
            .extend(words.iter().filter_map(|word| pinged(word)));
        // runitor's.
        work.pinged
            .extend(option(words, &["-slug", "--slug"]).map(str::to_owned));

        while let Some(inner) = wrapped(words) {
            work.recorded_as
                .extend(backup_program::recorded_as(words).map(str::to_owned));
            inner
                .arguments
                .iter()
                .for_each(|word| _ = variables.assign(word));
            place.is_elsewhere |= inner.is_elsewhere;
            match inner.command {
                Command::Text(text) => {
                    place.is_in_script |= shell::outline(&text).commands.len() > 1;
                    return self.text(&text, variables, work, place);
                }
                Command::Words(_)
                    if inner.image.is_some() && backup_program::find(words).is_some() =>
                {
                    break;
                }
                Command::Words(next) => words = next,
            }
        }

        if !place.is_elsewhere {
            copies::forget_moved(&mut work.copies, words, |file| absolute(file, variables));
        }
        let words_of: Vec<&str> = words.iter().map(String::as_str).collect();
        match (backup_program::find(words), &words_of[..]) {
            (Some((program, _)), _)
                if place.is_of_system && backup_program::is_general(program) => {}
            (Some((program, arguments)), _) => {
                self.backup(program, arguments, variables, work, place)
            }
            _ if place.is_elsewhere => {}
            (None, [".", file, ..] | ["source", file, ..]) => {
                self.source(file, variables, work, place)
            }
            // `export $(cat FILE)`.
            (None, ["cat" | "grep", .., file]) if file.ends_with("env") => {
                self.source(file, variables, work, place)
            }
            (None, ["touch", .., file]) => _ = work.touched.insert(absolute(file, variables)),
            (None, ["cd", folder]) => variables.set("PWD", &absolute(folder, variables)),
            (None, [program, ..]) if !backup_program::is_known(program) => {
                self.script(words, variables, work, place)
            }
            (None, _) => {}
        }
    }

    /// Notes a command that makes a backup.
    fn backup(
        &mut self,
        program: &'static str,
        arguments: &[String],
        variables: &Variables,
        work: &mut Work,
        place: Place,
    ) {
        let mut copy = Copy::of(program, arguments, |file| place.path(file, variables));
        if ["restic", "rustic"].contains(&program) {
            let Some(destination) = self.restic(arguments, variables, work, place) else {
                return;
            };
            copy.destination = destination;
        }
        if program == "borgmatic" {
            let settings = self.read(option(arguments, &["-c", "--config"]).unwrap_or(BORGMATIC));
            let lines = settings.iter().flat_map(|text| text.lines());
            let set = lines.filter(|line| !line.trim_start().starts_with('#'));
            work.pinged
                .extend(set.flat_map(str::split_whitespace).filter_map(pinged));
        }

        work.programs.insert(program);
        work.copies.push(copy);
        if !place.is_elsewhere {
            work.originals.extend(covers::originals(program, arguments));
        }
        work.is_in_script |= place.is_in_script;
        for source in guard::mirrored(program, arguments) {
            let path = source.and_then(|source| place.path(source, variables));
            self.guard(path.as_deref(), arguments, &mut work.guard);
        }
    }

    /// Adds the folder of a source to a guard, and those that are mounted below it.
    fn guard(&self, source: Option<&str>, arguments: &[String], guard: &mut Guard) {
        let folder = source.and_then(guard::folder);
        let entry = folder
            .as_ref()
            .and_then(|folder| self.root.entry(folder.trim_start_matches('/')).ok());
        match entry {
            Some(Entry::Folder | Entry::Link(_)) => {
                if let Some(folder) = &folder
                    && !guard::stays_on_one_file_system(arguments)
                {
                    let mounts = self.root.mounts().unwrap_or_default();
                    guard.folders.extend(guard::mounted_below(folder, &mounts));
                }
                guard.folders.insert(folder);
            }
            // A single file that is missing deletes nothing.
            Some(Entry::File(_)) => {}
            // A word that names nothing here is on another host, or may be a password.
            Some(Entry::Absent) | None => _ = guard.folders.insert(None),
        }
    }

    /// Notes the repository of a backup with restic. Returns `None` if that shows when the job ran.
    fn restic(
        &mut self,
        arguments: &[String],
        variables: &Variables,
        work: &mut Work,
        place: Place,
    ) -> Option<Destination> {
        let mut variables = variables.clone();
        let file = option(arguments, &["--repository-file"])
            .or_else(|| variables.get("RESTIC_REPOSITORY_FILE"));
        if let Some(address) = file.and_then(|file| self.read(file)) {
            variables.set("RESTIC_REPOSITORY", address.trim());
        }
        let address = backup_program::address(arguments, &variables).unwrap_or_default();
        let backend = UNREADABLE
            .iter()
            .find(|backend| address.starts_with(*backend));
        work.reasons.extend(
            backend.map(|backend| format!("The exporter cannot read a repository at `{backend}`.")),
        );
        let repository = backup_program::repository(arguments, &variables).and_then(readable);
        let Some(repository) = repository.filter(|_| !place.is_elsewhere) else {
            return Some(Destination::Unknown);
        };
        if arguments.iter().any(|word| word == "--skip-if-unchanged") {
            work.reasons.insert(
                "With `--skip-if-unchanged` the repository does not show that the job ran."
                    .to_owned(),
            );
            work.quiet.push(repository.address);
            return Some(Destination::Unknown);
        }
        if repository.password_file.is_none() {
            work.reasons.insert(format!(
                "No password file was found for {}. A target with `restic` and `password-file` would also read it back.",
                repository.address
            ));
            work.quiet.push(repository.address.clone());
            return Some(Destination::Place(repository.address));
        }

        work.data_of_restic = data::name("restic", arguments, is_place);
        let group_by = option(arguments, &["-g", "--group-by"])
            .filter(|by| !by.contains('$') && *by != "host,paths");
        work.group_by = group_by.map(str::to_owned).or(work.group_by.take());
        work.repositories.push(repository);
        None
    }

    /// Reads the script that a command starts.
    fn script(&mut self, words: &[String], variables: &Variables, work: &mut Work, place: Place) {
        // A file without `#!` is run by the shell too.
        let is_script = |text: &str| {
            text.lines()
                .next()
                .is_some_and(|line| !line.starts_with("#!") || line.contains("sh"))
        };
        let Some((path, text)) = self
            .find(&words[0], variables)
            .filter(|(_, text)| is_script(text))
        else {
            return;
        };
        let is_of_system = !path.starts_with("/usr/local/")
            && OF_SYSTEM.iter().any(|folder| path.starts_with(folder));
        let mut variables = variables.clone();
        variables.set_arguments(&[&[path], &words[1..]].concat());
        self.text(
            &text,
            &mut variables,
            work,
            Place {
                is_of_system,
                is_in_script: true,
                ..place
            },
        );
    }

    /// Reads a file whose variables stay.
    fn source(&mut self, file: &str, variables: &mut Variables, work: &mut Work, place: Place) {
        let Some((path, text)) = self.find(file, variables) else {
            return;
        };
        let is_of_system =
            place.is_of_system || (path.contains("/lib/") && !path.starts_with("/usr/local/"));
        if CREDENTIALS
            .iter()
            .any(|name| text.contains(&format!("{name}=")))
        {
            work.credentials_file = Some(path);
        }
        self.text(
            &text,
            variables,
            work,
            Place {
                is_of_system,
                is_in_script: true,
                ..place
            },
        );
    }

    /// The path and the text of a file that a command names.
    fn find(&mut self, name: &str, variables: &Variables) -> Option<(String, Rc<str>)> {
        let folders = variables
            .get("PATH")
            .unwrap_or_default()
            .split(':')
            .chain(PATH.split(':'));
        let in_path = folders
            .filter(|_| !name.contains('/'))
            .map(|folder| format!("{folder}/{name}"));
        in_path
            .chain([absolute(name, variables)])
            .find_map(|path| self.read(&path).map(|text| (path, text)))
    }

    /// The text of a file; `None` for a program, a folder and what does not exist.
    fn read(&mut self, path: &str) -> Option<Rc<str>> {
        if let Some(known) = self.texts.get(path) {
            return known.clone();
        }
        let below = path
            .strip_prefix('/')
            .filter(|path| self.files > 0 && !path.contains('$'))?;
        let text = match text_of(self.root, below, SCRIPT_LIMIT) {
            Ok(text) => Some(Rc::from(text)),
            Err(failure) if failure.is_absent() => return None,
            Err(failure) => {
                self.unread
                    .extend(Some(failure).filter(|failure| failure.kind == FailureKind::Denied));
                None
            }
        };
        self.files -= 1;
        self.texts.insert(path.to_owned(), text.clone());
        text
    }
}

/// A path as seen from the folder in which the job works.
fn absolute(path: &str, variables: &Variables) -> String {
    let folder = variables
        .get("PWD")
        .or_else(|| variables.get("HOME"))
        .unwrap_or_default()
        .trim_end_matches('/');
    if path.starts_with('/') {
        path.to_owned()
    } else {
        format!("{folder}/{}", path.trim_start_matches("./"))
    }
}

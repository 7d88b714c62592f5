//! `run`: runs a backup job as if it had been started directly, and records it for the exporter.

mod process;
mod stderr;

use std::fs;
use std::io::{self, Write as _};
use std::path::Path;
use std::process::ExitCode;

use gjallarhorn_role_backup::SourceConfig;
use gjallarhorn_role_backup::runs::{Event, History, OpenRun, Origin};
use gjallarhorn_service::{Timestamp, text};
use gjallarhorn_text::shell;
use nix::unistd::{User, geteuid};

use crate::assembly;
use crate::cli::Options;
use crate::cli::job::Job;
use crate::paths::Paths;

/// As shells have it.
const NOT_FOUND: u8 = 127;
const NOT_STARTED: u8 = 126;

pub(super) fn run(options: &Options, job: &Job) -> anyhow::Result<ExitCode> {
    warn_if_not_watched(options, job);
    let record = start_record(options, job);
    let (exit_code, output) = process::run(&job.command).unwrap_or_else(|error| {
        let program = job.command.first().map(|word| word.to_string_lossy());
        let why = format!("cannot start {}: {error}", program.unwrap_or_default());
        warn(&why);
        let exit_code = match error.kind() {
            io::ErrorKind::NotFound => NOT_FOUND,
            _ => NOT_STARTED,
        };
        (exit_code, why.into_bytes())
    });

    if let Some(record) = record
        && let Err(error) = record.end(exit_code.into(), &output, Timestamp::now())
    {
        warn(&format!(
            "cannot record that the job has ended, it will be shown as failed: {error}"
        ));
    }
    Ok(ExitCode::from(exit_code))
}

/// The job runs whether it can be recorded or not.
fn start_record(options: &Options, job: &Job) -> Option<OpenRun> {
    // Not systemd's `STATE_DIRECTORY`: that of a job is not the exporter's.
    let state = Paths::new(&options.root, options.state_dir.as_deref(), None).state;
    let history = History::new(&state, &job.target);
    let words: Vec<String> = job
        .command
        .iter()
        .map(|word| word.to_string_lossy().into_owned())
        .collect();
    let origin = Origin::of(&words);
    let origin = Origin {
        program: job.exit_code_of.clone().unwrap_or(origin.program),
        ..origin
    };
    let event = Event::of_word(&job.event).unwrap_or(Event::Backup);
    match history.start(event, origin, Timestamp::now()) {
        Ok(record) => Some(record),
        Err(error) => {
            let folder = history.folder();
            let remedy = remedy(&error, &state, folder, job);
            warn(&format!(
                "this run is not recorded, cannot write to {}: {error}{remedy}",
                folder.display()
            ));
            None
        }
    }
}

/// What to do about a record that cannot be written.
fn remedy(error: &io::Error, state: &Path, folder: &Path, job: &Job) -> String {
    match error.kind() {
        io::ErrorKind::PermissionDenied => {
            let user = geteuid();
            let user = User::from_uid(user)
                .ok()
                .flatten()
                .map_or_else(|| user.to_string(), |user| user.name);
            let is_private = fs::metadata(state)
                .is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied);
            permission(&user, is_private, folder, job)
        }
        io::ErrorKind::ReadOnlyFilesystem => {
            format!(
                "\nIf a systemd unit runs the job, add to its [Service]:\n  ReadWritePaths={}",
                state.display()
            )
        }
        _ => String::new(),
    }
}

/// How `user` gets the right to write into `folder`. The exporter's state is private if systemd
/// gives it a user that exists only while it runs (`DynamicUser=`): then nobody but root can reach
/// it, whatever the rights of the folder itself are.
fn permission(user: &str, is_private: bool, folder: &Path, job: &Job) -> String {
    let command = job
        .command
        .first()
        .map(|word| shell::argument(word.to_string_lossy()))
        .unwrap_or_default();
    let user = shell::argument(user);
    if is_private {
        format!(
            "\nOnly root can access the state of the exporter. Run the job as root, and its command as {user}:\n  \
             gjallarhorn-exporter run --target {} -- runuser -u {user} -- {command} ...",
            shell::argument(&job.target)
        )
    } else {
        format!(
            "\nTo allow it, run:\n  sudo install -d -o {user} {}",
            shell::argument(folder.display())
        )
    }
}

/// A name that was mistyped would be noticed a day later, when the backup is overdue.
fn warn_if_not_watched(options: &Options, job: &Job) {
    // The exporter itself says what is wrong with its configuration; this user may not even be
    // allowed to read it.
    let (Some(file), Ok(settings)) = (options.config_file(), assembly::settings(options)) else {
        return;
    };
    // A verification counts for a target of any kind.
    let (is_verification, target) = (job.event == Event::Verify.word(), job.target.as_str());
    let is_meant = |known: &SourceConfig| is_verification || matches!(known, SourceConfig::Runs(_));
    let targets = settings
        .backup
        .targets
        .iter()
        .filter(|(_, known)| is_meant(&known.source));
    let names: Vec<&str> = targets.map(|(name, _)| name.as_str()).collect();
    if !names.contains(&target) {
        let known = text::listed(names.into_iter());
        let (file, with) = (
            file.display(),
            if is_verification {
                ""
            } else {
                " with `runs: {}`"
            },
        );
        warn(&format!(
            "nobody watches {target}: {file} has no such target{with} (those it has: {known})"
        ));
    }
}

/// On standard error: cron mails it.
fn warn(text: &str) {
    let _ = writeln!(io::stderr(), "gjallarhorn-exporter: {text}");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_permission_is_told_with_the_command_that_grants_it() {
        let command = ["pg_dump", "shop"].map(Into::into).to_vec();
        let job = Job {
            target: "shop".into(),
            event: "backup".into(),
            exit_code_of: None,
            command,
        };
        let text = |is_private| {
            permission(
                "postgres",
                is_private,
                "/var/lib/gjallarhorn/runs/shop".as_ref(),
                &job,
            )
        };
        assert!(
            text(false).ends_with("\n  sudo install -d -o postgres /var/lib/gjallarhorn/runs/shop"),
            "{}",
            text(false)
        );
        let as_root =
            "\n  gjallarhorn-exporter run --target shop -- runuser -u postgres -- pg_dump ...";
        assert!(text(true).ends_with(as_root), "{}", text(true));
    }
}

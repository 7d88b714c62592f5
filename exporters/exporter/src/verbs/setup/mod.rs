//! `setup`: asks each role what it needs on this host, shows all changes, makes them, and restarts
//! the service.
//!
//! - [`allow`]: who may ask. [`drop_in`]: the rights of the service. [`service`]: restarts it, and
//!   says what it reads. [`ipmi`]: the exporter for a server's BMC.
//! - The part of a role is in its crate, behind [`gjallarhorn_service::exporter::Exporter`].

mod allow;
mod drop_in;
mod ipmi;
mod service;

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use gjallarhorn_service::config::parse;
use gjallarhorn_service::setup::{Setup, Step, current, without_additions};
use gjallarhorn_service::whole_file::Access;
use gjallarhorn_setup::plan::{self, File, Kind};
use gjallarhorn_setup::{apply, show};
use nix::unistd::geteuid;

use super::{discover, read_smart, service_status};
use crate::cli::{DEFAULT_FILE, Options, SetupFlags};
use crate::config_file::ConfigFile;
use crate::paths::Paths;
use crate::registry::{ROLES, Settings};
use crate::seen_roles::SeenRoles;
use crate::selection::{self, Candidate};

pub(super) fn run(
    options: &Options,
    paths: &Paths,
    flags: &SetupFlags,
) -> anyhow::Result<ExitCode> {
    check_host(paths, flags)?;
    let config_file = ConfigFile::new(options, &paths.state);
    let content = config_file.read().context("nothing was changed")?;
    let settings = content.settings.clone();
    let seen = SeenRoles::load(&paths.state).unwrap_or_else(|_| SeenRoles::none(&paths.state));
    let candidates = selection::candidates(options, &settings, paths, &seen);
    let requested = [
        flags.smart.then_some("smart"),
        flags.network.then_some("house"),
    ];
    let requested = Vec::from_iter(requested.into_iter().flatten());
    let setup = &mut Setup {
        root: &paths.root,
        state: &paths.state,
        may_ask: !flags.yes && !flags.dry_run,
        is_undo: flags.undo,
        requested: &requested,
        input: &mut io::stdin().lock(),
        output: &mut io::stdout(),
    };
    let file = options
        .config_file()
        .unwrap_or_else(|| PathBuf::from(DEFAULT_FILE));
    let mut files = if flags.undo {
        undo(&file, setup)?
    } else {
        changes(&file, settings, &candidates, flags, setup)?
    };
    let config = files.first().map(|file| file.text().to_owned());
    let config = config.unwrap_or_default();
    let mut steps = steps_of_roles(&mut files, setup)?;
    steps.extend(ipmi::steps(&config, &mut files, flags, setup)?);
    let files = plan::needed(files);
    let is_done = files.is_empty() && steps.is_empty();
    if !files.is_empty() {
        setup.print(&show::changes(&files, true))?;
    }
    if flags.dry_run {
        setup.print(&if is_done {
            format!("\n{}\n", show::NOTHING_TO_CHANGE)
        } else {
            commands(&steps)
        })?;
        return Ok(ExitCode::SUCCESS);
    }
    let ask = || Ok(setup.confirm("Do this, and restart the service?", true)?);
    if !show::is_agreed(flags.dry_run, flags.yes || is_done, ask)? {
        return Ok(ExitCode::SUCCESS);
    }
    apply::write_all(&files)?;
    steps
        .iter()
        .chain([&Step::DeleteEmptyFolder(paths.root.join(drop_in::FOLDER))])
        .try_for_each(Step::apply)?;
    // The file may be empty now, on purpose.
    if flags.undo {
        config_file.forget();
        read_smart::config_file(options, paths).forget();
    }
    // The service may not have seen the `{}` that was replaced now.
    if content.drops_backups() && config_file.hash() != Some(content.hash()) {
        config_file.forget();
    }
    // Only a start gives the service new groups, and new copies of its secrets.
    service::restart(options)?;
    let changed = if is_done {
        "Nothing had to be changed. "
    } else {
        ""
    };
    setup.print(&format!(
        "\n{changed}The service was restarted and is running.\n"
    ))?;
    let (report, is_ready) = service::report(options, paths);
    setup.print(&report)?;
    if flags.undo {
        return Ok(ExitCode::SUCCESS);
    }
    setup.print(&service::conclusion(options, paths, is_ready)?)?;
    Ok(ExitCode::SUCCESS)
}

/// Checks that there is a service to set up, and that this process may do it.
fn check_host(paths: &Paths, flags: &SetupFlags) -> anyhow::Result<()> {
    if flags.dry_run {
        return Ok(());
    }
    if paths.root != Path::new("/") {
        bail!(
            "`setup` changes the host on which it runs. With --root it can only print: add --dry-run"
        );
    }
    if !Path::new("/run/systemd/system").is_dir() {
        bail!(
            "this host does not run systemd. Let its init system run `gjallarhorn-exporter serve`; \
             `gjallarhorn-exporter check` says what the exporter finds and may not read"
        );
    }
    if !geteuid().is_root() {
        bail!(
            "`setup` writes to /etc and restarts the service. Run: sudo gjallarhorn-exporter setup"
        );
    }
    service::check_unit()
}

/// Says what this host has, lets each role add to the configuration, and returns the changes of
/// that and of the drop-in.
fn changes(
    path: &Path,
    mut settings: Settings,
    candidates: &[Candidate],
    flags: &SetupFlags,
    setup: &mut Setup<'_>,
) -> anyhow::Result<Vec<File<()>>> {
    let mut allowed = allow::resolve(flags.allow_from.iter().map(String::as_str))?;
    setup.print("This host has:\n")?;
    for candidate in candidates.iter().filter(|candidate| candidate.runs()) {
        setup.print(&format!("  {}\n", discover::line(candidate)))?;
    }
    let mut text = current(path)?;
    for kind in ROLES {
        if let Some(edit) = (kind.configure)(&settings, path, &to_add_to(text.as_deref()), setup)? {
            (settings, text) = (parse("the new configuration", &edit.text)?, Some(edit.text));
        }
    }
    if allowed.is_empty() && settings.allow_from.is_empty() {
        allowed = allow::offer(setup)?;
    }
    if !allowed.is_empty() {
        let new = allow::written(&to_add_to(text.as_deref()), &allowed)?;
        (settings, text) = (parse("the new configuration", &new)?, Some(new));
    }
    Ok(vec![
        file(path, text)?,
        drop_in::file(setup.root, &drop_in::needed(setup.root, &settings))?,
    ])
}

/// The text without the `{}` that stands for no settings, because no key can follow that.
fn to_add_to(text: Option<&str>) -> String {
    let lines = text.unwrap_or_default().split_inclusive('\n');
    lines.filter(|line| line.trim_end() != "{}").collect()
}

/// Removes what `setup` added to the configuration, and the drop-in.
fn undo(path: &Path, setup: &mut Setup<'_>) -> anyhow::Result<Vec<File<()>>> {
    let mut config = file(path, current(path)?)?;
    if let Some((rest, _)) = valid_without_additions(config.text()) {
        config.new = config.new.and(Some(rest));
    } else {
        let advice =
            "The backups in it that `setup` added cannot be removed without harm to the rest";
        setup.print(&format!(
            "{advice}: please delete them by hand in {}. If none is left, write `targets: {{}}`.\n",
            path.display()
        ))?;
    }
    Ok(vec![config, drop_in::file(setup.root, &BTreeSet::new())?])
}

/// Adds the files that the roles write to the plan, and returns the steps that follow them.
fn steps_of_roles(files: &mut Vec<File<()>>, setup: &mut Setup<'_>) -> anyhow::Result<Vec<Step>> {
    let mut steps = Vec::new();
    for kind in ROLES {
        for step in (kind.steps)(setup)? {
            match step {
                Step::Write(path, text) => files.push(file(&path, Some(text))?),
                other => steps.push(other),
            }
        }
    }
    Ok(steps)
}

fn file(path: &Path, new: Option<String>) -> anyhow::Result<File<()>> {
    Ok(File::new(path, Kind::Own, (), "", new)?.with_rights(Access::Public))
}

/// The configuration without what `setup` added, and the lines that are removed. `None` if the rest
/// would be invalid.
fn valid_without_additions(text: &str) -> Option<(String, String)> {
    without_additions(text).filter(|(rest, _)| parse::<Settings>("", rest).is_ok())
}

/// `--dry-run`: the commands that would follow. The files were printed before.
fn commands(steps: &[Step]) -> String {
    let own: String = steps
        .iter()
        .filter_map(Step::command)
        .map(|command| format!("    {command}\n"))
        .collect();
    format!(
        "Then:\n\n{own}    systemctl daemon-reload\n    systemctl restart {}\n",
        service_status::UNIT
    )
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::setup::{BEGIN, END};

    use super::*;

    #[test]
    fn what_would_break_the_rest_is_not_removed() {
        let edited = format!("{BEGIN}\nbackup:\n  targets:\n    photos: {{runs: {{}}}}\n{END}\n");
        assert_eq!(
            valid_without_additions(&edited),
            Some((String::new(), edited.clone()))
        );
        let used = format!("{edited}    dumps: {{runs: {{}}}}\n");
        assert_eq!(
            parse::<Settings>("", &used).unwrap().backup.targets.len(),
            2
        );
        assert_eq!(valid_without_additions(&used), None);
    }
}

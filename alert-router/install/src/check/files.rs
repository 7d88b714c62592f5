//! Whether the service can read its configuration, secrets and certificates, and write its journal.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::config::source::DEFAULT_FILE;
use gjallarhorn_daemon::watch::own_disk::{self, Condition};
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::http::WebConfig;
use gjallarhorn_service::state::may_write;
use gjallarhorn_text::shell;
use nix::unistd::{AccessFlags, eaccess, geteuid};

use super::finding::{Finding, Tally};
use super::service_user::ServiceUser;

/// Looks at the state directory and at all files, which this process has read already. `file` has
/// the configuration.
pub(super) fn look(
    config: &Config,
    file: Option<&Path>,
    web_config: Option<&Path>,
    tally: &mut Tally,
) {
    let user = ServiceUser::find(
        file.is_none_or(|file| file == Path::new(DEFAULT_FILE)),
        &config.state_dir,
    );
    let secrets = config.secret_files();
    let mut files: Vec<PathBuf> = config
        .all_secret_files()
        .iter()
        .map(|secret| secret.to_string().into())
        .collect();
    files.extend(
        config
            .certificate_files()
            .into_iter()
            .chain(file)
            .map(Path::to_path_buf),
    );
    // Not a variable, nor a credential of systemd.
    files.retain(|file| file.exists());
    let seen = user.as_ref().and_then(|user| {
        let look = || {
            (
                state(config, Some(user)),
                unreadable(user, &files, web_config),
            )
        };
        Some((user, user.run(look).ok()?))
    });
    let read = format!("{} read", secrets.len());
    let (state, findings) = match seen {
        Some((user, (state, wrong))) if wrong.is_empty() => (
            state,
            vec![Finding::good(format!(
                "{read}, also as the user {}",
                user.name
            ))],
        ),
        Some((_, seen)) => seen,
        None => {
            let what = match &user {
                _ if secrets.is_empty() => None,
                Some(user) => Some(format!(
                    "whether the user {} can read them. Run this check with sudo",
                    user.name
                )),
                None => geteuid().is_root().then(|| {
                    "whether the router's user can read them. Run this check as that user".into()
                }),
            };
            (
                state(config, None),
                [Finding::good(read)]
                    .into_iter()
                    .chain(what.map(Finding::not_checked))
                    .collect(),
            )
        }
    };
    tally.say("state", [state.into()]);
    tally.say("secrets", findings);
}

/// The files that this process, which acts as `user`, cannot read.
fn unreadable(user: &ServiceUser, files: &[PathBuf], web_config: Option<&Path>) -> Vec<Finding> {
    let ServiceUser { name, group, .. } = user;
    let wrong = |file: &PathBuf| {
        let path = file.display();
        if let Some(folder) = user.hides(file) {
            let what = format!(
                "the service cannot use this file, because systemd hides {folder} from it. Move {path} to /etc/gjallarhorn"
            );
            return Some(Finding::new(what, ""));
        }
        eaccess(file, AccessFlags::R_OK).err()?;
        let closed = file
            .ancestors()
            .skip(1)
            .filter(|folder| eaccess(*folder, AccessFlags::X_OK).is_err());
        let (path, mode) = closed
            .filter(|folder| folder.is_dir())
            .last()
            .map_or((path, "g+r"), |folder| (folder.display(), "g+x"));
        let (group, path) = (shell::argument(group), shell::argument(path));
        let what = format!("the service's user {name} cannot read {}:", file.display());
        Some(Finding::new(
            what,
            format!("sudo chgrp {group} {path} && sudo chmod {mode} {path}"),
        ))
    };
    let web = WebConfig::find(web_config).err().map(|failure| {
        Finding::new(
            format!(
                "the service cannot use its files as its user {name}: {}",
                chain(&failure)
            ),
            "",
        )
    });
    files.iter().filter_map(wrong).chain(web).collect()
}

/// Whether the journal can be written, now or once the first start has made its folder.
fn state(config: &Config, user: Option<&ServiceUser>) -> Result<String> {
    let folder = &config.state_dir;
    let there = folder
        .ancestors()
        .find(|path| path.exists())
        .unwrap_or(Path::new("."));
    if !there.is_dir() {
        bail!(
            "{} is not a directory; name another one with `state_dir` or --state-dir",
            there.display()
        );
    }
    match own_disk::condition(there) {
        Some(Condition::Full) => bail!("the disk of {} is full", there.display()),
        Some(Condition::ReadOnly) => bail!("the disk of {} is read-only", there.display()),
        None => {}
    }
    // systemd makes the default folder for the service.
    let is_provided = user.is_some() && there != folder && *folder == Config::default().state_dir;
    match user {
        _ if may_write(there) || is_provided => {}
        Some(user) => bail!(
            "the service's user {} cannot write to {}",
            user.name,
            there.display()
        ),
        None => bail!(
            "this user cannot write to {}; run this check as the router's user, or name another directory with `state_dir` or \
             --state-dir",
            there.display()
        ),
    }
    let how = if there == folder {
        "is writable"
    } else {
        "will be created at the first start"
    };
    Ok(format!("{} {how}", folder.display()))
}

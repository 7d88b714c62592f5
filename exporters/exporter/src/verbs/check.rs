//! `check`: checks the configuration file, whether every expected role finds something on this
//! machine, and whether the service runs with the file.

use std::fmt::Write as _;
use std::path::Path;
use std::process::ExitCode;

use gjallarhorn_service::failure::chain;

use super::{FAILED, discover, print, service_status};
use crate::cli::{DEFAULT_FILE, Options};
use crate::config_file::ConfigFile;
use crate::paths::Paths;
use crate::seen_roles::SeenRoles;
use crate::selection::{self, Candidate};

pub(super) fn run(options: &Options, paths: &Paths) -> anyhow::Result<ExitCode> {
    let settings = ConfigFile::new(options, &paths.state).read()?.settings;
    let loaded = SeenRoles::load(&paths.state);
    let unreadable = loaded.as_ref().err().map(|failure| chain(failure));
    let seen = loaded.unwrap_or_else(|_| SeenRoles::none(&paths.state));
    let candidates = selection::candidates(options, &settings, paths, &seen);
    let verdict = if candidates.iter().any(Candidate::is_over_limit) {
        "is over a limit"
    } else {
        "is good"
    };
    let mut text = match options.config_file() {
        Some(file) => format!("configuration: {} {verdict}\n", file.display()),
        None => format!("configuration: defaults, there is no {DEFAULT_FILE}\n"),
    };
    let mut well = unreadable.is_none();
    if let Some(error) = unreadable {
        let _ = writeln!(text, "state: cannot be read ({error})");
    }
    for candidate in candidates {
        well &= candidate.found.is_ok() || !candidate.runs();
        let _ = writeln!(text, "{}", discover::line(&candidate));
        if candidate.kind.name == gjallarhorn_role_backup::NAME {
            for mistake in gjallarhorn_role_backup::missing_originals(&settings.backup, &paths.root)
            {
                well = false;
                let _ = writeln!(text, "  {mistake}");
            }
        }
    }
    let _ = writeln!(text, "state: {}", state_folder(&paths.state));
    let status = service_status::ask(options, paths);
    if let Some(difference) = service_status::difference(status.as_ref(), options, paths) {
        well = false;
        let _ = writeln!(text, "{difference}");
    }
    // The service has other rights than this command.
    for (role, errors) in status.unwrap_or_default().unread {
        for unread in errors {
            well &= !unread.is_denied;
            let error = unread.error;
            let _ = writeln!(text, "{role}: the service cannot read all: {error}");
        }
    }

    let unreported =
        gjallarhorn_role_backup::unreported(&settings.backup, &paths.root, &paths.state);
    well &= !unreported.is_certain;
    text.push_str(&unreported.text);
    print(&text)?;
    Ok(if well {
        ExitCode::SUCCESS
    } else {
        ExitCode::from(FAILED)
    })
}

/// The state folder, and whether it exists. `check` does not create it.
fn state_folder(folder: &Path) -> String {
    let note = if folder.is_dir() {
        ""
    } else {
        " will be created at the first start"
    };
    format!("{}{note}", folder.display())
}

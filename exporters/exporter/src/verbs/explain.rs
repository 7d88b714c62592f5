//! `explain`: prints the values of a role, their sources and age, and the alerts that use them. The
//! running service shows the same text at `/explain/ROLE`.

use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use gjallarhorn_service::roles::Roles;
use gjallarhorn_service::{Failure, Timestamp, runtime};

use super::running::{self, Response};
use super::{FAILED, print, service_status};
use crate::assembly::{self, Assembly};
use crate::cli::Options;
use crate::explanations::text;
use crate::paths::Paths;
use crate::registry::{Kind, ROLES};

/// How long to wait for the sources.
const BUDGET: Duration = Duration::from_secs(5);
/// How long to wait for the first reading of all sources, if no service is running. A source that
/// hangs is explained as such.
const FIRST_READING: Duration = Duration::from_secs(20);

pub(super) fn run(
    options: &Options,
    paths: &Paths,
    role: Option<&str>,
) -> anyhow::Result<ExitCode> {
    let mut options = options.clone();
    options.roles.extend(role.map(str::to_owned));
    // Also if the service does not run the role yet, so that the text below is from the file.
    let status = service_status::ask(&options, paths);
    if let Some(difference) = service_status::difference(status.as_ref(), &options, paths) {
        print(&format!("{difference}\n\n"))?;
    }
    let response = if paths.root == Path::new("/") {
        ask_running(&options)
    } else {
        None
    };
    match response.map_or_else(|| read_once(&options, paths), |text| Ok(Some(text)))? {
        Some(text) => {
            print(&text)?;
            print(&last_lines_of_jobs(&options, paths))?;
            Ok(ExitCode::SUCCESS)
        }
        None => {
            print("No role finds anything on this machine.\n")?;
            Ok(ExitCode::from(FAILED))
        }
    }
}

/// What failed backup jobs have said. It may have secrets, so it does not come from the service.
fn last_lines_of_jobs(options: &Options, paths: &Paths) -> String {
    match assembly::settings(options) {
        Ok(settings) if options.selects(gjallarhorn_role_backup::NAME) => {
            gjallarhorn_role_backup::runs::last_lines(&settings.backup, &paths.state)
        }
        _ => String::new(),
    }
}

/// The text of the running service: the one at the given address, otherwise one at the default
/// ports.
fn ask_running(options: &Options) -> Option<String> {
    let addresses = running::addresses(options);
    let ask = |kind: &Kind| {
        let path = format!("/explain/{}", kind.name);
        addresses
            .iter()
            .filter_map(|address| running::ask(options, address, &path))
            .find(|response| response.status == 200)
    };
    let texts: Vec<String> = ROLES
        .iter()
        .filter(|kind| options.selects(kind.name))
        .filter_map(ask)
        .map(|response| from(&response))
        .collect();
    (!texts.is_empty()).then(|| texts.join("\n"))
}

fn from(response: &Response) -> String {
    format!(
        "(from the service at {})\n\n{}",
        response.address, response.body
    )
}

/// Reads all sources once, if no service is running; `None` if no role finds anything.
fn read_once(options: &Options, paths: &Paths) -> anyhow::Result<Option<String>> {
    let Assembly { health, roles, .. } = assembly::assemble(options, paths)?;
    let running = roles.clone();
    runtime::block_on(async move {
        let roles = Roles::start(running, &health)?;
        let _ = tokio::time::timeout(FIRST_READING, roles.settled()).await;
        // Some polls only run at a scrape. The page itself is not needed.
        roles.page(BUDGET).await;
        Ok::<_, Failure>(())
    })?;
    let now = Timestamp::now();
    let texts: Vec<String> = roles.iter().map(|role| text(role.as_ref(), now)).collect();
    Ok((!texts.is_empty()).then(|| texts.join("\n")))
}

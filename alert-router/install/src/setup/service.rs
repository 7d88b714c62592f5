//! Restarts the service of the package, and waits until the router answers.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use gjallarhorn_client::{Method, Request};
use gjallarhorn_daemon::config::source::DEFAULT_FILE;
use gjallarhorn_daemon::config::{Config, last_good};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_service::runtime;

use crate::flags::Options;
use crate::stack::system;
use crate::{local, running};

/// The unit of the package.
pub(super) const UNIT: &str = "gjallarhorn-router.service";
/// How many seconds the router may take to answer after its start.
const START: u64 = 30;

/// Why the service is restarted although no file changes.
pub(super) const OUTDATED: &str = "The running router does not use its file as it is now.";

/// Why the running router does not do what this file says.
pub(super) fn mistake(path: &Path) -> Option<String> {
    let mut options = Options::default();
    // The usual file may be missing.
    if path != DEFAULT_FILE {
        options.config = Some(path.to_owned());
    }
    running::compare(&options).mistake()
}

/// Restarts the service and waits until it answers.
///
/// # Errors
/// It does not start or does not answer; the error says where to look.
pub(super) fn restart(config: &Config) -> Result<()> {
    // The router would take a file whose targets were removed on purpose for a damaged one.
    if config.remote_targets().next().is_none() {
        last_good::forget(config);
    }
    system::restart(UNIT)?;
    let (client, url) = local::client(None, config)?;
    let url = format!("{url}/-/ready");
    let ask = || {
        runtime::block_on(async {
            anyhow::Ok(client.send(Request::new(Method::GET, &url)?).await?)
        })
    };
    // 401: it runs, and has users.
    system::until(START, || {
        ask()
            .ok()
            .filter(|response| matches!(response.status, 200 | 401))
    })
    .with_context(|| {
        format!("{UNIT} runs, but {url} does not answer; its log: journalctl -u {UNIT} -n 20")
    })?;
    ensure!(
        mistake(Path::new(DEFAULT_FILE)).is_none(),
        "{UNIT} cannot use its file, and runs with an earlier one; its log: journalctl -u {UNIT} -n 20"
    );
    print(&format!("{UNIT} was restarted and answers\n"));
    Ok(())
}

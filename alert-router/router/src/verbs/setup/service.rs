//! Restarts the service of the package, and waits until the router answers.

use anyhow::{Context, Result};
use gjallarhorn_client::{Method, Request};
use gjallarhorn_service::runtime;

use crate::config::Config;
use crate::verbs::{local, print, system};

/// The unit of the package.
pub(super) const UNIT: &str = "gjallarhorn-router.service";
/// How many seconds the router may take to answer after its start.
const START: u64 = 30;

/// Restarts the service and waits until it answers.
///
/// # Errors
/// It does not start or does not answer; the error says where to look.
pub(super) fn restart(config: &Config) -> Result<()> {
    system::restart(UNIT)?;
    let (client, url) = local::connect(None, config)?;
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
    print(&format!("{UNIT} was restarted and answers\n"));
    Ok(())
}

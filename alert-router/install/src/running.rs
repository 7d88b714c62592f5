//! Asks the running router whether it has the configuration of the file, and `reload`.

use std::process::ExitCode;

use anyhow::{Context as _, Result, bail, ensure};
use gjallarhorn_client::Method;
use gjallarhorn_daemon::config::source::Content;
use gjallarhorn_daemon::config::{Config, last_good};
use gjallarhorn_daemon::control::overview::{self, Overview};
use gjallarhorn_daemon::control::running::{PATH, Running};
use gjallarhorn_service::runtime;
use gjallarhorn_service::secret::environment;
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::flags::Options;
use crate::local;
use crate::outcome::report;
use crate::stack::system;

/// How many seconds a router may take from a reload to its new configuration.
const SWITCH: u64 = 15;

/// What the running router says about its configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It runs with the file.
    Same,
    /// It runs with another content of the file.
    Other,
    /// The file no longer reaches anybody, so the router refuses it.
    Damaged,
    /// It has refused the file, or could not use one that the file names.
    Incomplete,
    /// No router answers the question. One of an earlier release does not know it.
    Unknown,
}

impl Verdict {
    /// Why the file says nothing about the alerts that the running router gets. It names the
    /// commands of the packages.
    pub fn mistake(self) -> Option<String> {
        let what = match self {
            Verdict::Other => "the running router has another configuration than the file",
            Verdict::Damaged => {
                let what = "the file has lost its last target, or its route for critical alerts";
                return Some(format!("{what}. Run: sudo gjallarhorn-router check"));
            }
            Verdict::Incomplete => {
                "the running router has refused the file, or could not read one of its secrets or certificates"
            }
            Verdict::Same | Verdict::Unknown => return None,
        };
        Some(format!(
            "{what}. Apply the file: sudo systemctl reload gjallarhorn-router"
        ))
    }
}

/// The configuration by which the running router is reached. The file may have another address or
/// token by now.
pub fn last_config(options: &Options) -> Option<Config> {
    last_good::load(&options.source()).map(|content| content.config)
}

/// Asks the router on this machine. Blocks.
pub fn compare(options: &Options) -> Verdict {
    let Ok(file) = options.source().content() else {
        return Verdict::Unknown;
    };
    if last_good::lost_targets(&options.source(), &file.config).is_some() {
        return Verdict::Damaged;
    }
    let mut configs = last_config(options)
        .into_iter()
        .chain([file.config.clone()]);
    match configs.find_map(|config| ask(options, &config).ok()) {
        None => Verdict::Unknown,
        Some(running) if running.sha256 != Running::of(&file).sha256 => Verdict::Other,
        Some(running) if !running.complete => Verdict::Incomplete,
        Some(_) => Verdict::Same,
    }
}

fn ask(options: &Options, config: &Config) -> Result<Running> {
    let web_config = options.web_config.as_deref();
    let answer = runtime::block_on(local::answer(web_config, config, Method::GET, PATH))?;
    Ok(serde_json::from_str(&answer)?)
}

/// What the running router says of itself; `None` if it does not answer.
pub(crate) async fn overview(options: &Options, config: &Config) -> Option<Overview> {
    let web_config = options.web_config.as_deref();
    let answer = local::answer(web_config, config, Method::GET, overview::PATH).await;
    serde_json::from_str(&answer.ok()?).ok()
}

/// Reloads a router that runs with the file if one of its targets fails, so that it tries at once.
/// Returns whether it did.
pub(crate) async fn retry_targets(options: &Options, config: &Config) -> Result<bool> {
    let overview = overview(options, config).await;
    if overview.is_none_or(|overview| overview.target_problems.is_empty()) {
        return Ok(false);
    }
    let web_config = options.web_config.as_deref();
    local::answer(web_config, config, Method::POST, "/-/reload").await?;
    Ok(true)
}

/// `reload`: lets the running router read its files again, and fails if it refuses them.
pub fn reload(options: &Options) -> ExitCode {
    report(reload_and_wait(options).map(|()| "the router runs with the file\n".to_owned()))
}

fn reload_and_wait(options: &Options) -> Result<()> {
    let file: Result<Content> = options
        .source()
        .content()
        .map_err(anyhow::Error::from_boxed);
    let named = file.as_ref().ok().map(|file| file.config.clone());
    let config = last_config(options).or(named).unwrap_or_default();
    let web_config = options.web_config.as_deref();
    let asked = runtime::block_on(local::request(
        web_config,
        &config,
        Method::POST,
        "/-/reload",
    ));
    let unreached = match asked {
        Ok((200, _)) => None,
        Ok((500, why)) => bail!("{}", why.trim_end()),
        // Without a token, the key in the state directory shows who asks.
        Ok((401, _)) if !config.endpoint.has_secret() => Some(anyhow::anyhow!(local::NO_KEY)),
        Ok((status, _)) => Some(anyhow::anyhow!("the router answers with status {status}")),
        Err(error) => Some(error),
    };
    // As `ExecReload`. The service may have users, or flags that this command does not know.
    let service = environment("MAINPID").and_then(|pid| pid.parse().ok());
    let has_accepted = unreached.is_none();
    if let Some(error) = unreached {
        let Some(pid @ 1..) = service else {
            return Err(error);
        };
        kill(Pid::from_raw(pid), Signal::SIGHUP).context("send SIGHUP to the router")?;
        file?;
        if compare(options) == Verdict::Unknown {
            return Ok(());
        }
    }
    let same = system::until(SWITCH, || match compare(options) {
        Verdict::Same => Some(()),
        _ => None,
    });
    ensure!(
        same.is_some() || (has_accepted && service.is_some()),
        "the router does not run with the file. Its log says why"
    );
    Ok(())
}

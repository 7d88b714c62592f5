//! `check`: is the file good, are the secrets there, does everyone answer? Nothing is sent.
//!
//! With the URLs of Prometheus and Alertmanager, [`chain`] follows an alert from its rule to the
//! running router. What these servers answer is not trusted: it is limited, and cleaned before it
//! is shown. What cannot be seen is called "not checked".
//!
//! `chain` follows an alert: `scrapes`, `unscraped` and `rules` judge Prometheus, `routes` and
//! `routing` judge Alertmanager, and `proof` waits for the Watchdog alert. `fetched` takes the
//! place of `proof` where the router fetches alerts. `files` and `services` judge this machine.
//! Each returns a `finding` for each mistake.

mod alert_settings;
mod alertmanager;
mod chain;
mod discord_commands;
mod fetched;
mod files;
mod finding;
pub(crate) mod for_setup;
mod missing;
mod partner;
mod prometheus;
mod proof;
mod routes;
mod routing;
mod rules;
mod scrapes;
mod server;
mod service_user;
mod services;
mod shipped;
mod unscraped;

#[cfg(test)]
mod tests;

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow};
use gjallarhorn_client::Proxies;
use gjallarhorn_daemon::api::{command_limits, plain_page};
use gjallarhorn_daemon::config::source::DEFAULT_FILE;
use gjallarhorn_daemon::config::{Config, last_good};
use gjallarhorn_daemon::names::port_of;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_daemon::text::shown;
use gjallarhorn_daemon::watch::heartbeat;
use gjallarhorn_service::http::Listeners;
use gjallarhorn_service::runtime;
use gjallarhorn_service::secret::environment;
use nix::sys::statfs::{FsType, statfs};

use crate::flags::{CheckOptions, Options};
use crate::outcome::{FAILED, WRONG, complain, read_config};
use crate::{running, setup};
use chain::Chain;
use finding::{Finding, Tally};

const ON_ZFS: &str = "\
the journal is on a ZFS pool. If that pool hangs, the router cannot write, and may not notify you. Set `state_dir` to a directory on another
disk, or better run the router on another machine";

const BESIDE_ZFS: &str = "\
this machine has ZFS pools. If a pool makes it hang, the router cannot notify you. Run the router on another machine; a Raspberry Pi
is enough";

/// Checks everything that can be checked without sending anything.
#[must_use]
pub fn run(options: &Options, flags: &CheckOptions) -> ExitCode {
    let source = options.source();
    let Some(config) = read_config(&source) else {
        return WRONG.into();
    };
    if let Some(mistake) = last_good::lost_targets(&source, &config) {
        complain(anyhow!(mistake).as_ref());
        return WRONG.into();
    }
    if !flags.offline
        && let Err(error) = try_listen(&config, running::last_config(options).as_ref())
    {
        complain(error.as_ref());
        return WRONG.into();
    }
    print(&match source.file() {
        Some(file) => format!("configuration: {} is good\n", file.display()),
        None => format!("configuration: defaults, there is no {DEFAULT_FILE}\n"),
    });
    let mut tally = Tally {
        is_set_up: source.file().is_some_and(|file| setup::is_set_up(&file)),
        ..Tally::default()
    };
    let mut warnings = source.warnings();
    warnings.extend(Proxies::from_environment(&environment).warnings());
    warnings.extend(is_on_zfs(&config.state_dir).then(|| ON_ZFS.to_owned()));
    warnings.extend(unknown_zone());
    tally.say("configuration", warnings.into_iter().map(Finding::warning));
    if let Err(error) = look(
        &config,
        source.file().as_deref(),
        options,
        flags,
        &mut tally,
    ) {
        complain(error.as_ref());
        return FAILED.into();
    }
    match tally {
        Tally {
            failed: 0,
            not_checked: 0,
            ..
        } => {}
        Tally { failed: 0, .. } => print(
            "nothing failed, but not everything was checked: it is not proven that alerts arrive\n",
        ),
        Tally { failed, .. } => print(&format!("{failed} of these checks failed\n")),
    }
    if tally.failed == 0 {
        ExitCode::SUCCESS
    } else {
        FAILED.into()
    }
}

/// A warning if the variable `TZ`, which the chart's `router.timeZone` sets, names no time zone.
fn unknown_zone() -> Option<String> {
    let name = environment("TZ")?;
    jiff::tz::TimeZone::try_system().err()?;
    Some(format!(
        "there is no time zone `{}`, so times and quiet hours are in UTC",
        shown(&name)
    ))
}

/// Tries the addresses of `listen`, for which the router would refuse the file. It may hold the
/// ports of its `last` good file itself, and any port if that is unknown.
fn try_listen(config: &Config, last: Option<&Config>) -> Result<()> {
    for address in &config.listen {
        let (host, port) = address.rsplit_once(':').unwrap_or_default();
        let is_own = last.is_none_or(|last| last.listen.iter().any(|own| port_of(own) == port));
        let probe = format!("{host}:{}", if is_own { "0" } else { port });
        Listeners::bind(&[probe]).with_context(|| format!("`listen` cannot be {address}"))?;
    }
    Ok(())
}

/// One line for each thing looked at.
fn look(
    config: &Config,
    file: Option<&Path>,
    options: &Options,
    flags: &CheckOptions,
    tally: &mut Tally,
) -> Result<()> {
    let credentials = &config.credentials()?;
    files::look(config, file, options.web_config.as_deref(), tally);
    if config.remote_targets().next().is_none() {
        tally.say(
            "targets",
            [Finding::good(
                "none, so alerts appear on the router's page /preview only",
            )],
        );
    }
    tally.say("alert settings", alert_settings::look(config, file, flags));
    if flags.offline {
        return Ok(());
    }
    tally.say("services", services::look(config));
    if tally.is_set_up
        && let Some(file) = file
    {
        tally.say("setup", outdated(file, config));
    }
    let mistake = running::compare(options).mistake();
    tally.say("router", mistake.map(|what| Finding::new(what, "")));
    runtime::block_on(async {
        for section in config.sections() {
            section
                .check(credentials)
                .await
                .into_iter()
                .for_each(|(what, found)| tally.say(&what, [found.into()]));
        }
        if let Some(section) = &config.heartbeat {
            tally.say(
                "heartbeat",
                [heartbeat::check(section, credentials).await.into()],
            );
        }
        let web_config = options.web_config.as_deref();
        let commands = discord_commands::look(config, credentials, web_config).await;
        tally.say("commands", commands);
        tally.say("partner", partner::look(config, credentials).await);
        tally.say(
            "machine",
            has_pools().await.then(|| Finding::warning(BESIDE_ZFS)),
        );
        Chain {
            config,
            credentials,
            options,
            flags,
        }
        .follow(tally)
        .await;
        Ok(())
    })
}

/// What has changed since `setup` has run.
fn outdated(file: &Path, config: &Config) -> Vec<Finding> {
    let sentences = match setup::outdated(file, config) {
        Ok(sentences) => sentences,
        Err(error) => {
            return vec![Finding {
                kind: finding::Kind::NotChecked,
                ..error.into()
            }];
        }
    };
    let warning = |what: &String| Finding {
        kind: finding::Kind::Warning,
        ..Finding::of_setup(what, "", "", "")
    };
    sentences.iter().map(warning).collect()
}

/// Whether a folder, or the one in which it will be created, is on a ZFS pool.
fn is_on_zfs(folder: &Path) -> bool {
    /// `ZFS_SUPER_MAGIC` of OpenZFS.
    const ZFS: FsType = FsType(0x2fc1_2fc1);
    let there = folder
        .ancestors()
        .find(|path| path.exists())
        .unwrap_or(Path::new("."));
    statfs(there).is_ok_and(|system| system.filesystem_type() == ZFS)
}

/// Whether an exporter on this machine monitors ZFS pools.
async fn has_pools() -> bool {
    let page = plain_page("127.0.0.1:19134", "/metrics", command_limits()).await;
    let is_active = |line: &str| line == "gjallarhorn_role_active{role=\"zfs\"} 1";
    page.is_ok_and(|page| page.split('\n').any(is_active))
}

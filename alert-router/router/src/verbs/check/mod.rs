//! `check`: is the file good, are the secrets there, does everyone answer? Nothing is sent.
//!
//! With the URLs of [`prometheus`] and [`alertmanager`] it also looks for mistakes there. What these servers answer is not
//! trusted: it is limited, and cleaned before it is shown.

mod alertmanager;
mod finding;
mod prometheus;

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Result, anyhow, bail};
use gjallarhorn_service::runtime;
use gjallarhorn_service::state::may_write;
use nix::sys::statfs::{FsType, statfs};

use super::cli::{CheckOptions, Options};
use super::{FAILED, WRONG, complain, print, read, serve, setup};
use crate::config::Config;
use crate::secrets::Credentials;
use crate::serve::reload::DEFAULT_FILE;
use finding::{Finding, Server};

const ON_ZFS: &str = "\
the journal is on a ZFS pool. If that pool hangs, the router cannot write, and may not tell you. Set `state_dir` to a folder on another
disk, or better run the router on another machine";

const BESIDE_ZFS: &str = "\
this machine has ZFS pools. If it hangs with one of them, nobody is left to tell you. Run the router on another machine; a Raspberry Pi
is enough";

/// Checks everything that can be checked without sending anything.
#[must_use]
pub fn run(options: &Options, flags: &CheckOptions) -> ExitCode {
    let source = serve::source(options);
    let Some(config) = read(&source) else { return WRONG.into() };
    print(&match source.file() {
        Some(file) => format!("configuration: {} is good\n", file.display()),
        None => format!("configuration: defaults, there is no {DEFAULT_FILE}\n"),
    });
    source.warnings().iter().for_each(|warning| print(&format!("warning: {warning}\n")));
    let outcome = runtime::block_on(async { look(&config, flags).await });
    match outcome {
        Ok(0) => ExitCode::SUCCESS,
        Ok(bad) => {
            print(&format!("{bad} of these checks failed\n"));
            FAILED.into()
        }
        Err(error) => {
            complain(error.as_ref());
            FAILED.into()
        }
    }
}

/// One line for each thing looked at; how many are bad.
async fn look(config: &Config, flags: &CheckOptions) -> Result<usize> {
    let mut bad = 0;
    let mut say = |what: String, found: Result<String>| match found {
        Ok(words) => print(&format!("{what}: {words}\n")),
        Err(error) => {
            bad += 1;
            print(&format!("{what}: {error:#}\n"));
        }
    };
    say("state".into(), state(config));
    let secrets = config.secret_files();
    let credentials = Credentials::read(&secrets, &config.certificate_files())?;
    if is_on_zfs(&config.state_dir) {
        say("warning".into(), Ok(ON_ZFS.into()));
    }
    say("secrets".into(), Ok(format!("{} read", secrets.len())));
    if config.remote_targets().next().is_none() {
        say("targets".into(), Ok("none, so alerts appear on the router's page /preview only".into()));
    }
    if flags.offline {
        return Ok(bad);
    }
    for section in config.sections() {
        section.check(&credentials).await.into_iter().for_each(|(what, found)| say(what, found));
    }
    if let Some(section) = &config.heartbeat {
        say("heartbeat".into(), crate::serve::heartbeat::check(section, &credentials).await);
    }
    if has_pools().await {
        say("warning".into(), Ok(BESIDE_ZFS.into()));
    }
    monitoring(config, flags).await.into_iter().for_each(|(what, found)| say(what, found));
    Ok(bad)
}

/// The mistakes in Prometheus and Alertmanager, as far as their URLs are known.
async fn monitoring(config: &Config, flags: &CheckOptions) -> Vec<(String, Result<String>)> {
    let (mut lines, mut has_watchdog) = (Vec::new(), false);
    let alertmanager = flags.alertmanager.as_ref().or(config.alertmanagers.first());
    if let Some(url) = alertmanager {
        let asked = async { alertmanager::ask(&Server::new(url)?).await }.await;
        has_watchdog = asked.as_ref().is_ok_and(|alertmanager| !alertmanager.watchdogs.is_empty());
        let judged = asked.map(|answers| alertmanager::judge(&answers, &setup::receiver(config)));
        lines.extend(report("alertmanager", judged, "sends every alert to this router"));
    }
    if let Some(url) = flags.prometheus.as_ref().or(config.prometheus.as_ref()) {
        let asked = async { prometheus::ask(&Server::new(url)?).await }.await;
        let judged = asked.map(|answers| {
            let mut findings = prometheus::judge(&answers);
            findings.extend(prometheus::sends_to(&answers, alertmanager.map(String::as_str), has_watchdog));
            findings
        });
        lines.extend(report("prometheus", judged, "scrapes the exporters, has the rules and sends its alerts"));
    }
    lines
}

fn report(server: &str, findings: Result<Vec<Finding>>, good: &str) -> Vec<(String, Result<String>)> {
    let line = |found| (server.to_owned(), found);
    match findings {
        Ok(findings) if findings.is_empty() => vec![line(Ok(good.to_owned()))],
        Ok(findings) => findings.iter().map(|finding| line(Err(anyhow!(finding.text())))).collect(),
        Err(error) => vec![line(Err(error))],
    }
}

/// Whether a folder, or the one in which it will be created, is on a ZFS pool.
fn is_on_zfs(folder: &Path) -> bool {
    /// `ZFS_SUPER_MAGIC` of OpenZFS.
    const ZFS: FsType = FsType(0x2fc1_2fc1);
    let there = folder.ancestors().find(|path| path.exists()).unwrap_or(Path::new("."));
    statfs(there).is_ok_and(|system| system.filesystem_type() == ZFS)
}

/// Whether an exporter on this machine monitors ZFS pools.
async fn has_pools() -> bool {
    let page = async { Server::new("http://127.0.0.1:19134")?.text("/metrics").await }.await;
    page.is_ok_and(|page| page.lines().any(|line| line == "gjallarhorn_role_active{role=\"zfs\"} 1"))
}

/// Whether the journal can be written, now or once the first start has made its folder.
fn state(config: &Config) -> Result<String> {
    let folder = &config.state_dir;
    let there = folder.ancestors().find(|path| path.exists()).unwrap_or(Path::new("."));
    if !there.is_dir() {
        bail!("{} is not a folder; name another one with `state_dir` or --state-dir", there.display());
    }
    if !may_write(there) {
        bail!(
            "this user cannot write to {}; run this check as the router's user, or name another folder with `state_dir` or \
             --state-dir",
            there.display()
        );
    }
    let how = if there == folder { "is writable" } else { "will be created at the first start" };
    Ok(format!("{} {how}", folder.display()))
}

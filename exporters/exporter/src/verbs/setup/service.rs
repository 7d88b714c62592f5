//! The service of systemd: restarts it, waits for it, and says what it reads.

use std::fmt::Write as _;
use std::path::Path;

use anyhow::{Context as _, bail};
use gjallarhorn_service::bounded;
use gjallarhorn_setup::system::{self, systemctl};

use super::super::running;
use super::super::service_status::{self, UNIT};
use crate::assembly;
use crate::cli::Options;
use crate::paths::Paths;
use crate::registry::COMBINED_PORT;
use crate::status::Status;

/// How many seconds the service may take until it has read every source once.
const READY: u64 = 60;
const NOT_READY: &str =
    "\nThis host is not ready. Correct what is listed above, and run `setup` again.\n";
const CHANGE_JOBS: &str =
    "\n`setup` changes no job. Change these yourself, and run `setup` again:\n";

/// Checks that the unit is installed.
pub(super) fn check_unit() -> anyhow::Result<()> {
    if !service_status::is_installed() {
        bail!(
            "there is no {UNIT} on this host. Install the package gjallarhorn-exporter, or the unit: \
             deploy/systemd/{UNIT} in the sources"
        );
    }
    Ok(())
}

/// Restarts the service and waits until it has read every source once.
pub(super) fn restart(options: &Options) -> anyhow::Result<()> {
    systemctl(&["daemon-reload"])?;
    system::restart(UNIT)?;
    system::until(READY, || is_serving(options).then_some(())).with_context(|| {
        format!(
            "the service is not ready after {READY} s. Its log: sudo journalctl -u {UNIT} -n 20"
        )
    })
}

/// Whether the service answers and has read every source once.
fn is_serving(options: &Options) -> bool {
    running::ask(options, &address(options), "/-/ready")
        .is_some_and(|response| response.status == 200)
}

/// The address of the service: that of the flag, otherwise the one in the unit.
fn address(options: &Options) -> String {
    options
        .listen
        .first()
        .cloned()
        .unwrap_or_else(|| format!(":{COMBINED_PORT}"))
}

/// What each role of the service has read, and whether that is everything.
pub(super) fn report(options: &Options, paths: &Paths) -> (String, bool) {
    let address = address(options);
    // Some sources are read only at a scrape.
    let _ = running::ask(options, &address, "/metrics");
    let Some(status) = service_status::at(options, &address) else {
        let log = format!("sudo journalctl -u {UNIT} -n 20");
        return (
            format!("  It does not say what it reads. Its log: {log}\n"),
            false,
        );
    };
    // It also starts with a file that only root may read, but not with its settings.
    match service_status::difference(Some(&status), options, paths) {
        Some(difference) => (difference + "\n", false),
        None => report_of(&status),
    }
}

fn report_of(status: &Status) -> (String, bool) {
    let mut text = String::new();
    for (role, errors) in &status.unread {
        let _ = if errors.is_empty() {
            writeln!(text, "  {role}: may read everything it needs")
        } else {
            let more = format!("`gjallarhorn-exporter explain {role}` says more");
            writeln!(text, "  {role}: cannot read everything. {more}")
        };
        for unread in errors {
            let _ = writeln!(text, "    {}", unread.error);
        }
    }
    (text, status.unread.values().all(Vec::is_empty))
}

/// How `setup` ends: with what is still to do on this host, or else with the next step.
pub(super) fn conclusion(
    options: &Options,
    paths: &Paths,
    reads_all: bool,
) -> anyhow::Result<String> {
    let backup = assembly::settings(options)?.backup;
    let jobs = gjallarhorn_role_backup::unreported(&backup, &paths.root, &paths.state).text;

    Ok(match (reads_all, jobs.is_empty()) {
        (true, true) => scrape_job(options, &paths.root),
        (true, false) => format!("{CHANGE_JOBS}{jobs}"),
        (false, true) => NOT_READY.to_owned(),
        (false, false) => format!("{NOT_READY}{CHANGE_JOBS}{jobs}"),
    })
}

/// What to add to Prometheus.
fn scrape_job(options: &Options, root: &Path) -> String {
    let host = bounded::read_text(&root.join("proc/sys/kernel/hostname"), 256).unwrap_or_default();
    let host = host
        .trim()
        .split('.')
        .next()
        .filter(|host| !host.is_empty())
        .unwrap_or("HOST");
    let address = address(options);
    let port = address.rsplit(':').next().unwrap_or_default();
    let own_port = if port == COMBINED_PORT.to_string() {
        String::new()
    } else {
        format!(":{port}")
    };
    format!(
        "
This host is ready. On the machine that monitors it, run:

    sudo gjallarhorn-router setup {host}{own_port}

Or, if you configure Prometheus by hand, add the target {host}:{port} and the rules. The steps are under \"Install\"
in docs/rules.md, which the package has in /usr/share/doc/gjallarhorn-exporter.
"
    )
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::role::Unread;

    use super::*;

    #[test]
    fn a_host_is_ready_only_if_every_role_has_read_everything() {
        let mut status = Status::default();
        status.unread.insert("pi".to_owned(), Vec::new());
        let ready = "  pi: may read everything it needs\n".to_owned();
        assert_eq!(report_of(&status), (ready, true));
        let unread = vec![Unread::denied("copy: /srv/copy/postgres".to_owned())];
        status.unread.insert("backup".to_owned(), unread);
        let (text, is_ready) = report_of(&status);
        assert!(!is_ready && text.contains("\n    copy: /srv/copy/postgres\n"));
    }
}

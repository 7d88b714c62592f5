//! The service of systemd: restarts it, waits for it, and says what it reads.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use anyhow::{Context as _, anyhow, bail};
use gjallarhorn_service::bounded;
use gjallarhorn_setup::system::{self, systemctl};

use super::super::running::{self, Response};
use crate::cli::Options;
use crate::registry::{COMBINED_PORT, Kind};
use crate::selection::Candidate;

pub(super) const UNIT: &str = "gjallarhorn-exporter.service";
/// How many seconds the service may take until it has read every source once.
const READY: u64 = 60;
/// So many errors of a role are shown.
const MOST_ERRORS: usize = 3;
/// Where the package puts the alert rules.
const RULES: &str = "/usr/share/gjallarhorn-exporter/rules";
const WITHOUT_PACKAGE: &str = "which `gjallarhorn-exporter rules FOLDER` writes";

/// Checks that the unit is installed.
pub(super) fn check_unit() -> anyhow::Result<()> {
    if systemctl(&["cat", UNIT]).is_err() {
        bail!(
            "there is no {UNIT} on this host. Install the package gjallarhorn-exporter, or the unit: \
             deploy/systemd/{UNIT} in the sources"
        );
    }
    Ok(())
}

/// Restarts the service and waits until it has read every source once.
pub(super) fn restart(options: &Options) -> anyhow::Result<()> {
    let back = "To go back: gjallarhorn-exporter setup --undo";
    systemctl(&["daemon-reload"])
        .and_then(|_| system::restart(UNIT))
        .map_err(|error| anyhow!("{error:#}\n{back}"))?;
    system::until(READY, || is_serving(options).then_some(())).with_context(|| {
        format!(
            "the service is not ready after {READY} s. Its log: journalctl -u {UNIT} -n 20. {back}"
        )
    })
}

/// Whether the service answers and has read every source once.
pub(super) fn is_serving(options: &Options) -> bool {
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

/// Which roles may read everything, and what the others may not read.
pub(super) fn report(options: &Options, candidates: &[Candidate]) -> String {
    let ask = |kind: &Kind| {
        running::ask(
            options,
            &address(options),
            &format!("/explain/{}", kind.name),
        )
    };
    candidates
        .iter()
        .map(|candidate| report_of(candidate, ask(candidate.kind)))
        .collect()
}

/// The lines of one role, from the service's response to `/explain/ROLE`.
fn report_of(candidate: &Candidate, response: Option<Response>) -> String {
    let Kind {
        name: role, advice, ..
    } = candidate.kind;
    let more = format!("`gjallarhorn-exporter explain {role}` says more");
    let explanation = match response {
        Some(Response {
            status: 200, body, ..
        }) => body,
        // In both cases the role does not run on this host.
        Some(Response { status: 404, .. }) => return String::new(),
        None if !candidate.runs() => return String::new(),
        _ => {
            return format!(
                "  {role}: did not answer, so its permissions were not checked. {more}\n"
            );
        }
    };
    let denied = denied(&explanation);
    if denied.is_empty() {
        return format!("  {role}: may read everything it needs\n");
    }
    let mut text = format!("  {role}: may not read everything. {more}\n");
    denied
        .iter()
        .for_each(|line| _ = writeln!(text, "    {line}{}", advice(line).unwrap_or_default()));
    text
}

/// The errors of missing rights in the text of `explain`, each once, and not more than a few.
fn denied(explanation: &str) -> BTreeSet<&str> {
    explanation
        .lines()
        .map(str::trim)
        .filter(|line| line.contains(": denied"))
        .take(MOST_ERRORS)
        .collect()
}

/// What to add to Prometheus.
pub(super) fn scrape_job(options: &Options, root: &Path) -> String {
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
    let rules = if Path::new(RULES).is_dir() {
        format!("{RULES}/*.yaml")
    } else {
        WITHOUT_PACKAGE.to_owned()
    };
    format!(
        "
This host is ready. On the machine that monitors it, run:

    sudo gjallarhorn-router setup {host}{own_port}

Or, if you configure Prometheus by hand, add this to `scrape_configs:` in prometheus.yml:

  - job_name: gjallarhorn-exporter
    static_configs:
      - targets: ['{host}:{port}']
        labels: {{ instance: {host} }}

Its `rule_files:` need the alert rules, {rules}
"
    )
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::{Failure, FailureKind};

    use super::*;

    #[test]
    fn a_role_that_does_not_answer_is_named_and_one_that_does_not_run_is_not() {
        let kind = crate::registry::by_name("pi").unwrap();
        let pi = &Candidate {
            kind,
            found: Ok(String::new()),
            expected: false,
        };
        let report = |status: Option<u16>| {
            report_of(
                pi,
                status.map(|status| Response {
                    address: String::new(),
                    status,
                    body: String::new(),
                }),
            )
        };
        assert_eq!(report(Some(200)), "  pi: may read everything it needs\n");
        assert_eq!(report(Some(404)), "");
        for status in [Some(503), None] {
            assert!(
                report(status).starts_with("  pi: did not answer"),
                "{status:?}"
            );
        }
        let absent = Failure::new(FailureKind::Absent, "find", "a Raspberry Pi");
        assert_eq!(
            report_of(
                &Candidate {
                    kind,
                    found: Err(absent),
                    expected: false
                },
                None
            ),
            ""
        );
    }

    #[test]
    fn missing_rights_are_found_in_an_explanation() {
        let text = "quorum\n  files  denied, never read\n    read /x: denied: no; run `y`\n    read /x: denied: no; run `y`\n";
        assert_eq!(
            denied(text),
            BTreeSet::from(["read /x: denied: no; run `y`"])
        );
    }
}

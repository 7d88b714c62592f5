//! The troubles of `docs/answer.md`, each from its cause to the phone. Only `make prove` runs
//! them.

mod cluster;
pub(crate) mod hosts;
mod internet;
mod pages;
mod power_cut;
mod server;
mod stores;
mod watchers;

use std::time::Duration;

use anyhow::{Result, ensure};
use gjallarhorn_rig::discord::{Message, Peer};
use gjallarhorn_suite::contract::line;

/// From a cause to the phone, on a busy machine.
const TIMEOUT: Duration = Duration::from_secs(300);

/// One way to cause a trouble.
#[derive(Clone, Copy)]
struct Case {
    /// What goes wrong.
    trouble: &'static str,
    /// What the test does to cause it.
    cause: &'static str,
    /// The line on the phone, or the part of it that is the same in every run.
    line: &'static str,
}

impl Case {
    fn matches(&self, message: &Message) -> bool {
        message.rang() && first_line(message).contains(self.line)
    }
}

fn first_line(message: &Message) -> &str {
    message.first_content().lines().next().unwrap_or_default()
}

/// Waits until the phone has rung for each case.
fn wait_until_firing(phone: &Peer, cases: &[Case]) -> Result<()> {
    cases.iter().try_for_each(|case| {
        let what = format!("{} ({})", case.line, case.cause);
        phone
            .wait_for_message(&what, TIMEOUT, |one| case.matches(one))
            .map(drop)
    })
}

/// Waits until the message of each case has turned green.
fn wait_until_resolved(phone: &Peer, cases: &[Case]) -> Result<Vec<Message>> {
    let wait = |case: &Case| {
        let is_resolved = |one: &Message| case.matches(one) && one.content().starts_with('✅');
        phone.wait_for_message(&format!("the end of {}", case.line), TIMEOUT, is_resolved)
    };
    cases.iter().map(wait).collect()
}

/// Checks that each case rang once and is resolved, that nothing else rang, and that each line fits
/// a lock screen.
fn check_rings(phone: &Peer, cases: &[Case]) -> Result<()> {
    let resolved = wait_until_resolved(phone, cases)?;
    let messages = phone.messages();
    let rings: Vec<&str> = messages
        .iter()
        .filter(|message| message.rang())
        .map(first_line)
        .collect();
    ensure!(
        rings.len() == cases.len(),
        "{} rings were expected: {rings:#?}",
        cases.len()
    );
    for (case, message) in cases.iter().zip(&resolved) {
        assert_eq!(line::check_line(case.trouble, first_line(message)), [""; 0]);
    }
    Ok(())
}

/// The scrape job for the node_exporter of the host `odin`. In a virtual machine a scrape takes
/// seconds.
fn node_job(port: u16) -> String {
    let target = format!("{{targets: ['127.0.0.1:{port}'], labels: {{instance: odin}}}}");
    format!(
        "  - {{job_name: node-exporter, scrape_interval: 20s, scrape_timeout: 20s, static_configs: [{target}]}}\n"
    )
}

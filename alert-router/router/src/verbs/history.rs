//! `history`: the alerts of the last days, and which fire most often.

use std::fmt::Write as _;
use std::path::Path;
use std::process::ExitCode;

use gjallarhorn_daemon::clock::machine_time;
use gjallarhorn_daemon::ledger::LedgerError;
use gjallarhorn_daemon::ledger::episodes::{Episodes, frequent};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::outcome::{FAILED, WRONG, complain, read_config};

const DAY_MS: i64 = 24 * 3_600_000;
/// The most episodes that are printed.
const MOST: usize = 200;
/// The most episodes that are counted.
const MOST_COUNTED: usize = 20_000;

/// Prints the alerts of the last `days` days.
#[must_use]
pub(crate) fn run(options: &Options, days: u16) -> ExitCode {
    let Some(config) = read_config(&options.source()) else {
        return WRONG.into();
    };
    match text(&config.state_dir, days) {
        Ok(text) => {
            print(&text);
            ExitCode::SUCCESS
        }
        Err(failure) => {
            complain(&failure);
            FAILED.into()
        }
    }
}

/// The newest episode is the last.
fn text(directory: &Path, days: u16) -> Result<String, LedgerError> {
    let since_ms = machine_time().0 - i64::from(days) * DAY_MS;
    let ledger = Episodes::open(directory)?;
    let all = ledger.since(since_ms, MOST_COUNTED)?;
    if all.is_empty() {
        return Ok(format!("no alert fired in the last {days} days\n"));
    }

    let mut text = String::new();
    if all.len() > MOST {
        let _ = writeln!(text, "the last {MOST} alerts:");
    }
    for episode in ledger.since(since_ms, MOST)?.iter().rev() {
        text += &ledger.text(episode)?;
    }

    let frequent = frequent(&all);
    if !frequent.is_empty() {
        text += "\nmost frequent alerts:\n";
    }
    for (name, count) in frequent {
        let _ = writeln!(text, "{count:5} × {name}");
    }
    Ok(text)
}

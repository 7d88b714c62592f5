//! `history`: the alerts of the last days, and which fire most often.

use std::process::ExitCode;

use gjallarhorn_daemon::clock::machine_time;
use gjallarhorn_daemon::ledger::history::{episodes, frequent, text};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::outcome::{FAILED, WRONG, complain, read_config};

const DAY_MS: i64 = 24 * 3_600_000;
/// The most alerts that are printed.
const MOST: usize = 200;

/// Prints the alerts of the last `days` days.
#[must_use]
pub(crate) fn run(options: &Options, days: u16) -> ExitCode {
    let Some(config) = read_config(&options.source()) else {
        return WRONG.into();
    };
    let now = machine_time().0;
    let since = now - i64::from(days) * DAY_MS;
    let found = episodes(&config.state_dir, i64::MAX, MOST)
        .and_then(|episodes| Ok((episodes, frequent(&config.state_dir, since)?)));
    let (mut episodes, frequent) = match found {
        Ok(found) => found,
        Err(failure) => {
            complain(&failure);
            return FAILED.into();
        }
    };
    let all = episodes.len() < MOST;
    episodes.retain(|episode| episode.at_ms >= since);
    if episodes.is_empty() {
        print(&format!("no alert began to fire in the last {days} days\n"));
    } else if !all && episodes.len() == MOST {
        print(&format!("the last {MOST} alerts:\n"));
    }
    print(&text(&episodes, &frequent));
    ExitCode::SUCCESS
}

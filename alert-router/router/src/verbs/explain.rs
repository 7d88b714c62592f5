//! `explain`: the ledger in words.

use std::process::ExitCode;

use gjallarhorn_daemon::ledger;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::outcome::{FAILED, WRONG, complain, read_config};

/// Explains an alert, or what went wrong lately.
#[must_use]
pub(crate) fn run(options: &Options, what: Option<&str>) -> ExitCode {
    let Some(config) = read_config(&options.source()) else {
        return WRONG.into();
    };
    let told = match what {
        Some(what) => ledger::explain(&config.state_dir, what),
        None => ledger::troubles(&config.state_dir).map(Some),
    };
    match told {
        Ok(Some(text)) => {
            print(&text);
            ExitCode::SUCCESS
        }
        Ok(None) => {
            print(&format!(
                "the ledger knows no fingerprint, alertname or id like this: {}\n\
                 what happened in the last 10 seconds may not be in it yet\n",
                what.unwrap_or_default()
            ));
            FAILED.into()
        }
        Err(failure) => {
            complain(&failure);
            FAILED.into()
        }
    }
}

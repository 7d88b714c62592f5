//! `explain`: the ledger in words.

use std::process::ExitCode;

use super::cli::Options;
use super::{FAILED, WRONG, complain, print, read_config, serve};
use crate::ledger;

/// Explains an alert, or what went wrong lately.
#[must_use]
pub fn run(options: &Options, what: Option<&str>) -> ExitCode {
    let Some(config) = read_config(&serve::source(options)) else {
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
                "the ledger knows no fingerprint, alertname or delivery id like this: {}\n\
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

//! The alert router: webhook in, durable journal, Discord and email out.

use std::process::ExitCode;

use gjallarhorn_router::{command, run_matches};

fn main() -> ExitCode {
    run_matches(&command().get_matches()).unwrap_or_else(|error| error.exit())
}

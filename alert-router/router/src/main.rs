//! The alert router: webhook in, durable journal, Discord and email out.

use std::process::ExitCode;

use gjallarhorn_router::verbs::{self, cli};

fn main() -> ExitCode {
    verbs::run_matches(&cli::command().get_matches()).unwrap_or_else(|error| error.exit())
}

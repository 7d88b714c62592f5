//! Tests of the program with recorded machines: its metrics, messages and exit codes, and its start
//! and end.
#![expect(clippy::expect_used, reason = "a helper of a test may end the test")]
#![expect(clippy::panic, reason = "a helper of a test may end the test")]
#![expect(
    clippy::disallowed_methods,
    reason = "tests read files of the repository and wait with deadlines"
)]

mod config;
mod many;
mod metrics_page;
mod once;
mod output;
mod pi;
mod pings;
mod program;
mod quorum;
mod record;
mod recordings;
mod reload_twins;
mod run;
mod running;
mod service;
mod writes;

//! The program: passes the command line and the environment to the library.

use std::process::ExitCode;

#[expect(
    clippy::disallowed_methods,
    reason = "main reads the environment for all others"
)]
fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args_os().collect();
    gjallarhorn_exporter::main(&arguments, std::env::var("STATE_DIRECTORY").ok().as_deref())
}

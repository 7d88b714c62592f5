//! The hidden verb `ROLE-child`, which runs the child process of a role. It is handled before the
//! command line is parsed, so that the child needs little memory.

use std::ffi::OsString;
use std::io::{self, Write as _};
use std::process::ExitCode;

use gjallarhorn_service::failure::chain;

use super::FAILED;
use crate::registry::ROLES;

/// Runs the child process and returns its exit code; `None` if this is not a child process.
pub(crate) fn run(arguments: &[OsString]) -> Option<ExitCode> {
    let (verb, rest) = arguments.get(1..)?.split_first()?;
    let verb = verb.to_str()?;
    let child = ROLES
        .iter()
        .find(|kind| verb.strip_suffix("-child") == Some(kind.name))?
        .child?;
    let rest: Vec<String> = rest
        .iter()
        .map(|word| word.to_string_lossy().into_owned())
        .collect();
    Some(match child(&rest) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            let _ = writeln!(io::stderr(), "{verb}: {}", chain(&failure));
            ExitCode::from(FAILED)
        }
    })
}

//! Runs the commands of all documents that a small Debian with OpenZFS has: every program must be there and accept its arguments.

use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::house::commands;

use super::*;

/// What a shell and its programs say about a command that is wrong, whatever the state of the machine.
const REFUSALS: &[&str] = &[
    "command not found",
    "syntax error",
    "usage:",
    "invalid option",
    "unrecognized option",
    "unknown option",
    "unknown command",
    "unrecognized command",
    "missing operand",
];
/// Names in the documents, and what has them in the guest.
const NAMES: &[(&str, &str)] = &[("POOL", "tank"), ("DATASET", "tank"), ("UNIT", "dbus"), ("PEER", "10.0.2.2")];
/// Printed after the output of each command.
const END: char = '\u{1e}';

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn commands_of_the_documents_are_accepted() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let guest = Guest::start_with_systemd(&[])?;
    guest.scenario(&["tank"])?;
    guest.shell("printf '#!/bin/sh\nexec \"$@\"\n' >/usr/local/bin/sudo && chmod +x /usr/local/bin/sudo")?;
    let lines = commands::of_checkout(&checkout())?.into_iter().filter(commands::Line::runs_in_guest);
    let commands: Vec<_> = lines.map(|line| (line.place, named(line.text))).collect();
    ensure!(commands.len() > 50, "only these commands were found: {commands:#?}");

    let script: String = commands.iter().map(|(_, text)| guarded(text)).collect();
    let output = guest.shell(&script)?;
    let mut refused = String::new();
    for ((place, text), said) in commands.iter().zip(output.split(END)) {
        if REFUSALS.iter().any(|refusal| said.to_lowercase().contains(refusal)) {
            refused.push_str(&format!("{place}: `{text}`:\n{said}\n"));
        }
    }
    ensure!(output.matches(END).count() == commands.len(), "not all commands were run:\n{output}");
    ensure!(refused.is_empty(), "{refused}");
    Ok(())
}

/// The command with names that exist in the guest.
fn named(text: String) -> String {
    NAMES.iter().fold(text, |text, (name, real)| text.replace(name, real))
}

/// A line of shell that runs the command and prints [`END`]. Some commands never end, and some fail here: there is no such disk.
fn guarded(text: &str) -> String {
    format!("timeout 10 bash -c '{}' </dev/null 2>&1; printf '\\036'\n", text.replace('\'', r"'\''"))
}

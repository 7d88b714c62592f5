//! Runs the commands of all documents that a small Debian with OpenZFS has: every program must be
//! there and accept its arguments.

use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::house::commands;

use super::*;

/// Programs of a small Debian, and of OpenZFS. A command with any other is not run.
const PROGRAMS: &str = "\
    : [ awk cat cd chgrp chmod cp cut date df diff dmesg du echo export findmnt free getconf grep head hostname hostnamectl \
    install ip journalctl ls lsblk lsmod mkdir modprobe mount mv printf ps rm sed sha256sum sleep sort ss swapoff sysctl \
    systemctl systemd-machine-id-setup tail tar tee timedatectl top touch udevadm uname uptime useradd usermod zfs zpool";
/// Beginnings of commands that would end the machine. `echo b` is for `/proc/sysrq-trigger`.
const FATAL: &[[&str; 2]] = &[
    ["echo", "b"],
    ["systemctl", "poweroff"],
    ["systemctl", "reboot"],
];
/// What a shell and its programs say about a command that is wrong, whatever the state of the
/// machine.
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
const NAMES: &[(&str, &str)] = &[
    ("POOL", "tank"),
    ("DATASET", "tank"),
    ("UNIT", "dbus"),
    ("PEER", "10.0.2.2"),
    ("$key", "/tmp/key"),
];
/// Printed after the output of each command.
const END: char = '\u{1e}';

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn commands_of_the_documents_are_accepted() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let guest = Guest::start_with_systemd(&[])?;
    guest.scenario(&["tank"])?;
    guest.shell(
        "printf '#!/bin/sh\nexec \"$@\"\n' >/usr/local/bin/sudo && chmod +x /usr/local/bin/sudo",
    )?;
    let lines = commands::of_checkout(&checkout())?
        .into_iter()
        .filter(can_run);
    let commands: Vec<_> = lines.map(|line| (line.place, named(line.text))).collect();
    ensure!(
        commands.len() > 50,
        "only these commands were found: {commands:#?}"
    );

    let script: String = commands.iter().map(|(_, text)| guarded(text)).collect();
    let output = guest.shell(&script)?;
    let mut refused = String::new();
    for ((place, text), said) in commands.iter().zip(output.split(END)) {
        if REFUSALS
            .iter()
            .any(|refusal| said.to_lowercase().contains(refusal))
        {
            refused.push_str(&format!("{place}: `{text}`:\n{said}\n"));
        }
    }
    ensure!(
        output.matches(END).count() == commands.len(),
        "not all commands were run:\n{output}"
    );
    ensure!(refused.is_empty(), "{refused}");
    Ok(())
}

fn can_run(line: &commands::Line) -> bool {
    let is_known = |program: &str| PROGRAMS.split_whitespace().any(|name| name == program);
    let is_there = |words: &Vec<String>| is_known(&words[0]);
    let is_fatal = |words: &Vec<String>| FATAL.iter().any(|fatal| words.iter().take(2).eq(fatal));
    let programs = line.programs();
    // A substitution runs a program too.
    let mut inner = line.text.split("$(").skip(1);
    !programs.is_empty()
        && programs.iter().all(is_there)
        && inner.all(|rest| rest.split([' ', ')']).next().is_some_and(is_known))
        && !programs.iter().any(is_fatal)
}

/// The command with names that exist in the guest.
fn named(text: String) -> String {
    NAMES
        .iter()
        .fold(text, |text, (name, real)| text.replace(name, real))
}

/// A line of shell that runs the command and prints [`END`]. Some commands never end, and some fail
/// here: there is no such disk.
fn guarded(text: &str) -> String {
    // The later commands need the pool.
    let import = if text.contains("zpool export") {
        "zpool import tank 2>/dev/null; "
    } else {
        ""
    };
    format!(
        "timeout 10 bash -c '{}' </dev/null 2>&1; {import}printf '\\036'\n",
        text.replace('\'', r"'\''")
    )
}

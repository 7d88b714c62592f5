//! Pastes commands into a real shell, in which each program is a stand-in that records its
//! arguments.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Result;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use regex_lite::Regex;

use super::ORDINARY;

/// Runs `$1`. Bash finds no program, and a restricted one takes no path of a program and writes no
/// file.
const STAND_INS: &str = r#"
exec 3>&1 2>&1 </dev/null
command_not_found_handle() { printf '<%s>' "$@" >&3; printf '\n' >&3; }
enable -n echo kill test
PATH=/nonexistent
set -r
eval "$1"
exit 0"#;

/// A command with the ordinary name, the same with a difficult name, and that name.
pub(super) type Pair = (String, String, &'static str);

/// The commands whose programs get anything but the difficult name in place of the ordinary one.
pub(super) fn changed_names(pairs: &BTreeSet<Pair>) -> Result<Vec<String>> {
    let folder = temporary()?;
    let mut findings = Vec::new();
    for (ordinary, difficult, name) in pairs {
        let expected = arguments(ordinary, folder.path())?;
        if !expected.contains(ORDINARY) || expected.contains("syntax error") {
            findings.push(format!("no program gets the name: {ordinary}\n{expected}"));
            continue;
        }

        let got = arguments(difficult, folder.path())?;
        if got != expected.replace(ORDINARY, name) {
            findings.push(format!("{difficult}\n{got}"));
        }
    }
    Ok(findings)
}

/// A line for each program of a command, with its arguments.
fn arguments(command: &str, folder: &Path) -> Result<String> {
    // The programs of a pipe would write in any order, and that after `||` would not run.
    let command = Regex::new(r" \|\|?\s")?.replace_all(command, "; ");
    // The file that a program would write becomes its argument, so that name is compared too.
    let command = Regex::new(r" >>?([ ~/\w])")?.replace_all(&command, " $1");
    Program::new("bash", "bash")
        .args(["-c", STAND_INS, "bash", &command])
        .env("HOME", folder)
        .within(folder)
        .run(DEFAULT_TIMEOUT)
}

#[test]
fn only_single_quotes_keep_a_name() -> Result<()> {
    for (command, is_kept) in [("a 'N' | b", true), ("a N", false), (r#"a "N""#, false)] {
        let with = |name| command.replace('N', name);
        let pairs = [(with(ORDINARY), with("zq $a"), "zq $a")].into();
        assert_eq!(changed_names(&pairs)?.is_empty(), is_kept, "{command}");
    }
    Ok(())
}

//! A step that can lose data or stop a service is written once, and never in a message. Each
//! command works as an ordinary user pastes it.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Result;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::house::commands::is_shell;
use gjallarhorn_suite::runbook::{self, Form};
use gjallarhorn_suite::tree;
use regex_lite::Regex;

/// A message may have this one, for the disk that it names.
const REPLACE: &str = r"zpool replace \S";
/// The dangerous verbs. Without its arguments, a text only speaks about such a command.
const DANGEROUS: [&str; 27] = [
    REPLACE,
    r"zpool export \S",
    r"zpool import( -\w+)* [A-Za-z{$']",
    r"zpool (remove|add) \S",
    r"zpool (offline|detach) \S",
    r"zpool (destroy|labelclear) \S",
    r"zfs (destroy|rollback) \S",
    r"zfs (receive|recv) -A",
    r"zfs set gjallarhorn:backup",
    r"sgdisk -",
    r"mdadm .*--(add|remove|fail)",
    r"(sudo|systemctl) (reboot|poweroff|shutdown)",
    r"journalctl --vacuum",
    r"swapoff -a",
    r"microk8s stop",
    r"microk8s leave",
    r"microk8s remove-node \S",
    r"microk8s refresh-certs (-e|--cert)",
    r"kubectl (\S+ )*drain \S",
    r"kubectl (\S+ )*delete node",
    r"kubectl (\S+ )*edit pvc",
    r"rollout undo \S",
    r"etcdctl (\S+ )*(member remove|compact|defrag)",
    r"restic -r \S+ (forget|prune|repair)",
    r"restic (-r \S+ )?unlock",
    r"velero restore create",
    r"mc rm \S",
];

/// The beginning of a command that needs root.
const NEEDS_ROOT: &str = r"^(zpool \w+ \S|zfs \w+ \S|smartctl -|sgdisk -|mdadm -|dmesg|swapoff \S|u?mount \S|apt(-get)? (install|clean|autoremove|remove|purge)|snap (install|refresh|revert|remove|restart|stop|start)|systemctl (start|stop|restart|reload|enable|disable|mask|daemon-reload)|hostnamectl set|journalctl --vacuum)";

/// Commands as a person meets them, and their place.
struct Written {
    /// A runbook, a section of another page, or a source of messages.
    home: String,
    line: usize,
    text: String,
}

/// The commands of the manual and the runbooks, also those inside sentences.
fn in_pages() -> Result<Vec<Written>> {
    let mut found = Vec::new();
    for file in tree::files(&checkout(), ".md")? {
        let is_runbook = file.starts_with("rules/runbooks");
        let is_manual = file.starts_with("docs") || file.starts_with("deploy");
        // That page is made of the messages.
        if !(is_runbook || is_manual) || file == Path::new("docs/alerts.md") {
            continue;
        }
        for code in runbook::code(&tree::read(&checkout().join(&file))?) {
            let mut home = file.display().to_string();
            if !is_runbook && let Some(section) = code.headings.get(1) {
                home = format!("{home} ({section})");
            }
            // A block with a prompt shows what a command prints.
            if (is_shell(&code) && !code.text.starts_with("$ ")) || code.form == Form::Span {
                found.push(Written {
                    home,
                    line: code.line,
                    text: code.text,
                });
            }
        }
    }
    Ok(found)
}

/// The lines from which messages and `explain` are made: the rules, and the exporter's own texts.
fn in_messages() -> Result<Vec<Written>> {
    let mut found = Vec::new();
    for (folder, ending, comment) in [("rules/source", ".yaml", "#"), ("exporters", ".rs", "//")] {
        for file in tree::files(&checkout().join(folder), ending)? {
            let file = Path::new(folder).join(file);
            let home = file.display().to_string();
            if home.contains("/tests") || home.contains("/fixtures") {
                continue;
            }
            let text = tree::read(&checkout().join(&file))?;
            let product = text.split("#[cfg(test)]\nmod tests {").next();
            for (index, line) in product.unwrap_or_default().lines().enumerate() {
                if !line.trim_start().starts_with(comment) {
                    found.push(Written {
                        home: home.clone(),
                        line: index + 1,
                        text: line.to_owned(),
                    });
                }
            }
        }
    }
    Ok(found)
}

fn assert_none(findings: &[String]) {
    assert!(findings.is_empty(), "\n{}", findings.join("\n"));
}

#[test]
fn no_message_has_a_dangerous_command() -> Result<()> {
    let verbs = DANGEROUS.into_iter().filter(|verb| *verb != REPLACE);
    let dangerous = Regex::new(&Vec::from_iter(verbs).join("|"))?;
    let mut findings = Vec::new();
    for Written { home, line, text } in in_messages()? {
        // These make the commands for a boot disk and a spare that the message names.
        let is_replacement = home.starts_with("exporters/zfs/src/disks/")
            && (text.contains("sgdisk") || text.contains("zpool remove"));
        if !is_replacement && let Some(verb) = dangerous.find(&text) {
            findings.push(format!("{home}:{line}: {}", verb.as_str()));
        }
    }
    assert_none(&findings);
    Ok(())
}

#[test]
fn each_dangerous_command_has_one_home() -> Result<()> {
    let mut written = in_pages()?;
    // These blocks are a job of their own, which `guest::usb_disk` runs from their text.
    written.retain(|one| !one.text.contains("-S createtxg usb/data"));
    let mut findings = Vec::new();
    for verb in DANGEROUS {
        let pattern = Regex::new(verb)?;
        let with_verb = written.iter().filter(|one| pattern.is_match(&one.text));
        let homes: BTreeSet<_> = with_verb.map(|one| one.home.as_str()).collect();
        if homes.len() > 1 {
            findings.push(format!("`{verb}` is in {homes:?}"));
        }
    }
    assert_none(&findings);
    Ok(())
}

#[test]
fn each_part_of_a_command_that_needs_root_has_sudo() -> Result<()> {
    let needs_root = Regex::new(NEEDS_ROOT)?;
    // All in these quotes runs as root already.
    let as_root = Regex::new(r#"sudo sh -c ('[^']*'|"[^"]*")"#)?;
    let separator = Regex::new(r"\n|&&|\||;|\$\(|\b(do|then|else) ")?;
    let mut written = in_pages()?;
    // Proxmox has no sudo: its users are root.
    written.retain(|one| !one.home.starts_with("docs/proxmox-truenas.md"));
    // The step that puts Velero's bucket back begins with `sudo -i`.
    written.retain(|one| !one.text.contains("/mnt/minio"));
    for one in in_messages()? {
        let spans = one.text.split('`').skip(1).step_by(2);
        written.extend(spans.map(|span| Written {
            home: one.home.clone(),
            line: one.line,
            text: span.to_owned(),
        }));
    }
    let mut findings = Vec::new();
    for Written { home, line, text } in written {
        for part in separator.split(&as_root.replace_all(&text, "")) {
            if needs_root.is_match(part.trim()) {
                findings.push(format!("{home}:{line}: {}", part.trim()));
            }
        }
    }
    assert_none(&findings);
    Ok(())
}

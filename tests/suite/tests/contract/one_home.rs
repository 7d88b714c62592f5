//! An alert has one home: its entry in `rules/source`. The router's code names none.

use std::collections::BTreeSet;

use anyhow::Result;
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::tree;
use regex_lite::Regex;

use super::waits::read;
use crate::home_cluster::{items, text};

/// The Watchdog, and the one alert of the router's own that has an entry.
const OWN: [&str; 2] = ["Watchdog", "SenderSilent"];

/// Files below `alert-router`, and the alerts that they name nevertheless.
const EXCEPTIONS: [&str; 7] = [
    // The routes that `setup` writes into alertmanager.yml must be found again word for word.
    "install/src/check/routing.rs: RouterDown",
    "install/src/setup/host/alertmanager.rs: AlertmanagerNotSending",
    "install/src/setup/host/alertmanager.rs: RouterDown",
    "install/src/setup/host/router_down.rs: RouterDown",
    // Those routes keep it from the router, and so must the fetching.
    "daemon/src/api/alertmanager/answer.rs: RouterDown",
    // An example for a person.
    "install/src/alerts/file.rs: PiHot",
    // One failed attempt keeps it pending for ten minutes, so no screen shows that it waits.
    "pages/src/wall/alerts.rs: AlertmanagerNotSending",
];

#[test]
fn the_routers_code_names_no_alert_but_its_own_and_the_watchdog() -> Result<()> {
    let others = read("source/others.yaml")?;
    let others = items(&others).flat_map(|entry| items(&entry["alerts"]));
    let mut names: BTreeSet<&str> = others.map(text).collect();
    names.extend(catalogue()?.alerts.keys().map(String::as_str));
    names.retain(|name| !OWN.contains(name));

    let folder = checkout().join("alert-router");
    let tests = Regex::new(r"#\[cfg\(test\)\]\s*(pub\S* )?mod \w+ \{")?;
    let mut found = BTreeSet::new();
    for file in tree::files(&folder, "")? {
        let path = file.to_string_lossy();
        let is_code = [".rs", ".html", ".js", ".txt", ".sql"].map(|end| path.ends_with(end));
        let is_test = path.contains("/tests/") || path.ends_with("tests.rs");
        if !path.contains("/src/") || !is_code.contains(&true) || is_test {
            continue;
        }

        let source = tree::read(&folder.join(&file))?;
        let lines = tests.split(&source).take(1).flat_map(str::lines);
        for line in lines.filter(|line| !line.trim_start().starts_with("//")) {
            let words = line.split(|letter: char| !letter.is_alphanumeric());
            let named = words.filter(|word| names.contains(word));
            found.extend(named.map(|name| format!("{path}: {name}")));
        }
    }

    let excused = BTreeSet::from(EXCEPTIONS.map(str::to_owned));
    let wrong = Vec::from_iter(found.difference(&excused));
    assert!(wrong.is_empty(), "say it in rules/source: {wrong:#?}");
    let needless = Vec::from_iter(excused.difference(&found));
    assert!(needless.is_empty(), "needless exceptions: {needless:#?}");
    Ok(())
}

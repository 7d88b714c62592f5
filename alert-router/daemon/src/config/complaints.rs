//! Finds the mistakes that the types of the keys cannot exclude, such as a route to a target that
//! does not exist.

use std::collections::BTreeSet;
use std::net::SocketAddrV4;

use gjallarhorn_client::{Method, Request};

use super::conditions;
use crate::config::Config;
use crate::names::{is_name, is_this_machine};

/// One mistake, as a whole sentence that ends with the offending text.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct Complaint(pub String);

/// Everything wrong with `config`, in the order of the file; empty if it can be used.
pub fn complaints(config: &Config, allow_unauthenticated: bool) -> Vec<Complaint> {
    let mut wrong = Vec::new();
    listen(config, allow_unauthenticated, &mut wrong);
    names(config, &mut wrong);
    servers(config, &mut wrong);
    wrong.extend(
        config
            .partner
            .iter()
            .flat_map(|partner| partner.errors(&config.listen)),
    );
    wrong.extend(
        config
            .sections()
            .into_iter()
            .flat_map(|section| section.errors()),
    );
    let known: BTreeSet<&str> = target_names(config).collect();
    wrong.extend(config.routes.errors("routes", &known));
    if config.routes.drop && config.routes.routes.is_empty() {
        wrong.push(
            "routes: this drops every alert; write `routes: {routes: [{match: [alertname=NAME], drop: true}]}`".into(),
        );
    }
    if !config.routes.conditions.is_empty() {
        wrong.push("routes: the root must match everything, so it cannot have `match`".into());
    }
    for (index, rule) in config.inhibit_rules.iter().flatten().enumerate() {
        for (key, text) in rule.matchers() {
            if let Some(mistake) = conditions::mistake(text) {
                wrong.push(format!("inhibit_rules[{index}].{key}: {mistake}"));
            }
        }
    }
    weekly_report(config, &mut wrong);
    let commands = config.discord_commands.as_ref();
    if commands.is_some_and(|commands| commands.users.as_ref().is_some_and(Vec::is_empty)) {
        wrong.push(
            "discord_commands.users: with an empty list nobody gets an answer; without the key, the owner of the application does".into(),
        );
    }
    wrong.into_iter().map(Complaint).collect()
}

/// Only Discord and mail can show the report.
fn weekly_report(config: &Config, wrong: &mut Vec<String>) {
    let recipients = config.mail.iter().flat_map(|mail| mail.to.keys());
    let known: Vec<&str> = config
        .discord
        .keys()
        .chain(recipients)
        .map(String::as_str)
        .collect();
    let choice = if known.is_empty() {
        "there are none".to_owned()
    } else {
        known.join(", ")
    };
    for name in &config.weekly_report {
        if !known.contains(&name.as_str()) {
            wrong.push(format!(
                "weekly_report: expected names of Discord or mail targets ({choice}): {name}"
            ));
        }
    }
}

/// The URLs are not repeated, because they may contain a password.
fn servers(config: &Config, wrong: &mut Vec<String>) {
    let is_bad = |url: &String| Request::new(Method::GET, url).is_err();
    if config.prometheus.iter().any(is_bad) {
        wrong.push(
            "prometheus: expected a URL such as http://127.0.0.1:9090; a password belongs in `prometheus_access`".into(),
        );
    }
    if config.alertmanagers.iter().any(is_bad) {
        wrong.push(
            "alertmanagers: expected URLs such as http://127.0.0.1:9093; a password belongs in `alertmanager_access`".into(),
        );
    }
    for (key, access) in [
        ("prometheus", &config.prometheus_access),
        ("alertmanager", &config.alertmanager_access),
    ] {
        if access.secret_files().count() > 1 {
            wrong.push(format!(
                "{key}_access: a request has either basic_auth or bearer_token_file: both are set"
            ));
        }
    }
}

/// The names a route may use.
fn target_names(config: &Config) -> impl Iterator<Item = &str> {
    config
        .sections()
        .into_iter()
        .flat_map(|section| section.targets())
        .map(|(name, _)| name)
}

fn listen(config: &Config, allow_unauthenticated: bool, wrong: &mut Vec<String>) {
    if config.listen.is_empty() {
        wrong.push("listen: at least one address is needed".into());
    }
    let open = !config.endpoint.has_secret();
    for address in &config.listen {
        let Some((host, _)) = address.rsplit_once(':') else {
            wrong.push(format!(
                "listen: expected HOST:PORT or :PORT, such as 127.0.0.1:19193: {address}"
            ));
            continue;
        };
        if open && !allow_unauthenticated && !is_this_machine(host) {
            wrong.push(format!(
                "listen: anyone who reaches this address could ring your phone: set endpoint.bearer_token_files or \
                 endpoint.basic_auth, or start with --allow-unauthenticated: {address}"
            ));
        }
    }

    for (index, address) in config.listen.iter().enumerate() {
        for earlier in &config.listen[..index] {
            if overlap(earlier, address) {
                wrong.push(format!(
                    "listen: these addresses overlap, keep one of them: {earlier} and {address}"
                ));
            }
        }
    }

    // A proxy passes the requests of other machines to an address of this one.
    if open && !allow_unauthenticated && !config.is_open() && config.external_url.is_some() {
        wrong.push(
            "external_url: anyone who reaches it could end your alerts. Give Alertmanager a token, and then name its file in \
             endpoint.bearer_token_files. The steps are under \"The token\" in docs/alertmanager.md"
                .into(),
        );
    }
}

/// Whether no machine can listen on both addresses. For names and IPv6 that depends on the machine.
fn overlap(one: &str, other: &str) -> bool {
    let (Some(one), Some(other)) = (ipv4_of(one), ipv4_of(other)) else {
        return false;
    };
    if one.port() != other.port() || one.port() == 0 {
        return false;
    }
    one.ip() == other.ip() || one.ip().is_unspecified() || other.ip().is_unspecified()
}

fn ipv4_of(address: &str) -> Option<SocketAddrV4> {
    if address.starts_with(':') {
        return format!("0.0.0.0{address}").parse().ok();
    }
    address.parse().ok()
}

fn names(config: &Config, wrong: &mut Vec<String>) {
    let mut seen = BTreeSet::new();
    for name in target_names(config) {
        if !is_name(name) {
            wrong.push(format!(
                "a target's name may contain letters, digits, `-` and `_`, at most 64: {name}"
            ));
        }
        if !seen.insert(name) {
            wrong.push(format!("two targets have the same name: {name}"));
        }
    }
    for name in config.senders.keys().filter(|name| !is_name(name)) {
        wrong.push(format!(
            "a sender's name may contain letters, digits, `-` and `_`, at most 64: {name}"
        ));
    }
}

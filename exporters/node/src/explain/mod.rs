//! The text of `explain node`: the values, their sources and age, and what corrects a problem.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::text::{ago, listed};
use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use crate::labels::Restorer;
use crate::observe::evaluate;
use crate::parse::names;
use crate::parse::swaps::Swaps;
use crate::role::{Node as Role, Reading, Readings};
use crate::source::facts::facts;
use crate::source::names::{CERTIFICATE, KUBELET, Node};
use crate::source::restorers::Finding;
use crate::swap_causes::activated_by;

mod fix;

#[cfg(test)]
mod tests;

/// The whole text.
pub(crate) fn text(role: &Role, now: Timestamp) -> String {
    let view = role.readings(now);
    let mut out = String::new();
    host(role, &mut out);
    swap(&view, now, &mut out);
    boot(&view, now, &mut out);
    named(&view, now, &mut out);
    kernel(&view, now, &mut out);
    checks(role, &view, &mut out);
    out
}

/// Writes the operating system and memory, unless the root is a recording or that of another
/// machine.
fn host(role: &Role, out: &mut String) {
    let Some(facts) = facts(&role.root) else {
        return;
    };
    let memory = facts
        .memory
        .map(|count| format!(", {} of memory", bytes(count)))
        .unwrap_or_default();
    let warmest = facts
        .warmest
        .map(|(label, celsius)| format!(", warmest sensor {label} at {celsius:.0} °C"));
    let _ = writeln!(
        out,
        "{}, kernel {}{memory}{}\n",
        facts.system,
        facts.kernel,
        warmest.unwrap_or_default()
    );
}

/// Writes which swap is on now.
fn swap(view: &Readings, now: Timestamp, out: &mut String) {
    let _ = writeln!(
        out,
        "Swap (/proc/swaps, on every scrape and whenever it changes)"
    );
    let Some(reading) = &view.swaps else {
        let _ = writeln!(out, "  now         unknown: the file cannot be read");
        return;
    };
    let age = ago(now.since(reading.taken));
    if reading.value.is_off() {
        let _ = writeln!(out, "  now         off, read {age}");
    }
    devices(&reading.value, view, out);
    for problem in &reading.value.problems {
        let _ = writeln!(
            out,
            "  now         on, but one device cannot be identified: {problem}"
        );
    }
    if let Some(count) = view.activations.count() {
        let _ = writeln!(out, "  turned on   since the exporter started: {count}");
    }
}

fn devices(swaps: &Swaps, view: &Readings, out: &mut String) {
    let causes = view.restorers.as_ref().map(|reading| &reading.value.causes);
    for device in &swaps.devices {
        let by = causes.and_then(|causes| activated_by(device, causes.found.iter()));
        let by = match (by, causes) {
            (Some(by), _) => format!("brought back by {}", fix::name(by)),
            (None, Some(causes)) if causes.complete => {
                "turned on by hand, off after a reboot".into()
            }
            (None, _) => "cause unknown".into(),
        };
        let gone = if device.deleted {
            ", its file was deleted"
        } else {
            ""
        };
        let (size, used) = (bytes(device.size), percent(device.used, device.size));
        let kind = device.kind.word();
        let _ = writeln!(
            out,
            "  now         on: {} ({kind}, {size}, {used} % used{gone}), {by}",
            device.path
        );
    }
}

/// Writes what will turn swap on at the next boot.
fn boot(view: &Readings, now: Timestamp, out: &mut String) {
    let Some(reading) = &view.restorers else {
        let _ = writeln!(out, "\nAt the next boot: not checked yet, or too long ago");
        return;
    };
    let _ = writeln!(
        out,
        "\nAt the next boot (read {})",
        ago(now.since(reading.taken))
    );
    let (causes, findings) = (&reading.value.causes, &reading.value.findings);
    for cause in &causes.found {
        let what = cause.activates.device().unwrap_or("swap");
        let _ = writeln!(
            out,
            "  {} turns on {what} (see {})",
            fix::name(cause.by),
            cause.file
        );
        let _ = writeln!(out, "    To stop it: {}", fix::steps(cause.by));
    }
    if causes.found.is_empty() && causes.complete {
        let _ = writeln!(
            out,
            "  swap stays off: none of {} turns it on",
            listed(Restorer::ALL.iter().map(|by| fix::name(*by)))
        );
    }
    unread(findings, out);
}

/// Writes which causes could not be checked, grouped by the reason.
fn unread(findings: &[Finding], out: &mut String) {
    let mut reasons: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for finding in findings {
        if let Err(failure) = &finding.causes {
            reasons
                .entry(chain(failure))
                .or_default()
                .push(fix::name(finding.by));
        }
    }
    for (reason, names) in reasons {
        let _ = writeln!(
            out,
            "  cannot check {}: {reason}",
            listed(names.into_iter())
        );
    }
}

/// Writes the names of the host.
fn named(view: &Readings, now: Timestamp, out: &mut String) {
    let seen = view.seen(None);
    let _ = writeln!(out, "\nNames{}", age(view.names.as_ref(), now));
    if let Some(kernel) = &view.kernel {
        value(
            "hostname",
            &kernel.value.hostname,
            |name| format!("{name} (the kernel's)"),
            out,
        );
    }
    let Some(names) = &view.names else { return };
    value(
        "file",
        &names.value.file,
        |name| format!("{name} (/etc/hostname)"),
        out,
    );
    let name = seen.node_name();
    value(
        "node",
        &names.value.node,
        |node| node_words(node.as_ref(), name.as_deref()),
        out,
    );
    value(
        "machine-id",
        &names.value.machine_id,
        |hash| format!("{hash} (a hash of it)"),
        out,
    );
    if let Some(problem) = seen
        .host_name()
        .filter(|_| !matches!(seen.node, Some(Node::Intended(_))))
        .and_then(names::problem)
    {
        let _ = writeln!(
            out,
            "  problem     not a valid Kubernetes node name: {problem}"
        );
    }
    if names
        .value
        .node
        .as_ref()
        .is_err_and(|failure| failure.kind == FailureKind::Denied)
    {
        let _ = writeln!(out, "    {}", fix::NODE_NAME);
    }
}

fn node_words(node: Option<&Node>, name: Option<&str>) -> String {
    let name = name.unwrap_or("not known");
    match node {
        None => "this host does not look like a Kubernetes node".into(),
        Some(Node::Configured(_)) => format!("{name} (from the configuration)"),
        Some(Node::Overridden(_)) => format!("{name} (from /{KUBELET})"),
        Some(Node::Joined(_)) => {
            format!("{name} (the name that it joined with, from /{CERTIFICATE})")
        }
        Some(Node::Intended(_)) => format!("{name} (from the configuration and from /{KUBELET})"),
        Some(Node::Hostname) => format!("{name} (the kubelet uses the hostname in lowercase)"),
    }
}

/// Writes the properties of the kernel.
fn kernel(view: &Readings, now: Timestamp, out: &mut String) {
    let _ = writeln!(out, "\nKernel{}", age(view.kernel.as_ref(), now));
    let Some(kernel) = &view.kernel else { return };
    let kernel = &kernel.value;
    let memory = |there: &bool| match there {
        true => "cgroup enabled, memory limits of pods work".into(),
        false => format!(
            "cgroup disabled, memory limits of pods have no effect. {}",
            fix::CGROUPS
        ),
    };
    value("memory", &kernel.memory_cgroup, memory, out);
    value(
        "page",
        &kernel.auxv,
        |auxv| format!("{} bytes", auxv.page_size),
        out,
    );
    let width = kernel
        .is_64bit
        .map_or("not known", |wide| if wide { "64 bits" } else { "32 bits" });
    let _ = writeln!(out, "  width       {width}");
    value(
        "started",
        &kernel.boot_time,
        |at| format!("{} (by its clock)", ago(since(now, *at))),
        out,
    );
}

/// Writes the results of the checks.
fn checks(role: &Role, view: &Readings, out: &mut String) {
    let page_size = role.config.page_size.map(|size| size.get());
    let outcomes = evaluate(&view.seen(page_size));
    let ignored = role.config.ignored();
    let of = |wanted: Option<bool>| {
        let checks = outcomes
            .iter()
            .filter(|(check, outcome)| *outcome == wanted && !ignored.contains(check));
        listed(checks.map(|(check, _)| check.word()))
    };
    let _ = writeln!(out, "\nChecks");
    let _ = writeln!(out, "  passing     {}", of(Some(true)));
    let _ = writeln!(out, "  failing     {}", of(Some(false)));
    let _ = writeln!(out, "  unknown     {} (or not applicable)", of(None));
    if !ignored.is_empty() {
        let _ = writeln!(
            out,
            "  ignored     {} (in the configuration)",
            listed(ignored.iter().map(|one| one.word()))
        );
    }
}

fn value<T>(
    title: &str,
    outcome: &Result<T, Failure>,
    words: impl Fn(&T) -> String,
    out: &mut String,
) {
    match outcome {
        Ok(value) => drop(writeln!(out, "  {title:<11} {}", words(value))),
        Err(failure) => drop(writeln!(out, "  {title:<11} not known: {}", chain(failure))),
    }
}

fn age<T>(reading: Option<&Reading<T>>, now: Timestamp) -> String {
    let not_yet = || " (not read yet, or too long ago)".to_owned();
    reading.map_or_else(not_yet, |reading| {
        format!(" (read {})", ago(now.since(reading.taken)))
    })
}

fn since(now: Timestamp, at: u64) -> std::time::Duration {
    now.unix.saturating_sub(std::time::Duration::from_secs(at))
}

/// GiB, MiB or KiB without decimal places: the largest unit in which the number has at least two
/// digits.
fn bytes(count: u64) -> String {
    match count {
        0..10_485_760 => format!("{} KiB", count / 1024),
        10_485_760..10_737_418_240 => format!("{} MiB", count / 1_048_576),
        _ => format!("{} GiB", count / 1_073_741_824),
    }
}

/// Percent, rounded up so that 0 means none; 0 if `whole` is 0.
fn percent(part: u64, whole: u64) -> u128 {
    if whole == 0 {
        0
    } else {
        (u128::from(part) * 100).div_ceil(u128::from(whole))
    }
}

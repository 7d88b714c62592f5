//! The units that have failed, are starting, were restarted or have recovered. `bus` asks systemd,
//! and `troubled` remembers which units have failed.

mod bus;
#[cfg(test)]
mod tests;
mod troubled;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::Duration;

use gjallarhorn_host::root::{Entry, Root};
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, runtime};

use super::families::{UNIT_RECOVERED, UNIT_RESTARTS, UNIT_STATE, UNIT_STATES, UNITS_FAILED};
use super::{SERIES_LIMIT, is_contained};
use bus::{Listed, SERVICE, SOCKET, Systemd, UNIT, failure, failure_of, has_vanished};
pub(super) use troubled::Troubled;

const BUS_FILE: &str = "run/dbus/system_bus_socket";
/// Scopes, slices, targets and devices run no program of their own.
const KINDS: [&str; 7] = [
    "*.service",
    "*.socket",
    "*.timer",
    "*.path",
    "*.mount",
    "*.automount",
    "*.swap",
];

/// For all calls of a round together. It is shorter than the deadline of the poll.
pub(super) const DEADLINE: Duration = Duration::from_secs(8);
/// Each unit that runs costs a call.
const UNITS_LIMIT: usize = 2000;
/// `CLD_EXITED` of waitid(2): the process was not killed.
const EXITED: i32 = 1;

/// A unit that has failed, is starting, was restarted or has recovered.
#[derive(Default)]
pub(super) struct Unit {
    pub(super) name: String,
    /// Its `ActiveState`, except that a job is `activating` until it has ended.
    pub(super) state: String,
    /// How often systemd has restarted it by itself. 0 if it has failed, or is no service.
    pub(super) restarts: u32,
    /// It has failed again after a restart, and waits for the next one.
    pub(super) is_retrying: bool,
    /// It has had trouble lately, and now it runs or has succeeded.
    pub(super) has_recovered: bool,
}

pub(super) fn read(
    root: &Root,
    troubled: &mut Troubled,
    deadline: Duration,
    now: Timestamp,
) -> Result<Vec<Unit>, Failure> {
    let socket = root.place(Path::new(BUS_FILE));
    if root.entry(BUS_FILE)? == Entry::Absent {
        let advice = if is_contained(root) {
            "mount the host's /run/dbus read-only"
        } else {
            "a host with systemd needs the package dbus"
        };
        let why = format!("there is no {}: {advice}", socket.display());
        return Err(failure(FailureKind::Absent).because(why));
    }

    // The connection ends with this event loop, so nothing of it stays between two rounds.
    let outcome = runtime::block_on(async {
        let answer = tokio::time::timeout(deadline, ask(&socket, &troubled.names())).await;
        answer.map_err(|_| failure(FailureKind::Timeout))?
    });
    let units = outcome.map_err(|failure| as_seen_from(root, failure))?;

    troubled.update(&units, now.unix.as_secs());
    Ok(units)
}

async fn ask(socket: &Path, troubled: &[&str]) -> Result<Vec<Unit>, Failure> {
    let bus = Systemd::connect(socket).await?;

    let mut rows = bus
        .list(&["failed", "activating", "running"], &KINDS)
        .await?;
    if !troubled.is_empty() {
        rows.extend(bus.list(&[], troubled).await?);
    }
    // Nobody can start these.
    rows.retain(|row| !["masked", "not-found"].contains(&row.load.as_str()));
    let mut units = take_connections(&bus, &mut rows).await?;

    let mut rows = BTreeMap::from_iter(rows.iter().map(|row| (row.name.as_str(), row)));
    // Those that `systemd-run` makes are transient, and a cron job may leave thousands behind.
    rows.retain(|name, _| !is_named_by_systemd_run(name));
    if rows.len() > UNITS_LIMIT {
        let why = format!("more than {UNITS_LIMIT} units run or have failed");
        return Err(failure(FailureKind::Oversized).because(why));
    }
    for (name, row) in rows {
        match look_at(&bus, row, troubled.contains(&name)).await {
            Ok(unit) => units.extend(unit),
            Err(error) if has_vanished(&error) => {}
            Err(error) => return Err(failure_of(error)),
        }
    }
    units.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(units)
}

/// Whether a service has a name such as `run-u12`, `run-r3f…` or `run-p812-i812`.
fn is_named_by_systemd_run(unit: &str) -> bool {
    let id = unit
        .strip_prefix("run-")
        .and_then(|rest| rest.strip_suffix(".service"));
    let id = id.and_then(|id| id.strip_prefix(['u', 'r', 'p']));
    id.is_some_and(|id| {
        id.contains(|letter: char| letter.is_ascii_digit())
            && id
                .chars()
                .all(|letter| letter.is_ascii_hexdigit() || "-i".contains(letter))
    })
}

/// A socket with `Accept=yes` starts an instance of its service for each connection. Removes those
/// from `rows`, and returns one unit `NAME@*.service` for each socket of which some have failed.
async fn take_connections(bus: &Systemd, rows: &mut Vec<Listed>) -> Result<Vec<Unit>, Failure> {
    let socket_of = |row: &Listed| {
        let (name, instance) = row.name.strip_suffix(".service")?.split_once('@')?;
        let is_numbered = instance.starts_with(|first: char| first.is_ascii_digit());
        is_numbered.then(|| format!("{name}.socket"))
    };
    let names = BTreeSet::from_iter(rows.iter().filter_map(socket_of));
    if names.is_empty() {
        return Ok(Vec::new());
    }

    let mut units = Vec::new();
    let names = Vec::from_iter(names.iter().map(String::as_str));
    for socket in bus.list(&[], &names).await? {
        let accepts = bus.property(&socket, SOCKET, "Accept").await;
        if !accepts.map_err(failure_of)? {
            continue;
        }
        let instances = rows.extract_if(.., |row| socket_of(row).as_ref() == Some(&socket.name));
        if instances.filter(|row| row.state == "failed").count() > 0 {
            units.push(Unit {
                name: format!("{}@*.service", socket.name.trim_end_matches(".socket")),
                state: "failed".to_owned(),
                ..Unit::default()
            });
        }
    }
    Ok(units)
}

/// `None` for a unit that runs without trouble, and for one that a program has made for the moment.
async fn look_at(bus: &Systemd, row: &Listed, is_troubled: bool) -> zbus::Result<Option<Unit>> {
    let is_service = row.name.ends_with(".service");
    let mut restarts = 0;
    if is_service && !["failed", "inactive"].contains(&row.state.as_str()) {
        restarts = bus.property(row, SERVICE, "NRestarts").await?;
    }
    if restarts == 0 && !is_troubled && !UNIT_STATES.contains(&row.state.as_str()) {
        return Ok(None);
    }

    if bus.property(row, UNIT, "Transient").await? {
        return Ok(None);
    }

    // For a unit that is gone by now, systemd answers with a blank one, which is not transient.
    let mut state: String = bus.property(row, UNIT, "ActiveState").await?;
    let mut has_recovered = is_troubled && state == "active";
    if is_troubled && is_service && is_job(bus, row).await? {
        // Unless its type is `oneshot`, a job is active from its first moment.
        let is_running = state == "deactivating" || (state == "active" && row.detail != "exited");
        if is_running {
            "activating".clone_into(&mut state);
        }
        has_recovered = !UNIT_STATES.contains(&state.as_str()) && has_succeeded(bus, row).await?;
    }

    let is_retrying = restarts > 0
        && row.detail == "auto-restart"
        && bus.property::<String>(row, SERVICE, "Result").await? != "success";
    let is_of_note = (restarts > 0 && state != "inactive") || UNIT_STATES.contains(&state.as_str());
    Ok((is_of_note || has_recovered).then(|| Unit {
        name: row.name.clone(),
        state,
        restarts,
        is_retrying,
        has_recovered,
    }))
}

/// Whether a service is meant to end.
async fn is_job(bus: &Systemd, row: &Listed) -> zbus::Result<bool> {
    let triggers: Vec<String> = bus.property(row, UNIT, "TriggeredBy").await?;
    let has_timer = triggers.iter().any(|name| name.ends_with(".timer"));
    Ok(has_timer || bus.property::<String>(row, SERVICE, "Type").await? == "oneshot")
}

/// Whether the last run of a job since the boot has ended well. Its `Result` is also `success` if
/// it has not run, was stopped, or was reset by `systemctl reset-failed`.
async fn has_succeeded(bus: &Systemd, row: &Listed) -> zbus::Result<bool> {
    let result: String = bus.property(row, SERVICE, "Result").await?;
    let how: i32 = bus.property(row, SERVICE, "ExecMainCode").await?;
    if result != "success" || how != EXITED {
        return Ok(false);
    }

    let code: i32 = bus.property(row, SERVICE, "ExecMainStatus").await?;
    let (good, _signals): (Vec<i32>, Vec<i32>) =
        bus.property(row, SERVICE, "SuccessExitStatus").await?;
    Ok(code == 0 || good.contains(&code))
}

/// A container that is kept from the bus is as its owner wants it, so that is no fault.
fn as_seen_from(root: &Root, found: Failure) -> Failure {
    if found.kind == FailureKind::Denied && is_contained(root) {
        let why = "the system bus refuses this container. AppArmor lets only a privileged one ask";
        return failure(FailureKind::Absent).because(why);
    }
    found
}

pub(super) fn samples(units: &[Unit]) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    let failed = units.iter().filter(|unit| unit.state == "failed");
    samples.push(&UNITS_FAILED, [], failed.count());
    for unit in units {
        if UNIT_STATES.contains(&unit.state.as_str()) {
            samples.push(&UNIT_STATE, [&unit.name, &unit.state], true);
        }
        if unit.is_retrying {
            samples.push(&UNIT_STATE, [&unit.name, "retrying"], true);
        }
        if unit.restarts > 0 {
            samples.push(&UNIT_RESTARTS, [&unit.name], u64::from(unit.restarts));
        }
        if unit.has_recovered {
            samples.push(&UNIT_RECOVERED, [&unit.name], true);
        }
    }
    samples.finish()
}

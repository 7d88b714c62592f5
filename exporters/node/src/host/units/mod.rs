//! The units that have failed, are starting or were restarted. systemd is asked over the system
//! bus, as org.freedesktop.systemd1(5) describes.

#[cfg(test)]
mod tests;

use std::io::ErrorKind;
use std::path::Path;
use std::time::Duration;

use gjallarhorn_host::root::{Entry, Root};
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::{Failure, FailureKind, runtime};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::net::UnixStream;
use zbus::proxy::{CacheProperties, MethodFlags};
use zbus::zvariant::{self, OwnedObjectPath, OwnedValue, Type};
use zbus::{Connection, Proxy};

use super::families::{UNIT_RESTARTS, UNIT_STATE, UNIT_STATES, UNITS_FAILED};
use super::{SERIES_LIMIT, is_contained};

const SOCKET: &str = "run/dbus/system_bus_socket";
const SYSTEMD: &str = "org.freedesktop.systemd1";
const MANAGER_PATH: &str = "/org/freedesktop/systemd1";
const MANAGER: &str = "org.freedesktop.systemd1.Manager";
const UNIT: &str = "org.freedesktop.systemd1.Unit";
const SERVICE: &str = "org.freedesktop.systemd1.Service";
const PROPERTIES: &str = "org.freedesktop.DBus.Properties";

/// dbus-daemon does not know the users that `DynamicUser=` makes, not even with libnss-systemd.
/// While such a user exists, `useradd` may refuse its name.
const UNKNOWN_USER: &str = "the system bus lets only a lasting user in. Stop the service, run \
    `sudo useradd --system gjallarhorn-exporter`, and start it again";

/// For all calls of a round together. It is shorter than the deadline of the poll.
pub(super) const DEADLINE: Duration = Duration::from_secs(8);
/// Each unit that runs costs a call.
const UNITS_LIMIT: usize = 2000;

/// A row of systemd's list: the name, the description, three states of which the second is
/// `ActiveState`, the unit that it follows, its object, and three fields about its job.
type Row = (
    String,
    String,
    String,
    String,
    String,
    String,
    OwnedObjectPath,
    u32,
    String,
    OwnedObjectPath,
);

/// A unit that has failed, is starting or was restarted.
pub(super) struct Unit {
    pub(super) name: String,
    /// Its `ActiveState`.
    pub(super) state: String,
    /// How often systemd has restarted it by itself. 0 if it has failed, or is no service.
    pub(super) restarts: u32,
}

pub(super) fn read(root: &Root, deadline: Duration) -> Result<Vec<Unit>, Failure> {
    let socket = root.place(Path::new(SOCKET));
    if root.entry(SOCKET)? == Entry::Absent {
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
        let answer = tokio::time::timeout(deadline, ask(&socket)).await;
        answer.map_err(|_| failure(FailureKind::Timeout))?
    });
    outcome.map_err(|failure| as_seen_from(root, failure))
}

async fn ask(socket: &Path) -> Result<Vec<Unit>, Failure> {
    let bus = connect(socket).await?;

    let states = ["failed", "activating", "running"].as_slice();
    let names = ["*.service", "*.mount", "*.timer"].as_slice();
    let method = (MANAGER, "ListUnitsByPatterns");
    let rows: Vec<Row> = call(&bus, MANAGER_PATH, method, &(states, names))
        .await
        .map_err(failure_of)?;
    if rows.len() > UNITS_LIMIT {
        let why = format!("more than {UNITS_LIMIT} units run or have failed");
        return Err(failure(FailureKind::Oversized).because(why));
    }

    let mut units = Vec::new();
    for (name, _, _, state, _, _, object, ..) in rows {
        match look_at(&bus, name, &state, &object).await {
            Ok(unit) => units.extend(unit),
            Err(error) if has_vanished(&error) => {}
            Err(error) => return Err(failure_of(error)),
        }
    }
    units.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(units)
}

async fn connect(socket: &Path) -> Result<Connection, Failure> {
    let stream = UnixStream::connect(socket).await.map_err(|error| {
        let kind = match error.kind() {
            // The file of a bus that has ended.
            ErrorKind::ConnectionRefused => FailureKind::Absent,
            _ => FailureKind::of_io(&error),
        };
        failure(kind).because(format!("{}: {error}", socket.display()))
    })?;

    let connection = zbus::connection::Builder::unix_stream(stream).build().await;
    connection.map_err(|error| match error {
        // dbus-daemon hangs up on a user that it does not let in.
        zbus::Error::Handshake(_) | zbus::Error::InputOutput(_) => {
            failure(FailureKind::Denied).because(UNKNOWN_USER)
        }
        error => failure_of(error),
    })
}

/// `None` for a unit that runs without trouble, and for one that a program has made for the moment.
async fn look_at(
    bus: &Connection,
    name: String,
    listed_state: &str,
    object: &str,
) -> zbus::Result<Option<Unit>> {
    let mut restarts = 0;
    if name.ends_with(".service") && listed_state != "failed" {
        restarts = property(bus, object, SERVICE, "NRestarts").await?;
    }
    if restarts == 0 && !UNIT_STATES.contains(&listed_state) {
        return Ok(None);
    }

    if property(bus, object, UNIT, "Transient").await? {
        return Ok(None);
    }

    // For a unit that is gone by now, systemd answers with a blank one, which is not transient.
    let state: String = property(bus, object, UNIT, "ActiveState").await?;
    let is_of_note = restarts > 0 || UNIT_STATES.contains(&state.as_str());
    Ok((is_of_note && state != "inactive").then_some(Unit {
        name,
        state,
        restarts,
    }))
}

async fn property<T: TryFrom<OwnedValue, Error = zvariant::Error>>(
    bus: &Connection,
    object: &str,
    interface: &str,
    name: &str,
) -> zbus::Result<T> {
    let value: OwnedValue = call(bus, object, (PROPERTIES, "Get"), &(interface, name)).await?;
    Ok(value.try_into()?)
}

async fn call<T: DeserializeOwned + Type>(
    bus: &Connection,
    object: &str,
    (interface, method): (&str, &str),
    arguments: &(impl Serialize + Type),
) -> zbus::Result<T> {
    let proxy: Proxy<'_> = zbus::proxy::Builder::new(bus)
        .destination(SYSTEMD)?
        .path(object)?
        .interface(interface)?
        .cache_properties(CacheProperties::No)
        .build()
        .await?;
    // Where systemd does not run, the bus would start a process in its place.
    let flags = MethodFlags::NoAutoStart.into();
    let answer = proxy.call_with_flags(method, flags, arguments).await?;
    answer.ok_or(zbus::Error::InvalidReply)
}

fn has_vanished(error: &zbus::Error) -> bool {
    matches!(name_of(error), "UnknownObject" | "NoSuchUnit")
}

/// The last part of the name of an error that the bus or systemd has sent.
fn name_of(error: &zbus::Error) -> &str {
    match error {
        zbus::Error::MethodError(name, ..) => name.rsplit('.').next().unwrap_or_default(),
        _ => "",
    }
}

fn failure(kind: FailureKind) -> Failure {
    Failure::new(kind, "ask", "systemd")
}

fn failure_of(error: zbus::Error) -> Failure {
    let kind = match name_of(&error) {
        "NameHasNoOwner" | "ServiceUnknown" => {
            return failure(FailureKind::Absent).because("it is not on the system bus");
        }
        "AccessDenied" => FailureKind::Denied,
        _ if matches!(error, zbus::Error::Variant(_)) => FailureKind::Malformed,
        _ => FailureKind::Refused,
    };
    failure(kind).because(error.to_string())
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
        if unit.restarts > 0 {
            samples.push(&UNIT_RESTARTS, [&unit.name], u64::from(unit.restarts));
        }
    }
    samples.finish()
}

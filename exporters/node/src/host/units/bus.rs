//! Asks systemd over the system bus, as org.freedesktop.systemd1(5) describes.

use std::io::ErrorKind;
use std::path::Path;

use gjallarhorn_service::{Failure, FailureKind};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::net::UnixStream;
use zbus::proxy::{CacheProperties, MethodFlags};
use zbus::zvariant::{self, OwnedObjectPath, OwnedValue, Type};
use zbus::{Connection, Proxy};

pub(super) const SYSTEMD: &str = "org.freedesktop.systemd1";
pub(super) const MANAGER_PATH: &str = "/org/freedesktop/systemd1";
const MANAGER: &str = "org.freedesktop.systemd1.Manager";
pub(super) const UNIT: &str = "org.freedesktop.systemd1.Unit";
pub(super) const SOCKET: &str = "org.freedesktop.systemd1.Socket";
pub(super) const SERVICE: &str = "org.freedesktop.systemd1.Service";
const PROPERTIES: &str = "org.freedesktop.DBus.Properties";

/// dbus-daemon does not know the users that `DynamicUser=` makes, not even with libnss-systemd.
/// While such a user exists, `useradd` may refuse its name.
const UNKNOWN_USER: &str = "the system bus lets only a lasting user in. Stop the service, run \
    `sudo useradd --system gjallarhorn-exporter`, and start it again";

/// A row of systemd's list: the name, the description, `LoadState`, `ActiveState`, `SubState`,
/// the unit that it follows, its object, and three fields about its job.
pub(super) type Row = (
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

/// A unit in systemd's list.
pub(super) struct Listed {
    pub(super) name: String,
    /// Its `LoadState`.
    pub(super) load: String,
    /// Its `ActiveState`.
    pub(super) state: String,
    /// Its `SubState`.
    pub(super) detail: String,
    object: OwnedObjectPath,
}

pub(super) struct Systemd(Connection);

impl Systemd {
    pub(super) async fn connect(socket: &Path) -> Result<Systemd, Failure> {
        let stream = UnixStream::connect(socket).await.map_err(|error| {
            let kind = match error.kind() {
                // The file of a bus that has ended.
                ErrorKind::ConnectionRefused => FailureKind::Absent,
                _ => FailureKind::of_io(&error),
            };
            failure(kind).because(format!("{}: {error}", socket.display()))
        })?;

        let connection = zbus::connection::Builder::unix_stream(stream).build().await;
        connection.map(Systemd).map_err(|error| match error {
            // dbus-daemon hangs up on a user that it does not let in.
            zbus::Error::Handshake(_) | zbus::Error::InputOutput(_) => {
                failure(FailureKind::Denied).because(UNKNOWN_USER)
            }
            error => failure_of(error),
        })
    }

    /// The loaded units whose names match. Without `states`, they may be in any.
    pub(super) async fn list(
        &self,
        states: &[&str],
        names: &[&str],
    ) -> Result<Vec<Listed>, Failure> {
        let method = (MANAGER, "ListUnitsByPatterns");
        let rows: zbus::Result<Vec<Row>> = self.call(MANAGER_PATH, method, &(states, names)).await;
        let listed = |(name, _, load, state, detail, _, object, ..): Row| Listed {
            name,
            load,
            state,
            detail,
            object,
        };
        Ok(rows.map_err(failure_of)?.into_iter().map(listed).collect())
    }

    pub(super) async fn property<T: TryFrom<OwnedValue, Error = zvariant::Error>>(
        &self,
        unit: &Listed,
        interface: &str,
        name: &str,
    ) -> zbus::Result<T> {
        let method = (PROPERTIES, "Get");
        let value: OwnedValue = self.call(&unit.object, method, &(interface, name)).await?;
        Ok(value.try_into()?)
    }

    async fn call<T: DeserializeOwned + Type>(
        &self,
        object: &str,
        (interface, method): (&str, &str),
        arguments: &(impl Serialize + Type),
    ) -> zbus::Result<T> {
        let proxy: Proxy<'_> = zbus::proxy::Builder::new(&self.0)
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
}

pub(super) fn has_vanished(error: &zbus::Error) -> bool {
    matches!(name_of(error), "UnknownObject" | "NoSuchUnit")
}

/// The last part of the name of an error that the bus or systemd has sent.
fn name_of(error: &zbus::Error) -> &str {
    match error {
        zbus::Error::MethodError(name, ..) => name.rsplit('.').next().unwrap_or_default(),
        _ => "",
    }
}

pub(super) fn failure(kind: FailureKind) -> Failure {
    Failure::new(kind, "ask", "systemd")
}

pub(super) fn failure_of(error: zbus::Error) -> Failure {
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

//! Pure: on which disks data is, and whether a copy of it is on others.

use gjallarhorn_host::mounts::Mount;

use super::devices::Device;
use crate::model::coverage::Location;

/// Disks that fail together.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Disks {
    /// The machine, as [`short`] names it.
    pub(super) host: Option<String>,
    pub(super) naming: Naming,
    /// A ZFS pool of it.
    pub(super) pool: Option<String>,
    /// Or a device.
    pub(super) device: Option<Device>,
}

/// What the name of a machine proves. A server can have many names and addresses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Naming {
    /// It is the one name of this machine, or of a node.
    #[default]
    Node,
    /// It leads to another machine than this one.
    NotHere,
    /// It leads to a pod on any node.
    Service,
    /// Its address is not known.
    Unresolved,
}

/// Where the backups of a target are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Store {
    /// On the disks of their original.
    WithOriginal,
    /// On these, of which nothing may be known.
    On(Disks),
    /// Behind an address. It may be that of a proxy, so it does not prove another machine.
    Server {
        /// The name and the namespace of the Service that it may be.
        service: Option<(String, String)>,
        /// Whether it is an address of this machine.
        is_here: bool,
    },
    /// In the pool that the configuration names.
    Pool(String),
    /// In another house.
    Offsite,
    /// Where the configuration says, as far as nothing else is known.
    Told { told: Box<Store>, known: Box<Store> },
}

impl Disks {
    /// Some of this machine or of a node.
    pub(super) fn of_node(host: Option<&str>) -> Disks {
        Disks {
            host: host.map(short),
            ..Disks::default()
        }
    }

    /// Some of a file server.
    pub(super) fn of_server(server: &str, naming: Naming) -> Disks {
        Disks {
            naming,
            ..Disks::of_node(Some(server))
        }
    }

    /// Those of a dataset.
    pub(super) fn of_dataset(host: Option<&str>, dataset: &str) -> Disks {
        Disks {
            pool: dataset.split('/').next().map(str::to_owned),
            ..Disks::of_node(host)
        }
    }

    /// Where a copy on `other` is, for data on these. `here` is this machine.
    pub(super) fn compare(&self, other: &Disks, here: &str) -> Location {
        let Some((own, others)) = self.host.as_ref().zip(other.host.as_ref()) else {
            return Location::Unknown;
        };
        match (self.naming, other.naming) {
            _ if own == others => self.compare_on_one_host(other),
            (Naming::Node, Naming::Node) => Location::OtherPool,
            (Naming::Node, Naming::NotHere) if own == here => Location::OtherPool,
            (Naming::NotHere, Naming::Node) if others == here => Location::OtherPool,
            _ => Location::Unknown,
        }
    }

    fn compare_on_one_host(&self, other: &Disks) -> Location {
        let is_known = |disks: &Disks| disks.pool.is_some() || disks.device.is_some();
        match self.device.as_ref().zip(other.device.as_ref()) {
            _ if !is_known(self) || !is_known(other) => Location::Unknown,
            Some((one, other)) if !one.parts.is_disjoint(&other.parts) => Location::SamePool,
            Some((one, other)) if one.has_more || other.has_more => Location::Unknown,
            None if self.pool == other.pool => Location::SamePool,
            _ => Location::OtherPool,
        }
    }
}

impl Store {
    /// That of a server. `client` is the namespace of the pod that asks it.
    pub(super) fn of_server(server: &str, is_here: bool, client: Option<&str>) -> Store {
        let service = match server.split('.').collect::<Vec<_>>()[..] {
            _ if is_here || gjallarhorn_text::host::is_ip(server) => None,
            [name, namespace] | [name, namespace, "svc", ..] => Some((name, namespace)),
            [name] => client.map(|namespace| (name, namespace)),
            _ => None,
        };
        Store::Server {
            service: service.map(|(name, namespace)| (name.to_owned(), namespace.to_owned())),
            is_here,
        }
    }
}

/// A host name without its domain, in small letters. An address stays whole.
pub(super) fn short(host: &str) -> String {
    gjallarhorn_text::host::short(host).to_lowercase()
}

/// Whether `path` is the folder `above`, or lies in it.
pub(super) fn is_within(path: &str, above: &str) -> bool {
    std::path::Path::new(path).starts_with(above)
}

/// The file system that a path is on. Of two at one place, the later hides the earlier.
pub(super) fn mount_of<'a>(mounts: &'a [Mount], path: &str) -> Option<&'a Mount> {
    mounts
        .iter()
        .filter(|mount| is_within(path, &mount.point))
        .max_by_key(|mount| mount.point.len())
}

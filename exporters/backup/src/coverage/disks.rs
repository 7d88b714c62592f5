//! Pure: on which disks data is, and whether a copy of it is on others.

use gjallarhorn_host::mounts::Mount;

use crate::model::coverage::Location;

/// Disks that fail together.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Disks {
    /// The machine, as [`short`] names it.
    pub(super) host: Option<String>,
    /// A ZFS pool of it, or a device.
    pub(super) name: Option<String>,
}

/// Where the backups of a target are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Store {
    /// On the disks of their original.
    WithOriginal,
    /// On these, of which nothing may be known.
    On(Disks),
    /// Behind a Service in this namespace of the cluster, if it has claims. Otherwise on these disks.
    InCluster(String, Disks),
    /// In the pool that the configuration names.
    Pool(String),
    /// On other disks: the configuration says that the target holds a copy.
    Declared,
    /// In another house.
    Offsite,
}

impl Disks {
    /// Those of a dataset.
    pub(super) fn of_dataset(host: Option<&str>, dataset: &str) -> Disks {
        Disks { host: host.map(short), name: dataset.split('/').next().map(str::to_owned) }
    }

    /// Those of a file system that is mounted on `host`.
    pub(super) fn of_mount(host: &str, mount: Option<&Mount>) -> Disks {
        let here = Disks { host: Some(short(host)), name: None };
        let Some(Mount { kind, source, .. }) = mount else { return here };
        let server = source.strip_prefix("//").and_then(|share| share.split('/').next());
        match server.or_else(|| source.rsplit_once(":/").map(|(server, _)| server)) {
            _ if kind == "zfs" => Disks::of_dataset(Some(host), source),
            Some(server) if is_loopback(server) => here,
            Some(server) => Disks { host: Some(short(server.rsplit('@').next().unwrap_or(server))), name: None },
            // The device of a zvol or of a file does not say which disks are below it.
            None if source.starts_with("/dev/")
                && !["/dev/zd", "/dev/zvol", "/dev/loop"].iter().any(|virt| source.starts_with(virt)) =>
            {
                Disks { name: Some(whole_disk(source).to_owned()), ..here }
            }
            None => here,
        }
    }

    /// Where a copy on `other` is, for data on these.
    pub(super) fn compare(&self, other: &Disks) -> Location {
        match (self.host.as_ref().zip(other.host.as_ref()), self.name.as_ref().zip(other.name.as_ref())) {
            (Some((one, other)), _) if one != other => Location::OtherPool,
            (Some(_), Some((one, other))) if one == other => Location::SamePool,
            (Some(_), Some(_)) => Location::OtherPool,
            _ => Location::Unknown,
        }
    }
}

impl Store {
    /// That of a server. `is_own`: its address is one of this machine, `host`. `client` is the namespace of the pod that asks it.
    pub(super) fn of_server(server: &str, host: &str, is_own: bool, client: Option<&str>) -> Store {
        let named = Disks { host: Some(short(server)), name: None };
        match server.split('.').collect::<Vec<_>>()[..] {
            _ if is_own || is_loopback(server) => Store::On(Disks { host: Some(short(host)), name: None }),
            [_, namespace, "svc", ..] => Store::InCluster(namespace.to_owned(), Disks::default()),
            [_, namespace] if client != Some(namespace) => Store::InCluster(namespace.to_owned(), named),
            [_] | [_, _] => client.map_or(Store::On(named), |own| Store::InCluster(own.to_owned(), Disks::default())),
            // The addresses of Services in MicroK8s, k3s and kubeadm.
            ["10", "152", "183", _] | ["10", "43" | "96", _, _] => Store::On(Disks::default()),
            _ => Store::On(named),
        }
    }

    /// Where it is for data on `original`. `claims` gives the disks of the claims in a namespace.
    pub(super) fn location<'a, I: Iterator<Item = &'a Disks>>(
        &self,
        original: &Disks,
        claims: impl FnOnce(&str) -> I,
    ) -> Location {
        match self {
            Store::WithOriginal => Location::SamePool,
            Store::Pool(pool) if original.name.as_ref() == Some(pool) => Location::SamePool,
            Store::Pool(_) | Store::Declared => Location::OtherPool,
            Store::Offsite => Location::Offsite,
            Store::On(disks) => original.compare(disks),
            Store::InCluster(namespace, otherwise) => {
                let all = claims(namespace).map(|disks| original.compare(disks));
                all.reduce(|one, other| if one == other { one } else { Location::Unknown })
                    .unwrap_or_else(|| original.compare(otherwise))
            }
        }
    }
}

/// A host name without its domain, in small letters. An address stays whole.
pub(super) fn short(host: &str) -> String {
    let is_address = host.parse::<std::net::IpAddr>().is_ok();
    host.split('.').next().filter(|_| !is_address).unwrap_or(host).to_lowercase()
}

fn is_loopback(server: &str) -> bool {
    let address = server.trim_matches(['[', ']']).parse::<std::net::IpAddr>();
    server == "localhost" || address.is_ok_and(|address| address.is_loopback())
}

/// The disk of a partition, or the volume group of LVM.
fn whole_disk(device: &str) -> &str {
    let without_number = device.trim_end_matches(|letter: char| letter.is_ascii_digit());
    match without_number.strip_suffix('p') {
        _ if device.starts_with("/dev/mapper/") => device.rsplit_once('-').map_or(device, |(group, _)| group),
        Some(disk) if disk.ends_with(|letter: char| letter.is_ascii_digit()) => disk,
        _ if ["/dev/sd", "/dev/vd", "/dev/xvd"].iter().any(|disk| device.starts_with(disk)) => without_number,
        _ => device,
    }
}

/// Whether `path` is the folder `above`, or lies in it.
pub(super) fn is_within(path: &str, above: &str) -> bool {
    std::path::Path::new(path).starts_with(above)
}

/// The file system that a path is on. Of two at one place, the later hides the earlier.
pub(super) fn mount_of<'a>(mounts: &'a [Mount], path: &str) -> Option<&'a Mount> {
    mounts.iter().filter(|mount| is_within(path, &mount.point)).max_by_key(|mount| mount.point.len())
}
